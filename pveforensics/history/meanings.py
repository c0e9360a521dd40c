"""What the words of programs mean, by the tables in `meanings.toml`."""

import re
from collections.abc import Mapping

from pveforensics.resources import read_table

MEANINGS: Mapping[str, Mapping[str, re.Pattern[str]]] = {
    about: {meaning: re.compile(text) for meaning, text in rows.items()}
    for about, rows in read_table(__file__, "meanings.toml").items()
}


def meaning_of(about: str, text: str, default: str = "") -> str:
    """The first meaning in a table whose words stand in the text."""
    return next((meaning for meaning, pattern in MEANINGS[about].items() if pattern.search(text)), default)
