"""Describes step by step what a scenario does to a guest: where HA moves it, why, and how the start ends."""

from collections.abc import Iterable, Iterator

from pveforensics.case.cited_lines import CitedLines
from pveforensics.model import Evidence, join_names
from pveforensics.model.wording import list_guests
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementRow
from pveforensics.outlook.placement.selection import ChoiceReason, NodeChoice
from pveforensics.whatif.engine.manager import DELAY_S, WATCHDOG_S
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.outcome import (
    DownCause,
    Fate,
    GuestMove,
    GuestOutcome,
    MoveReason,
    ScenarioOutcome,
    StartAttempt,
)
from pveforensics.whatif.phrases import final_start, name_target, name_wrong_part
from pveforensics.whatif.schema import ScenarioStep

_MOVES = {
    MoveReason.RECOVERY: "HA recovers {guest} on {target}",
    MoveReason.MAINTENANCE: "HA moves {guest} from {source} to {target}",
    MoveReason.RULE: "HA moves {guest} from {source} to {target}",
    MoveReason.FAILED_START: "HA tries to relocate {guest} to {target}",
}
_CHOICES = {
    ChoiceReason.ONLY_NODE: "no other node can take guests",
    ChoiceReason.RULE: "{rule} selects that node",
    ChoiceReason.APART: "it must be kept apart from {related}",
    ChoiceReason.TOGETHER: "it must be kept together with {related}",
    ChoiceReason.UNTRIED: "the start has failed on the other nodes of the highest priority",
    ChoiceReason.FEWEST_GUESTS: "that node has the fewest guests of the eligible nodes",
    ChoiceReason.FIRST_NAME: "that node is first by name among the eligible nodes with the fewest guests",
    ChoiceReason.SCHEDULER: "the scheduler selects by load",
    ChoiceReason.NONE_ONLINE: "no other node is available",
    ChoiceReason.NONE_ALLOWED: "{rule} allows no available node",
    ChoiceReason.NONE_APART: "it must be kept apart from {related} on the eligible nodes",
    ChoiceReason.NONE_UNTRIED: "the start has failed on all nodes of the highest priority",
}
_STARTS = {
    "ok": "HA starts {guest} on {node}.",
    "stale": "HA starts {guest} on {node} from a replica. {why}.",
    "unknown": "It is unknown whether the start on {node} succeeds. {why}.",
    "start_fails": "The start on {node} fails. {why}.",
    "wrong_data": "HA starts {guest} on {node} with {wrong}. {why}.",
}
_CANDIDATE_STARTS = {
    "stale": "On {node}, {guest} would start from a replica. {why}.",
    "unknown": "It is unknown whether a start on {node} would succeed. {why}.",
    "start_fails": "A start on {node} would fail. {why}.",
    "wrong_data": "On {node}, {guest} would start with {wrong}. {why}.",
}
_MOST_CANDIDATE_STARTS = 3
_ENDINGS_BY_CAUSE = {
    DownCause.NOT_HA: "{Guest} goes down with {target} and is not recovered, because HA does not manage it.",
    DownCause.NO_QUORUM: "{Guest} goes down with {target} and stays down until the cluster has quorum again.",
    DownCause.NO_NODE: "{Guest} stays down until an eligible node is available.",
    DownCause.FROZEN: "{Guest} stays down until {target} is back, because HA has frozen it.",
    DownCause.START_FAILS: "{Guest} stays down on {target}, and HA sets it to the error state.",
}
_ENDINGS_BY_FATE = {
    Fate.STAYS: "{Guest} keeps running on {target}.",
    Fate.MIGRATES: "{Guest} runs on {target}.",
    Fate.HANGS: "{Guest} hangs without storage {storages}. HA does not react to a storage failure.",
    Fate.TWICE: "{Guest} keeps running on {home} while HA starts it in the other partition. This can corrupt its disks.",
    Fate.OFF: "{Guest} was not running and stays off.",
    Fate.UNKNOWN: "The bundle does not show what becomes of {guest}.",
}
_CAPITALIZED_WORDS = ("the ", "storage ", "replication ", "job ", "it ")
"""A reason that begins otherwise begins with a name, such as `scsi0` or a node, which keeps its case."""


