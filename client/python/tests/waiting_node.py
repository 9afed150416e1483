"""A healthy scripted node that makes calls wait."""

from __future__ import annotations

import math
import threading
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import grpc
from scripted_node import ScriptedNode
from virtual_time import VirtualTime

from rialto._contract import calls_pb2 as calls
from rialto._contract import cluster_pb2 as cluster
from rialto._contract import trading_pb2 as trading


class Attempt(NamedTuple):
    """`number` counts the attempts of its call from 1; `seconds` is how long its client waits."""

    number: int
    seconds: float
    is_read: bool
    needs_price: bool


class Verdict(NamedTuple):
    """After so many seconds, the attempt is refused, or its connection breaks, or else it is applied."""

    seconds: float = 0
    refusal: trading.Reply | None = None
    breaks: bool = False


class Bucket:
    """A rate limit, kept as the leader keeps it."""

    def __init__(self, clock: VirtualTime, rate: str, interval_seconds: float, burst: int) -> None:
        self._clock = clock
        self._message = f"your tier allows {rate}"
        self._interval_millis = round(interval_seconds * 1000)
        self._burst = burst
        self._full_millis = 0

    def take(self) -> trading.Reply | None:
        """The refusal, if there is no token."""
        now_millis = round(self._clock.now * 1000)
        self._full_millis = max(self._full_millis, now_millis)
        wait_millis = self._full_millis - now_millis - (self._burst - 1) * self._interval_millis
        if wait_millis > 0:
            return trading.Reply(code="OVERLOADED", message=self._message, retry_after_millis=wait_millis)
        self._full_millis += self._interval_millis
        return None


class WaitingNode(ScriptedNode):
    """`judge` says what becomes of each attempt. Only what needs a price counts as applied."""

    def __init__(self, clock: VirtualTime) -> None:
        self.judge: Callable[[Attempt], Verdict] = lambda _: Verdict()
        self.leader_since = -3600.0
        self.attempts: Counter[bytes] = Counter()
        self.bought: set[bytes] = set()
        self.last_refusal = trading.Reply()
        self._clock = clock
        self._judging = threading.Lock()
        super().__init__()

    def _serve(self, call: Any, context: Any, seconds: float, needs_price: bool = False) -> trading.Reply:
        key = call.SerializeToString()
        with self._judging:
            self.attempts[key] += 1
            is_read = isinstance(call, trading.SummaryRequest)
            verdict = self.judge(Attempt(self.attempts[key], seconds, is_read, needs_price))
        has_left = False
        if verdict.seconds:
            context.add_callback(self._clock.notify)
            has_left = self._clock.wait(verdict.seconds, lambda: not context.is_active(), is_at_node=True)
        if has_left or verdict.breaks:
            context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")
        if verdict.refusal is not None:
            self.last_refusal = verdict.refusal
            return verdict.refusal
        if needs_price:
            self.bought.add(key)
        return trading.Reply()

    def Status(self, request: cluster.StatusRequest, context: Any) -> cluster.NodeStatus:
        status = super().Status(request, context)
        status.leader_stable_millis = math.floor(max(0.0, self._clock.now - self.leader_since) * 1000)
        return status

    def Stream(self, batches: Iterator[trading.CommandBatch], context: Any) -> Iterator[trading.ReplyBatch]:
        for batch in batches:
            for each in batch.commands:
                reply = self._serve(each.command, context, batch.timeout_millis / 1000 or math.inf, needs_price=True)
                yield trading.ReplyBatch(replies=[trading.SessionReply(sequence=each.sequence, reply=reply)])

    def Execute(self, request: trading.ExecuteRequest, context: Any) -> trading.Reply:
        is_order = request.command.call.type.endswith(calls.PlaceOrderRequest.DESCRIPTOR.name)
        return self._serve(request.command, context, context.time_remaining(), is_order)

    def Summary(self, request: trading.SummaryRequest, context: Any) -> trading.SummaryReply:
        reply = self._serve(request, context, context.time_remaining())
        return trading.SummaryReply(code=reply.code, message=reply.message, retry_after_millis=reply.retry_after_millis)
