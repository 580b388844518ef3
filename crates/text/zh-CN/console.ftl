### The console: its help, and the shell commands for hosts

command-unmount-disk = 卸载磁盘，数据保留
command-mount-disk = 重新挂载磁盘
command-df = 查看主机上已挂载的磁盘及其用量
command-lsblk = 查看主机上的所有磁盘，包括未挂载的
command-fstab = 查看主机上各磁盘的挂载配置
command-mount = 挂载主机上的全部磁盘或其中一块
command-systemctl = 启动、停止、重启或查看服务，例如 tikv-20160
command-tiup-exec = 在多台主机上执行 ssh 支持的命令
command-cat = 查看模拟的文件
disk-unmounted = store { $store } 的磁盘未挂载
disk-mounted = store { $stores } 的磁盘已挂载
store-mark-unmounted = 磁盘未挂载
picture-unmounted-short = 未挂载
choice-mount-disk = 挂载磁盘并启动
expect-host = 主机名，例如 `tikv-1`；执行 `tiup cluster display` 可查看主机
expect-remote-command = 写在同一行的命令，例如 `ssh tikv-1 df -h`
expect-unit = 服务名，例如 `tikv-20160`
expect-file-name = 文件名，例如 `scale-out.yml`
refused-unknown-host = 主机 { $host } 上没有节点
refused-which-host = 请在命令前加上 ssh HOST；该命令可用于 { $hosts }
refused-which-store = 无法从 { $path } 确定是哪个 store；请使用 /tikv/STORE/data
instead-unit-names = TiUP 以组件名和端口命名服务，例如 tikv-20160 或 tiflash-9000。
instead-list-disks = 执行 `ssh HOST lsblk` 可查看主机上的磁盘。
instead-empty-dir = 两个 store 不能使用同一地址。进程发现数据目录为空时会注册为新的 store，无论数据是已丢失还是仅未挂载。
