"""`rules test --why headline` shows which finding leads and why, and where each part of the headline comes from."""

import pytest
from support.command_line import run

from pveforensics.authoring.headline_trace import trace_headline
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack(examples=False)
OOM_KILL = (
    "2026-03-14T02:13:14+00:00 alpha kernel: Out of memory: Killed process 4242 (kvm) total-vm:9000000kB, "
    "anon-rss:8000000kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0\n"
)
ROUTINE = "2026-03-14T02:17:01+00:00 alpha CRON[2201]: (root) CMD (true)\n"


def test_the_trace_names_the_leading_finding_and_the_text_of_its_rule(tmp_path):
    (tmp_path / "syslog").write_text(OOM_KILL + ROUTINE)
    case = analyze([str(tmp_path)], PACK)
    (finding,) = case.findings
    lines = [line.strip() for line in trace_headline(case)]
    assert f"The finding of {finding.rule} is the main failure of the incident that leads." in lines
    assert any(line.startswith("Leading incident") and "tier recent_failure, stopped nothing" in line for line in lines)
    first_part = lines.index("Parts") + 1
    assert lines[first_part + 1] == f"contains headline.says of the rule {finding.rule}"


def test_a_headline_without_a_failure_says_that_no_incident_leads(tmp_path):
    (tmp_path / "syslog").write_text(ROUTINE)
    printed = run("rules", "test", "--why", "headline", "--bundle", "syslog", cwd=tmp_path).stdout
    assert "\n  No incident leads, because none is a recent failure.\n" in printed


def test_an_example_of_a_rule_can_be_traced(tmp_path):
    name = next(rule for rule in load_pack().rules if rule.id == "lost-quorum").examples[0].name
    done = run("rules", "test", "lost-quorum", "--why", "headline", "--example", name, cwd=tmp_path)
    assert done.stdout.startswith(f"headline: example '{name}' of lost-quorum\n")
    assert done.stdout.count("  Parts\n") == 1


@pytest.mark.parametrize(
    ("arguments", "message"),
    [([], "requires the ID of a rule, or --bundle"), (["lost-quorum", "--example", "x"], "Available examples: ")],
)
def test_a_call_that_selects_nothing_is_refused(tmp_path, arguments, message):
    done = run("rules", "test", "--why", "headline", *arguments, cwd=tmp_path)
    assert done.returncode == 2
    assert message in done.stderr


@pytest.mark.parametrize("name", ["isolated-node-fenced", "planned-reboot", "power-loss"])
def test_each_part_is_in_the_headline_of_the_report(name, scenario_case):
    case = scenario_case(name)
    lines = trace_headline(case)
    parts = [line.partition(" '")[2][:-1] for line in lines if line.startswith(("    clause", "    time", "    cause"))]
    assert lines[0].strip() == case.summary.headline
    assert len(parts) > 1
    assert [part for part in parts if part[1:] not in case.summary.headline] == []
