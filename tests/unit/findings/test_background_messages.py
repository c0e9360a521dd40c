"""An unknown message without a shown effect is background in a bundle that shows its subject working."""

from datetime import UTC, datetime, timedelta

import pytest
from msgspec.structs import replace
from support.checks.brief_text import brief_text
from support.checks.case_facts import found_status
from support.checks.invariants import find_contradictions

from pveforensics.authoring.run_examples import EXAMPLE_OPTIONS, MemoryBundle
from pveforensics.case.document import make_document
from pveforensics.case.restore import restore_case
from pveforensics.findings.acceptance.accept_file import load_entries
from pveforensics.findings.acceptance.accepted import accept_findings
from pveforensics.model import Options
from pveforensics.model.findings import has_no_effect
from pveforensics.pipeline import make_case
from pveforensics.report.brief.html import brief_html
from pveforensics.report.details import unrecognized_errors
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

PACK = load_pack((), examples=False)
START = datetime(2026, 3, 14, 2, tzinfo=UTC)
END_S = 7200
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"
ROUTINE = (
    "CRON[901]: (root) CMD (true)",
    "systemd[1]: Started session-4.scope - Session 4 of User root.",
    "pmxcfs[1411]: [status] notice: received log",
    "chronyd[700]: Selected source 192.0.2.9",
)
SERVICE_ERROR = "pvestatd[900]: cannot frob the widget"
STORAGE_ERROR = "pvestatd[900]: cannot frob the lease of storage 'vault'"
DISK_ERROR = "kernel: sd 2:0:0:0: [sdc] frob report failed"
KERNEL_ERROR = "kernel: pcieport 0000:00:1c.4: cannot frob the slot"
OFFLINE = "pvestatd[900]: storage 'nas' is not online"
REPORT = """\
==== general system info ====

# hostname
alpha

# date -R
Sat, 14 Mar 2026 04:00:05 +0000

==== info about storage ====

# cat /etc/pve/storage.cfg
dir: vault
\tpath /srv/vault
\tcontent images

# pvesm status
Name         Type     Status           Total            Used       Available        %
vault         dir   {status}        98497780        12806748        80641484   13.00%

==== info about virtual guests ====

# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 web                  running    2048              32.00 1234
"""


def repeat(message, start_s, until_s=END_S, every_s=60):
    return [(second, message) for second in range(start_s, until_s, every_s)]


def analyze(*lines, storage="active", routine_every_s=120, at=None):
    """Return the case of a log from 02:00 to 04:00 with a system report, which `storage=None` leaves out."""
    routine = [(second, ROUTINE[number % 4]) for number, second in enumerate(range(0, END_S + 1, routine_every_s))]
    log = "".join(
        f"{START + timedelta(seconds=second):%FT%T%z} alpha {message}\n"
        for second, message in sorted((*routine, *lines), key=lambda line: line[0])
    )
    files = {"alpha/var/log/syslog": log}
    if storage:
        files["alpha/pvereport.txt"] = REPORT.format(status=storage)
    sources = read_sources(MemoryBundle(files), PACK.signatures, alarm_words=PACK.alarms.all_words)
    case = make_case(sources, PACK, replace(EXAMPLE_OPTIONS, at=at))
    assert not find_contradictions(case)
    return case


def unrecognized(findings):
    return [finding for finding in findings if finding.rule.startswith("unrecognized-")]


@pytest.mark.parametrize(
    "lines",
    [
        repeat(SERVICE_ERROR, 30),
        repeat(SERVICE_ERROR, 6600),
        repeat(STORAGE_ERROR, 6600),
        repeat(STORAGE_ERROR.replace("vault", "retired"), 6600),
        repeat(KERNEL_ERROR, 6600),
        repeat(DISK_ERROR, 30),
    ],
    ids=["old", "new", "working storage", "storage that does not exist", "kernel", "old disk error"],
)
def test_a_message_whose_subject_works_decides_nothing(lines):
    case = analyze(*lines)
    (finding,) = case.background
    assert not unrecognized(case.findings)
    assert case.summary.status == "no_failure"
    assert all(finding.id not in incident.findings for incident in case.incidents)
    assert all(finding.id not in step.findings for step in case.steps)
    assert "frob" not in brief_text(brief_html(make_document(case)))


