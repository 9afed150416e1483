"""Resources take every field of their messages."""

from __future__ import annotations

from rialto._contract import calls_pb2 as calls
from rialto.resources import UnhaltedMove
from rialto.trading import _action, _portfolio


def test_a_split_has_its_warning_or_none() -> None:
    move = calls.UnhaltedMove(time_millis=7, from_price_cents=100_00, to_price_cents=10_00)
    assert _action(calls.Action(bought_after_move=move)).bought_after_move == UnhaltedMove(7, 100_00, 10_00)
    assert _action(calls.Action()).bought_after_move is None


def test_a_portfolio_has_its_resets() -> None:
    assert _portfolio(calls.Portfolio(resets=2)).resets == 2
