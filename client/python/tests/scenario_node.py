"""A scripted node at which any kind of call can meet the same faults."""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any, TypeVar

import grpc
from scripted_node import ScriptedNode

from rialto._contract import access_pb2 as access
from rialto._contract import trading_pb2 as trading

R = TypeVar("R")

USER = "alice"
"""Only what is done for this user counts as applied."""
EARLIER_SESSION = 1
"""A session of another client, whose first command was applied."""


class ScenarioNode(ScriptedNode):
    """It checks tokens as a real node does. Calls have the names of client/scenarios.txt.

    `before` and `after` hold what is run, with the call's context, around the applying of a kind of call.
    """

    def __init__(self) -> None:
        super().__init__()
        self.password = "right"
        self.log_in_count = 0
        self.valid_tokens: set[str] = set()
        self.arrived: list[str] = []
        self.before: dict[str, Callable[[Any], object]] = {}
        self.after: dict[str, Callable[[Any], object]] = {}
        self.applied[(EARLIER_SESSION, 1)] = trading.Reply(log_index=1)
        self._applied_for_user: set[object] = set()

    def times_applied(self) -> int:
        return len(self._applied_for_user)

    def new_token(self) -> str:
        token = f"token-{self.log_in_count}"
        self.valid_tokens.add(f"Bearer {token}")
        return token

    def keep_silent(self, call: str, then: Callable[[Any], object]) -> None:
        """Takes each such call, runs a step, and neither applies nor answers it."""

        def swallow(context: Any) -> None:
            ended = threading.Event()
            is_open = context.add_callback(ended.set)
            then(context)
            if is_open:
                ended.wait()
            context.abort(grpc.StatusCode.UNAVAILABLE, "never answered")

        self.before[call] = swallow

    def lose_reply(self, call: str, then: Callable[[], object]) -> None:
        """Applies the next such call, runs a step, and breaks the connection instead of replying."""

        def lose(context: Any) -> None:
            del self.after[call]
            then()
            context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")

        self.after[call] = lose

    def _serve(self, call: str, context: Any, apply: Callable[[], R], user: str = "", key: object = None) -> R:
        """What is applied again under the same key counts once."""
        self.arrived.append(call)
        self.before.get(call, lambda _: None)(context)
        token = dict(context.invocation_metadata()).get("authorization")
        if token is not None and token not in self.valid_tokens:
            context.abort(grpc.StatusCode.UNAUTHENTICATED, "that login is over")
        reply = apply()
        if user == USER and not getattr(reply, "code", 0):
            self._applied_for_user.add(key or object())
        self.after.get(call, lambda _: None)(context)
        return reply

    def _answer(self, command: trading.SessionCommand, context: Any) -> trading.Reply:
        answer = super()._answer
        key = (command.session, command.sequence)
        return self._serve("command", context, lambda: answer(command, context), command.command.user, key)

    def OpenSession(self, request: trading.OpenSessionRequest, context: Any) -> trading.OpenSessionReply:
        answer = super().OpenSession
        return self._serve("open-session", context, lambda: answer(request, context))

    def Resolve(self, request: trading.ResolveRequest, context: Any) -> trading.ResolveReply:
        self._name_leader(context)
        answer = super().Resolve
        return self._serve("resolve", context, lambda: answer(request, context))

    def Summary(self, request: trading.SummaryRequest, context: Any) -> trading.SummaryReply:
        self._name_leader(context)
        return self._serve("read", context, trading.SummaryReply)

    def PutUser(self, request: access.PutUserRequest, context: Any) -> access.AccessReply:
        self._name_leader(context)
        return self._serve("put-user", context, access.AccessReply, request.user)

    def MakeCode(self, request: access.MakeCodeRequest, context: Any) -> access.MakeCodeReply:
        return self._serve("make-code", context, access.MakeCodeReply, request.user)

    def LogIn(self, request: access.LogInRequest, context: Any) -> access.LogInReply:
        self.log_in_count += 1
        if request.password != self.password:
            return access.LogInReply(code="WRONG_PASSWORD")
        return access.LogInReply(token=self.new_token())
