"""Reads from the output of a failed start at which step or option QEMU or LXC gave up."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern

_MOST_LINES = 200
_LONGEST_LINE = 2000
_NUMBERED_OPTION = r"(?:ide|sata|scsi|virtio|efidisk|tpmstate|net|hostpci|usb|serial|rng|virtiofs)\d+"
_DETAILS = (
    LazyPattern(r"Script exited with status (?P<hook_status>\d+)\n.*lxc\.hook\.pre-start"),
    LazyPattern(r"(?m)^kvm: (?P<argument>--?[a-z][\w-]{0,30})(?: \S+)?: (?!warning|info)"),
    LazyPattern(rf"(?m)^kvm: -\S+ \S*?\b(?:id=|drive-)(?P<option>{_NUMBERED_OPTION})\b\S*: (?!warning|info)"),
    LazyPattern(r'(?:at line "|parse config: |config key "|configuration key ")(?P<option>lxc\.[\w.-]{1,80})'),
    LazyPattern(r"Failed to run (?:lxc\.hook\.)?(?P<hook>autodev|mount|pre-mount|pre-start|start-host|start)\b"),
    LazyPattern(r"unable to parse value of '(?P<unparsed>\w{1,30})'"),
    LazyPattern(r"expected sequence number (?P<sync_step>\d{1,2})\b"),
)
START_DETAILS = ("hook_status", "hook", "argument", "option", "unparsed", "sync_step")


def details_of_failed_start(lines: Sequence[str]) -> dict[str, str]:
    """Return the fields that the output has.

    `hook` is the LXC hook that failed, and `hook_status` the exit status of the pre-start hook. `argument` is the name
    of the argument that QEMU refused, and `option` the key of the guest's configuration that the error names.
    `unparsed` is the first key with an invalid value, and `sync_step` the number of the step at which LXC gave up.
    """
    text = "\n".join(line[:_LONGEST_LINE] for line in lines[:_MOST_LINES])
    matches = filter(None, (pattern.search(text) for pattern in _DETAILS))
    return {name: value for found in matches for name, value in found.groupdict().items()}
