"""A guest that a tool stopped while a unit of the site was running is reported, without blame for either."""

import pytest
from support.bundles.pve import case

from pveforensics.model.actions import LOCAL_COMMAND

UPID = "UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:root@pam:"
STOP = [
    ("02:00:01", "CRON[2302]: (root) CMD (true)"),
    ("02:09:58", f"qm[731]: <root@pam> starting task {UPID}"),
    ("02:10:02", f"qm[731]: <root@pam> end task {UPID} OK"),
    ("02:17:01", "CRON[2302]: (root) CMD (true)"),
]
UNIT = [
    ("02:09:50", "systemd[1]: Starting nightly-sync.service - Nightly sync..."),
    ("02:11:00", "systemd[1]: Finished nightly-sync.service - Nightly sync."),
]


@pytest.mark.parametrize(("others", "actor"), [([], "root@pam"), (UNIT, LOCAL_COMMAND)])
def test_the_stop_leads_the_report(others, actor):
    lines = sorted([*STOP, *others])
    files = {
        "alpha/etc/pve/nodes/alpha/qemu-server/103.conf": "memory: 512\nonboot: 1\n",
        "alpha/var/log/syslog": "".join(f"2026-03-14T{at}+00:00 alpha {text}\n" for at, text in lines),
    }
    report = case(files)
    leading = [finding.rule for finding in report.findings if finding.id in report.summary.findings]
    assert leading == ["guest-stopped-on-request"]
    assert [outage.actor for outage in report.guest_outages] == [actor]
