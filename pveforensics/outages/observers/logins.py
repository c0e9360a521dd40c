"""The logins to the web interface, and those refusals that state a lasting reason."""

from collections.abc import Iterator, Sequence

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.setup.dependencies.logins import account_of, stated_problem, web_logins
from pveforensics.setup.service_table import PROXY


def observe_logins(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the refusals and the logins. A login passes through pveproxy and pvedaemon, so both were working."""
    for node in view.nodes:
        login = Capability(Aspect.LOGIN, node=node)
        for at, refusal in view.dated_events(node, "auth.failure", "auth.locked"):
            if problem := "locked" if refusal.kind == "auth.locked" else stated_problem(refusal):
                defect = Defect(DefectKind.REJECTED, problem=problem)
                user = account_of(view, refusal)
                yield Observation(login, at, Effect.FAILING, refusal.evidence[:1], actor=user, defect=defect)
        daemons = (Capability(Aspect.WORK, unit, node) for unit in (PROXY, "pvedaemon"))
        for capability in (login, Capability(Aspect.WEB, node=node), *daemons):
            for at, user, lines in web_logins(view, node):
                yield Observation(capability, at, None, lines, actor=user)
