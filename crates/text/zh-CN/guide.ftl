### The guide of the playground: verdicts, sentences, actions and waits

## The verdict

verdict-healthy = 正常
verdict-degraded = 部分异常
verdict-unavailable = 不可用
verdict-with-reason = { $health }：{ $reason }
verdict-balancing = 正在均衡
verdict-splitting = 正在分裂
verdict-merging = 正在合并
verdict-lost = 丢失 { $count } 次写入
verdict-emptied = { $count } 个 Region 的数据丢失
verdict-hopeless = 已没有可用的 TiKV store，数据全部丢失
verdict-no-findings = 所有 Region 的副本齐全
verdict-gap = 部分数据行不属于任何 Region
verdict-no-majority = { $count } 个 Region 失去多数派
verdict-no-leader = { $count } 个 Region 没有可用的 leader
verdict-stalled = { $count ->
   *[other] { $count } 个 Region 无法完成写入
}
verdict-recovering = 正在执行 unsafe recovery
verdict-pd-silent = PD 无响应
verdict-dead-learners = 残留的 Learner 导致 { $tables } 的 TiFlash 副本无法补齐
verdict-queries-fail = { $tables } 的分析查询失败
verdict-tiflash = { $tables } 缺少 TiFlash 副本
verdict-tiflash-no-store = 没有可用的 TiFlash store
verdict-tiflash-coming = { $tables } 的 TiFlash 副本正在同步
verdict-tiflash-partial = { $tables } 的 TiFlash 副本不完整
verdict-few-replicas = 需要 { $wanted } 个 TiKV 副本，只有 { $count } 个
verdict-dead-members = 副本列表中仍有 { $count } 个残留副本
verdict-stopped-members = { $count } 个副本位于已停止的 store 上
verdict-offline-stuck = store { $store } 卡在 Offline，没有 store 能接收它的副本
verdict-offline = store { $store } 正在缩容（Offline）
verdict-behind = { $count } 个 Region 有副本落后
verdict-unreported = PD 没有 { $count } 个 Region 的上报信息
verdict-tables = { $count } 张表

## The reason for a verdict, where it has room for only 17 letters

reason-pd-silent = PD 无响应
reason-pd-empty = PD 没有数据
reason-pd-member = PD 成员故障
reason-recovering = 正在恢复
reason-recovery-failed = 恢复失败
reason-no-majority = 失去多数派
reason-no-leader = 没有 leader
reason-gap = 缺少 Region
reason-unreported = 缺少上报
reason-rejected = 上报被拒绝
reason-disk-full = 磁盘已满
reason-low-space = 磁盘空间不足
reason-given-up = 旧 store 在运行
reason-address = 地址不可达
reason-address-shared = 地址重复
reason-unregistered = store 未注册
reason-dead-learners = Learner 残留
reason-tiflash-missing = TiFlash 未就绪
reason-tiflash-behind = TiFlash 落后
reason-few-replicas = 副本不足
reason-store-silent = store 无响应
reason-dead-members = 副本残留
reason-behind = 副本落后
reason-offline = 正在缩容
reason-rule = 规则未满足
reason-slow = store 缓慢
reason-network = 网络故障
reason-cut-from-pd = 与 PD 断开
reason-cut = 链路中断
reason-dropped = 消息被丢弃
reason-delayed = 消息延迟
reason-blacklisted = store 在黑名单
reason-lookups = 地址解析失败
reason-start-refused = 启动被拒绝
reason-crashed = store 崩溃
reason-halted = 调度已暂停
reason-limit-zero = 调度限额为 0
reason-evicted = leader 被驱逐
reason-members-differ = PD 列表不一致
reason-stuck = 复制已卡住

## The headline

guide-intro = 一个模拟的 TiKV 集群：弄坏它，看看为什么
guide-undone = 你撤销了“{ $done }”，回到了这一步。
headline = { $clause }
headline-in = 在 { $release } 中，{ $clause }
state-no-majority = { $count } 个 Region 失去多数派，写入中断
state-no-leader-elsewhere = 另有 { $count } 个 Region 需要新的 Leader
state-no-leader = { $count ->
    [one] Region { $region } 需要新的 Leader
   *[other] { $count } 个 Region 需要新的 Leader
}
state-first-write = { $count ->
    [one] Region { $region } 可以恢复写入，但还没有写入成功
   *[other] { $count } 个 Region 可以恢复写入，但还没有写入成功
}
state-recovery-failed = unsafe recovery 失败，写入仍然中断
state-pd-silent = PD 无响应，应用无法读写
state-lookups = { $from } 不停地查询 { $to } 的地址
state-dead-learners = 写入正常，但残留的 Learner 仍在成员列表中
state-degraded = 写入仍可继续，但集群存在故障
state-few-replicas = 写入正常，但 { $wanted } 个副本只剩 { $count } 个
state-stopped-members = 写入正常，但有 { $count } 个副本不可用
state-merged = Region { $region } 已合并到 Region { $target }
state-recreated = Region { $region } 已丢失，由空 Region 取代
state-healthy = 集群状态正常
guide-store = store { $store }
guide-listed-stores = store { $stores }
guide-table = { $name }
guide-pair = { $first } 和 { $second }
guide-stores = { $count } 个 store
guide-stopped-voters = 已停止的 Voter

