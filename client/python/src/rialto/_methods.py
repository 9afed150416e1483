"""The calls of the contract that the client makes, each as one attempt at one node."""

from __future__ import annotations

import queue
import threading
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any, Generic, Protocol, TypeVar

import grpc

from . import _limits
from ._connections import Connection
from ._contract import access_pb2 as access
from ._contract import access_pb2_grpc, cluster_pb2_grpc, trading_pb2_grpc
from ._contract import cluster_pb2 as cluster
from ._contract import trading_pb2 as trading

Q = TypeVar("Q")
R = TypeVar("R")
Metadata = tuple[tuple[str, str], ...]

_STREAM_PATH = "/rialto.trading.v1.Trading/Stream"


class Coded(Protocol):
    """What every reply says about whether to make the call again."""

    @property
    def code(self) -> int: ...

    @property
    def message(self) -> str: ...

    @property
    def retry_after_millis(self) -> int: ...

    @property
    def leader(self) -> trading.Leader: ...


@dataclass(frozen=True)
class Answer(Generic[R]):
    """A reply, and the endpoint of the leader if the node has passed the call on; else that is empty."""

    reply: R
    leader: str


class NoReplyError(Exception):
    """A call that was sent, or may have been, ended without a reply."""

    def __init__(self, status: grpc.StatusCode, details: str) -> None:
        super().__init__(f"{status.name}, {details}" if details else status.name)
        self.status = status
        self.details = details


Invoke = Callable[[Connection, Q, float, Metadata], Answer[R]]


@dataclass(frozen=True)
class Method(Generic[Q, R]):
    """A call.

    `invoke` makes it, within so many seconds, and raises NoReplyError; `coded` finds in the reply what the retries
    have to know. One that may not be repeated is not made again once it may have taken effect. A command
    counts against the rate limits of its login. A read, or a resolve, loses nothing by a late attempt. With
    `replaces_secret`, the same call under a new request id takes the place of one whose secret was lost.
    """

    invoke: Invoke[Q, R]
    coded: Callable[[R], Coded]
    may_repeat: bool = True
    is_poll: bool = False
    is_command: bool = False
    is_read: bool = False
    replaces_secret: bool = False

    def reading(self, coded: Callable[[R], Coded]) -> Method[Q, R]:
        """The same call, whose replies somebody else looks at, too."""
        return replace(self, coded=coded)


def _unary(stub: Callable[[Any], Any], name: str) -> Invoke[Any, Any]:
    """An attempt that is abandoned if nobody works on it."""

    def invoke(connection: Connection, request: Any, seconds: float, metadata: Metadata) -> Answer[Any]:
        if threading.current_thread() is threading.main_thread():
            # No thread can be started any more (see off_main_thread), and gRPC needs one for a future.
            return _unwatched(stub, name)(connection, request, min(seconds, _limits.ATTEMPT_SECONDS), metadata)
        call = getattr(stub(connection.channel), name).future(request, timeout=seconds, metadata=metadata)
        # The future's own wait would wake ten times a second, for each of thousands of long polls.
        ended: queue.SimpleQueue[Any] = queue.SimpleQueue()
        call.add_done_callback(ended.put)
        with connection.attempts.watching(call):
            ended.get()
        if call.code() is not grpc.StatusCode.OK:
            raise _no_reply(call)
        return Answer(call.result(), _leader(call.initial_metadata()))

    return invoke


def _unwatched(stub: Callable[[Any], Any], name: str) -> Invoke[Any, Any]:
    """An attempt that waits for all of its seconds."""

    def invoke(connection: Connection, request: Any, seconds: float, metadata: Metadata) -> Answer[Any]:
        try:
            reply, call = getattr(stub(connection.channel), name).with_call(request, timeout=seconds, metadata=metadata)
        except grpc.RpcError as error:
            raise _no_reply(error) from error
        return Answer(reply, _leader(call.initial_metadata()))

    return invoke


def _command(
    connection: Connection, request: trading.SessionCommand, seconds: float, metadata: Metadata
) -> Answer[trading.Reply]:
    """Only the stream takes commands of a session: each is a short one of its own."""
    # The same on the wire as the stub's call, which would start a thread to send the one batch.
    call = connection.channel.unary_stream(
        _STREAM_PATH, trading.CommandBatch.SerializeToString, trading.ReplyBatch.FromString
    )
    millis = max(1, int(seconds * 1000))
    stream = call(trading.CommandBatch(commands=(request,), timeout_millis=millis), timeout=seconds, metadata=metadata)
    try:
        with connection.attempts.watching(stream):
            for batch in stream:
                for each in batch.replies:
                    if each.sequence == request.sequence:
                        return Answer(each.reply, _leader(stream.initial_metadata()))
    except grpc.RpcError as error:
        raise _no_reply(error) from error
    finally:
        stream.cancel()
    raise NoReplyError(grpc.StatusCode.INTERNAL, "the node ended the stream without a reply")


