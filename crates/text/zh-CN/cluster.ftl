### The simulated cluster: refusals, events, commands and terms

## Refusals that no real tool words

refused-unknown-store = 没有 store { $store }；`store` 可列出所有 store
refused-unknown-address = 没有地址为 { $address } 的节点；`tiup cluster display` 可列出所有地址
refused-stopped = store { $store } 已经停止
refused-running = store { $store } 已在运行
refused-tombstone = store { $store } 无法启动：PD 返回“store is tombstone”
refused-disk-in-use = store { $store } 正在运行；只有已停止的 store 才能丢失磁盘
refused-experiment = 此处未模拟 6.1 之前的 `unsafe remove-failed-stores`：5.3 至 6.0 中它是实验特性，更早的版本没有该命令
refused-voter-on-tiflash = store { $store } 是 TiFlash，PD 会尝试在其上创建 voter：此处未模拟
refused-pd-running = PD 已在运行
refused-pd-disks = PD 正在运行；只有已停止的 PD 才能丢失磁盘
refused-other-cluster = PD 的集群 ID 属于另一个集群，没有 store 与其通信
refused-no-voter = store { $store } 无法启动：其磁盘上的 Region { $region } 没有 voter
refused-alloc-id = { $least } 及以下的 ID 已被使用；`--alloc-id` 必须不小于 { $least }
refused-both-sides = store { $store } 同时出现在两侧；两组不能有相同的 store
refused-pd-twice = pd 同时出现在两侧
refused-raft-with-pd = store 与 pd 之间没有 Raft 消息
refused-rate = { $percent }% 超过了全部消息；最多 100%
refused-paused = store { $store } 已经暂停
refused-not-paused = store { $store } 没有暂停
refused-apply-paused = store { $store } 已经停止 apply
refused-apply-runs = store { $store } 的 apply 正常
refused-waits-for-pd = store { $store } 无法启动：它在等待 PD，而 PD 没有 leader
refused-bootstrap = store { $store } 为空，会在这个 PD 上创建新集群
refused-address = store { $by } 已在监听 { $address }
refused-exists = store { $store } 已存在，或曾经存在
refused-replaced = store { $store } 已随磁盘丢失；这台机器现在是 store { $by }

## What to know about what was refused: facts, and commands that show something

instead-help = 执行 `help` 可列出所有命令。
instead-list-stores = 执行 `pd-ctl store` 可列出所有 store。
instead-see-processes = 执行 `tiup cluster display` 可查看哪些进程正在运行。
instead-see-faults = 执行 `faults` 可查看当前的故障。
instead-tombstone-stays = PD 不允许 Tombstone store 再次注册。执行 `pd-ctl store …` 可查看该 store 的状态。
instead-two-groups = 两组节点不能有共同的成员。
instead-link-of-pd = store 与 PD 之间没有 Raft 消息。
instead-at-most-all = 最大值为 100%。
instead-pd-leader = PD 只有在有 leader 时才会应答。执行 `faults` 可查看当前的故障。
instead-other-address = 两个 store 不能使用同一地址。执行 `pd-ctl store` 可列出所有地址。
instead-other-id = store ID 不会重复使用。执行 `pd-ctl store` 可列出所有 store。
instead-id-now = 执行 `pd-ctl store` 可查询该 store 当前的 ID。
instead-cluster-id = store 只会加入 cluster ID 相同的 PD。
instead-empty-pd = `pd-recover` 只用于没有数据的新 PD；当前 PD 的数据还在。
instead-larger-id = `--alloc-id` 须大于所有已使用的 ID。
instead-list-tables = 执行 `SELECT DISTINCT DB_NAME, TABLE_NAME FROM information_schema.tikv_region_status;` 可列出所有数据库和表。
instead-list-rules = 执行 `pd-ctl config placement-rules show` 可查看放置策略生成的规则。
instead-policy-options = 放置策略可以使用 `CONSTRAINTS`，也可以使用 `PRIMARY_REGION` 和 `REGIONS`，两者只能选其一。
instead-split-evenly = 一次最多切分为 1000 个 Region，每个至少 1000 行，且上界须大于下界。
instead-voter-needed = Raft 要求每个 Region 至少有一个 voter，learner 不计在内。
instead-ask-less = 最大值为 `1000/s`。
instead-name-stores = 该命令需要所有永远无法恢复的 store 的 ID，包括 TiFlash。执行 `pd-ctl store` 可查看各 store 的状态。
instead-await-recovery = 执行 `pd-ctl unsafe remove-failed-stores show` 可查看恢复进度。
instead-other-release = 并非所有版本都支持该功能。
instead-begin-recovery = 没有正在进行的恢复。
instead-only-silent = 只有超过 20 秒未收到心跳的 store 才会被 PD 视为故障。
instead-leave-regions = 只有当没有 Region 在该 store 上有 peer 时，PD 才会清除 Tombstone 记录。执行 `pd-ctl region store …` 可列出这些 Region。
instead-only-up = PD 只会在状态为 Up 的 store 上放置 peer。执行 `pd-ctl store` 可查看各 store 的状态。
instead-not-itself = 被修改数据的 store 不能同时是故障 store。
instead-only-stopped = 只有在 store 停止后，`tikv-ctl` 才能打开其数据。执行 `tiup cluster display` 可查看哪些进程正在运行。
instead-only-offline = 只有正在下线（Offline）的 store 才能取消下线。执行 `pd-ctl store …` 可查看其状态。
instead-gone-already = 该 store 已永久下线。
instead-enough-stores = 处于 Up 状态的 store 不能少于 `max-replicas`。执行 `pd-ctl store` 可查看这些 store，执行 `pd-ctl config show replication` 可查看该配置。
instead-roles = 启用放置规则时，PD 需要知道每个 peer 的角色。
instead-list-regions = 执行 `pd-ctl region` 可列出 PD 缓存中的 Region。
instead-members = 执行 `pd-ctl region …` 可查看该 Region 的 peer 所在的 store。
instead-await-operator = 一个 Region 同时只能有一个 operator。执行 `pd-ctl operator check …` 可查看它。
instead-list-operators = 执行 `pd-ctl operator show` 可列出正在执行的 operator。
instead-await-change = 该 Region 正在变更成员。执行 `pd-ctl region …` 可查看其 peer。
instead-mend-peers = 该操作要求所有 peer 都正常。执行 `pd-ctl region check down-peer` 与 `pd-ctl region check pending-peer` 可列出有异常 peer 的 Region。
instead-neighbour = 两个 Region 必须相邻。执行 `pd-ctl region scan` 可按 key 顺序列出 Region。
instead-only-voters = 只有 voter 能成为 leader，且 Region 至少保留一个 voter。执行 `pd-ctl region …` 可查看其 peer。
instead-list-schedulers = 执行 `pd-ctl scheduler show` 可列出正在运行的 scheduler。
instead-quorum = 只有多数 voter 才能选出 leader。执行 `pd-ctl region …` 可查看各 voter 及其所在的 store。
instead-at-least-one = 最小值为 1。
instead-location-label = 隔离级别须是位置标签之一。执行 `pd-ctl config show replication` 可列出位置标签。
instead-fewer-replicas = 表的 TiFlash 副本数不能超过 TiFlash store 的数量。执行 `pd-ctl store` 可列出这些 store。
instead-learner-there = TiFlash store 上只能有 learner。

