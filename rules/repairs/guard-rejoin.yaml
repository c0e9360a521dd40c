# advice/plan/command_effects.toml puts this before every command that can bring a node back into its cluster.
id: guard-rejoin
cautions:
  - text: If HA has recovered replicated guests from this node, disable their jobs first with `pvesr disable` on another node. Otherwise, they overwrite the newer data here.
    when: is_membership_unknown
    unless: [is_pending, has_no_ha]
steps:
  - {include: before-power-on, unless: [is_member, is_pending]}
