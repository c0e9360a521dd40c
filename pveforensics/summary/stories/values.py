"""Words the value of a fact for the sentence of a story."""

from collections.abc import Sequence

from pveforensics.incidents.circumstances.story_context import ErrorToQuote, FactValue, GuestNames, NodeGroup
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action
from pveforensics.model.wording import list_nodes
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.stories.guests import label_guests


def word_value(value: FactValue) -> str | bool | Sequence[str]:
    """Return the words for guests, nodes, an error or an action. A name, a list or a flag stays as it is."""
    if isinstance(value, GuestNames):
        return label_guests(value.names)
    if isinstance(value, NodeGroup):
        return list_nodes(value.names, value.cluster_size)
    if isinstance(value, ErrorToQuote):
        return quote_error(value.text)
    if isinstance(value, Action):
        return describe_deed(value)
    return value
