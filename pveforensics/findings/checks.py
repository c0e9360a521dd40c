"""The outcome of each rule as a check. A check passes only where it applies and the bundle could have shown the fault.

A rule that has neither `check` nor `component` keeps the plain outcome of its steps, as in earlier releases.
"""

import functools
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.context import describe_missing_input
from pveforensics.findings.index import CannotTell, FactIndex
from pveforensics.findings.rule_run import RuleRun
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model import POSSIBLE, Check, Facts, Finding, Outcome, Verdicts, join_names
from pveforensics.model.wording import sort_names
from pveforensics.resources import read_table
from pveforensics.rulepack import RulePack, clauses
from pveforensics.rulepack.clauses import Clause, Rule
from pveforensics.rulepack.errors import look_up_error

_TABLES = read_table(__file__, "checks.toml")
BOOT_END_CLASSES = frozenset(_TABLES["boot_end_classes"])
_WITH_PARTS = (clauses.AnyClause, clauses.AllClause)
_GENERAL_COMPONENTS = ("", "cluster")
_HA_CLASSES = ("fencing", "ha_failure")
_LOGGED_WITHOUT_FINDING = "Related messages or settings were found, but do not amount to a finding"
_ONLY_SOME_TASKS = "The bundle shows individual tasks of this kind, and may lack others"
_ONLY_COMMAND_OUTPUT = "Only command output was checked, which shows the state at the time of collection"
_ONLY_A_FALLBACK = "This rule only reports what it finds, and its silence proves nothing"
_COMMON_FIRST_WORD = LazyPattern(r"(?:the|an?|no|nothing|there|how|it|its) ")

COMPONENT_SIGNS = read_table(__file__, "components.toml")

_TYPE_COLUMNS = {"storage_cfg": "_type", "pvesm_status": "type", "mounts": "type", "df": "type"}
_NAMES_SOMETHING_UNKNOWN = (
    "The rule names something that this version does not know. Run `pveforensics rules lint` on its rule pack"
)


def write_checks(
    rule: Rule, findings: Sequence[Finding], doubts: Sequence[CannotTell], index: FactIndex, *, was_tried: bool
) -> list[Check]:
    """Return one row for what a rule found or did not find, and one for each node on which it could not be checked.

    `doubts` has the reasons why nodes could not be checked. `was_tried` is True if the first step of the rule gave a
    definite result on any node. If no row results, one general "could not check" row is returned.
    """
    reasons = {doubt.node: doubt.reason for doubt in reversed(doubts)}
    if index.unevaluated:
        reasons |= _beyond_model(rule, index)
    checked = [node for node in index.nodes if node not in reasons]
    rows: list[Check] = []
    if findings:
        rows.append(Check(rule.id, Outcome.FOUND, _found_reason(findings)))
    elif checked and was_tried:
        passed, unproven = _pass_where_provable(rule, checked, index)
        rows += passed
        reasons.update(unproven)
    unchecked = sorted(reasons.keys() - _nodes_with_result(findings) if findings else reasons)
    rows += [Check(rule.id, Outcome.COULD_NOT_CHECK, _capitalize(reasons[node]), node) for node in unchecked]
    if rows:
        return rows
    if not index.nodes:
        return [Check(rule.id, Outcome.COULD_NOT_CHECK, "No log of any node was identified")]
    reason = "This check needs more information than could be read from the bundle"
    return [Check(rule.id, Outcome.COULD_NOT_CHECK, reason)]


def recount_checks(checks: Iterable[Check], findings: Iterable[Finding]) -> tuple[Check, ...]:
    """Return the checks for the findings that `--since` has left. A rule without any has found nothing in that range."""
    by_rule = group_by_key((finding.rule, finding) for finding in findings)
    return tuple(_recount(check, by_rule[check.rule]) if check.outcome is Outcome.FOUND else check for check in checks)


def _recount(check: Check, findings: Sequence[Finding]) -> Check:
    if findings:
        return replace(check, reason=_found_reason(findings))
    return replace(check, outcome=Outcome.NOT_APPLICABLE, reason="Found only before the analyzed period")


