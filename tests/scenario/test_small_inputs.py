"""A report on a few pasted lines names the right objects and asks only for evidence that concerns them."""

import json

import pytest
from invariants import find_contradictions

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)


@pytest.fixture
def case_of(tmp_path):
    def build(text, name="alpha/pasted.txt"):
        path = tmp_path / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        case = analyze([str(tmp_path / "bundle")], PACK, Options(year=2026))
        assert find_contradictions(case) == []
        return case

    return build


def words_of(case):
    return " ".join(terminal_summary(make_document(case)).split())


OSD_DOWN = {"summary": {"message": "1 osds down"}, "detail": [{"message": "osd.3 (root=default,host=beta) is down"}]}


@pytest.mark.parametrize(
    ("status", "count"),
    [
        ("health: HEALTH_WARN\n 2 osds down\nservices:\n osd: 12 osds: 7 up (since 1h), 9 in\n", "5 of 12 OSDs"),
        ("health: HEALTH_WARN\n 1 osds down\n 1 host (4 osds) down\n", "4 OSDs"),
        (
            json.dumps(
                {
                    "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": OSD_DOWN}},
                    "osdmap": {"num_osds": 8, "num_up_osds": 4},
                }
            ),
            "4 of 8 OSDs",
        ),
    ],
)
def test_osds_that_are_already_out_count_as_down(case_of, status, count):
    assert f"because {count} were down" in case_of(status).summary.headline


@pytest.mark.parametrize(
    ("unit", "error", "advice"),
    [
        ("spiceproxy", "Cannot assign requested address", "LISTEN_IP"),
        ("pvedaemon", "Cannot assign requested address", "loopback"),
        ("pvedaemon", "Address already in use", "ss -tulpn"),
    ],
)
def test_a_service_that_states_its_error_needs_no_check_of_another_cause(case_of, unit, error, advice):
    case = case_of(
        f"Mar 14 02:00:01 alpha {unit}[900]: start failed - unable to create socket - {error}\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Start request repeated too quickly.\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Failed with result 'exit-code'.\n"
    )
    assert advice in words_of(case)
    assert "To determine the cause" not in words_of(case)


def test_the_database_is_a_possible_cause_only_for_pve_cluster(case_of):
    log = "Mar 14 02:00:01 alpha systemd[1]: {}.service: Start request repeated too quickly.\n"
    assert "config.db" not in words_of(case_of(log.format("pvestatd")))
    assert "config.db" in words_of(case_of(log.format("pve-cluster")))


def test_lock_timeouts_name_each_guest_and_storage(case_of):
    files = ("qemu-server/lock-510.conf", "lxc/pve-config-511.lock", "pve-manager/pve-storage-fast")
    case = case_of("".join(f"can't lock file '/run/lock/{file}' - got timeout\n" for file in files))
    locks = {(finding.guests, finding.storages) for finding in case.findings if finding.rule == "lock-file-timeout"}
    assert locks == {(("vm:510", "ct:511"), ()), ((), ("fast",))}
    assert "Not confirmed" not in case.summary.headline
