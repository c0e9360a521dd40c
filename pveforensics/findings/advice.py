"""What to do now: the remedies of all findings seen together, beside the state in which the logs leave the cluster."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.findings.incidents.links import CLASSES
from pveforensics.model import AdvisedStep, Finding, History, Remedy
from pveforensics.rulepack.vocabulary import HASTES

_WRITES_TO_ETC_PVE = re.compile(
    r"\b(?:qm|pct) (?:unlock|set|create|clone|destroy|migrate|template|delsnapshot|snapshot|rollback|move[-_]disk|disk|resize)\b"
    r"|\bha-manager (?:add|remove|set|migrate|relocate|crm-command|group\w+|rules (?:add|set|remove))\b"
    r"|\bpvesr (?:create-local-job|update|enable|disable|delete)\b|\bpvesm (?:add|set|remove)\b|\bpvecm updatecerts\b"
    r"|\bpvesh (?:create|set|delete) |\b(?:cp|mv|rm|sed -i|tee)\b[^;|&]* /etc/pve/|> ?/etc/pve/"
)
"""Commands that change a file below /etc/pve, which is read-only on a node without quorum (pve-cluster:src/pmxcfs)."""

_MOMENT = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d(?::\d\d)?")

_STEPS = ("hold", "look", "press", "later")
"""In this order steps of one finding are taken: what must not happen meanwhile, then the check, then the change."""

ENDS_A_NODE = frozenset({"fencing", "unclean_boot", "kernel_crash", "node_lost", "hardware_error"})


class ClusterAtEnd:
    """How the logs leave the nodes, as far as they show it."""

    def __init__(self, history: History) -> None:
        """Nodes that went off and did not come back, that run without quorum or are known to have it, and their major versions; guests that run again."""
        last = {boot.node: boot for boot in sorted(history.boots, key=lambda each: each.end.us if each.end else 0)}
        windows = [
            each for each in history.intervals if each.state == "inquorate" and each.subject == f"node:{each.node}"
        ]
        self.off = {
            node for node, boot in last.items() if boot.manner in ("clean", "unclean") and boot.next_start is None
        }
        self.inquorate = {each.node for each in windows if each.end is None} - self.off
        self.quorate = (
            {each.node for each in windows if each.fields.get("closed_by") == "gained"} - self.inquorate - self.off
        )
        down = {
            each.subject.removeprefix("guest:"): each
            for each in history.intervals
            if each.state == "down" and each.subject.startswith("guest:")
        }
        self.running_again = {
            guest for guest, last in down.items() if last.end is not None and last.fields.get("closed_by") == "started"
        }
        packages = (each for each in history.intervals if each.subject.startswith("package:pve-manager@"))
        self.versions = {each.node: each.fields.get("version", "").partition(".")[0] for each in packages}


def give_advice(findings: Sequence[Finding], history: History) -> tuple[tuple[Finding, ...], tuple[AdvisedStep, ...]]:
    """The findings with remedies that can be typed now and do not work against each other, and all steps in the order of their haste."""
    state = ClusterAtEnd(history)
    forbidden: dict[str, set[str]] = defaultdict(set)
    for finding in findings:
        for command in (each for remedy in finding.remedies for each in remedy.forbids):
            forbidden[command].add(finding.id)
    advised = tuple(replace(finding, remedies=tuple(_typeable(finding, forbidden, state))) for finding in findings)
    return advised, _in_order_of_haste(advised, state)


def _typeable(finding: Finding, forbidden: Mapping[str, set[str]], state: ClusterAtEnd) -> Iterator[Remedy]:
    """The remedies of a finding that no other finding holds back, as they can be typed where the logs end."""
    others = [command for command, holders in forbidden.items() if holders != {finding.id}]
    for remedy in finding.remedies:
        does = (*remedy.acts, remedy.command)
        if remedy.while_down and finding.guests and state.running_again.issuperset(finding.guests):
            continue
        if remedy.step in ("press", "later") and any(
            f"{act} ".startswith(f"{command} ") for act in does for command in others
        ):
            continue
        node = remedy.node or (finding.nodes[0] if len(finding.nodes) == 1 else "")
        version = state.versions.get(node) or (
            next(iter(state.versions.values())) if len(set(state.versions.values())) == 1 else ""
        )
        if remedy.pve and version and version not in remedy.pve.split():
            continue
        yield _after_what_it_needs(remedy, node, state)


def _after_what_it_needs(remedy: Remedy, node: str, state: ClusterAtEnd) -> Remedy:
    """The remedy with what has to come first, right before its command: a node that is on, and quorum for what writes to /etc/pve."""
    if not remedy.command:
        return remedy
    first = ""
    if remedy.node in state.off:
        first = f"{remedy.node} is off when the logs end: first it has to be up again."
    elif _WRITES_TO_ETC_PVE.search(remedy.command) and (
        node in state.inquorate or (state.inquorate and not state.quorate and node not in state.versions)
    ):
        where = f"{node} has" if node in state.inquorate else "the cluster has"
        first = f"When the logs end, {where} no quorum, and /etc/pve is read-only: this works only once there is quorum again."
    return replace(remedy, caution=f"{remedy.caution} {first}".strip()) if first else remedy


def _in_order_of_haste(findings: Sequence[Finding], state: ClusterAtEnd) -> tuple[AdvisedStep, ...]:
    """Each step once, with the findings that ask for it: first what will be lost soon, last what would show the cause."""
    rows = [
        (
            HASTES.index(remedy.haste or _usual_haste(finding, remedy, state)),
            -finding.criticality.rank,
            finding.id,
            remedy,
        )
        for finding in findings
        for remedy in sorted(finding.remedies, key=lambda each: _STEPS.index(each.step))
    ]
    steps: list[list[tuple[int, int, str, Remedy]]] = []
    known: dict[tuple[str, ...], list[tuple[int, int, str, Remedy]]] = {}
    for row in sorted(rows, key=lambda row: row[:2]):
        remedy = row[-1]
        # the same command, or the same look at another time: then the last time counts, as in the report's first sentence
        names = (remedy.command or remedy.text,), (remedy.text, _MOMENT.sub("", remedy.command))
        places = [(remedy.step, remedy.node, *name) for name in names]
        same = next((known[key] for key in places if key in known), [])
        if not same:
            steps.append(same)
        same.append(row)
        known |= dict.fromkeys(places, same)
    return tuple(
        AdvisedStep(
            max(
                (row[-1] for row in same if row[:2] == same[0][:2]), key=lambda remedy: _MOMENT.findall(remedy.command)
            ),
            HASTES[same[0][0]],
            tuple(dict.fromkeys(row[2] for row in same)),
        )
        for same in steps
    )


def _usual_haste(finding: Finding, remedy: Remedy, state: ClusterAtEnd) -> str:
    """How urgent the remedies of such a finding are where its rule does not say."""
    if remedy.step == "later":
        return "again"
    if finding.class_ == "quorum_loss":
        return "off" if state.inquorate.intersection(finding.nodes) else "cause"
    if finding.class_ == "ha_failure" and finding.guests and state.running_again.issuperset(finding.guests):
        return "cause"
    if finding.class_ in ENDS_A_NODE:
        return "unprotected" if state.off.intersection(finding.nodes) else "cause"
    return str(CLASSES.get(finding.class_, {}).get("haste", "cause"))
