"""Administrative changes carry a request id and a timestamp."""

from __future__ import annotations

import pytest
from conftest import Connect, StartNode

from rialto import UnknownCallOutcomeError
from rialto._contract import access_pb2

_CLUSTER_MILLIS = 1_000_000


def test_a_retry_keeps_its_id_and_takes_the_clusters_time(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.log_ins.append(access_pb2.LogInReply(code="UNAVAILABLE", cluster_time_millis=_CLUSTER_MILLIS))
    node.log_ins.append(access_pb2.LogInReply(token="rialto_1"))
    connect(node).access.log_in("alice", "long enough")
    first, second = node.log_in_headers
    assert first["rialto-request-id"] == second["rialto-request-id"]
    assert _CLUSTER_MILLIS <= int(second["rialto-sent-millis"]) < 2 * _CLUSTER_MILLIS


def test_a_lost_token_is_replaced_under_a_new_id(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.log_ins.extend((access_pb2.LogInReply(code="SECRET_LOST"), access_pb2.LogInReply(token="rialto_2")))
    connect(node, user="alice", password="long enough").add("alice", 1)
    assert len({each["rialto-request-id"] for each in node.log_in_headers}) == 2
    assert node.tokens == ["Bearer rialto_2"]


def test_a_change_whose_secret_cannot_be_replaced_is_not_said_to_have_done_nothing(
    start_node: StartNode, connect: Connect
) -> None:
    node = start_node()
    node.log_ins.extend(access_pb2.LogInReply(code=code) for code in ("SECRET_LOST", *["UNAVAILABLE"] * 100))
    with pytest.raises(UnknownCallOutcomeError):
        connect(node, deadline_seconds=1).access.log_in("alice", "long enough")


def test_an_unknown_outcome_names_the_id_for_its_repeat(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    access = connect(node).access
    with pytest.raises(UnknownCallOutcomeError) as unknown:
        access.revoke_key("bot")
    access.revoke_key("bot", request_id=unknown.value.request_id)
    assert node.revocation_ids == [unknown.value.request_id] * 2


@pytest.mark.parametrize("request_id", ["", " blank", "f\u00fcnf", "x" * 65, "line\n"])
def test_an_id_that_no_header_keeps_is_not_sent(start_node: StartNode, connect: Connect, request_id: str) -> None:
    node = start_node()
    with pytest.raises(ValueError, match="request id"):
        connect(node).access.revoke_key("bot", request_id=request_id)
    assert not node.revocation_ids
