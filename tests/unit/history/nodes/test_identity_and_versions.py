"""What a report says so that it can be compared with another: machine IDs, versions, kinds and heads."""

import json

import msgspec
import pytest
from support.bundles.fleet_bundles import Fault, Visit, bundle_files, machine_id
from support.simulations.cluster_simulation import write_tree

import pveforensics
from pveforensics.findings.counting import choose_head
from pveforensics.history.nodes.versions import _ids_of_newest_journal
from pveforensics.migration.loading import load_document
from pveforensics.model import Link, SourceInfo
from pveforensics.sources.documents import read_document
from pveforensics.timebase import Instant

VISIT = Visit(hours=3, faults=(Fault("self-fence", "gamma", 1), Fault("disk-errors", "beta")), full_root=("beta",))
ID = "5f2b8c1d9e3a47f6b0c4d8e2a6f1b3c7"


def report_of(folder, files, **options):
    write_tree(
        {path: text if isinstance(text, bytes) else text.encode() for path, text in files.items()}, folder / "in"
    )
    pveforensics.analyze(folder / "in", **options).to_json(folder / "report.json")
    return load_document((folder / "report.json").read_bytes())


def versions_of(node):
    return {(each.component, each.device): each.version for each in node.versions}


def syslog(*lines):
    return "".join(f"2026-03-{day:02}T10:00:00+00:00 alpha kernel: [    0.000000] {text}\n" for day, text in lines)


@pytest.fixture(scope="module")
def report(tmp_path_factory):
    return report_of(tmp_path_factory.mktemp("identity"), bundle_files(VISIT))


def test_nodes_have_their_machine_id_addresses_and_versions(report):
    beta = report.nodes[1]
    assert (beta.machine_id, beta.addresses) == (machine_id(VISIT, "beta"), ["192.0.2.12"])
    assert versions_of(beta) == {
        ("kernel", ""): "6.8.12-4-pve",
        ("corosync", ""): "3.1.7-pve3",
        ("pve-manager", ""): "8.2.7",
        ("qemu", ""): "9.0.2-3",
        ("zfs", ""): "2.2.6-pve1",
        ("bios", ""): "2.11.0",
        ("nic-firmware", "0000:3b:00.0"): "8.30",
    }
    assert all(each.version in report.evidence[each.evidence[0]].text for each in beta.versions)


def test_a_fault_in_logs_is_an_event_and_one_in_the_current_state_is_a_state(report):
    kinds = {finding.rule: finding.kind for finding in report.findings}
    assert kinds["self-fence"] == kinds["disk-errors"] == "event"
    assert kinds["one-corosync-link"] == kinds["root-nearly-full"] == kinds["software-watchdog-only"] == "state"


def test_a_fence_is_the_head_of_its_incident(report):
    rules = {finding.id: finding.rule for finding in report.findings}
    heads = {rules[incident.head] for incident in report.incidents}
    assert "self-fence" in heads
    assert heads.isdisjoint({"node-cut-off", "lost-quorum"})


def test_neither_a_milder_effect_nor_an_unlinked_finding_is_the_head():
    links = [Link("cut", "fence"), Link("fence", "task")]
    ranks = {"cut": 3, "fence": 3, "task": 1, "unlinked": 4}
    assert choose_head("cut", list(ranks), links, ranks) == "fence"


def test_an_older_report_gets_the_same_kinds_and_heads(report):
    older = json.loads(msgspec.json.encode(report))
    for finding in older["findings"]:
        del finding["kind"]
    for incident in older["incidents"]:
        del incident["head"]
    assert load_document(json.dumps(older).encode()) == report


@pytest.mark.parametrize(
    ("content", "expected"), [(ID.upper(), ID), ("", ""), ("0" * 32, ""), ("uninitialized", "")], ids=repr
)
def test_a_machine_id_that_was_never_set_is_none(content, expected):
    (snapshot,) = read_document("alpha/etc/machine-id", f"{content}\n".encode(), None).snapshots
    assert snapshot.fields["machine_id"] == expected


