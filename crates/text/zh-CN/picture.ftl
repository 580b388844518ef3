### The labels of a scene. A key that ends in -short is used where the longer one does not fit.

## Replicas: the role, and the line below it

picture-leader = Leader
picture-leader-means = 接收写入
picture-leader-commits-none = 没有提交写入
picture-stranded = 失去多数派的 Leader
picture-stranded-short = 无多数派
picture-stranded-means = 无法提交写入
picture-replaced = 旧 Leader
picture-replaced-label = 自认为 Leader
picture-thinks-it-leads = 仍自认为是 Leader
picture-thinks-it-leads-short = 自认为 Leader
picture-stalled = 停滞的 Leader
picture-stalled-short = 停滞
picture-not-applying = 不应用日志
picture-force-leader = Force Leader
picture-force-leader-short = 强制
picture-force-leader-means = 无需多数派
picture-voter = Voter
picture-would-help = 启动它有用
picture-would-help-short = 启动
picture-follower = Follower
picture-follower-means = 复制写入，参与投票
picture-follower-means-short = 参与投票
picture-leaderless-means = 没有 Leader
picture-leads = 担任 { $count } 个 Leader
picture-leads-short = { $count } 个 Leader
picture-leads-share = 担任 { $count }/{ $all } 个 Region 的 Leader
picture-candidate = Candidate
picture-candidate-means = 正在请求投票
picture-learner = Learner
picture-new-learner = 新 Learner
picture-learner-means = 不参与投票
picture-tiflash-means = 用于分析，不投票
picture-tiflash-means-short = 用于分析
picture-joint = Joint
picture-joint-means = 正在变更角色
picture-pending = Pending
picture-pending-means = 正在追赶
picture-pending-done = 即将追平
picture-pending-done-short = 快追平了
picture-unreached = 失联
picture-paused = 已暂停
picture-no-entries = 收不到写入
picture-no-room = 无法接收新写入
picture-no-room-short = 没有空间
picture-stray = 非成员副本
picture-stray-short = 非成员
picture-stray-means = 已被移出 Region
picture-down = Down
picture-down-means = 没有响应
picture-stopped = 已停止
picture-dead = 残留副本
picture-dead-short = 残留
picture-dead-means = 副本已不在，仍是成员
picture-ahead = 领先，但不能当选
picture-ahead-medium = 领先但不能当选
picture-ahead-short = 日志领先
picture-behind = 是 Voter，但日志落后
picture-behind-short = 日志落后
picture-behind-by = 落后 { $count } 条
picture-entries-behind = 落后 { $count } 条日志
picture-on-stores = 共 { $count } 个副本
picture-and-followers = 另有 { $count } 个 Follower
picture-and-replicas = 另有 { $count } 个副本
picture-term = 任期 { $term }
picture-asleep = { $term }，静默中
picture-member = { $store } 上：{ $role }
picture-differs = 不同之处
picture-in-full = 完整画面
picture-pd-member = PD 列出了 { $store }
picture-pd-stale-member = PD 列出了 { $store }，但其副本已不存在
picture-pd-unlisted-member = PD 没有列出 { $store }
picture-pd-removed-member = PD 不再列出 { $store } 上的残留成员
picture-summary = { $stores } 个 store，{ $regions } 个 Region

## A scene that leaves out the roles, or jargon

picture-data = 你的数据
picture-data-short = 数据
picture-plain-ahead = 进度领先
picture-plain-behind = 进度落后
picture-plain-copy = 拷贝
picture-plain-follower-means = 保存一份拷贝
picture-plain-pd-lists = 记录{ $listed }
picture-plain-pd-copies = 拷贝的位置
picture-plain-pd-addresses = 服务器的地址
picture-plain-pd-servers = 所有服务器
picture-plain-recovery = Unsafe recovery
picture-plain-where = 服务器 { $store } 在哪里？

## The application and the Raft logs

