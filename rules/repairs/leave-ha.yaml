id: leave-ha
cautions:
  - {text: "On Proxmox VE 9, `ha-manager remove` also removes the guest from its HA rules and deletes rules that become empty. Add `--purge 0` to keep them (pve-ha-manager 5.0.7 or later).", when: may_lose_rules}
steps:
  - role: change
    text: "Remove {guest} from HA, which also clears any error state."
    on: "{node}"
    command: "ha-manager remove {guest}[[ --purge {purge}]]"
  - role: check
    text: "Wait until HA has released {guest}."
    on: "{node}"
    command: "ha-manager status | grep -w {guest}"
    expect: "no output."
    otherwise: Wait 20 seconds, and repeat this check.
