# --- the inside of containers, which logs nothing on the node ---

my $MOST_FAILED_CONTAINERS = 10;
my $ROUTINE_FREEZE_SECONDS = 5;
my $MOST_ADDRESSES = 32;
my $VOLUME_TYPES = qr/^(?:ext[234]|xfs|zfs|btrfs)\z/;
my $IMMUTABLE_FLAG = 0x10;
my @FILES_WRITTEN_AT_START = qw(/etc/resolv.conf /etc/hosts /etc/hostname /etc/network/interfaces);
my %RELEASE_FILES = (
    alpine => '/etc/alpine-release', debian => '/etc/debian_version', devuan => '/etc/devuan_version', ubuntu => '/etc/lsb-release',
);

# Return the process ID of the init system of each running container.
sub container_inits {
    my %inits;
    for my $pid (grep { /^\d+$/ && first_line("proc/$_/comm") eq 'lxc-start' } names_in('proc')) {
        my $groups = join "\n", lines_of("proc/$pid/cgroup");
        my ($vmid) = $groups =~ m{(?::/lxc\.monitor/|/pve-container(?:-debug)?@)(\d+)} or next;
        ($inits{$vmid}) = first_line("proc/$pid/task/$pid/children") =~ /^(\d+)/;
    }
    return %inits;
}

sub is_frozen {
    my ($vmid) = @_;
    return scalar grep { $_ eq 'frozen 1' } map { lines_of("sys/fs/cgroup/lxc/$vmid$_/cgroup.events") } '', '/ns';
}

# A snapshot or replication freezes a container for some seconds.
sub lastingly_frozen {
    my @frozen = grep { is_frozen($_) } @_;
    for (1 .. $ROUTINE_FREEZE_SECONDS) {
        last if !@frozen;
        sleep 1;
        @frozen = grep { is_frozen($_) } @frozen;
    }
    return @frozen;
}

# Print whether each running container is frozen, has an address, and gets a reply from its gateway. No packet is sent.
sub query_container_states {
    my %inits = container_inits();
    my %is_frozen = map { $_ => 1 } lastingly_frozen(keys %inits);
    my ($uptime) = first_line('proc/uptime') =~ /^(\d+)/;
    for my $vmid (sort grep { $inits{$_} } keys %inits) {
        my $process = "proc/$inits{$vmid}";
        my (undef, @neighbors) = map { [split] } lines_of("$process/net/arp") or next;
        my @routes = grep { $_->[0] ne 'Iface' } map { [split] } lines_of("$process/net/route");
        my $has_ipv6 = grep { (split)[3] eq '00' } lines_of("$process/net/if_inet6");
        my ($default) = grep { !hex $_->[1] && !hex $_->[7] } @routes;
        my $gateway = $default ? join('.', unpack 'C4', pack 'V', hex $default->[2]) : '';
        my ($neighbor) = grep { $_->[0] eq $gateway } @neighbors;
        my $started_ticks = (split ' ', first_line("$process/stat") =~ s/.*\) //r)[19];
        row(
            vmid => $vmid,
            status => $is_frozen{$vmid} ? 'frozen' : 'running',
            uptime => $uptime && $started_ticks ? int($uptime - $started_ticks / 100) : '',
            addressed => @routes || $has_ipv6 ? 'yes' : 'no',
            gateway => $gateway,
            replies => !$neighbor ? '' : hex $neighbor->[2] ? 'yes' : 'no',
        );
    }
}

# Return the configuration of each running container, with the process ID of its init system.
sub running_containers {
    my %inits = container_inits();
    return map { +{ %$_, init => $inits{ $_->{vmid} } } } grep { $_->{type} eq 'ct' && $inits{ $_->{vmid} } } guests();
}

