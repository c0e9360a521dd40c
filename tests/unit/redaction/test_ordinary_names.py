"""A name that is an ordinary word is replaced where its position identifies it, and stays elsewhere."""

import pytest

from pveforensics.bundle.inputs import open_bundles
from pveforensics.model import Evidence, Options
from pveforensics.model.case import Annotation
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.sources.read import read_sources


def redactor_with(kind, name):
    redactor = Redactor(read_map(None))
    redactor.collector.add(kind, name)
    return redactor


@pytest.mark.parametrize(
    ("kind", "line"),
    [
        ("guest", "lxc.uts.name = {}"),
        ("guest", "100    {}    ok      12s     1.2 GiB"),
        ("guest", "failed to stat '/srv/exports/{}/disk.raw'"),
        ("user", "crontab[812]: ({0}) BEGIN EDIT ({0})"),
        ("user", "usermod[812]: add '{}' to group 'sudo'"),
        ("user", "postfix/local[812]: 6240A1D0041: to=<{0}>, orig_to=<{0}>, relay=local"),
        ("user", "PWD=/root ; USER=root ; COMMAND=/usr/bin/chage --maxdays 90 {}"),
        ("user", "path=/etc/sudoers.d/{} type=file"),
        ("storage", "umount: /mnt/{}: target is busy."),
        ("storage", "access denied by server while mounting nas:/volume2/{}"),
        ("host", "### [{}] ip route ###"),
        ("pool", "{0}/disks /{0}/disks zfs rw,xattr 0 0"),
    ],
)
def test_a_position_identifies_a_known_name(kind, line):
    assert redactor_with(kind, "office").rewriter.quote(line.format("office")) == line.format(f"{kind}1")


@pytest.mark.parametrize(
    ("kind", "name", "line"),
    [
        ("guest", "archive", "INFO: archive file size: 1MB"),
        ("guest", "images", "failed to stat '/mnt/pve/local/images/100/disk.raw'"),
        ("guest", "services", "path=/etc/services type=file"),
        ("guest", "running", "pve-vm-9.0/100:28873::running:0:1799507814"),
        ("user", "manager", "Starting user@0.service - User Manager for UID 0..."),
        ("host", "pve", "Mounted mnt-pve-local.mount - /mnt/pve/local."),
    ],
)
def test_a_word_of_a_standard_message_stays(kind, name, line):
    assert redactor_with(kind, name).rewriter.quote(line) == line


@pytest.mark.parametrize("kind", ["guest", "user"])
def test_a_short_name_that_is_no_word_is_replaced_anywhere(kind):
    assert redactor_with(kind, "ola").rewriter.quote("sync: ola is done") == f"sync: {kind}1 is done"


def redactor_of_listing(tmp_path, listing):
    (tmp_path / "output.txt").write_text(listing)
    redactor = Redactor(read_map(None))
    with open_bundles([str(tmp_path / "output.txt")]) as bundle:
        redactor.learn_sources(read_sources(bundle, ()))
    return redactor


def test_a_reader_identifies_the_name_in_a_row_that_no_form_knows(tmp_path):
    row = "105 office unknown 2048 32.00 1234"
    redactor = redactor_of_listing(tmp_path, f"VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n{row}\n")
    assert redactor.rewriter.quote(row) == row.replace("office", "vm105")
    assert redactor.rewriter.quote("105 office chairs") == "105 office chairs"


def test_a_row_keeps_the_word_beside_the_name(tmp_path):
    redactor = redactor_of_listing(tmp_path, "VMID Status Lock Name\n201 running backup backup\n")
    assert redactor.rewriter.quote("201 running backup backup") == "201 running backup ct201"


@pytest.mark.parametrize(
    ("path", "shown"),
    [
        ("local/commands/gateway-replies.txt", "local/commands/gateway-replies.txt"),
        ("gateway/commands/gateway-routes.txt", "guest1/commands/gateway-routes.txt"),
        ("local/commands/gateway-status.txt", "local/commands/guest1-status.txt"),
    ],
)
def test_only_a_file_name_that_the_collector_chose_stays(path, shown):
    assert redactor_with("guest", "gateway").redact(Evidence(path, 1, "", "")).path == shown


@pytest.mark.parametrize(
    ("name", "typed", "shown"),
    [
        ("accounting", "called the owner of accounting", "called the owner of guest1"),
        ("accounting", "Accounting is back, and so is the accounting VM.", "guest1 is back, and so is the guest1 VM."),
        ("accounting", "cloned it as accounting-2", "cloned it as guest1-2"),
        ("backup", "the backup ran late, so we paused backup jobs", "the backup ran late, so we paused backup jobs"),
        ("manager", "restarted pve-manager", "restarted pve-manager"),
    ],
)
def test_a_note_keeps_a_name_only_where_it_is_plainly_a_word(name, typed, shown):
    redactor = redactor_with("guest", name)
    assert redactor.redact(Annotation(None, typed, None)).text == shown
    assert redactor.redact(Options(cause=typed)).cause == shown


def test_the_type_of_a_key_is_no_name():
    redactor = Redactor(read_map(None))
    redactor.collector.read_field("similar", "/etc/ssh/ssh_host_ed25519_key /etc/ssh/quokka_key")
    assert redactor.rewriter.quote("ssh2: ED25519 of quokka") == "ssh2: ED25519 of name1"
