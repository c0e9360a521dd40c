"""One failure is one incident, and a link is claimed only where its mechanism fits both findings."""

import pytest
from msgspec.structs import replace

from pveforensics.incidents.linking import order_incidents
from pveforensics.model import Cluster, Criticality, Ending, Evidence, Finding, History, Interval
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.traits import shipped_traits
from pveforensics.timebase import SECOND, Instant

PACK = load_pack()
CLASS_OF = {rule.id: rule.class_ for rule in PACK.rules}


def finding(rule, second=None, lines=(), node="alpha", **more):
    start = None if second is None else Instant((1_773_453_600 + second) * SECOND, 0)
    cited = tuple(Evidence("syslog", number, "alpha", "text") for number in lines)
    more.update(start=start, evidence=cited, proof=cited)
    return Finding(rule, CLASS_OF[rule], Criticality.HIGH, 0.9, rule, "", (node,), traits=shipped_traits(rule), **more)


def incidents(*findings):
    return order_incidents(findings, History(Cluster()), PACK.consequences)


def links(*findings):
    rules = {each.id: each.rule for each in findings}
    return {(rules[link.cause], rules[link.effect]): link.why for each in incidents(*findings) for link in each.links}


def test_an_undated_failure_joins_the_failure_with_the_same_line():
    (incident,) = incidents(finding("backup-task-failed", 0, (9, 12)), finding("guest-backup-failed", None, (12,)))
    assert not incident.links


def test_an_undated_failure_does_not_bridge_two_incidents():
    first, second = finding("backup-task-failed", 0, (9,)), finding("backup-task-failed", 86_400, (13,))
    undated = finding("guest-backup-failed", None, (12,))
    assert [set(each.findings) for each in incidents(first, second, undated)] == [{first.id}, {second.id, undated.id}]


@pytest.mark.parametrize(("second", "guest", "count"), [(1, "vm:1", 1), (600, "vm:1", 2), (1, "vm:2", 2)])
def test_adjoining_lines_join_only_at_one_time_and_for_one_guest(second, guest, count):
    start = finding("guest-start-failed", 0, (5,), guests=("vm:1",))
    assert len(incidents(start, finding("guest-locked", second, (4,), guests=(guest,)))) == count


def test_a_busy_watchdog_explains_the_missing_master_unless_it_recovered():
    busy, queued = finding("watchdog-not-available", 0), finding("stuck-in-queue")
    assert [each.root for each in incidents(busy, queued)] == [busy.id]
    assert not links(replace(busy, ending=Ending.RECOVERY), queued)


def test_a_stopped_monitor_explains_only_a_ceph_failure_that_cites_it():
    monitor = finding("ceph-monitor-without-space", 0, (1,))
    assert links(monitor, finding("ceph-unhealthy", 5000, (1, 80), node="beta"))
    assert not links(monitor, finding("ceph-unhealthy", 5000, (80,), node="beta"))


@pytest.mark.parametrize(
    ("cause", "effect"),
    [
        ("orderly-shutdown", "rescue-mode"),
        ("orderly-shutdown", "card-hung"),
        ("orderly-shutdown", "start-without-quorum"),
        ("guest-out-of-memory", "boot-without-shutdown"),
        ("disk-errors", "nas-not-responding"),
        ("ssh-between-nodes-failed", "lost-quorum"),
        ("job-failing-by-state", "came-back-with-old-data"),
        ("tasks-hang", "guest-start-failed"),
    ],
)
def test_order_alone_does_not_link_findings(cause, effect):
    assert not links(finding(cause, 0, guests=("vm:1",)), finding(effect, 20, guests=("vm:1",)))


def test_a_replication_failure_explains_old_data_only_if_it_came_first():
    recovered = finding("came-back-with-old-data", 600, guests=("vm:1",))
    assert links(finding("job-failed", 0, guests=("vm:1",)), recovered)
    assert not links(finding("job-failed", 620, guests=("vm:1",)), recovered)


@pytest.mark.parametrize(("back", "is_linked"), [(120, False), (400, True)])
@pytest.mark.parametrize("next_node", ["alpha", "beta"])
def test_a_node_that_was_back_before_the_next_loss_does_not_explain_what_ha_does(back, is_linked, next_node):
    earlier = finding("boot-without-shutdown", 0, node="alpha")
    earlier = replace(earlier, end=earlier.start.plus(back), ending=Ending.RECOVERY)
    later = finding("fenced-by-peers-word", 450, node=next_node)
    found = links(earlier, later, finding("start-fails", 600, node="gamma"))
    assert (("boot-without-shutdown", "start-fails") in found) is is_linked


def test_the_mechanism_fits_the_pair():
    (hung,) = links(finding("tasks-hang", 0), finding("guest-not-answering", 20)).values()
    (twice,) = links(finding("lost-quorum", 0), finding("recovered-without-fence", 120, node="beta")).values()
    assert "storage" not in hung
    assert "watchdog" in twice