## Headings of menus

menu-process = 进程、磁盘与时钟
menu-look = 查询

## Tabs of the side panel

tab-story = 概览
tab-region = Region
tab-store = Store
tab-pd = PD
tab-recovery = 恢复
tab-tables = 表
tab-metrics = 指标
tab-invariants = 不变量
tab-log = 日志

## What is counted

count-tables-unavailable = 缺少 TiFlash 副本的表
count-dead-peers = 失效 peer
count-leaderless = 无 leader 的 Region
count-operators = 正在运行的 operator
count-failed-resolves = 地址解析失败
count-answered = 成功的客户端请求
count-refused = 失败的客户端请求
count-lost = 丢失的写入

## 事件

event-store-started = store { $store } 已启动
event-store-stopped = store { $store } 已停止
event-store-panicked = store { $store } 发生 panic：Region { $region } 的数据不一致
event-store-paused = store { $store } 已暂停
event-store-resumed = store { $store } 已恢复运行
event-disk-lost = store { $store } 的磁盘丢失，其上的 peer 全部丢失
event-became-leader = Region { $region } 在 store { $store } 上的 peer 在 term { $term } 成为 leader
event-stepped-down = Region { $region } 在 store { $store } 上的 peer 不再是 leader
event-joint-left = Region { $region } 退出 joint 状态
event-members-changed = Region { $region } 的成员发生变更：{ $changes }
member-to-voter = store { $store } 上的 peer { $peer } 变为 voter
member-to-learner = store { $store } 上的 peer { $peer } 变为 learner
member-removed = 移除 store { $store } 上的 peer { $peer }
event-region-split = 从 Region { $region } 分裂出 { $count } 个 Region：{ $new }
event-merge-prepared = Region { $region } 正在合并到 Region { $target }，不再接受写入
event-regions-merged = Region { $source } 已合并到 Region { $region }
event-merge-rolled-back = Region { $region } 的合并已回滚
event-split-refused = PD 拒绝分裂 Region { $region }：unsafe recovery 期间调度已暂停
event-peer-created = store { $store } 创建了 Region { $region } 的 peer { $peer }
event-snapshot-canceled = store { $store } 取消了 Region { $region } 发往 store { $to } 的快照：其他 peer 已领先于它
event-snapshot-applied = store { $store } 应用了 Region { $region } 的快照
event-peer-destroyed = store { $store } 销毁了 Region { $region } 的 peer { $peer }：{ $reason }
destroyed-removed = 已从 Region 中移除
destroyed-not-a-member = 已不是 Region 的成员
destroyed-by-recovery = 由 unsafe recovery 要求
destroyed-merged = Region 已合并到其他 Region
event-tombstone-refused = store { $store } 丢弃了发给 Region { $region } 的 peer { $peer } 的消息，该 peer 此前已销毁
event-entries-lost = Region { $region } 丢失了已提交的日志 { $from } 至 { $to }
event-resolved = store { $store } 解析到 store { $target } 的地址：{ $address }
event-pd-request-failed = store { $store } 向 PD 解析 store { $target } 的地址失败（第 { $attempt } 次，最多 10 次）
event-resolve-failed = store { $store } 无法解析 store { $target } 的地址：{ $error }
event-resolve-blocked = store { $store } 无法解析 store { $target } 的地址：{ $error }，重启前不再重试
resolve-not-found = PD 中没有该 store 的记录
resolve-tombstone = 该 store 处于 Tombstone 状态
resolve-unreachable = PD 没有响应
event-connected = store { $store } 已连接到 store { $target }（{ $address }）
event-connect-timed-out = store { $store } 连接 store { $target }（{ $address }）超时
event-connection-aborted = store { $store } 到 store { $target } 的连接中断
event-unreachable = store { $store } 通知其上的 peer：store { $unreachable } 不可达
event-store-status = PD 将 store { $store } 的状态从 { $from } 改为 { $to }
event-pd-leader-lost = PD 失去 leader
event-pd-leader-elected = PD 选出 leader
event-store-forgotten = PD 丢失了 store { $store } 的记录
event-store-registered = store { $store } 已在 PD 注册
event-store-serving = PD 将 store { $store } 的状态从 Preparing 改为 Serving
event-tombstone-kept = PD 保留了 Tombstone store { $store } 的记录：Region 缓存中仍有 Region 位于该 store
event-store-replaced = store { $store } 以空磁盘重启，并注册为 store { $by }
event-store-erased = PD 清除了 store { $store } 的记录
event-dr-state = DR Auto-Sync 切换到 { $state } 状态
event-sends-to-some = store { $store } 现在只向以下 store 发送 Raft 消息：{ $available }
event-sends-to-all = store { $store } 现在向所有 store 发送 Raft 消息
event-max-replicas = max-replicas 现在为 { $count }
event-heartbeat-refused = PD 认为 Region { $region } 的心跳已过时并拒绝：从存储中读取的 Region { $by } 版本更新
event-region-cache-reset = PD 清空了 Region 缓存
event-leader-known = PD 获知 Region { $region } 的 leader 位于 store { $store }
event-peer-down = Region { $region } 在 store { $store } 上的 peer { $peer } 处于 down 状态
event-operator-created = PD 为 Region { $region } 创建了 operator { $name }：{ $steps }
event-operator-ended = Region { $region } 的 operator { $name } { $status }
operator-success = 已成功
operator-canceled = 已取消
operator-replaced = 已被替换
operator-expired = 已过期
operator-timeout = 已超时
event-repair-blocked = PD 无法修复 Region { $region }（store { $store } 上的 peer { $peer }）：{ $reason }
event-repair-unblocked = Region { $region } 的修复不再受阻
blocked-store-up = peer 处于 down 状态，但只有当其 store 变为 Down 时 PD 才会替换它
blocked-no-store-to-replace = 没有其他 store 可以接替该 peer
blocked-no-store-to-add = 缺少副本，且没有 store 可以接收
blocked-orphan-kept = 没有放置规则需要该 peer，但 Region 不健康时 PD 不会移除最后一个此类 peer
event-recovery-stage = unsafe recovery { $stage }
recovery-idle = 未在运行
recovery-collect-report = 正在收集 store 的报告
recovery-tombstone-tiflash = 正在移除持有最新日志的 TiFlash learner
recovery-force-leader-for-merge = 正在为合并中的 Region 强制指定 leader
recovery-force-leader = 正在为失去多数派的 Region 强制指定 leader
recovery-demote = 正在降级故障的 voter
recovery-create-empty = 正在为丢失的 key 范围创建空 Region
recovery-exit-force-leader = 正在退出 force leader 状态
recovery-finished = 已完成
recovery-failed = 已失败
event-plan-sent = PD 向 store { $store } 下发了恢复计划
event-store-reported = store { $store } 向 PD 上报了其上的 peer
event-force-leader-refused = Region { $region } 在 store { $store } 上的 peer 无法成为 force leader：{ $reason }
force-leader-not-initialized = 该 peer 尚未初始化
force-leader-already-leader = 该 peer 已是 leader
force-leader-lease = 当前 leader 的 lease 可能尚未过期
force-leader-quorum = Region 仍有多数派
force-leader-vote = 投票失败
event-force-leader = Region { $region } 在 store { $store } 上的 peer 成为 force leader
event-force-leader-conflict = Region { $region } 在 store { $store } 上的 peer 成为 force leader，而被声明为故障的 store { $failed } 仍在运行，该 Region 可能出现两个 leader
event-force-leader-exited = Region { $region } 在 store { $store } 上的 peer 不再是 force leader
event-demotion-proposed = store { $store } 提议降级或移除 Region { $region } 的 { $count } 个故障 peer
event-learner-skipped = Region { $region } 的降级跳过了 store { $store } 上的 learner { $peer }，它仍是成员（tikv#18458）
event-learner-removed = Region { $region } 的降级会移除 store { $store } 上的 learner { $peer }（tikv#18760）
event-orphan-ignored = 虽然 store { $store } 上已没有 Region { $region } 的 learner { $peer }，PD 仍未将其列入降级名单（pd#9624）
event-orphan-listed = PD 将 Region { $region } 的 learner { $peer } 列入降级名单（pd#9554）
event-empty-region-created = unsafe recovery 创建了空 Region { $region }，该 key 范围内的数据已丢失
event-replica-change-held = TiDB 推迟了将 { $table } 的 TiFlash 副本数改为 { $count } 的操作：{ $issues }
event-table-created = TiDB 创建了 { $name }，表 ID 为 { $table }
event-table-dropped = TiDB 删除了 { $name }，其数据保留到 GC 时清除
event-table-split = TiDB 请求为 { $table } 再分裂出 { $regions } 个 Region
unnamed-table = 表 { $id }
event-table-destroyed = GC 清除了已删除的表 { $table } 的数据
event-replica-rule-set = TiDB 将 { $table } 的放置规则设为 { $count } 个 TiFlash 副本
event-table-available = { $table } 的 TiFlash 副本可用
event-table-not-ready = { $table } 的 TiFlash 副本完成 { $percent }%，缺少副本的 Region 数：{ $missing }
event-invariant-broken = RegionScope 存在缺陷：{ $invariant }
diagram-more = 另有 { $count } 条

