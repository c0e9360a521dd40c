# advice/plan/command_effects.toml puts this before every request that HA start a guest.
# An idle HA service arms its watchdog as soon as it has a guest to run.
id: guard-ha-guest
cautions:
  - text: >-
      Do not let HA start {every_guest} while {unstable_nodes} {unstable_nodes:keeps|keep} losing quorum. That arms the watchdog, so the next loss can reset a node.
      To run a guest until then, set its HA state to `ignored`, and start it directly.
    when: [is_ha, unstable_nodes]
steps:
  - {include: check-cluster-network, when: [is_ha, has_repeated_dropouts]}
