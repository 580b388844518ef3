# Alerts and charts. The names of rules and the titles of Grafana's panels are not translated.

command-alerts = 查看正在触发的告警
wait-alert = 等待某条告警触发
goal-alert = 告警 { $name } 正在触发
goal-no-alert = 告警 { $name } 未触发
expect-alert = 告警规则的名称，如 `TiKV_server_is_down`
alerts = 告警
alerts-none = 当前没有告警。
alerts-unknown = 监控中没有这一时刻的数据。
alerts-pending = 以下告警的条件持续一分钟后就会触发：{ $names }
alerts-value = 当前值
alerts-facts = { $nodes } · 始于 { $time }
monitoring-more = 另有 { $more } 个

chart-stores = PD 眼中的异常 store
chart-regions = 含异常副本的 Region 数
chart-leaders = PD 记录的 leader 数
chart-latency = 99 分位
chart-errors = 每分钟失败的语句数
chart-line = { $label } 当前为 { $now }，最低 { $lowest }，最高 { $highest }
chart-no-data = 无数据
chart-all-zero = 均为 0

alert-store-is-down = 该节点的端口无法连接。请检查它的进程、机器和日志。
alert-pd-is-down = 该 PD 成员的端口无法连接。PD 需要多数成员存活，请检查 `pd-ctl health`。
alert-leader-change = 最近 10 分钟内 PD 发生过 leader 切换。如果不是人为重启成员所致，请查明原因。
alert-slow-stores = 有 store 上报自己的磁盘变慢。请对比 `pd-ctl store` 中的 `slow_score`。
alert-down-stores = PD 超过 `max-store-down-time` 未收到某个 store 的心跳，会在条件允许时替换它的副本。用 `pd-ctl store` 查看是哪个 store。
alert-region-errors = 10 分钟内，TiKV 向 TiDB 返回同一类 Region 错误超过 6000 次。请检查是否有 Region 没有 leader，或磁盘已满。
alert-miss-peers = 超过 100 个 Region 的副本数少于规则的要求。用 `pd-ctl region check miss-peer` 列出它们。
alert-unreachable = 10 分钟内，平均每秒有 10 条以上的 Raft 消息无法发送到该节点。请检查它的进程和网络。
alert-write-duration = 以该 store 为 leader 的写入中，超过 1% 耗时 1 秒以上。可能是它自己的磁盘慢，也可能是 follower 或网络慢。
alert-append-duration = 该 store 写 Raft 日志时，超过 1% 耗时 1 秒以上。请检查它的磁盘。
alert-apply-duration = 该 store apply 已提交的写入时，超过 1% 耗时 1 秒以上。请检查它的磁盘和负载。
alert-disconnected-stores = PD 已有 20 秒未收到某个 store 的心跳。用 `pd-ctl store` 查看是哪个 store。它可能已停止、卡住或网络不通。
alert-unhealthy-stores = PD 已有 10 分钟未收到某个 store 的心跳。超过 `max-store-down-time` 后，该 store 会变为 Down。
alert-low-space-stores = 某个 store 的磁盘使用率超过 `low-space-ratio`，PD 会避免向它调度新副本。请对比 `pd-ctl store` 中的 `available` 和 `capacity`。
alert-down-peers = leader 上报有副本长时间没有响应。用 `pd-ctl region check down-peer` 列出相关 Region。
alert-pending-peers = 超过 100 个 Region 有日志落后的副本。用 `pd-ctl region check pending-peer` 列出它们。
alert-cluster-space = 所有 store 的数据量已超过磁盘总容量的 80%。请扩容。
alert-tikv-low-space = 该 store 的磁盘可用空间不足 20%。请确认占用空间的是数据还是其他文件。
alert-leader-drops = 该 store 持续以每 30 秒 10 个以上的速度失去 leader。它可能卡住了，也可能正在被驱逐 leader。
alert-query-duration = TiDB 超过 1% 的语句耗时 1 秒以上。这只是现象，请到 TiKV 和 PD 中查找原因。
alert-backoffs = 10 分钟内，TiDB 因同一原因等待并重试超过 10 次。一次选举就足以触发，原因消失后告警还会持续一段时间。
