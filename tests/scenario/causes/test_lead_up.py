"""What a report says about the metrics before a failure."""

import json
import re

import pytest
from support.bundles.metric_files import JOURNAL, journal_line
from support.checks.case_facts import likeliest_cause
from support.command_line import run
from support.simulations.cluster_simulation import tarball
from support.simulations.demo_cluster import demo_files
from support.simulations.demo_state import LINK_LOST, epoch
from support.simulations.fenced_cluster import fenced_cluster_case

import pveforensics
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import BackupPeriod, Event
from pveforensics.pipeline import analyze
from pveforensics.resources import demo_bundle
from pveforensics.rulepack import load_pack
from pveforensics.summary.lead_up.assemble import backup_periods
from pveforensics.summary.lead_up.gauges import CPU, GaugeCourse, read_gauge
from pveforensics.summary.lead_up.sentence import describe_courses
from pveforensics.timebase import Instant

START = Instant(1_800_000_000_000_000)


@pytest.mark.parametrize(
    ("values", "usual", "step_s", "expected"),
    [
        ([20, 20, 60, 99], 20, 60, "rose from 20 % to 99 % (usually 20 %) in the 2 minutes before the reset."),
        ([95, 40, 96], 95, 60, "was 96 % (usually 95 %) before the reset."),
        ([0, 100, 100, 100], None, 10, "was 100 % before the reset."),
        ([0, 0, 22, 22, 98], None, 60, "rose from 22 % to 98 % in the 60 seconds before the reset."),
        ([99] * 31, None, 60, "was 99 % before the reset, as for most of the preceding 30 minutes."),
        ([95, 96], None, 60, "was 96 % before the reset."),
        ([20, 99, 20], None, 60, "peaked at 99 % and fell to 20 % before the reset."),
        ([20, 21], 20, 60, "had 21 % CPU usage, close to its usual values."),
        ([20, 21], None, 60, "had 21 % CPU usage."),
        ([20, 70], 20, 60, "had 70 % CPU usage (usually 20 %)."),
        ([20, 21], 20, 1800, "averages over 30 minutes, which do not rule out a short peak."),
    ],
)
def test_the_sentence_claims_only_what_the_values_show(values, usual, step_s, expected):
    samples = [
        MetricSample(MetricSubject("node", "pve2"), START.plus(number * step_s), step_s, {Quantity.CPU: value})
        for number, value in enumerate(values)
    ]
    points = read_gauge(CPU, samples)
    text, _ = describe_courses([GaugeCourse(CPU, points, points, usual)], samples[-1].at, "reset", "")
    assert text.endswith(expected)


@pytest.mark.parametrize(
    ("values", "usual", "is_notable"),
    [([20, 99, 20], None, True), ([95, 96], 20, True), ([95, 96], 95, False), ([95, 96], None, False)],
)
def test_a_high_value_is_notable_only_by_comparison(values, usual, is_notable):
    node = MetricSubject("node", "pve2")
    samples = [MetricSample(node, START.plus(60 * step), 60, {Quantity.CPU: cpu}) for step, cpu in enumerate(values)]
    points = read_gauge(CPU, samples)
    assert GaugeCourse(CPU, points, points, usual).is_notable is is_notable


def test_a_normal_load_is_only_in_the_full_report(tmp_path):
    boot = "kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
    messages = {
        "01:00:00": boot,
        "01:00:20": "systemd[1]: Started cron.service - Regular background program processing daemon.",
        "01:00:30": "pvestatd[1820]: starting server",
        "02:00:00": "CRON[2203]: (root) CMD (true)",
        "02:02:30": boot,
        "02:02:31": "kernel: [    1.100000] EXT4-fs (dm-1): recovery complete",
    }
    log = "".join(f"2026-03-14T{time}+00:00 alpha {message}\n" for time, message in messages.items())
    log_end = 1_773_453_600
    samples = [journal_line("pve2-node/alpha", at, cpu=0.1).rstrip() for at in range(log_end - 200, log_end, 10)]
    bundle = tmp_path / "node.tgz"
    bundle.write_bytes(tarball({"alpha/syslog": log.encode(), f"alpha/{JOURNAL}": "\n".join([*samples, ""]).encode()}))
    report = pveforensics.analyze(bundle)
    (lead_up,) = report.document.metrics
    assert not lead_up.notable
    assert lead_up.text.partition(" %")[0] not in report.to_markdown()


LOST_LINK = "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down", "pmxcfs[900]: [status] notice: node lost quorum"
FAILED_START = (
    "qm[9]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4C120:qmstart:100:root@pam: bridge 'vmbr7' does not exist",
)
RISE = [0.1] * 8 + [0.99] * 4
BURST = [0.1] * 8 + [0.99, 0.99, 0.1, 0.1]


