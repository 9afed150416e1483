"""Parts of waiting that client/scenarios.txt does not show."""

from __future__ import annotations

import math
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from conftest import Connect, StartNode

from rialto import RetryError, _limits
from rialto._contract import trading_pb2 as trading
from rialto._rate_limit import RateLimit


def over_limit(retry_after_millis: int) -> trading.Reply:
    message = "your tier allows 1 command a second"
    return trading.Reply(code="OVERLOADED", message=message, retry_after_millis=retry_after_millis)


def test_ever_more_calls_go_while_none_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "LET_THROUGH_SECONDS", 600.0)
    limit = RateLimit(" command", threading.Event())
    limit.heard("", over_limit(600_000))
    monkeypatch.setattr(limit, "is_reached", lambda: True)
    monkeypatch.setattr(limit, "_not_before", 0.0)
    for going in (1, 1, 2, 4, 8):
        with ExitStack() as in_flight:
            assert all(in_flight.enter_context(limit.turn("", 0, time.monotonic() + 20)) for _ in range(going))
            assert not in_flight.enter_context(limit.turn("", 0, time.monotonic() + 0.001))


def test_aborting_ends_the_calls_that_wait_for_a_limit(start_node: StartNode, connect: Connect) -> None:
    with ThreadPoolExecutor() as threads, connect(start_node(), deadline_seconds=math.inf) as client:
        limit = client._calls.commands_limit
        limit.heard("", over_limit(60_000))
        calls = [threads.submit(client.trading.deposit, "alice", 1, client_id="a") for _ in range(3)]
        while sum(map(len, list(limit._waiting.values()))) < len(calls) and not any(each.done() for each in calls):
            time.sleep(0.001)
        client.abort()
        for each in calls:
            with pytest.raises(RetryError, match="the client is closed"):
                each.result(timeout=20)
