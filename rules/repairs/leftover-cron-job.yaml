id: leftover-cron-job
stage: leftovers
goal: Remove or correct the cron job[[ on {node}]] that ran at {at}, because it can cause the same outage again.
goal_when:
  # Jobs also add rules that only keep attackers out.
  - when: is_filter
    text: Check whether the firewall rule that a cron job added[[ on {node}]] at {at} matches the traffic that failed. If it does, correct the job.
steps:
  - role: check
    text: Find the entry of the job.
    on: "{node}"
    command: grep -rv '^#' /etc/crontab /etc/cron.d /var/spool/cron/crontabs
    expect: A line has the command that ran at {at}.
    otherwise: Stop, because the job has been removed.
  - role: check
    when: is_filter
    text: Compare the addresses and ports in that line with those of the connection that failed.
    expect: The rule matches that connection.
    otherwise: Stop, and keep the job.
  - role: change
    text: Remove that line, or correct its command.
examples:
  - name: a job blocks the traffic of corosync
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:01 alpha CRON[2150]: (root) CMD (iptables -I INPUT -p udp --dport 5405 -j DROP)
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:09 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:09 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:13:09 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:25:09 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:25:09 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:25:09 alpha pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [/etc/cron.d], says: [matches the traffic that failed]}