@pytest.mark.parametrize(
    ("messages", "booted", "loads", "is_notable"),
    [
        (LOST_LINK, "01:00", RISE, True),
        (LOST_LINK, "01:00", BURST, False),
        (LOST_LINK, "01:57", RISE, False),
        (FAILED_START, "01:00", RISE, False),
    ],
)
def test_load_is_on_the_first_screen_only_where_it_can_matter(tmp_path, messages, booted, loads, is_notable):
    lines = [f"{booted}:00+00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"]
    lines += (f"02:00:00+00:00 alpha {message}" for message in messages)
    log = "".join(f"2026-03-14T{line}\n" for line in lines)
    times = range(1_773_453_600 - 10 * len(loads), 1_773_453_600, 10)
    samples = (journal_line("pve2-node/alpha", at, cpu=load).rstrip() for at, load in zip(times, loads, strict=True))
    bundle = tmp_path / "node.tgz"
    bundle.write_bytes(tarball({"alpha/syslog": log.encode(), f"alpha/{JOURNAL}": "\n".join([*samples, ""]).encode()}))
    (lead_up,) = pveforensics.analyze(bundle).document.metrics
    assert lead_up.notable is is_notable


def test_a_backup_without_a_logged_end_gets_none():
    kinds = ("guest_start", "guest_start", "guest_failed", "job_end")
    events = [Event(f"backup.{kind}", "pve2", START.plus(second)) for second, kind in enumerate(kinds)]
    assert list(backup_periods(events, ())) == [BackupPeriod(START, None), BackupPeriod(START.plus(1), START.plus(2))]


@pytest.mark.parametrize(("share", "is_named"), [(0.9, True), (0.2, False)])
def test_a_guest_is_named_if_it_accounts_for_most_of_a_rise(tmp_path, share, is_named):
    lines = []
    for step in range(20):
        at = epoch(LINK_LOST - 200 + 10 * step)
        lines.append(journal_line("pve2-node/gamma", at, cpu=0.1, memtotal=1000, memused=610 + 20 * step))
        lines.append(journal_line("pve2-vm/105", at, cpu=0.1, maxmem=500, mem=50 + 20 * step * share))
    files = {path: data for path, data in demo_files().items() if "rrd" not in path}
    files[f"alpha/{JOURNAL}"] = "".join(f"{line.rstrip()}\n" for line in lines).encode()
    bundle = tmp_path / "cluster.tgz"
    bundle.write_bytes(tarball(files))
    case = pveforensics.analyze(bundle)
    text = case.document.metrics[0].text
    assert text.partition(" %")[0] in case.to_html()
    assert re.match("Memory.*gamma.*61 %.*99 %", text)
    assert ("VM 105" in text) is is_named


def test_the_demo_has_its_normal_load_in_the_table_but_not_in_the_ticket():
    case = pveforensics.analyze(demo_bundle())
    lead_up = case.document.metrics[0]
    assert not lead_up.notable
    assert lead_up.text.partition(" %")[0] not in case.to_markdown()
    assert not any("no overload" in finding.summary for finding in case.document.findings)
    frame = case.to_pandas("metrics")
    assert {"cpu", "memory_used"} <= set(frame[frame["subject"] == "node:gamma"]["quantity"])


def test_redaction_covers_the_series(tmp_path):
    run("analyze", str(demo_bundle()), "--redact", "--json", "report.json", cwd=tmp_path)
    report = json.loads((tmp_path / "report.json").read_text())
    lead_up = report["metrics"][0]
    assert lead_up["incident"] == report["summary"]["incident"]
    assert "gamma" not in json.dumps([lead_up, [report["evidence"][line] for line in lead_up["evidence"]]])


def test_of_the_nodes_that_went_down_together_the_busiest_is_drawn():
    lead_up = next(lead_up for lead_up in fenced_cluster_case().metrics if lead_up.label == "Reset")
    assert re.match("CPU.*hv6.*10 %.*99 %.*hv1, hv2, hv3", lead_up.text)
    assert "node:hv6" in {series.subject for chart in lead_up.charts for series in chart.series}


def test_the_metrics_on_a_peer_explain_a_node_that_is_not_in_the_bundle(tmp_path):
    lines = (
        journal_line("pve2-node/gamma", epoch(LINK_LOST - 10 * age), memtotal=100, memused=99 - age)
        for age in range(40, 0, -1)
    )
    files = {path: data for path, data in demo_files().items() if "rrd" not in path and not path.startswith("gamma/")}
    bundle = tmp_path / "cluster.tgz"
    bundle.write_bytes(tarball({**files, f"alpha/{JOURNAL}": "".join(lines).encode()}))
    document = pveforensics.analyze(bundle).document
    assert likeliest_cause(document) == "out_of_memory"
    assert "memory" in document.summary.headline


def test_a_custom_rule_reads_the_metrics_as_a_load_table(tmp_path):
    rule = {
        "id": "has-load",
        "class": "resource_exhaustion",
        "criticality": "low",
        "confidence": 0.9,
        "title": "{node} has metrics",
        "summary": "{node} has metrics.",
        "why": "This is a test.",
        "find": [{"as": "load", "snapshot": "load", "rows": {"memory": {"not": ""}}, "on": "same"}],
    }
    (tmp_path / "findings").mkdir()
    (tmp_path / "findings/has-load.yaml").write_text(json.dumps(rule))
    case = analyze([str(demo_bundle())], load_pack([tmp_path], examples=False))
    assert ("gamma",) in [finding.nodes for finding in case.findings if finding.rule == "has-load"]
