"""The recorder on the files of a node. It sees no network here, so it pings nothing."""

import errno
import os
import re
import socket
import subprocess
import sys
import threading
import time
from types import SimpleNamespace

import pytest
from support.bundles.node_files import NodeFiles
from support.bundles.secret_forms import SECRETS

from pveforensics.recorder import danger, interfaces, probe, rounds, storages
from pveforensics.recorder.cluster import ClusterView
from pveforensics.recorder.logbook import Logbook
from pveforensics.recorder.services import PacketFilterReader, knock_at_proxy
from pveforensics.recorder.settings import find_edited_keys, parse_settings
from pveforensics.recorder.targets import TargetList

SHARE = "nfs: nas\n\texport /pve\n"
MOUNTED = "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 0:9 / /mnt/pve/nas rw - nfs4 nas:/pve rw\n"


class Rig:
    """Runs rounds on a simulated clock. Each round waits for its probes, except for those that `hang`."""

    def __init__(self, root, monkeypatch):
        self.node, self.lines, self.now, self.syncs = NodeFiles(root), [], 1000.0, []
        self.waiting, self.release = [], threading.Event()
        self._threads = []
        monkeypatch.setattr(time, "monotonic", lambda: self.now)
        monkeypatch.setattr(probe.threading, "Thread", self._thread)
        monkeypatch.setattr(rounds, "NetworkWatch", lambda: SimpleNamespace(poll=lambda _: interfaces.LiveNetwork({})))
        monkeypatch.setattr(rounds, "knock_at_proxy", lambda _: None)
        monkeypatch.setattr(danger, "run_command", lambda *_: self.syncs.append(self.now))
        self.recorder = rounds.NodeRecorder(Logbook(self.lines.append, "1.0"), root)

    def _thread(self, real=threading.Thread, **arguments):
        self._threads.append(real(**arguments))
        return self._threads[-1]

    def hang(self, *_):
        self.waiting.append(threading.current_thread())
        self.release.wait()

    def run(self, seconds):
        """Return the new lines without their prefix."""
        self.lines.clear()
        for _ in range(0, seconds, rounds.ROUND_S):
            self.now += rounds.ROUND_S
            if self.now % 10 == 0:
                self.node.poll()
            self.recorder.run_round(self.now)
            for thread in self._threads:
                while thread.is_alive() and (thread not in self.waiting or self.release.is_set()):
                    thread.join(0.001)
            self._threads = [thread for thread in self._threads if thread.is_alive()]
        return [line.removeprefix("recorder/1 ") for line in self.lines]


@pytest.fixture
def rig(tmp_path, monkeypatch):
    rig = Rig(tmp_path, monkeypatch)
    rig.run(20)
    yield rig
    rig.release.set()


def states(lines):
    return [line.partition(" (")[0] for line in lines]


def test_a_hung_storage_has_one_waiting_probe_and_delays_nothing_else(rig, monkeypatch):
    monkeypatch.setattr(storages, "measure_in_child", rig.hang)
    rig.node.write("proc/self/mountinfo", MOUNTED)
    rig.node.write("etc/pve/storage.cfg", SHARE)
    assert "storage nas is hung" in states(rig.run(20))
    rig.node.statuses["100"] = "paused"
    assert states(rig.run(120)) == ["guest vm:100 is paused"]
    assert len(rig.waiting) == 1
    rig.release.set()
    assert states(rig.run(10)) == ["storage nas is responding"]


def test_a_hung_share_is_free_to_be_unmounted_for_most_of_the_time(rig, monkeypatch):
    waits = []

    def time_out(_, patience_s):
        waits.append(patience_s)
        raise subprocess.TimeoutExpired("stat", patience_s)

    monkeypatch.setattr(storages, "measure_in_child", time_out)
    rig.node.write("proc/self/mountinfo", MOUNTED)
    rig.node.write("etc/pve/storage.cfg", SHARE)
    assert [state for state in states(rig.run(200)) if "storage nas" in state] == ["storage nas is hung"]
    assert sum(waits) < 30


def test_the_child_reports_its_error_and_is_killed_if_it_waits(tmp_path, monkeypatch):
    with pytest.raises(OSError, match=os.strerror(errno.ENOENT)) as raised:
        storages.measure_in_child(tmp_path / "missing", 60)
    assert raised.value.errno == errno.ENOENT
    (tmp_path / "stat").write_text("#!/bin/sh\nexec sleep 3600\n")
    (tmp_path / "stat").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    with pytest.raises(subprocess.TimeoutExpired):
        storages.measure_in_child(tmp_path, 0.05)


