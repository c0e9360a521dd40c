"""The rows of the list and of the other activity show no secret, and a brief or `--redact` hides their names."""

import json

import pytest
from support.command_line import run
from support.simulations.cluster_simulation import write_tree

SECRETS = ("Xk7pLq92", "Vb3nRt55", "Qw8zHj41", "Lm2cYd76", "Zr5tGs18")
ACCOUNTS = ("mkessler", "tberger", "jnowak", "lwinter")
CLIENTS = ("203.0.113.71", "203.0.113.72", "office.brenner.example")
OTHER_GUEST = ("payroll", "VM 277", "vm:277", "vm-277")
OTHER_NAMES = ("quartzite", "invoices", "ledgerline", "goldtier", "dmzkanzlei", "192.168.77.9", "BC:24:11:5E:77:A1")
STOP = "UPID:quartzite:0000128F:000BE618:69B4C376:qmstop:103:mkessler@pve:"
START = "UPID:quartzite:00001290:000BE718:69B4C3B2:qmstart:103:tberger@pve:"
BACKUP = "UPID:quartzite:00001291:000BE818:69B4C3EE:vzdump:277:jnowak@pve:"
RESTART = "UPID:quartzite:00001292:000BE918:69B4C4A2:qmstart:103:tberger@pve:"
SUDO = "sudo[51]:  lwinter : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND="
LINES = (
    ("02:00:00", "CRON[2101]: (root) CMD (true)"),
    ("02:05:00", f"sshd[60]: Accepted password for lwinter from {CLIENTS[0]} port 5022 ssh2"),
    ("02:05:00", "sshd[60]: pam_unix(sshd:session): session opened for user lwinter(uid=1000) by (uid=0)"),
    ("02:06:00", f"sshd[61]: Accepted publickey for root from {CLIENTS[1]} port 5023 ssh2"),
    ("02:06:00", "sshd[61]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)"),
    ("02:06:30", f"sshd[62]: Accepted publickey for root from {CLIENTS[2]} port 5024 ssh2"),
    ("02:06:30", "sshd[62]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)"),
    ("02:07:00", f"{SUDO}/usr/sbin/pvesm set local --password {SECRETS[0]}"),
    ("02:08:00", f"pvedaemon[731]: <jnowak@pve> update VM 277: -cipassword {SECRETS[1]} -ciuser jnowak -cores 4"),
    ("02:08:30", "pvedaemon[731]: <jnowak@pve> update VM 277: -tags goldtier -name ledgerline -cores 2"),
    ("02:09:58", f"pvedaemon[731]: <mkessler@pve> starting task {STOP}"),
    ("02:10:02", f"pvedaemon[731]: <mkessler@pve> end task {STOP} OK"),
    ("02:10:20", f"pvedaemon[731]: <tberger@pve> update VM 103: -cipassword {SECRETS[2]} -ciuser tberger -onboot 0"),
    ("02:10:40", "pvedaemon[731]: <tberger@pve> update VM 103: -ipconfig0 ip=192.168.77.9/24 -tags goldtier -onboot 1"),
    (
        "02:10:50",
        "pvedaemon[731]: <tberger@pve> update VM 103: -net0 virtio=BC:24:11:5E:77:A1,bridge=dmzkanzlei -cores 1",
    ),
    ("02:10:58", f"pvedaemon[731]: <tberger@pve> starting task {START}"),
    ("02:10:59", f"pvedaemon[731]: <tberger@pve> end task {START} login of jnowak@pve failed: password={SECRETS[3]}"),
    ("02:11:58", f"pvedaemon[731]: <jnowak@pve> starting task {BACKUP}"),
    ("02:12:10", f"pvedaemon[731]: <jnowak@pve> end task {BACKUP} job errors"),
    ("02:12:59", f"pvedaemon[731]: <jnowak@pve> starting task {BACKUP.replace('00001291', '00001292')}"),
    ("02:13:00", f"pvestatd[9]: sync of payroll failed: error from {CLIENTS[0]} with password={SECRETS[4]}"),
    ("02:14:58", f"pvedaemon[731]: <tberger@pve> starting task {RESTART}"),
    ("02:15:00", f"pvedaemon[731]: <tberger@pve> end task {RESTART} OK"),
    ("02:30:00", "CRON[2201]: (root) CMD (true)"),
)
OUTPUTS = ("-o", "report.html", "--json", "report.json", "--markdown", "report.md", "--brief", "brief.html")


