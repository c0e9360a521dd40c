"""The part of every narrative that says what happened to the guests: who was restarted, and why the others were not."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.circumstances.start_settings import StartSettings
from pveforensics.incidents.durations import joint_data_age
from pveforensics.incidents.failures import failure_time, lines_of, quoted_reason
from pveforensics.incidents.length_words import joint_duration
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Evidence, Finding, ImpactRow, NarrativeRole, NarrativeTopic, join_names
from pveforensics.model.wording import guest_label, list_guests, list_nodes, sort_names
from pveforensics.rulepack.reasons import is_bare_timeout
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN, describe_impact, group_by_outcome
from pveforensics.summary.stories.general import stated_reason, time_of_last
from pveforensics.summary.stories.preludes import is_failed_reboot_after
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import SECOND, Instant, Meaning

_MOST_NAMES = 3
_MOST_IDS = 8
_MOST_WAVES = 3
_PAUSE_BETWEEN_WAVES_US = 90 * SECOND
_FAILED_STARTS = ("start-fails", "guest-start-failed")

_STAYS_DOWN = {
    reason: (f"{{}} stayed down because {singular}.", f"{{}} stayed down because {plural}.")
    for reason, (singular, plural) in REASONS_TO_STAY_DOWN.items()
}
_NEEDS_MANUAL_START = (
    "{} is not set to start at boot, so it will need a manual start.",
    "{} are not set to start at boot, so they will need a manual start.",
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

    def __init__(self, incident: AssessedIncident, covered: Collection[str], settings: StartSettings) -> None:
        self._incident = incident
        self._settings = settings
        shutdowns = {shutdown.id for shutdown in incident.view.shutdowns_during_repair}
        self._rebooted = {outage.guest for outage in incident.guests if shutdowns.intersection(outage.ended_by)}
        self._outages = {outage.guest: outage for outage in incident.guests}
        known = [row for row in incident.impact if row.has_known_effect]
        self._restarted = sorted(filter(self._is_restarted, known), key=_end_us)
        self._others = [row for row in known if not self._is_restarted(row)]
        self._has_no_guest_started = _has_no_guest_started(known)
        self.failed_starts = _find_failed_starts(incident, self._restarted, covered)
        self._covered = covered

    def _is_restarted(self, row: ImpactRow) -> bool:
        """Return whether a row ends with a start. Without a downtime, an earliest end is only the last sign of a failure."""
        is_last_sign = row.end_bound == "earliest" and row.guest not in self._outages
        return row.effect == "down" and row.end is not None and not is_last_sign

    def tell_restarts(self) -> list[Statement]:
        """Return when and where the guests were started again, and with which data."""
        delayed = [row for row in self._restarted if row.guest in self.failed_starts]
        prompt = [row for row in self._restarted if row.guest not in self.failed_starts]
        statements = [self._tell_second_start(row) for row in delayed]
        # What a reboot during the repair stopped was down for another reason, and far more briefly.
        by_kind = group_by_key(((row.end_bound == "earliest", row.guest in self._rebooted), row) for row in prompt)
        for rows in by_kind.values():
            statements += map(self._tell_wave, _split_into_waves(rows))
        statements += self._tell_forced_restarts()
        return sorted(statements, key=lambda statement: statement.at.us if statement.at else 0)

    def _tell_forced_restarts(self) -> Iterator[Statement]:
        """Yield the stop and the start that ended the hang of a guest."""
        for row in self._others:
            stop = self._outages.get(row.guest)
            if row.effect == "hung" and stop and stop.is_repair and stop.down_from and stop.down_to:
                stopped, started = sentence_time(stop.down_from), sentence_time(stop.down_to)
                text = f"{_label([row])} was stopped {stopped} and restarted {started}."
                yield Statement(NarrativeRole.RECOVERY, text, stop.interval.evidence, "restarted", stop.down_to)

    def tell_effects(self, described: Collection[str]) -> Iterator[Statement]:
        """Yield what the failure did to the guests that kept running, unless they have been `described`."""
        yield from _sum_up([row for row in self._others if row.effect != "down" and row.guest not in described])

    def tell_still_down(self, described: Collection[str]) -> Iterator[Statement]:
        """Yield why guests were not restarted, unless they have been `described`."""
        down = [row for row in self._others if row.effect == "down" and row.guest not in described]
        refusals = self._find_refused_starts(down)
        yield from (_tell_refused_start(failure, rows) for failure, rows in refusals)
        explained = {row.guest for _, rows in refusals for row in rows}
        wordings = ((None if row.guest in explained else self._why_still_down(row), row) for row in down)
        for wording, rows in group_by_key(wordings).items():
            if wording is None:
                yield from _sum_up(rows)
            else:
                singular, plural = wording
                yield _about(rows, (singular if len(rows) == 1 else plural).format(_label(rows)))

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
        if not self._settings.managed or row.guest in self._settings.managed:
            is_down_anyway = row.stays_down == "no_onboot" and self._has_no_guest_started
            return _NEEDS_MANUAL_START if is_down_anyway else _STAYS_DOWN.get(row.stays_down)
        # What went wrong after the boot belongs to the paragraph about the second fault.
        is_told_later = row.stays_down == "start_at_boot_failed" and self._incident.later_fault is not None
        return _STAYS_DOWN_WITHOUT_HA.get("node_down" if is_told_later else row.stays_down)

    def _tell_wave(self, rows: _Rows) -> Statement:
        """Return the sentence about guests that came back at about the same time."""
        at = _time_of_return(rows)
        clause, link = self._describe_start(rows)
        text = f"{clause} {sentence_time(at)}{_describe_downtime(rows)}.{_describe_data(rows)}"
        return Statement(NarrativeRole.RECOVERY, text, _last_lines(rows), link, at)

    def _describe_start(self, rows: _Rows) -> tuple[str, str]:
        """Return a clause that claims no more than the lines show, and the words that link to these."""
        bounds = {row.end_bound for row in rows}
        if "earliest" in bounds:
            return f"HA ordered the start of {self._with_destinations(rows)}", "ordered the start"
        if "latest" not in bounds and all(map(self._was_recovered_by_ha, rows)):
            return f"HA restarted {self._with_destinations(rows)}", "restarted"
        was = "was" if len(rows) == 1 else "were"
        if all(row.guest in self._outages and self._outages[row.guest].was_moved_by_hand for row in rows):
            return f"{_label(rows)} {was} recovered manually{self._destination(rows)}", "recovered manually"
        was_node_lost = self._incident.view.head.is_node_end
        are_manual = was_node_lost and all(row.guest in self._settings.manual for row in rows)
        remark = f", which {was} not set to start at boot," if are_manual else ""
        verb = "running again" if "latest" in bounds else "restarted"
        return f"{_label(rows)}{remark} {was} {verb}{self._destination(rows)}", verb

    def _tell_second_start(self, row: ImpactRow) -> Statement:
        failure = self.failed_starts[row.guest][0]
        at = _time_of_return([row])
        reason = stated_reason(failure) or _describe_error(quoted_reason(failure))
        text = (
            f"{_label([row])} first failed to start{reason}. "
            f"It came up{self._destination([row])} {sentence_time(at)}{_describe_downtime([row])}."
            f"{_describe_data([row])}"
        )
        lines = [*lines_of([failure])[:2], *_last_lines([row])]
        described = (finding for finding in self._incident.view.findings if finding.id in self._covered)
        is_told_by_ha = any(finding.rule == "start-fails" and row.guest in finding.guests for finding in described)
        topic = NarrativeTopic.BY_ROLE if is_told_by_ha else NarrativeTopic.EXPLANATION
        return Statement(NarrativeRole.RECOVERY, text, lines, "first failed to start", at, topic=topic)

    def _with_destinations(self, rows: _Rows) -> str:
        """Return words such as `VM 100 on beta and VM 101 on gamma`."""
        if len(rows) > _MOST_NAMES:
            return _label(rows) + self._destination(rows)
        by_destination = group_by_key((self._destination([row]), row) for row in rows)
        return join_names([_label(equal) + destination for destination, equal in sorted(by_destination.items())])

    def _was_recovered_by_ha(self, row: ImpactRow) -> bool:
        outage = self._outages.get(row.guest)
        return outage is not None and bool(outage.recovered_to) and not outage.was_moved_by_hand

    def _destination(self, rows: _Rows) -> str:
        """Return words such as ` on beta` if all of these guests came back on other nodes."""
        outages = [self._outages[row.guest] for row in rows if row.guest in self._outages]
        nodes = [outage.node_after for outage in outages if outage.node_after not in ("", outage.node_before)]
        return f" on {list_nodes(nodes)}" if len(nodes) == len(rows) else ""


def _has_no_guest_started(rows: _Rows) -> bool:
    """Return whether even the guests that should have started by themselves are all still down."""
    due_to_start = [row for row in rows if row.effect == "down" and row.stays_down != "no_onboot"]
    return bool(due_to_start) and all(row.ongoing for row in due_to_start)


def _describe_error(error: str) -> str:
    """Return how a start failed. The command of a timeout says nothing about its reason."""
    if not error:
        return " for a reason that is not in the logs"
    return " with a timeout" if is_bare_timeout(error) else f" with the error “{error}”"


def _tell_refused_start(failure: Finding, rows: _Rows) -> Statement:
    reason = stated_reason(failure) or f" with the error “{quoted_reason(failure)}”"
    text = f"{_label(rows)} failed to start{reason}."
    lines = lines_of([failure])[:2]
    return Statement(NarrativeRole.EFFECT, text, lines, "failed to start", topic=NarrativeTopic.EXPLANATION)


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


def _end_us(row: ImpactRow) -> int:
    return row.end.us if row.end else 0


def _split_into_waves(rows: _Rows) -> Sequence[_Rows]:
    """Split restarts at the pauses between them, so that one late guest does not hide that the others were back."""
    waves = [[rows[0]]]
    for row in rows[1:]:
        if _end_us(row) - _end_us(waves[-1][-1]) > _PAUSE_BETWEEN_WAVES_US and len(waves) < _MOST_WAVES:
            waves.append([])
        waves[-1].append(row)
    return waves


def _time_of_return(rows: _Rows) -> Instant:
    at = time_of_last([row.end.meant_as(Meaning.ITSELF) for row in rows if row.end])
    return at.meant_as(Meaning.DETECTED) if any(row.end_bound == "latest" for row in rows) else at


def _describe_downtime(rows: _Rows) -> str:
    """Return words such as `, after 81 s of downtime`, or nothing if no duration is true of all rows."""
    if any(row.outage_count > 1 for row in rows):
        return f", after going down {rows[0].outage_count} times" if len(rows) == 1 else ""
    duration = joint_duration(rows)
    downtime = "unplanned downtime" if any(row.omits_planned_stop for row in rows) else "downtime"
    return f", after {duration} of {downtime}" if duration else ""


def _describe_data(rows: _Rows) -> str:
    return _describe_old_data(rows) + _describe_preserved_data(rows)


def _describe_preserved_data(rows: _Rows) -> str:
    """Return a further sentence on those of the restarted guests whose newer data was set aside, or nothing."""
    saved = [row for row in rows if row.newer_data_on]
    if not saved:
        return ""
    owners = f" of {list_guests(row.guest for row in saved)}" if len(saved) < len(rows) else ""
    preserved = "likely preserved" if any(row.newer_data_presumed for row in saved) else "preserved"
    return f" The newer data{owners} is {preserved} on {list_nodes(row.newer_data_on for row in saved)}."


def _describe_old_data(rows: _Rows) -> str:
    """Return a further sentence on those of the restarted guests that came back with old data, or nothing."""
    outdated = [row for row in rows if row.data_age_s]
    if not outdated:
        return ""
    age = joint_data_age(outdated)
    if all(row.data_lost_earlier for row in outdated):
        return f" {list_guests(row.guest for row in outdated)} lost {age} of changes."
    if len(outdated) < len(rows):
        return f" The data of {list_guests(row.guest for row in outdated)} was {age} old."
    return f" {'Its' if len(rows) == 1 else 'Their'} data was {age} old."


def _sum_up(rows: _Rows) -> Iterator[Statement]:
    """Yield a sentence for each outcome, in the words of the impact table but with the names of the guests."""
    for equal in group_by_outcome(rows):
        ids = list_guests((row.guest for row in equal), _MOST_NAMES)
        for text in describe_impact(equal):
            yield _about(equal, text.replace(ids, _label(equal), 1)).as_detail()


def _about(rows: _Rows, text: str) -> Statement:
    return Statement(NarrativeRole.EFFECT, text, _last_lines(rows), _label(rows))


def _label(rows: _Rows) -> str:
    return label_guests({row.guest: row.name for row in rows})


def _last_lines(rows: _Rows) -> list[Evidence]:
    return [line for row in reversed(rows) for line in reversed(row.evidence)]
