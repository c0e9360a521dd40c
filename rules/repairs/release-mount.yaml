id: release-mount
steps:
  - role: protect
    text: Shut down the guests that have disks or bind mounts on {mount}.
    on: "{node}"
    command: "{tool} shutdown {vmid}"
    each: running
  - role: check
    text: Check that no guest that uses {mount} is running[[ ({users})]].
    on: "{node}"
    command: "timeout -k 5 20 qm list; timeout -k 5 20 pct list"
    expect: "Each of these guests is `stopped`. HA shuts a guest down in the background, which can take two minutes."
    otherwise: Check that it can start again, and shut it down now. Start it after the last step. If it cannot shut down without its disk, save what you can from inside it, and stop it. Then repeat this check.
  - {include: guard-directories}
  - role: change
    text: Unmount {mount}. If it is still busy at a second attempt, end what uses it, such as pveforensics-recorder, if that is installed. Do not force the unmount.
    on: "{node}"
    command: "umount {mount}"
