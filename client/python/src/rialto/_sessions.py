"""The session that commands are in: opened with the first one, and anew when the service no longer knows it."""

from __future__ import annotations

import threading
import time

from ._contract import trading_pb2 as trading
from ._methods import END_SESSION, OPEN_SESSION
from ._retries import Calls
from ._seen_log import SeenLog
from ._session import Session
from .codes import ResultCode
from .errors import RejectedError, RetryError


class Sessions:
    """Thread-safe. An attempt to open one whose reply is lost leaves a session behind that nobody uses; the service
    ends it."""

    def __init__(self, calls: Calls, seen_log: SeenLog) -> None:
        self._calls = calls
        self._seen_log = seen_log
        self._opening = threading.Lock()
        self._current: Session | None = None
        self._life = 0

    def life(self) -> int:
        """The life of the cluster as the latest session showed it; 0 if none did."""
        return self._life

    def current(self, deadline: float) -> Session:
        """The open session; raises RejectedError if the cluster has no room for one, RetryError if none could be opened
        by the deadline."""
        if not self._opening.acquire(timeout=max(0.0, deadline - time.monotonic())):
            raise RetryError(ResultCode.UNAVAILABLE, "no session was opened by the deadline")
        try:
            if self._current is None or self._current.has_ended:
                self._current = self._open(deadline)
                self._life = self._current.life or self._life
            return self._current
        finally:
            self._opening.release()

    def _open(self, deadline: float) -> Session:
        ending = self._calls.call(OPEN_SESSION, trading.OpenSessionRequest, deadline)
        reply = ending.reply
        if reply is None or not ending.is_settled:
            raise ending.retry_error("no session could be opened")
        if reply.code != trading.OK:
            raise RejectedError(reply.code, reply.message)
        self._seen_log.seen(reply.cluster_life, reply.log_index)
        return Session(reply.session, reply.cluster_life)

    def find(self, number: int) -> Session | None:
        """The current session, if this is its number."""
        current = self._current
        return current if current is not None and current.number == number and not current.has_ended else None

    def end(self, calls: Calls, deadline: float) -> None:
        """Ends the session, which makes room for another, unless somebody may want to ask what became of a command."""
        session = self._current
        if session is not None and not session.has_ended and session.is_settled():
            request = trading.EndSessionRequest(session=session.number)
            calls.call(END_SESSION, lambda: request, deadline)
