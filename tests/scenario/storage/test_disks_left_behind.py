"""A migration is named as the reason for a missing disk only if the bundle shows that it did not move that disk."""

import pytest
from support.bundles.storage_logs import CFG, END, analyzed, stamp, task

DIRECTORY = "dir: data\n\tpath /srv/data\n\tcontent images\n"
MARKED_SHARED = f"{DIRECTORY}\tshared 1\n"
SHARE = "nfs: data\n\tserver 192.0.2.3\n\texport /a\n\tcontent images\n"
VOLUME = "data:104/vm-104-disk-0.raw"


def on_beta(second, kind, result="OK"):
    lines = task(second, kind, 104)
    return [(at, text.replace("UPID:alpha", "UPID:beta").replace(" OK", f" {result}")) for at, text in lines]


def failed_start_after_migration(storage, *, has_returned=False):
    """Return a VM without HA that was stopped on alpha, migrated to beta, and then lacked its disk."""
    of_alpha = [*task(100, "qmstart", 104), *task(1000, "qmshutdown", 104), *task(1100, "qmigrate", 104)]
    of_beta = on_beta(1200, "qmstart", f"volume '{VOLUME}' does not exist")
    if has_returned:
        of_beta += on_beta(1300, "qmigrate")
        of_alpha += task(1400, "qmstart", 104)
    log = [(0, "CRON[70]: routine message"), *of_beta, (END, "CRON[70]: routine message")]
    home = "alpha" if has_returned else "beta"
    files = {
        CFG: storage,
        f"alpha/etc/pve/nodes/{home}/qemu-server/104.conf": f"name: cctv\nscsi0: {VOLUME},size=1G\n",
        "beta/var/log/syslog": "".join(f"{stamp(second).isoformat()} beta {text}\n" for second, text in log),
    }
    return analyzed(*of_alpha, files=files)


@pytest.mark.parametrize(
    ("storage", "why"),
    [(MARKED_SHARED, "marked_shared"), (DIRECTORY, None), (SHARE, None)],
    ids=["marked as shared", "local", "shared by nature"],
)
def test_a_migration_skips_the_disks_of_a_storage_that_is_marked_as_shared(storage, why):
    report = failed_start_after_migration(storage)
    (start,) = (state.fields for state in report.history.intervals if state.qualified_state == "task.failed")
    assert (start.get("left_why"), start.get("left_on")) == (why, why and "alpha")


@pytest.mark.parametrize(("storage", "is_named"), [(MARKED_SHARED, True), (DIRECTORY, True), (SHARE, False)])
def test_the_headline_names_the_migration_of_a_guest_that_then_started_on_its_former_node(storage, is_named):
    report = failed_start_after_migration(storage, has_returned=True)
    assert ("migration from alpha" in report.summary.headline) is is_named
