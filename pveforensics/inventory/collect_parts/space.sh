# --- free space ----------------------------------------------------------------------------------

# A directory with less than AMPLE_KIB is used only if no other has that much, and one with less than LEAST_KIB is never used.
AMPLE_KIB=65536
LEAST_KIB=4096

# free_kib PATH: Print the free space of a file system, or nothing if it reports no size.
# Files on a tmpfs take memory away from the guests, so at most half of the available memory counts.
free_kib() {
    memory=$(awk '$1 == "MemAvailable:" { print $2 }' "${root%/}/proc/meminfo" 2>/dev/null)
    df -PkT "$1" 2>/dev/null | awk -v memory="$memory" 'NR == 2 && $3 > 0 {
        is_short_of_memory = $2 == "tmpfs" && memory != "" && memory / 2 < $5
        printf "%.0f\n", (is_short_of_memory ? memory / 2 : $5)
    }'
}

# is_usable DIRECTORY KIB: Succeed if the directory has that much free space and accepts a new file.
is_usable() {
    free=$(free_kib "$1")
    [ "${free:-$2}" -ge "$2" ] || return
    trial=$(mktemp "$1/.pveforensics.XXXXXX" 2>/dev/null) && rm -f "$trial"
}

# first_usable DIRECTORY...: Print the first directory with ample free space, or else the first with any.
first_usable() {
    for needed in "$AMPLE_KIB" "$LEAST_KIB"; do
        for candidate; do
            is_usable "$candidate" "$needed" || continue
            printf '%s\n' "$candidate"
            return
        done
    done
    return 1
}

# why_unusable DIRECTORY: Print a sentence that says why the directory was not chosen.
why_unusable() {
    free=$(free_kib "$1")
    if [ "${free:-$AMPLE_KIB}" -lt "$LEAST_KIB" ]; then
        printf '%s\n' "The file system of $1 is full."
    elif trial=$(mktemp "$1/.pveforensics.XXXXXX" 2>&1); then
        rm -f "$trial"
        printf '%s\n' "Only $((${free:-0} / 1024)) MiB is free in $1."
    else
        printf '%s\n' "Cannot write to $1 (${trial##*: })."
    fi
}

# Create the temporary directory $work. A full root file system is a common failure, and leaves the file systems in memory usable.
open_work() {
    usual=${TMPDIR:-/tmp}
    directory=$(first_usable "$usual" "${root%/}/run" "${root%/}/dev/shm") ||
        fail 1 "$(why_unusable "$usual") /run and /dev/shm are not usable either. Set TMPDIR to a directory with free space."
    [ "$directory" = "$usual" ] || say "Warning: $(why_unusable "$usual") Temporary files are written to $directory instead."
    case $directory in /*) ;; *) directory=$PWD/$directory ;; esac
    work=$(mktemp -d "$directory/pveforensics.XXXXXX") || fail 1 "Cannot create a temporary directory in $directory."
    TMPDIR=$work
    export TMPDIR
}

# is_full DIRECTORY: Succeed if a new file cannot be written there. The file stays, or the next one would fit into its space.
is_full() {
    probes=$((probes + 1))
    ! echo 2>/dev/null >"$1/probe$lane.$probes"
}

# End the script if the temporary directory has filled up, because files that were cut off would pass for evidence.
require_space() {
    is_full "$work" || return 0
    fail 1 "The temporary directory ${work%/*} filled up. Set TMPDIR to a directory with free space, such as /run."
}

# fit_logs PATH NODES: Lower the size limit so that the logs of that many nodes take at most half of the free space at PATH.
fit_logs() {
    free=$(free_kib "$1")
    if [ -z "$free" ] || [ $((free / 2 / $2)) -ge "$most" ]; then return; fi
    most=$((free / 2 / $2))
    say "Warning: Only $((free / 1024)) MiB is free in ${1%/*}, so the logs of each node are limited to $((most / 1024)) MiB."
}