@pytest.mark.parametrize(
    ("section", "source"),
    [("dir: data\n\tpath /tank/a\n", "ext4 /dev/sdb"), ("zfspool: data\n\tpool tank\n", "zfs tank")],
)
def test_the_parent_does_not_respond_for_a_file_system_that_is_gone(rig, section, source):
    rig.node.write("tank/file", "")
    rig.node.write("etc/pve/storage.cfg", section)
    rig.node.write("proc/self/mountinfo", f"{MOUNTED}3 1 8:2 / /tank rw - {source} rw\n")
    assert "storage data is responding" in rig.run(10)
    rig.node.write("proc/self/mountinfo", MOUNTED)
    assert states(rig.run(10)) == ["storage data is unmounted"]


def test_a_hung_pmxcfs_has_one_waiting_probe_and_its_guests_are_not_gone(rig, monkeypatch):
    monkeypatch.setattr("pveforensics.recorder.cluster.ClusterReader._read", rig.hang)
    assert states(rig.run(120)) == ["service pmxcfs is hung"]
    assert len(rig.waiting) == 1


def test_an_unmounted_pmxcfs_is_no_edit(rig):
    (rig.node.root / "etc/pve").rename(rig.node.root / "etc/away")
    assert states(rig.run(8)) == ["service pmxcfs is failing"]


def test_an_automount_is_never_touched(rig, monkeypatch):
    asked = []
    monkeypatch.setattr(storages, "measure_in_child", lambda path, _: asked.append(path))
    rig.node.write("etc/pve/storage.cfg", f"{SHARE}\ndir: below\n\tpath /mnt/pve/nas/images\n")
    for mounted in ("", "3 2 0:10 / /mnt/pve/nas rw - nfs4 nas:/pve rw\n"):
        rig.node.write("proc/self/mountinfo", MOUNTED.replace("nfs4", "autofs") + mounted)
        rig.run(10)
    assert not [path for path in asked if "nas" in str(path)]


@pytest.mark.parametrize("step_s", [-86_400, 86_400])
def test_a_step_of_the_clock_changes_no_line(rig, monkeypatch, step_s):
    stepped = time.time() + step_s
    monkeypatch.setattr(time, "time", lambda: stepped)
    assert rig.run(120) == []
    rig.node.statuses["100"] = "paused"
    (line,) = rig.run(20)
    assert 4 <= int(re.search(r"age=(\d+)", line)[1]) <= 8


def test_a_recorder_that_was_starved_blames_no_probe(rig):
    rig.now += 300
    rig.node.poll()
    assert rig.run(20) == []


def test_a_lock_is_a_state_and_an_option_is_an_edit(rig):
    text = (rig.node.root / "etc/pve/nodes/alpha/qemu-server/100.conf").read_text()
    rig.node.configure("100", f"{text.replace('2048', '4096')}lock: backup\n\n[snapshot]\nmemory: 1024\n")
    edit, lock = sorted(rig.run(10))
    assert lock.startswith("guest vm:100 is running")
    assert "lock=backup" in lock
    assert edit.endswith("/100.conf is edited (option=memory old=2048 new=4096)")


def test_the_end_of_a_halt_is_not_dated_back_to_the_last_status(rig):
    rig.node.statuses["100"] = "prelaunch"
    rig.run(20)
    rig.node.statuses["100"] = "running"
    rig.node.write("run/qemu-server/100.pid", "4711")
    rig.run(60)
    rig.node.write("proc/4711/stat", "4711 (kvm) T 1")
    assert states(rig.run(60)) == ["guest vm:100 is signaled"]
    rig.node.write("proc/4711/stat", "4711 (kvm) S 1")
    assert rig.run(10) == ["guest vm:100 is running (was=signaled age=0)"]


def test_a_share_that_gets_mounted_is_never_gone(rig):
    rig.node.write("etc/pve/storage.cfg", SHARE)
    rig.node.write("mnt/pve/nas/file", "")
    assert "storage nas is unmounted" in rig.run(10)
    rig.node.write("proc/self/mountinfo", MOUNTED)
    assert states(rig.run(10)) == ["storage nas is responding"]


