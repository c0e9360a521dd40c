# --- files -----------------------------------------------------------------------------------------

my ($BLOCK_BYTES, $LONGEST_LINE) = (1 << 18, 64 << 20);
my %PROGRAM_OF_MAGIC = ("\x1f\x8b" => 'gzip', "\xfd7zXZ\0" => 'xz', "\x28\xb5\x2f\xfd" => 'zstd', 'BZh' => 'bzip2', "\x04\x22\x4d\x18" => 'lz4');
# What is left of the size limit, and what the copy that is being written may take.
my $room_bytes = $room_kib * 1024;
my $most_copy_bytes;
my $TOO_LARGE = "its copy is too large\n";

sub open_file {
    open(my $file, '<', $_[0]) or die "it could not be opened ($!)\n";
    return $file;
}

sub create_file {
    my ($path) = @_;
    mkdir substr($path, 0, $-[0]) while $path =~ m{(?<=.)/}g;
    open(my $file, '>', $path) or die "its copy could not be created ($!)\n";
    return $file;
}

sub close_file { close $_[0] or die "its copy could not be written\n" }

sub append {
    my ($file, @texts) = @_;
    print {$file} @texts or die "its copy could not be written ($!)\n";
}

sub append_to_copy {
    my ($copy, @texts) = @_;
    append($copy, @texts);
    die $TOO_LARGE if tell($copy) > $most_copy_bytes;
}

sub write_file {
    my ($path, @texts) = @_;
    my $file = create_file($path);
    append($file, @texts);
    close_file($file);
}

sub read_at {
    my ($file, $offset, $length) = @_;
    sysseek($file, $offset, 0) && defined sysread($file, my $bytes, $length) or die "it could not be read ($!)\n";
    return $bytes;
}

sub lines_in {
    my $file = open_file($_[0]);
    chomp(my @lines = <$file>);
    return @lines;
}

# Start a command whose input or output is a file, and return the pipe at its other end.
sub pipe_with {
    my ($mode, $path, @command) = @_;
    my $pid = open(my $pipe, $mode) // die "$command[0] could not be started ($!)\n";
    return $pipe if $pid;
    my $is_open = $mode eq '-|' ? open(STDIN, '<', $path) : open(STDOUT, '>', $path);
    open(STDERR, '>', '/dev/null');
    exec { $command[0] } @command if $is_open;
    exit 127;
}

sub output_of { return pipe_with('-|', @_) }

# Return the program that has compressed a file, or nothing.
sub compressor_of {
    my $head = read_at(open_file($_[0]), 0, 8);
    return map { $PROGRAM_OF_MAGIC{$_} } grep { index($head, $_) == 0 } keys %PROGRAM_OF_MAGIC;
}

# Call a function with each block of whole lines of a file, until it returns false. Return whether it got all of them.
sub for_each_block {
    my ($path, $program, $function) = @_;
    my $input = $program ? output_of($path, $program, '-dc') : open_file($path);
    my $rest = '';
    while (read($input, $rest, $BLOCK_BYTES, length $rest) // die "it could not be read ($!)\n") {
        my $end = rindex($rest, "\n") + 1;
        die "it is not a text\n" if length $rest > $LONGEST_LINE;
        return 0 if $end && !$function->(substr($rest, 0, $end, ''));
    }
    close $input or die "$program could not unpack it\n";
    return !length $rest || $function->($rest);
}

# Apply a change to a file, and return whether it has changed. The function returns a new change for each pass.
# Most files hold no secret, so they are neither written nor compressed again.
sub change_file {
    my ($path, $new_change) = @_;
    my ($program) = compressor_of($path);
    my $change = $new_change->();
    return 0 if for_each_block($path, $program, sub { $change->($_[0]) eq $_[0] });
    my $output = $program ? pipe_with('|-', "$work/rewritten", $program, '-1', '-c') : create_file("$work/rewritten");
    $change = $new_change->();
    for_each_block($path, $program, sub { print {$output} $change->($_[0]) or die "its copy could not be written\n" });
    close_file($output);
    rename("$work/rewritten", $path) or die "its copy could not be written ($!)\n";
    return 1;
}

