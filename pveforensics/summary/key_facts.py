"""The answers that always have the same place on the first screen."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.findings.incidents.links import CLASSES
from pveforensics.findings.pacemaker import is_pacemaker_cluster
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model import CONFIRMED, LIKELY, LIMIT, Criticality, Finding, KeyFact, Outcome, Status, join_names
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.certainty import claimed_causes
from pveforensics.summary.clauses import as_sentence, describe, title_of, write_clause
from pveforensics.summary.failures import confidence_word, failure_time, is_risk
from pveforensics.summary.fences import describe_earlier_fault, describe_mechanism
from pveforensics.summary.headline import quote_error
from pveforensics.summary.incident_view import IncidentView, is_same_failure
from pveforensics.summary.root_cause import Explanation, cause_name, is_cause_settled, limit_of_link
from pveforensics.wording import count_words, list_nodes, repeats_error, sort_names

UNDETERMINED_REASON = "The underlying reason was not determined."

_QUOTED_WORDS = 30


def describe_root_cause(
    index: CaseIndex, view: IncidentView, root: Finding, explanation: Explanation | None
) -> KeyFact:
    """Return the first failure in the chain, what is known about its reason, and how it led to a fence."""
    fact = _first_failure(index, view, root, explanation)
    details = (fact.detail, describe_earlier_fault(index, view.head), describe_mechanism(index, view.group))
    return replace(fact, detail=" ".join(filter(None, details)))


def _first_failure(index: CaseIndex, view: IncidentView, root: Finding, explanation: Explanation | None) -> KeyFact:
    """Return the root cause as a key fact, with a word for its certainty unless it is confirmed.

    The answer is the explanation if that names every fault, the reason for the main failure if no finding led to it,
    and otherwise the root finding with its time.
    """
    if explanation is not None and explanation.is_complete:
        answer = _qualify(explanation.clause, view.head.confidence)
        return KeyFact("root_cause", answer, "", (root.id,), root.proof[:1])
    if root.id == view.head.id:
        return _reason_of_single_failure(root, explanation)
    group = [each for each in view.findings if is_same_failure(root, each)]
    at = min(filter(None, map(failure_time, group)), default=None)
    statement = title_of(root)
    if at is not None and index.is_from_logs(root):
        statement = f"{describe(group, index.count_nodes())} at {at.utc_words()}"
    answer = _qualify(statement, _certainty_of_root(view.head, root, explanation))
    return KeyFact("root_cause", answer, _underlying_cause(root), (root.id,), root.proof[:1])


def _certainty_of_root(head: Finding, root: Finding, explanation: Explanation | None) -> float:
    """Return how certain it is that the finding `root` caused the main failure `head`.

    If the reason in the headline (`explanation`) is that same finding, its confidence applies. Otherwise, only a causal
    link connects the two, which is at most likely, and no more certain than another finding that the headline cites.
    """
    if explanation is None or explanation.confidence is None or explanation.finding is None:
        return limit_of_link(head, root)
    if explanation.finding.id == root.id:
        return explanation.confidence
    return min(explanation.confidence, limit_of_link(head, root))


def _certainty_of_reason(head: Finding, explanation: Explanation) -> float:
    """Return the confidence of the headline's reason. One that a line states is in doubt only if its finding is."""
    confidence = explanation.confidence or limit_of_link(head, explanation.finding or head)
    return confidence if head.confidence >= LIKELY else min(confidence, head.confidence)


def _qualify(statement: str, confidence: float) -> str:
    """Return the statement as a sentence that begins with `Likely:` or `Possible:` unless it is confirmed."""
    if confidence >= CONFIRMED:
        return as_sentence(statement)
    return f"{confidence_word(confidence).capitalize()}: {statement}."