## Commands

# Stores
command-stop-store = 停止进程
command-restart-store = 重启进程
command-start-store = 启动进程
menu-start-all = 启动所有已停止的 store
command-add-store = 新增 store
menu-add-tikv-in-zone = 新增带 zone 标签的 TiKV store
menu-add-tikv = 新增 TiKV store
menu-add-tiflash = 新增 TiFlash store
command-lose-disk = 丢失磁盘及其上的所有 peer
command-pause-store = 暂停进程
command-resume-store = 恢复进程
command-pause-apply = 暂停应用 Raft 日志
command-resume-apply = 恢复应用 Raft 日志
command-slow-disk = 降低磁盘写入速度
command-skew-clock = 使时钟产生偏差

# Network
command-cut = 断开两组节点之间的网络
menu-cut-stores = 断开与其他所有 store 的网络
menu-cut-pd = 断开与 PD 的网络
menu-cut-all = 断开与其他所有 store 和 PD 的网络
menu-cut-sent = 丢弃发往其他 store 的所有消息
menu-cut-received = 丢弃来自其他 store 的所有消息
menu-cut-some = 断开与指定 store 的网络
command-delay = 延迟两组节点之间的消息
menu-delay = 延迟消息
command-drop = 按比例丢弃 store 之间的消息
menu-drop = 按比例丢弃消息
command-duplicate = 按比例重复 store 之间的消息
menu-duplicate = 按比例重复消息
command-reorder = 按比例打乱 store 之间消息的顺序
menu-reorder = 按比例打乱消息顺序
command-heal = 清除网络故障：全部，或两组节点之间的
menu-heal-store = 清除其链路上的故障
menu-heal-all = 清除所有故障
menu-drop-peer = 丢弃该 peer 的消息
menu-drop-peer-off = 停止丢弃该 peer 的消息
menu-drop-peer-kind = 丢弃某一类型的消息
command-faults = 查看已注入的故障