class GuestStepWriter:
    """Writes the steps of guests. They call the guest `subject`, so that guests with the same result share them."""

    def __init__(
        self, state: ClusterState, outcome: ScenarioOutcome, cited: CitedLines, subject: str = "the guest"
    ) -> None:
        self._state = state
        self._recovery_s = DELAY_S[outcome.delay] if outcome.delay else None
        self._fenced = outcome.fenced
        self._rebooted = {failure.node for failure in outcome.failures if failure.kind is FailureKind.REBOOT}
        self._cited = cited
        self._subject = subject

    def write(self, guest: GuestOutcome) -> list[ScenarioStep]:
        """Return the steps of one guest in the order in which they happen."""
        steps = list(self._moves_and_starts(guest))
        if ending := self._describe_ending(guest):
            after_s = steps[-1].after_s if steps else self._time_of_fate(guest)
            steps.append(self._step(after_s, ending, () if steps else guest.evidence))
        return steps

    def _time_of_fate(self, guest: GuestOutcome) -> int | None:
        """Return when the final state of a guest begins if HA neither moves nor starts it."""
        if guest.fate is Fate.TWICE:
            return self._recovery_s
        return WATCHDOG_S if guest.fate is Fate.DOWN and guest.node in self._fenced else 0

    def _step(self, after_s: int | None, text: str, lines: Iterable[Evidence]) -> ScenarioStep:
        return ScenarioStep(after_s=after_s, text=text, evidence=self._cited.cite(lines))

    def _moves_and_starts(self, guest: GuestOutcome) -> Iterator[ScenarioStep]:
        """Yield each move, followed by the attempts to start the guest on the target of that move."""
        if guest.fate is Fate.TWICE:
            return
        if guest.node is None:
            yield from self._open_choice(guest)
            return
        starts = list(guest.starts)
        last_why = ""
        for move in guest.moves:
            lines = move.obstacle.evidence if move.obstacle else guest.evidence
            yield self._step(self._time_of(move, guest), self._describe_move(move, last_why), lines)
            last_why = move.obstacle.why if move.obstacle else last_why
            while starts and starts[0].node == move.choice.node and not move.obstacle:
                yield self._start(guest, starts[0], last_why)
                last_why = starts.pop(0).check.why
        for start in starts:
            yield self._start(guest, start, last_why)
            last_why = start.check.why

    def _time_of(self, move: GuestMove, guest: GuestOutcome) -> int | None:
        """Return when HA recovers a guest or begins to move it off a node that stops. Other moves have no known time."""
        if move.reason is MoveReason.MAINTENANCE:
            return 0
        if move.reason is not MoveReason.RECOVERY or self._recovery_s is None:
            return None
        # A guest that fails over after a planned stop is recovered before the nodes that are lost later.
        return self._recovery_s if guest.after_s is None else min(self._recovery_s, guest.after_s)

    def _open_choice(self, guest: GuestOutcome) -> Iterator[ScenarioStep]:
        """Yield the possible nodes of a guest whose node cannot be determined, and the problems on them."""
        if guest.candidates:
            text = f"HA assigns {self._subject} to {name_target(guest)}. The bundle does not determine which."
            after_s = self._time_of(guest.moves[0], guest) if guest.moves else self._recovery_s
            yield self._step(guest.after_s or after_s, text, guest.evidence)
        problems = [start for start in guest.starts if start.check.verdict != "ok"]
        problems.sort(key=lambda start: start.check.verdict == "stale")
        for start in problems[:_MOST_CANDIDATE_STARTS]:
            yield self._step(None, self._describe_start(_CANDIDATE_STARTS, start), start.check.evidence)

    def _describe_move(self, move: GuestMove, last_why: str) -> str:
        reason = self._explain_choice(move.choice)
        if move.choice.node is None:
            return f"HA finds no node for {self._subject}, because {reason}."
        action = _MOVES[move.reason].format(guest=self._subject, source=move.source, target=move.choice.node)
        if move.obstacle and move.obstacle.why == last_why:
            return f"The migration from {move.source} to {move.choice.node} fails for the same reason."
        if move.obstacle:
            return f"The migration from {move.source} to {move.choice.node} fails. {_as_sentence(move.obstacle.why)}."
        return f"{action}, because {reason}."

    def _explain_choice(self, choice: NodeChoice) -> str:
        is_group = choice.rule in (self._state.configuration.groups or ())
        rule = f"HA {'group' if is_group else 'rule'} '{choice.rule}'" if choice.rule else "its HA rule"
        return _CHOICES[choice.reason].format(rule=rule, related=list_guests(choice.related) or "other guests")

    def _start(self, guest: GuestOutcome, start: StartAttempt, last_why: str) -> ScenarioStep:
        after_s = guest.after_s if start is final_start(guest) else None
        if start.check.verdict == "start_fails" and start.check.why == last_why:
            return self._step(after_s, f"The start on {start.node} fails for the same reason.", start.check.evidence)
        return self._step(after_s, self._describe_start(_STARTS, start), start.check.evidence)

    def _describe_start(self, sentences: dict[str, str], start: StartAttempt) -> str:
        why = _as_sentence(start.check.why)
        wrong = name_wrong_part(is_device=start.check.row == PlacementRow.OTHER_PCI_DEVICE)
        return sentences[start.check.verdict].format(guest=self._subject, node=start.node, why=why, wrong=wrong)

    def _describe_ending(self, guest: GuestOutcome) -> str:
        """Return the sentence about the final state, or nothing if a successful start has already stated it."""
        sentence = _ENDINGS_BY_CAUSE[guest.cause] if guest.cause else _ENDINGS_BY_FATE.get(guest.fate, "")
        if guest.cause is DownCause.NOT_HA and self._is_in_error_state(guest.sid):
            sentence = "{Guest} goes down with {target} and is not recovered, because it is in the HA error state."
        elif guest.cause is DownCause.NOT_HA and guest.node in self._rebooted:
            sentence = "{Guest} is down during the reboot of {target}."
            if self._lacks_onboot(guest.sid):
                sentence += " It must then be started manually, because `onboot` is not set."
        elif guest.fate is Fate.UNKNOWN and guest.possible_causes:
            sentence = "{Guest} may stay down."
        return sentence.format(
            guest=self._subject,
            Guest=self._subject.capitalize(),
            home=guest.home,
            target=name_target(guest),
            storages=join_names(guest.storages),
        )

    def _lacks_onboot(self, sid: str) -> bool:
        """Return whether the configuration of a guest is known and does not start it with its node."""
        guest = self._state.configuration.guests.get(sid)
        return guest is not None and guest.options.get("onboot", "0") == "0"

    def _is_in_error_state(self, sid: str) -> bool:
        status = (self._state.ha.services or {}).get(sid)
        return status is not None and status.state == "error"


def _as_sentence(why: str) -> str:
    """Return the reason of a placement check as a sentence without its period."""
    return f"{why[0].upper()}{why[1:]}" if why.startswith(_CAPITALIZED_WORDS) else why
