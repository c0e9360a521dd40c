"""With --redact, no output names the cluster, and the diagnosis still reads."""

import json
import re
import stat
import sys
import tarfile

import pytest
from support.shared_cases import demo_json

import pveforensics
from pveforensics.cli import main
from pveforensics.errors import LeakError
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.redaction.values import Rewriter
from pveforensics.resources import demo_bundle

LOG = """\
2026-11-22T11:13:10.1+00:00 quokka pmxcfs[38]: [quorum] crit: quorum_initialize failed: 2
2026-11-22T11:13:10.2+00:00 quokka cron[4]: report for wendelin is late
2026-11-22T11:13:10.3+00:00 quokka pvestatd[9]: storage 'tresor-nas' is not online
2026-11-22T11:13:10.5+00:00 quokka sshd[6]: Accepted password for wendelin from 10.9.8.7 port 5 ssh2
2026-11-22T11:13:11.1+00:00 quokka corosync[43]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
"""
COROSYNC = """\
nodelist {
  node {
    name: quokka
    nodeid: 2
    ring0_addr: 10.9.8.12
  }
}
totem {
  cluster_name: marzipan
}
"""
PRIVATE = ("quokka", "wendelin", "tresor", "10.9.8.", "marzipan", "bakery")
ALL_OUTPUTS = ("--json", "r.json", "--markdown", "r.md", "--timeline", "r.csv", "-v")


@pytest.fixture
def run(tmp_path, monkeypatch, capfd):
    node = tmp_path / "bakery-logs" / "quokka"
    (node / "etc/pve").mkdir(parents=True)
    (node / "syslog").write_text(LOG)
    (node / "etc/pve/corosync.conf").write_text(COROSYNC)
    (tmp_path / "out").mkdir()
    monkeypatch.chdir(tmp_path / "out")

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["pveforensics", *arguments])
        with pytest.raises(SystemExit) as leaving:
            main()
        return leaving.value.code, "".join(capfd.readouterr())

    return call


def leaks(text):
    return [name for name in PRIVATE if name in text.lower()]


def test_no_output_of_analyze_names_the_cluster(run, tmp_path):
    code, printed = run("analyze", "../bakery-logs", "--redact", *ALL_OUTPUTS)
    name_map = tmp_path / "out/redacted-postmortem.PRIVATE-map.json"
    written = "".join(path.read_text() for path in (tmp_path / "out").iterdir() if path != name_map)
    assert (code, leaks(printed + written)) == (0, [])
    assert "Free text written by people" in written
    assert stat.S_IMODE(name_map.stat().st_mode) == 0o600
    names = json.loads(name_map.read_text())["names"]
    assert (names["host"]["quokka"], names["ip"]["10.9.8.12"]) == ("node2", "198.18.1.2")
    assert names["ip"]["10.9.8.7"].startswith("198.18.1.")


def test_no_output_of_the_demo_names_a_node_or_a_guest(run, tmp_path):
    plain = json.loads(demo_json())
    names = {each["name"] for each in (*plain["nodes"], *plain["impact"]) if each.get("name")}
    code, printed = run("analyze", str(demo_bundle()), "--redact", "--redact-map", "../map.json", *ALL_OUTPUTS)
    outputs = printed + "".join(path.read_text() for path in (tmp_path / "out").iterdir())
    assert names >= {"alpha", "beta", "gamma"}
    assert (code, [name for name in names if name in outputs.lower()]) == (0, [])


