"""The advice of a short mail. Half a repair can destroy data, so the mail has either all steps or none."""

from collections.abc import Iterable

from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import RepairSelection
from pveforensics.report.safe_text import wrap_lines
from pveforensics.unattended.mail_text import MAIL_WIDTH, MailPart


def advice_part(text: str, repairs: RepairSelection, cautions: Iterable[str], clock: ReportClock) -> MailPart:
    """Return the section `text` with shorter forms, which name the repairs and have all cautions or refer to them."""
    if not text:
        return MailPart("")
    named = RepairSelection((), [*repairs.whole, *repairs.by_goal])
    goals = [plain_prose(goal, clock) for goal in named.goals]
    warnings = [plain_prose(f"Caution: {caution}", clock) for caution in named.other_cautions]
    warnings += (f"Caution: {caution}" for caution in cautions)
    risk = "Data is at risk. " if any(repair.protects_data for repair in named.by_goal) else ""
    pointer = f"{risk}Before you change anything, read the steps and cautions in the report."
    forms = ([pointer, *goals, *warnings], [pointer, *goals[:1], *warnings], [pointer, *goals[:1]], [pointer])
    return MailPart(text, tuple(dict.fromkeys(map(_section, forms))))


def _section(sentences: Iterable[str]) -> str:
    return "\n".join(["WHAT TO DO", *(line for sentence in sentences for line in wrap_lines(sentence, MAIL_WIDTH))])