# Print the addresses on the configured NICs of each running container that are up. Bridges of its own, such as docker0, reach no other guest.
# Only its network namespace is entered, so that `ip` is the program of the node.
sub query_container_addresses {
    for my $container (running_containers()) {
        my %options = reverse map { /^(net\d+):.*?\bname=([^,]+)/ } @{ $container->{lines} };
        my @lines = try_command('nsenter', "--net=proc/$container->{init}/ns/net", qw(ip -oneline address show up scope global));
        my @addresses = grep { $options{ $_->[0] // '' } } map { [m{^\d+: (\S+)\s+inet6? ([\da-f.:]+)(?:/(\d+))?}] } @lines;
        for my $entry (splice @addresses, 0, $MOST_ADDRESSES) {
            my ($name, $address, $prefix) = @$entry;
            row(vmid => $container->{vmid}, option => $options{$name}, address => $address, prefix => $prefix);
        }
    }
}

# Return the option and the mount point of each volume of a container. Bind mounts belong to the node.
sub volumes_of {
    my ($container) = @_;
    my (@volumes, %seen);
    for my $line (@{ $container->{lines} }) {
        my ($option) = $line =~ /^(rootfs|mp\d+):\s*(?:.*,)?(?:volume=)?[\w.-]+:/ or next;
        my ($mount) = $option eq 'rootfs' ? '/' : $line =~ m{[\s,]mp=/*([^,]*[^,/])};
        next if !defined $mount || $seen{$option}++;
        push @volumes, { vmid => $container->{vmid}, option => $option, mount => $mount =~ s{^/?}{/}r };
    }
    return sort { $a->{mount} cmp $b->{mount} } @volumes;
}

# Return a handle of a mount point inside a container. It is opened one name at a time, because a link would lead into the node.
# Only the file systems of volumes are entered, because a program of the container would answer for FUSE or autofs.
sub open_volume {
    my ($init, $mount, $mounts) = @_;
    require Fcntl;
    my $flags = Fcntl::O_RDONLY() | Fcntl::O_DIRECTORY();
    return if !$mounts->{$mount} || ($mounts->{'/'} // '') !~ $VOLUME_TYPES;
    sysopen(my $directory, "proc/$init/root", $flags) or return;
    my $reached = '';
    for my $name (grep { length } split m{/}, $mount) {
        $reached .= "/$name";
        return if $name eq '..' || $mounts->{ mount_of($reached, $mounts) } !~ $VOLUME_TYPES;
        sysopen(my $below, '/proc/self/fd/' . fileno($directory) . "/$name", $flags | Fcntl::O_NOFOLLOW()) or return;
        $directory = $below;
    }
    return $directory;
}

sub volume_in_state {
    my ($volume, $state) = @_;
    return (%$volume{'vmid', 'option', 'mount'}, state => $state);
}

sub describe_space {
    my ($init, $volume, $mounts) = @_;
    my $directory = open_volume($init, $volume->{mount}, $mounts);
    my ($line) = $directory ? try_command('stat', '--file-system', '--format=%S %b %f %a %c %d', "/proc/$$/fd/" . fileno $directory) : ();
    my ($block_size, $blocks, $free, $available, $inodes, $free_inodes) = split ' ', $line // '';
    return volume_in_state($volume, 'unchecked') if !$blocks;
    return (
        volume_in_state($volume, 'present'),
        fstype => $mounts->{ $volume->{mount} },
        size => $blocks * $block_size,
        used => ($blocks - $free) * $block_size,
        available => $available * $block_size,
        inodes => $inodes,
        free_inodes => $free_inodes,
    );
}

# Print the free space and inodes of each volume of each running container.
sub query_container_space {
    for my $container (running_containers()) {
        my %mounts = mount_types($container->{init});
        look_up_in_time([volumes_of($container)], sub { describe_space($container->{init}, $_[0], \%mounts) }, \&volume_in_state);
    }
}

# Return the image, logical volume or mounted dataset of a container's volume.
sub location_of_volume {
    my ($storage, $name) = split /:/, $_[0], 2;
    my %storages = file_storages();
    return path_of_volume($storages{$storage}, $name) if $storages{$storage};
    my ($section) = join("\n", lines_of("$copies/etc/pve/storage.cfg")) =~ /^\w+:\s*\Q$storage\E *((?:\n[ \t].*)*)/m or return;
    return "/dev/$1/" . base_name($name) if $section =~ /^\s+vgname\s+(\S+)/m;
    my ($pool) = $section =~ /^\s+pool\s+(\S+)/m or return;
    return map { $_->[0] eq "$pool/" . base_name($name) ? $_->[1] : () } map { [split] } lines_of('proc/self/mounts');
}

# Return the mode, owner, flags and link target of one entry of a directory tree or an ext4 image. debugfs only reads.
sub entry_in {
    my ($location, $path) = @_;
    if (-d $location) {
        my (undef, undef, $mode, undef, $uid) = lstat "$location$path" or return;
        my $is_immutable = -f _ && grep { /^\S*i/ } try_command('lsattr', '-d', "$location$path");
        return { mode => $mode, uid => $uid, is_immutable => $is_immutable, target => readlink "$location$path" };
    }
    my $text = join "\n", try_command('debugfs', '-c', '-R', "stat $path", $location);
    my ($type, $mode, $flags, $uid) = $text =~ /Type: (\w+).*?Mode: +(\d+) +Flags: (\w+).*?User: +(\d+)/s or return;
    my ($target) = $text =~ /^Fast link dest: "(.*)"$/m;
    ($target) = try_command('debugfs', '-c', '-R', "cat $path", $location) if $type eq 'symlink' && !defined $target;
    return { mode => oct $mode, uid => $uid, is_immutable => hex($flags) & $IMMUTABLE_FLAG, target => $target };
}

# Return what a path is inside a container: missing, executable, present or unknown. Its links cannot lead outside.
sub state_inside {
    my ($location, $path) = @_;
    my ($reached, $links, $entry, @names) = ('', 0, undef, split m{/}, $path);
    while (defined(my $name = shift @names)) {
        $reached =~ s{/[^/]*$}{} if $name eq '..';
        next if $name =~ /^\.{0,2}\z/;
        return 'unknown' if $name =~ /[^\w.+-]/ || $links > $MOST_LINKS;
        $entry = entry_in($location, "$reached/$name") or return 'missing';
        if (defined $entry->{target}) {
            $reached = '' if $entry->{target} =~ m{^/};
            unshift @names, split m{/}, $entry->{target};
            $links++;
        } else {
            $reached .= "/$name";
        }
    }
    return $entry->{mode} & 0111 ? 'executable' : 'present';
}

sub blocks_setup {
    my ($location, $path) = @_;
    my $entry = entry_in($location, $path);
    return $entry && $entry->{is_immutable} && !entry_in($location, $path =~ s{([^/]+)$}{.pve-ignore.$1}r);
}

# Return the facts about a root file system on which the start of its container depends.
sub describe_root {
    my ($location, $ostype) = @_;
    my $etc = entry_in($location, '/etc');
    my $release = $RELEASE_FILES{ $ostype // '' };
    my @immutable = $etc && !defined $etc->{target} ? grep { blocks_setup($location, $_) } @FILES_WRITTEN_AT_START : ();
    return (
        uid => $etc && $etc->{uid},
        init => state_inside($location, '/sbin/init'),
        immutable => $immutable[0],
        lacks => $release && state_inside($location, $release) eq 'missing' ? $release : '',
    );
}

# Return `damaged` for an image that can be read but has no root directory, or `truncated`, `full`, `errors` or `clean`.
sub state_of_image {
    my ($location) = @_;
    open(my $image, '<:raw', $location) or return 'unknown';
    return 'unknown' if !defined read($image, my $start, 4096);
    return 'unknown' if $start =~ /^(?:XFSB|LUKS)/;
    return 'damaged' if !grep { /Type: directory/ } try_command('debugfs', '-R', 'stat /', $location);
    my ($blocks, $free_blocks, $free_inodes, $size_shift, $state) = unpack 'x1028 V x4 V2 x4 V x30 v', $start;
    return 'truncated' if -f $image && -s _ < $blocks * (1024 << $size_shift);
    return $state & 2 ? 'errors' : $free_blocks && $free_inodes ? 'clean' : 'full';
}

# Print the state of the volumes of each container whose last start failed. Its pre-start hook does not log why.
sub query_container_disks {
    my %inits = container_inits();
    my %mounts = mount_types();
    my @failed = grep { $_->{type} eq 'ct' && !exists $inits{ $_->{vmid} } && -s "run/pve/ct-$_->{vmid}.stderr" } guests();
    for my $guest (splice @failed, 0, $MOST_FAILED_CONTAINERS) {
        my ($ostype) = map { /^ostype:\s*(\w+)/ } @{ $guest->{lines} };
        for my $line (@{ $guest->{lines} }) {
            my ($key, $volume) = $line =~ /^(rootfs|mp\d+):\s*(?:volume=)?([\w.-]+:[^,]+)/ or next;
            my ($path) = grep { $_ && is_present($_, \%mounts) } location_of_volume($volume) or next;
            my $state = -d ".$path" ? 'directory' : state_of_image(".$path");
            my @root = $key eq 'rootfs' && $state =~ /^(?:directory|clean|errors)$/ ? describe_root(".$path", $ostype) : ();
            row(vmid => $guest->{vmid}, option => $key, path => $path, state => $state, @root);
        }
    }
}
