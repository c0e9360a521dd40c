"""Every report agrees with itself: for each scenario, and for random cuts of the scenarios."""

import random

import pytest
from support.checks.invariants import find_contradictions
from support.simulations import compose
from support.variations import sample, seeds

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack()


@pytest.mark.parametrize("name", compose.SCENARIOS)
def test_the_report_of_a_scenario_agrees_with_itself(name, scenario_case):
    assert find_contradictions(scenario_case(name)) == []


FAILED_TASK_LOGS = {
    "migration": (
        "2026-03-14 02:13:07 starting migration of VM 310 to node 'beta' (192.0.2.2)\n"
        "2026-03-14 02:13:49 ERROR: migration aborted (duration 00:00:42): odd\nTASK ERROR: migration aborted\n"
    ),
    "backup": (
        "INFO: Starting Backup of VM 310 (qemu)\nINFO: Backup started at 2026-03-14 02:13:07\n"
        "ERROR: Backup of VM 310 failed - odd\nINFO: Failed at 2026-03-14 02:13:49\n"
    ),
}


@pytest.mark.parametrize("ending", ["", "TASK ERROR: job errors\n"])
@pytest.mark.parametrize("name", FAILED_TASK_LOGS)
def test_a_task_that_fails_long_after_its_start_is_dated_by_a_line_that_it_cites(name, ending, tmp_path):
    (tmp_path / "task.log").write_text(FAILED_TASK_LOGS[name] + ending)
    case = analyze([str(tmp_path)], PACK)
    assert [(row.basis, row.at.us // 1_000_000 % 60) for row in case.story if row.finding] == [("logged", 49)]
    assert find_contradictions(case) == []


def cut_at_random(files, chance):
    """Return the files as an admin might send them: one node may be missing, and logs start late or end early."""
    nodes = sorted({path.split("/")[0] for path in files})
    missing = chance.choice([*nodes, None]) if len(nodes) > 1 else None
    remaining = {}
    for path, data in files.items():
        if path.split("/")[0] == missing:
            continue
        lines = data.splitlines(keepends=True)
        if "/log/" in path and not path.endswith(".gz"):
            first = chance.choice((0, chance.randint(0, len(lines) // 2)))
            last = chance.choice((len(lines), chance.randint(len(lines) // 2, len(lines))))
            lines = lines[first:last]
        remaining[path] = b"".join(lines)
    return remaining


@pytest.mark.parametrize("seed", seeds(1))
@pytest.mark.parametrize("name", sample(compose.SCENARIOS))
def test_the_report_of_a_random_cut_agrees_with_itself(name, seed, tmp_path):
    for path, data in cut_at_random(compose.SCENARIOS[name]().files, random.Random(f"{name} {seed}")).items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_bytes(data)
    assert find_contradictions(analyze([str(tmp_path)], PACK)) == []


def test_the_timeline_names_only_the_lost_node_and_not_the_peers_that_reported_it():
    rule = next(each for each in PACK.rules if each.id == "ring-missed-dead-node")
    case = case_of_example(next(each for each in rule.examples if each.nodes == ("alpha", "beta")), PACK)
    losses = {finding.id for finding in case.findings if finding.rule == rule.id}
    assert [("alpha" in row.text, "beta" in row.text) for row in case.story if row.finding in losses] == [(True, False)]


def test_the_loss_of_a_node_is_not_given_as_the_reason_for_its_fence(scenario_case):
    case = scenario_case("armed-by-a-peers-copy")
    root = next(each for each in case.findings if each.id == case.summary.root_cause)
    assert root.class_ == "fencing"


def test_the_fence_state_alone_does_not_show_that_a_guest_is_down():
    rule = next(each for each in PACK.rules if each.id == "stuck-in-fence")
    case = case_of_example(rule.examples[0], PACK)
    assert [each.impact.effect for each in case.findings if each.rule == rule.id] == ["unknown"]


@pytest.mark.parametrize("is_return_logged", [True, False])
def test_a_node_proves_its_own_return_if_the_log_of_its_peer_ends_before_it(is_return_logged, tmp_path):
    files = compose.SCENARIOS["corosync-crash-restarted"]().files
    for node in ("beta", "gamma"):
        lines = files[f"{node}/var/log/syslog"].splitlines(keepends=True)
        if node == "beta" or not is_return_logged:
            lines = [line for line in lines if line < b"2026-03-14T02:15:24"]
        (tmp_path / node / "var/log").mkdir(parents=True)
        (tmp_path / node / "var/log/syslog").write_bytes(b"".join(lines))
    case = analyze([str(tmp_path)], PACK)
    assert (case.summary.status == "recovered") == is_return_logged
