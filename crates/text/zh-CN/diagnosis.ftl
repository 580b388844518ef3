### 真实集群的诊断

## 结论

diagnosis-healthy = 健康。在这些文件中没有发现故障
diagnosis-unknown = 未知。仅凭这些文件无法判断集群状态
diagnosis-degraded = 降级：{ $finding }
diagnosis-unavailable = 不可用：{ $finding }
diagnosis-has-majority = 每个 Region 都有多数派。不要运行 `unsafe remove-failed-stores`
diagnosis-see-plan = 对相同的文件运行 `regionscope plan`，可按表查看恢复会丢失什么
diagnosis-problems = 文件的问题
diagnosis-unchecked = 未检查的内容。请添加以下命令的输出
diagnosis-needed = 判断状态所必需
diagnosis-stores = Store
diagnosis-regions = Region（{ $count } 个）
diagnosis-tables = 表
diagnosis-evidence = 依据
diagnosis-why = 原因
diagnosis-course = 走向
diagnosis-release = 版本
diagnosis-incident = 案例
diagnosis-more-steps = ……另有 { $more } 步。`--json` 会列出全部
severity-note = 提示
subject-stores = store 及其状态
subject-regions = Region 及其成员
subject-tiflash = 各表要求的 TiFlash 副本
subject-placement = 放置规则
subject-disks = 磁盘空间
subject-limits = 调度限制
subject-schedulers = 调度器
subject-logs = 地址解析与连接，只有 TiKV 日志能反映

## 依据

evidence-store = { $store } 处于 { $state } 状态
evidence-store-silent = { $store } 处于 { $state } 状态，已有 { $time } 没有心跳
evidence-store-removed = store { $id } 不在 PD 的列表中：它是 Tombstone，或其记录已被删除
evidence-store-erased = PD 没有 store { $id } 的记录
evidence-space = { $store } 的容量为 { $capacity } GiB，剩余 { $available } GiB
evidence-voters = 最差的 Region 应有 { $wanted } 个 voter，现有 { $count } 个
evidence-table = { $table } 要求 { $count } 个副本：AVAILABLE { $available }，PROGRESS { $progress }
evidence-setting = `{ $name }` 为 { $value }
evidence-scheduler = `pd-ctl scheduler show` 列出了 evict-leader-scheduler
evidence-log = { $file }，{ $count } 行：{ $message }
evidence-more = ……另有 { $more } 条
log-store-not-found = `resolve store address failed`。PD 没有 store { $store } 的记录：记录已被 `store remove-tombstone` 或 `pd-recover` 删除，或该 store 尚未注册
log-store-tombstone = `resolve store address failed`。TiKV 把 store { $store } 当作 Tombstone。如果该 store 已被移除，出现一次属于正常现象
log-resolve-failed = `resolve store address failed`。PD 没有回答关于 store { $store } 的查询
log-connect-failed = 无法连接 store { $store }
log-destroyed-peer = 该 store 收到发给 Region { $region } 的某个 peer 的消息，但这个 peer 已被销毁
log-snapshot-canceled = Region { $region } 的 snapshot 被取消
log-disk-full = TiKV 发现磁盘已满
log-refused-as-tombstone = 该 store 是 Tombstone。请保留其数据，直到每个 Region 都有 leader，再部署一个新的 store 代替它
log-duplicate-address = 另一个 store 占用了该地址。请等它变为 Tombstone，或改用其他端口
log-cluster-id = 该 store 的集群 ID 与 PD 不同。如果 PD 丢失了数据，请用 `pd-recover` 恢复集群 ID，不要删除 store 的数据
log-pd-unreachable = 正在启动的 store 无法连接 PD
log-panic = 致命错误导致进程退出
log-operator-timeout = Region { $region } 上的 operator 已超时
log-tombstone-kept = PD 没有删除 store { $store } 的记录
log-tiflash-not-ready = TiDB 正在等待 { $table } 的 TiFlash 副本

## 原因