def _beyond_model(rule: Rule, index: FactIndex) -> dict[str, str]:
    """Return a reason for each node with a setting that the rule cannot evaluate."""
    settings = (setting for setting in index.unevaluated if setting.model == rule.check_conditions.evaluates)
    lines = {setting.node: setting.evidence[0] for setting in settings}
    return {node: f"The effect of line {line.line} of {line.path} is unknown" for node, line in lines.items()}


def _nodes_with_result(findings: Sequence[Finding]) -> set[str]:
    """Return the nodes that need no "could not check" row, because a finding names them or cites their lines.

    This includes the empty and the unknown node, whose rows would seem to deny the findings.
    """
    witnesses = {line.node for finding in findings for line in finding.evidence}
    return {"", UNKNOWN_NODE}.union(witnesses, *(finding.nodes for finding in findings))


def find_inconclusive_check(rule: Rule, checks: Sequence[Check], run: RuleRun) -> Check | None:
    """Return the row for a rule that found nothing but must not read as passed, or None if it may pass.

    That is the case if its messages were logged but stayed below the threshold, or if it checks backups and the result
    of a backup task is unknown.
    """
    if not _has_check_or_component(rule):
        return None
    clause = rule.find[0].clause
    if isinstance(clause, clauses.ThresholdClause) and run.first_matches(clause.inner).matches:
        return _logged_without_finding(rule, checks, run.index)
    if rule.check_conditions.needs_backup_results and _has_unfinished_backup(run.index):
        return Check(rule.id, Outcome.COULD_NOT_CHECK, "The result of at least one backup task was not detected")
    return None


def withhold_pass(rule: Rule, checks: Sequence[Check], run: RuleRun, *, has_matched: bool) -> tuple[Check, ...]:
    """Return the check rows of a rule, with "not applicable" in place of an outcome that would mislead.

    "Passed" would mislead if the first step of the rule matched, or if the logs have messages of the kind that it looks
    for. "Could not check" would mislead if the rule did examine individual tasks or command output, although these are
    too little for a pass. A rule with neither `check` nor `component` keeps its rows.
    """
    if not _has_check_or_component(rule):
        return tuple(checks)
    outcomes = {check.outcome for check in checks}
    tasks = rule.check_conditions.tasks
    if Outcome.CLEAR in outcomes and (has_matched or _is_in_logs(rule.find[0].clause, run.index)):
        withheld = _logged_without_finding(rule, checks, run.index)
        return tuple(withheld if check.outcome is Outcome.CLEAR else check for check in checks)
    if tasks and outcomes == {Outcome.COULD_NOT_CHECK} and _has_events(tasks, run.index):
        return (Check(rule.id, Outcome.NOT_APPLICABLE, _ONLY_SOME_TASKS),)
    if not rule.check_conditions.outputs:
        return tuple(checks)
    return tuple(_credit_command_output(rule, check, run.index) for check in checks)


def withhold_contradicted_passes(
    checks: Sequence[Check], contradicted: Collection[str], rules: Iterable[Rule], nodes: Sequence[str]
) -> tuple[Check, ...]:
    """Return the checks, with "not applicable" in place of "passed" for the rules whose errors are in the logs.

    A rule can miss such an error, for example because the tracker that it reads does not use this message.
    """
    if not contradicted:
        return tuple(checks)
    withheld = {rule.id for rule in rules if rule.id in contradicted and _has_check_or_component(rule)}
    searched = _searched_by_rule((check for check in checks if check.rule in withheld), nodes)
    return tuple(
        replace(check, outcome=Outcome.NOT_APPLICABLE, reason=_LOGGED_WITHOUT_FINDING, searched=searched(check.rule))
        if check.outcome is Outcome.CLEAR and check.rule in withheld
        else check
        for check in checks
    )


def _logged_without_finding(rule: Rule, checks: Sequence[Check], index: FactIndex) -> Check:
    searched = _searched_nodes(checks, index.nodes)
    return Check(rule.id, Outcome.NOT_APPLICABLE, _LOGGED_WITHOUT_FINDING, searched=searched)


