"""A check passes only where it applies, where the bundle could have shown the fault, and where no finding denies it."""

import re

import pytest
from facts import covered, event, facts, span
from msgspec.structs import replace
from written import HEAD, parsed

from pveforensics.findings.checks import COMPONENT_SIGNS, find_components, qualify_checks
from pveforensics.findings.detect import apply_rules
from pveforensics.findings.manual import MANUAL, manual_section
from pveforensics.model import Cause, Check, Evidence, Outcome, Snapshot
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import error_meanings
from pveforensics.rulepack.load import PARSERS
from pveforensics.rulepack.vocabulary import COMPONENTS, vocabulary

PLAIN = parsed(HEAD + "confidence: 0.9\nfind: [{as: x, event: wanted}]\n", PARSERS["findings"])
NAMED = replace(PLAIN, check="Loss of quorum")


def with_conditions_of(rule_id, **keys):
    (shipped,) = (rule for rule in load_pack(examples=False).rules if rule.id == rule_id)
    return replace(NAMED, id="custom", check_conditions=shipped.check_conditions, **keys)


def checks(rule, given, *others):
    return [check for check in apply_rules([rule, *others], [], given).checks if check.rule == rule.id]


def outcomes(rule, given, *others):
    return [check.outcome for check in checks(rule, given, *others)]


def test_a_check_has_a_name_a_class_and_a_reason():
    (check,) = checks(NAMED, facts())
    assert (check.name, check.class_) == ("Loss of quorum", "quorum_loss")
    assert check.reason == "Not found in the logs of alpha, beta and gamma"
    assert checks(PLAIN, facts())[0].name == "A rule"


@pytest.mark.parametrize(
    "first",
    [
        "event: wanted",
        "any: [{event: other}, {event: wanted}]",
        "any: [{event: other}, {threshold: {event: wanted}, count: 3, within: 1m}]",
    ],
)
def test_a_check_does_not_pass_if_its_messages_were_logged(first):
    later = "{as: y, event: other, between: [x.start, x.start + 1m]}"
    rule = parsed(HEAD + f"confidence: 0.9\nfind: [{{as: x, {first}}}, {later}]\n", PARSERS["findings"])
    rule = replace(rule, check="Lock timeouts")
    assert outcomes(rule, facts(event("wanted", second=5))) == [Outcome.NOT_APPLICABLE]
    assert outcomes(rule, facts()) == [Outcome.CLEAR]


def test_no_summary_claims_a_first_sign():
    assert [rule.id for rule in load_pack().rules if "first sign" in repr(rule.summary)] == []


def test_a_check_needs_a_sign_of_its_component():
    rule = replace(NAMED, component="ceph")
    assert outcomes(rule, facts(coverage=[])) == outcomes(rule, facts()) == [Outcome.NOT_APPLICABLE]
    storages = Snapshot("storage_cfg", "alpha", None, rows=({"_type": "rbd"},))
    assert outcomes(rule, facts(snapshots=[storages])) == [Outcome.CLEAR]
    assert outcomes(rule, facts(event("wanted", second=5))) == [Outcome.FOUND]


def test_idle_ha_daemons_and_an_empty_resource_list_do_not_indicate_ha():
    idle = facts(span("ha:alpha", "idle", 0), snapshots=[Snapshot("ha_resources", "alpha", None)])
    assert "ha" not in find_components(idle)
    assert "ha" in find_components(facts(span("ha:alpha", "active", 0)))


def test_a_check_does_not_pass_on_an_excerpt():
    excerpt = facts(coverage=[replace(covered(), lines=10)], nodes=("alpha",))
    assert outcomes(NAMED, excerpt) == [Outcome.COULD_NOT_CHECK]
    assert outcomes(PLAIN, excerpt) == [Outcome.CLEAR]


@pytest.mark.parametrize(
    ("checked", "found", "outcome"),
    [
        ("unclean_boot", "fencing", Outcome.NOT_APPLICABLE),
        ("quorum_loss", "quorum_loss", Outcome.NOT_APPLICABLE),
        ("fencing", "planned_shutdown", Outcome.CLEAR),
        ("misconfiguration", "misconfiguration", Outcome.CLEAR),
    ],
)
def test_a_check_does_not_pass_next_to_its_opposite(checked, found, outcome):
    other = parsed(HEAD + "confidence: 0.9\nfind: [{as: x, event: other}]\n", PARSERS["findings"])
    given = facts(event("other", second=5))
    (check,) = checks(replace(NAMED, class_=checked), given, replace(other, id="other", class_=found))
    assert check.outcome is outcome
    assert ("alpha lost it" in check.reason) == (outcome is Outcome.NOT_APPLICABLE)


def test_the_signs_of_components_name_existing_events():
    kinds = {signature.kind for signature in load_pack((), examples=False).signatures}
    prefixes = [prefix for signs in COMPONENT_SIGNS.values() for prefix in signs.get("events", ())]
    assert [prefix for prefix in prefixes if not any(kind.startswith(prefix) for kind in kinds)] == []
    assert set(COMPONENT_SIGNS) == set(COMPONENTS)


def test_every_finding_links_to_the_manual():
    assert set(MANUAL["classes"]) == set(vocabulary().classes)
    assert manual_section(PLAIN).endswith("chapter-pvecm.html#_quorum")
    assert manual_section(replace(PLAIN, component="replication")).endswith("chapter-pvesr.html")
    own = "https://pve.proxmox.com/wiki/Multipath"
    assert manual_section(replace(PLAIN, references=("https://example.org", own))) == own
    for rule in load_pack((), examples=False).rules:
        assert re.fullmatch(r"https://pve\.proxmox\.com/[\w./#-]+", manual_section(rule))


