"""Makes a call at one node after the other, for as long as that is safe and helps."""

from __future__ import annotations

import itertools
import random
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any, Generic, TypeVar, cast

from grpc import StatusCode

from . import _limits
from ._connections import Connections, NoConnectionError
from ._endpoints import EndpointRing
from ._identity import Identity
from ._methods import Answer, Coded, Metadata, Method, NoReplyError
from ._rate_limit import RateLimit
from ._request_ids import TOO_OLD
from ._signals import off_main_thread
from .codes import Family, ResultCode, name_of
from .errors import RejectedError, RetryError, RialtoError

Q = TypeVar("Q")
R = TypeVar("R")

# After these another attempt fares no better.
_FINAL = frozenset(
    {
        StatusCode.INVALID_ARGUMENT,
        StatusCode.NOT_FOUND,
        StatusCode.ALREADY_EXISTS,
        StatusCode.PERMISSION_DENIED,
        StatusCode.FAILED_PRECONDITION,
        StatusCode.OUT_OF_RANGE,
        StatusCode.UNIMPLEMENTED,
        StatusCode.DATA_LOSS,
    }
)

# A leader that is cut off knows of no outcome for as long as it is: another node may know more.
_FOR_ANOTHER_NODE = frozenset({ResultCode.NOT_LEADER, ResultCode.UNAVAILABLE, ResultCode.UNKNOWN_OUTCOME})


@dataclass(frozen=True)
class Ending(Generic[R]):
    """How a call ended.

    `reply` settles it if `is_settled`; else time was up, and `code` is that of the last refusal, if there was one.
    `is_uncertain`: some attempt may have taken effect without a reply that says so. `trouble` is the last failure.
    """

    reply: R | None
    is_settled: bool
    is_uncertain: bool
    trouble: str
    code: int = ResultCode.UNAVAILABLE

    def retry_error(self, what: str) -> RetryError:
        """For a call other than a command: the cluster was overloaded, or else unavailable."""
        code = ResultCode.OVERLOADED if self.code == ResultCode.OVERLOADED else ResultCode.UNAVAILABLE
        return RetryError(code, f"{what} by the deadline ({self.trouble})")


class Calls:
    """Makes calls as one identity, or as nobody. Thread-safe; `closing` ends what is under way."""

    def __init__(
        self,
        ring: EndpointRing,
        connections: Connections,
        closing: threading.Event,
        deadline_seconds: float,
        identity: Identity | None = None,
    ) -> None:
        self.ring = ring
        self.connections = connections
        self.closing = closing
        self.identity = identity
        # Sent at the last moment, a call would end as unknown instead of as a retry.
        self.reserve_seconds = min(_limits.RESERVE_SECONDS_MAX, deadline_seconds / 4)
        # Numbers the calls as they begin.
        self.orders = itertools.count()
        self.commands_limit = RateLimit(" command", closing)
        self.lookups_limit = RateLimit(" quote lookup", closing)
        self.rate_limits = (self.commands_limit, self.lookups_limit)

    def call(
        self,
        method: Method[Q, R],
        request: Callable[[], Q],
        deadline: float,
        *,
        is_uncertain: bool = False,
        if_unused: Callable[[], None] = lambda: None,
    ) -> Ending[R]:
        """Blocks until a reply settles the call or the deadline is there, in the time of `time.monotonic`.

        `request` is asked for each attempt. Raises RejectedError or RetryError if it is too large or there is no login
        for it, and surely nothing has happened. `is_uncertain`: an earlier call of it may have taken effect.
        `if_unused` runs on the caller's thread before each retry, while surely nothing has happened.
        """
        first: Any = request()
        require_small(first)
        kind = first.command.call.type if method.is_command else ""
        attempts = _Attempts(self, method, request, deadline, kind, is_uncertain)
        try:
            ending = attempts.next()
            while ending is None:
                if attempts.did_nothing():
                    if_unused()
                ending = attempts.next()
            return ending
        finally:
            attempts.is_awaited = False


def require_small(request: Any) -> None:
    """Raises RejectedError for a message that no node takes: a node's own refusal would look like a lost reply."""
    size = request.ByteSize()
    if size > _limits.REQUEST_BYTES_MAX:
        message = f"a request of {size} bytes is over the limit of {_limits.REQUEST_BYTES_MAX}; it was not sent"
        raise RejectedError(ResultCode.INVALID_ARGUMENT, message)


