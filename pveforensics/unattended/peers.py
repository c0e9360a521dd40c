"""The other nodes of the cluster: whether they are online, and what their units are doing."""

import re
import shutil
import sqlite3
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import msgspec

from pveforensics.unattended.boot_state import STATE_FILE, BootState
from pveforensics.unattended.commands import query
from pveforensics.unattended.store import BOOT_DIRECTORY, STATE_DIRECTORY

COROSYNC_CONF = Path("/etc/corosync/corosync.conf")
PVE_DIRECTORY = Path("/etc/pve")

_GLOBAL_HOST_KEYS = Path("/etc/ssh/ssh_known_hosts")
_PMXCFS_LIMIT_S = 5
_SSH_LIMIT_S = 30
_AT_ONCE = 8
_SSH_OPTIONS = ("BatchMode=yes", "ConnectTimeout=10", "ControlPath=none", "UpdateHostKeys=no")
# The state is read last, so that it is final if the unit has finished.
_STATUS_COMMAND = (
    "echo; systemctl show --property=SubState --value pveforensics-boot.service; "
    f"cat {STATE_DIRECTORY}/{BOOT_DIRECTORY}/{STATE_FILE} 2>/dev/null; true"
)
# A check that has failed, or whose mail was not accepted, does not replace the check of another node.
_IS_CHECKING_COMMAND = (
    "systemctl is-active --quiet pveforensics-check.timer && "
    "! systemctl is-failed --quiet pveforensics-check.service && echo && echo checking; true"
)

DATABASE = Path("/var/lib/pve-cluster/config.db")

_OPENSSL_LIMIT_S = 5
_LOOPBACK = re.compile(r"127\..*|[0:]+1")
_PEER_FILES = """
    SELECT 'nodes/' || node.name || '/' || file.name, CAST(file.data AS BLOB)
    FROM tree file JOIN tree node ON file.parent = node.inode JOIN tree top ON node.parent = top.inode
    WHERE top.parent = 0 AND top.name = 'nodes' AND file.name IN ('ssh_known_hosts', 'pve-ssl.pem')
    UNION ALL
    SELECT 'priv/known_hosts', CAST(file.data AS BLOB) FROM tree file JOIN tree top ON file.parent = top.inode
    WHERE top.parent = 0 AND top.name = 'priv' AND file.name = 'known_hosts'
"""


class PeerStatus(NamedTuple):
    """Whether the boot unit of a node is still working, and its state, which is empty if the unit has never run."""

    is_running: bool
    state: BootState


class _PmxcfsMember(msgspec.Struct, frozen=True):
    online: int = 0
    ip: str = ""


class _PmxcfsMembers(msgspec.Struct, frozen=True):
    nodelist: dict[str, _PmxcfsMember] = {}


def configured_nodes() -> dict[str, list[str]]:
    """Return the ring addresses of each node by its name. A standalone node has no entry."""
    try:
        text = re.sub(r"#.*", "", COROSYNC_CONF.read_text(encoding="utf-8", errors="replace"))
    except OSError:
        return {}
    nodes = {}
    for block in re.findall(r"^\s*node\s*\{([^}]*)\}", text, re.MULTILINE):
        values = dict(re.findall(r"^\s*(name|ring\d_addr)\s*:\s*([\w:][\w.:%-]*)\s*$", block, re.MULTILINE))
        if name := values.pop("name", values.get("ring0_addr")):
            nodes[name] = list(values.values())
    return nodes


def offline_nodes() -> list[str]:
    """Return the configured nodes that pmxcfs does not list as online, which are all if it does not respond."""
    nodes = configured_nodes()
    members = _read_members() if nodes else {}
    return sorted(name for name in nodes if not members.get(name, _PmxcfsMember()).online)


def ask_peers(own_name: str) -> dict[str, PeerStatus]:
    """Return the status of each other node that is reachable through the cluster's root SSH access."""
    peers = {name: rings for name, rings in configured_nodes().items() if name.lower() != own_name.lower()}
    return {name: _parse_status(output) for name, output in _run_on_peers(peers, _STATUS_COMMAND).items()}


def find_checking_peer(own_name: str) -> str | None:
    """Return the first node by name that runs the nightly check, if it comes before this one and is reachable."""
    peers = {name: rings for name, rings in sorted(configured_nodes().items()) if name.lower() < own_name.lower()}
    outputs = _run_on_peers(peers, _IS_CHECKING_COMMAND)
    return next((name for name, output in outputs.items() if output.splitlines()[-1:] == ["checking"]), None)


