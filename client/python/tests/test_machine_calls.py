"""`call` and `query`, with the schema of the lock service."""

from __future__ import annotations

import importlib
import math
import re
import signal
import subprocess
import threading
import time
import zlib
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from conftest import Connect, StartNode
from google.protobuf.descriptor_pb2 import FileDescriptorSet
from google.protobuf.timestamp_pb2 import Timestamp
from google.protobuf.wrappers_pb2 import BytesValue, StringValue
from real_cluster import CHECKOUT, started
from scripted_node import Lost
from test_killed_leader import Ledger
from test_other_schemas import compile_all

from rialto import Client, Consistency, RejectedError, ResultCode, RetryError, UnknownCallOutcomeError, _limits
from rialto._contract import trading_pb2 as trading
from rialto._fingerprint import fingerprint
from rialto._contract.cluster_pb2 import NodeStatus
from rialto._request_ids import Report, RequestRetention
from rialto._unknown_requests import RetryWindow, UnknownRequests
from rialto.replies import CallReply

# After a lost reply, this ends a call as unknown at once.
DENIED = trading.Reply(code="PERMISSION_DENIED")


@pytest.fixture(scope="module")
def locks(tmp_path_factory: pytest.TempPathFactory) -> Any:
    folder = tmp_path_factory.mktemp("locks")
    (name,) = compile_all(CHECKOUT / "examples/locks/src/main/protobuf", folder)
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(folder)
        return importlib.import_module(name)


def test_a_command_keeps_its_request_id_across_retries(locks: Any, start_node: StartNode, connect: Connect) -> None:
    claim = locks.Claim(token=7, held=True)
    done = trading.Reply(body=claim.SerializeToString(), log_index=5, log_time_millis=6, number=8, duplicate=True)
    node = start_node(Lost(), trading.Reply(code="UNKNOWN_OUTCOME"), done, done)
    client = connect(node, token="secret")
    request = locks.AcquireRequest(lock="door")
    assert client.call("ada", request, locks.Claim) == CallReply(5, 6, 8, claim, True)
    client.call("ada", request, locks.Claim)
    first, second, third, other = (each.request_id for each in node.requests)
    assert "" != first == second == third != other
    call = trading.MachineCall(type="locks.AcquireRequest", body=request.SerializeToString())
    schema = fingerprint(request.DESCRIPTOR, locks.Claim.DESCRIPTOR)
    command = trading.Command(user="ada", call=call, schema_fingerprint=schema)
    assert all(each.command == command and each.sent_millis for each in node.requests)
    assert node.tokens == ["Bearer secret"] * 4


def test_the_nodes_schema_serves_instead_of_generated_classes(
    locks: Any, start_node: StartNode, connect: Connect
) -> None:
    node = start_node()
    node.schema.files.append(locks.DESCRIPTOR.serialized_pb)
    node.answers.append(trading.QueryReply(body=locks.Claim(token=7).SerializeToString()))
    client = connect(node)
    types = client.message_types()
    assert client.message_types() is types
    assert client.query(types["locks.HoldsRequest"](lock="door"), types["locks.Claim"]).body.token == 7
    assert node.queries[0].schema_fingerprint == fingerprint(locks.HoldsRequest.DESCRIPTOR, locks.Claim.DESCRIPTOR)


def test_a_fingerprint_is_that_of_the_java_sdk(tmp_path: Path, start_node: StartNode, connect: Connect) -> None:
    """CallSchemaCheckTest has the same figure for the same file."""
    schemas = CHECKOUT / "raft-node/custom-app/src/test/protobuf"
    # Debian's protoc comes without the well-known types.
    known = FileDescriptorSet()
    Timestamp.DESCRIPTOR.file.CopyToProto(known.file.add())
    (tmp_path / "known").write_bytes(known.SerializeToString())
    inputs = [f"-I{schemas}", f"--descriptor_set_in={tmp_path}/known", "shelf.proto"]
    subprocess.run(["protoc", *inputs, "--include_imports", f"-o{tmp_path}/set"], check=True)
    node = start_node()
    files = FileDescriptorSet.FromString((tmp_path / "set").read_bytes()).file
    node.schema.files.extend(each.SerializeToString() for each in files)
    types = connect(node).message_types()
    assert zlib.crc32(fingerprint(types["shelf.Box"].DESCRIPTOR, types["board.Notes"].DESCRIPTOR)) == 4035095632


