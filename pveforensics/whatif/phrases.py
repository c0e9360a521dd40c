"""The short texts of the document: the title of a scenario, the cell of a guest and the headline."""

from collections.abc import Collection, Iterable, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.model import join_names
from pveforensics.model.wording import count_words, guest_label, list_guests, list_nodes, sort_names
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementCheck, PlacementRow
from pveforensics.timebase import duration_words
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.outcome import (
    DownCause,
    Fate,
    GuestOutcome,
    HarmKind,
    ScenarioOutcome,
    StartAttempt,
    harms_to_guest,
)
from pveforensics.whatif.severity import is_uncertain, lacks_quorum

_MOST_CONSEQUENCES = 2
_MOST_NAMED_GUESTS = 2

_FAILURE_CLAUSES = {
    FailureKind.NODE: "{node} fails",
    FailureKind.CUT: "{node} is cut off from the cluster",
    FailureKind.REBOOT: "{node} is rebooted",
    FailureKind.SHUTDOWN: "{node} is shut down",
    FailureKind.LINK: "corosync link {link} fails",
    FailureKind.QDEVICE: "the QDevice fails",
    FailureKind.STORAGE: "storage {storage} fails",
}

_OBSTACLES = {
    PlacementRow.SHARED_STORAGE_RESTRICTED: "no storage",
    PlacementRow.SHARED_STORAGE_INACTIVE: "no storage",
    PlacementRow.STORAGE_UNDEFINED: "no storage",
    PlacementRow.LOCAL_IMAGE: "no ISO image",
    PlacementRow.PCI_DEVICE: "no PCI device",
    PlacementRow.OTHER_PCI_DEVICE: "wrong PCI device",
    PlacementRow.RESOURCE_MAPPING: "no mapped device",
    PlacementRow.UNMANAGED_DATASET: "wrong disk",
    PlacementRow.FOREIGN_VOLUME: "wrong disk",
    PlacementRow.BRIDGE_MISSING: "no bridge",
    PlacementRow.LOCAL_SNIPPET: "no snippet",
    PlacementRow.LOCK_SURVIVES_RECOVERY: "locked",
    PlacementRow.LOCAL_MEMORY_IMAGE: "no saved memory",
}
"""What is wrong with a start, by the row of its check. The other rows with a failing start concern a missing disk."""

_DOWN_CELLS = {
    DownCause.NOT_HA: "down, no HA",
    DownCause.FROZEN: "down, frozen",
    DownCause.NO_QUORUM: "DOWN",
    DownCause.NO_NODE: "DOWN: no node",
}
_CELLS = {Fate.STAYS: "keeps running", Fate.HANGS: "HANGS", Fate.TWICE: "RUNS TWICE", Fate.UNKNOWN: "unknown"}
_KEEPS_DOWN = frozenset({HarmKind.START_FAILS, HarmKind.NO_NODE})

_GUEST_HARMS = {
    HarmKind.TWICE: ("run", " twice (split-brain)"),
    HarmKind.WRONG_DATA: ("start", " with {wrong}"),
    HarmKind.START_FAILS: ("stay", " down{obstacle}"),
    HarmKind.NO_NODE: ("stay", " down (no eligible node)"),
    HarmKind.HANGS: ("hang", ""),
    HarmKind.OLD_REPLICA: ("start", " from a replica that is more than a day old"),
}
"""The verb and the rest of the clause for each harm to guests, the worst first."""

_DOWN_REASONS = {DownCause.NOT_HA: "no HA recovery", DownCause.FROZEN: "frozen", DownCause.NO_QUORUM: "no quorum"}


def describe_failure(failure: Failure) -> str:
    """Return a clause such as `pve2 fails` or `corosync link 0 fails on pve1`."""
    clause = _FAILURE_CLAUSES[failure.kind].format(node=failure.node, link=failure.link, storage=failure.storage)
    return f"{clause} on {failure.node or 'all nodes'}" if failure.kind is FailureKind.LINK else clause


def label_guests(state: ClusterState, sids: Collection[str], most: int = _MOST_NAMED_GUESTS) -> str:
    """Return `VM 100 (db)`, `VM 100 and VM 101` or `12 guests`."""
    if len(sids) != 1:
        return list_guests(sids, most)
    [sid] = sids
    return guest_label(sid, name_of_guest(state, sid))


def name_of_guest(state: ClusterState, sid: str) -> str:
    """Return the configured name of a guest, or nothing if its configuration is not in the bundle."""
    guest = state.configuration.guests.get(sid)
    return guest.name if guest else ""


def inflect(subjects: Collection[str], singular: str, plural: str) -> str:
    """Return the form of a predicate that agrees with the number of subjects."""
    return singular if len(subjects) == 1 else plural


