"""How long guests were down: from the last sign of life of their node until they run again, or until the end of the logs."""

import pytest

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

MEMBERS = {"birch": 1, "cedar": 2, "maple": 3}
NODES = "".join(
    f" node {{\n  name: {name}\n  nodeid: {number}\n  quorum_votes: 1\n  ring0_addr: 192.0.2.{number}\n }}\n"
    for name, number in MEMBERS.items()
)
COROSYNC = f"totem {{\n cluster_name: wood\n config_version: 3\n version: 2\n}}\nnodelist {{\n{NODES}}}\nquorum {{\n provider: corosync_votequorum\n}}\n"
ORDINARY = "2026-03-14T{} {} CRON[2101]: (root) CMD (true)"


@pytest.fixture(scope="module")
def pack():
    return load_pack((), examples=False)


@pytest.fixture
def told(tmp_path, pack):
    """Return the terminal output for rows of `HH:MM:SS program: text` by node, and for additional files."""

    def tell(logs, files=()):
        for node, rows in logs.items():
            lines = [ORDINARY.format("01:00:00.000000+00:00", node)]
            lines += [f"2026-03-14T{row[:8]}.000000+00:00 {node} {row[9:]}" for row in rows]
            lines.append(ORDINARY.format("06:00:00.000000+00:00", node))
            path = tmp_path / node / "var/log/syslog"
            path.parent.mkdir(parents=True)
            path.write_text("\n".join(lines) + "\n")
            (tmp_path / node / "etc/pve").mkdir(parents=True)
            (tmp_path / node / "etc/pve/corosync.conf").write_text(COROSYNC)
        for name, text in dict(files).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        return " ".join(terminal_summary(make_document(analyze([str(tmp_path)], pack, Options()))).split())

    return tell


def lost(number, others, ring, *, link="02:10:00", formed="02:10:05"):
    """Return the lines that a node logs when a peer dies."""
    return [
        f"{link} corosync[1532]:   [KNET  ] link: host: {number} link: 0 is down",
        f"{link} corosync[1532]:   [KNET  ] host: host: {number} has no active links",
        f"{formed} corosync[1532]:   [QUORUM] Sync members[{len(others)}]: {' '.join(map(str, others))}",
        f"{formed} corosync[1532]:   [QUORUM] Sync left[1]: {number}",
        f"{formed} corosync[1532]:   [TOTEM ] A new membership (1.{ring}) was formed. Members left: {number}",
        f"{formed} corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: {number}",
        f"{formed} corosync[1532]:   [QUORUM] Members[{len(others)}]: {' '.join(map(str, others))}",
    ]


TAKEN_OVER = [
    "02:10:10 pve-ha-crm[1301]: node 'maple': state changed from 'online' => 'unknown'",
    "02:11:10 pve-ha-crm[1301]: service 'vm:310': state changed from 'started' to 'fence'",
    "02:11:10 pve-ha-crm[1301]: node 'maple': state changed from 'unknown' => 'fence'",
    "02:12:00 pve-ha-crm[1301]: successfully acquired lock 'ha_agent_maple_lock'",
    "02:12:00 pve-ha-crm[1301]: fencing: acknowledged - got agent lock for node 'maple'",
    "02:12:00 pve-ha-crm[1301]: node 'maple': state changed from 'fence' => 'unknown'",
    "02:12:00 pve-ha-crm[1301]: service 'vm:310': state changed from 'fence' to 'recovery'",
    "02:12:00 pve-ha-crm[1301]: recover service 'vm:310' from fenced node 'maple' to node 'cedar'",
    "02:12:00 pve-ha-crm[1301]: service 'vm:310': state changed from 'recovery' to 'started'  (node = cedar)",
]
STARTED = ["02:12:15 pve-ha-lrm[1410]: service status vm:310 started"]
GUEST = "name: {}\nmemory: 2048\ncores: 2\nostype: l26\nonboot: {}\nscsi0: san:vm-1-disk-0,size=8G\nscsihw: virtio-scsi-single\n"


def test_a_guest_that_ha_took_over_was_down_since_its_node_fell_silent(told):
    text = told({"birch": [*lost(3, (1, 2), 2), *TAKEN_OVER], "cedar": [*lost(3, (1, 2), 2), *STARTED]})
    assert "has not rejoined" in text
    assert "for about 2 min 15 s" in text


def test_a_guest_without_ha_stays_down_with_its_node(told):
    files = {
        f"birch/etc/pve/nodes/maple/qemu-server/{n}.conf": GUEST.format(name, onboot)
        for n, name, onboot in ((311, "till", 1), (312, "spare", 0))
    }
    text = told({"birch": [*lost(3, (1, 2), 2), *TAKEN_OVER], "cedar": [*lost(3, (1, 2), 2), *STARTED]}, files)
    assert "VM 311 (till) is still down" in text
    assert "VM 311 (till): Down (its state before the outage is unknown)." in text
    assert "VM 312" not in text.partition("WHAT TO DO")[0]
    assert "VM 312 (spare): On maple when the node became unreachable." in text


def test_a_node_that_only_vanished_may_still_run_its_guests(told):
    files = {"birch/etc/pve/nodes/maple/qemu-server/311.conf": GUEST.format("till", 1)}
    text = told({"birch": lost(3, (1, 2), 2), "cedar": lost(3, (1, 2), 2)}, files)
    assert "maple has been unreachable" in text
    assert "VM 311" not in text.partition("WHAT TO DO")[0]


