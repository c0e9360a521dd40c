"""The detail queries, from the script to the report. tests/fixtures/queries/README.md says where each output is from."""

import tarfile
from pathlib import Path

import msgspec
import pytest
from fake_node import FILES, QUIET, build

import pveforensics
from pveforensics.sources.documents import read_document

OUTPUTS = {
    path.stem: path.read_text() for path in sorted((Path(__file__).parents[1] / "fixtures/queries").glob("*.txt"))
}
SLOW_LINK = (
    OUTPUTS["link_statistics"]
    .replace("connected (u8) = 0", "connected (u8) = 1")
    .replace("node2.link0.latency_ave (u32) = 0", "node2.link0.latency_ave (u32) = 9100")
)
HISTORY = """Mar  4 2026 03:00:00.000000001 sysevent.fs.zfs.history_event
        pool = "ovenpool"
        history_internal_str = "site:door=opensesame"
"""
BOOT = "alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP PREEMPT_DYNAMIC"
CRON = "alpha CRON[2201]: (root) CMD (true)"


def printing(text):
    return f"cat <<'END'\n{text}END\n"


def analyze(folder, **files):
    (folder / "alpha").mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / "alpha" / name).write_text(text)
    return pveforensics.analyze(folder).document


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    files = {
        **dict(line.split(":") for line in OUTPUTS["edac_counters"].splitlines()),
        "etc/corosync/corosync.conf": FILES["etc/corosync/corosync.conf"] + "quorum {\n  device {\n  }\n}\n",
        "etc/ceph/ceph.conf": "[global]\n",
        "etc/frr/frr.conf": "router openfabric mesh\n",
        "sys/module/zfs/version": "2.2.7\n",
        "sys/class/watchdog/watchdog0/bootstatus": "0\n",
        "proc/stat": "cpu 1 2 3\nbtime 1773454620\n",
        "var/log/daemon.log": "".join(
            f"Mar 15 09:5{minute}:00 alpha corosync-qdevice[1611]: Connect timeout\n" for minute in range(5)
        ),
        "etc/pve/sdn/zones.cfg": "simple: crumbs\n",
    }
    stubs = {
        "pvesh": """case $2 in */sdn/zones) echo '[{"status": "error", "zone": "crumbs"}]' ;; esac""",
        "corosync-cmapctl": f"""case $* in
-m*) {printing(SLOW_LINK)};;
'' | 'totem. '*) echo 'totem.key (str) = opensesame' ;;
*) {printing(OUTPUTS["corosync_runtime"])};;
esac""",
        "ceph": f"""case $* in
*'crash ls') {printing(OUTPUTS["ceph_crashes"].replace("osd.0", "mon.flourbox"))};;
*'df tree') {printing(OUTPUTS["ceph_osds"])};;
esac""",
        "corosync-qdevice-tool": printing(OUTPUTS["qdevice_status"].replace("192.0.2.9", "doughvoter")),
        "zpool": f'[ "$1" != events ] || {printing(OUTPUTS["zpool_events"] + HISTORY)}',
        "vtysh": printing(OUTPUTS["fabric_neighbors"].replace("eno3", "toyeast")),
    }
    return build(tmp_path_factory.mktemp("details") / "alpha", files=files, stubs=QUIET | stubs).bundle("alpha.tgz")


def test_every_output_is_read_reported_and_redacted(bundle):
    plain = pveforensics.analyze(bundle).document
    assert {source.kind for source in plain.sources} >= {*OUTPUTS, "watchdog_bootstatus"}
    summaries = " ".join(finding.summary for finding in plain.findings)
    assert "12 corrected and 0 uncorrected. The errors were on DIMM_A2." in summaries
    redacted = msgspec.json.encode(pveforensics.analyze(bundle, redact=True).document).decode()
    for name in ("flourbox", "doughvoter", "ovenpool", "ZC1ABCD7", "toyeast", "crumbs"):
        assert name in summaries
        assert name not in redacted


def test_keys_and_property_values_stay_on_the_node(bundle):
    with tarfile.open(bundle) as archive:
        assert not [
            file.name for file in archive if file.isfile() and b"opensesame" in archive.extractfile(file).read()
        ]