picture-app = 你的应用
picture-app-state = 你的应用：{ $state }
picture-analytics = 分析查询
picture-analytics-fail = 分析查询失败
picture-block = 每个方块
picture-block-is = 每个方块{ $what }
picture-block-write = 是一次写入
picture-block-entry = 是一条日志
picture-block-missing = 缺失
picture-block-uncommitted = 尚未提交
picture-uncommitted-count = { $count } 条未提交
picture-entry = 日志 { $index }
picture-has = 已有 { $index }
picture-lacks-entries = 缺少日志
picture-vote = 投票？
picture-pre-vote = 预投票？
picture-granted = 同意
picture-vote-refused = 拒绝投票
picture-snapshot = 快照
picture-snapshots-canceled = 已取消 { $count } 个快照
picture-needs-snapshot = 需要快照：它缺少的日志已被 Leader 删除
picture-needs-snapshot-short = 需要快照
picture-entries = { $count } 条日志
picture-old-learners = { $count } 个旧 Learner
picture-old = 旧的
picture-of-regions = { $count ->
   *[other] 属于 Region { $regions }
}
picture-in-the-way = 占着位置
picture-learner-refused = 新 Learner 被拒绝
picture-new = 新的
picture-start-refused = 启动被拒
picture-replica-counts = TiFlash 副本数：{ $counts }
picture-replica-counts-short = 副本数 { $counts }
picture-blacklists = 拉黑 { $stores }
picture-bans = 拉黑 { $stores }
picture-has-blacklisted = 已把 { $stores } 列入黑名单
picture-old-rows-lost = 旧数据全部丢失
picture-is-blacklisted = 被列入黑名单
picture-rows-lost = 数据丢失
picture-transfer = 请接任

## PD

picture-pd-is = 调度器
picture-pd-lists = 记录成员列表
picture-pd-lists-members-of = 记录 Region { $region } 的成员
picture-pd-lists-addresses = 记录地址列表
picture-pd-lists-verb = 记录
picture-pd-stores = store 状态
picture-pd-knows = 知道每个
picture-pd-addresses = store 的地址
picture-list-members = Region { $region } 的成员
picture-list-members-short = 成员
picture-list-stores = 它认识的 store
picture-list-stores-short = store
picture-in-member-list = 成员列表：{ $remark }
picture-pd-silent = 无响应
picture-pd-wrong-id = 集群 ID 不符
picture-pd-leader = leader
picture-pd-follower = follower
picture-pd-leaderless = 无 leader
picture-timestamps = 时间戳
picture-asks-timestamps = 获取时间戳
picture-rows = 数据
picture-no-timestamps = 没有时间戳
picture-tidb-is = 应用连接到这里
picture-tidb-is-short = 执行 SQL
picture-pd-recovery = 恢复：{ $stage }
picture-pd-recovery-failed = Unsafe recovery 失败
picture-pd-recovery-timed-out = Unsafe recovery 已超时
picture-pd-awaits-report = 恢复在等待 store { $store } 的报告
picture-pd-awaits-report-short = 恢复在等待 store { $store }
picture-pd-found-nothing = “恢复已完成：没有发现需要修复的内容”
picture-pd-found-nothing-short = “恢复没有发现问题”
picture-pd-listed = “还在列表里，所以不补新的”
picture-pd-listed-short = “还在列表里”
picture-pd-added = “旧的已移出列表，所以补了一个”
picture-pd-added-short = “已补上新的”
picture-pd-gap = 健康检查：没有 { $store } 的记录，请先修复
picture-pd-gap-short = 检查：没有 { $store } 的记录
picture-pd-gap-and-dead = 健康检查：没有 { $store } 的记录，{ $dead } 已失效
picture-pd-gap-and-dead-short = 检查：请先修复 { $store } 和 { $dead }
picture-pd-held = 表恢复健康后才执行变更
picture-pd-held-short = 变更等待中
picture-pd-adding = 正在添加副本
picture-pd-removing = 正在移除副本
picture-pd-moving = 正在迁移副本
picture-pd-balancing = 正在迁移副本，以均衡各个 store
picture-pd-replacing = 正在替换副本
picture-pd-roles = 正在变更副本角色
picture-pd-leaders = 正在迁移 Leader
picture-pd-splitting = 正在分裂 Region
picture-pd-merging = 正在合并 Region
picture-pd-halted = 调度已暂停
picture-pd-store-up = 等待 store 变为 Down
picture-pd-no-store = 没有 store 可以接收副本
picture-pd-no-engine = 没有空闲的 { $engine } store 可放新副本
picture-pd-orphan-kept = 保留多余的副本

