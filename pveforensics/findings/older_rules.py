"""Keeps the rules of earlier releases working. It serves users' rules and stored reports, never the shipped rules.

A rule that predates `course` and the verb forms of `headline` has one verb phrase, which earlier releases inflected.
It may also read state fields of the first release, which are derived from today's facts.
"""

import re
from collections import defaultdict
from collections.abc import Mapping
from functools import cached_property

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.raw_lines import shown_line
from pveforensics.model import Course, Event, Evidence, Facts, Finding, Headline, Interval, Remedy, join_names
from pveforensics.rulepack.older_fields import Derivation, older_fields
from pveforensics.timebase import SECOND, Instant

_EVENT_CLASSES = frozenset(
    {
        "fencing",
        "unclean_boot",
        "kernel_crash",
        "node_lost",
        "task_failure",
        "hardware_error",
        "clock_jump",
        "planned_shutdown",
    }
)
_PAST = {
    "is": "was",
    "are": "were",
    "has": "had",
    "have": "had",
    "does": "did",
    "do": "did",
    "runs": "ran",
    "run": "ran",
    "cannot": "could not",
    "answers": "answered",
    "warns": "warned",
    "stands": "stood",
}
_PERFECT = {
    "is": "has been",
    "are": "have been",
    "has": "has had",
    "have": "have had",
    "runs": "has run",
    "run": "have run",
    "stands": "has stood",
}
_PRESENT_WITHOUT_S = frozenset({"are", "have", "can", "cannot", "do", "may", "run"})
_SAME_FAILURE_US = 600 * SECOND


def derive_missing_keys(finding: Finding) -> Finding:
    """Return the finding with the course, verb forms and remedy keys that its sentences suggest."""
    headline = finding.headline
    is_present = _is_present_tense(headline.says)
    course = Course.OUTAGE
    if finding.class_ in _EVENT_CLASSES:
        course = Course.FAULT if is_present else Course.EVENT
    if is_present:
        headline = _with_verb_forms(headline)
    headline = replace(headline, reason_elsewhere=_with_node_names(headline.reason, join_names(finding.nodes)))
    return replace(finding, course=course, headline=headline, remedies=tuple(map(_with_keys, finding.remedies)))


def _is_present_tense(phrase: str) -> bool:
    """Guess the tense from the first word: "runs" and "are" are present, whereas "ran" and "was" are not."""
    verb = phrase.partition(" ")[0]
    return verb in _PRESENT_WITHOUT_S or (verb.endswith("s") and verb != "was")


def _with_verb_forms(headline: Headline) -> Headline:
    """Return a headline that was written in the present tense with its past, perfect and present forms filled in."""
    return replace(
        headline,
        says=_inflect(headline.says, _PAST),
        many=_inflect(headline.many, _PAST),
        since=_inflect(headline.says, _PERFECT),
        since_many=_inflect(headline.many, _PERFECT),
        now=headline.says,
        now_many=headline.many,
    )


def _inflect(phrase: str, forms: dict[str, str]) -> str:
    """Replace the first word of a phrase by its entry in `forms`. "has not ..." is already a perfect, and stays."""
    return re.sub(r"^(?!has not )\w+\b", lambda verb: forms.get(verb[0], verb[0]), phrase)


def _with_node_names(reason: str, nodes: str) -> str:
    """Replace a leading "it" or "its" by the nodes, so that "its link failed" becomes "pve1's link failed"."""
    if nodes and reason.startswith("its "):
        return f"{nodes}'s {reason.removeprefix('its ')}"
    if nodes and reason.startswith("it "):
        return nodes + reason.removeprefix("it")
    return reason


def _with_keys(remedy: Remedy) -> Remedy:
    """Return the remedy with `follows_check` set if its text begins with "If", as older rules lack that key."""
    return replace(remedy, follows_check=remedy.follows_check or remedy.text.startswith("If "))


class OlderFields:
    """Computes the older fields of the intervals of one case. Only rules see them, and never the JSON report."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._computed = {
            "readonly": self._find_failed_file_system,
            "support": self._count_busy_clients,
            "said": self._list_watchdog_events,
        }

    def derive(self, interval: Interval) -> dict[str, str]:
        """Return the older fields of an interval, or nothing if its state has none."""
        derivations = older_fields().get(interval.qualified_state)
        if not derivations:
            return {}
        values = defaultdict(str, interval.fields)
        values["line"] = shown_line(interval.evidence[0].text).strip() if interval.evidence else ""
        return {
            name: self._computed[name](interval) if derivation is True else _fill(derivation, values)
            for name, derivation in derivations.items()
        }

    @cached_property
    def _damaged_file_systems(self) -> Mapping[str, list[Interval]]:
        intervals = self._facts.history.intervals
        return group_by_key(
            (each.node, each) for each in intervals if each.is_about("filesystem") and each.state == "damaged"
        )

    @cached_property
    def _busy_clients(self) -> Mapping[str, list[Event]]:
        errors = (each for each in self._facts.events if each.kind == "lrm_status_write_failed")
        return group_by_key((each.node, each) for each in errors if "busy" in each.fields.get("error", ""))

    @cached_property
    def _watchdog_kinds(self) -> Mapping[Evidence, str]:
        events = (each for each in self._facts.events if each.kind.startswith("watchdog_"))
        return {line: each.kind for each in events for line in each.evidence[:1]}

    def _list_watchdog_events(self, expiring: Interval) -> str:
        """Return the event kinds of the lines that the state cites."""
        kinds = (self._watchdog_kinds.get(line) for line in expiring.evidence)
        return " ".join(dict.fromkeys(filter(None, kinds)))

    def _find_failed_file_system(self, disk: Interval) -> str:
        """Return `yes` if a file system on the disk or on one of its partitions failed together with it."""
        name = disk.fields.get("dev", "")
        # The disk `nvme0` has the devices `nvme0n1` and `nvme0n1p2`, whereas `sda` has `sda2`.
        partition = r"(?:n\d+(?:p\d+)?)?" if name[-1:].isdigit() else r"\d*"
        for damaged in self._damaged_file_systems.get(disk.node, ()):
            is_on_disk = re.fullmatch(re.escape(name) + partition, damaged.fields.get("dev", ""))
            if is_on_disk and _is_during(damaged.start, disk, _SAME_FAILURE_US):
                return "yes"
        return ""

    def _count_busy_clients(self, blocked: Interval) -> str:
        """Return the number of lines in which the LRM found pmxcfs busy while it was blocked."""
        errors = self._busy_clients.get(blocked.node, ())
        return str(sum(each.count for each in errors if _is_during(each.at, blocked)))


def _fill(derivation: Derivation, values: Mapping[str, str]) -> str:
    """Return the value of an older field, by filling its template with the current fields.

    A mapping chooses the template, or another mapping, by the value of the field that `by` names. `*` is its default.
    """
    while isinstance(derivation, Mapping):
        value = values[str(derivation["by"])]
        derivation = derivation.get(value, derivation.get("*", ""))
    return str(derivation).format_map(values)


def _is_during(at: Instant | None, interval: Interval, margin_us: int = 0) -> bool:
    """Return whether a time is within an interval. An unknown time or edge excludes nothing."""
    if at is None:
        return True
    has_begun = interval.start is None or interval.start.us - margin_us <= at.us
    return has_begun and (interval.end is None or at.us <= interval.end.us + margin_us)
