"""A report without an outage shows the latest work, its chart and its logs. Changes are rows like any other work."""

import re
from pathlib import Path

import pytest
from support.checks.case_facts import list_text, listed_row, listed_rows, missing_from, sequence_of
from support.shared_cases import shared_case

from pveforensics.authoring.run_examples import MemoryBundle
from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import make_case
from pveforensics.report.html import report_html
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

EPISODES = Path(__file__).parents[2] / "drills/episodes"
PACK = load_pack(examples=False)
UPGRADE = """
Start-Date: 2026-03-14  {time}
Commandline: apt-get dist-upgrade
Install: proxmox-kernel-6.8.12-5-pve-signed:amd64 (6.8.12-5, automatic)
Upgrade: corosync:amd64 (3.1.7-pve2, 3.1.7-pve3), pve-manager:amd64 (8.2.7, 8.3.0), \
pve-cluster:amd64 (8.0.7, 8.0.10), qemu-server:amd64 (8.2.4, 8.3.0), vim:amd64 (2:9.0.1, 2:9.0.2)
End-Date: 2026-03-14  {time}
"""
REBOOT = (
    "06:00:00 systemd-logind[5]: System is rebooting.",
    "06:00:30 systemd-journald[3]: Journal stopped",
    "06:02:00 kernel: Linux version 6.8.12-5-pve (build@proxmox)",
)


def upgraded(time, *lines):
    first, last = "00:00:00 kernel: Linux version 6.8.12-4-pve (build@proxmox)", "06:30:00 CRON[90]: (root) CMD (true)"
    syslog = "".join(f"2026-03-14T{line[:8]}+00:00 alpha {line[9:]}\n" for line in (first, *lines, last))
    files = {"alpha/var/log/syslog": syslog, "alpha/var/log/apt/history.log": UPGRADE.format(time=time)}
    sources = read_sources(MemoryBundle(files), PACK.signatures, alarm_words=PACK.alarms.all_words)
    return make_case(sources, PACK, Options())


def test_an_upgrade_of_many_packages_is_one_row():
    case = upgraded("05:50:00")
    (row,) = (*listed_rows(case), *sequence_of(case).activity)
    assert missing_from(row.text, "6.8.12-5-pve", "corosync", "alpha") == []


@pytest.mark.parametrize(("time", "is_listed"), [("05:50:00", True), ("02:00:00", False), ("06:20:00", False)])
def test_only_an_upgrade_just_before_a_reboot_is_in_its_list(time, is_listed):
    case = upgraded(time, *REBOOT)
    assert len(listed_rows(case, "corosync")) == is_listed
    assert listed_row(case, "6.8.12-4-pve", "6.8.12-5-pve").node == "alpha"
    assert any("corosync" in row.text for row in sequence_of(case).activity) is (time == "06:20:00")


def test_a_migration_that_the_headline_lacks_is_listed():
    case = shared_case(EPISODES / "customers-1/10-maintenance-mode-and-back/cluster.tgz")
    assert case.summary.status == "no_failure"
    assert missing_from(list_text(case), "VM 124", "maintenance mode") == []


@pytest.mark.parametrize("episode", ["customers-2/27-*", "customers-2/01-*"])
def test_the_page_has_its_chart_and_the_line_of_each_row_in_a_period_of_the_logs(episode):
    case = shared_case(next(EPISODES.glob(episode)) / "cluster.tgz")
    excerpts = [excerpt for excerpt in case.log_excerpts if excerpt.incident == (case.summary.incident or "")]
    shown = {(line.path, line.line) for excerpt in excerpts for line in excerpt.lines}
    cited = {(row.evidence[0].path, row.evidence[0].line) for row in listed_rows(case) if row.evidence[0].at}
    assert cited
    assert cited <= shown
    assert all(excerpt.end.seconds_since(excerpt.start) > 1 for excerpt in case.log_excerpts)
    before_appendix = report_html(make_document(case)).partition('id="appendix"')[0]
    assert re.findall(r"<h2[^>]*>(Timeline|Logs)", before_appendix)[:2] == ["Timeline", "Logs"]
