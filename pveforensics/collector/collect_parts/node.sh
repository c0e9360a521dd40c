set -u
umask 077
LC_ALL=C
export LC_ALL

# --- messages ------------------------------------------------------------------------------------

say() { printf 'collect: %s\n' "$*" >&2; }

fail() {
    say "$2"
    exit "$1"
}

# sshd sends no signal if the connection is gone. An empty line on the descriptor $heartbeat then raises SIGPIPE, which ends the script.
beat() { [ -z "$heartbeat" ] || echo >&"$heartbeat"; }

stamp() { date '+%Y-%m-%dT%H:%M:%S%z'; }

# Set $clock to the seconds of a monotonic clock, because the wall clock may jump during an outage.
read_clock() {
    if read -r uptime _ </proc/uptime; then clock=${uptime%%.*}; else clock=$(date +%s); fi
}

# Print that clock. This costs a process, so code that runs for each command uses read_clock.
now() {
    read_clock
    echo "$clock"
}

# note OUTCOME WHAT WHY: Add a row to the manifest. Names with control characters have already been filtered out.
note() { printf '%s\t%s\t%s\n' "$1" "$2" "$3" >>"$base/collect/manifest.tsv"; }

# --- limits --------------------------------------------------------------------------------------

# The analysis reads no more than this of the output of a command.
OUTPUT_BYTES=33554432
# While this is set, bounded also stops a command whose output is larger.
stop_at_bytes=''
# With this exit status, a command has also printed its whole result.
harmless_code=0

# is_larger FILE BYTES: Succeed if the file exceeds that size.
is_larger() { [ -s "$1" ] && [ -n "$(find "$1" -size "+${2}c")" ]; }

# bounded SECONDS OUTPUT ERRORS COMMAND...: Run a command without input, write its output and errors to new files and stop it at its time limit.
# A command that hangs in the kernel (state D) is left running, because timeout would wait for it indefinitely.
# $code is set to the exit status: 124 or 137 after a timeout, or `none` if the command was left running.
bounded() {
    seconds=$1 out=$2 errors=$3
    shift 3
    for stream in "$out" "$errors"; do
        # A command that was stopped may hang and still have the previous file open.
        if is_known command-stopped && [ -f "$stream" ]; then rm -f "$stream"; fi
        true >"$stream"
    done
    read_clock
    left=$((deadline - clock))
    [ "$left" -lt "$seconds" ] && seconds=$left
    [ "$seconds" -lt 1 ] && seconds=1
    # A hung command must not keep our descriptors open, or ssh would wait for it.
    timeout -k 2 "$seconds" "$@" </dev/null >>"$out" 2>>"$errors" 3>&- &
    adopt
    # Most commands end within milliseconds, so the first pauses are shorter.
    for pause in 0.005 0.015 0.03 0.05; do is_running && sleep "$pause"; done
    ticks=0
    while is_running && [ "$ticks" -lt $(((seconds + 4) * 10)) ]; do
        [ $((ticks % 10)) != 0 ] || beat
        if [ -n "$stop_at_bytes" ] && [ $((ticks % 2)) = 1 ] &&
            { is_larger "$out" "$stop_at_bytes" || is_larger "$errors" "$stop_at_bytes"; }; then
            kill -s TERM "$child" 2>/dev/null
        fi
        sleep 0.1
        ticks=$((ticks + 1))
    done
    if is_running; then code=none child=''; else await; fi
    if has_timed_out || [ "$code" -gt 128 ]; then remember command-stopped; fi
}

# Succeed if $code says that the last command did not finish in time.
has_timed_out() { [ "$code" = 124 ] || [ "$code" = 137 ] || [ "$code" = none ]; }

# append_lines SOURCE TARGET: Append up to $most_bytes of a file, and complete its last line.
append_lines() {
    [ -s "$1" ] || return 0
    head -c "$most_bytes" "$1" | tr -d '\0' >>"$2"
    [ -z "$(tail -c 1 "$2")" ] || echo >>"$2"
}

# run NAME SECONDS COMMAND...: Save the errors, output, times and exit status of a command to commands/NAME.txt.
# The output is cut off at $most_bytes, and the command is stopped before it can fill the disk. A $title is shown in place of the command.
run() {
    name=commands/$1.txt
    limit=$2
    [ "$limit" -le "$longest" ] || limit=$longest
    shift 2
    code='' shown=${title:-$*}
    if ! command -v "$1" >/dev/null 2>&1; then
        note absent "$name" "$1 is not installed"
        return
    fi
    read_clock
    if [ "$clock" -ge "$deadline" ]; then
        note skipped "$name" "$shown: skipped because the total time limit was reached"
        return
    fi
    file=$gathered/$name
    printf '%s\n' "$name" >>"$work/gathered.list"
    printf '### [%s] %s ###\n# began %s, limit %s s\n' "$node" "$shown" "$(stamp)" "$limit" >"$file"
    began=$clock
    stop_at_bytes=$OUTPUT_BYTES
    # Programs write their output in blocks, so an error in the same file could land in the middle of a line.
    bounded "$limit" "$work/output$lane" "$work/stderr$lane" "$@"
    stop_at_bytes=''
    append_lines "$work/stderr$lane" "$file"
    append_lines "$work/output$lane" "$file"
    read_clock
    took=$((clock - began))
    case $code in
    0 | "$harmless_code") outcome=ok why=$shown ;;
    124 | 137) outcome=limit why="$shown: timed out after $took s" ;;
    none) outcome=hangs why="$shown: hung in the kernel and was left running after $took s" ;;
    *) outcome=failed why="$shown: failed with exit status $code" ;;
    esac
    if ! has_timed_out && { is_larger "$work/output$lane" "$most_bytes" || is_larger "$work/stderr$lane" "$most_bytes"; }; then
        outcome='cut' why="$shown: the output was cut off after $most_bytes bytes"
    fi
    printf '# ended %s, %s, exit %s\n' "$(stamp)" "$outcome" "$code" >>"$file"
    note "$outcome" "$name" "$why"
    require_space
}

