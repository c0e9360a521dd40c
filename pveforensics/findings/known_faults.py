"""Matches a finding to a known bug. The bundle must show both the affected version and the symptom."""

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.context import CITED, Holds, RuleContext
from pveforensics.findings.evaluate import evaluate, find_matches
from pveforensics.findings.index import FactMatch
from pveforensics.model import Evidence, Finding, Remedy
from pveforensics.rulepack.clauses import (
    AllClause,
    Clause,
    ClauseWindow,
    EventClause,
    FieldTest,
    KnownFault,
    Rule,
    StateClause,
    WindowEdge,
)
from pveforensics.rulepack.package_versions import compare, is_version

KERNEL = "kernel"
_KERNEL_PACKAGE = "kernel_package"
_ABI = "-pve"  # This suffix follows the version in the release name of a running kernel.
_AT_ITS_START = ClauseWindow(WindowEdge("trouble", "start"), WindowEdge("trouble", "start"))
_RUNNING = StateClause(("node.running",), between=_AT_ITS_START)
# A call trace follows an oops or a hung task, but precedes a panic.
_DURING_TRACE = ClauseWindow(WindowEdge("trouble", "start", -10), WindowEdge("trouble", "start", 10))
_FRAMES = ("kernel_fault_place", "kernel_trace_module")
_TRACE_HEADING = EventClause(("kernel_trace_process",), between=_DURING_TRACE)


class FoundFault(Struct, frozen=True):
    """A known fault with the package and version that the bundle shows, and the lines that show it."""

    fault: KnownFault
    package: str
    version: str
    evidence: tuple[Evidence, ...] = ()


def find_known_fault(rule: Rule, trouble: FactMatch, context: RuleContext) -> FoundFault | None:
    """Return the first of the rule's known faults whose symptom and version the bundle shows."""
    context = replace(context, bound={**context.bound, "trouble": trouble})
    for fault in rule.known_faults:
        if check_fields(fault.where, trouble.whole_fields) is not Passes.YES:
            continue
        clause = _symptom_clause(fault)
        symptom = evaluate(clause, context) if clause is not None else Holds()
        if not isinstance(symptom, Holds):
            continue
        for series in _each_series(fault):
            if (found := _find_version(series, trouble, context)) is not None:
                lines = [line for match in symptom.matches[:CITED] for line in match.evidence[:1]]
                return replace(found, evidence=tuple(dict.fromkeys((*lines, *found.evidence))))
    return None


def _symptom_clause(fault: KnownFault) -> Clause | None:
    """Return the clause that combines the fault's `trace` and `when`, or None if it has neither."""
    if not fault.trace:
        return fault.when
    frame = EventClause(_FRAMES, where=fault.trace, between=_DURING_TRACE)
    return frame if fault.when is None else AllClause((frame, fault.when))


def _each_series(fault: KnownFault) -> list[KnownFault]:
    """Return the fault once for each range of affected versions."""
    others = (replace(fault, since=since, cured=cured, cured_release="") for since, cured in fault.other_series)
    return [fault, *others]


def tell_known_fault(finding: Finding, found: FoundFault) -> Finding:
    """Return the finding with the description, fix, workaround and sources of its known bug."""
    fault, package = found.fault, found.package
    known = f"{package} {found.version}"
    summary = f"This matches a known bug of {known}: {fault.says}."
    if fault.cured:
        reboot = f" and reboot {finding.nodes[0]}" if package == KERNEL and len(finding.nodes) == 1 else ""
        cure = f"Update {package} to {fault.cured} or later{reboot} to fix this known bug"
        headline = f"This matches a known bug, fixed in {package} {fault.cured}."
        summary += f" It is fixed in {fault.cured}."
    else:
        cure = ""
        headline = f"This matches a known bug of {known}."
        summary += " No fixed version is known."
    # These steps come first, because they are more specific than the rule's own.
    cures = [Remedy(text, "later", haste="again") for text in (cure, fault.until) if text]
    return replace(
        finding,
        summary=f"{finding.summary} {summary}",
        headline=replace(finding.headline, known=headline),
        remedies=(*cures, *finding.remedies),
        references=tuple(dict.fromkeys((*finding.references, *fault.sources))),
    )


def _find_version(fault: KnownFault, trouble: FactMatch, context: RuleContext) -> FoundFault | None:
    """Return the affected version. The kernel that was running takes precedence over the installed one."""
    packages = StateClause(("package.installed",), where=(("package", FieldTest("in", fault.package)),))
    installed = find_matches(packages, context)
    if KERNEL in fault.package:
        running = find_matches(_RUNNING, context)[:1]
        witnesses = (trouble, *running, *find_matches(_TRACE_HEADING, context))
        if release := next(filter(None, (match.fields.get(KERNEL) for match in witnesses)), ""):
            version = _affected_version(fault, release, _package_of_release(release, (*running, *installed)))
            return FoundFault(fault, KERNEL, version) if version else None
    for match in installed:
        fields = match.fields
        if version := _affected_version(fault, fields.get("version", ""), fields.get(_KERNEL_PACKAGE, "")):
            return FoundFault(fault, fields.get("package", ""), version, match.evidence[:1])
    return None


def _package_of_release(release: str, matches: Iterable[FactMatch]) -> str:
    """Return the package version that the boot banner or the package list gives for a kernel release, or empty."""
    same = (match.fields for match in matches if release in (match.fields.get(KERNEL), match.fields.get("version")))
    return next(filter(None, (fields.get(_KERNEL_PACKAGE) for fields in same)), "")


def _affected_version(fault: KnownFault, release: str, kernel_package: str) -> str:
    """Return the version if it has the fault, or else an empty string.

    Up to Proxmox VE 7, the last number of a kernel release counts ABI changes, so one release can be several packages.

    The exact package version is therefore used if it is known. Otherwise, the release is compared with the first
    release that has the fix.
    """
    version = kernel_package or release.removesuffix(_ABI)
    cured = fault.cured if kernel_package else fault.cured_release or fault.cured
    if not is_version(version) or compare(version, fault.since) < 0:
        return ""
    return version if not cured or compare(version, cured) < 0 else ""