def analyze(folder, *options, node="quartzite"):
    """Return the text of each output by its name."""
    log = "".join(f"2026-03-14T{time}Z quartzite {message}\n" for time, message in LINES)
    files = {
        "var/log/syslog": log,
        "etc/pve/nodes/quartzite/qemu-server/103.conf": "cores: 2\nname: invoices\nonboot: 1\n",
        "etc/pve/nodes/quartzite/qemu-server/277.conf": "cores: 2\nname: payroll\n",
    }
    renamed = {
        path.replace("quartzite", node): text.replace("quartzite", node).encode() for path, text in files.items()
    }
    write_tree(renamed, folder / "bundle")
    done = run("analyze", "bundle", *OUTPUTS, *options, cwd=folder)
    assert done.returncode == 0, done.stderr
    return {"terminal": done.stdout + done.stderr} | {name: (folder / name).read_text() for name in OUTPUTS[1::2]}


def find_leaks(outputs, *private):
    found = ((name, text, text.find(word)) for name, text in outputs.items() for word in private)
    return [f"{name}: {text[max(0, start - 80) : start + 40]}" for name, text, start in found if start >= 0]


def rows_of(outputs):
    sequences = json.loads(outputs["report.json"])["sequences"]
    return [row for sequence in sequences for row in (*sequence["rows"], *sequence["activity"])]


@pytest.fixture(scope="module")
def plain(tmp_path_factory):
    return analyze(tmp_path_factory.mktemp("plain"))


@pytest.fixture(scope="module")
def redacted(tmp_path_factory):
    return analyze(tmp_path_factory.mktemp("redacted"), "--redact")


def test_the_rows_show_who_did_what_without_a_secret(plain):
    text = "\n".join(row["text"] for row in rows_of(plain))
    shown = (*ACCOUNTS, CLIENTS[0], "`pvesm`", "-onboot 0", "sync of payroll failed", "login of jnowak@pve failed")
    assert [words for words in shown if words not in text] == [], text
    assert text.count("“") == text.count("”")
    assert find_leaks(plain, *SECRETS) == []


def test_a_brief_has_the_rows_without_accounts_and_clients(plain):
    assert "An administrator stopped" in plain["brief.html"]
    assert find_leaks({"brief": plain["brief.html"]}, *ACCOUNTS, *CLIENTS) == []


def test_a_brief_about_one_guest_names_no_other(plain, tmp_path):
    outputs = analyze(tmp_path, "--guest", "103")
    assert "An administrator stopped" in outputs["brief.html"]
    assert find_leaks({"brief": outputs["brief.html"]}, *ACCOUNTS, *CLIENTS, *OTHER_GUEST) == []
    assert {guest for row in rows_of(outputs) for guest in row["guests"]} == {"vm:103"}
    warning = "Only the brief is for the guest's owner."
    assert [warning in each[OUTPUTS[1]] for each in (outputs, plain)] == [True, False]


def test_redaction_keeps_each_row_and_replaces_its_names(plain, redacted):
    assert find_leaks(redacted, *SECRETS, *ACCOUNTS, *CLIENTS, *OTHER_NAMES, "payroll") == []
    assert [(row["at"], row["kind"]) for row in rows_of(redacted)] == [
        (row["at"], row["kind"]) for row in rows_of(plain)
    ]


def test_redaction_replaces_a_node_with_an_ordinary_name_but_not_that_word_in_a_row(redacted, tmp_path):
    texts = [row["text"] for row in rows_of(analyze(tmp_path, "--redact", node="backup"))]
    assert texts == [row["text"] for row in rows_of(redacted)]
    assert any("A backup of VM 277" in text for text in texts)
