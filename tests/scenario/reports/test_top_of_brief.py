"""The top of a brief has the change that caused the outage, and its fix or else the next step."""

import pytest
from support.bundles.repair_logs import TOO_MANY_CORES, RepairLog, failed_start
from support.checks.brief_text import brief_text
from support.shared_cases import recording_case

from pveforensics.case.document import add_annotations, make_document
from pveforensics.model.case import CAUSE, FIX, Annotation
from pveforensics.report.brief.content import Brief
from pveforensics.report.brief.html import brief_html
from pveforensics.report.story.compose import tell_report

SNIPPET = "/var/lib/vz/snippets/user.yaml"


def brief_of(document):
    report = tell_report(document)
    return Brief(report)


def on_top(brief, *kinds):
    return [statement for statement in brief.lead if statement.kind in kinds]


def protects_data(brief, step):
    return [repair.stage for repair in brief.report.doc.repairs if repair.id == step.repair] == ["data"]


def split_page(document):
    top, _, rest = brief_text(brief_html(document)).partition("\n## ")
    return top, rest


def missing_snippet():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.sudo(150, f"rm {SNIPPET}", "dana")
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status="volume 'local:snippets/user.yaml' does not exist")
    log.update(900, 100, "-delete cicustom")
    log.task(960, "qmstart", 100)
    return make_document(log.analyze())


def test_the_cause_moves_up_and_the_fix_follows_it_without_their_accounts():
    document = missing_snippet()
    top, rest = split_page(document)
    assert 0 < top.index(SNIPPET) < top.index("cicustom")
    assert [line[:10] for line in rest.partition("## Evidence")[0].splitlines() if SNIPPET in line] == ["- 02:02:30"]
    assert [account for account in ("dana", "ada") if account in top] == []
    assert not on_top(brief_of(document), "next_step")


def test_a_lasting_outage_has_its_next_step_instead_of_a_fix():
    document = make_document(recording_case("iso-deleted"))
    brief = brief_of(document)
    (step,) = on_top(brief, "fix", "next_step")
    assert step.kind == "next_step"
    assert "Next step" in split_page(document)[0]
    assert not any(goal.text in step.text for goal in brief.follow_ups)


def test_a_further_repair_waits_for_the_next_step_without_repeating_it():
    brief = brief_of(make_document(recording_case("collected-before-fence")))
    (step,) = on_top(brief, "next_step")
    assert protects_data(brief, step)
    assert not any(goal.text in step.text for goal in brief.follow_ups)
    assert brief.follow_ups[0].text.startswith("After the next step")


def test_a_mere_start_is_no_fix():
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.restart(900, "pvedaemon")
    log.task(960, "qmstart", 100)
    brief = brief_of(make_document(log.analyze()))
    assert not on_top(brief, "trigger", "cause", "fix", "next_step")


def test_an_edit_after_a_crash_only_brought_its_guest_back():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(300, "watchdog-mux[500]: client watchdog expired - disable watchdog updates")
    log.say(400, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    log.task(430, "qmstart", 100, "root@pam", TOO_MANY_CORES, "pve-guests")
    log.update(900, 100, "-cores 2")
    log.task(960, "qmstart", 100)
    (fix,) = on_top(brief_of(make_document(log.analyze())), "fix")
    assert fix.text.startswith("VM 100 ")


@pytest.mark.parametrize(("kind", "counts"), [(CAUSE, (0, 1)), (FIX, (1, 0))])
def test_a_statement_replaces_what_the_analysis_concluded(kind, counts):
    log = failed_start()
    log.lines = [(second, text.replace(TOO_MANY_CORES, "bridge 'vmbr9' does not exist")) for second, text in log.lines]
    log.update(120, 100, "-net0 virtio,bridge=vmbr9")
    log.update(920, 100, "-net0 virtio,bridge=vmbr0")
    document = make_document(log.analyze())
    brief = brief_of(add_annotations(document, [Annotation(None, "A typo.", document.summary.incident, kind)]))
    assert (len(on_top(brief, "trigger", "cause")), len(on_top(brief, "fix"))) == counts


def test_guests_that_run_again_keep_the_urgency_of_saving_their_data():
    brief = brief_of(make_document(recording_case("ha-local-directory")))
    (step,) = on_top(brief, "next_step")
    assert (brief.story.outcome.status, protects_data(brief, step)) == ("recovered", True)
    assert [alert.kind for alert in brief.alerts] == ["hazard"]
    assert brief_of(make_document(recording_case("collected-before-fence"))).status().startswith("Ongoing")


def test_a_data_loss_is_stated_once_and_a_repeated_step_is_counted():
    document = make_document(recording_case("both-copies-run-collected"))
    brief = brief_of(document)
    assert [alert.label for alert in brief.alerts] == ["Data loss"]
    assert "lost data" not in " ".join(statement.text for statement in (brief.title, *brief.lead))
    retried = brief_of(make_document(recording_case("start-hook-fails")))
    assert [step.count for step in retried.steps if "twice" in step.text] == [2]
