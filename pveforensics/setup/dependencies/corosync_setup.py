"""Which nodes were outside the cluster, and what their corosync lacks: its unit, or the files that the others have."""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.rings import ring_memberships
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval, Member, Snapshot
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.setup.dependencies.listings import ListedRow, last_change_of, listing_of
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction, epoch_time, last_boot_start
from pveforensics.setup.dependencies.node_name import find_rename, hosts_entries
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.quorum_votes import number_in_dump
from pveforensics.timebase import SECOND, Instant

_KEY = "/etc/corosync/authkey"
_LOCAL_CONF = "/etc/corosync/corosync.conf"
_SHARED_CONF = "/etc/pve/corosync.conf"
_VERSION = "totem.config_version"
_MUST_AGREE = LazyPattern(
    r"nodelist\..+\.(?:ring\d_addr|nodeid)|totem\.(?:secauth|crypto_cipher|crypto_hash|transport)"
)
_RESTART_S = 30
_EXIT_US = 5 * SECOND  # Corosync exits within this time after it has rejected its configuration.


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the unmet requirements of each node that is outside the cluster."""
    for node in (member.name for member in outsiders(view)):
        # A node without the cluster's copy was separated or reinstalled, and must not simply be reconnected.
        if not _settings_of(view, node, _SHARED_CONF):
            continue
        conf_defect = _missing_file(view, node, _LOCAL_CONF) or _rejected_conf(view, node) or _other_conf(view, node)
        defects = {
            Resource(ResourceKind.FILE, _LOCAL_CONF, node): conf_defect,
            Resource(ResourceKind.FILE, _KEY, node): _missing_file(view, node, _KEY) or _other_key(view, node),
            Resource(ResourceKind.UNIT, "corosync.service", node): _inactive_unit(view, node),
        }
        for part, defect in defects.items():
            if defect is not None:
                yield NodeFunction.COROSYNC_SETUP.requires(part, defect, RequirementPurpose.RUN)


@remembered
def _settings_by_file(view: TimelineIndex) -> Mapping[tuple[str, str], Mapping[str, Interval]]:
    files: dict[tuple[str, str], dict[str, Interval]] = {}
    for setting in view.timeline.settings:
        for line in setting.evidence[:1]:
            if line.path.endswith((_LOCAL_CONF[1:], _SHARED_CONF[1:])):
                path = _LOCAL_CONF if line.path.endswith(_LOCAL_CONF[1:]) else _SHARED_CONF
                files.setdefault((line.node, path), {})[setting.setting_key] = setting
    return files


def _settings_of(view: TimelineIndex, node: str, path: str) -> Mapping[str, Interval]:
    return _settings_by_file(view).get((node, path), {})


def _values_of(view: TimelineIndex, node: str, path: str = _LOCAL_CONF) -> dict[str, str]:
    return {key: setting.state for key, setting in _settings_of(view, node, path).items()}


def _listed_file(view: TimelineIndex, node: str, path: str) -> ListedRow | None:
    return listing_of(view, node, "corosync_files", "path").rows.get(path)


def _digest(view: TimelineIndex, node: str, path: str) -> str:
    row = _listed_file(view, node, path)
    return row["digest"] if row else ""


def _modified(view: TimelineIndex, node: str, path: str) -> Instant | None:
    row = _listed_file(view, node, path)
    return epoch_time(row["modified"]) if row else last_change_of(view, node, path[1:])


def _first_use(view: TimelineIndex, node: str, path: str) -> Instant | None:
    """Return when corosync first read a file in vain. A running corosync does not notice that it has changed."""
    starts = [run.start for run in corosync_runs(view, node)]
    errors = (at for at, _ in view.dated_events(node, "corosync_config_error", "corosync_config_version_mismatch"))
    return first_effect(view, node, _modified(view, node, path), (*starts, *errors))


def _model_for(view: TimelineIndex, node: str, path: str) -> Member | None:
    """Return the peer whose file is the right one. Without quorum, it is one on which that file is known to work."""
    if quorate := quorate_member(view):
        return quorate
    for peer in view.cluster.members:
        is_running = listed_service(view, peer.name, "corosync").active == "active"
        if is_running and (is_corosync_down(view, node) or _has_diverged(view, node, peer.name, path)):
            return peer
    return None


def _has_diverged(view: TimelineIndex, node: str, peer: str, path: str) -> bool:
    """Return whether it is the file of `node`, and not that of `peer`, that was changed."""
    if path == _LOCAL_CONF:
        return _values_of(view, node) != _values_of(view, node, _SHARED_CONF) == _values_of(view, peer)
    own = _modified(view, node, path)
    other = _modified(view, peer, path)
    return own is not None and other is not None and other.us < own.us


def _missing_file(view: TimelineIndex, node: str, path: str) -> NodeDefect | None:
    row = _listed_file(view, node, path)
    if row is None or row["state"] not in ("missing", "empty") or not is_corosync_down(view, node):
        return None
    peer = _model_for(view, node, path)
    is_available = peer is not None and _digest(view, peer.name, path)
    return NodeDefect(
        DefectKind.MISSING,
        actual=row["state"],
        evidence=distinct_lines(row.line),
        problem="missing",
        facts={"file": path, **peer_facts(view, peer if is_available else None)},
        since=_first_use(view, node, path) or _down_since(view, node),
    )


def _rejected_conf(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the error with which corosync exited. It is `rejected_everywhere` if the other nodes have it too."""
    failed = listed_service(view, node, "corosync").since
    modified = _modified(view, node, _LOCAL_CONF)
    if failed is None or not is_corosync_down(view, node) or (modified and modified.us > failed.us):
        return None
    logged = view.events_between(node, failed.us - _EXIT_US, failed.us + _EXIT_US, "corosync_config_error")
    errors = [event for _, event in logged if event.fields.get("error")]
    if not errors or any(_has_other_cause(view, error) for error in errors):
        return None
    peer = _model_for(view, node, _LOCAL_CONF)
    is_local = peer is not None and _is_conf_different(view, node, peer.name)
    return NodeDefect(
        DefectKind.MISMATCH,
        actual=errors[0].fields["error"].rstrip(". "),
        evidence=errors[0].evidence[:1],
        problem="rejected" if is_local or peer is None else "rejected_everywhere",
        facts={"file": _LOCAL_CONF, **peer_facts(view, peer if is_local else quorate_member(view))},
        since=_first_use(view, node, _LOCAL_CONF),
    )


