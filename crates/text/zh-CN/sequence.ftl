# The view Messages. A label is what the sender says, in a few words.

## Between peers
message-pre-vote-request = 任期 { $term } 你会投票给我吗？
message-pre-vote-granted = 我会
message-pre-vote-refused = 我不会
message-vote-request = 请在任期 { $term } 投票给我
message-vote-granted = 我投票给你
message-vote-refused = 拒绝投票
message-first-entry = 任期 { $term } 的第一条日志
message-write = 追加写入 { $index }
message-entries = 日志 { $first } 至 { $last }
message-commit = 无新日志，已提交至 { $index }
message-change-entry = 日志：{ $changes }
message-split-entry = 日志：分裂出 Region { $regions }
message-prepare-merge = 日志：准备合并到 { $region }
message-commit-merge = 日志：吸收 Region { $region }
message-rollback-merge = 日志：取消合并
message-compact-log = 日志：压缩日志
message-appended = 我已有到 { $index } 的日志
message-append-refused = 我缺少更早的日志
message-newer-term = 我处于任期 { $term }
message-heartbeat = 心跳
message-heartbeat-answer = 心跳响应
message-snapshot = 到日志 { $index } 的快照
message-timeout-now = 请接任：立即发起选举
message-hibernate-request = 可以休眠吗？
message-hibernate-answer = 可以休眠
message-want-rollback = 请取消合并
message-check-stale = 我还是成员吗？
message-merged-into = 已合并到 Region { $region }
message-tombstone = 你已不是成员
message-other = Raft 消息

## Changes of members
message-change-voter = store { $stores } 作为 Voter
message-change-learner = store { $stores } 作为 Learner
message-change-remove = 移除 store { $stores }
message-change-leave-joint = 退出 joint 状态

## Between a leader and PD
message-leads = 我是任期 { $term } 的 Leader
message-voters = Voter：store { $voters }
message-voters-and-learners = Voter { $voters }；Learner { $learners }
message-joint = joint 状态，结束后的 Voter 为 { $voters }
message-new-range = 新的范围，version { $version }
message-down-peers = 失联的成员：store { $stores }
message-region-heartbeat = Region 心跳，version { $version }
message-add-learner = 在 store { $store } 上添加 Learner
message-change-order = 指令：{ $changes }
message-transfer-order = 把 Leader 转移给 store { $store }
message-split-order = 分裂该 Region
message-merge-order = 合并到 Region { $region }
message-ask-split = 请分配分裂所需的 ID
message-split-ids = 新的 Region：{ $regions }
message-split-refused = 暂不分配 ID

## Unsafe recovery
message-report = 上报：我的日志到 { $index }
message-forced-report = 上报：我是强制 Leader，日志到 { $index }
message-no-replica = 上报：我没有副本
message-plan-report = 计划：只需上报
message-plan-force = 计划：没有多数派也要担任 Leader
message-plan-exit = 计划：退出强制 Leader 并上报
message-plan-destroy = 计划：销毁你的副本
message-plan-demote = 计划：降级 store { $stores }
message-plan-demote-none = 计划：降级故障成员，列表为空
message-plan-create = 计划：创建空的 Region

## Lookups of addresses
message-lookup = { $count ->
   *[other] store { $stores } 的地址是？
}
message-address = { $count ->
   *[other] store { $stores } 的地址
}
message-not-found = { $count ->
   *[other] 找不到 store { $stores }
}
message-is-tombstone = { $count ->
   *[other] store { $stores } 已是 Tombstone
}
message-ask-stores = 有哪些 store？
message-all-stores = 所有 store 的列表
message-ask-member = store { $store } 上的成员已经不在了吗？

## Arrows with several messages
message-topic-heartbeats = 心跳
message-topic-entries = 日志
message-topic-votes = 投票
message-topic-snapshots = 快照
message-topic-lookups = 地址查询
message-topic-recovery = 恢复
message-topic-others = 其他
message-count = { $label }，发送 { $count } 次
message-repeated = 反复发送
message-repeated-with-fate = 反复发送；{ $fate }
message-count-ongoing = { $label }（已发送 { $count } 次，仍在继续）

## Why a message had no effect
message-drop-link-cut = 链路中断
message-drop-fault = 被注入的故障丢弃
message-drop-stopped = store 已停止
message-drop-sender-stopped = 发送方已停止
message-drop-no-connection = 无法连接
message-drop-no-address = 没有地址
message-drop-blacklisted = store 在黑名单中
message-drop-queue-full = 队列已满
message-drop-paused = 被 DR Auto-Sync 暂停
message-drop-canceled = 被 Leader 取消
message-drop-destroyed = 副本已销毁
message-drop-no-peer = 那里没有副本
message-drop-sender-removed = 发送方已不是成员
message-drop-overlap = 这些 key 仍属于另一个 Region
message-drop-outdated = 指令已过时
message-drop-busy = store 仍在执行旧计划
message-drop-pd-unavailable = PD 不可用
message-drop-unknown-store = PD 拒绝该 store
message-drop-stale = PD 视为过期而拒绝
message-underway = 仍在途中

## The picture
sequence-subject = Region { $region } 的消息
sequence-subject-short = Region { $region }
sequence-subject-answer = PD 对命令的答复
sequence-subject-answer-short = PD 的答复
sequence-recording = 正在记录消息…
sequence-none = { $time } 以来没有消息
sequence-earlier = 之前的 { $count } 条消息
sequence-later = 之后的 { $count } 条消息
sequence-forgotten = 更早的消息请向前拖动时间轴查看
sequence-routine = { $count } 条常规消息
sequence-routine-with-topics = { $messages }：{ $topics }
sequence-fold = 折叠常规消息
sequence-spoken = { $time }，{ $from } 发给 { $to }：{ $label }
sequence-spoken-differs = { $message }，各版本不同
sequence-with-fate = { $label }（{ $fate }）
sequence-of-decision = 显示这个决定前后的消息
sequence-link = 消息
sequence-earlier-rows = 更早
sequence-later-rows = 更晚

## The picture of a decision
sequence-command = 运维人员的命令
sequence-answer-to = { $command } 的结果
sequence-accepted = 已接受
sequence-refused = 被拒绝
sequence-refused-recovering = 被拒绝：仍有恢复在进行
sequence-refused-tombstone = 被拒绝：该 store 已是 Tombstone
sequence-refused-few-stores = 被拒绝：剩下的 store 太少
sequence-not-sent = { $sender } 没有发送
sequence-not-sent-again = { $sender } 不再发送
sequence-quoted = “{ $label }”
sequence-undecided = { $actor } 不会遇到这个选择
sequence-read-all = 在实验室中查看全部消息
sequence-spoken-note = { $time }，{ $words }

## A selected message
sequence-selected = 选中的消息
sequence-arrived = { $time } 发出，{ $ms } ms 后到达
sequence-discarded = { $time } 发出，到达后被丢弃：{ $reason }
sequence-lost = { $time } 发出，未能到达：{ $reason }
sequence-not-arrived = { $time } 发出，仍在途中
sequence-trigger = 收到 { $sender } 的 { $name } 后发出
sequence-proposed = 本项目的提议，尚未进入任何版本
sequence-position = 第 { $number } 条，共 { $count } 条
sequence-previous = 此箭头的上一条消息
sequence-next = 此箭头的下一条消息
