id: enable-directories
steps:
  - role: change
    text: Enable storage {every_item} again.
    on: "{node}"
    command: "pvesm set {item} --disable 0"
    each: directories
