"""Logs and outputs are read correctly from the notes that people write around them."""

import pytest
from support.bundles.pve import case_of_paste, case_on_disk
from support.checks.case_facts import other_problems, printed_headline, what_happened

FAILED_START = """lxc_init: 845 Failed to run lxc.hook.pre-start for container "517"
TASK ERROR: startup for container '517' failed
"""
MOUNT_ERROR = "mount: /var/lib/lxc/.pve-staged-mounts/mp0: mount(2) system call failed: Structure needs cleaning."
FULL_POOL = "Mar 14 02:00:00 alpha dmeventd[9]: WARNING: Thin pool ssd-thin-tpool data is now 100.00% full.\n"
GUEST = "cores: 1\nostype: l26\nboot: order=scsi0\nscsi0: tank:vm-517-disk-0,cache=unsafe\n"


def block(text):
    return f"\n```\n{text}```\n\n"


def rules_of(result):
    return {finding.rule for finding in result.findings}


def first_screen(result):
    summary = result.summary
    return " ".join([summary.headline, *(part.text for part in other_problems(result)), what_happened(result)])


@pytest.mark.parametrize(
    "notes",
    [
        "Last week it was No space left on device, but that is fixed.\n" + block(FAILED_START),
        "The phone app said: `No space left on device`\n" + block(FAILED_START),
        block(FAILED_START) + "## No space left on device again?\n",
        f"Probably No space left on device.\n[CODE]\n{FAILED_START}[/CODE]\n",
        FAILED_START + "I thought of No space left on device first\n",
    ],
)
def test_the_words_of_the_author_are_not_the_reason(tmp_path, notes):
    result = case_of_paste(tmp_path, notes, "notes.md")
    assert "CT 517" in result.summary.headline
    assert not any("space" in finding.summary + finding.headline.because for finding in result.findings)


def test_a_damaged_file_system_is_copied_and_checked(tmp_path):
    result = case_of_paste(tmp_path, f"{block(FAILED_START)}1. `{MOUNT_ERROR}`\n", "notes.md")
    assert "Structure needs cleaning" in result.summary.headline
    assert any("pct fsck" in remedy.text for finding in result.findings for remedy in finding.remedies)


@pytest.mark.parametrize(
    ("notes", "rule"),
    [
        ("Seen today\n* Health: `HEALTH_WARN 1 osds down`\n* `[WRN] OSD_DOWN: 1 osds down` (new)\n", "ceph-unhealthy"),
        (block("qm config 517\n") + "Output:\n" + block(GUEST) + "And:\n" + block("a b\n" * 9), "unsafe-disk-cache"),
        (
            block("qm start 517\n") + "That gave me this.\n" + block("bridge 'vmbr4' does not exist\n"),
            "guest-start-failed",
        ),
        (block("sudo qm status 517\n") + block("status: io-error\n"), "guest-paused-on-io-error"),
        (
            block(FULL_POOL) + "We also saw `e1000e 0000:00:19.0 eno3: Detected Hardware Unit Hang:` once.\n",
            "card-hung",
        ),
        ("root@alpha:~# ip r\ndefault via 10.0.0.1 dev vmbr1 onlink linkdown\n", "no-route-out"),
        ("root@alpha:~# ip -br a\nlo  UNKNOWN  127.0.0.1/8\nvmbr1  DOWN  10.0.0.5/24\n", "no-route-out"),
        (
            "rocksdb: Corruption: bad block\n** ERROR: osd init failed: (5) Input/output error\n",
            "ceph-osd-store-unusable",
        ),
    ],
)
def test_quoted_evidence_is_read(tmp_path, notes, rule):
    assert rule in rules_of(case_of_paste(tmp_path, notes, "notes.md"))


def test_an_idle_bridge_is_no_outage(tmp_path):
    output = "root@alpha:~# ip -br a\nlo  UNKNOWN  127.0.0.1/8\nvmbr0  UP  10.0.0.5/24\nvmbr1  DOWN  10.1.0.5/24\n"
    assert "no-route-out" not in rules_of(case_of_paste(tmp_path, output))


@pytest.mark.parametrize(("name", "is_read"), [("vm-517_mail.conf", True), ("517-old.conf", False)])
def test_a_guest_file_may_have_a_name(tmp_path, name, is_read):
    result = case_on_disk(tmp_path, {name: GUEST, "syslog": FULL_POOL})
    assert ("unsafe-disk-cache" in rules_of(result)) == is_read


