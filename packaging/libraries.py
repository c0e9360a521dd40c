"""Installs the program and its libraries for another Python version into a directory, and collects their licenses."""

import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterable
from importlib.metadata import distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from debian_releases import DebianRelease

HERE = Path(__file__).resolve().parent

LEFT_OUT = frozenset({"pandas", "pyarrow"})
"""Only tables need these libraries, and they are several times as large as everything else together."""

_UNUSED = (
    "bin",
    "share",
    "**/__pycache__",
    "numpy/**/tests",
    "numpy/_core/_operand_flag_tests.*",
    "numpy/_core/_struct_ufunc_tests.*",
    "*.dist-info/RECORD",
    "*.dist-info/direct_url.json",
)
"""What never runs, or names a path of the build machine."""

_LICENSE_NAME = re.compile(r"LICEN[CS]E|COPYING|NOTICE|AUTHORS")
_RULE = "=" * 78

_COMMON_LICENSES = {
    "Apache-2.0": r"Apache License\s+Version 2\.0, January 2004.*?END OF TERMS AND CONDITIONS",
    "GPL-3": r"GNU GENERAL PUBLIC LICENSE\s+Version 3, 29 June 2007.*?why-not-lgpl\.html>\.",
}
"""The texts that every Debian system has, and that a copyright file must refer to instead (Debian Policy 12.5)."""

_REVIEWED_BINARIES = frozenset(
    {"backports", "chardet", "hyperscan", "isal", "lz4", "markupsafe", "msgspec", "numpy", "pydantic_core", "yaml"}
)
"""The directories whose compiled modules were searched for embedded code, which copyright.txt lists."""


def install_libraries(wheel: Path, release: DebianRelease, folder: Path) -> None:
    """Install the wheel and all that it needs on `release` into `folder`.

    The dependencies are followed here, because pip would evaluate their markers for the Python that runs the build.
    """
    constraints = folder.with_name("constraints.txt")
    constraints.write_text(
        merge_pins((HERE.parent / "constraints.txt").read_text("utf-8"), (HERE / "pins.txt").read_text("utf-8")),
        "utf-8",
    )
    wanted = [str(wheel)]
    while wanted:
        _pip_install(wanted, release, folder, constraints)
        wanted = missing_requirements(folder, release)


def merge_pins(*texts: str) -> str:
    """Return the pins of several constraints files. For the same library, a later file wins."""
    lines = (line.partition("#")[0].strip() for text in texts for line in text.splitlines())
    pins = {canonicalize_name(Requirement(line).name): line for line in lines if line}
    return "".join(f"{line}\n" for line in pins.values())


def missing_requirements(folder: Path, release: DebianRelease) -> list[str]:
    """Return what the libraries in `folder` need on `release` and is neither there nor left out on purpose."""
    installed = list(distributions(path=[str(folder)]))
    settled = LEFT_OUT | {canonicalize_name(library.name) for library in installed}
    missing = set()
    for library in installed:
        for requirement in map(Requirement, library.requires or ()):
            applies = requirement.marker is None or requirement.marker.evaluate(release.markers)
            if applies and canonicalize_name(requirement.name) not in settled:
                missing.add(f"{requirement.name}{requirement.specifier}")
    return sorted(missing)


def _pip_install(wanted: Iterable[str], release: DebianRelease, folder: Path, constraints: Path) -> None:
    command = [sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
    command += ["--no-deps", "--no-compile", "--only-binary=:all:", f"--constraint={constraints}"]
    command += [f"--target={folder}", "--implementation=cp", f"--python-version={release.python}"]
    command += [f"--platform={platform}" for platform in release.platforms]
    subprocess.run([*command, *wanted], check=True)
    _remove_unused(folder)


def _remove_unused(folder: Path) -> None:
    for pattern in _UNUSED:
        for path in sorted(folder.glob(pattern)):
            if path.is_dir():
                shutil.rmtree(path)
            else:
                path.unlink(missing_ok=True)


def copyright_text(folder: Path) -> str:
    """Return the license terms of everything in `folder`. Raises ValueError if a library brings none."""
    _require_reviewed_binaries(folder)
    sections = [(HERE / "copyright.txt").read_text("utf-8"), *_shared_library_notices(folder)]
    for metadata in sorted(folder.glob("*.dist-info")):
        name, _, version = metadata.stem.partition("-")
        files = _license_files(metadata)
        if not files:
            raise ValueError(f"{name} {version} has no license file, so it cannot be packaged.")
        sections.append(f"{_RULE}\n{name} {version}\n{_RULE}\n")
        # A library may keep the licenses of the code that it embeds next to that code.
        for file in [*files, *_license_files(folder / name)]:
            terms = _refer_to_common_licenses(file.read_text("utf-8", "replace").strip())
            sections.append(f"--- {file.relative_to(folder)}\n\n{terms}\n")
    return "\n".join(sections)


def _require_reviewed_binaries(folder: Path) -> None:
    for file in folder.rglob("*.so"):
        name = file.relative_to(folder).parts[0]
        # Such a module has a hash for a name. The library that it belongs to has further ones in its own directory.
        is_part_of_library = name.endswith(".libs") or "__mypyc." in name
        if name not in _REVIEWED_BINARIES and not is_part_of_library:
            raise ValueError(f"{name} has compiled modules. List the code that they embed in packaging/copyright.txt.")


def _refer_to_common_licenses(terms: str) -> str:
    for name, pattern in _COMMON_LICENSES.items():
        reference = f"[The license text is in the file named above and in\n/usr/share/common-licenses/{name}.]"
        terms = re.sub(pattern, reference, terms, flags=re.DOTALL)
    return terms


def _shared_library_notices(folder: Path) -> list[str]:
    """Return the license and source of each shared library that a wheel embeds. Raises ValueError for an unknown one."""
    known = tomllib.loads((HERE / "shared_libraries.toml").read_text("utf-8"))
    notices = []
    for file in sorted(folder.glob("*.libs/*")):
        path = file.relative_to(folder)
        library = next((entry for prefix, entry in known.items() if file.name.startswith(prefix)), None)
        if library is None:
            raise ValueError(f"{path} is not listed in packaging/shared_libraries.toml, so it cannot be packaged.")
        notice = f"{path}\n  This is {library['name']}, unchanged from the wheel.\n  License: {library['license']}\n"
        if "text" in library:
            notice += f"  License text on Debian: {library['text']}\n"
        notices.append(f"{notice}  Source: {library['source']}\n")
    return [f"{_RULE}\nShared libraries\n{_RULE}\n", *notices] if notices else []


def _license_files(folder: Path) -> list[Path]:
    return sorted(file for file in folder.rglob("*") if file.is_file() and _LICENSE_NAME.match(file.name))
