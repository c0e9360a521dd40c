"""A failure whose message repeats until the logs end, or that happened again."""

from pveforensics.incidents.log_context import LogContext
from pveforensics.model import Course, Ending, Finding
from pveforensics.summary.clauses import as_sentence, describe
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import SECOND


def recurs_until_end(logs: LogContext, finding: Finding) -> bool:
    """Return whether the message of a lasting failure repeats up to the last line of the logs."""
    start, end = finding.start, finding.end
    if start is None or end is None or logs.end is None or finding.course is Course.EVENT:
        return False
    is_repeated = finding.ending is Ending.LAST_MESSAGE and start.us < end.us
    return is_repeated and logs.end.us - end.us <= SECOND


def describe_repetition(logs: LogContext, repetition: Finding) -> str:
    """Return a sentence on a failure that happened again."""
    when = f" {sentence_time(repetition.start)}" if repetition.start else ""
    return as_sentence(f"{describe([repetition], logs)} again{when}")
