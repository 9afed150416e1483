"""Gives the attempts of an administrative change one request id, so that a late one undoes no later change."""

from __future__ import annotations

import re
import time
import uuid
from dataclasses import replace
from typing import Any

from ._connections import Connection
from ._methods import Answer, Coded, Metadata, Method, Q, R
from ._retries import Calls, Ending
from .codes import ResultCode

# A header loses blanks at its ends.
_ID = re.compile("[!-~]([ -~]{0,62}[!-~])?")


class Changes:
    """Makes the calls of access.proto that change something. Thread-safe."""

    def __init__(self) -> None:
        self._clock_offset_millis = 0

    def call(
        self, calls: Calls, method: Method[Q, R], request: Q, deadline: float, request_id: str | None = None
    ) -> tuple[Ending[R], str]:
        """As `Calls.call`, and returns the id that it was sent under. Without one it draws its own, and another if it
        can replace a lost secret."""
        if request_id is not None and not _ID.fullmatch(request_id):
            raise ValueError("a request id has 1 to 64 printable ASCII characters, and no blank at either end")
        is_lost = False
        while True:
            sent_id = request_id or str(uuid.uuid4())
            ending = calls.call(self._under(method, sent_id), lambda: request, deadline, is_uncertain=is_lost)
            is_lost = ending.reply is not None and method.coded(ending.reply).code == ResultCode.SECRET_LOST
            if not (is_lost and method.replaces_secret and request_id is None):
                return ending, sent_id

    def _under(self, method: Method[Q, R], request_id: str) -> Method[Q, R]:
        def invoke(connection: Connection, request: Q, seconds: float, metadata: Metadata) -> Answer[R]:
            sent_millis = _now_millis() + self._clock_offset_millis
            headers = (("rialto-request-id", request_id), ("rialto-sent-millis", str(sent_millis)))
            return method.invoke(connection, request, seconds, (*metadata, *headers))

        def coded(reply: Any) -> Coded:
            if reply.cluster_time_millis:
                self._clock_offset_millis = reply.cluster_time_millis - _now_millis()
            return method.coded(reply)

        return replace(method, invoke=invoke, coded=coded)


def _now_millis() -> int:
    return time.time_ns() // 1_000_000