decided-by = { $speaker }：{ $words }
decided-kept-learner = 恢复时，我*保留了*失效的 Learner。
decided-kept-learner-short = 我*保留了*失效的 Learner。
decided-removed-learner = 恢复时，我*移除了*失效的 Learner。
decided-removed-learner-short = 我*移除了*失效的 Learner。
decided-omitted-orphan = 我的恢复计划*没有移除*失效的 Learner。
decided-omitted-orphan-short = 我*没有移除*失效的 Learner。
decided-named-orphan = 我的恢复计划*要求移除*失效的 Learner。
decided-named-orphan-short = 我*要求移除*失效的 Learner。
decided-no-learner = 残留的 Learner *还在列表里*，所以我*没有补*新的。
decided-no-learner-short = *还在列表里*，我*没有补*新的。
decided-new-learner = 残留的 Learner *已移出列表*，所以我*补了*新的。
decided-new-learner-short = *已移出列表*，我*补了*新的。
decided-retried = PD 不认识 store { $store }，所以我*继续询问*。
decided-retried-short = 我*继续询问*。
decided-blacklisted = PD 不认识 store { $store }，所以我*把它加入了黑名单*。
decided-blacklisted-short = 我*拉黑了* store { $store }。
decided-checked = PD 不认识 store { $store }，所以我*查询了全部 store*。
decided-checked-short = 我*查询了全部 store*。
decided-dropped = *我已不需要* store { $store }，所以我*不再询问*。
decided-dropped-short = 我*不再询问*。
decided-tombstone-retried = PD 说 store { $store } 是 Tombstone，*但我继续*询问。
decided-tombstone-retried-short = 我*继续询问*。
decided-tombstone-ended = PD 说 store { $store } 是 Tombstone，*所以我不再*询问。
decided-tombstone-ended-short = 我*不再询问*。
decided-past-timeout = 超时后，我*继续*等待 store { $store }。
decided-past-timeout-short = 超时后，我*继续*等待。
decided-at-timeout = 超时后，我*不再*等待 store { $store }。
decided-at-timeout-short = 超时后，我*不再*等待。
decided-skipped-tiflash = 我*没有询问* TiFlash { $store } 有哪些 Learner。
decided-skipped-tiflash-short = 我*没有询问* TiFlash { $store }。
decided-asked-tiflash = 我*询问了* TiFlash { $store } 有哪些 Learner。
decided-asked-tiflash-short = 我*询问了* TiFlash { $store }。
decided-cleared-tiflash = 我*询问了* TiFlash { $store }，并*让它销毁*旧的 Learner。
decided-cleared-tiflash-short = 我*让它销毁*旧的 Learner。
decided-canceled = 有了新的写入，*所以我取消了*给 store { $store } 的快照。
decided-canceled-short = 我*取消了*快照。
decided-kept-snapshot = 有了新的写入，*但我保留了*给 store { $store } 的快照。
decided-kept-snapshot-short = 我*保留了*快照。
decided-no-report = 已经没有要降级的 Voter，*但我没有*上报。
decided-no-report-short = 我*没有*上报。
decided-report = 已经没有要降级的 Voter，*于是我去*上报。
decided-report-short = 我*接着去*上报。
decided-awaited-learner = 被强制成为 Leader 后，我等待了 *store { $store } 上的 Learner*。
decided-awaited-learner-short = 我*还*等待了 *Learner*。
decided-awaited-voters = 被强制成为 Leader 后，我*只*等待了 *Voter*。
decided-awaited-voters-short = 我*只*等待了 *Voter*。
decided-accepted = 我清点时*算上了 TiFlash*，*同意了*下线 store { $store }。
decided-accepted-short = 我*算上了 TiFlash*。
decided-uncounted = 我*没有清点* store，*同意了*下线 store { $store }。
decided-uncounted-short = 我*没有清点* store。
decided-refused = 我清点时*只算了 TiKV*，*拒绝了*下线 store { $store }。
decided-refused-short = 我*只算了 TiKV*。
decided-refused-by-all = 我清点了*全部* store，*拒绝了*下线 store { $store }。
decided-refused-by-all-short = 我清点了*全部* store。
decided-move-first = 我先*迁出 Offline store 上的副本*。
decided-move-first-short = 我先*迁移副本*。
decided-learner-first = 我先*添加缺少的 TiFlash 副本*。
decided-learner-first-short = 我先*添加 TiFlash 副本*。
decided-empty = 还有 Region 未上报，*我却认为 store { $store } 已清空*。
decided-empty-short = 我*认为 store { $store } 已清空*。
decided-awaited-regions = 还有 Region 未上报，*所以我等待它们上报*。
decided-awaited-regions-short = 我*等待所有 Region 上报*。
decided-trusted-storage = 我相信*存储的 Region*，*拒绝了 Leader 的上报*。
decided-trusted-storage-short = 我相信*存储的 Region*。
decided-trusted-leader = 我相信 *Leader 的上报*，*丢弃了存储的 Region*。
decided-trusted-leader-short = 我相信 *Leader 的上报*。
picture-stage-collect = 收集各 store 的报告
picture-stage-tombstone = 销毁部分 TiFlash Learner
picture-stage-merge = 为未完成的合并强制指定 Leader
picture-stage-force = 强制指定 Leader
picture-stage-demote = 降级故障的 Voter
picture-stage-create = 创建空 Region
picture-stage-exit = 退出 Force Leader 状态
picture-pd-unreported = 没有 Region { $region } 的记录：等待 Leader 上报
picture-pd-unreported-medium = 无记录：等待 Leader 上报
picture-pd-unreported-short = 等待 Leader 上报
picture-pd-lacks = 没有 Region { $region } 的记录
picture-pd-lacks-short = 没有记录
picture-pd-lacks-what = 这个 Region
picture-pd-stored = 从存储加载：较新的 Region { $region }
picture-pd-stored-medium = 已存的较新 Region { $region }
picture-pd-stored-short = 较新的 Region { $region }
picture-pd-rejected = ✕ 上报被拒绝
picture-pd-rejected-short = ✕ 被拒绝
picture-listed-demoted = { $store }：已降级的 Voter
picture-listed-demoted-short = { $store }：已降级
picture-listed-dead = { $store }：残留的 Learner
picture-listed-dead-short = { $store }：残留
picture-not-listed = 未列出
picture-no-record = 无记录
picture-no-record-of = 没有 { $stores } 的记录
picture-state-of = { $stores }：{ $state }
picture-stores-of = { $zone } 各 store
picture-stores = { $count } 个 store
picture-stores-unit = store
picture-all-up = 所有 store 均为 Up
picture-still-thinks = PD 仍认为：{ $belief }
picture-still-thinks-short = PD 认为：{ $belief }
picture-thinks-status = PD 仍认为它 { $status }
picture-still-thinks-of = { $count ->
   *[other] PD 仍认为 { $stores } 是 { $status }
}
picture-no-heartbeat-yet = 尚未向 PD 上报
picture-no-heartbeat-yet-of = { $count ->
   *[other] { $stores } 正在运行，但 PD 收到上报前仍显示 Disconnected
}
picture-down-peer = 副本无响应
picture-pending-peer = 副本落后
picture-owes-report = 等待它的报告
picture-owes-report-short = 未报告