class _Attempts(Generic[Q, R]):
    """One call; each step returns its ending, or None if it goes on."""

    def __init__(
        self,
        calls: Calls,
        method: Method[Q, R],
        request: Callable[[], Q],
        deadline: float,
        kind: str,
        is_uncertain: bool,
    ) -> None:
        """`kind` names a typed command, for its turn under a rate limit."""
        self.is_awaited = True
        self._calls = calls
        self._ring = calls.ring
        self._turns = calls.connections.poll_turns if method.is_poll else calls.connections.call_turns
        self._method = method
        self._request = request
        self._deadline = deadline
        self._kind = kind
        self._order = next(calls.orders)
        self._endpoint = ""
        self._refusal: Coded | None = None
        self._is_uncertain = is_uncertain
        self._trouble = ""
        self._failures_in_a_row = 0
        self._pauses_asked_in_a_row = 0

    def did_nothing(self) -> bool:
        """Whether no attempt so far can have taken effect."""
        return not self._is_uncertain

    def next(self) -> Ending[R] | None:
        """Makes the next attempt, and waits as long as it asks for."""
        if self._calls.closing.is_set():
            self._trouble = "the client is closed"
        if self._seconds_to_begin() <= 0 or self._calls.closing.is_set():
            return self._give_up()
        begun = time.monotonic()
        self._endpoint = self._ring.preferred()
        try:
            metadata = self._metadata()
            answer = off_main_thread(lambda: self._attempt_in_turn(metadata))
        except NoConnectionError as failure:
            self._failed(self._endpoint, failure)
            return None
        except NoReplyError as failure:
            return self._lost(self._endpoint, failure, begun)
        except RialtoError as failure:
            if not self._is_uncertain:
                raise
            return self._give_up(self._endpoint, failure)
        if answer is None:
            return None if self._calls.closing.is_set() else self._give_up()
        return self._answered(self._endpoint, answer, begun)

    def _metadata(self) -> Metadata:
        identity = self._calls.identity
        return () if identity is None else identity.metadata(self._deadline)

    def _attempt_in_turn(self, metadata: Metadata) -> Answer[R] | None:
        """None if nothing was sent, because the call's turn did not come in time or the client is closed."""
        with ExitStack() as turns:
            for limit in self._limits_to_wait_for():
                if not turns.enter_context(limit.turn(self._kind, self._order, self._latest_start())):
                    self._refusal = limit.refusal
                    self._trouble = self._trouble or "it waited for a rate limit"
                    return None
            if not turns.enter_context(self._turns.take(self._latest_start())):
                self._trouble = self._trouble or "it waited behind the client's other calls"
                return None
            if self._calls.closing.is_set():
                return None
            # The calls before it may have found another leader.
            self._endpoint = self._ring.preferred()
            answer = self._attempt(self._endpoint, metadata)
            if self._method.is_command:
                for limit in self._calls.rate_limits:
                    limit.heard(self._kind, cast(Coded, answer.reply))
        return answer

    def _limits_to_wait_for(self) -> tuple[RateLimit, ...]:
        """Only a refusal shows that a command needs a lookup."""
        if not self._method.is_command:
            return ()
        if self._refusal is not None and self._calls.lookups_limit.is_named_by(self._refusal):
            return (self._calls.lookups_limit, self._calls.commands_limit)
        return (self._calls.commands_limit,)

    def _attempt(self, endpoint: str, metadata: Metadata) -> Answer[R]:
        with self._calls.connections.to(
            endpoint, self._seconds_left(), is_poll=self._method.is_poll, may_repeat=self._method.may_repeat
        ) as connection:
            if not self.is_awaited:
                raise NoConnectionError("the caller was interrupted while the connection was made")
            left = max(0.0, self._seconds_left())
            # Who gives a call up that may not be made again gives up what it was for.
            seconds = min(left, _limits.ATTEMPT_SECONDS_MAX) if self._method.may_repeat else left
            return self._method.invoke(connection, self._request(), seconds, metadata)

    def _lost(self, endpoint: str, failure: NoReplyError, begun: float) -> Ending[R] | None:
        if failure.status is StatusCode.UNAUTHENTICATED:
            return self._not_logged_in(begun, failure.details)
        self._is_uncertain = True
        if failure.status in _FINAL or not self._method.may_repeat:
            return self._give_up(endpoint, failure)
        self._failed(endpoint, failure)
        return None

    def _answered(self, endpoint: str, answer: Answer[R], begun: float) -> Ending[R] | None:
        self._ring.forwarded_to(answer.leader)
        coded = self._method.coded(answer.reply)
        if coded.code == ResultCode.NOT_LOGGED_IN and self._may_log_in_again(begun):
            return None
        family = Family.of(coded.code)
        if family in (Family.DONE, Family.REJECTED):
            # Who may no longer ask is not told what became of an earlier attempt.
            if self._is_uncertain and coded.code // 1000 == 1:
                self._trouble = coded.message
                return self._give_up()
            return Ending(answer.reply, True, self._is_uncertain, coded.message)
        if family is Family.UNKNOWN or not self._is_uncertain:
            self._trouble = f"{endpoint}: {coded.message}"
        if family is Family.UNKNOWN:
            self._is_uncertain = True
            if getattr(coded, "reason", "") == TOO_OLD:
                return Ending(answer.reply, False, True, coded.message)
        else:
            self._refusal = coded
        return self._refused(endpoint, coded)

    def _not_logged_in(self, begun: float, why: str) -> Ending[R] | None:
        if self._may_log_in_again(begun):
            return None
        if self._is_uncertain:
            self._trouble = why
            return self._give_up()
        raise RejectedError(ResultCode.NOT_LOGGED_IN, why)

    def _may_log_in_again(self, begun: float) -> bool:
        identity = self._calls.identity
        return identity is not None and identity.renew(begun)

    def _failed(self, endpoint: str, failure: Exception) -> None:
        """No reply came: the next node is tried at once, but after a round of all of them there are pauses."""
        self._trouble = f"{endpoint}: {failure}"
        self._ring.failed(endpoint)
        self._failures_in_a_row += 1
        self._pauses_asked_in_a_row = 0
        self._pause(_backoff(self._failures_in_a_row - len(self._ring)))

    def _refused(self, endpoint: str, coded: Coded) -> Ending[R] | None:
        if (self._is_uncertain and not self._method.may_repeat) or _needs_upgrade(coded):
            return self._give_up()
        pauses_asked, self._pauses_asked_in_a_row = self._pauses_asked_in_a_row, 0
        if self._method.is_command and any(limit.is_named_by(coded) for limit in self._calls.rate_limits):
            # It waits in the limit's line instead.
            return None
        self._failures_in_a_row += 1
        if coded.code in _FOR_ANOTHER_NODE:
            leader = coded.leader.endpoint
            if leader == endpoint or not self._ring.hint(leader):
                self._ring.pass_over(endpoint)
            is_quick = self._failures_in_a_row <= _limits.QUICK_MOVES_MAX
            self._pause(0.0 if is_quick else _jittered(_limits.LEADERLESS_SECONDS))
        elif coded.retry_after_millis > 0:
            self._pauses_asked_in_a_row = pauses_asked + 1
            self._pause(_asked_pause(coded.retry_after_millis / 1000, pauses_asked, self._seconds_to_begin()))
        else:
            self._pause(_backoff(self._failures_in_a_row))
        return None

    def _give_up(self, endpoint: str = "", failure: Exception | None = None) -> Ending[R]:
        trouble = self._trouble if failure is None else f"{endpoint}: {failure}"
        refusal = self._refusal
        if refusal is None:
            return Ending(None, False, self._is_uncertain, trouble)
        if self._is_uncertain or refusal.message not in trouble:
            trouble += f"; the last refusal was {name_of(refusal.code)}: {refusal.message}"
        return Ending(None, False, self._is_uncertain, trouble, refusal.code)

    def _pause(self, seconds: float) -> None:
        if seconds > 0:
            self._calls.closing.wait(max(0.0, min(seconds, self._seconds_to_begin())))

    def _seconds_to_begin(self) -> float:
        """For how much longer an attempt may begin. Only a call that was refused, or has to queue, keeps a reserve."""
        return (self._deadline if self._refusal is None else self._latest_start()) - time.monotonic()

    def _latest_start(self) -> float:
        """A read has nothing to lose by a late attempt, nor has a call whose outcome is unknown already."""
        keeps_reserve = not (self._is_uncertain or self._method.is_read)
        return self._deadline - (self._calls.reserve_seconds if keeps_reserve else 0.0)

    def _seconds_left(self) -> float:
        return self._deadline - time.monotonic()


def _needs_upgrade(coded: Coded) -> bool:
    """Waiting does not end this refusal."""
    return getattr(coded, "reason", "") == "NEEDS_UPGRADE"


def _jittered(seconds: float) -> float:
    """A quarter more at most, so that those sent away together do not return together."""
    return seconds * random.uniform(1.0, 1.25)


def _asked_pause(asked: float, earlier: int, seconds_to_begin: float) -> float:
    """The pause that a node asked for, doubled for each earlier one in a row while a last attempt still fits."""
    doubled = asked * 2 ** min(earlier, _limits.PAUSE_DOUBLINGS_MAX)
    grown = _jittered(max(asked, min(doubled, _limits.REFUSED_PAUSE_SECONDS_MAX)))
    latest = seconds_to_begin - _limits.TIMER_SLACK_SECONDS
    return min(grown, latest) if latest >= asked else grown


def _backoff(failures: int) -> float:
    """A pause that doubles with each failure; none before the first."""
    if failures <= 0:
        return 0.0
    doubled = _limits.PAUSE_SECONDS_MIN * 2 ** min(failures - 1, _limits.PAUSE_DOUBLINGS_MAX)
    return _jittered(min(doubled, _limits.PAUSE_SECONDS_MAX))
