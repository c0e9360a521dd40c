"""Links the JavaScript modules of a page into the one inline script that its Content-Security-Policy allows.

A bundler would need Node.js to build the wheel. ESLint keeps the modules to the syntax that is understood here:
named imports, exported declarations, and comments on lines of their own.
"""

import functools
from graphlib import TopologicalSorter
from pathlib import Path

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import templates_folder

_IMPORT = LazyPattern(r'(?m)^import (?P<names>\{[^}]*\}) from "(?P<path>[^"]+)";')
_EXPORT = LazyPattern(r"(?m)^export (?P<declaration>(?:async function|function|class|const) (?P<name>\w+))")
# No string in a script depends on the indentation of a line or has a line that begins like a comment.
_COMMENT_OR_INDENT = LazyPattern(r"(?m)^ *//.*\n|^ */\*\*(?s:.*?)\*/\n?|^ +|^\n")
# Nor has one a line that ends like a statement or opens a block. A comment after code needs its line break.
_NEEDLESS_BREAK = LazyPattern(r"(?m)^(?!.*//)(.*[;{])\n")


@functools.cache
def inline_script(entry: str) -> str:
    """Return a module with all that it imports, exactly as it appears between its tags. Each keeps its own scope."""
    sources = _read_modules((templates_folder() / entry).resolve())
    imports = {path: _list_imports(path, source) for path, source in sources.items()}
    names = {path: f"module{number}" for number, path in enumerate(TopologicalSorter(imports).static_order())}
    modules = "".join(_write_module(path, sources[path], names) for path in names)
    joined = _NEEDLESS_BREAK.sub(r"\1", modules)
    return f'\n"use strict";\n{{\n{joined}}}\n'


def _read_modules(entry: Path) -> dict[Path, str]:
    sources: dict[Path, str] = {}
    waiting = [entry]
    while waiting:
        path = waiting.pop()
        if path not in sources:
            sources[path] = _COMMENT_OR_INDENT.sub("", path.read_text(encoding="utf-8"))
            waiting += _list_imports(path, sources[path])
    return sources


def _list_imports(path: Path, source: str) -> list[Path]:
    return [(path.parent / found["path"]).resolve() for found in _IMPORT.finditer(source)]


def _write_module(path: Path, source: str, names: dict[Path, str]) -> str:
    exported = ", ".join(found["name"] for found in _EXPORT.finditer(source))
    body = _EXPORT.sub(r"\g<declaration>", source)
    body = _IMPORT.sub(
        lambda found: f"const {found['names']} = {names[(path.parent / found['path']).resolve()]};", body
    )
    return f"const {names[path]} = (() => {{\n{body}return {{ {exported} }};\n}})();\n"