def _reason_of_single_failure(head: Finding, explanation: Explanation | None) -> KeyFact:
    """Return the root cause for a failure that no other finding led to.

    The answer is its explanation, or else its claimed causes, or else its title. The detail quotes the log, unless the
    quote would only repeat that title.
    """
    quote = head.headline.detail and f"The log states: {quote_error(head.headline.detail, _QUOTED_WORDS)}."
    if explanation is not None:
        answer = _qualify(explanation.clause, _certainty_of_reason(head, explanation))
        return KeyFact("root_cause", answer, quote or head.headline.lead, ((explanation.finding or head).id,))
    if causes := claimed_causes(head):
        names = " or ".join(cause_name(each.cause) for each in causes)
        word = confidence_word(causes[0].confidence).capitalize()
        return KeyFact("root_cause", f"{word}: {names}.", quote or head.headline.lead, (head.id,))
    title = title_of(head)
    is_new = quote and not repeats_error(title, head.headline.detail)
    detail = quote if is_new else _underlying_cause(head)
    return KeyFact("root_cause", _qualify(title, head.confidence), detail, (head.id,))


def _underlying_cause(root: Finding) -> str:
    """Return a sentence on why the root finding itself happened, or that this was not determined.

    Planned work and configuration risks need no reason, so the result is empty if they state none.
    """
    if root.headline.because:
        return f"This happened because {root.headline.because}."
    if causes := claimed_causes(root):
        names = " or ".join(cause_name(each.cause) for each in causes)
        return f"{confidence_word(causes[0].confidence).capitalize()} reason: {names}. {root.headline.lead}".rstrip()
    if root.class_ == "planned_shutdown" or is_risk(root):
        return ""
    return f"{root.headline.lead} {UNDETERMINED_REASON}".lstrip()


def find_risks(index: CaseIndex, view: IncidentView) -> list[Finding]:
    """Return the configuration risks that would repeat this incident: those linked to it, or known for its classes."""
    own = [each for each in view.findings if is_risk(each) and each.criticality is not Criticality.INFO]
    rules = {rule for each in view.problems for rule in CLASSES.get(each.class_, {}).get("repeated_by", ())}
    related = [each for each in index.case.findings if each.rule in rules and each not in own]
    return [each for each in (*own, *related) if each.id != view.head.id]


def describe_recurrence(risks: Sequence[Finding], status: Status, repeats: int) -> KeyFact:
    """Return whether the failure is likely to happen again."""
    ids = tuple(each.id for each in risks[:1])
    risk = f"{as_sentence(title_of(risks[0]))} {risks[0].headline.consequence}".strip() if risks else ""
    if status is Status.ONGOING:
        return KeyFact("recurrence", "The problem is ongoing.", risk, ids)
    if repeats > 1:
        return KeyFact(
            "recurrence", "High.", f"This kind of failure happened {repeats} times in these logs. {risk}".strip(), ids
        )
    if risks:
        return KeyFact("recurrence", "High.", risk, ids)
    return KeyFact("recurrence", "Unknown.", "Whether the cause has been fixed was not determined.")


def describe_configuration_risk(index: CaseIndex) -> KeyFact | None:
    """Return the worst configuration risk of a cluster that had no failure."""
    findings = index.case.counted_findings
    risks = [each for each in findings if is_risk(each) and each.criticality.rank >= Criticality.MEDIUM.rank]
    worst = max(risks, key=lambda each: each.criticality.rank, default=None)
    if worst is None:
        return None
    others = f" The report lists {count_words(len(risks) - 1, 'more risk')}." if len(risks) > 1 else ""
    return KeyFact("risk", as_sentence(title_of(worst)), f"{worst.headline.consequence}{others}".strip(), (worst.id,))


def describe_confidence(index: CaseIndex, view: IncidentView | None) -> KeyFact:
    """Return how certain the main finding is. The root cause carries its own qualifier."""
    if view is None:
        return KeyFact("confidence", "This result covers only the files provided.")
    head = view.head
    answer = f"{confidence_word(head.confidence).capitalize()}:"
    is_state = not index.is_from_logs(head) and head.end is None
    present = write_clause(view.group, "present", index.count_nodes()) if is_state else ""
    statement = as_sentence(present or describe(view.group, index.count_nodes()))
    return KeyFact("confidence", answer, statement, (head.id,))


