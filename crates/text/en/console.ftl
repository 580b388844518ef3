### The console: its help, and the shell commands for hosts

command-unmount-disk = Unmount the disk; its data stays
command-mount-disk = Mount the disk again
command-df = Show the mounted disks of the host, and their usage
command-lsblk = Show all disks of the host, mounted or not
command-fstab = Show where the disks of the host belong
command-mount = Mount the disks of the host, or one of them
command-systemctl = Start, stop, restart or show a service, such as tikv-20160
command-tiup-exec = Run one of the commands for ssh on several hosts
command-cat = Show a simulated file
disk-unmounted = The disk of store { $store } is not mounted
disk-mounted = The disk of store { $stores } is mounted
store-mark-unmounted = disk not mounted
picture-unmounted-short = no mount
choice-mount-disk = Mount the disk and start
expect-host = a host, such as `tikv-1`; `tiup cluster display` lists them
expect-remote-command = a command on the same line, such as `ssh tikv-1 df -h`
expect-unit = a service, such as `tikv-20160`
expect-file-name = a file, such as `scale-out.yml`
refused-unknown-host = no node is on a host { $host }
refused-which-host = put ssh HOST in front; the command fits { $hosts }
refused-which-store = { $path } does not tell which store is meant; use /tikv/STORE/data
instead-unit-names = TiUP names a service after its component and port, such as tikv-20160 or tiflash-9000.
instead-list-disks = To see the disks of a host, run `ssh HOST lsblk`.
instead-empty-dir = Two stores cannot use the same address. A process that finds its data directory empty registers as a new store, whether the data is lost or only not mounted.
