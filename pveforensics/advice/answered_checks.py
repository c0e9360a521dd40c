"""Leaves out the checks whose output the report already quotes."""

from collections.abc import Collection

from pveforensics.model import AdvisedStep, Case

_READ_TASK_LOG = "pvenode task log "
_LIST_BLOCKED_PROCESSES = "ps -eo pid,stat,wchan:32,comm |"


def without_answered_checks(case: Case, nodes_with_quoted_process: Collection[str]) -> tuple[AdvisedStep, ...]:
    """Return the steps without a look at blocked processes that are named, or at a task log that is only its error."""
    logs = (source for source in case.sources if source.kind == "task_log" and source.lines == 1)
    answered = {_READ_TASK_LOG + log.path.rpartition("/")[2] for log in logs}

    def is_answered(step: AdvisedStep) -> bool:
        command = step.remedy.command.replace("'", "")
        if command.startswith(_LIST_BLOCKED_PROCESSES):
            return step.remedy.node in nodes_with_quoted_process
        return command in answered

    return tuple(step for step in case.steps if step.repair or not is_answered(step))
