"""One open session: which sequences are used, and which may still be asked for."""

from __future__ import annotations

import heapq
import threading
import time

from . import _limits
from ._contract import trading_pb2 as trading
from .codes import ResultCode
from .errors import RetryError


class Session:
    """The sequences of a session. Thread-safe.

    Those that ended as unknown keep the window's lower end, so that they can still be resolved, until the window is
    full; then the oldest is let go: its reply is forgotten, and it can never apply later.
    """

    def __init__(self, number: int, life: int) -> None:
        self.number = number
        self.life = life
        # Set when the service no longer knows the session.
        self.has_ended = False
        # Set once its cluster is known to understand order ids, shares and limit prices.
        self.takes_terms = False
        # Entered directly: an exception from a signal handler in a Condition's __enter__ would leave it held.
        self._lock = threading.RLock()
        self._changed = threading.Condition(self._lock)
        self._next = 1
        self._unanswered: dict[int, str] = {}
        # By sequence, whose command it was; and the same sequences, with some that are known by now, as a heap.
        self._unknown: dict[int, str] = {}
        self._unknown_heap: list[int] = []
        # By user, the latest sequence that ended as unknown and has no result that this client knows of.
        self._unsettled: dict[str, int] = {}
        self._resolutions: dict[int, trading.Reply] = {}
        # By user, the latest unknown sequence whose caller was interrupted, and so is not expected to resolve it.
        self._interrupted: dict[str, int] = {}

    def begin(self, user: str, deadline: float) -> int:
        """The next sequence; raises RetryError if there is no room for it by the deadline."""
        with self._lock:
            if not self._changed.wait_for(self._make_room, max(0.0, deadline - time.monotonic())):
                raise RetryError(ResultCode.OVERLOADED, "the session's window was full until the deadline")
            sequence = self._next
            self._next += 1
            self._unanswered[sequence] = user
            return sequence

    def _make_room(self) -> bool:
        while self._next - self._lowest() > _limits.SEQUENCE_WINDOW:
            lowest = self._lowest()
            if lowest not in self._unknown:
                return False
            self._let_go(lowest)
        return True

    def _lowest(self) -> int:
        while self._unknown_heap and self._unknown_heap[0] not in self._unknown:
            heapq.heappop(self._unknown_heap)
        lowest = min(self._unanswered, default=self._next)
        return min(lowest, self._unknown_heap[0]) if self._unknown_heap else lowest

    def message(self, sequence: int, command: trading.Command) -> trading.SessionCommand:
        """A command as it is sent now."""
        with self._lock:
            return trading.SessionCommand(
                session=self.number,
                sequence=sequence,
                lowest_unanswered=self._lowest(),
                predecessor=self._unsettled.get(command.user, 0),
                command=command,
            )

    def answered(self, sequence: int, has_result: bool = False) -> None:
        """A sequence needs no reply any more. With a result in the log, all the user's earlier ones have one, too."""
        with self._lock:
            user = self._unanswered.pop(sequence)
            if has_result:
                self._unsettled.pop(user, None)
            self._changed.notify_all()

    def ended_unknown(self, sequence: int) -> None:
        """The command may have been applied, or may yet be."""
        with self._lock:
            user = self._unanswered.pop(sequence)
            self._unknown[sequence] = user
            heapq.heappush(self._unknown_heap, sequence)
            self._unsettled[user] = sequence
            self._changed.notify_all()

    def interrupt(self, user: str) -> int | None:
        """The user's call has ended by an exception from outside; returns its sequence if that is still open."""
        with self._lock:
            sequence = next((each for each, whose in self._unanswered.items() if whose == user), None)
            if sequence is not None:
                self.ended_unknown(sequence)
                self._interrupted[user] = sequence
            return sequence

    def interrupted(self, user: str) -> int | None:
        """The sequence that the client has to resolve itself before the user's next command."""
        with self._lock:
            return self._interrupted.get(user)

    def is_settled(self) -> bool:
        """Whether nobody can want to ask about any sequence."""
        with self._lock:
            return not self._unanswered and not self._unknown

    def unknown_until(self, sequence: int) -> list[int]:
        """The sequences of the same user that ended as unknown before this one, and this one."""
        with self._lock:
            user = self._unknown.get(sequence)
            earlier = [each for each, whose in self._unknown.items() if each < sequence and whose == user]
            return [*sorted(earlier), sequence]

    def resolve_request(self, sequence: int) -> trading.ResolveRequest:
        """The question what became of a sequence."""
        with self._lock:
            lowest = min(self._lowest(), sequence)
            return trading.ResolveRequest(session=self.number, sequence=sequence, lowest_unanswered=lowest)

    def resolution(self, sequence: int) -> trading.Reply | None:
        """How a sequence was resolved before; the service may have forgotten it since."""
        with self._lock:
            return self._resolutions.get(sequence)

    def resolved(self, sequence: int, reply: trading.Reply) -> None:
        """A sequence that ended as unknown has been settled."""
        with self._lock:
            self._resolutions[sequence] = reply
            if len(self._resolutions) > _limits.SEQUENCE_WINDOW:
                del self._resolutions[next(iter(self._resolutions))]
            self._let_go(sequence)
            self._changed.notify_all()

    def _let_go(self, sequence: int) -> None:
        user = self._unknown.pop(sequence, None)
        if user is not None and self._unsettled.get(user) == sequence:
            del self._unsettled[user]
        if user is not None and self._interrupted.get(user) == sequence:
            del self._interrupted[user]