def test_a_comparison_does_not_pass_with_one_of_its_two_inputs():
    rule = with_conditions_of("versions-differ")
    dumps = [Snapshot("pveversion", node, None) for node in ("alpha", "beta")]
    assert outcomes(rule, facts(snapshots=dumps[:1])) == [Outcome.COULD_NOT_CHECK]
    assert outcomes(rule, facts(snapshots=dumps)) == [Outcome.CLEAR]


def test_a_claimed_cause_contradicts_the_checks_of_its_class():
    memory = replace(NAMED, class_="resource_exhaustion")
    crash = replace(PLAIN, id="crash", class_="unclean_boot")
    (finding,) = apply_rules([crash], [], facts(event("wanted", second=5))).findings
    for confidence, outcome in ((0.9, Outcome.NOT_APPLICABLE), (0.1, Outcome.CLEAR)):
        explained = replace(finding, causes=(Cause("out_of_memory", confidence),))
        (check,) = qualify_checks([Check(memory.id, Outcome.CLEAR, "")], [memory, crash], [explained], facts())
        assert check.outcome is outcome


def test_a_check_with_messages_below_its_threshold_is_neither_passed_nor_not_run():
    find = "find: [{as: x, threshold: {event: wanted}, count: 3, within: 5m}]\n"
    rule = replace(parsed(HEAD + "confidence: 0.9\n" + find, PARSERS["findings"]), check="Timeouts")
    assert outcomes(rule, facts()) == [Outcome.CLEAR]
    assert outcomes(rule, facts(event("wanted", second=5))) == [Outcome.NOT_APPLICABLE]
    assert outcomes(rule, facts(event("wanted", second=5), coverage=[])) == [Outcome.NOT_APPLICABLE]


def test_the_backup_check_does_not_pass_while_a_backup_has_no_result():
    rule = with_conditions_of("backup-task-failed")
    fields = {"upid": "UPID:alpha:00000001:00000002:00000003:vzdump::root@pam:"}
    start, end = (replace(event(kind, second=5), fields=fields) for kind in ("task.start", "task.end"))
    assert outcomes(rule, facts(start)) == [Outcome.COULD_NOT_CHECK]
    assert outcomes(rule, facts(start, end)) == [Outcome.CLEAR]


@pytest.mark.parametrize("where", ["", ", where: {outcome: averted}"])
def test_a_check_does_not_pass_if_its_state_occurred_with_another_outcome(where):
    first = f"{{as: x, state: node.watchdog_expiring{where}}}"
    find = f"find: [{first}, {{as: y, event: other}}]\n"
    rule = replace(parsed(HEAD + "confidence: 0.9\n" + find, PARSERS["findings"]), check="Warnings")
    expiring = replace(span("node:beta", "watchdog_expiring", 5), fields={"outcome": "reset"})
    assert outcomes(rule, facts(expiring)) == [Outcome.NOT_APPLICABLE]
    assert outcomes(rule, facts()) == [Outcome.CLEAR]


def test_a_check_is_not_listed_as_not_run_next_to_a_finding_on_its_subject():
    other = parsed(HEAD + "confidence: 0.9\nfind: [{as: x, event: other}]\n", PARSERS["findings"])
    excerpt = facts(event("other", second=5), coverage=[], nodes=("alpha",))
    assert outcomes(NAMED, excerpt) == [Outcome.COULD_NOT_CHECK]
    assert outcomes(NAMED, excerpt, replace(other, id="other")) == [Outcome.NOT_APPLICABLE]


def test_a_task_check_is_not_listed_as_not_run_next_to_such_a_task():
    tasks = facts(event("migration.finished", second=5), coverage=[], nodes=("alpha",))
    assert outcomes(with_conditions_of("migration-failed"), tasks) == [Outcome.NOT_APPLICABLE]


def test_a_check_has_run_for_a_node_whose_command_output_is_its_subject():
    rule = with_conditions_of("disk-unhealthy")
    given = facts(coverage=(), snapshots=(Snapshot("disk_health", "alpha", None),))
    not_run = {check.node for check in checks(rule, given) if check.outcome is Outcome.COULD_NOT_CHECK}
    assert not_run == {"beta", "gamma"}


@pytest.mark.parametrize(
    ("error", "outcome"), [("Host key verification failed.", Outcome.NOT_APPLICABLE), ("got signal 9", Outcome.CLEAR)]
)
def test_a_stated_error_contradicts_the_check_of_its_subject(error, outcome):
    ssh = with_conditions_of("ssh-between-nodes-failed", class_="network_failure")
    job = replace(PLAIN, id="job", class_="replication_failure")
    (finding,) = apply_rules([job], [], facts(event("wanted", second=5))).findings
    failed = replace(finding, evidence=(Evidence("job.log", 1, "alpha", error),))
    (check,) = qualify_checks([Check(ssh.id, Outcome.CLEAR, "")], [ssh, job], [failed], facts())
    assert check.outcome is outcome


def test_a_full_volume_group_says_nothing_about_file_systems():
    conditions = with_conditions_of("file-system-full").check_conditions
    denying = {error.id for error in error_meanings() if conditions.is_denied_by(error)}
    assert {"no-space", "quota"} <= denying
    assert "volume-group-full" not in denying
