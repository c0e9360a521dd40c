# A storage is often disabled because it has failed, and nothing polls it afterward. This is given `storage`, and any `server`.
id: check-before-enabling
steps:
  - role: check
    when: server
    text: Check that the server of storage {storage} is reachable.
    on: "{node}"
    command: ping -c 3 {server}
    expect: The server replies.
    otherwise: Leave the storage disabled. Power on the server or restore the network path to it, and repeat this check.
  - role: check
    unless: server
    text: Check the disk or server of storage {storage}.
    expect: It is online, and it has the data of the storage.
    otherwise: Leave the storage disabled. Bring its disk or server back, and repeat this check.
