"""What changed between two reports: nodes, versions, settings, and the changes that the new logs record."""

import posixpath
from collections.abc import Iterator

from pveforensics import model
from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Change, Cluster, Node
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.baselines import compare_configurations
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.schema import Difference
from pveforensics.compare.visibility import GUEST_CONFIGURATION, is_shared
from pveforensics.model.change_wording import name_subject
from pveforensics.model.wording import sort_names, with_actor
from pveforensics.setup.versions.settings import COROSYNC_CONF

_COMPONENT_NAMES = {
    "kernel": "Kernel",
    "qemu": "QEMU",
    "zfs": "ZFS",
    "bios": "BIOS",
    "nic-firmware": "NIC firmware",
    "disk-firmware": "Disk firmware",
}
_NOT_CHANGES = frozenset({"login", "routine"})
_HASH_DIGITS = 8
_NOT_SET = "not set"


def find_changes(old: ComparedReport, new: ComparedReport) -> tuple[list[Difference], list[str]]:
    """Return the differences, and the names of the items that both reports show to be the same everywhere.

    An item that only one report knows is in neither list.
    """
    edits = _edits_between(old, new)
    logged = _without_compared(_logged_after(old, new), edits)
    edited_files = {posixpath.basename(edit.file) for edit in edits}
    items = [*_cluster_items(old, new), *_file_items(old, new, edited_files), *_setting_items(edits, logged, new)]
    for name in sort_names(old.nodes.keys() & new.nodes.keys()):
        items += _node_items(old.nodes[name], new.nodes[name])
        items += _version_items(old.nodes[name], new.nodes[name], new, logged)
    known = [item for item in items if item.old and item.new]
    by_item = group_by_key((item.what, item) for item in known if item.old != item.new)
    differences = [*_membership_changes(old, new), *(item for on_nodes in by_item.values() for item in on_nodes)]
    changed = {item.what for item in differences}
    unchanged = list(dict.fromkeys(item.what for item in known if item.what not in changed))
    return [*differences, *_other_logged_changes(logged, differences, new)], unchanged


def _edits_between(old: ComparedReport, new: ComparedReport) -> list[model.Change]:
    """Return the settings that differ, as `--baseline` finds them. A JSON report does not hold the configuration."""
    edits = compare_configurations(old.bundle, new.bundle) if old.bundle and new.bundle else []
    return [edit for edit in edits if edit.file != COROSYNC_CONF]  # The items of the cluster cover this file.


def _without_compared(logged: list[Change], edits: list[model.Change]) -> list[Change]:
    """Return the changes apart from those that the new report itself found only by a comparison."""
    compared = {(edit.subject, edit.key) for edit in edits}
    return [change for change in logged if change.is_time_exact or (change.subject, change.key) not in compared]


def _setting_items(edits: list[model.Change], logged: list[Change], report: ComparedReport) -> Iterator[Difference]:
    """Yield each edit, with the time, node and user of the line that made it."""
    by_outcome = {(change.subject, change.key, change.new): change for change in logged if change.is_time_exact}
    for edit in edits:
        source = by_outcome.get((edit.subject, edit.key, edit.new), Change(node=edit.node))
        yield Difference(
            what=with_actor(f"Option {edit.key} of {name_subject(edit.subject)}", source.actor),
            node=source.node,
            old=edit.old or _NOT_SET,
            new=edit.new or _NOT_SET,
            at=source.at,
            kind="setting",
            evidence=report.lines(source.evidence[:1]),
        )


def _other_logged_changes(logged: list[Change], differences: list[Difference], new: ComparedReport) -> list[Difference]:
    """Return the logged changes, except for those that already date a difference."""
    dated = {(item.node, item.at, item.new) for item in differences if item.at}
    return [
        Difference(
            what=with_actor(each.what, each.actor),
            node=each.node,
            at=each.at,
            kind="logged",
            evidence=new.lines(each.evidence[:1]),
        )
        for each in logged
        if (each.node, each.at, each.new or _NOT_SET) not in dated
    ]


