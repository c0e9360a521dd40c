"""A failure that happened again."""

from pveforensics.incidents.log_context import LogContext
from pveforensics.model import Finding
from pveforensics.summary.clauses import as_sentence, describe
from pveforensics.summary.times import sentence_time


def describe_repetition(logs: LogContext, repetition: Finding) -> str:
    """Return a sentence on a failure that happened again."""
    when = f" {sentence_time(repetition.start)}" if repetition.start else ""
    return as_sentence(f"{describe([repetition], logs)} again{when}")
