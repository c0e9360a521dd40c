"""The import path under which `AnalyzedCase` was first released. The class is defined in `pveforensics.api`."""

from pveforensics.api import AnalyzedCase

__all__ = ["AnalyzedCase"]
