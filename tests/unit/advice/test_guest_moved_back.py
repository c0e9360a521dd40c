"""The steps for a guest that HA recovered without the volume in its CD/DVD drive."""

import pytest
from support.bundles.pve import case, job, tree, vm

FAILED_RECOVERY = """\
Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
Mar 14 02:13:36 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: \
timeout: no zvol device link for 'vm-100-disk-1' found after 20 sec.
Mar 14 02:13:36 beta pve-ha-lrm[2300]: unable to start service vm:100
"""


@pytest.fixture(scope="module")
def remedies():
    guest = vm(scsi0="local-zfs:vm-100-disk-0", ide2="local-zfs:vm-100-disk-1,media=cdrom")
    files = tree(guest, home="beta", jobs=job(), beta__var__log__syslog=FAILED_RECOVERY)
    return [step.remedy for step in case(files).steps]


def test_the_check_on_the_old_node_expects_the_missing_volume(remedies):
    (check,) = (remedy for remedy in remedies if "pvesm list" in remedy.command and remedy.node == "alpha")
    assert "vm-100-disk-0 and vm-100-disk-1" in check.expect


def test_commands_follow_the_configuration_to_the_old_node(remedies):
    move = next(position for position, remedy in enumerate(remedies) if remedy.command.startswith("mv "))
    assert {remedy.node for remedy in remedies[:move] if remedy.command.startswith("qm ")} == {"beta"}
    assert {remedy.node for remedy in remedies[move:] if remedy.command == "qm config 100"} == {"alpha"}
