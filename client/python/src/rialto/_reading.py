"""Makes the client's own types of the contract's messages."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from . import replies
from ._contract import trading_pb2 as trading
from .codes import CommandKind


def summary(read: trading.Summary, log_index: int, log_time_millis: int, event_cursor: str = "") -> replies.Summary:
    """An account in the state after a log index."""
    return replies.Summary(
        user=read.user,
        cash_cents=read.cash_cents,
        available_cents=read.available_cents,
        reserved_cents=read.reserved_cents,
        holdings=tuple(_holding(each) for each in read.holdings),
        pending_buys=_pending(read.pending_buys),
        pending_sells=_pending(read.pending_sells),
        buy_triggers=_standing(read.buy_triggers),
        sell_triggers=_standing(read.sell_triggers),
        transactions=tuple(_transaction(each) for each in read.transactions),
        log_index=log_index,
        log_time_millis=log_time_millis,
        event_cursor=event_cursor,
    )


def _holding(read: trading.Holding) -> replies.Holding:
    cost = read.cost_cents if read.HasField("cost_cents") else None
    return replies.Holding(read.symbol, read.shares, read.available, read.reserved, cost)


def _pending(orders: Iterable[trading.PendingOrder]) -> tuple[replies.PendingOrder, ...]:
    return tuple(
        replies.PendingOrder(
            each.symbol, each.shares, each.price_cents, each.amount_cents, each.expires_at_millis, each.order
        )
        for each in orders
    )


def _standing(orders: Iterable[trading.StandingOrder]) -> tuple[replies.StandingOrder, ...]:
    return tuple(
        replies.StandingOrder(
            symbol=each.symbol,
            amount_cents=each.amount_cents,
            trigger_cents=each.trigger_cents if each.HasField("trigger_cents") else None,
            shares=each.shares,
        )
        for each in orders
    )


def _transaction(read: trading.Transaction) -> replies.Transaction:
    return replies.Transaction(
        log_index=read.log_index,
        log_time_millis=read.log_time_millis,
        number=read.number,
        command=read.command,
        symbol=read.symbol,
        amount_cents=read.amount_cents,
        result=read.result,
        shares=read.shares,
    )


def reply(command: CommandKind, read: trading.Reply) -> replies.Reply:
    """The answer to a command that was applied."""
    return _READERS.get(command, _plain)(read)


def _plain(read: trading.Reply) -> replies.Reply:
    return replies.Reply(read.log_index, read.log_time_millis, read.number)


def _quote(read: trading.Reply) -> replies.QuoteReply:
    return replies.QuoteReply(
        log_index=read.log_index,
        log_time_millis=read.log_time_millis,
        number=read.number,
        price_cents=read.price_cents,
        quote_time_millis=read.quote_time_millis,
        cryptokey=read.cryptokey,
        source_time_millis=read.source_time_millis,
    )


def _held(read: trading.Reply) -> replies.PendingReply:
    return replies.PendingReply(
        log_index=read.log_index,
        log_time_millis=read.log_time_millis,
        number=read.number,
        shares=read.shares,
        price_cents=read.price_cents,
        amount_cents=read.amount_cents,
        expires_at_millis=read.expires_at_millis,
        order=read.order,
        source_time_millis=read.source_time_millis,
    )


def _order(read: trading.Reply) -> replies.OrderReply:
    return replies.OrderReply(
        log_index=read.log_index,
        log_time_millis=read.log_time_millis,
        number=read.number,
        symbol=read.symbol,
        shares=read.shares,
        price_cents=read.price_cents,
        amount_cents=read.amount_cents,
    )


def _amount(read: trading.Reply) -> replies.AmountReply:
    return replies.AmountReply(read.log_index, read.log_time_millis, read.number, read.amount_cents)


def _sell_trigger(read: trading.Reply) -> replies.SellTriggerReply:
    return replies.SellTriggerReply(read.log_index, read.log_time_millis, read.number, read.amount_cents, read.shares)


def _displayed(read: trading.Reply) -> replies.SummaryReply:
    return replies.SummaryReply(
        log_index=read.log_index,
        log_time_millis=read.log_time_millis,
        number=read.number,
        summary=summary(read.summary, read.log_index, read.log_time_millis),
    )


_READERS: dict[CommandKind, Callable[[trading.Reply], replies.Reply]] = {
    CommandKind.QUOTE: _quote,
    **dict.fromkeys((CommandKind.BUY, CommandKind.SELL), _held),
    **dict.fromkeys(
        (CommandKind.COMMIT_BUY, CommandKind.CANCEL_BUY, CommandKind.COMMIT_SELL, CommandKind.CANCEL_SELL), _order
    ),
    **dict.fromkeys(
        (
            CommandKind.ADD,
            CommandKind.SET_BUY_AMOUNT,
            CommandKind.SET_BUY_TRIGGER,
            CommandKind.CANCEL_SET_BUY,
            CommandKind.SET_SELL_AMOUNT,
            CommandKind.CANCEL_SET_SELL,
        ),
        _amount,
    ),
    CommandKind.SET_SELL_TRIGGER: _sell_trigger,
    CommandKind.DISPLAY_SUMMARY: _displayed,
}
