"""Concludes that the ID map of a container was removed. That takes an editor, so no line shows it."""

from msgspec.structs import replace

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.action_wording import name_resource
from pveforensics.model.actions import Action, Verb
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import FIRST_MAPPED_ID
from pveforensics.timebase import Meaning

ID_MAP = "lxc.idmap"
REFUSED_ID_MAP = "id-range-not-delegated"
_SOURCES_OF_MAPS = (ID_MAP, "lxc.include")
_TASKS_THAT_REPLACE_FILE = ("vzcreate", "vzdestroy", "vzrestore", "vzrollback")


def find_removed_id_map(view: TimelineIndex, save: Action) -> Action | None:
    """Return the removal of a map that was refused at the last start before a save, and that the saved file lacks.

    The save can be a later one by Proxmox VE, so it only limits the time of the edit.
    """
    if save.resource is None or not save.guest.startswith("ct:") or not _has_own_map_failed(view, save):
        return None
    saved = setup_of(view).guest(save.guest, newest_time(view)).value
    if saved is None or any(entry.key in _SOURCES_OF_MAPS for entry in saved.lxc_entries):
        return None
    phrase = EditPhrase("remove", f"the ID map of {name_resource(save.resource)}", "")
    return replace(save, at=save.at.meant_as(Meaning.DETECTED), verb=Verb.REMOVE, options=(ID_MAP,), phrase=phrase)


def _has_own_map_failed(view: TimelineIndex, save: Action) -> bool:
    """Return whether the last start of the saved file was refused a range other than that of the default map."""
    earlier = requests_between(view, save.guest, 0, save.at.us)
    tasks = [task for task in earlier if task.type in ("vzstart", *_TASKS_THAT_REPLACE_FILE)]
    if not tasks or tasks[-1].type != "vzstart" or not tasks[-1].has_failed:
        return False
    last = tasks[-1]
    errors = (look_up_error(task.reason) for task in tasks_of_node(view, last.node) if task.upid == last.upid)
    refusals = (error for error in errors if error and error.meaning.id == REFUSED_ID_MAP)
    return any(int(refusal.fields["first"]) != FIRST_MAPPED_ID for refusal in refusals)
