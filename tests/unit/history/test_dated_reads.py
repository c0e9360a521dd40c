"""The import contract keeps the collected configuration out of `history`. This closes the ways that need no import."""

import re
from pathlib import Path

import pytest

from pveforensics import history

UNDATED_READ = re.compile(
    r"view\.(?:cluster\b|setting\()"
    r'|(?:dumps|snapshots_of)\([^)]*"(?:guest_config|interfaces|ha_(?:resources|groups|rules)|\w+_cfg)"'
    r"|setup(?:_of\([\w.]+\))?\.\w+\([^()]*\bNone\)"
)


@pytest.mark.parametrize("code", ["view.cluster.quorum", 'view.dumps("storage_cfg")', "setup_of(view).votes(None)"])
def test_an_undated_read_is_recognized(code):
    assert UNDATED_READ.search(code)


def test_history_has_no_undated_read():
    modules = Path(history.__file__).parent.rglob("*.py")
    assert [(path.name, read) for path in modules for read in UNDATED_READ.findall(path.read_text())] == []