def _searched_nodes(checks: Sequence[Check], nodes: Iterable[str]) -> tuple[str, ...]:
    """Return the nodes on which the rows of one rule say that it could have found the fault and did not."""
    if not any(check.outcome is Outcome.CLEAR for check in checks):
        return tuple(node for check in checks for node in check.searched)
    unchecked = {check.node for check in checks}
    return tuple(node for node in nodes if node not in unchecked)


def _credit_command_output(rule: Rule, check: Check, index: FactIndex) -> Check:
    """Mark a check as not applicable if it ran on a node's command output, but cannot pass without the log."""
    kinds = rule.check_conditions.outputs
    has_output = any(check.node in index.snapshots.by_node(kind) for kind in kinds)
    if check.outcome is Outcome.COULD_NOT_CHECK and has_output:
        return Check(check.rule, Outcome.NOT_APPLICABLE, _ONLY_COMMAND_OUTPUT, check.node)
    return check


def _is_in_logs(clause: Clause, index: FactIndex) -> bool:
    """Return whether any node logged what a clause is about, whatever its fields, count, duration or outcome."""
    if isinstance(clause, _WITH_PARTS):
        return any(_is_in_logs(part, index) for part in clause.parts)
    if isinstance(clause, clauses.ThresholdClause):
        return _is_in_logs(clause.inner, index)
    if isinstance(clause, clauses.EventClause):
        return _has_events(set(clause.kinds).difference(_TABLES["general_kinds"]), index)
    if isinstance(clause, clauses.StateClause) and not clause.shown_by:
        states = set(clause.states).difference(_TABLES["general_kinds"])
        return any(facts.dated or facts.undated for state in states for facts in index.states.of_kind(state, None))
    return False


def _has_events(kinds: Iterable[str], index: FactIndex) -> bool:
    return any(facts.dated or facts.undated for kind in kinds for facts in index.events.of_kind(kind, None))


def _has_unfinished_backup(index: FactIndex) -> bool:
    """Return whether the logs show the start of a backup task, but not its end."""
    return bool(_find_backup_tasks(index, "task.start") - _find_backup_tasks(index, "task.end"))


def _find_backup_tasks(index: FactIndex, kind: str) -> set[str]:
    """Return the UPIDs of the vzdump tasks that have an event of this kind."""
    events = (event for facts in index.events.of_kind(kind, None) for event in (*facts.dated, *facts.undated))
    upids = (event.fields.get("upid", "").rstrip(":") for event in events)
    return {upid for upid in upids if ":vzdump:" in upid}


def qualify_checks(
    checks: Iterable[Check], rules: Sequence[Rule], findings: Sequence[Finding], facts: Facts
) -> tuple[Check, ...]:
    """Return the checks with their names. Those that do not apply, or that a finding contradicts, say so.

    A check becomes "not applicable" in four cases: the bundle lacks its component (such as Ceph), it is a fallback rule
    that found nothing, it passed although a finding contradicts that, or it could not run although another finding
    covers its subject.
    """
    by_id = {rule.id: rule for rule in rules}
    components = find_components(facts, (by_id[finding.rule].component for finding in findings))
    # Only the most severe finding of each rule and cause is kept as a candidate for "See the related finding".
    by_severity = sorted(findings, key=lambda finding: finding.criticality.rank)
    worst = {(finding.rule, _claimed_cause(finding)): finding for finding in by_severity}
    ranked = sorted(worst.values(), key=lambda finding: -finding.criticality.rank)
    denied = _find_checks_of_stated_errors(findings, by_id)
    checks = list(checks)
    searched = _searched_by_rule(checks, facts.nodes)
    related = functools.cache(functools.partial(_findings_of_class, ranked))
    rows = []
    for check in checks:
        rule = by_id[check.rule]
        row = check
        if reason := _why_inapplicable(rule, check, components, facts):
            row = Check(rule.id, Outcome.NOT_APPLICABLE, reason, searched=searched(rule.id))
        elif rule.check_conditions.fallback and check.outcome is not Outcome.FOUND:
            row = Check(rule.id, Outcome.NOT_APPLICABLE, _ONLY_A_FALLBACK)
        elif check.outcome is Outcome.CLEAR and (
            opposite := denied.get(rule.id) or _find_contradicting_finding(rule, ranked, by_id)
        ):
            reason = f"See the related finding: {opposite.title}"
            row = Check(rule.id, Outcome.NOT_APPLICABLE, reason, searched=searched(rule.id))
        elif check.outcome is Outcome.COULD_NOT_CHECK and (
            answer := _find_answer(rule, check.node, related(rule.class_), by_id)
        ):
            row = Check(rule.id, Outcome.NOT_APPLICABLE, f"See the related finding: {answer.title}")
        rows.append(replace(row, name=rule.check or rule.id.replace("-", " ").capitalize(), class_=rule.class_))
    return tuple(dict.fromkeys(rows))


