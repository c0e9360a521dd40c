"""What the terminal, the page and Markdown say in the same words, apart from the matrix."""

from collections import defaultdict
from collections.abc import Sequence

from msgspec import Struct

from pveforensics.case.schema import Evidence
from pveforensics.common.grouping import group_by_key
from pveforensics.model import WallClock, join_names
from pveforensics.model.wording import count_words, date_words, guest_label, list_guests, list_nodes
from pveforensics.report.clock import ReportClock
from pveforensics.report.phrases import as_sentence, capitalize, time_us
from pveforensics.report.whatif.matrix import Tone, tone_of
from pveforensics.timebase import Instant, duration_words
from pveforensics.whatif.failures import Failure, FailureKind, read_failure
from pveforensics.whatif.schema import PredictedGuest, RankedFix, Scenario, ScenarioStep, WhatIfDocument

_MOST_FAILURES_PER_FIX = 4
_MOST_EXCLUSIONS = 3

_NODE_FAILURES = {
    FailureKind.NODE: "fails",
    FailureKind.CUT: "is cut off",
    FailureKind.REBOOT: "is rebooted",
    FailureKind.SHUTDOWN: "is shut down",
}


class GuestsWithResult(Struct, frozen=True):
    """The labels of the guests that have the same result in one scenario."""

    result: str
    tone: Tone
    labels: list[str]


class FailureOfFix(Struct, frozen=True):
    """One scenario in the sentence of a fix: the words that join it to the previous one, and its clause."""

    scenario: Scenario
    joint: str
    clause: str


class WhatIfContent:
    """A document with the parts that every output derives from it."""

    def __init__(self, document: WhatIfDocument) -> None:
        self.document = document
        self.clock = ReportClock(WallClock(document.timezone or "UTC"), time_us(document.as_of))
        scenarios = document.scenarios
        self.bad = [scenario for scenario in scenarios if scenario.ends_badly and scenario.counts]
        self.uncertain = [scenario for scenario in scenarios if scenario.is_uncertain and not scenario.ends_badly]
        self.alarming = self.bad + self.uncertain + self.inherent
        self.tolerated = [scenario for scenario in scenarios if not scenario.ends_badly and not scenario.is_uncertain]
        self.ordered = self.alarming + self.tolerated + self.accepted
        self.chosen = scenarios[0] if document.mode == "chosen" and scenarios else None

    @property
    def inherent(self) -> list[Scenario]:
        """The failures of shared storages that do not count."""
        return [scenario for scenario in self.document.scenarios if scenario.is_inherent_risk]

    @property
    def accepted(self) -> list[Scenario]:
        """The scenarios whose harm is accepted as a whole."""
        return [scenario for scenario in self.document.scenarios if scenario.is_accepted]

    @property
    def as_of(self) -> str:
        """The time of the configuration, such as `as of 2 Mar 2026 14:07 CET`."""
        if self.clock.day is None:
            return "date unknown"
        date = date_words(Instant(self.clock.day), self.clock.wall, year=True)
        return f"as of {date} {self.clock.time(self.clock.day)} {self.clock.label}"

    @property
    def size(self) -> str:
        """The size of the cluster, such as `3 nodes, 14 guests`."""
        nodes, guests = self.document.cluster.nodes, self.document.guests
        return f"{count_words(len(nodes), 'node')}, {count_words(len(guests), 'guest')}"

    @property
    def starting_state(self) -> str:
        """The sentences on what is already down before any failure, or an empty string."""
        return " ".join(self.document.starting_state)

    @property
    def exclusions(self) -> list[str]:
        """The sentences on the failures that are not tolerated, but do not count."""
        sentences = []
        if self.inherent:
            titles = " ".join(as_sentence(scenario.title) for scenario in self.inherent[:_MOST_EXCLUSIONS])
            sentences.append(f"{titles} Every cluster with shared storage has this risk.")
        by_risk = group_by_key(
            (risk, scenario.id) for scenario in self.document.scenarios for risk in scenario.accepted
        )
        for risk, ids in by_risk.items():
            until = f" until {risk.expires}" if risk.expires else ""
            sentences.append(f"`{risk.rule}` is accepted{until} ({join_names(ids)}). {as_sentence(risk.reason)}")
        return sentences

    @property
    def warnings(self) -> list[str]:
        """The sentences that limit the whole result."""
        if self.document.complete:
            return self.document.notes
        damaged = [entry.path for entry in self.document.not_read if entry.damage]
        which = f" ({join_names(damaged)})" if damaged else ""
        return [f"The input was read only in part{which}, so the result may be incomplete.", *self.document.notes]

    def evidence_of(self, steps: Sequence[ScenarioStep]) -> list[Evidence]:
        """Return each configuration line that the steps cite, once."""
        keys = dict.fromkeys(key for step in steps for key in step.evidence)
        return [self.document.evidence[key] for key in keys if key in self.document.evidence]

    def first_failures_of(self, fix: RankedFix) -> list[FailureOfFix]:
        """Return the worst failures that a fix is for. Those of one node share its name: `pve1 fails or is cut off`."""
        scenarios = [scenario for scenario in self.document.scenarios if scenario.id in fix.scenarios]
        by_node = group_by_key((_failed_node(scenario) or scenario.id, scenario) for scenario in scenarios)
        failures: list[FailureOfFix] = []
        for node, (first, *further) in by_node.items():
            failures.append(FailureOfFix(first, ", or if " if failures else "", failure_clause(first)))
            failures += [FailureOfFix(each, " or ", failure_clause(each).removeprefix(f"{node} ")) for each in further]
        return failures[:_MOST_FAILURES_PER_FIX]

    def describe_fix(self, fix: RankedFix) -> str:
        """Return the sentences on which failures a fix helps against, and whether that was proven."""
        failures = "".join(each.joint + each.clause for each in self.first_failures_of(fix))
        return f"{introduce_failures(fix)} {failures}{conclude_failures(fix)}"

    def describe_votes(self, scenario: Scenario) -> str:
        """Return a sentence on the quorum after the failure."""
        votes = scenario.votes
        nodes = list_nodes(scenario.quorate, len(self.document.cluster.nodes))
        state = {
            "kept": f"Quorum is kept by {nodes}",
            "lost": "Quorum is lost",
            "split": "Separate partitions are quorate at the same time",
        }.get(votes.quorum, "Quorum is unknown")
        if None in (votes.remaining, votes.total, votes.needed):
            return f"{state}."
        return f"{state} ({votes.remaining} of {count_words(votes.total or 0, 'vote')}, {votes.needed} needed)."