def _logged_after(old: ComparedReport, new: ComparedReport) -> list[Change]:
    """Return the changes in the new logs that were made after the old logs end."""

    def is_later(change: Change) -> bool:
        at = restore_time(change.at)
        return at is not None and old.end is not None and at.us > old.end.us

    return [each for each in new.document.changes if is_later(each) and not {each.kind, each.topic} & _NOT_CHANGES]


def _membership_changes(old: ComparedReport, new: ComparedReport) -> Iterator[Difference]:
    """Yield the nodes that joined or left. A node that merely sent no files is still a member."""
    before, after = ({member.name for member in each.document.cluster.members} for each in (old, new))
    if not before or not after:
        return
    for name in sort_names(before ^ after):
        was, now = ("not a member", "member") if name in after else ("member", "not a member")
        yield Difference(what="Cluster membership", node=name, old=was, new=now, kind="node")


def _cluster_items(old: ComparedReport, new: ComparedReport) -> Iterator[Difference]:
    # Without corosync.conf, the values of a report are defaults or inferences.
    if not all(any(source.kind == "corosync.conf" for source in each.intact_sources) for each in (old, new)):
        return
    before, after = _describe_cluster(old.document.cluster), _describe_cluster(new.document.cluster)
    for what, value in before.items():
        yield Difference(what=what, old=value, new=after[what], kind="setting")


def _describe_cluster(cluster: Cluster) -> dict[str, str]:
    switches = {
        "QDevice": cluster.qdevice,
        "two_node": cluster.two_node,
        "wait_for_all": cluster.wait_for_all,
        "last_man_standing": cluster.last_man_standing,
        "auto_tie_breaker": cluster.auto_tie_breaker,
    }
    return {
        "Cluster name": cluster.name,
        "Corosync links": str(cluster.links or ""),
        "Corosync token timeout": f"{cluster.token_ms} ms" if cluster.token_ms else "",
        "Expected votes": str(cluster.expected_votes or ""),
        **{what: "enabled" if is_enabled else "disabled" for what, is_enabled in switches.items()},
    }


def _file_items(old: ComparedReport, new: ComparedReport, compared: set[str]) -> Iterator[Difference]:
    """Yield the checksums of the cluster's configuration files, apart from those whose content was `compared`."""
    before, after = _checksums(old), _checksums(new)
    for name in sort_names((before.keys() & after.keys()) - compared):
        yield Difference(what=f"Checksum of {name}", old=before[name], new=after[name], kind="setting")


def _checksums(report: ComparedReport) -> dict[str, str]:
    """Return the checksum of each shared configuration file whose copies agree."""
    if report.is_redacted:
        return {}
    files = (
        (posixpath.basename(source.path), source.sha256[:_HASH_DIGITS])
        for source in report.intact_sources
        if is_shared(source) and (source.kind.endswith(".cfg") or source.kind == GUEST_CONFIGURATION)
    )
    return {name: hashes[0] for name, hashes in group_by_key(files).items() if len(set(hashes)) == 1}


def _node_items(old: Node, new: Node) -> Iterator[Difference]:
    yield Difference(what="Machine ID", node=new.name, old=old.machine_id, new=new.machine_id, kind="node")
    before, after = ", ".join(old.addresses), ", ".join(new.addresses)
    yield Difference(what="Corosync addresses", node=new.name, old=before, new=after, kind="setting")
    # A zone that was derived from UTC offsets changes with daylight saving time.
    if all("/" in (node.timezone or "") for node in (old, new)) and old.timezone_basis == new.timezone_basis:
        before, after = old.timezone or "", new.timezone or ""
        yield Difference(what="Time zone", node=new.name, old=before, new=after, kind="setting")


def _version_items(old: Node, new: Node, report: ComparedReport, logged: list[Change]) -> Iterator[Difference]:
    before = {(each.component, each.device): each.version for each in old.versions}
    for each in new.versions:
        name = _COMPONENT_NAMES.get(each.component, each.component)
        key = (new.name, each.component, each.version)
        updates = (change for change in logged if (change.node, change.component, change.new) == key)
        yield Difference(
            what=f"{name} of {each.device}" if each.device else name,
            node=new.name,
            old=before.get((each.component, each.device), ""),
            new=each.version,
            at=next((change.at for change in updates), None),
            kind="version",
            evidence=report.lines(each.evidence[:1]),
        )
