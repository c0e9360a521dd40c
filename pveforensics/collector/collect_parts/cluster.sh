# --- the cluster ---------------------------------------------------------------------------------

# Each node sends this line before its part of the archive. Anything earlier was printed by a login script.
PART_BEGINS=pveforensics-part-begins

# A node that may be booting is tried once more after this many seconds.
BOOT_PAUSE=10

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

# Copy the addresses and host keys from /etc/pve, so that ssh does not depend on pmxcfs, which may hang or be stopped.
read_ssh_settings() {
    deadline=$(($(now) + 60))
    keys=$work/keys pve_problem=''
    mkdir "$keys"
    bounded 5 "$work/pmxcfs-members" /dev/null cat "$pve_directory/.members"
    # shellcheck disable=SC2016  # the inner shell expands them
    [ "$code" != 0 ] || bounded 5 /dev/null /dev/null \
        sh -c 'cd "$0" && find nodes -maxdepth 2 \( -name ssh_known_hosts -o -name pve-ssl.pem \) -exec cp --parents -t "$1" {} +' "$pve_directory" "$keys"
    [ "$code" != 0 ] || return 0
    if has_timed_out; then pve_problem="/etc/pve on $node does not respond"; else pve_problem="/etc/pve on $node is not available"; fi
    if open_database; then
        say "Warning: $pve_problem, so the addresses and host keys are read from config.db."
        grep -x -E -e 'nodes/[A-Za-z0-9][A-Za-z0-9.-]*/(ssh_known_hosts|pve-ssl\.pem)' -e priv/known_hosts "$work/listed" >"$work/key-files"
        while IFS= read -r path; do extract "$path" "$keys"; done <"$work/key-files"
    fi
    rm -rf "$work/database"
}

# certified_addresses NODE: Print the management addresses for which the cluster issued the certificate of a node.
certified_addresses() {
    openssl x509 -noout -ext subjectAltName -in "$keys/nodes/$1/pve-ssl.pem" 2>/dev/null | tr ',' '\n' |
        sed -n -E 's/^ *IP Address:([0-9A-F.:]+) *$/\1/p' | grep -v -x -E '127\..*|[0:]+1'
}

# addresses_of NODE: Print the management address, the name and the ring addresses, each only once.
# The default firewall rules allow ssh only on the management network, and the name of a peer often does not resolve.
addresses_of() {
    {
        tr -d ' \t\n' <"$work/pmxcfs-members" | tr '}' '\n' | grep -F "\"$1\":{" | sed -n -E 's/.*"ip":"([0-9A-Fa-f.:]+)".*/\1/p' |
            grep . || certified_addresses "$1"
        awk -v name="$1" '$1 == name ""' "$work/members" | tr ' ' '\n'
    } | awk 'NF && !seen[$0]++'
}

is_this_node() { printf '%s\n' "${1%%.*}" | grep -q -i -x -F "$node"; }

# attempt COMMAND...: Start a command that gives the program to a shell, and store its answer in $inbox.
attempt() {
    left=$((node_deadline - $(now)))
    [ "$left" -ge 1 ] || left=1
    # The node gets the time limit too, so that it stops even if it never notices that the connection is gone.
    start="echo; echo $PART_BEGINS; exec timeout --foreground $left sh -s -- --as-part -o - $part_options"
    # A collection that runs at the lowest priority, as under the systemd units, does so on every node.
    [ "$(nice 2>/dev/null)" != 19 ] || start="{ renice 19 -p \$\$; ionice -c 3 -p \$\$; } >/dev/null 2>&1; $start"
    timeout -k 3 "$left" "$@" "$start" <"$work/program" >"$inbox/received" 2>"$inbox/errors" &
    adopt
}

has_connected() { grep -q -s -a -x -F "$PART_BEGINS" "$inbox/received"; }

# Wait for the latest attempt, and set $code to its exit status, or to `login` if it was stopped at the time limit of the login.
# ConnectTimeout does not cover the login, during which sshd waits for root's authorized_keys in /etc/pve.
await_ssh() {
    login_deadline=$(($(now) + login_limit))
    while is_running && ! has_connected; do
        if [ "$(now)" -gt "$login_deadline" ]; then
            stop_children
            code=login child=''
            return
        fi
        sleep 0.1
    done
    await
}