def test_the_corosync_key_is_only_said_to_have_changed(rig):
    rig.node.write("etc/corosync/authkey", "Xk7pLq92")
    lines = rig.run(10)
    rig.node.write("etc/corosync/authkey", "Xk7pLq93")
    lines += rig.run(10)
    assert states(lines) == ["key corosync is loaded"] * 2
    assert "Xk7p" not in "".join(lines)


def test_lost_quorum_logs_blocked_programs_and_syncs_until_it_is_back(rig):
    rig.node.write("proc/4711/stat", "4711 (zfs send) D 1")
    rig.node.write("proc/pressure/io", "some avg10=61.50 avg60=9.00\n")
    assert rig.syncs == []
    rig.node.set_quorum(is_quorate=False)
    lost, pressure, *_ = rig.run(30)
    assert lost.startswith("quorum alpha is lost")
    assert pressure == 'node alpha is endangered (by=quorum io=61.50 blocked="zfs send:1")'
    assert len(rig.syncs) >= 14
    rig.node.set_quorum(is_quorate=True)
    rig.run(4)
    rig.syncs.clear()
    assert (rig.run(30), rig.syncs) == ([], [])


def test_a_silent_lrm_is_a_danger_only_while_the_watchdog_is_armed(rig):
    rig.node.write("etc/pve/nodes/alpha/lrm_status", '{"timestamp":1}')
    assert rig.run(60) == []
    (rig.node.root / "run/watchdog-mux.active").mkdir(parents=True)
    assert states(rig.run(34)) == ["watchdog ha is armed", "watchdog ha is overdue", "node alpha is endangered"]
    assert rig.syncs


PLANTED = {
    "/etc/pve/storage.cfg": "cifs: s\n\tusername bob%«»\n\tpassword «»\n\toptions vers=3,pass=«»\n\tcomment «»\n«» stray\n",
    "/etc/pve/nodes/a/qemu-server/1.conf": "#«»\ncipassword: «»\nargs: -x «»\nscsi0: iscsi://u%«»@nas/t/1\nsshkeys: «»\n",
    "/etc/pve/nodes/a/lxc/2.conf": "lxc.environment: A=«»\nlxc.environment: B=«»\nenv: C=«»\nlxc.hook.start: /bin/x «»\n",
    "/etc/network/interfaces": "iface wg0 inet manual\n wpa-psk «»\n up echo a \\\n «» | wg set wg0\n post-up curl -u a:«» x\n",
    "/etc/pve/corosync.conf": "totem {\n  key: «»\n}\n",
    "/etc/pve/firewall/cluster.fw": "[RULES]\nIN ACCEPT -p tcp # «»\n",
    "/etc/pve/datacenter.cfg": "http_proxy: http://bob:«»@proxy:3128\n",
}


@pytest.mark.parametrize("path", PLANTED)
def test_no_planted_secret_is_logged(path):
    old, new = (parse_settings(path, PLANTED[path].replace("«»", secret)) for secret in ("Xk7pLq92", "Xk7pLq93"))
    edits = [*find_edited_keys({}, old), *find_edited_keys(old, new), *find_edited_keys(new, {})]
    assert edits
    assert "xk7p" not in str(edits).lower()


def test_every_form_of_a_secret_is_masked_even_in_a_value_that_is_shown():
    forms = (re.sub("[«»]", "", form) for form in SECRETS if "Xk7pLq92" in form and "\n" not in form)
    edits = (edit for form in forms for edit in find_edited_keys({}, {("nas", "options"): form}))
    assert [edit.new for edit in edits if "Xk7pLq92" in edit.new] == []


def test_the_targets_come_from_the_configuration_and_outlast_the_default_route():
    nodes = "".join(f"node {{\nname: {name}\nring0_addr: 192.0.2.{host}\n}}\n" for host, name in ((1, "a"), (2, "b")))
    corosync = parse_settings(
        "corosync.conf", f"nodelist {{\n{nodes}}}\nquorum {{\ndevice {{\nnet {{\nhost: 192.0.2.3\n}}\n}}\n}}"
    )
    defined = {"rbd": {"monhost": "192.0.2.4:6789 [2001:db8::4]:3300"}, "own": {"server": "127.0.0.1"}}
    view, targets = ClusterView("a", {}, corosync, defined, ()), TargetList()
    while len(targets.poll(0, ("192.0.2.254",), view)) < 5:
        time.sleep(0.001)
    assert {address: fields["role"] for address, fields in targets.poll(0, (), view).items()} == {
        "192.0.2.2": "peer",
        "192.0.2.3": "qdevice",
        "192.0.2.4": "storage",
        "2001:db8::4": "storage",
        "192.0.2.254": "gateway",
    }
    assert targets.poll(0, (), view)["192.0.2.4"]["storages"] == "rbd"


