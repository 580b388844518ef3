### The narrator's episodes: the stages of each action of the user. A headline is a clause without
### a full stop, of at most 60 characters. The sentence below it has two lines at most.

## What was done. Each is a clause, and may begin a longer headline

done-stopped = { $stores } 已停止
done-down = PD 已把 { $stores } 标记为 Down
done-zone-failed = { $kind } { $zone } 发生故障
done-zone-lost = { $kind } { $zone } 已永久丢失
done-lost-for-good = { $count ->
   *[other] { $stores } 已永久丢失
}
done-lost-disk = { $store } 的磁盘已丢失
done-isolated = { $store } 已被隔离
done-muted = 其他 store 都收不到 { $store } 的消息了
done-deafened = { $store } 收不到其他 store 的消息了
done-paused = { $stores } 的进程已卡住
done-forced-out = { $count ->
   *[other] { $stores } 已被强制缩容
}
done-started = { $count ->
   *[other] { $stores } 已恢复运行
}
done-restarted = { $stores } 已重启
done-reconnected = { $store } 的链路已恢复
done-links-cleared = { $store } 的链路已恢复正常
done-healed = 链路已恢复
done-added = { $stores } 已加入集群
done-scale-in = { $count ->
   *[other] { $stores } 正在缩容
}
done-scale-in-cancelled = { $store } 将留在集群中
done-disk-filled = { $percent ->
    [100] { $store } 的磁盘已满
   *[other] { $store } 的磁盘被其他文件占用了 { $percent }%
}
done-disk-freed = { $count ->
   *[other] { $stores } 的磁盘又有空间了
}
done-no-such-fault = 本来就没有这样的故障
done-records-lost = PD 丢失了记录
done-pd-rebuilt = PD 已恢复原来的集群 ID
done-erase-tombstones = 已请求 PD 清除 Tombstone 记录
done-recovered = 恢复已完成
done-tiflash = { $count ->
    [0] 已要求取消 TiFlash 副本
   *[other] 已请求 { $count } 个 TiFlash 副本
}
done-write = 已向 Region { $region } 发送一行数据
done-split = 已要求 Region { $region } 分裂
done-transfer = 已请求由 { $store } 担任 Region { $region } 的 Leader
done-remove = 已要求 PD 移除 { $count } 个副本
done-remove-one = 已要求 PD 移除 { $store } 上的副本
done-removed = { $store } 上的副本已移除
done-change = PD 正在为 Region { $region } 添加副本
done-apply-paused = { $store } 已停止应用日志
done-apply-resumed = { $store } 已恢复应用日志
done-disk-slow = { $ms ->
    [0] { $store } 的磁盘已恢复正常速度
   *[other] { $store } 每次写盘需要 { $ms } 毫秒
}
done-clock = { $ms ->
    [0] { $store } 的时钟已恢复准确
   *[other] { $store } 的时钟已出现偏差
}
done-disk-resized = { $store } 的磁盘容量已变更
done-unmounted = { $store } 的磁盘已卸载
done-mounted = { $stores } 的磁盘已重新挂载
done-table-created = 已创建表 { $table }
done-table-dropped = 已删除表 { $table }
done-table-split = 已请求分裂表 { $table }
done-table-has-split = 表 { $table } 已分裂为更多 Region
done-max-replicas = PD 现在要求每个 Region 有 { $count } 个副本
done-halted = PD 已暂停全部调度
done-resumed-scheduling = PD 已恢复调度
done-evict = 已要求 PD 把所有 Leader 迁出 { $store }
done-pd-rebuilt-from = PD 已从 { $member } 重建
done-pd-members-replaced = PD 有了新成员
done-pd-members-back = PD 中停止的成员已重新启动
done-scheduler-runs = PD 已开始运行 `{ $scheduler }`
done-scheduler-stopped = PD 已停止 `{ $scheduler }`
done-rules = 放置规则已变更
done-tiflash-rule-deleted = PD 中表 { $table } 的 TiFlash 规则已删除
done-labels = { $store } 的标签已变更
done-weights = { $store } 的权重已变更
done-store-limit = PD 迁移副本的速率限制已变更
done-pd-lease-lost = PD 的 Leader 失去了租约
done-pd-resigned = PD 的 Leader 已交接
done-pd-member-deleted = PD 的一个成员已被删除
done-pd-recover = `pd-recover` 已执行，PD 重启后生效
done-recovery-aborted = 恢复已中止
done-pd-new-cluster = PD 已从单个成员启动
done-pd-deployed = 新的 PD 已部署
done-pd-disks-lost = PD 的磁盘已丢失
done-merge = Region { $source } 正在合并到 Region { $target }
done-setting = PD 的配置已改为 `{ $setting }`
done-tiup-running = TiUP 正在执行 `{ $action }`
done-tiup-ended = TiUP 已执行 `{ $action }`
done-tiup-failed = TiUP 的 `{ $action }` 执行失败
done-policies = 放置策略已变更
done-database-created = 已创建数据库 { $name }
done-command = 命令已执行

## What was done, in words that claim no result

asked-start = 你启动了 { $stores }
asked-reload = 你让 TiUP 重启 { $stores }
asked-scale-in = 你要求缩容 { $stores }
asked-recovery = 你执行了 unsafe recovery
asked-merge = 你要求把 Region { $source } 合并到 Region { $target }
asked-replica = 你要求为 Region { $region } 添加新副本
asked-tiup = 你执行了 TiUP 的 `{ $action }`

## The headline where the releases react differently