# attempt_ssh NODE ADDRESS: Connect as Proxmox VE does (PVE/SSHInfo.pm), without leaving a master process or changing known_hosts.
attempt_ssh() {
    host_keys=$keys/nodes/$1/ssh_known_hosts
    set -- -o "HostKeyAlias=$1" "root@$2"
    if [ -s "$host_keys" ]; then
        set -- -o "UserKnownHostsFile=\"$host_keys\"" -o GlobalKnownHostsFile=none "$@"
    elif [ -n "$pve_problem" ] && [ -L "${root%/}/etc/ssh/ssh_known_hosts" ]; then
        # In older clusters, that file is a link to /etc/pve/priv/known_hosts.
        set -- -o "GlobalKnownHostsFile=\"$keys/priv/known_hosts\"" "$@"
    fi
    attempt ssh -e none -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=30 -o ControlPath=none -o UpdateHostKeys=no "$@"
    await_ssh
}

# Print the last message of the latest attempt, without the progress message and the warnings of the program.
last_error() {
    tr -cd '\n -~' <"$inbox/errors" | grep -v -e '^ *$' -e '^collect: Collecting ' -e '^collect: Warning: ' |
        tail -n 1 | sed 's/^collect: //' | cut -c 1-300
}

# try_address NODE ADDRESS: Succeed if the result is final. Otherwise, add the reason to $inbox/refusals.
try_address() {
    attempt_ssh "$1" "$2"
    if [ "$code" = login ]; then
        # Only the name lookup can take that long before the server responds.
        timeout 3 getent ahosts "$2" >/dev/null 2>&1
        [ $? = 124 ] || return 0
        code=255
        echo "ssh: Could not resolve hostname $2: the lookup timed out" >"$inbox/errors"
    fi
    if [ "$code" != 255 ] || has_connected; then return 0; fi
    last_error >>"$inbox/refusals"
    return 1
}

# reach NODE: Try the addresses of a node until one connects. A transfer that breaks off is not repeated.
reach() {
    booting_at=''
    for address in $(addresses_of "$1"); do
        try_address "$1" "$address" && return
        # A node that has just rebooted refuses the connection until sshd runs, and the key until pmxcfs runs.
        case $(last_error) in *'Connection refused'* | *'Permission denied'*) booting_at=${booting_at:-$address} ;; esac
    done
    [ -n "$booting_at" ] && [ $((node_deadline - $(now))) -gt "$BOOT_PAUSE" ] || return 0
    sleep "$BOOT_PAUSE" &
    adopt
    await
    try_address "$1" "$booting_at"
}

# Print why no address connected. A server that refused says more than an unreachable address or an unknown name.
best_refusal() {
    refusals=$inbox/refusals
    { grep -v '^ssh: ' "$refusals" || grep 'Connection refused' "$refusals" || grep '^ssh: connect ' "$refusals" || cat "$refusals"; } |
        head -n 1
}

# failure_reason NODE: Print why the last attempt failed.
failure_reason() {
    if is_full "$inbox"; then
        echo "the temporary directory ${work%/*} on $node filled up"
    elif [ "$code" = login ]; then
        echo "the ssh login did not finish within $login_limit s (--login-limit)"
    elif has_timed_out; then
        echo "timed out at the limit of $node_limit s (--node-limit)"
    elif [ "$code" = 0 ]; then
        echo 'the received data is not a complete archive'
    elif has_connected; then
        last_error | grep . || echo "the collection broke off with exit status $code"
    elif [ "$code" != 255 ]; then
        last_error | grep . || echo "ssh failed with exit status $code"
    elif [ -n "$pve_problem" ] && ! [ -s "$keys/nodes/$1/ssh_known_hosts" ] && ! [ -s "$keys/priv/known_hosts" ] &&
        best_refusal | grep -q 'Host key verification failed'; then
        echo "the host key could not be checked because $pve_problem"
    else
        best_refusal | grep . || echo "ssh failed with exit status $code"
    fi
}

# Move the received part of the archive to $inbox/part, and any private one to $inbox/private. Succeed if they are intact.
accept_part() {
    offset=$(grep -a -b -m 1 -x -F "$PART_BEGINS" "$inbox/received" | cut -d : -f 1)
    [ -n "$offset" ] || return 1
    tail -c "+$((offset + ${#PART_BEGINS} + 2))" "$inbox/received" >"$inbox/part" || return 1
    private_offset=$(grep -a -b -m 1 -x -F "$PRIVATE_BEGINS" "$inbox/part" | cut -d : -f 1)
    if [ -n "$private_offset" ]; then
        tail -c "+$((private_offset + ${#PRIVATE_BEGINS} + 2))" "$inbox/part" >"$inbox/private" || return 1
        head -c $((private_offset - 1)) "$inbox/part" >"$inbox/received" && mv "$inbox/received" "$inbox/part" || return 1
        tar -tzf "$inbox/private" >/dev/null 2>&1 || return 1
    fi
    tar -tzf "$inbox/part" >"$inbox/listing" 2>/dev/null && [ -s "$inbox/listing" ]
}

size_words() { if [ "$1" -lt 1048576 ]; then echo "$((($1 + 1023) / 1024)) KiB"; else echo "$((($1 + 524288) / 1048576)) MiB"; fi; }

