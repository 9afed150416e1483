"""Runs client/scenarios.txt, which describes each scenario. Those about waiting are in test_waiting_scenarios.py."""

from __future__ import annotations

import math
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

import grpc
import pytest
from scenario_list import Line, read_lines
from scenario_node import EARLIER_SESSION, USER, ScenarioNode

from rialto import Client, CommandKind, Handle, RejectedError, ResultCode, RetryError, RialtoError, UnknownOutcomeError
from rialto import _limits as limits
from rialto._connections import Connection
from rialto._contract import trading_pb2 as trading

OUTAGE_SECONDS = 11 * 60
BEYOND_THE_OUTAGE_SECONDS = 15 * 60
OVER_QUOTA = trading.Reply(code="OVERLOADED", message="keep 131072 replies; raise lowest_unanswered, or end sessions")

CALLS: dict[str, Callable[[Client, str], object]] = {
    "command": lambda client, user: client.add(user, 100),
    "resolve": lambda client, _: client.resolve(Handle(EARLIER_SESSION, 1, CommandKind.ADD)),
    "read": lambda client, user: client.summary(user),
    "put-user": lambda client, user: client.access.put_user(user),
    "make-code": lambda client, user: client.access.make_code(user),
}


def outcome_of(call: Callable[[], object]) -> str:
    try:
        call()
    except RejectedError:
        return "rejected"
    except RetryError:
        return "retry"
    except RialtoError as error:
        assert error.code == ResultCode.UNKNOWN_OUTCOME
        return "unknown"
    return "done"


class Stage:
    """A node, a call to make there, and the clients' monotonic clock, which only moves when it is told to."""

    def __init__(self, call: str, stack: ExitStack, monkeypatch: pytest.MonkeyPatch) -> None:
        self.call = call
        self.stack = stack
        self.monkeypatch = monkeypatch
        self.node = self.start_node()
        self._seconds = time.monotonic()
        monkeypatch.setattr(time, "monotonic", lambda: self._seconds)
        # No attempt is given up because the host is busy.
        monkeypatch.setattr(limits, "ATTEMPT_SECONDS", math.inf)
        # A call that would be retried for ever on this clock fails its test instead.
        backstop = threading.Timer(30, self.advance, [limits.DEADLINE_SECONDS_MAX])
        backstop.start()
        stack.callback(backstop.cancel)

    def start_node(self) -> ScenarioNode:
        node = ScenarioNode()
        self.stack.callback(node.stop)
        return node

    def advance(self, seconds: float) -> None:
        self._seconds += seconds

    def connect(self, deadline_seconds: float = 60, **options: Any) -> Client:
        return self.stack.enter_context(Client([self.node.endpoint], deadline_seconds=deadline_seconds, **options))

    def make(self, client: Client, user: str = USER) -> str:
        return outcome_of(lambda: CALLS[self.call](client, user))

    def lose_until_deadline(self, context: Any) -> None:
        self.advance(60)
        context.abort(grpc.StatusCode.UNAVAILABLE, "Socket closed")

    def after_unknown_command(self, user: str = USER) -> Client:
        """A client whose first command has not arrived by its deadline."""
        client = self.connect(60, token=self.node.new_token())
        self.node.before["command"] = self.lose_until_deadline
        assert self.make(client, user) == "unknown"
        self.node.before.clear()
        return client

    def signaller(self, handler: Callable[[], object]) -> Callable[[Any], None]:
        """What has the main thread run a handler, from any thread."""
        self.stack.callback(signal.signal, signal.SIGUSR1, signal.signal(signal.SIGUSR1, lambda *_: handler()))
        main = threading.get_ident()
        return lambda _: signal.pthread_kill(main, signal.SIGUSR1)

    def in_callback(self, client: Client, step: Callable[[], object]) -> None:
        """Runs a step in a signal handler, on top of a command of another user."""
        finished = threading.Event()

        def handler() -> None:
            try:
                step()
            finally:
                finished.set()

        send_signal = self.signaller(handler)

        def hold(context: Any) -> None:
            del self.node.before["command"]
            send_signal(context)
            finished.wait()

        self.node.before["command"] = hold
        client.add("other", 1)


Scenario = Callable[[Stage], str]
SCENARIOS: dict[str, Scenario] = {}


def scenario(run: Scenario) -> Scenario:
    SCENARIOS[run.__name__.replace("_", "-")] = run
    return run


@pytest.mark.parametrize("line", read_lines(waiting=False), ids=str)
def test_a_call_ends_as_the_list_says(line: Line, stack: ExitStack, monkeypatch: pytest.MonkeyPatch) -> None:
    stage = Stage(line.call, stack, monkeypatch)
    assert SCENARIOS[line.scenario](stage) == line.outcome
    assert stage.node.times_applied() == line.applied


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    with ExitStack() as opened:
        yield opened


def test_the_list_and_this_module_have_the_same_scenarios() -> None:
    assert {line.scenario for line in read_lines(waiting=False)} == set(SCENARIOS)


