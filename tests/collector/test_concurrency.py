"""The script runs commands together only on a node that can afford it, and handles its files in batches."""

import shutil
import tarfile

import pytest
from fake_node import QUIET, SECRET

IDLE = {"proc/stat": "cpu0 0\ncpu1 0\n", "proc/meminfo": "MemAvailable: 8000000 kB\n", "proc/loadavg": "0.10 0 0\n"}
GUEST = "etc/pve/nodes/alpha/qemu-server/{}.conf"


def collect(node, *options):
    with tarfile.open(node.bundle("alpha.tgz", *options)) as archive:
        files = (member for member in archive if member.isfile())
        return {file.name.removeprefix("alpha/"): archive.extractfile(file).read().decode() for file in files}


def test_groups_run_at_the_same_time_and_keep_their_own_output(make_node, tmp_path):
    names = {"ha-manager": "ha-manager-status", "pveversion": "pveversion", "qm": "qm-list"}
    have_all_started = " && ".join(f"[ -e {tmp_path}/{program} ]" for program in names)
    meet = f'echo "${{0##*/}}"; touch "{tmp_path}/${{0##*/}}"; until {have_all_started}; do sleep 0.1; done'
    texts = collect(make_node(files=IDLE, stubs=QUIET | dict.fromkeys(names, meet)), "--command-limit=20")
    for program, name in names.items():
        _, _, output, trailer = texts[f"commands/{name}.txt"].splitlines()
        assert output == program
        assert trailer.endswith("ok, exit 0")


@pytest.mark.parametrize(
    "strain", [{"proc/stat": "cpu0 0\n"}, {"proc/meminfo": "MemAvailable: 500000 kB\n"}, {"proc/loadavg": "10.5 0 0\n"}]
)
def test_a_struggling_node_gets_one_command_at_a_time(make_node, tmp_path, strain):
    stubs = {"corosync-quorumtool": f"sleep 0.5; touch {tmp_path}/ended", "qm": f"[ -e {tmp_path}/ended ]"}
    texts = collect(make_node(files=IDLE | strain, stubs=QUIET | stubs), "--command-limit=20")
    assert "left out\tcommands/ha-manager-status.txt\tthe node is busy" in texts["collect/manifest.tsv"]
    assert texts["commands/qm-list.txt"].endswith("ok, exit 0\n")


def test_more_guests_take_no_more_processes(make_node, tmp_path):
    def count_calls(name, guests):
        calls = tmp_path / f"{name}.calls"
        tools = ("awk", "cat", "cmp", "cp", "mkdir", "sed", "touch", "tr")
        stubs = {tool: f'echo >>{calls}; exec {shutil.which(tool)} "$@"' for tool in tools}
        files = {GUEST.format(vmid): f"cipassword: {SECRET}\n" for vmid in range(300, 300 + guests)}
        make_node(name, files=files, stubs=QUIET | stubs).bundle("node.tgz")
        return calls.stat().st_size

    assert count_calls("alpha", 40) == count_calls("beta", 1)


def test_a_masked_file_keeps_its_time_and_nul_bytes_hide_no_secret(make_node):
    node = make_node(files={GUEST.format(300): "cipass\0word: walnut\n"}, stubs=QUIET)
    assert collect(node)[GUEST.format(300)] == "cipassword: (masked)\n"
    with tarfile.open(node.home / "alpha.tgz") as archive:
        assert archive.getmember(f"alpha/{GUEST.format(300)}").mtime == (node.root / GUEST.format(300)).stat().st_mtime


def test_no_configuration_is_archived_if_a_filter_fails(make_node):
    texts = collect(make_node(stubs=QUIET | {"sed": "exit 4"}))
    assert not [path for path in texts if path.startswith("etc/")]
    assert "masking failed" in texts["collect/manifest.tsv"]


def test_an_unreadable_file_does_not_cost_the_others(make_node):
    refuse = 'case $* in *etc/fstab*) exit 1 ;; esac; exec {} "$@"'
    texts = collect(make_node(stubs=QUIET | {tool: refuse.format(shutil.which(tool)) for tool in ("cat", "cp")}))
    assert texts["etc/hostname"] == "alpha\n"
    assert "failed\tetc/fstab\t" in texts["collect/manifest.tsv"]
