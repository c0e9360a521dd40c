"""`fleet` analyzes the archives of different nodes of one cluster and period as one case."""

import json
import shutil
from pathlib import Path

import pytest
from pyarrow import parquet
from support.bundles.fleet_bundles import Fault, Visit, bundle_files, write_bundle
from support.command_line import run
from support.simulations.cluster_simulation import tarball

pytestmark = pytest.mark.usefixtures("inline_fleet")

COLLECTED = 1_790_000_000
NODES = ("alpha", "beta", "gamma")
CLUSTER = Visit(hours=3, faults=(Fault("disk-errors", "beta"),))


def send(directory, path, node, **changes):
    others = tuple(each for each in NODES if each != node)
    return write_bundle(directory / "in" / path, CLUSTER._replace(without=others, **changes))


def fleet(directory, *options):
    """Return the status of each case by the last part of its path, and the notices of the run."""
    done = run("fleet", "in", *options, cwd=directory)
    assert done.returncode == 0, done.stderr
    rows = parquet.read_table(directory / "fleet/lake/cases").to_pylist()
    return {Path(row["path"]).name: row["status"] for row in rows}, done.stderr


def failed_disks(directory):
    rules = parquet.read_table(directory / "fleet/lake/findings").column("rule").to_pylist()
    return rules.count("disk-errors")


def test_a_case_grows_with_each_node_and_outlasts_its_files(tmp_path):
    send(tmp_path, "acme/a.tgz", "alpha", hours=4)
    beta = send(tmp_path, "acme/b.tgz", "beta")
    assert fleet(tmp_path)[0] == {"a.tgz + b.tgz": "analyzed"}
    send(tmp_path, "acme/c.tgz", "gamma")
    shutil.copy(beta, beta.with_name("copy.tgz"))
    whole = {"a.tgz + b.tgz + c.tgz": "analyzed", "copy.tgz": "duplicate"}
    assert fleet(tmp_path)[0] == whole
    (cluster,) = json.loads((tmp_path / "fleet/fleet.json").read_text())["clusters"]
    assert "Disk" in (tmp_path / "fleet" / cluster["report"]).read_text().partition("</title>")[0]
    assert failed_disks(tmp_path) == 1
    assert "examined 0 of 2 cases" in fleet(tmp_path)[1]
    (tmp_path / "in/acme/c.tgz").unlink()
    assert fleet(tmp_path)[0] == whole
    assert fleet(tmp_path, "--forget", "c.tgz")[0] == {"a.tgz + b.tgz": "analyzed", "copy.tgz": "duplicate"}


@pytest.mark.parametrize(
    ("path", "node", "changes"),
    [
        ("acme/b.tgz", "beta", {"day": "2026-04-01"}),
        ("acme/b.tgz", "beta", {"name": "test"}),
        ("acme/b.tgz", "beta", {"network": "198.51"}),
        ("acme/b.tgz", "alpha", {"hours": 4}),
        ("other/b.tgz", "beta", {}),
    ],
)
def test_another_period_cluster_or_customer_and_the_same_node_stay_apart(tmp_path, path, node, changes):
    send(tmp_path, "acme/a.tgz", "alpha")
    send(tmp_path, path, node, **changes)
    assert fleet(tmp_path)[0] == {"a.tgz": "analyzed", "b.tgz": "analyzed"}


def test_of_overlapping_collections_the_nearest_are_joined(tmp_path):
    for hours in (3, 6):
        send(tmp_path, f"acme/a{hours}.tgz", "alpha", hours=hours)
        send(tmp_path, f"acme/b{hours}.tgz", "beta", hours=hours)
    assert fleet(tmp_path)[0].keys() == {"a3.tgz + b3.tgz", "a6.tgz + b6.tgz"}


@pytest.mark.parametrize(
    ("message", "are_joined"),
    [
        ("pmxcfs[7]: [status] notice: update cluster info (cluster name  prod, version = 3)", True),
        ("corosync[8]:   [TOTEM ] A new membership (1.2a) was formed. Members joined: 3", True),
        ("pmxcfs[7]: [dcdb] notice: data verification successful", True),
        ("pveproxy[9]: worker 4711 started", False),
    ],
)
def test_logs_without_a_configuration_are_joined_if_they_show_one_cluster(tmp_path, message, are_joined):
    (tmp_path / "in").mkdir()
    for node in ("elm", "oak"):
        (tmp_path / f"in/{node}.log").write_text(f"2026-03-01T09:00:00+00:00 {node} {message}\n")
    assert list(fleet(tmp_path)[0]) == (["elm.log + oak.log"] if are_joined else ["elm.log", "oak.log"])


