### 损害的原因（从句），以及说明其后果的句子

cause-and-more = { $count ->
   *[other] { $listed }，另有 { $count } 个问题
}
cause-pd-identity = PD 丢失了集群 ID
cause-pd-lost = { $count ->
   *[other] { $members } 已永久丢失
}
cause-old-learners = { $stores } 上的旧 Learner 挡住了新的 Learner
cause-disk-lost = { $count ->
   *[other] { $stores } 的磁盘已丢失
}
cause-removed = { $count ->
   *[other] { $stores } 已被永久移除
}
cause-dead-replicas = 成员列表中位于 { $stores } 的副本实际并不存在
cause-unmounted = { $count ->
   *[other] { $stores } 的磁盘未挂载
}
cause-disk-full = { $count ->
   *[other] { $stores } 的磁盘已满
}
cause-unregistered = PD 没有 { $stores } 的记录
cause-awaited-learner = 强制 Leader 要等待 { $stores } 上残留的 Learner
cause-snapshots-canceled = 发往 { $stores } 的快照不断被取消
cause-snapshot-missing = { $count ->
   *[other] { $stores } 还没有收到快照
}
cause-slow-disk = { $count ->
   *[other] { $stores } 的磁盘很慢
}
cause-low-on-space = { $count ->
   *[other] { $stores } 磁盘空间不足
}
cause-no-successor = 没有其他 store 能接收 { $stores } 的副本
cause-report-overdue = { $count ->
   *[other] { $stores } 还没有上报
}
cause-unheard = { $count ->
   *[other] { $stores } 正在运行，但 PD 最近没有收到其心跳
}
cause-cut = { $from } 无法连接 { $to }
cause-cut-off = { $count ->
   *[other] { $from } 与 { $to } 之间的网络已断开
}
cause-blacklisted = { $from } 已将 { $to } 加入黑名单
cause-lookup = { $from } 无法解析 { $to } 的地址
cause-stored-region = PD 以自己存储的 Region { $region } 为准，拒绝了 Leader 的上报
cause-store-shortage = { $count ->
   *[other] { $count } 个可用的 { $engine } store 放不下 { $wanted } 个副本
}
cause-no-spare-store = 没有其他空闲的 { $engine } store
cause-rule = 规则 `{ $name }`
cause-rule-isolation = { $count ->
   *[other] { $source } 只允许每个{ $kind }放一个副本，所以 { $wanted } 个副本只放得下 { $count } 个
}
cause-rule-labels = 满足规则 `{ $name }` 的条件 `{ $labels }` 的 store 太少
cause-no-labels = PD 没有设置 `location-labels`，因此把过多的 Voter 放在了 { $zone }
fault-route = 从 { $from } 发往 { $to } 的
fault-route-between = { $from } 与 { $to } 之间的
fault-delay = { $route }消息延迟 { $delay }
fault-delay-ended = { $route }消息不再延迟
fault-messages = 消息
fault-messages-of-kind = 消息（{ $kind }）
fault-messages-of-region = { $messages }（Region { $region }）
fault-messages-share = { $messages }有 { $percent }% 会
fault-messages-pass = { $route }{ $messages }已恢复正常
fault-dropped = { $route }{ $messages }被丢弃
fault-duplicated = { $route }{ $messages }重复到达
fault-reordered = { $route }{ $messages }乱序到达
cause-also = 此外，{ $listed }
effect-pd-identity = 在用原来的 ID 重建 PD 之前，PD 和各个 store 会互相拒绝。
effect-dead-learners = 只要所在的 store 仍在服务，PD 就会把残留的 Learner 算作副本，因此不会添加新副本。
effect-unmounted = 没有存放数据的磁盘，store 无法启动。
effect-apply-paused = 这样的 store 仍会保存新的日志，但日志不会生效。它作为 Leader 无法答复写入，作为 TiFlash 副本无法答复查询。
effect-unregistered = PD 无法提供这种 store 的地址。重启后它会重新注册。
effect-low-space = 磁盘用量超过 `low-space-ratio` 后，PD 不会在该 store 上放置新副本。
effect-unheard = PD 只通过心跳了解 store，收到下一次心跳后，会重新将该 store 视为 Up。
effect-cut-from-pd = Raft 不依赖 PD。但心跳无法通过中断的链路，而 PD 会把没有心跳的 store 视为故障。
effect-blacklisted = store 不会向其黑名单中的 store 发送任何消息，直到发送方重启。
effect-lookup = PD 给不出地址，而该 store 会一直询问。
effect-halted = 在你恢复调度之前，PD 不会主动添加、迁移或移除任何副本。
effect-limit-zero = 在你调高 `replica-schedule-limit` 之前，PD 不会补充缺少的副本，也不会移除多余的副本。
effect-few-stores = 一个 Region 的每个副本都需要单独的 store。
effect-unmet-rule = PD 宁可让副本缺失，也不会违反放置规则。需要位置合适的 store，或者修改规则。
rule-recovery = Unsafe recovery 需要它不移除的每个 store 都上报。
rule-stalled = 写入无法完成。心跳仍然畅通，所以也不会选出新的 Leader。
rule-other-site = 使用 DR Auto-Sync 时，写入还必须到达另一个站点。在 PD 允许一个站点单独提交之前，写入只能等待。
rule-queries = 没有 TiFlash 副本应答，或有副本落后太久时，TiFlash 上的查询就会失败。写入只需要 TiKV。
rule-tiflash-replica = 表的一个 TiFlash 副本，由该表每个 Region 的一个 Learner 组成，TiDB 确认全部就绪后才能使用。
rule-scale-in = PD 迁走 store 上的全部副本后，缩容才会完成（状态变为 Tombstone）。
rule-writes-go-on = 只要多数 Voter 正常，Region 就能写入。
rule-pd-goes-on = 只要多数 PD 节点在运行，PD 就能继续工作。
