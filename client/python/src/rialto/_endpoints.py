"""Which node to try next."""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Callable, Collection, Sequence

from . import _limits

_ENDPOINT = re.compile(r"(?:[^\s,:\[\]]+|\[[0-9a-fA-F:]+\]):([1-9][0-9]{0,4})")


def is_endpoint(text: str) -> bool:
    """Whether it is host:port; an IPv6 address stands in brackets."""
    parts = _ENDPOINT.fullmatch(text)
    return parts is not None and int(parts[1]) <= 65_535


class EndpointRing:
    """The node said to lead, else round robin, those that failed lately last. Thread-safe."""

    def __init__(self, endpoints: Sequence[str], now: Callable[[], float] = time.monotonic) -> None:
        if isinstance(endpoints, str) or not endpoints:
            raise ValueError("endpoints are a list of host:port, at least one")
        for each in endpoints:
            if not is_endpoint(each):
                raise ValueError(f'"{each}" is not an endpoint: host:port, such as 127.0.0.1:7001')
        self._given = tuple(endpoints)
        self._endpoints = self._given
        self._strangers: frozenset[str] = frozenset()
        self._now = now
        self._lock = threading.RLock()
        self._failures: dict[str, float] = {}
        self._position = 0
        self._leader: str | None = None
        # Given, or known to answer for this cluster, and without a failure since.
        self._verified = set(endpoints)
        self._forwarded_to = ""

    def __len__(self) -> int:
        return len(self._endpoints)

    def preferred(self) -> str:
        """Where to send now."""
        with self._lock:
            return self._leader or self._endpoints[self._position]

    def leaders(self) -> list[str]:
        """Where to send now, and the node that a call was last forwarded to: it may not be a known member yet."""
        return [each for each in (self.preferred(), self._forwarded_to) if each]

    def learn(self, members: Sequence[str], strangers: Collection[str], answered: Collection[str] = ()) -> None:
        """Takes over who the members are, where another cluster answers, and who has answered just now. The given
        endpoints stay otherwise: they may be the only ones that can be reached."""
        with self._lock:
            self._verified = self._verified.union(answered).intersection([*self._given, *members]).difference(strangers)
            current = self._endpoints[self._position]
            usable = tuple(each for each in dict.fromkeys([*self._given, *members]) if each not in strangers)
            self._endpoints = usable or self._endpoints
            self._position = self._endpoints.index(current) if current in self._endpoints else 0
            self._strangers = frozenset(strangers)
            if self._leader in self._strangers:
                self._leader = None
            self._failures = {
                each: when for each, when in self._failures.items() if self._age(each) < _limits.FAILURE_SECONDS
            }

    def hint(self, endpoint: str) -> bool:
        """Takes a hint who leads, unless it names no node, a stranger, or one that could not be reached just now."""
        with self._lock:
            is_shunned = endpoint in self._strangers or self._age(endpoint) < _limits.SHUNNED_SECONDS
            if not is_endpoint(endpoint) or is_shunned:
                return False
            self._leader = endpoint
            return True

    def forwarded_to(self, endpoint: str) -> None:
        """A node has forwarded a call. The direct way only saves a hop, so it is taken once it is known to work: behind
        a port-forward the leader's address leads nowhere, or to another cluster."""
        if is_endpoint(endpoint):
            with self._lock:
                self._forwarded_to = endpoint
                if endpoint in self._verified:
                    self._leader = endpoint

    def failed(self, endpoint: str) -> None:
        """A node could not be reached, or fell silent."""
        with self._lock:
            self._failures[endpoint] = self._now()
            self._verified.discard(endpoint)
            self._pass_over(endpoint)

    def pass_over(self, endpoint: str) -> None:
        """A node cannot help now: the next one's turn."""
        with self._lock:
            self._pass_over(endpoint)

    def _pass_over(self, endpoint: str) -> None:
        if endpoint == self._leader:
            self._leader = None
        if endpoint == self._endpoints[self._position]:
            count = len(self._endpoints)
            others = [(self._position + step) % count for step in range(1, count + 1)]
            # The first of the greatest: max keeps the order of the ring.
            self._position = max(others, key=lambda at: min(self._age(self._endpoints[at]), _limits.FAILURE_SECONDS))

    def _age(self, endpoint: str) -> float:
        """How long ago it failed."""
        return self._now() - self._failures.get(endpoint, float("-inf"))
