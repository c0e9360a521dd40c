"""Reader of the checklist that is run before an upgrade: `pve8to9` and its predecessors (pve-manager:PVE/CLI)."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import count_words
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "upgrade_check"

_TOOL = LazyPattern(r"\bpve\dto\d{1,2}\b")
_HEADING = LazyPattern(r"^\s*= (?:CHECKING [A-Z /-]+|MISCELLANEOUS CHECKS|SUMMARY) =$")
_PASSED = LazyPattern(r"^\s*(?:PASS|SKIP): \S")
_FAILED = LazyPattern(r"^\s*FAIL: (?P<text>\S.*)")
_BROKEN = LazyPattern(
    r"(?i)is in state|not (?:configured or )?active|quor|offline|unhealthy|health|unable to|cannot|failed to"
)
"""These failures describe a fault of the running node. The others only prevent the upgrade."""
_TOTAL = LazyPattern(r"^\s*FAILURES: +(?P<count>\d{1,4})$")


def score(page: DocumentPage) -> float:
    """Recognize the output by two of its parts. The name of the file counts as one."""
    least = 1 if _TOOL.search(page.name) else 2
    return score_by_lines(_TOOL, _HEADING, _PASSED, _FAILED, _TOTAL, least=least, sure=0.7)(page)


def read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot of the last run, with a row for each failed check.

    `count` is the number of failures, `failed` is that number in words, and `first` is the text of the first one.
    `broken` is yes if a failure describes a fault of the running node and not just an obstacle to the upgrade.
    """
    output = CommandOutput(page)
    named = _TOOL.search(page.name)
    output.begin(tool=named[0] if named else "", count="0", first="")
    for text in output:
        fields = output.dumps[-1].fields
        if typed := _TOOL.match(output.command or ""):
            output.dumps.clear()
            output.begin(tool=typed[0], count="0", first="")
        elif failed := _FAILED.match(text):
            output.add({"result": "fail"})
            fields.update(count=str(len(output.rows)), first=fields["first"] or failed["text"][:300])
        elif total := _TOTAL.match(text):
            fields["count"] = str(max(int(total["count"]), len(output.rows)))
            # An excerpt may show only the summary, which then serves as the evidence.
            if fields["count"] != "0" and not output.rows:
                output.add({"result": "fail"})
    fields = output.dumps[-1].fields
    fields["broken"] = "yes" if any(_BROKEN.search(row["text"]) for row in output.rows) else "no"
    fields["failed"] = count_words(int(fields["count"]), "failed check")
    return output.reading(KIND)


READERS = (DocumentReader(KIND, score, read, pasted=True),)
