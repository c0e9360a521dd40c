"""Adds the parsed rules and tables and the compiled templates to the wheel. Hatchling runs it for every build."""

import gc
import sys
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class PrebuildHook(BuildHookInterface[Any]):
    """Writes the files to a temporary directory, so that a checkout never contains any."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Create the files with the code that is being packaged. An editable install uses only the sources."""
        self._output = tempfile.TemporaryDirectory()
        if version == "editable":
            return
        gc.set_threshold(250_000)  # As in the program, the search for reference cycles would slow down the parsing.
        sys.dont_write_bytecode = True
        sys.path.insert(0, self.root)
        from pveforensics import RulePackError  # noqa: PLC0415 - It needs the changed search path.
        from pveforensics.report import prebuild  # noqa: PLC0415 - It needs the changed search path.

        try:
            prebuild.write_prebuilt_files(Path(self._output.name))
        except RulePackError as error:
            sys.exit(f"Cannot build the wheel, because a rule is invalid: {error}")
        build_data["force_include"][self._output.name] = "pveforensics/_data/prebuilt"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:  # noqa: ARG002
        """Remove the temporary directory."""
        self._output.cleanup()