## Stores, zones and links

picture-running = 运行中
picture-select-this = 选择这里
picture-use-switch = 拨动开关
picture-removed = 已移除
picture-in-pd = PD 中为 { $state }
picture-silent = 失联
picture-leaving = 下线中（Offline）
picture-leaving-short = 下线中
picture-disk = 磁盘 { $percent }%
picture-replicas = { $count } 个副本
picture-leaders = { $count } 个 Leader
picture-slow-disk-short = 慢
picture-all-replicas = 副本数
picture-all-leaders = Leader 数
picture-machine-lost = 永久丢失
picture-machine-lost-short = 丢失
picture-disk-lost = 磁盘丢失
picture-disk-lost-short = 丢盘
picture-disk-full = 磁盘已满
picture-disk-full-short = 已满
picture-low-space = 空间不足
picture-zone = 可用区 { $name }
group-name = { $kind } { $name }
label-zone = 可用区
label-other = “{ $label }”
label-quoted = “{ $label }”
label-machine = 机器
picture-zone-off = 停机
picture-zone-lost = 丢失
picture-cut-off = 网络隔离
picture-cut-off-short = 隔离
picture-no-pd = 与 PD 断开
picture-no-pd-short = 无 PD
picture-no-link = 与 { $store } 断开
picture-no-address = 查不到 { $store }
picture-more-faults = { $fault }（另有 { $count } 项故障）
picture-link-unreliable = 网络不稳定
picture-link-faulty = 链路故障
picture-link-faulty-short = 故障
picture-link-drops = 消息全丢
picture-link-drops-region = Region { $region } 被隔离
picture-link-drops-region-short = { $region } 被隔离
picture-link-delay = 慢链路 +{ $delay }
picture-link-small-delay = 链路 +{ $delay }
picture-link-slow-to = 到 store { $store } 的链路慢
picture-link-has-slow-to = 它到 store { $store } 的链路很慢
picture-link-slow = 慢链路
picture-link-slow-short = 慢

