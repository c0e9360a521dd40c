"""The first start of the network in a boot is no change, even if a task was faster."""

import pytest
from support.bundles.pve import case

UPID = "UPID:alpha:000000CC:000005A1:69B4B31A:qmstart:100:root@pam:"
NETWORK = "systemd[1]: Finished networking.service - Network initialization."
BOOT = (
    ("01:00:00", "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"),
    ("01:00:10", f"pve-guests[196]: <root@pam> starting task {UPID}"),
    ("01:00:15", NETWORK),
)


@pytest.mark.parametrize(("restarts", "changes"), [((), 0), (("01:01:30",), 1), (("01:20:00",), 1)])
def test_only_a_later_start_of_the_network_is_a_restart(restarts, changes):
    lines = (*BOOT, *((at, NETWORK) for at in restarts), ("01:30:00", "CRON[2101]: (root) CMD (true)"))
    result = case({"alpha/var/log/syslog": "".join(f"2026-03-14T{at}+00:00 alpha {text}\n" for at, text in lines)})
    assert sum(change.subject == "service:networking" for change in result.history.changes) == changes
