"""Commands and queries of a custom state machine, in the classes that protoc has generated from its schema."""

from __future__ import annotations

import time
from typing import Any, TypeVar

from google.protobuf.descriptor_pb2 import MethodOptions
from google.protobuf.message import DecodeError, Message

from . import _limits
from ._contract import trading_pb2 as trading
from ._desk import rejection
from ._fingerprint import fingerprint
from ._request_ids import text_of
from ._typed_calls import TypedCalls
from .codes import Consistency
from .errors import RejectedError, RialtoError
from .replies import CallReply, QueryReply

M = TypeVar("M", bound=Message)


def call(calls: TypedCalls, user: str, request: Message, reply_type: type[M], request_id: str | None) -> CallReply[M]:
    """As `Client.call`."""
    _require_method(request, reply_type, is_query=False)
    if request_id is not None and not request_id:
        # A node would take it for none, and apply each retry.
        raise ValueError("a request id must not be empty")
    sent_id = request_id or calls.dated_id()
    schema = fingerprint(request.DESCRIPTOR, reply_type.DESCRIPTOR)
    try:
        reply = calls.command(user, request, sent_id, shows_id=True, fingerprint=schema)
    except RialtoError:
        raise
    except BaseException as interruption:
        vars(interruption)["rialto_request_id"] = text_of(sent_id)
        raise
    if reply.code != trading.OK:
        raise rejection(reply)
    body = _parsed(reply_type, reply.body, f"the command was applied at log index {reply.log_index}, but its reply")
    return CallReply(reply.log_index, reply.log_time_millis, reply.number, body, reply.duplicate)


def query(
    calls: TypedCalls, request: Message, reply_type: type[M], consistency: Consistency, wait_seconds: float
) -> QueryReply[M]:
    """As `Client.query`. A wait is one long poll after another, each retried like any read."""
    _require_method(request, reply_type, is_query=True)
    if not wait_seconds >= 0:
        raise ValueError(f"a wait is 0 or more seconds, not {wait_seconds}")
    schema = fingerprint(request.DESCRIPTOR, reply_type.DESCRIPTOR)
    end = time.monotonic() + wait_seconds
    while True:
        poll_end = min(end, time.monotonic() + _limits.EVENT_WAIT_SECONDS_MAX) if wait_seconds else None
        reply = calls.machine_query(request, schema, Consistency(consistency), poll_end)
        if not reply.timed_out or time.monotonic() >= end:
            break
    if reply.code != trading.OK:
        rejected = RejectedError(reply.code, reply.message)
        rejected.detail = reply.reason
        raise rejected
    body = _parsed(reply_type, reply.body, "the reply")
    return QueryReply(body, reply.log_index, reply.log_time_millis, reply.timed_out)


def _require_method(request: Any, reply_type: Any, *, is_query: bool) -> None:
    """Raises TypeError for what the schema rules out. Bytes of one type often parse as another, so afterwards nobody
    would notice. If the service is in neither message's file, only a node can check the request."""
    if not isinstance(request, Message):
        raise TypeError(f"the request must be a Protocol Buffers message, not {_shown(request)}")
    is_message_class = isinstance(reply_type, type) and issubclass(reply_type, Message)
    if not (is_message_class and reply_type.DESCRIPTOR):
        raise TypeError(f"the reply type must be a generated Protocol Buffers class, not {_shown(reply_type)}")
    faults = [
        _fault(method, reply_type.DESCRIPTOR.full_name, is_query)
        for file in (request.DESCRIPTOR.file, reply_type.DESCRIPTOR.file)
        for service in file.services_by_name.values()
        for method in service.methods
        if method.input_type.full_name == request.DESCRIPTOR.full_name
    ]
    if faults and all(faults):
        raise TypeError(faults[0])


def _fault(method: Any, reply_name: str, is_query: bool) -> str:
    if (method.GetOptions().idempotency_level == MethodOptions.NO_SIDE_EFFECTS) != is_query:
        advice = "a command: use call(), not query()" if is_query else "a query: use query(), not call()"
        return f"{method.full_name} is {advice}"
    if method.output_type.full_name != reply_name:
        return f"{method.full_name} returns {method.output_type.full_name}, not {reply_name}"
    return ""


def _shown(value: object) -> str:
    return f"the class {value.__name__}" if isinstance(value, type) else f"an instance of {type(value).__name__}"


def _parsed(reply_type: type[M], body: bytes, what: str) -> M:
    try:
        parsed: M = reply_type.FromString(body)
    except (DecodeError, UnicodeDecodeError) as error:
        raise TypeError(f"{what} is no {reply_type.DESCRIPTOR.full_name}") from error
    return parsed
