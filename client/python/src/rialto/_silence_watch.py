"""Finds nodes that are frozen or partitioned, whose connections look alive, and attempts that nobody works on."""

from __future__ import annotations

import threading
from contextlib import suppress

from grpc import StatusCode

from . import _limits
from ._connections import Connection, Connections
from ._contract.cluster_pb2 import StatusRequest
from ._methods import STATUS, NoReplyError


def watch_silence(connections: Connections, closing: threading.Event) -> None:
    """Runs until `closing` is set. Silence may be a slow price or a long poll, so the node is asked whether it lives.
    If that has no answer either, its connections are closed, and all their calls go on to another node. The answer also
    says which slow attempts may stay open."""
    while not closing.wait(connections.seconds_until_due()):
        for connection in connections.open():
            if connection.seconds_until_probe() <= 0:
                # So gRPC refuses a channel that was closed just now.
                with suppress(ValueError):
                    _probe(connections, connection)
            connection.attempts.abandon_overdue()


def _probe(connections: Connections, connection: Connection) -> None:
    stable_millis = 0
    try:
        stable_millis = STATUS(connection, StatusRequest(), _limits.PROBE_SECONDS, ()).reply.leader_stable_millis
    except NoReplyError as failure:
        if failure.status is StatusCode.DEADLINE_EXCEEDED:
            connections.close_silent(connection.endpoint)
    finally:
        connection.attempts.heard(stable_millis)
    connection.restart_silence()
