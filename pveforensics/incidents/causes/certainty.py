"""How certain a cause may be called, given its support, its finding and the other findings of the incident.

- A cause is never more certain than its finding, or than the strongest finding in the incident that describes the
  cause.
- A cause is at most possible if no line supports it, or if its finding is undated and no line states the cause.
- Within an incident, a cause has a single confidence level and cannot also be ruled out. If findings disagree, likely
  takes precedence over confirmed. A possible cause is withdrawn if another finding has stronger evidence for the same
  cause.
- A cause that only restates its finding, such as a network failure for a hung NIC, is not shown.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import LIKELY, POSSIBLE, Case, Cause, Finding, SentenceBasis
from pveforensics.model.hedges import basis_at, hedge
from pveforensics.resources import read_table

CAUSES: dict[str, dict[str, Any]] = read_table(__file__, "causes.toml")

ONLY_POSSIBLE = 0.7
"""The confidence of a cause that may lead the ranking, but lacks the evidence to be called likely."""

_TOO_LOW_TO_REPORT = 0.39


def is_claimed(cause: str, confidence: float, class_: str) -> bool:
    """Return whether the report names a cause: it is at least possible, and does not just restate its finding."""
    return confidence >= POSSIBLE and cause != "unknown" and not _restates(cause, class_)


def claimed_causes(finding: Finding) -> list[Cause]:
    """Return the causes that the report names for a finding, best first."""
    return [each for each in finding.causes if is_claimed(each.cause, each.confidence, finding.class_)]


def certainty_as_cause(finding: Finding) -> float:
    """Return how certain it is that a finding shows the fault of its class, and not something that looks the same.

    The finding is only a possible cause if its own kind of fault is less than likely, and a cause that can mimic that
    fault (`mimicked_by` in causes.toml) was weighed too.
    """
    weighed = {each.cause for each in finding.causes}
    own = (each for each in finding.causes if _restates(each.cause, finding.class_))
    is_doubtful = any(
        each.confidence < LIKELY and weighed.intersection(CAUSES[each.cause].get("mimicked_by", ())) for each in own
    )
    return min(finding.confidence, ONLY_POSSIBLE) if is_doubtful else finding.confidence


def is_unconfirmed(finding: Finding | schema.Finding) -> bool:
    """Return whether what a finding says in a headline is neither logged nor likely."""
    return not finding.headline.logged and finding.confidence < LIKELY


def basis_of_failure(finding: Finding | schema.Finding) -> SentenceBasis:
    """Return how the headline of a finding is known. A fence leaves no line of its own, so it is a guess sooner."""
    if finding.headline.logged:
        return SentenceBasis.LOGGED
    basis = basis_at(finding.confidence)
    return SentenceBasis.DERIVED if basis is SentenceBasis.LIKELY and finding.class_ != "fencing" else basis


def doubt_about(finding: Finding | schema.Finding) -> str:
    """Return the words that mark a claim as uncertain."""
    return "Not confirmed: " if is_unconfirmed(finding) else hedge(basis_of_failure(finding), "{Adverb}: ")


def settle_causes(case: Case) -> Case:
    """Return the case with no cause more certain than its evidence, and one confidence word per cause and incident."""
    findings = {each.id: _limit_to_evidence(each) for each in case.findings}
    for incident in case.incidents:
        members = [findings[key] for key in incident.findings if key in findings]
        findings.update((each.id, each) for each in _agree(members))
    return replace(case, findings=tuple(findings[each.id] for each in case.findings))


def _restates(cause: str, class_: str) -> bool:
    """Return whether a cause only names what a finding of this class already describes."""
    return class_ in CAUSES.get(cause, {}).get("classes", ())


def _is_supported(cause: Cause) -> bool:
    """Return whether a line speaks for a cause. A prior or the absence of other errors is no support."""
    return any(reason.evidence for reason in cause.speaks_for)


def _lower(cause: Cause, limit: float) -> Cause:
    return replace(cause, confidence=min(cause.confidence, limit))


def _limit_to_evidence(finding: Finding) -> Finding:
    """Return the finding with the confidence of each cause lowered to what its evidence supports."""
    causes = tuple(_lower(cause, _own_limit(cause, finding)) for cause in finding.causes)
    return finding if causes == finding.causes else replace(finding, causes=causes)


def _own_limit(cause: Cause, finding: Finding) -> float:
    """Return the highest confidence that a cause may have, which is never above that of its finding.

    A cause that the report names is at most possible if no line supports it, or if it is a guess without a time.
    """
    if not is_claimed(cause.cause, cause.confidence, finding.class_):
        return finding.confidence
    # Without a time, nothing shows that another error coincided with the failure.
    is_undated_guess = finding.is_undated and basis_at(cause.confidence) is SentenceBasis.LIKELY
    if is_undated_guess or not _is_supported(cause):
        return min(finding.confidence, ONLY_POSSIBLE)
    return finding.confidence


def _agree(members: Sequence[Finding]) -> list[Finding]:
    """Return the findings of one incident with one confidence word for each cause, and none also ruled out."""
    claims = group_by_key((cause.cause, cause.confidence) for finding in members for cause in claimed_causes(finding))
    levels = {}
    for name, values in claims.items():
        limit = _limit_from_cause_findings(name, members)
        levels[name] = _common_level([min(value, limit) for value in values])
    return [_align(finding, levels) for finding in members]


def _limit_from_cause_findings(cause: str, members: Sequence[Finding]) -> float:
    """Return the highest confidence that a cause may have, given the findings that report the cause itself.

    For example, the network is no more certain as the cause of a fence than the best network finding among the
    `members` of the incident. Without such a finding, there is no limit (1.0). The limit is never below `POSSIBLE`.
    """
    sources = (each for each in members if _restates(cause, each.class_))
    return max(max(map(certainty_as_cause, sources), default=1.0), POSSIBLE)


def _common_level(claims: Sequence[float]) -> float:
    """Return one confidence for a cause to which several findings of an incident give different confidences.

    It is the lowest value that is at least `LIKELY`, so that a mere guess in one finding does not weaken the others. If
    no value is that high, it is the highest one.
    """
    return min((each for each in claims if each >= LIKELY), default=max(claims))


def _align(finding: Finding, levels: Mapping[str, float]) -> Finding:
    """Return the finding with its claimed causes at the incident's `levels`, and with none of those ruled out."""
    claimed = claimed_causes(finding)
    aligned = (_at_level(cause, levels[cause.cause]) if cause in claimed else cause for cause in finding.causes)
    causes = tuple(sorted(aligned, key=lambda cause: -cause.confidence))
    ruled_out = tuple(excluded for excluded in finding.ruled_out if excluded.cause not in levels)
    if (causes, ruled_out) == (finding.causes, finding.ruled_out):
        return finding
    return replace(finding, causes=causes, ruled_out=ruled_out)


def _at_level(cause: Cause, level: float) -> Cause:
    """Return the cause with a confidence that does not contradict `level`, its confidence in the whole incident.

    It is unchanged if both give the same word (confirmed, likely or possible). A higher confidence is lowered to
    `level`. A lower one is never raised, so it is dropped below the threshold at which the report names a cause.
    """
    if basis_at(cause.confidence) is basis_at(level):
        return cause
    return _lower(cause, level if cause.confidence > level else _TOO_LOW_TO_REPORT)
