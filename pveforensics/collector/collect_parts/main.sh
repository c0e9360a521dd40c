# --- main ----------------------------------------------------------------------------------------

usage() {
    cat <<'END'
Usage: sh collect.sh [-o FILE] [--since WHEN] [--access-logs]
                     [--limit SECONDS] [--command-limit SECONDS] [--max-size MIB]
                     [--cluster [--nodes A,B] [--jobs N] [--node-limit SECONDS]
                      [--login-limit SECONDS]]

Collect the evidence of this Proxmox VE node, or of its whole cluster, into a
.tgz archive for `pveforensics analyze`. Recognized secrets and notes are masked.
A log that cannot be masked goes into a second archive, *.PRIVATE.tgz.

  -o, --output FILE    Write the archive to FILE, or to standard output if FILE
                       is '-' (default: ./<node>-evidence-<time>.tgz).
      --since WHEN     Collect logs from this time onward, in any format that
                       `date -d` accepts (default: '14 days ago').
      --access-logs    Include the web access log and auth.log, which contain
                       IP addresses and user names.
      --limit SECONDS  Total time limit for all commands (default: 300).
      --command-limit SECONDS
                       Time limit for each command (default: 60). Many commands
                       have a shorter built-in limit.
      --max-size MIB   Maximum size of the uncompressed logs and metrics
                       (default: 2048). A journal counts as the table that is
                       made of it. The size is also limited to half of the free
                       space in the output directory and in $TMPDIR.
      --cluster        Collect all nodes in corosync.conf over ssh into one
                       archive (default: ./<cluster>-evidence-<time>.tgz).
                       The options above apply to each node.
      --nodes A,B      Collect only these nodes.
      --jobs N         Number of nodes to collect at once (default: 8).
      --node-limit SECONDS
                       Time limit for each node (default: 1800).
      --login-limit SECONDS
                       Time limit for the ssh login to a node (default: 40).
  -h, --help           Show this help and exit.

Temporary files go to $TMPDIR or /tmp. If that directory is full or read-only,
the script uses /run or /dev/shm.

Exit code: 0 on success, 1 if no archive was written, 2 for a usage error,
4 if the archive lacks a node, and 130 if the script was interrupted.

To collect and analyze a cluster from another machine, run:
  pveforensics analyze --ssh root@NODE
END
}

options() {
    output='' since='14 days ago' access='' total=300 longest=60 most=2048 limited_by=--max-size
    cluster='' chosen='' at_once=8 node_limit=1800 login_limit=40 cluster_option='' as_part='' heartbeat='' own_metrics_kib=''
    while [ $# -gt 0 ]; do
        case $1 in
        -h | --help)
            usage
            exit 0
            ;;
        --access-logs) access=yes ;;
        --cluster) cluster=yes ;;
        --as-part) as_part=yes heartbeat=2 ;; # This is how --cluster runs the program on each node.
        --short-of-space) limited_by=$FREE_SPACE ;; # --cluster has lowered --max-size to its own free space.
        --own-metrics=*) own_metrics_kib=${1#*=} ;; # --cluster gives this to each node but the recorder.
        --heartbeat)
            # `pveforensics analyze` skips empty lines before the archive. A shared ssh connection hides a closed standard error.
            exec 3>&1
            heartbeat=3
            ;;
        --*=*)
            value=${1#*=} option=${1%%=*}
            shift
            set -- '' "$option" "$value" "$@"
            ;;
        -o | --output | --since | --limit | --command-limit | --max-size | --nodes | --jobs | --node-limit | --login-limit)
            [ $# -ge 2 ] || fail 2 "The option $1 requires a value. See --help."
            case $1 in
            --since) since=$2 ;;
            --limit) total=$2 ;;
            --command-limit) longest=$2 ;;
            --max-size) most=$2 ;;
            --nodes) chosen=${2:-,} cluster_option=$1 ;;
            --jobs) at_once=$2 cluster_option=$1 ;;
            --node-limit) node_limit=$2 cluster_option=$1 ;;
            --login-limit) login_limit=$2 cluster_option=$1 ;;
            *) output=$2 ;;
            esac
            shift
            ;;
        *) fail 2 "Unknown option $1. See --help." ;;
        esac
        shift
    done
    since=$(date -d "$since" +%s 2>/dev/null) || fail 2 "The option --since requires a time such as '2 days ago' or 2026-11-22."
    for number in "$total" "$longest" "$most"; do
        case $number in
        '' | *[!0-9]* | ???????*) fail 2 "The options --limit, --command-limit and --max-size require an integer from 0 to 999999." ;;
        esac
    done
    [ -n "$cluster" ] || [ -z "$cluster_option" ] || fail 2 "The option $cluster_option requires --cluster."
    for number in "$at_once" "$node_limit" "$login_limit"; do
        case $number in
        '' | 0* | *[!0-9]* | ???????*) fail 2 "The options --jobs, --node-limit and --login-limit require an integer from 1 to 999999." ;;
        esac
    done
}