# Clients
command-load = 写入表
command-read = 读取表
command-query = 从 TiFlash 查询表
menu-load-all = 写入所有表
menu-load-off = 停止写入
menu-read-all = 读取所有表
menu-read-off = 停止读取
menu-query-all = 从 TiFlash 查询所有表
menu-query-off = 停止 TiFlash 查询

# PD
command-stop-pd = 停止所有 PD 成员
command-start-pd = 启动所有 PD 成员
command-lose-pd-leader = 终止 PD leader
command-lose-pd-disks = 丢失所有 PD 成员的磁盘
command-force-new-cluster = 由单个成员强制启动新的 PD 集群
command-pd-recover = 从旧成员恢复已停止的 PD
command-pd-rebuild = 恢复丢失全部磁盘的 PD
command-resign-pd-leader = 将 PD leader 转移到其他成员
command-delete-store = 下线 store
command-cancel-delete = 取消下线 store
command-destroy-store = 删除物理损毁的 store
command-delete-region-storage = 从 PD 的存储和缓存中删除一个 Region
command-delete-region-cache = 从 PD 的缓存中删除一个 Region
command-remove-tombstone = 清除 Tombstone store 的记录
command-remove-peer = 移除 Region 在某个 store 上的 peer
menu-remove-peer = 移除 store { $store } 上的 peer
command-add-learner = 在某个 store 上为 Region 添加 learner
menu-add-learner = 在 store { $store } 上添加 learner
command-add-peer = 在某个 store 上为 Region 添加 voter
menu-add-peer = 在 store { $store } 上添加 voter
command-transfer-leader = 将 Region leader 转移到某个 store
menu-transfer-leader = 将 leader 转移到 store { $store }
command-transfer-peer = 将 Region 的 peer 迁移到其他 store
menu-transfer-peer = 迁移 store { $store } 上的 peer
command-transfer-region = 将 Region 迁移到指定 store；启用 Placement Rules 时不支持
command-split-region = 在中间或指定的 key 处分裂 Region
menu-split-region = 在中间分裂
command-merge-region = 将 Region 合并到相邻的 Region
menu-merge-region = 合并到 Region { $neighbour }
command-remove-operator = 取消 Region 的 operator
command-balance-leader = 在 store 之间均衡 leader
menu-balance-leader-off = 停止均衡 leader
command-balance-region = 在 store 之间均衡 Region
menu-balance-region-off = 停止均衡 Region
command-evict-leader = 驱逐 store 上的所有 Region leader
menu-evict-leader-off = 停止驱逐 Region leader
command-remove-scheduler = 移除 scheduler

# PD settings
set-max-replicas = 设置 Region 的副本数
set-location-labels = 设置用于分散 Region 副本的位置标签
set-isolation-level = 设置同一 Region 的副本不得相同的标签
set-max-store-down-time = 设置 store 失联多久后 PD 将其判定为 Down
set-max-merge-region-size = 设置可合并 Region 的大小上限（MiB），0 表示不合并
set-max-merge-region-keys = 设置可合并 Region 的 key 数上限
set-split-merge-interval = 设置 Region 分裂后到可合并的间隔
set-merge-schedule-limit = 设置同时合并的 Region 数量上限，0 表示不合并
set-halt-scheduling = 暂停或恢复所有调度
menu-halt-scheduling = 暂停所有调度
menu-resume-scheduling = 恢复调度
set-replication-mode = 配置 DR Auto-Sync
menu-dr-auto-sync = 配置 DR Auto-Sync
menu-majority = 关闭 DR Auto-Sync

# Unsafe recovery
command-recover = 移除故障 store，并恢复失去多数派的 Region
command-recover-auto = Unsafe recovery：由 PD 检测故障 store
menu-recover-store = Unsafe recovery：移除该 store
menu-recover-stopped = Unsafe recovery：移除所有已停止的 store
command-recovery-show = 查看 unsafe recovery 的进度
command-recovery-abort = 中止 unsafe recovery