compared-differ = 各版本的反应不同
compared-repaired = { $release } 中的故障已修复
compared-still = { $done }，只有 { $release } 仍然{ $works }
compared-only = { $done }，只有 { $release } { $works }
compared-as-before = { $done }。和之前一样，只有 { $release } { $works }
compared-better = { $count ->
   *[other] { $done }，{ $release } 的结果更好
}
compared-better-unsafely = { $count ->
   *[other] { $done }。{ $release } 能应付，但并不安全
}
compared-risk = { $sentence }△ { $release } 的黑名单可能导致服务中断（tikv#19980）。
compared-analytics-fail-too = { $done }，{ $release } 的分析查询也失败了
compared-takes-writes = 可以写入这个 Region
compared-takes-all-writes = 可以处理全部写入
compared-serves-analytics = 可以在 TiFlash 上查询这个 Region
compared-serves-all-analytics = 可以执行全部分析查询

## The short clause of one release, below such a headline

compared-label = { $release }：
compared-proposed = 建议的修复
compared-fewer-voters = { $total } 个 Voter 还剩 { $working } 个，写入继续
compared-analytics-fail = 写入继续，但分析查询失败
compared-degraded = 写入继续，但集群处于降级状态（{ $reason }）
compared-region-works = Region { $region } 可以写入，但其他 Region 不能
compared-writes-fail = 写入失败（{ $reason }）
compared-no-writes = 写入失败
compared-no-majority = { $count ->
    [one] Region { $region } 没有多数派
   *[other] { $count } 个 Region 没有多数派
}
compared-electing = { $count ->
    [one] Region { $region } 正在等待新的 Leader
   *[other] { $count } 个 Region 正在等待新的 Leader
}
compared-unreported = { $count ->
    [one] 应用在等待 Region { $region } 向 PD 上报
   *[other] 应用在等待 { $count } 个 Region 向 PD 上报
}
compared-no-write-yet = { $count ->
    [one] Region { $region } 还没有写入成功
   *[other] { $count } 个 Region 还没有写入成功
}
compared-writes-work = 写入继续
compared-analytics-work = 写入和分析查询都正常

## What has become of an incident's symptom: the answer, and then what is left of it

symptom-answer = { $answer }{ $details }
symptom-gone = 问题已消失：{ $reason }。
symptom-data-lost = 但有些数据没有副本幸存，已经丢失
symptom-fewer-replicas = 但 PD 只要求每个 Region 有 { $count } 个副本，容错能力下降
symptom-only-on-record = 问题只留在记录中：所有 Region 都可以写入。
symptom-smaller = 问题有所缓解：{ $reason }。
symptom-region-repaired = 这个 Region 已修复：{ $reason }。还有 { $count } 个未修复。
symptom-region-available = 这个 Region 已恢复可用：{ $reason }。还有 { $count } 个不可用。
symptom-rest-electing = 其余 { $count } 个 Region 只是在等待选举
symptom-unknown = 只有重新创建 TiFlash 副本，才能看出问题是否已消失。
symptom-absent = 没有这个问题。
symptom-stays = 问题仍然存在。
symptom-stays-so-far = 问题目前仍然存在。
symptom-tiflash = { $percent ->
    [0] 无法通过 TiFlash 查询 { $tables }
    [100] 可以通过 TiFlash 查询 { $tables }
   *[other] { $tables } 的 TiFlash 副本只完成了 { $percent }%
}
symptom-unserved = { $count ->
    [0] TiDB 还没有统计到新的 Learner
   *[other] 还有 { $count } 个 Region 没有可用的 Learner
}
symptom-unavailable = { $count ->
    [0] 所有 Region 都可以写入
   *[other] { $count } 个 Region 无法写入
}
symptom-records = { $count ->
    [0] PD 中所有 Region 的记录都正确
   *[other] PD 中 { $count } 个 Region 的记录缺失或有误
}
symptom-lookups = { $count ->
    [0] 地址查询不再失败，计数已停止增长
   *[other] { $stores } 仍在查询 { $targets } 的地址
}
symptom-askers-stopped = { $count ->
    [one] 地址查询已经停止，但只是因为 { $stores } 已停止
   *[other] 地址查询已经停止，但只是因为 { $stores } 都已停止
}
symptom-recovery-running = 恢复尚未结束
symptom-recovery-failed = 上一次恢复失败了
symptom-offline = { $store } 仍在下线中（Offline）
symptom-up = { $store } 在 PD 中的状态是 Up
symptom-left = { $store } 已永久下线（Tombstone）
symptom-unnoticed = PD 还没发现 { $store } 已停止
symptom-silent = { $store } 并非正在下线，只是没有心跳
symptom-lagging = { $count ->
    [0] 不再有副本等待快照
   *[other] { $stores } 上的 { $count } 个副本仍然落后
}

## Why a symptom stays

symptom-because = { $clause }，因为{ $cause }
symptom-retries = { $clause }，因为 store 会一直重试，直到重启
symptom-old-result = { $clause }，PD 仍保留这个结果

## Changes since the last action. Each needs its event

change-leader = { $store } 接任 Leader
change-leader-of = { $store } 现在是 Region { $region } 的 Leader
change-all-led = 每个 Region 都重新有了 Leader
change-pd-leader = { $leader } 接任 PD 的 Leader
change-returned = { $count ->
   *[other] { $stores } 已恢复
}
change-writes-resumed = 写入已恢复
change-leader-forced = unsafe recovery 强制幸存的副本担任 Leader
change-recreated = unsafe recovery 创建了空的 Region
change-all-reported = 剩余的 store 都已向 PD 上报
change-blacklisted = { $from } 把 { $to } 加入黑名单，不再查询
change-blacklist-cleared = 重启会清空 store 的黑名单
change-lookups-ended = 重启终止了重试
change-registered = { $store } 已向 PD 注册，PD 能给出它的地址
change-all-registered = 每个 store 都已重启并重新注册
change-started-as-new = { $old } 已没有数据，启动后成为新的 { $new }
change-report-accepted = PD 接受了 Region { $region } 的上报
change-learner-added = PD 在 { $store } 上添加了新的 Learner
change-snapshot = 快照已到达 { $store }
change-snapshot-spared = 写入暂停过，发给 { $store } 的快照没有被取消
change-replica-removed = PD 移除了 { $store } 上一个落后的副本
change-emptied = PD 移除了 { $store } 上的所有副本
change-scale-in-canceled = 缩容已取消
change-tombstones-erased = PD 已清除 Tombstone store 的记录
change-tombstone-kept = PD 保留了 { $store } 的记录

