"""Which readings become lines, and how targets are judged."""

import random

import pytest

from pveforensics.recorder.logbook import LineAllowance, Logbook, Reading, format_line
from pveforensics.recorder.pings import TargetHealth

NIC = ("nic", "eno1")


def play(readings_at, seconds):
    """Return the lines for the readings of each round, without those of the start."""
    lines = []
    logbook = Logbook(lines.append, "1.0")
    logbook.update(readings_at(0), 0)
    lines.clear()
    for now in range(2, seconds, 2):
        logbook.update(readings_at(now), now)
    return lines


def test_a_change_is_logged_once_with_its_age():
    lines = play(lambda now: {NIC: Reading("up") if now < 20 else Reading("no-carrier", since=14)}, 600)
    assert lines == ["recorder/1 nic eno1 is no-carrier (was=up age=6)"]


def test_a_quiet_day_has_only_the_hourly_state():
    guests = {("guest", f"vm:{vmid}"): Reading("running") for vmid in range(100, 200)}
    lines = []
    logbook = Logbook(lines.append, "1.0")
    for now in range(0, 86_400, 600):
        logbook.update(guests, now)
    assert sum("service recorder is" in line for line in lines) == 24
    assert sum(line.count("vm:") for line in lines) == 24 * 100
    assert len(lines) <= 24 * 4


def test_flapping_is_summarized_and_ends_with_the_true_state():
    lines = play(lambda now: {NIC: Reading("no-carrier" if now % 4 or now > 1000 else "up")}, 2000)
    assert [line.split()[4] for line in lines[-2:]] == ["flapping", "no-carrier"]
    assert len(lines) < 10
    assert "changes=494" in lines[-1]


def test_a_flood_of_new_subjects_is_limited_and_a_flood_of_edits_delays_no_state():
    lines = []
    logbook = Logbook(lines.append, "1.0")
    logbook.update({NIC: Reading("up")}, 0)
    for number in range(5000):
        logbook.log_edit("/etc/pve/storage.cfg", {"option": "nodes", "new": number}, 1)
    ports = {("port", f"tap{number}i0"): Reading("attached") for number in range(5000)}
    logbook.update({NIC: Reading("set-down"), **ports}, 2)
    logbook.log_status("stopping")
    assert "recorder/1 nic eno1 is set-down (was=up age=0)" in lines
    assert len(lines) < 1400
    assert f"omitted={5000 - sum(' is edited' in line for line in lines)}" in lines[-1]


def test_no_name_or_value_begins_a_line_of_its_own():
    forged = "x)\nrecorder/1 nic eno1 is no-carrier (was=up"
    line = format_line("nic", [forged], "up", {"blocked": forged})
    assert line.splitlines() == [line]
    assert line.split()[3:5] == ["is", "up"]


def judge(answers, seconds=600, senders=1):
    """Return the changing readings of the first sender, and the number of pings. `answers` takes the time and size."""
    healths, readings, sent = [TargetHealth() for _ in range(senders)], [], 0
    for now in range(0, seconds, 2):
        for health in filter(TargetHealth.begin_round, healths):
            health.add_ping(now, is_answered=answers(now, health.wants_large_ping))
            sent += 1
        if not readings or readings[-1].state != healths[0].reading.state:
            readings.append(healths[0].reading)
    return readings, sent


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        (lambda *_: False, [("unanswered", None)]),
        (lambda _, large: not large, [("answering", None)]),
        (lambda at, _: at not in (12, 14, 60), [("answering", None)]),
        (lambda at, _: not 12 <= at < 40, [("answering", None), ("silent", 12), ("answering", 40)]),
        (
            lambda at, large: not (large and 12 <= at < 40),
            [("answering", None), ("dropping-large", 12), ("answering", 40)],
        ),
    ],
    ids=["never answers", "never answers large pings", "blips", "outage", "small MTU"],
)
def test_a_target_is_dated_by_its_first_lost_and_first_answered_ping(answers, expected):
    assert [(reading.state, reading.since) for reading in judge(answers)[0]] == expected


@pytest.mark.parametrize("percent", [30, 60, 80])
def test_loss_is_measured_over_its_whole_period(percent):
    chance = random.Random(percent)
    (*_, last_loss, recovery), _ = judge(lambda at, _: not 12 <= at < 900 or chance.random() * 100 >= percent, 1200)
    assert (last_loss.state, recovery.state) == ("lossy", "answering")
    assert recovery.notes["loss"] == pytest.approx(percent, abs=7)
    assert recovery.since == pytest.approx(900, abs=30)


def test_three_nodes_stay_below_a_limit_of_one_ping_per_second_even_after_an_outage():
    limit = LineAllowance(burst=5, interval_s=1)
    readings, _ = judge(lambda at, _: not 60 <= at < 120 and limit.take(at), senders=3)
    assert [reading.state for reading in readings] == ["answering", "silent", "answering"]


def test_a_target_that_never_answers_is_pinged_rarely():
    _, sent = judge(lambda *_: False, 86_400)
    assert sent < 300