cause-few-stores = { $engine } store 不足：规则 { $rule } 要求 { $count } 个副本，且各自位于不同的 store
cause-constraints = 规则 { $rule } 要求 { $count } 个副本位于满足 { $constraints } 的 store 上，但带有这些标签的 store 不足
cause-isolation = 规则 { $rule } 的 `isolation-level` 为 { $level }：它的 { $count } 个副本必须各自位于不同的 { $level }，而其他 { $level } 中已没有可用的 store
cause-low-space = 能接收这些副本的 store 都已超过 `low-space-ratio`：{ $stores }
cause-checker = 有 store 满足规则 { $rule }，但此版本的 rule checker 不会使用它（pd#7185、pd#7808）
cause-limit = `replica-schedule-limit` 为 0，PD 不会增删副本
cause-halted = 已设置 `halt-scheduling`，PD 不会增删副本
cause-unavailable = PD 无法变更没有 leader 的 Region：{ $regions }
cause-silent = 以下 store 未向 PD 上报心跳：{ $stores }
cause-no-rule = PD 中没有以下表的 TiFlash 放置规则：{ $tables }
cause-behind-offline = PD 只有在把 Region 的 peer 从 Offline store 迁走之后，才会添加 TiFlash learner
cause-kept = PD 认为这些 Region 不健康，因此保留了这些成员
cause-tombstone-by-mistake = 以下 store 上仍有 voter，恢复命令也没有指定它们，却已成为 Tombstone：{ $stores }。PD 误以为它们是空的
cause-maybe-tombstone-by-mistake = 恢复命令没有指定以下 store，它们却已成为 Tombstone：{ $stores }。如果某个 store 在恢复期间处于 Offline，PD 会误以为它是空的，而缺失 Region 的最后一批 voter 就在它上面。请保留其数据
cause-moves-time-out = PD 的 operator 超时。请检查接收副本的 store 的磁盘和网络
cause-tiflash-ahead = 恢复过程销毁了一个 TiFlash learner，而在此版本中新的 leader 会一直等待它。再次运行同样的恢复仍会失败
cause-members-left = 以下 Region 在那里仍有成员：{ $regions }。只有移除这些成员之后，重启才能终止地址解析
cause-maybe-network = 如果没有运行过 unsafe recovery，请先检查 TiKV store 能否连接该 TiFlash store：在这些文件中，网络故障的表现与此相同
cause-restart-unsafe = 目前不建议重启，因为重启期间会有 Region 不可用
cause-confirm-refused = PD 日志中的 `region is stale` 可以证实这一点。如果没有运行过 unsafe recovery，这些 Region 只是失去了多数派
cause-assumed-rules = 未提供放置规则，因此按常见规则推断
ends-by-itself = 会自行结束
ends-not = 不会自行结束
ends-with-others = 其他问题解决后即会结束
ends-unknown = 仅凭这些文件无法判断它是否会自行结束。请十分钟后重新保存
bug-fixed = { $issue } 已在 { $fixed } 中修复
bug-fixed-elsewhere = { $issue } 在 { $line } 系列中没有修复版本。{ $fixed } 包含该修复
bug-open = { $issue } 尚无修复版本

## 处理方法

cure-first = 处理方法
cure-instead = 或者
cure-if-lost = 仅当以下 store 的数据永久丢失时：{ $stores }
wait-up = 等待 PD 显示这些 store 为 Up
wait-tombstone = 等待 PD 迁走所有副本
wait-learners-gone = 等待 PD 移除这些表的所有 TiFlash learner。提前继续会使失效的 learner 保留下来
wait-tiflash = 等待 TiFlash 副本同步完成
wait-no-recovery = 等待 PD 选出新的 leader
until-true = 重复执行，直到输出 `true`
until-row = 重复执行，直到返回一行
until-says = 重复执行，直到输出中出现“{ $words }”
step-start-stores = 启动这些 store。如果进程已在运行，请检查其网络和日志
step-cancel-delete = 把该 store 保留在集群中，之后可以再次缩容
step-show-operators = 查看正在运行的 operator：它们在恢复期间会继续执行。可用 `pd-ctl operator remove REGION_ID` 取消
step-remove-failed-stores = 一次性放弃所有故障 store。只存在于它们之上的写入会丢失。之后不要再用旧数据启动它们
step-auto-detect = 放弃 PD 中没有记录的所有 store。只存在于它们之上的写入会丢失。之后不要再用旧数据启动它们
step-show = 等待恢复结束。如果恢复失败，请在此停下并重新诊断
step-set-tiflash-replica = 设置为原来的 TiFlash 副本数
step-fewer-tiflash-replicas = 把副本数从 { $before } 改为 { $count }：没有更多的 TiFlash store
step-remove-tiflash-replicas = 移除 TiFlash 副本。在新副本同步完成之前，TiFlash 查询会失败
step-check-table = 检查行数据与索引是否一致
step-and-until = { $note }。{ $until }
commands-wait = 以 # 开头的行是 SQL 或需要等待：请按注释逐条执行
step-await-regions = 恢复清空了 PD 的 Region 缓存。请等待所有 leader 重新上报
step-restart = 同时重启这些 store。其上的 Region 会有数秒不可用
step-reload = 逐个重启 TiKV store
step-reload-tiflash = 仅当 TiFlash store 也有相同的日志时才重启它。在此期间，需要其副本的查询会失败
step-upgrade = 升级集群。TiUP 必须能连接每台机器：请先用 `tiup cluster scale-in --force` 把已损坏的机器从拓扑中移除
step-delete = 下线该 store，让 PD 立即替换其副本。之后不要再用旧数据启动它
step-topology = 描述新的 store。请填入主机地址，以及集群所用的目录
step-scale-out = 添加这些 store
step-remove-peer = 移除永远不会响应的成员。如果规则需要，PD 会添加新成员
step-add-learner = 手动添加 learner
step-setting = 恢复 PD 的默认值，除非有人暂时需要这样设置
step-remove-evict = 移除该调度器，除非该 store 正在重启
step-forget = 删除 PD 中该 Region 的记录。store 上的数据不受影响，存活的 leader 会重新上报
step-forget-cached = 从 PD 的缓存中删除该 Region。在 7.3 之前的版本中，PD 每次重启后都需要重复此操作
step-erase-tombstones = 删除 Tombstone 记录，使该 store 能重新注册。不要启动恢复命令指定过的 store
step-resign = 通过转移 PD leader 来结束恢复。如果 PD 只有一个成员，请改为重启它
step-free-disk = 清理或扩容以下 store 的磁盘：{ $stores }。通常可以先清理旧日志。切勿删除数据目录中的文件
step-check-network = 检查其他 store 与以下 store 的地址之间是否双向可达：{ $stores }
step-pause-writes = 暂停对这些表的写入一分钟
step-save = 保存其输出，并与这些文件一起诊断
step-display = 查看哪些节点处于运行状态

