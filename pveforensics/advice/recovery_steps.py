"""Steps for the nodes and guests that are still down at the end of the logs. No single rule can know that."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.findings.same_steps import name_pattern
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Cluster,
    Criticality,
    Finding,
    GuestAtEnd,
    GuestState,
    NodeAtEnd,
    NodeState,
    Remedy,
    join_names,
)
from pveforensics.wording import guest_label, sort_names

ENDS_A_NODE = frozenset({"fencing", "unclean_boot", "kernel_crash", "node_lost", "hardware_error"})

_LOSES_A_NODE = ENDS_A_NODE | {"network_failure", "planned_shutdown"}
_NOT_FAILURES = frozenset({"misconfiguration", "evidence_gap", "planned_shutdown"})
_URGENT = ("overwritten", "off", "doubtful")
_DATA_FIRST = "First complete the steps that prevent data loss and do not need this node."
_COROSYNC_QUERIES = ("corosync-cfgtool", "corosync-quorumtool", "pvecm status")
_MOST_GUESTS_NAMED = 8


def write_recovery_steps(
    findings: Sequence[Finding],
    steps: Sequence[AdvisedStep],
    waiting: Mapping[str, Sequence[Finding]],
    cluster: Cluster,
    at_end: AtEnd,
) -> Iterator[AdvisedStep]:
    """Yield a step for each unavailable node, and for the guests that are down and that no step starts.

    `waiting` holds, for each unavailable node, the findings with a remedy that needs the node.
    """
    caution = _DATA_FIRST if any(step.haste == "overwritten" for step in steps) else ""
    down = [guest for guest in at_end.guests if guest.state is GuestState.DOWN]
    is_quorum_missing = any(node.state is NodeState.NO_QUORUM for node in at_end.nodes)
    losses = {node.name: _findings_of_loss(node, findings, at_end) for node in at_end.nodes if node.is_unavailable}
    for node in at_end.nodes:
        if node.name not in losses or _was_removed(node.name, losses[node.name], cluster):
            continue
        blocks_guests = is_quorum_missing or any(guest.node == node.name for guest in down)
        remedy = Remedy(_node_text(node), caution=caution, restores="node", reaches=node.name)
        yield from _node_step(remedy, node, losses[node.name], waiting.get(node.name, ()), blocks=blocks_guests)
    yield from _corosync_steps(findings, steps, at_end)
    yield from _guest_steps(down, findings, steps, losses)


def put_returns_first(steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    """Return the steps, in which an urgent change that names an unavailable node depends on the return of that node.

    The step that brings the node back then belongs to the findings of the change, and ends a downtime.
    """
    linked = list(steps)
    for position, node_step in enumerate(steps):
        if node_step.remedy.restores != "node" or not node_step.remedy.reaches:
            continue
        pattern = name_pattern([node_step.remedy.reaches])
        for other, step in enumerate(steps):
            is_urgent_change = step.remedy.step == "press" and not step.remedy.restores and step.haste in _URGENT
            if is_urgent_change and pattern.search(step.remedy.text):
                findings = tuple(dict.fromkeys((*linked[position].findings, *step.findings)))
                linked[position] = replace(node_step, haste="off", findings=findings)
                linked[other] = replace(step, remedy=replace(step.remedy, follows_return=True))
    return linked


def _corosync_steps(findings: Sequence[Finding], steps: Sequence[AdvisedStep], at_end: AtEnd) -> Iterator[AdvisedStep]:
    """Yield a step that starts a stopped corosync, if other steps query it and no failure has a step that starts it."""
    stopped = sort_names(node.name for node in at_end.nodes if node.state is NodeState.CLUSTER_STOPPED)
    queries = [step for step in steps if step.remedy.command.startswith(_COROSYNC_QUERIES)]
    starting = {key for step in steps if "start corosync" in step.remedy.command for key in step.findings}
    is_started = any(_is_failure(each) for each in findings if each.id in starting)
    if not stopped or not queries or is_started:
        return
    names = join_names(stopped)
    text = f"Start corosync on {names}, unless it was stopped for maintenance. The following cluster checks require it"
    remedy = Remedy(text, command="systemctl start corosync", node=names, restores="node")
    yield AdvisedStep(remedy, "off", tuple(dict.fromkeys(key for step in queries for key in step.findings)))


def _ids(findings: Sequence[Finding]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(finding.id for finding in findings))


def _is_failure(finding: Finding) -> bool:
    return finding.class_ not in _NOT_FAILURES and finding.criticality is not Criticality.INFO


def _findings_of_loss(node: NodeAtEnd, findings: Sequence[Finding], at_end: AtEnd) -> list[Finding]:
    """Return the findings that explain why a node is unavailable: the ongoing ones, or else the latest."""
    naming = [each for each in findings if each.class_ in _LOSES_A_NODE and node.name in each.nodes]
    if node.state is NodeState.SHUT_DOWN:
        return [each for each in naming if each.class_ == "planned_shutdown"][-1:]
    return [each for each in naming if each.id in at_end.ongoing] or naming[-1:]


def _was_removed(name: str, loss: Sequence[Finding], cluster: Cluster) -> bool:
    """Return whether a node was removed from the cluster. It must not be started in the same network again."""
    # The member list proves a removal only if there is evidence for it.
    if cluster.evidence and cluster.members and all(member.name != name for member in cluster.members):
        return True
    causes = (cause.cause for finding in loss for cause in finding.causes[:1])
    return "node_removed" in causes or any(finding.rule == "removed-while-running" for finding in loss)


def _node_step(
    remedy: Remedy, node: NodeAtEnd, loss: Sequence[Finding], waiting: Sequence[Finding], *, blocks: bool
) -> Iterator[AdvisedStep]:
    """Yield the step that brings a node back, with the findings that ask for it, or nothing if none does.

    `loss` explains why the node is unavailable, and `waiting` has the findings whose remedies need it. The step is most
    urgent if the absence `blocks` guests or quorum. After a planned shutdown, it is urgent only in that case or if an
    ongoing failure needs the node.

    The urgency keywords are, in descending order, `off` (something is down), `unprotected` (redundancy is lost) and
    `cause` (only the diagnosis remains).
    """
    failures = [finding for finding in waiting if _is_failure(finding)]
    dependent = [finding for finding in failures if finding.end is None]
    is_planned = node.state is NodeState.SHUT_DOWN or (bool(loss) and not any(map(_is_failure, loss)))
    if blocks or dependent or not is_planned:
        haste = "off" if blocks else "unprotected"
        reasons = [*loss, *dependent] or list(waiting)
    else:  # The node is needed only to examine failures that have ended.
        haste = "cause"
        reasons = failures
        if node.state is NodeState.SHUT_DOWN:
            remedy = replace(
                remedy, text=f"Power on {node.name} for these checks, unless it is still under maintenance"
            )
    if reasons:
        yield AdvisedStep(remedy, haste, _ids(reasons))


def _node_text(node: NodeAtEnd) -> str:
    if node.state is NodeState.SHUT_DOWN:
        return f"Power on {node.name}, which was shut down, unless it is still under maintenance"
    return f"Check the power state, console and network of {node.name} through its BMC or on site, and bring it back online"


def _guest_steps(
    down: Sequence[GuestAtEnd],
    findings: Sequence[Finding],
    steps: Sequence[AdvisedStep],
    losses: Mapping[str, Sequence[Finding]],
) -> Iterator[AdvisedStep]:
    """Yield for each node a step that starts those of its guests that are down and that no other step starts.

    The step belongs to the findings about the loss of the node and the latest failure that names one of the guests, or
    else to the node's latest crash. Without any such finding, there is no step.
    """
    by_id = {finding.id: finding for finding in findings}
    by_node: dict[str, list[str]] = defaultdict(list)
    for guest in down:
        if not any(_starts_guest(step, guest.guest, by_id) for step in steps):
            by_node[guest.node].append(guest.guest)
    for node, guests in by_node.items():
        naming = [each for each in findings if _is_failure(each) and not set(each.guests).isdisjoint(guests)]
        on_node = [each for each in findings if each.class_ in ENDS_A_NODE and node in each.nodes]
        if reasons := [*losses.get(node, ()), *naming[-1:]] or on_node[-1:]:
            remedy = _guest_remedy(guests, node, is_node_lost=node in losses, is_explained=any(map(_explains, reasons)))
            yield AdvisedStep(remedy, "off", _ids(reasons))


def _explains(finding: Finding) -> bool:
    """Return whether a finding gives a cause. One that weighs no causes states the fault itself."""
    return all(cause.cause != "unknown" for cause in finding.causes[:1])


def _start_command(guest: str) -> str:
    kind, _, vmid = guest.partition(":")
    return f"{'pct' if kind == 'ct' else 'qm'} start {vmid}"


def _starts_guest(step: AdvisedStep, guest: str, findings: Mapping[str, Finding]) -> bool:
    """Return whether a step has a command that starts a guest, or its rule declares that it ends the downtime."""
    remedy = step.remedy
    if remedy.step != "press":
        return False
    starts = (_start_command(guest), f"ha-manager set {guest} --state started")
    if any(f"{start} " in f"{act} " for act in (*remedy.acts, remedy.command) for start in starts):
        return True
    is_about_guest = any(guest in findings[name].guests for name in step.findings)
    return is_about_guest and (remedy.while_down or remedy.haste == "off")


def _guest_remedy(guests: Sequence[str], node: str, *, is_node_lost: bool, is_explained: bool) -> Remedy:
    labels = join_names([guest_label(guest) for guest in sort_names(guests)], _MOST_GUESTS_NAMED)
    verb = "is" if len(guests) == 1 else "are"
    repair = "the cause is fixed" if is_explained else "you have checked the node and its storage"
    condition = f"{node} is online again" if is_node_lost else repair
    # A shortened list does not identify the guests, but their node does.
    where = f" on {node}" if node and not is_node_lost and len(guests) > _MOST_GUESTS_NAMED else ""
    return Remedy(
        f"Start {labels}, which {verb} still down{where}, once {condition}",
        caution="Do not start a guest that may be running on another node.",
        acts=tuple(map(_start_command, guests)),
        restores="guest",
    )
