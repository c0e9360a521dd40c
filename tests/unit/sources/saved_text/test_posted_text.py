"""Text as people post it: shortened messages, markup, lost indentation and pasted rule files."""

from pathlib import Path

import pytest

from pveforensics.errors import RulePackError
from pveforensics.model import Case
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.load import file_entries
from pveforensics.sources.saved_text import inline_markup

HEAD = "2026-03-14T02:13:07+00:00 alpha "
LOST = f"{HEAD}pmxcfs[900]: [status] notice: node lost quorum"
ETC_PVE = {
    "corosync.conf": "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: alpha\nnodeid: 1\n}\nnode {\nname: beta\nnodeid: 2\n}\n}\n",
    "storage.cfg": "zfspool: data\npool data\ncontent images\n",
    "ha/resources.cfg": "vm: 100\nstate started\n",
    "nodes/alpha/qemu-server/100.conf": "memory: 512\nname: web\nscsi0: data:vm-100-disk-0,size=1G\n",
}


def analyze_files(folder: Path, files: dict[str, str]) -> Case:
    for name, text in files.items():
        path = folder / "alpha" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return analyze([str(folder)], load_pack())


def rules_of(folder: Path, files: dict[str, str]) -> set[str]:
    return {finding.rule for finding in analyze_files(folder, files).findings}


@pytest.mark.parametrize(
    "line",
    [
        LOST.replace("[", r"\[").replace("]", r"\]"),
        f"[COLOR=rgb(184, 49, 47)][B]{LOST}[/B][/COLOR]",
        LOST.replace("lost", "[u]lost[/u]"),
        LOST.replace("lost", "**lost**"),
        f"{HEAD}pmxcfs: node lost quorum",
        f"{HEAD}pmxcfs[900]: notice: node lost quorum",
    ],
)
def test_a_posted_line_is_recognized(tmp_path: Path, line: str) -> None:
    assert "lost-quorum" in rules_of(tmp_path, {"post.txt": f"{line}\n"})


@pytest.mark.parametrize("end", ["", " [...]", ", sti…"])
def test_a_message_without_its_end_is_recognized(tmp_path: Path, end: str) -> None:
    line = f"{HEAD}kernel: nfs: server nas not responding{end}\n"
    assert "nas-not-responding" in rules_of(tmp_path, {"post.txt": line})


def test_text_that_only_resembles_markup_is_kept() -> None:
    lines = [rf"{HEAD}CRON[7]: (root) CMD (grep a\_b)", "100 blocks [1/1] [U]", f"{HEAD}qemu[8]: *** stopped ***"]
    assert inline_markup.find_escapes(lines) is None
    assert inline_markup.find_forum_tags(lines) is None
    assert inline_markup.find_emphasis(lines) is None


@pytest.mark.parametrize(
    ("jobs", "is_reported"),
    [("", True), (None, False), ("cat: /etc/pve/replication.cfg: Permission denied\n", False)],
)
def test_only_a_readable_file_shows_that_there_is_no_job(tmp_path: Path, jobs: str | None, is_reported: bool) -> None:
    files = ETC_PVE if jobs is None else {**ETC_PVE, "replication.cfg": jobs}
    rules = rules_of(tmp_path, {f"etc/pve/{name}": text for name, text in files.items()})
    assert ("no-disk-on-candidate" in rules) == is_reported
    assert "etc-pve-read-only" not in rules


@pytest.mark.parametrize("jobs", [None, "cat: /etc/pve/replication.cfg: Permission denied\n"])
def test_a_recursive_copy_without_the_file_has_no_job(tmp_path: Path, jobs: str | None) -> None:
    status = '{"mode":"active","results":{},"state":"active","timestamp":1773450000}'
    files = {**ETC_PVE, "nodes/alpha/lrm_status": status, **({"replication.cfg": jobs} if jobs else {})}
    rules = rules_of(tmp_path, {f"etc/pve/{name}": text for name, text in files.items()})
    assert ("no-disk-on-candidate" in rules) == (jobs is None)


@pytest.mark.parametrize(
    ("then", "is_lost"), [("loop take too long (31 seconds)", True), ("status change wait_for_quorum => slave", False)]
)
def test_a_master_that_keeps_waiting_has_no_quorum(tmp_path: Path, then: str, is_lost: bool) -> None:
    later = HEAD.replace(":07", ":47" if is_lost else ":12")
    log = f"{HEAD}pve-ha-crm[5]: status change lost_manager_lock => wait_for_quorum\n{later}pve-ha-crm[5]: {then}\n"
    assert ("lost-quorum" in rules_of(tmp_path, {"ha.log": log})) == is_lost


@pytest.mark.parametrize(("left", "is_one_node"), [("2", True), ("2 3", False)])
def test_the_only_node_that_left_is_the_fenced_one(tmp_path: Path, left: str, is_one_node: bool) -> None:
    log = (
        f"{HEAD}corosync[4]:   [TOTEM ] A new membership (1.2a) was formed. Members left: {left}\n"
        f"{HEAD}corosync[4]:   [TOTEM ] Failed to receive the leave message. failed: {left}\n"
        f"{HEAD.replace(':13:', ':15:')}pve-ha-crm[5]: fencing: acknowledged - got agent lock for node 'beta'\n"
    )
    findings = analyze_files(tmp_path, {"syslog": log}).findings
    proof = (line.text for finding in findings if "beta" in finding.nodes for line in finding.evidence)
    assert any("[TOTEM ]" in text for text in proof) == is_one_node


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("id: a\nfind:\n\t- as: b\n", ":3: this line is indented with a tab"),
        ("```yaml\nid: a\n```\n", ":1: this line is a code fence"),
        ("id: a\n```\n", ":2: this line is a code fence"),
        ("# to do\n", ":1: the file is empty"),
    ],
)
def test_a_pasted_rule_file_names_its_mistake(tmp_path: Path, text: str, message: str) -> None:
    (tmp_path / "a.yaml").write_text(text)
    with pytest.raises(RulePackError, match=message):
        file_entries(tmp_path / "a.yaml")