## 现在这样做是否安全？

before-safe = 安全：{ $command }
before-unsafe = 不安全：{ $command }
before-unknown = 无法判断是否安全：{ $command }
before-unsupported = 需要一条用于停止或重启 store 或主机、缩容、删除 Tombstone 或设置 TiFlash 副本的命令，例如“tiup cluster restart NAME -N HOST:PORT”、“restart host HOST”或“pd-ctl store delete 4”
before-incomplete = 文件没有包含全部 store，以及全部 Region 及其 down peer 和 pending peer
before-no-such-node = 这些文件中没有与 { $node } 对应的 store
before-pd = 该命令还会影响 PD 成员，而它们不在检查范围内
before-host = 只检查了该主机上的 store，未检查 PD 和 TiDB
before-recovering = unsafe recovery 正在运行，它需要每个存活的 store
before-loses-majority = 没有 { $stores } 时，{ $count } 个 Region 将失去由健康 voter 构成的多数派：{ $regions }
before-last-tiflash = 没有 { $stores } 时，{ $count } 个 Region 将没有 TiFlash 副本，TiFlash 查询会失败：{ $regions }
before-changing = PD 正在变更以下 Region 的 voter，或不知道它们的 leader。请在结束后再检查：{ $regions }
before-keeps-majority = 没有 { $stores } 时，每个 Region 仍有由健康 voter 构成的多数派
before-keeps-majority-each = 以下 store 逐个离开时，每个 Region 仍有由健康 voter 构成的多数派：{ $stores }
before-forced = `--force` 会在 PD 复制数据之前删除存活 store 上的数据：{ $stores }
before-stays-offline = 该 store 将一直处于 Offline 状态
before-no-room = 接收副本的 store 在 `low-space-ratio` 以内只剩 { $room } GiB，而需要迁移 { $needed } GiB
before-rules-unknown = store 带有标签，但未提供放置规则。请添加 `pd-ctl config placement-rules show` 的输出
before-space-unknown = 未提供各 store 的磁盘空间。请添加 `pd-ctl store` 的输出
before-drains = PD 的 rule checker 能为 { $stores } 的每个副本找到位置
before-waits = 它需要等待。{ $cause }
before-members-on-tombstones = 仍有 Region 在以下已移除的 store 上有成员：{ $stores }。记录删除后，其他 store 会无休止地解析它们的地址
before-no-members = 没有 Region 在 Tombstone 上有成员。请提前两分钟停止这些 Tombstone 的进程，否则其他 store 可能会不停地解析它们的地址（tikv#17875）
before-no-such-table = 文件中没有唯一名为 { $table } 的表。请添加以下查询的输出：{ $query }
before-drops-replicas = 此后 TiFlash 查询会失败，新的副本需要重新同步
before-table-healthy = 该表的每个 Region 都有 leader，且所有成员都健康
before-few-tiflash-stores = { $count } 个副本需要同样数量且有空闲空间的 TiFlash store，而现在只有 { $stores } 个
