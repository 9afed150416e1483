"""Traders for Rialto's HTTP API. Half of their requests are commands, and half are reads that check the balance.

    locust -f locustfile.py --host http://127.0.0.1:7480 --headless --users 200 --spawn-rate 20 --rate 100

Each trader needs an account that nobody else uses. With authentication, --logins names a file with a user and a password on
each line. A request is sent again, with the same idempotency key, until it is done or rejected; after 10 s it has failed.
"""
import argparse
import itertools
import json
import random
import time
import uuid
from decimal import Decimal
from pathlib import Path
from typing import Any, Optional
from urllib.parse import quote

import gevent
from locust import FastHttpUser, events, task
from locust.env import Environment
from locust.exception import StopUser

DEADLINE_SECONDS = 10.0
LOGIN_DEADLINE_SECONDS = 120.0
SYMBOLS = ("ABC", "DEF", "GHI", "JKL")
Json = dict[str, Any]


class Run:
    """What all traders of this process share."""

    def __init__(self) -> None:
        self.numbers = itertools.count()
        self.name = uuid.uuid4().hex[:8]
        self.rate = 0.0
        self.cash: dict[str, Decimal] = {}
        self.second = self.new_second()

    @staticmethod
    def new_second() -> Json:
        return {"millis": [], "writes": 0, "failed": 0, "retries": 0, "wrong": 0}


run = Run()


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--rate", type=float, default=0, help="requests per second of this process; 0 for no pauses")
    parser.add_argument("--logins", default="", help="a file with USER PASSWORD lines, one for each trader")
    parser.add_argument("--exchange", default="", help="for rialto bench scale: the folder with its rate and results")


def start(environment: Environment, **_: Any) -> None:
    run.rate = environment.parsed_options.rate
    gevent.spawn(tick, environment.parsed_options.exchange)


def tick(exchange: str) -> None:
    while True:
        gevent.sleep(1)
        report(exchange)


def report(exchange: str) -> None:
    second, run.second = run.second, Run.new_second()
    if exchange:
        with open(Path(exchange, "seconds.jsonl"), "a") as seconds:
            print(json.dumps({**second, "at": int(time.time() * 1000), "offered": run.rate, "traders": len(run.cash)}), file=seconds)
        run.rate = float(Path(exchange, "rate").read_text())


def stop(environment: Environment, **_: Any) -> None:
    exchange = environment.parsed_options.exchange
    if exchange:
        report(exchange)
        Path(exchange, "cash.json").write_text(json.dumps({user: int(cash * 100) for user, cash in run.cash.items()}))


events.init_command_line_parser.add_listener(add_options)
events.test_start.add_listener(start)
# Not `quitting`, which fires while requests are still in flight.
events.test_stop.add_listener(stop)


class Trader(FastHttpUser):  # type: ignore[misc]
    network_timeout = DEADLINE_SECONDS
    connection_timeout = DEADLINE_SECONDS

    def on_start(self) -> None:
        number = next(run.numbers)
        logins = self.environment.parsed_options.logins
        self.account = f"locust-{run.name}-{number}"
        self.authorization: dict[str, str] = {}
        self.began = time.monotonic()
        self.spread = random.random()
        self.steps = itertools.cycle((self.deposit, self.read, self.buy, self.read, self.commit, self.read))
        if logins:
            self.account, password = Path(logins).read_text().splitlines()[number].split(maxsplit=1)
            login = self.settle("login", "/login", {"user": self.account, "password": password}, LOGIN_DEADLINE_SECONDS)
            if login is None or login["kind"] != "done":
                raise StopUser(f"{self.account} cannot log in: {login}")
            self.authorization = {"Authorization": "Bearer " + login["token"]}
        opening = self.request("summary", "/summary?user=" + quote(self.account), None)
        run.cash[self.account] = Decimal(opening["summary"]["cash"] if "summary" in opening else 0)

    @task  # type: ignore[misc]
    def trade(self) -> None:
        if self.wait_time() == 0:
            self.began = time.monotonic()
            self.spread = random.uniform(0.5, 1.5)
            next(self.steps)()

    def wait_time(self) -> float:
        """The traders together offer the rate; one whose answer is late sends its next request at once."""
        if not run.rate:
            return 0
        due = self.began + self.spread * len(run.cash) / run.rate
        # A second at most, for the rate may change.
        return max(0, min(1, due - time.monotonic()))

    def deposit(self) -> None:
        if self.command("ADD", amount="1000")["kind"] == "done":
            run.cash[self.account] += 1000

    def buy(self) -> None:
        self.command("BUY", symbol=random.choice(SYMBOLS), amount="500")

    def commit(self) -> None:
        reply = self.command("COMMIT_BUY")
        if reply["kind"] == "done":
            run.cash[self.account] -= Decimal(reply["amount"])

    def read(self) -> None:
        reply = self.request("summary", "/summary?user=" + quote(self.account), None)
        cash = Decimal(reply["summary"]["cash"] if "summary" in reply else 0)
        if cash != run.cash[self.account]:
            run.second["wrong"] += 1
            self.record("balance", 0, AssertionError(f"{self.account} has {cash}, not {run.cash[self.account]}"))
            run.cash[self.account] = cash

    def command(self, name: str, **fields: str) -> Json:
        run.second["writes"] += 1
        return self.request(name, "/commands", {"command": name, "user": self.account, **fields})

    def request(self, name: str, path: str, body: Optional[Json]) -> Json:
        """The final answer. One that comes late counts as failed, but the trader still needs it to know its balance."""
        began = time.monotonic()
        reply = self.settle(name, path, body, 9 * 60)
        seconds = time.monotonic() - began
        is_served = reply is not None and seconds <= DEADLINE_SECONDS and reply["code"] // 1000 != 1 and reply["code"] != 4002
        if is_served:
            run.second["millis"].append(round(seconds * 1000, 1))
        else:
            run.second["failed"] += 1
        self.record(name, seconds, None if is_served else RuntimeError(f"{reply and reply['name']} after {seconds:.0f} s"))
        if reply is None:
            raise StopUser()
        return reply

    def settle(self, name: str, path: str, body: Optional[Json], patience_seconds: float) -> Optional[Json]:
        key = uuid.uuid4().hex
        end = time.monotonic() + patience_seconds
        while time.monotonic() < end:
            headers = {**self.authorization, "Idempotency-Key": key, "Rialto-Sent-Millis": str(int(time.time() * 1000))}
            # Without a `with` block Locust does not count the attempt; `record` counts the request.
            response = self.client.request(
                "GET" if body is None else "POST", "/api/v1" + path, json=body, headers=headers, catch_response=True)
            try:
                reply: Json = json.loads(response.text or "")
                if reply["kind"] in ("done", "rejected"):
                    return reply
            except ValueError:
                pass  # A load balancer's own answer, or none: the outcome is unknown.
            run.second["retries"] += name != "login"
            gevent.sleep(random.uniform(0.1, 0.5))
        return None

    def record(self, name: str, seconds: float, failure: Optional[Exception]) -> None:
        self.environment.events.request.fire(
            request_type="API", name=name, response_time=seconds * 1000, response_length=0, exception=failure, context={})
