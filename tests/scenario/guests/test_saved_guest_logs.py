"""A guest's log is read as people save it: from a log server, through the guest agent, or without a time zone."""

import json
import shlex

import pytest
from support.bundles.storage_logs import END, FILES, periods, stamp
from support.checks.brief_text import brief_text

import pveforensics
from pveforensics.errors import UsageError
from pveforensics.migration.loading import parse_document
from pveforensics.report.rerun_commands import analyze_command

TICKET = {"outage": "201", "at": stamp(650), "ended": stamp(1200)}
SERVICE = "guest_service:ct:201/nginx"
ROUTINE = [(-900, "systemd-journald[22]: Journal started"), (END, "CRON[9]: (root) CMD (true)")]


def outage(unit="nginx", start=600, end=1200, error="cannot write", title=""):
    started = f"systemd[1]: Started {title or f'{unit}.service - A server'}."
    return [
        (0, started),
        (start, f"{unit}[90]: {error}"),
        (start, f"systemd[1]: {unit}.service: Main process exited, code=exited, status=1/FAILURE"),
        (start, f"systemd[1]: {unit}.service: Failed with result 'exit-code'."),
        (end, started),
    ]


def log_of(hosts, form="%Y-%m-%dT%H:%M:%S%z"):
    lines = [(second, host, text) for host, own in hosts.items() for second, text in (*ROUTINE, *own)]
    lines.sort(key=lambda line: line[0])
    return "".join(f"{stamp(second):{form}} {host} {text}\n" for second, host, text in lines)


@pytest.fixture
def analyze(tmp_path):
    """Return a function that analyzes a healthy node with a log for CT 201, whose name is b."""
    programs = ("systemd[1]", "CRON[70]", "sshd[71]", "pvedaemon[80]")
    syslog = log_of({"alpha": [(second, f"{name}: routine") for second in range(0, END, 300) for name in programs]})
    for name, text in {**FILES, "alpha/var/log/syslog": syslog}.items():
        (tmp_path / "bundle" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "bundle" / name).write_text(text)

    def with_log(text, name="guest.log", **options):
        (tmp_path / name).write_text(text)
        return pveforensics.analyze(tmp_path / "bundle", guest_logs={201: tmp_path / name}, logs=False, **options)

    return with_log


def test_redaction_replaces_every_name_that_only_the_guest_knows(analyze):
    error = "cannot open database \"zebrafirm_crm\" of user 'jkowalczyk' for tenant Wombatix in /srv/qzx/data"
    log = log_of({"b": outage(error=error, title="nginx.service - Portal of Numbatco")})
    report = analyze(log, "okapiltd.log", redact=True, **TICKET)
    text = (report.to_json() + report.to_brief()).lower()
    names = ("zebrafirm", "jkowalczyk", "wombatix", "qzx", "numbatco", "okapiltd")
    assert [name for name in names if name in text] == []
    assert "cannot open database" in text


def test_redaction_replaces_the_name_of_a_program_in_a_guest(analyze):
    log = log_of({"b": outage()}).replace(" nginx[", " quokkad[")
    assert "quokkad" in analyze(log).to_json()
    assert "quokkad" not in analyze(log, redact=True).to_json()


@pytest.mark.parametrize(("own", "other"), [("b.example.com", "c.example.com"), ("b", "printer"), ("www", "c")])
def test_only_the_lines_of_the_guest_count_in_the_export_of_a_log_server(analyze, own, other):
    report = analyze(log_of({own: outage(), other: outage("payslips")}))
    assert [row.subject for row in report.outages] == [SERVICE]


@pytest.mark.parametrize(
    ("hosts", "reason"), [(["c"], "VM 100"), (["a", "alpha"], "CT 200"), (["www", "db"], "several")]
)
def test_a_log_that_is_not_shown_to_be_of_the_guest_is_refused(analyze, hosts, reason):
    with pytest.raises(UsageError, match=reason):
        analyze(log_of(dict.fromkeys(hosts, outage())))


