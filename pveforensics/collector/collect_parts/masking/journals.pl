# --- journals --------------------------------------------------------------------------------------

# A journal becomes a table with a row for each entry. docs/reference/stored-formats.md describes it.
# journalctl would stop at a broken link between entries, which a crash leaves. So the entries are found by their shape, with the
# conditions of sources/logs/journal/carve.py.
my @COLUMNS = qw(_SOURCE_REALTIME_TIMESTAMP _SOURCE_MONOTONIC_TIMESTAMP _HOSTNAME SYSLOG_IDENTIFIER _COMM _PID SYSLOG_PID
    _SYSTEMD_UNIT PRIORITY MESSAGE);
my %COLUMN_OF = map { $COLUMNS[$_] => $_ + 1 } 0 .. $#COLUMNS;
# What an item refers to if it has no column: a field that stays on the node, a compressed one, or damage.
my ($OTHER_FIELD, $PACKED_FIELD, $NO_FIELD) = (0, @COLUMNS + 1, @COLUMNS + 2);

my $REGULAR = { data_head => 64, item_bytes => 16, items => '(a8 x8)*', offset => 'Q<' };
my $COMPACT = { data_head => 72, item_bytes => 4, items => '(a4)*', offset => 'V' };
my ($IS_COMPACT, $ENTRY_HEAD, $ENTRY_TYPE) = (16, 64, pack('Q<', 3));
my ($EARLIEST_US, $LATEST_US) = (978_307_200_000_000, 4_985_971_200_000_000);
my ($WINDOW_BYTES, $LARGEST_ENTRY, $LARGEST_PACKED, $LARGEST_FIELD) = (1 << 18, 1 << 20, 1 << 20, 64 << 20);
my ($USUAL_FIELD, $MOST_CACHED_FIELDS) = (256, 20_000);
# The type and the flags of a DATA object, its size and hash, four aligned offsets and a count.
my $ALIGNED = join '', map { sprintf '\x%02x', 8 * $_ } 0 .. 31;
my $DATA_HEAD = qr/^\x01[\0-\x07]\0{6}.{16}(?:[$ALIGNED].{5}\0\0){4}.{5}\0{3}/s;

my %ESCAPE = ("\\" => '\\\\', "\t" => '\t', "\n" => '\n', "\0" => '\0');
my %UNESCAPE = reverse %ESCAPE;
sub escaped   { return $_[0] =~ s/([\\\t\n\0])/$ESCAPE{$1}/gr }
sub unescaped { return $_[0] =~ s/(\\[\\tn0])/$UNESCAPE{$1}/gr }

# The journal that is being exported, and the part of it that is in memory.
my ($journal, $journal_bytes, $layout, $window, $window_start);
# The column and the value of the fields that entries have referred to, and the compressed ones by their flag.
my (%column, %value, %packed, $failed_fields);

sub bytes_at {
    my ($offset, $length) = @_;
    my $start = $offset - $window_start;
    return substr($window, $start, $length) if $start >= 0 && $start + $length <= length $window;
    return read_at($journal, $offset, $length);
}

# Return the facts of a journal's header, or nothing if it is damaged.
sub journal_header {
    my $head = read_at($journal, 0, 208);
    return if length $head < 208 || $head !~ /^LPKSHHRH/;
    my (%header, $head_size, $arena_size);
    (@header{qw(compatible incompatible state)}, $head_size, $arena_size, @header{qw(tail entries)}) =
        unpack('x8 V V C x71 Q< Q< x32 Q< x8 Q<', $head);
    return (%header, stated_size => sprintf('%.0f', $head_size + $arena_size));
}

# Return the offset, the size and the first columns of each entry that begins in the window.
sub entries_in_window {
    my ($position, @entries) = (-1);
    while (($position = index($window, $ENTRY_TYPE, $position + 1)) >= 0 && $position < $WINDOW_BYTES) {
        next if $position % 8 || $position + $ENTRY_HEAD > length $window;
        my ($size, $number, $realtime, $monotonic, $boot) = unpack('(Q<)4 H32', substr($window, $position + 8, 48));
        my $offset = $window_start + $position;
        next if $size <= $ENTRY_HEAD || $size > $LARGEST_ENTRY || $offset + $size > $journal_bytes;
        next if ($size - $ENTRY_HEAD) % $layout->{item_bytes} || !$number || $number >> 48 || $monotonic >> 53;
        next if $realtime < $EARLIEST_US || $realtime >= $LATEST_US || $boot eq '0' x 32;
        push @entries, [$offset, $size, "$realtime\t$monotonic\t$boot"];
    }
    return @entries;
}

