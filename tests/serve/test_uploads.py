"""The three ways to upload, and what happens when an upload is too large, breaks off or fills the disk."""

import errno
import socket
from contextlib import contextmanager

import pytest
from support.uploads import BROWSER, announce, eventually, send_piece, stored_files

from pveforensics.common import disk


@contextmanager
def half_sent(client, path):
    """A request that announces ten bytes and sends the first four."""
    head = f"PUT {path} HTTP/1.1\r\nHost: localhost\r\nAuthorization: {client.headers['Authorization']}\r\n"
    with socket.create_connection(("127.0.0.1", client.base_url.port), timeout=120) as connection:
        connection.sendall(f"{head}Content-Length: 10\r\n\r\n0123".encode())
        yield connection


def bundle_files(data):
    return {"/".join(path.parts[-2:]): path.read_bytes() for path in data.glob("cases/*/bundles/*/*")}


def fail_as_full_disk(*_):
    raise OSError(errno.ENOSPC, "No space left on device")


def test_a_form_keeps_files_apart_and_their_names_out_of_the_paths(client, data):
    names = ["syslog", "syslog", "../../x<y>.log", "..", "ä" * 300 + ".tgz"]
    files = [("bundle", (name, b"\r\n--")) for name in names]
    answer = client.post("/cases", files=files, data={"other": "field"}, headers=BROWSER)
    assert [file["name"] for file in client.get(answer.headers["Location"]).json()["files"]] == names
    stored = ["file-1/syslog", "file-2/syslog", "file-3/x_y_.log", "file-4/upload", f"file-5/{'ä' * 98}.tgz"]
    assert bundle_files(data) == dict.fromkeys(stored, b"\r\n--")


def test_a_directory_keeps_its_paths_and_times_apart_from_one_of_the_same_name(client, data):
    task = "log/pve/tasks/0/UPID:alpha:1:2:3:qmstart:100:root@pam!backup:"
    files = [
        {"name": task, "size": 0, "directory": 0, "modified": 1_700_000_000},
        {"name": "log/syslog", "size": 0, "directory": 0},
        {"name": "log/syslog", "size": 0, "directory": 1},
        {"name": "notes/syslog", "size": 0},
    ]
    page = client.post("/cases", json={"files": files}).json()["page"]
    assert client.get(f"{page}?wait=50").json()["state"] == "done"
    (bundles,) = data.glob("cases/*/bundles")
    stored = {str(path.relative_to(bundles)) for path in bundles.rglob("*") if path.is_file()}
    assert stored == {f"directory-0/{task}", "directory-0/log/syslog", "directory-1/log/syslog", "file-4/syslog"}
    assert (bundles / "directory-0" / task).stat().st_mtime == 1_700_000_000
    assert "notes/syslog, log/ with 2 files, log/ with 1 file" in client.get(page, headers=BROWSER).text
    assert client.post(page, data={"do": "analyze", "guest": "100"}).status_code == 202


def test_a_directory_may_have_names_with_special_spaces(client, data):
    # macOS puts a narrow no-break space into the name of every screenshot.
    names = ["case/Screenshot 2026-03-14 at 2.14.06\u202fAM.png", "case/notes\xa0\u200e.txt"]
    page = client.post("/cases", json={"files": [{"name": name, "size": 0, "directory": 0} for name in names]})
    assert client.get(f"{page.json()['page']}?wait=50").json()["state"] == "done"
    assert {f"case/{path.name}" for path in data.glob("cases/*/bundles/*/case/*")} == set(names)


@pytest.mark.parametrize(
    "names",
    [
        *(
            [name]
            for name in ("syslog", "/var/syslog", "a/../../b", "a//b", "a/./b", "a/b\0", "a/\x1b[2J", "a/" + "ä" * 128)
        ),
        ["a/" * 400 + "b"],
        ["a/b", "a/b"],
        ["a/b", "a/B"],
        ["a/b/c", "a/b"],
    ],
    ids=lambda names: ascii(names)[:30],
)
def test_a_directory_whose_files_cannot_all_keep_their_paths_is_refused(client, data, names):
    answer = client.post("/cases", json={"files": [{"name": name, "size": 0, "directory": 0} for name in names]})
    assert (answer.status_code, stored_files(data)) == (400, [])
    assert answer.json()["reason"].endswith("Upload the directory as an archive.")


def test_malformed_requests_are_refused_and_leave_nothing(client, data):
    form = {"Content-Type": "multipart/form-data; boundary=b"}
    part = b'--b\r\nContent-Disposition: form-data; name="bundle"; filename="%s"\r\n\r\n'
    for body in (b"nonsense", part % b"a" + b"cut off", part % b"" + b"\r\n--b--\r\n"):
        assert client.post("/cases", content=body, headers=form).status_code == 400
    for body in (b"", b'{"files": []}', b'{"files": [{"name": "a", "size": -1}]}', b'{"files": [{"name": "\xff"}]}'):
        assert client.post("/cases", content=body).status_code == 400
    assert client.put("/a?wait=soon", content=b"x").status_code == 400
    assert stored_files(data) == []


