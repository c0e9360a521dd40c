# --- guests, hardware and network ---

sub query_guest_states {
    my (%pools, %reports);
    for my $line (grep { /^pool:/ } lines_of('etc/pve/user.cfg')) {
        my (undef, $pool, undef, $members) = split /:/, $line;
        $pools{$_} = $pool for split /,/, $members // '';
    }
    for my $line (lines_of("$copies/etc/pve/.rrd")) {
        $reports{$1} = [status => $2, time => $3] if $line =~ m{^pve[\d.]*-vm[\d.-]*/(\d+):[^:]*:[^:]*:([\w-]+):[^:]*:(\d+)};
    }
    for my $guest (guests()) {
        my ($tags) = map { /^tags:\s*(.*)/ } @{ $guest->{lines} };
        my $vmid = $guest->{vmid};
        row(%$guest{'vmid', 'type', 'node'}, @{ $reports{$vmid} // [] }, pool => $pools{$vmid}, tags => $tags);
    }
}

# The control group comes first, because reading the command line of a hung process can block.
sub query_guest_processes {
    my @pids = grep { /^\d+$/ } names_in('proc') or die "/proc cannot be read\n";
    for my $pid (@pids) {
        my ($program, $state) = first_line("proc/$pid/stat") =~ /^\d+ \((kvm|qemu-system-.*|lxc-start)\) ([^Z])/ or next;
        my $groups = join "\n", lines_of("proc/$pid/cgroup");
        next if $groups =~ m{:/lxc/\d+/};    # This process runs inside a container.
        my ($vmid) = $groups =~ m{/(?:qemu\.slice/|lxc\.monitor/|pve-container@)(\d+)};
        ($vmid) = first_line("proc/$pid/cmdline") =~ /\0-(?:id|n)\0(\d+)\0/ if !$vmid;
        row(vmid => $vmid, type => $program eq 'lxc-start' ? 'ct' : 'vm', pid => $pid, state => $state) if $vmid;
    }
}

sub device_ids {
    my ($device, @files) = @_;
    return join ':', map { first_line("$device/$_") =~ s/^0x//r } @files;
}

sub query_usb_devices {
    for my $port (grep { /^\d+-[\d.]+$/ } names_in('sys/bus/usb/devices')) {
        my $device = "sys/bus/usb/devices/$port";
        row(port => $port, ids => device_ids($device, 'idVendor', 'idProduct'), product => first_line("$device/product"));
    }
}

sub query_pci_devices {
    for my $address (names_in('sys/bus/pci/devices')) {
        my $device = "sys/bus/pci/devices/$address";
        row(
            address => $address,
            ids => device_ids($device, 'vendor', 'device'),
            subsystem => device_ids($device, 'subsystem_vendor', 'subsystem_device'),
            class => device_ids($device, 'class'),
            map { $_ => base_name(readlink "$device/$_") } 'driver', 'iommu_group',
        );
    }
}

# Return the dataset of each device that a link below a directory of /dev/zvol points to.
sub datasets_by_device {
    my ($directory) = @_;
    my @paths = map { "$directory/$_" } names_in($directory);
    return map { -l $_ ? (base_name(readlink $_) => s{^dev/zvol/}{}r) : datasets_by_device($_) } @paths;
}

# The kernel logs these devices only by a number. None of them is opened, so a hung storage does not block this.
sub query_block_devices {
    my %datasets = datasets_by_device('dev/zvol');
    for my $device (grep { /^(?:dm-|loop|zd|rbd)\d+$/ } names_in('sys/block')) {
        my $rbd = $device =~ /^rbd(\d+)/ ? "sys/bus/rbd/devices/$1" : '';
        row(
            dev => $device,
            mapped => first_line("sys/block/$device/dm/name"),
            below => join(' ', names_in("sys/block/$device/slaves")),
            path => first_line("sys/block/$device/loop/backing_file"),
            dataset => $datasets{$device},
            $rbd ? (pool => first_line("$rbd/pool"), image => first_line("$rbd/name")) : (),
        );
    }
}

sub query_host_capacity {
    my @lines = lines_of('proc/cpuinfo') or die "/proc/cpuinfo cannot be read\n";
    my %cpu = map { /^(vendor_id|flags)\s*: (.*)/ } @lines;
    row(
        cpus => scalar(grep { /^processor\b/ } @lines),
        vendor => $cpu{vendor_id},
        hugepages_2m => first_line('sys/kernel/mm/hugepages/hugepages-2048kB/nr_hugepages'),
        hugepages_1g => first_line('sys/kernel/mm/hugepages/hugepages-1048576kB/nr_hugepages'),
        flags => $cpu{flags},
    );
}

sub query_id_ranges {
    for my $file ('subuid', 'subgid') {
        for my $line (lines_of("etc/$file")) {
            row(file => $file, first => $1, count => $2) if $line =~ /^(?:root|0):(\d+):(\d+)/;
        }
    }
}

# ZFS and Btrfs have no fixed number of inodes.
sub query_inodes {
    for my $line (command('df', '--output=itotal,iavail,ipcent,target', map { "--type=$_" } qw(ext2 ext3 ext4 xfs tmpfs))) {
        row(mount => $4, total => $1, available => $2, percent => $3) if $line =~ /^\s*(\d+)\s+(\d+)\s+(\d+)%\s+(.+)/;
    }
}

sub query_bridge_vlans {
    my ($port, %vlans, %pvids);
    for my $line (command(qw(bridge -compressvlans vlan show))) {
        my ($name, $range, $flags) = $line =~ /^(\S*)\s+(\d[\d-]*)(.*)/ or next;
        $port = $name || $port // next;
        push @{ $vlans{$port} }, $range;
        $pvids{$port} = $range if $flags =~ /PVID/;
    }
    row(port => $_, vlans => "@{ $vlans{$_} }", pvid => $pvids{$_}) for sort keys %vlans;
}

sub query_listening_ports {
    for my $line (command(qw(ss -H -tulnp))) {
        my ($protocol, $address, $port) = $line =~ /^(tcp|udp)\s+\S+\s+\d+\s+\d+\s+(\S+):(\d+)\s/ or next;
        my ($process) = $line =~ /users:\(\("([^"]+)"/;
        row(protocol => $protocol, address => $address =~ s/[][]|%.*//gr, port => $port, process => $process);
    }
}

sub query_firewall_status {
    for my $line (command(qw(pve-firewall status))) {
        row(enabled => $1, state => $2, pending => $3 ? 'yes' : '') if $line =~ m{^Status: (\w+)/(\w+)( \(pending)?};
    }
}
