"""Learns now and then who the members are: a client outlives all nodes that it was told of."""

from __future__ import annotations

import threading
from collections.abc import Sequence

from . import _limits
from ._connections import Connections, NoConnectionError
from ._contract.cluster_pb2 import NodeStatus, StatusRequest
from ._endpoints import EndpointRing
from ._members import Members
from ._methods import STATUS, NoReplyError
from ._request_ids import RequestRetention


class MemberWatch:
    """Has a thread of its own, since an idle client must learn too; it ends with `closing`.

    It asks every node that it knows: only so is a stranger at an old address found before a command goes there. It
    shows no log-in, as closed clusters tell their status to everybody.
    """

    def __init__(
        self,
        given: Sequence[str],
        ring: EndpointRing,
        connections: Connections,
        closing: threading.Event,
        retention: RequestRetention,
    ) -> None:
        self._retention = retention
        self._members = Members(given)
        self._ring = ring
        self._connections = connections
        self._closing = closing
        self._thread = threading.Thread(target=self._run, name="rialto-members", daemon=True)

    def start(self) -> None:
        """Returns at once."""
        self._thread.start()

    def join(self) -> None:
        """Waits for the thread, which ends at once when `closing` is set and the connections are closed."""
        self._thread.join(_limits.STATUS_SECONDS)

    def _run(self) -> None:
        while not self._closing.is_set():
            self._look()
            self._closing.wait(_limits.MEMBERS_ASKED_SECONDS)

    def _look(self) -> None:
        # A leader that was only hinted at may be the last node that the client knows.
        known = list(dict.fromkeys([*self._members.known(), *self._ring.leaders()]))
        answers = self._ask_all(known)
        self._learn(answers)
        newcomers = [each for each in self._members.known() if each not in known]
        if newcomers:
            self._learn(answers | self._ask_all(newcomers))
        self._connections.keep_only({*self._members.known(), self._ring.preferred()})

    def _learn(self, answers: dict[str, NodeStatus]) -> None:
        self._members.heard(answers)
        self._retention.heard(self._members.own_statuses)
        self._ring.learn(self._members.reached, self._members.strangers, answers.keys())

    def _ask_all(self, endpoints: Sequence[str]) -> dict[str, NodeStatus]:
        return {each: status for each in endpoints if (status := self._ask(each)) is not None}

    def _ask(self, endpoint: str) -> NodeStatus | None:
        try:
            with self._connections.unproven(endpoint) as connection:
                return STATUS(connection, StatusRequest(), _limits.STATUS_SECONDS, ()).reply
        except (NoConnectionError, NoReplyError):
            return None
