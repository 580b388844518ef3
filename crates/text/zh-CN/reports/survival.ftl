## The answer above the table "Which failures can the cluster survive?"

survival-if-fails = 如果 { $failure } 发生故障，{ $consequence }。
survival-if-one-fails = 如果某个{ $kind }（例如 { $failure }）发生故障，{ $consequence }。
survival-if-two-fail = 如果两个{ $kind }（例如 { $failure }）同时发生故障，{ $consequence }。
survival-then-all-rows = 全部数据将不可用
survival-then-some-rows = 部分数据将不可用
survival-then-regions = { $count } 个 Region 将不可用
survival-then-pd = PD 将停止服务，所有事务随之中断
survival-then-tso = 将没有 TSO 可用，所有事务随之中断
survival-then-tidb = 将没有 TiDB 可以执行 SQL
survival-then-tiflash = 部分或全部查询将无法使用 TiFlash
survival-cluster-survives = 任一{ $kind }发生故障，集群都能承受。
survival-some-survive = 任一{ $kind }发生故障，{ $components } { $count ->
    [one] 能
   *[other] 都能
}承受。
survival-some-unknown = 无法确定 { $components } { $count ->
    [one] 能否
   *[other] 是否都能
}承受一个{ $kind }的故障。
survival-headline-unknown = 无法确定集群能承受哪些故障。

## The table

survival-heading = 能承受哪些故障？
survival-if = 故障范围
survival-any-one = 任一{ $kind }
survival-any-two = 任意两个{ $kind }
survival-rows-available = 全部数据可用
survival-all-unavailable = 全部数据不可用
survival-some-unavailable = 部分数据不可用
survival-regions-unavailable = { $count } 个 Region 不可用
survival-works = 正常
survival-stops = 停止服务
survival-stops-for-regions = { $count } 个 Region 停止服务
survival-no-tso = 没有 TSO 可用
survival-only-if = 仅当 { $failure } 故障时
survival-for-example-if = 例如 { $failure } { $count ->
    [one] 故障时
   *[other] 同时故障时
}
survival-unknown = 未知
survival-unknown-because = { $component } 有结果未知的单元格，因为{ $cause }。
survival-unplaced = 至少有一个 { $component } 节点未给出所在的{ $kind }
survival-unlisted = 未列出 { $component } 节点
survival-fails-already = 当前运行的 { $component } 节点已经不足
survival-tiflash-fails-already = 当前已有 Region 没有可用的 TiFlash 副本
survival-gaps-in-labels = 部分 store 缺少位置标签
survival-dr-may-stall = DR Auto-Sync 可能阻塞写入
survival-depends-on = 表格无法评估 `{ $name }`
survival-was = 原为：{ $verdict }
survival-play = 演示

## What would help

survival-would-help = 如果{ $changes }，全部数据都能保持可用。
survival-would-widen = 但这样一来，如果 { $failure } 发生故障，不可用的将是全部数据，而不只是一部分。
survival-change-replicas = 使用 { $count } 副本
survival-change-label = 将 `{ $label }` 加入 `location-labels`
survival-change-isolation = 清除 PD 的 `isolation-level`（允许多个副本位于同一位置）
survival-more-disk = TiKV 所需的磁盘空间将增加 { $percent }%。
survival-same-disk = TiKV 不需要更多磁盘空间。
survival-less-disk = TiKV 所需的磁盘空间将减少 { $percent }%。
survival-needs-groups = 修改配置无济于事。TiKV 至少需要分布在 { $needed } 个{ $kind }，目前只有 { $count } 个。
survival-nothing-helps = 尝试过的配置都无法在不让其他单元格变差的前提下避免这一结果。已尝试：最多 7 副本、增加位置标签、清除 `isolation-level`。
survival-searching = 正在寻找有帮助的配置…
survival-try-that = 试一试
survival-try-flags = 试一试：`{ $flags }`

## The notes below the table

