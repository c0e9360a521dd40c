"""The course of a finding: how it ended, and what a merged finding takes from its members."""

from pveforensics.findings.course import ending_of_state
from pveforensics.model import Ending


def test_a_restart_of_the_observer_is_not_a_recovery():
    assert ending_of_state("restarted", has_length=True) is Ending.INTERRUPTED
