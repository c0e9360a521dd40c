"""Lines without timestamps have an order if they are in one file."""

import pytest

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

BOOT = "[    0.000000] alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
SLOW = "[   40.000000] alpha pvestatd[1502]: status update time (6.114 seconds)"


@pytest.mark.parametrize(("lines", "is_after_boot"), [((BOOT, SLOW), True), ((SLOW, BOOT), False)])
def test_a_later_boot_does_not_explain_an_earlier_line(tmp_path, lines, is_after_boot):
    (tmp_path / "journal.txt").write_text("\n".join(lines) + "\n")
    case = analyze([str(tmp_path)], load_pack((), examples=False))
    assert any("had booted" in each.why for each in case.benign) is is_after_boot
