"""The merged logs around an incident: their order, notes, limits, secrets and redaction."""

import datetime as dt
import json

import pytest
from support.bundles.busy_nodes import BusyNodes, second_of
from support.checks.invariants import logs_are_shown

import pveforensics
from pveforensics.excerpts.relevance import STORM
from pveforensics.excerpts.steps import LEADING
from pveforensics.migration.loading import load_document
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.sources.logs.scan import line_keeper

START = dt.datetime(2026, 5, 12, 9, 0, tzinfo=dt.UTC)
COROSYNC_CONF = """nodelist {
  node {
    name: kiwi
    nodeid: 1
    ring0_addr: 10.9.0.1
  }
  node {
    name: quince
    nodeid: 2
    ring0_addr: 10.9.0.2
  }
}
totem {
  cluster_name: orchard
  version: 2
}
"""
USUAL = [(-900, f"{program}[7]: ready") for program in ("cron", "sshd", "pveproxy", "rsyslogd")]
KIWI = [
    *USUAL,
    (-20, "gardener[31]: watering bed one"),
    (2, "corosync[900]:   [KNET  ] link: host: 2 link: 0 is down"),
    (900, "gardener[31]: done"),
]
QUINCE = [
    *USUAL,
    (0, "kernel: igb 0000:03:00.0 eno1: igb: eno1 NIC Link is Down"),
    (2, "corosync[901]:   [KNET  ] link: host: 1 link: 0 is down"),
    (8, "corosync[901]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."),
    (8, "corosync[901]:   [QUORUM] Members[1]: 2"),
    (8, "pmxcfs[800]: [status] notice: node lost quorum"),
    (900, "gardener[32]: done"),
]


def log_text(node, lines, fraction=".000000"):
    return "".join(
        f"{START + dt.timedelta(seconds=second):%Y-%m-%dT%H:%M:%S}{fraction}+00:00 {node} {text}\n"
        for second, text in sorted(lines, key=lambda line: line[0])
    )


def write_bundle(folder, kiwi=(), quince=()):
    (folder / "kiwi/etc/pve").mkdir(parents=True)
    (folder / "kiwi/etc/pve/corosync.conf").write_text(COROSYNC_CONF)
    (folder / "quince").mkdir()
    (folder / "kiwi/syslog").write_text(log_text("kiwi", [*KIWI, *kiwi]))
    (folder / "quince/syslog").write_text(log_text("quince", [*QUINCE, *quince]))
    return folder


def lines_of(case):
    return [line for excerpt in case.log_excerpts for line in excerpt.lines]


def find(case, text):
    (line,) = [line for line in lines_of(case) if text in line.text]
    return line


def word(number):
    """Return a word without digits, so that lines with different words are no storm."""
    return "".join("ghijklmnop"[int(digit)] for digit in str(number))


def chatter(first, last):
    return [
        (second, f"gardener[31]: checked the bed {word(abs(second))} and found it in order")
        for second in range(first, last)
    ]


def test_lines_of_all_nodes_are_merged_and_explained(tmp_path):
    case = pveforensics.analyze(write_bundle(tmp_path))
    (excerpt,) = case.log_excerpts
    assert [line.node for line in excerpt.lines[:4]] == ["kiwi", "quince", "kiwi", "quince"]
    assert (excerpt.omitted, excerpt.incomplete_nodes) == (0, ())
    assert [line.text for line in excerpt.lines if line.routine] == ["watering bed one"]
    assert find(case, "NIC Link is Down").routine is False
    assert find(case, "host: 2 link").note == "Host 2 is quince"
    assert find(case, "Members[1]").note == "Members: quince"
    assert not list(logs_are_shown(case))


def test_lines_are_on_the_common_clock(tmp_path):
    case = pveforensics.analyze(write_bundle(tmp_path), clock_offsets={"kiwi": -25})
    assert find(case, "watering").at.iso() == "2026-05-12T09:00:05.000Z"


def test_lines_in_the_repeated_hour_keep_their_pass(tmp_path):
    first_pass = [(second, f"gardener[32]: round {word(abs(second))}") for second in range(-30, 1_800, 600)]
    second_pass = [(-1_700, "cron[7]: awake"), (-20, "gardener[32]: second round"), *QUINCE]
    lines = [*first_pass, *sorted(second_pass, key=lambda line: line[0])]
    half_past_two = dt.datetime(2026, 10, 25, 2, 30, tzinfo=dt.UTC)
    text = "".join(f"{half_past_two + dt.timedelta(seconds=at):%b %d %H:%M:%S} quince {line}\n" for at, line in lines)
    (tmp_path / "syslog").write_text(text)
    case = pveforensics.analyze(tmp_path, timezone="Europe/Vienna", year=2026)
    assert find(case, "round").at.iso() == "2026-10-25T01:29:40.000Z"


def test_a_line_in_two_logs_appears_once_and_a_repeated_line_twice(tmp_path):
    twice = [(4, "gardener[32]: knock"), (4, "gardener[32]: knock")]
    write_bundle(tmp_path, quince=twice)
    (tmp_path / "quince/journal.txt").write_text(log_text("quince", [*QUINCE, *twice], fraction=""))
    texts = [line.text for line in lines_of(pveforensics.analyze(tmp_path))]
    assert texts.count("knock") == 2
    assert texts.count("[status] notice: node lost quorum") == 1


def test_the_window_limits_the_lines(tmp_path):
    case = pveforensics.analyze(write_bundle(tmp_path), since="2026-05-12T08:59:50Z")
    assert lines_of(case)[0] == find(case, "NIC Link is Down")


