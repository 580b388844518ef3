### The guide of the playground: verdicts, sentences, actions and waits

## The verdict

verdict-healthy = 正常
verdict-degraded = 降级
verdict-unavailable = 不可用
verdict-lost = 丢失 { $count } 次写入
verdict-emptied = { $count } 个 Region 的数据丢失
verdict-no-findings = 所有 Region 的副本齐全
verdict-gap = 部分数据行不属于任何 Region
verdict-no-majority = { $count } 个 Region 失去多数派
verdict-no-leader = { $count } 个 Region 没有可用的 leader
verdict-recovering = 正在执行 unsafe recovery
verdict-pd-silent = PD 无响应
verdict-dead-learners = 失效的 learner 挡住了 { $tables } 的 TiFlash 副本
verdict-tiflash = { $tables } 缺少 TiFlash 副本
verdict-tiflash-few-stores = { $count } 个 TiFlash store 放不下 { $wanted } 个副本
verdict-tiflash-no-store = 没有可用的 TiFlash store
verdict-tiflash-coming = { $tables } 的 TiFlash 副本正在同步
verdict-tiflash-partial = { $tables } 的 TiFlash 副本不完整
verdict-few-replicas = TiKV 副本只剩 { $count }/{ $wanted }
verdict-dead-members = 副本列表中仍有 { $count } 个失效副本
verdict-stopped-members = { $count } 个副本位于已停止的 store 上
verdict-store = store { $store } 未正常服务
verdict-offline = store { $store } 正在缩容（Offline）
verdict-unregistered = PD 没有 store { $store } 的记录
verdict-cut = 有网络链路中断
verdict-behind = { $count } 个 Region 有副本落后
verdict-unreported = PD 没有 { $count } 个 Region 的上报信息
verdict-lookups = store { $from } 无法解析 store { $to } 的地址
verdict-tables = { $count } 张表

## The headline

guide-intro = TiKV 集群模拟器：动手制造故障，看清原因。
guide-headline = { $action }：{ $outcome }。
guide-headline-in = { $action }：在 { $release } 中，{ $outcome }。
guide-stores = { $count } 个 store
outcome-recovering = PD 正用幸存的副本重建 Region
outcome-no-majority = 失去多数派的 Region 无法写入
outcome-electing = 写入在等待新的 leader
outcome-lookups = 失效的副本仍在引发无休止的地址解析
outcome-orphaned = 已没有失效的副本，地址解析却仍在继续
outcome-pd = PD 恢复响应之前，副本无法修复
outcome-blocked = { $tables } 始终得不到 TiFlash 副本
outcome-dead-learners = 写入已恢复，但失效的 learner 仍在
outcome-degraded = 所有 Region 均可写入
outcome-healthy = 集群状态正常

## Actions that were taken, in the headline and on the time line

did-stop = { $stores } 已停止
did-start = { $stores } 已启动
did-restart = { $stores } 已重启
did-add = 已添加 { $count } 个 store
did-lose-disk = store { $store } 磁盘丢失
did-lose-records = PD 丢失记录
did-lose-records-restart = PD 丢失记录，store 已重启
did-lose-pd-leader = PD leader 故障
did-cut = 链路中断
did-network = 网络已变更
did-heal = 链路已恢复
did-load = 负载已变更
did-tiflash = 副本数设为 { $count }
did-write = 写入一行
did-scale-in = 缩容 store { $store }
did-split = 分裂 Region
did-remove = 移除 { $count } 个副本
did-lead = 转移 leader
did-command = 已执行命令
did-differ = 版本出现差异

## The sentence under a cluster: two lines at most

