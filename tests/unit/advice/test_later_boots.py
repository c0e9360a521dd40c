"""An undated fault precedes a reboot only if its own file continues to the end of that boot."""

from types import SimpleNamespace

import pytest

from pveforensics.advice.adapt import has_booted_since
from pveforensics.model import Boot, Evidence
from pveforensics.timebase import SECOND, Instant


@pytest.mark.parametrize(
    ("path", "line", "next_start", "expected"),
    [
        ("oak/console.log", 3, Instant(90 * SECOND), True),
        ("oak/console.log", 3, None, False),
        ("oak/console.log", 40, Instant(90 * SECOND), False),
        ("oak/dmesg.txt", 3, Instant(90 * SECOND), False),
    ],
)
def test_an_undated_fault_is_placed_by_the_panic_that_follows_it(path, line, next_start, expected):
    panic = Evidence("oak/console.log", 20, "oak", "Kernel panic")
    boot = Boot("oak", None, Instant(SECOND), "unclean", next_start=next_start, evidence=(panic,))
    oops = SimpleNamespace(nodes=("oak",), start=None, end=None, evidence=(Evidence(path, line, "oak", "BUG"),))
    assert has_booted_since(oops, [boot]) == expected
