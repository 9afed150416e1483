"""The contract's enumerations (trading.proto), which says of each value what it means."""

from __future__ import annotations

from enum import Enum, IntEnum


class ResultCode(IntEnum):
    """What became of a command. The family is the number divided by 1000."""

    OK = 0
    PERMISSION_DENIED = 1001
    NOT_LOGGED_IN = 1002
    WRONG_PASSWORD = 1003
    INSUFFICIENT_FUNDS = 2001
    INSUFFICIENT_SHARES = 2002
    LESS_THAN_ONE_SHARE = 2003
    BALANCE_LIMIT = 2004
    SHARES_LIMIT = 2005
    NO_PENDING_BUY = 3001
    NO_PENDING_SELL = 3002
    NO_BUY_AMOUNT = 3003
    NO_SELL_AMOUNT = 3004
    UNKNOWN_USER = 4001
    INVALID_ARGUMENT = 4002
    UNKNOWN_SESSION = 4003
    SEQUENCE_REUSED = 4004
    SEQUENCE_FORGOTTEN = 4005
    CANCELLED = 4006
    SESSION_LIMIT = 4007
    USER_EXISTS = 4008
    LAST_ADMINISTRATOR = 4009
    RULE_FAILED = 4010
    SECRET_LOST = 4020
    NO_VALID_QUOTE = 5001
    NOT_LEADER = 8001
    OVERLOADED = 8002
    UNAVAILABLE = 8003
    PREDECESSOR_MISSING = 8004
    QUOTE_UNAVAILABLE = 8005
    UNKNOWN_OUTCOME = 9001


class CommandKind(IntEnum):
    """The commands of the trading rules."""

    ADD = 1
    QUOTE = 2
    BUY = 3
    COMMIT_BUY = 4
    CANCEL_BUY = 5
    SELL = 6
    COMMIT_SELL = 7
    CANCEL_SELL = 8
    SET_BUY_AMOUNT = 9
    SET_BUY_TRIGGER = 10
    CANCEL_SET_BUY = 11
    SET_SELL_AMOUNT = 12
    SET_SELL_TRIGGER = 13
    CANCEL_SET_SELL = 14
    DUMPLOG = 15
    DISPLAY_SUMMARY = 16


class Consistency(IntEnum):
    """How fresh a read is."""

    STRICT = 0
    """What was true at some moment during the read."""
    SESSION = 1
    """At least all that this client has seen."""
    STALE = 2
    """What the node that answers has, at once."""


class Role(IntEnum):
    """What a user may do besides trading with the own account; each may what those before it may."""

    TRADER = 1
    VIEWER = 2
    OPERATOR = 3
    ADMINISTRATOR = 4


class Family(Enum):
    """What a result code means for whoever sent the command."""

    DONE = "done"
    REJECTED = "rejected"
    RETRY = "retry"
    UNKNOWN = "unknown"

    @staticmethod
    def of(code: int) -> Family:
        """The family of a code; one that this version does not know is unknown."""
        return _FAMILIES.get(code // 1000, Family.UNKNOWN)


_FAMILIES = {0: Family.DONE, **dict.fromkeys(range(1, 6), Family.REJECTED), 8: Family.RETRY}


def name_of(code: int) -> str:
    """A result code in words; its number if this version does not know it."""
    return ResultCode(code).name if code in ResultCode.__members__.values() else str(code)
