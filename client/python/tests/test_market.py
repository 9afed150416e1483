"""Companies and prices over time."""

from __future__ import annotations

import time
from typing import Any

import pytest
from conftest import Connect, StartNode
from real_cluster import Cluster

from rialto import Client
from rialto._contract import calls_pb2 as calls
from rialto._contract import trading_pb2 as trading
from rialto.resources import PricePoint

DAY_MILLIS = 86_400_000


def answer(body: Any) -> trading.QueryReply:
    return trading.QueryReply(body=body.SerializeToString())


def points(*pairs: tuple[int, int]) -> list[calls.PricePoint]:
    return [calls.PricePoint(time_millis=millis, price_cents=cents) for millis, cents in pairs]


def test_points_are_in_order_and_the_invented_ones_come_on_request(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    read = calls.PriceSeries(
        before_start=points((1, 10)), simulated=points((2, 20), (4, 40)), logged=points((3, 30), (4, 41))
    )
    node.answers.append(answer(read))
    series = connect(node).trading.price_series("DIS", "week", until_millis=9)
    traded = [PricePoint(2, 20, "simulated"), PricePoint(3, 30, "logged"), PricePoint(4, 41, "logged")]
    assert series.points() == traded
    assert series.points(before_start=True) == [PricePoint(1, 10, "before_start"), *traded]
    assert (series.prices_simulated, series.previous_close_cents) == (True, None)
    asked = calls.GetPriceSeriesRequest.FromString(node.queries[0].call.body)
    assert (asked.symbol, asked.range, asked.until_millis) == ("DIS", "week", 9)


@pytest.mark.parametrize(("source", "simulated"), [("simulated", True), ("quote-server", True), ("finnhub", False)])
def test_only_a_providers_prices_count_as_real(
    start_node: StartNode, connect: Connect, source: str, simulated: bool
) -> None:
    node = start_node()
    node.answers.append(answer(calls.CompanyList(source=source, companies=[calls.Company(symbol="F")])))
    market = connect(node).trading.companies()
    assert (market.prices_simulated, market.companies[0].price_cents) == (simulated, None)


def test_no_symbols_do_not_mean_the_whole_market(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    client = connect(node)
    assert client.trading.companies(iter([])).companies == ()
    with pytest.raises(TypeError, match="list of symbols"):
        client.trading.companies("DIS")
    assert not node.queries


@pytest.mark.cluster
def test_a_company_is_found_by_a_mistyped_name(market: Cluster) -> None:
    with Client(market.endpoints) as client:
        found = client.trading.search_companies("disny", limit=1)
        client.trading.deposit("reader", 1, client_id="d-1")
        price_cents = client.quote("reader", "DIS").price_cents
        listed = client.trading.companies(["DIS", "NONAME"])
        assert ([each.symbol for each in found.companies], found.prices_simulated) == (["DIS"], None)
        assert [each.name for each in listed.companies] == [found.companies[0].name, ""]
        assert listed.prices_simulated and listed.companies[0].price_cents
        assert price_cents in [each.price_cents for each in client.trading.price_series("DIS").logged]
        assert "DIS" in [each.symbol for each in client.trading.companies().companies]


@pytest.mark.cluster
@pytest.mark.parametrize("span", ["day", "week", "month"])
def test_a_range_that_ends_in_the_future_has_nothing_after_now(market: Cluster, span: Any) -> None:
    with Client(market.endpoints) as client:
        client.trading.deposit("reader", 1, client_id="d-1")
        client.quote("reader", "AAPL")
        for until_millis in (time.time_ns() // 1_000_000 + DAY_MILLIS // 24, 2**63 - 1):
            series = client.trading.price_series("AAPL", span, until_millis=until_millis)
            now_millis = time.time_ns() // 1_000_000
            assert series.logged and series.simulated and series.before_start
            assert series.points(before_start=True)[-1].time_millis <= series.until_millis <= now_millis
