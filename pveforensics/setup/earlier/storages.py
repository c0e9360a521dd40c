"""The storages that were defined at a time."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.changes import SECTION_KEY
from pveforensics.setup.basis import Basis, Dated, date_by_file
from pveforensics.setup.collected.build import configuration_of_view, parse_storage
from pveforensics.setup.parts import Storage
from pveforensics.setup.versions.earlier_values import dated_versions, differences_at
from pveforensics.setup.versions.file_times import written_at
from pveforensics.setup.versions.settings import STORAGE_CFG, FileId
from pveforensics.timebase import Instant


def storages_at(view: TimelineIndex, at: Instant | None) -> Dated[Mapping[str, Storage]]:
    """Return the storages by ID."""
    collected = configuration_of_view(view).storages
    if collected is None:
        return Dated(None, Basis.UNKNOWN)
    first_line = next((storage.evidence for storage in collected.values()), None)
    dated = date_by_file(collected, written_at(view, first_line), at)
    if dated.is_shown:
        return dated
    storages = _all_enabled(view) if dated.rewritten else collected
    differences = differences_at(view, FileId(STORAGE_CFG), at)
    known = ((subject, (key, value)) for (subject, key), value in differences.items() if value.value is not None)
    for subject, values in group_by_key(known).items():
        storages = _with_earlier_section(storages, subject.removeprefix("storage:"), dict(values))
    return dated.with_value(storages)


@remembered
def _all_enabled(view: TimelineIndex) -> Mapping[str, Storage]:
    """Return the storages as enabled. Disabling one is a usual response to its outage, and must not hide that."""
    storages = configuration_of_view(view).storages or {}
    return {name: replace(storage, disabled=False) for name, storage in storages.items()}


def _with_earlier_section(
    storages: Mapping[str, Storage], name: str, earlier: Mapping[str, Dated[str]]
) -> Mapping[str, Storage]:
    storage = storages.get(name, Storage(name, ""))
    changed = {key: dated.or_else("") for key, dated in earlier.items()}
    values = {**storage.options, SECTION_KEY: storage.type, **changed}
    if not values[SECTION_KEY]:
        return {other: section for other, section in storages.items() if other != name}
    row = {key: value for key, value in values.items() if value} | {"_id": name, "_type": values[SECTION_KEY]}
    line = next((line for dated in earlier.values() for line in dated.evidence), storage.evidence)
    return {**storages, name: parse_storage(row, line)}


@remembered
def changes_of_storages(view: TimelineIndex) -> TimeSequence[Instant]:
    """Return the times from which `storages_at` may give another answer."""
    versions = dated_versions(view).get(FileId(STORAGE_CFG), ())
    ends = (Instant(version.until.us + 1) for version in versions if version.until)
    times = (Instant(0), storages_at(view, Instant(0)).rewritten, *(version.since for version in versions), *ends)
    return TimeSequence(sorted(filter(None, times)), lambda at: at)
