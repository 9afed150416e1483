"""Holds commands back while their login is at a rate limit of its tier."""

from __future__ import annotations

import bisect
import math
import queue
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field

from . import _limits
from ._contract import trading_pb2 as trading
from ._methods import Coded


@dataclass(eq=False)
class _Ticket:
    begun: float
    woken: queue.SimpleQueue[None] = field(default_factory=lambda: queue.SimpleQueue())


class RateLimit:
    """The line of calls that wait for one limit, oldest first. Thread-safe.

    After a refusal only the first call tries, at the time that the node named. Each one that is let through lets two
    more go, as in TCP's slow start, so that a high or lifted limit is used. Once the line is empty, no call waits.
    """

    def __init__(self, unit: str, closing: threading.Event) -> None:
        """`unit` is what the limit counts, in the words of its refusal."""
        self._unit = unit
        self._closing = closing
        self._lock = threading.RLock()
        self._waiting: list[_Ticket] = []
        # Those that have left the line since the last refusal, and when each counts as let through without a reply.
        self._trying: dict[_Ticket, float] = {}
        self._allowance = 0
        self._not_before = -math.inf
        self.refusal: Coded | None = None

    def is_named_by(self, reply: Coded) -> bool:
        """Only the message tells a limit from an overload, and one limit from the other."""
        is_limit = reply.code == trading.OVERLOADED and reply.message.startswith("your tier allows ")
        return is_limit and self._unit in reply.message

    def is_reached(self) -> bool:
        """Whether a call has to go through the line."""
        with self._lock:
            return bool(self._waiting or self._trying) or time.monotonic() < self._not_before

    def heard(self, reply: Coded) -> None:
        """To be called with the reply to each command, before its turn ends."""
        if self.is_named_by(reply):
            with self._lock:
                self.refusal = reply
                self._not_before = time.monotonic() + (reply.retry_after_millis / 1000 or _limits.PAUSE_SECONDS_MAX)
                self._allowance = 1
                self._trying.clear()
                self.wake()

    def wake(self) -> None:
        """Has the first call look again, as it must after `closing` is set. Each that leaves wakes the next."""
        with self._lock:
            if self._waiting:
                self._waiting[0].woken.put(None)

    @contextmanager
    def turn(self, begun: float, latest: float) -> Iterator[bool]:
        """Waits behind the calls that began earlier. Yields False once it is clear that no turn comes by `latest`."""
        if not self.is_reached():
            yield True
            return
        ticket = _Ticket(begun)
        try:
            yield self._wait(ticket, latest)
        finally:
            with self._lock:
                self._let_through(ticket)
                self.wake()

    def _wait(self, ticket: _Ticket, latest: float) -> bool:
        with self._lock:
            bisect.insort(self._waiting, ticket, key=lambda each: each.begun)
        try:
            while True:
                with self._lock:
                    now = time.monotonic()
                    if max(now, self._not_before) >= latest or self._closing.is_set():
                        return False
                    due = self._next_turn(now) if ticket is self._waiting[0] else latest
                    if due <= now:
                        self._allowance -= 1
                        self._trying[ticket] = now + _limits.LET_THROUGH_SECONDS
                        return True
                with suppress(queue.Empty):
                    ticket.woken.get(timeout=min(due, latest) - now)
        finally:
            with self._lock:
                self._waiting.remove(ticket)
                self.wake()

    def _next_turn(self, now: float) -> float:
        for ticket in [each for each, due in self._trying.items() if due <= now]:
            self._let_through(ticket)
        return self._not_before if self._allowance > 0 else min(self._trying.values())

    def _let_through(self, ticket: _Ticket) -> None:
        if self._trying.pop(ticket, None) is not None:
            self._allowance += 2
