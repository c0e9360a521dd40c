"""The `schema` command."""

import json

from pveforensics.cli import outputs


def schema() -> None:
    """Print the JSON Schema of the JSON report.

    It follows draft 2020-12. The reports of all releases are valid under it.
    """
    from pveforensics.case.json_schema import make_json_schema

    outputs.print_text(json.dumps(make_json_schema(), indent=2))
