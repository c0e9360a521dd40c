# --- traces of changes ---

my $MOST_POOL_COMMANDS = 500;
my $ZFS_PROPERTY = qr/mountpoint|canmount|readonly|(?:ref)?quota|(?:ref)?reservation|volsize|volmode|acltype|sync|cachefile/;

# The content of these files stays on the node.
sub query_file_times {
    my @patterns = qw(pam.d/* security/*.conf ssh/sshd_config ssh/sshd_config.d/* udev/rules.d/* systemd/network/*.link lvm/lvm.conf
        subuid subgid modules modules-load.d/* sysctl.conf sysctl.d/* kernel/cmdline iscsi/iscsid.conf iscsi/initiatorname.iscsi
        nftables.conf iptables/rules.v4 ufw/ufw.conf ufw/user.rules corosync/authkey);
    row(path => "/$_", modified => modified($_)) for grep { lstat } map { glob "etc/$_" } @patterns;
}

sub query_boot_kernels {
    my %pin_files = (always => 'etc/kernel/proxmox-boot-pin', once => 'etc/kernel/next-boot-pin');
    my %pins = map { first_line($pin_files{$_}) => $_ } sort keys %pin_files;
    my $running = first_line('proc/sys/kernel/osrelease');
    for my $version (grep { length } distinct((map { /^vmlinuz-(.+)/ } names_in('boot')), sort keys %pins)) {
        my @pin = $pins{$version} ? (pinned => $pins{$version}, modified => modified($pin_files{ $pins{$version} })) : ();
        row(version => $version, installed => -e "boot/vmlinuz-$version" ? 'yes' : 'no', running => $version eq $running && 'yes', @pin);
    }
}

# Snapshots change with each replication, and other properties than the listed ones can hold secrets.
sub query_zpool_history {
    local $ENV{TZ} = 'UTC';
    my @rows;
    for my $line (grep { !/@/ } command(qw(zpool history -l))) {
        my ($day, $time, $action, $arguments, $user) = $line =~ /^([\d-]+)\.([\d:]+) (\w+ \w+) (.*?) \[user \d+ (?:\((\S+)\))?/ or next;
        next if $action !~ /^zfs (?:set|inherit|rename|destroy)$|^zpool (?:set|add|attach|detach|replace|remove|offline|online|export|upgrade)$/;
        my @words = grep { !/^-/ } split ' ', $arguments;
        if ($action =~ / set$/) {
            @words = $arguments =~ /^($ZFS_PROPERTY=\S+) (?:.* )?(\S+)$/ or next;
        }
        push @rows, [at => "$day $time UTC", action => $action, arguments => "@words", user => $user];
    }
    @rows = sort { $b->[1] cmp $a->[1] } reverse @rows;
    row(@$_) for reverse splice(@rows, 0, $MOST_POOL_COMMANDS);
}
