"""Who makes the calls."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from . import _limits
from ._contract import access_pb2 as access
from ._contract import trading_pb2 as trading
from ._methods import Metadata
from .codes import ResultCode
from .errors import RejectedError, RetryError


@dataclass(frozen=True)
class Credentials:
    """A log-in that somebody has made (`token`), or whom the client logs in itself: a user with a password, or with the
    certificate that the connection shows."""

    token: str = field(default="", repr=False)
    user: str = ""
    password: str = field(default="", repr=False)


LogIn = Callable[[Credentials, float], access.LogInReply]


class Identity:
    """Shows with each call who makes it. A client that can log in does so with its first call, and again when a log-in
    has come of age or counts no more; calls of other threads wait for it meanwhile. Thread-safe."""

    def __init__(self, credentials: Credentials, log_in: LogIn) -> None:
        self._credentials = credentials
        self._log_in = log_in
        # Held while a log-in is made; the other one guards the fields.
        self._turn = threading.Lock()
        self._lock = threading.RLock()
        self._token = credentials.token
        self._made = 0.0
        self._refused = 0.0
        self._refusal: access.LogInReply | None = None

    def metadata(self, deadline: float) -> Metadata:
        """The headers of a call; raises RejectedError if the log-in is refused, RetryError if there is none by the
        deadline."""
        if not self._credentials.user:
            return self._shown()
        asked = time.monotonic()
        if not self._turn.acquire(timeout=max(0.0, deadline - asked)):
            raise RetryError(ResultCode.UNAVAILABLE, "no login was completed by the deadline")
        try:
            if not self._token or time.monotonic() - self._made > _limits.LOG_IN_SECONDS_MAX:
                self._renew(asked, deadline)
            return self._shown()
        finally:
            self._turn.release()

    def _shown(self) -> Metadata:
        token = self._token
        return (("authorization", f"Bearer {token}"),) if token else ()

    def _renew(self, asked: float, deadline: float) -> None:
        # Who has waited while the password was refused need not try it again.
        if self._refusal is None or self._refused < asked:
            self._refusal = None
            reply = self._log_in(self._credentials, deadline)
            if reply.code == trading.OK:
                with self._lock:
                    self._token = reply.token
                    self._made = time.monotonic()
                return
            self._refusal = reply
            self._refused = time.monotonic()
        raise RejectedError(self._refusal.code, self._refusal.message)

    def renew(self, begun: float) -> bool:
        """A call was told that its log-in does not count.

        Returns whether another try may fare better: with a log-in that was made since the call began, or a new one.
        """
        if not self._credentials.user:
            return False
        with self._lock:
            if self._made > begun or not self._token:
                return True
            is_worth_it = time.monotonic() - self._made > _limits.LOG_IN_SECONDS_MIN
            if is_worth_it:
                self._token = ""
            return is_worth_it