def _has_other_cause(view: TimelineIndex, error: Event) -> bool:
    """Return whether an error is due to the key or to a changed host name, so that corosync.conf may be right."""
    if error.fields["error"].startswith("No valid name"):
        return find_rename(view, error.node) is not None
    return any("authkey" in line.text for line in error.evidence)


def _is_conf_different(view: TimelineIndex, node: str, peer: str) -> bool:
    has_other_digest = _digest(view, node, _LOCAL_CONF) != _digest(view, peer, _LOCAL_CONF)
    return has_other_digest or _values_of(view, node) != _values_of(view, peer)


def _other_conf(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a setting that differs from the cluster's. A node that is cut off merely misses newer versions."""
    peer = _model_for(view, node, _LOCAL_CONF)
    since = _first_use(view, node, _LOCAL_CONF)
    if peer is None or since is None:
        return None
    own = _settings_of(view, node, _LOCAL_CONF)
    model = _settings_of(view, peer.name, _LOCAL_CONF)
    keys = [key for key in own if _MUST_AGREE.fullmatch(key)]
    if is_corosync_down(view, node):
        keys.append(_VERSION)
    for key in keys:
        if key in own and key in model and own[key].state != model[key].state:
            return NodeDefect(
                DefectKind.MISMATCH,
                expected=model[key].state,
                actual=own[key].state,
                evidence=own[key].evidence + model[key].evidence,
                problem="setting",
                facts={"file": _LOCAL_CONF, "option": key.rpartition(".")[2], **peer_facts(view, peer)},
                since=since,
            )
    return None


def _other_key(view: TimelineIndex, node: str) -> NodeDefect | None:
    peer = _model_for(view, node, _KEY)
    own = _listed_file(view, node, _KEY)
    model = _listed_file(view, peer.name, _KEY) if peer else None
    if peer is None or own is None or model is None or own["digest"] == model["digest"]:
        return None
    since = _first_use(view, node, _KEY)
    if since is None or not own["digest"] or not _is_key_in_use(view, peer.name):
        return None
    facts = {"file": _KEY, **peer_facts(view, peer)}
    lines = distinct_lines(own.line, model.line)
    return NodeDefect(DefectKind.MISMATCH, evidence=lines, problem="key", facts=facts, since=since)


def _is_key_in_use(view: TimelineIndex, node: str) -> bool:
    """Return whether the key file of a node is older than its corosync process."""
    modified = _modified(view, node, _KEY)
    started = listed_service(view, node, "corosync").since
    return modified is not None and (started is None or modified.us <= started.us)


def _inactive_unit(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a corosync that was turned off, or that has been stopped for longer than a restart takes."""
    unit = listed_service(view, node, "corosync")
    if unit.active != "inactive" or _missing_file(view, node, _LOCAL_CONF):
        return None
    if unit.startup in ("masked", "disabled"):
        actual = unit.startup
    elif unit.since and unit.listed_at and unit.listed_at.seconds_since(unit.since) > _RESTART_S:
        actual = "stopped"
    else:
        return None
    since = _down_since(view, node)
    return NodeDefect(DefectKind.INACTIVE, "active", actual, evidence=unit.evidence, problem="unit", since=since)


def _down_since(view: TimelineIndex, node: str) -> Instant | None:
    """Return when corosync was stopped, or else the boot in which it did not start."""
    booted = last_boot_start(view, node)
    stopped = next((run.end for run in reversed(corosync_runs(view, node))), None)
    return max(filter(None, (booted, stopped)), default=None)


def is_corosync_down(view: TimelineIndex, node: str) -> bool:
    """Return whether systemd lists corosync as failed or stopped, and is not about to start it."""
    unit = listed_service(view, node, "corosync")
    return unit.is_down and not unit.is_waiting


@remembered
def outsiders(view: TimelineIndex) -> list[Member]:
    """Return the members whose command output shows them without corosync, or alone and without quorum."""
    if not view.cluster.is_from_corosync_conf or len(view.cluster.members) < 2:
        return []
    return [member for member in view.cluster.members if _is_outside(view, member)]


def _quorum_outputs(view: TimelineIndex, node: str) -> list[Snapshot]:
    """Return the outputs that state the quorum, which `pvecm nodes` does not."""
    return [dump for dump in view.snapshots_of(node, "quorum_status") if "quorate" in dump.fields]


def _is_outside(view: TimelineIndex, member: Member) -> bool:
    listed_at = listed_service(view, member.name, "corosync").listed_at
    if not is_corosync_down(view, member.name):
        dumps = _quorum_outputs(view, member.name)
        if not dumps or dumps[-1].fields.get("quorate") != "no" or number_in_dump(dumps[-1], "total") != member.votes:
            return False
        listed_at = dumps[-1].at
    joined = _last_shared_membership(view, member.name)
    return joined is None or (listed_at is not None and joined.us < listed_at.us)


@remembered
def quorate_member(view: TimelineIndex) -> Member | None:
    """Return a node of the largest partition that has quorum."""
    votes = {
        member: number_in_dump(dump, "total") or 0
        for member in view.cluster.members
        for dump in _quorum_outputs(view, member.name)[-1:]
        if dump.fields.get("quorate") == "yes"
    }
    return max(votes, key=votes.__getitem__, default=None)


def peer_facts(view: TimelineIndex, peer: Member | None) -> dict[str, str]:
    """Return the name of the node from which a repair copies a file, and the address of its SSH server."""
    if peer is None:
        return {}
    rows = (row for dump in view.dumps("members") for row in dump.rows if row.get("name") == peer.name)
    announced = [row["ip"] for row in rows if "ip" in row]
    resolved = [entry["address"] for entry in hosts_entries(view, peer.name, peer.name)]
    addresses = (*announced, *resolved, *peer.addresses)
    usable = (address for address in addresses if not address.startswith("127.") and address != "::1")
    return {"peer": peer.name, "peer_address": next(usable, peer.name)}


@remembered
def _last_shared_membership(view: TimelineIndex, node: str) -> Instant | None:
    return max((ring.at for ring in ring_memberships(view, node) if len(ring.members) > 1), default=None)


def first_effect(
    view: TimelineIndex, node: str, changed: Instant | None, times: Iterable[Instant | None]
) -> Instant | None:
    """Return the first of these times after both a change and the node's last membership with a peer."""
    earliest_us = max((at.us for at in (changed, _last_shared_membership(view, node)) if at), default=0)
    return min((at for at in times if at and at.us >= earliest_us), default=None)
