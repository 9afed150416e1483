"""Keeps a client in the process that made it."""

from __future__ import annotations

import os


class OwningProcess:
    """A forked child inherits the session and its next sequence number. The cluster would take its commands for retries
    of its siblings', and acknowledge them without applying them. It also inherits the sockets, and locks whose holders
    do not exist there: the check comes before either is touched."""

    def __init__(self) -> None:
        self._pid = os.getpid()

    def is_current(self) -> bool:
        """Whether the caller runs in that process."""
        return os.getpid() == self._pid

    def require(self) -> None:
        """Raises RuntimeError in any other process."""
        if not self.is_current():
            raise RuntimeError(
                f"this client belongs to process {self._pid} and cannot be used after fork(); nothing was sent."
                " Create the client in the worker process, and none before the fork"
            )