def test_only_the_newest_journal_directory_names_the_machine():
    def journal(directory, last_us):
        return SourceInfo(f"var/log/journal/{directory}/system.journal", "alpha", "", 0, "", last=Instant(last_us))

    assert _ids_of_newest_journal([journal(ID, 2), journal("ab" * 16, 1), journal("remote", 3)]) == {ID}


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("8.30 0x8000a4db 1.2926.0", "8.30"),
        ("218.0.153.0/pkg 218.0.169.0", "218.0.153.0"),
        ("bc 7.14.62", "bc 7.14.62"),
        ("N/A", ""),
        ("", ""),
    ],
)
def test_nic_firmware_is_spelled_as_in_the_kernel_log(printed, expected):
    text = f"driver: any\nversion: 6.8.12\nfirmware-version: {printed}\nbus-info: 0000:01:00.0\n"
    (snapshot,) = read_document("alpha/nic.txt", text.encode(), None).snapshots
    assert snapshot.fields["firmware"] == expected


def test_without_pveversion_the_last_boot_and_the_finished_upgrades_count(tmp_path):
    files = {
        "alpha/var/log/syslog": syslog(
            (1, "Linux version 6.8.12-4-pve (build@proxmox) #1"),
            (1, "DMI: Acme Server, BIOS 2.11.0 12/23/2023"),
            (1, "mlx5_core 0000:a1:00.0: firmware version: 16.35.2000"),
            (3, "Linux version 6.8.12-9-pve (build@proxmox) #1"),
            (3, "DMI: Acme Server, BIOS 2.12.1 01/23/2025"),
        ),
        "alpha/var/log/apt/history.log": (
            "Start-Date: 2026-03-02  10:00:00\n"
            "Upgrade: corosync:amd64 (3.1.7-pve3, 3.1.9-pve1), pve-manager:amd64 (8.2.4, 8.2.7)\n"
            "End-Date: 2026-03-02  10:01:00\n\n"
            "Start-Date: 2026-03-02  11:00:00\nUpgrade: pve-manager:amd64 (8.2.7, 8.3.5)\n"
        ),
        "alpha/smart-sda.txt": (
            "Device Model: ACME SSD\nFirmware Version: XC311132\n"
            "SMART overall-health self-assessment test result: PASSED\n"
        ),
    }
    report = report_of(tmp_path, files)
    assert versions_of(report.nodes[0]) == {
        ("kernel", ""): "6.8.12-9-pve",
        ("corosync", ""): "3.1.9-pve1",
        ("bios", ""): "2.12.1",
        ("disk-firmware", "sda"): "XC311132",
    }
    assert {(each.component, each.old, each.new) for each in report.changes if each.component} == {
        ("corosync", "3.1.7-pve3", "3.1.9-pve1"),
        ("pve-manager", "8.2.4", "8.2.7"),
        ("kernel", "6.8.12-4-pve", "6.8.12-9-pve"),
        ("bios", "2.11.0", "2.12.1"),
    }


def test_dmidecode_gives_the_version_of_the_bios_and_not_that_of_the_board():
    text = (
        "Handle 0x0200, DMI type 2, 8 bytes\nBase Board Information\n\tVersion: A07\n\n"
        "Handle 0x0000, DMI type 0, 26 bytes\nBIOS Information\n\tVendor: Acme\n\tVersion: 2.11.0\n"
    )
    (snapshot,) = read_document("alpha/dmi.txt", text.encode(), None).snapshots
    assert snapshot.fields["firmware"] == "2.11.0"


def test_redaction_replaces_machine_ids_and_addresses_but_no_firmware_version(tmp_path):
    files = bundle_files(Visit(hours=1, network="10.77"))
    files["alpha/nic.txt"] = b"driver: bnxt_en\nfirmware-version: 218.0.153.0\nbus-info: 0000:01:00.0\n"
    first, second = (report_of(tmp_path / name, files, redact=True) for name in ("first", "second"))
    text = msgspec.json.encode(first).decode()
    assert machine_id(VISIT, "alpha") not in text
    assert "10.77.2.11" not in text
    assert all(node.machine_id and node.addresses for node in first.nodes)
    assert {node.machine_id for node in first.nodes}.isdisjoint(node.machine_id for node in second.nodes)
    assert versions_of(first.nodes[0])["nic-firmware", "0000:01:00.0"] == "218.0.153.0"