## The sentence under a cluster: two lines at most

now-healthy = Region 是表的一段数据。它的 Leader 接收每次写入，再复制到其他 store。
now-vanished = 这个 Region 已不存在，所以图中改为显示整个集群。
now-hopeless = unsafe recovery 至少需要一个幸存的 store。
now-no-majority = 写入需要多数 Voter。
now-all-lost = { $sentence }每个版本都丢失了 { $count } 次写入。
now-lost = { $sentence }丢失了 { $count } 次写入。
now-lost-in-all-regions = { $sentence }整个集群共丢失了 { $count } 次写入。
now-release-lost = { $sentence }{ $release } 丢失了 { $count } 次写入。
now-repaired = 所有 Region 的副本都齐全，也没有残留副本。
now-event = { $event }。
now-elected = { $store } 赢得了 Region { $region } 的选举：多数 Voter 选它为 Leader。
now-new-replica = Region { $region } 在 { $store } 上有了新的空副本，Leader 将向它发送数据快照。
now-snapshot = 快照已填充 Region { $region } 在 { $store } 上的副本，此后它跟随 Leader 的日志。
now-started = { $store } 已启动，地址缓存为空。需要联系其他 store 时，它会向 PD 解析地址。
now-tombstone = { $store } 已变为 Tombstone：PD 已将其永久移出集群。
now-appended = { $store } 上的 Leader 把这一行记为第 { $index } 条日志，并等待多数 Voter 确认。
now-committed = { $learners ->
    [0] 多数 Voter 已有第 { $index } 条日志，写入已提交。
   *[other] 多数 Voter 已有第 { $index } 条日志，写入已提交。Learner 不计入多数派。
}
now-election = 没有 Leader，写入就不会成功。Follower 连续 10 到 20 秒收不到 Leader 的消息，就会请求投票。
now-first-write = 只有当一次写入得到确认，故障对应用来说才算结束。应用会继续尝试。
now-pd-silent = 写入和大多数读取都需要 PD Leader 分配的时间戳，而选出 Leader 需要 PD 的多数成员。
now-collect = PD 把故障的 store 标记为 Tombstone（这不会停止它们），并询问其余 store 有哪些副本。
now-collect-detected = PD 询问有记录的 store 有哪些副本。没有记录或已移除的 store 被视为故障。
now-destroy = 一些 TiFlash learner 的日志比幸存的 voter 都新，却无法成为 leader，因此恢复流程将其销毁。
now-force = 在失去多数派的 Region 中，PD 强制日志最新的幸存副本担任 leader。
now-demote = force leader 取消故障副本的投票权，幸存的副本由此重新构成多数派。
now-create-empty = 一些 key 范围已没有任何副本。恢复流程为其创建空 Region，原有数据丢失。
now-exit-force = force leader 退位，各 Region 恢复正常选举。
now-behind = 一些副本落后于 leader，需要通过日志或快照追上。
now-unreported = PD 只能通过 leader 的上报了解 Region，目前还有 Region 的上报未被接收。
now-lookup-loud = { $store } 的缓存中没有 { $target } 的地址，PD 回答“not found”。它每 5 秒重试一次，每次都记录错误。
now-lookup-quiet = { $store } 的缓存中没有 { $target } 的地址，PD 回答“not found”。它不断重试，但每分钟只记录一条警告。
now-lookup-orphaned = 已没有 Region 需要 { $target }，但 { $store } 仍不断向 PD 解析其地址，直到重启为止。
advice-after = { $sentence }{ $advice }
advice-start = 请重新启动 { $stores }。
advice-start-or-recover = 请重新启动 { $stores }。unsafe recovery 是最后的手段，可能丢失写入。
advice-links = 恢复网络即可，数据不会丢失。
advice-wait-for-removal = 请等它被移除后再重新设置副本。
advice-recover-or-backup = 只能执行 unsafe recovery 或从备份恢复，两者都可能丢失写入。
advice-recover-again = 请指定所有故障 store，再次执行 unsafe recovery，或从备份恢复。
advice-backup = 现在只能从备份恢复；在这里也可以撤销或重新开始。

## Actions

