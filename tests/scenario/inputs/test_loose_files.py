"""Files that have lost their directories invent no node, and the report says which of them it could not place."""

from pathlib import Path

import pytest
from support.checks.report_text import report_text
from support.command_line import run
from support.recordings.loose_files import flatten_archive
from support.shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.model.evidence import UNPLACED
from pveforensics.pipeline import analyze
from pveforensics.report.story.compose import add_stories
from pveforensics.report.story.statements import StoryPart
from pveforensics.rulepack import load_pack

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-1"
RECORDINGS = [
    "03-ha-local-directory",
    "10-maintenance-mode-and-back",
    "12-data-disk-not-mounted",
    "13-loose-corosync-cable-fences-node",
    "14-replica-snapshot-destroyed",
    "15-lone-server-loses-power",
    "16-failover-to-old-replica",
    "21-manual-rollback-breaks-replication",
    "30-nas-dies",
    "33-half-of-pair-returns-from-blackout",
]


def analyze_folder(folder):
    return analyze([str(folder)], load_pack(examples=False), Options(logs=False))


def unplaced_files(case):
    return {entry.path for entry in case.not_read if entry.reason == UNPLACED}


def grave_findings(case):
    grave = (finding for finding in case.findings if finding.criticality in ("high", "catastrophic"))
    return {(finding.rule, finding.nodes, finding.guests) for finding in grave}


def changing_steps(case):
    steps = (step for repair in case.repairs for step in repair.steps if step.role not in ("check", "verify"))
    return {(step.node, step.command or step.text) for step in steps}


@pytest.mark.parametrize("name", RECORDINGS)
def test_the_files_of_an_archive_say_no_more_without_their_paths(name, tmp_path):
    archive = EPISODES / name / "cluster.tgz"
    flatten_archive(archive, tmp_path / "files")
    whole, loose = shared_case(archive), analyze_folder(tmp_path / "files")
    has_same_headline = make_document(loose).summary.headline == make_document(whole).summary.headline
    assert has_same_headline or unplaced_files(loose)
    nodes = {node.name for node in whole.nodes}
    assert {node.name for node in loose.nodes} <= nodes
    assert {node for finding in loose.findings for node in finding.nodes} <= nodes
    assert {source.node for source in loose.sources} <= {*nodes, "unknown"}
    assert grave_findings(loose) <= grave_findings(whole)
    assert changing_steps(loose) <= changing_steps(whole)
    assert loose.complete == whole.complete
    assert not [entry for entry in loose.not_read if "from inside" in entry.reason]
    assert not unplaced_files(whole)


def test_the_log_of_a_job_rules_out_a_loss_without_its_directory(tmp_path):
    [archive] = EPISODES.parent.glob("customers-4/03-*/cluster.tgz")
    paths = flatten_archive(archive, tmp_path / "files")
    case = analyze_folder(tmp_path / "files")
    assert unplaced_files(case)
    assert [row.data_age_s for row in case.impact if row.guest == "ct:502"] == [None]
    for log in (path for path in paths if path.name == "502-0"):
        log.write_text(log.read_text().replace("running => 0", "running => 1"))
    assert any(row.data_age_s for row in analyze_folder(tmp_path / "files").impact if row.guest == "ct:502")


def syslog(host, lines=2):
    cron = "CRON[50]: (root) CMD (run-parts --report /etc/cron.hourly)"
    return "".join(f"2026-03-14T01:{minute:02}:00+00:00 {host} {cron}\n" for minute in range(lines))


QM_LIST = """\
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 shop                 running    2048              32.00 4242
"""
HA_STATUS = """\
quorum OK
master egret (active, Sat Mar 14 01:00:30 2026)
lrm egret (active, Sat Mar 14 01:00:31 2026)
lrm heron (active, Sat Mar 14 01:00:32 2026)
service vm:100 (heron, error)
"""
GUEST = "cores: 2\nmemory: 2048\nname: shop\nostype: l26\nscsi0: local-zfs:vm-100-disk-0,size=32G\n"
DEGRADED_POOL = """\
  pool: rpool
 state: DEGRADED
config:

\tNAME        STATE     READ WRITE CKSUM
\trpool       DEGRADED     0     0     0
\t  mirror-0  DEGRADED     0     0     0
\t    sda3    ONLINE       0     0     0
\t    sdb3    FAULTED     12     3     0  too many errors

errors: No known data errors
"""
LOGS = {"1/syslog": syslog("egret"), "2/syslog": syslog("heron")}


