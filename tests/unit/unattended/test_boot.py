"""The boot unit on a simulated node, with shell scripts in place of journalctl, ssh and sendmail."""

import email
import email.policy
import json
import os
from types import SimpleNamespace

import msgspec
import pytest

from pveforensics.collector.collection import CollectionResult
from pveforensics.collector.received_archive import MissingNode
from pveforensics.errors import InputError
from pveforensics.unattended import boot, boot_report, election, forwarder, nightly, peers
from pveforensics.unattended import mail as mailing
from pveforensics.unattended.__main__ import dispatch
from pveforensics.unattended.boot_state import (
    WATCH_FILE,
    BootState,
    MailedFinding,
    RebootAnalysis,
    UnexpectedReboot,
    read_state,
)
from pveforensics.unattended.limited import AnalysisFailedError
from pveforensics.unattended.previous_boot import CurrentBoot

PROGRAMS = {
    "journalctl": "for word; do case $word in --boot=*) boot=${word#*=};; UNIT=*) unit=.sysinit;; "
    "--identifier=*) boot=forwarder;; esac; done\n"
    'cat "$NODE/journal/$boot$unit"',
    "ssh": 'echo "$@" >>"$NODE/ssh-calls"\nfor word; do case $word in root@*) cat "$NODE/peers/${word#*@}"; exit;; esac; done',
    "sendmail": 'cat >"$NODE/mails/$(ls "$NODE/mails" | wc -l)"',
}
RESET = MailedFinding(
    rule="self-fence", subject="node:lime", severity="high", affected=frozenset(), first_us=1, last_us=2
)


class PowerCut(BaseException):
    pass


