"""What is concluded without a stated error needs its own facts. The same failure without them concludes nothing."""

import pytest
from support.bundles.metric_files import JOURNAL, journal_line
from support.bundles.pve import case
from support.bundles.repair_logs import GUEST, START, RepairLog
from support.bundles.task_logs import CONTAINER_FILE, TaskLog
from support.checks.case_facts import all_stories, leading_incident
from support.simulations.changing_cluster import FAULT, PEERS, ChangingCluster

VM_FILE = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
MOUNT = "mount /dev/sdb1 /srv/share"
ENOENT, EACCES = 2, 13


@pytest.mark.parametrize(
    ("storage", "before", "was_moved", "is_told"),
    [
        ("fast", 40, False, True),
        ("fast", 100, False, False),
        ("slow", 40, False, False),
        ("slow", 40, True, True),
        ("dumps", 40, True, False),
    ],
)
def test_only_a_storage_of_the_guest_that_has_just_filled_up_is_told(storage, before, was_moved, is_told):
    log = TaskLog()
    log.task(20, "qmstart", 100)
    log.say(2000, "qmeventd[998]: Starting cleanup for 100")
    if was_moved:
        log.run(2200, 2210, "qmmove", 100)
    log.task(2300, "qmstart", 100)
    series, epoch = f"pve2-storage/alpha/{storage}", START.us // 10**6
    usage = ((second, before if second < 1900 else 100) for second in range(1500, 2100, 10))
    samples = "".join(journal_line(series, epoch + second, total=100, used=used) for second, used in usage)
    files = {f"alpha/{JOURNAL}": samples, VM_FILE: f"{GUEST}scsi0: fast:vm-100-disk-0\n"}
    contents = {"fast": "images", "slow": "images", "dumps": "backup"}
    sections = (f"dir: {name}\n\tpath /mnt/{name}\n\tcontent {content}\n\n" for name, content in contents.items())
    files["alpha/etc/pve/storage.cfg"] = "".join(sections)
    assert ("filled up" in all_stories(case(log.files() | files))) is is_told


def container_with_failed_hook(status, repair="", error=""):
    log = TaskLog()
    log.others[CONTAINER_FILE] += "hookscript: local:snippets/up.sh\nmp0: /srv/share,mp=/data\n"
    output = [f"run_buffer: 571 Script exited with status {status}", "lxc_init: 845 Failed to run lxc.hook.pre-start"]
    log.run(20, 22, "vzstart", 200)
    log.run(100, 102, "vzshutdown", 200)
    log.run(200, 202, "vzstart", 200, error or "startup for container '200' failed", output=output)
    if repair:
        log.sudo(900, repair)
    log.run(930, 932, "vzstart", 200)
    return case(log.files())


@pytest.mark.parametrize(
    ("status", "repair", "lack"),
    [
        (ENOENT, MOUNT, "bind mount source /srv/share"),
        (ENOENT, "mkdir /srv/share", "bind mount source /srv/share"),
        (EACCES, MOUNT, ""),
        (ENOENT, "mount /dev/sdb1 /mnt/usb", ""),
        (1, "ln -s /dev/zd16 /dev/zvol/tank/vm-200-disk-0", "device link"),
        (1, "ln -s /dev/zd16 /dev/zvol/tank/vm-105-disk-0", ""),
        (1, "pct resize 200 rootfs +2G", "disk was full"),
        (1, "pct resize 200 mp1 +2G", ""),
        (ENOENT, "pct resize 200 rootfs +2G", ""),
    ],
)
def test_the_only_fix_shows_a_cause_if_it_supplies_what_the_start_can_have_lacked(status, repair, lack):
    cause = leading_incident(container_with_failed_hook(status, repair)).cause
    assert cause.basis == ("weighed" if lack else "unknown")
    assert lack in cause.brief


@pytest.mark.parametrize(("has_task", "is_told"), [(False, True), (True, False)])
def test_a_stop_before_a_refused_start_is_unrequested_only_without_a_task(has_task, is_told):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    if has_task:
        log.task(1999, "qmstop", 100)
    log.say(2000, "qmeventd[998]: Starting cleanup for 100")
    log.task(2100, "qmstart", 100, status="VM is locked (backup)")
    assert ("without a stop or shutdown task" in all_stories(log.analyze())) is is_told


@pytest.mark.parametrize(
    ("script", "disables_entry"),
    [(r"-i 3s/^/#/", True), ("-i s/^/#/", False), ("3s/^/#/", False), ("-i 3s/^#//", False)],
)
def test_sed_disables_an_entry_only_if_it_comments_out_chosen_lines_in_place(script, disables_entry):
    log = RepairLog()
    log.sudo(100, f"sed {script} /etc/fstab")
    phrases = [action.phrase for action in log.analyze(rules=False).history.actions if action.phrase]
    assert bool(phrases) is disables_entry


@pytest.mark.parametrize(("rule", "second", "is_told"), [("pair", 5, True), ("other", 5, False), ("pair", 30, False)])
def test_only_an_earlier_edit_of_its_own_rule_has_misplaced_a_guest(rule, second, is_told):
    log = RepairLog()
    log.say(700, "pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'alpha'")
    log.task(710, "qmstart", 100, "root@pam", "no such logical volume pve/vm-100-disk-0", "pve-ha-lrm")
    request = f'"PUT /api2/extjs/cluster/ha/rules/{rule} HTTP/1.1" 200 25'
    files = {
        "alpha/etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n",
        "alpha/etc/pve/ha/rules.cfg": "node-affinity: pair\n\tnodes alpha,beta\n\tresources vm:100\n\tstrict 1\n",
        "alpha/var/log/pveproxy/access.log": f"192.0.2.5 - ada@pve [14/03/2026:02:{second:02}:00 +0000] {request}\n",
    }
    assert ("HA could place" in all_stories(case(log.files() | files))) is is_told


