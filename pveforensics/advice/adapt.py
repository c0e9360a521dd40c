"""The recommended steps: the remedies of all findings, adapted to the state of the cluster at the end of the logs."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.gate import RepairGate
from pveforensics.advice.guest_owners import NEEDS_OWNER
from pveforensics.advice.preconditions import PreconditionEvidence
from pveforensics.advice.prohibitions import Prohibitions
from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.remedies import extend_until
from pveforensics.findings.same_steps import split_nodes
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.linking.links import CLASSES
from pveforensics.model import (
    LIKELY,
    AdvisedStep,
    AtEnd,
    Boot,
    Case,
    Evidence,
    Finding,
    History,
    NodeState,
    Remedy,
    join_names,
)
from pveforensics.model.wording import name_guests
from pveforensics.outages.fold import outages_of
from pveforensics.rulepack.vocabulary import HASTES
from pveforensics.timebase import Instant, parse_moment

_WRITES_TO_ETC_PVE = LazyPattern(
    r"\b(?:qm|pct) (?:unlock|set|create|clone|destroy|migrate|template|delsnapshot|snapshot|rollback|move[-_]disk|disk|resize)\b"
    r"|\bha-manager (?:add|remove|set|migrate|relocate|crm-command|group\w+|rules (?:add|set|remove))\b"
    r"|\bpvesr (?:create-local-job|update|enable|disable|delete)\b|\bpvesm (?:add|set|remove)\b|\bpvecm updatecerts\b"
    r"|\bpvesh (?:create|set|delete) |\b(?:cp|mv|rm|sed -i|tee)\b[^;|&]* /etc/pve/|> ?/etc/pve/"
)
"""Commands that change a file below /etc/pve, which is read-only on a node without quorum (pve-cluster:src/pmxcfs)."""

_ON_OWNER = LazyPattern(r"the node of (?:vm|ct):(?P<vmid>\d+)")
"""The value of `on` with which a rule asks for the node of a guest, whatever the command."""

_AFTER_LAST_LINE = ("outlived_log", "watchdog_due")
"""The states in which a node was still running after its last line in the bundle."""


_READS_UNTIL = re.compile(r"journalctl [^;|]*--until '(?P<date>\d{4}-\d\d-\d\d) (?P<time>\d\d:\d\d:\d\d) UTC'")


def give_advice(
    findings: Sequence[Finding], history: History, at_end: AtEnd
) -> tuple[tuple[Finding, ...], tuple[AdvisedStep, ...]]:
    """Return the findings with the remedies that still apply, and the steps that can be taken now, by haste.

    Only identical steps are merged here. `order_actions` merges the others, because it knows the leading incident.
    An accepted finding asks for no step, but what it forbids stays forbidden.
    """
    adviser = _Adviser(findings, history, at_end)
    advised: list[Finding] = []
    steps: list[AdvisedStep] = []
    for finding in findings:
        remedies = list(adviser.applicable(finding))
        advised.append(finding.with_remedies(map(adviser.with_unavailable_nodes, remedies)))
        for remedy in () if finding.accepted else remedies:
            if (possible := adviser.on_available_nodes(remedy)) is not None:
                haste = remedy.haste or adviser.usual_haste(finding, remedy)
                steps.append(AdvisedStep(possible, haste, (finding.id,)))
    return tuple(advised), _merge_identical(steps)


class _Adviser:
    """Decides which remedies apply, and what they need first."""

    def __init__(self, findings: Sequence[Finding], history: History, at_end: AtEnd) -> None:
        self._states = {node.name: node.state for node in at_end.nodes}
        self._lost = {node.name for node in at_end.nodes if node.is_unavailable}
        self._unavailable = self._lost | {node.name for node in at_end.nodes if node.is_unreachable}
        self._is_standalone = history.is_standalone
        self._boots = history.boots
        self._journal_starts = history.journal_starts
        self._versions = history.major_versions()
        self._gate = RepairGate(at_end, outages_of(history))
        self._prohibitions = find_prohibitions(findings, self._gate)
        self._preconditions = PreconditionEvidence(history, at_end)
        self._guest_nodes = at_end.guest_nodes
        self._after_last_lines = group_by_key(
            (interval.node, interval) for interval in history.intervals if interval.state in _AFTER_LAST_LINE
        )

    def with_unavailable_nodes(self, remedy: Remedy) -> Remedy:
        """Return the remedy with a caution if it cannot work until a node is available."""
        return _add_caution(remedy, self._unavailable_caution(remedy))

    def unavailable_for(self, remedy: Remedy) -> list[str]:
        """Return the unavailable nodes on which a remedy is to be typed, or to which it connects."""
        if not self._unavailable:
            return []
        nodes = dict.fromkeys((*split_nodes(remedy.node, self._states), remedy.reaches))
        return [node for node in nodes if node in self._unavailable]

    def on_available_nodes(self, remedy: Remedy) -> Remedy | None:
        """Return the remedy limited to the nodes that are available at the end of the logs, or None to omit it.

        It is omitted if it powers on an unavailable node, if none of its nodes is available, or if the node to which it
        connects (`reaches`) is unavailable.
        """
        if any(f"power on {node}" in remedy.acts for node in self._lost):
            return None  # The node has its own repair.
        if not self.unavailable_for(remedy):
            return remedy
        available = [node for node in split_nodes(remedy.node, self._states) if node not in self._unavailable]
        if not available or remedy.reaches in self._unavailable:
            return None
        return replace(remedy, node=join_names(available, None))

    def applicable(self, finding: Finding) -> Iterator[Remedy]:
        """Yield the remedies that are still needed, not forbidden and fit the version, with a caution about quorum.

        A remedy whose precondition is not established gives way to the check that would establish it.
        """
        for remedy in map(self._up_to_end_of_node, map(self._on_owner_of_guest, finding.remedies)):
            node = remedy.node or only_name(finding.nodes)
            if reads_removed_entries(remedy.command, self._journal_starts.get(node)):
                continue
            fits = self._fits_version(remedy, node) and _fits_cause(remedy, finding)
            has_rebooted = remedy.while_same_boot and has_booted_since(finding, self._boots)
            is_needed = fits and not has_rebooted and not self._gate.is_obsolete(remedy, finding)
            if is_needed and not is_forbidden(remedy, self._prohibitions, finding.id):
                cautioned = _add_caution(self._worded_for_setup(remedy), self._quorum_caution(remedy, node))
                yield from self._preconditions.guard(cautioned, finding)

    def _worded_for_setup(self, remedy: Remedy) -> Remedy:
        """Return the remedy with its text for a standalone node, if it has one and there is no cluster."""
        return replace(remedy, text=remedy.standalone) if self._is_standalone and remedy.standalone else remedy

    def _on_owner_of_guest(self, remedy: Remedy) -> Remedy:
        """Return a remedy for a guest on the node where the guest is now, which HA may have changed since the failure."""
        guest = NEEDS_OWNER.match(remedy.command) or _ON_OWNER.fullmatch(remedy.node)
        if guest is None:
            return remedy
        owner = self._guest_nodes.get(f"vm:{guest['vmid']}") or self._guest_nodes.get(f"ct:{guest['vmid']}", "")
        is_named = owner in self._states and owner != UNKNOWN_NODE
        return replace(remedy, node=owner) if is_named else remedy

    def _up_to_end_of_node(self, remedy: Remedy) -> Remedy:
        """Return a remedy that reads a journal until the node went down, even if the bundle's log of it ends earlier."""
        command = remedy.command
        for interval in self._after_last_lines[remedy.node] if "--until" in command else ():
            if interval.start is not None and interval.end is not None:
                command = extend_until(command, interval.start, interval.end)
        return remedy if command == remedy.command else replace(remedy, command=command)

    def _fits_version(self, remedy: Remedy, node: str) -> bool:
        """Return whether a remedy is for the node's major version of Proxmox VE. An unknown version fits all.

        A node without a known version is assumed to have that of the other nodes if they all agree.
        """
        if not remedy.pve:
            return True
        versions = set(self._versions.values())
        version = self._versions.get(node) or only_name(versions)
        return not version or version in remedy.pve.split()

    def _unavailable_caution(self, remedy: Remedy) -> str:
        nodes = self.unavailable_for(remedy)
        if not nodes:
            return ""
        if len(nodes) == 1:
            return f"At the end of the logs, {nodes[0]} is not available. This step needs the node to be online."
        return f"At the end of the logs, {join_names(nodes)} are not available. This step needs them to be online."

    def _quorum_caution(self, remedy: Remedy, node: str) -> str:
        """Return a caution if the command writes to /etc/pve where that is read-only, or else an empty string.

        A command that names no particular node gets it only if quorum is missing and no node is online.
        """
        states = self._states.values()
        if NodeState.NO_QUORUM not in states or not _WRITES_TO_ETC_PVE.search(remedy.command):
            return ""
        if self._states.get(node) is NodeState.NO_QUORUM:
            subject = node
        elif node not in self._states and NodeState.ONLINE not in states:
            subject = "the cluster"
        else:
            return ""
        return f"At the end of the logs, {subject} has no quorum and /etc/pve is read-only. Restore quorum first."

    def usual_haste(self, finding: Finding, remedy: Remedy) -> str:
        """Return the urgency keyword (haste) of a remedy whose rule does not state one.

        Long-term advice (`later`) prevents a recurrence (`again`). A lost quorum that persists is a downtime (`off`),
        and a node that is still down leaves the cluster `unprotected`. Once these are over, or the guests of an HA
        failure run again, only the `cause` remains to be found. Other classes have their default in classes.toml.
        """
        if remedy.step == "later":
            return "again"
        if finding.class_ == "quorum_loss":
            return "off" if NodeState.NO_QUORUM in map(self._states.get, finding.nodes) else "cause"
        if finding.class_ == "ha_failure" and self._gate.are_guests_running(finding):
            return "cause"
        if finding.is_node_end or finding.class_ == "hardware_error":
            is_still_down = finding.end is None and not self._unavailable.isdisjoint(finding.nodes)
            return "unprotected" if is_still_down else "cause"
        return str(CLASSES.get(finding.class_, {}).get("urgency", "cause"))


