id: guard-directories
steps:
  - role: protect
    text: Disable storage {every_item}, which would otherwise write to the root file system while {mount} is unmounted.
    on: "{node}"
    command: "pvesm set {item} --disable 1"
    each: directories
