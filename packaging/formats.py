"""Turns a directory of libraries into a single executable file and into a Debian package."""

import gzip
import hashlib
import os
import shutil
import subprocess
import zipapp
from collections.abc import Mapping
from datetime import datetime
from email.utils import format_datetime
from pathlib import Path
from typing import NamedTuple

from debian_releases import DebianRelease

HERE = Path(__file__).resolve().parent
MAX_SINGLE_FILE_BYTES = 40_000_000

COMPLETION_PATHS = {
    "bash": "usr/share/bash-completion/completions/pveforensics",
    "zsh": "usr/share/zsh/vendor-completions/_pveforensics",
    "fish": "usr/share/fish/vendor_completions.d/pveforensics.fish",
}


class PackageContent(NamedTuple):
    """What goes into the packages for one release. `completions` maps each shell to its script."""

    version: str
    release: DebianRelease
    libraries: Path
    copyright: str
    manual: bytes
    completions: Mapping[str, str]
    changelog: bytes
    built_at: datetime


def build_single_file(content: PackageContent, stage: Path, dist: Path) -> Path:
    """Assemble the single file in the new directory `stage`, and write it to `dist`."""
    shutil.copytree(content.libraries, stage / "lib")
    _write(stage / "__main__.py", _launcher(content).encode())
    _write(stage / "copyright", content.copyright.encode())
    release = content.release
    target = dist / f"pveforensics-{content.version}-debian{release.number}-{release.architecture}.pyz"
    zipapp.create_archive(stage, target, interpreter="/usr/bin/python3 -I", compressed=True)
    target.chmod(0o755)
    if target.stat().st_size > MAX_SINGLE_FILE_BYTES:
        raise ValueError(f"{target} is larger than {MAX_SINGLE_FILE_BYTES:,} bytes.")
    return target


def build_deb(content: PackageContent, stage: Path, dist: Path) -> Path:
    """Assemble the Debian package in the new directory `stage`, and write it to `dist`."""
    version = f"{content.version}+deb{content.release.number}"
    command = stage / "usr/bin/pveforensics"
    shutil.copytree(content.libraries, stage / "usr/lib/pveforensics")
    _write(command, f"#!/usr/bin/python{content.release.python} -I\n{_launcher(content)}".encode())
    _write(stage / "usr/share/man/man1/pveforensics.1.gz", gzip.compress(content.manual, mtime=0))
    _write(stage / "usr/share/doc/pveforensics/copyright", content.copyright.encode())
    _write_changelogs(stage / "usr/share/doc/pveforensics", version, content)
    for shell, script in content.completions.items():
        _write(stage / COMPLETION_PATHS[shell], script.encode())
    _write_control_files(stage, version, content.release)
    # The modes must not depend on the umask of the build.
    for path in (stage, *stage.rglob("*")):
        path.chmod(0o755 if path.is_dir() or path == command else 0o644)
    target = dist / f"pveforensics_{version}_{content.release.architecture}.deb"
    subprocess.run(
        ["dpkg-deb", "--root-owner-group", "-Zxz", "-z2", "--build", os.fspath(stage), os.fspath(target)],
        check=True,
        stdout=subprocess.DEVNULL,
    )
    return target


def checksum_list(algorithm: str, files: list[Path], folder: Path) -> str:
    """Return the checksums of files as `sha256sum` and its relatives print them when they run in `folder`."""
    lines = []
    for file in files:
        digest = hashlib.new(algorithm, file.read_bytes(), usedforsecurity=False)
        lines.append(f"{digest.hexdigest()}  {file.relative_to(folder).as_posix()}\n")
    return "".join(lines)


def _write_changelogs(folder: Path, version: str, content: PackageContent) -> None:
    """Write the changelogs of Debian Policy 12.7. A version without a Debian revision has no changelog.Debian.gz."""
    date = format_datetime(content.built_at)
    entry = _fill("changelog", VERSION=version, DEBIAN=str(content.release.number), DATE=date)
    _write(folder / "changelog.gz", gzip.compress(entry.encode(), mtime=0))
    _write(folder / "NEWS.gz", gzip.compress(content.changelog, mtime=0))


def _write_control_files(stage: Path, version: str, release: DebianRelease) -> None:
    files = _files_in(stage)
    size_kib = sum(file.stat().st_size // 1024 + 1 for file in files)
    control = _fill(
        "control", VERSION=version, PYTHON=release.python, ARCHITECTURE=release.architecture, SIZE=str(size_kib)
    )
    _write(stage / "DEBIAN/control", control.encode())
    _write(stage / "DEBIAN/md5sums", checksum_list("md5", files, stage).encode())


def _launcher(content: PackageContent) -> str:
    """Return the launcher. Its build ID changes with any library file, so that no two builds share a cache."""
    checksums = checksum_list("sha256", _files_in(content.libraries), content.libraries)
    build_id = hashlib.sha256(checksums.encode()).hexdigest()[:16]
    release = content.release
    return _fill(
        "launcher.py",
        PYTHON=release.python,
        DEBIAN=str(release.number),
        ARCHITECTURE=release.architecture,
        MACHINE=release.machine,
        BUILD_ID=build_id,
    )


def _fill(template: str, **values: str) -> str:
    """Return a file of this directory with each `@NAME@` replaced by its value."""
    text = (HERE / template).read_text("utf-8")
    for name, value in values.items():
        text = text.replace(f"@{name}@", value)
    return text


def _files_in(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file())


def _write(path: Path, data: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)
