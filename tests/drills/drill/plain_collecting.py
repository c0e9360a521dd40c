"""Gathers a bundle without `collect`: the journal as text, `pvecm status` and /etc/pve of each node that is up."""

import os
import shlex
import subprocess
import tarfile
import tempfile
import time
from functools import partial
from pathlib import Path

from .episode import Episode
from .logbook import log
from .probe.readings import OK
from .truth import Channel

_LIMIT_S = 60

_COMMANDS = {
    "pvecm-status.txt": "pvecm status 2>&1",
    "etc-pve.tar.gz": "tar -C / -czf - --exclude=priv --exclude='*.key' etc/pve",
}


def collect_plain(episode: Episode, *, current_boot: bool = False) -> None:
    """Write cluster.tgz. A node that does not answer on the network is read at its console."""
    logbook = episode.logbook
    # The journal comes last, so that it covers the time of the other files.
    commands = {**_COMMANDS, "syslog": "journalctl -b --no-pager" if current_boot else "journalctl --no-pager"}
    logbook.collected_at["cluster"] = time.time()
    with tempfile.TemporaryDirectory() as scratch, tarfile.open(episode.folder / "cluster.tgz", "w:gz") as bundle:
        for node in episode.nodes:
            state = episode.probe.state(f"node:{node}")
            if state == "down":
                continue
            channel: Channel = "ssh" if state == OK else "console"
            folder = Path(scratch, node)
            with logbook.as_role("routine"):
                gather = partial(_gather, episode, node, channel, commands, folder)
                logbook.act("root", node, channel, "collects a bundle", None, gather)
            bundle.add(folder, node)
    logbook.loads.append(round(os.getloadavg()[0], 1))


def _gather(episode: Episode, node: str, channel: Channel, commands: dict[str, str], folder: Path) -> None:
    """Run all commands in one login. One that hangs or fails leaves no file, unless it has printed something."""
    steps = [f"timeout -s KILL 15 sh -c {shlex.quote(command)} >{name}" for name, command in commands.items()]
    script = "; ".join(["cd $(mktemp -d)", *steps, "find . -empty -delete", "tar -cf - *"])
    shell = episode.lab.ssh(node, "root", script) if channel == "ssh" else episode.lab.console(node, script)
    with tempfile.TemporaryFile() as archive:
        run = subprocess.run(shell, stdin=subprocess.DEVNULL, stdout=archive, timeout=_LIMIT_S, check=False)
        if run.returncode and channel == "ssh":
            log.info("%s refused the login, so its console is used", node)
            _gather(episode, node, "console", commands, folder)
            return
        archive.seek(0)
        folder.mkdir()
        subprocess.run(["tar", "-xf", "-", "-C", folder], stdin=archive, check=True)
