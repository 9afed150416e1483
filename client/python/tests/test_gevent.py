"""A process that gevent has patched; stand-ins take the place of gevent, which the tests do not install."""

from __future__ import annotations

import sys
from types import ModuleType

import pytest
from conftest import Connect, StartNode


@pytest.mark.parametrize("is_patched", [True, False])
def test_grpc_is_told_of_gevent_if_threads_are_greenlets(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch, is_patched: bool
) -> None:
    told: list[bool] = []
    monkey, switch = ModuleType("gevent.monkey"), ModuleType("grpc.experimental.gevent")
    vars(monkey)["is_module_patched"] = lambda _: is_patched
    vars(switch)["init_gevent"] = lambda: told.append(True)
    for module in (monkey, switch):
        monkeypatch.setitem(sys.modules, module.__name__, module)
    connect(start_node())
    assert bool(told) == is_patched
