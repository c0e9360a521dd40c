"""The parts of the top of the report neither contradict nor repeat the headline."""

from functools import cache

from msgspec.structs import replace

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.report.page.quotes import Quotes
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

shipped_pack = cache(load_pack)


def screen_of(rule_id, files=None):
    """Return the terminal summary of the first example of a rule, with further `files`, as one line."""
    rule = next(rule for rule in shipped_pack().rules if rule.id == rule_id)
    example = replace(rule.examples[0], files={**rule.examples[0].files, **(files or {})})
    document = make_document(case_of_example(example, shipped_pack()))
    return " ".join(terminal_summary(document).split())


def test_a_guest_that_a_user_stopped_gets_no_all_clear():
    screen = screen_of("guest-stopped-on-request")
    assert "Status: Still stopped" in screen
    assert "Impact: none" not in screen


def test_a_refused_start_is_the_impact_of_a_lock():
    tasks = (
        "UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (backup)\n"
        "UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 1 69B3D000 interrupted by signal\n"
    )
    screen = screen_of("lock-without-task", {"alpha/var/log/pve/tasks/active": tasks})
    assert "Impact level: Minor. 1 guest could not be started." in screen


def test_an_ongoing_failure_is_not_called_a_risk():
    screen = screen_of("ceph-unhealthy")
    assert "Status: Ongoing" in screen
    assert "This is a risk" not in screen


def test_the_story_does_not_repeat_a_sentence_of_the_headline():
    assert screen_of("out-of-memory").partition("WHAT TO DO")[0].count("It is unknown whether VM 101 is running.") == 1


def test_a_link_to_an_rrd_file_names_what_it_measures():
    line = schema.Evidence(path="alpha/var/lib/rrdcached/db/pve2-node/beta", line=1, node="alpha")
    assert Quotes({"e": line}).link(["e"]) == ("e", "metrics of node beta")
