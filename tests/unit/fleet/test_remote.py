"""FleetStorage at fsspec URLs. Nothing here opens a network connection."""

import errno
import sys
import uuid
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest
from fsspec.implementations.memory import MemoryFileSystem

from pveforensics.errors import UsageError
from pveforensics.fleet import remote
from pveforensics.fleet.locations import normalize_location
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.store import open_store


@pytest.fixture(params=["memory", "local"])
def root(request, tmp_path):
    """An object store, and a file system with directories."""
    return f"memory://{uuid.uuid4().hex}" if request.param == "memory" else f"local://{tmp_path}"


def test_files_are_listed_under_the_url_that_was_typed(root):
    storage = storage_for(root)
    for name in ("acme/june/a.tgz", "b[1].tgz", "out/cases/c.json.gz"):
        storage.write(f"{root}/{name}", b"12345")
    files = sorted(storage.list_files(root, skip=f"{root}/out"), key=lambda file: file.location)
    assert [(file.location, file.size) for file in files] == [(f"{root}/acme/june/a.tgz", 5), (f"{root}/b[1].tgz", 5)]
    assert all(file.modified_us > 0 for file in files)
    assert list(storage.list_files(files[1].location)) == files[1:]


def test_a_file_is_replaced_and_a_directory_is_deleted(root):
    storage = storage_for(root)
    storage.write(f"{root}/lake/part", b"old")
    storage.write(f"{root}/lake/part", b"new")
    storage.write(f"{root}/lake2/part", b"other")
    assert storage.read(f"{root}/lake/part") == b"new"
    for name in ("lake", "missing", "l*"):
        storage.delete(f"{root}/{name}")
    assert [file.location for file in storage.list_files(root)] == [f"{root}/lake2/part"]


def test_what_does_not_exist_is_not_found(root):
    with pytest.raises(FileNotFoundError):
        list(storage_for(root).list_files(f"{root}/missing"))
    with pytest.raises(FileNotFoundError):
        storage_for(root).read(f"{root}/missing")


def test_a_copy_has_the_name_of_the_file_and_is_removed(root):
    storage = storage_for(root)
    storage.write(f"{root}/a.tgz", b"12345")
    with storage.local_copy(f"{root}/a.tgz", 5) as copy:
        assert (Path(copy).name, Path(copy).read_bytes()) == ("a.tgz", b"12345")
    assert not Path(copy).parent.exists()


def test_a_file_above_the_limit_is_not_copied(root):
    storage = storage_for(root)
    storage.write(f"{root}/a.tgz", b"12345")
    with pytest.raises(OSError, match="larger than 4 bytes") as caught, storage.local_copy(f"{root}/a.tgz", 4):
        pass
    assert caught.value.errno == errno.EFBIG


def test_an_output_directory_is_refused_if_it_has_tables_of_somebody_else(root):
    with open_store(f"{root}/ours") as store:
        store.write("lake/cases/part-0.parquet", b"")
    with open_store(f"{root}/ours") as store:
        assert store.list_names("lake") == {"lake/cases/part-0.parquet"}
    storage_for(root).write(f"{root}/theirs/lake/sales.parquet", b"")
    with pytest.raises(UsageError, match="not the output of an earlier run"), open_store(f"{root}/theirs"):
        pass


def test_bundles_are_read_from_a_zip_file(tmp_path):
    with zipfile.ZipFile(tmp_path / "all.zip", "w") as archive:
        archive.writestr(zipfile.ZipInfo("acme/a.tgz", (2026, 3, 1, 0, 0, 0)), b"12345")
    url = normalize_location(f"zip://::{tmp_path}/all.zip")
    (file,) = storage_for(url).list_files(url)
    assert file.location == f"{url}/acme/a.tgz" == normalize_location(f"zip://acme/a.tgz::{tmp_path}/all.zip")
    assert normalize_location(file.location) == file.location
    assert file.modified_us == datetime(2026, 3, 1, tzinfo=UTC).timestamp() * 1_000_000
    with storage_for(url).local_copy(file.location, 5) as copy:
        assert (Path(copy).name, Path(copy).read_bytes()) == ("a.tgz", b"12345")