def describe_scenario(state: ClusterState, outcome: ScenarioOutcome) -> str:
    """Return what follows "If" in the title, such as `pve2 fails, VM 100 (db) stays down (no disk on pve1)`."""
    condition = join_names([describe_failure(failure) for failure in outcome.failures], None)
    consequences = list(_harms(state, outcome) if outcome.is_bad else _lesser_effects(state, outcome))
    if not consequences:
        consequences = ["the effect on guests is unknown" if is_uncertain(outcome) else "no running guest is affected"]
    return f"{condition}, {', and '.join(consequences[:_MOST_CONSEQUENCES])}"


def _harms(state: ClusterState, outcome: ScenarioOutcome) -> Iterator[str]:
    """Yield a clause for each kind of harm, the worst first."""
    yield from _harms_to_cluster(state, outcome)
    subjects = group_by_key((harm.kind, harm.subject) for harm in outcome.harms)
    harmed = {kind: [outcome.guests[sid] for sid in subjects[kind]] for kind in _GUEST_HARMS}
    for is_certain in (True, False):
        for kind, guests in harmed.items():
            selected = [guest for guest in guests if _is_certain(guest, kind) is is_certain]
            for alike in _split_by_wrong_part(kind, selected):
                yield _harm_to_guests(state, kind, alike, is_certain=is_certain)
    if outcome.cannot_rejoin:
        yield f"{list_nodes(outcome.cannot_rejoin)} cannot rejoin the cluster (corosync does not start)"
    if outcome.waits:
        yield f"the shutdown of {list_nodes(outcome.waits)} never finishes"
    if nodes := subjects.get(HarmKind.OVERCOMMITTED):
        yield f"{list_nodes(nodes)} {inflect(nodes, 'has', 'have')} too little memory"


def _harms_to_cluster(state: ClusterState, outcome: ScenarioOutcome) -> Iterator[str]:
    """Yield the loss of quorum and the resets of nodes, the cause before its effect."""
    verb = inflect(outcome.fenced, "is fenced", "are fenced")
    resets = f"{list_nodes(outcome.fenced, len(state.nodes))} {verb}"
    if outcome.fenced_while_forming:
        yield f"{resets} (corosync timeouts too long)"
    if lacks_quorum(outcome):
        yield "the cluster loses quorum"
        if outcome.fenced and not outcome.fenced_while_forming:
            yield resets


def _split_by_wrong_part(kind: HarmKind, guests: Sequence[GuestOutcome]) -> list[list[GuestOutcome]]:
    """Return the groups of guests that share a clause. Those with a wrong device come last, in their own group."""
    groups = group_by_key((kind is HarmKind.WRONG_DATA and has_wrong_device(guest), guest) for guest in guests)
    return [groups[key] for key in sorted(groups)]


def has_wrong_device(guest: GuestOutcome) -> bool:
    """Return whether a guest starts, or may start, with a wrong PCI device rather than with a wrong disk."""
    rows = {start.check.row for start in guest.starts if start.check.verdict == "wrong_data"}
    return rows == {PlacementRow.OTHER_PCI_DEVICE}


def name_wrong_part(*, is_device: bool) -> str:
    """Return what a guest starts with if its check has the verdict `wrong_data`."""
    return "the wrong PCI device" if is_device else "the wrong disk"


def _is_certain(guest: GuestOutcome, kind: HarmKind) -> bool:
    """Return whether a harm happens whichever node HA chooses, and whatever the missing files contain."""
    if kind in (HarmKind.WRONG_DATA, HarmKind.OLD_REPLICA):
        return guest.node is not None and guest.fate is Fate.RESTARTS
    return guest.fate is not Fate.UNKNOWN


def _harm_to_guests(state: ClusterState, kind: HarmKind, guests: Sequence[GuestOutcome], *, is_certain: bool) -> str:
    verb, rest = _GUEST_HARMS[kind]
    sids = [guest.sid for guest in guests]
    predicate = inflect(sids, f"{verb}s", verb) if is_certain else f"may {verb}"
    wrong = name_wrong_part(is_device=has_wrong_device(guests[0]))
    return f"{label_guests(state, sids)} {predicate}{rest.format(obstacle=_shared_obstacle(guests), wrong=wrong)}"


def _shared_obstacle(guests: Sequence[GuestOutcome]) -> str:
    """Return a text such as ` (no disk on pve1)` if the starts of all guests fail for the same reason."""
    failed = [start for guest in guests for start in guest.starts if start.check.verdict == "start_fails"]
    obstacles = {_name_obstacle(start.check) for start in failed}
    if len(obstacles) != 1:
        return ""
    return f" ({obstacles.pop()} on {list_nodes(start.node for start in failed)})"


