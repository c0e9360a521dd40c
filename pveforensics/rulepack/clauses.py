"""The data types of parsed rules: field tests, windows, clauses, steps, questions and the rules themselves."""

from __future__ import annotations

import re
from collections.abc import Mapping

from msgspec import Struct, field
from msgspec.structs import astuple

from pveforensics.model import NO_FIELDS, Course, Criticality, FindingKind, GuestEffect, Headline, Remedy, RuleTraits

WORDS = frozenset({"node", "nodes", "times", "guests", "vmid", "tool", "elsewhere", "ha_restriction"})
"""Every sentence can use these placeholders. For a single guest, `vmid` is its number and `tool` is `qm` or `pct`."""

PLACEHOLDER = re.compile(
    r"\{([a-z_][a-z0-9_]*)(?:\.(start|end|at|when|duration|node|count|state|quote|fields\.[A-Za-z0-9_]+))?\}"
)
STEP_KEYS = {"look": "diagnose", "hold": "avoid", "press": "fix", "later": "prevent"}
"""The key for each value of `Remedy.step`. These values keep the older names, because JSON reports store them."""

RENAMED_KEYS = {**STEP_KEYS, "haste": "urgency", "everyday": "routine"}
"""The current name of each key that had another one before version 0.3. Packs may use either name."""


def placeholders(template: str) -> tuple[tuple[str, str], ...]:
    """Return the name and part of each placeholder in a template."""
    return tuple((found[1], found[2] or "") for found in PLACEHOLDER.finditer(template))


def stray_braces(template: str) -> bool:
    """Return whether a template contains a brace that is not part of a placeholder."""
    return bool(re.search(r"[{}]", PLACEHOLDER.sub("", template)))


class FieldTest(Struct, frozen=True, omit_defaults=True):
    """A test of one field against `values`, which may contain placeholders.

    `op` is `in`, `not`, `below`, `above`, `has` (a word in a list separated by spaces or commas), `contains` (a
    substring, ignoring case), `lacks` (its opposite), `bit` (one of these bits is set in a decimal or hexadecimal
    number) or `versions` (a package version that is at least the first value and older than the second).
    """

    op: str
    values: tuple[str, ...]

    __test__ = False  # This keeps pytest from collecting the class because of its name.


Where = tuple[tuple[str, FieldTest], ...]
"""Field names with their tests. An empty tuple means that there is no condition."""


class WindowEdge(Struct, frozen=True, omit_defaults=True):
    """One end of a window: the `start`, `end` or `at` of an earlier step's match, plus an offset in seconds."""

    name: str
    which: str
    offset_s: float = 0.0


class ClauseWindow(Struct, frozen=True):
    """A window from one edge to another, including both."""

    start: WindowEdge
    end: WindowEdge


class EventClause(Struct, frozen=True, tag=True, omit_defaults=True):
    """Requires at least `count` events of these kinds that pass `where`, in the window and on the nodes of `on`."""

    kinds: tuple[str, ...]
    where: Where = ()
    on: str = ""
    between: ClauseWindow | None = None
    count: int = 1
    pick: str = "first"
    dependency: bool = False
    """Whether to skip a NIC, disk or storage that is known to be independent of what the first step matched."""


class StateClause(Struct, frozen=True, tag=True, omit_defaults=True):
    """Requires an interval of one of these states that overlaps the window and has the given duration.

    `shown_by` maps the files that show such a state to their display names. It is empty if logs show the state: each
    node's own log, or with `seen_by_peers` the log of any node.
    """

    states: tuple[str, ...]
    where: Where = ()
    on: str = ""
    between: ClauseWindow | None = None
    min_s: float | None = None
    max_s: float | None = None
    count: int = 1
    pick: str = "first"
    shown_by: Mapping[str, str] = NO_FIELDS
    seen_by_peers: bool = False
    dependency: bool = False


class AbsenceClause(Struct, frozen=True, tag=True):
    """Requires that the inner clause has no match. The log must cover the window, unless `best_effort` is set."""

    inner: EventClause | StateClause | AnyClause
    best_effort: bool = False


class SettingClause(Struct, frozen=True, tag=True):
    """Requires a setting that passes a test, is missing, or differs between the nodes."""

    key: str
    test: FieldTest | None = None
    missing: bool = False
    differs: bool = False
    on: str = ""