# What one group of commands has found out is stored in a file, because the groups run in separate processes.
remember() { true >"$work/fact.$1"; }
is_known() { [ -e "$work/fact.$1" ]; }

# run_pve NAME SECONDS COMMAND...: Run a command that needs /etc/pve, unless one has already timed out while /etc/pve hung.
# That timeout stays in the manifest as evidence. Each further command would only wait for its own limit.
run_pve() {
    if is_known pve-hangs && command -v "$3" >/dev/null 2>&1; then
        name=commands/$1.txt
        shift 2
        note skipped "$name" "${title:-$*}: skipped because /etc/pve does not respond"
        return
    fi
    run "$@"
    has_timed_out || return 0
    # With too little time left, a timeout would prove nothing.
    [ $((deadline - $(now))) -ge 5 ] || return 0
    bounded "$((longest < 5 ? longest : 5))" /dev/null /dev/null find etc/pve -maxdepth 1
    has_timed_out || return 0
    ! is_known pve-hangs || return 0
    remember pve-hangs
    say "Warning: pmxcfs (/etc/pve) does not respond, so the commands that need it are skipped."
}

# --- secrets -------------------------------------------------------------------------------------

# Proxmox VE runs on this Perl, and Debian cannot be installed without it.
PERL=/usr/bin/perl
# Logs that are not masked after this many seconds go to the private archive.
MASKING_SECONDS=600

# The rows after the program are the forms of secrets that pveforensics masks in its reports.
write_masking_program() {
    cat >"$work/mask.pl" <<'END_OF_MASKING'
@MASKING@
__DATA__
@SECRET_FORMS@
END_OF_MASKING
}

# mask_files LIST: Mask the gathered files into $work/masked, and the logs of the list into $work/copies.
# Each line of the list has a size and a path. $work/results gets a row for each of them.
mask_files() {
    cp -R "$gathered/." "$work/masked" || return
    deadline=$(($(now) + 2 * MASKING_SECONDS))
    bounded $((2 * MASKING_SECONDS)) "$work/results" /dev/null \
        "$PERL" "$work/mask.pl" "$work" "$1" $((most - taken)) "$MASKING_SECONDS" "$node"
    [ "$code" = 0 ]
}

# for_files COMMAND...: Run a command with the lines of the input as further arguments, as few times as possible.
for_files() { xargs -r -d '\n' "$@"; }

# The following filters edit the files that their input names.

# A hook of an interface stays readable only if all of its commands are network tools, without pipes or substitutions.
HOOK='^[[:space:]]*((pre|post)[-_])?(up|down)[[:space:]]+'
# shellcheck disable=SC2016  # these are characters of the pattern
HOOK_WORD='([^[:space:]|;&`$<\\]|\$\{?[A-Z_]+\}?)+'
HOOK_TOOL="(ip|ip6?tables|ebtables|nft|bridge|brctl|ethtool|ifconfig|route|sysctl|tc|ovs-vsctl)([[:space:]]+$HOOK_WORD)+"
HOOK_ECHO="echo[[:space:]]+[\"']?[A-Za-z0-9+.-]{1,12}[\"']?[[:space:]]*>[[:space:]]*/(proc/)?sys/$HOOK_WORD"
HOOK_COMMAND="[[:space:]]*([a-z/]*/)?($HOOK_TOOL|$HOOK_ECHO|sleep[[:space:]]+[0-9.]+|true)[[:space:]]*"

# Leave out whole settings that the analysis does not need and that can hold a secret of no known form: those named like one,
# comments, and the arguments of QEMU and of hook commands other than the network tools. Those lose the keys of tunnels.
mask_settings() {
    for_files sed -i -E \
        -e "/$HOOK.*\\\\\$/,/[^\\\\]\$|^\$/{/$HOOK/!s/[^[:space:]].*/#(masked)/}" \
        -e 's/^([[:space:]]*[A-Za-z0-9_.-]*(pass|secret|token|credential|chap|sshkeys|psk|keyring|lxc\.environment)[A-Za-z0-9_.-]*[[:space:]:=]+).*/\1(masked)/I' \
        -e 's/^([[:space:]]*(env|args|[A-Za-z0-9_.-]*key)[[:space:]:=]+).*/\1(masked)/I' \
        -e 's/^([[:space:]]*(comment|notes-template)[[:space:]:=]+).*/\1(notes left out)/I' \
        -e 's/#.*(pass|secret|token|credential|key).*/#(notes left out)/I' \
        -e 's/(\bip[[:space:]]+(-[^[:space:]]+[[:space:]]+)*(x|xf|xfr|xfrm|macsec|sr|l2tp|(netns|vrf)[[:space:]]+e[a-z]*)[[:space:]]+).*/\1(masked)/' \
        -e "/$HOOK/s/((\\b|_)([io]?key|psk|sopass|secret)[[:space:]=]+).*/\\1(masked)/" \
        -e "\\%$HOOK$HOOK_COMMAND((;|&&|\\|\\|)$HOOK_COMMAND)*\$%b" \
        -e "s%(${HOOK}[A-Za-z0-9_./+-]*)[[:space:]]*[^[:space:]A-Za-z0-9_./+-].*%\\1 (masked)%" \
        -e "s%(${HOOK}[^[:space:]]+[[:space:]]+)[^[:space:]].*%\\1(masked)%" \
        -e 's/^([[:space:]]*((hook)?script|lxc\.hook\.[a-z-]+|lxc\.init\.cmd|entrypoint)[[:space:]:=]+[^[:space:]:=]+[[:space:]]+)[^[:space:]].*/\1(masked)/'
}

