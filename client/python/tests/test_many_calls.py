"""Many threads, long polls and a frozen node."""

from __future__ import annotations

import queue
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from conftest import Connect, StartNode
from scripted_node import ScriptedNode

from rialto import RetryError, _limits
from rialto._connections import Connections
from rialto._contract import trading_pb2 as trading
from rialto._turns import Turns


@pytest.fixture(autouse=True)
def one_patient_call_at_a_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "CALLS_IN_FLIGHT_MAX", 1)
    monkeypatch.setattr(_limits, "ATTEMPT_SECONDS", 60.0)


def never_answer(monkeypatch: pytest.MonkeyPatch, *methods: str) -> queue.SimpleQueue[str]:
    """Holds for nodes that start afterwards. Returns the connections on which such calls arrive."""
    peers: queue.SimpleQueue[str] = queue.SimpleQueue()

    def hold(node: ScriptedNode, request: Any, context: Any) -> None:
        ended = threading.Event()
        peers.put(context.peer())
        if context.add_callback(ended.set):
            ended.wait()

    for method in methods:
        monkeypatch.setattr(ScriptedNode, method, hold)
    return peers


def test_a_thread_in_a_loop_does_not_overtake_one_that_waits() -> None:
    turns = Turns(1)
    order = []

    def take(name: str) -> None:
        with turns.take(time.monotonic() + 20) as has_turn:
            order.append((name, has_turn))

    with ThreadPoolExecutor() as threads:
        with turns.take(0):
            waiting = threads.submit(take, "waiting")
            while len(turns._lines[""]) < 2 and not waiting.done():
                time.sleep(0.001)
        take("looping")
    assert order == [("waiting", True), ("looping", True)]
    assert not turns._lines


def test_a_deposit_that_queues_until_its_deadline_has_not_happened(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    client = connect(node, deadline_seconds=0.05)
    with client._connections.call_turns.take(0), pytest.raises(RetryError):
        client.trading.deposit("alice", 1, client_id="a")
    assert not node.requests


def test_long_polls_get_further_connections_and_delay_no_command(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    peers = never_answer(monkeypatch, "Query")
    with ThreadPoolExecutor() as threads, connect(start_node()) as client:
        polls = [threads.submit(lambda: list(client.trading.events("alice", follow=True))) for _ in range(3)]
        assert len({peers.get(timeout=20) for _ in polls}) == 3
        client.add("alice", 1)
        assert not any(each.done() for each in polls)


def test_a_call_leaves_a_frozen_node_before_its_attempt_ends(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_limits, "SILENCE_SECONDS", 0.05)
    monkeypatch.setattr(_limits, "PROBE_SECONDS", 0.1)
    healthy = start_node(*[trading.Reply()] * 1000)
    never_answer(monkeypatch, "Execute", "Status")
    connect(start_node(), healthy).trading.deposit("alice", 1, client_id="a")
    assert healthy.requests


def test_a_slow_call_stays_with_a_node_that_answers_probes(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_limits, "SILENCE_SECONDS", 0.01)
    monkeypatch.setattr(_limits, "MEMBERS_ASKED_SECONDS", 60.0)
    node = start_node()
    node.whenever_asked = node.wait_until_heard
    connect(node).add("alice", 1)
    assert len(node.commands) == 1


@pytest.mark.parametrize("may_repeat", [True, False])
def test_silence_ends_only_calls_that_may_be_repeated(
    start_node: StartNode, monkeypatch: pytest.MonkeyPatch, may_repeat: bool
) -> None:
    monkeypatch.setattr(_limits, "CONNECT_SECONDS", 20.0)
    connections = Connections(None)
    with connections.to(start_node().endpoint, 20, is_poll=False, may_repeat=may_repeat) as connection:
        connection._heard -= 60
        assert bool(connections.silent()) == may_repeat
    connections.close()
