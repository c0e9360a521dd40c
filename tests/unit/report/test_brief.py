"""The brief is about one incident, names no person, and with --guest no other guest."""

import html
import re

import cases
import pytest
from many_guests import report_with_guests
from msgspec.structs import replace
from support.documents.anonymized import BriefWriter
from support.recordings.index import recording_path
from support.shared_cases import recording_case

import pveforensics
from pveforensics.case import schema
from pveforensics.case.document import case_document, make_document
from pveforensics.model.evidence import TIME_LIMIT, NotRead
from pveforensics.report.brief.html import brief_html
from pveforensics.report.brief.log_lines import select_lines
from pveforensics.report.completeness import may_lack_logs
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport

REPORT = schema.Document(
    schema=schema.SCHEMA,
    nodes=[schema.Node(name="hv1", addresses=["10.0.0.1"])],
    backups=[
        schema.GuestBackup(guest="vm:100", name="erp"),
        schema.GuestBackup(guest="ct:201", name="files"),
        schema.GuestBackup(guest="vm:202", name="globex"),
    ],
    changes=[schema.Change(actor=actor) for actor in ("ines@pve", "jo@corp!deploy", "backup", "HA")],
    events=[schema.Event(id="login", kind="session.opened", fields={"user": "kofi", "address": "10.0.0.90"})],
)
NOTICE = replace(REPORT, guest_story=schema.GuestStory(guest="vm:100", name="erp"))


def text_of(page):
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", page.partition("<main>")[2])).split())


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("ines@pve set it. kofi ran it.", "An administrator set it. An administrator ran it."),
        ("It was set by jo@corp!deploy.", "It was set by an API token."),
        (
            "terraform@pve!plan stopped it with the API token jo@corp!deploy.",
            "An API token stopped it with an API token.",
        ),
        ("It ended while root was logged in from 2001:db8::7.", "It ended while an administrator was logged in."),
        ("Then, kofi and root stopped it.", "Then, administrators stopped it."),
        ("backup ran `chown kofi /x`.", "An administrator ran `chown [account] /x`."),
        (
            "“Ines mailed raj@example.com from 10.0.0.90”",
            "“[account] mailed [account] from [address]”",
        ),
        ("The log was changed (now owner root, mode 0600).", "The log was changed (now owner [account], mode 0600)."),
        ("The root file system and storage backup on 10.0.0.20 were full.", None),
        ("HA started pve-container@201.service. The backup failed.", None),
    ],
)
def test_people_are_an_administrator_and_words_stay_words(sentence, expected):
    assert BriefWriter(REPORT).prose(sentence) == (expected or sentence)


def with_accounts(*accounts):
    guests = [schema.GuestBackup(guest="vm:100", name="zabbix"), schema.GuestBackup(guest="vm:101", name="ines-pc")]
    return BriefWriter(replace(REPORT, backups=guests, changes=[schema.Change(actor=actor) for actor in accounts]))


@pytest.mark.parametrize(
    ("account", "sentence"),
    [
        ("monitor@pve", "Monitor for this failure. The Ceph monitor on hv1 failed."),
        ("monitor", "Monitor for this failure. The Ceph monitor on hv1 failed."),
        ("check@ldap", "Check that the disk responds, and repeat the check."),
        ("restore", "Restore quorum."),
        ("replication@pve!sync", "Replication failed, so its replication was disabled."),
        ("cluster@pve", "pve-cluster was restarted."),
        ("zabbix@pve", "VM 100 (zabbix) was down."),
        ("ines@pve", "VM 101 (ines-pc) was down."),
        ("backup", "It logged “CT is locked (backup)”."),
    ],
)
def test_a_word_or_a_guest_is_no_account_because_one_is_called_so(account, sentence):
    assert with_accounts(account).prose(sentence) == sentence