now-healthy = 每一行是一个 Region，即表的一段数据。leader 接收写入，并复制给 follower。
now-healthy-tiflash = 每一行是一个 Region，即表的一段数据。leader 把写入复制给参与投票的 follower 和不投票的 learner。
now-repaired = 所有 Region 的副本都已补齐，没有遗留失效的副本。
now-no-lookups = 没有 Region 的副本位于已丢失的 store 上，也没有 store 在解析它们的地址。
now-event = { $event }。
now-elected = store { $store } 赢得了 Region { $region } 的选举：多数 voter 选它为 leader。
now-new-replica = Region { $region } 在 store { $store } 上有了新的空副本，leader 将向它发送数据快照。
now-snapshot = 快照已填充 Region { $region } 在 store { $store } 上的副本，此后它跟随 leader 的日志。
now-removed = Region { $region } 已移除 store { $store } 上的副本。
now-started = store { $store } 已启动，地址缓存为空。需要联系其他 store 时，它会向 PD 解析地址。
now-disconnected = PD 已有 20 秒未收到 store { $store } 的心跳。超过 max-store-down-time 后才会替换其副本。
now-down = store { $store } 已变为 Down。只要有其他 store 可以接收，PD 就会替换其副本。
now-tombstone = store { $store } 已变为 Tombstone：PD 已将其永久移出集群。
now-forgotten = PD 的 store 记录全部丢失。store 必须重启才能重新注册，已丢失的 store 将无法解析地址。
now-appended = store { $store } 上的 leader 把这一行记为第 { $index } 条日志，并等待多数 voter 确认。
now-committed = { $learners ->
    [0] 多数 voter 已有第 { $index } 条日志，写入已提交。
   *[other] 多数 voter 已有第 { $index } 条日志，写入已提交。learner 不计入多数派。
}
now-no-majority = { $learners ->
    [0] 写入和选举都需要 Region 的多数 voter，而可用的 voter 不够。
   *[other] 写入和选举都需要 Region 的多数 voter，而可用的 voter 不够。learner 没有投票权。
}
now-no-leader = Region { $region } 没有可用的 leader。follower 长时间收不到 leader 的消息，就会发起选举。
now-gap = 部分数据行在运行中的 store 上没有对应的 Region，无法读写。
now-pd-silent = 没有 PD 时 Raft 照常工作，但无法修复副本。真实的 TiDB 还会因取不到时间戳而无法执行事务。
now-collect = PD 把故障的 store 标记为 Tombstone（永久下线），并询问其余 store 有哪些副本。
now-destroy = 一些 TiFlash learner 的日志比幸存的 voter 都新，却无法成为 leader，因此恢复流程将其销毁。
now-force = 在失去多数派的 Region 中，PD 强制日志最新的幸存副本担任 leader。
now-demote = force leader 取消故障副本的投票权，幸存的副本由此重新构成多数派。
now-create-empty = 一些 key 范围已没有任何副本。恢复流程为其创建空 Region，原有数据丢失。
now-exit-force = force leader 退位，各 Region 恢复正常选举。
now-recovery-failed = unsafe recovery 失败，仍有 Region 没有多数派。
now-learners-left = 恢复流程销毁了 { $tables } 在 store { $store } 上的 learner，却把它们留在了 Region 的副本列表中。
now-learners-block = { $tables } 已销毁的 learner 仍登记在 store { $store } 上。该 store 运行正常，PD 便保留它们，不再添加新副本。
now-learners-removed = 已销毁的 learner 已从副本列表中移除。但 { $table } 要求的 TiFlash 副本数多于现有的 TiFlash store。
now-tiflash-back = 已销毁的 learner 已从副本列表中移除，PD 因此可以添加新副本。TiFlash 已恢复。
now-tiflash-coming = { $table } 的每个数据 Region 都需要 TiFlash learner。进度会滞后：要等 leader 上报 PD，再由 TiDB 轮询。
now-tiflash-no-store = 可用的 TiFlash store 不足以容纳 { $table } 要求的副本数。
now-tiflash-held = TiFlash 副本的变更要等 { $table } 通过健康检查后才会执行。
now-store-out = store { $store } 未正常服务。每个 Region 仍有多数 voter，写入不受影响。
now-offline = store { $store } 正在缩容。PD 把其副本全部迁走后，它会变为 Tombstone。
now-unregistered = store { $store } 在运行，但 PD 没有它的记录，无法提供其地址。重启后它会重新注册。
now-replacing = 一些 Region 缺少副本或带有失效副本。只要规则允许，PD 会逐个修复。
now-few-stores = 可以写入，但 TiKV store 不够：同一 Region 的每个副本都需要单独的 store。
now-cut = 中断的链路无法传递消息。每个 leader 仍能联系到多数派，写入不受影响。
now-behind = 一些副本落后于 leader，需要通过日志或快照追上。
now-unreported = PD 只能通过 leader 的上报了解 Region，目前还有 Region 的上报未被接收。
now-no-address = store { $from } 没有 store { $to } 的地址，无法向其发送消息。
now-lookup-loud = store { $store } 的缓存中没有 { $target } 的地址，PD 回答“not found”。它每 5 秒重试一次，每次都记录错误。
now-lookup-quiet = store { $store } 的缓存中没有 { $target } 的地址，PD 回答“not found”。它不断重试，但每分钟只记录一条警告。
now-lookup-orphaned = 已没有 Region 需要 store { $target }，但 store { $store } 仍不断向 PD 解析其地址，直到重启为止。
now-lookup-ended = PD 没有 store { $target } 的记录。store { $store } 将其加入黑名单，不再解析。

## Actions