tidy() {
    trap '' HUP INT PIPE TERM
    stop_children
    [ -n "$part" ] && rm -f "$part"
    [ -n "$work" ] && rm -rf "$work"
}

# open_output NAME: Settle the path of the archive, by default after NAME, and create $part, which is renamed to it at the end.
open_output() {
    if [ -z "$output" ]; then
        directory=$(first_usable "$started_in" "${work%/*}") || fail 1 "$(why_unusable "$started_in") Use -o with another directory, or -o -."
        [ "$directory" = "$started_in" ] ||
            say "Warning: $(why_unusable "$started_in") The archive is written to $directory instead. Copy it before the node reboots."
        output=$directory/$1-evidence-$(date -u +%Y%m%dT%H%M%SZ).tgz
    fi
    case $output in
    -) return ;;
    /*) ;;
    *) output=$started_in/$output ;;
    esac
    directory=$(dirname "$output")
    briefly ls -d "$output" >/dev/null || fail 1 "The file system of $directory does not respond. Use -o with another directory, or -o -."
    [ ! -d "$output" ] || fail 2 "$output is a directory. Specify a file name."
    [ ! -s "$output" ] || fail 2 "$output already exists and may be evidence. Choose a different file name."
    is_usable "$directory" "$LEAST_KIB" || fail 1 "$(why_unusable "$directory") Use -o with another directory, or -o -."
    part=$(mktemp "$directory/.pveforensics.XXXXXX") || fail 1 "Cannot create a file in the directory of $output."
}

# write_archive COMMAND: Write the output of the command to the archive, which appears only if it is complete.
write_archive() {
    if [ "$output" = - ]; then
        "$1" || fail 1 'Cannot write the archive.'
        return
    fi
    if ! "$1" >"$part"; then
        is_usable "${part%/*}" 1024 || fail 1 "Cannot write $output. $(why_unusable "${part%/*}")"
        fail 1 "Cannot write $output."
    fi
    mv -f "$part" "$output" || fail 1 "Cannot write $output."
    part=''
    say "Created $output with sha256 $(sha256sum "$output" | cut -d ' ' -f 1)"
}

# write_private_archive COMMAND NAME: Write the logs that could not be masked next to the archive.
# Standard output has room for one archive, so the private one stays on this node, unless a program separates the two.
write_private_archive() {
    if [ -n "$heartbeat" ]; then
        printf '\n%s\n' "$PRIVATE_BEGINS"
        "$1" || fail 1 'Cannot write the private archive.'
        return
    fi
    if [ "$output" != - ]; then
        stem=${output%.tgz}
        stem=${stem%.tar.gz}
    elif directory=$(first_usable "$started_in" "${work%/*}"); then
        stem=$directory/$2-evidence-$(date -u +%Y%m%dT%H%M%SZ)
    else
        stem=$started_in/$2-evidence
    fi
    private=$stem.PRIVATE.tgz number=1
    while [ -e "$private" ] || [ -L "$private" ]; do
        number=$((number + 1))
        private=$stem-$number.PRIVATE.tgz
    done
    if part=$(mktemp "${private%/*}/.pveforensics.XXXXXX") && "$1" >"$part" && mv "$part" "$private"; then
        say "Warning: Some logs could not be masked. They are in $private on $node. Analyze both archives, but do not share that one."
    else
        say "Warning: Some logs could not be masked, and are missing, because $private could not be written."
    fi
}

main() {
    work='' part='' child='' lane='' title='' adopted=${!:-} probes=0 taken=0
    options "$@"
    root=${PVEFORENSICS_ROOT:-/}
    case $root in /*) ;; *) root=$PWD/$root ;; esac
    # The current directory may be on a hung file system, where each new shell would hang too.
    started_in=$PWD
    cd / && unset OLDPWD
    [ "$root" = / ] && PATH=$PATH:/usr/sbin:/usr/bin:/sbin:/bin
    [ "$root" != / ] || [ "$(id -u)" = 0 ] || say 'Warning: The script is not running as root, so many files cannot be read. Log in as root.'
    node=$(uname -n)
    node=$(printf %s "${node%%.*}" | tr -cd 'A-Za-z0-9-')
    [ -n "$node" ] || node=node
    most=$((most * 1024))
    trap tidy EXIT
    on_signal 'exit 130'
    open_work
    deadline=$(($(now) + total))
    if [ -n "$cluster" ]; then collect_cluster; else collect_node; fi
}

main "$@"