class SnapshotClause(Struct, frozen=True, tag=True):
    """Requires command output of one of these kinds whose fields pass `where` and that has a row that passes `rows`."""

    kinds: tuple[str, ...]
    where: Where = ()
    rows: Where = ()
    on: str = ""
    between: ClauseWindow | None = None
    pick: str = "first"


class ThresholdClause(Struct, frozen=True, tag=True):
    """Requires `count` events of one node within a sliding window, or that many distinct values of a field."""

    inner: EventClause
    count: int
    within_s: float
    distinct: str = ""
    in_excerpt: int = 0
    """The lower count that is enough if the node has only an excerpt of its log."""
    for_each: str = ""
    """The field whose values each get a series of their own."""


class VerdictClause(Struct, frozen=True, tag=True):
    """Requires that one of the hypotheses in `names` wins a question with at least the given confidence."""

    question: str
    names: tuple[str, ...]
    at_least: float = 0.0
    on: str = ""
    between: ClauseWindow | None = None


class AllClause(Struct, frozen=True, tag=True):
    """Requires that all of its parts hold."""

    parts: tuple[Clause, ...]


class AnyClause(Struct, frozen=True, tag=True):
    """Requires that at least one of its parts holds."""

    parts: tuple[Clause, ...]


Clause = (
    EventClause
    | StateClause
    | AbsenceClause
    | SettingClause
    | SnapshotClause
    | ThresholdClause
    | VerdictClause
    | AllClause
    | AnyClause
)


class RuleStep(Struct, frozen=True, omit_defaults=True):
    """A clause and the name by which later steps refer to its match. An optional step may fail."""

    name: str
    clause: Clause
    optional: bool = False


class ReasonedClause(Struct, frozen=True, omit_defaults=True):
    """A clause, the reason why it matters, and its effect on the log-odds, confidence or severity if it holds."""

    because: str
    clause: Clause
    weight: float = 0.0
    criticality: Criticality | None = None
    stated: bool = False
    """Whether the line states the cause, instead of merely coinciding with the failure."""
    disproves: bool = True
    """Whether a reason against a hypothesis can rule it out, instead of merely making another one more likely."""


class Hypothesis(Struct, frozen=True):
    """One possible answer to a question. Its prior and weights are log-odds, and `excluded_by` rules it out."""

    name: str
    cause: str
    prior: float = 0.0
    speaks_for: tuple[ReasonedClause, ...] = ()
    against: tuple[ReasonedClause, ...] = ()
    excluded_by: tuple[ReasonedClause, ...] = ()
    decided_by: str = ""
    asks_for: str = ""
    """The log that `decided_by` asks for, so that it is not requested from a bundle that has it."""
    where: Where = ()
    """The tests that the fields of the match must pass for this to be a possible answer at all."""


class Question(Struct, frozen=True):
    """A question about each match of `about`, with the answers that are weighed against each other."""

    id: str
    about: RuleStep
    hypotheses: tuple[Hypothesis, ...]
    path: str = ""
    line: int = 0


class MergeRule(Struct, frozen=True):
    """Which findings of a rule become one.

    `edges` is `gap` (closer than `within_s`) or `both` (starts and ends each differ by no more than their errors plus
    `within_s`); `on` is `same` (node) or `any`. `by` names fields of the first step in which they must agree.
    `subjects` is `any` if the units or devices that they name are only the victims of one fault.
    """

    within_s: float = 0.0
    on: str = "same"
    edges: str = "gap"
    by: tuple[str, ...] = ()
    subjects: str = "same"


class Example(Struct, frozen=True):
    """A small bundle with the result that the rule must give for it.

    `lines` maps a node to its syslog, `files` maps a path to its text, and `base` names a set of files to build on.
    `fires` is True, False, or None for "could not be checked". `nodes`, `cause`, `criticality`, `at_least` and `count`
    describe the expected finding.
    """

    name: str
    fires: bool | None
    base: str = ""
    lines: Mapping[str, str] = field(default_factory=dict)
    files: Mapping[str, str] = field(default_factory=dict)
    outage: str = ""
    """The value of `--outage` with which it is analyzed."""
    nodes: tuple[str, ...] = ()
    cause: str = ""
    criticality: Criticality | None = None
    at_least: float = 0.0
    count: int = 0
    line: int = 0


