"""The bot of docs/coding/bots.md, as it stands there, against real clusters."""

from __future__ import annotations

import itertools
import json
import os
import queue
import re
import shutil
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import grpc
import pytest
from conftest import StartNode
from real_cluster import CHECKOUT, Cluster, started
from scripted_node import ScriptedNode

from rialto import Client, Role
from rialto._connections import Connections
from rialto._contract import trading_pb2 as trading
from rialto._methods import EXECUTE

pytestmark = pytest.mark.cluster

PATIENCE_SECONDS = 90
FILLED = r"order (\S+) is filled: (buy|sell) (\d+) \S+ at [\d.]+"


class Bot:
    """What a running bot prints."""

    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process
        self._lines: queue.Queue[str | None] = queue.Queue()
        self._seen: list[str] = []
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        assert self._process.stdout
        with self._process.stdout as lines:
            for line in lines:
                self._lines.put(line)
        self._lines.put(None)

    def says(self, pattern: str) -> re.Match[str]:
        """Waits for the next line that has the pattern."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            try:
                line = self._lines.get(timeout=max(0, deadline - time.monotonic()))
            except queue.Empty:
                line = None
            assert line is not None, f"no {pattern!r} after:\n" + "".join(self._seen)
            self._seen.append(line)
            if found := re.search(pattern, line):
                return found


@contextmanager
def running(endpoints: list[str], directory: Path, user: str, symbol: str, **environment: str) -> Iterator[Bot]:
    """It decides once a second, and is killed at the end."""
    page = (CHECKOUT / "docs/coding/bots.md").read_text(encoding="utf-8")
    (code,) = re.findall(r"^```python\n(.*?)^```$", page, re.DOTALL | re.MULTILINE)
    process = subprocess.Popen(
        [sys.executable, "-c", code, user, symbol, *endpoints, "--every=1", "--deadline=3"],
        cwd=directory,
        env={**os.environ, "PYTHONPATH": str(CHECKOUT / "client/python/src"), **environment},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    try:
        yield Bot(process)
    finally:
        process.kill()
        process.wait()


def leave_an_order(directory: Path, user: str, symbol: str) -> None:
    """As a bot does that is killed right after its decision. The strategy never holds 7 shares."""
    order = {"client_id": "left-behind", "side": "buy", "symbol": symbol, "shares": 7}
    (directory / f"order-{user}-{symbol}.json").write_text(json.dumps(order))


def positions(client: Client, user: str) -> list[int]:
    """The shares that the account would hold after each of its orders."""
    orders = reversed(list(client.trading.orders(user)))
    return list(itertools.accumulate(each.shares if each.side == "buy" else -each.shares for each in orders))


def test_the_bot_trades_at_once_and_goes_on_after_a_rejection(market: Cluster, tmp_path: Path) -> None:
    with Client(market.endpoints) as client:
        client.trading.deposit("poor", 1, client_id="d-1")
        with running(market.endpoints, tmp_path, "poor", "dis") as bot:
            bot.says("simulated: True")
            bot.says("is rejected: buy .* INSUFFICIENT_FUNDS")
            client.trading.deposit("poor", 50_000_00, client_id="d-2")
            order_id, _, shares = bot.says(FILLED).groups()
            bot.says(f"holds {shares}, ")
        assert client.trading.order(order_id).shares == int(shares)


def test_the_bot_waits_for_history_where_there_is_only_the_log(cluster: Cluster, tmp_path: Path) -> None:
    with Client(cluster.endpoints) as client:
        client.trading.deposit("early", 1, client_id="d-1")
    with running(cluster.endpoints, tmp_path, "early", "BOT") as bot:
        bot.says("too little history")


def test_the_bot_asks_again_for_a_missing_price(start_node: StartNode, tmp_path: Path) -> None:
    node = start_node(*[trading.Reply(code=trading.NO_VALID_QUOTE)] * 2)
    with running([node.endpoint], tmp_path, "ann", "NONE") as bot:
        bot.says("no price")
        bot.says("no price")


def test_an_order_without_a_price_and_then_without_a_reply_is_placed_once(
    market: Cluster, tmp_path: Path, start_node: StartNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    def forward_and_lose_reply(_: ScriptedNode, request: trading.ExecuteRequest, context: Any) -> None:
        with closing(Connections(None)) as connections, connections.unproven(market.endpoints[0]) as connection:
            EXECUTE.invoke(connection, request, PATIENCE_SECONDS, ())
        context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")

    monkeypatch.setattr(ScriptedNode, "Execute", forward_and_lose_reply)
    leave_an_order(tmp_path, "unsure", "KO")
    with Client(market.endpoints) as client:
        client.trading.deposit("unsure", 50_000_00, client_id="d-1")
        # The leader holds a market order back while the proxy hangs.
        market.run("pause", "quote-proxy")
        try:
            with running(market.endpoints, tmp_path, "unsure", "KO") as bot:
                bot.says("trying again: QUOTE_UNAVAILABLE")
        finally:
            market.run("resume", "quote-proxy")
        with running([start_node().endpoint], tmp_path, "unsure", "KO") as bot:
            bot.says("trying again: UNKNOWN_OUTCOME")
            while not positions(client, "unsure"):
                bot.says("trying again: UNKNOWN_OUTCOME")
        with running(market.endpoints, tmp_path, "unsure", "KO") as bot:
            bot.says("is filled: buy 7 KO")
            bot.says("holds 7, ")
        assert list(client.trading.orders("unsure"))[-1].client_id == "left-behind"
        assert positions(client, "unsure")[0] == 7


def test_in_a_contest_an_open_order_outlasts_an_outage_and_a_restart(tmp_path: Path) -> None:
    with started(tmp_path / "contest", "--contest", "--nodes=1") as contest:
        tls = contest.directory / "tls"
        password = (contest.directory / "root-password").read_text(encoding="utf-8").strip()
        with Client(contest.endpoints, tls=tls, user="root", password=password) as root:
            root.access.put_user("ann", is_new=True, role=Role.TRADER)
            root.access.set_password("ann", "a long password", code=root.access.make_code("ann"))
            root.trading.deposit("ann", 50_000_00, client_id="d-1")
            with Client(contest.endpoints, tls=tls, user="ann", password="a long password") as ann:
                login = {"RIALTO_TOKEN": ann.access.create_key("bot", "trade"), "RIALTO_TLS": str(tls)}
            # An order needs a symbol that has had a price. It then stays open for as long as the proxy is down.
            root.quote("ann", "DIS")
            contest.run("kill", "quote-proxy")
            leave_an_order(tmp_path, "ann", "DIS")

            with running(contest.endpoints, tmp_path, "ann", "DIS", **login) as bot:
                order_id = bot.says(r"order (\S+) is open")[1]
            with running(contest.endpoints, tmp_path, "ann", "DIS", **login) as bot:
                bot.says(f"order {order_id} is open")
                contest.run("kill", "n1")
                bot.says("trying again: UNAVAILABLE")
                contest.run("restart", "n1")
                bot.says(f"order {order_id} is open")
                assert positions(root, "ann") == [7]

                root.trading.set_rules("root", price_interval_millis=1_000)
                contest.run("restart", "quote-proxy")
                assert bot.says(FILLED).groups() == (order_id, "buy", "7")
                wanted = int(bot.says(r"holds 7, wants (\d+)")[1])
                bot.says(FILLED)
                assert positions(root, "ann")[:2] == [7, wanted]

                root.access.revoke_key("bot", user="ann")
                bot.says("rejected: NOT_LOGGED_IN")
    # Otherwise this checkout's next `cluster up` would point to the stopped contest.
    shutil.rmtree(tmp_path / "contest")
