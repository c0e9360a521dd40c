"""What a report states and quotes of task logs and command output."""

import re

import pytest

from pveforensics.case import schema
from pveforensics.report.content import location_of
from pveforensics.report.page.quotes import Quotes
from pveforensics.rulepack import load_pack
from pveforensics.sources.documents import read_document

BACKUP = """INFO: starting new backup job: vzdump 300 301 --storage store
INFO: Starting Backup of VM 300 (lxc)
INFO: Backup started at 2026-03-14 02:00:00
INFO: CT Name: dns
INFO: Finished Backup of VM 300 (00:01:00)
INFO: Starting Backup of VM 301 (qemu)
INFO: Backup started at 2026-03-14 02:01:00
INFO: VM Name: web
ERROR: Backup of VM 301 failed - no space left on device
INFO: Failed at 2026-03-14 02:20:00
"""
SAR = """Linux 6.8.12-9-pve (alpha) \t03/14/2026 \t_x86_64_\t(4 CPU)

02:00:00 kbmemfree %memused
02:10:00 100 99.00
"""


def _dump(path, text):
    return read_document(path, text.encode(), None).snapshots[0]


def test_a_backup_log_states_its_failure_time_and_the_names_of_its_guests():
    fields = _dump("vzdump.log", BACKUP).fields
    assert (fields["failed_after_s"], fields["names"]) == ("1200", "ct:300=dns vm:301=web")


@pytest.mark.parametrize(("waited_s", "expected"), [(2, "1202"), (400, None)])
def test_the_failure_time_is_unknown_if_the_task_waited_before_its_first_timestamp(waited_s, expected):
    begun = 1773450000 - waited_s  # 2026-03-14 01:00:00 UTC
    name = f"UPID:alpha:00001000:00002000:{begun:08X}:vzdump::root@pam:"
    assert _dump(name, BACKUP).fields.get("failed_after_s") == expected


def test_only_assembled_text_is_derived():
    load = _dump("sar.txt", SAR)
    assert load.derived_texts == {load.rows[0]["text"]}
    assert not _dump("vzdump.log", BACKUP).derived_texts
    assert location_of(schema.Evidence(path="sar.txt", line=4, derived=True)) == "derived from sar.txt, line 4"


@pytest.mark.parametrize(("text", "inherited"), [("2026-03-14 02:00:00 ERROR: x", False), ("TASK ERROR: x", True)])
def test_a_timestamp_that_is_not_in_its_line_is_marked_as_inherited(text, inherited):
    line = schema.Evidence(path="task.log", line=1, text=text, written="2026-03-14 02:00:00")
    assert Quotes({"e": line}).quote("e").inherits_time is inherited


def test_no_stated_cause_has_a_pronoun_for_its_subject():
    pronoun = re.compile(r"(?:\[\[)?(?:it|its|they|their)\b", re.IGNORECASE)
    assert not [rule.id for rule in load_pack().rules if pronoun.match(rule.headline.because)]
