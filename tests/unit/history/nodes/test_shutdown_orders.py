"""A shutdown is attributed to a requester only if the request was for that time."""

from __future__ import annotations

import pytest
from support.bundles.pve import case, case_on_disk, excerpt

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html

SHUTDOWN = """\
Mar 13 02:00:00 alpha CRON[2201]: (root) CMD (true)
{order}
Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
"""
SCHEDULED = "Reboot scheduled for Sat 2026-03-14 {at}:00 UTC, use 'shutdown -c' to cancel."


@pytest.mark.parametrize(
    ("order", "who"),
    [
        (
            'Mar 13 06:32:07 alpha unattended-upgrade[1991]: Shutdown msg: b"' + SCHEDULED.format(at="02:12") + '"',
            "automatic updates",
        ),
        (
            'Mar 13 06:32:07 alpha unattended-upgrade[1991]: Shutdown msg: b"' + SCHEDULED.format(at="05:00") + '"',
            "logind",
        ),
        ("Mar 13 06:32:07 alpha maintenance[1991]: " + SCHEDULED.format(at="02:12"), "a schedule"),
        (
            "Mar 14 02:11:59 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/reboot",
            "admin (sudo)",
        ),
        ("Mar 14 02:12:00 alpha CRON[991]: (root) CMD (/sbin/shutdown -r now)", "cron"),
        ("Mar 14 02:00:00 alpha CRON[991]: (root) CMD (/sbin/shutdown -r +90)", "logind"),
    ],
)
def test_a_shutdown_request_for_another_time_does_not_match(order, who):
    found = case({"alpha/var/log/syslog": SHUTDOWN.format(order=order)}).findings
    assert [who in each.summary for each in found if each.rule == "orderly-shutdown"] == [True]


def test_stops_of_services_at_the_end_of_a_log_prove_no_shutdown(tmp_path):
    daemons = ("pvestatd", "pveproxy", "pvedaemon")
    stops = (f"02:{minute}:07 {name}[700]: server closing" for minute, name in enumerate(daemons, 10))
    page = report_html(make_document(case_on_disk(tmp_path, excerpt(*stops))))
    assert "for a shutdown or a service restart" in page
    assert "alpha was shut down." not in page


def test_a_pressed_power_button_is_only_a_request(tmp_path):
    boot = "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
    result = case_on_disk(
        tmp_path, excerpt("02:10:07 systemd-logind[600]: Power key pressed short.", f"02:11:07 {boot}")
    )
    page = report_html(make_document(result))
    assert [finding.class_ for finding in result.findings] == ["planned_shutdown"]
    assert "The power button was pressed, but the shutdown itself is not in the log" in page
    assert "was under way" not in page


LOG_WITH_REBOOT = """\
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
    found = case({"alpha/var/log/syslog": LOG_WITH_REBOOT.format(line=line)}).findings
    assert [each.title for each in found if each.rule in ("orderly-shutdown", "shut-down-by-ups")] == [title]
