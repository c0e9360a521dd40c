"""Builds the next version of an installed package on a node, because a lab has no repository."""

import re
import shlex
from typing import NamedTuple

from drill.episode import Episode
from drill.errors import DrillError

_CACHE = "/var/cache/apt/archives"


class Edit(NamedTuple):
    """A sed script that must change a file of a package."""

    path: str
    script: str


class Update(NamedTuple):
    """The versions of a package before and after an upgrade, and the files that install them."""

    name: str
    old_version: str
    new_version: str
    old_file: str
    new_file: str

    def __str__(self) -> str:
        return f"{self.name} from {self.old_version} to {self.new_version}"


def build_update(
    episode: Episode, node: str, name: str, edit: Edit | None = None, *, depends: str = "", change: str = ""
) -> Update:
    """Pack the installed files as both versions. The shell command `change` runs in the tree of the new one."""
    query = episode.hardware.peek(node, f"dpkg-query -W -f '${{Version}} ${{Architecture}}' {name}")
    if not query.ok:
        raise DrillError(f"{name} is not installed on {node}.")
    old, architecture = query.text.split()
    new = re.sub(r"\d+(?=\D*$)", lambda number: str(int(number[0]) + 1), old)
    files = {version: f"{_CACHE}/{name}_{version.replace(':', '%3a')}_{architecture}.deb" for version in (old, new)}

    def pack(version: str, *fields: str) -> str:
        control = (
            f"Package: {name}",
            f"Version: {version}",
            f"Architecture: {architecture}",
            "Maintainer: Proxmox Support Team <support@proxmox.com>",
            *fields,
            f"Description: {name}",
        )
        return f"printf '%s\\n' {shlex.join(control)} > DEBIAN/control; dpkg-deb -Znone -b . {files[version]}"

    steps = [
        f"set -e; umask 022; tree=$(mktemp -d); chmod 755 $tree; cd $tree; mkdir -p DEBIAN {_CACHE}",
        # Top-level entries are left out, because some of them are links into /usr.
        f"dpkg -L {name} | grep '^/.*/' | tar -c --no-recursion --ignore-failed-read -T - | tar -x",
        f"cp -a --parents {edit.path} ." if edit else "",
        pack(old),
        f"sed -i {shlex.quote(edit.script)} .{edit.path}; if cmp .{edit.path} {edit.path}; then exit 1; fi"
        if edit
        else "",
        change,
        pack(new, f"Depends: {depends}") if depends else pack(new),
        "cd /; rm -r $tree",
        # A lab that starts Perl from a memory image would not notice new modules.
        "rm -f /usr/libexec/perl.image" if edit else "",
    ]
    built = episode.hardware.peek(node, "; ".join(filter(None, steps)))
    if not built.ok:
        raise DrillError(f"{name} {new} could not be built on {node}: {built.text}")
    return Update(name, old, new, files[old], files[new])