# Questions
command-store = 查看 Up 或 Offline 的 store，或某个 store
menu-show-store = 查看 PD 中的 store 信息
menu-stores-in-state = 查看处于指定状态的 store
command-store-check = 查看处于指定 status 的 store
command-region = 查看 PD 中的 Region
command-region-sibling = 查看与某个 Region 相邻的 Region
command-region-scan = 按 key 的顺序查看 PD 中的 Region
command-region-topsize = 查看最大的 Region
command-region-topkeys = 查看 key 最多的 Region
command-region-topconfver = 查看成员变更最多的 Region
command-region-topversion = 查看分裂与合并最多的 Region
command-store-limit = 查看或设置 PD 每分钟向 store 添加及从中移除的 peer 数
command-tiup-display = 查看所有节点的地址与状态
command-tiup-stop = 停止节点
command-tiup-start = 启动节点
command-tiup-upgrade = 升级集群：所有进程以另一个版本重启
expect-cluster-name = 集群名称，可以是任意名称
command-tiup-scale-in = 迁走数据后下线节点
command-raft-region = 查看 store 磁盘上的 peer
command-remove-fail-stores = 从已停止的 store 的成员列表中移除故障 store
menu-show-region = 查看 PD 中的 Region 信息
command-region-key = 查看某个 key 所在的 Region
menu-region-of-table = 查看第一行所在的 Region
command-region-store = 查看 store 上的 Region
command-region-check = 查看处于异常状态的 Region
menu-miss-peer = 查看缺少 peer 的 Region
menu-down-peer = 查看有 down peer 的 Region
command-operator-show = 查看正在执行的 operator
command-operator-check = 查看 Region 的 operator
command-scheduler-show = 查看正在运行的 scheduler
command-config-show = 查看副本配置
command-placement-rules = 查看 Placement Rules
menu-tiflash-rules = 查看 TiFlash 的 Placement Rules
command-rule-groups = 查看 Placement Rules 的分组
command-replication-status = 查看 DR Auto-Sync 的状态
command-metrics-pd = 查看 PD 的监控指标
command-metrics = 查看 store 的监控指标
menu-metrics-store = 查看该 store 的监控指标
command-precheck = 检查变更 TiFlash 副本是否安全
command-help = 列出所有命令

# SQL
command-tiflash-replica = 设置 TiFlash 副本数
menu-replicas-0 = 删除 TiFlash 副本
menu-replicas-1 = 创建 1 个 TiFlash 副本
menu-replicas-2 = 创建 2 个 TiFlash 副本
command-create-database = 创建数据库
command-create-table = 创建表
command-drop-table = 删除表
command-create-policy = 创建放置策略
command-alter-policy = 修改放置策略
command-drop-policy = 删除放置策略
command-place-table = 为表设置放置策略
command-split-table-evenly = 将表均匀切分为多个 Region
command-split-table-by = 在指定的行处切分表
command-table-regions = 查看表的 Region
command-count-tikv = 使用 TiKV 统计行数
command-count-tiflash = 使用 TiFlash 统计行数
command-info-tiflash = 查看 TiDB 中的 TiFlash 副本信息
command-info-peers = 查看 TiDB 中的 Region peer 信息
command-info-regions = 查看 TiDB 中的 Region 信息
command-info-stores = 查看 TiDB 中的 store 信息

# Waiting
command-wait = 等待一段时间
wait-recovery-finished = 等待 unsafe recovery 完成
wait-recovery-failed = 等待 unsafe recovery 失败
wait-available = 等待 TiFlash 副本可用
wait-no-learners = 等待该表的 learner 全部移除
wait-healthy = 等待 precheck 通过
wait-disconnected = 等待 PD 将 store 判定为 Disconnected
wait-led = 等待所有 Region 都有 leader
wait-store-state = 等待 store 处于指定状态
wait-blacklisted = 等待其他 store 将该 store 加入黑名单
wait-dead-peers = 等待一定数量的 peer 永久无法响应
wait-resolves = 等待一定次数的地址解析失败
wait-loops = 等待出现不再需要的重复地址解析

# TiKV's own tests
test-change-peer = 绕过 Placement Rules 变更 Region 的 peer
test-compact-log = 压缩已应用的 Raft 日志
test-exit-force-leader = 退出 force leader 状态
test-get = 从 Region leader 读取一次
test-leave-joint = 退出 joint consensus 配置
test-plan = 向 store 下发 unsafe recovery 计划
test-put = 向 Region leader 写入一次
test-read-index = 向 Region leader 发送 read index 请求

# Menus
menu-replicas = 副本
menu-ranges = 分裂与合并
menu-network = 网络
menu-pd = PD
menu-table = 表与客户端
menu-wait = 等待
menu-cluster = 集群
menu-also = 其他菜单
cannot-be-undone = 在真实集群中无法撤销
actions = 操作

# Why an action makes no sense
idle-store-stopped = 进程未运行
idle-store-running = 进程正在运行
idle-all-running = 所有 store 都在运行
idle-store-unknown = PD 中没有该 store 的记录
idle-store-not-up = 该 store 不是 Up 状态
idle-store-not-offline = 该 store 不是 Offline 状态
idle-store-tombstone = 该 store 已是 Tombstone 状态
idle-no-tombstone = 没有 Tombstone 状态的 store
idle-no-recovery = 没有正在进行的 unsafe recovery
idle-recovery = unsafe recovery 正在进行
idle-stores-awaited = PD 会等待已停止的 store
idle-no-operator = 该 Region 没有 operator
idle-no-leader = 该 Region 没有 leader
idle-no-peer = 该 Region 在此 store 上没有 peer
idle-only-peer = 这是该 Region 唯一的 peer
idle-has-peer = 该 Region 在此 store 上已有 peer
idle-is-leader = 该 peer 已是 leader
idle-learner = learner 不能成为 leader
idle-no-replica = 该表没有 TiFlash 副本
idle-few-tiflash = TiFlash store 数量不足