def test_pieces_must_continue_the_file(client, data):
    page = announce(client, a=6, empty=0).json()["page"]
    case = send_piece(client, f"{page}/0", 0, b"abc", 6).json()
    assert (case["state"], case["files"][0]) == ("receiving", {"name": "a", "size": 6, "received": 3})
    for first in (0, 4):
        answer = send_piece(client, f"{page}/0", first, b"x", 6)
        assert (answer.status_code, answer.json()["files"][0]["received"]) == (409, 3)
    assert send_piece(client, f"{page}/0", 3, b"defg", 6).status_code == 400
    assert client.put(f"{page}/0", content=b"defg", headers={"Content-Range": "bytes 3-5/6"}).status_code == 400
    assert send_piece(client, f"{page}/2", 0, b"x", 6).status_code == 404
    assert send_piece(client, f"{page}/0", 3, b"def", 6).status_code == 200
    assert client.get(f"{page}?wait=50").json()["state"] == "done"
    assert bundle_files(data) == {"file-1/a": b"abcdef", "file-2/empty": b""}


def test_an_upload_resumes_while_its_dead_connection_is_still_open(client, data):
    path = "/cases/" + announce(client, a=10).json()["id"]
    with half_sent(client, f"{path}/0") as stale:
        eventually(lambda: client.get(path).json()["files"][0]["received"] == 4)
        assert send_piece(client, f"{path}/0", 4, b"456789", 10).status_code == 200
        stale.sendall(b"xxxxxx")
        assert b" 409 " in stale.recv(100)
    assert bundle_files(data) == {"file-1/a": b"0123456789"}


def test_a_broken_upload_leaves_nothing(client, data):
    with half_sent(client, "/a"):
        eventually(lambda: stored_files(data))
    eventually(lambda: not stored_files(data))


def test_a_silent_sender_is_dropped(start, data):
    with half_sent(start(silence_s=0.05), "/a") as connection:
        assert b" 408 " in connection.recv(100)
    assert stored_files(data) == []


def test_the_size_limit_applies_to_all_files_together_whether_announced_or_not(start, data):
    client = start(max_size_bytes=9)
    with half_sent(client, "/a") as connection:
        assert b" 413 " in connection.recv(100)
    for answer in (
        client.put("/a", content=iter([b"12345", b"67890"])),
        client.post("/cases", files=[("bundle", ("a", b"12345"))] * 2),
        announce(client, a=5, b=5),
    ):
        assert (answer.status_code, answer.json()["reason"]) == (413, "The upload exceeds the size limit of 9 bytes.")
    assert stored_files(data) == []


def test_a_nearly_full_disk_is_refused_before_the_upload(start, data, monkeypatch):
    client = start(reserve_bytes=100)
    monkeypatch.setattr(disk, "free_bytes", lambda _: 109)
    with half_sent(client, "/a") as connection:
        assert b" 507 " in connection.recv(100)
    assert announce(client, a=10).status_code == 507
    assert client.post("/cases", files={"bundle": ("a", b"x")}).status_code == 507
    assert client.put("/a", content=iter([b"x" * 10])).status_code == 507
    assert stored_files(data) == []


@pytest.mark.parametrize("step", ["sync_path", "sync_tree"])
def test_an_upload_survives_a_disk_that_fills_up_and_is_freed_again(client, data, monkeypatch, step):
    case = announce(client, a=3).json()
    with monkeypatch.context() as patch:
        patch.setattr(disk, step, fail_as_full_disk)
        assert client.put("/b", content=b"x").status_code == 507
        assert send_piece(client, f"{case['page']}/0", 0, b"abc", 3).status_code == 507
    assert stored_files(data) == [case["id"]]
    assert send_piece(client, f"{case['page']}/0", 0, b"abc", 3).status_code == 409
    assert client.get(f"{case['page']}?wait=50").json()["state"] == "done"


def test_cases_can_be_read_and_deleted_on_a_full_disk(client, data, monkeypatch):
    case = client.put("/a", content=b"x").json()
    link = client.post(case["page"], data={"do": "link"}).json()["link"]
    monkeypatch.setattr(disk, "sync_path", fail_as_full_disk)
    assert client.post(case["page"], data={"do": "link"}).status_code == 507
    assert client.get(case["page"]).json()["link"] == link
    assert client.delete(case["page"]).status_code == 204
    assert stored_files(data) == []


def test_the_search_finds_cases_that_contain_every_word(client):
    for name in ("north.tgz", "south.tgz"):
        client.put(f"/{name}", content=b"x")

    def search(query):
        return [case["files"][0]["name"] for case in client.get("/", params={"q": query}).json()["cases"]]

    assert search("") == ["south.tgz", "north.tgz"]
    assert search("FENCED north") == ["north.tgz"]
    assert search("north south") == []
