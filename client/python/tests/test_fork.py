"""A client that a forked child inherits."""

from __future__ import annotations

import os
import subprocess
import sys

from conftest import StartNode

# A process of its own: the node's threads must not be forked along.
PROGRAM = """
import os, sys
from rialto import Client, CommandKind, Handle

with Client(sys.argv[1:]) as client:
    client.add("alice", 1)
    if os.fork() == 0:
        for call in (
            lambda: client.add("alice", 100),
            lambda: client.summary("alice"),
            lambda: client.resolve(Handle(101, 2, CommandKind.ADD)),
            lambda: client.access.log_out(),
        ):
            try:
                call()
            except RuntimeError as error:
                print(error)
        sys.exit(0)
    assert os.wait()[1] == 0
    client.add("alice", 2)
"""


def test_a_forked_child_sends_nothing_and_leaves_the_parents_session_open(start_node: StartNode) -> None:
    node = start_node()
    run = subprocess.run(
        [sys.executable, "-c", PROGRAM, node.endpoint],
        env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
        capture_output=True,
        text=True,
        timeout=60,
    )
    assert run.returncode == 0, run.stderr
    assert run.stdout.count("cannot be used after fork()") == 4
    assert [(each.session, each.command.amount_cents) for each in node.commands] == [(101, 1), (101, 2)]
    assert node.ended == [101]