## Sentences for actions without stages of their own
episode-unharmed = 每个 Region 都有 Leader，副本也齐全。
episode-clients-write = 每次写入都发往所在 Region 的 Leader，再由它复制给其他副本。
episode-clients-read = 读取由各 Region 的 Leader 处理，不会在日志中增加方块。
episode-clients-query = 这类查询读取表的 TiFlash 副本，需要有一个可用的副本。它们不会在日志中增加方块。
episode-table-created = 新表是空的。TiDB 会请求一次分裂，让这张表拥有自己的 Region。
episode-table-dropped = 它的 Region 还在，图中显示为“其他数据”。表中的数据，TiDB 要到之后的垃圾回收（GC）时才清理。
episode-policy = 放置策略规定副本应该放在哪里。只有对使用它的表，它才会变成 PD 的规则。
episode-labels = 标签说明 store 所在的位置。如果规则或 `location-labels` 用到了这些标签，PD 就据此选择 store，例如每个可用区选一个。
episode-pd-member-gone = 其余成员继续工作。只要其中超过一半在运行，PD 就能正常服务。
episode-steers-pd = 这会影响 PD 今后的调度决定。每个 Region 仍然都有 Leader，副本也齐全。
episode-held-back = { $done }，但{ $cause }
episode-works-but = 写入仍可继续。尚待解决：{ $finding }。
episode-nothing-to-repair = 所以这条命令没有改变任何东西。
episode-matters-after-start = { $store } 已停止，所以在启动它之前，这不会产生任何影响。
episode-raft-resends = 没有得到回应的消息，Raft 会重发，所以这类故障只会耗费时间，不会丢失已提交的写入。
episode-arrive-late = 消息会晚到，但不会丢失。依赖这些消息的操作都要多等这么久。
episode-raft-sorts = Raft 给每条日志编号，所以每条仍然只生效一次，顺序也不变。写入不受影响。
episode-weights = PD 做均衡时，会把更多 Leader 或副本分给权重更高的 store。
episode-rules-checked = PD 会按规则检查每个 Region，并在可能的情况下添加、迁移或移除副本。
episode-has-added = 此后 PD 添加了 { $count } 个副本。
episode-has-removed = 此后 PD 移除了 { $count } 个副本。
episode-has-added-and-removed = 此后 PD 添加了 { $added } 个副本，移除了 { $removed } 个。
episode-table-split = 在这里，新 Region 留在原来的 store 上，各自选出 Leader。真实集群还会把它们打散。
episode-slow-disk = 需要等待这块磁盘的写入会变慢，但不会丢失。
episode-clock-unused = Raft 按 tick 计时，不读这个时钟，所以写入不受影响。在这里，只有该 store 日志文件中的时间戳不准。
episode-region-works = 图中的 Region { $region } 有正常工作的 Leader，写入不受影响。
episode-but-writes-go-on = { $done }，但仍可写入
episode-and-writes-work = { $done }，写入正常

## Writes fail

episode-writes-fail = { $done }，写入失败
episode-two-causes = { $cause }，而且{ $done }，写入失败
episode-too-few-have-room = { $done }：有磁盘空间的 Voter 已不够
episode-writes-still-fail = { $done }，写入仍然失败
episode-writes-still-wait = { $done }，但应用还无法写入
episode-some-writes-still-wait = { $done }，但部分写入仍然失败
episode-pd-forgot-regions = { $count ->
    [1] 恢复结束后，PD 会忘记各个 Region 的位置。应用正在查找 Region { $region }，它的 Leader 通常在一分钟内重新上报。
   *[other] 恢复结束后，PD 会忘记各个 Region 的位置。应用正在查找其中 { $count } 个，它们的 Leader 通常在一分钟内重新上报。
}
episode-voters-left = { $working ->
    [0] { $done }：{ $total } 个 Voter 全部不可用，写入中断
   *[other] { $done }：{ $total } 个 Voter 只剩 { $working } 个，写入中断
}
episode-only-voter-gone = { $done }：唯一的 Voter 不可用，写入中断
episode-no-side-has-majority = { $done }：已凑不齐多数派，写入中断
episode-no-majority = { $count ->
    [1] { $done }，Region { $region } 失去多数派
   *[other] { $done }，{ $count } 个 Region 失去多数派
}
episode-cannot-move = PD 无法迁移这种 Region 的副本：成员变更和写入一样需要提交。
episode-regions-fail = { $done }，{ $count } 个 Region 无法写入
episode-leader-lost = { $count ->
    [one] { $done }，Region { $region } 失去了 Leader
   *[other] { $done }，{ $count } 个 Region 失去了 Leader
}
episode-writes-wait = 只有 Leader 接收写入。所以没有 Leader 的 Region 无法写入，直到其余 Voter 选出新的 Leader。
episode-election = { $count ->
    [one] { $done }，Region { $region } 正在等待新的 Leader
   *[other] { $done }，有 Region 正在等待新的 Leader
}
episode-election-goes-on = { $count ->
    [one] { $done }。Region { $region } 仍在等待新的 Leader
   *[other] { $done }。{ $count } 个 Region 仍在等待新的 Leader
}
episode-election-takes-time = 能互相通信的 Voter 已经足够。但 Voter 要等计时器到期（10 到 20 秒）才会请求投票。
episode-election-may-not-help = 选举和写入都需要多数 Voter 应答，写入还要求它们的磁盘有空间。
episode-recovery-goes-on = { $done }，恢复仍在进行
episode-recovery-waits = unsafe recovery 正在等待 { $store }
episode-pd-silent = { $done }：应用无法读写
episode-pd-still-silent = { $done }。没有 PD，写入仍然失败
episode-pd-foreign = PD 在运行，却不再认识这个集群，写入失败
episode-cannot-start = 没有 PD，{ $stores } 无法完成启动
episode-pd-starting = PD 已恢复运行，正在选举 Leader
episode-pd-starting-empty = PD 正在用空磁盘启动
episode-pd-rebuilding = PD 丢失了记录，正在重新启动
episode-pd-rebuilding-from = 正在从 { $member } 重建 PD
episode-restarted-to-register = 各个 store 已重启，以便向重建的 PD 注册
episode-restart-costs-leaders = 重启让各个 Region 失去了 Leader。选出新的 Leader 之前，写入都会失败。
episode-pd-electing = { $done }，PD 正在选举 Leader
episode-pd-election = 写入和大多数读取都需要时间戳，而只有 PD 的 Leader 才能分配。选出 Leader 之前，这些请求都会失败。

