"""Which node a file probably belongs to, by its path alone. A hint: host columns and `etc/hostname` decide."""

import re

from pveforensics.bundle.names import stem
from pveforensics.resources import read_table

ROOTS = frozenset({"var", "etc", "proc", "sys", "run", "root", "usr", "boot"})
"""First folders of a Linux system: what stands above them is the node's folder."""

_BELOW_VAR = frozenset({"log", "lib", "run", "spool", "tmp", "cache", "crash"})

_HOSTLIKE = frozenset({"pve", "prox", "proxmox", "node", "server", "host", "srv", "pvenode", "master"})
"""Words that say nothing alone, but belong to the name in `pve-a` and `node-01`."""

_TABLE = read_table(__file__, "layouts.toml")
_GENERIC = _HOSTLIKE.union(_TABLE["kinds"].split())
"""Words of file names that name what is in a file, not where it comes from."""

_NO_NAMES = re.compile(_TABLE["no_names"], re.IGNORECASE | re.VERBOSE)
"""Words that people give files and folders, and what of a node a file may be about: alone they name none."""

_OF_NAMES = frozenset({"host", "server", "node", "srv"})
"""Of these words, those with which names of nodes end: `attic-host` and `attic-server` are two."""
_OF_FOLDERS = _OF_NAMES | {"pve", "prox", "proxmox"}
"""In the names of files these say what made the file: `gamma-pve-report.txt`."""

_BY_TASK = re.compile(
    r"(?:pve|prox|proxmox)[-_](?:storage|backup|ceph|nfs|monitoring|monitor|db|test|old|new)", re.IGNORECASE
)
"""Folders named as people name a node by its task: `pve-storage`. That of a log collection is `pve-logs` or the like."""

_BARE = frozenset({"pve", "proxmox"})
"""Of these words, those that are host names as they stand: `pve` is what the installer proposes."""

_OF_COLLECT = frozenset({"collect", "commands"})
"""Folders of the node's own that the script of `pveforensics collect` makes."""

_DATE = re.compile(
    r"(?<![0-9])(?:19|20)\d\d[-_.]?(?:0[1-9]|1[0-2])[-_.]?(?:0[1-9]|[12]\d|3[01])(?:[-_.T ]?\d\d[-_.:]?\d\d(?:[-_.:]?\d\d(?:[.,]\d{1,9})?)?)?Z?(?![0-9])"
    r"|(?<![0-9])1[0-9]{9}(?![0-9])"
    r"|(?:(?<![A-Za-z])(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]{0,6}[-_. ,]+)?(?<![0-9])\d{1,2}[-_. ]+(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}"
    r"[-_. ]+(?:19|20)\d\d(?:[-_. T]+\d{1,2}[-_.:]\d\d(?:[-_.:]\d\d)?)?(?![0-9])"
)
"""A date in a name: by numbers, in epoch seconds, or in words as the web interface names its System Report (`Mon-02-March-2026-9-07`)."""
_COLLECTED = re.compile(
    r"(?P<host>[A-Za-z0-9][\w.-]{0,252})_[\w.-]+_(?:19|20)\d{6}-\d{6}\.(?:logs|supportlogs)(?:\.|$)", re.ASCII
)
"""How getpvelogs.sh (Thomas-Krenn) names its folder and its archive: host, serial number, UTC."""
_MACHINE_ID = re.compile(r"[0-9a-f]{32}(?:\.[0-9a-f]+)?")
_NODELIKE = re.compile(
    r"(?:.*[-_])?(?:pve|prox|proxmox|node|pvenode|srv|server|host)[-_]?[a-z]{0,4}\d{1,4}[a-z]?", re.IGNORECASE
)
"""A name as people give it to nodes: `pve1`, `node-02`, `rack-pve-nd01`."""

_IN_OFFICE_FILE = re.compile(r"(?<=\.(?:do[ct][xm]|xls[xm]))/.*|(?<=\.od[st])/.*", re.IGNORECASE | re.DOTALL)

