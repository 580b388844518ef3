### 一次运行在各个版本中的结果

fact-lost-writes = { $subject } 丢失了已确认的写入
fact-unavailable = { $subject } 无法写入
fact-recovery-stuck = unsafe recovery 既不完成也不失败
fact-recovery-failed = unsafe recovery 失败
fact-tiflash-missing = { $subject } 的 TiFlash 副本一直缺失
fact-stuck-store = 有 store 一直处于 Offline
fact-lagging-members = 运行中的 store 上有副本始终追不上日志
fact-dead-members = 故障 store 上的部分成员仍在等待替换
fact-destroyed-members = store { $subject } 上已销毁的副本仍留在列表中
fact-failing-lookups = 地址解析持续失败
fact-refused = 命令“{ $subject }”被拒绝
fact-and = { $first } 和 { $last }
fact-more = { $first } 及另外 { $count } 项
fact-by-luck = { $fact }（仅在部分运行中）
behavior-change = { $behavior }：{ $before } → { $after }
behavior-with = { $change }（{ $source }）
behavior-without = { $change }（不含 { $source }）
behaviors-one = 起决定作用的行为：
behaviors-each = 以下任一行为都能单独起决定作用：
behaviors-together = 以下行为同时改变才起作用：

## 问题。都用“能……吗”提问，“能”总是好的回答

ask-lost-writes = { $subject } 的数据能全部保留吗？
ask-unavailable = { $subject } 能写入吗？
ask-recovery-stuck = unsafe recovery 能结束吗？
ask-recovery-failed = unsafe recovery 能成功吗？
ask-tiflash-back = { $count ->
    [one] TiFlash 副本能补回来吗？
   *[other] 这些表的 TiFlash 副本能补回来吗？
}
ask-tiflash-missing = { $subject } 的 TiFlash 副本能建好吗？
ask-stuck-store = 能避免缩容卡住吗？
ask-lagging-members = 所有副本都能追上日志吗？
ask-dead-members = 失效成员能全部移出列表吗？
ask-destroyed-members = store { $subject } 上已销毁的副本能移出列表吗？
ask-failing-lookups = 反复失败的地址解析能停下来吗？
ask-no-harm = 集群最终能安然无恙吗？
answer-not-affected = 不受影响
answer-not-affected-but = 不受影响，但{ $harm }
answer-taken-back = 不受影响，但修复并不安全
answer-sometimes = 受影响（部分运行）
answer-affected = 受影响
answer-affected-and = 受影响，且{ $harm }
answer-not-known = 未知
harm-rows-lost = 数据丢失
harm-writes-fail = 写入失败
harm-recovery-hangs = 恢复卡住
harm-recovery-fails = 恢复失败
harm-tiflash-missing = 缺少 TiFlash 副本
harm-replica-behind = 有副本追不上日志
harm-dead-members = 失效成员仍在列表中
harm-refusal = 有命令被拒绝

## 成句的回答及其周围的文字

releases-yes = 不受影响：{ $release } 没有这个问题。
releases-no-harm = 不受影响：这次运行在 { $release } 中没有造成损害。
releases-yes-not-later = 不受影响：{ $release } 没有这个问题，但之后的 { $later } 有。
releases-yes-but = 不受影响：{ $release } 没有这个问题，但{ $harm }。
releases-yes-unsafely = 不受影响：{ $release } 包含一项修复，但该修复并不安全。
releases-sometimes = 受影响：在 { $release } 的部分运行中，{ $harm }。
releases-no = 受影响：在 { $release } 中，{ $harm }。
releases-no-and = 受影响：在 { $release } 中，{ $harm }，而且{ $worse }。
releases-not-playable = 未知：这次运行用到了“{ $command }”，而 { $release } 或其模拟不支持该命令。
releases-yes-from = 该问题从 { $first } 起已修复
releases-yes-in = 该问题在 { $releases } 中已修复
releases-install = { $yes }，因此请提前升级到最新的补丁版本 { $advised }。
releases-at-a-price = { $yes }，但{ $harm }，因此升级解决不了问题。
releases-taken-back = 目前没有任何版本能安全地终止这些查询：{ $early } 放弃得太早，可能导致服务中断，因此 { $newest } 撤销了这项修复，恢复为继续查询。
releases-see-outage = 查看这次服务中断
releases-avoid = 勿用 { $release }
releases-avoid-reason = { $release } 有另一个 bug，可能导致服务中断。
releases-only-master = master 分支已修复，但还没有进入任何长期支持（LTS）版本。
releases-only-proposed = 已有修复提议，但还没有进入任何版本。
releases-no-upgrade = 升级到任何 LTS 版本都无济于事。
releases-no-repair = 升级不一定能修复已经出问题的集群。
releases-common = 有一个结果在所有版本中都相同：模拟结束时，{ $fact }。
releases-common-several = 有些结果在所有版本中都相同：模拟结束时，{ $facts }，{ $last }。
releases-span = { $first } 至 { $last }
releases-before = { $next } 之前的开发版
releases-fixed = { $release } 已修复
releases-fixed-outside-lts = { $release } 已修复，但 LTS 版本均未修复
releases-ends = 在 { $older } 中，{ $fact }；{ $newer } 中不再出现。
releases-begins = 在 { $newer } 中，{ $fact }；{ $older } 中没有这种情况。
releases-ask = 查看其他症状
releases-every = 显示所有版本，包括预览版和分支
releases-of-first-cause = 原因 1：
releases-with-first-cause = 哪些版本存在原因 1？
releases-of-run = 你的操作在各版本中的结果
releases-open = 所有版本
releases-hint = 点击某个版本，即可与当前版本并排对比。
releases-working = 正在每个版本中重放你的操作，直到集群稳定…
releases-played = 已重放 { $done } / { $of } 个版本
releases-checked = 已用其他种子重放 { $done } / { $of } 次
releases-finding-causes = 正在查找造成差异的原因…
releases-provisional = 初步结果：
releases-provisional-note = 目前只包含已重放的版本，且每个版本只用了一个随机种子，结果仍可能变化。
releases-outdated = 运行已改变。最后一步结束后，会在每个版本中重新重放。
explore-failed = 浏览器无法启动后台任务。也可以使用命令行的 `regionscope releases` 和 `regionscope search`。
