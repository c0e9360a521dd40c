id: web-clients-were-blocked
title: A firewall rule blocked the web interface until the firewall was turned off
rules: web-clients-were-blocked
sentences:
  - text: "The firewall rule that blocked the web clients also blocks {block.fields.also}."
    cite: block
  - text: "{block.end.at}, {block.fields.file} was last saved, with the firewall disabled."
    covers: firewall-logger-not-reloaded
examples:
  - name: pveproxy is restarted, and the firewall is then disabled
    files:
      alpha/var/lib/pve-cluster/config.db: |
        CREATE TABLE tree (inode INTEGER PRIMARY KEY, parent INTEGER, version INTEGER, writer INTEGER, mtime INTEGER, type INTEGER, name TEXT, data BLOB);
        INSERT INTO tree VALUES (0, 0, 9, 0, 1773454440, 8, '__version__', NULL);
        INSERT INTO tree VALUES (2, 0, 2, 0, 1770000000, 4, 'firewall', NULL);
        INSERT INTO tree VALUES (3, 2, 9, 0, 1773454440, 8, 'cluster.fw', CAST('[OPTIONS]
        enable: 0
        [RULES]
        IN DROP -p tcp -dport 22,8006
        ' AS BLOB));
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:13:06 alpha systemd[1]: Stopping pveproxy.service - PVE API Proxy Server...
        Mar 14 02:13:07 alpha systemd[1]: Stopped pveproxy.service - PVE API Proxy Server.
        Mar 14 02:13:09 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: ["also blocks SSH", "was last saved, with the firewall disabled"], never: [cluster.fw was changed]}
