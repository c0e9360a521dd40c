"""Loads pandas and pyarrow, which only tables need and which the .deb and the single file leave out."""

import importlib

from pveforensics.errors import MissingLibraryError
from pveforensics.sources.logs.scan.cpu import require_x86_64_v2


def require_libraries(purpose: str, *names: str) -> None:
    """Import the libraries that `purpose` needs. Raises UsageError if one is missing or cannot run on this CPU."""
    require_x86_64_v2()
    missing = [name for name in names if not _can_import(name)]
    if missing:
        raise MissingLibraryError(
            f"{purpose} needs {' and '.join(missing)}, which this Python cannot import. "
            f"Run `pip install {' '.join(missing)}`. If you use the .deb or the single file, "
            "install the pveforensics wheel with pipx instead, on this or another machine."
        )


def _can_import(name: str) -> bool:
    try:
        importlib.import_module(name)
    except ImportError:
        return False
    return True
