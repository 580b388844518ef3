### 真实集群的简短报告，以及它与完整报告共用的部分

## 第一行：用户受到了什么影响

loss-all-data = 所有数据都无法读写
loss-transactions = 无法开始任何事务
loss-connections = SQL 客户端无法连接任何已列出的 { $role } server
loss-reads-and-writes = { $regions } 无法读写
loss-maybe-reads-and-writes = { $regions } 的读写可能失败
loss-writes = { $regions } 无法写入
loss-rows = 部分行无法读写
loss-tiflash = { $tables } 的 TiFlash 查询会失败
loss-maybe-tiflash = { $tables } 的 TiFlash 查询可能失败
loss-all-tiflash = 所有 TiFlash 查询都会失败
loss-slow-tiflash = TiFlash 查询需要等待，可能超时
loss-maybe-majorities = { $count }/{ $total } 个 TiKV store 没有心跳，部分 Region 可能已失去多数派
loss-some-regions = 部分 Region
loss-share = { $count }/{ $total } 个 Region
loss-at-least = 至少 { $count } 个 Region
leaderless-regions = PD 不知道其 leader，因此可能不可用：{ $regions }
leaderless-unheard = leader 所在的 store 尚未向 PD 上报，因此可能不可用：{ $regions }
leaderless-unheard-one = leader 所在的 store 尚未向 PD 上报，因此可能不可用：{ $regions }
leaderless-ranges = PD 不知道 { $count } 段 key 范围的 leader，它们可能不可用
leaderless-everywhere = PD 不知道任何 Region 及其 leader，所有 key 都可能不可用
summary-any-store = 任意一个 store 发生故障，所有 Region 仍拥有多数派
summary-no-recovery = 不要运行 `unsafe remove-failed-stores`：它无法修复这个故障

## 每个诊断项的段落

summary-note = 提示：{ $name }
summary-muted = [{ $code }]（已静音）
summary-silent = { $count ->
    [one] { $stores } 已有 { $time } 没有心跳
   *[other] { $stores } 都已有 { $time } 没有心跳
}
summary-at-least = 至少 { $time }
summary-lost-majority = { $count ->
    [one] { $silence }，因此 1 个 Region 失去了多数派
   *[other] { $silence }，因此 { $count } 个 Region 失去了多数派
}
summary-more-evidence = `--full` 会显示更多依据
summary-concerns = 涉及范围：{ $subjects }
summary-regions-of = { $tables } 的 { $regions }
summary-with = { $data }，位于 { $stores }
summary-consequences = 原因相同的其他诊断项：{ $findings }
summary-alike = { $stores } 的情况与此类似
summary-also-down = { $count ->
    [one] { $stores } 也没有向 PD 上报心跳
   *[other] { $stores } 也都没有向 PD 上报心跳
}
summary-may-serve = 没有心跳的 store 可能只是连不上 PD，仍在运行并提供服务
summary-unnamed-tables = 执行恢复之前，请把表名也提供给 RegionScope。`--full` 会给出查询表名的 SQL
summary-cure = { $purpose }（`{ $flag }`）
summary-cure-if = { $condition }，才执行 `{ $flag }` 输出的步骤
summary-cure-for = 针对 [{ $code }]：{ $purpose }（`{ $flag }`）
summary-later-cure = 如果问题持续：{ $purpose }（`{ $flag }`）
summary-other-cure = 或者：{ $purpose }（`{ $flag }`）
summary-plan = `regionscope plan` 会按表列出损失

## 下一步

next-for = 下一步（针对 [{ $code }]）
next-because = 下一步（针对“{ $finding }”）
next-labeled = { $label }：{ $note }
next-add-output = { $count ->
    [one] 添加这条命令的输出，再次诊断。
   *[other] 添加这些命令的输出，再次诊断。
}
next-replace-files = 请提供 { $files } 的完整、可读的副本，然后重新诊断
next-unpack = 请解压 { $files }，再诊断解压出的文件
next-settle-dispute = 请在能连上 PD 的机器上重新运行 `pd-ctl health` 和 `tiup cluster display`，用新的输出替换旧的输出后再诊断。如果 PD 已不再应答，请去掉它先前的应答
next-only-if = { $condition }：{ $advice }
decide-recover = 通过一次 unsafe recovery 移除所有故障 store
decide-give-up = 下线丢失的 store，让 PD 替换其上的副本
decide-remove-nodes = 移除丢失的节点
decide-rebuild-pd = 用 `pd-recover` 重建 PD
decide-erase-tombstones = 清除 Tombstone 记录，使该 store 可以重新注册
decide-delete-member = 从 PD 中删除该成员
decide-upgrade-and-recover = 升级到 { $release }，然后重新执行恢复
decide-recover-again = 重新执行恢复，并指定所有故障 store
next-gated-steps = `{ $flag }` 会输出处理步骤及其前置检查。
next-also = 同时：{ $note }
next-then = 然后：{ $note }
next-all-steps = 如需全部步骤，请加上 `{ $flag }` 再次诊断
next-more-steps = 只做这些还不够，请完成全部步骤。加上 `{ $flag }` 再次诊断即可看到

## 结尾

summary-problems = 文件的问题：
summary-minor = 其他诊断项：{ $findings }
summary-minor-codes = 其他诊断项的代码：{ $findings }
summary-unchecked = 未检查：{ $subjects }
summary-needed = { $subject }（判断状态所必需）
summary-full = `--full` 会输出全部依据。
summary-full-and-missing = `--full` 会输出全部依据，以及用于补齐缺少内容的命令。
short-subject-stores = store
short-subject-regions = Region
short-subject-tiflash = TiFlash 副本
short-subject-tiflash-rows = `tiflash_replica` 的其余行
short-subject-placement = 放置规则
short-subject-limits = 调度限制
short-subject-schedulers = 调度器
short-subject-pd-members = PD 成员
short-subject-logs = 日志
short-subject-dr-auto-sync = DR Auto-Sync
short-subject-all-stores = 其他 store
short-subject-all-regions = 其他 Region
short-subject-tikv-logs = TiKV 的日志