# --- main ------------------------------------------------------------------------------------------

my $SETTING_MASK = '(masked)';
# journalctl indents the further lines of a message.
my $INDENTED = qr/^ {20}/;

# Copy a log as it is now, or the whole lines in its last bytes.
sub copy_log {
    my ($log, $target, $last_bytes) = @_;
    my $size = -s $log || 0;
    my $is_cut = $last_bytes && $last_bytes < $size;
    my $copy = create_file($target);
    for (my $offset = $is_cut ? $size - $last_bytes : 0; $offset < $size; $offset += $BLOCK_BYTES) {
        my $block = read_at($log, $offset, $size - $offset < $BLOCK_BYTES ? $size - $offset : $BLOCK_BYTES);
        $is_cut = 0 if $is_cut && $block =~ s/^[^\n]*\n//;
        append($copy, $block) if !$is_cut;
    }
    close_file($copy);
}

# A secret cannot be recognized in an unknown encoding. NUL bytes do not count, because a crash leaves them in a text.
sub require_text {
    my ($block) = @_;
    my $controls = $block =~ tr/\x01-\x06\x0e-\x1a\x1c-\x1f//;
    die "it is not a text\n" if $controls > 4 && $controls > length($block) / 25;
    return $block;
}

# A shorter end of a log is not worth keeping. The end of each older journal would be a shorter scrap between gaps.
my $LEAST_END_BYTES = 16 << 10;
my $journals_to_cut = 3;

# Copy a text log, or else the end of a current one. Return `taken`, `cut` or `left out`.
# An end takes at most half of the room, so that the following logs still have some.
sub copy_text {
    my ($original, $log) = @_;
    my $fits = (-s $original || 0) <= $room_bytes;
    my $can_be_cut = $log->{path} =~ m{/syslog$|/messages$|\.log$} && $room_bytes / 2 >= $LEAST_END_BYTES;
    return 'left out' if !$fits && !$can_be_cut;
    copy_log($original, $log->{copy}, $fits ? 0 : int($room_bytes / 2));
    return $fits ? 'taken' : 'cut';
}

# Return whether the table of a journal's last bytes, or with 0 of all, fits into this many bytes.
sub fits_as_table {
    (my ($original, $log, $last_bytes), $most_copy_bytes) = @_;
    return 1 if eval { export_journal($original, $log->{copy}, $last_bytes); 1 };
    die $@ if $@ ne $TOO_LARGE;
    unlink $log->{copy};
    return 0;
}

# Do for a journal what copy_text does. Only writing a table shows its size, which is usually a fraction of the journal's.
sub copy_journal {
    my ($original, $log) = @_;
    return 'taken' if fits_as_table($original, $log, 0, $room_bytes);
    return 'left out' if $log->{path} !~ m{/system[^/]*$} || $room_bytes / 2 < $LEAST_END_BYTES || $journals_to_cut-- <= 0;
    my $last_bytes = -s $original;
    while (($last_bytes = int($last_bytes * 3 / 4)) >= $LEAST_END_BYTES) {
        return 'cut' if fits_as_table($original, $log, $last_bytes, $room_bytes / 2);
    }
    return 'left out';
}

