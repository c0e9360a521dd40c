"""What the server and a child process send each other, as one line of JSON per message."""

from typing import Literal

from msgspec import Struct

from pveforensics.serve.record import AnalysisResult, CaseOptions

ChildTask = Literal["analyze", "redact", "render", "predict"]


class ChildOrder(Struct, frozen=True, kw_only=True):
    """The work of a child process. `inputs` are relative to `directory`, and all outputs go to `scratch`.

    `names` are what the sender called the inputs.
    """

    task: ChildTask
    directory: str
    scratch: str
    inputs: list[str]
    address: str
    seconds: int
    memory_bytes: int
    names: list[str] = []
    options: CaseOptions = CaseOptions()


class ChildMessage(Struct, frozen=True, omit_defaults=True):
    """Either the file that is being read, or the result."""

    reading: str | None = None
    result: AnalysisResult | None = None


def failure(reason: str) -> AnalysisResult:
    """Return the result of an analysis that failed for a reason other than the content of the bundle."""
    return AnalysisResult(exit=2, reason=reason)


def out_of_space() -> AnalysisResult:
    """Return the result of an analysis whose outputs did not fit on the disk."""
    return failure("The server ran out of disk space during the analysis. Delete old cases and try again.")