def test_background_is_listed_once_and_stored_and_counts_for_the_exit_code(tmp_path):
    case = analyze(*repeat(STORAGE_ERROR, 6600))
    (finding,) = case.background
    assert finding in case.rated_findings
    assert finding.criticality == "medium"
    document = make_document(case)
    assert [each.id for each in document.findings if each.background] == [finding.id]
    assert [each.id for each in restore_case(document).background] == [finding.id]
    (row,) = unrecognized_errors(StoryReport(document)).rows
    assert "cannot frob the lease" in row.text

    path = tmp_path / "accept.yaml"
    path.write_text("- rule: unrecognized-storage-error\n  reason: The plugin is noisy.\n")
    accepted = accept_findings(case, load_entries(Options(accept=str(path)), PACK), ())
    assert not unrecognized(accepted.rated_findings)


@pytest.mark.parametrize("at", [None, "2026-03-14T03:58Z"])
def test_a_single_new_line_does_not_head_the_report_of_a_working_node(at):
    case = analyze((7100, "frobd[77]: cannot frob the widget"), at=at)
    assert case.summary.status == "no_failure"
    assert list(map(has_no_effect, case.unexplained)) == [True]
    assert "frob" not in case.summary.headline


@pytest.mark.parametrize(
    ("lines", "conditions"),
    [
        (repeat(SERVICE_ERROR, 30), {"storage": None}),
        (repeat(SERVICE_ERROR, 30), {"storage": None, "routine_every_s": 20}),
        (repeat(SERVICE_ERROR, 6600), {"routine_every_s": 1800}),
        (repeat(STORAGE_ERROR, 30), {"storage": "inactive"}),
        (repeat(DISK_ERROR, 6600), {}),
        (repeat("kernel: XFS (sdc1): cannot frob the log", 6600), {}),
        (repeat("kernel: EDAC frob0: scrub failed", 6600), {}),
        ([(30, DISK_ERROR), *repeat(DISK_ERROR, 6600, every_s=30)], {}),
    ],
    ids=["pasted log", "long log", "excerpt", "storage is out", "disk", "file system", "memory", "surge of old error"],
)
def test_a_message_is_a_failure_without_proof_of_work_or_if_it_endangers_data(lines, conditions):
    case = analyze(*lines, **conditions)
    assert not case.background
    assert found_status(case) != "no_failure"


@pytest.mark.parametrize(("start_s", "is_background"), [(3000, False), (30, True)], ids=["new", "old"])
def test_only_a_new_kernel_error_warns_of_a_crash(start_s, is_background):
    case = analyze(*repeat(KERNEL_ERROR, start_s, 3600), (3700, BOOT))
    assert (len(case.background), len(unrecognized(case.findings))) == (is_background, not is_background)


def test_an_error_that_comes_and_goes_with_an_outage_is_a_finding():
    case = analyze(*repeat(KERNEL_ERROR, 2900, 3600), *repeat(OFFLINE, 3000, 3600, every_s=10))
    assert (len(case.background), len(unrecognized(case.findings))) == (0, 1)


def test_an_error_that_outlasts_its_outage_is_a_lead_and_sets_no_status():
    case = analyze(*repeat(KERNEL_ERROR, 2970), *repeat(OFFLINE, 3000, 3600, every_s=10))
    (finding,) = case.background
    (incident,) = (each for each in case.summary.incidents if each.incident == case.summary.incident)
    assert [lead.evidence for lead in incident.leads] == [finding.evidence[:1]]
    assert not case.at_end.ongoing


def test_a_chronic_message_does_not_hide_a_new_error():
    case = analyze(*repeat(KERNEL_ERROR, 30), *repeat("pvedaemon[910]: cannot frob VM 100: disk error", 6600))
    assert [finding.class_ for finding in unrecognized(case.findings)] == ["task_failure"]


SHARE_ERROR = "kernel: CIFS: VFS: cannot frob the lease, error -5"
HANG = (
    "pvestatd[900]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - "
    "unable to connect to VM 100 qmp socket - timeout after 51 retries"
)


@pytest.mark.parametrize(
    ("lines", "is_all_clear"),
    [
        (repeat(SHARE_ERROR, 4000), False),
        (repeat("kernel: gfs2: fsid=lab:vms.0: fatal: cannot frob the journal", 4000), False),
        (repeat(SHARE_ERROR, 30), True),
        (repeat(SHARE_ERROR, 3000, 3600), True),
    ],
    ids=["share", "cluster file system", "old", "over"],
)
def test_a_new_storage_error_that_continues_prevents_an_all_clear(lines, is_all_clear):
    assert (analyze(*lines).summary.status == "no_failure") is is_all_clear


def test_a_storage_error_half_an_hour_before_a_hang_is_other_activity():
    case = analyze(*repeat(SHARE_ERROR, 2400, 5400), *repeat(HANG, 4200, 5400, 10))
    assert any("frob" in row.text for sequence in case.sequences for row in sequence.activity)