choice-stop = 停止 { $stores }
choice-start = 启动 { $stores }
choice-restart = 重启 { $stores }
choice-resume = 恢复运行 { $stores }
choice-resume-apply = 让 { $store } 恢复应用日志
choice-fail-zone = 让 { $zone } 发生故障
choice-fail-group = 让{ $kind } { $name } 发生故障
choice-own-cluster = 让你自己的集群发生故障…
choice-reconnect = 恢复中断的链路
choice-restore-link = 恢复这条链路
choice-start-pd = 启动 PD
choice-stop-pd = 停止 PD
choice-stop-pd-member = 停止 { $member }
choice-recover = 执行 unsafe recovery
choice-upgrade-and-recover = 先升级，再恢复
choice-tiflash-for = 将 { $tables } 的 TiFlash 副本数设为 { $count }
choice-tiflash-again = 重新设置 { $tables } 的 TiFlash 副本
choice-tiflash-fewer = 把 { $tables } 的 TiFlash 副本重置为 { $count } 个
choice-add = 扩容 { $count } 个 { $engine } store
choice-add-in-new-zones = 在 { $count } 个新的{ $kind }各扩容一个 { $engine } store
choice-lose-records = 让 PD 丢失记录
choice-rebuild-pd = 用原来的集群 ID 重建 PD
choice-pd-from-survivor = 用幸存的成员重建 PD
choice-deploy-pd = 部署新的 PD
choice-replace-pd-members = { $count ->
   *[other] 替换 PD 丢失的 { $count } 个成员
}
choice-remove-learners = 移除残留的 Learner
choice-write = 写入一行
choice-isolate = 隔离网络
choice-lose-disk = 丢失磁盘
choice-lose-for-good = 永久丢失
choice-scale-in = 缩容
choice-cancel-scale-in = 取消缩容
choice-split = 分裂 Region { $region }
choice-merge = 合并到 Region { $target }
choice-merge-neighbor = 合并到相邻的 Region
choice-remove = 移除该副本
choice-lead = 设为 leader
experiment-stop-leader = 停止 Leader（{ $store }）
experiment-stop-leader-question = 谁来接任？需要多久？
experiment-isolate-leader = 隔离 Leader
experiment-isolate-leader-question = 它仍在接收的写入会怎样？
experiment-stop-tiflash-question = 分析查询还能继续吗？
experiment-fill-disk = 写满 { $store } 的磁盘
experiment-fill-disk-question = 状态为 Up 的 store 也会拒绝写入吗？
experiment-stop-pd-question = 没有调度器，集群还能写入吗？
experiment-forget-store = 停止 { $store }，并让 PD 忘记它
experiment-forget-store-question = PD 会被重建，其他 store 会重启。它们如何找到彼此？
experiment-lose-majority-question = 失去多数派后还剩下什么？
experiment-tried = ✓ 已试过
disabled-no-layers = 当前视图不适用。
disabled-store-stopped = 该 store 已停止。
disabled-zone-stopped = 该可用区没有运行中的 store。
disabled-store-gone = 该 store 已离开集群。
disabled-no-record = PD 没有该 store 的记录。
disabled-machine-lost = 机器已永久丢失。
disabled-disk-lost = 磁盘已经丢失。
disabled-disk-filled = 磁盘已经写满。
disabled-pd-silent = PD 没有响应。
disabled-no-leader = 该 Region 没有可用的 Leader。
disabled-no-neighbor = 这张表的所有行都在该 Region 中。
disabled-no-majority = 该 Region 已经失去多数派。
disabled-no-spare-voter = 该 Region 会失去多数派。
disabled-replica-absent = 该副本没有运行。
disabled-last-member = 这是该 Region 的最后一个成员。
disabled-few-tiflash = 每个副本都需要单独的 TiFlash store，但可用的 TiFlash store 不足。
bar-fail = 制造故障
bar-recovery = Unsafe recovery
bar-tiflash = TiFlash 副本
bar-next = 建议的下一步：
bar-watch = 请观察集群的变化…
bar-start-over = 重新开始
bar-no-repair = 未找到修复方法：重新开始
bar-no-failure = 所有 store 都在运行。unsafe recovery 用于永久故障的 store，请先停止一些 store。
bar-recovery-needless = 每个 Region 都仍有多数派，因此不需要 unsafe recovery。这条命令是最后的手段，会永久移除已停止的 store。
bar-anyway = 仍然{ $action }
bar-nothing = 此处没有可用的操作。
bar-busy = 上一个操作尚未完成。请让集群再运行片刻。
bar-commands = 已执行的命令
guide-more = 更多
guide-open-region = 近看这个 Region
guide-slow-link = 发往这个 store 的消息会迟到或丢失，所以它的副本落后于 Leader。只要其他 Voter 构成多数派，写入就不会等它。
guide-refused = 已拒绝
guide-partly-done = 已生效，但随后报错
guide-refused-in = 在 { $release } 中被拒绝
click-outside = { $release } 中没有任何改变
click-outside-run-in = 命令只在 { $release } 中执行。如需更改，请选择“工具” > “执行范围”。
click-outside-exercise = 这个练习要修复的是 { $release }，因此命令只在其中执行。
guide-cached = store { $from } 会将 store { $to } 的地址缓存 60 秒。此后如需建立连接，它会重新向 PD 解析。

