"""The truth of a served guest is what its clients saw."""

import socket
import threading
import time
from collections import Counter
from pathlib import Path
from random import Random

import pytest
from drill.probe.clients import ClientExperience, GuestClients, request_gaps
from drill.probe.console_watch import MachineView
from drill.probe.judging import Judge
from drill.probe.readings import ProbeReading
from drill.probe.requests import PORTS, ClientRequest, send_request
from drill.site import Site
from drill.truth import read_json

SITE = read_json(Path(__file__).with_name("site.example.json"), Site)
LOOPBACK = "127.0.0.1"


@pytest.mark.parametrize(
    ("results", "expected"),
    [
        ({10: "unreachable"}, ("ok", 1)),
        (dict.fromkeys((10, 10.5, 11, 11.5), "unreachable"), ("ok", 1)),
        (dict.fromkeys((10, 12, 14), "unreachable"), ("unreachable", 10)),
        ({15: "ok"} | dict.fromkeys((10, 12, 14), "unreachable"), ("ok", 15)),
        (dict.fromkeys((10, 12, 14), "unreachable") | dict.fromkeys((16, 18, 20), "failing"), ("failing", 16)),
    ],
)
def test_only_lasting_failures_after_the_last_answer_are_an_outage(results, expected):
    experience = ClientExperience()
    for at, result in ({1: "ok"} | results).items():
        experience.add(ClientRequest(at, "ct:430", "user", result), at)
    assert experience.reading == ProbeReading(*expected)


def senders(traffic, seconds, *, is_out=False, is_checked=False, is_cut_off=False):
    clients = GuestClients("ct:430", request_gaps(traffic, Random(1)), None, threading.Event())
    clients.is_guest_out, clients.are_users_cut_off = is_out, is_cut_off
    start = int(time.time()) + 2
    if is_checked:
        clients.check_from(start)
    return Counter(filter(None, (clients.take_turn(start + tick / 2) for tick in range(2 * seconds))))


def test_the_probe_asks_only_quiet_guests_and_only_with_a_reason():
    assert senders("steady", 100, is_out=True, is_checked=True) == {"user": 200}
    assert senders("steady", 100, is_cut_off=True) == {}
    assert senders("idle", 200) == {}
    assert senders("idle", 200, is_checked=True) == {"probe": 4}
    assert senders("idle", 200, is_out=True) == {"probe": 100}
    assert 40 < senders("bursty", 600)["user"] < 600


def judged(judge, now, process, *clients):
    readings = {"ct:430": ProbeReading(process, now)} if process else {}
    views = {"ash": MachineView(True, 0, readings)}
    return judge.judge(now, views, {"ct:430": ProbeReading(*clients)})["ct:430"][:2]


@pytest.mark.parametrize(("process", "state"), [(None, "down"), ("paused", "paused")])
def test_a_halt_lasts_until_the_first_answer_after_it(process, state):
    judge = Judge(SITE)
    assert judged(judge, 100, process, "ok", 50) == (state, 100)
    assert judged(judge, 103, "ok", "ok", 50) == (state, 103)
    assert judged(judge, 110, "ok", "failing", 104) == (state, 110)
    assert judged(judge, 113, "ok", "ok", 112) == ("ok", 112)
    assert judged(judge, 125, "ok", "failing", 120) == ("failing", 120)


def test_a_vm_hangs_only_after_it_has_served_somebody():
    judge = Judge(SITE)
    judged(judge, 100, None, "unreachable", 50)
    assert judged(judge, 110, "hung", "unreachable", 50) == ("down", 110)
    assert judged(judge, 130, "ok", "ok", 129) == ("ok", 129)
    assert judged(judge, 150, "hung", "unreachable", 140) == ("hung", 150)


def test_a_vm_without_clients_hangs_only_after_its_monitor_has_responded():
    judge = Judge(SITE)

    def state_at(now, process):
        readings = {"vm:310": ProbeReading(process, now)} if process else {}
        return judge.judge(now, {"ash": MachineView(True, 0, readings)}, {})["vm:310"].state

    samples = [(100, None), (110, "hung"), (111, "hung"), (120, "ok"), (150, "hung")]
    assert [state_at(*sample) for sample in samples] == ["down", "down", "down", "ok", "hung"]


def test_a_guest_that_starts_but_never_answers_is_unreachable_from_its_start():
    judge = Judge(SITE)
    judged(judge, 100, None, "unreachable", 50)
    assert judged(judge, 170, "ok", "unreachable", 50) == ("unreachable", 100)


@pytest.mark.parametrize(
    ("response", "result"),
    [(b"HTTP/1.1 200 OK\r\n\r\npage", "ok"), (b"HTTP/1.1 403 Forbidden\r\n\r\n", "failing"), (b"", "failing")],
)
def test_a_web_server_works_only_if_it_returns_the_page(response, result, monkeypatch):
    def serve():
        with server.accept()[0] as client:
            client.recv(100)
            client.sendall(response)

    with socket.socket() as server:
        server.bind((LOOPBACK, 0))
        monkeypatch.setitem(PORTS, "http", server.getsockname()[1])
        assert send_request("http", LOOPBACK, "", "user") == ("failing", "refused")
        server.listen()
        threading.Thread(target=serve).start()
        assert send_request("http", LOOPBACK, "", "user")[0] == result


def test_a_silent_echo_service_is_unreachable(monkeypatch):
    with socket.socket(type=socket.SOCK_DGRAM) as server:
        server.bind((LOOPBACK, 0))
        monkeypatch.setitem(PORTS, "echo", server.getsockname()[1])
        threading.Thread(target=lambda: server.sendto(*server.recvfrom(2048))).start()
        assert send_request("echo", LOOPBACK, "", "user")[0] == "ok"
        monkeypatch.setattr("drill.probe.requests._PATIENCE_S", 0.05)
        assert send_request("echo", LOOPBACK, "", "user")[0] == "unreachable"
