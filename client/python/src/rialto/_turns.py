"""Lets a bounded number of threads proceed, in the order of their arrival."""

from __future__ import annotations

import queue
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress


class Turns:
    """Thread-safe. A semaphore would not do: a thread in a loop takes it again before a waiting one has woken."""

    def __init__(self, at_once: int) -> None:
        self._at_once = at_once
        self._lock = threading.RLock()
        # The first `at_once` tickets of a line have their turn.
        self._lines: dict[str, list[queue.SimpleQueue[bool]]] = {}

    def is_idle(self, key: str) -> bool:
        """Whether nobody has the key's turn or waits for it."""
        return key not in self._lines

    @contextmanager
    def take(self, deadline: float, key: str = "") -> Iterator[bool]:
        """Waits in the key's line, and yields whether the turn has come by the deadline."""
        ticket: queue.SimpleQueue[bool] = queue.SimpleQueue()
        try:
            with self._lock:
                line = self._lines.setdefault(key, [])
                line.append(ticket)
                has_turn = len(line) <= self._at_once
            with suppress(queue.Empty):
                has_turn = has_turn or ticket.get(timeout=max(0.0, deadline - time.monotonic()))
            yield has_turn
        finally:
            with self._lock:
                line = self._lines.get(key, [])
                with suppress(ValueError):
                    line.remove(ticket)
                if len(line) >= self._at_once:
                    line[self._at_once - 1].put(True)
                if not line:
                    self._lines.pop(key, None)
