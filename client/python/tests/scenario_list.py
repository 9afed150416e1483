"""Reads client/scenarios.txt."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple


class Line(NamedTuple):
    """One call of a line. `attempts` is 0 unless the scenario is about waiting."""

    scenario: str
    call: str
    outcome: str
    applied: int
    attempts: int
    cause: str

    def __str__(self) -> str:
        return f"{self.scenario}:{self.call}"


def read_lines(*, waiting: bool) -> list[Line]:
    """Those about waiting, or the others."""
    text = (Path(__file__).parents[2] / "scenarios.txt").read_text(encoding="utf-8")
    (_, absent), *rows = (line.split() for line in text.splitlines() if line and not line.startswith("#"))
    lines = (line for row in rows for line in _lines_of(row))
    return [line for line in lines if line.call not in absent.split(",") and bool(line.attempts) == waiting]


def _lines_of(words: list[str]) -> Iterator[Line]:
    named = dict(word.split("=") for word in words if "=" in word)
    scenario, calls, *_, outcome, applied = (word for word in words if "=" not in word)
    for call in calls.split(","):
        yield Line(scenario, call, outcome, int(applied), int(named.get("attempts", 0)), named.get("cause", ""))
