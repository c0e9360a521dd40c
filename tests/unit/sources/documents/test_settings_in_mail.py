"""A configuration file that was saved with the text of a mail around it still gives its settings."""

import pytest

from pveforensics.sources.documents import read_document

MAIL = "Hello,\n\nhere is the file.\nIt is from the first node.\nWe changed nothing.\n\n{}\nKind regards,\nThe operations team\n"
FILES = {
    "etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n",
    "etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n",
    "etc/pve/datacenter.cfg": "ha: shutdown_policy=migrate\n",
}


def settings(path, text):
    return [(setting.key, setting.value) for setting in read_document(path, text.encode(), None).settings]


@pytest.mark.parametrize("path", FILES)
def test_prose_around_a_file_changes_no_setting(path):
    assert settings(path, MAIL.format(FILES[path])) == settings(path, FILES[path]) != []


@pytest.mark.parametrize("path", FILES)
def test_without_its_name_such_a_mail_is_no_configuration(path):
    assert read_document("mail.txt", MAIL.format(FILES[path]).encode(), None) is None


LISTS = {
    "alpha/etc/pve/ha/resources.cfg": "vm: 100\n\nct: 101\n",
    "alpha/var/log/dpkg.log": "2026-03-13 22:01:06 upgrade corosync:amd64 3.1.7-pve3 3.1.9-pve1\n",
    "alpha/var/log/pve/tasks/index": "UPID:alpha:000F4240:05F5E100:69B4C0B0:vzstart:200:root@pam: 69B4C0B2 OK\n",
}


@pytest.mark.parametrize("path", LISTS)
def test_prose_around_a_list_loses_no_row(path):
    plain, mailed = (read_document(path, text.encode(), None) for text in (LISTS[path], MAIL.format(LISTS[path])))
    assert (mailed.kind, len(mailed.snapshots[0].rows)) == (plain.kind, len(plain.snapshots[0].rows))


@pytest.mark.parametrize("content", ["", "vm: 100\nstate stopped\n"], ids=["no section", "lost indentation"])
def test_unreadable_ha_resources_do_not_count_as_read(content):
    assert read_document("alpha/etc/pve/ha/resources.cfg", MAIL.format(content).encode(), None) is None
