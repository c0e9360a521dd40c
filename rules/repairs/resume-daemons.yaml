# A daemon that waits for a share or for /etc/pve continues after the repair of that file system instead.
id: resume-daemons
stage: services
goal: Resume {units}[[ on {node}]].
steps:
  - role: change
    text: Resume the stopped processes, unless somebody is debugging them. A restart could abort their running tasks.
    on: "{node}"
    command: systemctl kill --signal=SIGCONT {units}
  - role: verify
    each: units
    text: Verify that the processes continue.
    on: "{node}"
    command: ps -eo pid,stat,comm | grep {item}
    expect: each state begins with `S` or `R`.
    otherwise: If the state remains `D`, the process waits for a storage or for /etc/pve. Collect again.
examples:
  - name: pvestatd is stopped
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Ts     90000 do_signal_stop pvestatd
    expect: {commands: [SIGCONT pvestatd, ps -eo], never: [restart]}
