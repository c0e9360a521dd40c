"""In a generated month, every exact figure of the totals equals the truth, and every range contains it."""

import random

import pytest
from support.bundles.pve import pack
from support.simulations.cluster_month import random_month, stamp
from support.simulations.cluster_simulation import write_tree
from support.variations import seeds

from pveforensics.model import Options
from pveforensics.pipeline import analyze

_ROUNDING = 1e-8


def totals_of(month, folder, **options):
    write_tree({path: text.encode() for path, text in month.files().items()}, folder)
    return {total.guest: total for total in analyze([str(folder)], pack(), Options(logs=False, **options)).availability}


def down_s(month, guest, period, *kinds):
    """Return the true downtime of these kinds, as far as the logs cover it."""
    downtimes = (down for down in month.list_downtimes(guest) if down.is_requested in kinds)
    return sum(month.covered_s(guest, max(down.start, period[0]), min(down.end, period[1])) for down in downtimes)


def check_exact_figures(month, totals, period):
    existing = [guest for guest in month.guests.values() if month.covered_s(guest, *period)]
    assert sorted(totals) == sorted(f"vm:{guest.vmid}" for guest in existing)
    for guest in existing:
        total, covered_s = totals[f"vm:{guest.vmid}"], month.covered_s(guest, *period)
        assert total.covered_s == covered_s, total
        for summed, is_requested in ((total.unplanned, False), (total.requested, True)):
            own = (down for down in month.list_downtimes(guest) if down.is_requested == is_requested)
            count = sum(down.start < period[1] and period[0] < down.end for down in own)
            truth = count, down_s(month, guest, period, is_requested), "exact"
            assert (summed.count, summed.duration_s, summed.bound) == truth, total
        for (lowest, highest), kinds in limits_by_kinds(total):
            assert lowest == highest, total
            assert highest == pytest.approx(1 - down_s(month, guest, period, *kinds) / covered_s, abs=_ROUNDING), total


def limits_by_kinds(total):
    yield (total.availability_min, total.availability), (False, True)
    yield (total.availability_without_requested_min, total.availability_without_requested), (False,)


@pytest.mark.parametrize("seed", seeds(8))
def test_without_gaps_steps_or_crashes_every_figure_is_exact(seed, tmp_path):
    month = random_month(seed)
    check_exact_figures(month, totals_of(month, tmp_path), (0, month.end))


@pytest.mark.parametrize("seed", seeds(8))
def test_a_time_range_cuts_the_downtimes_at_both_ends(seed, tmp_path):
    month = random_month(f"range {seed}")
    draw = random.Random(seed)
    downtimes = [down for guest in month.guests.values() for down in guest.downtimes]
    since, until = sorted((down.start + down.end) // 2 for down in draw.sample(downtimes, 2))
    totals = totals_of(month, tmp_path, since=stamp(since), until=stamp(until))
    # The simulation knows only the last guest with each ID.
    reused = [vmid for vmid, guest in month.guests.items() if guest.stays[0][0] > until]
    for vmid in reused:
        totals.pop(f"vm:{vmid}", None)
    check_exact_figures(month, totals, (since, until))


@pytest.mark.parametrize("seed", seeds(8))
@pytest.mark.parametrize("doubts", ["crashes", "gaps", "steps", "crashes gaps steps"])
def test_every_range_contains_the_truth(doubts, seed, tmp_path):
    month = random_month(f"{doubts} {seed}", **{f"has_{doubt}": True for doubt in doubts.split()})
    totals, period = totals_of(month, tmp_path), (0, month.end)
    assert sorted(totals) == sorted(f"vm:{vmid}" for vmid in month.guests)
    for guest in month.guests.values():
        total = totals[f"vm:{guest.vmid}"]
        for summed, is_requested in ((total.unplanned, False), (total.requested, True)):
            if summed.count and summed.duration_s is not None:
                true_s = down_s(month, guest, period, is_requested)
                assert summed.bound == "at_most" or summed.duration_s <= true_s, total
                assert summed.bound == "at_least" or summed.duration_s >= true_s, total
        for (lowest, highest), kinds in limits_by_kinds(total):
            truth = 1 - down_s(month, guest, period, *kinds) / month.covered_s(guest, *period)
            assert highest is None or lowest - _ROUNDING <= truth <= highest + _ROUNDING, total
    assert sum(total.availability is not None for total in totals.values()) > len(totals) / 2