# Mask corosync.conf. Its only secret is `key`, whereas `token` is a timeout.
mask_corosync() { for_files sed -i -E 's/^([[:space:]]*key[[:space:]]*:[[:space:]]*).*/\1(masked)/I'; }

# Mask the configuration of FRR. A secret follows its keyword after a varying number of arguments, so the rest of the line is left out.
mask_frr() {
    for_files sed -i -E \
        -e 's/^([[:space:]]*[!#]).+/\1(notes left out)/' \
        -e 's/((^|[[:space:]])description[[:space:]]+).*/\1(notes left out)/' \
        -e 's/((pass|secret|key|authentication)[A-Za-z_-]*[[:space:]=]+).*/\1(masked)/I'
}

# Remove the notes from a guest or datacenter configuration, which needs mask_settings too.
mask_notes() { for_files sed -i -E -e 's/^#.*/#(notes left out)/' -e 's/^(description[[:space:]]*:[[:space:]]*).*/\1(notes left out)/'; }

# Remove free text from the requests in the cluster log. Values are not quoted there, so the rest of the message is left out.
mask_cluster_log() {
    for_files sed -i -E '/"msg": *"update (VM|CT) /s/( --?(args|description|smbios1|sshkeys) )([^"\\]|\\.)*/\1(notes left out)/'
}

# keep DIRECTORY: Set the small text files of a temporary directory aside for masking, and remove it.
# They are copied, because a hung command could otherwise write to them after they were searched for secrets.
keep() {
    find "$1" -type f -printf '%P\n' >"$work/copied"
    if cp -R --no-preserve=mode --preserve=timestamps "$1/." "$gathered"; then
        cat "$work/copied" >>"$work/gathered.list"
    else
        require_space
        while IFS= read -r path; do note failed "$path" 'the file could not be copied'; done <"$work/copied"
    fi
    rm -rf "$1"
}

# Remove the NUL bytes that a crash can leave in a file, because they could hide a secret from the filters.
remove_nul_bytes() (
    cd "$gathered" || exit
    grep -r -l -a -P '\x00' . >"$work/damaged"
    [ $? -le 1 ] || return
    while IFS= read -r path; do
        tr -d '\0' <"$path" >"$work/cleaned" && touch -r "$path" "$work/cleaned" && mv "$work/cleaned" "$path" || return
    done <"$work/damaged"
)

