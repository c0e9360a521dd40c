"""A report next to the truth, with the facts that several checks need."""

import math
import re
from functools import cached_property
from typing import Any

from drill.truth import HEALTHY, Role, TrueAction, TrueOutage, Truth

from .timing import seconds

Json = dict[str, Any]

TOLERANCE_S = 45
QUIET_LOG_S = 600
"""The last line that survives a crash can be this much older than the crash."""
_ACTION_TOLERANCE_S = 5
_SHORTEST_OUTAGE_S = 30


class Comparison:
    """The JSON report stays a dictionary, because it can come from any version."""

    def __init__(self, truth: Truth, report: Json) -> None:
        self.truth = truth
        self.report = report
        summary = report["summary"]
        # A drill scores what was found, also if a node that it stopped could send no log.
        is_only_unjudged = summary.get("unjudged") and summary["status"] == "unknown" and not summary["news_status"]
        self.status: str = "no_failure" if is_only_unjudged else summary["status"]
        self.is_healthy = truth.kind == HEALTHY
        self.fault_at = truth.fault.at if truth.fault else math.inf
        self.incidents: list[Json] = report["summary"]["incidents"]
        self.chronic = set(truth.chronic or ())
        new_outages = (outage for outage in truth.outages if not self._is_background(outage))
        self.since_fault = [outage for outage in new_outages if outage.end_or_never > self.fault_at]
        self.outages = [
            outage for outage in self.since_fault if outage.duration_s >= _SHORTEST_OUTAGE_S and not outage.planned
        ]
        self.end = max((outage.end_or_never for outage in self.outages), default=truth.after_at)

    @property
    def main_outages(self) -> list[TrueOutage]:
        """The outages without the failed jobs, unless nothing else failed."""
        return [outage for outage in self.outages if outage.kind not in ("replication", "backup")] or self.outages

    def actions(self, *roles: Role) -> list[TrueAction]:
        """Return the actions with one of these roles."""
        return [action for action in self.truth.actions if action.role in roles]

    def subjects_of(self, incident: Json) -> set[str]:
        """Return what failed in an incident of the report."""
        return {row["subject"] for row in self._rows_of(incident)}

    def chronic_names_in(self, text: str) -> list[str]:
        """Return the storages and VMs with a chronic problem that a text mentions."""
        named = (subject for subject in self.chronic if subject.startswith(("storage:", "vm:")))
        names = {re.split("[:@]", subject)[1] for subject in named}
        return sorted(name for name in names if re.search(rf"\b{re.escape(name)}\b", text))

    @property
    def leader(self) -> Json | None:
        """The leading incident, whichever it is."""
        leading_id = self.report["summary"]["incident"]
        return next((incident for incident in self.incidents if incident["incident"] == leading_id), None)

    @cached_property
    def incident(self) -> Json | None:
        """The leading incident, if it is the one of the fault."""
        leader = self.leader
        if leader is None or leader["category"] == "risk" or self._is_chronic(leader) or self._is_unrelated(leader):
            return None
        is_called_planned = self.status == "no_failure" or leader["category"] == "planned"
        if is_called_planned and not self.truth.requested:
            return None
        return leader if self._began_with_fault(leader) else None

    def _is_background(self, outage: TrueOutage) -> bool:
        stays_stopped = outage.planned and outage.start < self.fault_at and outage.end is None
        return stays_stopped or outage.subject in self.chronic

    def _rows_of(self, incident: Json) -> list[Json]:
        return [row for row in self.report.get("outages", ()) if row["incident"] == incident["incident"]]

    def _is_chronic(self, incident: Json) -> bool:
        subjects = self.subjects_of(incident)
        if subjects and subjects <= self.chronic:
            return True
        first_sentence = incident["headline"].partition(". ")[0]
        return bool(self.chronic_names_in(first_sentence))

    def _is_unrelated(self, incident: Json) -> bool:
        subjects = self.subjects_of(incident)
        unrelated = {outage.subject for other in self.truth.other_incidents for outage in other.outages}
        return bool(subjects) and subjects <= unrelated - {outage.subject for outage in self.outages}

    def _began_with_fault(self, incident: Json) -> bool:
        first = min([self.fault_at, *(outage.start for outage in self.outages)])
        earliest = first - 2 * TOLERANCE_S
        node_rows = (row for row in self._rows_of(incident) if row["subject"].startswith("node:"))
        if any(row["start_bound"] == "earliest" for row in node_rows):
            earliest -= QUIET_LOG_S
        return earliest <= seconds(incident["start"], default=first) <= self.end + TOLERANCE_S


def happened_at(action: TrueAction, moment: float) -> bool:
    """Return whether an action was under way at a moment."""
    return action.at - _ACTION_TOLERANCE_S <= moment <= action.until + _ACTION_TOLERANCE_S