def test_any_error_of_a_driver_is_one_line_without_secrets(monkeypatch):
    def fail(*_):
        raise RuntimeError("Login failed with password=Xy7hunter2\nDetails follow.")

    monkeypatch.setattr(MemoryFileSystem, "cat_file", fail)
    with pytest.raises(OSError, match="Login failed") as caught:
        storage_for("memory://a").read("memory://a")
    assert "hunter2" not in str(caught.value)
    assert "Details" not in str(caught.value)


@pytest.mark.parametrize(
    "url",
    [
        "sftp://me:hunter2@host.invalid/a.tgz",
        "s3://AKIA:hunter2/x@bucket/a.tgz",
        "https://hunter2@host.invalid/a.tgz",
        "https://host.invalid/a.tgz?X-Amz-Signature=hunter2",
        "zip://a.tgz::ftp://me:hunter2@host.invalid/all.zip",
    ],
)
def test_a_url_with_a_secret_is_refused_without_showing_it(url):
    with pytest.raises(UsageError, match="contains a password") as caught:
        normalize_location(url)
    assert "hunter2" not in str(caught.value)


@pytest.mark.parametrize(
    "url", ["sftp://me@host.invalid:2222/a.tgz", "ftp://host.invalid:21/me@acme/a.tgz", "https://host.invalid/get?id=7"]
)
def test_a_user_name_or_a_port_is_no_secret(url):
    assert normalize_location(url) == url


def test_a_missing_extra_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "fsspec", None)
    with pytest.raises(UsageError, match=r"pip install 'pveforensics\[remote\]'"):
        storage_for("memory://a")


def test_a_missing_driver_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "s3fs", None)
    with pytest.raises(UsageError, match="pip install s3fs"):
        storage_for("s3://bucket/a")


def test_an_unknown_protocol_is_named():
    with pytest.raises(UsageError, match="the protocol nonsense:// is unknown"):
        storage_for("nonsense://a")


def test_a_file_on_an_smb_share_is_replaced_in_one_step(monkeypatch):
    files = {r"\\nas\share\ledger": b"old"}

    def replace(source, target, port):
        assert port == 445
        files[target] = files.pop(source)

    share = SimpleNamespace(
        protocol="smb",
        host="nas",
        port=None,
        makedirs=lambda *_, **__: None,
        pipe_file=lambda path, data: files.update({f"//nas{path}".replace("/", "\\"): data}),
    )
    monkeypatch.setitem(sys.modules, "smbclient", SimpleNamespace(replace=replace))
    monkeypatch.setattr(remote.fsspec, "url_to_fs", lambda _: (share, "/share/ledger"))
    remote.RemoteStorage().write("smb://nas/share/ledger", b"new")
    assert files == {r"\\nas\share\ledger": b"new"}


def test_over_http_only_files_can_be_read(monkeypatch):
    def info(url):
        mimetype = "application/gzip" if url.endswith(".tgz") else "text/html"
        return {"type": "file", "size": 5, "mimetype": mimetype, "Last-Modified": "Thu, 01 Jan 1970 00:00:02 GMT"}

    server = SimpleNamespace(info=info, invalidate_cache=lambda: None)
    monkeypatch.setattr(remote.fsspec, "url_to_fs", lambda url: (server, url))
    storage = remote.RemoteStorage()
    for name in ("a.tgz", "thread.html"):
        (file,) = storage.list_files(f"https://host.invalid/tickets/{name}")
        assert (file.size, file.modified_us) == (5, 2_000_000)
    with pytest.raises(OSError, match="cannot list a directory"):
        list(storage.list_files("https://host.invalid/tickets"))
    with pytest.raises(OSError, match="read-only"):
        storage.write("https://host.invalid/out/ledger", b"")
