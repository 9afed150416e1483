"""Keeps signal handlers out of gRPC."""

from __future__ import annotations

import _thread
import queue
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

from . import _limits

T = TypeVar("T")


def off_main_thread(step: Callable[[], T]) -> T:
    """Runs a step, on another thread if the caller's is the main one, and waits for it.

    Handlers run on the main thread. One that raises inside gRPC's Python code can leave a lock held there, and then
    every call on that channel, and its close, hangs. If the wait is interrupted, the step runs to its end unobserved.
    """
    if threading.current_thread() is not threading.main_thread():
        return step()
    ended: queue.SimpleQueue[tuple[T] | BaseException] = queue.SimpleQueue()

    def run() -> None:
        try:
            ended.put((step(),))
        except BaseException as error:
            ended.put(error)

    thread = threading.Thread(target=run, name="rialto-call", daemon=True)

    def start() -> None:
        try:
            thread.start()
        except RuntimeError as error:
            ended.put(error)

    try:
        # Thread.start does not survive an exception from a handler either; this call is atomic.
        _thread.start_new_thread(start, ())
    except RuntimeError as error:
        if "interpreter shutdown" not in str(error):
            raise
        # From Python 3.12 on, no thread starts in an atexit handler, which may yet close a client.
        return step()
    ending = None
    while ending is None:
        with suppress(queue.Empty):
            ending = ended.get(timeout=_limits.SIGNAL_SECONDS)
    if isinstance(ending, BaseException):
        raise ending
    return ending[0]
