"""What a failure rests on, and whether the value of a changed setting explains it."""

import functools
import re
from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet

from msgspec import Struct, convert
from msgspec.structs import replace

from pveforensics.common.marks import WITHHELD
from pveforensics.model import Change, Finding, History, RequirementRow
from pveforensics.model.changes import HOST_KEYS, SECTION_KEY
from pveforensics.model.dependencies import DefectKind, Resource, ResourceKind
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.service_table import SERVICES

_INTERFACE_KINDS = ("bridge", "bond", "vlan", "nic", "card", "tag")
_WORD = re.compile(r"[\w./:-]+")
_PREFIX_LENGTH = re.compile(r"/\d{1,3}$")
_SPECIFIC_WORD = re.compile(r"(?=.{4})(?:/.*|.*[a-z].*\d.*|[\d.]{7,})")
_UNIT_FILE = re.compile(r"file:/etc/systemd/system/(?P<unit>[^/]+?)(?:\.service)?(?:\.d/.*)?")
_WEAR = (DefectKind.DOWN, DefectKind.FAILED, DefectKind.FULL, DefectKind.NO_INODES, DefectKind.READ_ONLY)
"""These defects also arise without any change, in a resource that was configured correctly."""
_ERRORS_THAT_QUOTE_AN_OPTION = ("bridge-missing", "volume-missing")
_KEYS_OF_DEFECTS = {
    DefectKind.DISABLED: ("disable", "enabled", "bridge-vlan-aware"),
    DefectKind.RESTRICTED: ("nodes", "map", "strict", "restricted"),
    DefectKind.MISMATCH: ("content",),
    DefectKind.INSUFFICIENT: ("mtu",),
    DefectKind.MISSING: ("bridge-vids",),
    DefectKind.FULL: ("quota", "refquota"),
    DefectKind.READ_ONLY: ("readonly",),
}