@pytest.mark.parametrize(
    ("account", "sentence", "expected"),
    [
        ("monitor@pve", "monitor@pve stopped it.", "An administrator stopped it."),
        ("monitor", "monitor stopped it.", "An administrator stopped it."),
        (
            "monitor",
            "It was set by monitor no later than 10:00.",
            "It was set by an administrator no later than 10:00.",
        ),
        ("zabbix", "zabbix stopped VM 100 (zabbix).", "An administrator stopped VM 100 (zabbix)."),
        ("ines@pve", "The login of user Ines failed.", "The login of an administrator failed."),
        ("root", "/etc/subgid lacks the range root:44:1.", "/etc/subgid lacks the range 44:1."),
        ("root", "/etc/subuid lacks the range kofi:100000:65536.", "/etc/subuid lacks the range 100000:65536."),
        ("monitor@pve", "It ran `chown monitor /x`.", "It ran `chown [account] /x`."),
        ("root", "It ran `echo root:44:1`.", "It ran `echo [account]:44:1`."),
        ("root", "/home/dana/hook.sh is missing.", "/home/[account]/hook.sh is missing."),
        (
            "ines@pve",
            "/srv/Ines/iso and snapshot ines_1 are gone.",
            "/srv/[account]/iso and snapshot [account]_1 are gone.",
        ),
        ("ines@pve", "HA group ines was removed.", "HA group [account] was removed."),
        ("kofi", "kofi removed tank/kofi-old.", "An administrator removed tank/[account]-old."),
    ],
)
def test_an_account_is_a_person_only_where_it_acts_and_is_named_nowhere(account, sentence, expected):
    assert with_accounts(account).prose(sentence) == expected


@pytest.mark.parametrize(
    "line",
    [
        "sudo[7]: dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/qm stop 100",
        "<raj@ad!ci> end task UPID:hv1:0004F0:008A21:6B3447A6:qmstart:100:raj@ad!ci: OK",
        "sshd[9]: Accepted publickey for dana from 192.0.2.7 port 4 ssh2",
        "pam_unix(sudo:session): session opened for user root(uid=0) by dana(uid=1000)",
        '::ffff:192.0.2.7 - root@pam [29/12/2026:18:00:00 +0000] "GET / HTTP/1.1" 500 -',
    ],
)
def test_a_log_line_has_no_account_or_client_that_the_report_does_not_even_list(line):
    shown = BriefWriter(REPORT).log_line(f"{line} on 10.0.0.1")
    assert re.findall(r"dana|raj|root|@|!ci|192\.0", shown) == []
    assert "[account]" in shown
    assert shown.endswith("on 10.0.0.1")


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("CT 201 (files), VM 100 (erp) and VM 999 were down.", "VM 100 (erp) and other guests were down."),
        ("vm:201 filled the pool, which has 3 files.", "Another guest filled the pool, which has 3 files."),
        ("VM 100 is back. The data of CT 201 was old.", "VM 100 is back."),
        ("Job 201-0 and tap201i0 held it for 201 ms.", "Job [ID]-0 and tap[ID]i0 held it for 201 ms."),
        ("It removed /dump/files-export.raw.", "It removed /dump/[another guest]-export.raw."),
        (
            "Storage globex and rule keep_Globex failed.",
            "Storage [another guest] and rule keep_[another guest] failed.",
        ),
        ("“Moved files and CT 201 to erp”", "“Moved [another guest] and [another guest] to erp”"),
    ],
)
def test_a_notice_names_no_other_guest(sentence, expected):
    assert BriefWriter(NOTICE).prose(sentence) == expected
    assert BriefWriter(REPORT).prose(sentence) == sentence


def test_a_notice_quotes_no_line_about_another_guest():
    lines = ("starting service ct:201", "subvol-201-disk-0 is busy", "name files", "starting service vm:100")
    assert list(filter(None, map(BriefWriter(NOTICE).log_line, lines))) == ["starting service vm:100"]


def test_the_brief_of_a_recording_is_static_and_has_no_account_or_client():
    document = make_document(recording_case("access-log-owned-by-root-after"))
    # Without its short form, a step tells who was logged in.
    incidents = [
        replace(incident, response=[replace(step, short="") for step in incident.response])
        for incident in document.summary.incidents
    ]
    document = replace(document, summary=replace(document.summary, incidents=incidents))
    assert "root was logged in from 10.170.0.1" in report_html(document)
    page = brief_html(document)
    assert re.findall(r"\broot\b|10\.170\.0\.1\b", text_of(page)) == []
    assert "was restarted" in page
    assert re.findall(r"<script|script-src|href=|src=", page) == []