class Node:
    """The node `lime`. Its waits take no time, and `on_sleep` can change the world during each of them."""

    def __init__(self, root, monkeypatch):
        self.root, self.state_directory = root, root / "state" / "boot"
        self.boot = CurrentBoot("boot0", 1_800_000_000, 30)
        self.waited_s, self.collections = 0, []
        self.on_sleep = lambda: None
        for name in ("bin", "journal", "peers", "mails", "pve"):
            (root / name).mkdir()
        for name, script in PROGRAMS.items():
            self.install(name, script)
        (root / "settings").write_text("MIN_FREE_MIB=0\n")
        monkeypatch.setenv("PATH", f"{root / 'bin'}:{os.environ['PATH']}")
        monkeypatch.setenv("NODE", str(root))
        monkeypatch.setenv("STATE_DIRECTORY", str(root / "state"))
        monkeypatch.setenv("PVEFORENSICS_SETTINGS", str(root / "settings"))
        clock = SimpleNamespace(sleep=self._sleep, monotonic=lambda: self.waited_s, time=lambda: self.waited_s)
        monkeypatch.setattr(forwarder, "time", clock)
        monkeypatch.setattr(mailing, "time", clock)
        monkeypatch.setattr(boot, "time", clock)
        monkeypatch.setattr(election, "time", clock)
        monkeypatch.setattr(boot, "_POLL_S", 300)
        monkeypatch.setattr(boot, "current_boot", lambda: self.boot)
        monkeypatch.setattr(boot, "node_name", lambda: "lime")
        monkeypatch.setattr(peers, "COROSYNC_CONF", root / "corosync.conf")
        monkeypatch.setattr(peers, "PVE_DIRECTORY", root / "pve")
        monkeypatch.setattr(boot_report, "collect_archive", self._collect)
        monkeypatch.setattr(boot_report, "run_limited", lambda work: work())
        monkeypatch.setattr(boot_report, "_analyze", self._analyze)
        self.missing = ()

    def install(self, name, script):
        (self.root / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.root / "bin" / name).chmod(0o755)

    def _sleep(self, seconds):
        self.waited_s += seconds
        self.on_sleep()

    def _collect(self, archive, request):
        self.collections.append(request)
        archive.write_bytes(b"evidence")
        return CollectionResult(self.missing, ())

    def _analyze(self, result, *_):
        (result / "report.html").write_text("<html>")
        return RebootAnalysis("Cause: unknown.", "The summary.", (RESET,))

    def restart(self, *, stops_unit=False, stops_sysinit=False, journal="persistent", uptime_s=30):
        """End the boot ten minutes after its start, and begin the next one."""
        ended = self.boot
        self.boot = CurrentBoot(f"boot{int(ended.boot_id[4:]) + 1}", ended.started_s + 700, uptime_s)
        if stops_unit:
            (self.state_directory / WATCH_FILE).unlink(missing_ok=True)
        last = {
            "_BOOT_ID": ended.boot_id,
            "__REALTIME_TIMESTAMP": f"{ended.started_s + 600}000000",
            "__MONOTONIC_TIMESTAMP": "600000000",
        }
        entries = {} if journal == "volatile" else {"-1": last}
        if journal != "warnings only":
            entries["0.sysinit"] = {"JOB_TYPE": "start"}
        if journal == "persistent":
            entries[f"{ended.boot_id}.sysinit"] = {"JOB_TYPE": "stop" if stops_sysinit else "start"}
        for name, entry in entries.items():
            (self.root / "journal" / name).write_text(json.dumps(entry))

    def reboot_cleanly(self, journal="persistent"):
        self.restart(stops_unit=True, stops_sysinit=True, journal=journal)

    def join_cluster(self, online=("fig", "lime", "plum")):
        names = ("fig", "lime", "plum")
        blocks = "".join(f"  node {{\n    name: {name}\n    ring0_addr: {name}-ring\n  }}\n" for name in names)
        (self.root / "corosync.conf").write_text(f"nodelist {{\n{blocks}}}\n")
        members = {name: {"id": 1, "online": int(name in online)} for name in names}
        (self.root / "pve" / ".members").write_text(json.dumps({"nodelist": members}))

    def set_peer(self, address, unit="running", *, rebooted=True, **fields):
        reboot = UnexpectedReboot(boot_id=f"{address}0", started_s=1_800_000_000, restarted_s=1_800_000_700)
        state = BootState(boot_id=f"{address}1", pending=(reboot,) if rebooted else (), **fields)
        (self.root / "peers" / address).write_text(f"Welcome\n{unit}\n{msgspec.json.encode(state).decode()}\n")

    def run(self):
        return dispatch(["boot"])

    def run_until_power_cut(self):
        def cut():
            self.on_sleep = lambda: None
            raise PowerCut

        self.on_sleep = cut
        with pytest.raises(PowerCut):
            self.run()

    @property
    def mails(self):
        files = sorted((self.root / "mails").iterdir())
        return [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in files]

    @property
    def subjects(self):
        return [mail["Subject"] for mail in self.mails]

    @property
    def text(self):
        return " ".join(self.mails[-1].get_body().get_content().split())


@pytest.fixture
def node(tmp_path, monkeypatch):
    return Node(tmp_path, monkeypatch)


@pytest.fixture
def fenced(node):
    node.join_cluster()
    node.restart()
    return node


@pytest.mark.parametrize("journal", ["persistent", "volatile", "warnings only"])
def test_a_reset_is_mailed_once_and_a_clean_reboot_never(node, journal):
    node.run()
    node.reboot_cleanly(journal)
    assert (node.run(), node.mails, node.collections, node.waited_s) == (0, [], [], 0)
    node.restart(journal=journal)
    assert node.run() == 0
    node.run()
    node.reboot_cleanly(journal)
    node.run()
    assert node.subjects == ["Unexpected reboot of lime. Cause: unknown"]
    assert "The summary." in node.text
    assert [part.get_filename() for part in node.mails[0].iter_attachments()] == ["report.html"]
    assert (len(node.collections), node.waited_s) == (1, 300)


def test_the_first_boot_after_enabling_is_judged_by_the_journal(node):
    node.restart()
    node.run()
    assert node.subjects == ["Unexpected reboot of lime. Cause: unknown"]
    assert node.collections[0].since_epoch_s == 1_800_000_600 - 7 * 86_400