@scenario
def silent_node(stage: Stage) -> str:
    """gRPC's own timer ends the attempt, so it must be set to what is left of the deadline."""
    seconds_left: list[float] = []

    def taken(context: Any) -> None:
        seconds_left.append(context.time_remaining())
        stage.advance(0.2)

    stage.node.keep_silent(stage.call, taken)
    outcome = stage.make(stage.connect(0.2))
    assert all(each < 1 for each in seconds_left)
    return outcome


@scenario
def slow_steps(stage: Stage) -> str:
    """Each of three attempts takes most of the deadline."""
    stage.node.resolves.extend([trading.Reply(code="NOT_LEADER")] * 2)
    stage.node.before["resolve"] = lambda _: stage.advance(45)
    return stage.make(stage.connect(60))


@scenario
def abort_in_flight(stage: Stage) -> str:
    client = stage.connect()
    stage.node.keep_silent(stage.call, lambda _: client.abort())
    return stage.make(client)


@scenario
def abort_in_callback(stage: Stage) -> str:
    client = stage.connect()
    stage.node.keep_silent(stage.call, stage.signaller(client.abort))
    return stage.make(client)


@scenario
def abort_between_steps(stage: Stage) -> str:
    client = stage.connect()
    stand = Connection.stand

    def stand_and_abort(connection: Connection, seconds: float) -> None:
        stand(connection, seconds)
        client.abort()

    stage.monkeypatch.setattr(Connection, "stand", stand_and_abort)
    return stage.make(client)


@scenario
def after_close(stage: Stage) -> str:
    client = stage.connect()
    client.close()
    return stage.make(client)


# A process of its own: the node's threads must not be forked along.
FORKING_PROGRAM = """
import os, sys
from rialto import Client, CommandKind, Handle

with Client(sys.argv[1:]) as client:
    client.add("parent", 1)
    for _ in range(2):
        if os.fork() == 0:
            for call in (
                lambda: client.add("alice", 100),
                lambda: client.summary("alice"),
                lambda: client.resolve(Handle(101, 2, CommandKind.ADD)),
                lambda: client.access.log_out(),
            ):
                try:
                    call()
                except RuntimeError as error:
                    print(error)
            sys.exit(0)
        assert os.wait()[1] == 0
    client.add("parent", 2)
"""


@scenario
def fork(stage: Stage) -> str:
    run = subprocess.run(
        [sys.executable, "-c", FORKING_PROGRAM, stage.node.endpoint],
        env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
        capture_output=True,
        text=True,
        timeout=60,
    )
    assert run.returncode == 0, run.stderr
    assert [(each.session, each.command.amount_cents) for each in stage.node.commands] == [(101, 1), (101, 2)]
    assert stage.node.ended == [101], "only the parent ends its session"
    return "refused" if run.stdout.count("cannot be used after fork()") == 8 else run.stdout


@scenario
def interrupt(stage: Stage) -> str:
    def time_limit() -> None:
        raise TimeoutError

    client = stage.connect()
    stage.node.keep_silent(stage.call, stage.signaller(time_limit))
    with pytest.raises(TimeoutError) as interrupted:
        stage.make(client)
    stage.node.before.clear()
    if stage.call != "command":
        return stage.make(client)
    handle = vars(interrupted.value)["rialto_handle"]
    outcome = stage.make(client)
    assert stage.node.arrived[-2:] == ["resolve", "command"], "the client settles it itself"
    assert stage.node.commands[-1].predecessor == 0
    with pytest.raises(RejectedError, match="CANCELLED"):
        client.resolve(handle)
    return outcome


@scenario
def blocked_callback(stage: Stage) -> str:
    client = stage.connect()
    outcomes: list[str] = []
    with ThreadPoolExecutor() as threads:
        stage.in_callback(client, lambda: outcomes.append(threads.submit(stage.make, client).result()))
    return outcomes[0]


@scenario
def wait_in_callback(stage: Stage) -> str:
    client = stage.connect()
    outcomes: list[str] = []
    stage.in_callback(client, lambda: outcomes.append(stage.make(client)))
    return outcomes[0]


def logged_in(stage: Stage) -> Client:
    client = stage.connect(user=USER, password=stage.node.password)
    client.summary(USER)
    stage.advance(60)
    return client


@scenario
def token_expires(stage: Stage) -> str:
    client = logged_in(stage)
    stage.node.valid_tokens.clear()
    outcome = stage.make(client)
    assert stage.node.log_in_count == 2
    return outcome


@scenario
def token_expires_in_call(stage: Stage) -> str:
    client = logged_in(stage)

    def expire(_: Any) -> None:
        stage.node.before.clear()
        stage.node.valid_tokens.clear()

    stage.node.before[stage.call] = expire
    return stage.make(client)


@scenario
def token_lost_with_reply(stage: Stage) -> str:
    stage.node.lose_reply(stage.call, stage.node.valid_tokens.clear)
    return stage.make(stage.connect(token=stage.node.new_token()))


