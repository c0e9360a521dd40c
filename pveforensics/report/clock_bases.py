"""Display names for where the time zone and the year of a node's timestamps come from."""

from pveforensics.case import schema

_ZONE_BASES = {
    "--timezone": "set with `--timezone`",
    "etc/timezone": "from /etc/timezone",
    "etc/localtime": "from /etc/localtime",
    "timedatectl": "from the output of `timedatectl`",
    "abbreviation": "inferred from a time zone abbreviation",
    "offsets in the stamps": "from the UTC offsets of timestamps",
    "offset beside a date": "from the UTC offset of a date",
    "epochs in the log": "inferred from Unix times in the log",
    "local and absolute time in one dump": "inferred from command output",
    "the same messages in a log that states its offset": "inferred from the same messages in another log",
    "the same messages in another log": "inferred from the same messages in another log",
    "the other nodes' zone (weak)": "assumed from the other nodes",
}

_YEAR_BASES = {
    "stated": "The timestamps include the year.",
    "unknown": "The year of some timestamps is unknown.",
    "--year": "Missing years were set with `--year`.",
    "file time only": "Missing years were assumed from the modification time of the file.",
    "file time": "Missing years were inferred from the modification time of the file.",
    "rotation": "Missing years were inferred from the order of the rotated logs.",
    "date in its name": "Missing years were inferred from a date in the file path.",
    "first year after the kernel": "Missing years were assumed from the build date of the kernel.",
    "first year after": "Missing years were assumed from other dates in the bundle.",
}
"""Sentences by the beginning of `year_basis`. The first match counts."""


def describe_time_zone(node: schema.Node) -> str:
    """Return a sentence with the node's time zone and its source."""
    if not node.timezone and node.timezone_basis in ("", "assumed UTC"):
        return "The time zone is unknown, so UTC is assumed."
    zone = f"The time zone is {node.timezone}" if node.timezone else "The name of the time zone is unknown"
    # A basis without a display name, as an earlier release may have stored it, is shown as it is.
    basis = _ZONE_BASES.get(node.timezone_basis, node.timezone_basis)
    return f"{zone} ({basis})." if basis else f"{zone}."


def describe_year(node: schema.Node) -> str:
    """Return a sentence with the source of the year, or nothing if the node has no log."""
    if not node.year_basis:
        return ""
    sentences = (sentence for basis, sentence in _YEAR_BASES.items() if node.year_basis.startswith(basis))
    return next(sentences, f"Missing years were inferred from other dates in the bundle ({node.year_basis}).")