def test_enabling_the_unit_days_after_a_crash_sends_nothing(node):
    node.restart(uptime_s=3 * 86_400)
    node.run()
    assert node.mails == []


def test_a_reset_during_a_hung_shutdown_is_mailed(node):
    node.run()
    node.restart(stops_unit=True)
    node.run()
    assert len(node.mails) == 1


def test_an_old_crash_in_a_journal_that_became_volatile_is_not_mailed_again(node):
    node.restart()
    node.run()
    node.reboot_cleanly("volatile")
    node.run()
    assert len(node.mails) == 1


@pytest.mark.parametrize(("is_clean", "listed"), [(False, 2), (True, 1)])
def test_a_reboot_before_the_mail_does_not_lose_it(node, is_clean, listed):
    node.restart()
    node.run_until_power_cut()
    node.restart(stops_unit=is_clean, stops_sysinit=is_clean)
    node.run()
    assert len(node.mails) == 1
    assert node.text.count("after an unclean shutdown") == listed


def test_a_reboot_loop_is_mailed_without_waiting(node):
    for _ in range(2):
        node.restart()
        node.run_until_power_cut()
    node.restart()
    node.waited_s = 0
    node.run()
    assert (node.subjects, node.collections, node.waited_s) == (["Unexpected reboot of lime (no report)"], [], 0)


@pytest.mark.parametrize(
    ("step", "error", "command"),
    [
        ("run_limited", AnalysisFailedError("The analysis ran out of memory."), "analyze evidence.tgz"),
        ("collect_archive", InputError("The collection failed."), "analyze --ssh root@lime"),
    ],
)
def test_a_failed_step_gives_a_short_notice(node, monkeypatch, step, error, command):
    def fail(*_):
        raise error

    monkeypatch.setattr(boot_report, step, fail)
    node.restart()
    node.run()
    assert str(error) in node.text
    assert command in node.text


def test_too_little_free_space_gives_a_notice_without_collecting(node, monkeypatch):
    monkeypatch.setattr("shutil.disk_usage", lambda _: SimpleNamespace(free=2**20))
    node.restart()
    node.run()
    assert "only 1 MiB of free space" in node.text
    assert node.collections == []


def test_a_failed_mail_leaves_the_result_and_covers_no_other_node(fenced, capsys):
    fenced.install("sendmail", "echo 'queue is full' >&2; exit 75")
    fenced.set_peer("plum")
    assert fenced.run() == 1
    (stored,) = fenced.state_directory.glob("*/mail.txt")
    assert "The summary." in stored.read_text()
    assert f"(queue is full). The result is stored in {stored.parent}." in capsys.readouterr().err
    assert read_state(fenced.state_directory).mailed == ()
    assert read_state(fenced.state_directory).mailed_findings == ()


def test_the_wait_for_missing_nodes_is_bounded(fenced):
    fenced.join_cluster(online=["lime"])
    fenced.missing = (MissingNode("fig", "No route to host"),)
    fenced.run()
    assert fenced.waited_s == 900 + 300
    assert "fig could not be collected (No route to host)." in fenced.text


def test_the_first_rebooted_node_mails_for_all(fenced):
    fenced.set_peer("fig", "exited", rebooted=False)
    fenced.set_peer("plum-ring")
    fenced.run()
    assert fenced.subjects == ["Unexpected reboot of lime, plum. Cause: unknown"]
    assert set(read_state(fenced.state_directory).mailed) == {"boot0", "plum-ring0"}
    assert read_state(fenced.state_directory).mailed_findings == (RESET,)
    assert "-oHostKeyAlias=plum -- root@plum-ring" in (fenced.root / "ssh-calls").read_text()


def after_the_settling(node, change):
    node.on_sleep = lambda: change() if node.waited_s > 300 else None


