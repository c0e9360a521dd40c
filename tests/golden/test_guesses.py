"""A guess stays in the story only if three recorded outages exercise it. `make statements` prints the full counts."""

import pytest
from support.checks.statement_kinds import FEWEST_OUTAGES, guess_kinds, outage_of, statements_of
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import add_stories

EXERCISED_BY = {
    "hint": ("cable-pulled", "clock-lost-in-power-cut", "corosync-key-replaced"),
    "shared_power": ("power-cut-one-node-returns", "rack-loses-power", "two-peers-lose-power"),
    "shared_server": ("nas-dies", "nas-dies-and-start-fails", "nas-frozen-wrong-node-rebooted"),
}

_OF_ITS_RULE = "It is what a rule says about its own message."
_SHARED_CAUSE = "Nodes that fail together point to what they share, as with `shared_power`."
_ONLY_HEDGE = "The headline names a hook script as the requester, and only this sentence marks that as a guess."
KEPT_ALTHOUGH_RARE = {
    "guess.all-nodes-lose-contact": _SHARED_CAUSE,
    "guess.guest-started-again": _ONLY_HEDGE,
    "guess.guest-was-paused": _OF_ITS_RULE,
    "guess.sdn-service-failed": _OF_ITS_RULE,
    "guess.shutdown-after-power-failure": _OF_ITS_RULE,
    "guess.user-stopped-guest": _ONLY_HEDGE,
    "shared_switch": _SHARED_CAUSE,
}
"""A new guess belongs here only if it protects data, or is about the message of its own rule."""


def test_each_guess_has_three_outages_or_a_reason():
    exercised = {kind for kind, names in EXERCISED_BY.items() if len(set(map(outage_of, names))) >= FEWEST_OUTAGES}
    assert guess_kinds() == exercised | set(KEPT_ALTHOUGH_RARE)


@pytest.mark.parametrize(("kind", "name"), [(kind, name) for kind, names in EXERCISED_BY.items() for name in names])
def test_the_outage_exercises_the_guess(kind, name):
    document = add_stories(make_document(recording_case(name)))
    assert kind in {statement.kind for statement in statements_of(document)}


def test_the_recordings_of_one_outage_count_once():
    twins = ("iso-deleted", "iso-deleted-collected", "iso-deleted-during", "iso-deleted-after")
    assert set(map(outage_of, twins)) == {"iso-deleted"}
    assert outage_of("pool-missing-after-reboot") == "pool-missing-after-reboot"