def _why_inapplicable(rule: Rule, check: Check, components: Collection[str], facts: Facts) -> str:
    """Return what the installation lacks for a check to apply, or an empty string."""
    if rule.component and rule.component not in components:
        return f"The bundle shows no sign of {COMPONENT_SIGNS[rule.component]['name']}"
    # A single node can run HA, and its watchdog then resets it as in a cluster.
    needs_cluster = rule.class_ == "quorum_loss" or (rule.class_ in _HA_CLASSES and "ha" not in components)
    if facts.history.is_standalone and needs_cluster and check.outcome is not Outcome.FOUND:
        return "The node is standalone"
    return ""


def _searched_by_rule(checks: Iterable[Check], nodes: Sequence[str]) -> Callable[[str], tuple[str, ...]]:
    """Return a function that gives the searched nodes for the ID of a rule. Most rules never need them."""
    by_rule = group_by_key((check.rule, check) for check in checks)
    return functools.cache(lambda rule_id: _searched_nodes(by_rule[rule_id], nodes))


def _find_checks_of_stated_errors(findings: Sequence[Finding], rules: Mapping[str, Rule]) -> dict[str, Finding]:
    """Return the checks whose subject is an error that a finding states, each with the first such finding."""
    deniable = [rule for rule in rules.values() if rule.check_conditions.denied_by_errors]
    denied: dict[str, Finding] = {}
    for finding in findings:
        if rules[finding.rule].error is None and finding.class_ not in _TABLES["classes_with_errors"]:
            continue
        texts = (finding.headline.detail, *(line.text for line in finding.evidence))
        for meaning in (known.meaning for known in map(look_up_error, texts) if known):
            for rule in deniable:
                if rule.check_conditions.is_denied_by(meaning):
                    denied.setdefault(rule.id, finding)
    return denied


def _pass_where_provable(rule: Rule, nodes: Sequence[str], index: FactIndex) -> tuple[list[Check], dict[str, str]]:
    """Return the row of a passed check, if any, and the reason for each node whose log could not have shown the fault."""
    if missing := _missing_second_input(rule, index):
        return [], {"": describe_missing_input(missing)}
    clause = rule.find[0].clause
    needs_full_log = _needs_log(clause) and _has_check_or_component(rule)
    unlogged = [node for node in nodes if needs_full_log and node not in index.fully_logged]
    unproven = {node: index.describe_missing_log(node) for node in unlogged}
    proven = [node for node in nodes if node not in unproven]
    if not proven:
        return [], unproven
    passed = Check(rule.id, Outcome.CLEAR, _clear_reason(proven, clause, index))
    # If peers would have logged the fault, the log of one node also clears the nodes without a log.
    is_seen_by_peers = isinstance(clause, clauses.StateClause) and clause.seen_by_peers
    return [passed], {} if is_seen_by_peers else unproven


def _missing_second_input(rule: Rule, index: FactIndex) -> str:
    """Return the name of an input that a comparison lacks, or an empty string."""
    needed = rule.check_conditions.second_input
    if needed is None:
        return ""
    nodes = index.snapshots.by_node(needed.kind).keys() | index.configured(needed.kind)
    return "" if len(nodes) >= needed.nodes else needed.name


