id: guest-without-configuration
stage: guests
goal: Restore the missing configuration of {label} if the guest is still needed.
goal_many: Restore the missing configurations of {subjects} if the guests are still needed.
cautions:
  - Do not start {every_guest} from a backup until you have checked whether the original disks still exist. They may have newer data.
steps:
  - role: check
    text: Check that {every_guest} still cannot be found in /etc/pve.
    on: "{any_node}"
    command: ls /etc/pve/nodes/*/{config_dir}/{vmid}.conf
    expect: "`No such file or directory`."
    otherwise: Stop, and collect again.
  - role: change
    text: If you still need {every_guest}, restore only the configuration from a backup, and collect again.
examples:
  - name: the file of a crashed VM was deleted without a task
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/.vmlist: |
        {"version": 9, "ids": {"100": {"node": "alpha", "type": "qemu", "version": 2}}}
    expect: {commands: [ls /etc/pve/nodes/*/qemu-server/103.conf], never: [qm start]}
  - name: the file was only not collected
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/.vmlist: |
        {"version": 9, "ids": {"103": {"node": "alpha", "type": "qemu", "version": 2}}}
    expect: {repair: false}
