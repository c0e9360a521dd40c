"""`decide_outcome` alone picks a status. Other code may compare one, pass it on and look up its name."""

import ast

import pytest
from support.package_sources import syntax_trees

from pveforensics.model import Status
from pveforensics.model.outcomes import OutcomeStatus

DECIDER = "incidents/endings/outcome.py"
PACKAGES = ("incidents", "advice", "summary", "stages", "report")
ENUMS = (Status.__name__, OutcomeStatus.__name__)
KEYS = ("status", "news_status", "outcome")

ASSUMPTIONS = (
    # These ask what would hold after a recovery, and store no status.
    "incidents/assess.py:assess_incident",
    "incidents/impact/impact_level.py:_can_stop_guests_unseen",
    # This names the choice with which the editor's dialog opens.
    "report/editable.py:status_attributes",
)


def is_member(node):
    return isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id in ENUMS


def is_spelled_out(node):
    is_key = isinstance(node, ast.keyword) and node.arg in KEYS
    return is_key and isinstance(node.value, ast.Constant) and node.value.value in (*Status, *OutcomeStatus)


def find_picks(node):
    """Yield each status that some code uses as a value, and not in a comparison, as a key or as a default."""
    if is_member(node) or is_spelled_out(node):
        yield ast.unparse(node)
    elif isinstance(node, ast.Dict):
        yield from (pick for value in node.values for pick in find_picks(value))
    elif isinstance(node, ast.Subscript):
        yield from find_picks(node.value)
    elif not isinstance(node, ast.Compare | ast.arguments):
        yield from (pick for child in ast.iter_child_nodes(node) for pick in find_picks(child))


def find_pickers():
    """Yield the functions and classes that pick a status, each with its module."""
    for path, tree in syntax_trees().items():
        definitions = (each for each in tree.body if isinstance(each, ast.FunctionDef | ast.ClassDef))
        if path.parts[0] in PACKAGES and path.as_posix() != DECIDER:
            yield from (f"{path.as_posix()}:{each.name}" for each in definitions if any(find_picks(each)))


@pytest.mark.parametrize(
    ("code", "picks"),
    [
        ("status = Status.RECOVERED if row.end else Status.UNKNOWN", 2),
        ("replace(outcome, status=Status.UNKNOWN.value)", 1),
        ("replace(summary, news_status='no_failure')", 1),
        ("IncidentOutcome(OutcomeStatus.FAILED_REQUEST)", 1),
        ("status = {True: Status.ONGOING}[is_down]", 1),
        ("is_open = status in (Status.ONGOING, Status.UNKNOWN)", 0),
        ("name = NAMES[OutcomeStatus.UNCONFIRMED]", 0),
        ("replace(summary, status=decide_outcome(evidence).status)", 0),
    ],
)
def test_a_pick_is_recognized(code, picks):
    assert len(list(find_picks(ast.parse(code)))) == picks


def test_only_the_decider_picks_a_status():
    assert sorted(find_pickers()) == sorted(ASSUMPTIONS)
