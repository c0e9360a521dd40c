"""Avoids parsing the rule files, by loading the result from the wheel or from the user's cache.

The file in the wheel is a pickle, which keeps equal values shared. It is as trusted as the code next to it, whereas
the cache holds only plain data. The most numerous structs of a pack set `omit_defaults`, which makes that smaller.
"""

import contextlib
import functools
import os
import pickle
import sys
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any, Generic, TypeVar, cast

import msgspec
from msgspec.structs import replace

from pveforensics import resources
from pveforensics.rulepack import cache
from pveforensics.rulepack.shared_values import SharedValues

Parsed = TypeVar("Parsed")
PathChange = Callable[[str], str]


class ParsedForm(msgspec.Struct, Generic[Parsed], frozen=True):
    """One result of parsing the rule files, such as the pack or the table of errors."""

    name: str
    type: type[Parsed]
    parse: Callable[[tuple[Path, ...], str], Parsed]
    """This reads the result from the directories, and also gets the hash of their files."""
    change_paths: Callable[[Parsed, PathChange], Parsed]
    """Entries name their files, but the build does not know where the files will be installed."""

    def load(self, folders: tuple[Path, ...], sha256: str) -> Parsed:
        """Return the result for the rule files that have this hash. Raises RulePackError with file and line."""
        if len(folders) == 1:
            prebuilt = resources.prebuilt_folder() / self._prebuilt_name(sha256)
            with contextlib.suppress(Exception):  # The file is missing, or is damaged and can then raise anything.
                return cast("Parsed", _load_prebuilt(self, prebuilt, str(folders[0])))
        key = "\n".join((sys.version, _hash_loader(), sha256, *map(str, folders)))
        with contextlib.suppress(msgspec.DecodeError):  # A missing or damaged cache entry is rebuilt.
            return cast("Parsed", _decode_cached(self, cache.load_cached(self.name, key) or b""))
        parsed = self.parse(folders, sha256)
        if resources.hash_rule_files(folders) == sha256:  # Otherwise, the files changed while they were read.
            cache.save_cached(self.name, key, msgspec.msgpack.encode(parsed))
        return parsed

    def prebuild(self, folder: Path) -> dict[str, bytes]:
        """Return the file for the wheel by its name. The paths in it are relative to the directory of the rules."""
        import pickletools  # noqa: PLC0415 - Only the build needs it.

        sha256 = resources.hash_rule_files([folder])
        parsed = self.parse((folder,), sha256)
        portable = self.change_paths(parsed, lambda path: path.removeprefix(str(folder)).replace(os.sep, "/"))
        plain = msgspec.msgpack.decode(msgspec.msgpack.encode(portable), type=self.type)  # It equals a cached result.
        pickled = pickle.dumps(SharedValues().share(plain), protocol=5)
        # Without this, the loader would keep a reference to every intermediate value until it has finished.
        return {self._prebuilt_name(sha256): pickletools.optimize(pickled)}

    def _prebuilt_name(self, sha256: str) -> str:
        return resources.prebuilt_name(self.name, _hash_loader(), sha256)


def change_entry_paths(entries: Iterable[Any], change: PathChange) -> tuple[Any, ...]:
    """Return the entries with their field `path` changed."""
    return tuple(replace(entry, path=change(entry.path)) for entry in entries)


def forget_loaded_forms() -> None:
    """Let go of the results that are kept for further analyses, because a pack takes several megabytes."""
    _load_prebuilt.cache_clear()
    _decode_cached.cache_clear()


@functools.cache
def _hash_loader() -> str:
    """Return a hash of the code that parses rules, which is this package and the shared modules that it imports."""
    root = Path(__file__).parents[1]
    return resources.hash_code(Path(__file__).parent, root, root / "common", root / "model")


@functools.lru_cache(maxsize=4)  # A program that analyzes many bundles loads the same pack for each.
def _load_prebuilt(form: ParsedForm[Parsed], file: Path, folder: str) -> Parsed:
    portable = pickle.loads(file.read_bytes())  # noqa: S301 - The file is part of the package.
    return form.change_paths(portable, functools.cache(lambda path: folder + path.replace("/", os.sep)))


@functools.lru_cache(maxsize=4)
def _decode_cached(form: ParsedForm[Parsed], data: bytes) -> Parsed:
    return msgspec.msgpack.decode(data, type=form.type)
