id: silence-with-defect
title: The traffic of a guest ended while it had a shared address, a closed firewall or a small MTU
rules: [guest-silenced-by-defect]
sentences:
  - role: trigger
    text: "{cut.fields.other} was running with the {cut.fields.family} address {cut.fields.address}[[ from {cut.fields.since} on]]. That address belongs to {guests}, so clients could reach the wrong guest."
    when: cut.fields.how=address
  - role: trigger
    text: "The MTU of {cut.fields.interface} was {cut.fields.mtu}, so it dropped the larger frames of {guests}."
    when: cut.fields.how=mtu
  - role: effect
    text:
      - "{guests} kept running, but its {cut.fields.direction} traffic fell from {cut.fields.usual} to {cut.fields.remaining}."
      - "{guests} kept running, but its {cut.fields.direction} traffic fell from {cut.fields.usual} to almost nothing."
      - "{guests} kept running, but their traffic fell to less than a quarter."
    cite: [cut]
    replaces: [guests]
  - role: effect
    text: "The traffic of {guests} returned when {cut.fields.other} was stopped."
    when: cut.fields.ended_by=stop
    at: cut.end
examples:
  - name: the MTU of the bridge is lowered and raised again
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1280
        Mar 14 02:12:01 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1500
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {says: [The MTU of vmbr0 was 1280, fell from 36 kB/s]}
