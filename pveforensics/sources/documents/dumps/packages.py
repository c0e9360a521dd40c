"""Readers of `pveversion -v`, dpkg.log, and apt's history.log and term.log. Only failures are kept from term.log."""

import re
from collections import deque
from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.cut_lists import limit_rows
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines, score_by_most_lines
from pveforensics.sources.documents.long_histories import last_lines
from pveforensics.sources.documents.page import LONGEST_LINE, DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, TimeHint

DPKG = "dpkg_log"
DPKG_PATH = LazyPattern(r"(?:^|/)dpkg\.log(?:\.\d+)?(?:\.gz)?$")
MOST_ROWS = 50_000

_VERSION = LazyPattern(
    r"^\s*(?P<package>[a-z][a-z0-9.+-]+): (?P<version>\d[\w.:~+-]*|not correctly installed|residual config)(?: \((?P<note>[^)]*)\))?\s*$",
    re.ASCII,
)
_SHORT = LazyPattern(r"^\s*pve-manager/(?P<version>\d[\w.~+-]*)/\w+(?: \((?P<note>[^)]*)\))?\s*$", re.ASCII)
_PROXMOX_PACKAGES = [
    LazyPattern(rf"^\s*{name}\S*: \d")
    for name in (
        "proxmox-ve",
        "pve-manager",
        "corosync",
        "qemu-server",
        "libpve-",
        "(?:proxmox|pve)-kernel",
        "pve-qemu-kvm",
        "pve-cluster",
        "zfsutils-linux",
    )
]
"""Lines of Proxmox VE packages. Three of them identify the output of `pveversion -v`."""
_WHOLE_VERSION = LazyPattern(r"pve\d+$|\)$|/[0-9a-f]+$")
_RUNNING = LazyPattern(r"running kernel: (\S+)")
_START_DATE = LazyPattern(r"^Start-Date: \d{4}-\d\d-\d\d +\d\d:\d\d:\d\d\s*$", re.ASCII)
_KEY = LazyPattern(r"^(?P<key>[A-Z][A-Za-z-]+): (?P<value>.*)$")
_ACTIONS = frozenset({"Install", "Upgrade", "Remove", "Purge", "Downgrade", "Reinstall"})
_FIELD_OF_APT_KEY = {"Commandline": "command", "Requested-By": "by", "Error": "error", "End-Date": "end"}
# The bounds keep the search linear in a line of any length.
_PACKAGE = LazyPattern(
    r"(?<![a-z0-9.+-])(?P<package>[a-z0-9][a-z0-9.+-]*+)(?::[a-z0-9-]++)? \((?P<versions>[^()]*+)\)", re.ASCII
)
_DPKG = LazyPattern(
    r"^(?P<at>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) (?P<action>install|upgrade|remove|purge|configure|trigproc|startup|status|conffile) (?P<rest>\S.*)$",
    re.ASCII,
)
_RUN_START_OR_END = LazyPattern(r"^Log (?P<edge>started|ended): (?P<at>\d{4}-\d\d-\d\d +\d\d:\d\d:\d\d)\s*$", re.ASCII)
_ERROR = LazyPattern(r"^dpkg: error processing (?:package|archive) (?P<package>\S+)(?: \(--[a-z-]+\))?:\s*$")


def score_versions(page: DocumentPage) -> float:
    """Recognize `package: version` lines of Proxmox VE packages, or the one-line form of `pveversion`."""
    return score_by_lines(*_PROXMOX_PACKAGES, least=3)(page) or score_by_lines(_SHORT, sure=0.6)(page)


def read_versions(page: DocumentPage) -> DocumentReading:
    """Return one dump with the running `kernel`, the `manager` version, and rows of `package`, `version` and `note`."""
    fields: dict[str, str] = {}
    output = CommandOutput(page)
    for text in output.printed():
        # If the data ends within a version, the remainder would read as an old version.
        may_be_cut = page.data.endswith(text.encode(errors="replace")) and not _WHOLE_VERSION.search(text)
        if not may_be_cut and (found := _VERSION.match(text) or _SHORT.match(text)):
            row = {"package": "pve-manager", **found.groupdict(default="")}
            output.add(row)
            if row["package"] == "pve-manager":
                fields["manager"] = row["version"]
            if kernel := _RUNNING.search(row["note"]):
                fields["kernel"] = kernel[1]
    return output.table("pveversion", fields=fields)


def read_apt(page: DocumentPage) -> DocumentReading:
    """Return a row for each package, with `start`, `end`, `action`, `package`, `old`, `new` and `command`.

    Times are local. `end` is empty if the node went down during the run.
    """
    output = CommandOutput(page)
    # One change more than the limit shows that the limit was reached.
    for run, key, package, output.number, output.text in deque(_apt_changes(page), maxlen=MOST_ROWS + 1):
        old, _, new = package["versions"].removesuffix(", automatic").partition(", ")
        # An upgrade lists the old and the new version, but an installation lists only the new one.
        if key in ("Install", "Reinstall"):
            old, new = "", old
        output.add({**run, "action": key.lower(), "package": package["package"], "old": old, "new": new})
    return limit_rows(output.table("apt_history"), MOST_ROWS, keeps_last=True)


