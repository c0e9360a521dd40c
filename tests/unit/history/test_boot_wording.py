"""A request for a shutdown is not reported as a completed shutdown."""

import pytest
from pve import case

LOG = """\
Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
Mar 14 02:12:00 alpha {line}
Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
"""


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("systemd-logind[702]: Power key pressed short.", "alpha was asked to shut down"),
        ("systemd-logind[702]: System is rebooting.", "alpha was asked to reboot"),
        ("apcupsd[940]: Initiating system shutdown!", "alpha was asked to shut down by its UPS monitor"),
        ("systemd[1]: Reached target reboot.target - System Reboot.", "alpha was rebooted cleanly"),
    ],
)
def test_a_shutdown_is_called_clean_only_if_it_was_logged(line, title):
    found = case({"alpha/var/log/syslog": LOG.format(line=line)}).findings
    assert [each.title for each in found if each.rule in ("orderly-shutdown", "shut-down-by-ups")] == [title]