# Run each filter once, on all files that need it.
apply_filters() {
    while IFS= read -r path; do
        case $path in
        commands/cluster-log.txt | etc/pve/.clusterlog) filters=mask_cluster_log ;;
        commands/*) filters='' ;;
        *corosync.conf*) filters=mask_corosync ;;
        etc/frr/*) filters=mask_frr ;;
        etc/pve/nodes/*/qemu-server/*.conf | etc/pve/nodes/*/lxc/*.conf | etc/pve/datacenter.cfg) filters='mask_notes mask_settings' ;;
        *) filters=mask_settings ;;
        esac
        for filter in $filters; do printf '%s\n' "$path" >>"$work/$filter.list" || return; done
    done <"$work/gathered.list"
    for filter in mask_cluster_log mask_corosync mask_frr mask_notes mask_settings; do
        [ ! -f "$work/$filter.list" ] || "$filter" <"$work/$filter.list" || return
    done
}

# List each gathered file in $work/changed or $work/unchanged.
compare_masked() {
    true >"$work/changed" && true >"$work/unchanged" && directory=$work awk '
        function is_same(original, masked,    has_line, line, other) {
            while ((has_line = (getline line <original)) > 0)
                if ((getline other <masked) <= 0 || line "" != other "") return 0
            return has_line == 0
        }
        {
            original = ENVIRON["directory"] "/gathered/" $0
            masked = ENVIRON["directory"] "/masked/" $0
            list = ENVIRON["directory"] (is_same(original, masked) ? "/unchanged" : "/changed")
            print >list
            close(original)
            close(masked)
        }' <"$work/gathered.list"
}

# Mask the gathered files and the logs together, because each can reveal a secret of the other. Fail if a gathered file is left unmasked.
make_masked_copies() {
    true >"$work/results"
    remove_nul_bytes && write_masking_program || return
    if ! mask_files "$work/chosen-logs"; then
        # The kernel may have killed the program, or a log may have hung it.
        rm -rf "${work:?}/copies"/*
        mask_files /dev/null || { true >"$work/results" && return 1; }
    fi
    (cd "$work/masked" && apply_filters && compare_masked)
}

# copy_to_archive DIRECTORY [OPTION]: Copy the files that the input names, with their modification times.
copy_to_archive() (
    cd "$1" && shift && for_files cp --parents --preserve=timestamps "$@" -t "$base" --
)

# note_files OUTCOME WHY: Add a row for each file that the input names. The output of a command already has one.
note_files() {
    while IFS= read -r path; do
        case $path in commands/*) ;; *) note "$1" "$path" "$2" ;; esac
    done
}

# Move the gathered files and command output into the archive, masked. Nothing else leads there, so a failure leaves them out.
mask_gathered() {
    if ! make_masked_copies; then
        note failed 'etc, proc, commands' 'these were left out because masking failed (it requires Perl, awk and grep -P)'
        return
    fi
    if ! {
        copy_to_archive "$gathered" <"$work/unchanged" &&
            copy_to_archive "$work/masked" <"$work/changed" &&
            copy_to_archive "$gathered" --attributes-only <"$work/changed"
    }; then
        require_space
        fail 1 "Cannot copy files within the temporary directory ${work%/*}."
    fi
    note_files taken '' <"$work/unchanged"
    note_files masked 'passwords, keys, tokens or notes were masked' <"$work/changed"
}

# take_one PATH: Copy a file with a time limit of its own.
take_one() {
    bounded 5 "$work/small" /dev/null cat "$1"
    if [ "$code" != 0 ]; then
        note failed "$1" "$1 could not be read (exit status $code)"
        return
    fi
    # Files of the kernel show the present, whatever their modification time says.
    case $1 in proc/* | sys/*) ;; *) touch -r "$1" "$work/small" ;; esac
    [ -d "$gathered/${1%/*}" ] || mkdir -p "$gathered/${1%/*}"
    if mv "$work/small" "$gathered/$1"; then printf '%s\n' "$1" >>"$work/gathered.list"; else require_space; fi
}

# take PATH...: Copy small local files if they exist. If one command cannot copy them all, each gets its own.
take() {
    true >"$work/ordinary"
    for path in "$@"; do
        case $path in *[[:cntrl:]]*) continue ;; esac
        if [ -L "$path" ]; then
            mkdir -p "$base/${path%/*}" && cp -P "$path" "$base/$path" && note taken "$path" 'link'
        elif [ -f "$path" ] && [ -r "$path" ]; then
            case $path in proc/* | sys/*) take_one "$path" ;; *) printf '%s\n' "$path" >>"$work/ordinary" ;; esac
        fi
    done
    mkdir -p "$work/local"
    bounded 5 /dev/null /dev/null xargs -r -d '\n' -a "$work/ordinary" cp --parents --preserve=timestamps -t "$work/local" --
    if [ "$code" = 0 ]; then
        keep "$work/local"
    else
        while IFS= read -r path; do take_one "$path"; done <"$work/ordinary"
    fi
}

# --- /etc/pve ------------------------------------------------------------------------------------

# Check whether a file in /etc/pve is useful and free of secrets after masking. Unknown files stay on the node.
wanted() {
    case $1 in
    *..* | */priv/* | priv/* | *.key | *.pem | *.pw) return 1 ;;
    corosync.conf | datacenter.cfg | storage.cfg | replication.cfg | jobs.cfg | status.cfg | vzdump.cron | ceph.conf) ;;
    .members | .vmlist | .version | .clusterlog | .rrd) ;;
    ha/*.cfg | ha/manager_status | ha/crm_commands | mapping/*.cfg | firewall/*.fw) ;;
    sdn/zones.cfg | sdn/vnets.cfg | sdn/subnets.cfg | sdn/fabrics.cfg | virtual-guest/*.cfg) ;;
    nodes/*/qemu-server/*.conf | nodes/*/lxc/*.conf | nodes/*/lrm_status | nodes/*/host.fw) ;;
    *) return 1 ;;
    esac
}

etc_pve() {
    mkdir "$work/raw"
    limit=15
    [ "$limit" -le "$longest" ] || limit=$longest
    bounded "$limit" "$work/listed" /dev/null find etc/pve -xdev -type f ! -path '*[[:cntrl:]]*' -printf '%P\n'
    if [ "$code" != 0 ] || ! [ -s "$work/listed" ]; then
        note failed etc/pve "/etc/pve could not be read (find exit status $code), so the script fell back to config.db"
        from_database
        return
    fi
    while IFS= read -r path; do
        if wanted "$path"; then
            printf '%s\0' "$path"
        else
            note 'left out' "etc/pve/$path" 'the file is not known to be free of secrets'
        fi
    done <"$work/listed" >"$work/wanted"
    (cd "$work/raw" && mkdir -p etc/pve)
    # shellcheck disable=SC2016  # the inner shell expands them
    bounded 30 /dev/null /dev/null xargs -0 -r -a "$work/wanted" \
        sh -c 'cd etc/pve && exec cp --parents --preserve=timestamps -t "$0" -- "$@"' "$work/raw/etc/pve"
    [ "$code" = 0 ] || note failed etc/pve "some files in /etc/pve could not be read (exit status $code)"
    keep "$work/raw"
}

# This query prefix gives each row of config.db its path below /etc/pve. Type 8 is a regular file.
PVE_FILES="WITH RECURSIVE files(inode, path, type, data, mtime) AS (
    SELECT inode, name, type, data, mtime FROM tree WHERE parent = 0 AND inode > 0
    UNION ALL SELECT t.inode, f.path || '/' || t.name, t.type, t.data, t.mtime FROM tree t JOIN files f ON t.parent = f.inode)"

# Copy the database of pmxcfs, and list its files in $work/listed. On failure, $problem says why.
open_database() {
    database=${root%/}/var/lib/pve-cluster/config.db
    problem='sqlite3 is not installed, so config.db could not be read'
    command -v sqlite3 >/dev/null 2>&1 || return
    problem='config.db does not exist'
    [ -f "$database" ] || return
    problem='config.db could not be copied to the temporary directory'
    mkdir -p "$work/database"
    for suffix in '' -wal; do
        [ -f "$database$suffix" ] || continue
        bounded 20 "$work/database/config.db$suffix" /dev/null cat "$database$suffix"
        [ "$code" = 0 ] || return
    done
    bounded 20 "$work/listed" /dev/null sqlite3 "$work/database/config.db" "$PVE_FILES SELECT path FROM files WHERE type = 8"
    problem="config.db could not be read (sqlite3 exit status $code)"
    [ "$code" = 0 ]
}

# extract PATH DIRECTORY: Write a file of the opened database to the same path below the directory.
extract() {
    quoted=$(printf %s "$1" | sed "s/'/''/g")
    # The data of an empty file is NULL, which would make the whole row NULL.
    bounded 10 "$work/row" /dev/null sqlite3 "$work/database/config.db" "$PVE_FILES
        SELECT mtime || char(10) || coalesce(CAST(data AS TEXT), '') FROM files WHERE type = 8 AND path = '$quoted'"
    [ "$code" = 0 ] && read -r mtime <"$work/row" || return
    mkdir -p "$2/$(dirname "$1")"
    tail -n +2 "$work/row" | head -c -1 >"$2/$1" # sqlite3 adds a line break to the row.
    touch -d "@$mtime" "$2/$1"
}

# If pmxcfs does not respond, read /etc/pve from a copy of its database. The database itself never leaves the node.
from_database() {
    mkdir -p "$work/raw/etc/pve"
    if open_database; then
        # Each file takes a query, so thousands of guests would leave no time for the commands. Cluster settings come first.
        database_deadline=$(($(now) + total / 2 + 10))
        while IFS= read -r path; do
            wanted "$path" || continue
            if [ "$(now)" -ge "$database_deadline" ]; then
                note failed etc/pve 'some files were not read from config.db because the time limit was reached (--limit)'
                break
            fi
            extract "$path" "$work/raw/etc/pve" || note failed "etc/pve/$path" 'the file could not be read from config.db'
        done <"$work/listed"
    else
        note failed etc/pve "$problem"
    fi
    rm -rf "$work/database"
    keep "$work/raw"
}

# --- logs ----------------------------------------------------------------------------------------

# add_in_place ./PATH BYTES: Add a file to the archive without copying it first.
add_in_place() {
    printf '%s\0' "$1" >>"$work/logs"
    note taken "${1#./}" "$2 bytes"
}

# choose FIND-ARGUMENTS...: Select logs for the archive, newest first. The size limit favors those that are selected early.
# The program that masks them applies that limit, because only it learns the size of a journal's table.
choose() {
    bounded 30 "$work/found" /dev/null find "$@" -xdev -type f ! -path '*[[:cntrl:]]*' -printf '%T@ %s ./%p\n'
    [ -s "$work/found" ] || return 0
    sort -rn "$work/found" >"$work/sorted"
    while read -r _ size path; do
        case $path in
        # Login records have no free text, and the nightly check has already masked its baselines.
        # They are counted before all logs, so they must leave room for those.
        */wtmp | */wtmp.db | *.baseline) take_room "${path#./}" "$size" $((most / 2)) && add_in_place "$path" "$size" ;;
        *) printf '%s %s\n' "$size" "${path#./}" >>"$work/chosen-logs" ;;
        esac
    done <"$work/sorted"
}