choice-stop = 停止 { $stores }
choice-start = 启动 { $stores }
choice-restart = 重启 { $stores }
choice-resume = 恢复运行 { $stores }
choice-fail-zone = 让 { $zone } 发生故障
choice-reconnect = 恢复中断的链路
choice-start-pd = 启动 PD
choice-stop-pd = 停止 PD
choice-recover = 执行 unsafe recovery
choice-tiflash = 将 TiFlash 副本数设为 { $count }
choice-tiflash-again = 重新设置 TiFlash 副本
choice-add = 添加 { $count } 个 { $engine } store
choice-lose-records = 让 PD 丢失记录
choice-lose-records-suggested = 重演真实故障：让 PD 丢失记录
choice-remove-learners = 移除失效的 learner
choice-write = 写入一行
choice-isolate = 隔离网络
choice-lose-disk = 丢失磁盘
choice-scale-in = 缩容
choice-cancel-scale-in = 取消缩容
choice-split = 分裂 Region { $region }
choice-remove = 移除该副本
choice-lead = 设为 leader
bar-fail = 制造故障
bar-recovery = Unsafe recovery
bar-tiflash = TiFlash 副本
bar-scale = 添加 store
bar-next = 建议的下一步：
bar-watch = 请观察集群的变化…
bar-start-over = 重新开始
bar-no-failure = 所有 store 都在运行。unsafe recovery 用于永久故障的 store，请先停止一些 store。
bar-nothing = 此处没有可用的操作。
bar-busy = 上一个操作尚未完成。请让集群再运行片刻。
bar-commands = 已执行的命令
guide-more = 更多
guide-open-region = 查看 Raft 日志
guide-refused = 已拒绝
guide-refused-in = 在 { $release } 中被拒绝
guide-cached = store { $from } 会将 store { $to } 的地址缓存 60 秒。此后如需建立连接，它会重新向 PD 解析。

## Time

awaited-pd = PD 将在 { $time } 后选出 leader
awaited-recovery = 正在恢复
awaited-election = 等待选举
awaited-disconnected = { $time } 后 PD 将 store { $store } 标为 Disconnected
awaited-replicas = 等待副本调度
awaited-reports = 等待 Region 上报
awaited-down = { $time } 后 PD 将 store { $store } 标为 Down
pace-skip = 跳过
pace-skip-minute = 快进 1 分钟
pace-slowed = 慢放中
pace-resting = 无操作，已暂停
pace-auto = 自动
pace-undo = 撤销

## Goals of exercises

goal-store-up = store { $store } 正常服务（Up）
goal-store-not-up = store { $store } 已停止服务
goal-store-offline = store { $store } 正在缩容（Offline）
goal-store-not-offline = store { $store } 不再卡在缩容中（Offline）
goal-store-removed = store { $store } 已从集群下线（Tombstone）
goal-store-not-removed = store { $store } 未被标记为已下线（Tombstone）
goal-store-unknown = 不借助已丢失的 store { $store }
goal-store-known = PD 有 store { $store } 的记录
goal-recovery-failed = unsafe recovery 已失败
goal-blacklisted = store { $by } 不再解析 store { $store } 的地址
goal-dead-peers = 副本列表中至少有 { $count } 个失效副本
goal-lookups = 地址解析至少失败 { $count } 次
goal-loops = 至少有 { $count } 个多余的地址解析在循环
goal-leaderless = 有 Region 没有 leader
goal-running = store { $stores } 正在运行
goal-down = store { $stores } 在 PD 中为 Down
goal-writable = { $table } 的所有行都可以写入
goal-split-brain = 某个 Region 有两个 leader
goal-tiup = TiUP 命令已结束
goal-at-least = 至少 { $count }
goal-at-most = 至多 { $count }
goal-leaders = store { $store } 上的 leader 数：{ $bound }
goal-regions = store { $store } 上的 Region 数：{ $bound }
goal-tiflash-progress = { $table } 的 TiFlash 同步进度：{ $bound }%
goal-disk = store { $store } 的磁盘使用率：{ $bound }%
goal-failed-writes = 失败的写入：{ $bound }
goal-lost-writes = 丢失的写入：{ $bound }
goal-not = 以下情况不成立：{ $goal }

## Disks

verdict-no-space = 磁盘已满，{ $count } 个 Region 无法写入
verdict-disk-full = store { $store } 的磁盘已满
verdict-low-space = store { $store } 的磁盘空间不足
now-no-space = 写入需要多数 voter 有磁盘空间。目前数量不够，TiKV 因此拒绝写入。
now-disk-full = store { $store } 拒绝写入，并移交有写入的 Region 的 leader。其他 voter 仍构成多数派。
now-low-space = store { $store } 磁盘空间不足。超过 low-space-ratio 后，PD 不再向其放置新副本。
did-fill-disk = 已占用 store { $store } 的磁盘
did-free-disk = 已清理 store { $store } 的磁盘
choice-fill-disk = 写满磁盘
choice-free-disk = 清理磁盘