def _fits_cause(remedy: Remedy, finding: Finding) -> bool:
    """Return whether a remedy is for the finding's leading cause. A search for the cause ends once one is likely."""
    if not remedy.cause or not finding.causes:
        return True
    leading = finding.causes[0]
    wanted = remedy.cause.split()
    return leading.cause in wanted or ("unknown" in wanted and leading.confidence < LIKELY)


def is_forbidden(remedy: Remedy, prohibitions: Prohibitions, finding_id: str = "") -> bool:
    """Return whether a remedy makes a change that anything but its own finding forbids."""
    is_change = remedy.step in ("press", "later")
    return is_change and bool(prohibitions.reason_against((*remedy.acts, remedy.command), (finding_id,)))


def find_prohibitions(findings: Iterable[Finding], gate: RepairGate) -> Prohibitions:
    """Return what the remedies forbid, except those that expired with their problem or the restart of their guests."""
    prohibitions = Prohibitions()
    forbidding = [(finding, remedy) for finding in findings for remedy in finding.remedies if remedy.forbids]
    for finding, remedy in forbidding:
        is_done = remedy.while_down and remedy.step == "press" and gate.are_guests_running(finding)
        if is_done or (remedy.lasting and gate.is_shown_working(finding)):
            continue
        for command in remedy.forbids:
            prohibitions.add(command, finding.id, name_guests(f"{remedy.text.rstrip('.')}."))
    return prohibitions


