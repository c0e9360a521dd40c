"""What shows that a ZFS pool is missing, what it is called, and whether anything needs it."""

import pytest
from support.bundles.pve import case, commands_of, excerpt
from support.bundles.task_logs import TaskLog
from support.checks.case_facts import fields_of, missing_from

STORAGE_FILE = "alpha/etc/pve/storage.cfg"
VM_FILE = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
ON_TANK = "zfspool: fast\n\tpool tank/guests\n\tcontent images\n"
INACTIVE = "Name Type Status Total Used Available %\nfast zfspool inactive 0 0 0 0.00%\n"
NOT_ACTIVATED = "could not activate storage 'fast', zfs error: cannot import 'tank': no such pool available"
SUSPENDED = "  pool: tank\n state: SUSPENDED\nconfig:\n\n\tNAME  STATE READ WRITE CKSUM\n\ttank  UNAVAIL 0 0 0\n"


def pool_list(pool):
    heading = "NAME SIZE ALLOC FREE CKPOINT EXPANDSZ FRAG CAP DEDUP HEALTH ALTROOT"
    return f"{heading}\n{pool} 1.81T 410G 1.41T - - 3% 22% 1.00x ONLINE -\n"


def storage_failures(files):
    return [finding for finding in case(files).findings if finding.class_ == "storage_failure"]


@pytest.mark.parametrize(
    "files",
    [
        {"alpha/terminal.txt": f"root@alpha:~# pvesm status\n{NOT_ACTIVATED}\n\n{INACTIVE}"},
        excerpt(*(f"01:00:{poll}0 pvestatd[900]: {NOT_ACTIVATED}" for poll in range(4))),
        excerpt(
            "01:00:00 pvestatd[900]: zfs error: cannot open 'tank': no such pool",
            f"01:00:00 pvestatd[900]: {NOT_ACTIVATED}",
        ),
    ],
    ids=["output", "journal", "both errors"],
)
def test_the_error_of_a_storage_names_its_pool_without_storage_cfg(files):
    (missing,) = storage_failures(files)
    assert (missing.rule, missing.storages) == ("pool-missing", ("fast",))
    assert missing.title.startswith("ZFS pool tank ")


@pytest.mark.parametrize(
    ("files", "is_missing"),
    [
        ({}, False),
        ({STORAGE_FILE: ON_TANK}, False),
        ({STORAGE_FILE: ON_TANK, "alpha/zpool-list.txt": pool_list("tank")}, False),
        ({STORAGE_FILE: ON_TANK, "alpha/zpool-status.txt": SUSPENDED}, False),
        ({"alpha/zpool-list.txt": pool_list("rpool")}, False),
        ({STORAGE_FILE: ON_TANK, "alpha/zpool-list.txt": pool_list("rpool")}, True),
    ],
)
def test_an_inactive_storage_lacks_its_pool_only_if_a_listing_shows_that(files, is_missing):
    rules = {finding.rule for finding in storage_failures({"alpha/pvesm-status.txt": INACTIVE, **files})}
    assert rules
    assert ("pool-missing" in rules) is is_missing


def test_an_inactive_storage_without_an_error_is_repaired_from_the_state_of_its_pool():
    (repair,) = case({"alpha/pvesm-status.txt": INACTIVE}).repairs
    assert "zpool status" in repair.steps[0].text


def after_failed_import(pool="hdd", error="no such pool available", **files):
    log = TaskLog()
    unit = f"zfs-import@{pool.replace('-', chr(92) + 'x2d')}.service"
    log.say(100, f"zpool[801]: cannot import '{pool}': {error}")
    log.say(100, f"systemd[1]: {unit}: Main process exited, code=exited, status=1/FAILURE")
    log.say(100, f"systemd[1]: {unit}: Failed with result 'exit-code'.")
    log.others |= {STORAGE_FILE: ON_TANK, **files}
    return log


def failed_unit(log):
    (finding,) = (finding for finding in log.analyze().findings if finding.rule == "base-service-failed")
    return finding


@pytest.mark.parametrize(("pool", "error"), [("hdd", "no such pool available"), ("old-data", "I/O error")])
def test_the_import_of_an_unused_pool_has_its_reason_and_is_not_repeated(pool, error):
    log = after_failed_import(pool, error)
    (outage,) = (fields for fields in fields_of(log.analyze(), "down") if "unit" in fields)
    assert (outage["pool"], outage["pool_use"]) == (pool, "unused")
    assert not missing_from(outage["reason"], pool, error)
    changes = [command.split()[1] for command in commands_of(failed_unit(log)) if command.startswith("systemctl")]
    assert "disable" in changes
    assert "start" not in changes


@pytest.mark.parametrize(
    "files",
    [
        {STORAGE_FILE: "zfspool: slow\n\tpool hdd/guests\n"},
        {STORAGE_FILE: "dir: dumps\n\tpath /hdd/dump\n\tcontent backup\n"},
        {STORAGE_FILE: ""},
        {"alpha/etc/pve/nodes/alpha/lxc/200.conf": "arch: amd64\nhostname: wiki\nmp0: /hdd/media,mp=/media\n"},
        {"alpha/zpool-list.txt": pool_list("hdd")},
    ],
    ids=["storage", "directory", "no storage.cfg", "bind mount", "imported"],
)
def test_the_import_of_a_pool_that_may_be_needed_is_not_disabled(files):
    commands = commands_of(failed_unit(after_failed_import(**files)))
    assert not [command for command in commands if "disable" in command]


@pytest.mark.parametrize(("pool", "is_over"), [("tank", True), ("hdd", False)])
def test_a_guest_that_starts_from_the_pool_ends_the_failure_of_its_import(pool, is_over):
    log = after_failed_import(pool, **{VM_FILE: "memory: 512\nscsi0: fast:vm-100-disk-0,size=8G\n"})
    log.run(120, 123, "qmstart", 100)
    assert (failed_unit(log).end is not None) is is_over
