"""The settings, the result store, the mail, the limits of the analysis and the unit files."""

import email
import email.policy
import gzip
import os
import re
import shutil
import signal
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from pveforensics.errors import InputError
from pveforensics.unattended import mail
from pveforensics.unattended.limited import AnalysisFailedError, run_limited
from pveforensics.unattended.mail_text import LONGEST_TEXT, Mail, MailPart
from pveforensics.unattended.settings import MIB, UnattendedSettings, read_settings
from pveforensics.unattended.store import ResultStore

SYSTEMD = Path(__file__).parents[3] / "packaging" / "systemd"
NOW = datetime(2027, 5, 20, 3, tzinfo=UTC)


def test_the_settings_file_lists_every_setting_with_its_default(tmp_path, capsys):
    text = re.sub(r"(?m)^#(?=[A-Z])", "", (SYSTEMD / "pveforensics.default").read_text())
    (tmp_path / "settings").write_text(text)
    assert set(re.findall(r"(?m)^(\w+)=", text.lower())) == set(UnattendedSettings.__struct_fields__) - {"problems"}
    assert read_settings(tmp_path / "settings") == UnattendedSettings()
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize(
    "line",
    ["KEEP_DAYS=soon", "KEEP_DAYS=0", "KEEP_DAY=3", "KEEP_DAYS", 'MAIL_TO="root', "MAIL_TO=-x", "ACCEPT_FILE=a.yaml"],
)
def test_a_bad_setting_gives_one_line_and_keeps_the_others(tmp_path, capsys, line):
    (tmp_path / "settings").write_text(f'MAIL_TO="root, ops@example.org" # both\n{line}\n')
    settings = read_settings(tmp_path / "settings")
    (message,) = capsys.readouterr().err.splitlines()
    assert message.startswith(f"{tmp_path / 'settings'}:2: ")
    assert settings == UnattendedSettings(mail_to="root, ops@example.org", problems=(message,))
    store = ResultStore(tmp_path / "check", settings)
    results = add_results(store, 300, 200)
    store.remove_old_results(NOW)
    assert store.results() == results


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize(
    ("line", "values"),
    [
        ("export KEEP_DAYS = 365d; # It's a year.", {"keep_days": 365}),
        ("KEEP_MAX_MIB=\u201c10 GB\u201d", {"keep_max_mib": 10_240}),
        ("SETTLE_SECONDS: 2min", {"settle_seconds": 120}),
        ("MAIL_TO=root; a@example.org b@example.org,", {"mail_to": "root, a@example.org, b@example.org"}),
        ("MAIL_TO=a@example.org On Call <b@example.org>", {"mail_to": "a@example.org, b@example.org"}),
        ('MAIL_TO="Doe, Jo" <a@example.org>', {"mail_to": "a@example.org"}),
        ('ACCEPT_FILE="/etc/a #1.yaml"', {"accept_file": "/etc/a #1.yaml"}),
    ],
)
def test_settings_are_read_as_people_type_them(tmp_path, line, values, encoding):
    (tmp_path / "settings").write_text(f"{line}\r\n", encoding=encoding)
    assert read_settings(tmp_path / "settings") == UnattendedSettings(**values)


@pytest.fixture
def send(monkeypatch):
    sent = []
    monkeypatch.setattr(mail, "_run_sendmail", sent.append)
    monkeypatch.setattr(mail, "await_forwarding", lambda _: mail.Forwarding())

    def send_and_parse(outgoing, **settings):
        assert mail.send_mail(UnattendedSettings(**settings), outgoing)
        return email.message_from_bytes(sent[-1], policy=email.policy.default)

    return send_and_parse


@pytest.mark.parametrize("subject", ["ü =?utf-8?q?a=0ABcc:_x?=", "==??utf-8?b?CkJjYzogeA==?=", "\udcff\0\x85Bcc: x"])
def test_a_subject_adds_no_header(send, subject):
    message = send(Mail(subject, "Text"))
    assert message.keys() == send(Mail("Plain", "Text")).keys()
    assert message["Subject"].isprintable()


@pytest.mark.parametrize(("steps", "shown"), [(100, 100), (400, 0)])
def test_a_long_text_has_all_steps_or_names_the_repair(send, steps, shown):
    parts = (MailPart("Simulation. " * 220, is_optional=True), MailPart("Repair\n" + "Step\n" * steps, ("Repair",)))
    message = send(Mail("Subject", parts[0].text + parts[1].text, parts), problems=("KEEP_DAY is unknown.",) * 200)
    text = message.get_body().get_content()
    assert len(text) <= LONGEST_TEXT
    assert (text.count("Repair"), text.count("Step"), text.count("KEEP_DAY")) == (1, shown, 1)
    assert next(message.iter_attachments()).get_content().count("Step") == steps


