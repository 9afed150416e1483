"""Commands over lost answers, changes of leader, and ends of sessions."""

from __future__ import annotations

import threading

import pytest
from conftest import Connect, StartNode
from scripted_node import Gone, Lost

from rialto import CommandKind, Handle, RejectedError, ResultCode, RetryError, UnknownOutcomeError, _limits
from rialto._contract import trading_pb2 as trading
from rialto.replies import AmountReply


def test_a_command_whose_answer_is_lost_is_sent_again_and_done_once(start_node: StartNode, connect: Connect) -> None:
    node = start_node(Lost(), Lost())
    assert connect(node).add("alice", 500).amount_cents == 500
    assert [each.sequence for each in node.commands] == [1, 1, 1]
    assert len(node.applied) == 1


def test_the_client_goes_to_the_leader_that_a_refusal_names(start_node: StartNode, connect: Connect) -> None:
    leader = start_node()
    refusal = trading.Reply(code="NOT_LEADER", leader=trading.Leader(endpoint=leader.endpoint))
    follower = start_node(refusal)
    client = connect(follower)
    client.add("alice", 1)
    client.add("alice", 1)
    assert len(follower.commands) == 1
    assert [each.sequence for each in leader.commands] == [1, 2]


def test_the_client_goes_to_the_leader_that_a_forwarding_node_names_once_that_has_answered(
    start_node: StartNode, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_limits, "MEMBERS_ASKED_SECONDS", 0.01)
    leader = start_node()
    follower = start_node()
    follower.leader = leader.endpoint
    client = connect(follower)
    client.add("alice", 1)
    leader.wait_until_heard()
    client.add("alice", 1)
    follower.commands.clear()
    leader.commands.clear()
    client.add("alice", 1)
    assert (len(follower.commands), len(leader.commands)) == (0, 1)


def test_a_dead_leader_is_followed_by_another_node(start_node: StartNode, connect: Connect) -> None:
    first, second = start_node(), start_node()
    client = connect(first, second)
    client.add("alice", 1)
    first.stop()
    client.add("alice", 2)
    assert [each.sequence for each in second.commands] == [2]


