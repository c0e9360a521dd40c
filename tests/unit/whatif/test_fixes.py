"""Each bad outcome gets the least intrusive fix that cures it and worsens nothing, or says what it would take."""

import shlex

import pytest
from support.bundles.whatif_clusters import STORAGE_CFG, SampleCluster, SampleGuest

import pveforensics
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.whatif.failures import parse_failures, single_failures
from pveforensics.whatif.fixes import find_fixes, proof
from pveforensics.whatif.fixes.draft import FixStep
from pveforensics.whatif.fixes.texts import write_fix
from pveforensics.whatif.play import ScenarioPlayer

DAY_S = 86_400
ONLY_LOCAL_STORAGE = STORAGE_CFG.partition("nfs: nas")[0]
NO_ZFS_FOR_VMS = STORAGE_CFG.replace("rpool/data\n\tcontent images,rootdir", "rpool/data\n\tcontent rootdir")
CREATE_JOB = "pvesr create-local-job {} --schedule '*/15'"


def on_zfs(sid="vm:100", node="pve2", **more):
    return SampleGuest(sid, node, storage="local-zfs", **more)


def strict_rule(nodes, resources="vm:100"):
    return f"node-affinity: pin\n\tnodes {nodes}\n\tresources {resources}\n\tstrict 1\n"


@pytest.fixture
def fixes_for(tmp_path):
    """Return the fixes that a cluster gets for one scenario. With several failures, only that one is asked for."""

    def find(scenario, *guests, **settings):
        state = SampleCluster(guests=guests, **{"links": 2, **settings}).state(tmp_path)
        failures = parse_failures(state, scenario.split())
        scenarios = [failures] if len(failures) > 1 else [(failure,) for failure in single_failures(state)]
        outcomes = list(map(ScenarioPlayer(state).play, scenarios))
        found = find_fixes(state, outcomes, outcomes)
        assert all(any(each.failures in fix.defuses for fix in found) for each in outcomes if each.is_bad)
        return [fix for fix in found if failures in fix.defuses]

    return find


def commands(fixes):
    assert all(fix.proven for fix in fixes)
    return [line for fix in fixes for line in fix.wording.command.splitlines()]


def test_a_working_configuration_needs_no_fix(fixes_for):
    assert fixes_for("node:pve2", on_zfs(replicas={"pve1": 60, "pve3": 60})) == []


def test_a_rule_comes_before_a_second_replica_and_serves_several_scenarios(fixes_for):
    [fix] = fixes_for("node:pve2", on_zfs(replicas={"pve3": 60}))
    assert commands([fix]) == [
        "ha-manager rules add node-affinity nodes-vm100 --resources vm:100 --nodes pve2,pve3 --strict 1"
    ]
    assert {str(failure): guests for (failure,), guests in fix.defuses.items()} == {
        "node:pve2": ["vm:100"],
        "cut:pve2": ["vm:100"],
    }


def test_version_8_gets_one_group_for_guests_with_the_same_nodes(fixes_for):
    guests = [on_zfs(sid, replicas={"pve3": 60}) for sid in ("vm:100", "vm:101")]
    calm = [SampleGuest(f"vm:{vmid}", "pve3") for vmid in (200, 201)]
    assert commands(fixes_for("node:pve2", *guests, *calm, version="4.0.7")) == [
        "ha-manager groupadd nodes-vm100 --nodes pve2,pve3 --restricted 1 --nofailback 0",
        "ha-manager set vm:100 --group nodes-vm100",
        "ha-manager set vm:101 --group nodes-vm100",
    ]


def test_an_existing_rule_is_edited_and_keeps_its_priorities(fixes_for):
    fixes = fixes_for("node:pve2", on_zfs(replicas={"pve3": 60}), rules=strict_rule("pve2:3,pve1:2,pve3:1"))
    assert commands(fixes) == [
        "ha-manager rules set node-affinity pin --resources vm:100 --nodes pve2:3,pve3:1 --strict 1"
    ]


def test_a_new_job_gets_a_free_id(fixes_for):
    fixes = fixes_for("node:pve2", on_zfs(replicas={"pve3": 40 * DAY_S}))
    assert commands(fixes) == [CREATE_JOB.format("100-1 pve1")]


CHECK_REPLICA = "zfs list -t all -o name,written,creation | grep -- -100-"
CHECK_AND_ENABLE = ["pvesr status --guest 100", f"ssh pve1 '{CHECK_REPLICA}'", "pvesr enable 100-0"]


