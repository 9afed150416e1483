"""Runs .ci/plan in a repository of its own."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

CI = Path(__file__).resolve().parent
SUITES = {"console", "packages", "repair", "cluster", "clients", "durability"}


@pytest.fixture(autouse=True)
def repository(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    subprocess.check_call(["git", "init", "--quiet"])
    commit("Begin")


def commit(message):
    author = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    subprocess.check_call(["git", *author, "commit", "--quiet", "--allow-empty", "--message", message])


def plan(*arguments):
    ended = subprocess.run([sys.executable, CI / "plan", *arguments], text=True, capture_output=True, check=True)
    return dict(word.split("=", 1) for word in shlex.split(ended.stdout))


def passing_run():
    planned = plan()
    plan("--passed", planned["turn"])
    return planned


def test_any_six_passing_runs_cover_every_suite_and_each_round_takes_another_slice():
    runs = [passing_run() for _ in range(12)]
    for first in range(7):
        assert {run["parts"] for run in runs[first:first + 6]} == {f"gate {suite}" for suite in SUITES}
    assert len({run["slice"] for run in runs if "durability" in run["parts"]}) == 2


def test_a_suite_that_failed_comes_up_again_after_another_commit():
    failed = plan()
    commit("Change something else")
    assert plan() == failed


def test_trailers_choose_suites_and_use_up_no_turn():
    commit("Change the page\n\nWhy.\n\nSuite: repair, console\nSuite: clients")
    assert (plan()["parts"], plan()["turn"]) == ("gate console repair clients", "")


@pytest.mark.parametrize("arguments", [[], ["consol"]])
def test_a_mistyped_name_is_refused(arguments):
    commit("Change the page\n\nSuite: consol")
    with pytest.raises(subprocess.CalledProcessError) as refusal:
        plan(*arguments)
    assert refusal.value.returncode == 2
    assert "'consol' is none of" in refusal.value.stderr


def test_a_suite_line_that_is_no_trailer_is_reported():
    commit("Change the page\n\nSuite: console\n\nSigned-off-by: test <test@example.com>")
    ended = subprocess.run([sys.executable, CI / "plan"], text=True, capture_output=True, check=True)
    assert "Suite: is ignored" in ended.stderr


def test_the_arguments_of_a_run_cannot_move_the_rotation():
    before = plan("--")
    with pytest.raises(subprocess.CalledProcessError) as refusal:
        plan("--", "--passed", "3")
    assert (refusal.value.returncode, plan()) == (2, before)


def test_all_runs_every_part_and_whole_matrices():
    planned = plan("--all")
    assert set(planned["parts"].split()) == SUITES | {"gate", "extended", "trials"}
    assert planned["slice"] == "1/1"


def test_a_rotation_that_cannot_be_saved_still_chooses_a_suite(tmp_path):
    (tmp_path / "state").write_text("not a directory")
    assert passing_run()["parts"].split()[1] in SUITES


def test_the_suites_are_those_that_tests_are_tagged_with():
    tagged = subprocess.check_output(["git", "grep", "-h", '@Tag("suite-', "--", "*.java"], cwd=CI.parent, text=True)
    assert set(re.findall(r'"suite-([^"]*)"', tagged)) == SUITES
