"""Which nodes are the cluster's, judged by what they say of themselves. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from . import _limits
from ._contract.cluster_pb2 import NodeStatus
from ._endpoints import is_endpoint


class Members:
    """The cluster is that of the first node to answer. It is known by its id and its life, since many keep the default
    id.

    A member is `reached` once it has answered as one: behind NAT its address leads nowhere, or to somebody else.
    `strangers` have answered for another cluster while this one served; they stay so until they answer for this one.
    For one thread.
    """

    def __init__(self, given: Sequence[str]) -> None:
        self.reached: list[str] = []
        self.strangers: set[str] = set()
        self.own_statuses: list[NodeStatus] = []
        self._given = tuple(given)
        self._named: list[str] = []
        self._named_log_index = 0
        self._cluster_id: str | None = None
        self._life = 0

    def known(self) -> list[str]:
        """Whom to ask, the given endpoints first."""
        return list(dict.fromkeys([*self._given, *self._named, *self.reached]))

    def heard(self, answers: Mapping[str, NodeStatus]) -> None:
        """Takes the answers of all nodes that gave one, by endpoint."""
        if not any(status.cluster_id == self._cluster_id and not self._is_other(status) for status in answers.values()):
            self._adopt_a_cluster(answers)
        own = {endpoint: status for endpoint, status in answers.items() if self._is_own(status)}
        others = {endpoint for endpoint, status in answers.items() if self._is_other(status)}
        self.own_statuses = list(own.values())
        if own:
            self._take_names(max(own.values(), key=lambda status: status.applied_log_index))
        still_members = [each for each in self.reached if each in self._named and each not in others]
        self.reached = list(dict.fromkeys([*still_members, *own]))[: _limits.MEMBERS_MAX]
        # A node that is left over from before a restore is not ready, and must not keep the client from the new life.
        if any(status.ready for status in own.values()):
            self.strangers |= others
        self.strangers = self.strangers.intersection(self.known()).difference(own)

    def _adopt_a_cluster(self, answers: Mapping[str, NodeStatus]) -> None:
        """The first one, or one that was made anew or restored at the given addresses."""
        # A node on another cluster's volume answers too, but is not ready.
        for endpoint in sorted(filter(answers.__contains__, self._given), key=lambda each: not answers[each].ready):
            if endpoint not in self.strangers:
                self._cluster_id = answers[endpoint].cluster_id
                self._life = answers[endpoint].cluster_life
                self._named_log_index = 0
                self.reached = []
                return

    def _take_names(self, status: NodeStatus) -> None:
        self._life = status.cluster_life
        named = [member.endpoint for member in status.members if is_endpoint(member.endpoint)]
        # A node that lags names the members of before.
        if named and status.applied_log_index >= self._named_log_index:
            self._named = named[: _limits.MEMBERS_MAX]
            self._named_log_index = status.applied_log_index

    def _is_own(self, status: NodeStatus) -> bool:
        return status.cluster_id == self._cluster_id and self._life in (0, status.cluster_life)

    def _is_other(self, status: NodeStatus) -> bool:
        """A node that starts names no life yet: with the cluster's id it is neither its own nor another's."""
        return not self._is_own(status) and (status.cluster_id != self._cluster_id or status.cluster_life != 0)
