"""Where the shipped rules, templates and the demo bundle are: in a wheel, or in a checkout."""

import hashlib
import tomllib
from collections.abc import Iterable
from pathlib import Path
from typing import Any


def _shipped_folder(name: str, checkout: str) -> Path:
    """The copy that a wheel carries, or the repository's own folder in a checkout."""
    package = Path(__file__).parent
    packaged = package / "_data" / name
    return packaged if packaged.is_dir() else package.parent / checkout


def rules_folder() -> Path:
    """The folder of the shipped rule pack."""
    return _shipped_folder("rules", "rules")


def templates_folder() -> Path:
    """The folder of the report's templates."""
    return _shipped_folder("templates", "reports/templates")


def demo_bundle() -> Path:
    """Return the sample bundle that `pveforensics demo` analyzes."""
    return _shipped_folder("demo", "demo") / "demo-cluster.tgz"


def read_table(module: str, name: str) -> dict[str, Any]:
    """What is known of Proxmox VE, from a TOML file that lies beside the module that asks for it."""
    return tomllib.loads(Path(module).with_name(name).read_text(encoding="utf-8"))


def hash_rule_files(folders: Iterable[Path]) -> str:
    """SHA-256 over the names and contents of all rule files: the identity of a rule pack."""
    digest = hashlib.sha256()
    for folder in folders:
        for file in sorted(folder.rglob("*.yaml")):
            digest.update(file.relative_to(folder).as_posix().encode() + b"\0" + file.read_bytes() + b"\0")
    return digest.hexdigest()
