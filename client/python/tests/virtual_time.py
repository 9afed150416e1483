"""A monotonic clock that skips to the next timer whenever all threads of a client wait."""

from __future__ import annotations

import math
import queue
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from types import SimpleNamespace
from typing import Any, NamedTuple

import pytest

import rialto.client
from rialto import _rate_limit, _turns
from rialto._open_attempts import OpenAttempts

_WATCHING_THREADS = 2
_PATIENCE_SECONDS = 30


class _Wait(NamedTuple):
    due: float
    is_ready: Callable[[], bool]
    is_at_node: bool


class VirtualTime:
    """For one client, which is made afterwards. Its pauses and queues wait on this clock; gRPC keeps the real one."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.now = 0.0
        self._changed = threading.Condition()
        self._waits: list[_Wait] = []
        self._in_flight: list[Any] = []
        clock = self

        class Event(threading.Event):
            def set(self) -> None:
                super().set()
                clock.notify()

            def wait(self, timeout: float | None = None) -> bool:
                return clock.wait(math.inf if timeout is None else timeout, self.is_set)

        class Ticket:
            def __init__(self) -> None:
                self._items: list[object] = []

            def put(self, item: object) -> None:
                self._items.append(item)
                clock.notify()

            def get(self, timeout: float) -> object:
                if not clock.wait(timeout, lambda: bool(self._items)):
                    raise queue.Empty
                return self._items.pop()

        watching = OpenAttempts.watching

        @contextmanager
        def counted(attempts: OpenAttempts, call: Any) -> Iterator[None]:
            with watching(attempts, call), self._counting(call):
                yield

        monkeypatch.setattr(time, "monotonic", lambda: self.now)
        monkeypatch.setattr(rialto.client, "threading", SimpleNamespace(Event=Event, Thread=threading.Thread))
        monkeypatch.setattr(OpenAttempts, "watching", counted)
        for module in (_rate_limit, _turns):
            monkeypatch.setattr(module, "queue", SimpleNamespace(SimpleQueue=Ticket, Empty=queue.Empty))

    def notify(self, *_: object) -> None:
        """Something that a thread waits for may have happened."""
        with self._changed:
            self._changed.notify_all()

    def wait(self, seconds: float, is_ready: Callable[[], bool], is_at_node: bool = False) -> bool:
        """Returns whether it is ready. A node that holds a call waits in the place of that call's thread."""
        with self._changed:
            # A wait for what rounding has left over would never move the clock.
            due = max(self.now + seconds, math.nextafter(self.now, math.inf)) if seconds > 0 else self.now
            wait = _Wait(due, is_ready, is_at_node)
            self._waits.append(wait)
            self._changed.notify_all()
            self._changed.wait_for(lambda: self._is_over(wait))
            self._waits.remove(wait)
            self._changed.notify_all()
            return is_ready()

    def settle(self, calls: Sequence[Future[Any]]) -> None:
        """Returns when each of the calls has ended or waits for a later time. The clock stands meanwhile."""
        with self._changed:
            assert self._changed.wait_for(lambda: self._all_wait(calls), _PATIENCE_SECONDS), "a thread hangs"

    def run(self, calls: Sequence[Future[Any]], until: Future[Any] | None = None) -> None:
        """Lets time pass until the calls have ended, or one of them."""
        with self._changed:
            self.settle(calls)
            while not all(each.done() for each in ([until] if until else calls)):
                self.now = min(wait.due for wait in self._waits)
                self._changed.notify_all()
                self.settle(calls)

    def _is_over(self, wait: _Wait) -> bool:
        return wait.due <= self.now or wait.is_ready()

    def _all_wait(self, calls: Sequence[Future[Any]]) -> bool:
        threads = _WATCHING_THREADS + sum(not each.done() for each in calls)
        return (
            len(self._waits) == threads
            and not any(map(self._is_over, self._waits))
            and self._held() == sum(not each.done() for each in self._in_flight)
        )

    def _held(self) -> int:
        return sum(wait.is_at_node for wait in self._waits)

    @contextmanager
    def _counting(self, call: Any) -> Iterator[None]:
        with self._changed:
            self._in_flight.append(call)
            self._changed.notify_all()
        try:
            yield
        finally:
            with self._changed:
                self._in_flight.remove(call)
                # Until the node has noticed, an abandoned attempt would be taken for the next one.
                self._changed.wait_for(lambda: not (call.cancelled() and self._held()), _PATIENCE_SECONDS)
