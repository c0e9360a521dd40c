"""The list of `--from` as spreadsheets and scripts save it."""

import os

import pytest

from pveforensics.errors import UsageError
from pveforensics.fleet.bundle_list import read_list

ROW = {"path": "in/may.tgz", "customer": "Höfer AG", "ticket": "7"}


@pytest.mark.filterwarnings("ignore:.*code page was guessed")
@pytest.mark.parametrize("encoding", ["utf-8", "cp1252", "utf-16-be"])
@pytest.mark.parametrize(
    "text",
    [
        "in/may.tgz,Höfer AG,7\n",
        'Open tickets, May\n\n"Ticket";"Path";"Customer"\n7;in/may.tgz;Höfer AG\n',
        "sep=;\nticket;customer;path\n7;Höfer AG;in/may.tgz\nsep=;\nticket;customer;path\n",
        "Export\t\t\npath\u00a0\tcustomer\tticket\nin/may.tgz\u00a0\tHöfer\u00a0AG\t7\n",
    ],
)
def test_the_header_is_found_below_a_title(text, encoding):
    assert read_list(text.replace("\n", "\r\n").encode(encoding), "list") == [ROW]


@pytest.mark.parametrize(
    ("data", "problem"),
    [
        (b"Datei;Kunde\nmay.tgz;Birch\n", "first row begins with 'Datei'"),
        (b"# Tickets 5/2026\nmay.tgz,Birch\n", "first row"),
        (b"Tickets 5/2026\nfile,customer\nmay.tgz,Birch\n", "no column named path"),
        (f"{__file__},Birch\npath,customer\n".encode(), "above the header"),
    ],
)
def test_a_list_that_could_be_misread_is_refused(data, problem):
    with pytest.raises(UsageError, match=f"^list: .*{problem}"):
        read_list(data, "list")


def test_the_name_of_an_existing_file_is_kept_exactly(tmp_path):
    path = tmp_path / "9\u202fAM.tgz"
    path.touch()
    assert read_list(os.fsencode(path) + b"\n", "list") == [{"path": str(path)}]
