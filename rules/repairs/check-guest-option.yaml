# It is given the `option`, and its faulty `value` or the `error` that it causes. Setting an option replaces all of its properties.
id: check-guest-option
steps:
  - role: check
    text: Check that the configuration of {every_guest} has not been corrected since the collection.
    on: "{node}"
    command: sed '/^\[/q' /etc/pve/{config_dir}/{vmid}.conf | grep ^{option}
    expect: "`{option}` is unchanged[[, and has `{value}`]].[[ The start failed with “{error}”.]]"
    otherwise: Stop, because the next steps would overwrite the correction. Only start the guest if it is still down.
