"""No view of a random incident leads to a false claim."""

import pytest
from msgspec.structs import replace
from support.simulations.cluster_simulation import Simulation, write_tree
from support.simulations.random_incidents import false_claims, random_incident, random_views
from support.variations import seeds

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
SEEDS = seeds(12)


def case_of(files, folder):
    write_tree(files, folder)
    return analyze([str(folder)], PACK)


@pytest.mark.parametrize("seed", SEEDS)
def test_no_view_has_a_false_claim(seed, tmp_path):
    incident = random_incident(seed)
    views = random_views(incident, seed)
    claims = {name: false_claims(incident, case_of(files, tmp_path / name)) for name, files in views}
    assert {name: found for name, found in claims.items() if found} == {}, (incident.fault, incident.victim)


def test_the_judge_rejects_the_report_of_another_incident(tmp_path):
    fence, isolation = random_incident(0), random_incident(1)
    case = case_of(fence.simulation.tree(), tmp_path)
    assert any(claim.endswith("the fault was: isolation") for claim in false_claims(isolation, case))
    shortened = replace(case, impact=tuple(replace(row, total=row.total._replace(seconds=5)) for row in case.impact))
    assert any("instead of" in claim for claim in false_claims(fence, shortened))


def test_a_planned_reboot_is_not_the_cause_of_a_fence_in_the_next_boot(tmp_path):
    simulation = Simulation("oak", "elm", "fir")
    simulation.quiet(simulation.start_all(master="fir"), 1500, nodes=("elm", "fir"), every=60)
    simulation.shut_down("oak", 500)
    simulation.rejoin("oak", 600, ha=False)
    simulation.arm("oak", 630)
    simulation.expire("oak", 640, 630)
    simulation.lose((("elm", "fir"),), 700, quorate=("elm", "fir"))
    simulation.rejoin("oak", 900, dirty=True)
    (fence,) = (finding for finding in case_of(simulation.tree(), tmp_path).findings if finding.class_ == "fencing")
    assert fence.causes[0].cause != "operator"