# The palette and the console
palette = 搜索命令
palette-hint = 搜索命令、store、Region、表或故障案例，或直接输入命令
palette-keys = ↑ ↓ 选择 · Enter 执行 · Esc 关闭
palette-form-keys = Tab 补全 · Enter 执行 · Esc 关闭
palette-recent = 最近使用
palette-run-line = 执行此命令
palette-nothing = 无匹配结果
complete-next = 下一项
console-answer = 输出

# What was done, in the list of events
store-stopped = store 停止：{ $stores }
store-restarted = store 重启：{ $stores }
store-started = store 启动：{ $stores }
store-added = 新增 store { $stores }（{ $engine }）
store-paused = store 暂停：{ $stores }
store-resumed = store 恢复运行：{ $stores }
disk-lost = store { $store } 的磁盘丢失
disk-slow = store { $store } 的磁盘写入耗时 { $span }
disk-normal = store { $store } 的磁盘写入恢复正常
apply-paused = store { $store } 停止应用 Raft 日志
apply-resumed = store { $store } 恢复应用 Raft 日志
clock-ahead = store { $store } 的时钟快 { $span }
clock-behind = store { $store } 的时钟慢 { $span }
clock-right = store { $store } 的时钟恢复准确
links-cut = 网络断开：{ $links }
faults-none = 没有故障
links-healed = 网络故障已清除：{ $links }
links-delayed = 消息延迟 { $span }：{ $links }
links-not-delayed = 消息不再延迟：{ $links }
all-healed = 所有故障已清除
messages-dropped = 丢弃 { $percent }% 的消息：{ $of }
messages-duplicated = 重复 { $percent }% 的消息：{ $of }
messages-reordered = 打乱 { $percent }% 的消息：{ $of }
writes-started = 客户端开始写入
writes-stopped = 客户端停止写入
reads-started = 客户端开始读取
reads-stopped = 客户端停止读取
queries-started = 客户端开始查询 TiFlash
queries-stopped = 客户端停止查询 TiFlash
behavior-changed = 集群改用其他版本的行为
pd-stopped = PD 停止
pd-started = PD 启动
pd-leader-lost = PD leader 被终止
pd-disks-lost = 所有 PD 成员的磁盘丢失
command-ran = 执行 { $command }

## Headline of a cluster

affected-more = { $tables } 等，另有 { $more } 张表
affected-lost-writes = 写入丢失：{ $tables }
affected-empty-regions = 重建为空的 Region：{ $tables }
affected-tiflash = 缺少 TiFlash 副本：{ $tables }
headline-dead-peers = { $count } 个失效 peer
headline-lost-writes = { $count } 次写入丢失

## Clients, operators and the log

clients-writes = 写入：{ $counts }
clients-reads = 读取：{ $counts }
clients-succeeded = { $count } 成功
clients-queries = TiFlash 查询：{ $answered } 成功，{ $refused } 失败
operators = { $count } 个 operator
replicas-deferred = → { $count } 已推迟
log-repeats = … 每 { $interval } 重复一次（还有 { $more } 条）
resolver-retry = { $seconds } 秒后重试

## Peers on a disk

dead-stopped = 失效（store 已停止）
dead-tombstone = 失效（store 为 Tombstone）
dead-erased = 失效（store 记录已清除）
dead-missing = 失效（store 上无此 peer）
disk-peer = 有 peer

## Behaviors that differ by release

behavior-learners-on-demotion = 降级 voter 时，故障 store 上的 learner
behavior-orphaned-peers = unsafe recovery 中的orphan peer
behavior-not-found = PD 返回 store 不存在时，TiKV 的处理
behavior-not-found-line = 日志 “resolve store not found”
behavior-unknown-store-reply = PD 如何报告未知的 store
behavior-tombstone-answer = PD 返回 store 为 Tombstone 时，TiKV 的处理
behavior-reconnect = 重连间隔
behavior-connections = 到每个 store 的 Raft 连接数
behavior-raft-queue = 每个连接的消息队列长度
behavior-connect-timeout-log = 日志 “wait connect timeout” 的级别
behavior-down-members = Region 休眠时，对 down 成员的处理
behavior-snapshot-cancel = leader 取消为恢复的 peer 生成的快照
behavior-online-recovery = Online Unsafe Recovery
behavior-recovery-timeout = 恢复等待某个 store 直至超时之后
behavior-tiflash-reports = TiFlash store 的恢复报告
behavior-residual-joint = 存在残留 joint 状态的 store
behavior-forced-commit = 哪些 peer 会拖延 force leader 的提交
behavior-forced-proposals = force leader 接受的提案
behavior-failed-stores-from = --auto-detect 检查的范围
behavior-leader-choice = 恢复时选择最新副本的依据
behavior-plan-resend = PD 重发恢复计划的间隔
behavior-recovery-abort = 中止恢复
behavior-show-words = “remove-failed-stores show” 的输出
behavior-answer-words = pd-ctl 的回答
behavior-default-schedulers = PD 默认运行的调度器
behavior-orphan-rules = PD 移除 orphan peer 的条件
behavior-store-delete-check = “store delete” 检查剩余数量的对象
behavior-missing-learner = 在 Offline store 上有 peer 的 Region，何时补上缺少的 TiFlash learner
behavior-empty-store = PD 将 Offline store 标记为 Tombstone 的条件
behavior-tombstone-heartbeats = 仍在运行的 Tombstone store 的 Region 心跳
behavior-stored-regions = 仅存在于 PD 存储中的 Region
behavior-available-when = TiFlash 副本可用的条件：每个 Region 有
behavior-replica-change = 变更 TiFlash 副本数