class ConfiguredPart(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of configured_parts.toml, whose heading describes the keys."""

    things: tuple[str, ...] = ()
    classes: tuple[str, ...] = ()
    rules: tuple[str, ...] = ()
    needs: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    software: tuple[str, ...] = ()
    software_errors: str = ""
    spans_cluster: bool = False
    ports: tuple[tuple[int, int], ...] = ()
    possible_ports: tuple[tuple[int, int], ...] = ()


PARTS = convert(read_table(__file__, "configured_parts.toml"), dict[str, ConfiguredPart])


class Prerequisites(Struct, frozen=True):
    """What a failure rests on: `things` such as `storage:nas`, their `parts`, and the `terms` that name what is wrong."""

    things: frozenset[str]
    parts: tuple[ConfiguredPart, ...]
    nodes: frozenset[str]
    terms: frozenset[str]
    need: RequirementRow | None = None
    refusal: str = ""
    """The error of a failed start, if it names something that the guest refers to and that is not there."""
    missing_volume: str = ""
    missing_bridge: str = ""
    suspect_software: tuple[str, ...] = ()
    """The prefixes of the packages to whose version the error of a failed start points."""
    distrusted_node: str = ""
    """The target of a transfer whose SSH host key was not accepted."""

    def is_touched_by(self, change: Change) -> bool:
        """Return whether a change concerns one of the things or parts, on a node where that matters."""
        if self.has_wear and _only_sets_up_storage(change):
            return False
        if self._counts_only_as_cause(change):
            return self.is_explained_by(change)
        if self._is_beside_refusal(change):
            return False
        is_local = not change.node or change.node in self.nodes
        if change.guest:
            return thing_of(change) in self.things and (self.need is None or self._is_needed_option(change))
        if is_local and (thing_of(change) in self.things or self._lost_named_value(change)):
            # Where the broken value is known, another key of the same section is beside the point.
            return self.need is None or not change.file or self.has_wear or self.is_explained_by(change)
        return self._is_of_a_part(change, is_local=is_local)

    def _counts_only_as_cause(self, change: Change) -> bool:
        """Return whether a change is either the very one that the error names, or has nothing to do with it."""
        return change.is_about("volume") or bool(self.distrusted_node)

    def _is_beside_refusal(self, change: Change) -> bool:
        """Return whether an option of a guest got a value that has nothing to do with what its start lacked."""
        is_known_value = bool(change.guest and change.key and change.new) and WITHHELD not in change.new
        return bool(self.refusal) and is_known_value and terms_in(self.refusal).isdisjoint(terms_in(change.new))

    def _is_of_a_part(self, change: Change, *, is_local: bool) -> bool:
        parts = (part for part in self.parts if is_local or part.spans_cluster)
        return any(change.subject.startswith((*part.settings, *part.software)) for part in parts)

    def is_explained_by(self, change: Change) -> bool:
        """Return whether a change brought in the value that is wrong, or took away the one that is needed."""
        if change.is_about("volume"):
            return change.subject == self.missing_volume
        if self.distrusted_node:
            return (change.subject, change.node) == (HOST_KEYS, self.distrusted_node)
        if change.guest and self.missing_bridge and f"bridge={self.missing_bridge}" in change.new.split(","):
            return self.missing_bridge not in terms_in(change.old)
        if change.kind != "config":
            return change.kind == "package" and self._is_suspect_package(change.subject)
        # Without the old value, a name in the new one may have been there, and working, all along.
        if not change.key or (self.has_wear and not change.old_source) or self._only_set_right_value(change):
            return False
        return not self.terms.isdisjoint(terms_in(change.old) ^ terms_in(change.new)) or self._has_deciding_key(change)

    def _is_suspect_package(self, package: str) -> bool:
        is_needed = self.need is not None and package == name_thing(self.need.needs)
        return is_needed or package.startswith(self.suspect_software)

    def _only_set_right_value(self, change: Change) -> bool:
        """Return whether an interface got the value that something else should have, and never had the wrong one."""
        need = self.need
        if need is None or need.defect != DefectKind.MISMATCH or not change.is_about("interface"):
            return False
        before, after = terms_in(change.old), terms_in(change.new)
        return need.expected in after - before and need.actual not in before

    def _has_deciding_key(self, change: Change) -> bool:
        """Return whether a change removed what is missing, or set the very option that makes it unusable."""
        if self.need is None:
            return change.key == SECTION_KEY and not change.new and change.name in self.terms
        if thing_of(change) == name_thing(self.need.needs):
            is_removal = change.key in (SECTION_KEY, "name") and self.need.defect == DefectKind.MISSING
            deciding_keys = next((keys for kind, keys in _KEYS_OF_DEFECTS.items() if kind == self.need.defect), ())
            if is_removal or change.key in deciding_keys:
                return True
        has_own_line = bool(change.guest) or change.is_about("firewall")
        return has_own_line and "=" not in change.new and not self.has_wear and self._cites(change)

    def is_software(self, change: Change) -> bool:
        """Return whether a change replaced a program that one of the parts runs on."""
        return any(change.subject.startswith(part.software) for part in self.parts)

    @property
    def has_wear(self) -> bool:
        """Whether the failure can also have begun by itself, long after any change."""
        if self.distrusted_node:
            return False
        return self.need is None or (self.need.defect in _WEAR and not self.need.needs.startswith("package:"))

    def _is_needed_option(self, change: Change) -> bool:
        """Return whether a change of a guest can have set the line that has the unmet need."""
        if change.key and change.actor and self.need and self.need.needs.startswith("volume:"):
            return False  # The API attaches only a volume that exists, so it was lost afterward.
        return not self.has_wear and (not change.key or (self._cites(change) and self.is_explained_by(change)))

    def _cites(self, change: Change) -> bool:
        lines = self.need.evidence if self.need else ()
        return any(line.text.startswith(f"{change.key}:") for line in lines)

    def _lost_named_value(self, change: Change) -> bool:
        """Return whether an interface or hosts entry has lost a value that is needed. The model no longer has it."""
        is_of_network = change.is_about("interface", "nic", "host")
        return is_of_network and self.is_explained_by(change)


def _only_sets_up_storage(change: Change) -> bool:
    """Return whether a change shows no more than that a storage was configured. One that hangs or fills up has worked."""
    is_added = change.is_about("storage") and change.key == SECTION_KEY and not change.old
    return is_added or change.subject == "file:/etc/pve/storage.cfg"


def thing_of(change: Change) -> str:
    """Return the changed thing in the form that `Prerequisites.things` has."""
    unit_file = _UNIT_FILE.fullmatch(change.subject)
    if unit_file:
        return f"service:{unit_file['unit']}"
    return change.guest or name_thing(change.subject)


def uses_only_other_nics(things: AbstractSet[str], nic: Resource, history: History) -> bool:
    """Return whether the things that something needs include its interfaces, and a known NIC is none of them."""
    has_interfaces = any(thing.startswith("interface:") for thing in things)
    return has_interfaces and nic in history.dependencies and name_thing(str(nic)) not in things


def name_thing(subject: str) -> str:
    """Return a subject without its node. A file of interfaces does not say which of them is a bridge or a NIC."""
    kind, _, name = subject.rsplit("@", 1)[0].removeprefix("guest:").partition(":")
    if kind in _INTERFACE_KINDS:
        return f"interface:{name.rpartition('.')[0] if kind == 'tag' else name}"
    return f"service:{name.removesuffix('.service')}" if kind == "unit" else f"{kind}:{name}"


@functools.lru_cache(maxsize=4096)
def terms_in(value: str) -> frozenset[str]:
    """Return the names, paths, addresses and numbers in a value. A volume also names its storage."""
    terms = {_PREFIX_LENGTH.sub("", word).removeprefix("0000:").rstrip(".:") for word in _WORD.findall(value)}
    return frozenset(terms | {word.partition(":")[0] for word in terms if word.count(":") == 1}) - {"", "0", "1"}


def prerequisites_of_need(need: RequirementRow, finding: Finding) -> Prerequisites:
    """Return the prerequisites of an unmet requirement, which are its chain. Only the broken end has parts."""
    subjects = (need.user, *need.chain, need.needs)
    # Choosing a storage or bridge does not explain why it later filled up or lost its link.
    named = (need.needs,) if need.defect in _WEAR else (*need.chain[1:], need.needs)
    names = [subject.rsplit("@", 1)[0].partition(":")[2] for subject in named]
    if need.needs.startswith("route:"):
        names += (line.text for line in need.evidence if line.text.startswith("gateway"))
    terms = terms_in(" ".join((*names, need.expected)))
    below = [subject for subject in subjects if subject == need.needs or subject.startswith("function:")]
    nodes = {subject.rpartition("@")[2] for subject in subjects if "@" in subject} | set(finding.nodes)
    # A service on the way down works as far as its own files and packages go.
    things = frozenset(name_thing(subject) for subject in subjects if not subject.startswith("service:"))
    prerequisites = Prerequisites(things | _with_files([need.needs]), parts_of(below), frozenset(nodes), terms, need)
    is_volume_missing = need.defect == DefectKind.MISSING and need.needs.startswith("volume:")
    return replace(prerequisites, missing_volume=name_thing(need.needs)) if is_volume_missing else prerequisites


def prerequisites_of_fault(fault: Finding, history: History) -> Prerequisites:
    """Return the prerequisites of a logged failure: what it is about, and all that the model knows this to need."""
    if need := _missing_port(fault, history):
        return prerequisites_of_need(need, fault)
    own = _subjects_of(fault)
    below = [str(resource) for subject in own for resource in _needs_of(subject, history)]
    # The files of a storage say nothing about a guest that failed alone.
    direct = own if any(subject.startswith("guest:") for subject in own) else [*own, *below]
    parts = parts_of(direct, fault.class_ if not own or fault.class_ == "ha_failure" else "")
    parts += tuple(part for part in PARTS.values() if fault.rule in part.rules)
    parts += parts_of(_types_of_storages(fault))
    things = _with_files([*own, *below])
    if PARTS["firewall"] in parts:
        things |= {f"firewall:{node}" for node in fault.nodes}
    terms = _names_in(fault, history, with_addresses=PARTS["cluster"] in parts)
    prerequisites = Prerequisites(things, parts, frozenset(fault.nodes), terms)
    prerequisites = replace(prerequisites, suspect_software=_suspect_software(parts, fault))
    return _with_host_key(_with_refusal(prerequisites, fault), fault)


def _types_of_storages(fault: Finding) -> list[str]:
    failed = (match.first for match in fault.facts if match.first.subject.startswith("storage:"))
    return [f"storage_type:{state.fields.get('kind', '')}" for state in failed]


def _suspect_software(parts: Iterable[ConfiguredPart], fault: Finding) -> tuple[str, ...]:
    error = _error_of_start(fault)
    suspects = (part for part in parts if part.software_errors and re.search(part.software_errors, error))
    return tuple(prefix for part in suspects for prefix in part.software)


def _error_of_start(fault: Finding) -> str:
    return fault.facts[0].first.fields.get("reason", "") if fault.rule == "guest-start-failed" and fault.facts else ""


def _with_host_key(prerequisites: Prerequisites, fault: Finding) -> Prerequisites:
    """Add the host key of the other node, if that is why a migration or a replication failed."""
    fields = fault.facts[0].first.fields if fault.facts else {}
    known = look_up_error(fields.get("reason") or fields.get("error", ""))
    target = fields.get("target") or fields.get("peer")
    if known is None or known.meaning.id != "ssh-host-key" or not target:
        return prerequisites
    nodes = prerequisites.nodes | {target}
    return replace(prerequisites, things=prerequisites.things | {HOST_KEYS}, nodes=nodes, distrusted_node=target)


def _with_refusal(prerequisites: Prerequisites, fault: Finding) -> Prerequisites:
    """Add what a first failed start reported as missing. The repair may have removed the reference."""
    reason = _error_of_start(fault)
    known = look_up_error(reason)
    if known is None or known.meaning.id not in _ERRORS_THAT_QUOTE_AN_OPTION:
        return prerequisites
    prerequisites = replace(prerequisites, missing_bridge=known.fields.get("bridge", ""))
    if volume := known.fields.get("volume"):
        prerequisites = replace(
            prerequisites, things=prerequisites.things | {f"volume:{volume}"}, missing_volume=f"volume:{volume}"
        )
    # The tools of a storage have other names for a volume than the configuration does.
    return replace(prerequisites, refusal=reason) if not volume or ":" in volume else prerequisites


def full_storage_of(failure: Finding) -> str:
    """Return the storage whose lack of space made a task fail or paused a VM, or an empty string."""
    fields = failure.facts[-1].first.fields if failure.facts else {}
    return fields.get("storage" if failure.rule == "guest-was-paused" else "full_storage", "")


def excluding_rules(finding: Finding) -> list[str]:
    """Return the HA rules and groups that left a guest without a node to recover on."""
    exclusions = (match.steps["excluded"].fields for match in finding.facts if "excluded" in match.steps)
    return [f"{kind}:{fields.get('rule', '')}" for fields in exclusions for kind in ("ha_rule", "ha_group")]


def _subjects_of(fault: Finding) -> list[str]:
    """Return the things that failed, apart from whole nodes. The guests of most faults are only their victims."""
    subjects = excluding_rules(fault) or [fault.subject, *fault.member_subjects]
    if fault.class_.startswith(("task_failure", "replication_", "stuck_lock")):
        subjects += (f"guest:{guest}" for guest in fault.guests)
    return [subject for subject in subjects if subject and not subject.startswith(("node:", "cluster:"))]


def _names_in(fault: Finding, history: History, *, with_addresses: bool) -> frozenset[str]:
    """Return the paths, addresses and device names in the facts of a fault, and its corosync addresses if requested."""
    values = [value for match in fault.facts for step in match.steps.values() for value in step.fields.values()]
    if with_addresses:
        members = (member for member in history.cluster.members if member.name in fault.nodes)
        values += (address for member in members for address in member.addresses)
    terms = (word for value in values for word in terms_in(value))
    return frozenset(filter(_SPECIFIC_WORD.fullmatch, terms)).difference(fault.nodes)


def _missing_port(fault: Finding, history: History) -> RequirementRow | None:
    """Return the port that a bridge still lacks, if the fault is about that bridge."""
    if fault.end or not fault.is_about("card"):
        return None
    name, _, node = fault.subject.removeprefix("card:").partition("@")
    for unmet in history.dependencies.unmet(Resource(ResourceKind.BRIDGE, name, node)):
        if unmet.defect.kind is DefectKind.MISSING:
            chain = tuple(map(str, unmet.resources))
            return RequirementRow(chain[0], chain[-1], unmet.purpose, chain, unmet.defect.kind, evidence=unmet.evidence)
    return None


def _needs_of(subject: str, history: History) -> list[Resource]:
    thing, _, node = subject.partition("@")
    kind, _, name = thing.partition(":")
    if kind == ResourceKind.GUEST:
        return history.dependencies.needs_of(history.dependencies.guest(name))
    if kind != ResourceKind.STORAGE:
        return []
    # Without its configuration, a storage may be on any server.
    needs = history.dependencies.needs_of(Resource(ResourceKind.STORAGE, name, node))
    return needs or [Resource(ResourceKind.SERVER, name, node)]


def _with_files(subjects: Iterable[str]) -> frozenset[str]:
    """Return the things, with the files and packages of the services among them."""
    things = set(map(name_thing, subjects))
    for service in filter(None, [SERVICES.get(thing.removeprefix("service:")) for thing in things]):
        things.update(f"file:{path}" for path in service.files)
        things.update(f"package:{package}" for package in service.packages)
    return frozenset(things)


def parts_of(subjects: Iterable[str], class_: str = "") -> tuple[ConfiguredPart, ...]:
    """Return the parts behind some things or behind a class of findings, with the parts that they need."""
    things = {subject.rsplit("@", 1)[0].removeprefix("guest:") for subject in subjects}
    return tuple(dict.fromkeys(_matching_parts(things | {thing.partition(":")[0] for thing in things}, class_)))


def _matching_parts(things: AbstractSet[str], class_: str) -> Iterator[ConfiguredPart]:
    for part in PARTS.values():
        if class_ in part.classes or not things.isdisjoint(part.things):
            yield part
            yield from (PARTS[name] for name in part.needs)
