"""The facts about a kernel panic or oops."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import failure_time

FACTS = {
    "crash": "The crash, if there was only one.",
    "function": "The kernel function in which the fault occurred.",
    "module": "The module of that function.",
    "process": "The process that was running, unless the CPU was idle.",
    "kernel": "The version of the kernel.",
    "node_end": "The end of the node's log without a shutdown, if it followed within a minute.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return where the kernel failed."""
    finding = context.finding
    if len(context.group) > 1 or len(finding.nodes) != 1 or finding.intermittent:
        return {}
    at = failure_time(finding) or context.index.time_of_node_end(finding)
    facts = {
        "crash": context.fact_of([finding]),
        "node_end": context.fact_of(context.simultaneous("boot-without-shutdown", at)),
    }
    # Later faults are usually consequences of the first.
    fault = next(iter(context.matches("oops") or context.matches("place")), None)
    if fault is None:
        return facts
    oopses = [oops for oops in context.findings_of("kernel-oops") if fault.evidence[0] in oops.evidence]
    process = fault.fields.get("comm", "")
    return {
        **facts,
        "function": StoryFact(fault.fields.get("function", ""), fault.evidence, findings=oopses),
        "module": fault.fields.get("module"),
        "process": "" if process.startswith("swapper") else process,
        "kernel": fault.fields.get("kernel"),
    }