## Tables and Regions

picture-tables = { $count } 张表
picture-no-table = 其他数据
picture-table-and-other = { $table } 及其他
picture-writes = 写入
picture-writes-to = 写入 { $table }
picture-writes-to-region = 写入 Region { $region }
picture-writes-fail = 写入失败
picture-some-fail = 部分写入失败
picture-some-fail-short = 部分失败
picture-tiflash-share = TiFlash 已同步 { $percent }%
picture-tiflash-copies = TiFlash 副本已完成 { $count }/{ $wanted }
picture-tiflash-copies-short = TiFlash 副本 { $count }/{ $wanted }
picture-tiflash-leaving = 有 TiFlash 副本待迁出
picture-tiflash-leaving-short = 副本待迁出
picture-tiflash-copied = TiFlash 已复制，尚未就绪
picture-tiflash-copied-short = TiFlash 未就绪
picture-tiflash-fails = TiFlash 失败
picture-index-not-copied = 索引：仅存于 TiKV
picture-lost = 丢失 { $count } 次写入
picture-lost-short = 丢失 { $count }
picture-regions = { $count } 个 Region
picture-regions-number = { $count } 个
picture-regions-unit = Region
picture-of-table = 属于 { $table } 表
picture-of-table-short = { $table } 表
picture-verdict-cluster = 集群
picture-verdict-cluster-note = 集群{ $note }
picture-verdict-regions = { $count } 个 Region
picture-rest = 另有 { $count } 个 Region
picture-rest-short = 另有 { $count } 个
picture-rest-broken = { $count } 个异常
picture-rest-at-risk = { $count } 个有风险
picture-show-all = 显示全部 Region
picture-undrawn = 另有 { $count } 个 Region

## Address caches

picture-cache = 地址缓存
picture-cache-short = 缓存
picture-cache-of = { $store } 的地址缓存
picture-cache-retry = { $seconds } 秒后重试
picture-cache-asking = 询问 PD
picture-cache-blacklisted = 已加入黑名单
picture-cache-given-up = 不再询问
picture-cache-stale = { $host }，已过时
picture-cache-stale-short = 过时
picture-cache-dialing = { $host }，无响应
picture-cache-no-answer = 无响应
picture-cache-silent = 无响应
picture-cache-outdated = 已过时
picture-cache-failed = 失败
picture-cache-failed-retry = 失败，{ $retry }
picture-cache-origin = 来自 PD，60 秒有效
picture-cache-origin-short = 来自 PD
picture-where = store { $store } 在哪里？
picture-where-short = { $store } 在哪？
picture-not-found = 找不到
picture-was-not-found = 当时找不到
picture-no-answer = 无响应
picture-answered-once = { $answer }：{ $state }
picture-answered-times = { $answer }（已 { $count } 次）
picture-log-of-store = store { $from } 查询 store { $to }：{ $repeats }
picture-log-repeats = { $count } 次