def _has_check_or_component(rule: Rule) -> bool:
    """Return whether a rule has `check` or `component`, which subjects its outcome to the conditions of this module."""
    return bool(rule.check or rule.component)


def overlapping_classes(class_: str) -> set[str]:
    """Return a class together with those that can describe the same failure from another side."""
    return {class_}.union(*(group for group in _TABLES["overlapping_classes"] if class_ in group))


def _find_contradicting_finding(rule: Rule, findings: Sequence[Finding], rules: Mapping[str, Rule]) -> Finding | None:
    """Return a finding that would contradict the row "passed" for this rule, or None.

    The first choice is a finding of the same kind of problem. Next comes one of a class that checks.toml lists as
    overlapping, and then one whose probable cause belongs to the class of the rule.
    """
    if not _has_check_or_component(rule):
        return None
    overlapping = overlapping_classes(rule.class_).union(rule.check_conditions.denied_by_classes) - {rule.class_}
    opposites = [finding for finding in findings if _is_same_kind(rule, rules[finding.rule])]
    opposites += (finding for finding in findings if finding.class_ in overlapping)
    opposites += (finding for finding in findings if rule.class_ in _TABLES["causes"].get(_claimed_cause(finding), ()))
    return next(iter(opposites), None)


def _findings_of_class(findings: Sequence[Finding], class_: str) -> list[Finding]:
    """Return the findings that have this class. All classes about the end of a boot count as one."""
    classes = BOOT_END_CLASSES if class_ in BOOT_END_CLASSES else {class_}
    return [finding for finding in findings if finding.class_ in classes]


def _find_answer(rule: Rule, node: str, findings: Sequence[Finding], rules: Mapping[str, Rule]) -> Finding | None:
    """Return a finding of another rule on the same subject and node, or None.

    Next to such a finding, "could not check" would seem to deny it. The `findings` are those of the rule's class.
    They must also have its component, unless they are about the end of a boot.
    """
    if not findings or not _has_check_or_component(rule):
        return None
    if rule.class_ in _TABLES["independent_classes"] or not _needs_log(rule.find[0].clause):
        return None
    others = (finding for finding in findings if finding.rule != rule.id and (not node or node in finding.nodes))
    if rule.class_ in BOOT_END_CLASSES:
        return next(others, None)
    return next((finding for finding in others if rules[finding.rule].component == rule.component), None)


def _claimed_cause(finding: Finding) -> str:
    """Return the cause that a report may name for a finding, or an empty string."""
    return next((cause.cause for cause in finding.causes[:1] if cause.confidence >= POSSIBLE), "")


def _is_same_kind(rule: Rule, other: Rule) -> bool:
    """Return whether two rules report the same kind of problem: one class, and components that can overlap.

    A rule without a component, or for the cluster in general, overlaps with every component. The rules of an
    independent class never overlap.
    """
    if rule.class_ != other.class_ or rule.class_ in _TABLES["independent_classes"]:
        return False
    is_general = rule.component in _GENERAL_COMPONENTS or other.component in _GENERAL_COMPONENTS
    return is_general or rule.component == other.component


def _found_reason(findings: Sequence[Finding]) -> str:
    nodes = join_names(sort_names(node for finding in findings for node in finding.nodes), most=None)
    times = "once" if len(findings) == 1 else f"{len(findings)} times"
    return f"Found {times} on {nodes}" if nodes else f"Found {times}"


def _clear_reason(nodes: Sequence[str], clause: Clause, index: FactIndex) -> str:
    """Return the sentence for a passed check, which names the logs or files that were searched."""
    if _needs_log(clause):
        return f"Not found in the logs of {join_names(sort_names(nodes), most=None)}"
    shown_by = clause.shown_by if isinstance(clause, clauses.StateClause) else {}
    names = [_describe_file(kind, name) for kind, name in shown_by.items() if index.holds(kind)]
    return f"Not found in {join_names(names, most=None) or 'the configuration and command output provided'}"


def _describe_file(kind: str, name: str) -> str:
    """Return the name of a file for a sentence. A description such as `output of ...` takes an article."""
    if kind == "guest_config":
        return "the guest configuration files provided"
    return f"the {name}" if " of " in name else name


