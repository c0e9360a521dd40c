"""The story keeps what a reader needs beside the failure itself, and only where it applies."""

import pytest
from support.bundles.storage_logs import CFG, NFS, NODE, THIN, analyzed, polls, task

from pveforensics.case.document import make_document
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.recoveries import RecoveryKind, RecoveryStep
from pveforensics.incidents.sequence.logged_events import find_recovery_entries
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.report.story.compose import StoryReport
from pveforensics.summary.sequence.recoveries import word_recoveries
from pveforensics.timebase import SECOND, Instant

MISSING = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"
OFFLINE = polls(MISSING, 4400, 5000)


def statements(report, part):
    return [statement for statement in StoryReport(make_document(report)).story.statements if statement.part == part]


@pytest.mark.parametrize(("lines", "leads"), [((), True), (OFFLINE, False)])
def test_a_risk_has_its_steps_only_if_the_headline_is_about_it(lines, leads):
    report = analyzed(*lines, files={CFG: THIN + NFS, "alpha/zones.json": '[{"status": "error", "zone": "dmz"}]'})
    commands = [step.command.line for step in statements(report, "repair") if step.command]
    assert any("interfaces.new" in command for command in commands) == leads


@pytest.mark.parametrize(
    ("storage", "stopped_at", "count"),
    [("nas", 4700, 1), ("thin", 4700, 0), ("nas", 4300, 0)],
    ids=["on that storage", "on another storage", "stopped before"],
)
def test_a_guest_that_ran_on_a_failed_storage_may_have_been_out_before_its_stop(storage, stopped_at, count):
    files = {CFG: THIN + NFS, f"{NODE}/qemu-server/100.conf": f"onboot: 1\nscsi0: {storage}:vm-100-disk-0,size=8G\n"}
    *attempt, (second, result) = task(4750, "qmstart", 100)
    failed = (*attempt, (second, result.replace(" OK", f" {MISSING}")))
    tasks = (*task(100, "qmstart", 100), *task(stopped_at, "qmstop", 100), *failed, *task(5100, "qmstart", 100))
    report = analyzed(*OFFLINE, *tasks, files=files)
    assert sum(row.observed == "on_storage_before" for row in report.impact) == count
    assert sum("VM 100" in effect.text for effect in statements(report, "impact")) == count


def storage_return(node, second):
    at = Instant(second * SECOND)
    outage = Disruption(Resource(ResourceKind.STORAGE, "nas", node), Aspect.STORAGE, 0, 0, at)
    return RecoveryStep(RecoveryKind.SERVER, "nas", at, (), outage)


@pytest.mark.parametrize(
    ("second_return", "named"),
    [(("beta", 200), [["alpha"], ["beta"]]), (("beta", 110), [[]]), (("alpha", 200), [[], []])],
)
def test_the_return_of_a_storage_names_its_node_only_if_another_had_its_own(second_return, named):
    returns = [storage_return("alpha", 100), storage_return(*second_return)]
    texts = [word_recoveries(entry.source.returns, returns) for entry in find_recovery_entries(returns)]
    assert [[node for node in ("alpha", "beta") if node in text] for text in texts] == named
