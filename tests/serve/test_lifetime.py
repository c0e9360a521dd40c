"""Cases over time: deletion, expiry, restarts, and one server per directory."""

import json
import re
import signal
import subprocess
import sys

import pytest
from support.uploads import announce, eventually, is_running, send_piece, start_hanging_case, stored_files

from pveforensics.errors import UsageError
from pveforensics.serve import case_queue, settings
from pveforensics.serve.server import open_server

pytestmark = pytest.mark.usefixtures("quick_child")


def edit_state(data, case, **fields):
    path = data / "cases" / case["id"] / "state.json"
    path.write_text(json.dumps(json.loads(path.read_text()) | fields))


def test_deleting_a_case_ends_its_analysis_and_starts_the_next(client, data):
    path, pid = start_hanging_case(client)
    answer = client.put("/next?wait=0", content=b"x")
    assert (answer.status_code, answer.json()["state"]) == (202, "waiting")
    assert client.delete(path).status_code == 204
    assert not is_running(pid)
    assert client.get(answer.json()["page"] + "?wait=50").json()["state"] == "done"
    assert stored_files(data) == [answer.json()["id"]]


def test_a_case_expires_while_the_server_runs(start, data):
    client = start(given_keep_s=1)
    client.put("/hang?wait=0", content=b"x")
    eventually(lambda: not stored_files(data))
    assert client.get("/").json()["total"] == 0


def test_a_given_retention_period_applies_to_stored_cases_and_outlasts_the_server(serving, data):
    with serving() as client:
        old, new = (client.put("/a", content=b"x").json() for _ in range(2))
    edit_state(data, old, uploaded="2020-01-01T00:00:00Z", until="2020-01-31T00:00:00Z")
    for options in ({"given_keep_s": 0}, {}):
        with serving(**options) as client:
            assert client.get(f"/cases/{old['id']}").json()["until"] is None
    with serving(given_keep_s=30 * settings.DAY_S) as client:
        assert client.get(f"/cases/{old['id']}").status_code == 404
        eventually(lambda: stored_files(data) == [new["id"]])


@pytest.mark.parametrize("until", [None, "2120-01-01T00:00:00Z"])
def test_a_start_without_a_retention_period_keeps_the_stored_expiry(serving, data, until):
    with serving(given_keep_s=0) as client:
        kept, expired = (client.put("/a", content=b"x").json() for _ in range(2))
    edit_state(data, kept, uploaded="2020-01-01T00:00:00Z", until=until)
    edit_state(data, expired, uploaded="2020-01-01T00:00:00Z", until="2020-01-31T00:00:00Z")
    with serving() as client:
        eventually(lambda: stored_files(data) == [kept["id"]])
        assert client.get(f"/cases/{kept['id']}").json()["until"] == until
        repeated = client.post(f"/cases/{kept['id']}", data={"do": "analyze", "guest": "105"}).json()
        assert (repeated["source"], repeated["until"]) == (kept["id"], until)
        assert client.put("/a", content=b"x").json()["until"] is not None


def test_an_abandoned_upload_is_deleted(start, data, monkeypatch):
    monkeypatch.setattr(case_queue, "_SWEEP_S", 0.02)
    client = start(abandoned_s=0, given_keep_s=0)
    finished = client.put("/a", content=b"x").json()
    announce(client, a=10)
    eventually(lambda: stored_files(data) == [finished["id"]])


def test_a_restart_keeps_the_key_and_the_pieces_and_drops_leftovers(serving, data):
    with serving() as client:
        key = client.headers["Authorization"]
        partial, whole = (announce(client, a=6).json()["id"] for _ in range(2))
        send_piece(client, f"/cases/{partial}/0", 0, b"abc", 6)
    (data / "cases" / whole / "0.part").write_bytes(b"abcdef")
    for directory in ("tmp", "trash"):
        (data / directory / "leftover").mkdir()
    with serving() as client:
        assert client.headers["Authorization"] == key
        assert send_piece(client, f"/cases/{partial}/0", 3, b"def", 6).status_code == 200
        assert {client.get(f"/cases/{each}?wait=50").json()["state"] for each in (partial, whole)} == {"done"}
    assert stored_files(data) == sorted([partial, whole])


def test_an_interrupted_analysis_is_repeated_but_not_after_the_third_time(serving, data):
    with serving() as client:
        second, third = (client.put("/a", content=b"x").json() for _ in range(2))
    edit_state(data, second, state="reading", tries=2, result={})
    edit_state(data, third, state="reading", tries=3, result={})
    with serving() as client:
        assert client.get(f"/cases/{second['id']}?wait=50").json()["state"] == "done"
        assert "stopped three times" in client.get(f"/cases/{third['id']}").json()["reason"]


def test_an_orderly_stop_ends_the_analysis_without_counting_it(serving, data):
    with serving() as client:
        path, pid = start_hanging_case(client)
    state = json.loads((data / path[1:] / "state.json").read_text())
    assert (state["state"], state["tries"], is_running(pid)) == ("waiting", 0, False)


def test_a_damaged_case_is_skipped_and_a_newer_format_is_refused(serving, data):
    with serving() as client:
        damaged, intact = (client.put("/a", content=b"x").json() for _ in range(2))
    (data / "cases" / damaged["id"] / "state.json").write_text("{")
    with serving() as client:
        assert [case["id"] for case in client.get("/").json()["cases"]] == [intact["id"]]
    edit_state(data, intact, schema="pveforensics.serve/2")
    with pytest.raises(UsageError, match="Upgrade pveforensics"), serving():
        pass


def test_a_directory_of_another_program_is_left_alone(serving, data):
    (data / "tmp" / "precious").mkdir(parents=True)
    with pytest.raises(UsageError, match="another program"), serving():
        pass
    assert sorted(path.name for path in data.rglob("*")) == ["precious", "tmp"]


def test_a_port_that_is_taken_is_one_sentence(client, tmp_path):
    second = settings.ServerSettings(data=tmp_path / "second", port=client.base_url.port)
    with pytest.raises(UsageError, match="Address already in use"), open_server(second):
        pass


def test_the_command_prints_its_address_refuses_a_second_server_and_stops_cleanly(data):
    command = [sys.executable, "-P", "-m", "pveforensics", "serve", "--listen", "127.0.0.1:0", "--data", str(data)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as first:
        try:
            assert re.fullmatch(r"Open http://127\.0\.0\.1:\d+/\?key=[\w-]{32}\n", first.stdout.readline())
            (data / "tmp" / "upload").touch()
            second = subprocess.run(command, check=False, capture_output=True, text=True, timeout=120)
        finally:
            first.send_signal(signal.SIGTERM)
        assert first.communicate()[1] == ""
    assert (first.returncode, second.returncode) == (0, 2)
    assert second.stderr.startswith("pveforensics: Another server is already using")
    assert stored_files(data) == ["upload"]
    assert (data.stat().st_mode & 0o777, (data / "key").stat().st_mode & 0o777) == (0o700, 0o600)