class RemedyTemplate(Remedy, frozen=True, omit_defaults=True):
    """A remedy as it is written in its rule, with placeholders.

    It is given only if the fields of the rule's first step pass `where`. `allow` names the lint checks that do not
    apply, each with its reason.
    """

    where: Where = ()
    allow: Mapping[str, str] = NO_FIELDS
    explained: bool | None = None
    """If set, the step is given only if the finding's error has (True) or lacks (False) a remedy of its own."""

    @property
    def key(self) -> str:
        """The key that lists this remedy in a rule file."""
        return STEP_KEYS[self.step]


ERRORS_FILE = "errors.yaml"


class ErrorMeaning(Struct, frozen=True):
    """An entry of `errors.yaml`: what an error text means, how a headline words it, and what fixes it."""

    id: str
    means: str
    match: str
    sample: str
    because: str = ""
    general: bool = False
    fix: tuple[RemedyTemplate, ...] = ()
    path: str = ""
    line: int = 0


class ErrorSource(Struct, frozen=True):
    """Where a rule's error is: in the template `text`, or else in and around the lines of the steps in `lines`."""

    text: str = ""
    said_by: str = ""
    lines: tuple[str, ...] = ()
    during: str = ""


class KnownFault(Struct, frozen=True):
    """A known bug in the versions of a package from `since` until `cured`, which is empty if no fix is known.

    A finding of one of the `rules` matches the bug if such a version was installed and its first match passes `where`
    and `when`. In `when`, that match is called `trouble`. `package` lists the possible names of the package, and
    `until` is the workaround.
    """

    id: str
    package: tuple[str, ...]
    since: str
    rules: tuple[str, ...]
    says: str
    cured: str = ""
    where: Where = ()
    when: Clause | None = None
    until: str = ""
    sources: tuple[str, ...] = ()
    path: str = ""
    line: int = 0
    cured_release: str = ""
    """The first kernel release that may have the fix, where its number differs from that of the package."""
    other_series: tuple[tuple[str, str], ...] = ()
    """`since` and `cured` for each further series of the package that has the bug and a fix of its own."""
    trace: Where = ()
    """Tests of `function` and `module`, which one frame of the kernel's call trace must pass."""


class CausalPath(Struct, frozen=True, omit_defaults=True):
    """One way in which findings of some classes lead to findings of others.

    `shared` says what cause and effect must have in common: `same` (a node), `guest`, `storage`, a replication `job`,
    a `device` of one node, or a cited `line`. With `other`, the effect is on a node that the cause is not about, and
    `any` requires nothing. `dependency` is like `same`, unless the effect is known not to need what failed in the
    cause. With `server`, two storages of a node have the same server.
    `cause_rules` and `effect_rules` limit the two sides to rules with these id prefixes, and `except_rules` excludes
    rules on both sides. `cause_units` and `effect_units` limit findings about a service to these units.
    With `effect_error`, the effect must state an error of that kind, and the cause must not be limited to other guests.

    The effect must begin while the cause lasts or at most `within` seconds after it. With `while_it_lasts`, that delay
    applies only to a cause without a duration. The first line of the cause may be logged up to `logged_late` seconds
    late, and thus after its effects. A cause that is shorter than `lasted` has no effects. A cause that is known to
    be over has effects for only `after_recovery` more seconds.

    A `standing` cause, such as a setting, holds at all times. It counts only if the effect lists it among its own
    causes, or if both are about the same guest. A cause that `blocks_io` lasts until an end is logged, and does not
    affect guests that are known to have their disks elsewhere.

    With `undated`, the effect may be a status without a time. With `only_related`, both findings become one incident,
    but no link is claimed. With `until_reset`, the cause must have ended with a boot whose end nothing else explains.
    """

    causes: tuple[str, ...]
    effects: tuple[str, ...]
    shared: str
    because: str
    within: float = 0.0
    cause_rules: tuple[str, ...] = ("",)
    effect_rules: tuple[str, ...] = ("",)
    while_it_lasts: bool = False
    standing: bool = False
    logged_late: float = 0.0
    lasted: float = 0.0
    until_reset: bool = False
    blocks_io: bool = False
    except_rules: tuple[str, ...] = ()
    undated: bool = False
    only_related: bool = False
    after_recovery: float = 0.0
    cause_units: tuple[str, ...] = ()
    effect_units: tuple[str, ...] = ()
    effect_error: str = ""


