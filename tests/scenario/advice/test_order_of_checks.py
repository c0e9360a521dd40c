"""A check of what a fault has broken does not hold up the repair of that fault."""

from support.shared_cases import recording_case


def test_the_pool_is_freed_before_its_replication_jobs_are_checked():
    commands = [step.remedy.command for step in recording_case("zfs-pool-fills").steps if step.immediate]
    first_of_pool = next(number for number, command in enumerate(commands) if command.startswith("zfs list"))
    of_jobs = [number for number, command in enumerate(commands) if command.startswith("pvesr status")]
    assert of_jobs
    assert min(of_jobs) > first_of_pool