## Their values

value-kept-as-members = 保留为成员
value-removed = 移除
value-ignored = 忽略
value-retries-forever = 一直重试
value-blacklists-the-store = 将其加入黑名单
value-retries-logs-less = 重试，但减少日志
value-refreshes-stores-and-members = 刷新 store 与成员
value-absent = 无
value-grpc-error = gRPC 错误
value-response-header = 响应头
value-blacklists-it-by-the-error-text = 按错误文本加入黑名单
value-blacklists-it-by-the-error-type = 按错误类型加入黑名单
value-1-s-to-5-s = 1 至 5 秒
value-5-s = 5 秒
value-one = 1
value-by-cpu-cores-up-to-four = 按 CPU 核数，最多 4
value-when-the-log-is-cut = 日志已不再包含其位置时
value-when-other-peers-are-ahead = 其他 peer 领先于它时
value-not-available = 不支持
value-experiment = 实验性（未模拟）
value-in-stages = 分阶段执行
value-not-collected = 不收集
value-collected = 收集
value-never-reports = 不上报
value-reports = 上报
value-voters-and-learners = voter 与 learner
value-voters-only = 仅 voter
value-membership-changes = 成员变更
value-merge-rollback-too = 以及合并回滚
value-voters = voter
value-all-peers = 所有 peer
value-log = 日志
value-log-and-applied-index = 日志与 applied index
value-40-s = 40 秒
value-60-s = 60 秒
value-available = 支持
value-one-string = 单个字符串
value-with-details = 含详细信息
value-with-details-capitalized = 含详细信息，首字母大写
value-if-all-other-peers-are-healthy = 其他 peer 均健康
value-also-unhealthy-ones-of-two = 或有两个以上且其中有不健康的
value-keep-it-awake = 使其保持唤醒
value-are-left-out = 不计入
value-is-ignored = 继续等待
value-ends-it = 失败
value-no-stores = 不检查
value-also-if-replicas-are-in-excess = 或副本有多余
value-all-stores = 所有 store
value-tikv-stores = TiKV store
value-after-it = 替换该 peer 之后
value-before-it = 最先
value-no-region-is-cached-there = 缓存中没有它的 Region
value-and-the-cache-is-complete = ……且缓存完整
value-accepted = 接受
value-skipped = 跳过
value-makes-older-heartbeats-stale = 使版本较旧的心跳过时
value-gives-way-to-any-heartbeat = 被任何心跳取代
value-one-learner = 一个 learner
value-all-its-learners = 全部 learner
value-immediately = 立即执行
value-after-a-health-check = 健康检查通过后执行
value-success-alone = 仅 “Success!”
value-pd-words-stray-quote = PD 的原文，末尾多一个引号
value-pd-words = PD 的原文
value-balance-only = 仅均衡调度器

## Glossary

term-store = 一个 TiKV 或 TiFlash 节点及其磁盘，存放多个 Region 的 peer。
term-region = 表的一部分：一段作为整体复制的 key 范围。它的各个副本组成一个 Raft Group。
term-replica = 同一份数据在另一个 store 上的拷贝。一个 Region 有多个副本，因此丢失一个 store 也不会丢失数据。
term-tiflash = 表的行数据在 TiFlash store 上的拷贝，用于分析查询；索引没有这种副本。它没有投票权：TiKV 称它为 learner。
term-peer = Region 在某个 store 上的一个副本。peer ID 不会复用。
term-leader = 由多数 voter 选出的 peer，处理写入并向 PD 上报 Region 信息。
term-voter = 参与选举的 peer，写入需要多数 voter 确认。
term-learner = 接收 Raft 日志但不参与投票的 peer。TiFlash 副本就是 learner。
term-quorum = 多数 voter。失去多数派的 Region 无法选出 leader，也无法写入。
term-joint = 成员变更的中间状态，需要新旧两组 voter 各自的多数同意。
term-dead-peer = 仍在成员列表中、但无法响应的 peer。其 store 已停止或已移除，或已没有该 peer。
term-stray = 仍在磁盘上、但已不是 Region 成员的 peer。
term-epoch = 两个计数器：成员变更时 conf_ver 增加，key 范围变化时 version 增加。
term-term = Raft 的逻辑时钟。每次选举开始一个新 term，旧 term 的消息会被忽略。
term-log-index = 日志条目在 Raft 日志中的位置。committed 表示多数 voter 已持有，applied 表示已生效。
term-progress = leader 所知的其他 peer 的日志进度：已匹配到哪一条，处于 probe、replicate 还是 snapshot 状态。
term-snapshot = Region 数据的完整拷贝，发送给新建的或落后太多的 peer。
term-hibernate = 空闲的 Region。其 peer 停止 Raft tick，直到被请求或消息唤醒。
term-pending = 日志落后太多、leader 无法继续追加的 peer，需要快照。
term-down = leader 超过 10 分钟（max-peer-down-duration）未收到其消息的 peer。leader 会将其上报给 PD。
term-pd = Placement Driver，存储集群元信息，并通过 operator 调度 Region。
term-heartbeat = store（每 10 秒）与 leader（每 60 秒及变化时）向 PD 上报的信息。两次心跳之间，PD 的信息可能已过时。
term-operator = PD 变更 Region 的一组步骤，例如添加 learner 再提升为 voter，由 Region 的 leader 执行。如果没有 leader，PD 仍会接受 operator，但它会超时。
term-placement-rule = 定义一段 key 范围的 peer 数量、角色与所在 store。TiFlash 副本由这种规则定义。
term-blocked-repair = PD 发现 Region 不满足放置规则，但无法创建 operator。原因会一并显示。
term-up = store 处于服务状态。
term-offline = store 正在下线，PD 会将其 Region 迁移到其他 store。
term-tombstone = store 已完全下线，不能再加入集群。被销毁的 peer 也会在磁盘上留下 tombstone。
term-erased = 其记录已被 pd-ctl store remove-tombstone 删除的 store。PD 会返回 not found。
term-resolver = TiKV 中解析 store 地址的组件。找到的地址会缓存 60 秒，之后重新向 PD 解析。如果 PD 没有该地址，5 秒后再次解析或放弃，因版本而异。
term-resolve-loop = TiKV 曾连接过某个 store，因此反复向 PD 解析其地址。该 store 变为 Tombstone、进入黑名单，或 TiKV 重启后才会停止。
term-blacklist = TiKV 进程在重启之前不再连接的 store。
term-unsafe-recovery = 恢复失去多数 voter 的 Region。仅存在于故障 store 上的数据会丢失。
term-force-leader = unsafe recovery 期间无需多数派即可担任 leader 的 peer，用于降级故障的 voter。
term-stage = 收集报告、销毁日志最新的 TiFlash learner、强制选出 leader、降级故障 voter、创建空 Region、退出 force leader、完成。
term-plan = unsafe recovery 某个阶段中 store 要执行的操作，随 store 心跳的响应下发。
term-tiflash-replica = information_schema 中的表。AVAILABLE 表示副本能否用于查询，PROGRESS 表示同步进度。
term-invariant = 始终成立的条件，例如每个 term 至多一个 leader。如有违反，说明 RegionScope 有 bug。
term-fingerprint = 集群所有事件的哈希值。指纹相同，则运行过程完全一致。
term-knob = 不同版本之间的行为差异，并注明引入该变化的 pull request。
term-divergence = 执行相同命令的集群首次出现不同行为的时刻。
term-lost-write = 已向客户端确认、但在 unsafe recovery 之后不复存在的写入。