def test_nodes_named_like_words_are_in_no_field_of_the_report(run, tmp_path):
    def renamed(text):
        return text.replace("alpha", "mail").replace("beta", "office").replace("gamma", "cloud")

    with tarfile.open(demo_bundle()) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            path = tmp_path / "words" / renamed(member.name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(renamed(archive.extractfile(member).read().decode("latin-1")).encode("latin-1"))
    code, _ = run("analyze", "../words", "--redact", "--json", "r.json")
    report = (tmp_path / "out/r.json").read_text()
    assert (code, re.findall(r"\b(?:mail|office|cloud)\b", report)) == (0, [])
    assert "lines on node3, node1 and node2" in report


@pytest.mark.parametrize(("name", "text"), [("gamma", "8 lines on gamma"), ("mail", "resolved node name 'mail' to")])
def test_the_final_check_notices_a_node(name, text):
    redactor = Redactor(read_map(None))
    redactor.collector.add_node(name, 1)
    redactor.check("report", redactor.rewriter.quote(text))
    with pytest.raises(LeakError):
        redactor.check("report", text)


@pytest.mark.parametrize("command", [("timeline", "--all", "--node", "quokka"), ("inventory", "-v")])
def test_other_commands_name_nothing(run, command):
    code, printed = run(*command, "../bakery-logs", "--redact")
    assert (code, leaks(printed)) == (0, [])
    assert "node2" in printed


def test_render_redacts_a_plain_report(run):
    run("analyze", "../bakery-logs", "--json", "plain.json")
    code, page = run("render", "plain.json", "--redact", "-o", "-")
    assert (code, leaks(page)) == (0, [])


@pytest.mark.usefixtures("run")
def test_the_python_api_redacts_the_case_and_keeps_the_map():
    first, second = (pveforensics.analyze("../bakery-logs", redact_map="map.json") for _ in range(2))
    assert leaks(first.to_json() + repr(first.events) + repr(first.findings) + repr(first.nodes)) == []
    assert first.to_json() == second.to_json()


def test_a_redactor_that_forgets_one_string_writes_nothing(run, tmp_path, monkeypatch):
    redact = Rewriter.text
    monkeypatch.setattr(
        Rewriter, "text", lambda self, text, *where: text if text == "marzipan" else redact(self, text, *where)
    )
    code, printed = run("analyze", "../bakery-logs", "--redact", "--json", "r.json")
    assert (code, leaks(printed), list((tmp_path / "out").iterdir())) == (2, [], [])
    assert "names.cluster" in printed


def test_a_forgotten_secret_writes_nothing(run, tmp_path, monkeypatch):
    (tmp_path / "bakery-logs/quokka/etc/pve/storage.cfg").write_text("cifs: nas\n\tpassword Kq7-x2Lm9w\n")
    redact = Rewriter.text
    monkeypatch.setattr(Rewriter, "text", lambda *given: redact(*given).replace("]: ", "]: Kq7-x2Lm9w "))
    code, printed = run("analyze", "../bakery-logs", "--redact", "--json", "r.json", "-v")
    assert (code, list((tmp_path / "out").iterdir())) == (2, [])
    assert "would contain a secret" in printed
    assert "Kq7" not in printed


def test_values_marked_only_in_the_configuration_are_redacted_from_the_logs(run, tmp_path):
    node = tmp_path / "bakery-logs/quokka"
    (node / "etc/pve/storage.cfg").write_text("cifs: nas\n\tpassword Kq7-x2Lm9w\n")
    (node / "etc/pve/user.cfg").write_text("user:ottilie@pve:1:0:Otti:Zwygart:::x:\ngroup:confiserie:ottilie@pve::\n")
    (node / "syslog").write_text(LOG.replace("is late", "is late: ottilie Zwygart confiserie Kq7-x2Lm9w"))
    code, printed = run("timeline", "--all", "../bakery-logs", "--redact")
    assert code == 0
    assert re.search(r"is late: user\d name\d group1 \*{8}", printed)


@pytest.mark.parametrize(
    "command",
    [
        ("analyze", "../bakery-logs/missing.tgz"),
        ("render", "../bakery.json"),
        ("render", "../bakery-logs/quokka/syslog"),
        ("timeline", "../bakery-logs", "--node", "typo"),
    ],
)
def test_errors_name_nothing(run, command):
    code, printed = run(*command, "--redact")
    assert (code in (2, 3), leaks(printed)) == (True, [])


def test_the_refusal_of_two_clusters_names_neither(run, tmp_path):
    message = "pmxcfs[38]: [status] notice: update cluster info (cluster name  {}, version = 3)"
    for node, cluster in (("quokka", "marzipan"), ("wendelin", "bakery")):
        (tmp_path / f"{node}.log").write_text(f"2026-11-22T11:13:10+00:00 {node} {message.format(cluster)}\n")
    code, printed = run("analyze", "../quokka.log", "../wendelin.log", "--redact")
    assert (code, leaks(printed)) == (2, [])
    assert "from cluster 'cluster'" in printed


def test_a_node_named_like_a_word_is_replaced_in_an_explanation():
    redactor = Redactor(read_map(None))
    redactor.collector.add_node("mail", 1)
    fields = redactor.rewriter.fields({"why": "the `df` output of mail is missing", "error": "mail queued"})
    assert fields == {"why": "the `df` output of node1 is missing", "error": "mail queued"}


def test_a_user_whose_cut_name_begins_a_word_is_not_found_in_that_word():
    redactor = Redactor(read_map(None))
    redactor.collector.add("user", "automation@pve")
    assert redactor.rewriter.quote("automati pts/0 automatically") == "user1 pts/0 automatically"
    redactor.check("report", '"automatic": true')
    with pytest.raises(LeakError):
        redactor.check("report", "automati pts/0")


def test_a_share_with_blanks_in_its_name_is_replaced_whole():
    redactor = Redactor(read_map(None))
    redactor.collector.read_field("share", "Clés Zwygart")
    assert redactor.rewriter.quote("cannot mount Clés Zwygart") == "cannot mount share1"


def test_a_search_finds_a_node_in_a_relative_clause():
    redactor = Redactor(read_map(None))
    redactor.collector.add_node("spare", 1)
    fields = redactor.rewriter.fields({"why": "it needs vmbr1, which spare does not have"})
    assert fields == {"why": "it needs vmbr1, which node1 does not have"}


def test_a_damaged_map_stops_the_run(run, tmp_path):
    (tmp_path / "map.json").write_text("{ no map")
    code, _ = run("analyze", "../bakery-logs", "--redact-map", "../map.json")
    assert (code, list((tmp_path / "out").iterdir())) == (2, [])


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("QUOKKA-2 and quokka.bakery.org:8006", "node3 and node2.a.example:8006"),
        (
            "new backup job UPID:backup:0A:0B:0C:vzdump:1:root@pam:",
            "new backup job UPID:node1:0A:0B:0C:vzdump:1:root@pam:",
        ),
        ("from 10.1.2.3:22 (ip-10-1-2-3)", "from 198.18.1.101:22 (ip-198-18-1-101)"),
        ("FW 16.00.10.00 on 127.0.0.1 mask 255.255.255.0", "FW 16.00.10.00 on 127.0.0.1 mask 255.255.255.0"),
        ("reboot   tty1 6.8.12-4-pve", "reboot   tty1 6.8.12-4-pve"),
        ("enxa0b1c2d3e4f5 is A0:B1:C2:D3:E4:F5", "enx020000000001 is 02:00:00:00:00:01"),
        ("ata-ST4000NM0035_ZC1ABCDE-part1", "ata-ST4000NM0035_serial1-part1"),
        ("<wendelin@head-office!grafana7> ok", "<user1@realm1!token1> ok"),
        (r"mnt-pve-cold\x2dstore.mount /mnt/pve/cold-store", "mnt-pve-storage1.mount /mnt/pve/storage1"),
        ("port a0b1.c2d3.e4f5 of ip-10-7-7-5", "port 0200.0000.0001 of ip-198-18-1-101"),
        ("--repository otti@pbs@farside:vault7", "--repository user1@pbs@host1:storage1"),
        ("bind CN=Otti Zwygart,OU=Users failed", "bind CN=name1 name2,OU=Users failed"),
        ("connect to mx.zwygart.swiss[10.7.7.5]:25", "connect to host1.a.example[198.18.1.101]:25"),
        ("zfs-import@tankard.service: zone 'znshop'", "zfs-import@pool1.service: zone 'net1'"),
        ("local:iso/Zwygart-2024.iso in /srv/zwygart/dump", "local:iso/file1.iso in /srv/share1/dump"),
        ("ide2: local:iso/Clé de Zwygart.iso,media=cdrom", "ide2: local:iso/file1.iso,media=cdrom"),
        ("hostpci0: mapping=gpu-zwygart,pcie=1", "hostpci0: mapping=mapping1,pcie=1"),
        ("virtiofs0: zwygart-scans,cache=auto", "virtiofs0: mapping1,cache=auto"),
        ("virtiofs1: cache=auto,dirid=media", "virtiofs1: cache=auto,dirid=mapping1"),
        ("mp0: /akten/Otti Zwygart,mp=/in", "mp0: /share3,mp=/in"),
        (r"CIFS: VFS: \\quokka\Akten Zwygart has not responded", r"CIFS: VFS: \\node2\share2 has not responded"),
        ("update CT 100: -mp1 mp=/in,volume=/zwygart -cores 2", "update CT 100: -mp1 mp=/in,volume=/share1 -cores 2"),
        ("mp0: /mnt/data,mp=/data", "mp0: /mnt/data,mp=/data"),
        ("lxc.mount.entry: /dev/ttyUSB0 dev/ttyUSB0 none", "lxc.mount.entry: /dev/ttyUSB0 dev/ttyUSB0 none"),
        ("lvremove 'pve/snap_vm-100-disk-0_pre_audit'", "lvremove 'pve/snap_vm-100-disk-0_[text]'"),
        ("snapshot name 'before-audit' already used", "snapshot name '[text]' already used"),
        ("update VM 100: -description Ask Jo first -cores 2", "update VM 100: -description [text] -cores 2"),
    ],
)
def test_forms_of_names(line, expected):
    redactor = Redactor(read_map(None))
    for nodeid, name in enumerate(("backup", "quokka", "quokka-2"), 1):
        redactor.collector.add_node(name, nodeid)
    redactor.collector.read_text(line)
    assert redactor.rewriter.quote(line) == expected


@pytest.mark.parametrize("command", [("timeline",), ("inventory",), ("analyze", "-o", "-")])
def test_a_map_that_no_summary_names_is_named_on_standard_error(run, monkeypatch, capfd, tmp_path, command):
    monkeypatch.setattr(sys, "argv", ["pveforensics", *command, "../bakery-logs", "--redact"])
    with pytest.raises(SystemExit):
        main()
    printed = capfd.readouterr()
    [written] = (tmp_path / "out").iterdir()
    assert f"map (do not share): {written.name}" in printed.err
    assert written.name not in printed.out
    assert written.name not in run(*command, "../bakery-logs", "--redact", "-q")[1]
