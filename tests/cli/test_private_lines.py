"""Random strings in commands, failed logins, unrelated lines and custom units near an incident stay private."""

import json
import random
import re
import string

import pytest
from support.bundles.broken_references import files_after, files_before
from support.command_line import run
from support.simulations import compose
from support.simulations.cluster_simulation import write_tree

from pveforensics.migration.loading import load_document
from pveforensics.redaction.collect import Collector
from pveforensics.report.story.compose import StoryReport
from pveforensics.unattended.boot_text import mail_body

SUDO = "sudo[51]:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND="
TYPED = [
    SUDO + "/usr/sbin/qm guest exec 105 -- net user Administrator {}",
    SUDO + "/usr/sbin/iptables -A INPUT -j DROP -m comment --comment {}",
    SUDO + "/usr/bin/pvecm add {}",
    SUDO + "/usr/sbin/reboot -f {}",
    SUDO + "/usr/bin/logger TASK ERROR: {}",
    "CRON[52]: (root) CMD (curl -fsS https://uptime.example/beat/{})",
    "CRON[52]: (root) CMD (PIN={} /usr/local/bin/job || echo fatal error)",
    "sshd[53]: Invalid user {} from 192.0.2.90 port 50190",
    "sshd-session[53]: Failed password for invalid user {} from 192.0.2.90 port 50190 ssh2",
    "sshd[53]: error: maximum authentication attempts exceeded for {} from 192.0.2.90 port 50190 ssh2 [preauth]",
    "login[54]: FAILED LOGIN (1) on '/dev/tty1' FOR '{}', Authentication failure",
    "pvedaemon[55]: authentication failure; rhost=::ffff:192.0.2.90 user={0}@pve msg=no such user ('{0}@pve')",
    "IPCC.xs[55]: pam_unix(proxmox-ve-auth:auth): authentication failure; logname= uid=0 ruser= rhost=::1  user={}",
]
FREE_TEXT_OPTIONS = (
    "args",
    "cipassword",
    "ciuser",
    "description",
    "env",
    "smbios1",
    "sshkeys",
    "tags",
    "future-option",
)
OF_MADE_UP_PROGRAMS = [
    "systemd[1]: Started run-u12.service - /usr/local/bin/PROGRAM pdu2 {} 7.",
    "systemd[1]: Failed to start /root/PROGRAM {}.",
    "python3[60]: ansible-ansible.legacy.command Invoked with _raw_params=PROGRAM {} _uses_shell=False",
    'audit[61]: EXECVE argc=2 a0="PROGRAM" a1="{}"',
    "pvescheduler[62]: command '/srv/PROGRAM writer {} job-end' failed: exit code 1",
    "pvescheduler[62]: ERROR: Backup of VM 105 failed - /opt/PROGRAM.sh {} failed: No space left on device",
    "pvedaemon[63]: <root@pam> end task UPID:alpha:00001301:00006001:69B4C3B6:qmstart:105:root@pam: command 'PROGRAM {}' failed: exit code 2",
    "PROGRAM[64]: fatal error: PROGRAM --to {} failed: Connection refused",
    "PROGRAM[64]: running PROGRAM {}",
    "PROGRAM: + PROGRAM {}",
    "PROGRAM[64]: panic: cannot use SITE={}",
    "pvedaemon[63]: <root@pam> update CT 106: -entrypoint /PROGRAM {}",
    "pvedaemon[63]: <root@pam> update VM 105: -description Logins\n" + " " * 40 + "admin {}",
    *(f"pvedaemon[63]: <root@pam> update VM 105: -{option} a {{}} -vcpus 2" for option in FREE_TEXT_OPTIONS),
]
CUSTOM = [
    "systemd[1]: export-{}.service: Failed with result 'exit-code'.",
    "systemd[1]: backup@{}.service: Failed with result 'exit-code'.",
    "systemd[1]: Failed to start backup.service - Export for {} AG.",
    "systemd[1]: Failed to start Nightly export for {}.",
    "pve-ha-lrm[56]: hookscript error for 105 on pre-start: command '/var/lib/vz/snippets/{}.sh 105 pre-start' failed: exit code 1",
]
NOTIFICATIONS = [
    "pvescheduler[65]: ERROR: could not notify via target `a`: could not notify via endpoint(s): a: https://push.example/{}: Dns Failed",
    "perl[66]: could not notify via target `b`: https://pager.example:8443/v1/{}/enqueue: status code 403",
    "vzdump[67]: ERROR: could not notify via target `c`: http://192.0.2.80?to={}",
    "pve-ha-crm[68]: could not notify: https://a.example/{0}: status code 404 (redirected from https://b.example/{0})",
    "pvedaemon[69]: Could not test target: https://push.example/{}: Connection Failed: Connect error",
]
LOST = "corosync[15]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."
TEXTS = ("-o", "r.html", "--markdown", "r.md", "--jira", "r.jira", "--postmortem", "p.md", "--downtime", "d.csv")
TEXTS += ("--brief", "b.html")
ANALYZE = ("analyze", "../bundle", "--jobs", "1", "--json", "r.json", "--timeline", "t.csv", *TEXTS)