## A store is absent

episode-no-replica-there = { $done }，但 Region { $region } 在那里没有副本
episode-was-empty = { $done }，但那里没有任何副本
episode-others-unaffected = store 故障只影响在它上面有副本的 Region。
episode-still-has = { $done }：Region { $region } 的 { $total } 个 Voter 还剩 { $working } 个
episode-writes-go-on = { $done }：{ $total } 个 Voter 还剩 { $working } 个，写入继续
episode-majority-left = 剩下的仍是多数派，所以写入继续。store 长时间没有响应，PD 才会尝试替换它。
episode-majority-left-noticed = 剩下的仍是多数派，所以写入继续。PD 把 { $stores } 列为 Disconnected，但要等很久才会尝试补副本。
episode-machines-gone = 剩下的仍是多数派，所以写入继续。但丢失的副本不会再回来，PD 必须在其他 store 上重建它们。
episode-data-gone = 剩下的仍是多数派，所以写入继续。但那块磁盘上的数据已丢失，这个 store 无法按原样启动。
episode-falls-behind = 剩下的仍是多数派，所以写入继续。联系不上的 store 收不到这些写入，会逐渐落后。
episode-no-vote = 那里的副本是 Learner，没有投票权，所以写入不需要等待它们。
episode-may-get-vote = 这个副本还没有投票权。PD 仍可能把它提升为 Voter，如果届时多数派离不开它，写入就会中断。
episode-during-move = { $done }，当时 PD 正在把 Region { $region } 复制过去
episode-commits-alone = 只有一个 Voter 的 Region 可以独自提交写入，客户端也仍能访问这个 store。
episode-and-writes-go-on = { $change }，写入继续
episode-elected = { $done }，但 { $total } 个 Voter 中的 { $working } 个仍是多数派，足以选出 Leader 并提交写入。
luck-after-action = { $done }：{ $outcome }
luck-writes = 写入继续，但只是侥幸
luck-majorities = 这里的 { $count } 个 Region 都还有多数派。真实集群有成千上万个 Region，其中一些很可能会失去多数派。
luck-analytics = 分析查询继续，但只是侥幸
luck-tiflash-replicas = 这里没有 Region 失去全部 TiFlash 副本。真实集群有成千上万个 Region，其中一些很可能会。
episode-analytics-go-on = { $done }，但分析查询和写入仍可进行
episode-other-tiflash = 分析查询改读 { $store } 上的另一份副本。TiFlash 副本是 Learner，不参与投票。
episode-analytics-fail = { $done }：{ $tables } 的分析查询失败
episode-analytics-still-fail = { $done }，分析查询仍然失败
episode-rebuilding = { $store } 已变为 Down，PD 正在重建它的副本
episode-not-rebuilt-yet = { $store } 已变为 Down，它的副本还有待重建
episode-hibernated-leaders = { $sentence }空闲的 Region 处于休眠状态，所以它原来的 Leader 仍自认为是 Leader。
episode-skipping = 正在快进，直到 PD 不再等待 { $store }、把它标记为 Down……
episode-rebuild-steps = 新副本起初是空的。Region 的 Leader 先向它发送数据快照，再发送日志。
episode-replica-replaced = PD 已用 { $store } 上的副本替换了 { $absent } 的副本
episode-replicas-replaced = PD 已用别处的副本替换了 { $absent } 的 { $count } 个副本

## A store is back

episode-missed-writes = 落后的副本会从 Leader 那里补上缺少的内容：剩余的日志，或者一份快照。
episode-catching-up = { $count ->
   *[other] { $stores } 正在追赶 Leader 的日志
}
episode-caught-up = { $count ->
   *[other] { $stores } 已追平日志：{ $total } 个 Voter 中有 { $working } 个正常
}
episode-voters-are-up = { $total } 个 Voter 中有 { $working } 个正常，写入继续。
episode-restarted-and-back = { $count ->
   *[other] { $stores } 已重启，并恢复工作
}
episode-blacklist-cleared = { $count ->
   *[other] 重启清空了 { $stores } 的黑名单
}
episode-had-blacklisted = { $store } 曾将 { $targets } 加入黑名单。黑名单只保存在内存中，所以重启后可以重新连接。
episode-cleared-but = { $count ->
   *[other] { $stores } 的黑名单已清空。{ $sentence }
}
episode-writes-discarded = { $count ->
   *[other] { $store } 丢弃了 Region { $region } 上 { $count } 次未提交的写入，它们从未向客户端确认过。
}
episode-counts-again = 那里的副本重新计入多数派，即使 PD 还不知道。
episode-rejoining = 那里的副本正在重新加入各自的 Region。
episode-new-identity = store 的 ID 保存在磁盘上。磁盘为空时，它会从 PD 得到新的 ID，原有的副本都不会回来。
episode-removed-meanwhile = 与此同时，PD 移除了该 Region 在 { $store } 上的副本。如果副本不够，PD 会再补一个。
episode-votes-again = { $change }：{ $total } 个 Voter 中有 { $working } 个正常
episode-links-clear = 这些链路上的消息能按时送达，两端的副本都能跟上各自的 Leader。
episode-serves-analytics = { $count ->
   *[other] { $change }，可以处理分析查询
}
episode-learner-follows = TiFlash 副本是 Learner：它从 Leader 复制每次写入，但不参与投票。
episode-region-not-there = 图中的 Region { $region } 在那里没有副本。
episode-back-empty = 目前没有 Region 在那里有副本，PD 可以把新副本放到那里。
episode-reloading = TiUP 正在重启 { $stores }
episode-evicts-first = TiUP 会先把 Leader 从 TiKV store 上迁走，这样 Region 就不必等待选举。
episode-waits-for-pd = { $store } 已启动，正在等待 PD
episode-registers = store 启动时要先向 PD 注册，在此之前不提供服务。
episode-still-out-of-reach = { $store } 在运行，但仍然无法连通