def add_results(store, *ages_in_days):
    results = [store.new_result(NOW - timedelta(days=age)) for age in ages_in_days]
    for result in results:
        with (result / "evidence.tgz").open("wb") as archive:
            archive.truncate(MIB)
    return results


@pytest.mark.parametrize(
    ("limits", "remaining"),
    [({}, 3), ({"keep_results": 2}, 2), ({"keep_days": 25}, 2), ({"keep_max_mib": 2}, 2), ({"keep_days": 1}, 1)],
)
def test_the_oldest_results_beyond_a_limit_are_removed(tmp_path, limits, remaining):
    store = ResultStore(tmp_path, UnattendedSettings(**limits))
    results = add_results(store, 30, 20, 10)
    store.remove_old_results(NOW)
    assert sorted(tmp_path.iterdir()) == results[-remaining:]


def test_nothing_but_own_files_is_removed(tmp_path):
    store = ResultStore(tmp_path / "boot", UnattendedSettings(keep_results=1))
    protected, annotated, _ = add_results(store, 3, 2, 1)
    (store.directory / "saved").mkdir()
    (store.directory / "20200101T000000Z").symlink_to("saved")
    foreign = [annotated / "postmortem.md", store.directory / "saved" / "evidence.tgz"]
    for path in (*foreign, annotated / ".report.html.0a1b2c"):
        path.touch()
    store.remove_old_results(NOW, [protected])
    assert all(path.exists() for path in (*foreign, protected / "evidence.tgz"))
    assert [path.name for path in annotated.iterdir()] == ["postmortem.md"]


@pytest.mark.parametrize(
    ("size", "limit_mib", "name"), [(100, 1, "report.html"), (2 * MIB, 1, "report.html.gz"), (100, 0, None)]
)
def test_the_report_is_attached_if_it_fits(tmp_path, send, size, limit_mib, name):
    (tmp_path / "report.html").write_bytes(b"x" * size)
    outgoing = Mail("Two\nlines", "Grüße\n.\nend", result=str(tmp_path), report=str(tmp_path / "report.html"))
    message = send(outgoing, attachment_max_mib=limit_mib)
    attachments = {part.get_filename(): part.get_payload(decode=True) for part in message.iter_attachments()}
    assert (message["To"], message["Subject"]) == ("root", "Two lines")
    assert message.get_body().get_content().startswith("Grüße\n.\nend\n")
    assert list(attachments) == ([name] if name else [])
    assert ("is not attached" in message.get_body().get_content()) == (name is None)
    if name == "report.html.gz":
        assert len(gzip.decompress(attachments[name])) == size


def fail_with(error):
    raise error


# The test process has threads, which the units do not.
@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
@pytest.mark.parametrize(
    ("work", "seconds", "reason"),
    [
        (lambda: os.kill(os.getpid(), signal.SIGKILL), 60, "memory limit"),
        (lambda: fail_with(MemoryError()), 60, "out of memory"),
        (lambda: fail_with(InputError("No file was recognized.")), 60, "No file was recognized"),
        (signal.pause, 0.01, "did not finish"),
    ],
)
def test_a_failed_analysis_has_a_reason(work, seconds, reason):
    with pytest.raises(AnalysisFailedError, match=reason):
        run_limited(work, seconds)


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="needs systemd-analyze")
def test_systemd_accepts_the_units(tmp_path):
    units = [tmp_path / path.name for path in SYSTEMD.glob("pveforensics-*")]
    for unit in units:
        text = (SYSTEMD / unit.name).read_text()
        unit.write_text(re.sub(r"/usr/libexec/pveforensics/\w+", "/bin/true", text))
    verified = subprocess.run(
        ["systemd-analyze", "verify", "--man=no", *units], capture_output=True, text=True, check=False
    )
    complaints = [line for line in verified.stderr.splitlines() if "pveforensics" in line]
    assert (len(units), verified.returncode, complaints) == (4, 0, [])


def directives(name):
    return {line for line in (SYSTEMD / name).read_text().splitlines() if re.match(r"\w+=", line)}


def test_both_services_have_the_same_limits_and_delay_nothing():
    boot, check = directives("pveforensics-boot.service"), directives("pveforensics-check.service")
    differing = {line.partition("=")[0] for line in boot ^ check}
    assert differing == {
        *("Description", "Type", "ExecStart", "ExecStopPost", "RemainAfterExit", "WantedBy"),
        *("RuntimeMaxSec", "TimeoutStartSec"),
    }
    assert {"Type=simple", "OOMPolicy=continue", "ProtectSystem=full", "Nice=19", "IOSchedulingClass=idle"} <= boot
    assert not [line for line in boot | check if line.startswith(("Before=", "Wants=", "Requires=", "RequiredBy="))]
