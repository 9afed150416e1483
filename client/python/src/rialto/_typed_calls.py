"""Carries the requests of calls.proto, and those of a custom state machine, through Execute and Query."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from typing import Any

from ._contract import trading_pb2 as trading
from ._gate import Gate
from ._methods import EXECUTE, POLL, QUERY, Method
from ._request_ids import TOO_OLD, DatedId, RequestRetention, text_of
from ._retries import Calls
from ._seen_log import Question, SeenLog
from ._unknown_requests import RetryWindow, UnknownRequests
from .codes import Consistency, ResultCode
from .errors import RetryError, RialtoError, UnknownCallOutcomeError


class TypedCalls:
    """Returns final replies, rejections included, and raises if there is none by the deadline. Thread-safe."""

    def __init__(self, calls: Calls, seen_log: SeenLog, deadline_seconds: float, gate: Gate) -> None:
        self.closing = calls.closing
        self.deadline_seconds = deadline_seconds
        self._calls = calls
        self._seen_log = seen_log
        self._gate = gate
        self._clock_offset_millis = 0
        self._unknown = UnknownRequests()
        self.retention = RequestRetention()

    def dated_id(self) -> DatedId:
        """A new request id for `command`."""
        drawn = DatedId()
        drawn.renew(self._cluster_millis())
        return drawn

    def command(
        self,
        user: str,
        request: Any,
        request_id: str | DatedId = "",
        *,
        shows_id: bool = False,
        fingerprint: bytes = b"",
    ) -> trading.Reply:
        """Without a request id, the request must be idempotent by itself. With `shows_id`, the caller's user settles an
        unknown outcome by passing the id again."""
        with self._gate.call():
            return self._command(user, request, request_id, shows_id, fingerprint)

    def _command(
        self, user: str, request: Any, request_id: str | DatedId, shows_id: bool, fingerprint: bytes
    ) -> trading.Reply:
        command = trading.Command(user=user, call=_call_of(request), schema_fingerprint=fingerprint)
        shown_id = text_of(request_id) if shows_id else ""
        earlier = self._unknown.window_of(shown_id, command)
        window = earlier or RetryWindow(self.retention if request_id else None)

        def renew_id() -> None:
            # A wrong clock or an outage must not make the cluster refuse an id that was never used.
            nonlocal shown_id
            if isinstance(request_id, DatedId):
                request_id.renew(self._cluster_millis())
                shown_id = request_id.text if shows_id else ""

        def attempt() -> trading.ExecuteRequest:
            # The leader refuses a delayed attempt, which could otherwise outlive its client id.
            sent_millis = self._cluster_millis()
            if not window.seconds_left():
                raise RetryError(ResultCode.UNAVAILABLE, "the time for retries is over")
            return trading.ExecuteRequest(request_id=text_of(request_id), command=command, sent_millis=sent_millis)

        if earlier is not None and not earlier.seconds_left():
            raise _unknown(shown_id, window, "it was not sent again")
        deadline = time.monotonic() + min(self.deadline_seconds, window.seconds_left())
        method = EXECUTE.reading(self._correct_clock)
        try:
            with self._gate.command():
                ending = self._calls.call(
                    method, attempt, deadline, is_uncertain=earlier is not None, if_unused=renew_id
                )
        except BaseException as error:
            # A signal handler can raise anywhere.
            if not isinstance(error, RialtoError):
                self._unknown.remember(shown_id, command, window)
            elif earlier is not None:
                raise _unknown(shown_id, window, error.message) from error
            raise
        if ending.reply is not None and ending.reply.reason == TOO_OLD and not ending.is_settled:
            raise _too_old(shown_id, ending.reply)
        if ending.reply is not None and ending.is_settled:
            if earlier is not None:
                self._unknown.forget(shown_id, command)
            self._seen_log.seen(0, ending.reply.log_index)
            return ending.reply
        if ending.is_uncertain:
            self._unknown.remember(shown_id, command, window)
            raise _unknown(shown_id, window, ending.trouble)
        raise RetryError(ending.code, f"nothing happened by the deadline ({ending.trouble})")

    def query(self, request: Any) -> trading.QueryReply:
        """A linearizable read of trading."""
        query = trading.QueryRequest(call=_call_of(request))
        method = POLL if getattr(request, "wait_millis", 0) else QUERY
        with self._gate.call():
            reply = self._read(method, lambda: query, time.monotonic() + self.deadline_seconds)
            self._seen_log.seen(reply.cluster_life, reply.log_index)
        return reply

    def machine_query(
        self, request: Any, fingerprint: bytes, consistency: Consistency, poll_end: float | None
    ) -> trading.QueryReply:
        """A read of a custom state machine, which a node may hold until `poll_end`; the deadline counts from then."""
        call = _call_of(request)
        question: Question

        def attempt() -> trading.QueryRequest:
            # The last attempt may have shown another cluster incarnation.
            nonlocal question
            question = self._seen_log.question(consistency)
            return trading.QueryRequest(
                call=call,
                schema_fingerprint=fingerprint,
                consistency=trading.Consistency.Name(question.consistency),
                min_log_index=question.min_log_index,
                # With 0, the node would not say whether the query awaits anything.
                wait_millis=0 if poll_end is None else max(1, math.ceil((poll_end - time.monotonic()) * 1000)),
            )

        def answered(reply: trading.QueryReply) -> trading.QueryReply:
            self._seen_log.answered(question, reply)
            return reply

        method, start = (QUERY, time.monotonic()) if poll_end is None else (POLL, poll_end)
        with self._gate.call():
            return self._read(method.reading(answered), attempt, start + self.deadline_seconds)

    def _read(
        self,
        method: Method[trading.QueryRequest, trading.QueryReply],
        attempt: Callable[[], trading.QueryRequest],
        deadline: float,
    ) -> trading.QueryReply:
        ending = self._calls.call(method, attempt, deadline)
        if ending.reply is None or not ending.is_settled:
            raise ending.retry_error("no node could answer")
        return ending.reply

    def _cluster_millis(self) -> int:
        return _now_millis() + self._clock_offset_millis

    def _correct_clock(self, reply: trading.Reply) -> trading.Reply:
        if reply.cluster_time_millis:
            self._clock_offset_millis = reply.cluster_time_millis - _now_millis()
        return reply


def _unknown(request_id: str, window: RetryWindow, trouble: str) -> UnknownCallOutcomeError:
    advice = "make the same call again"
    if request_id and window.seconds_left():
        advice += f" with request_id={request_id!r} within {math.ceil(window.seconds_left())} s"
    elif request_id:
        advice = f"the request id {request_id!r} may expire, so query the state to learn which"
    message = f"it may or may not have been applied; {advice} ({trouble})"
    unknown = UnknownCallOutcomeError(ResultCode.UNKNOWN_OUTCOME, message)
    unknown.request_id = request_id
    return unknown


def _too_old(request_id: str, reply: trading.Reply) -> UnknownCallOutcomeError:
    unknown = UnknownCallOutcomeError(ResultCode.UNKNOWN_OUTCOME, f"{reply.message}; query the state to learn which")
    unknown.request_id = request_id
    return unknown


def _call_of(request: Any) -> trading.MachineCall:
    # The script generate adds the prefix.
    name = request.DESCRIPTOR.full_name.removeprefix("rialto_client.")
    return trading.MachineCall(type=name, body=request.SerializeToString())


def _now_millis() -> int:
    return time.time_ns() // 1_000_000
