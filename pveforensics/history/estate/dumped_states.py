"""States that files and status dumps of a node show, and no log tells: failed units, packages, certificates, damaged packets."""

import re
from collections.abc import Iterator, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.history.estate import Estate
from pveforensics.history.evidence import distinct_lines, evidence_of_row, lines_of_rows, whole_number
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.episodes import boot_end_after
from pveforensics.history.trackers.services import OWN, RESULTS, unit_of
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.timebase import SECOND, Instant

_VIRTUAL = re.compile(r"lo$|vmbr|tap|veth|fwbr|fwpr|fwln|bond|vlan|docker|wg|tun|.*\.\d+$")
"""Interfaces without a cable of their own: their counters repeat those of the card below."""


def damaged_packets(view: TimelineIndex, _: Estate, __: Sequence[Interval]) -> Iterator[Interval]:
    """`card:<interface>@<n>` damaged, with open edges. Fields: `card`, `errors`, `packets`, `percent`."""
    newest = {(dump.node, row["iface"]): (dump, row) for dump in view.dumps("interface_counters") for row in dump.rows}
    for (node, iface), (dump, row) in newest.items():
        errors, packets = int(row["errors"]), int(row["packets"])
        # few errors come from plugs that were pulled; from one damaged packet in some thousand on TCP becomes slow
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
"""Those that rules ask for, or may."""


def installed_packages(view: TimelineIndex, _: Estate, __: Sequence[Interval]) -> Iterator[Interval]:
    """`package:<name>@<n>` installed, with open edges, as `pveversion -v` or `dpkg -l` showed it; also the kernel that ran. Fields: `package`, `version`."""
    seen = set()
    for dump in (*view.dumps("pveversion"), *view.dumps("dpkg_list")):
        found = [
            (row["package"], row["version"], lines_of_rows(dump, row))
            for row in dump.rows
            if row["package"] in PACKAGES
        ]
        for package, version, lines in (("kernel", dump.fields.get("kernel", ""), dump.evidence), *found):
            if version[:1].isdigit() and (package, dump.node) not in seen:
                seen.add((package, dump.node))
                yield Interval(
                    f"package:{package}@{dump.node}",
                    "installed",
                    None,
                    None,
                    {"package": package, "version": version, "kernel_package": _kernel_package(dump, version)},
                    lines,
                )


def _kernel_package(dump: Snapshot, release: str) -> str:
    """Return the version of the package that holds a kernel release of Proxmox VE 7 or earlier, if the dump lists it."""
    return next((row["version"] for row in dump.rows if row["package"] == f"pve-kernel-{release}"), "")


