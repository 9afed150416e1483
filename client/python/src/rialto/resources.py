"""What `Client.trading` returns; calls.proto describes each field. Money is whole cents, and times are milliseconds
since 1970 UTC. A field that does not apply is 0 or empty."""

from __future__ import annotations

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Order:
    """An order to buy or sell shares."""

    id: str
    client_id: str
    user: str
    symbol: str
    side: str
    shares: int
    type: str
    price_cents: int
    expires_millis: int
    status: str
    """One of open, filled, canceled, expired and rejected."""
    created_millis: int
    ended_millis: int
    fill_price_cents: int
    reserved_cents: int
    reason: str
    duplicate: bool = field(default=False, compare=False)
    """Whether the command that returned it had been applied before."""


@dataclass(frozen=True)
class Transfer:
    """A deposit or a withdrawal."""

    id: str
    client_id: str
    user: str
    type: str
    amount_cents: int
    memo: str
    status: str
    """Either completed or rejected."""
    created_millis: int
    reason: str
    duplicate: bool = field(default=False, compare=False)
    """Whether the command that returned it had been applied before."""


@dataclass(frozen=True)
class Event:
    """A change of an order, or of an account's cash or shares."""

    cursor: str
    """Pass it as `after` to continue after this event."""
    type: str
    user: str
    log_index: int
    time_millis: int
    number: int
    order: Order | None
    transfer: Transfer | None
    command: str
    symbol: str
    price_cents: int
    cash_change_cents: int
    reserved_change_cents: int
    shares_change: int
    reserved_shares_change: int


@dataclass(frozen=True)
class LatestQuote:
    """A symbol's latest replicated price."""

    symbol: str
    price_cents: int
    source: str
    quote_time_millis: int
    source_time_millis: int
    valid_until_millis: int


@dataclass(frozen=True)
class Rules:
    """The cluster's settings."""

    client_id_retention_millis: int
