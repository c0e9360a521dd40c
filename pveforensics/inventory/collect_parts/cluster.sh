# --- the cluster ---------------------------------------------------------------------------------

# Each node sends this line before its part of the archive. Anything earlier was printed by a login script.
PART_BEGINS=pveforensics-part-begins

# Print "NAME ADDRESS..." for each node in corosync.conf, with its ring addresses in order.
# A character that cannot occur in a name or address is replaced, because both end up in paths and commands.
list_members() {
    awk '
        { sub(/#.*/, "") }
        /^[ \t]*node[ \t]*[{]/ { in_node = 1; split("", value); next }
        in_node && /[}]/ {
            line = ("name" in value) ? value["name"] : value["ring0_addr"]
            for (ring = 0; ring < 8; ring++) if (("ring" ring "_addr") in value) line = line " " value["ring" ring "_addr"]
            if (line ~ /^[^ ]/) print line
            in_node = 0
        }
        in_node && (colon = index($0, ":")) {
            key = substr($0, 1, colon - 1)
            text = substr($0, colon + 1)
            gsub(/[ \t]/, "", key)
            gsub(/^[ \t]+|[ \t\r]+$/, "", text)
            gsub(/^[.-]|[^A-Za-z0-9.:%_-]/, "_", text)
            value[key] = text
        }' "$corosync_conf" 2>/dev/null | awk '!seen[$1]++'
}

cluster_name() {
    sed -n -E 's/^[[:space:]]*cluster_name[[:space:]]*:[[:space:]]*([A-Za-z0-9][A-Za-z0-9._-]*).*/\1/p' "$corosync_conf" | head -n 1
}

# Print the lines of the input as one list with commas.
joined() { awk '{ printf "%s%s", (NR > 1 ? ", " : ""), $0 }'; }

# Write the nodes to collect to $work/asked: those of --nodes, or else all members.
choose_nodes() {
    cut -d ' ' -f 1 "$work/members" >"$work/names"
    [ -s "$work/names" ] || echo "$node" >"$work/names"
    if [ -z "$chosen" ]; then
        cp "$work/names" "$work/asked"
        return
    fi
    printf '%s\n' "$chosen" | tr ', ' '[\n*]' | grep . >"$work/chosen" || fail 2 'The option --nodes requires node names such as pve1,pve2.'
    unknown=$(grep -v -i -x -F -f "$work/names" "$work/chosen" | joined)
    [ -z "$unknown" ] || fail 2 "The cluster has no node named $unknown. Its members are $(joined <"$work/names")."
    grep -i -x -F -f "$work/chosen" "$work/names" >"$work/asked"
}

# Read what ssh needs from /etc/pve, with a time limit because pmxcfs may hang. ssh is tried even if this fails.
read_ssh_settings() {
    deadline=$(($(now) + 20))
    bounded 5 "$work/pmxcfs-members" /dev/null cat "$pve_directory/.members"
    bounded 5 "$work/host-keys" /dev/null find "$pve_directory/nodes" -maxdepth 2 -name ssh_known_hosts
}

# addresses_of NODE: Print the address that pmxcfs knows, the name and the ring addresses, each only once.
addresses_of() {
    {
        tr -d ' \t\n' <"$work/pmxcfs-members" | tr '}' '\n' | grep -F "\"$1\":{" | sed -n -E 's/.*"ip":"([0-9A-Fa-f.:]+)".*/\1/p'
        awk -v name="$1" '$1 == name ""' "$work/members" | tr ' ' '\n'
    } | awk 'NF && !seen[$0]++'
}

is_this_node() { printf '%s\n' "${1%%.*}" | grep -q -i -x -F "$node"; }

# attempt COMMAND...: Give the program to a command that starts a shell, and store its answer in $inbox.
# $code is set to the exit status, which is 124 or 137 at the time limit of the node.
attempt() {
    left=$((node_deadline - $(now)))
    [ "$left" -ge 1 ] || left=1
    # The node gets the time limit too, so that it stops even if it never notices that the connection is gone.
    start="echo; echo $PART_BEGINS; exec timeout --foreground $left sh -s -- --as-part -o - $node_options"
    timeout -k 10 "$left" "$@" "$start" <"$work/program" >"$inbox/received" 2>"$inbox/errors" &
    child=$!
    wait "$child"
    code=$?
    child=''
}

# attempt_ssh NODE ADDRESS: Connect as Proxmox VE does (PVE/SSHInfo.pm), without leaving a master process or changing known_hosts.
attempt_ssh() {
    host_keys=$pve_directory/nodes/$1/ssh_known_hosts
    set -- -o "HostKeyAlias=$1" "root@$2"
    if grep -q -x -F "$host_keys" "$work/host-keys"; then
        set -- -o "UserKnownHostsFile=$host_keys" -o GlobalKnownHostsFile=none "$@"
    fi
    attempt ssh -e none -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=30 -o ControlPath=none -o UpdateHostKeys=no "$@"
}

# Print the last message of the latest attempt, without the progress message of the program.
last_error() {
    tr -cd '\n -~' <"$inbox/errors" | grep -v -e '^ *$' -e '^collect: Collecting ' | tail -n 1 | sed 's/^collect: //' | cut -c 1-300
}

has_connected() { grep -q -a -x -F "$PART_BEGINS" "$inbox/received"; }

# reach NODE: Try the addresses of a node until one connects. A transfer that breaks off is not repeated.
reach() {
    for address in $(addresses_of "$1"); do
        attempt_ssh "$1" "$address"
        if [ "$code" != 255 ] || has_connected; then return; fi
        last_error >>"$inbox/refusals"
    done
}

# Print why no address connected. A server that refused says more than an unreachable address or an unknown name.
best_refusal() {
    { grep -v '^ssh: ' "$inbox/refusals" || grep '^ssh: connect ' "$inbox/refusals" || cat "$inbox/refusals"; } | head -n 1
}

# Print why the last attempt failed.
failure_reason() {
    if [ "$code" = 124 ] || [ "$code" = 137 ]; then
        echo "timed out at the limit of $node_limit s (--node-limit)"
    elif [ "$code" = 0 ]; then
        echo 'the received data is not a complete archive'
    elif has_connected; then
        last_error | grep . || echo "the collection broke off with exit status $code"
    else
        { [ "$code" = 255 ] && best_refusal || last_error; } | grep . || echo "ssh failed with exit status $code"
    fi
}

# Move the received part of the archive to $inbox/part, and succeed if it is intact.
accept_part() {
    offset=$(grep -a -b -m 1 -x -F "$PART_BEGINS" "$inbox/received" | cut -d : -f 1)
    [ -n "$offset" ] || return 1
    tail -c "+$((offset + ${#PART_BEGINS} + 2))" "$inbox/received" >"$inbox/part" || return 1
    tar -tzf "$inbox/part" >"$inbox/listing" 2>/dev/null && [ -s "$inbox/listing" ]
}

size_words() { if [ "$1" -lt 1048576 ]; then echo "$((($1 + 1023) / 1024)) KiB"; else echo "$((($1 + 524288) / 1048576)) MiB"; fi; }

# fetch NODE: Collect a node into $inbox, and leave its row of the cluster manifest there.
fetch() {
    began=$(now)
    node_deadline=$((began + node_limit))
    if is_this_node "$1"; then attempt sh -c; else reach "$1"; fi
    if [ "$code" = 0 ] && accept_part; then
        size=$(find "$inbox/part" -printf %s)
        printf 'collected\t%s\t%s bytes\n' "$1" "$size" >"$inbox/row"
        say "$1: $(size_words "$size") in $(($(now) - began)) s"
    else
        reason=$(failure_reason)
        rm -f "$inbox/part"
        printf 'missing\t%s\t%s\n' "$1" "$reason" >"$inbox/row"
        say "$1: missing: $reason"
    fi
    rm -f "$inbox/received"
}

# Fetch the nodes that no other worker has claimed. Creating the directory is the claim, because only one mkdir can succeed.
worker() {
    child=''
    on_signal 'stop_children; exit 130'
    for member in $asked; do
        inbox=$work/nodes/$member
        if mkdir "$inbox" 2>/dev/null; then fetch "$member"; fi
    done
}

fetch_all() {
    program >"$work/program" || fail 1 'Cannot write to the temporary directory.'
    mkdir "$work/nodes"
    workers=0
    while [ "$workers" -lt "$at_once" ] && [ "$workers" -lt "$count" ]; do
        worker </dev/null >/dev/null &
        child="$child $!"
        workers=$((workers + 1))
    done
    for pid in $child; do wait "$pid"; done
    child=''
    for member in $asked; do
        grep . "$work/nodes/$member/row" 2>/dev/null || printf 'missing\t%s\tthe result could not be stored\n' "$member"
    done >"$work/rows"
}

# nodes_with OUTCOME: Print the nodes that were collected or are missing.
nodes_with() { awk -F '\t' -v outcome="$1" '$1 == outcome { print $2 }' "$work/rows"; }

# Write the archive to standard output: the cluster manifest, the part of each node, and the end marker of tar.
# The manifest goes into the directory of a node, because a directory of its own would look like one more node.
join_parts() {
    first=$(nodes_with collected | head -n 1)
    manifest=$(head -n 1 "$work/nodes/$first/listing" | tr -cd 'A-Za-z0-9-')/collect/cluster.tsv
    mkdir -p "$work/archive/${manifest%/*}"
    printf '# pveforensics collect @VERSION@ --cluster\noutcome\twhat\twhy\n' | cat - "$work/rows" >"$work/archive/$manifest" || return
    tar -c -b 1 -I "$COMPRESS_PART" --owner=0 --group=0 --numeric-owner -C "$work/archive" -- "$manifest" || return
    for member in $(nodes_with collected); do
        cat "$work/nodes/$member/part" || return
        rm -f "$work/nodes/$member/part"
    done
    head -c 1024 /dev/zero | gzip
}

# Say how to get the evidence of each missing node.
advise() {
    grep '^missing' "$work/rows" | while read -r _ member reason; do
        case $reason in
        *'Permission denied'*)
            say "$member refused the ssh key, which happens if pve-cluster is not running there. Run sh collect.sh on its console."
            ;;
        *'Host key verification failed'*)
            say "The host key of $member is unknown or has changed. Verify the key, or run sh collect.sh on its console."
            ;;
        *--node-limit*) say "Increase --node-limit, or run sh collect.sh on $member." ;;
        *) say "When $member is back, run sh collect.sh there." ;;
        esac
    done
}

collect_cluster() {
    corosync_conf=${root%/}/etc/corosync/corosync.conf
    pve_directory=${root%/}/etc/pve
    list_members >"$work/members"
    choose_nodes
    if ! [ -s "$work/members" ]; then
        say "No cluster is configured in /etc/corosync/corosync.conf, so only $node is collected."
        collect_node
        return
    fi
    asked=$(cat "$work/asked")
    count=$(grep -c . "$work/asked")
    open_output "$(cluster_name | grep . || echo cluster)"
    fit_logs "$work" "$count"
    [ -z "$part" ] || fit_logs "$part" "$count"
    node_options="--since @$since --limit $total --command-limit $longest --max-size $((most / 1024))${access:+ --access-logs}"
    say "Collecting evidence from $(joined <"$work/asked"). The commands take up to $total seconds on each node."
    read_ssh_settings
    fetch_all
    collected=$(nodes_with collected | grep -c .)
    if [ "$collected" = 0 ]; then
        advise
        fail 1 'No node could be collected, so no archive was written.'
    fi
    write_archive join_parts
    say "The archive has $collected of $count nodes."
    advise
    [ "$collected" = "$count" ] || exit 4
}
