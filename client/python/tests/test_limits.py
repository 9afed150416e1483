"""Every limit that the reference shows exists in the client with that value."""

from __future__ import annotations

import re

from real_cluster import CHECKOUT

from rialto import _limits


def shown(value: float) -> str:
    return f"{value:,}" if isinstance(value, int) else f"{value:,.2f}".rstrip("0").rstrip(".")


def test_every_limit_in_the_reference_exists_with_that_value() -> None:
    page = (CHECKOUT / "docs/reference/limits.md").read_text(encoding="utf-8")
    section = page.partition("## Python client\n")[2].partition("\n## ")[0]
    documented = dict(re.findall(r"^\| `([A-Z_]+)` \| ([^ ]+) \|", section, re.MULTILINE))
    assert documented
    assert documented == {name: shown(getattr(_limits, name)) for name in documented}
