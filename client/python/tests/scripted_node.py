"""A node that answers as a test tells it, over real gRPC.

Untold, it does every command once, in the order in which they come, and answers one that comes again with the first
reply.
"""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Iterator
from concurrent import futures
from typing import Any

import grpc

from rialto._contract import access_pb2, access_pb2_grpc, cluster_pb2, cluster_pb2_grpc, trading_pb2_grpc
from rialto._contract import trading_pb2 as trading


class Lost:
    """The node does the command, and its answer is lost with the connection."""


class Gone:
    """The connection is lost before the node has done anything."""


class LoggedOut:
    """The node takes no stream of this client."""


Step = trading.Reply | Lost | Gone | LoggedOut


class ScriptedNode(
    trading_pb2_grpc.TradingServicer,
    access_pb2_grpc.AccessServicer,
    access_pb2_grpc.ApiKeysServicer,
    cluster_pb2_grpc.ClusterServicer,
):
    """Each step tells the answer to one command, the first to the first; so do `reads` for summaries."""

    def __init__(self, *steps: Step) -> None:
        self.steps = deque(steps)
        self.reads: deque[trading.SummaryReply] = deque()
        self.log_ins: deque[access_pb2.LogInReply] = deque()
        self.log_in_headers: list[dict[str, str]] = []
        self.revocation_ids: list[str] = []
        self.resolves: deque[trading.Reply] = deque()
        self.commands: list[trading.SessionCommand] = []
        self.summaries: list[trading.SummaryRequest] = []
        self.requests: list[trading.ExecuteRequest] = []
        self.queries: list[trading.QueryRequest] = []
        self.answers: deque[trading.QueryReply] = deque()
        self.tokens: list[str] = []
        self.ended: list[int] = []
        self.applied: dict[tuple[int, int], trading.Reply] = {}
        self.life = 7
        self.next_session = 100
        self.leader = ""
        self.whenever_asked: Callable[[], None] = lambda: None
        self.members: list[str] = []
        self.request_id_retention_millis = 0
        self.schema = cluster_pb2.GetSchemaReply()
        self.status_tokens: list[str] = []
        self._status_asked = threading.Condition()
        self.new_passwords: list[access_pb2.SetPasswordRequest] = []
        self._lock = threading.Lock()
        self._server = grpc.server(futures.ThreadPoolExecutor(max_workers=64))
        services: list[Callable[[Any, Any], None]] = [
            trading_pb2_grpc.add_TradingServicer_to_server,
            access_pb2_grpc.add_AccessServicer_to_server,
            access_pb2_grpc.add_ApiKeysServicer_to_server,
            cluster_pb2_grpc.add_ClusterServicer_to_server,
        ]
        for add in services:
            add(self, self._server)
        self.endpoint = f"127.0.0.1:{self._server.add_insecure_port('127.0.0.1:0')}"
        self._server.start()

    def stop(self) -> None:
        """The node dies."""
        self._server.stop(grace=None).wait()

    def wait_until_heard(self) -> None:
        """Returns when its one client has taken in the status as it is now: it has asked for it, and asks again."""
        with self._status_asked:
            enough = len(self.status_tokens) + 2
            assert self._status_asked.wait_for(lambda: len(self.status_tokens) >= enough, timeout=20), "nobody asks"

    def GetSchema(self, request: cluster_pb2.GetSchemaRequest, context: Any) -> cluster_pb2.GetSchemaReply:
        return self.schema

    def Status(self, request: cluster_pb2.StatusRequest, context: Any) -> cluster_pb2.NodeStatus:
        with self._status_asked:
            self.status_tokens.append(dict(context.invocation_metadata()).get("authorization", ""))
            self._status_asked.notify_all()
        members = [cluster_pb2.Member(endpoint=each) for each in self.members]
        return cluster_pb2.NodeStatus(
            cluster_id="rialto",
            cluster_life=self.life,
            ready=True,
            members=members,
            role="LEADER",
            request_id_retention_millis=self.request_id_retention_millis,
        )

    def Stream(self, batches: Iterator[trading.CommandBatch], context: Any) -> Iterator[trading.ReplyBatch]:
        self._name_leader(context)
        for batch in batches:
            for command in batch.commands:
                reply = self._answer(command, context)
                yield trading.ReplyBatch(
                    replies=[trading.SessionReply(session=command.session, sequence=command.sequence, reply=reply)]
                )

    def _answer(self, command: trading.SessionCommand, context: Any) -> trading.Reply:
        self.whenever_asked()
        with self._lock:
            self.commands.append(command)
            self.tokens.append(dict(context.invocation_metadata()).get("authorization", ""))
            step = self.steps.popleft() if self.steps else None
            if isinstance(step, trading.Reply):
                return step
            if isinstance(step, LoggedOut):
                context.abort(grpc.StatusCode.UNAUTHENTICATED, "NOT_LOGGED_IN: the log-in is over")
            if isinstance(step, Gone):
                context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")
            key = (command.session, command.sequence)
            done = trading.Reply(log_index=len(self.applied) + 1, amount_cents=command.command.amount_cents)
            reply = self.applied.setdefault(key, done)
            if isinstance(step, Lost):
                context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")
            return reply

    def Execute(self, request: trading.ExecuteRequest, context: Any) -> trading.Reply:
        self.whenever_asked()
        self.requests.append(request)
        self.tokens.append(dict(context.invocation_metadata()).get("authorization", ""))
        step = self.steps.popleft()
        if isinstance(step, Lost):
            context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")
        assert isinstance(step, trading.Reply)
        return step

    def Query(self, request: trading.QueryRequest, context: Any) -> trading.QueryReply:
        self.queries.append(request)
        return self.answers.popleft()

    def OpenSession(self, request: trading.OpenSessionRequest, context: Any) -> trading.OpenSessionReply:
        self._name_leader(context)
        with self._lock:
            self.next_session += 1
            return trading.OpenSessionReply(session=self.next_session, cluster_life=self.life)

    def EndSession(self, request: trading.EndSessionRequest, context: Any) -> trading.EndSessionReply:
        self.ended.append(request.session)
        return trading.EndSessionReply()

    def Resolve(self, request: trading.ResolveRequest, context: Any) -> trading.ResolveReply:
        cancelled = trading.Reply(code="CANCELLED", message="it never will be applied")
        told = self.resolves.popleft() if self.resolves else None
        return trading.ResolveReply(reply=told or self.applied.get((request.session, request.sequence), cancelled))

    def Summary(self, request: trading.SummaryRequest, context: Any) -> trading.SummaryReply:
        self.summaries.append(request)
        return self.reads.popleft() if self.reads else trading.SummaryReply(log_index=50, cluster_life=self.life)

    def LogIn(self, request: access_pb2.LogInRequest, context: Any) -> access_pb2.LogInReply:
        self.log_in_headers.append(dict(context.invocation_metadata()))
        return self.log_ins.popleft()

    def RevokeKey(self, request: access_pb2.RevokeKeyRequest, context: Any) -> access_pb2.KeyReply:
        self.revocation_ids.append(dict(context.invocation_metadata())["rialto-request-id"])
        return access_pb2.KeyReply(code="UNKNOWN_OUTCOME" if len(self.revocation_ids) == 1 else "OK")

    def SetPassword(self, request: access_pb2.SetPasswordRequest, context: Any) -> access_pb2.AccessReply:
        self.new_passwords.append(request)
        return access_pb2.AccessReply()

    def _name_leader(self, context: Any) -> None:
        if self.leader:
            context.send_initial_metadata((("rialto-leader", self.leader),))
