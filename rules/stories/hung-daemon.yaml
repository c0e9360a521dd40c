id: hung-daemon
title: A daemon hung until it was killed
rules: [daemon-hung]
sentences:
  - role: trigger
    text: "[[{failure.at}, ]]{failure}[[{reason}]]."
    topic: failure
  - text: "{hang.fields.name} did not respond to the request to stop, and had to be killed."
  - role: unknown
    text: "Why {hang.fields.name} hung."
    when: is_first
examples:
  - name: pveproxy ignores its restart
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:10:00 alpha systemd[1]: Stopping pveproxy.service - PVE API Proxy Server...
        Mar 14 02:10:16 alpha pveproxy[3100]: server still running - send KILL
        Mar 14 02:10:17 alpha systemd[1]: Stopped pveproxy.service - PVE API Proxy Server.
        Mar 14 02:10:20 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
    expect:
      says: ["pveproxy on alpha hung", "had to be killed"]
