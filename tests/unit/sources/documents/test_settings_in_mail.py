"""A configuration file that was saved with the text of a mail around it still gives its settings."""

import pytest

from pveforensics.sources.documents import read_document

MAIL = "Hello,\n\nhere is the file.\nIt is from the first node.\nWe changed nothing.\n\n{}\nKind regards,\nThe operations team\n"
FILES = {
    "etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n",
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
