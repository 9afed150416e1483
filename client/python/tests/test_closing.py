"""`close` finishes the commands that the client has accepted."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from test_scenarios import Stage

from rialto import Client, RetryError


@pytest.fixture(params=["command", "put-user"])
def stage(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Stage]:
    with ExitStack() as stack:
        yield Stage(request.param, stack, monkeypatch)


def await_closing(client: Client) -> None:
    while not client._gate._is_closing:
        threading.Event().wait(0.001)


def test_close_waits_for_another_threads_command_and_refuses_new_ones(stage: Stage) -> None:
    client = stage.connect()
    has_arrived, may_answer = threading.Event(), threading.Event()

    def hold(_: object) -> None:
        has_arrived.set()
        may_answer.wait()

    stage.node.before[stage.call] = hold
    with ThreadPoolExecutor(2) as threads:
        outcome = threads.submit(stage.make, client)
        has_arrived.wait()
        closed = threads.submit(client.close)
        try:
            await_closing(client)
            with pytest.raises(RetryError, match="the client is closed"):
                client.add("other", 1)
            assert not closed.done()
        finally:
            may_answer.set()
        assert outcome.result() == "done"
    assert stage.node.times_applied() == 1


def test_a_handler_that_closes_lets_the_command_beneath_it_finish(stage: Stage) -> None:
    client = stage.connect()
    send_signal = stage.signaller(client.close)

    def hold(context: object) -> None:
        send_signal(context)
        await_closing(client)

    stage.node.before[stage.call] = hold
    assert stage.make(client) == "done"
    with pytest.raises(RetryError, match="the client is closed"):
        client.summary("alice")


def test_ctrl_c_in_a_with_block_waits_for_no_command(stage: Stage) -> None:
    has_arrived = threading.Event()
    stage.node.keep_silent(stage.call, lambda _: has_arrived.set())
    with ThreadPoolExecutor(1) as threads:
        with pytest.raises(KeyboardInterrupt), stage.connect() as client:
            outcome = threads.submit(stage.make, client)
            has_arrived.wait()
            raise KeyboardInterrupt
        assert outcome.result() == "unknown"
