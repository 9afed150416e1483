"""Carries the requests of calls.proto through Execute and Query."""

from __future__ import annotations

import time
from typing import Any

from . import _limits
from ._contract import trading_pb2 as trading
from ._methods import EXECUTE, POLL, QUERY
from ._process import OwningProcess
from ._retries import Calls
from ._seen_log import SeenLog
from .codes import ResultCode
from .errors import RetryError, UnknownCallOutcomeError


class TypedCalls:
    """Returns final replies, rejections included, and raises if there is none by the deadline. Thread-safe."""

    def __init__(self, calls: Calls, seen_log: SeenLog, deadline_seconds: float, process: OwningProcess) -> None:
        self.closing = calls.closing
        self.deadline_seconds = deadline_seconds
        self._calls = calls
        self._seen_log = seen_log
        self._process = process
        self._clock_offset_millis = 0

    def command(self, user: str, request: Any, request_id: str = "") -> trading.Reply:
        """Without a request id, the request must be idempotent by itself."""
        self._process.require()
        command = trading.Command(user=user, call=_call_of(request))

        def attempt() -> trading.ExecuteRequest:
            # The leader refuses a delayed attempt, which could otherwise outlive its client id.
            sent_millis = _now_millis() + self._clock_offset_millis
            return trading.ExecuteRequest(request_id=request_id, command=command, sent_millis=sent_millis)

        deadline = time.monotonic() + min(self.deadline_seconds, _limits.CALL_RETRY_SECONDS_MAX)
        ending = self._calls.call(EXECUTE.reading(self._correct_clock), attempt, deadline)
        if ending.reply is not None and ending.is_settled:
            self._seen_log.seen(0, ending.reply.log_index)
            return ending.reply
        if ending.is_uncertain:
            message = f"it may or may not have been applied; make the same call again ({ending.trouble})"
            raise UnknownCallOutcomeError(ResultCode.UNKNOWN_OUTCOME, message)
        raise RetryError(ending.code, f"nothing happened by the deadline ({ending.trouble})")

    def query(self, request: Any) -> trading.QueryReply:
        """A linearizable read."""
        self._process.require()
        query = trading.QueryRequest(call=_call_of(request))
        method = POLL if getattr(request, "wait_millis", 0) else QUERY
        ending = self._calls.call(method, lambda: query, time.monotonic() + self.deadline_seconds)
        if ending.reply is None or not ending.is_settled:
            raise ending.retry_error("no node could answer")
        self._seen_log.seen(ending.reply.cluster_life, ending.reply.log_index)
        return ending.reply

    def _correct_clock(self, reply: trading.Reply) -> trading.Reply:
        if reply.cluster_time_millis:
            self._clock_offset_millis = reply.cluster_time_millis - _now_millis()
        return reply


def _call_of(request: Any) -> trading.MachineCall:
    # The script generate adds the prefix.
    name = request.DESCRIPTOR.full_name.removeprefix("rialto_client.")
    return trading.MachineCall(type=name, body=request.SerializeToString())


def _now_millis() -> int:
    return time.time_ns() // 1_000_000
