"""Integers as callers have them: Python's own, or those of NumPy and pandas."""

from __future__ import annotations

import operator
from typing import SupportsIndex


def whole(value: SupportsIndex, rule: str = "cents, shares and milliseconds are whole numbers (int)") -> int:
    """The value as an `int`. Raises TypeError, which states the rule, for a truth value or anything but an integer."""
    # NumPy's bool is no subclass of bool, and older versions let it pass as an index.
    is_truth_value = isinstance(value, bool) or getattr(getattr(value, "dtype", None), "kind", "") == "b"
    if is_truth_value or not hasattr(value, "__index__"):
        raise TypeError(f"{rule}, not {value!r}")
    return operator.index(value)


def whole_or_none(value: SupportsIndex | None) -> int | None:
    """The same for an optional value."""
    return None if value is None else whole(value)