survival-legend = 每个单元格只针对一个组件。执行 SQL 同时需要 TiKV、PD 和 TiDB。只要磁盘完好，故障节点恢复后，不可用的数据也会恢复
survival-label-ignored = 标签 `{ $label }` 不在 `location-labels` 中，PD 会忽略它，因此可能把一个 Region 的多个副本放在同一个{ $kind }
survival-pods = store 运行在 Pod 中，多个 Pod 可能位于同一台机器。只有标签 `host` 或 `kubernetes.io/hostname` 能说明 store 所在的机器
survival-how-to-place = PD 或 TiDB 节点的位置取自同一台机器上的 store。如果它独占一台机器，请在拓扑中该节点的 `config` 里设置 `labels`
survival-no-members = 文件没有列出 PD 的全部成员。请添加 `pd-ctl health` 的输出
survival-pd-assumed = 文件没有说明 PD 成员是否在运行，表中假定它们都在运行
survival-not-played = 沙盒中没有 TiDB 节点和独立的时间戳（TSO）节点，因此不会演示它们的故障
survival-refused-stores = 已开启 `strictly-match-label`，而以下 store 的标签与 `location-labels` 不完全一致，PD 会拒绝它们：{ $stores }
survival-dr-pause = 已开启 DR Auto-Sync，每次写入都需要 { $label } { $dr } 中的一个副本。如果某个 Region 在那里的副本全部丢失，它的写入会中断，直到超过 `wait-store-timeout`（{ $timeout }）
survival-dr-needs-rules = 已开启 DR Auto-Sync，故障可能中断写入，直到超过 `wait-store-timeout`（{ $timeout }）。如果 Region 的副本分布与 `primary-replicas` 和 `dr-replicas` 不符，或主中心不占多数，写入可能中断更久。该拓扑无法排除这种情况
survival-few-voters = PD 只能放置 Region 的 { $wanted } 个副本中的 { $count } 个：store 太少，或满足 `isolation-level` 的分组太少
survival-tiflash-tables = TiFlash 的结论假定表有 { $count } 个 TiFlash 副本，且 PD 可以把它们放在任意 TiFlash 节点上
survival-other-release = 文件中的版本 { $version } 按 { $release } 模拟

## What the table does not judge

survival-unjudged = 未评估
survival-unjudged-summary = 未评估：放置规则和磁盘写满
survival-unjudged-summary-with = 未评估：放置规则、磁盘写满，以及该文件中的 { $count } 个配置项或小节
survival-unjudged-rules = 放置规则和放置策略。拓扑中没有它们，而它们可以把副本放到与表中假定不同的位置
survival-unjudged-disks = 磁盘写满。如果某处的 store 空间不足，PD 可能把副本放得更集中
survival-unjudged-doubt = { $setting }。该配置可能影响副本的位置或写入能否提交，因此可能受它影响的单元格显示为“未知”
survival-unjudged-harmless = 不影响以上结论的配置：{ $settings }
survival-unjudged-sections = 文件中的其他小节：{ $sections }
survival-setting = `{ $name }`（第 { $line } 行）

## PD's settings

settings-from-file = PD 的配置，来自 { $file }
settings-from-pd = PD 的配置，来自 PD 自己的输出
settings-changed-from-file = PD 的配置，已修改，与 { $file } 不同
settings-changed-from-pd = PD 的配置，已修改，与 PD 自己的输出不同
settings-described = PD 的配置
settings-first-start = PD 只在首次启动时从文件读取这些配置。对于已部署的集群，请与 `pd-ctl config show replication` 的输出核对。
settings-differ = `{ $name }` 在 PD 中为 { $in_pd }，在拓扑中却为 { $in_file }。生效的是 PD 的值。请修改文件，或用 `{ $commands }` 让 PD 采用文件中的值。
settings-no-value = 空
settings-replicas = 副本数
settings-labels = 按这些标签分散
settings-isolation = 强制隔离级别
settings-was = 原为 { $value }
settings-set-by-flag = （由 --set 修改，原为 { $value }）
settings-apply = 修改运行中的集群：
settings-reset = 恢复原来的配置
settings-unknown-name = 无法设置 `{ $name }`。可用的名称有 `max-replicas`、`location-labels` 和 `isolation-level`
settings-bad-replicas = `max-replicas` 必须是 1 到 { $most } 之间的数字
settings-many-labels = RegionScope 最多支持 { $most } 个 `location-labels`
settings-bad-label = PD 会拒绝标签 `{ $label }`。标签只能包含 ASCII 字母、数字和 `-_./`
settings-bad-isolation = `isolation-level` 的值 `{ $level }` 必须是 `location-labels` 之一，否则 PD 会拒绝