def test_a_cluster_that_cannot_be_reached_has_surely_done_nothing(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    node.stop()
    with pytest.raises(RetryError, match="no connection"):
        connect(node, deadline_seconds=0.5).add("alice", 1)


def test_what_is_refused_until_the_deadline_has_surely_not_happened(start_node: StartNode, connect: Connect) -> None:
    node = start_node(*[trading.Reply(code="QUOTE_UNAVAILABLE", message="no price")] * 1000)
    with pytest.raises(RetryError, match="no price") as failure:
        connect(node, deadline_seconds=0.5).buy("alice", "ABC", 100)
    assert failure.value.code == ResultCode.QUOTE_UNAVAILABLE
    assert not node.applied


def test_a_rejection_says_which_rule_failed(start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(code="INSUFFICIENT_FUNDS", message="too little", needed=9, available=5))
    with pytest.raises(RejectedError, match="INSUFFICIENT_FUNDS: too little") as failure:
        connect(node).buy("alice", "ABC", 9)
    assert (failure.value.needed, failure.value.available) == (9, 5)


def test_an_unknown_outcome_is_resolved_to_the_reply_of_the_command(start_node: StartNode, connect: Connect) -> None:
    node = start_node(*[Lost()] * 1000)
    client = connect(node, deadline_seconds=0.5)
    with pytest.raises(UnknownOutcomeError) as failure:
        client.add("alice", 500)
    handle = failure.value.handle
    assert handle == Handle(101, 1, CommandKind.ADD)
    reply = client.resolve(handle)
    assert isinstance(reply, AmountReply)
    assert reply.amount_cents == 500
    node.applied.clear()
    assert client.resolve(handle) == reply, "the service may have forgotten it, the client has not"


def test_a_command_that_never_arrived_is_resolved_to_never(start_node: StartNode, connect: Connect) -> None:
    node = start_node(*[Gone()] * 1000)
    client = connect(node, deadline_seconds=0.5)
    with pytest.raises(UnknownOutcomeError) as failure:
        client.add("alice", 500)
    with pytest.raises(RejectedError) as cancelled:
        client.resolve(failure.value.handle)
    assert cancelled.value.code == ResultCode.CANCELLED


def test_only_the_callers_own_resolve_releases_a_stored_reply(start_node: StartNode, connect: Connect) -> None:
    node = start_node(*[Gone()] * 1000)
    client = connect(node, deadline_seconds=0.5)
    with pytest.raises(UnknownOutcomeError) as failure:
        client.add("alice", 1)
    node.steps.clear()
    node.commands.clear()
    client.add("bob", 1)
    client.add("alice", 1)
    client.add("alice", 1)
    assert {each.lowest_unanswered for each in node.commands} == {1}, "it can still be resolved"
    with pytest.raises(RejectedError):
        client.resolve(failure.value.handle)
    client.add("alice", 1)
    assert node.commands[-1].lowest_unanswered == node.commands[-1].sequence


@pytest.mark.parametrize(
    "refusal", [trading.Reply(code="NOT_LOGGED_IN", log_index=5), trading.Reply(code="PERMISSION_DENIED")]
)
def test_a_resolve_that_is_refused_for_its_token_settles_nothing(
    start_node: StartNode, connect: Connect, refusal: trading.Reply
) -> None:
    node = start_node(Gone(), refusal)
    client = connect(node, token="rialto_1")
    with pytest.raises(UnknownOutcomeError) as failure:
        client.add("alice", 1)
    node.resolves.extend([refusal, refusal, trading.Reply(log_index=9)])
    with pytest.raises(UnknownOutcomeError):
        client.resolve(failure.value.handle)
    with pytest.raises(RejectedError):
        client.add("alice", 2)
    client.add("alice", 3)
    assert not node.resolves
    assert client.resolve(failure.value.handle).log_index == 9


def test_a_command_whose_session_has_ended_does_not_wait_for_another_thread_to_open_the_next(
    start_node: StartNode, connect: Connect
) -> None:
    node = start_node(Gone(), trading.Reply(code="UNKNOWN_SESSION"))
    client = connect(node)
    opening = client._sessions._opening

    def hold() -> None:
        opening.acquire(blocking=False)

    node.whenever_asked = hold
    with pytest.raises(UnknownOutcomeError):
        client.add("alice", 1)


def test_a_session_that_has_ended_is_followed_by_a_new_one(start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(code="UNKNOWN_SESSION"))
    connect(node).add("alice", 1)
    assert [(each.session, each.sequence) for each in node.commands] == [(101, 1), (102, 1)]


def test_what_may_have_happened_in_a_session_that_ended_stays_unknown(start_node: StartNode, connect: Connect) -> None:
    node = start_node(Gone(), trading.Reply(code="UNKNOWN_SESSION"))
    with pytest.raises(UnknownOutcomeError) as failure:
        connect(node).add("alice", 1)
    assert failure.value.code == ResultCode.UNKNOWN_SESSION
    assert not node.applied


def test_a_command_does_not_go_on_in_another_life_of_the_cluster(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    client = connect(node)
    client.add("alice", 1)
    node.life = 8
    node.steps.append(trading.Reply(code="UNKNOWN_SESSION"))
    with pytest.raises(RetryError, match="incarnation 8 after 7"):
        client.add("alice", 1)
    client.add("alice", 1)
    assert node.commands[-1].session == 102


def test_commands_of_one_user_are_under_way_one_at_a_time_and_users_do_not_wait(
    start_node: StartNode, connect: Connect
) -> None:
    node = start_node()
    client = connect(node)
    both = threading.Barrier(2, timeout=20)
    # Passes only once two commands are at the node together.
    node.whenever_asked = both.wait  # type: ignore[assignment]
    users = ["alice", "bob"]
    threads = [threading.Thread(target=client.add, args=(users[i % 2], 1)) for i in range(6)]
    for each in threads:
        each.start()
    for each in threads:
        each.join()
    assert len(node.applied) == 6
    for at in range(0, 6, 2):
        assert {each.command.user for each in node.commands[at:][:2]} == {"alice", "bob"}


def test_closing_ends_the_session_unless_an_outcome_is_unknown(start_node: StartNode, connect: Connect) -> None:
    node = start_node()
    first = connect(node)
    first.add("alice", 1)
    first.close()
    assert node.ended == [101]
    second = connect(node, deadline_seconds=0.3)
    node.steps.extend([Gone()] * 1000)
    with pytest.raises(UnknownOutcomeError):
        second.add("alice", 1)
    second.close()
    assert node.ended == [101]


@pytest.mark.parametrize("amount", [200.0, True, "200"])
def test_an_amount_that_is_no_whole_number_of_cents_is_refused(
    start_node: StartNode, connect: Connect, amount: object
) -> None:
    node = start_node()
    with pytest.raises(TypeError, match="whole cents"):
        connect(node).add("alice", amount)  # type: ignore[arg-type]
    assert not node.commands


@pytest.mark.parametrize("why", [trading.Reply(detail="UNKNOWN_SYMBOL"), trading.Reply(reason="UNKNOWN_SYMBOL")])
def test_a_rejection_names_its_detail(start_node: StartNode, connect: Connect, why: trading.Reply) -> None:
    node = start_node(trading.Reply(code="NO_VALID_QUOTE", detail=why.detail, reason=why.reason, log_index=7))
    with pytest.raises(RejectedError) as rejected:
        connect(node).quote("alice", "ZZQX.B")
    assert rejected.value.detail == "UNKNOWN_SYMBOL"
    assert node.commands[0].command.symbol == "ZZQX.B"


def test_a_refused_ticker_does_not_block_the_next_command(start_node: StartNode, connect: Connect) -> None:
    node = start_node(trading.Reply(code="INVALID_ARGUMENT"), trading.Reply(log_index=8, source_time_millis=5))
    client = connect(node)
    with pytest.raises(RejectedError) as rejected:
        client.quote("alice", "AAPL")
    assert rejected.value.detail == ""
    assert client.quote("alice", "ABC").source_time_millis == 5
    assert node.commands[1].predecessor == 0