def test_a_rejection_has_the_rules_reason(locks: Any, start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(code="RULE_FAILED", message="no claim", reason="NO_CLAIM"))
    node.answers.append(trading.QueryReply(code="RULE_FAILED", message="not yours", reason="NOT_YOURS"))
    client = connect(node)
    with pytest.raises(RejectedError, match="no claim") as command:
        client.call("ada", locks.RenewRequest(), locks.Claim)
    with pytest.raises(RejectedError, match="not yours") as query:
        client.query(locks.HoldsRequest(), locks.Claim, wait_seconds=math.inf)
    assert (command.value.detail, query.value.detail) == ("NO_CLAIM", "NOT_YOURS")


def test_an_unknown_outcome_stays_unknown_until_a_repeat_settles_it(
    locks: Any, start_node: StartNode, connect: Connect
) -> None:
    node = start_node(Lost(), DENIED, DENIED, trading.Reply(duplicate=True), DENIED)
    client = connect(node)
    with pytest.raises(UnknownCallOutcomeError) as unknown:
        client.call("ada", locks.RenewRequest(), locks.Claim)
    request_id = unknown.value.request_id
    assert f"again with request_id='{request_id}'" in unknown.value.message
    with pytest.raises(UnknownCallOutcomeError):
        client.call("ada", locks.RenewRequest(), locks.Claim, request_id=request_id)
    assert client.call("ada", locks.RenewRequest(), locks.Claim, request_id=request_id).duplicate
    with pytest.raises(RejectedError):
        client.call("ada", locks.RenewRequest(), locks.Claim, request_id=request_id)
    assert {each.request_id for each in node.requests} == {request_id}


def test_a_command_that_was_never_sent_may_be_retried(locks: Any, start_node: StartNode, connect: Connect) -> None:
    client = connect(start_node())
    client.close()
    with pytest.raises(RetryError):
        client.call("ada", locks.RenewRequest(), locks.Claim)


