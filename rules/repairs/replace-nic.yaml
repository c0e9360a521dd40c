# It is given the `old` and the `new` name of a NIC, and the `file` that configures it.
id: replace-nic
steps:
  - role: check
    text: Check that {file} still has the old name, and that the NICs have not swapped their names.
    on: "{node}"
    command: grep -nw -e {old} -e {new} {file}; ip -br link show {old}
    expect: the lines have {old} but not {new}, and the device {old} does not exist.
    otherwise: Compare the file with `ip -br link`, and correct any wrong name in an editor. Then skip to {next_step}.
    skip_past: replace-name
  - role: change
    name: replace-name
    text: Replace {old} with {new} in {file}.
    on: "{node}"
    command: sed -i s/\\b{old}\\b/{new}/g {file}
