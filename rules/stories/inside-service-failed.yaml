id: inside-service-failed
title: A service inside a guest failed
rules: inside-service-failed
when: [is_main, is_first, svc.fields.unit]
sentences:
  - role: trigger
    text:
      - {when: svc.fields.how=restart, text: "{svc.at}, {svc.fields.unit} in {guests} was restarted, and failed to start[[{reason}]]."}
      - {when: svc.fields.how=start, text: "{svc.at}, {svc.fields.unit} in {guests} failed to start[[{reason}]]."}
      - {when: svc.fields.result=oom-kill, text: "{svc.at}, the OOM killer terminated {svc.fields.unit} in {guests}."}
      - {when: svc.fields.result=core-dump, text: "{svc.at}, {svc.fields.unit} in {guests} crashed[[{reason}]]."}
      - "{svc.at}, {svc.fields.unit} in {guests} failed[[{reason}]]."
    link: [failed, terminated, crashed]
  - text: "Proxmox VE does not monitor the services inside a guest."
    topic: explanation
examples:
  - name: a restart fails
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "arch: amd64\nhostname: shop\n"
      shop.log: |
        Mar 14 02:13:06 shop systemd[1]: Stopping nginx.service - A web server...
        Mar 14 02:13:06 shop systemd[1]: Stopped nginx.service - A web server.
        Mar 14 02:13:07 shop systemd[1]: nginx.service: Failed with result 'exit-code'.
        Mar 14 02:20:00 shop systemd[1]: Started nginx.service - A web server.
    expect: {says: ["At 02:13:06, nginx in CT 200", failed to start]}