# take_room PATH BYTES MOST_KIB: Count a file toward the size limit. If it does not fit, note that and fail.
take_room() {
    if [ $((taken + $2 / 1024)) -gt "$3" ]; then
        note 'left out' "$1" "the size limit was reached ($limited_by)"
        return 1
    fi
    taken=$((taken + $2 / 1024))
}

# keep_private PATH BYTES WHY: Put a log that could not be masked into the private archive. One that was rotated away is only noted.
keep_private() {
    if ! [ -r "$1" ]; then
        note failed "$1" 'the log could not be read'
    elif take_room "$1" "$2" "$most"; then
        printf './%s\0' "$1" >>"$work/private"
        note private "$1" "the log could not be masked, because $3"
    fi
}

# List each selected log for the archive or for the private one. Only a copy that was reported as masked gets into the archive.
list_logs() {
    if ! [ -s "$work/results" ]; then
        sed 's/^\([0-9]*\) \(.*\)/private\t\1\t\2\tPerl failed/' "$work/chosen-logs" >"$work/results"
    fi
    tab=$(printf '\t')
    while IFS=$tab read -r outcome size path problem; do
        case $outcome in
        private) keep_private "$path" "$size" "$problem" ;;
        'left out') note 'left out' "$path" "the size limit was reached ($limited_by)" ;;
        taken) add_copy taken "$path" "$size" "$size bytes" ;;
        masked) add_copy masked "$path" "$size" "$size bytes, in which passwords, keys, tokens or notes were masked" ;;
        cut) add_copy cut "$path" "$size" "only the newest $((size / 1024)) KiB were collected because the size limit was reached ($limited_by)" ;;
        esac
    done <"$work/results"
}

# add_copy OUTCOME PATH BYTES WHY: Add the masked copy of a log to the archive.
add_copy() {
    printf './%s\0' "$2" >>"$work/copied-logs"
    taken=$((taken + $3 / 1024))
    note "$1" "$2" "$4"
}

# Print the first day of each boot whose clock began on an earlier day than the boot before it had reached.
days_of_misdated_boots() {
    awk '$1 ~ /^-?[0-9]+$/ && $4 ~ /^[0-9]+-[0-9]+-[0-9]+$/ {
        if ($4 < reached && !seen[$4]++) print $4
        if ($(NF - 2) > reached) reached = $(NF - 2)
    }' "$gathered/commands/journal-boots.txt" 2>/dev/null
}

# With a dead clock battery, a boot gives an old time to its own journals and to the one that a power cut had left open.
misdated_journals() {
    for day in $(days_of_misdated_boots | tail -n 3); do
        choose var/log/journal -name 'system*.journal*' -newermt "$day" ! -newermt "$day +7 days" ! -newermt "@$since"
    done
}

