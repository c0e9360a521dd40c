"""The import contract `writers` keeps the history out of `summary`. This closes the ways that need no import."""

import ast
import re

import pytest
from support.package_sources import syntax_trees

# `scope` and `logged_guests` are finished records of what was checked, so writers may word them.
INVESTIGATION = re.compile(
    r"\.(?:events|history(?!\.(?:scope|logged_guests)\b)|metric_store)\b"
    r"|index\.(?:actions|changes|guests|intervals|outages|working|events_cited_by|\w*series"
    r"|cited_lines_at|join_lines_at|joins_of|returns_of)\b"
    r"|context\.(?:cited_events|configuration|setup|view)\b"
)

NO_WRITERS = (
    # These select the series of metrics to draw, and the boots, backups and actions to mark on them.
    "summary/lead_up/assemble.py",
    "summary/lead_up/guest_graphs.py",
    # It hands the history to `advice`, which orders the steps.
    "summary/assemble.py:arrange_steps",
)


def find_investigations():
    """Yield each forbidden read in `summary`, with the module and the function or class that has it."""
    for path, tree in syntax_trees().items():
        if path.parts[0] != "summary":
            continue
        for definition in tree.body:
            if isinstance(definition, ast.FunctionDef | ast.ClassDef):
                for read in INVESTIGATION.findall(ast.unparse(definition)):
                    yield f"{path.as_posix()}:{definition.name}", read


@pytest.mark.parametrize(
    "code", ["case.events", "index.case.history.intervals", "self._index.event_series(node, kind)", "context.view"]
)
def test_an_investigation_is_recognized(code):
    assert INVESTIGATION.search(code)


@pytest.mark.parametrize("code", ["incident.view.head", "incident.changes", "index.outages_of(guest)"])
def test_a_record_may_be_read(code):
    assert not INVESTIGATION.search(code)


def test_no_writer_investigates():
    assert [(owner, read) for owner, read in find_investigations() if not owner.startswith(NO_WRITERS)] == []


def test_each_exception_is_still_needed():
    owners = [owner for owner, _ in find_investigations()]
    assert [name for name in NO_WRITERS if not any(owner.startswith(name) for owner in owners)] == []
