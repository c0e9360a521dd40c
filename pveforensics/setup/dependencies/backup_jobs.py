"""The configured backup jobs."""

from collections.abc import Mapping

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.backup_scopes import (
    BackupJob,
    BackupScope,
    scope_of_command,
    scope_of_options,
)
from pveforensics.setup.collected.build import copies_of_view
from pveforensics.setup.dependencies.listings import sections_of
from pveforensics.setup.parts import is_set


@remembered
def backup_jobs(view: TimelineIndex) -> tuple[BackupJob, ...]:
    """Return the jobs of the cluster, including the disabled ones."""
    sections = (section for section in sections_of(view, "jobs_cfg").rows.values() if section["_type"] == "vzdump")
    jobs = [_job(job.values, scope_of_options(job.values), "etc/pve/jobs.cfg", job.line) for job in sections]
    for file in copies_of_view(view).uncut("vzdump_cron")[:1]:
        jobs += [
            _job(row, scope_of_command(row["command"]), "etc/pve/vzdump.cron", file.line_of_row(row))
            for row in file.rows
        ]
    return tuple(jobs)


def _job(options: Mapping[str, str], scope: BackupScope, path: str, line: Evidence | None) -> BackupJob:
    is_enabled = is_set({"enabled": "1", **options}, "enabled")
    return BackupJob(options.get("_id", ""), scope, options.get("schedule", ""), is_enabled, path, line)


def lacks_backup_job(view: TimelineIndex, vmid: str, node: str) -> bool:
    """Return whether a complete list of the jobs shows that no enabled one selects a guest."""
    if not sections_of(view, "jobs_cfg").proof:
        return False
    return all(job.scope.selects(view, vmid, node) is False for job in backup_jobs(view) if job.is_enabled)
