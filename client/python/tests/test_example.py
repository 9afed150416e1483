"""The program in the documentation."""

from __future__ import annotations

import os
import re
import subprocess
import sys

import pytest
from real_cluster import CHECKOUT, Cluster


@pytest.mark.cluster
def test_the_example_of_the_documentation_runs_as_it_stands_there(cluster: Cluster) -> None:
    page = (CHECKOUT / "docs/coding/python.md").read_text(encoding="utf-8")
    example = re.search(r"^```python\n(.*?)^```$", page, re.DOTALL | re.MULTILINE)
    assert example, "the page has an example"
    run = subprocess.run(
        [sys.executable, "-c", example[1], *cluster.endpoints],
        env={**os.environ, "PYTHONPATH": str(CHECKOUT / "client/python/src")},
        timeout=60,
        check=True,
        stdout=subprocess.PIPE,
        text=True,
    )
    printed = re.fullmatch(r"the order is filled at (\d+) cents\n(\d+) cents left\n", run.stdout)
    assert printed, run.stdout
    price, left = map(int, printed.groups())
    assert price + left == 10_000_00
