"""Predicts what a cluster would do after a failure, from its configuration and its last state.

The function `pveforensics.whatif(...)` has the same name as this package, and Python binds that name to the package as
soon as it is imported. The package is therefore callable, and a call is passed on to `pveforensics.api.whatif`.
"""

import importlib
import sys
from types import ModuleType
from typing import Any


class _CallablePackage(ModuleType):
    def __call__(self, *bundles: Any, **options: Any) -> Any:
        """Call `pveforensics.api.whatif`, which is looked up by name because the API is built on this package."""
        return importlib.import_module("pveforensics.api").whatif(*bundles, **options)


sys.modules[__name__].__class__ = _CallablePackage
