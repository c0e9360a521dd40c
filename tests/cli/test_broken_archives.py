"""An empty or truncated archive is named as such, and not the file in which it breaks off."""

import gzip
import io
import json
import tarfile
import zipfile

import pytest
from support.command_line import run

from pveforensics.migration.loading import load_document
from pveforensics.serve.analysis import describe_damage

LOG = b"2026-03-14T02:11:21+01:00 alpha pmxcfs[1411]: [status] notice: node lost quorum\n"
COROSYNC = b"nodelist {\n" + b"".join(b"  node {\n    name: n%d\n    nodeid: %d\n  }\n" % (n, n) for n in range(1, 90))


def tar_of(files):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return data.getvalue()


def zip_of(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return data.getvalue()


FILES = {"alpha/etc/corosync/corosync.conf": COROSYNC}
BROKEN = {
    "no bytes": ("gamma.tgz", b"", "empty"),
    "no entries": ("gamma.tar.gz", gzip.compress(tar_of({})), "empty"),
    "zip without entries": ("gamma.zip", zip_of({}), "empty"),
    "compressed": ("gamma.tgz", gzip.compress(tar_of(FILES), 0)[:1500], "truncated"),
    "before the first header": ("gamma.tgz", gzip.compress(tar_of(FILES))[:20], "truncated"),
    "within a file": ("gamma.tar", tar_of(FILES)[:1500], "truncated"),
    "within a header": ("gamma.tar", tar_of({"a": b"a\n"} | FILES)[:1100], "truncated"),
    "zip": ("gamma.zip", zip_of(FILES)[:1500], "truncated"),
    "around another": ("gamma.tar", tar_of({"a.tgz": gzip.compress(tar_of(FILES), 0)})[:2000], "truncated"),
}


def analyze_beside_log(folder, name, content):
    (folder / "alpha.log").write_bytes(LOG)
    (folder / name).write_bytes(content)
    return run("analyze", "alpha.log", name, "--json", "r.json", cwd=folder)


@pytest.mark.parametrize(("name", "content", "fault"), BROKEN.values(), ids=BROKEN)
def test_the_terminal_and_the_server_name_the_archive(tmp_path, name, content, fault):
    result = analyze_beside_log(tmp_path, name, content)
    sentence = f"The archive {name} is {fault}. Copy it again from its source."
    assert result.returncode == 4
    assert sentence in " ".join(result.stdout.split())
    assert describe_damage(load_document((tmp_path / "r.json").read_bytes(), "r.json")) == sentence


@pytest.mark.parametrize(
    ("name", "content"),
    [("user.log", b""), ("syslog.2.gz", gzip.compress(b"", mtime=0)), ("etc.tar", tar_of({"etc/pve/": b""}))],
)
def test_an_empty_log_or_directory_is_no_damage(tmp_path, name, content):
    assert analyze_beside_log(tmp_path, name, content).returncode == 0
    assert json.loads((tmp_path / "r.json").read_bytes())["complete"]


def test_an_empty_archive_alone_is_one_error(tmp_path):
    (tmp_path / "gamma.tgz").write_bytes(b"")
    result = run("analyze", "gamma.tgz", cwd=tmp_path)
    assert result.returncode == 3
    assert "(the archive is empty). Copy it again" in result.stderr


def test_the_timeline_warns_of_an_empty_archive_in_a_directory(tmp_path):
    (tmp_path / "alpha.log").write_bytes(LOG)
    (tmp_path / "gamma.tgz").write_bytes(b"")
    result = run("timeline", ".", cwd=tmp_path)
    assert (result.returncode, result.stderr) == (4, "The archive gamma.tgz is empty. Copy it again from its source.\n")


@pytest.mark.parametrize("option", ["--outage=gamma", "--guest=105", "--timezone=gamma=UTC"])
def test_an_option_that_fits_nothing_names_the_archive_that_may_have_had_it(tmp_path, option):
    (tmp_path / "alpha.log").write_bytes(LOG)
    (tmp_path / "gamma.tgz").write_bytes(BROKEN["compressed"][1])
    refused = run("analyze", "alpha.log", "gamma.tgz", option, cwd=tmp_path)
    assert (refused.returncode, "The archive gamma.tgz is truncated." in refused.stderr) == (2, True)
    assert "archive" not in run("analyze", "alpha.log", option, cwd=tmp_path).stderr
