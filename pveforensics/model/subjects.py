"""The grammar of subjects: `kind:name`, followed by `@node` if the thing exists on each node."""

from typing import NamedTuple


class HasSubject:
    """Gives a record the parts of its subject, so that its readers do not parse that."""

    __slots__ = ()

    subject: str

    def is_about(self, *kinds: str) -> bool:
        """Return whether the subject has one of these kinds, such as `guest` or `storage`."""
        return self.subject.partition(":")[0] in kinds

    @property
    def subject_kind(self) -> str:
        """The kind of the subject, such as `service`."""
        return self.subject.partition(":")[0]

    @property
    def subject_name(self) -> str:
        """The subject without its kind and node, such as `ceph-osd@1` for `service:ceph-osd@1@pve1`."""
        return self.subject.partition(":")[2].rsplit("@", 1)[0]


class LinkSubject(NamedTuple):
    """A corosync link from the node that logged its state to a peer."""

    node: str
    peer: str
    number: str
