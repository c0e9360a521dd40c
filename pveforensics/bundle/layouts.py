"""Guesses from its path which node a file belongs to. Host columns and `etc/hostname` override this guess."""

import functools
import re
from collections.abc import Sequence

from pveforensics.bundle.names import stem
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table

ROOTS = frozenset({"var", "etc", "proc", "sys", "run", "root", "usr", "boot"})
"""The top-level directories of a Linux system. The directory above them is named after the node."""

_BELOW_VAR = frozenset({"log", "lib", "run", "spool", "tmp", "cache", "crash"})

_HOSTLIKE = frozenset({"pve", "prox", "proxmox", "node", "server", "host", "srv", "pvenode", "master"})
"""Words that identify no node on their own, but are part of names such as `pve-a` and `node-01`."""

_TABLE = read_table(__file__, "layouts.toml")
_GENERIC = _HOSTLIKE.union(_TABLE["kinds"].split())
"""Words that describe the content of a file rather than its origin."""

_NO_NAMES = LazyPattern(_TABLE["no_names"], re.IGNORECASE | re.VERBOSE)
"""Common file and directory names, and parts of a node that a file can be about. On their own, they name no node."""

_HOST_SUFFIXES_IN_FILES = frozenset({"host", "server", "node", "srv"})
"""Generic words that can end a node name: `attic-host` and `attic-server` are different nodes."""
_HOST_SUFFIXES_IN_DIRECTORIES = _HOST_SUFFIXES_IN_FILES | {"pve", "prox", "proxmox"}
"""In a file name, the additional words name the tool that wrote the file, as in `gamma-pve-report.txt`."""

_BY_TASK = LazyPattern(
    r"(?:pve|prox|proxmox)[-_](?:storage|backup|ceph|nfs|monitoring|monitor|db|test|old|new)", re.IGNORECASE
)
"""A node that is named after its role, such as `pve-storage`. A log collection has a name such as `pve-logs`."""

_BARE = frozenset({"pve", "proxmox"})
"""Generic words that are also complete host names. The installer proposes `pve`."""

_COLLECTOR_DIRECTORIES = frozenset({"collect", "commands"})
"""The subdirectories that the script of `pveforensics collect` creates in a node's directory."""

_DATE = LazyPattern(
    r"(?<![0-9])(?:19|20)\d\d[-_.]?(?:0[1-9]|1[0-2])[-_.]?(?:0[1-9]|[12]\d|3[01])(?:[-_.T ]?\d\d[-_.:]?\d\d(?:[-_.:]?\d\d(?:[.,]\d{1,9})?)?)?Z?(?![0-9])"
    r"|(?<![0-9])1[0-9]{9}(?![0-9])"
    r"|(?:(?<![A-Za-z])(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]{0,6}[-_. ,]+)?(?<![0-9])\d{1,2}[-_. ]+(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}"
    r"[-_. ]+(?:19|20)\d\d(?:[-_. T]+\d{1,2}[-_.:]\d\d(?:[-_.:]\d\d)?)?(?![0-9])"
)
"""A date in a name: in digits, in epoch seconds, or in words.

The web interface uses words in the name of its System Report (`Mon-02-March-2026-9-07`).
"""
_COLLECTED = LazyPattern(
    r"(?P<host>[A-Za-z0-9][\w.-]{0,252})_[\w.-]+_(?:19|20)\d{6}-\d{6}\.(?:logs|supportlogs)(?:\.|$)", re.ASCII
)
"""The name that getpvelogs.sh (Thomas-Krenn) gives its directory and archive: host, serial number, time in UTC."""
_MACHINE_ID = LazyPattern(r"[0-9a-f]{32}(?:\.[0-9a-f]+)?")
_NODELIKE = LazyPattern(
    r"(?:.*[-_])?(?:pve|prox|proxmox|node|pvenode|srv|server|host)[-_]?[a-z]{0,4}\d{1,4}[a-z]?", re.IGNORECASE
)
"""A typical node name, such as `pve1`, `node-02` or `rack-pve-nd01`."""

_IN_OFFICE_FILE = LazyPattern(r"(?<=\.(?:do[ct][xm]|xls[xm]))/.*|(?<=\.od[st])/.*", re.IGNORECASE | re.DOTALL)

_IN_MAIL = LazyPattern(
    r"(?i)(?<=\.(?:eml|mht|txt|log))/text\.(?:txt|html)$|(?:^|(?<=/))[^/]+\.(?:eml|mht|txt|log)/(?!text\.(?:txt|html)$)"
)
"""The part of a path to ignore for an email.

The body belongs to the node that the email file is named after, if any. An attachment has its own name.
"""

_MAIL_OR_OFFICE_FILE = LazyPattern(r"\.(?:eml|mht|txt|log|do[ct][xm]|xls[xm]|od[st])/", re.IGNORECASE)
"""This quick search spares most paths the two slow ones above."""

_FILE_SUFFIXES = LazyPattern(
    r"(?:\.(?:log|txt|text|out|json|jsonl|export|conf|cfg|journal|md|csv|eml|old|\d{1,3}))+$", re.IGNORECASE
)
_WORD_SEPARATORS = re.compile(r"[-_. ()@+,:~#]+")

_HOST = LazyPattern(r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,62})")
_OCTET = r"(?:25[0-5]|2[0-4]\d|1?\d?\d)"
_ADDRESS = LazyPattern(rf"(?<![\d.])(?!0\.){_OCTET}(?:\.{_OCTET}){{3}}(?![\d.]*\d)")
"""An IP address that is used in place of a node name, as in `192.0.2.7/syslog` or `journal-192.0.2.7.txt`."""