def cluster_with_replica():
    cluster = ChangingCluster()
    cluster.add_guest(100, "gamma", "tank")
    cluster.add_job(100, "gamma", "beta")
    cluster.task("gamma", 150, "qmstart", 100)
    cluster.replicate(100, "gamma", 170)
    return cluster


def test_a_manual_move_from_a_lost_node_explains_old_data():
    cluster = cluster_with_replica()
    cluster.write("ha/resources.cfg", "# none\n")
    cluster.lose((PEERS,), FAULT, quorate=PEERS)
    cluster.move_file(100, "beta", FAULT + 200)
    cluster.task("beta", FAULT + 220, "qmstart", 100)
    cluster.rejoin("gamma", FAULT + 300, dirty=True)
    assert "which had its replica" in all_stories(cluster.analyze())


def test_a_manual_return_to_the_original_disks_is_no_move_to_a_replica():
    cluster = cluster_with_replica()
    cluster.fence_gamma(100)
    cluster.write("ha/resources.cfg", "# none\n", FAULT + 400)
    cluster.task("beta", FAULT + 450, "qmshutdown", 100)
    cluster.move_file(100, "gamma", FAULT + 470)
    cluster.task("gamma", FAULT + 490, "qmstart", 100)
    assert "which had its replica" not in all_stories(cluster.analyze())


@pytest.mark.parametrize(("delay", "is_shared"), [(0, True), (600, False)])
def test_only_nodes_that_stop_together_point_to_their_power(delay, is_shared):
    cluster = ChangingCluster()
    for node, at in (("beta", FAULT), ("gamma", FAULT + delay)):
        cluster.say(node, at, "CRON", "(root) CMD (true)")
    if delay:
        cluster.lose((("alpha", "gamma"),), FAULT, quorate=("alpha", "gamma"))
        cluster.rejoin("beta", FAULT + 200, dirty=True)
        cluster.lose((PEERS,), FAULT + delay, quorate=PEERS)
    else:
        cluster.lose((("alpha",),), FAULT)
        cluster.rejoin("beta", FAULT + 200, dirty=True)
    cluster.rejoin("gamma", FAULT + delay + 210, dirty=True)
    conclusions = [incident.cause.text for incident in cluster.analyze().summary.incidents]
    assert any("such as power" in conclusion for conclusion in conclusions) is is_shared


@pytest.mark.parametrize(("onboot", "was_off", "is_told"), [(0, False, True), (1, False, False), (0, True, False)])
def test_start_at_boot_is_blamed_only_for_a_guest_that_lacks_it_and_ran_until_the_reboot(onboot, was_off, is_told):
    cluster = ChangingCluster()
    cluster.write("ha/resources.cfg", "# none\n")
    cluster.add_guest(100, "gamma", "tank", more=f"onboot: {onboot}\n")
    cluster.task("gamma", 150, "qmstart", 100)
    cluster.shut_down("gamma", FAULT, ha=False)
    if was_off:
        cluster.task("gamma", FAULT - 300, "qmshutdown", 100)
    else:
        upid = f"UPID:gamma:0000A1B3:00000384:{cluster.epoch(FAULT + 2):08X}:qmshutdown:100:root@pam:"
        cluster.say("gamma", FAULT + 2, "pve-guests", f"<root@pam> starting task {upid}")
        cluster.say("gamma", FAULT + 2, "pve-guests", f"shutdown VM 100: {upid}")
        cluster.say("gamma", FAULT + 5, "qmeventd", "Starting cleanup for 100")
        cluster.say("gamma", FAULT + 6, "pve-guests", f"<root@pam> end task {upid} OK")
    cluster.rejoin("gamma", FAULT + 100, ha=False)
    cluster.task("gamma", FAULT + 400, "qmstart", 100)
    assert ("Start at boot" in all_stories(cluster.analyze())) is is_told


@pytest.mark.parametrize(
    ("error", "is_named"), [("tar: Unexpected EOF in archive", True), ("tar: No space left on device", False)]
)
def test_only_an_archive_that_was_truncated_is_named_as_the_cause(error, is_named):
    log = TaskLog()
    archive = "vzdump-lxc-200-2026_03_13-01_00_00.tar.gz"
    status = "unable to restore CT 200 - command 'tar xpf -' failed: exit code 2"
    log.run(200, 210, "vzrestore", 200, status, output=[f"extracting archive '/mnt/usb/{archive}'", error])
    assert (archive in leading_incident(case(log.files())).headline) is is_named


@pytest.mark.parametrize(
    ("repaired", "started", "is_blamed"), [(290, 900, True), (290, 36_000, False), (28_000, 36_000, True)]
)
def test_a_short_failure_at_boot_does_not_account_for_a_guest_that_stayed_off_all_day(repaired, started, is_blamed):
    log = RepairLog()
    log.task(20, "qmstart", 101)
    log.say(95, "systemd-logind[512]: System is rebooting.")
    log.task(98, "qmshutdown", 101, "root@pam", program="pve-guests")
    log.say(109, "systemd-journald[301]: Journal stopped")
    log.say(160, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    log.say(170, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.")
    log.say(repaired, "systemd[1]: Started pve-cluster.service.")
    log.task(repaired + 10, "qmstart", 100, "root@pam", program="pve-guests")
    log.task(started, "qmstart", 101)
    report = case(log.files() | {"alpha/etc/pve/nodes/alpha/qemu-server/101.conf": "name: lab\n"})
    assert any(row.subject == "vm:101" and not row.planned for row in report.outages) is is_blamed
