"""The last check: searches a finished output for the originals of the map and for the secrets that were found."""

import html
import re
import urllib.parse
from collections.abc import Iterable, Iterator

from pveforensics.errors import LeakError
from pveforensics.model.known_secrets import KnownSecrets
from pveforensics.redaction import words
from pveforensics.redaction.name_map import NameMap
from pveforensics.redaction.replace import Context, Replacer

_SHORTEST = 4
"""Shorter names, such as `h1`, also occur in markup."""


def _readings(text: str) -> Iterator[str]:
    """Yield an output as it is stored and as a browser, a Markdown viewer or a JSON parser shows it."""
    yield text
    decoded = urllib.parse.unquote(html.unescape(re.sub(r"<wbr>|\x1b\[[\d;]*m|\\(?=[^\w\s])", "", text)))
    if decoded != text:
        yield decoded


class LeakCheck:
    """Searches with its own index of the map, so that it does not depend on what the redaction has done."""

    def __init__(
        self, name_map: NameMap, secrets: Iterable[str], services: Iterable[str] = (), *, shows_value: bool
    ) -> None:
        self._finder = Replacer(name_map)
        self._pseudonyms = {each.lower() for names in name_map.names.values() for each in names.values()}
        self._shows_value = shows_value
        # A password can equal a pseudonym or a term of the program, which any output may contain.
        telling = (
            each for each in secrets if not self._is_in_pseudonym(each.lower()) and not words.is_own_text(each.lower())
        )
        self._secrets = KnownSecrets(telling, services)

    def check(self, output: str, text: str) -> None:
        """Raise LeakError if the text contains a secret or an original. The message names its place in the map."""
        for reading in _readings(text):
            self._check_secrets(output, reading)
            for hit in self._finder.find(reading, Context.OUTPUT):
                value = reading[hit.start : hit.end]
                # A short name may be markup by chance. An ordinary word is found only where it is certainly a name.
                is_telling = len(value) >= _SHORTEST or hit.original.is_ordinary
                if is_telling and not self._is_in_pseudonym(value.lower()):
                    shown = f" ({value})" if self._shows_value else ""
                    raise LeakError(
                        f"Redaction failed: {output} would contain the original of {hit.original.pseudonym}{shown}, "
                        f"listed under names.{hit.original.kind} in the map. No output was written. "
                        "Please report this bug."
                    )

    def _check_secrets(self, output: str, text: str) -> None:
        """Raise LeakError for a secret. Its value is not shown even with -v, because no output may contain one."""
        if any(self._secrets.spans(text)):
            raise LeakError(
                f"Redaction failed: {output} would contain a secret. No output was written. Please report this bug."
            )

    def _is_in_pseudonym(self, value: str) -> bool:
        return any(value in pseudonym for pseudonym in self._pseudonyms)
