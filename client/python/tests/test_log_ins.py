"""Log-ins that the client makes by itself."""

from __future__ import annotations

import pytest
from conftest import Connect, StartNode
from scripted_node import Gone, LoggedOut

from rialto import RejectedError, ResultCode, UnknownOutcomeError, _limits
from rialto._contract import access_pb2
from rialto._contract import trading_pb2 as trading


def test_the_client_logs_in_once_and_shows_its_token(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.log_ins.append(access_pb2.LogInReply(token="rialto_1"))
    client = connect(node, user="alice", password="long enough")
    client.add("alice", 1)
    client.add("alice", 1)
    assert node.tokens == ["Bearer rialto_1"] * 2


@pytest.mark.parametrize("refusal", [trading.Reply(code="NOT_LOGGED_IN"), LoggedOut()])
def test_a_log_in_that_counts_no_more_is_made_anew(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch, refusal: trading.Reply | LoggedOut
) -> None:
    monkeypatch.setattr(_limits, "LOG_IN_SECONDS_MIN", 0.0)
    node = start_node(refusal)
    node.log_ins.extend(access_pb2.LogInReply(token=each) for each in ("rialto_1", "rialto_2"))
    connect(node, user="alice", password="long enough").add("alice", 1)
    assert node.tokens == ["Bearer rialto_1", "Bearer rialto_2"]
    assert [each.sequence for each in node.commands] == [1, 1]


def test_a_wrong_password_is_told_and_not_tried_again(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.log_ins.append(access_pb2.LogInReply(code="WRONG_PASSWORD", message="no such user and password"))
    with pytest.raises(RejectedError) as failure:
        connect(node, user="alice", password="wrong").add("alice", 1)
    assert failure.value.code == ResultCode.WRONG_PASSWORD
    assert not node.commands


def test_who_may_no_longer_ask_is_not_told_that_nothing_happened(start_node: StartNode, connect: Connect) -> None:
    node = start_node(Gone(), trading.Reply(code="NOT_LOGGED_IN"))
    with pytest.raises(UnknownOutcomeError):
        connect(node, token="rialto_1").add("alice", 1)


def test_a_token_is_shown_as_it_is_and_stays_out_of_what_is_printed(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.log_ins.append(access_pb2.LogInReply(token="rialto_1", end_millis=5))
    log_in = connect(node).access.log_in("alice", "long enough")
    assert "rialto_1" not in repr(log_in)
    connect(node, token=log_in.token).add("alice", 1)
    assert node.tokens == ["Bearer rialto_1"]


@pytest.mark.parametrize("saved", ["rialto_1\n", "\ufeffrialto_1\r\n", " \ufeff\trialto_1\u00a0"])
def test_secrets_from_files_are_stripped_and_passwords_stay_exact(
    start_node: StartNode, connect: Connect, saved: str
) -> None:
    node = start_node()
    client = connect(node, token=saved)
    client.add("alice", 1)
    assert node.tokens == ["Bearer rialto_1"]
    client.access.set_password("alice", saved, old_password=saved, code=saved)
    (sent,) = node.new_passwords
    assert (sent.code, sent.old_password, sent.new_password) == ("rialto_1", saved, saved)


@pytest.mark.parametrize("token", ["s3cr\net", "s3cr\0", "s3cr\x7f", "s3cr\u00e9t", "s3cr" * 1025, b"s3cr"], ids=len)
def test_a_token_that_no_header_can_hold_is_refused_unquoted(
    start_node: StartNode, connect: Connect, token: str | bytes
) -> None:
    with pytest.raises((ValueError, TypeError), match="a token") as refusal:
        connect(start_node(), token=token)
    assert "s3cr" not in str(refusal.value)
