"""Makes a call at one node after the other, for as long as that is safe and helps."""

from __future__ import annotations

import random
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from grpc import StatusCode

from . import _limits
from ._connections import Connections, NoConnectionError
from ._endpoints import EndpointRing
from ._identity import Identity
from ._methods import Answer, Coded, Metadata, Method, NoReplyError
from ._signals import off_main_thread
from .codes import Family, ResultCode
from .errors import RejectedError, RialtoError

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

    `reply` settles it if `is_settled`; else time was up, and it is the last refusal, None if there was none.
    `is_uncertain`: some attempt may have taken effect without a reply that says so. `trouble` is the last failure.
    """

    reply: R | None
    is_settled: bool
    is_uncertain: bool
    trouble: str


class Calls:
    """Makes calls as one identity, or as nobody. Thread-safe; `closing` ends what is under way."""

    def __init__(
        self, ring: EndpointRing, connections: Connections, closing: threading.Event, identity: Identity | None = None
    ) -> None:
        self.ring = ring
        self.connections = connections
        self.closing = closing
        self.identity = identity

    def call(self, method: Method[Q, R], request: Callable[[], Q], deadline: float) -> Ending[R]:
        """Blocks until a reply settles the call or the deadline is there, in the time of `time.monotonic`.

        `request` is asked for each attempt. Raises RejectedError or RetryError if it is too large or there is no login
        for it, and surely nothing has happened.
        """
        require_small(request())
        attempts = _Attempts(self, method, request, deadline)
        try:
            ending = attempts.next()
            while ending is None:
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

    def __init__(self, calls: Calls, method: Method[Q, R], request: Callable[[], Q], deadline: float) -> None:
        self.is_awaited = True
        self._calls = calls
        self._ring = calls.ring
        self._turns = calls.connections.poll_turns if method.is_poll else calls.connections.call_turns
        self._method = method
        self._request = request
        self._deadline = deadline
        self._refusal: R | None = None
        self._is_uncertain = False
        self._trouble = ""
        self._failures_in_a_row = 0

    def next(self) -> Ending[R] | None:
        """Makes the next attempt, and waits as long as it asks for."""
        if self._calls.closing.is_set():
            self._trouble = "the client is closed"
        if self._seconds_left() <= 0 or self._calls.closing.is_set():
            return self._give_up()
        begun = time.monotonic()
        endpoint = self._ring.preferred()
        try:
            metadata = self._metadata()
            # Sent at the last moment, a call would end as unknown instead of as a retry.
            reserve = min(_limits.ATTEMPT_SECONDS, self._seconds_left() / 4)
            with self._turns.take(self._deadline - reserve) as has_turn:
                if not has_turn:
                    self._trouble = self._trouble or "it waited behind the client's other calls"
                    return self._give_up()
                if self._calls.closing.is_set():
                    return None
                # The calls before it may have found another leader.
                endpoint = self._ring.preferred()
                answer = off_main_thread(lambda: self._attempt(endpoint, metadata))
        except NoConnectionError as failure:
            self._failed(endpoint, failure)
            return None
        except NoReplyError as failure:
            return self._lost(endpoint, failure, begun)
        except RialtoError as failure:
            if not self._is_uncertain:
                raise
            return self._give_up(endpoint, failure)
        return self._answered(endpoint, answer, begun)

    def _metadata(self) -> Metadata:
        identity = self._calls.identity
        return () if identity is None else identity.metadata(self._deadline)

    def _attempt(self, endpoint: str, metadata: Metadata) -> Answer[R]:
        with self._calls.connections.to(
            endpoint, self._seconds_left(), is_poll=self._method.is_poll, may_repeat=self._method.may_repeat
        ) as connection:
            if not self.is_awaited:
                raise NoConnectionError("the caller was interrupted while the connection was made")
            left = max(0.0, self._seconds_left())
            # Who gives a call up that may not be made again gives up what it was for.
            seconds = min(left, _limits.ATTEMPT_SECONDS) if self._method.may_repeat else left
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
            tells = not (self._is_uncertain and coded.code // 1000 == 1)
            return Ending(answer.reply, tells, self._is_uncertain, coded.message)
        self._is_uncertain |= family is Family.UNKNOWN
        return self._refused(endpoint, answer.reply, coded)

    def _not_logged_in(self, begun: float, why: str) -> Ending[R] | None:
        if self._may_log_in_again(begun):
            return None
        if self._is_uncertain:
            return Ending(None, False, True, why)
        raise RejectedError(ResultCode.NOT_LOGGED_IN, why)

    def _may_log_in_again(self, begun: float) -> bool:
        identity = self._calls.identity
        return identity is not None and identity.renew(begun)

    def _failed(self, endpoint: str, failure: Exception) -> None:
        """No reply came: the next node is tried at once, but after a round of all of them there are pauses."""
        self._trouble = f"{endpoint}: {failure}"
        self._ring.failed(endpoint)
        self._failures_in_a_row += 1
        self._pause(_backoff(self._failures_in_a_row - len(self._ring)))

    def _refused(self, endpoint: str, reply: R, coded: Coded) -> Ending[R] | None:
        self._refusal = reply
        self._trouble = f"{endpoint}: {coded.message}"
        if (self._is_uncertain and not self._method.may_repeat) or _needs_upgrade(coded):
            return self._give_up()
        self._failures_in_a_row += 1
        if coded.code in _FOR_ANOTHER_NODE:
            leader = coded.leader.endpoint
            if leader == endpoint or not self._ring.hint(leader):
                self._ring.pass_over(endpoint)
            is_quick = self._failures_in_a_row <= _limits.QUICK_MOVES_MAX
            self._pause(0.0 if is_quick else _jittered(_limits.LEADERLESS_SECONDS))
        elif coded.retry_after_millis > 0:
            self._pause(_jittered(coded.retry_after_millis / 1000))
        else:
            self._pause(_backoff(self._failures_in_a_row))
        return None

    def _give_up(self, endpoint: str = "", failure: Exception | None = None) -> Ending[R]:
        if failure is not None:
            self._trouble = f"{endpoint}: {failure}"
        return Ending(self._refusal, False, self._is_uncertain, self._trouble)

    def _pause(self, seconds: float) -> None:
        if seconds > 0:
            self._calls.closing.wait(max(0.0, min(seconds, self._seconds_left())))

    def _seconds_left(self) -> float:
        return self._deadline - time.monotonic()


def _needs_upgrade(coded: Coded) -> bool:
    """Only the message tells this refusal from an overload, and waiting does not end it."""
    names_format = any(f" needs storage format {number}:" in coded.message for number in (8, 9))
    return coded.message.startswith("rialto.calls.") and names_format


def _jittered(seconds: float) -> float:
    """A quarter more at most, so that those sent away together do not return together."""
    return seconds * random.uniform(1.0, 1.25)


def _backoff(failures: int) -> float:
    """A pause that doubles with each failure; none before the first."""
    if failures <= 0:
        return 0.0
    doubled = _limits.PAUSE_SECONDS_MIN * 2 ** min(failures - 1, _limits.PAUSE_DOUBLINGS_MAX)
    return _jittered(min(doubled, _limits.PAUSE_SECONDS_MAX))
