"""Connections to the nodes: the one place that knows gRPC's channels."""

from __future__ import annotations

import itertools
import queue
import threading
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import grpc

from . import _limits
from ._open_attempts import OpenAttempts
from ._turns import Turns

_OPTIONS = (
    # One that is set for web pages would refuse commands, or log them.
    ("grpc.enable_http_proxy", 0),
    ("grpc.enable_retries", 0),
    # A fresh channel would otherwise wait for as long as the one before it that could not connect.
    ("grpc.use_local_subchannel_pool", 1),
    ("grpc.max_receive_message_length", _limits.MESSAGE_BYTES_MAX),
)


class NoConnectionError(Exception):
    """Nothing was sent."""


class Connection:
    """A channel to one node."""

    def __init__(self, endpoint: str, lane: int, credentials: Any) -> None:
        self.endpoint = endpoint
        self.key = (endpoint, lane)
        self.channel: Any = (
            grpc.insecure_channel(endpoint, _OPTIONS)
            if credentials is None
            else grpc.secure_channel(endpoint, credentials, _OPTIONS)
        )
        self.attempts = OpenAttempts()
        self.calls = 0
        self.is_retired = False
        self.unrepeatable_calls = 0
        self._stood = False
        self._is_dialing = False
        self._heard = time.monotonic()

    def restart_silence(self) -> None:
        """The node has answered, or has had nothing to answer until now."""
        self._heard = time.monotonic()

    def silent_seconds(self) -> float:
        """For how long calls have had no reply; 0 while one is in flight that could not go on to another node."""
        is_watched = self._stood and self.calls > 0 and self.unrepeatable_calls == 0
        return time.monotonic() - self._heard if is_watched else 0.0

    def seconds_until_probe(self) -> float:
        """Until the node has to be asked for its status, because it is silent or an attempt is slow."""
        return min(_limits.SILENCE_SECONDS - self.silent_seconds(), self.attempts.seconds_until_status())

    def stand(self, seconds: float) -> None:
        """Waits for the connection; raises NoConnectionError if there is none by then, or the node refuses it."""
        if self._stood:
            return
        states: queue.SimpleQueue[Any] = queue.SimpleQueue()
        told = states.put
        deadline = time.monotonic() + seconds
        # Asked to connect again, gRPC's polling thread may do so after the channel is closed, and print a traceback.
        is_first, self._is_dialing = not self._is_dialing, True
        self.channel.subscribe(told, try_to_connect=is_first)
        try:
            while not self._stood:
                state = states.get(timeout=max(0.0, deadline - time.monotonic()))
                if state in (grpc.ChannelConnectivity.TRANSIENT_FAILURE, grpc.ChannelConnectivity.SHUTDOWN):
                    raise NoConnectionError("no connection: the node is down, or one side speaks TLS and the other not")
                self._stood = state is grpc.ChannelConnectivity.READY
        except queue.Empty:
            raise NoConnectionError(f"no connection within {seconds:.1f} s") from None
        finally:
            self.channel.unsubscribe(told)


