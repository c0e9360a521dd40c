"""Makes a recorded episode look like production: with hundreds of guests, and with hours of other work after it."""

import re
from datetime import timedelta
from itertools import cycle

from support.recordings.text_episodes import ConfigurationFile, LogLine

OTHER_ADMIN = "dayshift"
FIRST_CLONE = 5000

_OTHER_VMIDS = range(9900, 9906)
_GUEST_FILE = re.compile(r"nodes/(?P<node>[^/]+)/(?P<folder>qemu-server|lxc)/(?P<vmid>\d+)\.conf")
_TICKS_IN_UPID = re.compile(r"(UPID:[^:]+:[0-9A-F]{8}:)([0-9A-F]{8})")
_HA_RESOURCES = "ha/resources.cfg"
_WORK_INTERVAL = timedelta(minutes=6)
_SECOND = timedelta(seconds=1)


def add_other_work(episode, since, chance):
    """Add work until the end of an episode: on other guests from `since` on, and an hour later also on its own."""
    homes = dict(zip(_OTHER_VMIDS, cycle(episode.nodes), strict=False))
    others = [(node, "qemu-server", vmid) for vmid, node in homes.items()]
    own = [found.groups() for found in map(_GUEST_FILE.fullmatch, episode.files) if found]
    lines = list(episode.lines)
    for number in range(1, (episode.end - since) // _WORK_INTERVAL - 1):
        at = since + number * _WORK_INTERVAL + chance.randint(0, 200) * _SECOND
        is_own = own and at - since > timedelta(hours=1) and number % 3 == 0
        work = chance.choice(_HARMLESS_WORK if is_own else (*_HARMLESS_WORK, _resize, _restart_service))
        node, folder, vmid = chance.choice(own if is_own else others)
        texts = work(node, at, "VM" if folder == "qemu-server" else "CT", vmid)
        lines += (LogLine(at + step * _SECOND, node, text) for step, text in enumerate(texts))
    saved = episode.lines[0].at
    files = {
        f"nodes/{node}/qemu-server/{vmid}.conf": ConfigurationFile("memory: 512\n", saved) for node, _, vmid in others
    }
    return episode.with_lines(lines, files=episode.files | files)


def _task(node, at, kind, vmid):
    start_s = int(at.timestamp())
    upid = f"UPID:{node}:{start_s & 0xFFFFF:08X}:00000400:{start_s:08X}:{kind}:{vmid}:{OTHER_ADMIN}@pve:"
    return [f"pvedaemon[9977]: <{OTHER_ADMIN}@pve> {text}" for text in (f"starting task {upid}", f"end task {upid} OK")]


def _update(kind, vmid, options):
    return [f"pvedaemon[9977]: <{OTHER_ADMIN}@pve> update {kind} {vmid}: {options}"]


def _session(at, *commands):
    sshd = f"sshd[{int(at.timestamp()) & 0xFFFFF}]"
    yield f"{sshd}: Accepted publickey for {OTHER_ADMIN} from 192.0.2.77 port 50022 ssh2"
    yield from (f"sudo[9976]: {OTHER_ADMIN} : TTY=pts/3 ; PWD=/home ; USER=root ; COMMAND={each}" for each in commands)
    yield f"{sshd}: pam_unix(sshd:session): session closed for user {OTHER_ADMIN}"


def _snapshot(node, at, kind, vmid):
    return _task(node, at, "qmsnapshot" if kind == "VM" else "vzsnapshot", vmid)


def _open_console(node, at, _kind, vmid):
    return _task(node, at, "vncproxy", vmid)


def _back_up(node, at, _kind, vmid):
    return _task(node, at, "vzdump", vmid)


def _tag(_node, at, kind, vmid):
    return _update(kind, vmid, f"-tags review{at.minute}")


def _inspect(_node, at, kind, vmid):
    return _session(at, f"/usr/sbin/{'qm' if kind == 'VM' else 'pct'} config {vmid}", "/usr/bin/df -h")


def _resize(_node, at, kind, vmid):
    return _update(kind, vmid, f"-memory {1024 + 64 * at.minute}")


def _restart_service(_node, at, _kind, _vmid):
    return _session(at, "/usr/bin/systemctl restart postfix")


_HARMLESS_WORK = (_snapshot, _open_console, _back_up, _tag, _inspect)


def with_clones(episode, total):
    """Return the episode with `total` guests. Each new one shares the configuration and the lines of a recorded one."""
    guests = [found for found in map(_GUEST_FILE.fullmatch, episode.files) if found]
    lines, files = list(episode.lines), dict(episode.files)
    for number, guest in enumerate(guests):
        # A process ID may equal a VMID.
        vmid = re.compile(rf"(?<![\[\w.]){guest['vmid']}(?![\]\d])|(?<=tap|eth){guest['vmid']}(?=i)")
        own = [line for line in episode.lines if vmid.search(line.text)]
        clones = range(FIRST_CLONE + number, FIRST_CLONE + total - len(guests), len(guests))
        for ticks, clone in enumerate(map(str, clones), 1):
            lines += (line._replace(text=_as_other_task(vmid.sub(clone, line.text), ticks)) for line in own)
            file = episode.files[guest.string]
            files[vmid.sub(clone, guest.string)] = file._replace(text=vmid.sub(clone, file.text))
            if resources := files.get(_HA_RESOURCES):
                entry = re.search(rf"(?m)^\w+: {guest['vmid']}\n(?:\t.*\n)*", resources.text)
                added = f"\n{vmid.sub(clone, entry[0])}" if entry else ""
                files[_HA_RESOURCES] = resources._replace(text=resources.text + added)
    return episode.with_lines(lines, files=files)


def _as_other_task(text, ticks):
    """Return a line whose task began some hundredths of a second later, because no two tasks have equal numbers."""
    return _TICKS_IN_UPID.sub(lambda upid: f"{upid[1]}{int(upid[2], 16) + ticks:08X}", text)