def expired_certificates(view: TimelineIndex, known: Estate, _: Sequence[Interval]) -> Iterator[Interval]:
    """`certificate:<file>@<n>` expired or unrenewed, of nodes that are members now, at the last moment that logs or the dump show."""
    reported = set()
    for dump in view.dumps("certificate"):
        folders = dump.evidence[0].path.split("/") if dump.evidence else [""]
        name, node = folders[-1], folders[-2] if folders[-3:-2] == ["nodes"] else dump.node
        # the web interface serves one of two files, in whose chain the node's own certificate comes first; printed ones are known by
        # what the cluster writes in their subject (pve-cluster:src/PVE/Cluster/Setup.pm `gen_pve_ssl_cert`)
        is_served = name in ("pve-ssl.pem", "pveproxy-ssl.pem")
        row = next((each for each in dump.rows if is_served or "PVE Cluster Node" in each.get("subject", "")), {})
        name = name if is_served else "pve-ssl.pem"
        seen = max(filter(None, (dump.at, view.last_sign(dump.node))), default=None)
        until = Instant(whole_number(row.get("not_after")) * SECOND)
        # pveupdate renews a node's certificate in its last two weeks (pve-manager:bin/pveupdate): one that is older than that was not renewed
        if (
            seen is None
            or not until.us
            or node not in known.nodes
            or until.us - seen.us > 14 * 86_400 * SECOND
            or (name, node) in reported
        ):
            continue
        reported.add((name, node))
        days = str(abs(until.us - seen.us) // (86_400 * SECOND))
        fields = {
            "file": name,
            "subject": row.get("subject", ""),
            "until": f"{until.as_datetime():%Y-%m-%d}",
            "days": days,
        }
        state = "expired" if until.us <= seen.us else "unrenewed"
        yield Interval(f"certificate:{name}@{node}", state, None, None, fields, lines_of_rows(dump, row))


def failed_units(view: TimelineIndex, _: Estate, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """`service:<unit>@<n>` down without an end, for units that a list shows as failed and that the logs do not tell of."""
    logged = {each.subject for each in intervals if each.state == "down" and each.subject.startswith("service:")}
    found: dict[str, Interval] = {}
    for dump, row in (
        (each, row) for node in view.nodes for each in view.snapshots_of(node, "unit_status") for row in each.rows
    ):
        unit = "corosync" if row["unit"] == "corosync.service" else unit_of(row["unit"])
        tried_again = row["active"] == "activating" and row.get("result")
        silent = row.get("result") == "silent"
        if not unit or not (row["active"] == "failed" or tried_again):
            continue
        if silent and unit == "corosync" and not view.cluster.members and len(view.timeline.snapshots) > 1:
            continue  # a node alone has no corosync to run
        fields = {
            "unit": unit,
            "ended": "silent" if silent else RESULTS.get(row.get("result", ""), "failed"),
            "restarted": "no",
            "restarts": "0",
            "own": "yes" if unit in OWN or unit == "corosync" else "",
            "reason": "",
            "count": "1",
            "closed_by": "",
        }
        start, subject = row_time(view, dump.node, row.get("since", "")), f"service:{unit}@{dump.node}"
        if subject not in logged and (subject not in found or (start is not None and found[subject].start is None)):
            found[subject] = Interval(subject, "down", start, None, fields, lines_of_rows(dump, row))
    return iter(found.values())


_ARCHIVE = re.compile(r"/(?:\d{1,4}-)?(?P<package>[a-z0-9][a-z0-9+.-]+)_[^/]*$")

NEEDED = frozenset(
    {"proxmox-ve", "pve-manager", "pve-cluster", "corosync", "pve-ha-manager", "qemu-server", "pve-container"}
)
"""Packages without which a node of Proxmox VE does not work; of the others `pveversion -v` says the same if they were never installed."""


def broken_upgrades(view: TimelineIndex, _: Estate, __: Sequence[Interval]) -> Iterator[Interval]:
    """`packages:<how>@<n>` broken: cut (the run broke off), failed (dpkg could not set them up), half (left half set up), or missing."""
    for node in view.nodes:
        yield from _broken_off_runs(view, node)
        yield from _failures(view, node)
        newest = max(view.snapshots_of(node, "dpkg_log"), key=lambda dump: dump.fields.get("last", ""), default=None)
        if newest is not None and newest.fields.get("last") and newest.fields.get("cut"):
            at = row_time(view, node, newest.fields["last"])
            if _went_down_after(view, node, at):
                yield _broken(node, "half", at, newest.fields["cut"].split(), newest.evidence[:1], died="yes")
        for dump in view.snapshots_of(node, "pveversion"):
            if rows := [row for row in dump.rows if row["package"] in NEEDED and not row["version"][:1].isdigit()]:
                yield _broken(node, "missing", None, [row["package"] for row in rows], lines_of_rows(dump, *rows))
                break


def _went_down_after(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """True if the boot in which packages were changed is over; its last line in a log may be older than the change."""
    unseen = (
        boot
        for boot in view.boots_of(node)
        if at and boot.end and boot.next_start and boot.end.us <= at.us < boot.next_start.us
    )
    return boot_end_after(view, node, at) is not None or any(unseen)


def _package_name(word: str) -> str:
    """Return the package that dpkg names, either directly or by the path of its archive."""
    archive = _ARCHIVE.search(word)
    return archive["package"] if archive else word


def _broken(
    node: str, how: str, start: Instant | None, packages: Sequence[str], lines: Sequence[Evidence | None], **facts: str
) -> Interval:
    names = ", ".join(dict.fromkeys(map(_package_name, packages)))
    fields = {"how": how, "packages": names[:300], **{name: fact[:300] for name, fact in facts.items()}}
    return Interval(f"packages:{how}@{node}", "broken", start, None, fields, distinct_lines(*lines))


def _broken_off_runs(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Runs of apt without an end, if something shows that they ended all the same: a later run, or the end of the boot."""
    runs = group_by_key(
        (row["start"], (dump, row)) for dump in view.snapshots_of(node, "apt_history") for row in dump.rows
    )
    for start, rows in runs.items():
        at = row_time(view, node, start)
        died = _went_down_after(view, node, at)
        if not any(row.get("end") for _, row in rows) and (
            died or start < max(runs)
        ):  # else it may have gone on while the bundle was made
            facts = {"died": "yes" if died else "", "command": rows[0][1].get("command", "")}
            yield _broken(node, "cut", at, [row["package"] for _, row in rows], [evidence_of_row(*rows[0])], **facts)


def _failures(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """The last run of apt, if dpkg failed in it: what came after may have mended what failed before. Else what dpkg printed elsewhere."""
    runs = [(dump, row) for dump in view.snapshots_of(node, "apt_term") for row in dump.rows]
    events = view.events_of(node, "packages.failed")
    if runs:
        dump, row = max(runs, key=lambda run: run[1]["start"])
        if row["packages"]:
            start = row_time(view, node, row["start"])
            yield _broken(
                node, "failed", start, row["packages"].split(), [evidence_of_row(dump, row)], error=row["error"]
            )
    elif events and not view.snapshots_of(node, "apt_term"):
        lines = [event.evidence[0] for event in events[:4] if event.evidence]
        yield _broken(node, "failed", events[0].at, [event.fields["package"] for event in events], lines)
