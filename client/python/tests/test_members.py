"""The client learns who the cluster's members are."""

from __future__ import annotations

import gc
import socket
import threading
import time
from typing import Any

import pytest
from conftest import Connect, StartNode
from real_cluster import Cluster
from scripted_node import ScriptedNode

from rialto import Client, RetryError, _limits
from rialto._contract.cluster_pb2 import Member, NodeStatus
from rialto._members import Members


@pytest.fixture(autouse=True)
def ask_often(monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> None:
    is_real = request.node.get_closest_marker("cluster") is not None
    monkeypatch.setattr(_limits, "MEMBERS_ASKED_SECONDS", 1.0 if is_real else 0.01)


def status(*members: str, **fields: Any) -> NodeStatus:
    usual: dict[str, Any] = {"cluster_id": "rialto", "cluster_life": 7, "ready": True}
    return NodeStatus(members=[Member(endpoint=each) for each in members], **(usual | fields))


def form_cluster(*nodes: ScriptedNode) -> None:
    for node in nodes:
        node.members = [each.endpoint for each in nodes]


def watch_thread() -> threading.Thread:
    (thread,) = [each for each in threading.enumerate() if each.name == "rialto-members"]
    return thread


def test_an_idle_client_outlives_one_generation_of_nodes_after_another(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    client = connect(node)
    for _ in range(3):
        successor = start_node()
        form_cluster(node, successor)
        successor.wait_until_heard()
        node.stop()
        node = successor
    client.add("alice", 1)
    assert len(node.commands) == 1


def test_a_given_endpoint_serves_where_those_of_members_lead_astray(start_node: StartNode, connect: Connect) -> None:
    published, unreachable, stranger = start_node(), start_node(), start_node()
    unreachable.stop()
    stranger.life = 8
    published.members = [unreachable.endpoint, stranger.endpoint]
    published.leader = stranger.endpoint
    client = connect(published)
    stranger.wait_until_heard()
    client.add("alice", 1)
    assert len(published.commands) == 1


def test_a_stranger_at_a_given_address_is_sent_nothing_even_if_the_cluster_is_down(
    start_node: StartNode, connect: Connect
) -> None:
    old, new = start_node(), start_node()
    form_cluster(old, new)
    client = connect(old, deadline_seconds=0.2)
    new.wait_until_heard()
    old.life = 8
    old.wait_until_heard()
    new.stop()
    old.wait_until_heard()
    with pytest.raises(RetryError):
        client.add("alice", 1)
    assert not old.commands


def test_the_members_are_asked_for_without_a_log_in(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    connect(node, token="rialto_1")
    node.wait_until_heard()
    assert set(node.status_tokens) == {""}


def test_close_leaves_no_thread_and_waits_for_no_silent_node(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "STATUS_SECONDS", 30.0)
    before = set(threading.enumerate())
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(20)
        with Client([f"127.0.0.1:{silent.getsockname()[1]}"]) as client, silent.accept()[0]:
            begun = time.monotonic()
            client.close()
            assert time.monotonic() - begun < 10
            assert set(threading.enumerate()) <= before


def test_a_client_that_is_dropped_stops_asking(start_node: StartNode) -> None:
    client = Client([start_node().endpoint])
    thread = watch_thread()
    del client
    gc.collect()
    thread.join(20)
    assert not thread.is_alive()


@pytest.fixture
def members() -> Members:
    """Was given a:1, and has reached b:1 too."""
    members = Members(["a:1"])
    members.heard(dict.fromkeys(["a:1", "b:1"], status("a:1", "b:1", applied_log_index=10)))
    return members


def test_a_silent_member_is_kept_until_it_is_removed(members: Members) -> None:
    members.heard({})
    members.heard({"a:1": status("a:1", applied_log_index=9)})
    assert members.reached == ["a:1", "b:1"], "a node that lags is not believed"
    members.heard({"a:1": status("a:1", applied_log_index=11)})
    assert members.known() == ["a:1"]


@pytest.mark.parametrize("other", [{"cluster_id": "other"}, {"cluster_life": 8}])
def test_nothing_is_learned_from_another_cluster(members: Members, other: dict[str, Any]) -> None:
    members.heard({"a:1": status("x:1", applied_log_index=99, **other), "b:1": status()})
    assert (members.known(), members.strangers) == (["a:1", "b:1"], {"a:1"})
    members.heard({"a:1": status()})
    assert not members.strangers


def test_a_stranger_that_is_named_first_is_not_taken_for_the_cluster() -> None:
    members = Members(["a:1", "b:1"])
    members.heard({"a:1": status("trial:1", cluster_life=8, ready=False), "b:1": status("a:1", "b:1")})
    assert members.known() == ["a:1", "b:1"]
    assert members.strangers == {"a:1"}


def test_a_node_that_starts_is_no_stranger(members: Members) -> None:
    members.heard({"a:1": status("x:1", cluster_life=0), "b:1": status()})
    assert (members.reached, members.strangers) == (["a:1", "b:1"], set())


def test_a_cluster_made_anew_is_followed_at_a_given_address_only(members: Members) -> None:
    anew = status("c:1", cluster_life=8)
    members.heard({"a:1": anew, "b:1": status(ready=False)})
    members.heard({"b:1": anew})
    assert "c:1" not in members.known()
    members.heard({"a:1": anew})
    assert members.known() == ["a:1", "c:1"]


def test_only_endpoints_are_learned_and_only_so_many(members: Members) -> None:
    many = [f"n{number}:1" for number in range(_limits.MEMBERS_MAX + 1)]
    members.heard({"a:1": status("", "no endpoint", *many, applied_log_index=11)})
    assert members.known() == ["a:1", *many[:-1]]


@pytest.mark.cluster
def test_an_idle_client_goes_on_when_the_only_node_it_was_told_of_is_replaced(cluster: Cluster) -> None:
    node = cluster.running_member()
    with Client([node.endpoint], deadline_seconds=30) as client:
        cluster.run("replace", node.node_id)
        assert client.add("outliver", 5).amount_cents == 5
