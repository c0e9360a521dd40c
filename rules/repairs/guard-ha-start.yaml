# advice/plan/command_effects.toml puts this before every command that starts the HA services.
# Stopping them is how an administrator keeps a node with a failing network from being fenced.
id: guard-ha-start
cautions:
  - text: Do not start the HA services while {unstable_nodes} {unstable_nodes:keeps|keep} losing quorum. They arm the watchdog, so the next loss can reset a node.
    when: unstable_nodes
steps:
  - {include: check-cluster-network, when: may_lose_quorum}
  - {include: check-cluster-network, when: was_ha_turned_off, unless: is_standalone}
