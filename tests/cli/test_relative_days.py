"""A day such as `yesterday` counts from the analysis if the logs have that time, and otherwise from their end."""

import json

import pytest
from support.command_line import run

import pveforensics

NEXT_MORNING = "2026-03-13T07:00:00Z"
MONTH_LATER = "2026-04-13T07:00:00Z"


def write_log(directory, first_day=2):
    """Write a log in CET that ends on Thursday, 12 March at 20:17."""
    hours = ((day, hour) for day in range(first_day, 13) for hour in range(24) if (day, hour) <= (12, 20))
    lines = (f"2026-03-{day:02}T{hour:02}:17:01+01:00 elm pveproxy[9]: worker 7 started\n" for day, hour in hours)
    (directory / "syslog").write_text("".join(lines))
    return directory / "syslog"


@pytest.mark.parametrize(
    ("text", "now", "expected"),
    [
        ("yesterday 19:50", NEXT_MORNING, "03-12T18:50"),
        ("yesterday", NEXT_MORNING, "03-11T23:00"),
        ("last Thursday 19:50", NEXT_MORNING, "03-12T18:50"),
        ("yesterday 19:50", "2026-03-12T23:30:00Z", "03-12T18:50"),  # It is already Friday in the cluster's zone.
        ("yesterday 19:50", "2026-03-12T20:00:00Z", "03-11T18:50"),
        ("yesterday 19:50", MONTH_LATER, "03-11T18:50"),
        ("today 19:50", NEXT_MORNING, "03-12T18:50"),
        ("Tuesday 19:50", MONTH_LATER, "03-10T18:50"),
        ("-2h", NEXT_MORNING, "03-12T17:17"),
    ],
)
def test_each_option_gets_the_same_day(tmp_path, text, now, expected):
    note = f"{text}: Called the customer"
    document = pveforensics.analyze(write_log(tmp_path), at=text, since=text, notes=[note], now=now).document
    times = [document.generator.options["at"], document.generator.options["since"], document.annotations[0].at]
    assert [time[5:16] for time in times] == [expected] * 3


@pytest.mark.parametrize(
    ("ended", "now", "expected"),
    [
        ("today 07:30", NEXT_MORNING, ["03-12T18:50", "03-13T06:30"]),
        ("yesterday 23:30", NEXT_MORNING, ["03-12T18:50", "03-12T22:30"]),
        ("today 07:30", MONTH_LATER, ["03-11T18:50", "03-12T06:30"]),
    ],
)
def test_the_end_of_a_ticket_counts_from_the_same_day_as_its_start(tmp_path, ended, now, expected):
    options = ("--outage", "elm", "--at", "yesterday 19:50", "--ended", ended, "--now", now)
    write_log(tmp_path)
    (ticket,) = json.loads(run("analyze", "syslog", *options, "--json", "-", cwd=tmp_path).stdout)["reported"]
    assert [ticket["start"][5:16], ticket["end"][5:16]] == expected


def test_a_range_can_end_after_short_logs(tmp_path):
    log = write_log(tmp_path, first_day=12)
    options = pveforensics.analyze(log, until="yesterday 23:00", now=NEXT_MORNING).document.generator.options
    assert options["until"].startswith("2026-03-12T22:00")


def test_the_terminal_states_the_date_of_a_range(tmp_path):
    write_log(tmp_path)
    done = run("analyze", "syslog", "--since", "yesterday 19:50", "--now", NEXT_MORNING, cwd=tmp_path)
    assert "from 12 Mar 2026 19:50:00" in done.stderr
