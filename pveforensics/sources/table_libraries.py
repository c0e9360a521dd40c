"""Loads pandas and pyarrow, which only tables need and which the .deb and the single file leave out."""

import importlib

from pveforensics.common.install_advice import install_advice
from pveforensics.errors import MissingLibraryError
from pveforensics.sources.logs.scan.cpu import missing_for_x86_64_v2, require_x86_64_v2


def require_libraries(purpose: str, *names: str) -> None:
    """Import the libraries that `purpose` needs. Raises UsageError if one is missing or cannot run on this CPU."""
    require_x86_64_v2()
    missing = [name for name in names if not _can_import(name)]
    if missing:
        raise MissingLibraryError(
            f"{purpose} needs {' and '.join(missing)}, which this Python cannot import. "
            + install_advice(*missing, is_optional=False)
        )


def can_use(name: str) -> bool:
    """Return whether a library is installed and runs on this CPU."""
    return not missing_for_x86_64_v2() and _can_import(name)


def _can_import(name: str) -> bool:
    try:
        importlib.import_module(name)
    except ImportError:
        return False
    return True