def _failed_node(scenario: Scenario) -> str:
    """Return the node of a scenario that consists of one failure of a node, and otherwise an empty string."""
    if len(scenario.fail) != 1:
        return ""
    failure = read_failure(scenario.fail[0])
    return failure.node if failure.kind in _NODE_FAILURES else ""


def failure_clause(scenario: Scenario) -> str:
    """Return the failures as they follow "if", such as `pve2 fails and link 0 fails`."""
    return join_names([_clause_of(read_failure(failure)) for failure in scenario.fail], None)


def failure_label(scenario: Scenario) -> str:
    """Return the failures as a heading. The name of a node keeps its case."""
    starts_with_node = any(read_failure(failure).kind in _NODE_FAILURES for failure in scenario.fail[:1])
    return failure_clause(scenario) if starts_with_node else capitalize(failure_clause(scenario))


def _clause_of(failure: Failure) -> str:
    if failure.kind in _NODE_FAILURES:
        return f"{failure.node} {_NODE_FAILURES[failure.kind]}"
    if failure.kind is FailureKind.LINK:
        return f"link {failure.link} fails on {failure.node}" if failure.node else f"link {failure.link} fails"
    return "the QDevice fails" if failure.kind is FailureKind.QDEVICE else f"storage {failure.storage} fails"


def severity_label(scenario: Scenario) -> str:
    """Return the severity, `accepted`, or `unknown` if the scenario may end worse than the bundle shows."""
    if scenario.is_accepted:
        return "accepted"
    return "unknown" if scenario.is_uncertain and not scenario.ends_badly else scenario.criticality


def steps_of(scenario: Scenario, most: int | None = None) -> list[ScenarioStep]:
    """Return the steps in chronological order. A shortened list keeps those of the cluster and of the worst guests."""
    steps = scenario.steps + scenario.guest_steps
    return sorted(steps[:most], key=lambda step: (step.after_s is None, step.after_s or 0))


def step_time(step: ScenarioStep) -> str:
    """Return the time since the failure, such as `+2 min 5 s`, or `later` if it is not known."""
    if step.after_s is None:
        return "later"
    return f"+{duration_words(step.after_s)}" if step.after_s else "0 s"


def group_by_result(scenario: Scenario) -> list[GuestsWithResult]:
    """Return the affected guests by their result, the worst first."""
    groups: defaultdict[tuple[str, Tone], list[PredictedGuest]] = defaultdict(list)
    for guest in scenario.guests:
        groups[guest.cell, tone_of(guest)].append(guest)
    return [
        GuestsWithResult(result, tone, [guest_label(guest.guest, guest.name) for guest in guests])
        for (result, tone), guests in groups.items()
    ]


def describe_node_problems(scenario: Scenario) -> str:
    """Return what goes wrong on nodes and appears in no cell of a guest, or an empty string."""
    problems = []
    if scenario.waits:
        problems.append(f"shutdown hangs on {list_nodes(scenario.waits)}")
    if scenario.overcommitted:
        problems.append(f"memory overcommitted on {list_nodes(scenario.overcommitted)}")
    if scenario.cannot_rejoin:
        problems.append(f"{list_nodes(scenario.cannot_rejoin)} cannot rejoin")
    return ", ".join(problems)


def introduce_failures(fix: RankedFix) -> str:
    """Return the words before the failures that a fix is for. Only a proven fix is said to protect anything."""
    if not fix.proven:
        return "Not verified by simulation. This matters if"
    return f"Verified by simulation. Protects {list_guests(fix.defuses) or 'the cluster'} if"


def conclude_failures(fix: RankedFix) -> str:
    """Return the end of the sentence that names the first failures that a fix is for."""
    further = len(fix.scenarios[_MOST_FAILURES_PER_FIX:])
    return f", and in {count_words(further, 'more scenario')}." if further else "."


def describe_omitted(scenarios: Sequence[Scenario]) -> str:
    """Return a text such as `7 more failures of medium or lower severity`."""
    accepted = sum(scenario.is_accepted for scenario in scenarios)
    bad = sum(scenario.ends_badly for scenario in scenarios) - accepted
    uncertain = sum(scenario.is_uncertain and not scenario.ends_badly for scenario in scenarios)
    counts = {
        "with a bad outcome": bad,
        "with an unknown outcome": uncertain,
        "of medium or lower severity": len(scenarios) - bad - uncertain - accepted,
        "with an accepted risk": accepted,
    }
    parts = {text: count for text, count in counts.items() if count}
    total = count_words(len(scenarios), "more failure")
    if len(parts) == 1:
        return f"{total} {next(iter(parts))}"
    return f"{total} ({', '.join(f'{count} {text}' for text, count in parts.items())})"
