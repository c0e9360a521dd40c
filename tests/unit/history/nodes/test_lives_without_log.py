"""If a node's log lacks its last minute, its peers and its BMC distinguish a fence from a power loss."""

from __future__ import annotations

import pytest
from support.bundles.pve import case, corosync, fired

FIVE = {"alpha/etc/corosync/corosync.conf": corosync(("alpha", "beta", "gamma", "delta", "omega"))}

OWN = """\
Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
Mar 14 02:13:03 alpha CRON[2202]: (root) CMD (true)
Mar 14 02:16:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:16:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
"""

CUT_OFF = """\
Mar 14 02:00:00 beta CRON[2201]: (root) CMD (true)
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Sync members[2]: 1 2
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Sync left[3]: 3 4 5
Mar 14 02:13:14 beta corosync[1502]:   [TOTEM ] A new membership (1.1e) was formed. Members left: 3 4 5
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Members[2]: 1 2
{alone} beta corosync[1502]:   [QUORUM] Sync members[1]: 2
{alone} beta corosync[1502]:   [QUORUM] Sync left[1]: 1
{alone} beta corosync[1502]:   [TOTEM ] A new membership (2.22) was formed. Members left: 1
{alone} beta corosync[1502]:   [TOTEM ] Failed to receive the leave message. failed: 1
{alone} beta corosync[1502]:   [QUORUM] Members[1]: 2
Mar 14 02:20:00 beta CRON[2202]: (root) CMD (true)
"""

BOTH = (
    "".join(CUT_OFF.splitlines(keepends=True)[:6])
    + """\
Mar 14 02:14:04 beta watchdog-mux[903]: client watchdog expired - disable watchdog updates
{last} beta CRON[2202]: (root) CMD (true)
Mar 14 02:16:32 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:16:45 beta systemd[1]: Started cron.service - Regular background program processing daemon.
"""
)

LOST = """\
Mar 14 02:00:00 beta CRON[2201]: (root) CMD (true)
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Sync members[4]: 2 3 4 5
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Sync left[1]: 1
Mar 14 02:13:14 beta corosync[1502]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
Mar 14 02:13:14 beta corosync[1502]:   [TOTEM ] Failed to receive the leave message. failed: 1
Mar 14 02:13:14 beta corosync[1502]:   [QUORUM] Members[4]: 2 3 4 5
Mar 14 02:14:14 beta pve-ha-crm[1284]: node 'alpha': state changed from 'unknown' => 'fence'
Mar 14 02:15:07 beta pve-ha-crm[1284]: fencing: acknowledged - got agent lock for node 'alpha'
Mar 14 02:20:00 beta CRON[2202]: (root) CMD (true)
"""

RESET = "   1 | 03/14/2026 | {at} | Watchdog2 #0xca | Hard reset | Asserted\n"


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ({"beta/var/log/syslog": CUT_OFF.format(alone="Mar 14 02:14:08")}, "self-fence"),
        ({"beta/var/log/syslog": CUT_OFF.format(alone="Mar 14 02:13:29")}, "boot-without-shutdown"),
        ({"beta/var/log/syslog": BOTH.format(last="Mar 14 02:14:12")}, "self-fence"),
        ({"beta/var/log/syslog": LOST}, "boot-without-shutdown"),
        ({"beta/var/log/syslog": LOST, "alpha/sel.txt": RESET.format(at="02:14:17")}, "self-fence"),
        ({"beta/var/log/syslog": LOST, "alpha/sel.txt": RESET.format(at="02:13:16")}, "boot-without-shutdown"),
    ],
)
def test_a_node_that_runs_without_quorum_for_a_minute_is_fenced(others, expected):
    assert {"self-fence", "boot-without-shutdown"} & fired({**FIVE, "alpha/var/log/syslog": OWN, **others}) == {
        expected
    }


def test_a_node_that_regained_quorum_was_not_fenced():
    """A log that ends early, as on a full disk, and a node that was rebooted half an hour after the others were back."""
    back = """\
Mar 14 02:14:02 beta corosync[1502]:   [QUORUM] Sync members[5]: 1 2 3 4 5
Mar 14 02:14:02 beta corosync[1502]:   [QUORUM] Sync joined[3]: 3 4 5
Mar 14 02:14:02 beta corosync[1502]:   [TOTEM ] A new membership (1.20) was formed. Members joined: 3 4 5
Mar 14 02:14:02 beta corosync[1502]:   [QUORUM] This node is within the primary component and will provide service.
Mar 14 02:14:02 beta corosync[1502]:   [QUORUM] Members[5]: 1 2 3 4 5
"""
    cut = CUT_OFF.format(alone="Mar 14 02:45:02").splitlines(keepends=True)
    own_leave = [line for line in cut[6:] if "Failed to receive" not in line]
    log = "".join((*cut[:6], back, *own_leave)).replace("02:20:00 beta", "02:50:00 beta")
    found = fired({**FIVE, "alpha/var/log/syslog": OWN.replace("02:16:", "02:46:"), "beta/var/log/syslog": log})
    assert not found & {"self-fence", "boot-without-shutdown"}  # it took its leave from beta


def test_a_shutdown_that_hung_until_the_hardware_watchdog_fired_is_recognized():
    log = """\
Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
Mar 14 02:12:30 alpha systemd[1]: Reached target reboot.target - System Reboot.
Mar 14 02:12:31 alpha systemd-journald[411]: Journal stopped
Mar 14 02:24:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
"""
    told = [
        each.summary
        for at in ("02:22:40", "02:40:00")
        for each in case({"alpha/var/log/syslog": log, "alpha/sel.txt": RESET.format(at=at)}).findings
        if each.class_ == "planned_shutdown"
    ]
    assert ["reset by the hardware watchdog" in summary for summary in told] == [True, False]