def revise_remedies(case: Case, revise: Callable[[Remedy, Sequence[Finding]], Remedy | None]) -> Case:
    """Return the case with each remedy and step as `revise` returns it for the findings that ask for it. None omits it."""
    by_id = {finding.id: finding for finding in case.findings}
    findings = []
    for finding in case.findings:
        remedies = (revise(remedy, [finding]) for remedy in finding.remedies)
        findings.append(finding.with_remedies(filter(None, remedies)))
    steps = (
        replace(step, remedy=revised)
        for step in case.steps
        if (revised := revise(step.remedy, [by_id[key] for key in step.findings if key in by_id]))
    )
    return replace(case, findings=tuple(findings), steps=tuple(steps))


def _add_caution(remedy: Remedy, caution: str) -> Remedy:
    return replace(remedy, caution=f"{remedy.caution} {caution}".strip()) if caution else remedy


def _merge_identical(steps: Iterable[AdvisedStep]) -> tuple[AdvisedStep, ...]:
    """Return one step for each pair of remedy and haste, with the findings of all such steps, the most urgent first."""
    findings: dict[tuple[Remedy, str], dict[str, None]] = defaultdict(dict)
    for step in sorted(steps, key=lambda step: HASTES.index(step.haste)):
        findings[step.remedy, step.haste].update(dict.fromkeys(step.findings))
    return tuple(AdvisedStep(remedy, haste, tuple(names)) for (remedy, haste), names in findings.items())


def has_booted_since(finding: Finding, boots: Sequence[Boot]) -> bool:
    """Return whether every node of a finding began a new boot after its last occurrence.

    Advice to reboot is then moot.
    """
    return bool(finding.nodes) and all(_has_booted(node, finding, boots) for node in finding.nodes)


def _has_booted(node: str, finding: Finding, boots: Sequence[Boot]) -> bool:
    """Return whether a node booted after a finding. If nothing is dated, the order of the lines decides."""
    lines = [line for line in finding.evidence if line.node == node]
    moments = [finding.start, finding.end, *(line.at for line in lines)]
    times = [moment.us for moment in moments if moment is not None]
    ended_boots = [boot for boot in boots if boot.node == node and boot.next_start is not None]
    if times:
        return any(boot.next_start and boot.next_start.us > max(times) for boot in ended_boots)

    def precedes_a_reboot(line: Evidence) -> bool:
        return any(_precedes_end(line, boot) for boot in ended_boots)

    return bool(lines) and all(map(precedes_a_reboot, lines))


def _precedes_end(line: Evidence, boot: Boot) -> bool:
    """Return whether an undated line, as on a console, comes before the line of its file that ended a boot."""
    return any(end.at is None and end.path == line.path and line.line <= end.line for end in boot.evidence)


def reads_removed_entries(command: str, journal_start: Instant | None) -> bool:
    """Return whether a command reads the journal only up to a time before its oldest entry (`journal_start`)."""
    found = _READS_UNTIL.match(command)
    if found is None or journal_start is None:
        return False
    return parse_moment(f"{found['date']}T{found['time']}Z").us < journal_start.us