## Scale-out and scale-in

episode-joined-empty = { $count ->
   *[other] { $stores } 已加入集群，目前还是空的
}
episode-gets-replicas-when = 新的 store 会得到缺少的副本、Down 或正在下线的 store 上的副本，以及为均衡各个 store 而迁来的副本。
episode-putting = PD 正在 { $stores } 上放置副本
episode-putting-others = PD 正在 { $stores } 上放置其他 Region 的副本
episode-scale-in-finished = { $change }，缩容完成。PD 把永久下线的 store 标记为 Tombstone。
episode-ignores-zones = PD 并不考虑这个新可用区：只有设置了 location-labels，它才会把 Region 的 Voter 分散到各个可用区，而这里没有设置。
episode-holds = PD 已在 { $stores } 上放置 { $replicas } 个副本
episode-holds-others = { $stores } 得到了其他 Region 的 { $replicas } 个副本
episode-all-replicas = 每个 Region 的副本齐全，集群状态正常。
episode-copied-from-leaders = 新副本从 Region 的 Leader 获得数据，此后跟随它的日志。
episode-leaves-when-empty = PD 把正在下线的 store 标记为 Offline，先在其他 store 上重建它的每个副本，然后才让它离开。
episode-moving-off = PD 正在从 { $stores } 迁出 { $count } 个副本
episode-not-moved-yet = { $stores } 上还有 { $count } 个副本有待迁出
episode-about-to-leave = { $count ->
   *[other] { $stores } 已清空，即将离开集群
}
episode-has-left = { $count ->
   *[other] { $stores } 已清空并离开集群
}
episode-is-tombstone = PD 已迁走全部副本，并把永久离开的 store 标记为 Tombstone。
episode-keeps-replicas = 缩容已取消。PD 尚未迁走的副本仍留在这个 store 上。

## Disks

episode-has-room = 磁盘有空间时，store 就接受写入。等心跳报告了这些空间，PD 也可以在它上面放置副本。
episode-refuses-writes = { $store } 拒绝新的写入。由它担任 Leader 的 Region 会在下一次写入到来时交接。还有空间的 Voter 仍是多数派。

## PD

episode-pd-serves = PD 的 Leader 是 { $leader }，读写可以取得时间戳。PD 的 { $total } 个成员中有 { $running } 个在运行。
episode-pd-new-view = 在收到某个 store 的下一次心跳之前，PD 的新 Leader 可能把运行中的 store 列为 Disconnected。
episode-stores-register = PD 已被重建，没有任何 store 的记录。每个 store 都要重启才能重新注册。
episode-pd-knows-all = PD 已重建，{ $known } 个 store 均已注册
episode-registered = { $change }。数据没有丢失：数据存放在 store 上，而不在 PD 里。
episode-pd-knows-some = PD 已重建，{ $total } 个 store 中只有 { $known } 个重新注册
episode-stopped-unknown = store 在启动时注册。所以 PD 没有已停止的 store 的记录，也无法提供它的地址。
episode-blacklist-unsafe = 它把“not found”当成了“已移除”。这并不安全：即使 { $store } 在运行，也仍留在黑名单中，可能导致服务中断。
episode-erased-not-found = 此后如果有 store 查询它们的地址，PD 会回答“not found”。
episode-still-listed = 只有当不再有 Region 的成员位于某个 Tombstone 上时，PD 才会清除它的记录。
unchanged-still-member = 只要还有 Region 的成员在 { $store } 上，{ $release } 也会继续查询
unchanged-logs-less = { $release } 同样不断查询，只是日志更少
unchanged-no-fix = { $release } 没有相应的修复，同样不断查询

## Unsafe recovery