def test_storms_are_cut_and_every_omitted_line_is_counted(tmp_path):
    storm = [(3, f"gardener[31]: pump {number} is busy") for number in range(300)]
    flood = [(4, f"planter[33]: seed {word(number)}") for number in range(1500)]
    case = pveforensics.analyze(write_bundle(tmp_path, kiwi=[*storm, *flood]))
    (excerpt,) = case.log_excerpts
    assert sum("pump" in line.text for line in excerpt.lines) == STORM + 1
    assert len(excerpt.lines) == LEADING.lines
    assert len(excerpt.lines) + excerpt.omitted == 1800 + 7
    assert excerpt.incomplete_nodes == ("kiwi",)
    assert not list(logs_are_shown(case))


def test_a_large_log_keeps_the_lines_around_its_events(tmp_path):
    case = pveforensics.analyze(write_bundle(tmp_path, quince=chatter(-9_000, 9_000)))
    assert (tmp_path / "quince/syslog").stat().st_size > line_keeper.WHOLE
    (excerpt,) = case.log_excerpts
    seconds = (excerpt.end.us - excerpt.start.us) // 1_000_000 + 1
    assert sum("checked the bed" in line.text for line in excerpt.lines) == seconds
    stored = (tmp_path / "quince/syslog").read_text().splitlines()
    assert all(stored[line.line - 1].endswith(line.text) for line in excerpt.lines if line.node == "quince")


def test_a_node_whose_lines_were_not_kept_is_not_silent(tmp_path):
    write_bundle(tmp_path)
    (tmp_path / "kiwi/syslog").write_text(log_text("kiwi", [*USUAL, *chatter(-9_000, 9_000)]))
    case = pveforensics.analyze(tmp_path)
    (excerpt,) = case.log_excerpts
    assert excerpt.incomplete_nodes == ("kiwi",)
    assert excerpt.omitted == pytest.approx((excerpt.end.us - excerpt.start.us) / 1_000_000, rel=0.1)


def test_secrets_are_masked(tmp_path):
    key = ["-----BEGIN RSA PRIVATE KEY-----", *["Qk9keU9mS2V5" * 5] * 4, "VGFpbA==", "-----END RSA PRIVATE KEY-----"]
    secrets = [
        (-800, "gardener[31]: mounting with password=Tr0wel-9xQ"),
        (3, "pvedaemon[31]: retrying with Tr0wel-9xQ"),
        (3, "gardener[31]: mounting with password=Sp4de-77zK"),
        *((4, f"deploy[40]: {line}") for line in key),
    ]
    case = pveforensics.analyze(write_bundle(tmp_path, kiwi=secrets))
    assert find(case, "retrying").text == "retrying with ********"
    for secret in ("Tr0wel", "Sp4de", "Qk9keU9m", "VGFpbA"):
        assert secret not in case.to_json()


def test_redaction_keeps_only_known_lines(tmp_path):
    plain = pveforensics.analyze(write_bundle(tmp_path))
    stored = load_document(plain.to_json().encode())
    redacted = pveforensics.analyze(tmp_path, redact=True)
    for excerpts in (redacted.log_excerpts, Redactor(read_map(None)).redact_document(stored).log_excerpts):
        (excerpt,) = excerpts
        assert (len(excerpt.lines), excerpt.omitted) == (6, 1)
        assert list(excerpt.incomplete_nodes) == [excerpt.lines[1].node]
        assert not any(text in repr(excerpt) for text in ("watering", "kiwi", "quince"))


def test_the_excerpts_can_be_left_out(tmp_path):
    case = pveforensics.analyze(write_bundle(tmp_path), logs=False)
    assert case.findings
    assert json.loads(case.to_json())["log_excerpts"] == []


def test_the_result_of_a_task_is_not_shown_at_the_time_at_which_the_task_began(tmp_path):
    upid = f"UPID:kiwi:00000E9E:0000FBCF:{int(START.timestamp()):08X}:vzdump:201:root@pam:"
    error = "got unexpected control message:"
    started = (0, f"vzdump[3741]: <root@pam> starting task {upid}")
    ended = (40, f"vzdump[3741]: <root@pam> end task {upid} {error}")
    tasks = tmp_path / "kiwi/var/log/pve/tasks/0"
    tasks.mkdir(parents=True)
    (tasks / upid).write_text(f"INFO: Starting Backup of VM 201 (lxc)\nTASK ERROR: {error}\n")
    (tmp_path / "kiwi/syslog").write_text(log_text("kiwi", [*USUAL, started, ended, (900, "gardener[31]: done")]))

    case = pveforensics.analyze(tmp_path)

    assert [line.at.as_datetime() for line in lines_of(case) if error in line.text] == [
        START + dt.timedelta(seconds=40)
    ]


@pytest.mark.parametrize("chatter", [0, 3 * LEADING.lines], ids=["quiet log", "full excerpt"])
def test_the_last_line_before_a_crash_is_shown_however_routine_it_is(tmp_path, chatter):
    nodes = BusyNodes(tmp_path).crash(3000, 3100)
    for second in range(2900, 3000):
        nodes.log(second, "pmxcfs[121]: [status] notice: received log")
    nodes.log(3000, "pmxcfs[121]: [status] notice: received log")
    # The same message after the boot makes that line the middle of a storm.
    nodes.log(3130, *["pmxcfs[121]: [status] notice: received log"] * 3)
    nodes.log(3101, *(f"{'abcdefg'[number % 7]}{number}d[5]: ready" for number in range(chatter)))
    before = [line for line in lines_of(nodes.analyze()) if second_of(line.at) <= 3000]
    assert (second_of(before[-1].at), before[-1].program) == (3000, "pmxcfs")
