"""Proxmox VE cluster post-mortems from a support bundle: `case = pveforensics.analyze("bundle.tgz")`."""

import importlib
from typing import TYPE_CHECKING, Any

from pveforensics.errors import InputError, PveForensicsError, PveForensicsWarning, RulePackError, UsageError
from pveforensics.version import __version__

if TYPE_CHECKING:
    from pveforensics import timeline
    from pveforensics.api import AnalyzedCase, LoadedCase, Prediction, analyze, load, whatif

__all__ = [
    "AnalyzedCase",
    "InputError",
    "LoadedCase",
    "Prediction",
    "PveForensicsError",
    "PveForensicsWarning",
    "RulePackError",
    "UsageError",
    "__version__",
    "analyze",
    "load",
    "timeline",
    "whatif",
]


def __getattr__(name: str) -> Any:
    """Import the API and the packages on first use, because every command imports this module."""
    if name in ("timeline", "whatif"):  # The package `whatif` is callable.
        return importlib.import_module(f"pveforensics.{name}")
    if name in __all__:
        return getattr(importlib.import_module("pveforensics.api"), name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return __all__
