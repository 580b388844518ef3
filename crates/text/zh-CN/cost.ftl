# What an outage of writes has cost: on the timeline, in the narrator's words, and in lists.

cost-one-region = Region { $region }
cost-regions = { $total } 个 Region 中有 { $count } 个
cost-up-to = 最长 { $length }
cost-ended = { $effect ->
    [impossible] { $regions } 无法写入，持续了 { $length }
    [stalled] { $regions } 写入停顿，持续了 { $length }
   *[failed] { $regions } 写入失败，持续了 { $length }
}
cost-lasting = { $effect ->
    [impossible] { $regions } 无法写入，已持续 { $length }
    [stalled] { $regions } 写入停顿，已持续 { $length }
   *[failed] { $regions } 写入失败，已持续 { $length }
}
cost-several = 写入中断了 { $count } 次，共 { $length }
cost-short = 中断持续了 { $length }

cost-brief = 其中 { $count } 个在 { $length } 内恢复。
cost-no-clients = 模拟中没有发送写入。
cost-delay = TiDB 进行了重试，应用只感到延迟，没有收到错误。
cost-delay-so-far = 应用感到延迟，尚未收到错误。
cost-timeouts = 写入得不到响应，最终超时。
cost-errors = 应用收到错误 { $errors }。
cost-lost = 丢失了 { $count } 次已确认的写入。
cost-empty-region = 部分行随其 Region 一起丢失。
cost-none-lost = 没有写入丢失。
cost-copying = 复制真实数据需要更长时间。
cost-simulated = { $details }时长为模拟值。

cost-outcome = { $clause }（模拟值）。
cost-outcome-copying = { $clause }（模拟值，复制真实数据需要更长时间）。
cost-heading = 故障的代价（时长为模拟值）
cost-entry = 从 { $time } 起，{ $clause }。{ $details }
cost-beside-downtime = 上面的不可写时长从任务开始时算起，也包括无人写入的表。下面的每次中断从故障发生时算起，到有写入成功为止。
cost-in-release = { $release }：{ $text }

cost-so-far = 已持续 { $length }
cost-select = 查看这次中断的代价
cost-select-key = 按 Enter 键查看最近一次中断的代价，再按则查看前一次
key-outage = 在时间轴上：查看最近一次中断的代价，再按则查看前一次