## The large value of a contrast

large-finished = 已完成
large-failed = 失败
large-running = 进行中
large-idle = 无记录
large-held = 已提醒
large-hangs = 卡住
large-accepted = 已接受
measure-recovery = unsafe recovery
measure-unavailable = { $count ->
   *[other] 个 Region 不可用
}
measure-change = 副本数变更
measure-tiflash = TiFlash 副本
measure-stopped = { $count ->
   *[other] 个 store 已停止
}
measure-dead = { $count ->
   *[other] 个残留成员
}
measure-dead-learners = { $count ->
   *[other] 个残留 Learner
}
measure-in-all = { $measure }（合计）
measure-of-table = { $measure }（{ $table }）
measure-of-tables = { $measure }（{ $count } 张表）
measure-in-region = { $measure }（Region { $region }）
measure-lost = { $count ->
   *[other] 次写入丢失
}
measure-state = PD 中的 store { $store }
measure-routes = { $count ->
   *[other] 个 Region 与 PD 不符
}
measure-blacklisted = { $count ->
   *[other] 个正常 store 被拉黑
}
measure-lookups = { $count ->
   *[other] 次地址查询失败
}
measure-log-lines = { $count ->
   *[other] 行日志
}
measure-voters = TiKV 副本
measure-verdict = 整个集群
measure-elsewhere = 其他 Region

## Key ranges

ranges-rows-of = { $table } 的行
ranges-first = 首行
ranges-last = 末行
ranges-from-to = 从 { $from } 到 { $to } 之前
ranges-from-on = 从 { $from } 到末行
ranges-pd-lists = PD 记录
ranges-region-version = Region { $region } · 范围版本 { $version }
ranges-no-region = 没有 Region
ranges-none = 无
ranges-awaits-report = 等待 leader 上报
ranges-before-split = 分裂之前的范围
ranges-outdated = 已过时
ranges-at-risk = 有风险
ranges-left-over = 残留
ranges-dead = 副本已不在，仍是成员
ranges-dead-short = 已销毁
ranges-blocks = 旧副本，挡住了 Region { $region }
ranges-blocks-short = 旧副本挡住 { $region }
ranges-old = 旧
ranges-from-storage = 来自 PD 的存储，无 leader
ranges-from-storage-short = 来自存储，无 leader
ranges-rejected = ✕ PD 拒绝它的上报
ranges-created-empty = 新建的空 Region
ranges-empty = 空
ranges-more-parts = 另有 { $count } 段
ranges-more-stores = 另有 { $count } 个 store
ranges-stores-without-rows = 另有 { $count } 个 store 没有这些行
ranges-faulty-stores = { $count } 个有故障
ranges-count-and-problem = { $counted }，{ $problem }
ranges-broken-elsewhere = 其他 { $count } 个 Region 异常
ranges-broken-elsewhere-short = ✕ 别处 { $count } 个
ranges-next-table = 下一张表：{ $table } →

## The map of a large cluster

map-healthy = 正常
map-lacks-replica = 缺少一个可用副本
map-rows-lost = 数据行已丢失
map-dead-member = 有残留成员
map-no-writes = 无法写入
map-count-healthy = { $count } 个正常
map-count-lacks-replica = { $count } 个缺少可用副本
map-count-rows-lost = { $count } 个数据行已丢失
map-count-dead-member = { $count } 个有残留成员
map-count-no-writes = { $count } 个无法写入
map-cell = { $table } 的 Region { $region }：{ $state }
map-cell-of-several = { $table } 的 { $count } 个 Region：{ $state }。选择 Region { $region }
map-cell-hint = 每格是一个 Region
map-cells-hint = 每格代表最多 { $count } 个 Region
map-dot-hint = 每个点是一个副本，实心圆是 Leader
map-tile-hint = 每个方块是一个 store
map-member = PD { $name }：{ $role }
map-no-majority = { $working }/{ $total }：没有多数派
map-region = { $table } 的 Region { $region }，{ $rows }
map-region-short = Region { $region }，{ $rows }
map-open = { $region }。打开
map-rows-before = 从首行到 { $to } 之前
map-all-rows = 所有行
map-index = 索引
