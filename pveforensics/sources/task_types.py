"""What PVE tasks do, by the type in their UPID: one place for who reads them from lines and who concludes from them."""

STARTING_TASKS = frozenset({"qmstart", "vzstart"})
"""Tasks after whose end a guest runs (UPID types of qemu-server and pve-container)."""

STOPPING_TASKS = frozenset({"qmstop", "qmshutdown", "vzstop", "vzshutdown"})
"""Tasks after whose end a guest is down."""

REBOOTING_TASKS = frozenset({"qmreboot", "vzreboot"})
"""Tasks that stop a guest in order to start it again."""

MOVING_TASKS = frozenset({"qmigrate", "vzmigrate"})
"""Tasks after whose end a guest is on another node."""

CONSOLE_TASKS = frozenset(
    {"vncproxy", "vncshell", "termproxy", "spiceproxy", "spiceshell", "vncwebsocket", "aptupdate"}
)
"""Consoles, and the list of updates: nothing is done to a guest or a node. They end in error whenever somebody closes a window, or the network is slow."""

_OF_BOTH = "clone create delsnapshot destroy reboot remotemigrate restore rollback shutdown snapshot start stop suspend template"
_OTHERS = "hamigrate hastart hastop move_volume qmconfig qmigrate qmmove qmreset qmresume vzdump vzmigrate"
GUEST_TASKS = frozenset((*_OTHERS.split(), *(f"{tool}{verb}" for tool in ("qm", "vz") for verb in _OF_BOTH.split())))
"""Tasks that do something to a guest: people name the files after them into which they copy a task's log."""
