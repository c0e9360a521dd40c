"""The part of every narrative that says why guests came back late or not at all. The table of outages has when."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import agreed_fields, matches_of
from pveforensics.incidents.failures import failure_time, lines_of, quoted_reason
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Evidence, Finding, ImpactRow, join_names
from pveforensics.model.wording import guest_label, list_guests, sort_names
from pveforensics.rulepack.reasons import is_bare_timeout
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.general import stated_reason
from pveforensics.summary.stories.preludes import is_failed_reboot_after
from pveforensics.summary.stories.statements import Statement

_MOST_NAMES = 3
_MOST_IDS = 8
_FAILED_STARTS = ("start-fails", "guest-start-failed")

_STAYS_DOWN = {
    reason: (f"{{}} stayed down because {singular}.", f"{{}} stayed down because {plural}.")
    for reason, (singular, plural) in REASONS_TO_STAY_DOWN.items()
}
_NEEDS_MANUAL_START = (
    "{} is not set to start at boot, so it will need a manual start.",
    "{} are not set to start at boot, so they will need a manual start.",
)
_AWAITS_QUORUM = (
    "{} has not been started since the boot, because guests do not start without quorum.",
    "{} have not been started since the boot, because guests do not start without quorum.",
)
_STAYS_DOWN_WITHOUT_HA = {
    "no_onboot": (
        "{} is neither managed by HA nor set to start at boot.",
        "{} are neither managed by HA nor set to start at boot.",
    ),
    "start_at_boot_failed": (
        "HA does not manage {}, and its start at boot failed.",
        "HA does not manage {}, and their start at boot failed.",
    ),
    "node_down": (
        "HA does not manage {}, so no other node started it.",
        "HA does not manage {}, so no other node started them.",
    ),
}

_Rows = Sequence[ImpactRow]


def label_guests(names: Mapping[str, str]) -> str:
    """Return `VM 100 (dc01) and VM 101` for the names of a few guests by ID, or `12 guests`."""
    if len(names) > _MOST_NAMES:
        return list_guests(names, _MOST_IDS)
    return join_names([guest_label(guest, names[guest]) for guest in sort_names(names)])


class GuestPart:
    """Writes the sentences about the guests of one incident, in which the findings in `covered` are described."""

    def __init__(self, incident: AssessedIncident, covered: Collection[str], managed: Collection[str]) -> None:
        """`managed` has the collected HA resources. Without any, HA is not worth mentioning."""
        self._incident = incident
        self._managed = managed
        self._outages = {outage.guest: outage for outage in incident.guests}
        known = [row for row in incident.impact if row.has_known_effect]
        self._restarted = list(filter(self._is_restarted, known))
        self._others = [row for row in known if not self._is_restarted(row)]
        self._has_no_guest_started = _has_no_guest_started(known)
        self.failed_starts = _find_failed_starts(incident, self._restarted, covered)
        self._covered = covered

    def _is_restarted(self, row: ImpactRow) -> bool:
        """Return whether a row ends with a start. Without a downtime, an earliest end is only the last sign of a failure."""
        is_last_sign = row.end_bound == "earliest" and row.guest not in self._outages
        return row.effect == "down" and row.end is not None and not is_last_sign

    def tell_failed_starts(self) -> Iterator[Statement]:
        """Yield why guests did not come back at the first attempt."""
        delayed = (row for row in self._restarted if row.guest in self.failed_starts)
        for row in sorted(delayed, key=lambda row: row.end.us if row.end else 0):
            failure = self.failed_starts[row.guest][0]
            reason = stated_reason(failure) or _describe_error(quoted_reason(failure))
            text = f"{_label([row])} first failed to start{reason}.{_describe_detached_disk(failure)}"
            yield Statement(kinds.FAILED_START, text, lines_of([failure])[:2], "first failed to start", row.end)

    def tell_still_down(self, described: Collection[str]) -> Iterator[Statement]:
        """Yield why guests were not restarted, unless they have been `described`."""
        down = [row for row in self._others if row.effect == "down" and row.guest not in described]
        refusals = self._find_refused_starts(down)
        yield from (_tell_refused_start(failure, rows) for failure, rows in refusals)
        explained = {row.guest for _, rows in refusals for row in rows}
        wordings = ((self._why_still_down(row), row) for row in down if row.guest not in explained)
        for wording, rows in group_by_key(wordings).items():
            if wording is not None:
                singular, plural = wording
                text = (singular if len(rows) == 1 else plural).format(_label(rows))
                yield Statement(kinds.STAYED_DOWN, text, _last_lines(rows), _label(rows))

    def _find_refused_starts(self, rows: _Rows) -> list[tuple[Finding, _Rows]]:
        """Return the first few failed starts that have a reason and are not yet shown, with the guests they left down."""
        if self._incident.later_fault is not None:
            return []
        waiting = {row.guest: row for row in rows if row.end is None and self._is_start_unexplained(row)}
        failures = [each for each in _list_failed_starts(self._incident) if stated_reason(each) or quoted_reason(each)]
        refusals: list[tuple[Finding, _Rows]] = []
        for failure in sorted(failures, key=lambda each: (each.id not in self._covered, not stated_reason(each))):
            own = [guest for guest in failure.guests if guest in waiting and _is_during(failure, waiting[guest])]
            refused = [waiting.pop(guest) for guest in own]
            if refused and failure.id not in self._covered:
                refusals.append((failure, refused))
        return refusals[:_MOST_NAMES]

    def _is_start_unexplained(self, row: ImpactRow) -> bool:
        """Return whether the story of the main failure leaves open why a guest did not start.

        The loss of a node does not explain that, and neither does a fault that a guest outlasted until its reboot.
        """
        head = self._incident.view.head
        if head.is_node_end:
            return True
        stop = self._outages.get(row.guest)
        return stop is not None and is_failed_reboot_after(stop, failure_time(head))

    def _why_still_down(self, row: ImpactRow) -> tuple[str, str] | None:
        if not row.ongoing or row.presumed:
            return None
        stop = self._outages.get(row.guest)
        if stop and stop.awaits_quorum and not row.stays_down and self._incident.view.head.class_ != "quorum_loss":
            return _AWAITS_QUORUM
        if not self._managed or row.guest in self._managed:
            is_down_anyway = row.stays_down == "no_onboot" and self._has_no_guest_started
            return _NEEDS_MANUAL_START if is_down_anyway else _STAYS_DOWN.get(row.stays_down)
        # What went wrong after the boot belongs to the paragraph about the second fault.
        is_told_later = row.stays_down == "start_at_boot_failed" and self._incident.later_fault is not None
        return _STAYS_DOWN_WITHOUT_HA.get("node_down" if is_told_later else row.stays_down)


def _has_no_guest_started(rows: _Rows) -> bool:
    """Return whether even the guests that should have started by themselves are all still down."""
    due_to_start = [row for row in rows if row.effect == "down" and row.stays_down != "no_onboot"]
    return bool(due_to_start) and all(row.ongoing for row in due_to_start)


def _describe_error(error: str) -> str:
    """Return how a start failed. The command of a timeout says nothing about its reason."""
    if not error:
        return " for a reason that was not determined"
    return " with a timeout" if is_bare_timeout(error) else f" with the error “{error}”"


def _tell_refused_start(failure: Finding, rows: _Rows) -> Statement:
    reason = stated_reason(failure) or f" with the error “{quoted_reason(failure)}”"
    text = f"{_label(rows)} failed to start{reason}."
    lines = lines_of([failure])[:2]
    return Statement(kinds.FAILED_START, text, lines, "failed to start")


def _list_failed_starts(incident: AssessedIncident) -> list[Finding]:
    candidates = {finding.id: finding for finding in (*incident.view.findings, *incident.delays)}.values()
    return [finding for rule in _FAILED_STARTS for finding in candidates if finding.rule == rule]


def _find_failed_starts(incident: AssessedIncident, rows: _Rows, covered: Collection[str]) -> dict[str, list[Finding]]:
    """Return the failed starts in the downtime of each guest, unless they are too many to tell singly."""
    by_guest = group_by_key((failure.guests, failure) for failure in _list_failed_starts(incident))
    found = {}
    for row in rows:
        own = [failure for failure in by_guest.get((row.guest,), ()) if _is_during(failure, row)]
        if own and row.end_bound != "earliest" and not any(failure.id in covered for failure in own):
            found[row.guest] = sorted(own, key=lambda failure: not failure.headline.because)
    return found if len(found) < _MOST_NAMES else {}


def _is_during(failure: Finding, row: ImpactRow) -> bool:
    at = failure_time(failure)
    if at is None or row.start is None:
        return False
    return row.start.us <= at.us and (row.end is None or at.us < row.end.us)


def _describe_detached_disk(failure: Finding) -> str:
    key = agreed_fields(matches_of([failure], "task")).get("detached_as")
    return f" That disk is now detached, and the configuration lists it as {key}." if key else ""


def _label(rows: _Rows) -> str:
    return label_guests({row.guest: row.name for row in rows})


def _last_lines(rows: _Rows) -> list[Evidence]:
    return [line for row in reversed(rows) for line in reversed(row.evidence)]