def end_retry_windows(clock: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Moves one clock, for the windows only: gRPC's own waits must keep the real time."""
    clocks = {"monotonic": time.monotonic, "time": time.time}
    clocks[clock] = lambda: float(getattr(time, clock)()) + _limits.CALL_RETRY_SECONDS_MAX
    monkeypatch.setattr("rialto._unknown_requests.time", SimpleNamespace(**clocks))


@pytest.mark.parametrize("clock", ["monotonic", "time"])
def test_a_request_id_is_not_sent_once_it_may_expire(
    clock: str, locks: Any, start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = start_node(Lost(), DENIED)
    client = connect(node)
    with pytest.raises(UnknownCallOutcomeError):
        client.call("ada", locks.RenewRequest(), locks.Claim, request_id="r-1")
    end_retry_windows(clock, monkeypatch)
    with pytest.raises(UnknownCallOutcomeError, match="'r-1' may expire, so query the state"):
        client.call("ada", locks.RenewRequest(), locks.Claim, request_id="r-1")
    assert len(node.requests) == 2


def test_a_cluster_of_format_11_is_asked_for_longer(
    locks: Any, start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_limits, "MEMBERS_ASKED_SECONDS", 0.01)
    node = start_node(Lost(), DENIED, trading.Reply(duplicate=True))
    node.request_id_retention_millis = 30 * 86_400_000
    client = connect(node)
    node.wait_until_heard()
    with pytest.raises(UnknownCallOutcomeError):
        client.call("ada", locks.RenewRequest(), locks.Claim, request_id="r-1")
    end_retry_windows("time", monkeypatch)
    assert client.call("ada", locks.RenewRequest(), locks.Claim, request_id="r-1").duplicate


def test_an_upgrade_that_is_reported_too_late_opens_no_window() -> None:
    retention = RequestRetention()
    window = RetryWindow(retention)
    retention.report = Report(30 * 86_400, time.monotonic(), time.time() + _limits.CALL_RETRY_SECONDS_MAX + 1)
    assert window.seconds_left() <= _limits.CALL_RETRY_SECONDS_MAX


def test_a_longer_retention_counts_from_its_report() -> None:
    retention = RequestRetention()
    retention.report = Report(3600, 0, 0)
    retention.heard([NodeStatus(request_id_retention_millis=600_000)])
    assert retention.report == Report(600, 0, 0)
    before = time.time()
    retention.heard([NodeStatus(request_id_retention_millis=3_600_000)])
    assert retention.report.since_wall >= before


def test_a_drawn_id_follows_the_clusters_clock_until_it_may_have_been_applied(
    locks: Any, start_node: StartNode, connect: Connect
) -> None:
    early, late = (trading.Reply(code="UNAVAILABLE", cluster_time_millis=each * 10**12) for each in (1, 3))
    node = start_node(early, Lost(), late, DENIED)
    with pytest.raises(UnknownCallOutcomeError) as unknown:
        connect(node).call("ada", locks.RenewRequest(), locks.Claim)
    assert re.fullmatch(r"rialto-t1000000\d{6}-[0-9a-f]{32}", unknown.value.request_id)
    assert [each.request_id for each in node.requests[1:]] == [unknown.value.request_id] * 3


def test_an_id_that_is_too_old_is_unknown_at_once(locks: Any, start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(code="UNKNOWN_OUTCOME", reason="REQUEST_ID_TOO_OLD"), trading.Reply())
    with pytest.raises(UnknownCallOutcomeError, match="query the state"):
        connect(node).call("ada", locks.RenewRequest(), locks.Claim, request_id=f"rialto-t{1:013}-{1:032}")
    assert len(node.requests) == 1


def test_a_host_that_was_suspended_does_not_retry(
    locks: Any, start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = start_node(Lost(), trading.Reply())
    node.whenever_asked = lambda: end_retry_windows("time", monkeypatch)
    with pytest.raises(UnknownCallOutcomeError, match="may expire"):
        connect(node).call("ada", locks.RenewRequest(), locks.Claim)
    assert len(node.requests) == 1


def test_only_the_latest_unknown_requests_are_remembered(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "UNKNOWN_REQUESTS_MAX", 2)
    unknown, command, window = UnknownRequests(), trading.Command(user="ada"), RetryWindow()
    for request_id in "abc":
        unknown.remember(request_id, command, window)
    assert [unknown.window_of(each, command) for each in "abc"] == [None, window, window]
    assert unknown.window_of("c", trading.Command(user="bob")) is None


def test_an_interruption_has_the_request_id(locks: Any, start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply())
    interrupted = threading.Event()

    def interrupt() -> None:
        signal.raise_signal(signal.SIGINT)
        interrupted.wait(20)

    node.whenever_asked = interrupt
    handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt) as interruption:
            connect(node).call("ada", locks.RenewRequest(), locks.Claim, request_id="r-1")
    finally:
        interrupted.set()
        signal.signal(signal.SIGINT, handler)
    assert vars(interruption.value)["rialto_request_id"] == "r-1"


def test_what_the_schema_rules_out_is_not_sent(locks: Any, start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    client = connect(node)
    with pytest.raises(TypeError, match=r"locks.Locks.Acquire is a command: use call\(\)"):
        client.query(locks.AcquireRequest(), locks.Claim)
    for request, reply_type, why in [
        (locks.HoldsRequest(), locks.Claim, r"locks.Locks.Holds is a query: use query\(\)"),
        (locks.AcquireRequest(), locks.Place, "locks.Locks.Acquire returns locks.Claim, not locks.Place"),
        (locks.AcquireRequest, locks.Claim, "the request must be .*, not the class AcquireRequest"),
        ({"lock": "door"}, locks.Claim, "the request must be .*, not an instance of dict"),
        (locks.AcquireRequest(), locks.Claim(), "the reply type must be .*, not an instance of Claim"),
        (locks.AcquireRequest(), str, "the reply type must be .*, not the class str"),
    ]:
        with pytest.raises(TypeError, match=why):
            client.call("ada", request, reply_type)
    with pytest.raises(ValueError, match="must not be empty"):
        client.call("ada", locks.AcquireRequest(), locks.Claim, request_id="")
    for seconds in (-1, math.nan):
        with pytest.raises(ValueError, match="0 or more seconds"):
            client.query(locks.HoldsRequest(), locks.Claim, wait_seconds=seconds)
    assert not node.requests and not node.queries


def test_the_largest_request_of_level_2_is_sent(start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(log_index=3, body=b"\xff"))
    client = connect(node)
    with pytest.raises(TypeError, match="applied at log index 3, but its reply is no google.protobuf.StringValue"):
        client.call("u" * 64, BytesValue(value=bytes(65_532)), StringValue, request_id="r" * 64)
    assert len(node.requests[0].command.call.body) == 65_536
    with pytest.raises(RejectedError, match="it was not sent"):
        client.call("ada", BytesValue(value=bytes(_limits.REQUEST_BYTES_MAX)), StringValue)


def test_a_session_query_reads_the_clients_writes_until_a_restore(
    locks: Any, start_node: StartNode, connect: Connect
) -> None:
    node = start_node(trading.Reply(log_index=41))
    node.answers.extend(trading.QueryReply(log_index=index, cluster_life=7) for index in (42, 1, 43))
    node.answers.extend([trading.QueryReply(code="UNAVAILABLE", cluster_life=8), trading.QueryReply(log_index=2)])
    client = connect(node)
    client.call("ada", locks.RenewRequest(), locks.Claim)
    client.query(locks.HoldsRequest(), locks.Claim, Consistency.SESSION)
    client.query(locks.HoldsRequest(), locks.Claim, Consistency.STALE)
    client.query(locks.HoldsRequest(), locks.Claim)
    assert client.query(locks.HoldsRequest(), locks.Claim, Consistency.SESSION).log_index == 2
    asked = [(trading.Consistency.Name(each.consistency), each.min_log_index) for each in node.queries]
    assert asked == [("SESSION", 41), ("STALE", 0), ("STRICT", 0), ("SESSION", 43), ("STRICT", 0)]
    assert not any(each.wait_millis for each in node.queries)


@pytest.mark.parametrize(("changes_after", "waits"), [(9, [3000, 3000, 1000]), (2, [3000, 3000])])
def test_a_wait_outlasts_the_deadline_and_ends_at_the_change_or_its_time(
    changes_after: int, waits: list[int], locks: Any, start_node: StartNode, connect: Connect, monkeypatch: Any
) -> None:
    node = start_node()
    node.answers.extend(trading.QueryReply(timed_out=poll < changes_after) for poll in range(1, 10))
    monkeypatch.setattr(_limits, "ATTEMPT_SECONDS", 60.0)
    monkeypatch.setattr(time, "monotonic", lambda: 1000 + sum(each.wait_millis for each in node.queries) / 1000)
    reply = connect(node, deadline_seconds=5).query(locks.HoldsRequest(), locks.Claim, wait_seconds=7)
    assert [each.wait_millis for each in node.queries] == waits
    assert reply.timed_out == (changes_after > len(waits))


def churn(stop: threading.Event, client: Client, locks: Any, owner: str, ledger: Ledger) -> list[int]:
    """A release that is applied twice is rejected, and so is one whose claim was lost."""
    tokens = []
    for number in count():
        if stop.is_set():
            break
        names = {"lock": f"{owner}-{number}", "owner": owner}
        claim = client.call(owner, locks.AcquireRequest(**names, lease_millis=600_000), locks.Claim).body
        assert client.query(locks.HoldsRequest(**names), locks.Claim, Consistency.SESSION).body == claim
        client.call(owner, locks.ReleaseRequest(**names), locks.Released)
        tokens.append(claim.token)
        ledger.acknowledge(owner, 1)
    return tokens


@pytest.mark.cluster
def test_commands_apply_once_and_a_wait_goes_on_when_the_leader_is_killed(locks: Any, tmp_path: Path) -> None:
    with started(tmp_path, "--secure", "--machine=examples/locks/target/locks.jar") as cluster:
        password = (tmp_path / "root-password").read_text(encoding="utf-8").strip()
        ledger, stop = Ledger(), threading.Event()
        with (
            ThreadPoolExecutor(max_workers=5) as threads,
            Client(cluster.endpoints, tls=tmp_path / "tls", user="root", password=password) as client,
        ):
            gate = [locks.AcquireRequest(lock="gate", owner=owner, lease_millis=600_000) for owner in ("ada", "bob")]
            first = client.call("ada", gate[0], locks.Claim, request_id="first")
            assert not client.call("bob", gate[1], locks.Claim).body.held
            holds = locks.HoldsRequest(lock="gate", owner="bob")
            assert client.query(holds, locks.Claim, wait_seconds=0.05).timed_out
            waiting = threads.submit(client.query, holds, locks.Claim, wait_seconds=math.inf)
            working = [threads.submit(churn, stop, client, locks, f"user{number}", ledger) for number in range(4)]
            try:
                ledger.wait_for_more(20)
                cluster.run("kill", "leader")
                ledger.wait_for_more(20)
            finally:
                stop.set()
            tokens = sorted(token for each in working for token in each.result())
            assert tokens == list(range(first.body.token + 2, first.body.token + 2 + len(tokens)))

            assert not waiting.done()
            client.call("ada", locks.ReleaseRequest(lock="gate", owner="ada"), locks.Released)
            assert waiting.result(60).body.held
            again = client.call("ada", gate[0], locks.Claim, request_id="first")
            assert (again.body, again.log_index, again.duplicate) == (first.body, first.log_index, True)
            with pytest.raises(RejectedError) as reused:
                client.call("ada", gate[1], locks.Claim, request_id="first")
            assert reused.value.code == ResultCode.SEQUENCE_REUSED
            with pytest.raises(RejectedError, match="locks has no command locks.Place"):
                client.call("ada", locks.Place(), locks.Claim)

            page = (CHECKOUT / "docs/coding/python.md").read_text(encoding="utf-8").partition("## Custom state")[2]
            example = re.search(r"^```python\n(.*?)^```$", page, re.DOTALL | re.MULTILINE)
            assert example, "the section has an example"
            exec(example[1], {"client": client})
            assert not client.query(locks.QueueRequest(lock="door"), locks.Places).body.places
