"""A guest's own log shows the outages of its services, and proves nothing about anything else."""

import json
from datetime import datetime

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START
from support.bundles.storage_logs import END, FILES, analyzed, periods, pool_mode, rules, stamp, task
from support.checks.brief_text import brief_text
from support.checks.case_facts import fields_of, headline_rules, leading_incident, leading_rows
from support.checks.invariants import find_contradictions
from support.command_line import run
from support.recordings.index import recording_file, recording_path

import pveforensics
from pveforensics.errors import UsageError

SERVICE = "guest_service:ct:201/nginx"
BOOT = (-900, "systemd-journald[22]: Journal started")
STOP = (("Stopping", "..."), ("Stopped", "."))
LAST = (END, "CRON[9]: (root) CMD (true)")
ERROR = "nginx[90]: nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)"


def started(second, unit="nginx.service - "):
    return [(second, f"systemd[1]: Started {unit}A web server.")]


def stopped(second):
    return [(second, f"systemd[1]: {verb} nginx.service - A web server{end}") for verb, end in STOP]


def failed(second, *errors, unit="nginx", status="1/FAILURE", result="exit-code"):
    ending = (f"Main process exited, code=exited, status={status}", f"Failed with result '{result}'.")
    return [(second, text) for text in (*errors, *(f"systemd[1]: {unit}.service: {line}" for line in ending))]


def log_of(host, lines):
    return "".join(f"{stamp(second).isoformat()} {host} {text}\n" for second, text in lines)


def with_log(*lines, of_node=(), host="b"):
    """Analyze a bundle that has the log of CT 201, whose name is b."""
    return analyzed(*of_node, files={"inside.log": log_of(host, (BOOT, *lines, LAST))})


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([*started(0), *failed(600)], [(600, None)]),
        ([*started(0), *stopped(590), *failed(600), *started(900)], [(590, 900)]),
        ([*started(0), *failed(600), *started(601), *failed(602), *started(900)], [(600, 900)]),
        ([*failed(-890), *started(900)], [(-890, 900)]),
        ([*started(0, ""), *failed(600), (600, "systemd[1]: Stopped A web server."), *started(900, "")], [(600, 900)]),
        ([*started(0), *failed(600), *[(700, "app[5]: served a request" * 9)] * 400, *started(900)], [(600, 900)]),
        ([*started(0), *failed(600), (890, BOOT[1]), *started(900)], [(600, 900)]),
    ],
    ids=[
        "still down",
        "failed restart",
        "crash loop",
        "repaired after a boot",
        "old systemd",
        "long log",
        "back with a reboot",
    ],
)
def test_a_service_is_down_until_a_start_holds(lines, expected):
    report = with_log(*lines)
    assert periods(report, SERVICE) == expected
    assert [row.ongoing for row in leading_rows(report)] == [expected[-1][1] is None]
    assert [node.name for node in report.nodes] == ["alpha"]
    assert not list(find_contradictions(report))


@pytest.mark.parametrize(
    "lines",
    [
        failed(-890),
        [*started(0), stopped(600)[0], *failed(600, status="143/n/a"), stopped(600)[1]],
        [*started(0), *started(300), *started(600), *failed(601), *started(900)],
        [*started(0, "logrotate.service - "), *failed(600, unit="logrotate")],
        [(600, "kernel: Kernel panic - not syncing: Fatal exception"), (601, "corosync[7]: [QUORUM] Members[1]: 1")],
    ],
    ids=["never worked", "bad exit code at a stop", "job of a timer", "housekeeping", "lines about a node"],
)
def test_these_lines_are_no_outage(lines):
    report = with_log(*lines)
    assert (report.outages, report.summary.status) == ((), "no_failure")


@pytest.mark.parametrize("failure", [600, END + 600])
def test_a_log_that_was_saved_after_the_bundle_shows_what_happened_since(failure):
    report = analyzed(files={"inside.log": log_of("b", (BOOT, *started(0), *failed(failure), *started(END + 3000)))})
    assert periods(report, SERVICE) == [(failure, END + 3000)]
    assert report.summary.status == "recovered"
    assert not list(find_contradictions(report))