episode-recovery-pending = unsafe recovery 正在等待 PD 发现故障
episode-recovery-needs-silence = 除非 store 正在下线，否则 PD 要连续 20 秒收不到它的心跳，才允许 unsafe recovery 移除它。
episode-recovery-not-needed = 没有 Region 失去多数派，因此不需要强制指定 Leader。故障的 store 仍会被 unsafe recovery 永久移除。
episode-recovery-failed = unsafe recovery 失败
episode-recovery-unfinished = 恢复没有完成。
episode-recovered-empty = { $change }，但 { $count } 个 Region 的数据已丢失
episode-recreated-empty = 一些数据已没有任何副本，恢复流程便在原处创建了空 Region。
episode-recovery-undid-split = { $change }，但一次分裂被撤销了
episode-survivor-missed-split = unsafe recovery 用一个错过了分裂的副本重建了 Region { $region }，所以 Region { $new } 已不存在。
episode-dead-learners-too = { $sentence }成员中还有 { $count } 个残留的 Learner。
episode-recovered-dead-learner = { $change }，但 { $count } 个已销毁的 Learner 仍在成员列表中
episode-learner-left-unreported = { $stores } 上的 { $count } 个 Learner 领先于新 Leader，所以被恢复流程销毁了，但 Leader 仍将其列为成员。
episode-learner-left-listed = { $stores } 上的 { $count } 个 Learner 领先于新 Leader，所以被恢复流程销毁了，但 PD 仍将其算作副本。
episode-recovered-clean = { $change }，列表中没有残留的 Learner
episode-learner-unlisted = { $stores } 上的 { $count } 个 Learner 领先于新 Leader，恢复流程将其销毁，并移出了列表。
episode-bug-did-not-strike = { $change }，bug 没有触发
episode-no-learner-ahead = 只有 TiFlash Learner 领先于幸存的 Voter，才会触发 tikv#18440。这次没有，所以没有 Learner 被销毁。
episode-recovered = { $change }，{ $wanted } 个副本还剩 { $working } 个
given-up-pd-majority = PD 用新成员取代了其他成员，并丢弃了各个 store 的记录。
given-up-pd-members = PD 移除了丢失的成员，TiUP 也移除了丢失机器上的节点。PD 的数据完好无损。
given-up-pd-data = 旧的 PD 已永久丢弃，连同它的配置、放置规则和记录。
given-up-stores = Unsafe recovery 永久移除了 { $stores }。
given-up-stores-only = Unsafe recovery 永久移除了 { $stores }。已确认的写入没有丢失。
given-up-stores-and-writes = { $count ->
   *[other] Unsafe recovery 永久移除了 { $stores }，有 { $count } 次已确认的写入丢失。
}
episode-survivors-lead = 故障的 store 已被 unsafe recovery 永久移除，幸存的 Voter 自己构成多数派。
episode-recovery-idle = 恢复已完成，没有需要处理的内容
episode-no-store-failed = 没有需要移除的 store，每个 Region 都有多数派。
episode-recovery-gave-up = 恢复已完成，{ $stores } 被移除
episode-majority-never-lost = 多数派仍在，所以不需要强制指定 Leader。被 unsafe recovery 移除的 store 绝不能再回到集群。
episode-kept-majority = Region { $region } 一直有多数派，不需要强制指定 Leader。被 unsafe recovery 移除的 store 绝不能再回到集群。

## TiFlash replicas

episode-tiflash-asked = { $count ->
    [0] { $tables } 不再需要 TiFlash 副本
   *[other] { $tables } 现在需要 { $count } 个 TiFlash 副本
}
episode-pd-checks-list = PD 把这个数目与每个 Region 的成员列表相比较，再添加或移除 Learner。
episode-dead-learner-stays = { $tables } 残留的 Learner 仍在列表中
episode-dead-learner-unwanted = 已不需要 TiFlash 副本，但 PD 还没有移除 { $store } 上残留的 Learner。
episode-reset-without-wait = 设为 0 之后没有等待就设为 { $count }，PD 来不及移除 { $store } 上残留的 Learner，仍把它算作副本，所以不会添加新的。
episode-tiflash-removing = PD 正在移除 { $tables } 的 { $count } 个 TiFlash 副本
episode-tiflash-kept = PD 暂时保留 { $tables } 的一个多余的 TiFlash 副本
episode-kept-while-unhealthy = 在一个 Region 的其他副本全部齐备并能应答之前，PD 会多保留一个副本。
episode-tiflash-surplus = { $count ->
    [0] 已不再需要 TiFlash 副本，所以 PD 把这些 Learner 移出列表。
   *[other] 只需要 { $count } 个 TiFlash 副本，所以 PD 把多余的 Learner 移出列表。
}
episode-tiflash-building = PD 正在为 { $tables } 创建 { $count } 个 TiFlash 副本
episode-tiflash-not-built-yet = { $tables } 仍然缺少 TiFlash 副本
episode-tiflash-not-removed-yet = PD 仍然列有 { $tables } 多余的 TiFlash 副本
episode-learner-per-region = PD 为表中每个存放数据行的 Region 在 TiFlash 上添加 Learner。只存放索引的 Region 不需要。
episode-tiflash-copied = TiFlash 已复制完 { $tables }，即将就绪
episode-progress-lags = TiDB（SQL 层）定期查询进度，得知复制完成后，分析查询才会使用该副本。
episode-tiflash-none = TiFlash 上已没有 { $tables } 的副本
episode-rows-stay-in-tikv = 数据没有丢失，全都还在 TiKV 中。移除的只是供分析查询使用的副本。
episode-tiflash-ready = { $tables } 的 { $count } 个 TiFlash 副本已就绪
episode-analytics-read = 分析查询从 TiFlash 读取，它会复制每一次写入。

## One Region