def _apt_changes(page: DocumentPage) -> Iterator[tuple[dict[str, str], str, re.Match[str], int, str]]:
    """Yield each package with the fields of its run, its action, and the number and beginning of its line.

    apt writes the error and the end below the package lists, so the fields are complete only after the iteration.
    """
    run: dict[str, str] = {}
    # Package lists exceed the line length that a page keeps, so the raw data is read.
    for number, line in enumerate(page.data.decode("utf-8", "replace").split("\n"), 1):
        pair = _KEY.match(line)
        if not pair or not (run or _START_DATE.match(line)):
            continue
        key, value = pair["key"], " ".join(pair["value"].split())
        if key == "Start-Date":
            run = {"start": value, "end": "", "command": "", "error": ""}
        elif key in _ACTIONS:
            beginning = line[:LONGEST_LINE]
            for package in _PACKAGE.finditer(value):
                yield run, key, package, number, beginning
        elif key in _FIELD_OF_APT_KEY:
            run[_FIELD_OF_APT_KEY[key]] = value[:300]


def read_dpkg(page: DocumentPage) -> DocumentReading:
    """Return a row for each installed, upgraded or removed package.

    It has `start` (local time), `action`, `package`, `old` and `new`, and `unfinished` if dpkg did not get as far as
    unpacking or removing it. The field `cut` lists the half-done packages, and `last` is the time of the last line.
    """
    output = CommandOutput(page)
    state: dict[str, str] = {}
    latest: dict[str, dict[str, str]] = {}
    last = ""
    hints: tuple[TimeHint, ...] = ()
    for line in output.as_written():
        found = _DPKG.match(line)
        if not found:
            continue
        last, action, parts = found["at"], found["action"], found["rest"].split()
        hints = (TimeHint(output.number, "dpkg.log", local=last),)
        if len(output.rows) > 2 * MOST_ROWS:
            del output.rows[:MOST_ROWS]  # These rows are beyond the limit and would only take memory.
        if action == "status" and len(parts) >= 2:
            status, package = parts[0], parts[1].partition(":")[0]
            state[package] = status
            row = latest.get(package, {})
            row.pop("unfinished", None)
            if status == "half-installed" or row.get("new", "") not in ("", *parts[2:3]):
                row["unfinished"] = "yes"
        elif action in ("install", "upgrade", "remove") and len(parts) >= 3:
            package = parts[0].partition(":")[0]  # The architecture follows the colon.
            old, new = (word if word != "<none>" else "" for word in parts[1:3])
            output.add({"start": last, "action": action, "package": package, "old": old, "new": new})
            latest[package] = output.rows[-1]
    cut = sorted(name for name, word in state.items() if word.startswith("half-"))
    fields = {"last": last}
    if cut:
        fields["cut"] = " ".join(cut)[:500]
    return limit_rows(replace(output.table(DPKG, fields=fields), hints=hints), MOST_ROWS, keeps_last=True)


def read_terminal(page: DocumentPage) -> DocumentReading:
    """Return a row for each run of apt, with `start`, `end`, `packages` and `error`.

    Times are local, and `end` is empty if the log breaks off. `packages` are those that dpkg could not process, and
    `error` is its message about the first.
    """
    output = CommandOutput(page)
    rows, expects_message = output.rows, False
    for line in output.as_written():
        edge = _RUN_START_OR_END.match(line)
        if edge and edge["edge"] == "started":
            output.add({"start": " ".join(edge["at"].split()), "end": "", "packages": "", "error": ""})
        elif not rows:
            continue
        elif edge:
            rows[-1]["end"] = " ".join(edge["at"].split())
        elif found := _ERROR.match(line):
            names = [*rows[-1]["packages"].split(), found["package"].partition(":")[0]]
            rows[-1]["packages"] = " ".join(dict.fromkeys(names))[:500]
            # dpkg prints its message on the next line, and only the first message of a run is kept.
            expects_message = not rows[-1]["error"]
            if expects_message:
                rows[-1] |= output.line_and_text()
        elif expects_message:
            rows[-1]["error"], expects_message = line.strip()[:300], False
    return limit_rows(output.table("apt_term"), MOST_ROWS, keeps_last=True)


READERS = (
    DocumentReader("pveversion", score_versions, read_versions, pasted=True),
    DocumentReader("apt_history", score_by_lines(_START_DATE), read_apt, keep_newest=last_lines),
    DocumentReader(DPKG, score_by_most_lines(_DPKG, own_path=DPKG_PATH), read_dpkg, keep_newest=last_lines),
    DocumentReader("apt_term", score_by_lines(LazyPattern("^Log started: ")), read_terminal, keep_newest=last_lines),
)