class SecondInput(Struct, frozen=True):
    """An input with which a check compares the file of its first step. `nodes` is how many nodes must supply it."""

    kind: str
    name: str
    nodes: int = 1


class CheckConditions(Struct, frozen=True):
    """What decides whether a rule that found nothing counts as passed, as not run or as neither."""

    fallback: bool = False
    """The rule reports what no other rule explains, or reads input that few bundles have. It counts as neither."""
    evaluates: str = ""
    """The check cannot pass on a node that has a setting which this `NetworkModel` does not know."""
    needs_backup_results: bool = False
    """The check cannot pass while the result of a backup task is unknown."""
    tasks: tuple[str, ...] = ()
    """With one of these events, the bundle has tasks that the check is about, so it did run on those."""
    outputs: tuple[str, ...] = ()
    """Command output of these kinds answers the check for its node, even if that node has no log."""
    denied_by_classes: tuple[str, ...] = ()
    """A finding of one of these classes contradicts a pass."""
    denied_by_errors: tuple[str, ...] = ()
    """A finding that states one of these errors contradicts a pass. Each is an `id` or a `means` of `errors.yaml`."""
    except_errors: tuple[str, ...] = ()
    """The ids to leave out of a `means` in `denied_by_errors`."""
    second_input: SecondInput | None = None

    def is_denied_by(self, error: ErrorMeaning) -> bool:
        """Return whether a stated error contradicts a pass."""
        is_named = error.id in self.denied_by_errors or error.means in self.denied_by_errors
        return is_named and error.id not in self.except_errors


class Rule(Struct, frozen=True, omit_defaults=True):
    """One finding rule as read from its file; `find[0]` is the primary step."""

    id: str
    class_: str
    title: str
    summary: str
    criticality: Criticality
    find: tuple[RuleStep, ...]
    confidence: float | None = None
    criticality_when: tuple[ReasonedClause, ...] = ()
    confidence_when: tuple[ReasonedClause, ...] = ()
    applies: ReasonedClause | None = None
    per: str = "node"
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    storages: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()
    merge: MergeRule | None = None
    start: WindowEdge | None = None
    end: WindowEdge | None = None
    causes: str | tuple[Hypothesis, ...] = ""
    remedies: tuple[RemedyTemplate, ...] = ()
    headline: Headline = Headline()
    course: Course | None = None
    kind: FindingKind | None = None
    intermittent: Where | None = None
    reading: bool = False
    severity_reason: str = ""
    impact: GuestEffect = GuestEffect()
    breaks: tuple[str, ...] = ()
    proof: tuple[str, ...] = ()
    traits: RuleTraits = RuleTraits()
    check: str = ""
    check_conditions: CheckConditions = CheckConditions()
    component: str = ""
    why: str = ""
    why_in_cluster: str = ""
    not_to_confuse: tuple[str, ...] = ()
    references: tuple[str, ...] = ()
    always_tells: str = ""
    examples: tuple[Example, ...] = ()
    phrases: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    known_faults: tuple[KnownFault, ...] = ()
    error: ErrorSource | None = None
    path: str = ""
    line: int = 0


class BenignRule(Struct, frozen=True):
    """Declares an alarming line harmless, except where the clause `unless` holds."""

    id: str
    step: RuleStep
    text: str
    why: str
    unless: Clause | None = None
    references: tuple[str, ...] = ()
    examples: tuple[Example, ...] = ()
    path: str = ""
    line: int = 0


_NESTING = (tuple, Struct)


def all_clauses(part: object) -> tuple[Clause, ...]:
    """Return all clauses of a rule, question, benign rule or clause, including the nested ones."""
    if isinstance(part, tuple):
        return tuple(clause for each in part if isinstance(each, _NESTING) for clause in all_clauses(each))
    inner = all_clauses(astuple(part)) if isinstance(part, Struct) else ()
    return (part, *inner) if isinstance(part, Clause) else inner


def tests_of_kind(clause: Clause, kind: str) -> list[Where]:
    """Return the field tests of each alternative in a clause that asks for events of this kind."""
    match clause:
        case EventClause() if kind in clause.kinds:
            return [clause.where]
        case ThresholdClause():
            return tests_of_kind(clause.inner, kind)
        case AnyClause():
            return [where for part in clause.parts for where in tests_of_kind(part, kind)]
    return []