_IN_MAIL = re.compile(
    r"(?i)(?<=\.(?:eml|mht|txt|log))/text\.(?:txt|html)$|(?:^|(?<=/))[^/]+\.(?:eml|mht|txt|log)/(?!text\.(?:txt|html)$)"
)
"""The text of a mail is of the node that the mail is named after, if any; what is attached has a name of its own."""

_HOST = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,62})")
_OCTET = r"(?:25[0-5]|2[0-4]\d|1?\d?\d)"
_ADDRESS = re.compile(rf"(?<![\d.])(?!0\.){_OCTET}(?:\.{_OCTET}){{3}}(?![\d.]*\d)")
"""An address that stands for a node's name: `192.0.2.7/syslog`, `journal-192.0.2.7.txt`."""


def guess_node_from_path(path: str, bundle_name: str) -> str:
    """The folder or file name that probably names the node, as written; empty if nothing sensible does.

    `<node>/var/log/x` gives the folder, `var/log/x` the archive's name without suffixes and dates, `pve1-syslog.log`
    the part of the name that is no word for a kind of file. Of a folder or an archive that is named as nodes are (`pve1`) all
    files are that node's whose own names tell nothing of the kind.
    """
    parts = _IN_OFFICE_FILE.sub("", _IN_MAIL.sub("", path)).split("/")
    for part in (*parts[:-1], bundle_name):
        if collected := _COLLECTED.match(part):
            return collected["host"].partition(".")[0]
    folders, name = parts[:-1], parts[-1]
    # `var` begins a file system if `log`, `lib` or `run` follows; the other names do so whatever follows
    begins = (
        index
        for index, part in enumerate(folders)
        if part in ROOTS and (part != "var" or parts[index + 1] in _BELOW_VAR)
    )
    root = next(begins, None)
    above = folders[:root]
    for folder in reversed(above):
        if hint := _strip_dates_and_kinds(stem(folder)):
            return hint
    inner = above[:-1] if above and above[-1] in _OF_COLLECT else above
    if inner and (inner[-1].lower() in _HOSTLIKE or _BY_TASK.fullmatch(inner[-1])):
        return inner[-1]
    hint = _strip_dates_and_kinds(stem(name), file=True) if root is None else ""
    bundle = stem(bundle_name) if bundle_name not in ("", "-") else ""
    whole = bundle if bundle.lower() in _BARE else _strip_dates_and_kinds(bundle)
    return whole if _NODELIKE.fullmatch(whole) and not _NODELIKE.fullmatch(hint) else hint or whole


def _strip_dates_and_kinds(text: str, *, file: bool = False) -> str:
    """What is left of a name without dates, machine ids and words for kinds of files, if it could be a host name."""
    text = _MACHINE_ID.sub(" ", _DATE.sub(" ", text))
    if address := _ADDRESS.search(text):
        return address[0]
    if file:
        text = re.sub(
            r"(?:\.(?:log|txt|text|out|json|jsonl|export|conf|cfg|journal|md|csv|eml|old|\d{1,3}))+$",
            "",
            text,
            flags=re.IGNORECASE,
        )
    elif _HOST.fullmatch(text.partition(".")[0]) and text.partition(".")[0].lower() not in _GENERIC:
        text = text.partition(".")[0]
    parts = [word for word in re.split(r"[-_. ()@+,:~#]+", text) if word]
    generic = [word.lower() in _GENERIC for word in parts]
    telling = [
        at
        for at, word in enumerate(parts)
        if not generic[at] and not (file and at and len(word) == 1 and generic[at - 1])
    ]
    if not telling:
        return ""
    first, last = telling[0], telling[-1]
    if first and parts[first - 1].lower() in _HOSTLIKE:
        first -= 1
    if len(parts) > last + 1 + file and parts[last + 1].lower() in (_OF_NAMES if file else _OF_FOLDERS):
        last += 1
    hint = "" if all(map(_NO_NAMES.fullmatch, parts[first : last + 1])) else "-".join(parts[first : last + 1])
    return hint if _HOST.fullmatch(hint) and not hint.replace("-", "").isdigit() and (len(hint) > 1 or not file) else ""
