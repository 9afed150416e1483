"""For how long a command without a session may be sent again."""

from __future__ import annotations

import hashlib
import threading
import time

from . import _limits
from ._contract import trading_pb2 as trading
from ._request_ids import RequestRetention


class RetryWindow:
    """Measured on both clocks: the monotonic one stops while the host is suspended, and the other can be set back."""

    def __init__(self, retention: RequestRetention | None = None) -> None:
        """Without a `retention`, as for a client id, it has the shortest length."""
        self._retention = retention
        self._opened = time.monotonic()
        self._opened_wall = time.time()

    def seconds_left(self) -> float:
        """0 once it is over."""
        return max(0.0, self._seconds() - self._age_at(time.monotonic(), time.time()))

    def _seconds(self) -> float:
        """A longer retention that is reported too late may have come after the id was forgotten."""
        report = self._retention.report if self._retention else None
        if report and self._age_at(report.since, report.since_wall) < _limits.CALL_RETRY_SECONDS_MAX:
            return 0.9 * report.seconds
        return _limits.CALL_RETRY_SECONDS_MAX

    def _age_at(self, monotonic: float, wall: float) -> float:
        return max(monotonic - self._opened, wall - self._opened_wall)


class UnknownRequests:
    """The latest requests that ended as unknown. A caller settles one by sending it again, and that call must stay
    within the window of the first. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._windows: dict[tuple[str, bytes], RetryWindow] = {}

    def window_of(self, request_id: str, command: trading.Command) -> RetryWindow | None:
        """None unless the same command ended as unknown under the same id."""
        with self._lock:
            return self._windows.get(_key(request_id, command)) if self._windows else None

    def remember(self, request_id: str, command: trading.Command, window: RetryWindow) -> None:
        """Without a request id there is nothing that could expire."""
        if not request_id:
            return
        with self._lock:
            self._windows.setdefault(_key(request_id, command), window)
            if len(self._windows) > _limits.UNKNOWN_REQUESTS_MAX:
                del self._windows[next(iter(self._windows))]

    def forget(self, request_id: str, command: trading.Command) -> None:
        """Its outcome is known now."""
        with self._lock:
            self._windows.pop(_key(request_id, command), None)


def _key(request_id: str, command: trading.Command) -> tuple[str, bytes]:
    """The cluster takes a command with another fingerprint for the same one."""
    logged = trading.Command()
    logged.CopyFrom(command)
    logged.ClearField("schema_fingerprint")
    return request_id, hashlib.sha256(logged.SerializeToString()).digest()
