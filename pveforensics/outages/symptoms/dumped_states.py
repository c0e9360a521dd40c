"""States that only files and command output show: failed units, packages, certificates and NIC errors."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.standalone import is_standalone, reports_no_cluster
from pveforensics.setup.service_table import PROXMOX_UNITS, RESULTS, unit_or_corosync
from pveforensics.timebase import DAY, SECOND, Instant

_VIRTUAL = LazyPattern(r"lo$|vmbr|tap|veth|fwbr|fwpr|fwln|bond|vlan|docker|wg|tun|.*\.\d+$")
"""Matches virtual interfaces, whose counters only repeat those of the underlying NIC."""


def damaged_packets(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the undated `damaged` state of `card:<interface>@<node>` for each NIC with a high error count."""
    newest = {(dump.node, row["iface"]): (dump, row) for dump in view.dumps("interface_counters") for row in dump.rows}
    for (node, iface), (dump, row) in newest.items():
        errors, packets = int(row["errors"]), int(row["packets"])
        # Unplugging a cable causes a few errors. TCP slows down once one in a few thousand packets is damaged.
        if not _VIRTUAL.match(iface) and errors >= max(1000, packets / 2000):
            percent = f"{100 * errors / (errors + packets):.2g}"
            fields = {"card": iface, "errors": f"{errors:,}", "packets": f"{packets:,}", "percent": percent}
            yield Interval(f"card:{iface}@{node}", "damaged", None, None, fields, lines_of_rows(dump, row))


PACKAGES = frozenset(
    {
        "corosync",
        "libknet1",
        "libknet1t64",
        "pve-cluster",
        "pve-ha-manager",
        "pve-manager",
        "pve-qemu-kvm",
        "qemu-server",
        "zfsutils-linux",
        "libpve-guest-common-perl",
    }
)
"""The packages whose versions rules may check."""


