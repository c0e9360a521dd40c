"""Brings the ledger and the JSON reports up to date with the bundles that a run was given."""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.fleet import plan
from pveforensics.fleet.examine import examine, identify, result_of_damaged_case, settings_key
from pveforensics.fleet.ledger import JoinedCase, Ledger, LedgerEntry
from pveforensics.fleet.node_archives import group_shares, join_sources
from pveforensics.fleet.progress import ProgressMeter, ShowProgress
from pveforensics.fleet.sources import SearchRoot
from pveforensics.fleet.store import CASES, OutputStore
from pveforensics.fleet.tasks import BundleSource, Engine, Examination, LostTask, RunOptions
from pveforensics.timebase import duration_words

RETRIED_PROBLEMS = ("timeout", "killed", "error")
"""These may not happen again, but they take long or recur, so they are tried again only on request."""


class Workplace(Struct, frozen=True):
    """What the steps of a run share."""

    store: OutputStore
    engine: Engine
    options: RunOptions
    show_progress: ShowProgress


class CaseUpdate:
    """One pass over the given cases. Call `forget` first, and then `analyze`."""

    def __init__(self, workplace: Workplace, ledger: Ledger, sources: Sequence[BundleSource]) -> None:
        self._vanished: set[str] = set()
        """The cases that stay although their files no longer exist."""
        self._workplace = workplace
        self._ledger = ledger
        self._entries = ledger.entries
        self._given = {source.location: source for source in sources}
        self._settings = settings_key(workplace.options)
        self._stored = workplace.store.list_stamps(CASES)
        self._damage: dict[str, str] = {}
        """The reason by name for each stored JSON report that cannot be used."""
        self._case_ids: dict[str, str] = {}
        self._examined: set[str] = set()

    @property
    def examined(self) -> int:
        """The number of listed cases that this run has analyzed."""
        return sum(entry.source.location in self._examined for entry in self.listed_entries())

    @property
    def without_files(self) -> int:
        """The number of listed cases that have a file which no longer exists."""
        return len({self._listed_entry(self._entries[location]).source.location for location in self._vanished})

    def forget(self, glob: str) -> int:
        """Remove the matching cases from the ledger and from this run, and return their number."""
        candidates = [*(entry.source for entry in self._entries.values()), *self._given.values()]
        matching = {each.location for each in candidates if plan.matches_glob(each, self._entry_of(each), glob)}
        for location in matching:
            self._entries.pop(location, None)
            self._given.pop(location, None)
        if matching:
            self._ledger.rewrite()
        return len(matching)

    def analyze(self, roots: Sequence[SearchRoot], *, retry: bool) -> None:
        """Analyze what is new or outdated, and delete the JSON reports that no case needs any longer."""
        self._find_vanished(roots)
        self._identify()
        self._drop_vanished()
        self._check_stored_cases()
        earlier = {location: entry.source for location, entry in self._entries.items()}
        sources = (earlier | self._given).values()
        duplicates = plan.find_duplicates(sources, self._case_ids)
        pending = []
        for source in sources:
            if source.location in duplicates:
                self._record(source, Examination(self._case_ids[source.location], "duplicate"))
            elif self._needs_analysis(source, retry=retry):
                pending.append(source)
            else:
                self._refresh(source)
        # Starting with the largest keeps one long analysis from running alone at the end.
        self._examine(sorted(pending, key=lambda source: (-source.size.bit_length(), source.location)))
        self._join_nodes(retry=retry)
        self._ledger.rewrite()
        entries = (*self._entries.values(), *self.listed_entries())
        self._workplace.store.remove_cases_except({entry.result.document or "" for entry in entries})

    def repeat(self, locations: Sequence[str]) -> None:
        """Analyze cases again after `analyze`. Those that this run was not given keep their JSON reports."""
        if not locations:
            return
        for location, entry in self._entries.items():
            listed = self._listed_entry(entry)
            is_given = self._given.keys() >= set(entry.joined.parts if entry.joined else [location])
            if is_given and listed.source.location in locations and listed.result.document:
                self._workplace.store.delete(listed.result.document)
        self._examine([self._given[location] for location in locations if location in self._given])
        self._join_nodes(retry=False)
        self._ledger.rewrite()

    def listed_entries(self) -> list[LedgerEntry]:
        """Return the entries for the tables, in which a case whose stored report is damaged counts as not analyzed.

        The ledger still refers to that report, so that it is not deleted and counts again once it is restored.
        """
        listed: dict[str, LedgerEntry] = {}
        for entry in self._entries.values():
            counted = self._listed_entry(entry)
            listed[counted.source.location] = counted
            if entry.joined and not entry.joined.result.document:  # The parts still count if their case has failed.
                listed[entry.source.location] = entry
        joined_ids = {
            entry.result.case_id: entry.joined.result.case_id
            for entry in self._entries.values()
            if entry.joined and entry.joined.result.document
        }
        # The copy of a part is a duplicate of the joined case.
        return [
            replace(
                entry, result=replace(entry.result, case_id=joined_ids.get(entry.result.case_id, entry.result.case_id))
            )
            for entry in listed.values()
        ]

    def _listed_entry(self, entry: LedgerEntry) -> LedgerEntry:
        if entry.joined:
            source = join_sources([self._entries[location].source for location in entry.joined.parts])
            return LedgerEntry(source, entry.joined.result, entry.settings, entry.rules)
        damage = self._damage.get(entry.result.document or "")
        return replace(entry, result=result_of_damaged_case(entry.result, damage)) if damage else entry

    def _join_nodes(self, *, retry: bool) -> None:
        """Analyze the bundles together that different nodes of one cluster sent for one period.

        A joined case stays as it is if this run was not given all of its bundles.
        """
        valid = self._take_joined_cases(retry=retry)
        settled = [joined for joined in valid if not joined.parts.keys() <= self._given.keys()]
        for joined in settled:
            self._record_joined(joined)
        shares = {
            entry.source: entry.result.share
            for location, entry in self._entries.items()
            if entry.result.share and location in self._given and not entry.joined
        }
        earlier = {tuple(joined.parts): joined for joined in valid}
        pending: dict[BundleSource, dict[str, str]] = {}
        for group in group_shares(shares):
            parts = {source.location: self._entries[source.location].result.document or "" for source in group}
            if unchanged := earlier.get(tuple(parts)):
                self._record_joined(unchanged)
            else:
                pending[join_sources(group)] = parts
        for source, result in self._run_analyses(list(pending), "Analyzing nodes together"):
            self._record_joined(JoinedCase(pending[source], result))

    def _take_joined_cases(self, *, retry: bool) -> list[JoinedCase]:
        """Remove the joined cases from the entries, and return those that are intact and whose parts are unchanged."""
        cases = {tuple(each.joined.parts.items()): each.joined for each in self._entries.values() if each.joined}
        for location, entry in self._entries.items():
            self._entries[location] = replace(entry, joined=None)
        documents = {(location, entry.result.document) for location, entry in self._entries.items()}
        unchanged = (joined for parts, joined in cases.items() if documents.issuperset(parts))
        return [joined for joined in unchanged if self._is_final(joined.result, retry=retry)]

    def _is_final(self, result: Examination, *, retry: bool) -> bool:
        if result.problem == "unreadable" or (retry and result.problem in RETRIED_PROBLEMS):
            return False
        return result.document is None or self._workplace.store.find_result(result.document) is not None

    def _record_joined(self, joined: JoinedCase) -> None:
        for location in joined.parts:
            self._entries[location] = replace(self._entries[location], joined=joined)

    def _check_stored_cases(self) -> None:
        """Find the damaged cases. A JSON report is opened only if its size or time has changed since its last check."""
        for location, entry in self._entries.items():
            document = entry.result.document
            if document is None:
                continue
            stamp = self._stored.get(document, "")
            is_unchanged = bool(stamp) and stamp == entry.checked
            if damage := self._workplace.store.find_damage(document, is_unchanged=is_unchanged):
                self._damage[document] = damage
            else:
                self._entries[location] = replace(entry, checked=stamp)

    def _entry_of(self, source: BundleSource) -> LedgerEntry | None:
        return self._entries.get(source.location)

    def _find_vanished(self, roots: Sequence[SearchRoot]) -> None:
        """Note the cases whose files are gone. A listed file that is missing counts as gone if it has a report."""
        for location, entry in self._entries.items():
            source = self._given.get(location)
            if source and source.files[0].error and entry.result.document:
                del self._given[location]
        for location in plan.find_regrouped(self._entries, self._given):
            del self._entries[location]
        self._vanished = plan.find_vanished(self._entries, self._given, roots)

    def _identify(self) -> None:
        """Take the case ids of unchanged files from the ledger, and hash the new files that could be duplicates."""
        for location, entry in self._entries.items():
            if entry.result.case_id and plan.is_unchanged(self._given.get(location, entry.source), entry):
                self._case_ids[location] = entry.result.case_id
        sources = plan.find_possible_duplicates(self._given, self._entries, self._case_ids)
        meter = ProgressMeter("Checking for duplicates", [each.size for each in sources], self._workplace.show_progress)
        for source, case_id in self._workplace.engine.run(identify, sources, self._workplace.options):
            if isinstance(case_id, str) and case_id:
                self._case_ids[source.location] = case_id
            meter.advance(source.size)

    def _drop_vanished(self) -> None:
        """Keep a case without files only if it was analyzed and has not been moved elsewhere."""
        present = {case_id for location, case_id in self._case_ids.items() if location not in self._vanished}
        for location in sorted(self._vanished):
            result = self._entries[location].result
            if result.document is None or result.case_id in present:
                del self._entries[location]
                self._vanished.remove(location)

    def _needs_analysis(self, source: BundleSource, *, retry: bool) -> bool:
        entry = self._entry_of(source)
        if entry is None or entry.result.status == "duplicate":
            return True
        if source.location not in self._given:
            return False
        if entry.result.document in self._damage:
            return True
        is_current = plan.is_unchanged(source, entry) and entry.settings == self._settings
        return not is_current or (retry and entry.result.problem in RETRIED_PROBLEMS)

    def _refresh(self, source: BundleSource) -> None:
        """Keep a result, but take over the customer and ticket of this run, and a case id that is known only now."""
        entry = self._entries[source.location]
        result = replace(entry.result, case_id=self._case_ids.get(source.location, entry.result.case_id))
        self._entries[source.location] = replace(entry, source=source, result=result)

    def _examine(self, sources: Sequence[BundleSource]) -> None:
        for source, result in self._run_analyses(sources, "Analyzing"):
            self._record(source, result)

    def _run_analyses(self, sources: Sequence[BundleSource], step: str) -> Iterator[tuple[BundleSource, Examination]]:
        workplace = self._workplace
        meter = ProgressMeter(step, [source.size for source in sources], workplace.show_progress)
        for source, result in workplace.engine.run(examine, self._while_space_remains(sources), workplace.options):
            yield source, self._describe_loss(source, result) if isinstance(result, LostTask) else result
            self._examined.add(source.location)
            meter.advance(source.size)

    def _while_space_remains(self, sources: Sequence[BundleSource]) -> Iterator[BundleSource]:
        for source in sources:
            self._workplace.store.require_free_space()
            yield source

    def _describe_loss(self, source: BundleSource, loss: LostTask) -> Examination:
        reason = describe_lost_task(loss, self._workplace.options)
        return Examination(self._case_ids.get(source.location, ""), "not_analyzed", loss.problem, reason)

    def _record(self, source: BundleSource, result: Examination) -> None:
        self._damage.pop(result.document or "", None)
        rules = result.rules or self._workplace.options.rules_sha256
        self._ledger.add(LedgerEntry(source, result, self._settings, rules))


def describe_lost_task(loss: LostTask, options: RunOptions) -> str:
    """Return the reason for a task without a result."""
    if loss.problem == "timeout":
        return f"timed out after {duration_words(options.timeout_s)}"
    return "worker process was killed (out of memory?)"