# Make the masked copy of a log as far as it fits, and note whether it has changed.
sub mask_log {
    my ($log) = @_;
    my $original = open_file($log->{path});
    my $is_journal = $log->{is_journal} = $log->{path} =~ m{/log/journal/.*\.journal~?$};
    my $is_task_log = $log->{path} =~ m{/log/pve/tasks/};
    $log->{name} .= '.tsv' if $is_journal;
    $log->{copy} = "$work/copies/$log->{name}";
    $log->{modified} = (stat $original)[9];
    $log->{outcome} = ($is_journal ? \&copy_journal : \&copy_text)->($original, $log);
    return if $log->{outcome} eq 'left out';
    my $continues = $is_journal ? qr/^/ : $is_task_log ? qr/^(?!TASK )/ : $INDENTED;
    my %file = (mask => $MASK, continues => $continues, is_journal => $is_journal, is_task_log => $is_task_log);
    my $new_masker = sub {
        my $masker = block_masker(%file);
        return $is_journal ? $masker : sub { $masker->(require_text($_[0])) };
    };
    $log->{is_masked} = change_file($log->{copy}, $new_masker);
    $room_bytes -= -s $log->{copy} || 0;
}

sub has_copy { return !$_[0]{problem} && $_[0]{outcome} ne 'left out' }

# Run a step on a log. A failure or the time limit costs only the copy of this log.
sub try_step {
    my ($log, $deadline, $step) = @_;
    my $is_done = eval {
        local $SIG{ALRM} = sub { die "the time limit was reached\n" };
        my $left = $deadline - time;
        $SIG{ALRM}->() if $left <= 0;
        alarm $left;
        $step->($log);
        alarm 0;
        1;
    };
    alarm 0;
    return if $is_done;
    $log->{problem} = $@ =~ s/\s+/ /gr =~ s/ $//r;
    unlink grep { defined } $log->{copy}, "$work/rewritten";
}

sub mask_setting {
    my ($path) = @_;
    # The cluster log is JSON, and has a filter of its own for notes.
    my $keeps_notes = $path =~ /cluster-?log(?:\.txt)?$/;
    change_file($path, sub { block_masker(mask => $SETTING_MASK, keeps_notes => $keeps_notes, continues => $INDENTED) });
}

# Print the outcome, the size, the name in the archive and the problem of a log.
sub print_result {
    my ($log) = @_;
    my @result = ($log->{problem} ? 'private' : 'left out', $log->{size}, $log->{path}, $log->{problem} // '');
    if (has_copy($log)) {
        utime($log->{modified}, $log->{modified}, $log->{copy});
        my $outcome = $log->{is_masked} && $log->{outcome} eq 'taken' ? 'masked' : $log->{outcome};
        @result = ($outcome, -s $log->{copy} || 0, $log->{name}, '');
    }
    print join("\t", @result), "\n";
}

sub main {
    local $SIG{PIPE} = sub { };
    my @gathered = lines_in("$work/gathered.list");
    mask_setting("$work/masked/$_") for grep { !m{^commands/} } @gathered;
    remember_names(join "\n", lines_in("$work/masked/$_")) for grep { m{^etc/} } @gathered;
    mask_setting("$work/masked/$_") for grep { m{^commands/} } @gathered;
    my @logs = map { /^(\d+) (.*)/s ? { size => $1, path => $2, name => $2 } : () } lines_in($log_list);
    my $deadline = time + $seconds;
    for my $log (@logs) {
        try_step($log, $deadline, \&mask_log);
        $room_bytes -= $log->{size} if $log->{problem} && $log->{size} <= $room_bytes;    # It goes into the private archive.
    }
    forget_names_of_services();
    if (%known) {
        my ($in_settings, $in_logs) = map { known_secret_masker($_) } $SETTING_MASK, $MASK;
        change_file("$work/masked/$_", sub { $in_settings }) for @gathered;
        my $in_tables = sub { mask_fields_of_rows($_[0], $in_logs) };
        my $mask_again = sub {
            my ($log) = @_;
            $log->{is_masked} = 1 if change_file($log->{copy}, sub { $log->{is_journal} ? $in_tables : $in_logs });
        };
        try_step($_, $deadline + $seconds / 2, $mask_again) for grep { has_copy($_) } @logs;
    }
    print_result($_) for @logs;
    close STDOUT or die "The results could not be written: $!\n";
}

main();
