"""Signal handlers run on the main thread, and can raise between any two instructions."""

from __future__ import annotations

import signal
import threading

import pytest
from conftest import Connect, StartNode

from rialto._connections import Connection


def test_the_main_thread_stays_out_of_grpc_and_nothing_is_sent_once_it_has_left(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = start_node()
    client = connect(node)
    stand = Connection.stand
    callers: list[threading.Thread] = []
    has_left = threading.Event()
    main = threading.get_ident()

    def stand_until_interrupted(connection: Connection, seconds: float) -> None:
        stand(connection, seconds)
        callers.append(threading.current_thread())
        signal.pthread_kill(main, signal.SIGUSR1)
        has_left.wait()

    monkeypatch.setattr(Connection, "stand", stand_until_interrupted)
    before = signal.signal(signal.SIGUSR1, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt):
            client.summary("alice")
    finally:
        signal.signal(signal.SIGUSR1, before)
        has_left.set()
    assert callers[0] is not threading.main_thread()
    callers[0].join()
    assert not node.summaries
