"""Lets gRPC run in a process that gevent has patched."""

from __future__ import annotations

import importlib
import sys


def cooperate_with_gevent() -> None:
    """With greenlets for threads, gRPC blocks the whole process past any deadline unless it is told of them."""
    monkey = sys.modules.get("gevent.monkey")
    if monkey is not None and monkey.is_module_patched("threading"):
        importlib.import_module("grpc.experimental.gevent").init_gevent()
