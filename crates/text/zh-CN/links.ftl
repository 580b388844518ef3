### Links and saved files

## Errors of links

link-not-a-link = 这不是 RegionScope 的链接。这类链接的 # 后面带有版本号，例如 #v2.
link-too-long = 链接过长，无法打开。请向发送者索取运行文件。链接最多 { $characters } 个字符，解压后最多 { $mib } MiB
link-too-large-to-share = 本次运行过大，无法生成链接，请保存为文件。链接最多 { $characters } 个字符，解压后最多 { $mib } MiB
link-newer = 链接的版本为 { $version }，需要更新的 RegionScope，请刷新页面
link-course = 此链接包含的是一套课程，不是运行记录。请在课程页面中打开
link-damaged = 链接不完整或已被修改，请重新复制整个链接
file-too-large = 文件超过 { $limit } MiB
file-not-read = 浏览器无法读取该文件，请重新选择
file-unknown-encoding = 文件不是 UTF-8 或 UTF-16 编码，或编码前后不一致；请将文本另存为 UTF-8
query-twice = 参数 { $name } 出现了两次
query-no-incident = 缺少参数 incident。可用：{ $incidents }
query-unknown-incident = 未知的 incident { $id }。可用：{ $incidents }
query-unknown-release = { $parameter } 的版本 { $found } 未知。可用：{ $releases }
query-gap = 参数 { $parameter } 需要同时指定其前一个参数
query-not-a-number = { $name } 须为不超过 { $most } 的整数，而不是 { $found }
query-unknown-revision = 该故障案例没有修订版 { $revision }，可能需要更新的 RegionScope
expect-revision = 场景的已知修订版（更高的修订版需要更新的 RegionScope）

## Notices about earlier versions

migration-format = 此内容以 RegionScope 的旧格式保存。此后模拟已有修正，结果可能与当时不同。
migration-release = 已不再模拟 { $given }，现以 { $known } 打开。
migration-id-zero = 0 不是有效的 ID，已略过以下命令：{ $commands }。
link-earlier-revision = 本次运行使用 { $id } 修订版 { $revision } 的集群和步骤，案例库中现为修订版 { $current }。

## The outcome in a link

outcome-differs = 在当前版本的 RegionScope 中，本次运行的结果与生成链接时不同。
outcome-change = 集群 { $cluster }，{ $what }：{ $before } → { $now }。
outcome-yes = 是
outcome-no = 否
outcome-solved = 练习是否完成
outcome-recovered = Unsafe Recovery 是否完成
outcome-recovery-failed = Unsafe Recovery 是否失败
outcome-leaderless = 没有 leader 的 Region 数
outcome-lost = 丢失写入的表数
outcome-empty = 新建的空 Region 数
outcome-tiflash = 等待 TiFlash 副本的表数
outcome-dead-peers = 失效的副本数
outcome-loops = 不断重复的无用地址查询数
outcome-running = 运行中的 store 数
outcome-offline = Offline 状态的 store 数
outcome-tombstone = Tombstone 状态的 store 数
outcome-refused = 被拒绝的命令数
outcome-timestamps = TiDB 能从 PD 获取时间戳

## Withdrawn repairs and stories

withdrawn-cure = 请勿在真实集群上使用此修复方法。
withdrawn-story = 此案例与事实不符，已撤回。
withdrawn-warning = { $headline }{ $reason }
withdrawn-open-story = 打开更正后的案例
withdrawn-open-exercise = 打开更正后的练习
withdrawn-split-brain = 它会让被 unsafe recovery 移除的 store 再次启动，可能导致脑裂。
withdrawn-deletes-early = 它过早删除了两个 store 的数据，而 PD 仍可能拒绝下一步。
withdrawn-fault-returns = 丢失的那次分裂产生了两个 Region，它只删除了 PD 中其中一个的记录。PD 切换 Leader 后故障可能重现。
withdrawn-lost-nodes = 在真实集群上，它的升级会失败，因为 TiUP 仍列有已丢失的节点。
withdrawn-faulty-release = 它会升级到 8.5.7，而该版本的缺陷 tikv#19980 可能导致服务中断。
withdrawn-pending-peers = 它在副本全部追上之前就开始升级，从而重启了仅有的最新副本所在的 store。
withdrawn-stops-all = 它会同时停止所有正常工作的 TiKV store。
withdrawn-nodes-remain = TiUP 仍列有被 unsafe recovery 移除的节点，并可能再次启动它们。
withdrawn-no-wait = 它没有确认集群已就绪，就执行了下一条命令。
withdrawn-disks-unchecked = 它没有确认磁盘确已丢失，就用 unsafe recovery 移除了 store。
withdrawn-both-write = 这次恢复之后，两个版本都能写入。该缺陷的后果是 TiFlash 上残留旧的 Learner。
withdrawn-never-refused = 没有任何版本会拒绝删除这个 TiFlash store。