def test_the_notice_of_a_recording_has_no_other_guest_in_its_source():
    whole = make_document(recording_case("power-cut"))
    own, *others = dict.fromkeys(row.guest for row in whole.impact if row.incident == whole.summary.incident)
    numbers = "|".join(guest.partition(":")[2] for guest in others)
    mentions = re.compile(rf"(?i)(?:vm|ct)[ :-](?:{numbers})\b")
    assert mentions.search(brief_html(whole))
    page = pveforensics.analyze(recording_path("power-cut"), guest=own).to_brief()
    assert not mentions.search(page)
    assert own.upper().replace(":", " ") in text_of(page)


def test_hundreds_of_guests_are_grouped_and_lost_data_and_lasting_outages_are_stated():
    report = report_with_guests(400)
    fields = ("incident", "effect", "start", "end", "ongoing", "duration_s")
    outages = [
        schema.OutageRow(subject=row.guest, **{key: getattr(row, key) for key in fields}) for row in report.impact
    ]
    page = brief_html(replace(report, outages=outages))
    assert len(page) < 30_000
    assert re.findall(r'scope="row">.*?(\d+) guests', page) == ["100", "300"]
    assert "100 guests lost data" in text_of(page)
    assert re.search(r"Still affected: VM \d+", text_of(page))


def test_notes_and_the_cause_are_marked_and_those_of_other_incidents_are_left_out():
    document = cases.document(cases.fenced())
    document = StoryReport(document).doc
    notes = [
        schema.Annotation(text="Replaced the <cable>"),
        schema.Annotation(text="Earlier work", incident="i-other"),
        schema.Annotation(text="The switch rebooted.", incident=document.summary.incident, kind="cause"),
    ]
    text = text_of(brief_html(replace(document, annotations=notes)))
    assert "“Replaced the <cable>”" in text
    assert "The switch rebooted. (stated by the administrator)" in text
    assert [words for words in ("Earlier work", "Still unknown", "To determine") if words in text] == []


@pytest.mark.parametrize("name", cases.ALL)
def test_every_kind_of_report_has_a_brief(name):
    page = brief_html(case_document(cases.ALL[name]()))
    assert page.count("<h1>") == 1
    assert re.findall(r"<(?:script|img|iframe)", page) == []


def test_a_long_command_keeps_its_result_and_a_task_loses_its_numbers():
    texts = (
        f"hv1 pvescheduler[7]: 100-0: command '/usr/bin/ssh {'-o Option=yes ' * 40}' failed: exit code 255",
        "hv1 qm[8]: <root@pam> end task UPID:hv1:000004F0:00008A21:6B3447A6:qmstart:100:root@pam: timeout",
    )
    cited = [schema.Evidence(path="syslog", text=text, written="Mar 14 02:00:00") for text in texts]
    command, task = (line.text for line in select_lines([[line] for line in cited], BriefWriter(REPORT)))
    assert command.endswith("failed: exit code 255")
    assert task.endswith("UPID:…:qmstart:100:[account]: timeout")


@pytest.mark.parametrize(("path", "is_warned"), [("a/commands/lsblk.txt", False), ("a/commands/journal.txt", True)])
def test_only_an_incomplete_log_casts_doubt_on_the_events(path, is_warned):
    document = replace(cases.document(cases.fenced()), complete=False, not_read=[NotRead(path, TIME_LIMIT)])
    assert ("events may be missing" in brief_html(document)) is is_warned


def test_the_limit_on_findings_is_no_unread_log(monkeypatch):
    monkeypatch.setattr("pveforensics.findings.detect.FINDINGS_PER_RULE", 0)
    document = pveforensics.analyze(recording_path("power-cut"), jobs=1).document
    assert not document.complete
    assert not may_lack_logs(document)
    too_large = NotRead(document.bundles[0].name, "limit: the bundle has more than 9 files, so the rest was not read")
    assert may_lack_logs(replace(document, not_read=[*document.not_read, too_large]))
