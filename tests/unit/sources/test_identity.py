"""Which node a file, a host column, an address and a node id belong to."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs

from pveforensics.errors import UsageError
from pveforensics.model import Cluster, Member
from pveforensics.sources.host_names import find_former_names, short_host_name
from pveforensics.sources.identity import name_nodes, name_said
from pveforensics.sources.readings import Document, MatchedLine, ScannedLog, UndatedSnapshot, WrittenStamp


def log(path, hint="", **hosts):
    return ScannedLog(
        path,
        "bsd",
        "syslog",
        1,
        "",
        None,
        1,
        1,
        (),
        (),
        {name.replace("_", "."): n for name, n in hosts.items()},
        node_hint=hint,
    )


def document(path, hint="", **fields):
    return Document(path, fields.pop("kind", "text"), 1, "", node_hint=hint, **fields)


def config(*names, name="lab", version=1, start=1):
    members = tuple(Member(each, start + k, 1, (f"192.0.2.{start + k}",)) for k, each in enumerate(names))
    return Cluster(name, members, config_version=version)


def test_the_directory_names_the_node_and_the_host_column_confirms_it():
    naming = name_nodes([log("alpha/var/log/syslog", "alpha", alpha=90)], [document("alpha/etc/hosts", "alpha")])
    assert naming.nodes == ("alpha",)
    assert naming.in_bundle == {"alpha"}
    assert naming.node_of_path == {"alpha/var/log/syslog": "alpha", "alpha/etc/hosts": "alpha"}


def test_the_status_of_a_migration_names_no_node():
    naming = name_nodes(
        [
            log("alpha/syslog", "alpha", alpha=90),
            log("alpha/tasks/1", "alpha", migration=1),
            log("task.txt", migration=1),
        ],
        [],
    )
    assert naming.nodes == ("alpha",)


def test_the_directory_name_keeps_its_case_and_long_names_are_shortened():
    naming = name_nodes([log("Alpha/syslog", "Alpha", alpha_example_org=9)], [])
    assert naming.nodes == ("Alpha",)
    assert naming.node_of_line("alpha.example.org", "x") == "Alpha"
    assert short_host_name("alpha.example.org.") == "alpha"
    assert short_host_name("192.0.2.1") == "192.0.2.1"


def test_the_host_column_corrects_a_directory_with_another_name():
    naming = name_nodes([log("first/syslog", "first", alpha=9)], [])
    assert naming.nodes == ("alpha",)
    assert naming.notes == ("Files with 'first' in their path were attributed to alpha",)


def test_a_directory_named_after_a_member_outweighs_a_nonmember_host_column():
    conf = document("alpha/etc/corosync/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    naming = name_nodes([log("alpha/syslog", "alpha", oldname=9)], [conf])
    assert naming.node_of_path["alpha/syslog"] == "alpha"
    assert naming.node_of_line("oldname", "elsewhere") == "alpha"
    assert naming.nodes == ("alpha", "beta")
    assert naming.in_bundle == {"alpha"}


def test_etc_hostname_identifies_a_root_without_a_node_directory():
    naming = name_nodes(
        [log("var/log/syslog"), log("var/log/kern.log", alpha=4)],
        [document("etc/hostname", hostname="alpha.example.org")],
    )
    assert set(naming.node_of_path.values()) == {"alpha"}


def test_a_central_log_keeps_the_host_of_each_line():
    naming = name_nodes([log("logs/all.log", "logs", alpha=50, beta=40, gamma=30)], [])
    assert naming.nodes == ("alpha", "beta", "gamma")
    assert naming.in_bundle == {"alpha", "beta", "gamma"}
    assert [naming.node_of_line(host, "logs/all.log") for host in ("alpha", "beta.example.org", "gamma")] == [
        "alpha",
        "beta",
        "gamma",
    ]


def test_flat_logs_of_several_nodes_share_one_directory():
    naming = name_nodes([log("a.log", alpha=5000), log("b.log", beta=20)], [])
    assert naming.node_of_path == {"a.log": "alpha", "b.log": "beta"}


def test_a_directory_named_after_the_archive_does_not_become_a_node():
    naming = name_nodes([log("case7/a.log", "case7", alpha=50), log("case7/b.log", "case7", beta=40)], [])
    assert naming.nodes == ("alpha", "beta")


def test_documents_in_a_directory_unknown_to_the_cluster_create_no_node():
    conf = document("drill/corosync.conf", "drill", clusters=(config("alpha", "beta"),), kind="corosync.conf")
    naming = name_nodes([log("alpha/syslog", "alpha", alpha=9)], [conf])
    assert naming.nodes == ("alpha", "beta")
    assert naming.node_of_path["drill/corosync.conf"] == "unknown"


def test_a_log_without_directory_and_host_belongs_to_the_only_node():
    assert name_nodes([log("alpha/syslog", "alpha"), log("corosync.log")], []).node_of_path["corosync.log"] == "alpha"
    assert name_nodes([log("corosync.log")], []).nodes == ("unknown",)
    assert (
        name_nodes([log("alpha/syslog", "alpha"), log("beta/syslog", "beta"), log("corosync.log")], []).node_of_path[
            "corosync.log"
        ]
        == "unknown"
    )


def test_a_loose_dump_belongs_to_the_only_node_that_sent_files():
    loose, conf = (
        document("last.txt", ""),
        document("alpha/corosync.conf", "alpha", clusters=(config("alpha", "beta"),)),
    )
    assert name_nodes([], [conf, loose]).node_of_path["last.txt"] == "alpha"
    assert name_nodes([log("beta/syslog", "beta", beta=9)], [conf, loose]).node_of_path["last.txt"] == "unknown"


def test_an_unknown_directory_becomes_a_node_if_nothing_else_names_one():
    assert name_nodes([log("survivor/crm.log", "survivor")], []).nodes == ("survivor",)


def test_redacted_or_truncated_hosts_do_not_override_the_directory_name():
    assert name_nodes([log("alpha/syslog", "alpha", XXXX=40)], []).nodes == ("alpha",)
    assert name_nodes([log("box 01/syslog", "box 01", box=40), log("box 02/syslog", "box 02", box=40)], []).nodes == (
        "box 01",
        "box 02",
    )


def test_an_address_in_the_host_column_is_named_by_the_cluster_or_kept():
    conf = document("corosync.conf", clusters=(config("alpha", "beta"),))
    assert (
        name_nodes([log("netconsole/x.log", "netconsole", **{"192_0_2_2": 8})], [conf]).node_of_path["netconsole/x.log"]
        == "beta"
    )
    assert name_nodes([log("netconsole/x.log", "netconsole", **{"192_0_2_2": 8})], []).nodes == ("192.0.2.2",)


def test_hosts_files_give_aliases_but_never_for_loopback_or_in_dispute():
    first = document(
        "alpha/etc/hosts",
        "alpha",
        aliases={"192.0.2.9": "beta", "127.0.1.1": "alpha", "localhost": "alpha", "192.0.2.7": "alpha"},
    )
    second = document("beta/etc/hosts", "beta", aliases={"127.0.1.1": "beta", "192.0.2.7": "gamma"})
    naming = name_nodes([log("alpha/syslog", "alpha"), log("beta/syslog", "beta")], [first, second])
    assert naming.aliases["192.0.2.9"] == "beta"
    assert not {"127.0.1.1", "localhost", "192.0.2.7"} & set(naming.aliases)


def test_a_membership_table_is_of_the_node_that_it_calls_its_own_by_address_or_id():
    tables = [
        document(
            f"{name}.txt",
            name,
            snapshots=(UndatedSnapshot("quorum", 1, "", rows=({"Nodeid": nodeid, "Name": f"{address} (local)"},)),),
        )
        for name, nodeid, address in (
            ("before", "2", "198.51.100.2"),
            ("during", "9", "192.0.2.2"),
            ("late", "9", "198.51.100.9"),
        )
    ]
    naming = name_nodes(
        [log("syslog", alpha=9)], [document("corosync.conf", clusters=(config("alpha", "beta"),)), *tables]
    )
    assert [naming.node_of_path[f"{name}.txt"] for name in ("before", "during", "late")] == ["beta", "beta", "unknown"]


def test_ids_come_from_the_configuration_and_from_membership_rows():
    rows = (
        {"Nodeid": "0x00000004", "Votes": "1", "Name": "delta"},
        {"Nodeid": "1", "Name": "192.0.2.1 (local)"},
        {"Nodeid": "A", "Name": "?"},
    )
    dump = document("alpha/pvecm.txt", "alpha", snapshots=(UndatedSnapshot("quorum", 1, "", rows=rows),))
    naming = name_nodes([log("alpha/syslog", "alpha")], [dump])
    assert naming.ids == {4: "delta", 1: "alpha"}
    assert naming.nodes == ("alpha", "delta")
    assert naming.aliases["192.0.2.1"] == "alpha"
    conf = document("alpha/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    assert name_nodes([], [conf]).ids == {1: "alpha", 2: "beta"}


def test_the_newest_configuration_counts():
    old = document("alpha/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    new = document("beta/corosync.conf", "beta", clusters=(config("alpha", "beta", "gamma", version=5),))
    assert name_nodes([log("alpha/syslog", "alpha")], [old, new]).nodes == ("alpha", "beta", "gamma")


def test_two_clusters_are_refused():
    one = document("a/corosync.conf", "alpha", clusters=(config("alpha", "beta", "gamma", "delta"),))
    other = document("b/corosync.conf", "gamma", clusters=(config("gamma", "delta", name="other", start=9),))
    says = r"a/corosync\.conf is from cluster 'lab' \(alpha, beta, gamma, \.\.\.\) and b/corosync\.conf is from cluster 'other' \(gamma, delta\)"
    with pytest.raises(UsageError, match=f"bundles disagree: {says}"):
        name_nodes([], [one, other])


def test_two_clusters_with_one_name_are_distinguished_by_their_machines():
    one = document("a/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    for theirs in (config("gamma", "delta", start=7), config("alpha", "beta", start=7)):
        with pytest.raises(UsageError, match="bundles disagree"):
            name_nodes([], [one, document("b/corosync.conf", "b", clusters=(theirs,))])


def test_a_renamed_moved_or_expanded_cluster_is_still_one_cluster():
    one = document("a/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    renamed = config("alpha", "beta", name="other", version=2)
    moved = config("alpha", "beta", version=2, start=7)
    grown = config("beta", "gamma", version=2, start=2)
    for cluster in (renamed, moved, grown):
        assert name_nodes([], [one, document("b/corosync.conf", "b", clusters=(cluster,))]).nodes
    old = document("a/root/corosync.conf.old", "alpha", clusters=(config("gamma", name="former", start=9),))
    assert {"alpha", "beta"} <= set(name_nodes([], [one, old]).nodes)


def test_status_output_reveals_two_clusters_but_partitions_of_one_do_not():
    def status(node, cluster, *addresses):
        rows = tuple({"nodeid": str(k + 1), "name": address} for k, address in enumerate(addresses))
        return document(
            f"{node}/pvecm",
            node,
            snapshots=(UndatedSnapshot("quorum_status", 1, "", fields={"name": cluster}, rows=rows),),
        )

    parts = [status("alpha", "lab", "192.0.2.1", "192.0.2.2"), status("gamma", "lab", "192.0.2.3")]
    assert name_nodes([log("alpha/syslog", "alpha", alpha=9)], parts).nodes
    with pytest.raises(UsageError, match=r"from cluster 'lab'.*from cluster 'other'"):
        name_nodes([], [*parts, status("delta", "other", "192.0.2.9")])


def said(*lines):
    """Records of these hosts, kinds and hours, as one log has them."""
    return tuple(
        MatchedLine(kind, kind, place, WrittenStamp("", month=7, day=1, second_of_day=second), host, "", "", "")
        for place, (host, kind, second) in enumerate(lines, 1)
    )


def test_a_renamed_machine_is_still_one_node():
    stop, start = ("pve", "clean_reboot_target", 100), ("alpha", "boot_started", 160)
    one = structs.replace(log("syslog", pve=20, alpha=30), records=said(stop, start, ("alpha", "journal_started", 162)))
    assert name_nodes([one], []).nodes == ("alpha",)
    for records in (
        (stop, start, ("pve", "boot_started", 180)),
        (stop, ("alpha", "boot_started", 20)),
        (("pve", "oom", 100), start),
    ):
        assert name_nodes([structs.replace(one, records=said(*records))], []).nodes == ("alpha", "pve")


def test_a_name_is_never_cut_into_that_of_another_node():
    files = [log("pve1/syslog", "pve1", pve1=90), log("pve1-backup/syslog", "pve1", **{"pve1-backup": 20})]
    naming = name_nodes(files, [document("pve1-backup/df.txt", "pve1")])
    assert naming.node_of_path == {
        "pve1/syslog": "pve1",
        "pve1-backup/syslog": "pve1-backup",
        "pve1-backup/df.txt": "pve1-backup",
    }


def test_directories_that_differ_only_in_case_belong_to_one_node():
    assert name_nodes([log("ALPHA/syslog", "ALPHA", alpha=9)], [document("alpha/df.txt", "alpha")]).nodes == ("ALPHA",)


def test_members_are_known_by_address_and_in_any_case():
    files = [log("192.0.2.1/syslog", "192.0.2.1", alpha_lan=9), log("BETA/syslog", "BETA", beta=9)]
    assert name_nodes(files, [document("corosync.conf", clusters=(config("alpha", "beta"),))]).nodes == (
        "alpha",
        "beta",
    )


def test_a_file_in_the_directory_of_another_node_belongs_to_the_node_it_names():
    rows = ({"Nodeid": "1", "Name": "192.0.2.1 (local)"},)
    files = [
        log("beta/syslog", "beta", beta=9),
        log("beta/syslog.1", "beta", oldname=9),
        log("beta/from-colleague.txt", "beta", gamma=500),
    ]
    papers = [
        document("corosync.conf", clusters=(config("alpha", "beta"),)),
        document("beta/pvecm.txt", "beta", snapshots=(UndatedSnapshot("quorum", 1, "", rows=rows),)),
    ]
    naming = name_nodes(files, papers)
    assert [naming.node_of_path[each.path] for each in (*files, papers[1])] == ["beta", "beta", "gamma", "alpha"]


def test_a_heading_names_a_node_only_if_there_is_one():
    papers = [
        document(f"{word}.txt", snapshots=(UndatedSnapshot("zpool_status", 1, "", f"?{word}"),))
        for word in ("beta", "Summary")
    ]
    naming = name_nodes([log("alpha/syslog", "alpha", alpha=9), log("beta/syslog", "beta", beta=9)], papers)
    assert [naming.node_of_path[each.path] for each in papers] == ["beta", "unknown"]
    assert naming.nodes == ("alpha", "beta")
    assert [name_said(each, {"alpha": "alpha"}) for each in ("alpha.example.org", "?ALPHA", "?beta", "beta.lan")] == [
        "alpha",
        "alpha",
        "",
        "beta",
    ]


NAMES = st.sampled_from(
    [
        "",
        "alpha",
        "beta",
        "logs",
        "cluster",
        "node",
        "192.0.2.1",
        "::1",
        "a b",
        "XXXX",
        "alpha.example.org",
        "\x00",
        "é",
    ]
)


@given(
    st.lists(st.tuples(NAMES, st.dictionaries(NAMES, st.integers(0, 9), max_size=4)), max_size=5),
    st.lists(st.tuples(NAMES, NAMES), max_size=4),
)
@settings(max_examples=200)
def test_every_file_gets_a_node_whatever_it_says(logs, documents):
    scans = [
        ScannedLog(f"{k}/x", "", "", 1, "", None, 1, 1, (), (), hosts, node_hint=hint)
        for k, (hint, hosts) in enumerate(logs)
    ]
    papers = [
        Document(f"{k}/d", "", 1, "", hostname=name, node_hint=hint, aliases={name: hint})
        for k, (hint, name) in enumerate(documents)
    ]
    naming = name_nodes(scans, papers)
    assert set(naming.node_of_path) == {each.path for each in (*scans, *papers)}
    assert all(naming.node_of_path.values())
    assert naming.in_bundle <= set(naming.nodes)
    assert len(set(naming.nodes)) == len(naming.nodes)


def test_file_and_archive_names_add_no_node_when_real_nodes_exist():
    notes = document("cluster/drill-timeline.md", "drill")
    rules = document("etc/pve/ha/rules.cfg", "case7")
    assert name_nodes([log("alpha/syslog", "alpha", alpha=9)], [notes, rules]).nodes == ("alpha",)


def test_a_hostless_log_next_to_node_directories_does_not_turn_the_archive_name_into_a_node():
    conf = document("alpha/corosync.conf", "alpha", clusters=(config("alpha", "beta"),))
    naming = name_nodes([log("alpha/syslog", "alpha", alpha=9), log("dmesg.txt", "case7")], [conf])
    assert (naming.nodes, naming.node_of_path["dmesg.txt"]) == (("alpha", "beta", "unknown"), "unknown")


def test_the_membership_table_in_status_output_names_an_unknown_directory():
    rows = ({"Nodeid": "1", "Name": "alpha"}, {"Nodeid": "2", "Name": "beta (local)"})
    dump = document("survivor/pvecm.txt", "survivor", snapshots=(UndatedSnapshot("quorum", 1, "", rows=rows),))
    naming = name_nodes([log("survivor/crm.txt", "survivor")], [dump])
    assert naming.node_of_path["survivor/crm.txt"] == "beta"


@pytest.mark.parametrize(
    ("old", "new", "renamed"), [("attic", "alpha", True), ("pve1", "pve2", False), ("node-a", "node-b", False)]
)
def test_a_machine_is_renamed_but_two_that_restart_in_turn_are_two(old, new, renamed):
    said = [(old, "clean_poweroff_target"), (old, "journal_stopped"), (new, "boot_started"), (new, "pmxcfs_started")]
    records = tuple(
        MatchedLine(kind, kind, place, WrittenStamp("", None, 2026, 3, 14, 36000 + 60 * place), host, "", "", "")
        for place, (host, kind) in enumerate(said)
    )
    assert find_former_names(structs.replace(log("log"), records=records)) == ({old: new} if renamed else {})


BOOT = (("attic", "boot_started", 0), ("attic", "journal_started", 1))
RENAMED = (("kube", "link_up", 5), ("kube", "journal_stopped", 4000))


def later(lines, seconds):
    return tuple((host, kind, at + seconds) for host, kind, at in lines)


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        ((*BOOT, *RENAMED), {"attic": "kube"}),
        ((*BOOT, *RENAMED, *later(BOOT, 4060)), {"kube": "attic"}),
        ((*BOOT, *RENAMED, *later((*BOOT, *RENAMED), 4060), *later(BOOT, 8120)), {"kube": "attic"}),
        ((*BOOT, *later(RENAMED, 300), *later(BOOT, 4360)), {}),
        ((*BOOT, ("kube", "boot_started", 3), *RENAMED), {}),
        ((*BOOT, RENAMED[0], ("attic", "link_up", 6), RENAMED[1], *later(BOOT, 4060)), {}),
        ((("kube", "link_up", 0), *BOOT, *RENAMED, *later(BOOT, 4060)), {}),
        ((("pve1", "journal_started", 0), ("pve2", "link_up", 5)), {}),
    ],
    ids=["kept", "reverted", "twice", "long after the boot", "own boot", "overlap", "logged before", "series"],
)
def test_a_name_that_changes_silently_early_in_a_boot_is_of_the_same_machine(lines, names):
    assert find_former_names(structs.replace(log("log"), records=said(*lines))) == names


@pytest.mark.parametrize(("given", "renamed"), [("pve2", True), ("pve3", False)])
def test_a_machine_renamed_while_running_is_still_one_node(given, renamed):
    stamp = WrittenStamp("", None, 2026, 3, 14, 36000)
    records = (
        MatchedLine("pmxcfs_started", "a", 1, stamp, "pve1", "pmxcfs", "", ""),
        MatchedLine("host_named", "b", 2, stamp, "pve2", "systemd-hostnamed", "", "", {"name": given}),
    )
    assert find_former_names(structs.replace(log("log"), records=records)) == ({"pve1": "pve2"} if renamed else {})


@pytest.mark.parametrize(("writers", "nodes"), [("abab", ("alpha", "beta")), ("aabb", ("alpha",))])
def test_a_quiet_machine_in_a_merged_log_is_a_node_but_a_former_name_is_not(writers, nodes):
    names = {"a": "alpha", "b": "beta"}
    records = tuple(
        MatchedLine("x", "x", at, None, names[word], "corosync", "", "") for at, word in enumerate(writers, 1)
    )
    naming = name_nodes([structs.replace(log("journal.txt", alpha=900, beta=9), records=records)], [])
    assert naming.nodes == nodes
    assert naming.node_of_line("beta", "journal.txt") == nodes[-1]


def test_a_directory_named_like_a_common_word_is_the_node_whose_log_it_holds():
    logs = [log(f"{name}/var/log/syslog", **{name: 20}) for name in ("archive", "test")]
    names = name_nodes(logs, [document("archive/etc/timezone"), document("test/etc/timezone")])
    assert names.node_of_path["archive/etc/timezone"] == "archive"
    assert names.node_of_path["test/etc/timezone"] == "test"


def test_file_names_do_not_split_the_lines_of_one_host():
    assert name_nodes([log("may3.txt", "may3", host=4), log("may9.txt", "may9", host=4)], []).nodes == ("host",)
    assert name_nodes([log("a1/syslog", "a1", host=4), log("a2/syslog", "a2", host=4)], []).nodes == ("a1", "a2")


def test_an_address_in_the_host_column_goes_before_the_name_of_the_bundle():
    assert name_nodes([log("syslog", "ticket", **{"192_0_2_2": 8})], []).nodes == ("192.0.2.2",)


def journal(folder, *hosts):
    records = said(*((host, "journal_started", 7200 * boot) for boot, host in enumerate(hosts)))
    path = f"{folder}/var/log/journal/{'5a' * 16}/system.journal"
    return structs.replace(log(path, folder, **dict.fromkeys(hosts, 20)), records=records)


@pytest.mark.parametrize("hosts", [("pve1", "pve2"), ("pve2", "attic", "pve2")])
def test_all_names_in_the_journal_of_one_machine_are_one_node(hosts):
    assert name_nodes([journal("pve2", *hosts)], []).nodes == ("pve2",)


def test_a_former_name_that_ha_still_lists_is_no_node():
    rows = tuple({"type": "lrm", "name": name} for name in ("attic", "beta", "gamma"))
    status = document("attic/ha-status.txt", "attic", snapshots=(UndatedSnapshot("ha_status", 1, "", rows=rows),))
    assert name_nodes([journal("attic", "beta", "attic")], [status]).nodes == ("attic", "gamma")


def test_a_renamed_member_keeps_its_name_in_the_cluster():
    cluster = document("attic/corosync.conf", "attic", clusters=(config("alpha", "beta"),))
    naming = name_nodes([journal("attic", "beta", "attic")], [cluster])
    assert (naming.nodes, set(naming.node_of_path.values())) == (("alpha", "beta"), {"beta"})


def test_a_clone_is_not_the_node_whose_journal_it_inherited():
    assert name_nodes([journal("pve1", "pve1"), journal("pve2", "pve1", "pve2")], []).nodes == ("pve1", "pve2")