def test_every_rule_prefix_of_the_consequences_names_a_rule():
    prefixes = {
        name for each in PACK.consequences for name in (*each.cause_rules, *each.effect_rules, *each.except_rules)
    }
    assert not [name for name in prefixes if not any(rule.startswith(name) for rule in CLASS_OF)]


@pytest.mark.parametrize(("last_error", "is_linked"), [(86_000, True), (600, False)])
def test_a_job_that_kept_failing_until_the_recovery_explains_the_old_data(last_error, is_linked):
    job = finding("job-failed", 0, guests=("vm:1",))
    job = replace(job, evidence=(Evidence("syslog", 9, "alpha", "text", at=job.start.plus(last_error)),))
    assert bool(links(job, finding("came-back-with-old-data", 86_400, node="beta", guests=("vm:1",)))) is is_linked


@pytest.mark.parametrize(("second", "count"), [(20, 1), (3600, 2)])
def test_a_backup_that_fails_as_the_file_system_fills_is_part_of_that_incident(second, count):
    backup = finding("backup-task-failed", 0)
    assert len(incidents(replace(backup, end=backup.start), finding("file-system-full", second))) == count


@pytest.mark.parametrize(("lost_at", "count"), [(3, 1), (120, 2)])
def test_a_job_that_fails_as_its_target_is_lost_belongs_to_that_loss(lost_at, count):
    status = finding("job-failing-by-state", -200, jobs=("7-0",))
    run = finding("job-failed", 0, jobs=("7-0",))
    assert len(incidents(status, run, finding("lost-on-the-network", lost_at, node="beta"))) == count


def test_the_status_of_a_job_does_not_join_a_failure_before_its_last_success():
    assert (
        len(incidents(finding("job-failed", 0, jobs=("7-0",)), finding("job-failing-by-state", 900, jobs=("7-0",))))
        == 2
    )


def instant(second):
    return Instant((1_773_453_600 + second) * SECOND, 0)


@pytest.mark.parametrize(("data_age_s", "count"), [("60", 3), ("7200", 1)])
def test_a_replication_failure_explains_no_failover_that_used_a_later_sync(data_age_s, count):
    failures = [finding("job-failed", 0, guests=("vm:1",), end=instant(0), ending=Ending.RECOVERY)]
    downtimes = []
    for second, lost, target in ((300, "alpha", "beta"), (1500, "beta", "alpha")):
        failures.append(finding("boot-without-shutdown", second, node=lost, end=instant(second + 200)))
        failures.append(finding("newer-data-set-aside", second + 130, node=target, guests=("vm:1",)))
        fields = {"data_age_s": data_age_s, "node_before": lost, "recovered_to": target}
        downtimes.append(Interval("guest:vm:1", "down", instant(second), instant(second + 130), fields))
    assert len(order_incidents(failures, History(Cluster(), intervals=tuple(downtimes)), PACK.consequences)) == count


@pytest.mark.parametrize(("last_status", "is_linked"), [(20, True), (50, False)])
def test_a_loss_does_not_explain_an_lrm_that_wrote_its_status_after_the_rejoin(last_status, is_linked):
    loss = finding("vanished", 20, end=instant(30), ending=Ending.RECOVERY)
    assert bool(links(loss, finding("lrm-dead", last_status))) is is_linked


@pytest.mark.parametrize(("job", "ending", "count"), [("1-0", None, 1), ("1-1", None, 2), ("1-0", Ending.RECOVERY, 2)])
def test_the_snapshot_lists_join_the_unresolved_error_of_the_same_job(job, ending, count):
    logged = finding("no-common-snapshot", 0, jobs=("1-0",), guests=("vm:1",))
    listed = finding("replica-diverged", node="beta", jobs=(job,), guests=("vm:1",))
    assert len(incidents(replace(logged, ending=ending or logged.ending), listed)) == count


@pytest.mark.parametrize(("second", "count"), [(5, 1), (3600, 2)])
def test_plugin_errors_on_two_nodes_are_one_incident_only_at_the_same_time(second, count):
    first = finding("storage-plugin-error", 0, end=instant(30))
    other = finding("storage-plugin-error", second, node="beta", end=instant(second + 30))
    assert len(incidents(first, other)) == count
    assert not links(first, other)


@pytest.mark.parametrize(("is_still_down", "count"), [(True, 1), (False, 2)])
def test_a_setting_joins_its_effects_while_the_guest_stays_down(is_still_down, count):
    risk = finding("ha-without-another-node", guests=("vm:1",))
    first, later = (finding("recovery-without-node", second, guests=("vm:1",)) for second in (0, 72_000))
    end = None if is_still_down else first.start.plus(60)
    down = Interval("guest:vm:1", "down", first.start, end)
    findings = (risk, replace(first, end=first.start), later)
    assert len(order_incidents(findings, History(Cluster(), intervals=(down,)), PACK.consequences)) == count