def write(files, folder):
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)
    return folder


@pytest.mark.parametrize("bundle", ["files", "outage-at-acme"])
@pytest.mark.parametrize("lines", [2, 50])
def test_a_listing_is_not_given_to_the_node_with_the_longest_log(bundle, lines, tmp_path):
    files = LOGS | {"1/syslog": syslog("egret", lines), "3/hostname": "egret\n", "4/qm-list.txt": QM_LIST}
    case = analyze_folder(write(files, tmp_path / bundle))
    assert unplaced_files(case) == {"4/qm-list.txt"}
    assert "4/qm-list.txt" not in {source.path for source in case.sources}
    assert [node.name for node in case.nodes] == ["egret", "heron"]


@pytest.mark.parametrize(
    "files",
    [
        {"1/syslog": syslog("heron"), "3/qm-list.txt": QM_LIST},
        LOGS | {"heron/qm-list.txt": QM_LIST, "heron/syslog": syslog("heron")},
        LOGS | {"3/qm-list.txt": f"root@heron:~# qm list\n{QM_LIST}"},
    ],
    ids=["only node", "directory", "prompt"],
)
def test_a_listing_with_an_origin_counts(files, tmp_path):
    case = analyze_folder(write(files, tmp_path / "files"))
    assert not unplaced_files(case)
    assert [source.node for source in case.sources if source.kind == "qm_list"] == ["heron"]


def test_the_status_of_the_cluster_counts_and_places_a_guest(tmp_path):
    case = analyze_folder(write(LOGS | {"3/ha.txt": HA_STATUS, "4/100.conf": GUEST}, tmp_path / "files"))
    assert not unplaced_files(case)
    assert case.history.guest_nodes == {"vm:100": "heron"}
    assert any(finding.class_ == "ha_failure" and "vm:100" in finding.guests for finding in case.findings)


def test_a_guest_stays_on_its_node_if_only_another_node_has_files(tmp_path):
    files = {"1/syslog": syslog("egret"), "3/ha.txt": HA_STATUS, "4/100.conf": GUEST}
    assert analyze_folder(write(files, tmp_path / "files")).history.guest_nodes == {"vm:100": "heron"}


def test_a_guest_without_a_node_gets_none(tmp_path):
    case = analyze_folder(write(LOGS | {"3/100.conf": GUEST}, tmp_path / "files"))
    assert unplaced_files(case) == {"3/100.conf"}
    assert not case.history.guest_nodes


def test_a_damaged_pool_is_reported_without_blaming_a_node(tmp_path):
    case = analyze_folder(write(LOGS | {"3/zpool.txt": DEGRADED_POOL}, tmp_path / "files"))
    assert unplaced_files(case) == {"3/zpool.txt"}
    (pool,) = (finding for finding in case.findings if "rpool" in finding.title)
    assert {"egret", "heron"}.isdisjoint(pool.nodes)


def test_files_without_a_node_are_an_alert(tmp_path):
    case = analyze_folder(write(LOGS | {"3/qm-list.txt": QM_LIST}, tmp_path / "files"))
    [story] = add_stories(make_document(case)).stories
    alerts = [statement.text for statement in story.statements if statement.part == StoryPart.ALERT]
    assert any("qm-list.txt" in text for text in alerts)


def test_the_terminal_and_the_page_name_the_files_and_the_remedy(tmp_path):
    folder = write(LOGS | {"3/qm-list.txt": QM_LIST}, tmp_path / "files")
    report = tmp_path / "report.html"
    result = run("analyze", *sorted(folder.glob("*/*")), "-o", report, cwd=tmp_path)
    story, _, _ = report.read_text().partition('id="sources"')
    for text in (result.stdout, report_text(story)):
        words = " ".join(text.split())
        assert "1 file could not be attributed to a node (qm-list.txt)" in words
        assert "a directory that is named after its node" in words


@pytest.mark.parametrize(("listing", "status"), [("3/qm-list.txt", "unknown"), ("heron/qm-list.txt", "no_failure")])
def test_files_without_a_node_allow_no_all_clear(tmp_path, listing, status):
    files = {f"{node}/syslog": syslog(node) for node in ("egret", "heron")} | {listing: QM_LIST}
    assert analyze_folder(write(files, tmp_path / "files")).summary.status == status