## Forms

build-store = 添加 store
build-table = 创建表
build-split = 分裂 Region
build-replicas = 设置 TiFlash 副本
build-spread = 将表切分为多个 Region
build-drop = 删除表
field-id = ID
field-engine = 引擎
field-zone = 可用区（可选）
field-address = 地址
field-name = 表名
field-region = Region
field-policy = 策略
field-table = 表
field-replica-count = 副本数
field-rows = 行数
field-region-count = Region 数

## Comparing branches

branch-replicas-missing = 仅该分支缺少 TiFlash 副本：{ $tables }
branch-replicas-available = 仅该分支 TiFlash 副本可用：{ $tables }
branch-count = { $what }：该分支 { $there }，当前 { $here }
count-failed-writes = 失败的写入
inspect-more-rows = 另有 { $more } 项

## Invariants

invariant-one-leader-per-term = 每个 term 至多一个 leader
invariant-leader-completeness = leader 拥有所有已提交的日志
invariant-state-machine-safety = 各 peer 在同一 index 应用相同的日志
invariant-epoch-monotone = Region epoch 不会减小
invariant-commit-monotone = commit index 不会减小
invariant-one-voter-per-store = 同一 Region 在每个 store 上至多一个 voter
invariant-one-region-per-key = 每个 key 只属于一个 Region
invariant-every-key-has-region = unsafe recovery 后每个 key 都有 Region
invariant-joint-by-conf-change = joint 状态只由成员变更产生
invariant-destroyed-stays-away = 被销毁的 peer 不会重新出现
invariant-pd-not-ahead = PD 的 epoch 不会比 store 更新
invariant-acknowledged-kept = 已确认的写入不会丢失
invariant-no-dead-peers = 没有失效 peer
invariant-tables-available = TiFlash 副本可用
invariant-every-key-led = 每个 key 都有 leader
invariant-known-stores-resolve = 已知 store 的地址可解析
invariant-no-live-store-blacklisted = 没有运行中的 store 被加入黑名单
invariant-operators-end = operator 在超时前结束
invariant-sleepers-wake = 无 leader 的休眠 Region 会被唤醒
invariant-recovery-ends = unsafe recovery 会结束

## States of a Region

region-leaderless = 无 leader
region-dead = 失效 peer
region-short = 缺少 TiFlash 副本
region-down = down peer
region-pending = pending peer
region-joint = joint 状态

## Errors of the filter

filter-store-wanted = “{ $word }”：请输入 store ID，例如 store:5
filter-regions-wanted = “{ $word }”：请输入 Region ID 或范围，例如 1004 或 1000-1040
filter-order-wanted = “{ $word }”：第二个 ID 必须大于第一个
filter-word-unknown = “{ $word }”既不是状态也不是表。可用：{ $known }
filter-found = { $found } / { $all } 个 Region
filter-more = ……还有 { $count } 个：缩小筛选范围后可见

## Limits of the simulation

problem-with-limit = { $problem }，上限为 { $most }
refused-limit = 超出 RegionScope 的模拟上限：{ $excess }
instead-within-limits = 这是模拟器的限制，而非 TiKV 的限制。它按集群最终会达到的规模计算。
limit-replicas = 个副本（每个 Region）
limit-peers = 个 peer
limit-peer-pairs = 对 peer（Region 数 × 副本数 × 副本数）
limit-history = MiB 历史数据
limit-rule-count = 个副本（每条放置规则）
limit-ids = 个 ID
run-limit-time = 模拟时间已达到 { $days } 天的上限，运行已停止。
run-limit-history = 历史数据（事件、Raft 日志和未送达的消息）已达到 { $mib } MiB 的上限，运行已停止。