def test_redacted_archives_are_joined_too(tmp_path):
    send(tmp_path, "acme/a.tgz", "alpha")
    send(tmp_path, "acme/b.tgz", "beta")
    assert fleet(tmp_path, "--redact")[0] == {"case1": "analyzed"}
    assert failed_disks(tmp_path) == 1


def send_with_private_logs(directory, name):
    """Write a collection whose logs are in its private archive, and return the path of the other archive."""
    files = bundle_files(CLUSTER)
    logs = {path: data for path, data in files.items() if "/var/log/" in path}
    others = {path: data for path, data in files.items() if path not in logs}
    folder = directory / "in/acme"
    folder.mkdir(parents=True)
    (folder / "lab.PRIVATE.tgz").write_bytes(tarball(logs, COLLECTED))
    (folder / name).write_bytes(tarball(others, COLLECTED))
    return folder / name


@pytest.mark.parametrize("name", ["lab.tgz", "lab.tar.gz"])
def test_a_private_archive_is_part_of_the_case_of_its_collection(tmp_path, name):
    send_with_private_logs(tmp_path, name)
    assert fleet(tmp_path)[0] == {name: "analyzed"}
    assert failed_disks(tmp_path) == 1


def test_the_private_archive_of_another_collection_is_its_own_case(tmp_path):
    send_with_private_logs(tmp_path, "other.tgz")
    assert set(fleet(tmp_path)[0]) == {"other.tgz", "lab.PRIVATE.tgz"}


@pytest.mark.parametrize(
    ("name", "more", "is_read", "is_announced"),
    [("lab.tgz", (), True, True), ("lab.tgz", ("./lab.PRIVATE.tgz",), True, False), ("other.tgz", (), False, False)],
)
def test_analyze_finds_the_private_archive_and_says_so(tmp_path, name, more, is_read, is_announced):
    folder = send_with_private_logs(tmp_path, name).parent
    done = run("analyze", name, *more, "--json", "r.json", cwd=folder)
    rules = {finding["rule"] for finding in json.loads((folder / "r.json").read_text())["findings"]}
    assert ("disk-errors" in rules, "Also analyzed lab.PRIVATE.tgz" in done.stderr) == (is_read, is_announced)


EDITS = {
    "changed in a text editor": lambda page: page.replace(b"</title>", b" for Ann</title>", 1),
    "saved from the editor": lambda _: (
        b'<meta name="generator" content="pveforensics"><meta name="pveforensics-format" content="">'
    ),
}


@pytest.mark.parametrize("edit", EDITS.values(), ids=EDITS)
def test_an_edited_page_outlasts_a_newer_case_and_its_cluster(tmp_path, edit):
    write_bundle(tmp_path / "in/acme/a.tgz", CLUSTER)
    fleet(tmp_path)
    (page,) = (tmp_path / "fleet/reports").iterdir()
    first = edit(page.read_bytes())
    page.write_bytes(first)
    write_bundle(tmp_path / "in/acme/b.tgz", CLUSTER._replace(day="2026-04-01"))
    assert f"kept as reports/{page.stem}-1.html" in fleet(tmp_path)[1]
    assert page.read_bytes() != first
    second = edit(page.read_bytes()) + b"\n"
    page.write_bytes(second)
    assert run("fleet", "--forget", "acme", cwd=tmp_path).returncode == 0
    kept = {path.name: path.read_bytes() for path in page.parent.iterdir()}
    assert kept == {f"{page.stem}-1.html": first, f"{page.stem}-2.html": second}


def test_a_page_without_edits_leaves_no_copy(tmp_path):
    for name, day in (("a.tgz", "2026-04-01"), ("b.tgz", "2026-04-08")):
        write_bundle(tmp_path / "in/acme" / name, CLUSTER._replace(day=day))
        fleet(tmp_path)
    assert len(list((tmp_path / "fleet/reports").iterdir())) == 1
