"""Readers of configuration files."""

from pveforensics.sources.documents.page import DocumentReader
from pveforensics.sources.documents.settings import (
    corosync_conf,
    firewall,
    fstab_comments,
    guest_conf,
    host_files,
    module_options,
    sections,
    user_cfg,
    vzdump_files,
)

READERS: tuple[DocumentReader, ...] = (
    *corosync_conf.READERS,
    *host_files.READERS,
    *module_options.READERS,
    *sections.READERS,
    *guest_conf.READERS,
    *firewall.READERS,
    fstab_comments.READER,
    *user_cfg.READERS,
    *vzdump_files.READERS,
)
