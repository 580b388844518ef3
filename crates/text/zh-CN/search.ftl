### 寻找差异

found-start = 集群正常运行
found-difference = 仅在 { $release } 中出现，{ $spared } 不会：{ $fact }。
found-damage = 在 { $release } 中：{ $fact }。
found-affected = 受影响
found-spared = 不受影响
hunt-open = 寻找差异
hunt-title = { $a } 对比 { $b }
hunt-trying = 正在两个版本中随机尝试故障和修复操作
hunt-shrinking = 两个版本的结果不同。正在去掉所有无关的步骤
hunt-tries = 已尝试 { $count } 次
hunt-lines = { $all } 行中还剩 { $count } 行
hunt-nothing = { $count } 次尝试均未发现差异，但这不代表两个版本行为相同。
hunt-again = 再次搜索
hunt-play = 播放
hunt-cancel = 取消
found-load = 客户端写入 { $tables }
found-delay = store { $from } 到 store { $to } 的链路变慢
found-cut = store { $from } 与 store { $to } 之间的链路中断
found-stop = store { $stores } 停止运行
found-stop-several = store { $stores } 停止运行
found-recover = 运维人员执行 unsafe recovery
found-delete = 运维人员缩容 store { $store }
hunt-hit = 结果不同
hunt-soon = 即将自动播放。按任意键或点击可暂停。