episode-row-on-its-way = Region { $region } 正在复制你写入的数据
episode-appended-slow = { $store } 上的 Leader 把这一行记为第 { $index } 条日志。要凑成多数派，得等慢链路另一端的 Voter。
episode-row-committed = 你写入的数据已在 Region { $region } 提交
episode-commit-rule = 多数 Voter 把一次写入记入日志后，这次写入就提交了。
episode-split-in-log = PD 通知 Leader，Leader 再像处理写入一样，通过日志通知其他副本。
episode-split-forming = Region { $region } 已分裂，新的 Region { $new } 正在形成
episode-split-spreads = 每个 store 收到消息后分裂自己的副本。新的一半选出 Leader 后才接受写入。
episode-split-done = Region { $region } 已分裂，一半数据归 Region { $new }
episode-split-halves = 数据不需要迁移：两半的副本都在原来的 store 上，各自成为独立的 Raft 组。
episode-split-undone = Region { $region } 分裂过，但 Region { $new } 已被合并
episode-small-merged = 分裂一段时间之后，PD 会重新合并相邻的小 Region。
episode-merge-needs-same-stores = PD 先把两个 Region 的副本放到相同的 store 上，再由其中一个接管另一个的数据。
episode-merged-rows = 一个 Region 保存着两者的数据，少了一个需要维护的 Raft 组。
episode-change-abandoned = PD 已放弃对 Region { $region } 的变更
episode-operator-late = 这次变更没有在 PD 允许的时间内完成。
episode-operator-canceled = PD 在变更完成之前取消了它。
episode-operator-replaced = 同一个 Region 上更紧急的变更取代了它。
episode-needs-whole-log = { $store } 拥有完整的日志之后，原 Leader 就会交接。
episode-cannot-lead = { $store } 无法接任 Region { $region } 的 Leader
episode-successor-unfit = 新的 Leader 必须能应答，并且有空间写入。PD 会尝试一段时间，然后放弃。
episode-asks-for-votes = 原 Leader 已通知 { $store } 立即请求投票。在它得到多数票之前，写入不会成功。
episode-handed-over = 原 Leader 直接交接，写入只在新 Leader 得到多数票之前短暂停顿。
episode-leads-over-slow-link = 交接要经过慢速链路，写入会被耽搁几秒。之后每次写入也仍然比原来慢。
episode-lead-moved-on = { $store } 接任过 Leader，但 { $change }
episode-pd-moves-leaders = 转移不会固定 Leader。PD 自己也会迁移 Leader，让它们均匀分布在各个 store 上。
episode-removing = PD 正在移除 Region { $region } 在 { $store } 上的副本
episode-leader-hands-over-first = 这个副本原本是 Leader，而 Leader 不能移除自己，所以先由另一个 Voter 接任。
episode-change-in-log = 成员变更要经过 Leader 的日志，和写入一样需要多数派。
episode-replica-stays = TiKV 拒绝移除 Region { $region } 在 { $store } 上的副本
episode-keeps-quorum = 另一个 Voter 已无法工作，再去掉这个副本就凑不成多数派了。PD 会重试一段时间，然后放弃。
episode-removed = Region { $region } 在 { $store } 上的副本已移除
episode-will-add = PD 要求有 { $wanted } 个这样的副本，所以它会补一个新的。
episode-enough-left = 这个 Region 的副本数仍满足 PD 的要求，所以 PD 不会再补。
episode-adding-again = PD 正在 { $store } 上为 Region { $region } 添加新副本
episode-wants-and-copies = PD 要求 { $engine } 上有 { $wanted } 个副本。新副本起初是空的，会从 Leader 获得快照。
episode-put-new = PD 已在 { $store } 上为 Region { $region } 放置新副本
episode-wants-count = 你移除了 { $store } 上的副本，但 PD 要求有 { $wanted } 个这样的副本，所以又补了一个。
episode-removed-again = PD 在 { $store } 上添加了副本，随后又移除了
episode-surplus-removed = PD 让每个 Region 保持所要求的副本数，多出来的会被移除。
episode-removing-dead = PD 正在移除 { $count } 个残留的 Learner
episode-makes-room = 残留的 Learner 移出列表后，PD 就会发现缺少副本，并补一个新的。
episode-one-dead-left = 已移除一个残留的 Learner，但 { $store } 上还有一个
episode-dead-unlisted = { $count } 个残留的 Learner 已从列表中移除
episode-partly-repaired = { $repaired ->
    [1] Region { $region } 已修复，{ $rest }
   *[other] { $repaired } 个 Region 已修复，{ $rest }
}
episode-regions-remain = 还有 { $count } 个未修复
episode-others-list-dead = 其余 Region 仍有残留的 Learner，而查询需要表的所有 Region。

## Trouble in another Region than the enlarged one

elsewhere-no-leader = { $count ->
    [one] Region { $region } 没有可用的 Leader。
   *[other] 另有 { $count } 个 Region 没有可用的 Leader。
}
elsewhere-no-majority = { $count ->
    [one] Region { $region } 失去了多数派。
   *[other] 另有 { $count } 个 Region 失去了多数派。
}
elsewhere-no-writes = { $count ->
    [one] Region { $region } 无法写入。
   *[other] 另有 { $count } 个 Region 无法写入。
}
elsewhere-dead-learner = Region { $region } 有残留的 Learner。
elsewhere-in-each-release = 每个版本都有其他 Region 无法写入。
elsewhere-show = 查看 Region { $region }

## The large value after an action has made writes or queries fail

service-work = 正常
service-fail = 失败
service-all = 全部
service-unresponsive = 不可用
service-waiting = 等待中
service-writes = Region { $region } 的写入
service-queries = TiFlash 上的查询

## The two sentences that begin the answer to Why?

