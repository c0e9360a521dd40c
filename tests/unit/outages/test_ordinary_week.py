"""A week of 100 guests with office hours, bursts and idle time, in which people do chores. It has no outage."""

import random

import pytest
from support import variations
from support.bundles.busy_guests import BUSY, SILENT, BusyNode, Load

DAY = 24 * 60
GUESTS = [f"{'vm' if vmid % 2 else 'ct'}:{vmid}" for vmid in range(100, 200)]
CHORES_A_DAY = 40
COMPUTING = Load(netin=100, netout=20, diskwrite=300, cpu=0.9)


def office(rng):
    arrival, lunch, departure = rng.uniform(300, 420), rng.uniform(570, 630), rng.uniform(840, 960)
    return [arrival <= minute < departure and not lunch <= minute < lunch + 45 for minute in range(DAY + 1)]


def bursts(rng):
    minutes = []
    while len(minutes) <= DAY:
        minutes += [True] * rng.randint(1, 12) + [False] * rng.randint(1, 40)
    return minutes


def idle(rng):
    return [rng.random() < 0.02 for _ in range(DAY + 1)]


def steady(_rng):
    return [True] * (DAY + 1)


def course_of(rng, pattern):
    quiet = COMPUTING if rng.random() < 0.1 else SILENT._replace(diskwrite=rng.choice((0, 300)), cpu=0.01)
    loads = [BUSY._replace(netout=rng.uniform(2e4, 5e4)) if is_used else quiet for is_used in pattern(rng)]
    return lambda minute: loads[max(int(minute), 0)]


def do_chore(rng, node, guest):
    """Add one to three edits some minutes apart, of which all can concern the network, and sometimes a rough ending."""
    minute = rng.uniform(300, 960)
    for _ in range(rng.randint(1, 3)):
        if guest.startswith("ct"):
            node.edit(minute, guest, rng.choice(("config", "config", "firewall/rules")))
        else:
            node.update(minute, guest, f"-net0 virtio,bridge=vmbr0,rate={rng.randint(100, 900)}")
        minute += rng.uniform(0.5, 20)
    if guest.startswith("vm") and rng.random() < 0.3:
        node.task(minute, guest, "qmreset")


def false_alarms(folder, day):
    rng = random.Random(day)
    node = BusyNode(DAY, step_s=None)
    for guest in GUESTS:
        node.guest(guest, course_of(rng, rng.choice((office, office, bursts, idle, steady))))
    for guest in rng.choices(GUESTS, k=CHORES_A_DAY):
        do_chore(rng, node, guest)
    history = node.analyze(folder).history
    assert sum(bool(action.guest) for action in history.actions) > CHORES_A_DAY
    return [state for state in history.intervals if state.state in ("silenced", "stalled", "reconnected")]


@pytest.mark.parametrize("day", variations.seeds(7))
def test_an_ordinary_day_has_no_false_alarm(tmp_path, day):
    assert false_alarms(tmp_path, day) == []