def test_a_guest_that_was_renamed_is_not_down_for_lack_of_its_later_lines(analyze):
    lines = log_of({"b": outage()}).splitlines(keepends=True)
    report = analyze("".join(lines[:-2]) + "".join(lines[-2:]).replace(" b ", " www "))
    assert [row.ongoing for row in report.outages] == [False]


@pytest.mark.parametrize(("flag", "requests"), [(True, 0), (1, 12_000), (0, 0)])
def test_a_log_that_the_guest_agent_has_cut_does_not_show_the_present(analyze, flag, requests):
    log = log_of({"b": [*outage()[:-1], *[(300, "app[5]: " + "served a request " * 9)] * requests]})
    report = analyze(json.dumps({"exitcode": 0, "exited": 1, "out-data": log, "out-truncated": flag}, indent=3))
    assert [row.ongoing for row in report.outages] == [not flag]
    assert any(gap.damage for gap in report.not_read) is bool(flag)


@pytest.mark.parametrize("title", ["nginx - high performance web server", "nginx.service", "nginx.service - 2nd proxy"])
def test_a_start_ends_the_outage_whatever_the_description_is(analyze, title):
    assert periods(analyze(log_of({"b": outage(title=title)})), SERVICE) == [(600, 1200)]


@pytest.mark.parametrize(
    ("line", "is_service"),
    [
        ("nginx.service: Scheduled restart job, restart counter is at 1.", True),
        ("Stopped nginx.service - A server.", True),
        ("nginx.service: Deactivated successfully.", False),
    ],
)
def test_an_automatic_restart_does_not_make_a_service_a_job(analyze, line, is_service):
    restart = [(300, f"systemd[1]: {line}"), (300, "systemd[1]: Started nginx.service - A server.")]
    assert bool(periods(analyze(log_of({"b": [*outage(), *restart]})), SERVICE)) is is_service


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        (outage("redis", 700, 1500), [(600, 1500)]),
        ([*outage("redis", 601, 1201), *outage("mariadb", 602, 1202)], [(600, 1202)]),
        (outage("redis", 700)[:-1], [(600, None)]),
        (outage("redis", 1800, 2400), [(600, 1200), (1800, 2400)]),
    ],
)
def test_services_that_are_down_together_are_one_outage_of_their_guest(analyze, others, expected):
    assert periods(analyze(log_of({"b": [*outage(), *others]}), **TICKET), "ct:201") == expected


@pytest.mark.parametrize(("lines", "ticket"), [(outage(), {}), (outage()[:-1], TICKET)])
def test_the_headline_for_the_owner_names_the_failed_service(analyze, lines, ticket):
    assert analyze(log_of({"b": lines}), guest=201, **ticket).summary.headline.startswith("nginx in CT 201")


@pytest.mark.parametrize("name", ["ct201.log", "my journal.txt"])
def test_the_offered_command_reads_the_log_again(analyze, name):
    document = parse_document(json.loads(analyze(log_of({"b": outage()}), name).to_json()))
    assert f"--guest-log=201={name}" in shlex.split(analyze_command(document))


@pytest.mark.parametrize(
    ("log", "limit"),
    [
        (log_of({"b": [(30_000, "app[5]: up"), (40_000, "app[5]: up")]}, "%b %d %H:%M:%S"), "states no time zone"),
        (log_of({"b": outage(start=3000, end=3300)[1:2]}).split("\n", 1)[1], "begins only"),
        (log_of({"b": outage()[:1]}).rsplit("\n", 2)[0] + "\n", "last line"),
        ("".join(f"[{second:5}.000000] b {text}\n" for second, text in outage()), "has no dates"),
        (log_of({"b": outage()[:1]}), ""),
    ],
    ids=["no zone", "too late", "too early", "no dates", "complete"],
)
def test_the_brief_says_why_a_log_cannot_answer_the_ticket(analyze, log, limit):
    text = " ".join(brief_text(analyze(log, timezone="Asia/Tokyo", **TICKET).to_brief()).split())
    assert limit in text
    assert ("log of CT 201" in text) is bool(limit)
