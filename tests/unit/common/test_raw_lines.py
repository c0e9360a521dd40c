"""What remains of raw lines. The parts between « and » are withheld."""

import re

import pytest

from pveforensics.common.marks import WITHHELD
from pveforensics.common.raw_lines import ProgramTrust, shown_line, shown_part, shown_with_context, trust_in
from pveforensics.rulepack import load_pack

HEAD = "Mar 14 02:12:11 alpha "


@pytest.mark.parametrize(
    "marked",
    [
        HEAD + "kernel: IN=vmbr0 SRC=192.0.2.9 serial WDC9x7Kq2",
        HEAD + "pvedaemon[7]: /usr/bin/swtpm is missing at /usr/bin/qm line 8.",
        HEAD + "systemd-udevd[7]: Process '/usr/local/bin/unlock «sda tulip»' failed with exit code 9.",
        HEAD + "systemd[1]: Ignoring invalid environment assignment: SITE=«tulip»",
        HEAD + "offsite[7]: logging in to nas01 as admin with «Xk7pLq92» or «Herbst!26»",
        HEAD + 'offsite[7]: level=error site=«tulip» tries=3 msg="connection refused"',
        HEAD + "offsite: mc «alias set --to tulip» exited with status 1",
        HEAD + "offsite[7]: running out of space on /dev/nvme0n1p3 since 2026-03-14T02:00:00Z",
        "<30>1 2026-03-14T02:12:11Z alpha offsite 7 - - using «Xk7pLq92»",
        "INFO: + upload «tulip»",
        HEAD + "pvedaemon[7]: start failed: command '/usr/bin/kvm -id 100 «-name 'a' -fw_cfg 'name=opt/key,string=tul»",
        "  Process: 7 ExecStart=/opt/agent «tulip» (code=exited, status=1/FAILURE)",
        "  Process: 7 ExecStart=/usr/bin/pveproxy start (code=exited, status=1/FAILURE)",
        "WATCHDOG_MODULE=ipmi_watchdog",
        "args: «-fw tulip»",
        "\tpost-up /root/register «tulip»",
    ],
)
def test_user_text_is_withheld_and_the_error_stays(marked):
    shown = re.sub("«.*?»", WITHHELD, marked)
    assert shown_line(re.sub("[«»]", "", marked)) == shown
    assert shown_line(shown) == shown


def test_a_part_of_a_line_loses_what_the_line_loses():
    line = HEAD + "pvedaemon[7]: command '/opt/hook one tulip' failed: exit code 1"
    assert shown_part("/opt/hook one tulip", line) == f"/opt/hook {WITHHELD}"
    assert shown_part("tulip' failed", line) == f"{WITHHELD}' failed"
    assert shown_part("exit code 1", line) == "exit code 1"


def test_a_neighbor_that_continues_an_unseen_message_is_withheld():
    cited, further = HEAD + "kernel: error", " " * 30 + "tulip"
    assert [line.strip() for line in shown_with_context([further], cited, [further])] == [WITHHELD, cited, "tulip"]


def test_every_program_of_a_signature_is_known():
    programs = {program for signature in load_pack((), examples=False).signatures for program in signature.programs}
    assert {program for program in programs - {"*"} if trust_in(program) is ProgramTrust.UNKNOWN} == set()
