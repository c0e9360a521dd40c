"""Names the one thing that a finding is about, in the grammar of interval subjects: `kind:name` or `kind:name@node`.

A subject has no time, PID or count, so it is the same when a fault recurs in a later bundle.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.index import FactMatch
from pveforensics.model import Finding
from pveforensics.rulepack.clauses import Rule

CLUSTER = "cluster:all"
"""The subject of a finding about several nodes that have no other thing in common."""

_THINGS_OF_A_NODE = frozenset(
    {"card", "certificate", "controller", "device", "disk", "filesystem", "hub", "link", "package", "pool"}
    | {"processor", "service", "storage", "volume"}
)
"""The kinds of states whose subject is a thing. The others, such as `ha` and `config`, are aspects of a node."""

_THINGS_OF_THE_CLUSTER = frozenset({"address", "ceph", "guest", "job", "osd"})
"""These keep their identity on any node, so their subjects name none."""

_UNLISTED_THINGS = frozenset(
    {"address", "card", "certificate", "controller", "disk", "osd", "pool", "service", "volume"}
)
"""A finding has lists for its guests, jobs and nodes, but can name only one thing of these kinds."""

_UNNAMED = frozenset({"", "several", "unknown"})

_KIND_OF_FIELD = {
    "jobid": "job",
    "guest": "guest",
    "sid": "guest",
    "vmid": "guest",
    "dev": "disk",
    "nic": "card",
    "slave": "card",
    "slave2": "card",
    "iface": "card",
    "ifname": "card",
    "bond": "card",
    "bridge": "card",
    "osd": "osd",
    "volume": "volume",
    "dataset": "volume",
    "storage": "storage",
    "pool": "pool",
    "unit": "service",
    "process": "service",
    "address": "address",
    "host": "address",
    "client": "address",
}
"""The fields that name a thing, the most specific first."""

_TITLE_FIELD = LazyPattern(r"\{(?P<step>\w+)\.fields\.(?P<field>\w+)")
_GUEST = LazyPattern(r"(?:(?:vm|ct):)?(?P<vmid>\d+)", re.IGNORECASE)


def subject_of_match(rule: Rule, finding: Finding, bound: Mapping[str, FactMatch], containers: frozenset[str]) -> str:
    """Return the subject of a finding before it is merged. `containers` has the VMIDs that belong to containers.

    It is the thing whose state the first step matched, or else a thing that the title names, or else the finding's only
    job, guest or storage, or else its node.
    """
    primary = bound[rule.find[0].name]
    things = (*_thing_in_state(primary), *_things_in_title(rule, bound), *_things_in_lists(finding, primary))
    # Such a finding is the same whichever nodes sent their configuration.
    is_cluster_wide = rule.class_ == "misconfiguration" and rule.merge is not None and rule.merge.on != "same"
    node = "" if is_cluster_wide else primary.node
    for thing in things:
        if subject := _complete_subject(thing, node, containers):
            return subject
    return f"node:{node}" if node else CLUSTER


def exclusive_thing(finding: Finding) -> str:
    """Return the thing that would be lost if a finding were merged into one about another thing, or an empty string."""
    return _without_node(finding.subject) if finding.subject_kind in _UNLISTED_THINGS else ""


def subject_of_group(members: Sequence[Finding]) -> str:
    """Return what merged findings have in common: their subject, the same thing on several nodes, or their node."""
    subjects = {member.subject for member in members}
    things = {_without_node(subject) for subject in subjects}
    if len(things) == 1:
        return min(subjects if len(subjects) == 1 else things)
    nodes = {node for member in members for node in member.nodes[:1]}
    return f"node:{min(nodes)}" if len(nodes) == 1 else CLUSTER


def subjects_of_members(members: Sequence[Finding]) -> tuple[str, ...]:
    """Return everything that merged findings are about, each subject once."""
    return tuple(dict.fromkeys(subject for member in members for subject in member.member_subjects))


def guests_in_state(primary: FactMatch) -> tuple[str, ...]:
    """Return the subjects of the guests that a configuration risk lists, such as those without a backup."""
    guests = re.findall(r"\b(?:vm|ct):\d+", primary.fields.get("guests", ""))
    # A long list is cut short, and then it no longer describes the whole finding.
    is_complete = primary.is_about("config") and primary.fields.get("count") == str(len(guests))
    return tuple(f"guest:{guest}" for guest in guests) if is_complete else ()


def aspects_in_state(subject: str, primary: FactMatch) -> tuple[str, ...]:
    """Return a narrower subject such as `ceph:health/full`, where one state covers unrelated problems."""
    problem = primary.fields.get("how")
    return (f"{subject}/{problem}",) if subject == "ceph:health" and problem else ()


def aspects_of(finding: Finding) -> frozenset[str]:
    """Return the narrower subjects that tell a finding apart from others with the same subject."""
    return frozenset(member for member in finding.member_subjects if member.startswith(f"{finding.subject}/"))


def _thing_in_state(primary: FactMatch) -> Iterator[str]:
    """Yield the thing whose state a match is. The network trouble of a node can be that of a single link."""
    thing = _without_node(primary.subject)
    kind, _, name = thing.partition(":")
    fields = primary.fields
    if kind in _THINGS_OF_A_NODE | _THINGS_OF_THE_CLUSTER:
        yield thing
    elif kind == "error":  # The subject of an unrecognized error contains that of the thing.
        yield name
    elif kind == "lock":
        yield f"guest:{name}"
    elif _is_trouble_of_one_link(fields):
        yield f"link:{primary.node}/{fields.get('peers', '')}/{fields.get('numbers', '')}"


def _is_trouble_of_one_link(fields: Mapping[str, str]) -> bool:
    has_one_link = len(fields.get("links", "").split()) == 1
    return has_one_link and fields.get("shape") in ("flapping", "link") and not fields.get("explained_by")


def _things_in_title(rule: Rule, bound: Mapping[str, FactMatch]) -> Iterator[str]:
    """Yield the things that the title names. Other fields, such as the process that noticed a fault, are incidental."""
    placeholders = [found for found in _TITLE_FIELD.finditer(rule.title) if found["step"] in bound]
    values = {found["field"]: bound[found["step"]].fields.get(found["field"], "") for found in placeholders}
    for field, kind in _KIND_OF_FIELD.items():
        if field in values:
            yield f"{kind}:{values[field]}"


def _things_in_lists(finding: Finding, primary: FactMatch) -> Iterator[str]:
    """Yield the only job, guest or storage of a finding. Where a node is at fault, these are only its victims."""
    is_host_memory = primary.is_about("memory") and primary.fields.get("scope") != "group"
    if is_host_memory or primary.is_about("node"):
        return
    for kind, names in (("job", finding.jobs), ("guest", finding.guests), ("storage", finding.storages)):
        if len(names) == 1:
            yield f"{kind}:{names[0]}"


def _complete_subject(thing: str, node: str, containers: frozenset[str]) -> str:
    """Return the subject for `kind:name` on a node, or an empty string if the name is not that of one thing."""
    kind, _, name = thing.partition(":")
    if name in _UNNAMED or len(name.split()) > 1:
        return ""
    if kind == "guest":
        return _guest_subject(name, containers)
    if kind == "link":  # Both ends log the same link.
        *ends, number = name.split("/")
        return f"link:{'/'.join(sorted(ends))}/{number}"
    if kind == "service":
        thing = thing.removesuffix(".service")
    return f"{thing}@{node}" if node and kind not in _THINGS_OF_THE_CLUSTER else thing


def _guest_subject(name: str, containers: frozenset[str]) -> str:
    """Return `guest:vm:100` or `guest:ct:100`. Many messages call a container a VM, or give only its VMID."""
    guest = _GUEST.fullmatch(name)
    if guest is None:
        return ""
    is_container = guest["vmid"] in containers or name.lower().startswith("ct")
    return f"guest:{'ct' if is_container else 'vm'}:{guest['vmid']}"


def _without_node(subject: str) -> str:
    """Return the thing of a subject. The name of a unit such as `ceph-osd@7` has an `@` of its own."""
    return subject.rsplit("@", 1)[0]