def plant(folder, templates, seed=0):
    """Write a log with a loss of quorum among the lines, and return their random strings."""
    chance = random.Random(seed)
    alphabet = string.ascii_lowercase + ("" if seed % 2 else string.ascii_uppercase + string.digits)
    planted = ["".join(chance.choices(alphabet, k=10)) for _ in templates]
    lines = [template.format(text) for template, text in zip(templates, planted, strict=True)]
    chance.shuffle(lines)
    log = "".join(f"2026-03-14T02:11:{second:02}Z alpha {line}\n" for second, line in enumerate([*lines, LOST, *lines]))
    write_tree({"syslog": log.encode()}, folder / "bundle")
    return planted


def outputs_of(folder, *arguments):
    """Run a command in a new directory, and return all that it printed and wrote, except the map."""
    folder.mkdir()
    done = run(*arguments, cwd=folder)
    assert done.returncode == 0, done.stderr
    files = [path.read_text() for path in folder.iterdir() if "PRIVATE" not in path.name]
    return "\n".join([done.stdout, done.stderr, *files])


def leaks(planted, text):
    return [text[max(found.start() - 80, 0) : found.end()] for found in re.finditer("|".join(planted), text)]


@pytest.mark.parametrize("seed", range(2))
def test_no_argument_or_failed_login_reaches_an_output(seed, tmp_path):
    planted = plant(tmp_path, TYPED, seed)
    report = outputs_of(tmp_path / "report", *ANALYZE)
    lines = outputs_of(tmp_path / "lines", "timeline", "--all", "../bundle")
    document = load_document((tmp_path / "report/r.json").read_bytes())
    mail = mail_body(StoryReport(document), document.summary.incidents)
    assert "quorum" in mail
    assert "qm guest exec 105 [withheld]" in report
    assert "qm guest exec 105 [withheld]" in lines
    assert leaks(planted, report + lines + mail) == []


@pytest.mark.parametrize("seed", range(2))
def test_no_argument_of_an_unknown_program_and_no_free_text_option_reaches_an_output(seed, tmp_path):
    program = "".join(random.Random(seed + 100).choices(string.ascii_lowercase, k=7))
    planted = plant(tmp_path, [line.replace("PROGRAM", program) for line in OF_MADE_UP_PROGRAMS], seed)
    settings = "".join(f"{option}: {text}\n" for option, text in zip(FREE_TEXT_OPTIONS, planted, strict=False))
    write_tree({"etc/pve/nodes/alpha/qemu-server/105.conf": f"{settings}cores: 2\n".encode()}, tmp_path / "bundle")
    report = outputs_of(tmp_path / "report", *ANALYZE)
    lines = outputs_of(tmp_path / "lines", "timeline", "--all", "../bundle")
    document = load_document((tmp_path / "report/r.json").read_bytes())
    mail = mail_body(StoryReport(document), document.summary.incidents)
    assert leaks(planted, report + lines + mail) == []
    for shown in (report, lines):
        assert f"{program} [withheld] failed: Connection refused" in shown
        assert "update VM 105: -description [withheld] -vcpus 2" in shown


@pytest.mark.parametrize("options", [(), ("--redact",)])
def test_no_path_of_a_failed_notification_reaches_an_output(options, tmp_path):
    planted = plant(tmp_path, [*NOTIFICATIONS, NOTIFICATIONS[0]], seed=1)
    job = f"INFO: starting new backup job: vzdump 105\nERROR: could not notify via target `d`: https://d.example/{planted[-1]}\n"
    task = "var/log/pve/tasks/6/UPID:alpha:00001301:00006001:69B4C3B6:vzdump:105:root@pam:"
    write_tree({task: f"{job}TASK OK\n".encode()}, tmp_path / "bundle")
    for command in (ANALYZE, ("timeline", "--all", "../bundle")):
        shown = outputs_of(tmp_path / command[0], *command, *options)
        assert leaks(planted, shown) == []
        assert "/********: Dns Failed" in shown