def test_a_takeover_that_never_ended_is_in_the_headline(told):
    files = {"birch/etc/pve/nodes/maple/qemu-server/310.conf": GUEST.format("ledger", 1)}
    rows = [*lost(3, (1, 2), 2), *TAKEN_OVER[:3]]
    text = told({"birch": rows, "cedar": lost(3, (1, 2), 2)}, files)
    assert text.startswith("maple has been unreachable since 02:10. VM 310 (ledger) is stuck in the HA fence state")


@pytest.mark.parametrize("is_quorum_lost", [True, False])
def test_a_stuck_takeover_asks_for_quorum_only_if_it_was_lost(told, tmp_path, pack, is_quorum_lost):
    files = {"birch/etc/pve/nodes/maple/qemu-server/310.conf": GUEST.format("ledger", 1)}
    rows = [*lost(3, (1, 2), 2), *TAKEN_OVER[:3]]
    if is_quorum_lost:
        rows += [
            *lost(2, (1,), 3, link="02:11:20", formed="02:11:25"),
            "02:11:25 pmxcfs[900]: [status] notice: node lost quorum",
        ]
    else:
        rows.append("02:11:25 systemd[1]: pve-ha-crm.service: Main process exited, code=killed, status=11/SEGV")
    text = told({"birch": rows}, files)
    steps = " ".join(step.remedy.text for step in analyze([str(tmp_path)], pack, Options()).steps)
    assert ("restore quorum" in steps) is is_quorum_lost
    assert ("an HA master can recover" in steps) is not is_quorum_lost
    assert ("pve-ha-crm on birch" in text.partition("TIMELINE")[2]) is not is_quorum_lost


@pytest.mark.parametrize("has_group", [True, False])
def test_a_known_restriction_explains_the_lack_of_a_recovery_node(told, has_group):
    files = {"birch/etc/pve/nodes/maple/qemu-server/310.conf": GUEST.format("ledger", 1)}
    if has_group:
        files["birch/etc/pve/ha/resources.cfg"] = "vm: 310\n\tstate started\n\tgroup solo\n"
        files["birch/etc/pve/ha/groups.cfg"] = "group: solo\n\tnodes maple\n\trestricted 1\n"
    failure = (
        "02:12:00 pve-ha-crm[1301]: recovering service 'vm:310' from fenced node 'maple' failed, no recovery node found"
    )
    text = told({"birch": [*lost(3, (1, 2), 2), *TAKEN_OVER[:7], failure]}, files)
    assert ("Check whether a " in text) is not has_group


def test_a_guest_that_ha_took_from_a_living_node_ran_twice(told):
    own = [
        "02:10:05 pve-ha-lrm[1410]: status change active => lost_agent_lock",
        "02:14:00 pvestatd[1501]: status update time (6.1 seconds)",
    ]
    own = ["02:00:00 pvestatd[1501]: status update time (6.1 seconds)", *own]
    text = told({"birch": [*lost(3, (1, 2), 2), *TAKEN_OVER], "cedar": [*lost(3, (1, 2), 2), *STARTED], "maple": own})
    assert text.startswith("VM 310 has probably been running on maple and cedar at once")


def test_a_brief_rejoin_before_the_fence_does_not_shorten_the_downtime(told):
    rejoin = [
        "02:11:30 corosync[1532]:   [KNET  ] rx: host: 3 link: 0 is up",
        "02:11:31 corosync[1532]:   [TOTEM ] A new membership (1.3) was formed. Members joined: 3",
        "02:11:31 corosync[1532]:   [QUORUM] Members[3]: 1 2 3",
    ]
    flapping = [*lost(3, (1, 2), 2), *rejoin, *lost(3, (1, 2), 4, link="02:11:45", formed="02:11:50")]
    assert "2 min 15 s" in told(
        {"birch": sorted([*flapping, *TAKEN_OVER], key=lambda row: row[:8]), "cedar": [*flapping, *STARTED]}
    )


def migration(source, started, ended):
    """Return the lines of a migration of VM 310 on its source node."""
    upid = f"UPID:{source}:00001A2B:0A31F7C2:69B4C000:qmigrate:310:root@pam:"
    return [
        f"{started} pvedaemon[900]: <root@pam> starting task {upid}",
        f"{ended} pvedaemon[900]: <root@pam> end task {upid} OK",
    ]


@pytest.mark.parametrize(("source", "target"), [("birch", "cedar"), ("cedar", "birch")])
def test_a_storage_outage_affects_the_guests_that_were_on_its_node_at_that_time(told, source, target):
    files = {
        f"birch/etc/pve/nodes/{target}/qemu-server/310.conf": GUEST.format("ledger", 1),
        "birch/etc/pve/storage.cfg": "nfs: san\n\tserver 192.0.2.50\n\texport /vms\n\tpath /mnt/pve/san\n\tcontent images\n",
    }
    logs = {
        "birch": [f"02:1{minute}:00 pvestatd[1501]: storage 'san' is not online" for minute in range(6)],
        "cedar": [],
    }
    logs[source] += migration(source, "04:00:00", "04:01:00")
    start = f"UPID:{target}:00001A2C:0A31F7C3:69B4C005:qmstart:310:root@pam:"
    logs[target].append(f"04:00:05 qm[950]: <root@pam> end task {start} OK")
    assert ("VM 310 (ledger):" in told(logs, files)) is (source == "birch")