def test_a_log_that_was_saved_long_before_the_bundle_does_not_show_the_present():
    report = analyzed(files={"inside.log": log_of("b", (BOOT, *started(0), *failed(600), (700, LAST[1])))})
    assert periods(report, SERVICE) == [(600, pytest.approx(700, abs=1))]
    assert report.summary.status == "unknown"


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ((ERROR, "nginx[90]: nginx: configuration file /etc/nginx/nginx.conf test failed"), "Address already in use"),
        (("python3[90]:   File app.py, line 3", "python3[90]: KeyError: 'DATABASE_URL'"), "KeyError"),
        (("sshd[70]: error: kex_exchange_identification: read: Connection reset",), ""),
        (("nginx[90]: worker process 91 is shutting down",), ""),
    ],
    ids=["reason before the outcome", "interpreter", "bystander", "no error"],
)
def test_the_last_error_of_the_service_itself_is_quoted(lines, expected):
    (fields,) = fields_of(with_log(*started(0), *failed(600, *lines)), "service_down")
    assert expected in fields["error"]
    assert bool(fields["error"]) is bool(expected)


def test_the_log_shows_when_the_service_was_back_after_an_oom_kill():
    group = "oom_memcg=/lxc/201,task_memcg=/lxc/201/ns/system.slice/nginx.service"
    kill = (600, f"kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),{group},task=nginx,pid=7,uid=100000")
    report = with_log(*started(0), *failed(600, result="oom-kill"), *started(900), of_node=[kill])
    assert (len(report.incidents), report.summary.status) == (1, "recovered")
    assert not [step for step in report.steps if "journalctl -o" in (step.remedy.command or "")]
    assert not list(find_contradictions(report))


def test_a_vm_hangs_from_its_panic_until_its_next_boot():
    boot = "kernel: Linux version 6.1.0-18-amd64 (debian-kernel@lists.debian.org)"
    report = with_log((0, boot), (600, "kernel: Kernel panic - not syncing: Oops"), (1500, boot), host="c")
    assert headline_rules(report) == rules(report) == {"inside-kernel-panicked"}
    assert periods(report, "vm:100") == [(600, 1500)]
    assert not list(find_contradictions(report))


def test_a_host_that_is_also_a_node_stays_a_node():
    namesake = {"alpha/etc/pve/nodes/alpha/lxc/202.conf": "arch: amd64\nhostname: alpha\n"}
    assert not analyzed(files=namesake).history.logged_guests


def test_a_container_that_logs_in_utc_is_dated_by_its_boot():
    lines = ((5, BOOT[1]), *started(10), *failed(600), *started(900))
    syslog = "".join(f"{stamp(second):%b %d %H:%M:%S} b {text}\n" for second, text in lines)
    report = analyzed(*task(0, "vzstart", 201), files={"b.log": syslog, "alpha/etc/timezone": "Asia/Tokyo\n"})
    assert periods(report, SERVICE) == [(600, 900)]


@pytest.mark.parametrize(("offset_s", "first_s"), [(-5 * 3600, 600), (2 * 3600, 600), (-1800, -1200)])
def test_a_guest_in_a_zone_of_its_own_is_dated_by_its_boot_if_that_fits_its_start(offset_s, first_s):
    lines = ((5, BOOT[1]), *started(10), *failed(600), *started(900))
    syslog = "".join(f"{stamp(second + offset_s):%b %d %H:%M:%S} b {text}\n" for second, text in lines)
    report = analyzed(*task(0, "vzstart", 201), files={"b.log": syslog, "alpha/etc/timezone": "Etc/UTC\n"})
    assert periods(report, SERVICE) == [(first_s, first_s + 300)]


@pytest.fixture
def bundle(tmp_path):
    programs = ("systemd[1]", "CRON[70]", "sshd[71]", "pvedaemon[80]")
    syslog = log_of("alpha", [(second, f"{name}: routine") for second in range(0, END, 600) for name in programs])
    for name, text in {**FILES, "alpha/var/log/syslog": syslog}.items():
        (tmp_path / "bundle" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "bundle" / name).write_text(text)
    return tmp_path / "bundle"


@pytest.fixture
def private_log(tmp_path):
    """A log of a host with another name than its guest, whose error has a secret, an address and a domain."""
    error = "nginx[90]: cannot connect to db.zebrafirm.example.com (10.9.8.7) with password=Xk7pLq92"
    path = tmp_path / "journal.txt"
    path.write_text(log_of("quokkaweb", (BOOT, *started(0), *failed(600, error), *started(900))))
    return path


def test_the_option_names_the_guest_and_its_lines_are_masked_and_redacted(bundle, private_log, tmp_path):
    outputs = {name: tmp_path / f"{name}.json" for name in ("plain", "redacted")}
    for name, flags in (("plain", ()), ("redacted", ("--redact",))):
        arguments = ("--guest-log", f"201={private_log}", "--json", outputs[name], "-o", tmp_path / f"{name}.html")
        assert run("analyze", bundle, *arguments, *flags, cwd=tmp_path).returncode == 0
    plain, redacted = (path.read_text() + path.with_suffix(".html").read_text() for path in outputs.values())
    assert [row["subject"] for row in json.loads(outputs["redacted"].read_text())["outages"]] == [SERVICE]
    assert "cannot connect to" in redacted
    assert "Xk7pLq92" not in plain + redacted
    assert [name for name in ("quokkaweb", "zebrafirm", "10.9.8.7") if name in redacted or name not in plain] == []


