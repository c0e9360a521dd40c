"""Derives the source, the subject and the class of an error from its structure, whatever its words are."""

import re
from collections.abc import Mapping
from typing import NamedTuple

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.signatures import compile_once

STRUCTURE_FILE = "error-structure.yaml"
PROGRAM = "program"
"""In `about`, this stands for the program that logged the error."""

_JUDGED_CHARACTERS = 1_000
_PERL_MODULE = LazyPattern(r" at /usr/share/perl5/(\w+(?:/\w+)*)\.pm line \d")
_UNITS = {"pmxcfs": "pve-cluster"}
"""The programs whose unit has another name."""
_LABELS = {
    "job": "replication job",
    "backend": "",
    "address": "server",
    "filesystem": "the file system on",
    "mount": "the mount point",
    "nic": "network interface",
    "vm": "VM",
    "ct": "CT",
}


class SubjectPattern(Struct, frozen=True):
    """An expression whose first matching group is the name of a thing of this kind, unless `name` gives it."""

    kind: str
    match: str
    name: str = ""


class ClassSign(Struct, frozen=True):
    """The conditions under which an error is of a class. Without a class, such an error is no failure of the node."""

    because: str
    groups: tuple[str, ...]
    class_: str = ""
    match: str = ""
    names: tuple[str, ...] = ()
    about: tuple[str, ...] = ()


class ErrorSubject(NamedTuple):
    """The thing that an error is about. Both parts are empty if the line names none."""

    kind: str = ""
    name: str = ""

    @property
    def label(self) -> str:
        """The subject as a sentence names it, such as `storage nas` or `VM 105`."""
        return f"{_LABELS.get(self.kind, self.kind)} {self.name}".lstrip() if self.name else ""


def service_of(program: str) -> ErrorSubject:
    """Return the service that runs a program."""
    return ErrorSubject("service", _UNITS.get(program, program))


class ErrorOrigin(NamedTuple):
    """Where an error arose and what it is about. `class_` is empty if the structure of the line does not show it."""

    module: str = ""
    subject: ErrorSubject = ErrorSubject()
    class_: str = ""
    because: str = ""


class ErrorStructure(Struct, frozen=True):
    """The content of `error-structure.yaml`."""

    programs: Mapping[str, str] = {}
    subjects: tuple[SubjectPattern, ...] = ()
    classes: tuple[ClassSign, ...] = ()
    mild: str = ""
    grave: str = ""
    data_at_risk: str = ""
    storage_path: str = ""

    def locate(self, program: str, message: str) -> ErrorOrigin:
        """Return the Perl module, the subject and the class of an error message."""
        text = message[:_JUDGED_CHARACTERS].strip()
        found = _PERL_MODULE.search(text)
        module = found[1].replace("/", "::") if found else ""
        names = self._find_names(text)
        groups = {group for group, match in self.programs.items() if compile_once(match).fullmatch(program.lower())}
        sign = next((sign for sign in self.classes if _fits(sign, groups, names, text)), None)
        if sign is None or not sign.class_:
            return ErrorOrigin(module, ErrorSubject(*next(iter(names.items()), ())))
        kind = next((kind for kind in sign.about if kind in names), "")
        subject = ErrorSubject(kind, names.get(kind, ""))
        if not kind and PROGRAM in sign.about:
            subject = service_of(program)
        return ErrorOrigin(module, subject, sign.class_, sign.because)

    def is_mild(self, message: str) -> bool:
        """Return whether a message marks itself as a warning or a notice."""
        return bool(self.mild and _search(self.mild, message))

    def is_grave(self, message: str) -> bool:
        """Return whether a message marks itself as critical or fatal."""
        return bool(self.grave and _search(self.grave, message))

    def endangers_data(self, program: str, message: str) -> bool:
        """Return whether an error is about a disk, the memory or a file system. The name of a Perl file shows nothing."""
        text = _PERL_MODULE.sub("", message[:_JUDGED_CHARACTERS])
        return bool(self.data_at_risk and _search(self.data_at_risk, f"{program}: {text}"))

    def concerns_storage_path(self, program: str, message: str) -> bool:
        """Return whether an error is about the protocol or the adapter through which a node reaches a storage."""
        return bool(self.storage_path and _search(self.storage_path, f"{program}: {message[:_JUDGED_CHARACTERS]}"))

    def _find_names(self, text: str) -> dict[str, str]:
        """Return the first name of each kind in a message."""
        names: dict[str, str] = {}
        for subject in self.subjects:
            if found := _search(subject.match, text):
                names.setdefault(subject.kind, subject.name or next(filter(None, found.groups()), found[0]))
        return names


def _fits(sign: ClassSign, groups: set[str], names: Mapping[str, str], text: str) -> bool:
    if groups.isdisjoint(sign.groups):
        return False
    has_name = not sign.names or any(kind in names for kind in sign.names)
    return has_name and _search(sign.match, text) is not None


def _search(expression: str, text: str) -> re.Match[str] | None:
    return compile_once(expression, re.IGNORECASE).search(text)