def test_only_a_rule_of_the_node_changes_the_fingerprint(tmp_path, monkeypatch):
    def fingerprint(*rules):
        monkeypatch.setattr("pveforensics.recorder.services.run_command", lambda *_: "\n".join(rules))
        return PacketFilterReader(tmp_path).read()["filter", "packets"].details

    plain = fingerprint("# Generated at 02:00", ":INPUT DROP [1:60]")
    assert fingerprint("# Generated at 02:01", ":INPUT DROP [9:540]", "-A tap100i0-IN -j DROP") == plain
    assert fingerprint(":INPUT DROP [1:60]", "-A INPUT -p udp -j DROP") != plain
    assert fingerprint(":INPUT ACCEPT [1:60]") != plain


def test_the_web_probe_waits_for_a_worker_and_sends_nothing():
    with socket.create_server(("127.0.0.1", 0)) as server:
        knock = threading.Thread(target=knock_at_proxy, args=(server.getsockname()[1],))
        knock.start()
        with server.accept()[0] as connection:
            assert connection.recv(100) == b""
            assert knock.is_alive()
        knock.join()


def test_it_loads_only_the_standard_library_and_nothing_of_the_analysis():
    code = (
        "import sys; known = set(sys.modules); import pveforensics.recorder.__main__; print(*set(sys.modules) - known)"
    )
    loaded = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout.split()
    standard = sys.stdlib_module_names | {"_missing_stdlib_info"}  # Python 3.15 does not list this module of its own.
    assert {name.partition(".")[0] for name in loaded} - standard == {"pveforensics"}
    packages = {name.split(".")[1] for name in loaded if name.startswith("pveforensics.")}
    assert packages == {"common", "errors", "recorder", "resources", "version"}


IN_NAMESPACE = """
import subprocess, time
from pveforensics.recorder.interfaces import NetworkWatch
from pveforensics.recorder.pings import Ping

def change(*commands):
    subprocess.run(["ip", "-batch", "-"], input="\\n".join(commands), text=True, check=True)

def wait_for(subject, state):
    while (network := watch.poll(time.monotonic())).readings.get(subject, ("",))[0] != state:
        time.sleep(0.01)
    return network

watch = NetworkWatch()
change("link set lo up", "link add vmbr0 up type bridge", "link add eno1 up master vmbr0 type veth peer name far",
       "link set far up", "address add 192.0.2.11/24 dev vmbr0")
path = wait_for(("address", "192.0.2.11/24"), "assigned").path_to("192.0.2.20")
assert path["via"] == "vmbr0" and path["below"].startswith("eno1"), path
assert Ping("127.0.0.1", 1, is_large=False).finish() and Ping("127.0.0.1", 2, is_large=True).finish()
assert not Ping("192.0.2.20", 3, is_large=True).finish() and not Ping("198.51.100.1", 4, is_large=False).finish()
assert watch.poll(time.monotonic()).path_to("198.51.100.1") == {}
change("route add default dev vmbr0", "route add 198.51.100.1 dev far protocol 188")
assert watch.poll(time.monotonic()).path_to("198.51.100.1")["via"] == "far"
change("link set far down")
wait_for(("nic", "eno1"), "no-carrier")
change("link set eno1 down")
wait_for(("nic", "eno1"), "set-down")
"""


def test_real_interfaces_and_pings_in_a_namespace_of_their_own():
    unshare = ["unshare", "--map-root-user", "--net"]
    trial = ["sh", "-c", f"{' '.join(unshare)} ip link add vmbr0 type bridge"]
    if subprocess.run(trial, capture_output=True, check=False).returncode:
        pytest.skip("SKIPPED ALOUD: this needs `ip` and a network namespace")
    subprocess.run([*unshare, sys.executable, "-c", IN_NAMESPACE], check=True, timeout=300)
