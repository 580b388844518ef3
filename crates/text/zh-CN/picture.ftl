## Marks and legend

legend-store = store
legend-store-means = 存储节点：TiKV 处理事务，TiFlash 用于分析
picture-region = Region
legend-region-means = 表的一段数据，复制到多个 store
picture-leader = leader
picture-leader-means = 接收写入
picture-force-leader = force leader
picture-force-leader-means = 没有多数派，强制担任
picture-follower = follower
picture-follower-means = 复制并投票
picture-learner = learner
picture-learner-means = 只复制，不投票
picture-learner-long = learner：不投票
picture-joint = joint
picture-joint-means = 正在获得或失去投票权
picture-empty = pending
picture-empty-means = 等待快照
picture-behind = 落后
picture-behind-means = 需要追赶日志的 voter
picture-leaderless = 无 leader
picture-leaderless-means = 没有 leader 的 voter
picture-stray = 残留
picture-stray-means = 已不是成员
picture-down = down
picture-down-means = 不响应 leader
picture-stopped = 已停止
picture-stopped-means = 所在 store 未运行
picture-dead = 已失效
picture-dead-means = 已不存在，但仍是成员；红色表示 Region 异常
legend-leads-some = 部分 leader
legend-leads-some-means = 该行部分 Region 的 leader
legend-stale = 与 PD 不一致
legend-stale-means = PD 记录的成员不同或缺失
legend-goal = 目标
legend-goal-means = 需要改变
picture-message = 消息
picture-member = { $store } 上：{ $role }
picture-summary = 集群：{ $stores } 个 store，{ $regions } 个 Region

## PD

picture-pd-role = 调度器，记录的 store 状态
picture-pd-role-short = 记录的状态
picture-pd-silent = 无响应
picture-pd-recovery = Unsafe recovery 第 { $step } 阶段：{ $stage }
picture-pd-listed = 无法在 { $store } 上添加 learner：失效的 learner 仍在成员列表中
picture-pd-listed-short = 失效的 learner 占着 store { $store }
picture-pd-operator = 正在对 Region { $region } 执行 { $name }
picture-pd-operators = 正在对 Region { $region } 执行 { $name }，另有 { $more } 个
picture-pd-recovery-failed = Unsafe recovery 失败
picture-pd-no-leader = 无法修复没有 leader 的 Region
picture-pd-store-up = store 变为 Down 后才替换 down peer
picture-pd-no-store = 暂时没有 store 可以接收副本
picture-pd-orphan-kept = 保留不健康 Region 的多余 peer
picture-pd-idle = 正在监控各 store
picture-stage-collect = 收集各 store 的报告
picture-stage-tombstone = 销毁日志领先的 learner
picture-stage-merge = 为合并强制指定 leader
picture-stage-force = 强制指定 leader
picture-stage-demote = 降级故障的 voter
picture-stage-create = 创建空 Region
picture-stage-exit = 退出 force leader 状态
picture-no-record = 无记录

## Stores and links

picture-stores = Store
picture-running = 运行中
picture-in-pd = PD 中为 { $state }
picture-owes-report = PD 正在等待它的报告
picture-disk = 磁盘 { $percent }%
picture-zone = 可用区 { $name }
picture-zone-stopped = 可用区 { $name }，已停止
picture-link-cut = 网络中断
picture-link-unreliable = 网络不稳定
picture-link-slow = 网络延迟 +{ $seconds } 秒

## Tables and Regions

picture-table = 表
picture-tables = { $count } 张表
picture-no-table = 其他数据
picture-writes = 写入
picture-writes-fail = 写入失败
picture-some-writes-fail = 部分写入失败
picture-some-fail = 部分失败
picture-tiflash-fails = TiFlash 失败
picture-lost = 丢失 { $count } 次写入
picture-lost-short = 丢失 { $count }
picture-index = 索引，Region { $region }
picture-regions = { $count } 个 Region
picture-rest = 另有 { $regions } 个 Region
picture-rest-troubled = 另有 { $regions } 个 Region，{ $troubled } 个不健康

## The opened Region

picture-log = Raft 日志
picture-log-long = Raft 日志，■ 已提交
picture-no-log = 无数据
picture-last-entry = 最新日志
picture-term = 任期
picture-candidate = candidate
picture-asleep = { $role }，静默中
picture-timer = { $seconds } 秒后选举
picture-entry = 日志 { $index }
picture-commit = 提交 { $index }
picture-has = 已有 { $index }
picture-vote = 请求投票
picture-pre-vote = 请求预投票
picture-granted = 同意
picture-rejected = 拒绝
picture-snapshot = 快照
picture-transfer = 移交 leader
picture-heartbeat = 心跳

## Address caches

picture-cache = 地址缓存
picture-cache-what = 其他 store 的地址
picture-cache-what-short = 各 store 一份
picture-cache-age = 来自 PD，60 秒内有效
picture-cache-age-short = 60 秒内有效
picture-cache-sign-retry = ↻ 重新询问
picture-cache-sign-blacklisted = ✕ 黑名单
picture-cache-more = 另有 { $count } 个
picture-cache-of = { $store } 的地址缓存：{ $entries }
picture-cache-retry = { $seconds } 秒后重试
picture-cache-asking = 询问 PD
picture-cache-blacklisted = 黑名单
picture-cache-dialing = { $address }（未连接）
picture-cache-expired = { $address }（已过期，下次重连时重新解析）
picture-lookup = { $store } 在哪里？→ { $answer }
picture-lookup-logged = { $lookup }，{ $lines } 行日志
