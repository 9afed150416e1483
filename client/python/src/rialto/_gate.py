"""Knows the calls in flight, so that a client that closes can finish its commands."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from . import _limits
from ._process import OwningProcess
from .codes import ResultCode
from .errors import RetryError


class Gate:
    """Thread-safe. It takes no lock, because a signal handler can enter it between any two of its instructions."""

    def __init__(self, process: OwningProcess, aborted: threading.Event, deadline_seconds: float) -> None:
        self._process = process
        self._aborted = aborted
        self._deadline_seconds = deadline_seconds
        self._is_closing = False
        self._commands: set[object] = set()
        # The thread of each call, commands included.
        self._threads: dict[object, int] = {}
        # By thread, the rest of a close that a handler has begun on top of a call.
        self._deferred: dict[int, Callable[[], None]] = {}

    @contextmanager
    def call(self) -> Iterator[None]:
        """Surrounds any call. Raises RuntimeError in a forked child."""
        self._process.require()
        key, thread = object(), threading.get_ident()
        try:
            self._threads[key] = thread
            yield
        finally:
            self._threads.pop(key, None)
            rest = self._deferred.pop(thread, None)
            if rest is not None:
                rest()

    @contextmanager
    def command(self) -> Iterator[None]:
        """Surrounds a call that `close` finishes. Raises RetryError if the client is closing."""
        command = object()
        with self.call():
            try:
                # Listed first, so that a close that begins now either sees it or is seen.
                self._commands.add(command)
                if self._is_closing:
                    raise RetryError(ResultCode.UNAVAILABLE, "the client is closed; it was not sent")
                yield
            finally:
                self._commands.discard(command)

    def close(self, abort: Callable[[], None]) -> None:
        """Accepts no more commands, waits for the others, and then aborts what is left."""
        self._is_closing = True
        thread = threading.get_ident()
        if self._commands and thread in self._threads.copy().values():
            # The call beneath this handler stands still, and may hold what the commands wait for.
            self._deferred[thread] = lambda: self.close(abort)
            return
        try:
            end = time.monotonic() + self._deadline_seconds + _limits.OVERDUE_SECONDS_MAX
            while self._commands and not self._aborted.is_set() and time.monotonic() < end:
                time.sleep(_limits.CLOSE_POLL_SECONDS)
        finally:
            abort()
