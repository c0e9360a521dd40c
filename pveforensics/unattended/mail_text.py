"""A mail, and how its text is shortened for chat targets, which reject long messages."""

from collections.abc import Sequence

import msgspec

MAIL_WIDTH = 78
LONGEST_TEXT = 1800
"""Discord accepts 2,000 characters, and a template may add the subject."""


class MailPart(msgspec.Struct, frozen=True):
    """A paragraph that is never cut. It appears whole, in one of its `shorter` forms (longest first), or not at all.

    An optional part gets only the space that the others leave.
    """

    text: str
    shorter: tuple[str, ...] = ()
    is_optional: bool = False


class Mail(msgspec.Struct, frozen=True):
    """A mail as it is stored until its delivery. `result` and `report` are paths, or empty.

    `parts` replace a `text` that is too long. Earlier releases stored none, so their text is sent as they wrote it.
    """

    subject: str
    text: str
    parts: tuple[MailPart, ...] = ()
    result: str = ""
    report: str = ""


def paragraphs_of(text: str) -> tuple[MailPart, ...]:
    """Return each paragraph as a part without a shorter form."""
    return tuple(map(MailPart, text.split("\n\n")))


def join_paragraphs(*paragraphs: str) -> str:
    """Return the paragraphs that are not empty as one text."""
    return "\n\n".join(filter(None, paragraphs))


def fit_parts(parts: Sequence[MailPart], limit: int) -> str:
    """Return as much of the parts as fits. Each gets its shortest form before any gets a longer one."""
    required = [(position, part) for position, part in enumerate(parts) if not part.is_optional]
    # The minimal forms come first, so that no long paragraph can displace the warning that data is at risk.
    offers = [(position, part.shorter[-1:]) for position, part in required]
    offers += [(position, part.shorter or (part.text,)) for position, part in required]
    offers += [(position, (part.text,)) for position, part in required]
    offers += [(position, (part.text, *part.shorter)) for position, part in enumerate(parts) if part.is_optional]
    chosen = [""] * len(parts)
    for position, forms in offers:
        others = [*chosen[:position], *chosen[position + 1 :]]
        fitting = (form for form in forms if len(join_paragraphs(*others, form)) <= limit)
        chosen[position] = next(fitting, chosen[position])
    return join_paragraphs(*chosen)