def _no_reply(error: Any) -> NoReplyError:
    if isinstance(error, grpc.Future) and error.cancelled():
        return NoReplyError(grpc.StatusCode.DEADLINE_EXCEEDED, "no reply, and the node reports no stable leader")
    return NoReplyError(error.code(), (error.details() or "").partition("\n")[0])


def _leader(headers: Iterable[tuple[str, str]]) -> str:
    return dict(headers).get("rialto-leader", "")


def _itself(reply: Any) -> Any:
    return reply


def _trading(name: str) -> Invoke[Any, Any]:
    return _unary(trading_pb2_grpc.TradingStub, name)


def _access(name: str) -> Invoke[Any, Any]:
    return _unary(access_pb2_grpc.AccessStub, name)


def _keys(name: str) -> Invoke[Any, Any]:
    return _unary(access_pb2_grpc.ApiKeysStub, name)


def _once(stub: Callable[[Any], Any], name: str) -> Method[Any, Any]:
    """A call that may not be made again, and so is never abandoned."""
    return Method(_unwatched(stub, name), _itself, may_repeat=False)


STATUS: Invoke[cluster.StatusRequest, cluster.NodeStatus] = _unwatched(cluster_pb2_grpc.ClusterStub, "Status")
GET_SCHEMA: Method[cluster.GetSchemaRequest, cluster.GetSchemaReply] = Method(
    # The reply has no code: every answer settles the call.
    _unary(cluster_pb2_grpc.ClusterStub, "GetSchema"),
    lambda _: trading.Reply(),
    is_read=True,
)
COMMAND: Method[trading.SessionCommand, trading.Reply] = Method(_command, _itself, is_command=True)
OPEN_SESSION: Method[trading.OpenSessionRequest, trading.OpenSessionReply] = Method(_trading("OpenSession"), _itself)
END_SESSION: Method[trading.EndSessionRequest, trading.EndSessionReply] = Method(_trading("EndSession"), _itself)
RESOLVE: Method[trading.ResolveRequest, trading.ResolveReply] = Method(
    _trading("Resolve"), lambda read: read.reply, is_read=True
)
SUMMARY: Method[trading.SummaryRequest, trading.SummaryReply] = Method(_trading("Summary"), _itself, is_read=True)
EXECUTE: Method[trading.ExecuteRequest, trading.Reply] = Method(_trading("Execute"), _itself, is_command=True)
QUERY: Method[trading.QueryRequest, trading.QueryReply] = Method(_trading("Query"), _itself, is_read=True)
POLL = replace(QUERY, is_poll=True)
LOG_IN: Method[access.LogInRequest, access.LogInReply] = Method(_access("LogIn"), _itself, replaces_secret=True)
LOG_IN_WITH_CERTIFICATE: Method[access.CertificateRequest, access.LogInReply] = Method(
    _access("LogInWithCertificate"), _itself, replaces_secret=True
)
LOG_OUT: Method[access.LogOutRequest, access.AccessReply] = Method(_access("LogOut"), _itself)
CREATE_KEY: Method[access.CreateKeyRequest, access.KeyReply] = _once(access_pb2_grpc.ApiKeysStub, "CreateKey")
LIST_KEYS: Method[access.ListKeysRequest, access.ListKeysReply] = Method(_keys("ListKeys"), _itself)
REVOKE_KEY: Method[access.RevokeKeyRequest, access.KeyReply] = _once(access_pb2_grpc.ApiKeysStub, "RevokeKey")
MAKE_CODE: Method[access.MakeCodeRequest, access.MakeCodeReply] = Method(
    _access("MakeCode"), _itself, replaces_secret=True
)
PUT_USER: Method[access.PutUserRequest, access.AccessReply] = _once(access_pb2_grpc.AccessStub, "PutUser")
SET_PASSWORD: Method[access.SetPasswordRequest, access.AccessReply] = _once(access_pb2_grpc.AccessStub, "SetPassword")