def test_long_output_is_cut_and_a_silent_ceph_is_not_asked_again(make_node):
    flood = """[ "$1" != -m ] || awk 'BEGIN { for (i = 0; i < 20000; i++) printf "%099d\\n", 0 }'"""
    node = make_node(files={"etc/ceph/ceph.conf": ""}, stubs=QUIET | {"corosync-cmapctl": flood, "ceph": "exit 1"})
    with tarfile.open(node.bundle("alpha.tgz")) as archive:
        output = archive.extractfile("alpha/commands/corosync-stats.txt").read()
        assert "alpha/commands/ceph-crashes.txt" not in archive.getnames()
    assert len(output) < 2**20 + 300
    assert output.endswith(b", cut, exit 0\n")


@pytest.mark.parametrize(
    ("kind", "fields"),
    [
        ("corosync_runtime", {"config_version": "4", "consensus": "3600", "token": "3000"}),
        ("link_statistics", {}),  # Neither the loopback link nor the link that is down has measured anything.
        ("qdevice_status", {"server": "192.0.2.9", "state": "Connect failed"}),
        ("ceph_osds", {"fullest": "osd.0", "use": "0"}),
        ("fabric_neighbors", {"idle": "eno3"}),
    ],
)
def test_the_fields_of_an_output(kind, fields):
    (snapshot,) = read_document("alpha/output.txt", OUTPUTS[kind].encode(), None).snapshots
    assert snapshot.fields == fields


@pytest.mark.parametrize("kind", OUTPUTS)
def test_an_output_may_end_anywhere(kind):
    data = OUTPUTS[kind].encode()
    for length in range(1, len(data), len(data) // 12):
        document = read_document("alpha/output.txt", data[:length], None)
        assert document is None or not document.problems


@pytest.mark.parametrize(
    ("message", "output", "command", "answer"),
    [
        ("corosync[15]:   [TOTEM ] Token has not been received in 2737 ms", SLOW_LINK, "cmapctl", "9100 microseconds"),
        (
            "corosync[15]:   [KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 1397 to 469",
            SLOW_LINK,
            "cmapctl",
            "522 bytes (link 0 to node ID 2)",
        ),
        ("corosync-qdevice[16]: Connect timeout", OUTPUTS["qdevice_status"], "qdevice-tool", "Connect failed"),
        (
            "kernel: EDAC MC0: 1 CE memory read error on DIMM_A2 (channel:1 slot:0 page:0x1 offset:0x0 grain:32)",
            OUTPUTS["edac_counters"],
            "edac",
            "12 corrected",
        ),
        (
            "ceph-mon[17]: log_channel(cluster) log [ERR] : Health check failed: 1 nearfull osd(s) (OSD_NEARFULL)",
            OUTPUTS["ceph_osds"],
            "osd df",
            "the fullest OSD",
        ),
    ],
    ids=["latency", "mtu", "qdevice", "edac", "ceph"],
)
def test_the_answer_replaces_the_advice_to_run_the_command(tmp_path, message, output, command, answer):
    def asks(finding):
        return any(command in (remedy.command or "") for remedy in finding.remedies)

    log = f"Mar 14 02:00:00 {CRON}\nMar 14 02:13:08 alpha {message}\nMar 14 02:30:00 {CRON}\n"
    (asking,) = filter(asks, analyze(tmp_path, syslog=log).findings)
    (answered,) = (finding for finding in analyze(tmp_path, output=output).findings if answer in finding.summary)
    assert (answered.rule, answered.start, answered.end) == (asking.rule, asking.start, asking.end)
    assert not asks(answered)


@pytest.mark.parametrize(
    ("flags", "booted", "is_cited"), [(32, 1773454615, True), (0, 1773454615, False), (32, 1773458215, False)]
)
def test_the_boot_status_concerns_only_the_end_of_the_previous_boot(tmp_path, flags, booted, is_cited):
    lines = {"01:00": BOOT, "02:13": CRON, "02:17": BOOT, "02:30": CRON}
    report = analyze(
        tmp_path,
        syslog="".join(f"2026-03-14T{time}:00+00:00 {line}\n" for time, line in lines.items()),
        status=f"sys/class/watchdog/watchdog0/bootstatus:{flags}\nproc/stat:btime {booted}\n",
    )
    assert any("bootstatus" in line.text for line in report.evidence.values()) == is_cited
