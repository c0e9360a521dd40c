"""An error that no signature knows becomes a finding about its subject, unless it is noise or a side effect."""

from datetime import UTC, datetime, timedelta

import pytest
from support.checks.invariants import find_contradictions

from pveforensics.authoring.run_examples import EXAMPLE_OPTIONS, MemoryBundle
from pveforensics.case.document import make_document
from pveforensics.findings.acceptance.accept_file import load_entries
from pveforensics.findings.acceptance.accepted import accept_findings
from pveforensics.model import Options
from pveforensics.pipeline import make_case
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

PACK = load_pack((), examples=False)
START = datetime(2026, 3, 14, 2, tzinfo=UTC)
DAY_S = 86_400
STORAGE_ERROR = "pvestatd[900]: cannot renew the lease of storage 'vault' - token rejected"
ROUTINE = (
    "CRON[901]: (root) CMD (true)",
    "systemd[1]: Started session-4.scope - Session 4 of User root.",
    "pmxcfs[1411]: [status] notice: received log",
    "chronyd[700]: Selected source 192.0.2.9",
)


def repeat(message, start_s, count=1, every_s=10):
    return [(start_s + number * every_s, message) for number in range(count)]


def analyze(*lines, until_s=3600):
    """Return the case of a complete log that begins at 02:00. Each line has its second and its message."""
    routine = [(second, ROUTINE[second // 30 % 4]) for second in range(0, until_s + 1, 30)]
    log = "".join(
        f"{START + timedelta(seconds=second):%b %d %H:%M:%S} alpha {message}\n"
        for second, message in sorted((*routine, *lines), key=lambda line: line[0])
    )
    bundle = MemoryBundle({"alpha/var/log/syslog": log})
    case = make_case(read_sources(bundle, PACK.signatures, alarm_words=PACK.alarms.all_words), PACK, EXAMPLE_OPTIONS)
    assert not find_contradictions(case)
    return case


def unrecognized(case):
    return [finding for finding in case.findings if finding.rule.startswith("unrecognized-")]


def test_an_error_that_repeats_to_the_end_is_an_ongoing_failure_of_its_storage():
    case = analyze(*repeat(STORAGE_ERROR, 3000, 60))
    (finding,) = case.findings
    assert (finding.class_, finding.subject, finding.end) == ("storage_failure", "storage:vault@alpha", None)
    headline = make_document(case).summary.headline
    assert "about storage vault every 10 s since" in headline
    assert "token rejected" in headline
    assert not case.unexplained


@pytest.mark.parametrize(
    ("message", "subjects"),
    [
        ("pvestatd[900]: the lease of storage 'vault' was not renewed", ["storage:vault@alpha"]),
        ("pvedaemon[910]: <root@pam> update VM 310: -description this is not a template", []),
        ("kernel: sd 2:0:0:0: [sdc] the device does not report zones", []),
    ],
)
def test_a_negation_is_an_error_only_in_the_own_words_of_a_cluster_service(message, subjects):
    assert [finding.subject for finding in analyze(*repeat(message, 600, 30)).findings] == subjects


@pytest.mark.parametrize(
    ("count", "until_s", "is_reported", "is_ongoing"),
    [(6, 3600, False, False), (6, 1060, True, False), (60, 1600, True, True)],
    ids=["stopped", "the log ends", "outlasts the start"],
)
def test_an_error_of_a_starting_daemon_is_not_ongoing(count, until_s, is_reported, is_ongoing):
    error = "pve-ha-crm[56]: unable to read file '/etc/pve/nodes/beta/lrm_status'"
    case = analyze((1000, "pve-ha-crm[56]: starting server"), *repeat(error, 1005, count), until_s=until_s)
    assert (bool(unrecognized(case)), bool(case.at_end.ongoing)) == (is_reported, is_ongoing)


def test_a_unit_with_a_lowercase_description_is_seen_to_start_again():
    failed = (100, "systemd[1]: chrony.service: Failed with result 'exit-code'.")
    started = (102, "systemd[1]: Started chrony.service - chrony, an NTP client/server.")
    assert analyze(failed, started, until_s=110).summary.status == "recovered"


@pytest.mark.parametrize(
    ("seconds", "period"),
    [
        ((3000, 3060, 3121, 3180, 3240, 3300), "60 s"),
        ((3000, 3020, 3150, 3170, 3280, 3300), None),
        ((3000, 3010, 3020, 3030, 3040, 3300), None),
    ],
    ids=["regular", "irregular", "regular only at first"],
)
def test_only_regular_errors_have_a_period(seconds, period):
    (finding,) = analyze(*((second, STORAGE_ERROR) for second in seconds)).findings
    assert finding.facts[0].first.fields.get("every") == period


def test_an_error_that_stops_ends_with_its_last_line():
    (finding,) = analyze(*repeat(STORAGE_ERROR, 600, 30)).findings
    assert finding.end.seconds_since(finding.start) == 290


@pytest.mark.parametrize("single_s", [(-3 * DAY_S,), (-20 * DAY_S, -DAY_S, 2 * DAY_S)])
def test_a_burst_is_found_although_the_same_error_was_logged_on_other_days(single_s):
    singles = [(second, STORAGE_ERROR) for second in single_s]
    (finding,) = unrecognized(analyze(*singles, *repeat(STORAGE_ERROR, 600, 30)))
    assert "30 errors" in finding.summary
    assert finding.end.seconds_since(finding.start) == 290


def test_the_same_short_burst_in_every_night_is_only_listed():
    case = analyze(*(line for day in range(5) for line in repeat(STORAGE_ERROR, 600 - day * DAY_S, 6)))
    assert not unrecognized(case)
    assert [row.count for row in case.unexplained] == [30]


@pytest.mark.parametrize(
    "lines",
    [
        repeat(STORAGE_ERROR, 600, 2),
        repeat(STORAGE_ERROR, 60, 5, every_s=1800),
        repeat("pvestatd[900]: WARNING: cannot renew the lease of storage 'vault' early", 600, 30),
        repeat("frobd[900]: cannot renew the lease of storage 'vault'", 600, 30),
    ],
    ids=["twice", "sporadic", "warning", "other program"],
)
def test_a_rare_or_mild_error_in_a_complete_log_is_only_listed(lines):
    case = analyze(*lines, until_s=7500)
    assert not case.findings
    assert case.unexplained


def test_the_errors_of_a_service_during_a_known_failure_are_its_side_effects():
    offline = repeat("pvestatd[900]: storage 'nas' is not online", 600, 30)
    case = analyze(*offline, *repeat("pvedaemon[910]: cannot build the frob list", 620, 40))
    assert [finding.rule for finding in case.findings] == ["storage-offline"]


def test_a_series_about_several_storages_does_not_blame_the_first_alone():
    first, second = (repeat(STORAGE_ERROR.replace("vault", name), 600, 10) for name in ("vault1", "vault2"))
    (finding,) = analyze(*first, *second).findings
    assert "20 errors about storage vault1 and others" in finding.summary


def test_an_error_joins_the_incident_of_a_later_reset_without_being_called_its_cause():
    errors = repeat("kernel: sd 2:0:0:0: [sdc] zone report failed", 3000, 60)
    boot = (3700, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4")
    case = analyze(*errors, boot)
    (finding,) = unrecognized(case)
    (incident,) = case.incidents
    assert finding.id in incident.findings
    assert len(incident.findings) > 1
    assert not incident.links


def test_the_accept_entry_of_a_failed_operation_does_not_cover_other_storage_errors(tmp_path):
    line = "pvedaemon[910]: error during cfs-locked 'storage-san' operation: command '/sbin/lvs' failed: got timeout"
    case = analyze((600, line), *repeat(STORAGE_ERROR, 2000, 30))
    path = tmp_path / "accept.yaml"
    path.write_text("- rule: storage-operation-failed\n  reason: The array is being replaced.\n")
    case = accept_findings(case, load_entries(Options(accept=str(path)), PACK), ())
    accepted = {finding.rule: finding.accepted is not None for finding in case.findings}
    assert accepted == {"storage-operation-failed": True, "unrecognized-storage-error": False}


def test_the_accept_entry_of_storage_errors_still_covers_those_of_the_storage_module(tmp_path):
    case = analyze(
        *repeat("pvestatd[900]: cannot renew the token at /usr/share/perl5/PVE/Storage.pm line 7.", 2000, 30)
    )
    path = tmp_path / "accept.yaml"
    path.write_text("- rule: unrecognized-storage-error\n  reason: The plugin is noisy.\n")
    case = accept_findings(case, load_entries(Options(accept=str(path)), PACK), ())
    accepted = {finding.rule: finding.accepted is not None for finding in (*case.findings, *case.background)}
    assert accepted == {"unrecognized-service-error": True}