def guess_node_from_path(path: str, bundle_name: str) -> str:
    """Return the directory or file name that probably names the node, as written, or an empty string.

    `<node>/var/log/x` yields the directory, and `var/log/x` yields the archive's name without suffixes and dates.
    `pve1-syslog.log` yields `pve1`, because `syslog` only describes the file. If the bundle has a typical node name
    (`pve1`), that name wins over a file name that is not a typical one.
    """
    directory = path.rpartition("/")[0] + "/"
    return _guess_node(directory if _is_system_directory(directory) else path, bundle_name)


@functools.lru_cache(maxsize=256)
def _is_system_directory(directory: str) -> bool:
    """Return whether a directory is like `pve1/var/log/`, where the name of a file says nothing about its node."""
    return not _MAIL_OR_OFFICE_FILE.search(directory) and _index_of_system_root(directory.split("/")) is not None


@functools.lru_cache(maxsize=256)  # Thousands of task logs share a few directories.
def _guess_node(path: str, bundle_name: str) -> str:
    parts = _without_inner_parts(path).split("/")
    for part in (*parts[:-1], bundle_name):
        if collected := _COLLECTED.match(part):
            return collected["host"].partition(".")[0]
    root = _index_of_system_root(parts)
    directories = parts[:-1] if root is None else parts[:root]
    if from_directory := _node_in_directories(tuple(directories)):
        return from_directory
    from_file = _strip_dates_and_kinds(stem(parts[-1]), file=True) if root is None else ""
    from_bundle = _node_in_bundle_name(bundle_name)
    if _NODELIKE.fullmatch(from_bundle) and not _NODELIKE.fullmatch(from_file):
        return from_bundle
    return from_file or from_bundle


def _without_inner_parts(path: str) -> str:
    """Return a path without the components that only describe the inside of an email or an office file."""
    return _IN_OFFICE_FILE.sub("", _IN_MAIL.sub("", path)) if _MAIL_OR_OFFICE_FILE.search(path) else path


def _index_of_system_root(parts: Sequence[str]) -> int | None:
    """Return the index of the first path component that is a top-level Linux directory, such as `etc`.

    `var` counts only if one of its usual subdirectories, such as `log`, follows.
    """
    for index, part in enumerate(parts[:-1]):
        if part in ROOTS and (part != "var" or parts[index + 1] in _BELOW_VAR):
            return index
    return None


@functools.lru_cache(maxsize=1024)  # Thousands of files share their directories and their bundle.
def _node_in_directories(directories: tuple[str, ...]) -> str:
    """Return the node name in the innermost directory that has one, or an empty string.

    As a last resort, the innermost directory counts even if it has a generic name such as `pve` or `pve-storage`.
    """
    for directory in reversed(directories):
        if name := _strip_dates_and_kinds(stem(directory)):
            return name
    if directories and directories[-1] in _COLLECTOR_DIRECTORIES:
        directories = directories[:-1]
    if directories and (directories[-1].lower() in _HOSTLIKE or _BY_TASK.fullmatch(directories[-1])):
        return directories[-1]
    return ""


@functools.lru_cache(maxsize=1024)
def _node_in_bundle_name(bundle_name: str) -> str:
    """Return the node name in the name of an input, such as `pve1` in `pve1-logs.tgz`, or an empty string."""
    name = stem(bundle_name) if bundle_name not in ("", "-") else ""
    return name if name.lower() in _BARE else _strip_dates_and_kinds(name)


def _strip_dates_and_kinds(text: str, *, file: bool = False) -> str:
    """Return a name without its dates, machine IDs and generic words, or an empty string if no host name remains.

    For example, the file name `pve1-syslog-20260314.log` yields `pve1`. An IP address in the name takes precedence.
    """
    text = _MACHINE_ID.sub(" ", _DATE.sub(" ", text))
    if address := _ADDRESS.search(text):
        return address[0]
    text = _FILE_SUFFIXES.sub("", text) if file else _without_domain(text)
    tokens = [word for word in _WORD_SEPARATORS.split(text) if word]
    host_words = _words_of_host_name(tokens, file=file)
    if all(map(_NO_NAMES.fullmatch, host_words)):
        return ""
    name = "-".join(host_words)
    is_number = name.replace("-", "").isdigit()
    is_too_short = file and len(name) <= 1
    return name if _HOST.fullmatch(name) and not is_number and not is_too_short else ""


def _without_domain(text: str) -> str:
    """Return `pve1` for `pve1.example.com`. The text is unchanged unless it begins with a plausible host name."""
    label = text.partition(".")[0]
    return label if _HOST.fullmatch(label) and label.lower() not in _GENERIC else text


def _words_of_host_name(tokens: Sequence[str], *, file: bool) -> Sequence[str]:
    """Return the words from the first to the last specific one, with a prefix like `pve` or a suffix like `host`."""
    specific = [index for index in range(len(tokens)) if _is_specific_word(tokens, index, file=file)]
    if not specific:
        return ()
    first, last = specific[0], specific[-1]
    if first and tokens[first - 1].lower() in _HOSTLIKE:
        first -= 1
    # The last word of a file name describes the file, so it is never the suffix of the host name.
    end = len(tokens) - 1 if file else len(tokens)
    suffixes = _HOST_SUFFIXES_IN_FILES if file else _HOST_SUFFIXES_IN_DIRECTORIES
    if last + 1 < end and tokens[last + 1].lower() in suffixes:
        last += 1
    return tokens[first : last + 1]


def _is_specific_word(tokens: Sequence[str], index: int, *, file: bool) -> bool:
    """Return whether a word can identify a node.

    In a file name, a single character after a generic word cannot, as in `journalctl-b`.
    """
    if tokens[index].lower() in _GENERIC:
        return False
    follows_generic_word = index > 0 and tokens[index - 1].lower() in _GENERIC
    return not (file and follows_generic_word and len(tokens[index]) == 1)
