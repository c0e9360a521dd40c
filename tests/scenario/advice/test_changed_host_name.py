"""A host that pmxcfs cannot resolve after a rename gets its name back, because its guests are configured under it."""

import re
import sqlite3

import pytest
from support.bundles.pve import case_on_disk

SHUTDOWN = [
    "oak systemd[1]: Reached target reboot.target - System Reboot.",
    "oak systemd-journald[388]: Journal stopped",
]
KERNEL = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"
ERROR = "pmxcfs[910]: [main] crit: Unable to resolve node name 'debian' to a non-loopback IP address"
OLD_ERROR = "pmxcfs[910]: [main] crit: Unable to get local IP address"
STARTED = "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem."


def steps_after(folder, lines):
    host = lines[-1].split()[0]
    lines = [*lines, f"{host} systemd[1]: pve-cluster.service: Failed with result 'exit-code'."]
    journal = "".join(f"2026-03-14T02:13:{second:02}+00:00 {line}\n" for second, line in enumerate(lines))
    interfaces = "iface vmbr0 inet static\n  address 10.0.0.1/24\n  gateway 10.0.0.254\n"
    case = case_on_disk(folder, {"journal.txt": journal, "etc/network/interfaces": interfaces})
    [repair] = [repair for repair in case.repairs if repair.procedure == "pmxcfs-down"]
    return [step.command or step.text for step in repair.steps]


@pytest.mark.parametrize(
    "lines",
    [
        [*SHUTDOWN, f"debian {KERNEL}", f"debian {ERROR}"],
        [*SHUTDOWN, f"debian {KERNEL}", f"debian {OLD_ERROR}"],
        [f"oak {KERNEL}", "debian systemd[1]: Hostname set to <debian>.", f"debian {ERROR}"],
        [f"oak {STARTED}", "debian systemd-hostnamed[701]: Hostname set to <debian> (static)", f"debian {ERROR}"],
        [f"oak {STARTED}", f"oak {ERROR}"],
    ],
    ids=["reboot", "older message", "during the boot", "while running", "syslog keeps the old name"],
)
def test_a_renamed_host_gets_its_name_back(tmp_path, lines):
    commands = steps_after(tmp_path, lines)
    assert "sqlite3" in commands[commands.index("hostnamectl set-hostname oak") - 1]
    assert "not a clone of oak" in commands[0]
    assert not any(">> /etc/hosts" in command for command in commands)


@pytest.mark.parametrize(
    "lines",
    [
        [f"debian {KERNEL}", f"debian {ERROR}"],
        [*SHUTDOWN, f"debian {KERNEL}", f"debian {STARTED}", f"debian {ERROR}"],
    ],
    ids=["no rename in the logs", "completed rename"],
)
def test_the_name_is_checked_before_it_is_added_to_the_hosts_file(tmp_path, lines):
    commands = "\n".join(steps_after(tmp_path, lines))
    assert commands.index("sqlite3") < commands.index("10.0.0.1 debian >> /etc/hosts")
    assert "set-hostname" not in commands


def test_the_check_counts_the_guests_of_each_node(tmp_path):
    [check] = [each for each in steps_after(tmp_path, [f"debian {KERNEL}", f"debian {ERROR}"]) if "sqlite3" in each]
    tree = [(1, 0, "nodes"), (2, 1, "oak"), (3, 2, "lxc"), (4, 2, "qemu-server"), (5, 3, "200.conf")]
    tree += [(6, 4, "100.conf"), (7, 2, "pve-ssl.pem"), (8, 1, "debian"), (9, 8, "lxc")]
    database = sqlite3.connect(":memory:")
    database.execute("CREATE TABLE tree (inode, parent, name)")
    database.executemany("INSERT INTO tree VALUES (?, ?, ?)", tree)
    counts = database.execute(re.search('"(.*)"', check)[1]).fetchall()
    database.close()
    assert counts == [("debian", 0), ("oak", 2)]