logs() {
    for list in logs chosen-logs copied-logs private; do : >"$work/$list"; done
    choose sys/fs/pstore var/lib/systemd/pstore -size -1024k
    choose var/log/pve/tasks -maxdepth 1 \( -name index -o -name index.1 -o -name active \)
    # The current journal comes before all that can be large, because it has the newest evidence.
    choose run/log/journal var/log/journal -name system.journal -newermt "@$since"
    choose var/lib/pveforensics/check/baselines -name '*.baseline'
    choose var/log/pve/replicate var/log/corosync
    choose var/log -maxdepth 1 \( -name wtmp -o -name wtmp.db -o -name 'dpkg.log' -o -name 'dpkg.log.1' \)
    choose var/log/apt \( -name history.log -o -name 'history.log.[12]*' -o -name term.log -o -name 'term.log.1*' \)
    choose var/lib/wtmpdb -name wtmp.db # In newer versions of wtmpdb, this is a link to var/log/wtmp.db.
    choose var/log/pve/tasks -mindepth 2 -newermt "@$since"
    choose var/log/vzdump -name '*.log' -newermt "@$since"
    choose var/crash -name 'dmesg.*' -size -10240k
    choose run/log/journal var/log/journal \( -name '*.journal' -o -name '*.journal~' \) ! -name system.journal -newermt "@$since"
    misdated_journals
    choose var/log -maxdepth 1 \( -name 'syslog*' -o -name 'messages*' -o -name 'daemon.log*' -o -name 'kern.log*' \
        -o -name 'user.log*' -o -name 'pve-firewall.log*' \) -newermt "@$since"
    # Ceph monitors log health changes here, not in the journal. ceph.audit.log stays on the node, because it can contain keys.
    choose var/log/ceph -maxdepth 1 -name 'ceph.log*' -newermt "@$since"
    if [ -n "$access" ]; then
        choose var/log/pveproxy var/log -maxdepth 1 \( -name 'access.log*' -o -name 'auth.log*' \) -newermt "@$since"
    else
        note 'left out' 'var/log/pveproxy/access.log, var/log/auth.log' 'these logs contain IP addresses and user names (use --access-logs to include them)'
    fi
}

# --- the node ------------------------------------------------------------------------------------

# ifupdown2 copies the network configuration at each run. Take the last copy of each version that has since been replaced.
earlier_network_files() {
    [ -d var/log/ifupdown2 ] || return 0
    bounded 5 "$work/found" /dev/null find etc/network var/log/ifupdown2 -xdev -type f -size -1024k \
        -regex '[A-Za-z0-9/_.:-]*/interfaces\(\.d/[A-Za-z0-9_.-]*\)?' -printf '%p %Ts/%s/%f\n'
    [ "$code" = 0 ] || note failed var/log/ifupdown2 "the copies could not be listed (exit status $code)"
    sort -t _ -k 1,1 -k 4,4nr "$work/found" | awk '!seen[$2]++ && /^var/ { print $1 }' >"$work/earlier"
    # shellcheck disable=SC2046  # the names have no spaces or wildcards
    [ ! -s "$work/earlier" ] || take $(cat "$work/earlier")
}

files() {
    earlier_network_files
    take etc/hostname etc/hosts etc/timezone etc/localtime etc/os-release etc/debian_version etc/fstab etc/resolv.conf \
        etc/corosync/corosync.conf etc/network/interfaces etc/network/interfaces.d/* etc/default/pve-ha-manager etc/modprobe.d/*.conf \
        etc/systemd/journald.conf etc/systemd/journald.conf.d/*.conf etc/systemd/timesyncd.conf etc/chrony/chrony.conf \
        etc/cron.d/pve-zsync etc/vzdump.conf etc/multipath.conf var/lib/pve-zsync/sync_state \
        var/lib/pve-manager/pve-replication-state.json proc/cmdline proc/loadavg proc/mdstat proc/meminfo proc/pressure/* \
        proc/self/mounts proc/net/bonding/* sys/class/watchdog/watchdog*/identity sys/class/watchdog/watchdog*/timeout \
        etc/machine-id sys/class/dmi/id/bios_version etc/frr/frr.conf etc/frr/frr.conf.local etc/frr/daemons \
        etc/default/pveproxy etc/default/grub etc/network/interfaces.new etc/network/interfaces.dpkg-old etc/modprobe.d/*.conf.dpkg-old \
        etc/default/pve-ha-manager.dpkg-old etc/default/grub.dpkg-old etc/default/grub.ucf-old etc/systemd/journald.conf.dpkg-old
    note 'left out' 'etc/pve/priv, etc/corosync/authkey, *.key, user.cfg' 'these files contain secrets'
    note 'left out' 'var/lib/pve-cluster/config.db' 'the database contains the secrets of /etc/pve'
}

# Every node has the ceph command, but only a node with a Ceph configuration has a cluster to query.
ceph_commands() {
    if ! [ -L etc/ceph/ceph.conf ] && ! [ -f etc/ceph/ceph.conf ]; then
        note absent commands/ceph-status.txt 'Ceph is not configured'
        return
    fi
    run_pve ceph-status 20 ceph --connect-timeout 10 status
    [ "$code" != 0 ] || remember ceph-answers
    run_pve ceph-health-detail 20 ceph --connect-timeout 10 health detail
    run_pve ceph-osd-tree 20 ceph --connect-timeout 10 osd tree
    run_pve ceph-osd-pools 20 ceph --connect-timeout 10 osd pool ls detail
}

# Disks behind a RAID controller share one device, and only their type (such as megaraid,3) tells them apart.
# Other types are not passed on, because the scan lists SATA disks as scsi, which would hide their attributes.
disk_commands() {
    run smartctl-scan 20 smartctl --scan
    sed -n -E 's|^(/dev/[A-Za-z0-9/_-]+) (-d ([a-z0-9+]+,[0-9,/]+) )?.*|\1 \3|p' "$gathered/commands/smartctl-scan.txt" 2>/dev/null |
        head -n 64 >"$work/disks"
    while read -r disk type; do
        run "smartctl-$(printf %s "${disk#/dev/}${type:+-$type}" | tr /, '[-*]')" 10 \
            smartctl -n standby -H -i -A -l error -l devstat ${type:+-d "$type"} "$disk"
    done <"$work/disks"
}

# Succeed if a pattern has matched a file.
exists() { [ -e "$1" ]; }

# These queries answer what a report would otherwise ask the administrator to check.
detail_commands() {
    most_bytes=1048576
    if [ -f etc/corosync/corosync.conf ]; then
        # The whole map would include totem.key.
        run corosync-cmapctl 10 corosync-cmapctl totem.config_version runtime.config.totem. runtime.members.
        run corosync-stats 10 corosync-cmapctl -m stats stats.knet. stats.srp. stats.schedmiss.
    fi
    if grep -Eqs '^[[:space:]]*device[[:space:]]*\{' etc/corosync/corosync.conf; then
        run qdevice-status 10 corosync-qdevice-tool -sv
    fi
    if exists sys/class/watchdog/watchdog*/bootstatus; then
        run watchdog-bootstatus 5 grep -H -e '^[0-9]' -e '^btime' sys/class/watchdog/watchdog*/bootstatus proc/stat
    fi
    if exists sys/devices/system/edac/mc/mc*/ce_count; then
        run edac-counters 5 grep -r --include='[cu]e_count' --include='dimm_[cu]e_count' --include=dimm_label \
            --exclude-dir='csrow*' . sys/devices/system/edac/mc
    fi
    if [ -d sys/module/zfs ]; then
        # The other lines can hold the values of properties and parts of damaged blocks.
        run zpool-events 10 sh -c "zpool events -v | grep -E '^TIME |^[A-Z].* [a-z]+\.fs\.zfs\.[a-z_.]+$|^ +(pool|vdev_path) = \"'"
    fi
    if grep -qs '^router openfabric' etc/frr/frr.conf; then
        run fabric-neighbors 10 vtysh -c 'show openfabric interface' -c 'show openfabric neighbor'
    fi
    if is_known ceph-answers; then
        run_pve ceph-osd-df 15 ceph --connect-timeout 10 osd df tree
        run_pve ceph-crashes 15 ceph --connect-timeout 10 crash ls
    fi
    most_bytes=$OUTPUT_BYTES
}

