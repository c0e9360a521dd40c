"""The state that all rules share in one run: the indexed facts and the cached answers to questions."""

from collections.abc import Hashable, Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.causes import QuestionAnswer, weigh_hypotheses
from pveforensics.findings.context import Holds, Result, RuleContext
from pveforensics.findings.evaluate import evaluate
from pveforensics.findings.index import CannotTell, FactIndex, FactMatch
from pveforensics.model import Check
from pveforensics.rulepack import clauses
from pveforensics.rulepack.clauses import Clause, Question

PRIMARIES = 20_000  # A rule is tried on at most this many matches of its first step on one node.


class FirstMatches(Struct):
    """The result of a rule's first step on all nodes.

    `doubts` has the nodes that could not be checked, and `cut` has those with more matches than are tried. `clear` is
    True if at least one log would have shown a match and does not.
    """

    matches: list[tuple[FactMatch, ...]] = []
    doubts: list[CannotTell] = []
    clear: bool = False
    cut: list[str] = []


class RuleRun:
    """The indexed facts, the questions by id, and the answers that have been computed so far."""

    def __init__(self, index: FactIndex, questions: tuple[Question, ...]) -> None:
        self.index = index
        self.questions = {question.id: question for question in questions}
        self._answers: dict[tuple[object, ...], QuestionAnswer] = {}
        self._subjects: dict[str, FirstMatches] = {}
        self._without_facts: dict[Hashable, FirstMatches] = {}
        self.checks_without_facts: dict[Hashable, tuple[Check, ...]] = {}
        """The rows of the rules whose first step has no facts, by everything that decides them."""

    def context(
        self, node: str, bound: Mapping[str, FactMatch], missing: Mapping[str, Result] | None = None
    ) -> RuleContext:
        """Return the context in which a clause is evaluated. The caller may add to `bound` and `missing` later."""
        return RuleContext(self.index, bound, node, {} if missing is None else missing, self._verdicts)

    def first_matches(self, clause: Clause) -> FirstMatches:
        """Return the matches of a rule's first step, each on its own. A comparison of nodes gives one joint entry."""
        if isinstance(clause, clauses.VerdictClause):
            return replace(self._of_question(clause.question), matches=[(match,) for match in self._verdicts(clause)])
        if isinstance(clause, clauses.SettingClause) and clause.differs:
            return self._matches_across_nodes(clause)
        absence = self.kind_of_absence(clause)
        if absence is None:
            return self._matches_by_node(clause)
        if absence not in self._without_facts:
            self._without_facts[absence] = self._matches_by_node(clause)
        return self._without_facts[absence]

    def kind_of_absence(self, clause: Clause) -> Hashable | None:
        """Return a key if the bundle has no fact of the kinds that a first step looks for, which is the usual case.

        The result then depends only on which logs and files would have shown one, so steps with equal keys share it.
        """
        match clause:
            case clauses.EventClause(between=None) if self.index.events.keys.isdisjoint(clause.kinds):
                return "event", clause.count
            case clauses.StateClause(between=None) if self.index.states.keys.isdisjoint(clause.states):
                return "state", clause.count, clause.seen_by_peers, *clause.shown_by.items()
            case clauses.AnyClause():
                of_parts = tuple(map(self.kind_of_absence, clause.parts))
                return None if None in of_parts else of_parts
            case _:
                return None

    def _matches_across_nodes(self, clause: clauses.SettingClause) -> FirstMatches:
        """Evaluate a first step that asks whether a setting differs between the nodes.

        If it does, the values of all nodes form a single entry, so that the rule gives one finding and not one per
        node. If the comparison cannot be made, the result has only that doubt. Otherwise, `clear` is set whatever the
        outcome, provided that the bundle has a node, to record that the comparison was made.
        """
        result = evaluate(clause, self.context("", {}))
        if isinstance(result, CannotTell):
            return FirstMatches(doubts=[result])
        return FirstMatches([result.matches] if isinstance(result, Holds) else [], clear=bool(self.index.nodes))

    def _matches_by_node(self, clause: Clause) -> FirstMatches:
        """Evaluate a first step on each node. The empty name collects the facts that belong to no node."""
        found = FirstMatches()
        of_one_node = on_one_node(clause)
        for node in self.index.subjects:
            result = self._newest_matches(of_one_node if node else clause, node)
            if isinstance(result, Holds):
                # The empty name selects all nodes, so the matches that have a node are dropped there as duplicates.
                found.matches += [(match,) for match in result.matches if node or not match.node]
                if len(result.matches) >= PRIMARIES:
                    found.cut.append(node)
            elif node not in self.index.node_set:
                # The facts merely mention this name. It is not a known node, so it gets no outcome in the checks.
                continue
            elif isinstance(result, CannotTell):
                found.doubts.append(replace(result, node=node))
            else:
                found.clear = True
        return found

    def _newest_matches(self, clause: Clause, node: str) -> Result:
        """Evaluate a primary step. If it has more matches than are tried, the newest ones count."""
        context = RuleContext(self.index, {}, node, {}, self._verdicts, limit=PRIMARIES)
        result = evaluate(clause, context)
        if isinstance(result, Holds) and len(result.matches) >= PRIMARIES:
            return evaluate(_picking_last(clause), context)
        return result

    def answer_question(self, question_id: str, match: FactMatch) -> QuestionAnswer:
        """Return the cached answer to a question about one match. Raises KeyError for an unknown question."""
        key = (question_id, match.node, match.what, match.subject, match.start, match.end)
        if key not in self._answers:
            question = self.questions[question_id]
            context = self.context(match.node, {question.about.name: match})
            self._answers[key] = weigh_hypotheses(question.hypotheses, context)
        return self._answers[key]

    def _of_question(self, question_id: str) -> FirstMatches:
        """Return the cached matches that a question is about."""
        if question_id not in self._subjects:
            self._subjects[question_id] = self.first_matches(self.questions[question_id].about.clause)
        return self._subjects[question_id]

    def answers(self, question_id: str) -> Iterator[tuple[FactMatch, QuestionAnswer]]:
        """Yield every match that a question applies to, with its answer."""
        for match, *_ in self._of_question(question_id).matches:
            yield match, self.answer_question(question_id, match)

    def _verdicts(self, clause: clauses.VerdictClause) -> Iterator[FactMatch]:
        """Yield the matches for which one of the clause's hypotheses wins with enough confidence."""
        for match, answer in self.answers(clause.question):
            winner = answer[0]
            if not winner.excluded and winner.hypothesis.name in clause.names and winner.confidence >= clause.at_least:
                yield match


def _picking_last(clause: Clause) -> Clause:
    """Return the clause changed to prefer its newest matches. A clause that has no such choice is unchanged."""
    match clause:
        case clauses.EventClause() | clauses.StateClause() | clauses.SnapshotClause():
            return replace(clause, pick="last")
        case clauses.AnyClause():
            return replace(clause, parts=tuple(map(_picking_last, clause.parts)))
        case _:
            return clause


def on_one_node(clause: Clause) -> Clause:
    """Return the clause limited to one node, because a first step is evaluated node by node whatever its `on` says."""
    match clause:
        case clauses.EventClause() | clauses.StateClause() | clauses.SnapshotClause() | clauses.SettingClause():
            return replace(clause, on="same")
        case clauses.ThresholdClause():
            return replace(clause, inner=replace(clause.inner, on="same"))
        case clauses.AnyClause() | clauses.AllClause():
            return replace(clause, parts=tuple(map(on_one_node, clause.parts)))
        case _:
            return clause
