"""The request ids that the client draws, and for how long the cluster keeps any."""

from __future__ import annotations

import secrets
import time
from collections.abc import Collection
from dataclasses import dataclass, replace

from . import _limits
from ._contract.cluster_pb2 import NodeStatus

TOO_OLD = "REQUEST_ID_TOO_OLD"
"""The reason of UNKNOWN_OUTCOME for a dated id that the cluster may have forgotten. No retry settles it."""


class DatedId:
    """An id that says when it was made, so the cluster need not keep it for long. For the caller's thread."""

    def __init__(self) -> None:
        self.text = ""
        self._date_millis = 0

    def renew(self, cluster_millis: int) -> None:
        """Draws it again unless its date is current. Only while no attempt can have been applied."""
        if not self.text or abs(cluster_millis - self._date_millis) > _limits.REQUEST_DATE_SKEW_SECONDS_MAX * 1000:
            self._date_millis = cluster_millis
            self.text = f"rialto-t{max(0, cluster_millis):013d}-{secrets.token_hex(16)}"


def text_of(request_id: str | DatedId) -> str:
    """As it is sent now."""
    return request_id.text if isinstance(request_id, DatedId) else request_id


@dataclass(frozen=True)
class Report:
    """A retention, with the times on both clocks since which it has neither grown nor been absent."""

    seconds: float
    since: float
    since_wall: float


class RequestRetention:
    """What nodes report from storage format 11 on. One thread tells it, and any may read `report`."""

    def __init__(self) -> None:
        self.report: Report | None = None

    def heard(self, statuses: Collection[NodeStatus]) -> None:
        """A node that starts reports none; a ready one may have been restored."""
        reported = [each.request_id_retention_millis / 1000 for each in statuses if each.request_id_retention_millis]
        if reported and self.report and min(reported) <= self.report.seconds:
            self.report = replace(self.report, seconds=min(reported))
        elif reported:
            self.report = Report(min(reported), time.monotonic(), time.time())
        elif any(each.ready for each in statuses):
            self.report = None