@pytest.mark.parametrize(
    ("written", "expected"), [("0", CHECK_AND_ENABLE), ("3G", [CHECK_REPLICA]), ("-", [CHECK_REPLICA])]
)
def test_a_disabled_job_is_enabled_only_if_its_replica_is_unchanged(fixes_for, written, expected):
    volume = "rpool/data/vm-100-disk-0"
    listing = (
        f"NAME  WRITTEN  TYPE\n{volume}  {written}  volume\n{volume}@__replicate_100-0_1760000000__  0  snapshot\n"
    )
    files = {
        "pve1/etc/pve/replication.cfg": "local: 100-0\n\ttarget pve1\n\tsource pve2\n\tdisable\n",
        "pve1/zfs-list.txt": listing,
        "pve2/zfs-list.txt": listing,
        "pve2/var/lib/pve-manager/pve-replication-state.json": '{"100":{"local/pve1":{"last_sync":1760000000}}}',
    }
    [fix] = fixes_for("node:pve2", on_zfs(replicas={"pve1": 40 * DAY_S}), files=files)
    assert commands([fix]) == expected
    assert "overwrites the replica" in fix.wording.caution


def test_a_guest_that_lacks_a_disk_and_a_bridge_gets_both(fixes_for):
    [fix] = fixes_for("node:pve2", on_zfs(bridge="vmbr1"), bridges={"pve2": ("vmbr1",)})
    assert fix.wording.text.startswith("Create bridge vmbr1 on pve1")
    assert commands([fix]) == [CREATE_JOB.format("100-0 pve1")]


def test_a_guest_without_a_node_gets_a_replica_and_a_wider_rule(fixes_for):
    assert commands(fixes_for("node:pve2", on_zfs(), rules=strict_rule("pve2"))) == [
        CREATE_JOB.format("100-0 pve1"),
        "ha-manager rules set node-affinity pin --resources vm:100 --nodes pve1,pve2",
    ]


def test_a_local_iso_is_ejected_on_the_node_of_the_guest(fixes_for):
    [fix] = fixes_for("node:pve2", SampleGuest("vm:100", "pve2", options={"ide2": "local:iso/a.iso,media=cdrom"}))
    assert (fix.wording.node, commands([fix])) == ("pve2", ["qm set 100 --ide2 none,media=cdrom"])


def test_a_waiting_shutdown_is_cured_by_another_node_in_the_rule(fixes_for):
    settings = {"rules": strict_rule("pve2"), "datacenter": "ha: shutdown_policy=migrate\n"}
    fixes = fixes_for("reboot:pve2", SampleGuest("vm:100", "pve2"), **settings)
    assert commands(fixes) == ["ha-manager rules set node-affinity pin --resources vm:100 --nodes pve1,pve2"]


def test_a_disk_moves_to_zfs_because_shared_storage_would_add_a_risk(fixes_for):
    fixes = fixes_for("node:pve2", SampleGuest("vm:100", "pve2", storage="local-lvm"))
    assert commands(fixes) == ["qm move-disk 100 scsi0 local-zfs --delete 1", CREATE_JOB.format("100-0 pve1")]


def test_without_zfs_a_disk_moves_to_shared_storage_and_the_fix_names_the_dependency(fixes_for):
    [fix] = fixes_for("node:pve2", SampleGuest("vm:100", "pve2", storage="local-lvm"), storages=NO_ZFS_FOR_VMS)
    assert commands([fix]) == ["qm move-disk 100 scsi0 nas --delete 1"]
    assert "A failure of storage nas then also affects VM 100" in fix.wording.text


def test_a_change_that_worsens_another_scenario_is_not_proven_and_has_no_command(fixes_for):
    storages = NO_ZFS_FOR_VMS.replace("10.0.2.2", "10.0.11.2")
    [fix] = fixes_for("node:pve2", SampleGuest("vm:100", "pve2", storage="local-lvm"), storages=storages)
    assert (fix.proven, fix.wording.command) == (False, "")
    assert "`link:1` then ends worse for VM 100" in fix.wording.text


@pytest.mark.parametrize(
    ("scenario", "settings", "start"),
    [
        ("link:0", {"links": 1}, "Add corosync link 1"),
        ("node:pve2", {"nodes": ("pve1", "pve2")}, "Add a QDevice"),
        ("cut:pve2", {"nodes": ("pve1", "pve2"), "quorum": {"two_node": 1}}, "Remove two_node"),
        ("node:pve2", {"nodes": ("pve1", "pve2"), "quorum": {"last_man_standing": 1}}, "Remove last_man_standing"),
        ("node:pve2", {"nodes": ("pve1", "pve2"), "quorum": {"allow_downscale": 1}}, "Remove allow_downscale"),
        ("node:pve1", {"nodes": ("pve1", "pve2"), "quorum": {"auto_tie_breaker": 1}}, "Remove auto_tie_breaker"),
        ("node:pve3", {"totem": {"token": 40_000}}, "In the totem section"),
        ("node:pve2", {"votes": {"pve2": 3}}, "Set quorum_votes to 1 for pve2"),
        ("node:pve2", {"offline": ("pve3",)}, "Bring pve3 back online"),
    ],
)
def test_quorum_is_cured_by_a_link_or_by_votes(fixes_for, scenario, settings, start):
    guests = (SampleGuest("vm:100", "pve1"), SampleGuest("vm:101", "pve2"), SampleGuest("vm:102", "pve2", ha=""))
    [fix] = fixes_for(scenario, *guests, **settings)
    assert fix.proven
    assert fix.wording.text.startswith(start)


