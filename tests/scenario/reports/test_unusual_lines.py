"""Below an open cause, the report quotes the lines that are new, and are neither effects nor routine."""

from pathlib import Path

import pytest
from support.bundles.collected_state import PACK
from support.command_line import run
from support.shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-4"
CLUE = "kernel: acme 0000:03:00.0: the fan of the adapter stands still"
UPID = "UPID:elm:00001000:00002000:69B4C000:qmstart:100:root@pam:"
USUAL = [
    "01:00:00 rsyslogd[410]: rsyslogd was HUPed",
    f"01:00:01 pvedaemon[9]: <root@pam> starting task {UPID}",
    "01:00:02 systemd[1]: Started 100.scope.",
    f"01:00:03 pvedaemon[9]: <root@pam> end task {UPID} OK",
    "01:17:01 CRON[5]: (root) CMD (true)",
    "02:12:00 systemd[1]: 100.scope: Deactivated successfully.",
    "02:12:01 qmeventd[7]: Starting cleanup for 100",
    "02:12:01 qmeventd[7]: Finished cleanup for 100",
    "02:17:01 CRON[5]: (root) CMD (true)",
]


def write_log(folder, *lines):
    stamped = (line.split(" ", 1) for line in sorted([*USUAL, *lines], key=lambda line: line[:8]))
    (folder / "syslog").write_text("".join(f"2026-03-14T{at}+00:00 elm {message}\n" for at, message in stamped))
    return str(folder / "syslog")


def case_of(folder, *lines):
    return analyze([write_log(folder, *lines)], PACK, Options(jobs=1))


def quoted(case):
    return [f"{line.program}: {line.text}" for excerpt in case.log_excerpts for line in excerpt.lines if line.unusual]


@pytest.mark.parametrize(
    ("times", "is_quoted"),
    [
        (["02:11:50"], True),
        (["02:05:00", "02:11:50"], True),
        (["02:11:40", "02:11:50"], True),
        (["01:30:00", "02:11:50"], False),
        (["02:09:30"], False),
        (["02:12:30"], False),
    ],
)
def test_a_line_is_quoted_once_if_it_is_near_and_new(tmp_path, times, is_quoted):
    lines = (f"{at} {CLUE.replace('03', f'0{number}')}" for number, at in enumerate(times))
    assert len(quoted(case_of(tmp_path, *lines))) == is_quoted


def test_effects_requests_and_stack_traces_are_not_quoted(tmp_path):
    lines = [
        "02:11:00 pvedaemon[9]: <ann@pve> snapshot VM 200: before the upgrade",
        "02:11:10 corosync[8]:   [TOTEM ] Token has not been received in 2737 ms",
        "02:11:20 systemd[1]: Starting logrotate.service - Rotate log files...",
        f"02:11:50 {CLUE}",
        "02:11:50 kernel: Call Trace:",
        "02:11:50 kernel:  acme_poll+0x1a/0x40",
        "02:11:50 kernel: state of all the queues follows",
    ]
    assert quoted(case_of(tmp_path, *lines)) == [CLUE]


def test_of_many_lines_five_are_quoted_and_the_kernel_comes_first(tmp_path):
    others = (f"02:11:59 {name}d[3]: this has never been logged" for name in "abcdefg")
    lines = quoted(case_of(tmp_path, f"02:10:30 {CLUE}", *others))
    assert (len(lines), lines[0]) == (5, CLUE)


def test_a_known_cause_gets_no_lines(tmp_path):
    killed = "02:11:59 kernel: Out of memory: Killed process 4321 (kvm) total-vm:9000kB, anon-rss:8000kB, file-rss:0kB"
    scope = "02:12:00 systemd[1]: 100.scope: A process of this unit has been killed by the OOM killer."
    assert quoted(case_of(tmp_path, f"02:11:50 {CLUE}", killed, scope)) == []


def test_the_report_shows_the_line_as_text_and_the_brief_does_not(tmp_path):
    document = make_document(case_of(tmp_path, f"02:11:50 {CLUE} <now>"))
    _, _, section = report_html(document).partition('<div class="unusual"')
    assert "stands still &lt;now&gt;" in section.partition("</ul>")[0]
    assert "stands still" not in brief_html(document)


def test_a_redacted_report_masks_the_unknown_words_of_a_line(tmp_path):
    log = write_log(tmp_path, "02:11:50 zorbatron[3]: the connection to quuxwerk was closed")
    assert run("analyze", log, "--redact", "-o", "r.html", "--json", "r.json", cwd=tmp_path).returncode == 0
    for output in ("r.html", "r.json"):
        text = (tmp_path / output).read_text()
        assert "the connection to ******** was closed" in text
        assert "zorbatron" not in text
        assert "quuxwerk" not in text


def test_a_recorded_cause_that_no_rule_links_is_quoted():
    assert "Sending SIGBUS" in " ".join(quoted(shared_case(EPISODES / "55-memory-error-kills-vm" / "cluster.tgz")))


def test_nothing_is_quoted_below_a_cause_that_a_rule_explains():
    assert not quoted(shared_case(EPISODES / "11-root-password-expires" / "cluster.tgz"))
