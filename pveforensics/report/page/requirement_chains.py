"""Prepares the diagrams that lead from what does not work down to the broken part."""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import join_names
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.report.phrases import capitalize
from pveforensics.resources import read_table

MOST_CHAINS = 3
_MOST_NAMES = 3
_LABELS: Mapping[str, Mapping[str, str]] = read_table(__file__, "requirement_chains.toml")
_GUEST_KINDS = ("vm", "ct")


class ChainBox(NamedTuple):
    """One level of a chain: a kind such as `Bridge`, and the names of the resources."""

    kind: str
    names: str


class RequirementChain(NamedTuple):
    """One diagram. Its last box is the broken part, and `line` is the ID of the deciding configuration line."""

    boxes: list[ChainBox]
    defect: str
    expected: str
    actual: str
    line: str


def find_chains(rows: Sequence[schema.RequirementRow], evidence: Collection[str]) -> list[RequirementChain]:
    """Return the chains of these rows. Users that reach a broken part by the same kind of path share one."""
    # The chain of a guest already shows that of its storage.
    intermediate = {(part, row.needs) for row in rows for part in row.chain[1:-1]}
    tops = (row for row in rows if (row.user, row.needs) not in intermediate)
    alike = group_by_key(((row.needs, row.defect, row.basis, *(box.kind for box in _boxes(row))), row) for row in tops)
    return [_join_rows(group, evidence) for group in alike.values()]


def _join_rows(rows: Sequence[schema.RequirementRow], evidence: Collection[str]) -> RequirementChain:
    first = rows[0]
    levels = zip(*map(_boxes, rows), strict=True)
    defect = _label("defects", first.defect)
    has_same_values = all((row.expected, row.actual) == (first.expected, first.actual) for row in rows)
    is_expected_shown = first.expected == _box_of(first.needs).names
    return RequirementChain(
        boxes=[_join_boxes(level) for level in levels],
        defect=hedge(likely_if(first.basis == "suspected")) + defect,
        expected=first.expected if has_same_values and not is_expected_shown else "",
        actual=first.actual if has_same_values and first.defect != "full" else "",
        line=next((key for key in first.evidence if key in evidence), ""),
    )


def _join_boxes(boxes: Sequence[ChainBox]) -> ChainBox:
    return ChainBox(boxes[0].kind, join_names(sort_names({box.names for box in boxes}), _MOST_NAMES))


def _boxes(row: schema.RequirementRow) -> list[ChainBox]:
    return [_box_of(subject) for subject in row.chain or (row.user, row.needs)]


def _box_of(subject: str) -> ChainBox:
    """Return the box for a subject such as `bridge:vmbr7@pve1` or `vm:101`."""
    without_node = subject.rpartition("@")[0] or subject
    kind, _, name = without_node.removeprefix("guest:").partition(":")
    if kind in _GUEST_KINDS:
        return ChainBox("Guest", name_guests(f"{kind}:{name}"))
    if kind == "function":
        name = _label("functions", name)
    return ChainBox(capitalize(_label("kinds", kind)), name)


def _label(table: str, key: str) -> str:
    return _LABELS[table].get(key, key.replace("_", " "))
