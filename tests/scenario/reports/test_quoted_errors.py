"""Below its top, a story quotes an error once, whether or not the headline has to shorten it."""

import pytest
from support.bundles.repair_logs import RepairLog

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import tell_report


@pytest.mark.parametrize("words", [1, 20])
def test_the_error_of_a_backup_is_quoted_once(words):
    log = RepairLog()
    log.say(100, "vzdump[901]: INFO: Starting Backup of VM 100 (qemu)")
    log.say(107, f"vzdump[901]: ERROR: Backup of VM 100 failed - the frobnicator refused{' again' * words}")
    story = tell_report(make_document(log.analyze())).story
    top, row = (statement for statement in story.statements if "frobnicator" in statement.text)
    assert (top.part in ("title", "lead"), bool(row.at), row.text.count("frobnicator")) == (True, True, 1)