@pytest.mark.parametrize("option", ["two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale"])
def test_a_reboot_is_bad_until_the_option_that_excludes_the_qdevice_is_removed(fixes_for, option):
    [fix] = fixes_for("reboot:pve2", nodes=("pve1", "pve2"), qdevice="ffsplit", quorum={option: 1})
    assert fix.proven
    assert fix.wording.text.startswith(f"Remove {option} from corosync.conf, so that")


def test_a_qdevice_is_not_said_to_save_a_guest_that_lacks_its_disk(fixes_for):
    guests = (SampleGuest("vm:100", "pve1"), on_zfs("vm:101"))
    qdevice, rest = fixes_for("node:pve2", *guests, nodes=("pve1", "pve2"))
    assert (qdevice.proven, rest.proven) == (True, False)
    assert [sids for (failure,), sids in qdevice.defuses.items() if str(failure) == "node:pve2"] == [["vm:100"]]
    assert rest.wording.text.endswith("quorum alone does not protect VM 101 (guest101)")


def test_memory_is_added_only_if_no_rule_helps(fixes_for):
    guest = SampleGuest("vm:100", "pve2", memory_mib=20 * 1024)
    [fix] = fixes_for("node:pve2", guest, memory_gib={"pve1": 16, "pve3": 16})
    assert fix.proven
    assert fix.wording.text.startswith("Add at least 4 GiB of memory to pve1")


@pytest.mark.parametrize(
    ("scenario", "start"),
    [("storage:nas", "Check that storage nas has redundant"), ("node:pve1 node:pve2", "Add nodes until")],
)
def test_what_no_change_cures_says_what_it_would_take(fixes_for, scenario, start):
    [fix] = fixes_for(scenario, SampleGuest("vm:100", "pve2"))
    assert not fix.proven
    assert fix.wording.text.startswith(start)
    assert list(fix.defuses.values()) == [["vm:100"]]


def test_many_guests_are_proven_together(fixes_for, monkeypatch):
    players = []
    monkeypatch.setattr(proof, "ScenarioPlayer", lambda state: players.append(state) or ScenarioPlayer(state))
    guests = [on_zfs(f"vm:{vmid}", memory_mib=16) for vmid in range(100, 200)]
    fixes = fixes_for("node:pve2", *guests, storages=ONLY_LOCAL_STORAGE)
    assert [fix.wording.text for fix in fixes] == ["Replicate 50 guests to pve1", "Replicate 50 guests to pve3"]
    assert len(commands(fixes)) == 100
    assert len(players) == 1


VM_ON_PVE2 = {"home": "pve2", "tool": "qm", "vmid": "100"}


def test_values_are_quoted_and_commands_for_a_second_node_use_ssh():
    rename = FixStep("rename_dataset", {**VM_ON_PVE2, "target": "pve1", "dataset": "a b/vm;id", "aside": "a b/old"})
    unlock = FixStep("unlock", {"home": "pve2", "tool": "qm", "vmid": "100", "lock": "create"}, ("vm:100",))
    fix = write_fix(Configuration(), [rename, unlock])
    check, remote, local = fix.command.splitlines()
    assert (fix.node, check, local) == ("pve2", "qm status 100", "qm unlock 100")
    assert shlex.split(remote) == ["ssh", "pve1", "zfs rename 'a b/vm;id' 'a b/old'"]


def test_a_fix_has_no_command_if_a_value_could_be_read_as_an_option():
    rename = FixStep("rename_dataset", {**VM_ON_PVE2, "target": "pve1", "dataset": "-r", "aside": "old"})
    job = FixStep("create_job", {"target": "pve1", "job": "100-0"}, ("vm:100",))
    assert write_fix(Configuration(), [rename, job]).command == ""


def test_redaction_hides_the_pool_in_the_new_name_of_a_dataset(tmp_path):
    files = {"pve1/zfs-list.txt": "NAME  USED  AVAIL  REFER  MOUNTPOINT\ntank/vm-100-disk-0  1.00G  100G  96K  -\n"}
    cluster = SampleCluster(guests=(on_zfs(),), storages=STORAGE_CFG.replace("rpool/data", "tank"), files=files)
    document = pveforensics.whatif(cluster.write(tmp_path), redact=True).document
    [rename] = [fix.command for fix in document.fixes if "zfs rename" in fix.command]
    assert "/old-vm-100-disk-0" in rename
    assert "tank" not in rename
