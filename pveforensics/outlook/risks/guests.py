"""Configuration risks of guests, storages and nodes, such as missing backups or nearly full pools."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.setting_lines import lines_of_options, lines_of_settings
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot, join_names
from pveforensics.outlook.risks import make_risk
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.standalone import is_standalone
from pveforensics.setup.dependencies.jobs import lacks_backup_job
from pveforensics.setup.parts import Guest, is_set, name_guests

FULL_PERCENT = 95.0
_FULL_METADATA_PERCENT = 90.0


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `config:<topic>@<node>` states of storages, backups, guests, replication, journal and watchdog."""
    yield from _mounts(view, configuration)
    yield from _full_storages(view, configuration)
    yield from _full_zfs_pools(view)
    yield from _full_thin_pools(view)
    yield from _full_root(view)
    yield from _backups(view, configuration)
    if not is_standalone(view):
        yield from _guests_outside_ha(configuration)
    yield from _unsafe_caches(configuration)
    yield from _disabled_replication(view, configuration)
    yield from _journals(view)
    yield from _default_watchdogs(view)


def _default_watchdogs(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes that use softdog, unless their log already names the watchdog driver.

    The driver in sysfs decides (`loaded`). Without it, the HA settings only suggest the driver (`softdog`), because
    watchdog-mux loads softdog only if /dev/watchdog does not exist yet (pve-ha-manager:src/watchdog-mux.c).
    """
    drivers = {dump.node: dump for dump in view.dumps_of_known_nodes("watchdog_identity")}
    for node, driver in drivers.items():
        if driver.fields["identity"] == "Software Watchdog" and not view.events_of(node, "watchdog_driver"):
            yield make_risk("watchdog", node, "loaded", driver.evidence)
    for dump in view.dumps_of_known_nodes("ha_defaults"):
        is_default = "is_cut" not in dump.fields and dump.fields.get("WATCHDOG_MODULE", "") in ("", "softdog")
        if is_default and dump.node not in drivers and not view.events_of(dump.node, "watchdog_driver"):
            lines = lines_of_settings(view, dump.evidence[0], r"ha_defaults\.WATCHDOG_MODULE")
            yield make_risk("watchdog", dump.node, "softdog", lines)


def _guests_outside_ha(configuration: Configuration) -> Iterator[Interval]:
    """Yield the guests that start at boot without HA, if HA manages any guest."""
    if not any(each.should_run for each in configuration.resources or ()):
        return
    guests = configuration.guests.values()
    started = [each for each in guests if not each.template and each.options.get("onboot") == "1"]
    outside = [(each, each.lines.get("onboot")) for each in started if not configuration.is_under_ha(each.sid)]
    yield from _by_node("unwatched", "not_under_ha", outside)


def _unsafe_caches(configuration: Configuration) -> Iterator[Interval]:
    """Yield the guests with disks whose flushes QEMU ignores."""
    for guest in configuration.guests.values():
        if disks := [disk for disk in guest.disks if disk.options.get("cache") == "unsafe"]:
            lines = distinct_lines(*(disk.evidence for disk in disks))
            keys = ", ".join(disk.key for disk in disks)
            yield make_risk("cache", guest.node, "unsafe", lines, guest=guest.sid, disks=keys)


def _disabled_replication(view: TimelineIndex, configuration: Configuration) -> Iterator[Interval]:
    """Yield the disabled jobs, whose replicas remain in place and grow older."""
    for job in configuration.jobs or ():
        if not job.disabled or job.removing:
            continue
        guest = configuration.guest_of(job.vmid)
        node, sid = (guest.node, guest.sid) if guest is not None else (job.source, "")
        others = [each.target for each in configuration.jobs_of(job.vmid) if not each.disabled and not each.removing]
        lines = lines_of_options(view, job.evidence, "disable")
        yield make_risk("replication", node, job.id, lines, guest=sid, target=job.target, others=join_names(others))


def _full_root(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the rows of `df` that show a nearly full root file system."""
    for dump in view.dumps("df"):
        for row in dump.rows:
            if row["mount"] == "/" and FULL_PERCENT <= _number(row.get("percent", "")) < 100:
                yield make_risk("root", dump.node, "nearly_full", lines_of_rows(dump, row), percent=row["percent"])


def _mounts(view: TimelineIndex, configuration: Configuration) -> Iterator[Interval]:
    """Yield the directory storages on a separate file system that lack `is_mountpoint`.

    If that file system is not mounted, PVE still uses the directory and fills the root file system.
    """
    df_by_node = {dump.node: dump for dump in view.dumps_of_known_nodes("df")}
    for storage in (configuration.storages or {}).values():
        path = storage.mounted_by_hand
        for node in filter(storage.is_usable_on, configuration.nodes) if path and not storage.disabled else ():
            if node not in df_by_node:
                why = f"the `df` output of {node} is missing, so it is unknown whether {path} (storage {storage.id}) is a separate file system"
                lines = distinct_lines(storage.evidence)
                yield make_risk("mounts", node, "not_marked", lines, present="unknown", why=why)
            elif row := next((row for row in df_by_node[node].rows if row["mount"].rstrip("/") == path), None):
                lines = distinct_lines(
                    *lines_of_options(view, storage.evidence, "path"), df_by_node[node].line_of_row(row)
                )
                yield make_risk("mounts", node, "not_marked", lines, storage=storage.id, path=path)


def _full_storages(view: TimelineIndex, configuration: Configuration) -> Iterator[Interval]:
    """Yield the active storages that `pvesm status` shows as nearly full, with the number of guests that use them.

    A shared storage is reported only for the first node that shows it.
    """
    reported_shares = set()
    for dump in view.dumps_of_known_nodes("pvesm_status"):
        for row in dump.rows:
            percent = row.get("percent", "").rstrip("%")
            # A storage without any free space is a failure, not a risk.
            if row.get("status") != "active" or row.get("available") == "0" or _number(percent) < FULL_PERCENT:
                continue
            storage = row.get("storage", "")
            if storage in reported_shares:
                continue
            if (configured := configuration.storage(storage)) and configured.shared:
                reported_shares.add(storage)
            guests = sum(guest.node == dump.node for guest in configuration.guests_on(storage).values())
            lines = lines_of_rows(dump, row)
            yield make_risk(
                "capacity", dump.node, "storage", lines, storage=storage, percent=percent, guests=guests or ""
            )


def _full_zfs_pools(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the ZFS pools that are full or nearly full."""
    for dump in view.dumps_of_known_nodes("zpool_status"):
        percent = dump.fields.get("cap", "").rstrip("%")
        if _number(percent) >= FULL_PERCENT:
            yield make_risk("capacity", dump.node, "pool", dump.evidence, storage=dump.fields["pool"], percent=percent)


def _full_thin_pools(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the LVM thin pools whose data or metadata is nearly full. A full pool is a failure, not a risk."""
    for dump in view.dumps_of_known_nodes("lvs"):
        for row in dump.rows:
            # Empty columns of `lvs` leave no trace, so Data% and Meta% are recognized as the first two decimal numbers.
            percentages = [word for word in row.get("rest", "").split() if re.fullmatch(r"\d{1,3}[.,]\d{1,2}", word)]
            is_thin_pool = row.get("attr", "").startswith("t")
            if not is_thin_pool or len(percentages) < 2:
                continue
            data, metadata = map(_number, percentages[:2])
            is_nearly_full = data >= FULL_PERCENT or metadata >= _FULL_METADATA_PERCENT
            if is_nearly_full and max(data, metadata) < 100:
                facts = {"storage": f"{row['vg']}/{row['lv']}", "percent": f"{data:g}", "metadata": f"{metadata:g}"}
                yield make_risk("capacity", dump.node, "thin_pool", lines_of_rows(dump, row), **facts)


def _number(text: str) -> float:
    """Parse a percentage with a decimal point or comma. Return 0 for any other text."""
    return float(text.replace(",", ".")) if re.fullmatch(r"\d{1,3}(?:[.,]\d{1,4})?", text, re.ASCII) else 0.0


def _backups(view: TimelineIndex, configuration: Configuration) -> Iterator[Interval]:
    """Yield the backup jobs whose storage is unavailable, and the guests that no job covers."""
    # A cut file may lack a job, or the line that disables its last one.
    dump = next(view.uncut_dumps("jobs_cfg"), None)
    if dump is None:
        return
    jobs = [row for row in dump.rows if row["_type"] == "vzdump" and is_set({"enabled": "1", **row}, "enabled")]
    for job in jobs:
        storage = configuration.storage(job.get("storage", ""))
        if storage is not None and (job.get("script") or any(view.dumps("vzdump_hook"))):
            continue  # A hook script can enable the storage for the duration of its job.
        if job.get("storage") and configuration.storages is not None and (storage is None or storage.disabled):
            fault = "disabled" if storage is not None else "not defined"
            disabled = lines_of_options(view, storage.evidence, "disable") if storage is not None else ()
            lines = (*lines_of_options(view, dump.line_of_row(job), "storage"), *disabled)
            yield make_risk("backup", "", "no_storage", lines, job=job["_id"], storage=job["storage"], fault=fault)
    yield from _guests_without_backup(view, configuration, dump, jobs)


def _guests_without_backup(
    view: TimelineIndex, configuration: Configuration, dump: Snapshot, jobs: Sequence[Mapping[str, str]]
) -> Iterator[Interval]:
    """Yield a risk for each node with guests that no backup job selects. Templates are ignored."""
    guests = [guest for guest in configuration.guests.values() if not guest.template]
    unprotected = [(guest, guest.evidence) for guest in guests if lacks_backup_job(view, guest.vmid, guest.node)]
    options = ("exclude", "vmid", "node")
    selections = [line for job in jobs for line in lines_of_options(view, dump.line_of_row(job), *options)[:1]]
    # Backup jobs belong to the cluster, so the risks of all nodes become one finding.
    in_order = sorted((guest for guest, _ in unprotected), key=lambda guest: guest.sid)
    of_cluster = {"all_guests": name_guests(in_order, 12), "total": str(len(in_order))}
    for risk in _by_node("backup", "none", unprotected, tuple(selections[:2]) or dump.evidence[:1]):
        guest_ids = " ".join(guest.sid for guest in in_order if guest.node == risk.node)
        yield replace(risk, fields={**risk.fields, **of_cluster, "guest_ids": guest_ids})


def _by_node(
    topic: str, what: str, guests: Iterable[tuple[Guest, Evidence | None]], first_lines: tuple[Evidence, ...] = ()
) -> Iterator[Interval]:
    """Yield one risk per node that lists its affected guests. Each guest is given with the line to cite."""
    for node, found in sorted(group_by_key((guest.node, (guest, line)) for guest, line in guests).items()):
        lines = (*first_lines, *distinct_lines(*(line for _, line in found))[:6])
        names = name_guests([guest for guest, _ in found], 12)
        yield make_risk(topic, node, what, lines, guests=names, count=len(found))


def _journals(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes that keep their journal only in memory and have no text syslog.

    Such a journal is lost in the very reboot that it would explain.
    """
    nodes_with_syslog = {
        each.node
        for each in view.timeline.sources
        if re.search(r"/var/log/(?:syslog|messages|daemon\.log)(?:\.|$)", f"/{each.path}")
    }
    nodes_with_persistent_journal = {each.node for each in view.timeline.sources if "var/log/journal/" in each.path}
    found: dict[str, Interval] = {}
    for dump in view.dumps_of_known_nodes("journald_conf"):
        if (setting := dump.fields.get("Storage", "")) in ("volatile", "none"):
            lines = lines_of_settings(view, dump.evidence[0], r"journald_conf\.Storage")
            found.setdefault(dump.node, make_risk("journal", dump.node, "volatile", lines, setting=setting))
    for source in view.timeline.sources:
        if "run/log/journal/" in source.path and source.node and source.node not in nodes_with_persistent_journal:
            line = Evidence(source.path, 1, source.node, "a journal below /run/log/journal", derived=True)
            found.setdefault(source.node, make_risk("journal", source.node, "volatile", (line,)))
    yield from (risk for node, risk in found.items() if node not in nodes_with_syslog)