def _run_on_peers(peers: dict[str, list[str]], command: str) -> dict[str, str]:
    """Return the output of a command on each of these nodes that is reachable. `peers` has their ring addresses."""
    if not peers:
        return {}
    members = _read_members()
    member_ips = [members.get(name, _PmxcfsMember()).ip for name in peers]
    with nullcontext() if members else files_from_database() as copy, ThreadPoolExecutor(_AT_ONCE) as pool:
        run_on_peer = partial(_run_on_peer, command, copy or PVE_DIRECTORY)
        outputs = list(pool.map(run_on_peer, peers, member_ips, peers.values()))
    return {name: output for name, output in zip(peers, outputs, strict=True) if output is not None}


def _read_members() -> dict[str, _PmxcfsMember]:
    try:
        return msgspec.json.decode(_read_pve_file(PVE_DIRECTORY / ".members"), type=_PmxcfsMembers).nodelist
    except msgspec.DecodeError:
        return {}


def _read_pve_file(path: Path) -> str:
    """Read a file in another process, because pmxcfs may hang."""
    return query(["cat", str(path)], _PMXCFS_LIMIT_S) or ""


def _run_on_peer(command: str, pve_files: Path, name: str, member_ip: str, rings: list[str]) -> str | None:
    """Connect with the same addresses and host keys as the collection script."""
    options = [*_SSH_OPTIONS, f"HostKeyAlias={name}"]
    host_keys = pve_files / "nodes" / name / "ssh_known_hosts"
    if _read_pve_file(host_keys):
        options += [f"UserKnownHostsFile={host_keys}", "GlobalKnownHostsFile=none"]
    elif pve_files != PVE_DIRECTORY and _GLOBAL_HOST_KEYS.is_symlink():
        # In older clusters, that file is a link to /etc/pve/priv/known_hosts.
        options.append(f"GlobalKnownHostsFile={pve_files / 'priv' / 'known_hosts'}")
    management = [member_ip] if member_ip else certified_addresses(pve_files / "nodes" / name / "pve-ssl.pem")
    ssh = ["ssh", "-e", "none", *(f"-o{option}" for option in options), "--"]
    for address in dict.fromkeys([*management, name, *rings]):
        output = query([*ssh, f"root@{address}", command], _SSH_LIMIT_S)
        if output is not None:
            return output
    return None


def _parse_status(output: str) -> PeerStatus:
    """Read the last two lines, because a login script may print text before them."""
    *_, unit_state, stored = ["", "", *output.splitlines()]
    try:
        return PeerStatus(unit_state == "running", msgspec.json.decode(stored, type=BootState))
    except msgspec.DecodeError:
        return PeerStatus(is_running=False, state=BootState())


@contextmanager
def files_from_database() -> Iterator[Path | None]:
    """Provide a temporary /etc/pve with the host keys and certificates, or None if config.db cannot be read.

    These files lead to the other nodes, and are needed most when pmxcfs is not running.
    """
    with ExitStack() as stack:
        try:
            directory = Path(stack.enter_context(TemporaryDirectory(prefix="pveforensics-")))
            _extract_files(directory)
        except (OSError, sqlite3.Error):
            yield None
        else:
            yield directory


def _extract_files(directory: Path) -> None:
    # Reading a copy takes no lock that pmxcfs would have to wait for.
    copy = shutil.copy(DATABASE, directory)
    with suppress(FileNotFoundError):
        shutil.copy(f"{DATABASE}-wal", directory)
    with closing(sqlite3.connect(copy)) as database:
        for path, content in database.execute(_PEER_FILES):
            if content and ".." not in path:
                (directory / path).parent.mkdir(parents=True, exist_ok=True)
                (directory / path).write_bytes(content)


def certified_addresses(certificate: Path) -> list[str]:
    """Return the management addresses for which the cluster issued the certificate of a node."""
    output = query(["openssl", "x509", "-noout", "-ext", "subjectAltName", "-in", str(certificate)], _OPENSSL_LIMIT_S)
    addresses = re.findall(r"IP Address:([0-9A-F.:]+)", output or "")
    return [address for address in addresses if not _LOOPBACK.fullmatch(address)]
