"""A date such as 03/12/2026 is settled by its file or by the rest of the bundle, or else the guess is stated."""

import json
import os
from datetime import datetime

import pytest
from support.command_line import run

from pveforensics.bundle.limits import Limits
from pveforensics.model import Options
from pveforensics.model.evidence import GUESSED_DATES
from pveforensics.pipeline import read_bundles
from pveforensics.rulepack import load_pack

TASKS = (
    "Start Time,End Time,Node,User name,Description,Status\n"
    "03/12/2026 16:13:40,03/12/2026 16:13:41,cedar,root@pam,CT 212 - Start,Error: CT is locked (backup)\n"
)
SEL = "   1 | 03/12/2026 | 16:10:00 | Power Supply #0x51 | Failure detected | Asserted\n"
SAR = (
    "Linux 6.8.12-4-pve (cedar) \t03/12/2026 \t_x86_64_\t(8 CPU)\n\n"
    "16:00:01        CPU     %user     %nice   %system   %iowait    %steal     %idle\n"
    "16:10:01        all      2.00      0.00      1.00     60.00      0.00     37.00\n"
)
DAYS = [("Dec 03", "2026-12-03"), ("Mar 12", "2026-03-12"), ("2026-12-08T", "2026-12-03")]


def syslog(day):
    return f"{day}{'' if day.endswith('T') else ' '}16:00:00 cedar CRON[1]: (root) CMD (true)\n"


def save(folder, files, saved="2027-01-05T12:00Z"):
    folder.mkdir()
    for name, text in files.items():
        (folder / name).write_text(text)
        os.utime(folder / name, (datetime.fromisoformat(saved).timestamp(),) * 2)


def failed_on(done):
    (finding,) = (each for each in json.loads(done.stdout)["findings"] if each["rule"] == "listed-task-failed")
    return finding["start"][:10]


@pytest.mark.parametrize(("day", "expected"), DAYS)
def test_a_log_settles_the_dates_of_a_task_list(tmp_path, day, expected):
    save(tmp_path / "in", {"a-tasks.csv": TASKS, "syslog": syslog(day)})
    done = run("analyze", "in", "--json", "-", cwd=tmp_path)
    assert (failed_on(done), GUESSED_DATES in done.stdout) == (expected, False)
    rows = run("timeline", "in", "--all", cwd=tmp_path).stdout.splitlines()
    assert [row[:10] for row in rows if "CT 212" in row] == [expected]


@pytest.mark.parametrize(("day", "expected"), DAYS)
@pytest.mark.parametrize("text", [SEL, SAR], ids=["sel", "sar"])
def test_a_log_settles_the_dates_of_command_output(tmp_path, text, day, expected):
    (document,) = read_documents(tmp_path / "in", {"output.txt": text, "syslog": syslog(day)})
    assert (expected in repr(document.snapshots), document.problems) == (True, ())


def test_one_clear_date_settles_all_records_of_a_bmc(tmp_path):
    (document,) = read_documents(tmp_path / "in", {"sel.txt": SEL.replace("03/12", "25/11") + SEL})
    assert [row["at"][:10] for row in document.snapshots[0].rows] == ["2026-11-25", "2026-12-03"]


def read_documents(folder, files):
    save(folder, files)
    pack = load_pack((), examples=False)
    return read_bundles([str(folder)], pack, Options(), Limits(), lambda _: None, None, None).documents


@pytest.mark.parametrize(
    ("saved", "expected"), [("2027-01-05T12:00Z", "2026-12-03"), ("2029-01-05T12:00Z", "2026-03-12")]
)
def test_a_guess_is_stated_on_the_terminal_and_in_the_story(tmp_path, saved, expected):
    save(tmp_path / "in", {"tasks.csv": TASKS}, saved)
    done = run("analyze", "in", "--json", "-", "--markdown", "ticket.md", cwd=tmp_path)
    assert failed_on(done) == expected
    assert "the order of day and month is unknown, so 03/12/2026" in done.stderr
    assert "The day and the month may be swapped" in (tmp_path / "ticket.md").read_text()
