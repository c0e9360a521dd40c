# --- free space ----------------------------------------------------------------------------------

# A directory with less than AMPLE_KIB is used only if no other has that much, and one with less than LEAST_KIB is never used.
AMPLE_KIB=65536
LEAST_KIB=4096
# The manifest names this or --max-size as the reason for the size limit.
FREE_SPACE='free space'

# briefly COMMAND...: Print the output and errors of a command, and fail only if it hangs. Unlike bounded, this needs no file.
# A process that cannot be killed keeps only the pipe to cat open, so nothing waits for it.
briefly() { timeout $((longest < 8 ? longest + 2 : 10)) sh -c '"$@" 2>&1 | cat' sh "$@" </dev/null 2>/dev/null 3>&-; }

# try_writing DIRECTORY: Create and remove a file. Print the error, if any, and fail only if the directory hangs.
try_writing() {
    # shellcheck disable=SC2016  # the inner shell expands them
    briefly sh -c 'trial=$(mktemp "$0/.pveforensics.XXXXXX") && rm -f "$trial"' "$1"
}

# free_kib PATH: Print the free space of a file system, or nothing if it reports no size. Fail if it hangs.
# Files on a tmpfs take memory away from the guests, so at most half of the available memory counts.
free_kib() {
    memory=$(awk '$1 == "MemAvailable:" { print $2 }' "${root%/}/proc/meminfo" 2>/dev/null)
    sizes=$(briefly df -PkT "$1") || return
    printf '%s\n' "$sizes" | grep -v '^df: ' | awk -v memory="$memory" 'NR == 2 && $3 > 0 {
        is_short_of_memory = $2 == "tmpfs" && memory != "" && memory / 2 < $5
        printf "%.0f\n", (is_short_of_memory ? memory / 2 : $5)
    }'
}

# is_usable DIRECTORY KIB: Succeed if the directory has that much free space and accepts a new file.
is_usable() {
    free=$(free_kib "$1") && [ "${free:-$2}" -ge "$2" ] || return
    refusal=$(try_writing "$1") && [ -z "$refusal" ]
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
    if ! free=$(free_kib "$1") || ! refusal=$(try_writing "$1"); then
        printf '%s\n' "The file system of $1 does not respond."
    elif [ "${free:-$AMPLE_KIB}" -lt "$LEAST_KIB" ]; then
        printf '%s\n' "The file system of $1 is full."
    elif [ -z "$refusal" ]; then
        printf '%s\n' "Only $((${free:-0} / 1024)) MiB is free in $1."
    else
        printf '%s\n' "Cannot write to $1 (${refusal##*: })."
    fi
}

# Create the temporary directory $work. A full root file system is a common failure, and leaves the file systems in memory usable.
open_work() {
    usual=${TMPDIR:-/tmp}
    case $usual in /*) ;; *) usual=$started_in/$usual ;; esac
    directory=$(first_usable "$usual" "${root%/}/run" "${root%/}/dev/shm") ||
        fail 1 "$(why_unusable "$usual") /run and /dev/shm are not usable either. Set TMPDIR to a directory with free space."
    [ "$directory" = "$usual" ] || say "Warning: $(why_unusable "$usual") Temporary files are written to $directory instead."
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
    most=$((free / 2 / $2)) limited_by=$FREE_SPACE
}
