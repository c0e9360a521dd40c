id: login-hangs
class: service_failure
title: "SSH logins to {node} hang"
summary: "{node} accepted the SSH connection of `collect`[[ at about {hang.start}]], but the login did not finish. The keys of root are stored in /etc/pve, so this usually means that pmxcfs does not respond there. The bundle has no logs of {node}."
check: "SSH logins during the collection"
course: fault
kind: state
headline:
  subject: "{node}"
  says: "did not complete an SSH login"
  since: "has not completed SSH logins"
  now: "does not complete SSH logins"
  consequence: "This usually means that pmxcfs (/etc/pve) hangs on that node."
criticality: high
severity_reason: "migration, replication and the management of the node's guests need SSH and /etc/pve"
confidence: 0.95
per: node
find:
  - {as: hang, state: node.login_hung, on: same}
diagnose:
  - text: "On the console, check whether /etc/pve hangs, and check the state of pmxcfs and corosync"
    on: "the console of {node}"
    command: "timeout -k 5 10 ls /etc/pve; ps -o pid,stat,wchan:32,comm -C pmxcfs,corosync; timeout -k 5 10 corosync-quorumtool -s"
    expect: "`ls` returns at once. State `T` means that pmxcfs was stopped by a signal, and state `D` that it is waiting for its disk."
    urgency: "off"
avoid:
  - text: "Do not restart pve-cluster on several nodes at once"
fix:
  - text: "Run the script of `pveforensics collect` on the console of {node}, and analyze its archive together with this one"
    aim: diagnose
why: |
  sshd reads /root/.ssh/authorized_keys, which is a link into /etc/pve, and waits as long as pmxcfs does. A hung disk,
  a slow name lookup or an overloaded node can also delay a login.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: the login to one node did not finish
    base: three-nodes
    files:
      alpha/collect/cluster.tsv: "# pveforensics collect 0.1.0 --cluster\noutcome\twhat\twhy\ncollected\talpha\t9000 bytes\nmissing\tgamma\tthe ssh login did not finish within 40 s (--login-limit)\n"
    expect: {fires: {nodes: [gamma], count: 1}}
  - name: the node was collected on its console
    base: three-nodes
    files:
      alpha/collect/cluster.tsv: "# pveforensics collect 0.1.0 --cluster\noutcome\twhat\twhy\nmissing\tgamma\tthe ssh login did not finish within 40 s (--login-limit)\n"
      gamma/collect/manifest.tsv: "# pveforensics collect 0.1.0 on gamma\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nok\tcommands/qm-list.txt\tqm list\n"
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
