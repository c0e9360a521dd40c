"""Links findings along the chain of an unmet requirement, and lists each requirement with the finding that reports it.

These links rest on the configuration, not on times.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise, product

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.mentions import number_of
from pveforensics.incidents.failures import is_current_failed_start, is_failed_start, is_failure, role_of_requirement
from pveforensics.model import Case, Course, Ending, Evidence, Finding, Interval, Link, RequirementRow

_PAUSE_RULE = "guest-paused-on-io-error"
_REASON = "the configuration shows that one depends on the other"


class RequirementLinks:
    """Finds the findings about the broken resource, the storage above it and the user of each unmet requirement."""

    def __init__(self, findings: Sequence[Finding], intervals: Sequence[Interval]) -> None:
        self._needs = [state for state in intervals if state.state == "unmet" and state.is_about("need")]
        self._unstarted = {state.fields["guest"]: state for state in intervals if state.state == "unstarted"}
        failures = list(filter(is_failure, findings))
        self._by_vmid = group_by_key((number_of(guest), failure) for failure in failures for guest in failure.guests)
        self._by_storage = _outages_by_storage(failures)
        self._reports = {
            _key(match.first.fields): finding
            for finding in filter(role_of_requirement, findings)
            for match in finding.facts
        }
        by_rule = group_by_key((failure.rule, failure) for failure in failures)
        self._cut_off_nodes = {failure.nodes[0]: failure for failure in by_rule["no-route-out"]}
        self._pauses = by_rule[_PAUSE_RULE]
        self._full_storages = by_rule["share-full"]
        self._full_volumes = by_rule["container-volume-full"]
        self._cut_off_guests = by_rule["guests-without-network"]
        self._undated = [failure for failure in failures if failure.start is None]

    def extend(self, links: Sequence[Link]) -> list[Link]:
        """Return the links together with those of the requirements, which replace any between the same findings."""
        own = [*self._links_to_pauses(), *self._links_to_subvolumes(), *self._find_links()]
        by_ends = {frozenset((link.cause, link.effect)): link for link in (*links, *own)}
        return list(by_ends.values()) if own else list(links)

    def _links_to_pauses(self) -> Iterator[Link]:
        """Yield a link to each paused VM from the open storage failures that name it, unless its cause is known."""
        for pause in self._pauses:
            if any(match.first.fields["blocked_by"] for match in pause.facts):
                continue
            naming = (failure for guest in pause.guests for failure in self._by_vmid[number_of(guest)])
            for outage in filter(_is_open_storage_failure, naming):
                if outage.rule != _PAUSE_RULE:
                    yield Link(outage.id, pause.id, "QEMU pauses a VM when its storage refuses a write")

    def _links_to_subvolumes(self) -> Iterator[Link]:
        """Yield a link to each full volume of a container that names a full storage of its node."""
        for storage, volume in product(filter(_is_open_storage_failure, self._full_storages), self._full_volumes):
            if storage.nodes == volume.nodes and not set(storage.storages).isdisjoint(volume.storages):
                yield Link(storage.id, volume.id, "a subvolume has no free space if its storage has none")

    def _find_links(self) -> Iterator[Link]:
        """Yield the links from each cause, through the outage of its storage, to its symptoms."""
        for need in self._needs:
            if need.fields["role"] != "cause":
                continue
            levels = filter(None, (self._report_of(need), self._storage_failures(need), self._symptoms_of(need)))
            for causes, effects in pairwise(levels):
                yield from (Link(cause.id, effect.id, _REASON) for cause, effect in product(causes, effects))

    def find_related(self) -> Iterator[tuple[str, str]]:
        """Yield each next obstacle with the failed starts of its guest, and the failures of one pasted session."""
        for need in self._needs:
            if need.fields["role"] == "next":
                yield from _pairs(self._report_of(need), self._symptoms_of(need))
        yield from self._pairs_of_lost_bridges()
        outages = filter(_is_open_storage_failure, self._undated)
        by_file = group_by_key((line.path, outage) for outage in outages for line in outage.proof[:1])
        for start in filter(is_failed_start, self._undated):
            yield from _pairs((outage for line in start.proof[:1] for outage in by_file[line.path]), [start])

    def _pairs_of_lost_bridges(self) -> Iterator[tuple[str, str]]:
        """Yield the running guests that a bridge has cut off together with those that cannot start without it."""
        by_resource = group_by_key((need.fields["needs"], need) for need in self._needs)
        for failure in self._cut_off_guests:
            needs = (need for match in failure.facts for need in by_resource[match.first.subject])
            yield from _pairs((report for need in needs for report in self._report_of(need)), [failure])

    def _report_of(self, need: Interval) -> list[Finding]:
        report = self._reports.get(_key(need.fields))
        if report is None and need.fields["thing"] == "bridge":
            report = self._cut_off_nodes.get(need.node)
        return [report] if report else []

    def _storage_failures(self, need: Interval) -> list[Finding]:
        is_storage_broken = "storage:" in need.fields["chain"]
        return self._by_storage[need.fields["storage"], need.node] if is_storage_broken else []

    def _symptoms_of(self, need: Interval) -> list[Finding]:
        if need.fields["user_kind"] == "backup_job":
            failures = self._by_vmid[need.fields["resource"]]
            return [failure for failure in failures if failure.traits.interrupts == "backups"][-1:]
        guest = need.fields.get("guest", "")
        unstarted = self._unstarted.get(guest)
        naming = self._by_vmid[number_of(guest)]
        return [each for each in naming if each.rule == _PAUSE_RULE or is_current_failed_start(each, unstarted)]


def _outages_by_storage(failures: Iterable[Finding]) -> Mapping[tuple[str, str], list[Finding]]:
    """Return the open storage failures by storage and node."""
    outages = filter(_is_open_storage_failure, failures)
    return group_by_key((location, outage) for outage in outages for location in product(outage.storages, outage.nodes))


def _pairs(causes: Iterable[Finding], effects: Iterable[Finding]) -> Iterator[tuple[str, str]]:
    return ((cause.id, effect.id) for cause, effect in product(causes, effects))


def _key(fields: Mapping[str, str]) -> tuple[str, str]:
    return fields["user"], fields["needs"]


def _is_open_storage_failure(failure: Finding) -> bool:
    """Return whether a storage is offline or full, and nothing shows its recovery."""
    is_open = failure.recovered_by is None and (failure.end is None or failure.ending is Ending.LAPSED)
    return is_open and failure.class_ == "storage_failure" and failure.course is not Course.EVENT


def add_requirements(case: Case) -> Case:
    """Return the case with a row for each open state that says what a `user` `needs`."""
    states = [state for state in case.history.intervals if state.fields.get("needs") and state.end is None]
    if not states:
        return case
    by_line = group_by_key((line, finding) for finding in case.findings for line in finding.evidence)
    incidents = {key: incident.id for incident in case.incidents for key in incident.findings}
    matches = ((match.first, finding) for finding in case.findings for match in finding.facts)
    made_from = {(first.fields.get("user"), first.fields.get("needs")): finding.id for first, finding in matches}
    rows = []
    for state in states:
        finding = made_from.get((state.fields["user"], state.fields["needs"])) or _find_report(state, by_line)
        rows.append(replace(_read_state(state), finding=finding, incident=incidents.get(finding or "")))
    return replace(case, requirements=tuple(dict.fromkeys(rows)))


def _read_state(state: Interval) -> RequirementRow:
    user = state.fields["user"]
    needs = state.fields["needs"]
    return RequirementRow(
        user=user,
        needs=needs,
        purpose=state.fields["purpose"],
        chain=tuple(state.fields.get("chain", "").splitlines()) or (user, needs),
        defect=state.fields.get("defect", ""),
        expected=state.fields.get("expected", ""),
        actual=state.fields.get("actual", ""),
        basis=state.fields.get("basis") or "shown",
        evidence=state.evidence,
    )


def _find_report(state: Interval, by_line: Mapping[Evidence, Sequence[Finding]]) -> str | None:
    """Return the id of the finding that cites the most lines of a state."""
    citing = group_by_key((finding.id, line) for line in state.evidence for finding in by_line.get(line, ()))
    return max(citing, key=lambda key: len(citing[key]), default=None)
