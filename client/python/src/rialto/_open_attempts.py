"""Decides how long an attempt may wait for its reply."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from . import _limits


class OpenAttempts:
    """The attempts on one connection that could go on to another node. Thread-safe.

    A slow one stays open while the node has had the same leader since it began. Otherwise it may have been forwarded to
    a leader that has frozen, and is abandoned.
    """

    def __init__(self) -> None:
        self._lock = threading.RLock()
        # When each of gRPC's calls began, oldest first.
        self._begun: dict[Any, float] = {}
        self._heard = -math.inf
        self._stable_since = math.inf

    @contextmanager
    def watching(self, call: Any) -> Iterator[None]:
        """Meanwhile the call may be cancelled."""
        with self._lock:
            self._begun[call] = time.monotonic()
        try:
            yield
        finally:
            with self._lock:
                self._begun.pop(call, None)

    def heard(self, leader_stable_millis: int) -> None:
        """Takes what the node's status says; 0 if it gave none."""
        with self._lock:
            self._heard = time.monotonic()
            self._stable_since = self._heard - leader_stable_millis / 1000 if leader_stable_millis else math.inf

    def seconds_until_status(self) -> float:
        """Until the node has to be asked for its status."""
        with self._lock:
            now = time.monotonic()
            slow = next(iter(self._begun.values()), now) + _limits.SLOW_ATTEMPT_SECONDS
            return max(slow, self._heard + _limits.SILENCE_SECONDS) - now

    def seconds_until_overdue(self) -> float:
        """Until the oldest attempt is abandoned, by what the node said last."""
        with self._lock:
            begun = next(iter(self._begun.values()), math.inf)
            return begun + _limits.ATTEMPT_SECONDS - time.monotonic() if begun < self._stable_since else math.inf

    def abandon_overdue(self) -> None:
        """Their threads find their calls cancelled."""
        overdue = []
        with self._lock:
            while self.seconds_until_overdue() <= 0:
                overdue.append(next(iter(self._begun)))
                del self._begun[overdue[-1]]
        for call in overdue:
            call.cancel()