def test_the_log_is_in_no_brief_of_another_guest(bundle, private_log):
    shared_fault = [pool_mode(590, "out-of-data-space (queue IO)"), pool_mode(880, "write")]
    syslog = bundle / "alpha/var/log/syslog"
    syslog.write_text("".join(sorted((syslog.read_text() + log_of("alpha", shared_fault)).splitlines(keepends=True))))
    for options in ({"guest": 200}, {"outage": "200", "at": stamp(650), "ended": stamp(900)}):
        report = pveforensics.analyze(bundle, guest_logs={201: private_log}, **options)
        text = brief_text(report.to_brief())
        assert "CT 200" in text
        assert [word for word in ("nginx", "cannot connect", "quokkaweb") if word in text] == []


def test_the_output_of_the_guest_agent_is_read(bundle, private_log):
    private_log.write_text(json.dumps({"exitcode": 0, "exited": 1, "out-data": private_log.read_text()}, indent=3))
    (row,) = pveforensics.analyze(bundle, guest_logs={"c": private_log}).outages
    assert (row.subject, row.start.seconds_since(START), row.duration_s) == ("guest_service:vm:100/nginx", 600, 300)


@pytest.mark.parametrize(
    ("guest", "name", "expected"),
    [
        (299, "alpha/var/log/syslog", "no such guest"),
        (201, "absent.log", "does not exist"),
        (201, "alpha/var/log/syslog", "is the log of the node alpha"),
    ],
)
def test_a_mistaken_option_is_refused(bundle, guest, name, expected):
    with pytest.raises(UsageError, match=expected):
        pveforensics.analyze(bundle, guest_logs={guest: bundle / name})


def test_a_file_that_is_no_log_is_a_named_gap(bundle, private_log):
    private_log.write_text("sh: journalctl: not found\n")
    report = pveforensics.analyze(bundle, guest_logs={201: private_log})
    assert ["CT 201" in gap.reason for gap in report.not_read if gap.damage] == [True]


def test_a_ticket_asks_for_the_log_until_it_is_there(bundle, private_log):
    def asks(**options):
        report = pveforensics.analyze(bundle, outage="201", at=stamp(3000), ended=stamp(3600), **options)
        return any((step.remedy.command or "").endswith("> ct201.log)") for step in report.steps)

    assert (asks(), asks(guest_logs={201: private_log})) == (True, False)


def test_a_unit_that_never_worked_is_told_with_a_ticket_but_does_not_confirm_it(bundle, private_log):
    private_log.write_text(log_of("b", (BOOT, *failed(3010, ERROR), LAST)))
    report = pveforensics.analyze(
        bundle, guest_logs={201: private_log}, outage="201", at=stamp(3000), ended=stamp(3600)
    )
    assert not report.reported[0].confirmed
    assert "Address already in use" in brief_text(report.to_brief())


def test_the_journal_of_a_recorded_container_confirms_and_explains_its_ticket():
    journal = recording_file("typo-inside-container", ".ct502-journal.txt")
    ticket = {"outage": "502", "at": "17:16", "ended": "17:26", "logs": False}
    report = pveforensics.analyze(recording_path("typo-inside-container"), guest_logs={"dns": journal}, **ticket)
    (truth,) = json.loads(recording_file("typo-inside-container", ".truth.json").read_text())["outages"]
    (row,) = leading_rows(report)
    assert (row.subject, report.reported[0].confirmed) == (truth["subject"], True)
    for measured, true in ((row.start, truth["start"]), (row.end, truth["end"])):
        assert abs(measured.us / 10**6 - datetime.fromisoformat(true).timestamp()) <= 5
    assert leading_incident(report).headline.count("bad option at line 4") == 1
    assert not list(find_contradictions(report))


def test_the_lines_of_a_guest_are_not_counted_as_those_of_its_node():
    assert with_log(*started(0)).summary.headline == analyzed().summary.headline


def test_the_log_of_a_guest_alone_gives_no_all_clear_for_its_node():
    report = case({**FILES, "inside.log": log_of("b", (BOOT, *started(0), LAST))})
    assert report.history.logged_guests == {"ct:201"}
    assert report.summary.headline.startswith("Without system logs, an outage cannot be judged.")
    assert report.summary.status == "unknown"
