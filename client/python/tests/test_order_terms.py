"""Order ids, shares and limit prices reach only a cluster that understands them."""

from __future__ import annotations

import pytest
from conftest import Connect, StartNode

from rialto import RetryError
from rialto._contract import trading_pb2 as trading


def test_they_are_not_sent_before_the_upgrade(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.row_form = 5
    client = connect(node)
    with pytest.raises(RetryError, match="cluster upgrade"):
        client.commit_buy("alice", order=7)
    assert node.commands == []

    node.row_form = 6
    client.commit_buy("alice", order=7)
    client.sell_shares("alice", "ABC", 3)
    client.buy_limit("alice", "ABC", 9_00, shares=2)
    sent = [(each.command.order, each.command.shares, each.command.limit_cents) for each in node.commands]
    assert sent == [(7, 0, 0), (0, 3, 0), (0, 2, 9_00)]


def test_a_new_incarnation_is_asked_again(start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(order=7), trading.Reply(code="UNKNOWN_SESSION"))
    client = connect(node)
    assert client.buy_shares("alice", "ABC", 3).order == 7
    node.life, node.row_form = 8, 5
    with pytest.raises(RetryError):
        client.add("alice", 1)

    with pytest.raises(RetryError, match="cluster upgrade"):
        client.commit_buy("alice", order=7)
    assert not any(each.command.order for each in node.commands)