def _needs_log(clause: Clause) -> bool:
    """Return whether a clause is answered by logs, and not by configuration files or command output alone."""
    if isinstance(clause, _WITH_PARTS):
        return any(map(_needs_log, clause.parts))
    if isinstance(clause, clauses.StateClause):
        return not clause.shown_by
    return not isinstance(clause, clauses.SettingClause | clauses.SnapshotClause)


@functools.lru_cache(maxsize=2**8)  # Hundreds of rules lack the same log.
def _capitalize(reason: str) -> str:
    """Capitalize a reason, unless it may begin with a name."""
    return reason[0].upper() + reason[1:] if _COMMON_FIRST_WORD.match(reason) else reason


def find_components(facts: Facts, of_findings: Iterable[str] = ()) -> frozenset[str]:
    """Return the components that the bundle shows, including those that its findings are about."""
    bundle = _BundleSigns(facts)
    found = {name for name, signs in COMPONENT_SIGNS.items() if bundle.shows(signs)}
    found.update(name for name in of_findings if name in COMPONENT_SIGNS)
    if facts.history.cluster.qdevice:
        found.add("qdevice")
    if len(facts.history.cluster.members) > 1:
        found.add("cluster")
    return frozenset(found.union(*(COMPONENT_SIGNS[name].get("implies", ()) for name in found)))


class _BundleSigns:
    """The names in a bundle that `components.toml` can ask for."""

    def __init__(self, facts: Facts) -> None:
        self._snapshots = group_by_key((dump.kind, dump) for dump in facts.snapshots)
        self._by_prefix = {
            "events": {event.kind for event in facts.events},
            "programs": {program for span in facts.coverage for program in span.programs},
            "settings": {setting.setting_key for setting in facts.settings},
        }
        self._by_name = {
            "states": {each.qualified_state for each in facts.history.intervals},
            "storage_types": set(_storage_types(facts)),
        }

    def shows(self, signs: Mapping[str, Sequence[str]]) -> bool:
        """Return whether the bundle contains anything that indicates a component such as Ceph.

        `signs` is the entry of the component in components.toml. It lists prefixes of event kinds, programs and
        settings, exact names of states and storage types, and kinds of command output. One match is enough.
        """
        for key, names in self._by_prefix.items():
            prefixes = tuple(signs.get(key, ()))
            if any(name.startswith(prefixes) for name in names):
                return True
        if any(not names.isdisjoint(signs.get(key, ())) for key, names in self._by_name.items()):
            return True
        return any(map(self._has_output, signs.get("snapshots", ())))

    def _has_output(self, sign: str) -> bool:
        """Return whether a dump is of the kind in a sign. For `kind.column`, some row must also have a value there."""
        kind, _, column = sign.partition(".")
        dumps = self._snapshots[kind]
        return any(row.get(column) for dump in dumps for row in dump.rows) if column else bool(dumps)


def _storage_types(facts: Facts) -> Iterator[str]:
    for dump in facts.snapshots:
        if column := _TYPE_COLUMNS.get(dump.kind):
            yield from (row.get(column, "") for row in dump.rows)
    for interval in facts.history.intervals:
        if interval.is_about("storage"):
            yield interval.fields.get("kind", "")


def report_unknown_names(verdicts: Verdicts, pack: RulePack) -> Verdicts:
    """Add a note for each unknown name. Such a rule keeps its findings, but its silence is no passed check."""
    if not pack.unknown_names:
        return verdicts
    found = {finding.rule for finding in verdicts.findings}
    idle = {each.entry for each in pack.unknown_names} - found
    checks = [check for check in verdicts.checks if check.rule not in idle]
    checks += (
        Check(rule.id, Outcome.COULD_NOT_CHECK, _NAMES_SOMETHING_UNKNOWN, name=rule.check, class_=rule.class_)
        for rule in pack.rules
        if rule.id in idle
    )
    return replace(verdicts, checks=tuple(checks), notes=(*verdicts.notes, *map(str, pack.unknown_names)))