# ha-manager only formats manager_status and lrm_status. It takes long to load, so that it often times out on a busy node.
ha_commands() {
    if [ -s "$gathered/etc/pve/ha/manager_status" ] && ! is_known command-stopped && ! has_spare_capacity; then
        note 'left out' commands/ha-manager-status.txt 'the node is busy, and etc/pve/ha/manager_status has the same facts'
    elif [ -s "$gathered/etc/pve/.members" ] && ! [ -d "$gathered/etc/pve/ha" ]; then
        note absent commands/ha-manager-status.txt 'HA is not configured'
    else
        run_pve ha-manager-status 30 ha-manager status -v
    fi
}

# Succeed if pmxcfs responds, and nothing shows a cluster. corosync keeps running after its configuration was deleted.
is_single_node() {
    [ -s "$gathered/etc/pve/.members" ] && ! grep -qs '"cluster"' "$gathered/etc/pve/.members" &&
        ! [ -f etc/corosync/corosync.conf ] && ! [ -f "$gathered/etc/pve/corosync.conf" ] &&
        ! grep -qs ' corosync$' "$gathered/commands/processes.txt"
}

corosync_commands() {
    if is_single_node; then
        note absent commands/pvecm-status.txt 'no cluster is configured'
        return
    fi
    run_pve pvecm-status 10 pvecm status
    run corosync-quorumtool 10 corosync-quorumtool -siH
    run corosync-cfgtool-s 10 corosync-cfgtool -s
    run corosync-cfgtool-n 10 corosync-cfgtool -n
    [ ! -f etc/corosync/corosync.conf ] || run_pve pvecm-nodes 10 pvecm nodes
}

cluster_commands() {
    corosync_commands
    ha_commands
}

system_commands() {
    run journal-boots 30 journalctl --list-boots --no-pager
    run last 15 last -xFw
    run timedatectl 10 timedatectl
    run chronyc-tracking 10 chronyc -n tracking
    run chronyc-sources 10 chronyc -n sources
    harmless_code=3 # A unit is not running, such as corosync on a single node.
    run systemctl-status 20 systemctl status corosync pve-cluster pve-ha-lrm pve-ha-crm watchdog-mux pvestatd pveproxy \
        pvedaemon pvescheduler pve-firewall pve-guests --no-pager --full -n 20
    harmless_code=0
    run systemctl-failed 15 systemctl list-units --failed --no-pager
    run dmesg 10 dmesg
    run pveversion 20 pveversion -v
    run_pve pvesr-list 20 pvesr list
    run_pve storage-usage 20 pvesh get /cluster/resources --type storage --output-format json-pretty # As pvestatd last reported it.
    if [ -s "$gathered/etc/pve/sdn/zones.cfg" ]; then
        run_pve sdn-zones 20 pvesh get /nodes/localhost/sdn/zones --output-format json-pretty
    fi
}

# These share a group, so that a hung storage gets only one query at a time.
guest_and_storage_commands() {
    run_pve qm-list 20 qm list
    run_pve pct-list 20 pct list
    run zpool-status 20 zpool status
    run zpool-list 20 zpool list
    run zfs-list 20 zfs list -p -t filesystem,volume -o name,used,avail,refer,written,guid,origin
    run zfs-snapshots 60 zfs list -p -t snapshot -o name,guid,creation,used,refer
    # /etc/pve is a FUSE mount.
    if is_known pve-hangs; then run df-local 10 df -lT -x fuse; else run df-local 10 df -lT; fi
    run lvs 20 lvs
    run pvs 20 pvs
    run lsblk 10 lsblk --ascii -o NAME,MAJ:MIN,TYPE,SIZE,FSTYPE,MOUNTPOINT,MODEL
    run multipath 20 multipath -ll
    run iscsi-sessions 10 iscsiadm -m session -P 1
    ceph_commands
}

