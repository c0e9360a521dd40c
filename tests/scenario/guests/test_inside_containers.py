"""A container keeps running without space, without its share, or without the process of a service."""

import pytest
from support.bundles.metric_files import DB, journal_line, rrd_file, store_from
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START
from support.bundles.storage_logs import (
    BOOT,
    CFG,
    END,
    NFS,
    NODE,
    THIN,
    analyzed,
    epoch,
    graphs,
    periods,
    polls,
    procedures,
    rules,
    stamp,
    task,
)
from support.checks.case_facts import fields_of, headline_rules, what_happened
from support.checks.invariants import find_contradictions

SIZE = 8 * 2**30
LIMIT = int(SIZE * 0.946)
GRAPHED, COLLECTED, UNSHARED = "container-disk-was-full", "container-volume-full", "container-started-without-share"


def disk_graph(used_at, written_at=lambda second: min(second, 3000) * 10**6):
    """Return a sample of CT 201 for each minute."""
    columns = (
        {"at": epoch(second), "disk": used_at(second), "diskwrite": written_at(second)}
        for second in range(0, END + 1, 60)
    )
    return graphs(*(journal_line("pve2-vm/201", maxcpu=1, cpu=0, maxdisk=SIZE, **row) for row in columns))


def filling(second):
    return LIMIT - max(0, 3000 - second) * 10**6


def collected_space(**columns):
    usual = {"vmid": 201, "option": "rootfs", "mount": "/", "state": "present", "size": SIZE, "used": LIMIT}
    row = usual | {"available": 0, "inodes": 500_000, "free_inodes": 9000} | columns
    began = stamp(END).strftime("%Y-%m-%dT%H:%M:%S%z")
    return {"alpha/commands/container-space.txt": query_output("alpha", "container_space", [row], began)}