# Keep the value of a field if it has a column, and return that column.
sub store_field {
    my ($item, $payload) = @_;
    my $sign = index($payload, '=');
    my $wanted = $sign > 0 && $COLUMN_OF{ substr($payload, 0, $sign) } or return $column{$item} = $OTHER_FIELD;
    my $text = substr($payload, $sign + 1);
    if ($text =~ tr/\\\t\n\0//) {
        # A damaged size can reach into the next objects, which may be fields that must stay on the node.
        $text =~ s/[\x01-\x07][\0-\x04]\0{6}[^\0].{2}\0{5}.*//s;
        $text = escaped($text);
    }
    $value{$item} = $text;
    return $column{$item} = $wanted;
}

# Read the field that an item of an entry refers to, and return its column. A compressed one is only noted.
sub load_field {
    my ($item) = @_;
    my $offset = unpack($layout->{offset}, $item) & ~7;
    my $head = $layout->{data_head};
    my $object = $offset + $head < $journal_bytes ? bytes_at($offset, $USUAL_FIELD) : '';
    my ($compression, $size) = $object =~ $DATA_HEAD ? unpack('x C x6 Q<', $object) : (0, 0);
    return $column{$item} = $NO_FIELD if $size <= $head || $offset + $size > $journal_bytes;
    my $is_too_large = $size > ($compression ? $LARGEST_PACKED : $LARGEST_FIELD);
    $object = bytes_at($offset, $size) if $size > $USUAL_FIELD && !$is_too_large;
    my $payload = substr($object, $head, $size - $head);
    return store_field($item, $payload) if !$compression;
    if ($is_too_large) { $failed_fields++ } else { push @{ $packed{$compression} }, [$item, $payload] }
    return $column{$item} = $PACKED_FIELD;
}