def installed_packages(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the undated `installed` state of `package:<name>@<node>` from `pveversion -v` or `dpkg -l`.

    The running kernel is reported as the package `kernel`.

    Rules use these states to check versions. Only the packages in `PACKAGES` are included, each once per node. Text in
    place of a version number is skipped.
    """
    seen = set()
    for dump in (*view.dumps("pveversion"), *view.dumps("dpkg_list")):
        rows = (row for row in dump.rows if row["package"] in PACKAGES)
        found = [(row["package"], row["version"], lines_of_rows(dump, row)) for row in rows]
        for package, version, lines in (("kernel", dump.fields.get("kernel", ""), dump.evidence), *found):
            if version[:1].isdigit() and (package, dump.node) not in seen:
                seen.add((package, dump.node))
                fields = {"package": package, "version": version, "kernel_package": _kernel_package(dump, version)}
                yield Interval(f"package:{package}@{dump.node}", "installed", None, None, fields, lines)


def _kernel_package(dump: Snapshot, release: str) -> str:
    """Return the version of the package that holds a kernel release of Proxmox VE 7 or earlier, if the dump lists it."""
    return next((row["version"] for row in dump.rows if row["package"] == f"pve-kernel-{release}"), "")


def expired_certificates(view: TimelineIndex, known: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield a state of `certificate:<file>@<node>` for each node certificate that has expired or is about to.

    The state is `expired` after the expiry date and `unrenewed` in the 14 days before it. The current time is taken to
    be the latest time in the logs or the dump. Each file is reported once, and only for current cluster members.
    """
    reported = set()
    for dump in view.dumps("certificate"):
        # A file in /etc/pve/nodes/<name>/ belongs to that node, regardless of where it was collected.
        path_parts = dump.evidence[0].path.split("/") if dump.evidence else [""]
        name = path_parts[-1]
        node = path_parts[-2] if path_parts[-3:-2] == ["nodes"] else dump.node
        # The web interface serves one of two files, and the node's own certificate comes first in the chain.
        # In other output it is recognized by its subject (pve-cluster:src/PVE/Cluster/Setup.pm `gen_pve_ssl_cert`).
        is_served = name in ("pve-ssl.pem", "pveproxy-ssl.pem")
        row = next((each for each in dump.rows if is_served or "PVE Cluster Node" in each.get("subject", "")), {})
        name = name if is_served else "pve-ssl.pem"
        now = max(filter(None, (dump.at, view.last_sign(dump.node))), default=None)
        expiry = Instant(whole_number(row.get("not_after")) * SECOND)
        if now is None or not expiry.us or node not in known.nodes or (name, node) in reported:
            continue
        # pveupdate renews a certificate in its last two weeks (pve-manager:bin/pveupdate), so one that expires sooner
        # has not been renewed.
        if expiry.us - now.us > 14 * DAY:
            continue
        reported.add((name, node))
        days = str(abs(expiry.us - now.us) // DAY)
        fields = {
            "file": name,
            "subject": row.get("subject", ""),
            "until": f"{expiry.as_datetime():%Y-%m-%d}",
            "days": days,
        }
        state = "expired" if expiry.us <= now.us else "unrenewed"
        yield Interval(f"certificate:{name}@{node}", state, None, None, fields, lines_of_rows(dump, row))


def failed_units(view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Return an open `down` state of `service:<unit>@<node>` for each failed unit that only status output shows."""
    logged = {state.subject for state in intervals if _explains_failed_unit(state)}
    dumps = [dump for node in view.nodes for dump in view.snapshots_of(node, "unit_status")]
    found: dict[str, Interval] = {}
    for dump in dumps:
        for row in dump.rows:
            failure = _unit_failure(view, dump, row)
            if failure is None or failure.subject in logged:
                continue
            # The first output counts, unless only a later one shows when the unit failed.
            known = found.get(failure.subject)
            if known is None or (known.start is None and failure.start is not None):
                found[failure.subject] = failure
    return iter(found.values())


def _explains_failed_unit(state: Interval) -> bool:
    """Return whether the log shows a failure, or a lasting stop at which the daemon may have exited with an error."""
    is_lasting_stop = state.qualified_state == "service.inactive" and state.end is None
    return is_lasting_stop or state.qualified_state == "service.down"


def _unit_failure(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> Interval | None:
    """Return the `down` state of a unit that has failed or is restarting after a failure, or None for other units."""
    unit = unit_or_corosync(row["unit"])
    result = row.get("result", "")
    is_restarting = row["active"] == "activating" and result
    if not unit or not (row["active"] == "failed" or is_restarting):
        return None
    # `silent` comes from the error of a command that could not reach the service, not from systemd.
    is_silent = result == "silent"
    if is_silent and unit == "corosync" and (reports_no_cluster(view, dump.node) or is_standalone(view)):
        return None  # A standalone node does not run corosync.
    if is_silent and _is_listed_as_stopped(view, dump.node, row["unit"]):
        return None
    fields = {
        "unit": unit,
        "ended": "silent" if is_silent else RESULTS.get(result, "failed"),
        "restarted": "no",
        "restarts": "0",
        "own": "yes" if unit in PROXMOX_UNITS else "",
        "reason": "",
        "count": "1",
        "closed_by": "",
    }
    start = row_time(view, dump.node, row.get("since", ""))
    return Interval(f"service:{unit}@{dump.node}", "down", start, None, fields, lines_of_rows(dump, row))


def _is_listed_as_stopped(view: TimelineIndex, node: str, unit: str) -> bool:
    """Return whether systemd shows that pve-cluster was stopped. That has its own state, and is not a failed unit."""
    rows = (row for dump in view.snapshots_of(node, "unit_status") for row in dump.rows if row["unit"] == unit)
    return unit == "pve-cluster.service" and any(row["active"] == "inactive" and row["since"] for row in rows)


_ARCHIVE = LazyPattern(r"/(?:\d{1,4}-)?(?P<package>[a-z0-9][a-z0-9+.-]+)_[^/]*$")

NEEDED = frozenset(
    {"proxmox-ve", "pve-manager", "pve-cluster", "corosync", "pve-ha-manager", "qemu-server", "pve-container"}
)
"""The packages that every Proxmox VE node needs.

For optional packages, `pveversion -v` prints the same text whether they are broken or were never installed.
"""


def broken_upgrades(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `broken` state of `packages:<how>@<node>`.

    `how` is `cut` (an apt run was interrupted), `failed` (dpkg reported an error), `half` (packages were left
    half-configured) or `missing`.
    """
    for node in view.nodes:
        yield from _interrupted_runs(view, node)
        yield from _dpkg_failures(view, node)
        newest = max(view.snapshots_of(node, "dpkg_log"), key=lambda dump: dump.fields.get("last", ""), default=None)
        if newest is not None and newest.fields.get("last") and newest.fields.get("cut"):
            at = row_time(view, node, newest.fields["last"])
            # dpkg may still have been at work when the log was collected, unless the node has gone down since.
            if _went_down_after(view, node, at):
                yield _broken(node, "half", at, newest.fields["cut"].split(), newest.evidence[:1], died="yes")
        for dump in view.snapshots_of(node, "pveversion"):
            # For a package that is not correctly installed, `pveversion -v` prints words instead of a version.
            if rows := [row for row in dump.rows if row["package"] in NEEDED and not row["version"][:1].isdigit()]:
                yield _broken(node, "missing", None, [row["package"] for row in rows], lines_of_rows(dump, *rows))
                break


def _went_down_after(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """Return whether the node has shut down or crashed since packages were changed at `at`.

    Usually the boot that includes `at` then has a known end. But the system log may stop before the change, so that
    `at` falls between the logged end of one boot and the start of the next. That counts too.
    """
    gaps = ((boot.end, boot.next_start) for boot in view.boots_of(node))
    is_in_gap = any(at and end and next_start and end.us <= at.us < next_start.us for end, next_start in gaps)
    return is_in_gap or boot_end_after(view, node, at) is not None


def _package_name(word: str) -> str:
    """Return the package that dpkg names, either directly or by the path of its archive."""
    archive = _ARCHIVE.search(word)
    return archive["package"] if archive else word


def _broken(
    node: str, how: str, start: Instant | None, packages: Sequence[str], lines: Sequence[Evidence | None], **facts: str
) -> Interval:
    """Return the `broken` state of a node's packages. `facts` become fields of at most 300 characters."""
    names = ", ".join(dict.fromkeys(map(_package_name, packages)))
    fields = {"how": how, "packages": names[:300], **{name: fact[:300] for name, fact in facts.items()}}
    return Interval(f"packages:{how}@{node}", "broken", start, None, fields, distinct_lines(*lines))


def _interrupted_runs(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the apt runs without a logged end that were followed by another run or by the end of the boot."""
    runs = group_by_key(
        (row["start"], (dump, row)) for dump in view.snapshots_of(node, "apt_history") for row in dump.rows
    )
    last_start = max(runs, default="")
    for start, rows in runs.items():
        if any(row.get("end") for _, row in rows):
            continue
        at = row_time(view, node, start)
        died = _went_down_after(view, node, at)
        # The last run of the current boot may still have been in progress when the bundle was collected.
        if died or start < last_start:
            first_dump, first_row = rows[0]
            facts = {"died": "yes" if died else "", "command": first_row.get("command", "")}
            packages = [row["package"] for _, row in rows]
            yield _broken(node, "cut", at, packages, [first_dump.line_of_row(first_row)], **facts)


def _dpkg_failures(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the last apt run if dpkg failed in it. Earlier failures may have been fixed by later runs.

    Without apt's term.log, use the errors that dpkg printed elsewhere.
    """
    runs = [(dump, row) for dump in view.snapshots_of(node, "apt_term") for row in dump.rows]
    events = view.events_of(node, "packages.failed")
    if runs:
        dump, row = max(runs, key=lambda run: run[1]["start"])
        if row["packages"]:
            start = row_time(view, node, row["start"])
            yield _broken(node, "failed", start, row["packages"].split(), [dump.line_of_row(row)], error=row["error"])
    elif events and not view.snapshots_of(node, "apt_term"):
        lines = [event.evidence[0] for event in events[:4] if event.evidence]
        yield _broken(node, "failed", events[0].at, [event.fields["package"] for event in events], lines)
