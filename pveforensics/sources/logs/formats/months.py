"""Month names as glibc prints them (`%b`) in the languages that people run journalctl in."""

import functools
import unicodedata

from pveforensics.resources import read_table


def fold_accents(name: str) -> str:
    """Lower case, without accents and without the dot of an abbreviation."""
    plain = unicodedata.normalize("NFKD", name.casefold())
    return "".join(letter for letter in plain if letter != "." and not unicodedata.combining(letter))


_NUMBERS = {
    fold_accents(name): number
    for names in read_table(__file__, "months.toml")["months"]
    for number, name in enumerate(names.split(), 1)
}


@functools.lru_cache(maxsize=1024)
def month_number(name: str) -> int:
    """1 to 12, or 0 for what is no month in any known language; a number stands for itself, also in `11月`."""
    number = name.removesuffix("月").strip()
    return int(number) if number.isdecimal() else _NUMBERS.get(fold_accents(name), 0)