# Return the content of an LZ4 block that follows its size, or nothing if it is damaged. The program lz4 reads no bare blocks.
sub unpack_lz4 {
    my ($block) = @_;
    my ($size, $position, $text) = (unpack('Q<', $block) // 0, 8, '');
    my $length_from = sub {
        my ($length) = @_;
        my $more = $length == 15 ? 255 : 0;
        $length += $more = vec($block, $position++, 8) while $more == 255;
        return $length;
    };
    return if $size > $LARGEST_FIELD;
    while ($position < length $block && length $text <= $size) {
        my $token = vec($block, $position++, 8);
        my $literals = $length_from->($token >> 4);
        return if $position + $literals > length $block;
        $text .= substr($block, $position, $literals);
        $position += $literals;
        last if $position + 2 > length $block;
        my $distance = unpack('v', substr($block, $position, 2));
        $position += 2;
        my $repeated = 4 + $length_from->($token & 15);
        return if !$distance || $distance > length $text;
        $text .= substr(substr($text, -$distance, $repeated) x (1 + $repeated / $distance), 0, $repeated);
    }
    return $size && length $text == $size ? $text : ();
}

# One run of a program unpacks many fields, between which stands a compressed text that no field has.
my $SEPARATOR = join '', map { chr(97 + rand 26) } 1 .. 32;
my %packed_separator;

sub unpack_with {
    my ($program, @fields) = @_;
    $packed_separator{$program} //= qx(printf %s $SEPARATOR | $program -c 2>/dev/null);
    die "$program is not installed\n" if !length $packed_separator{$program};
    while (@fields) {
        write_file("$work/fields", map { ($_->[1], $packed_separator{$program}) } @fields);
        my $output = output_of("$work/fields", $program, '-dc');
        local $/ = $SEPARATOR;
        while (@fields && defined(my $payload = <$output>)) {
            store_field(shift(@fields)->[0], $payload) if chomp $payload;
        }
        close $output;
        # The program stops at a damaged field.
        $failed_fields++ if shift @fields;
    }
}

sub unpack_fields {
    my ($xz, $lz4, $zstd) = map { delete $packed{$_} // [] } 1, 2, 4;
    unpack_with('xz', @$xz) if @$xz;
    unpack_with('zstd', @$zstd) if @$zstd;
    for my $field (@$lz4) {
        my ($payload) = unpack_lz4($field->[1]);
        if (defined $payload) { store_field($field->[0], $payload) } else { $failed_fields++ }
    }
    $failed_fields += @$_ for values %packed;
    %packed = ();
}

# Return the rows of the entries of which at least half of the items refer to fields.
sub rows_of {
    my @entries = @_;
    %column = %value = () if keys %column > $MOST_CACHED_FIELDS;
    for my $entry (@entries) {
        my @items = unpack($layout->{items}, bytes_at($entry->[0] + $ENTRY_HEAD, $entry->[1] - $ENTRY_HEAD));
        # Of two equal fields, the first counts, so it is assigned last.
        push @$entry, scalar @items, [reverse grep { $column{$_} // load_field($_) } @items];
    }
    unpack_fields();
    my @rows;
    for my $entry (@entries) {
        my (undef, undef, $times, $item_count, $items) = @$entry;
        my @row = ('') x (@COLUMNS + 1);
        @row[@column{@$items}] = @value{@$items};
        next if $#row == $NO_FIELD && 2 * grep({ $_ == $NO_FIELD } @column{@$items}) > $item_count;
        push @rows, join("\t", $times, @row[1 .. @COLUMNS]) . "\n";
    }
    return @rows;
}

# Write the rows from an offset on. Return their number, and that of all objects with the shape of an entry.
sub write_rows {
    my ($copy, $start) = @_;
    my ($rows, $shapes, @waiting) = (0, 0);
    (%column, %value, %packed) = ();
    $failed_fields = 0;
    for ($window_start = $start; $window_start < $journal_bytes; $window_start += $WINDOW_BYTES) {
        $window = read_at($journal, $window_start, $WINDOW_BYTES + $ENTRY_HEAD);
        my @found = (@waiting, entries_in_window());
        # A size that reaches into the next entry is damaged, so the last entry waits for the next window.
        my @entries = map { $found[$_] } grep { $found[$_][0] + $found[$_][1] <= $found[$_ + 1][0] } 0 .. $#found - 1;
        @waiting = @found ? $found[-1] : ();
        push @entries, @waiting if $window_start + $WINDOW_BYTES >= $journal_bytes;
        my @rows = rows_of(@entries);
        append_to_copy($copy, @rows);
        $rows += @rows;
        $shapes += @entries;
    }
    return ($rows, $shapes);
}

sub is_blank_journal {
    for (my $offset = 0; $offset < $journal_bytes; $offset += $WINDOW_BYTES) {
        return 0 if read_at($journal, $offset, $WINDOW_BYTES) =~ /[^\0]/;
    }
    return 1;
}

# Write the table of a journal, or only of the entries in its last bytes.
sub export_journal {
    ($journal, my ($target, $last_bytes)) = @_;
    # journald keeps writing. The header comes first, so that it states no entry beyond the size.
    my %facts = journal_header();
    $journal_bytes = -s $journal || 0;
    my $used = $facts{tail} && $facts{tail} < $journal_bytes ? $facts{tail} : $journal_bytes;
    my $start = $last_bytes && $last_bytes < $used ? ($used - $last_bytes) & ~7 : 0;
    my $is_compact = ($facts{incompatible} // $IS_COMPACT) & $IS_COMPACT;
    my ($copy, $rows, $shapes);
    for my $candidate ($is_compact ? ($COMPACT, $REGULAR) : ($REGULAR, $COMPACT)) {
        ($layout, $copy) = ($candidate, create_file($target));
        ($rows, $shapes) = write_rows($copy, $start);
        last if $rows;
    }
    die "no entry was recognized in it\n" if !$rows && ($facts{entries} // !is_blank_journal());
    delete $facts{tail};
    $facts{entries} = $rows if $start && %facts;
    @facts{qw(size shapes failed)} = ($journal_bytes, $shapes, $failed_fields);
    append($copy, join(' ', '# pveforensics.journal/1', map { "$_=$facts{$_}" } sort keys %facts), "\n");
    close_file($copy);
}
