"""Real clusters, started and broken by the launcher's verbs."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from rialto._connections import Connections, NoConnectionError
from rialto._contract.cluster_pb2 import Member, StatusRequest
from rialto._methods import STATUS

CHECKOUT = Path(__file__).parents[3]


class Cluster:
    """Three nodes on this machine, whose data and logs are in the directory."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.endpoints: list[str] = []

    def run(self, verb: str, *arguments: str) -> str:
        """Runs `./rialto cluster VERB`; returns what it prints."""
        command = ["./rialto", "cluster", verb, *arguments, "--cluster", str(self.directory)]
        done = subprocess.run(command, cwd=CHECKOUT, check=True, timeout=120, stdout=subprocess.PIPE, text=True)
        return done.stdout

    def running_member(self) -> Member:
        """One that no earlier test has killed; a follower if there is one. Not for a cluster with TLS."""
        running = []
        with closing(Connections(None)) as connections:
            for endpoint in self.endpoints:
                with suppress(NoConnectionError), connections.to(endpoint, 20) as connection:
                    running.append(STATUS(connection, StatusRequest(), 20, ()).reply)
        status = min(running, key=lambda each: each.node_id == each.leader_id)
        member: Member = next(each for each in status.members if each.node_id == status.node_id)
        return member


@contextmanager
def started(directory: Path, *options: str) -> Iterator[Cluster]:
    """A cluster whose prices come at once; it is stopped at the end."""
    cluster = Cluster(directory)
    status = cluster.run("up", "--json", "--no-console", "--delay-scale", "0", *options)
    try:
        cluster.endpoints = [node["endpoint"] for node in json.loads(status)["nodes"]]
        yield cluster
    finally:
        cluster.run("down")
