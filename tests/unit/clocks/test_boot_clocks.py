"""The first minutes of a boot with a dead clock belong to that boot."""

import os

import pytest
from cases import first_sentence

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack()
LINES = (
    ("2026-05-11", "09:14:02", "pvestatd[811]: status update time (5.310 seconds)"),
    ("2026-05-11", "09:20:40", "systemd-logind[602]: The system will reboot now!"),
    ("2026-05-11", "09:20:44", "systemd[1]: Reached target reboot.target - System Reboot."),
    ("2019-12-31", "23:59:50", "kernel: Linux version 6.8.12-9-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"),
    ("2019-12-31", "23:59:58", "systemd[1]: systemd 252.30-1~deb12u2 running in system mode"),
    ("2020-01-01", "00:00:04", "chronyd[640]: System clock wrong by 200741000.0 seconds"),
    ("2026-05-11", "09:22:24", "chronyd[640]: System clock was stepped by 200741000.0 seconds"),
    ("2026-05-11", "09:22:40", "systemd[1]: Reached target multi-user.target - Multi-User System."),
)


def iso(day, time):
    return f"{day}T{time}+00:00"


def short(day, time):
    month = {"05": "May", "12": "Dec", "01": "Jan"}[day[5:7]]
    return f"{month} {int(day[8:]):2} {time}"


SILENT = tuple(line for line in LINES if "chronyd" not in line[2])
"""Nobody says that the clock was set, as where another time daemon runs, or its lines were left out."""


@pytest.mark.parametrize(("lines", "began"), [(LINES, "09:22:10"), (SILENT, "09:22:32")])
@pytest.mark.parametrize("stamp", [iso, short])
def test_a_boot_is_where_its_clock_was_set_right(tmp_path, stamp, lines, began):
    log = tmp_path / "syslog"
    log.write_text("".join(f"{stamp(day, time)} kestrel {text}\n" for day, time, text in lines))
    case = analyze([str(log)], PACK, Options(year=2026))
    moments = {event.kind: event.at.iso()[:19] for event in case.events if event.at is not None}
    assert moments["boot_started"] == f"2026-05-11T{began}"
    assert not [finding.rule for finding in case.findings if finding.class_ in ("unclean_boot", "evidence_gap")]


@pytest.mark.parametrize("stamp", [iso, short])
def test_the_time_between_two_boots_with_a_dead_clock_is_not_flagged_as_wrong(tmp_path, stamp):
    again = [
        ("2026-05-11", f"09:5{time[4:]}", text) if day == "2026-05-11" else (day, time, text)
        for day, time, text in SILENT
    ]
    log = tmp_path / "syslog"
    log.write_text("".join(f"{stamp(day, time)} kestrel {text}\n" for day, time, text in (*SILENT, *again)))
    case = analyze([str(log)], PACK, Options(year=2026))
    assert [boot.manner for boot in case.history.boots] == ["clean", "clean", "open"]


def test_a_clock_that_starts_wrong_does_not_cost_a_year(tmp_path):
    log = tmp_path / "syslog"
    log.write_text("".join(f"{short(day, time)} kestrel {text}\n" for day, time, text in SILENT))
    os.utime(log, (1_778_491_360, 1_778_491_360))  # 11 May 2026, 09:22:40
    assert {event.at.iso()[:4] for event in analyze([str(log)], PACK).events if event.at is not None} == {"2026"}


def test_a_boot_of_another_day_that_people_quote_keeps_its_time(tmp_path):
    log = tmp_path / "help.txt"
    said = ["It crashed today:", "", "The same in October:", "", "And back today:"]
    lines = [
        "Nov 22 08:59:00 kestrel pvestatd[811]: status update time (5.310 seconds)",
        "Oct  3 03:00:00 kestrel kernel: Linux version 6.8.12-9-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC",
        "Nov 22 09:10:00 kestrel systemd[1]: Reached target multi-user.target - Multi-User System.",
    ]
    log.write_text("\n".join([*said[:1], lines[0], *said[1:3], lines[1], *said[3:], lines[2], ""]))
    case = analyze([str(log)], PACK, Options(year=2026))
    assert [event.at.iso()[:10] for event in case.events if event.kind == "boot_started"] == ["2026-10-03"]


@pytest.mark.parametrize("window", [{"since": "2026-05-12"}, {"until": "May 11 08:00"}])
def test_an_empty_window_is_reported_with_the_time_span_of_the_logs(tmp_path, window):
    log = tmp_path / "syslog"
    log.write_text("".join(f"{iso(day, time)} kestrel {text}\n" for day, time, text in LINES if day == "2026-05-11"))
    said = " ".join(first_sentence(make_document(analyze([str(log)], PACK, Options(**window)))).split())
    assert "There is no log line in the period" in said
    assert "09:14 to 09:22" in said