@scenario
def old_password(stage: Stage) -> str:
    stage.monkeypatch.setattr(limits, "MEMBERS_ASKED_SECONDS", 0.01)
    outcome = stage.make(stage.connect(user=USER, password="old"))
    stage.node.wait_until_heard()
    assert stage.node.log_in_count == 1
    return outcome


def six_times_through_the_follower(stage: Stage, advertised: str) -> str:
    """The clock stands, so an attempt to connect there is made to use up the deadline."""
    stage.node.leader = advertised
    stage.node.members = [advertised]
    stand = Connection.stand

    def stand_slowly(connection: Connection, seconds: float) -> None:
        stage.advance(60 if connection.endpoint == advertised else 0)
        stand(connection, seconds)

    stage.monkeypatch.setattr(Connection, "stand", stand_slowly)
    client = stage.connect(60)
    return ",".join({stage.make(client) for _ in range(6)})


@scenario
def port_forward(stage: Stage) -> str:
    silent = stage.stack.enter_context(socket.create_server(("127.0.0.1", 0)))
    return six_times_through_the_follower(stage, f"127.0.0.1:{silent.getsockname()[1]}")


@scenario
def port_forward_stranger(stage: Stage) -> str:
    stranger = stage.start_node()
    stranger.life = 8
    outcome = six_times_through_the_follower(stage, stranger.endpoint)
    assert not stranger.arrived
    return outcome


@scenario
def long_outage(stage: Stage) -> str:
    stage.node.lose_reply(stage.call, lambda: stage.advance(OUTAGE_SECONDS))
    return stage.make(stage.connect(BEYOND_THE_OUTAGE_SECONDS))


@scenario
def suspended_host(stage: Stage) -> str:
    """A session outlives the outage, and this client has no request ids: it needs no clock that sees the outage."""
    stage.node.lose_reply(stage.call, lambda: None)
    return stage.make(stage.connect())


@scenario
def settle_after_outage(stage: Stage) -> str:
    client = stage.connect()
    stage.node.lose_reply(stage.call, lambda: stage.advance(OUTAGE_SECONDS))
    with pytest.raises(UnknownOutcomeError) as unknown:
        client.add(USER, 100)
    return outcome_of(lambda: client.resolve(unknown.value.handle))


@scenario
def outage_before_sending(stage: Stage) -> str:
    def away(context: Any) -> None:
        stage.node.before.clear()
        stage.advance(OUTAGE_SECONDS)
        context.abort(grpc.StatusCode.UNAVAILABLE, "the cluster is away")

    stage.node.before["open-session"] = away
    return stage.make(stage.connect(BEYOND_THE_OUTAGE_SECONDS))


@scenario
def late_predecessor(stage: Stage) -> str:
    outcome = stage.make(stage.after_unknown_command())
    assert stage.node.arrived[-3:] == ["command", "resolve", "command"]
    return outcome


@scenario
def unresolved_predecessor(stage: Stage) -> str:
    client = stage.after_unknown_command()
    stage.node.before["resolve"] = stage.lose_until_deadline
    assert stage.make(client) == "retry"
    assert stage.make(client, "bob") == "done"
    return stage.make(client)


@scenario
def applied_predecessor(stage: Stage) -> str:
    client = stage.connect()
    stage.node.lose_reply(stage.call, lambda: stage.advance(60))
    with pytest.raises(UnknownOutcomeError) as unknown:
        client.add(USER, 1)
    outcome = stage.make(client)
    client.close()
    assert {each.lowest_unanswered for each in stage.node.commands} == {1}
    assert not stage.node.ended
    stage.connect().resolve(unknown.value.handle)
    return outcome


@scenario
def expired_predecessor(stage: Stage) -> str:
    client = stage.after_unknown_command()
    stage.node.resolves.append(trading.Reply(code="UNKNOWN_SESSION"))
    stage.node.steps.append(trading.Reply(code="UNKNOWN_SESSION"))
    outcome = stage.make(client)
    assert stage.node.commands[-1].session == 102
    return outcome


@scenario
def logged_out_predecessor(stage: Stage) -> str:
    client = stage.after_unknown_command()
    stage.node.valid_tokens.clear()
    return stage.make(client)


@scenario
def reply_quota(stage: Stage) -> str:
    client = stage.after_unknown_command("bob")
    stage.node.steps.extend([trading.Reply(code="OVERLOADED"), OVER_QUOTA])
    outcome = stage.make(client)
    assert [each.lowest_unanswered for each in stage.node.commands] == [1, 1, 2]
    return outcome


@scenario
def reply_quota_on_resolve(stage: Stage) -> str:
    client = stage.after_unknown_command()
    stage.node.resolves.extend([OVER_QUOTA] * 1000)
    outcome = stage.make(client)
    assert [each.lowest_unanswered for each in stage.node.commands] == [2]
    return outcome


@scenario
def oversized(stage: Stage) -> str:
    outcome = stage.make(stage.connect(), "x" * 5_000_000)
    assert not stage.node.arrived
    return outcome
