"""The bounds of the client, and how long it waits for what. Those of the first group are the contract's."""

SEQUENCE_WINDOW = 65_535
"""How far a sequence may be above the lowest unanswered one."""
MESSAGE_BYTES_MAX = 16 * 1024 * 1024
"""A reply; the service sends far less."""
REQUEST_BYTES_MAX = 74 * 1024
"""A larger request is rejected unsent; no valid one reaches this."""
FINGERPRINT_ITEMS_MAX = 1_024
"""Fields and enum values that a schema fingerprint lists one by one."""
EVENT_PAGE_MAX = 1000
"""Events in one reply."""
EVENT_WAIT_SECONDS_MAX = 3.0
"""How long a node holds a request for events, or a query that awaits a change."""
CALL_RETRY_SECONDS_MAX = 480.0
"""How long a command without a session is resent, unless it has a request id and the cluster reports format 11."""
REQUEST_DATE_SKEW_SECONDS_MAX = 20.0
"""An id of the client's own is drawn again if it is unused, and its date is off by more."""
UNKNOWN_REQUESTS_MAX = 10_000
"""Requests of unknown outcome whose retry window a client remembers."""

CALLS_IN_FLIGHT_MAX = 250
"""On one connection. A node takes 256, which leaves room for probes; gRPC would queue more with their time running."""
POLLS_IN_FLIGHT_MAX = 3_000
"""Long polls, which have connections of their own."""
SILENCE_SECONDS = 2.0
"""Without any reply while calls are in flight, before the node is asked whether it lives."""
PROBE_SECONDS = 1.0
"""For the answer to that question."""
CONNECT_SECONDS = 1.0
"""For a node to take a connection, before the next node is tried."""
ATTEMPT_SECONDS = 5.0
"""For the reply of one attempt, before another node is asked, unless the node's status says that it is worked on."""
ATTEMPT_SECONDS_MAX = 30.0
"""Even then: a call may be lost on its way. The leader sends back what still waits for a price shortly before."""
SLOW_ATTEMPT_SECONDS = 4.0
"""Without an attempt's reply, before the node is asked for its status, and again after each SILENCE_SECONDS."""
RESERVE_SECONDS_MAX = 5.0
"""Before its deadline, a refused call is not sent again, so that it does not end as unknown. At most a quarter."""
LET_THROUGH_SECONDS = 0.5
"""Under a rate limit, a call that has not been refused for so long no longer holds up those behind it."""
LIMIT_PAUSE_SECONDS_MAX = 10.0
"""Under a rate limit, one call tries at least this often, since the limit may have been raised."""
SHUNNED_SECONDS = 0.5
"""How long a node is not believed to lead after it could not be reached."""
FAILURE_SECONDS = 3.0
"""How long a node that could not be reached is tried after the others."""
QUICK_MOVES_MAX = 2
"""Moves to another node that may follow each other without a pause."""
LEADERLESS_SECONDS = 0.05
"""The pause between further moves: a leader that died has a successor soon."""
PAUSE_SECONDS_MIN = 0.04
"""The first pause between attempts; each next one is twice as long."""
PAUSE_SECONDS_MAX = 0.5
"""The longest pause between attempts, unless a node asks for a longer one."""
REFUSED_PAUSE_SECONDS_MAX = 4.0
"""The pause that a node asks for is doubled with each further refusal, up to this."""
TIMER_SLACK_SECONDS = 0.1
"""How much later than planned a pause may end."""
PAUSE_DOUBLINGS_MAX = 10
"""Failures beyond these make no pause longer."""

MEMBERS_ASKED_SECONDS = 5.0
"""The pause between two rounds of asking the nodes who the members are."""
STATUS_SECONDS = 2.0
"""For one node to say who they are."""
MEMBERS_MAX = 64
"""Members that are remembered beside the given endpoints."""

LOG_IN_SECONDS_MAX = 6 * 3600.0
"""A log-in that the client has made is renewed after so long, half of its life."""
LOG_IN_SECONDS_MIN = 1.0
"""One that is not believed so soon after it was made will not be when it is made anew."""
SIGNAL_SECONDS = 0.2
"""How often the main thread looks for a signal that another thread has received, while it waits for a node."""
END_SESSION_SECONDS = 1.0
"""How long a client that closes tries to end its session."""
OVERDUE_SECONDS_MAX = 1.0
"""How long after the deadline a client that closes waits for a command whose thread stands still."""
CLOSE_POLL_SECONDS = 0.01
"""How often a client that closes looks whether its commands have ended."""
DEADLINE_SECONDS_MAX = 100 * 365 * 86_400.0
"""What "for ever" comes to: clocks and locks take it."""
RANKING_PAGE_MAX = 1_000
"""Accounts in one reply (calls.proto)."""
RANKING_ATTEMPTS_MAX = 5
"""How often a ranking is begun, if nodes lose it before its last page."""