def test_a_report_of_an_older_release_is_rendered_without_them(tmp_path):
    planted = plant(tmp_path, TYPED)
    outputs_of(tmp_path / "new", *ANALYZE)
    stored = (tmp_path / "new/r.json").read_text().replace("CMD ([", "CMD (PIN=[")
    stored = stored.replace("********", planted[0]).replace("[withheld]", planted[0])
    assert f"ran `pvecm add {planted[0]}`" in stored
    (tmp_path / "old.json").write_text(stored)
    assert leaks(planted, outputs_of(tmp_path / "old", "render", "../old.json", *TEXTS)) == []


@pytest.mark.parametrize("option", ["--redact", "--no-logs"])
def test_the_options_cover_the_lines_around_the_evidence(option, tmp_path):
    planted = plant(tmp_path, ["hook[57]: greetings to {}"], seed=1)
    assert leaks(planted, outputs_of(tmp_path / "plain", *ANALYZE))
    assert leaks(planted, outputs_of(tmp_path / "analyzed", *ANALYZE, option)) == []
    assert leaks(planted, outputs_of(tmp_path / "rendered", "render", "../plain/r.json", option)) == []


def test_custom_units_and_scripts_are_private_names(tmp_path):
    standard = "Stopped target veritysetup.target - Local Verity Protected Volumes."
    identifying = [
        "app[58]: serverid: 9E7B0C55A1D24F63B8F01CE2743A6D91",
        "app[58]: ssh-ed25519 AAAAC3NzaC1lZDI1 ann@{}",
    ]
    planted = plant(tmp_path, [*CUSTOM, *identifying, f"systemd[1]: {standard}"], seed=1)
    for command in (ANALYZE, ("timeline", "--all", "../bundle")):
        shown = outputs_of(tmp_path / command[0], *command, "--redact")
        assert leaks([*planted, "9E7B0C55"], shown) == []
        assert standard in shown


def test_directory_and_openid_users_are_replaced_whole(tmp_path):
    task = "pvedaemon[16]: <USER> end task UPID:alpha:00001301:00006001:69B4C3B6:qmstop:105:USER: OK"
    users = ["{}@mail.example@sso", "ann@mail.example@{}", "ann@mail.example@sso!{}", "auth0|{}@sso", "o'{}@ad"]
    lines = [task.replace("USER", user.replace("{}", "{0}")) for user in users]
    lines += [SUDO.replace("ops", user) + "/usr/sbin/ifreload -a" for user in ("CORP\\{}", "{}\\ann", "ann@{}")]
    lines += ["sshd[53]: Accepted password for CORP\\\\{} from 192.0.2.90 port 50190 ssh2"]
    planted = plant(tmp_path, lines, seed=1)
    for command in (ANALYZE, ("timeline", "--all", "../bundle")):
        assert leaks(planted, outputs_of(tmp_path / command[0], *command, "--redact")) == []


def test_the_master_of_a_bridge_port_is_not_a_host():
    collector = Collector()
    for master in ("vmbr1", "bond0", "fwbr105i0", "hv01"):
        collector.read_field("master", master)
    assert list(collector.found["host"]) == ["hv01"]


def test_node_names_of_two_letters_are_replaced(tmp_path):
    names = {"alpha": "qx", "beta": "zv", "gamma": "k7"}

    def rename(text):
        return re.sub("|".join(names), lambda name: names[name[0]], text)

    files = compose.SCENARIOS["isolated-node-fenced"]().files
    renamed = {rename(path): rename(data.decode("latin-1")).encode("latin-1") for path, data in files.items()}
    renamed["qx/var/log/daemon.log"] = b"2026-03-14T02:11:00Z qx sync[9]: fatal error: copy from qx to zv failed\n"
    write_tree(renamed, tmp_path / "bundle")
    shown = outputs_of(tmp_path / "report", *ANALYZE, "--redact")
    assert len(json.loads((tmp_path / "report/r.json").read_text())["nodes"]) == len(names)
    assert leaks([rf"\b{name}\b" for name in names.values()], shown) == []


def test_requirements_changes_and_their_repairs_are_masked_and_redacted(tmp_path):
    for name, files in (("before", files_before()), ("bundle", files_after())):
        write_tree({path: text.encode() for path, text in files.items()}, tmp_path / name)
    analyze = (*ANALYZE, "--baseline", "../before")
    plain = outputs_of(tmp_path / "plain", *analyze)
    redacted = outputs_of(tmp_path / "redacted", *analyze, "--redact")
    rendered = outputs_of(tmp_path / "rendered", "render", "../plain/r.json", "--redact", *TEXTS)
    assert all(name in plain for name in ("bridge:zqbridge@oak", "zqoldbridge", "zqfilez"))
    assert leaks([r"zq\w*secret"], plain) == []
    assert leaks([r"\b[Zz]q[a-z]{3,}\b"], redacted + rendered) == []