## Time

awaited-pd = PD 将在 { $time } 后选出 leader
awaited-recovery = 正在恢复
awaited-election = 等待选举
awaited-disconnected = { $time } 后 PD 将 store { $store } 标为 Disconnected
awaited-replicas = 等待 PD 调整副本
awaited-reports = 等待 Region 上报
awaited-down = { $time } 后 PD 将 store { $store } 标为 Down
pace-skip = 跳过
pace-skip-minute = 快进 1 分钟
pace-wait-length = { $minutes } 分钟
pace-slowed = 慢放中
pace-resting = 无操作，已暂停
pace-auto = 自动
pace-undo = 撤销

## Goals of exercises

goal-store-up = store { $store } 正常服务（Up）
goal-store-not-up = store { $store } 已下线
goal-store-offline = store { $store } 正在缩容（Offline）
goal-store-not-offline = store { $store } 不再卡在缩容中（Offline）
goal-store-removed = store { $store } 已从集群下线（Tombstone）
goal-store-not-removed = store { $store } 未被标记为已下线（Tombstone）
goal-store-unknown = PD 没有 store { $store } 的记录
goal-store-known = PD 有 store { $store } 的记录
goal-recovery-failed = unsafe recovery 已失败
goal-blacklisted = store { $by } 不再解析 store { $store } 的地址
goal-dead-peers = 副本列表中至少有 { $count } 个残留副本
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
goal-errors = 因错误 { $code } 失败的语句：{ $bound }
goal-pd-member = PD 成员 { $members } 正在运行
goal-pd-leader = PD 有 leader
goal-pd-members = 运行中的 PD 成员：{ $bound }
goal-lost-writes = 丢失的写入：{ $bound }
goal-not = 以下情况不成立：{ $goal }

## Disks

verdict-no-space = { $count } 个 Region 中有磁盘空间的 Voter 不够
now-no-space = 写入要求 leader 及其能连通的多数 voter 都有磁盘空间，否则 TiKV 会拒绝写入。
choice-fill-disk = 写满磁盘
choice-free-disk = 清理磁盘
choice-free-disks-of = { $count ->
   *[other] 清理 { $stores } 的磁盘
}
choice-speed-up-disk = 让 { $store } 的磁盘恢复正常速度
choice-reload = 逐个重启 store
choice-reset-tiflash-with-wait = TiFlash 副本数设为 0，等待后再设回
choice-resume-scheduling = 恢复调度
choice-give-up = 永久移除 { $stores }
choice-raise-limit = 调高调度限制
choice-remove-scheduler = 移除调度器
choice-delete-stored-region = 删除 PD 中的旧记录
choice-add-learners = 添加缺少的 Learner
choice-remove-members = 移除失效的副本
choice-cure = 修复：{ $finding }
choice-in-release = { $action }（仅 { $release }）

## The view of a scene

view-distance = 视图范围
view-one-region = 单个 Region
view-key-ranges = Key 范围
view-whole-cluster = 整个集群
view-messages = 消息
view-region = Region
view-ranges = 范围
view-cluster = 集群
view-layers = 图层
layer-messages = 传输中的消息
layer-logs = Raft 日志
layer-raft = 任期与日志索引
layer-caches = 地址缓存
layer-disks = 磁盘
layer-counts = 各 store 的副本数
layer-components = TiDB 和 PD 成员
layer-both = 并排显示各版本

## The tour

tour-progress = 第 { $step } 步，共 { $count } 步
tour-skip = 快进
tour-basics = 不熟悉 TiKV？从基础开始
tour-others = 做点别的
tour-return = 回到导览
tour-story-return = 回到故事
tour-to-ending = 问题出在哪里？
tour-to-causes = 回到三个原因
tour-ending = 你已经复现了 tikv#18440
tour-ending-all = tikv#18440 的三个原因你都看过了
tour-seen = 真实事故有三个原因，你已经看过 { $count } 个。
tour-seen-all = 每个原因都有现在就能用的解决办法。
tour-repair = 自己动手修复
tour-next = 下一个：看它如何发生
tour-see = 看它如何发生
tour-again = 再看一遍
tour-without-link = 去掉慢链路再试一次
tour-course = 学习课程