@pytest.mark.parametrize(
    "files",
    [
        {"syslog": FULL_POOL, "laptop/start.sh": "qm start 517\necho 'ERROR: it failed'\n"},
        {"notes.txt": "kim@laptop:~$ ping 10.0.0.5\n64 bytes from 10.0.0.5\n\n" + FAILED_START},
        {"notes.txt": "kim@laptop:~$ ssh root@10.0.0.5\nroot@alpha:~# pct start 517\n" + FAILED_START},
        {
            "notes.txt": "root@laptop:~# ping 10.0.0.5\n64 bytes from 10.0.0.5\nroot@alpha:~# pct start 517\n"
            + FAILED_START
        },
        {"notes.txt": "root@laptop:~# curl -k https://10.0.0.5:8006\n\n" + FAILED_START},
    ],
)
def test_no_node_is_invented(tmp_path, files):
    names = [node.name for node in case_on_disk(tmp_path, files).nodes]
    assert len(names) <= 1
    assert "laptop" not in names


@pytest.mark.parametrize(
    ("first", "name"),
    [
        ("kernel: ixgbe 0000:01:00.0 ens4: NIC Link is Down", "ens4"),
        ("kernel: e1000e 0000:00:19.0 ens4: Detected Hardware Unit Hang:", "ens4"),
        ("[CMAP  ] Received config version (3) is different than my config version (2)! Exiting", "config version"),
    ],
)
def test_all_undated_failures_are_on_the_first_screen(tmp_path, first, name):
    result = case_of_paste(tmp_path, f"{first}\nkernel: nfs: server filer not responding, still trying\n")
    assert name in first_screen(result)
    assert "filer" in first_screen(result)


def test_a_pool_and_its_storage_are_one_fault(tmp_path):
    status = (
        "root@alpha:~# pvesm status\nName Type Status Total Used Available %\nguests lvmthin active 99 99 0 100.00%\n"
    )
    result = case_of_paste(tmp_path, f"{status}root@alpha:~# journalctl\n{FULL_POOL}")
    assert len({finding.subject for finding in result.findings if finding.class_ == "storage_failure"}) == 1


@pytest.mark.parametrize(
    "loss", ["[KNET  ] link: host: 2 link: 1 is down", "[TOTEM ] Token has not been received in 2 ms"]
)
def test_two_absences_are_two_incidents(tmp_path, loss):
    log = "".join(
        f"{month} 10 02:00:00 alpha corosync[7]:   {loss}\n"
        f"{month} 10 02:00:07 alpha corosync[7]:   [TOTEM ] A new membership (1.{ring}0) was formed. Members left: 2\n"
        f"{month} 12 09:00:00 alpha corosync[7]:   [TOTEM ] A new membership (1.{ring}4) was formed. Members joined: 2\n"
        for ring, month in enumerate(("Jan", "Feb"), 1)
    )
    headline = printed_headline(case_of_paste(tmp_path, log))
    assert "10 Feb" in headline
    assert "Jan" not in headline


FULL_ROOT = "root@wiki1:~# df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sda1 32G 32G 0 100% /\n"


@pytest.mark.parametrize(
    "on_node",
    [
        "qm list\n      VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID\n       517 wiki1  running    512   8.00 12\n",
        "pct list\nVMID       Status     Lock         Name\n517        running                 wiki1\n",
        f"qm config 517\nname: wiki1.example.com\n{GUEST}",
        "pct enter 517\n",
    ],
)
def test_a_root_prompt_in_a_guest_is_no_node(tmp_path, on_node):
    notes = block(f"root@alpha:~# {on_node}") + block(FULL_ROOT) + block(FULL_POOL)
    result = case_of_paste(tmp_path, notes, "notes.md")
    assert [node.name for node in result.nodes] == ["alpha"]
    assert "thin" in result.summary.headline.lower()
    assert [entry.damage for entry in result.not_read if "inside a guest" in entry.reason] == [False]


def test_a_host_that_is_not_shown_to_be_a_guest_is_a_node(tmp_path):
    result = case_of_paste(tmp_path, f"root@alpha:~# qm config 517\n{GUEST}{FULL_ROOT}", "notes.md")
    assert {node.name for node in result.nodes} == {"alpha", "wiki1"}


def test_a_banner_with_thousands_of_spaces_does_not_stall_the_analysis(tmp_path):
    result = case_of_paste(tmp_path, f"###{' ' * 4000}!\n{FAILED_START}", "notes.txt")
    assert "CT 517" in result.summary.headline