# fetch NODE: Collect a node into $inbox, and leave its row of the cluster manifest there.
fetch() {
    began=$(now)
    node_deadline=$((began + node_limit))
    part_options=$node_options
    [ "$1" = "$recorder" ] || part_options="--own-metrics=$((OTHER_NODES_KIB / count)) $node_options"
    if is_this_node "$1"; then
        attempt sh -c
        await
    else
        reach "$1"
    fi
    tr -cd '\n -~' <"$inbox/errors" | sed -n 's/^collect: Warning: //p' | while IFS= read -r warning; do say "$1: $warning"; done
    if [ "$code" = 0 ] && accept_part; then
        size=$(find "$inbox/part" -printf %s)
        remark=''
        [ "$offset" -le 1 ] || remark=', after the output of a login script' # Such output breaks migrations.
        printf 'collected\t%s\t%s bytes%s\n' "$1" "$size" "$remark" >"$inbox/row"
        say "$1: $(size_words "$size") in $(($(now) - began)) s"
    else
        reason=$(failure_reason "$1")
        rm -f "$inbox/part" "$inbox/private" "$inbox/received"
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
    program >"$work/program" || require_space
    choose_recorder
    mkdir "$work/nodes"
    workers=0
    while [ "$workers" -lt "$at_once" ] && [ "$workers" -lt "$count" ]; do
        worker </dev/null >/dev/null 3>&- &
        adopt
        workers=$((workers + 1))
    done
    for pid in $child; do
        while [ -n "$heartbeat" ] && kill -0 "$pid" 2>/dev/null; do
            beat
            sleep 0.2
        done
        wait "$pid"
    done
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
    printf '# pveforensics collect @VERSION@ --cluster\noutcome\twhat\twhy\n# schema: pveforensics.collect/2\n' | cat - "$work/rows" >"$work/archive/$manifest" || return
    tar -c -b 1 -I "$COMPRESS_PART" --owner=0 --group=0 --numeric-owner -C "$work/archive" -- "$manifest" || return
    for member in $(nodes_with collected); do
        cat "$work/nodes/$member/part" || return
        rm -f "$work/nodes/$member/part"
    done
    head -c 1024 /dev/zero | gzip
}

join_private_parts() { cat "$work/nodes"/*/private && head -c 1024 /dev/zero | gzip; }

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
        *--login-limit*)
            say "$member is up, but its ssh login hangs, which happens if pmxcfs (/etc/pve) does not respond there. Run sh collect.sh on its console."
            ;;
        *'host key could not be checked'*) say "To collect $member, run sh collect.sh there, or start from another node." ;;
        *'filled up'* | *'could not be stored'*) say "To collect $member, set TMPDIR to a directory with more free space, or lower --max-size." ;;
        *'Connection refused'*)
            say "$member refused the ssh connection. If it is still booting, try again later. Otherwise, run sh collect.sh on its console."
            ;;
        'ssh: connect '*) say "When $member is reachable again, run sh collect.sh there." ;;
        *) say "To collect $member, run sh collect.sh there." ;;
        esac
    done
}

collect_cluster() {
    corosync_conf=${root%/}/etc/corosync/corosync.conf
    pve_directory=${root%/}/etc/pve
    list_members >"$work/members"
    choose_nodes
    if ! [ -s "$work/members" ]; then
        [ -d "${root%/}/var/lib/pve-cluster" ] || say "Warning: $node is not a Proxmox VE node, so it has no cluster or guest data."
        say "No cluster is configured in /etc/corosync/corosync.conf, so only $node is collected."
        collect_node
        return
    fi
    asked=$(cat "$work/asked")
    count=$(grep -c . "$work/asked")
    archive_name=$(cluster_name | grep . || echo cluster)
    open_output "$archive_name"
    fit_logs "$work" "$count"
    [ -z "$part" ] || fit_logs "$part" "$count"
    node_options="--since @$since --limit $total --command-limit $longest --max-size $((most / 1024))${access:+ --access-logs}"
    [ "$limited_by" != "$FREE_SPACE" ] || node_options="$node_options --short-of-space"
    say "Collecting evidence from $(joined <"$work/asked"). The commands take up to $total seconds on each node."
    read_ssh_settings
    fetch_all
    collected=$(nodes_with collected | grep -c .)
    if [ "$collected" = 0 ]; then
        advise
        fail 1 'No node could be collected, so no archive was written.'
    fi
    write_archive join_parts
    if exists "$work/nodes"/*/private; then write_private_archive join_private_parts "$archive_name"; fi
    say "The archive has $collected of $count nodes."
    advise
    [ "$collected" = "$count" ] || exit 4
}
