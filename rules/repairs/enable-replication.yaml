id: enable-replication
steps:
  - role: change
    text: Enable replication, unless it is meant to stay disabled.
    on: "{source}"
    command: pvesr enable {job}
