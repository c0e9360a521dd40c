"""The description of a base: the nodes, guests and storages that a reset restores. See `site.example.json`."""

from pathlib import Path
from typing import Literal

import msgspec

from .settings import LabSettings
from .truth import TrueAction, TrueOutage, read_json

Network = Literal["lan", "ring"]
Service = Literal["http", "echo"]
Traffic = Literal["steady", "bursty", "idle"]


class SiteStorage(msgspec.Struct, frozen=True):
    """An entry of storage.cfg that all nodes have."""

    name: str
    type: str
    content: tuple[str, ...] = ()
    path: str | None = None
    pool: str | None = None
    is_mountpoint: bool = False

    @property
    def is_mounted(self) -> bool:
        """Whether the storage is a file system of its own."""
        return self.type == "nfs" or self.is_mountpoint

    @property
    def pool_name(self) -> str:
        """The ZFS pool, without the dataset in it that has the disks."""
        return (self.pool or "").partition("/")[0]

    def subject_on(self, node: str) -> str:
        """Return the subject of this storage as one node sees it."""
        return f"storage:{self.name}@{node}"


class SiteGuest(msgspec.Struct, frozen=True):
    """A guest with one disk. `replica` is the target node of its replication job."""

    kind: Literal["vm", "ct"]
    id: int
    name: str
    home: str
    storage: str
    ha: bool = False
    replica: str | None = None
    address: str | None = None
    service: Service | None = None
    """What clients use at the address. Without it, the guest is only pinged."""
    traffic: Traffic = "steady"

    def __post_init__(self) -> None:
        if self.service and not self.address:
            raise ValueError(f"{self} has a service, but no address")

    def __str__(self) -> str:
        return f"{self.kind.upper()} {self.id} ({self.name})"

    @property
    def subject(self) -> str:
        """The name of the guest in outages and in HA."""
        return f"{self.kind}:{self.id}"

    @property
    def job(self) -> str:
        """The ID of the replication job."""
        return f"{self.id}-0"

    @property
    def replication(self) -> str:
        """The subject of the replication job."""
        return f"replication:{self.job}"

    @property
    def tool(self) -> str:
        """The command that manages the guest."""
        return "qm" if self.kind == "vm" else "pct"

    def url_on(self, node: str) -> str:
        """Return the guest's path in the API."""
        return f"/nodes/{node}/{'qemu' if self.kind == 'vm' else 'lxc'}/{self.id}"

    def config_on(self, node: str) -> str:
        """Return the path of the guest's configuration file."""
        return f"/etc/pve/nodes/{node}/{'qemu-server' if self.kind == 'vm' else 'lxc'}/{self.id}.conf"


class Site(msgspec.Struct, frozen=True):
    """The content of a base. `nodes` maps names to addresses, and `api_users` maps names to passwords."""

    nodes: dict[str, str]
    guests: list[SiteGuest]
    storages: list[SiteStorage]
    timezone: str
    api_users: dict[str, str]
    sudo_users: list[str]
    manual_guests: list[SiteGuest] = []
    """Further guests, which do not start at boot. They run only where one is to be forgotten, and are no victims."""
    cluster_net: Network = "lan"
    corosync_links: int = 1
    qdevice: str | None = None
    backup_job: str | None = None
    probe: str = ""
    """The workstation's address from which the probe sends, if it has one for that."""
    chronic: list[str] = []
    """The subjects that the base keeps broken on purpose. The probe ignores them."""
    past_actions: list[TrueAction] = []
    past_outages: list[TrueOutage] = []

    @property
    def machines(self) -> list[str]:
        """The host of the QDevice, if there is one, and the nodes."""
        return [self.qdevice, *self.nodes] if self.qdevice else list(self.nodes)

    @property
    def watched_guests(self) -> list[SiteGuest]:
        """All guests that should be running."""
        return [*self.guests, *self.manual_guests]

    @property
    def past_failures(self) -> list[TrueOutage]:
        """The outages in the history that were neither planned nor chronic."""
        return [outage for outage in self.past_outages if not outage.planned and outage.subject not in self.chronic]

    @property
    def backup_storage(self) -> SiteStorage | None:
        """The share that takes the backups."""
        return next((storage for storage in self.shares if "backup" in storage.content), None)

    @property
    def shares(self) -> list[SiteStorage]:
        """The storages on the NAS."""
        return [storage for storage in self.storages if storage.type == "nfs"]

    def storage_of(self, guest: SiteGuest) -> SiteStorage:
        """Return the storage of a guest's disk."""
        return next(storage for storage in self.storages if storage.name == guest.storage)

    def dataset_of(self, guest: SiteGuest) -> str:
        """Return the disk of a guest on ZFS."""
        return f"{self.storage_of(guest).pool}/{'vm' if guest.kind == 'vm' else 'subvol'}-{guest.id}-disk-0"

    def guests_on(self, node: str) -> list[SiteGuest]:
        """Return the guests whose home is a node."""
        return [guest for guest in self.guests if guest.home == node]


def read_site(settings: LabSettings, base: str) -> Site:
    """Return the description of a base."""
    return read_json(Path(settings.site.replace("{base}", base)), Site)