def _lesser_effects(state: ClusterState, outcome: ScenarioOutcome) -> Iterator[str]:
    """Yield a clause for each effect of a scenario that is tolerated."""
    if outcome.connectivity.undecided and not outcome.quorate:
        yield "it is unknown whether the cluster keeps quorum"
    by_fate = group_by_key((guest.fate, sid) for sid, guest in outcome.guests.items())
    if sids := by_fate.get(Fate.UNKNOWN):
        yield f"the outcome for {label_guests(state, sids)} is unknown"
    for fate, verb in ((Fate.RESTARTS, "restarts"), (Fate.MIGRATES, "migrates")):
        if sids := by_fate.get(fate):
            yield f"HA {verb} {label_guests(state, sids)}"
    by_cause = group_by_key((guest.cause, sid) for sid, guest in outcome.guests.items())
    for cause, reason in _DOWN_REASONS.items():
        if sids := by_cause.get(cause):
            yield f"{label_guests(state, sids)} {inflect(sids, 'is', 'are')} down ({reason})"


def _name_obstacle(check: PlacementCheck) -> str:
    return _OBSTACLES.get(check.row, "no disk")


def final_start(guest: GuestOutcome) -> StartAttempt | None:
    """Return the last attempt to start a guest on the node where it ends, if there is one."""
    return next((start for start in reversed(guest.starts) if start.node == guest.node), None)


def describe_cell(guest: GuestOutcome) -> str:
    """Return the few words that the matrix shows for a guest. Capitals mark what is bad."""
    if guest.cause is DownCause.START_FAILS:
        return _failed_start_cell(guest)
    if guest.cause is not None:
        return _DOWN_CELLS[guest.cause]
    if guest.fate is Fate.RESTARTS:
        return _restart_cell(guest)
    if guest.fate is Fate.MIGRATES:
        return f"migrates to {name_target(guest)}"
    if guest.fate is Fate.OFF:
        return "off" if guest.node == guest.home else f"off, moves to {name_target(guest)}"
    return "unknown, may stay DOWN" if harms_to_guest(guest) & _KEEPS_DOWN else _CELLS[guest.fate]


def name_target(guest: GuestOutcome) -> str:
    """Return the node where a guest ends, or `pve1 or pve3` or `one of 5 nodes` if that cannot be determined."""
    if guest.node:
        return guest.node
    if len(guest.candidates) > 3:
        return f"one of {len(guest.candidates)} nodes"
    return " or ".join(sort_names(guest.candidates)) or "an unknown node"


def _failed_start_cell(guest: GuestOutcome) -> str:
    start = final_start(guest) or next(iter(guest.starts), None)
    return f"DOWN: {_name_obstacle(start.check) if start else 'start fails'} on {name_target(guest)}"


def _restart_cell(guest: GuestOutcome) -> str:
    parts = [name_target(guest)]
    if guest.after_s is not None:
        parts.append(f"{max(1, round(guest.after_s / 60))} min")
    start = final_start(guest)
    checks = [each.check for each in ([start] if start else guest.starts)]
    verdicts = {check.verdict for check in checks}
    ages = [check.age_s for check in checks if check.verdict == "stale" and check.age_s is not None]
    if "wrong_data" in verdicts:
        wrong = "WRONG DEVICE" if has_wrong_device(guest) else "WRONG DATA"
        parts.append(wrong if start else f"{wrong} possible")
    elif ages:
        parts.append(f"data {'' if start else 'up to '}{_rough_duration(max(ages))} old")
    elif "stale" in verdicts:
        parts.append("data age unknown")
    elif "unknown" in verdicts:
        parts.append("start not certain")
    return ", ".join(parts)


def _rough_duration(seconds: float) -> str:
    """Return a duration in its largest unit, such as `9 min` or `40 d`."""
    return " ".join(duration_words(seconds).split()[:2])


def count_bad_failures(
    bad: int, uncertain: int, total: int, *, is_memory_checked: bool = True, left_out: Sequence[str] = ()
) -> str:
    """Return a sentence such as `3 of 11 single failures would cause an outage or data loss`, which never denies what is unknown.

    `left_out` names the bad failures that `bad` does not count, such as `the loss of storage nas`.
    """
    sentence = _count_failures(bad, uncertain, total, is_memory_checked=is_memory_checked)
    if not left_out:
        return sentence
    exceptions = join_names(left_out, None)
    return f"{sentence}, not counting {exceptions}" if bad else f"{sentence}, except for {exceptions}"


def name_inherent_risks(outcomes: Iterable[ScenarioOutcome]) -> list[str]:
    """Return the phrase for the shared storages whose failure is not counted, or none."""
    storages = [failure.storage for outcome in outcomes if outcome.is_inherent_risk for failure in outcome.failures]
    return (
        [f"the loss of {inflect(storages, 'storage', 'storages')} {join_names(sorted(storages))}"] if storages else []
    )


def _count_failures(bad: int, uncertain: int, total: int, *, is_memory_checked: bool) -> str:
    failures = count_words(total, "single failure")
    if bad:
        clause = f"{bad} of {failures} would cause an outage or data loss"
        return f"{clause}, and the outcome of {uncertain} more is not certain" if uncertain else clause
    if uncertain:
        return f"The outcome of {uncertain} of {failures} is not certain, and none is known to cause harm"
    if not is_memory_checked:
        return f"None of {failures} is known to cause harm"
    return f"The cluster tolerates all {failures}"