@pytest.mark.parametrize(
    ("used_at", "expected"),
    [
        (filling, [(3000, None)]),
        (lambda second: filling(second) if second < 4200 else SIZE // 2, [(3000, 4200)]),
        (lambda second: filling(second) - (second % 180) * 4096, [(3000, None)]),
        (lambda second: filling(second) - (9 * 10**6 if second == 4020 else 0), [(3000, None)]),
    ],
    ids=["still full", "cleaned up", "small files come and go", "refilled after a log rotation"],
)
def test_a_root_disk_is_full_from_its_plateau_until_space_is_freed(used_at, expected):
    report = analyzed(files=disk_graph(used_at))
    assert periods(report, "ct:201") == expected
    assert headline_rules(report) == {GRAPHED}
    assert ("container-out-of-space" in procedures(report)) is (expected[-1][1] is None)
    assert not list(find_contradictions(report))


@pytest.mark.parametrize(("percent", "is_reached"), [(94, True), (95, False)])
def test_the_rows_of_an_rrd_file_are_spot_checked_for_a_full_disk(percent, is_reached):
    def row(end):
        return {"maxcpu": 1, "cpu": 0, "maxdisk": SIZE, "disk": max(10**9, filling(end - epoch(0)))}

    store = store_from({f"alpha/{DB}/pve2-vm/201": rrd_file("pve2-vm/201", epoch(END), row)})
    assert store.may_reach_disk_usage(*store.subjects("guest"), percent) is is_reached


@pytest.mark.parametrize(
    "files",
    [
        disk_graph(lambda second: filling(second) - SIZE // 20),
        disk_graph(lambda _: LIMIT),
        disk_graph(filling, written_at=lambda second: second * 10**6),
        disk_graph(lambda second: LIMIT + second // 900 * 10**7),
        disk_graph(filling) | collected_space(available=SIZE - LIMIT),
    ],
    ids=["stops below the limit", "always at this level", "keeps writing", "grows in steps", "has no reserve"],
)
def test_a_disk_with_room_is_not_full(files):
    assert not rules(analyzed(files=files)) & {GRAPHED, COLLECTED}


def test_the_collected_state_confirms_a_full_disk_and_the_graph_dates_it():
    report = analyzed(files=disk_graph(filling) | collected_space())
    assert rules(report) & {GRAPHED, COLLECTED} == {COLLECTED}
    assert periods(report, "ct:201") == [(3000, None)]
    assert not list(find_contradictions(report))


@pytest.mark.parametrize(("option", "is_reported"), [("", True), (",ro=1", False)])
def test_a_full_mount_point_is_reported_unless_it_is_read_only(option, is_reported):
    configuration = {f"{NODE}/lxc/201.conf": f"hostname: b\nmp0: thin:vm-201-disk-1,mp=/srv{option}\n"}
    report = analyzed(files=configuration | collected_space(option="mp0", mount="/srv"))
    assert (COLLECTED in rules(report)) is is_reported


FAILED = (10, "systemd[1]: mnt-my\\x2dfilms.mount: Failed with result 'timeout'.")
NO_DISK = (10, "systemd[1]: Dependency failed for mnt-my\\x2dfilms.mount - /mnt/my-films.")
ROOT = "/dev/sda3 / ext4 rw 0 0\n"
MOUNTED = f"{ROOT}nas:/films /mnt/my-films nfs4 rw 0 0\n"


def mounted(second):
    return second, "systemd[1]: Mounted mnt-my\\x2dfilms.mount - /mnt/my-films."


def booted(*lines, source="/mnt/my-films/hd", mounts=None):
    """Analyze a boot that starts CT 201 from second 20 to 23."""
    start = [(second, text.replace("pvedaemon", "pve-guests")) for second, text in task(20, "vzstart", 201)]
    files = {f"{NODE}/lxc/201.conf": f"hostname: b\nonboot: 1\nmp0: {source},mp=/films\n", CFG: THIN + NFS}
    return analyzed((1, BOOT), *start, *lines, files=files | ({"alpha/proc/self/mounts": mounts} if mounts else {}))


def times_without_share(report):
    states = (state for state in report.history.intervals if state.state == "share_missing")
    return [(state.end and state.end.seconds_since(START), state.fields["closed_by"]) for state in states]


@pytest.mark.parametrize(
    ("lines", "mounts", "expected"),
    [
        ([FAILED], None, (None, "")),
        ([NO_DISK, *task(900, "vzreboot", 201)], ROOT, (None, "")),
        ([FAILED, mounted(800), *task(900, "vzreboot", 201)], None, (903, "started")),
        ([FAILED, *task(900, "vzreboot", 201)], MOUNTED, (903, "started")),
        ([mounted(40)], None, (40, "last_message")),
    ],
    ids=["failed", "restarted in vain", "mounted and restarted", "mounted manually", "mounted too late"],
)
def test_a_container_lacks_its_share_until_it_starts_with_it(lines, mounts, expected):
    report = booted(*lines, mounts=mounts)
    assert times_without_share(report) == [expected]
    assert UNSHARED in headline_rules(report)
    restarts = [step for repair in report.repairs for step in repair.steps if "pct reboot 201" in str(step)]
    assert len(restarts) == (expected[1] != "started")
    assert not list(find_contradictions(report))


def test_a_share_that_proxmox_ve_mounts_can_be_missing_too():
    report = booted(*polls("storage 'nas' is not online", 12, END), source="/mnt/pve/nas/films")
    assert [fields["mount"] for fields in fields_of(report, "share_missing")] == ["/mnt/pve/nas"]
    (incident,) = (each for each in report.incidents if len(each.findings) > 1)
    assert incident.id == report.summary.incident


@pytest.mark.parametrize(
    ("lines", "options"),
    [
        ([mounted(15)], {}),
        ([FAILED, mounted(21)], {}),
        ([FAILED], {"source": "/mnt/my-films-old"}),
        ([FAILED], {"mounts": MOUNTED}),
        ([(4000, "systemd[1]: Unmounted mnt-my\\x2dfilms.mount - /mnt/my-films."), mounted(4010)], {}),
        ([(30, "systemd[1]: Startup finished in 3.1s (kernel) + 26.2s (userspace) = 29.3s."), mounted(4010)], {}),
    ],
    ids=[
        "in time",
        "automounted by the start",
        "another path",
        "mounted at an unknown time",
        "remounted later",
        "added after the boot",
    ],
)
def test_a_container_that_may_have_found_its_share_is_not_reported(lines, options):
    assert UNSHARED not in rules(booted(*lines, **options))


def killed(limit, group):
    detail = (
        f"constraint=CONSTRAINT_{'MEMCG' if limit else 'NONE'},nodemask=(null),{limit}task_memcg=/lxc/201/ns/{group}"
    )
    return analyzed((900, f"kernel: oom-kill:{detail},task=java,pid=770,uid=100999"))


@pytest.mark.parametrize(
    ("limit", "group", "unit"),
    [
        ("oom_memcg=/lxc/201,", "system.slice/solr.service", "solr.service"),
        ("oom_memcg=/lxc/201/ns/system.slice/a.service,", "system.slice/a.service", "a.service"),
        ("global_oom,", "system.slice/system-kafka.slice/kafka@1.service", "kafka@1.service"),
        ("oom_memcg=/lxc/201,", "user.slice/user-0.slice/session-3.scope", None),
    ],
    ids=["limit of the container", "limit of the service", "node without memory", "no service"],
)
def test_the_service_of_a_killed_process_is_named_and_checked(limit, group, unit):
    report = killed(limit, group)
    checks = [
        step.remedy.command for step in report.steps if "pct exec 201 -- systemctl" in (step.remedy.command or "")
    ]
    assert [command.split()[-1] for command in checks] == ([unit] if unit else [])
    assert unit is None or unit in what_happened(report)


def test_a_full_subvolume_that_the_node_lists_too_is_one_incident_with_one_repair():
    listing = "Filesystem Type 1K-blocks Used Available Use% Mounted on\ntank/subvol-201-disk-0 zfs 9 9 0 100% /tank/subvol-201-disk-0\n"
    files = {f"{NODE}/lxc/201.conf": "hostname: b\nrootfs: tank:subvol-201-disk-0\n", "alpha/df.txt": listing}
    report = analyzed(files=files | {CFG: f"{THIN}zfspool: tank\n\tpool tank\n"} | collected_space())
    assert rules(report) == {COLLECTED, "share-full"}
    assert (len(report.incidents), len(report.repairs)) == (1, 1)
