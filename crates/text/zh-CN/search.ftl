### 寻找差异

## 把搜索结果写成案例

found-start = 集群正常运行
found-difference = 仅在 { $release } 中出现，{ $spared } 不会：{ $fact }。
found-damage = 在 { $release } 中：{ $fact }。
found-affected = 受影响
found-spared = 不受影响
found-dead-learners = 在 { $release } 中，残留的 Learner 仍在列表中（TiFlash { $stores }），所以 PD 不再补新副本。

## 各个步骤。冒号之后的内容在页面上另起一行。

found-load = 客户端写入：表 { $tables }
found-delay = 链路变慢：从 { $from } 到 { $to }
found-cut = 链路中断：{ $from } 与 { $to } 之间
found-stop = Store 故障：{ $stores }（共 { $count } 个）
found-replicas = 设置 TiFlash 副本：{ $table } 设为 { $count } 个
found-split = 分裂 Region：表 { $table }
found-recover = Unsafe recovery：移除 { $stores }
found-recover-all = Unsafe recovery：移除 PD 没有记录的 store
found-delete = 缩容 store：{ $store }
found-remove-tombstone = 清理 PD：删除已下线 store 的记录
found-new-pd = 重建 PD：一个成员单独启动
found-recover-pd = 恢复 PD：删除所有 store 的记录

## 页面

hunt-open = 搜索 bug
hunt-trying = 模拟器正在寻找 bug
hunt-trying-how = 它在 { $a } 和 { $b } 上随机制造故障，直到两者的结果不同。
hunt-shrinking = 两个版本的结果不同
hunt-shrinking-how = 模拟器正在确认这不是偶然，并去掉所有多余的步骤。
hunt-found = 模拟器自己找到了一个差异
hunt-found-issue = 模拟器自己找到了 { $issue }
hunt-found-how = 它在两个版本上随机制造故障，然后去掉了所有多余的步骤。
hunt-other-case = 这种情况来自随机故障，而不是刚才的案例。受影响的是 { $release }。
hunt-nothing = { $count } 次尝试均未发现差异
hunt-nothing-how = 这不代表 { $a } 和 { $b } 行为相同。再次搜索会尝试其他故障。
hunt-failed = 搜索无法启动
hunt-tries = 尝试
hunt-hit = 第 { $number } 次结果不同
hunt-dropped = 另有 { $count } 次尝试（第 { $numbers } 次）结果不同，但重放时未能复现。
hunt-steps = 步骤
hunt-not-needed = 不需要
hunt-progress = TiFlash 副本
hunt-spared-lost-writes = 已确认的写入没有丢失
hunt-spared-unavailable = 表可以写入
hunt-spared-tiflash = TiFlash 副本恢复了
hunt-incident = 原因与案例“{ $title }”相同。
hunt-fixed = 已由 { $fixes } 修复。
hunt-play = 观看经过 →
hunt-again = 再次搜索
hunt-commands = 查看命令