mechanism-majority = Region 是表的一段数据，有多个副本，其中负责确认写入的副本叫 Voter。超过半数的 Voter 收到写入后，写入才算成功，所以失去多数派的 Region 无法工作。
mechanism-election = 每个 Region 有一个副本担任 Leader，它处理所有写入，并确认所有读取（包括分析查询）。Follower 收不到 Leader 的消息时会请求投票，得到多数同意就成为新的 Leader。
mechanism-spread = 表被切分成多个 Region，每个 Region 只在少数几个 store 上有副本。它用不到其他 store，所以那些 store 发生故障时它不受影响。
mechanism-catch-up = Leader 把最近的写入保存在日志里，并且知道每个副本的进度。离开过的副本会收到缺少的那段日志；如果错过太多，则会收到完整的快照。
mechanism-replacement = 复制一个 store 的数据代价很高，所以 PD 会先等待没有响应的 store 恢复，默认等 30 分钟。之后 PD 把它标记为 Down，并在还没有该 Region 副本的同类 store 上逐个重建副本。
mechanism-down-without-majority = store 长时间没有响应后（默认 30 分钟），PD 把它标记为 Down，并准备替换它的副本。但新增成员必须得到该 Region 多数 Voter 的同意。
mechanism-replica-count = PD 不断把每个 Region 的成员与所要求的副本数相比较。缺了就补，多了就删，不管差异是谁造成的。
mechanism-member-change = 成员变更由 PD 提出，再由 Region 的 Leader 写入日志，并且需要多数派同意。从 7.1.4、7.5.1 和 8.0 起，如果已有 Voter 超过 40 秒没有响应，Leader 会拒绝移除多数派所必需的 Voter。
mechanism-rules = PD 的放置规则规定了每段数据有多少个副本、放在哪些 store 上。PD 只按这些规则行事，所以只要 Region 健康，没有规则需要的副本都会被移除。
mechanism-balance = 只有 PD 把副本迁过来，store 上才会有数据。PD 这样做是为了补齐缺少的副本、腾空正在下线的 store，或者平衡数据量相差明显的 store。设置了 location-labels 时，它还会把每个 Region 分散到各个可用区。
mechanism-scale-in = 缩容不能让 Region 的副本变少，所以 PD 先把每个副本复制到还没有该 Region 副本的 store 上。如果没有这样的 store，缩容会一直等下去。
mechanism-tiflash-learners = 分析查询从 TiFlash 读取，TiFlash 保存着表的独立副本。查询会分摊到正在运行的副本上，跳过已停止的副本。如果某个运行中的副本落后，或者所有副本都已停止，查询就会失败。TiFlash 副本是 Learner：不参与投票，所以写入从不等待它们。
mechanism-tiflash-replica = 表的 TiFlash 副本数是给 PD 的一条规则。PD 会添加或移除 Learner，直到表的每个 Region 都有这么多个，并且各在不同的 TiFlash store 上。
mechanism-dead-learner = PD 根据 Region 的成员列表判断是否缺少副本。已被销毁却仍在列表中的 Learner 会被当作存在，所以 PD 不会补新的。
mechanism-unsafe-recovery = 失去多数派的 Region 什么都做不了，连成员也无法变更。unsafe recovery 强制一个幸存副本担任 Leader，并去掉故障的 Voter，代价是丢失幸存副本没有的写入。
mechanism-give-up = unsafe recovery 会把故障的 store 永久移出集群。它只在失去多数派的 Region 中强制指定 Leader；其他 Region 不会丢失写入。
mechanism-recovery-reports = unsafe recovery 每走一步，都需要它不移除的每个 store 提交报告。只要有一份报告一直不来，它就会等到超时，然后失败。
mechanism-learner-ahead = unsafe recovery 希望日志最新的副本担任 Leader，但 TiFlash Learner 无法担任 Leader。所以它会销毁领先于所有幸存 Voter 的 Learner，也只销毁这样的 Learner。
mechanism-disk-space = 磁盘已满的 TiKV store 会拒绝新的写入；只要多数 Voter 还有空间，Region 就能继续写入。没有这样的多数派时，Leader 仍会把日志发给已满的 store，否则连成员变更也无法提交。
mechanism-low-space = PD 不会把新副本放到空间不足的 store 上，所以表可能得不到它需要的 TiFlash 副本。在本模拟中，已有的副本继续工作，而写入从不等待 TiFlash 上的 Learner。
mechanism-slow-disk = 每个副本先把写入保存到磁盘，然后才确认。所以慢盘不会丢失写入，但凡是需要等待这块磁盘上副本的写入都会变慢。
mechanism-timestamps = 每个事务都需要 PD 分配的时间戳，而只有 PD 的 Leader 能分配。Leader 由 PD 的成员选出，所以必须有过半的成员在运行。
mechanism-store-records = PD 保存着所有 store 及其地址的列表，store 在启动时通过注册加入列表。所以 PD 丢失这份列表之后，每个 store 都要重启，否则其他 store 找不到它。
mechanism-registration = store 启动时会先向 PD 报告自己的地址，并确认自己仍属于这个集群。在 PD 答复之前，即使数据完好，它也不提供任何服务。
mechanism-address-lookup = Region 按 store ID 记录成员，store 要向 PD 查询每个 ID 对应的地址。如果 PD 没有那个 store 的记录，查询就会失败，而多数版本会不断重试。
mechanism-blacklist = store 如果认为另一个 store 已被移除，就会把它加入黑名单，不再连接，即使它仍在运行。黑名单只保存在内存中，重启即可清空。
mechanism-retries = 写入失败后，客户端会先等待一会儿再重试，还可能需要重新查找 Region 的 Leader。因此写入恢复会比 Region 就绪稍晚一些。
mechanism-split-and-merge = Region 是一段连续的数据，分裂和合并改变的是这些范围的边界。分裂不迁移数据；合并之前，PD 会先把两个 Region 放到相同的 store 上。
mechanism-leader-transfer = Leader 可以让一个日志完整的 Follower 立即发起选举，从而把 Leader 角色交给它。PD 也用同样的办法把 Leader 分散到各个 store 上。
mechanism-heartbeats = PD 只能通过心跳了解集群，心跳由各个 store 和 Region 的 Leader 定期发送。所以它看到的情况可能落后于实际。
mechanism-progress = TiDB 定期向各个 TiFlash store 查询并统计 Learner，之后才会使用 TiFlash 副本。如果某个本应存活的 store 没有响应，TiDB 就会保留原来的统计结果。
mechanism-cluster-id = 每个集群都有一个 ID，由 PD 保存在磁盘上，并在每个请求中校验。用空磁盘启动的 PD 会生成新的 ID，因此它与原来的 store 无法通信。
mechanism-apply = store 先把写入追加到 Raft 日志，再应用到数据中。Leader 应用之后才会答复客户端，所以 Leader 不应用日志时，该 Region 的写入就会中断。
mechanism-scheduling = store 不会自行变更 Region 的成员：PD 持续检查集群，每一次这样的变更都由它下令。PD 的配置和 scheduler 决定它会下达哪些变更，也可以让这些变更完全停止。
mechanism-reads = 读取不改变数据，所以不需要写日志。默认由 Leader 处理：只要确认多数派仍然跟随自己，它就直接读取自己的副本。
mechanism-garbage-collection = 删除表时只会先去掉表名，所以误删还来得及恢复。TiDB 在之后的垃圾回收（GC）中才删除它的数据和 TiFlash 副本，默认至少要等 10 分钟。
