"""The brief of each recording has the words in its golden file. Run `make golden` after a change, and read the diff."""

from pathlib import Path

import pytest
from brief_text import brief_text
from shared_cases import shared_case
from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html

FIXTURES = Path(__file__).parents[1] / "fixtures"
RECORDINGS = {
    f"{path.parent.name}.{path.name.removesuffix(suffix)}": path
    for suffix in (".tar.xz", ".tgz")
    for path in FIXTURES.glob(f"*/*{suffix}")
}


class TextFile(SingleFileSnapshotExtension):
    file_extension = "txt"
    _write_mode = WriteMode.TEXT


@pytest.mark.parametrize("name", sorted(RECORDINGS))
def test_brief(name, snapshot):
    page = brief_html(make_document(shared_case(RECORDINGS[name])))
    assert brief_text(page) == snapshot(extension_class=TextFile)