def describe_missing_evidence(index: CaseIndex, view: IncidentView | None, root: Finding | None) -> KeyFact:
    """Return what the bundle lacks: the logs of nodes, damaged files, and what would settle the cause."""
    gaps = [*_other_cluster_stack(index), *_missing_logs(index), *_damaged_files(index)]
    if view is not None and root is not None and (wanted := _evidence_for_cause(view.head, root)):
        gaps.append(f"To determine the cause, check {wanted}.")
    not_run = {check.rule for check in index.case.checks if check.outcome is Outcome.COULD_NOT_CHECK}
    # Skipped checks matter least, so they are mentioned only if there is at most one other gap.
    if not_run and len(gaps) < 2:
        gaps.append(f"{count_words(len(not_run), 'check')} could not be run, or not for every node.")
    return KeyFact("missing_evidence", gaps[0] if gaps else "None identified.", " ".join(gaps[1:]))


def _other_cluster_stack(index: CaseIndex) -> list[str]:
    if not is_pacemaker_cluster(index.case):
        return []
    return ["The logs show a Pacemaker cluster, not Proxmox VE, so actions for Proxmox VE are omitted."]


def _missing_logs(index: CaseIndex) -> list[str]:
    """Return a sentence on the nodes that have no system log, or an empty list if every node has one."""
    logged = {source.node for source in index.case.sources if source.format} | index.log_ends.keys()
    if not logged:
        return ["The bundle has no system logs."]
    missing = sort_names(index.nodes.keys() - logged - {UNKNOWN_NODE})
    if not missing:
        return []
    # A log whose node has no real name may belong to one of the missing nodes.
    if UNKNOWN_NODE in logged or any(node.name_basis in ("placeholder", "id") for node in index.nodes.values()):
        return [f"No log could be attributed to {join_names(missing)}."]
    logs = "logs" if index.nodes_with_task_logs().isdisjoint(missing) else "system logs"
    return [f"The bundle has no {logs} from {list_nodes(missing)}."]


def _damaged_files(index: CaseIndex) -> list[str]:
    """Return a sentence on the files that were damaged or hit a limit, which names the first, or an empty list."""
    damaged = [each for each in index.case.not_read if each.damage]
    if not damaged:
        return []
    if all(each.reason.startswith(LIMIT) for each in damaged):
        others = f" Further limits were reached ({len(damaged) - 1})." if len(damaged) > 1 else ""
        return [f"The analysis of {damaged[0].path} is incomplete: {damaged[0].reason.removeprefix(LIMIT)}.{others}"]
    first = f"{damaged[0].path} ({damaged[0].reason.rstrip('.')})"
    files = len({each.path for each in damaged})
    if files == 1:
        return [f"1 file had a reading problem: {first}."]
    return [f"{files} files had a reading problem, including {first}."]


def _evidence_for_cause(head: Finding, root: Finding) -> str:
    """Return what to check to settle the cause of an incident, or an empty string if the logs state it."""
    if is_cause_settled(head, root):
        return ""
    return _deciding_evidence(root) or _deciding_evidence(head)


def _deciding_evidence(finding: Finding) -> str:
    """Return what to check to settle the cause of a finding; empty if that cause is stated or confirmed.

    If one cause leads, this is the evidence that would confirm it. Otherwise, it is that of the first cause that names
    any.
    """
    if not finding.causes or finding.headline.because:
        return ""
    best = finding.causes[0]
    if best in claimed_causes(finding) or (best.cause != "unknown" and best.confidence >= LIKELY):
        return best.decided_by if best.confidence < CONFIRMED else ""
    return next((each.decided_by for each in finding.causes if each.decided_by), "")