@pytest.mark.parametrize(("sender", "has_begun"), [("fig", False), ("plum", True)])
def test_a_node_is_silent_once_another_has_mailed_for_it(fenced, sender, has_begun):
    fenced.set_peer(sender, is_sender=has_begun)
    after_the_settling(fenced, lambda: fenced.set_peer(sender, "exited", rebooted=False, mailed=("boot0",)))
    assert (fenced.run(), fenced.mails, fenced.collections) == (0, [], [])
    assert read_state(fenced.state_directory).pending == ()


def test_one_failed_connection_to_the_sender_causes_no_second_mail(fenced):
    fenced.set_peer("fig")
    changes = [
        lambda: fenced.set_peer("fig", "exited", rebooted=False, mailed=("boot0",)),
        (fenced.root / "peers" / "fig").unlink,
    ]

    def change():
        changes.pop()()

    after_the_settling(fenced, change)
    fenced.run()
    assert fenced.mails == []


@pytest.mark.parametrize("fate", ["failed", "unreachable", "mailed only its own", "hangs"])
def test_a_node_takes_over_from_a_sender_that_does_not_cover_it(fenced, monkeypatch, fate):
    monkeypatch.setattr(election, "_POLL_S", 2000)
    changes = {
        "failed": lambda: fenced.set_peer("fig", "failed", is_sender=True),
        "unreachable": (fenced.root / "peers" / "fig").unlink,
        "mailed only its own": lambda: fenced.set_peer("fig", "exited", rebooted=False, mailed=("fig0",)),
        "hangs": lambda: None,
    }
    fenced.set_peer("fig")
    after_the_settling(fenced, changes[fate])
    fenced.run()
    assert len(fenced.mails) == 1
    assert fenced.waited_s > 300


def test_a_node_without_the_unit_is_not_waited_for(fenced):
    (fenced.root / "peers" / "fig").write_text("\ndead\n")
    fenced.run()
    assert (fenced.subjects, fenced.waited_s) == (["Unexpected reboot of lime. Cause: unknown"], 300)


LOST = "could not notify via target `mail-to-root`: At least one recipient has to be specified!\n"
NOTIFIED = "notified via target `chat`\n"


@pytest.mark.parametrize("unit", ["boot", "check"])
def test_a_mail_that_the_forwarder_lost_is_sent_by_the_next_run(node, monkeypatch, unit):
    monkeypatch.setattr(nightly, "find_checking_peer", lambda _: "fig")
    (node.root / "journal" / "forwarder").write_text(LOST)
    node.restart()
    assert (node.run(), read_state(node.state_directory).mailed) == (1, ())
    attempts = len(node.mails)
    assert attempts > 1
    (node.root / "journal" / "forwarder").write_text(NOTIFIED)
    node.reboot_cleanly()
    assert (dispatch([unit]), dispatch([unit])) == (0, 0)
    assert (len(node.mails), len(node.collections)) == (attempts + 1, 1)
    assert read_state(node.state_directory).mailed_findings == (RESET,)


@pytest.mark.parametrize(
    ("messages", "recipients", "copies"),
    [("", "root", 1), (LOST + NOTIFIED, "root", 2), (LOST, "root,a@example.org", 2), (LOST, "a@example.org", 1)],
)
def test_a_broken_target_does_not_flood_the_others(node, messages, recipients, copies):
    (node.root / "journal" / "forwarder").write_text(messages)
    (node.root / "settings").write_text(f"MIN_FREE_MIB=0\nMAIL_TO={recipients}")
    node.restart()
    assert (node.run(), len(node.mails)) == (0, copies)


@pytest.mark.parametrize(("version", "mails"), [({}, 0), ({"schema": "pveforensics.boot/2"}, 1)])
def test_the_state_of_an_older_peer_is_trusted_but_not_that_of_a_newer_format(fenced, version, mails):
    (fenced.root / "peers" / "fig").write_text(f"exited\n{json.dumps({'mailed': ['boot0'], **version})}\n")
    fenced.run()
    assert len(fenced.mails) == mails
