"""Whether the mounted storages respond."""

import errno
import os
import re
import subprocess
from collections.abc import Mapping
from functools import partial
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from pveforensics.recorder.files import read_text
from pveforensics.recorder.logbook import Reading, Readings
from pveforensics.recorder.probe import Probe

_INTERVAL_S = 3
_PATIENCE_S = 6
_HUNG_INTERVAL_S = 9
_HUNG_PATIENCE_S = 1
"""A waiting probe keeps its mount busy, so one that hangs is left alone for most of the time."""
_LOCAL_FILE_SYSTEMS = ("ext4", "xfs", "zfs", "btrfs")
"""No signal ends a wait for these, so a child process would gain nothing."""
_SHARE_TYPES = ("nfs", "cifs", "cephfs", "glusterfs")
_ESCAPED = re.compile(r"\\([0-7]{3})")


class _LiveMount(NamedTuple):
    """A row of mountinfo. A share that is mounted again has a new `number`, and so gets a new probe."""

    number: str
    path: str
    file_system: str
    source: str


def _read_mounts(table: str) -> dict[str, _LiveMount]:
    """Return the mount at each path, or the automounter that is in charge of it."""
    mounts: dict[str, _LiveMount] = {}
    for line in table.splitlines():
        columns = line.split(" ")
        path = _ESCAPED.sub(lambda escape: chr(int(escape[1], 8)), columns[4])
        file_system, source, *_ = columns[columns.index("-") + 1 :]
        if path not in mounts or mounts[path].file_system != "autofs":
            mounts[path] = _LiveMount(columns[0], path, file_system, source)
    return mounts


def measure_in_child(path: Path, patience_s: float) -> None:
    """Ask a mount for its size in a process that is killed if it waits too long. Raises OSError or TimeoutExpired."""
    command = ("stat", "--file-system", "--format=", "--", str(path))
    result = subprocess.run(  # noqa: S603 - The program is a constant.
        command, capture_output=True, env={**os.environ, "LC_ALL": "C"}, timeout=patience_s, check=False
    )
    if result.returncode:
        message = result.stderr.decode(errors="replace").strip().rpartition(": ")[2]
        raise OSError(next((code for code in errno.errorcode if os.strerror(code) == message), 0), message)


class _ShareProbe(Probe[None]):
    """Probes a mount without keeping it from being unmounted."""

    def __init__(self, path: Path) -> None:
        super().__init__(self._ask, _INTERVAL_S)
        self._path = path
        self._patience_s = _PATIENCE_S

    def _ask(self) -> None:
        try:
            measure_in_child(self._path, self._patience_s)
        except subprocess.TimeoutExpired:
            self.interval_s, self._patience_s = _HUNG_INTERVAL_S, _HUNG_PATIENCE_S
            raise
        self.interval_s, self._patience_s = _INTERVAL_S, _PATIENCE_S


def _path_of(name: str, options: Mapping[str, str]) -> str:
    if options["type"] == "zfspool":
        return options.get("mountpoint") or f"/{options.get('pool', '')}"
    return options.get("path") or (f"/mnt/pve/{name}" if options["type"] in _SHARE_TYPES else "")


class StorageWatch:
    """Asks each mount for its size. It never touches the path of a storage, which could trigger an automount."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._table = ""
        self._readings: Readings = {}
        self._mounts: dict[str, _LiveMount] = {}
        self._deepest_mounts: dict[str, str] = {}
        self._probes: dict[_LiveMount, Probe[os.statvfs_result] | _ShareProbe] = {}

    def poll(self, now: float, storages: Mapping[str, Mapping[str, str]]) -> Readings:
        """Return the state of each storage that has a directory."""
        table = read_text(self._root / "proc/self/mountinfo")
        if table != self._table:
            self._table, self._mounts = table, _read_mounts(table)
            self._probes = {old: probe for old, probe in self._probes.items() if self._mounts.get(old.path) == old}
        readings = {}
        responses: dict[_LiveMount, Reading | None] = {}
        for name, options in storages.items():
            path = _path_of(name, options)
            mount = self._mount_of(path)
            if mount is None:
                continue
            self._deepest_mounts[path] = max(self._deepest_mounts.get(path, ""), mount.path, key=len)
            if self._is_unmounted(path, options, mount):
                readings["storage", name] = Reading("unmounted")
                continue
            if mount not in responses:
                responses[mount] = self._probe_of(mount).poll(now)
            # A new mount keeps the old state until its first probe has responded.
            if response := responses[mount] or self._readings.get(("storage", name)):
                readings["storage", name] = response
        self._readings = readings
        return readings

    def _mount_of(self, path: str) -> _LiveMount | None:
        """Return the mount that has a path, unless an automounter might want to unmount it."""
        directories = map(str, (PurePosixPath(path), *PurePosixPath(path).parents))
        above = [self._mounts[directory] for directory in directories if directory in self._mounts]
        return above[0] if above and all(mount.file_system != "autofs" for mount in above) else None

    def _is_unmounted(self, path: str, options: Mapping[str, str], mount: _LiveMount) -> bool:
        """Return whether the path of a storage now is a mere directory of another file system."""
        if options["type"] in _SHARE_TYPES or options.get("is_mountpoint") in ("1", "yes"):
            return mount.path != path.rstrip("/")
        if options["type"] == "zfspool":
            return mount.source.partition("/")[0] != options.get("pool", "").partition("/")[0]
        return mount.path != self._deepest_mounts[path]

    def _probe_of(self, mount: _LiveMount) -> Probe[os.statvfs_result] | _ShareProbe:
        if mount not in self._probes:
            path = self._root / mount.path.lstrip("/")
            is_local = mount.file_system in _LOCAL_FILE_SYSTEMS
            self._probes[mount] = Probe(partial(os.statvfs, path), _INTERVAL_S) if is_local else _ShareProbe(path)
        return self._probes[mount]
