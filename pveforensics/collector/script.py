"""Assembles the collection script from the parts in `collect_parts/`."""

import functools
import re
from pathlib import Path

from pveforensics.common.masking import forms_for_collector
from pveforensics.version import __version__

_RUN_COMMAND = re.compile(r"\brun(?:_pve)? ([a-z0-9-]+) [\d\"$]")
_SCRIPT_PARTS = ("node", "processes", "space", "cluster", "metrics", "queries", "main")
_SHARED_QUERY_PARTS = ("common", "paths")
"""The other parts are compiled singly, so they can use only the functions of these and their own."""
_QUERY_PARTS = (
    "backups",
    "traces",
    "runs",
    "containers",
    "host",
    "software",
    "access",
    "network",
    "changes",
    "cluster",
)
_PERL_PROGRAMS = (
    ("@SHARED_QUERIES@", "queries", _SHARED_QUERY_PARTS),
    ("@QUERIES@", "queries", _QUERY_PARTS),
    ("@MASKING@", "masking", ("lines", "journals", "files")),
)


def collect_program() -> str:
    """Return the shell code that runs on each node, with the version, the queries and the secret patterns filled in."""
    program = "\n".join(_shell_source(f"collect_parts/{name}.sh") for name in _SCRIPT_PARTS)
    for placeholder, directory, parts in _PERL_PROGRAMS:
        code = "\n".join(_shell_source(f"collect_parts/{directory}/{name}.pl") for name in parts)
        program = program.replace(placeholder, code)
    return program.replace("@SECRET_FORMS@", "\n".join(map("\t".join, forms_for_collector())))


def collect_script() -> bytes:
    """Return the POSIX shell script of `pveforensics collect`, which holds the program as text and runs it."""
    return _shell_source("collect.sh").replace("@PROGRAM@\n", collect_program()).encode()


def find_collected_file(path: str) -> re.Match[str] | None:
    """Find the end of a path that the script has chosen, such as `commands/gateway-replies.txt`."""
    return _collected_files().search(path)


@functools.cache
def _collected_files() -> re.Pattern[str]:
    commands = "|".join(_RUN_COMMAND.findall(collect_program()))
    return re.compile(rf"(?<![^/])(?:commands/(?:{commands})\.txt|collect/\w+\.tsv)$")


def _shell_source(path: str) -> str:
    return (Path(__file__).parent / path).read_text(encoding="utf-8").replace("@VERSION@", __version__)
