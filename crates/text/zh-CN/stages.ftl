### The five stages of a TiFlash replica

stages-title = { $tables } 的 TiFlash 副本
stage-request = TiDB 接受副本数
stage-rule = TiDB 通知 PD 放置副本
stage-learners = PD 添加 Learner
stage-data = 所有 Learner 复制数据
stage-available = TiDB 标记为可用

stage-state-done = 已完成
stage-state-under-way = 进行中
stage-state-stuck = 卡住
stage-state-waiting = 等待中
stage-state-unknown = 未知
stage-regions = { $done }/{ $total } 个 Region

stage-stuck-at = { $tables } 的 TiFlash 副本卡在第 { $number } 阶段（共 5 个）“{ $title }”
stage-reached = { $tables } 的 TiFlash 副本处于第 { $number } 阶段（共 5 个）“{ $title }”
stage-because = { $position }：{ $cause }

## The causes, as clauses

stage-held-by-check = 健康检查未通过
stage-held-by-rules-off = 放置规则已关闭
stage-held-by-no-rule = 缺少放置规则
stage-held-by-overridden = TiDB 的放置规则被其他规则覆盖
stage-held-by-fewer = 放置规则要求的副本数更少
stage-held-by-pd-silent = PD 没有响应
stage-held-by-recovery = unsafe recovery 正在进行
stage-held-by-halted = 调度已暂停
stage-held-by-limit-zero = 副本调度上限为 0
stage-held-by-stopped = { $count ->
   *[other] { $stores } 已停止
}
stage-held-by-frozen = { $count ->
   *[other] { $stores } 已冻结
}
stage-held-by-not-applying = { $count ->
   *[other] { $stores } 不再应用日志
}
stage-held-by-cut-from-pd = { $count ->
   *[other] { $stores } 与 PD 断开
}
stage-held-by-silent = { $count ->
   *[other] { $stores } 没有向 PD 上报
}
stage-held-by-few-stores = { $count ->
    [0] 没有可用的 TiFlash store
   *[other] 可用的 TiFlash store 只有 { $count } 个
}
stage-held-by-low-space = { $count ->
   *[other] { $stores } 空间不足
}
stage-held-by-labels = 空余的 TiFlash store 的标签都不符合规则
stage-held-by-no-majority = 有 Region 失去了多数派
stage-held-by-earlier-move = 要先迁移一个 TiKV 副本
stage-held-by-dead = { $count ->
   *[other] { $stores } 上的 Learner 已被销毁
}
stage-held-by-cut-off = { $count ->
   *[other] { $stores } 与 TiKV 断开
}
stage-held-by-dropped = 发往 { $stores } 的数据消息被丢弃
stage-held-by-no-data = 十分钟内没有 Learner 追上进度
stage-held-by-no-progress = 十分钟内没有任何进展
stage-held-by-ddl = `AVAILABLE` 十分钟来一直是 0。设置它的 DDL 任务可能被未提交的事务阻塞，TiDB 的 DDL owner 也可能连不上 TiFlash

## The narrator's headline for each stage

stuck-request = TiDB 暂缓了 { $tables } 的变更：{ $cause }
stuck-rule = PD 不会为 { $tables } 构建 TiFlash 副本：{ $cause }
stuck-learners = PD 没有为 { $tables } 补齐 Learner：{ $cause }
stuck-data = { $tables } 的 Learner 收不到数据：{ $cause }
stuck-for-good = { $count ->
   *[other] { $tables } 的 TiFlash 副本一直无法补齐：{ $cause }
}
stuck-available = TiDB 无法确认 { $tables } 的副本：{ $cause }

## The sentence below that headline

stuck-rule-decides = 表的 TiFlash 副本数改变时，TiDB 会写入一条规则。无论表要求多少副本，PD 都只按自己的规则行事。
stuck-request-waits = TiFlash 副本的变更要等到这张表通过健康检查。
stuck-needs-store = 一个 TiFlash 副本就是每个 Region 各有一个 Learner。PD 通过 Region 的 Leader 添加它，而且只放在有心跳并符合规则的 store 上。
stuck-needs-data = Learner 从 TiKV 上的 Region Leader 获取数据。只有它所在的 store 变为 Down 或正在下线，PD 才会替换它。
stuck-needs-count = SQL 服务器 TiDB 会向每个 TiFlash store 询问进度。全部应答之后，它才会使用这个副本。

## The reasons against a change of TiFlash replicas, for `precheck`

precheck-not-now = 现在不应变更 { $table } 的 TiFlash 副本：{ $count } 处问题
objection-setting = 变更永远无法完成：{ $setting }
objection-outage = TiDB 可能无法记录变更，因为这些 Region 无法写入：{ $regions }
objection-shared-addresses = 新副本可能永远收不到数据，因为这些 store 的地址相同：{ $stores }
objection-policy = 这个版本的 TiDB 可能拒绝为带有放置策略的表设置 TiFlash 副本（tidb#37171）
