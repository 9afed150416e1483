"""What session reads must not fall behind."""

from __future__ import annotations

import threading
from dataclasses import dataclass

from ._contract import trading_pb2 as trading
from .codes import Consistency


@dataclass(frozen=True)
class Question:
    """What a read is to ask for; `changes` is how many changes of life were known then."""

    consistency: Consistency
    min_log_index: int
    changes: int


class SeenLog:
    """The highest log index that a client has seen. It belongs to a life of the cluster and is forgotten in another.

    What was seen there before the client noticed is not known then, since not every reply names its life; so until a
    strict read, which sees all of it, has been answered, session reads are strict ones. Thread-safe.
    """

    def __init__(self) -> None:
        self._lock = threading.RLock()
        self._life = 0
        self._log_index = 0
        # Whether the reply that showed the index named its life: else it may be of an earlier one.
        self._is_sure = True
        self._more_may_be_seen = False
        self._changes = 0

    def question(self, wanted: Consistency) -> Question:
        """What to ask for, to have this consistency."""
        with self._lock:
            if wanted is not Consistency.SESSION:
                return Question(wanted, 0, self._changes)
            if self._more_may_be_seen:
                return Question(Consistency.STRICT, 0, self._changes)
            return Question(Consistency.SESSION, self._log_index, self._changes)

    def answered(self, question: Question, reply: trading.SummaryReply | trading.QueryReply) -> None:
        """A read was answered or refused."""
        is_refused = reply.log_index == 0
        with self._lock:
            self._enter(reply.cluster_life, is_refused and question.consistency is Consistency.SESSION)
            self._raise(reply.cluster_life, reply.log_index)
            is_strict = question.consistency is Consistency.STRICT
            if not is_refused and is_strict and question.changes == self._changes:
                self._more_may_be_seen = False

    def seen(self, life: int, log_index: int) -> None:
        """Something was seen in a life; 0: the reply does not name it."""
        with self._lock:
            self._enter(life, False)
            self._raise(life, log_index)

    def _raise(self, life: int, log_index: int) -> None:
        if log_index > self._log_index:
            self._log_index = log_index
            self._is_sure = life != 0

    def _enter(self, life: int, session_read_refused: bool) -> None:
        # A life that is named for the first time may well be the one in which all was seen. But a session read that is
        # refused there may ask for more than its log has.
        if life == 0:
            return
        is_another = self._life not in (0, life)
        self._life = life
        if is_another or (session_read_refused and not self._is_sure):
            self._changes += 1
            self._more_may_be_seen |= self._log_index > 0
            self._log_index = 0
            self._is_sure = True