network_commands() {
    run ip-address 10 ip -details -statistics address
    run ip-route 10 ip route
    run ip-route6 10 ip -6 route
    run ip-neighbors 10 ip neigh
    network_queries
    run lspci 10 lspci -nn
    for card in sys/class/net/*/device; do
        [ -e "$card" ] || continue
        card=${card%/device}
        run "ethtool-${card##*/}" 10 ethtool "${card##*/}"
        run "ethtool-${card##*/}-counters" 10 ethtool -S "${card##*/}"
        run "ethtool-${card##*/}-driver" 10 ethtool -i "${card##*/}"
    done
}

bmc_commands() {
    run ipmitool-sel 60 ipmitool sel elist
    run ipmitool-time 20 ipmitool sel time get
}

# The cluster commands are the most important, so they run first, before the total time limit is reached.
# Do not add wdctl, because opening the watchdog device arms it.
# Do not add pvesm, because it activates every enabled storage: it mounts shares and imports pools.
# Do not add pvesr status, because it takes a cluster lock and can rewrite replication.cfg. The state file has the same facts.
# Do not add pvereport, because it runs pvesm.
commands() {
    run processes 10 ps -eo pid,ppid,stat,etimes,wchan:32,comm # This runs before any of our own commands can hang.
    write_queries
    together cluster_commands system_commands guest_and_storage_commands software_queries trace_queries
    # These run alone, so that they show no lock of our own commands, and whether /etc/pve still responds.
    run_pve cluster-locks 10 ls -l --time-style=full-iso etc/pve/priv/lock
    # Do not use lslocks, because it accesses the open files of each lock holder, which can be on a hung storage.
    run guest-locks 10 sh -c "find run/lock -maxdepth 2 \( -name 'lock-*' -o -name 'pve-config-*.lock' \) -printf '%D %i %p\n'; cat proc/locks"
    run_pve certificate 10 openssl x509 -noout -subject -enddate -in "etc/pve/nodes/$node/pve-ssl.pem"
    together network_commands guest_queries access_queries bmc_commands disk_commands
    detail_commands
}

# Compress a tar stream that has blocks of 512 bytes, without its end marker. Such parts can be concatenated into one archive.
COMPRESS_PART='head -c -1024 | gzip'

# A node that sends its archive to a program sends the private archive after this line.
PRIVATE_BEGINS=pveforensics-private-begins

# pack ARGUMENTS...: Write an archive to standard output, with the files in a directory that is named after the node.
pack() {
    if [ -n "$as_part" ]; then set -- -b 1 -I "$COMPRESS_PART" "$@"; else set -- -z "$@"; fi
    exec timeout -k 5 1800 tar -c --owner=0 --group=0 --numeric-owner --ignore-failed-read --warning=no-file-changed \
        --sort=name --transform "s,^\\./,$node/,S" "$@"
}

# Run pack and wait for it. tar exits with status 1 if a file grew while it was being read, which is not an error.
packed() {
    pack "$@" &
    adopt
    await
    [ "$code" -le 1 ]
}

# Sorting puts the manifest first, so that a reader knows which of the following files are exact copies.
pack_node() {
    packed -C "$work/archive" "$node" --no-recursion --null -C "$work/copies" -T "$work/copied-logs" -C "$root" -T "$work/logs"
}

pack_private() { packed --no-recursion --null -C "$root" -T "$work/private"; }

logs_and_metrics() {
    require_space
    deadline=$(($(now) + 120))
    logs
    mask_gathered
    list_logs
    deadline=$(($(now) + 120))
    metrics
}

# Name the commands that did not finish. A warning is also shown by the node that collects the cluster.
warn_of_timeouts() {
    unfinished=$(awk -F '\t' '$1 ~ /^(limit|hangs|skipped)$/ && gsub(/^commands\/|\.txt$/, "", $2) {
        if (++count <= 5) names = names (count > 1 ? ", " : "") $2
    } END { if (count) print names (count > 5 ? " and " count - 5 " more" : "") }' "$base/collect/manifest.tsv")
    [ -z "$unfinished" ] || say "Warning: These commands timed out or were skipped after a timeout: $unfinished."
}

# Say which limit has cost logs, and how to raise it.
warn_of_size_limit() {
    grep -q "/log/.*($limited_by)\$" "$base/collect/manifest.tsv" || return 0
    if [ "$limited_by" = "$FREE_SPACE" ]; then
        say "Warning: Some logs were left out, because the free space limits them to $((most / 1024)) MiB. Set TMPDIR and -o to directories with more space."
    else
        say "Warning: Some logs were left out, because --max-size limits them to $((most / 1024)) MiB."
    fi
}

collect_node() {
    open_output "$node"
    fit_logs "$work" 1
    [ -z "$part" ] || fit_logs "$part" 1
    base=$work/archive/$node
    gathered=$work/gathered
    most_bytes=$OUTPUT_BYTES
    readonly work root node base gathered output since access most limited_by total longest
    mkdir -p "$base/collect" "$base/commands" "$gathered/commands" "$work/masked" "$work/copies"
    : >"$work/gathered.list"
    cd "$root" || fail 1 "Cannot change to the directory $root."
    {
        printf '# pveforensics collect @VERSION@ on %s\n# began %s\n' "$node" "$(stamp)"
        printf 'outcome\twhat\twhy\n# schema: pveforensics.collect/2\n'
    } >"$base/collect/manifest.tsv"
    say "Collecting evidence from $node. The commands take up to $total seconds."
    files
    etc_pve
    commands
    logs_and_metrics
    printf '# ended %s\n' "$(stamp)" >>"$base/collect/manifest.tsv"
    warn_of_size_limit
    warn_of_timeouts
    require_space
    write_archive pack_node
    [ ! -s "$work/private" ] || write_private_archive pack_private "$node"
    say "Items that could not be collected: $(grep -c -e '^failed' -e '^limit' -e '^hangs' -e '^skipped' "$base/collect/manifest.tsv"). See collect/manifest.tsv in the archive for details."
}
