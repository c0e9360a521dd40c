# --- background processes ------------------------------------------------------------------------

# on_signal COMMANDS: Run the commands once when the script is interrupted or loses its connection.
on_signal() {
    # shellcheck disable=SC2064  # the commands are inserted now
    trap "trap '' HUP INT PIPE TERM; $1" HUP INT PIPE TERM
}

# Add the process that was just started in the background to $child, the list of processes that an interrupt stops.
adopt() { child=${child:+$child }$! adopted=$!; }

# Succeed if the only process in $child has not ended. This needs no file, so it also works on a full disk.
is_running() { kill -0 "$child" 2>/dev/null; }

# Wait for the only process in $child, and set $code to its exit status.
await() {
    wait "$child" 2>/dev/null
    code=$? child=''
}

# Send TERM to each process in $child, and succeed if any still exists.
# timeout leads a process group, which gets the signal too: if timeout is signaled while it starts its command, it exits without it.
signal_children() {
    remaining=''
    for pid in $child; do
        if kill -s TERM -- "-$pid" 2>/dev/null || kill -s TERM "$pid" 2>/dev/null; then remaining="$remaining $pid"; fi
    done
    child=$remaining
    [ -n "$child" ]
}

# Stop the background processes and wait until they have ended, unless they hang in the kernel.
stop_children() {
    # The interrupt can arrive between the start of a process and `adopt`.
    [ "${!:-}" = "$adopted" ] || adopt
    # The signal is repeated, because a shell that has just been forked can lose it.
    ticks=0
    while signal_children && [ "$ticks" -lt 100 ]; do
        sleep 0.05
        ticks=$((ticks + 1))
    done
}