class Connections:
    """One connection a node (lane 0), and as many more as its long polls need. One on which a call failed takes no
    further calls: the next has to prove that the node can be reached. Thread-safe."""

    def __init__(self, tls: Path | None) -> None:
        self._credentials = None if tls is None else _credentials(tls)
        self._lock = threading.RLock()
        self.call_turns = Turns(_limits.CALLS_IN_FLIGHT_MAX)
        self.poll_turns = Turns(_limits.POLLS_IN_FLIGHT_MAX)
        self._current: dict[tuple[str, int], Connection] = {}
        self._open: set[Connection] = set()
        self._is_closed = False

    @contextmanager
    def to(self, endpoint: str, seconds: float, is_poll: bool = False, may_repeat: bool = True) -> Iterator[Connection]:
        """A connection that stands, for one call; raises NoConnectionError."""
        with self.unproven(endpoint, is_poll, may_repeat) as connection:
            connection.stand(min(seconds, _limits.CONNECT_SECONDS))
            yield connection

    @contextmanager
    def unproven(self, endpoint: str, is_poll: bool = False, may_repeat: bool = True) -> Iterator[Connection]:
        """A connection that may not stand, for a call of which nobody needs to know whether it was sent."""
        connection = self._take(endpoint, is_poll, may_repeat)
        try:
            yield connection
            connection.restart_silence()
        except BaseException as failure:
            self._retire(connection)
            if connection not in self._open and isinstance(failure, ValueError):
                # So gRPC refuses to begin a call on a channel that was closed just now.
                raise NoConnectionError("the client is closed" if self._is_closed else "it is silent") from failure
            raise
        finally:
            self._give_back(connection, may_repeat)

    def open(self) -> list[Connection]:
        """Retired ones too, while they have calls."""
        with self._lock:
            return list(self._open)

    def seconds_until_due(self) -> float:
        """No connection needs a probe sooner, and no attempt is abandoned sooner."""
        due = (min(each.seconds_until_probe(), each.attempts.seconds_until_overdue()) for each in self.open())
        return min(due, default=_limits.SILENCE_SECONDS)

    def silent(self) -> list[Connection]:
        """Those whose calls have had no reply for too long."""
        with self._lock:
            return [each for each in self._open if each.silent_seconds() >= _limits.SILENCE_SECONDS]

    def close_silent(self, endpoint: str) -> None:
        """Ends the calls on a node's silent connections."""
        with self._lock:
            silent = [each for each in self.silent() if each.endpoint == endpoint]
            for connection in silent:
                self._retire(connection)
                self._open.remove(connection)
        for connection in silent:
            connection.channel.close()

    def keep_only(self, endpoints: Collection[str]) -> None:
        """Closes the connections to all other nodes, unless a call is under way there."""
        with self._lock:
            unused = [each for each in self._current.values() if each.endpoint not in endpoints and each.calls == 0]
            for connection in unused:
                del self._current[connection.key]
                self._open.remove(connection)
        for connection in unused:
            connection.channel.close()

    def _take(self, endpoint: str, is_poll: bool, may_repeat: bool) -> Connection:
        with self._lock:
            if self._is_closed:
                raise NoConnectionError("the client is closed")
            lane = next(each for each in itertools.count(1) if self._has_room(endpoint, each)) if is_poll else 0
            connection = self._current.get((endpoint, lane))
            if connection is None:
                connection = Connection(endpoint, lane, self._credentials)
                self._current[connection.key] = connection
                self._open.add(connection)
            if connection.calls == 0:
                connection.restart_silence()
            connection.calls += 1
            connection.unrepeatable_calls += not may_repeat
            return connection

    def _has_room(self, endpoint: str, lane: int) -> bool:
        connection = self._current.get((endpoint, lane))
        return connection is None or connection.calls < _limits.CALLS_IN_FLIGHT_MAX

    def _retire(self, connection: Connection) -> None:
        with self._lock:
            connection.is_retired = True
            if self._current.get(connection.key) is connection:
                del self._current[connection.key]

    def _give_back(self, connection: Connection, may_repeat: bool) -> None:
        with self._lock:
            connection.calls -= 1
            connection.unrepeatable_calls -= not may_repeat
            is_done = connection.is_retired and connection.calls == 0 and connection in self._open
            if is_done:
                self._open.remove(connection)
        if is_done:
            connection.channel.close()

    def close(self) -> None:
        """Ends the calls that are under way, too."""
        with self._lock:
            self._is_closed = True
            left = list(self._open)
            self._open.clear()
            self._current.clear()
        for connection in left:
            connection.channel.close()


def _credentials(folder: Path) -> Any:
    """How nodes are known and, if there is a client's certificate, how they know the client."""
    has_client = (folder / "client.crt").exists()
    authority = folder / "nodes-ca.crt"
    if not authority.exists() and (folder / "ca.crt").exists():  # a Kubernetes Secret
        authority = folder / "ca.crt"
    return grpc.ssl_channel_credentials(
        root_certificates=authority.read_bytes(),
        private_key=(folder / "client.key").read_bytes() if has_client else None,
        certificate_chain=(folder / "client.crt").read_bytes() if has_client else None,
    )
