### 实验室模块也会引用的诊断文本，其余文本在 `reports` 中

bug-fixed = { $issue } 已在 { $fixed } 中修复
bug-fixed-elsewhere = { $issue } 在 { $line } 系列中没有修复版本。{ $fixed } 包含该修复
bug-open = { $issue } 尚无修复版本

caution-maybe-given-up = 注意：这里有 store 上已没有任何 Region 的成员。如果它已被 `tikv-ctl unsafe-recover` 移除，切勿启动它，否则集群会发生脑裂。请改按 store 永久丢失时的步骤操作
caution-maybe-auto-detected = 注意：使用 `--auto-detect` 的那次恢复可能已移除其中某个 store。切勿启动已被 unsafe recovery 移除的 store，否则会导致脑裂
caution-repair-command = 注意：文件中有一条 `tikv-ctl unsafe-recover` 命令可能指名了本步骤中的 store。只要它在任一幸存的 store 上执行成功，就切勿启动被指名的 store，否则会导致脑裂
caution-unlisted = 注意：其中至少有一个 store 不在 PD 的列表中，可能已被之前的恢复移除。切勿启动已被 unsafe recovery 移除的 store，否则集群会脑裂
caution-other-nodes = 如果某台机器已永久丢失，请把其上的其他节点（如 TiDB）也加入命令。切勿加入仍在运行的节点
caution-start-others = 其余节点请立即启动
caution-reused-host = 请先确认该主机和端口现在没有被其他集群使用
caution-upgrade-path = PingCAP 的升级文档不包含从集群当前版本直接升级的路径，请先升级到下一个 LTS 版本

late = 如果超过 { $time }，{ $next }

meaning-dead-or-cut-off = 到某个 store 的连接失败。可能是该 store 已停止，也可能是通往它的网络中断。
meaning-data-lost = 没有副本幸存时，恢复会创建空 Region。此后查询能成功，但不含丢失的行。
meaning-node-not-pruned = `tiup cluster prune` 只移除 `display` 在表格下方列出的节点，会跳过用 pd-ctl 删除或被 unsafe recovery 移除的 store。reload 或升级可能在这样的节点上失败。请用 `tiup cluster scale-in --force` 移除它，这会删除其数据。执行任一命令前，请先用 `--before` 检查。
meaning-node-to-keep = 请保留这类节点的数据：其上可能有某些行的最后一份副本。请补充 `pd-ctl region` 的完整输出，其中所有 key 都必须有 Leader。
meaning-rule-without-regions = 现有 store 无法满足某条放置规则，因此它所覆盖的 Region 缺少副本，或副本的位置不对。
meaning-operator-may-wait = operator 正在变更的 Region 有成员位于失去心跳的 store 上。如果它需要该成员（例如作为下一任 leader），就会一直等到超时，并可能留下一个 learner。
meaning-lookups-despite-restart = 某个 store 不断向 PD 查询一个已移除的 store 的地址，这只会产生日志。只要还有副本把已移除的 store 列为成员，每次重启后查询都会再次出现。
meaning-no-leader-without-stores = PD 不知道这些 Region 的 leader。从文件中看不出它们的哪些 voter 仍然存活。
meaning-few-replicas-without-stores = 这些 Region 中正常工作的 voter 少于放置规则的要求。从文件中看不出其余 voter 是否存活。

name-tiflash = TiFlash 副本
name-placement-rule = 放置规则
name-resolver = 地址解析器
name-heartbeat = 心跳
name-snapshot = 快照
name-replica = 副本
name-quorum = 多数派

next = 下一步
next-wait = 等待即可，它会自行结束

outside-load = 负载、热点 Region 或慢查询
outside-tidb = TiDB server
outside-backups = 备份或恢复
outside-rocksdb = RocksDB
outside-reject-leader = `label-property` 中的 `reject-leader` 设置。带有这些 label 的 store 上可能仍有 leader

pasted-not-bootstrapped = `ErrNotBootstrapped`。PD 中没有任何 store 的记录。store 的日志会说明它为什么没有加入
pasted-no-region-leader = PD 不知道该 Region 的 Leader，因此任何 operator 都无法变更它。它的多数 Voter 很可能已宕机
pasted-no-such-peer = PD 拒绝了该 operator，因为该 Region 在这个 store 上没有 peer。这个 peer 可能已被迁移或移除
pasted-no-pd-leader = PD 没有 Leader。选举只需数秒；如果持续更久，说明运行中的成员太少
pasted-refused = 该地址没有进程在监听。进程已停止，或地址有误
pasted-unjoined-member = 只要成员列表中还有从未启动的成员，PD 就不允许新成员加入
pasted-port-timeout = TiUP 不再等待节点启动。该节点可能启动失败，也可能所需时间超过了 `--wait-timeout`。该节点自己的日志可以说明实际情况
pasted-pd-port-timeout = TiUP 不再等待 PD 成员启动。该成员可能启动失败，也可能所需时间超过了 `--wait-timeout`。PD 的日志可以说明实际情况
pasted-tidb-port-timeout = TiUP 不再等待 TiDB 启动。它可能启动失败，也可能所需时间超过了 `--wait-timeout`。TiDB 的日志可以说明实际情况
pasted-tiflash-port-timeout = TiUP 不再等待 TiFlash 启动。它可能启动失败，也可能所需时间超过了 `--wait-timeout`。TiFlash 的日志可以说明实际情况
pasted-other-port-timeout = TiUP 不再等待某个服务启动。它可能启动失败，也可能所需时间超过了 `--wait-timeout`。报错中写有它的主机和服务名。除 exporter（如端口 9100 上的 node_exporter）外，`tiup cluster display` 会列出它的端口。请补充它的日志
pasted-stop-timeout = TiUP 试图停止一个服务，但它的端口一直没有关闭。该服务所需时间可能超过了 `--wait-timeout`，也可能有其他进程在监听该端口。报错中写有主机和服务名。在该机器上执行 `sudo ss -ltnp` 可以看到占用该端口的进程
pasted-store-zero = `invalid store ID 0`。没有任何 store 使用这个 ID。Follower Read 时如果 PD 不知道某个 Region 的 leader，TiKV 就会查询它（tikv#12478）。该问题已在 5.1.5、5.3.2、5.4.2 和 6.1.0 中修复
pasted-ssh = TiUP 的命令在某台机器上执行失败，或无法连接该机器
pasted-too-few-stores = `ErrStoresNotEnough`。PD 拒绝删除该 store，因为剩余的 Up store 会少于 `max-replicas`。请先扩容。不要使用 `--force`：它会销毁节点，而 PD 仍保留该 store
pasted-too-few-tiflash = TiDB 拒绝了该 TiFlash 副本数，因为集群的 TiFlash store 少于这个数。请减少副本数，或扩容 TiFlash
pasted-rule-without-store = PD 拒绝了一条放置规则，因为没有 store 符合其标签约束。请对照各 store 的标签检查约束。带有 `exclusive` 标签或以 `$` 开头的标签的 store，只匹配写明该标签的规则
pasted-leaders-stay = TiUP 在重启 store 之前，等待其上的 Leader 迁走。超过 `--transfer-timeout`（默认 600 秒）后，即使仍有 Leader，它也会重启该 store。如果数量不再减少，可能是这些 Region 没有其他健康的 Voter，或者 PD 没有在迁移 Leader
pasted-no-leader-count = TiUP 中止了滚动重启，因为某个 TiKV 节点没有报告自己的 Leader 数量。该节点已停止，或者 TiUP 无法访问它的状态端口
pasted-store-mismatch = `StoreNotMatch`。某个 store 收到了发给另一个 store 的消息。它可能沿用了那个 store 的地址
pasted-data-locked = tikv-ctl 等程序无法打开 store 的数据，因为锁被另一个进程持有。该进程通常就是正在运行的 store
pasted-tool-panic = 发生 panic 的是工具本身，而不是集群的节点
pasted-pd-timeout = 错误 9001。TiDB 收不到 PD 的响应
pasted-region-unavailable = 错误 9005。TiDB 找不到能够响应请求的 Region Leader
pasted-tiflash-timeout = 错误 9012。TiFlash 没有及时响应：它已宕机、繁忙，或正在追赶日志
pasted-tikv-timeout = 错误 9002。某个 TiKV store 未及时响应：它已宕机、繁忙，或与 TiDB 或其他 store 的网络不通
pasted-disk-full = `tikv disk full`。该 Region 所在的某个 store 磁盘剩余空间不足，TiKV 拒绝了写入
pasted-no-tiflash-replica = 错误 1815。会话必须从 TiFlash 读取，但该表没有可用的 TiFlash 副本，或该语句无法使用它
pasted-recovering = 某个 Region 正在进行 unsafe recovery，因此拒绝了请求

plan-and-more = { $first } 等，另有 { $more } 个

report-store = store { $id }
report-table = 表 { $id }

script-started-partly = TiUP 未能启动所有 store。其余 store 可能已足以构成多数派。是否继续？
script-upgraded-partly = 升级已中断。`pd-ctl store` 是否显示每个存活的 store 都已是新版本？
script-removed-already = TiUP 执行失败。如果是找不到某个节点，请重新执行这一步的检查（`--cure` 会输出它们）。只有检查通过，才能去掉该节点并立即重新执行命令。是否继续？
script-unreachable = 命令执行失败，或你拒绝了确认。对于已丢失的机器，这是预期结果。是否继续？

step-delete = 下线该 store，让 PD 立即替换其副本。PD 可能回复该 store 已被移除或已被销毁。之后不要再用旧数据启动它
step-free-logged-disk = 释放写出这些日志（{ $logs }）的机器上的磁盘空间。先清理日志目录中已轮转的日志，如 `tikv-*.log`。数据目录中只有 `space_placeholder_file` 可在万不得已时删除；其中以数字命名的 .log 和 .raftlog 文件是数据，切勿删除
step-make-room-or-undo = 如果复制是由放置策略或副本数的变更引起的，请撤销该变更。否则请清理或扩大这些 store（{ $stores }）的磁盘
step-check-network = 检查其他 store 与以下 store 之间是否双向可达：{ $stores }。请在所有其他 store 的机器上执行下面的命令，再测试反方向
step-check-leaders-links = 检查以下 store 与其 Region 的 leader 之间是否双向可达：{ $stores }。请在 leader 所在 store（{ $leaders }）的机器上执行下面的命令，再测试反方向，例如 `{ $back }`
step-check-logged-links = 在写出 { $log } 的机器上测试到 { $stores } 的连接，再测试反方向
step-save = 保存该命令的输出，并与这些文件一起诊断
step-delete-member = 删除无法启动的成员。它会计入多数派，并阻止其他成员加入
step-delete-member-by-name = 如果 TiUP 未列出的这些成员已永久丢失，请先用 `pd-ctl health` 确认它们仍处于宕机状态，再用 `pd-ctl member delete name NAME` 逐个删除。此操作不可撤销
step-correct-pd-addresses = 请先更正该 store 启动命令中的 PD 地址。其日志显示，重启之后它仍在使用旧地址
step-remove-crash-cause = 再次启动该节点之前，请先消除 { $log } 中致命错误的原因。请检查其磁盘和配置，不要删除它的任何数据。如果数据已损坏，则需要替换该节点
step-replace-damaged-pd = { $log } 中的 PD 成员的数据已损坏，因此每次启动都会失败。请保留其数据目录的副本。如果其他成员构成多数派，请替换该成员，否则需要重建 PD
step-install-cluster-release = PD 拒绝了 { $log } 中的 store，因为它的版本低于集群版本。再次启动该节点之前，请为它安装集群的版本，并保留其数据
step-correct-labels = PD 拒绝了 { $log } 中 store 的标签。再次启动该节点之前，请让它的 `server.labels` 与 PD 的 `location-labels` 一致，或关闭 `strictly-match-label`。PD 还会保留该 store 以前的标签：从 6.3 起，可用 `pd-ctl store label ID KEY --delete` 删除多余的标签
step-enable-placement-rules = PD 拒绝了 { $log } 中的 TiFlash store。再次启动该节点之前，请用 `pd-ctl config set enable-placement-rules true` 开启 Placement Rules
step-check-cluster-id = { $log } 中的 store 与它连接的 PD 不属于同一个集群。再次启动该节点之前，请检查它的 PD 地址，并确认 PD 使用的是原有数据。不要删除该 store 的任何数据
step-label-or-change-rule = 如果这些副本应放在某个现有 store 上，请用 `pd-ctl store label` 为它加上规则要求的 label，或删除规则排除的 label。如果不再需要该规则，请修改或删除它：来自放置策略的规则用 SQL，其他规则用 `pd-ctl config placement-rules`
step-unreserve = 如果这些 store 不再需要预留，请用 `pd-ctl store label` 删除该 label，并从它们的配置中去掉：{ $stores }
step-check-unreported = 查明这些 store 为何没有向恢复流程上报：{ $stores }。确认它们能连上 PD，并在其日志中查找 `Unsafe recovery` 和错误。store 要应用完 Raft 日志后才会上报。如果只是较慢，请为下一次恢复设置大于 600 秒的 `--timeout`，这才是实际的默认值（pd-ctl 的帮助中写的是 300）
step-end-override = 让 TiFlash 规则生效：用 `pd-ctl config placement-rules rule-group set` 把覆盖它们的规则组的 index 改到 120 以下，或去掉覆盖它们的规则的 `override`。请先与其作者确认，因为被它覆盖的其他规则也可能随之生效
step-read-node-logs = 检查这些节点所在的机器，并加上它们的日志重新诊断：{ $nodes }
step-no-node-is-down = `tiup cluster display` 显示没有节点宕机。如果错误仍在出现，请加上 PD 和各 store 的最新日志重新诊断
step-check-down-nodes = 检查 `tiup cluster display` 显示为宕机的节点所在的机器及其日志：{ $nodes }
step-start-nodes = 启动这 { $count } 个节点，除非是有意停止的。如果进程仍在但已卡住，请改用 `restart`。如果启动失败，请检查其机器，并加上该节点的日志重新诊断
step-save-pd-again = 请等待 30 秒，重新保存 pd-ctl 的输出，并连同这些日志（须带时间）再次诊断。在此期间不要停止其他 store
step-await-reports = 等 store 和 Region 向 PD 上报之后，重新收集全部文件。这需要一分钟，Region 休眠时需要六分钟
step-check-path-to-pd = 在该 store 所在的机器或 Pod 中，检查日志里的 PD 地址：地址是否正确、DNS 能否解析、能否建立连接，以及 TLS 配置是否一致
step-find-stale-process = 请找出产生错误的进程：它的缓存中可能还留有该 store。如果该 store 几分钟前才被移除，这类错误是正常的，应当很快消失。如果它是在保存 PD 的文件之后才加入的，请重新保存这些文件
step-find-stale-replica = 在记录这些查询的 store 上，用 `tikv-ctl raft region` 查找把已移除的 store（{ $stores }）列为成员的副本。如果 `pd-ctl region` 显示该 Region 已不在这个 store 上，请停止这个 store，用 `tikv-ctl --data-dir DIR tombstone -p PD_ADDRESS -r REGION` 移除该副本，再启动它。如果所有 store 上都没有这样的副本，说明原因在上次重启之后已经消失
step-find-force-leader = 在以下 store 的日志中搜索 `enter force leader state`：{ $stores }。如果某个 store 有这一行，且恢复结束六分钟后仍有 Region 缺失，就需要让它重新注册，做法见相关案例。如果 PD 拒绝过它的启动，请加上它的日志再次诊断
step-register-stores = 对照部署检查 `pd-ctl store` 的输出。启动或重启 PD 中缺少的 store，让它们完成注册，但不要启动已被 unsafe recovery 移除或被标记为已销毁的 store。两分钟后重新诊断
step-reset-policy = 先用 `ALTER TABLE … PLACEMENT POLICY=DEFAULT` 或 `ALTER RANGE global PLACEMENT POLICY=DEFAULT` 重置放置策略。然后缩容计算节点，等 PD 移除其上的 peer 后再重新部署（{ $link }）
step-check-shared-address = 比较共用同一 client URL 的各成员的 `peer_urls`。如果其中某个已永久丢失，请按 ID 删除该成员；否则请为每个成员设置各自的 `advertise-client-urls`
step-check-foreign-pd = 请分别对这些节点执行 `pd-ctl -u ADDRESS member`：{ $nodes }。如果某个节点自成一个集群，且没有 store 在使用它，请用 `tiup cluster scale-in` 移除
step-check-unmanaged-member = 请确认这些成员是否应当运行。如果不应当，请在 `pd-ctl health` 显示其余成员构成多数派之后停止它们，再用 `pd-ctl member delete` 删除
step-separate-addresses = 请为每个 store 配置各自的地址，并重启修改过的 store。TiFlash 的 `peer_address` 由其 proxy 配置中的 `advertise-addr` 决定。切勿启动已被 unsafe recovery 移除或被标记为已销毁的 store 的节点
step-find-keys = 列出每个 store 上的 Region，并在这些文件中查找包含缺失 key 的 Region。文件为空说明命令执行失败
step-find-keys-destroyed = 列表中也包含已销毁的副本，其 `raft_local_state` 为 null，这些副本没有数据
step-find-keys-offline = 在每个 store 上查找包含缺失 key 的 Region。该版本的 `tikv-ctl raft region` 只能从已停止的 store 的数据中列出 Region。请每次只停止一个 store，并先用 `--before` 检查
step-repair-keys = 如果某个 store 上有这样的 Region，请保留其数据：它可能是这些行仅存的副本，需要离线修复。这些文件只涵盖正在运行的 TiKV store：已停止的 store、TiFlash 以及已永久移除的 store 的磁盘上仍可能有这些行。只有这些地方也都没有时，才为这些 key 创建空 Region。两种修复都用 tikv-ctl 完成（{ $link }）。它们是最后的手段，请先复制该 store 的数据
step-read-store-logs = 查看这些 store 的日志，其上的 peer 一直处于 pending 或 down 状态：{ $stores }。重点查找失败或始终未应用的快照
step-read-operators = 查看 PD 是否有针对这些 Region 的 operator。如果有，PD 的日志会说明它们为何无法完成；如果没有，请检查 `pd-ctl store limit` 和各项调度限制
step-stop-log-writer = 请在这些 store 的日志所在的机器上停止并禁用它们：{ $stores }。PD 没有它们的地址，或该地址已被其他 store 占用。不要重启它们，并请保留其数据
step-check-balancing = 检查 `pd-ctl store` 中该 store 的 `region_weight` 和 label、`pd-ctl store limit` 中的速率，以及 `region-schedule-limit`。如果 PD 有针对该 store 的 operator，PD 的日志会说明它们为何无法完成
step-restore-balancer = 让该调度器重新运行，除非它是有意停止的，例如为了恢复或导入数据
step-check-slow-store = 检查该 store 的磁盘和网络延迟。请保留该调度器：store 恢复后，PD 会把 leader 调度回来
step-search-slow-eviction = 在所有 PD 成员的日志中搜索 `slow store`，并加上这些日志行重新诊断。8.5.5 之前，`pd-ctl scheduler config` 不会列出被驱逐的 store

summary-maybe-dead = 某个 store 可能刚刚宕机
summary-connections-fail = 无法连接某个 store
summary-data-lost = unsafe recovery 丢失了数据
summary-shared-pd-address = PD 成员使用了相同的 client URL
summary-compute-peers = Region 在 TiFlash 计算节点上有 peer
summary-crash-loop = 有节点每次启动都失败
summary-tombstone-node = Tombstone 的节点尚未移除
summary-harmless-lookups = store 反复查询已移除的 store，但这没有危害
summary-hosts = { $hosts } 上的已知节点全部宕机
summary-role-down = 所有 { $role } 节点均已宕机
summary-zones = { $count } 个 { $label } 整体宕机（{ $values }）

wait-tiflash = 等待 TiFlash 副本同步完成

warn-still-up = PD 仍能收到以下 store 的心跳，会拒绝移除它们：{ $stores }
warn-offline-named = 以下 store 正在下线，但可能仍在运行：{ $stores }。PD 不会拒绝移除它们，而会立即将它们标记为 Tombstone。请只指定已经停止运行的 store
warn-stores-in-doubt = 请勿依据这些文件执行 unsafe recovery：无法从中确定哪些 store 存活、哪些副本参与投票，受影响的 Region 可能更多。请用 `pd-ctl store` 和 `pd-ctl region` 的完整输出再次诊断。如果 PD 刚切换 Leader，请先等两分钟
warn-unlisted-leaders = 不提供恢复命令：以下 store 上有 Region 的 leader，却不在 store 列表中：{ $stores }。列表可能经过了筛选。请添加 `pd-ctl store` 和 `pd-ctl store check Tombstone` 的完整输出
warn-offline-in-doubt = 无法确认以下 Offline store 是否存活：{ $stores }。如果它们已失效，则有 { $lost } 个 Region 没有多数派。确认之前不提供恢复命令：请添加 `pd-ctl store` 的完整输出，并启动已失效的 store，或将其指定为故障 store
warn-offline = 以下 store 正在下线：{ $stores }。恢复之后，即使它们拥有某些 Region 的最后副本，PD 也可能将它们标记为 Tombstone
warn-no-tikv-store = 没有 TiKV store 仍在运行。`unsafe remove-failed-stores` 至少需要一个运行中的 TiKV store 才能完成，却会立即将所有 store 标记为 Tombstone。请启动一个未被 unsafe recovery 移除、也未被标记为已销毁的 TiKV store，或者从备份中恢复数据
warn-already-recovered = 不建议执行恢复：日志表明这些 Region 已经恢复过。PD 列出的是它们已失效的记录，见 [region-refused]
warn-no-recovery = TiKV 6.1 之前没有 `unsafe remove-failed-stores`，或只有同名的实验功能。需要用 tikv-ctl 离线修复存活的 store（https://docs.pingcap.com/tidb/stable/tikv-control）。计划中对恢复的预测适用于更高的版本
warn-only-witnesses = 以下 Region 只有 witness 仍在运行，而 witness 没有数据：{ $regions }。`unsafe remove-failed-stores` 无法完成，请让它们的一个未被 unsafe recovery 移除、也未被标记为已销毁的故障 store 恢复运行
warn-metadata-lost = 如果故障 store 永久丢失，整个数据库都会丢失：TiDB 所有表的定义都保存在其中。请重新启动其中未被 unsafe recovery 移除、也未被标记为已销毁的 store，或者从备份中恢复数据

## When PD has finished with a TiFlash replica

meaning-tiflash-unconfirmed = 这些表的每个 Region 都已有 TiFlash learner，PD 也没有显示它们落后。TiDB 通过询问各个 TiFlash store 来统计它们，再用一个 DDL 任务设置 `AVAILABLE`。
step-read-tiflash-status = 检查 TiDB 的 DDL owner 能否访问每个 TiFlash store 的 `status_address`（见 `pd-ctl store`）。它与 Raft 的端口不同，所以防火墙可能只拦住它。然后在 TiFlash 和 DDL owner 的日志中查找错误
step-read-ddl-jobs = 执行 `ADMIN SHOW DDL JOBS`，查找一直没有结束的 `update tiflash replica status` 任务。一个这样的任务就会阻塞所有表。从 6.3 起，视图 `mysql.tidb_mdl_view` 会显示它所等待的未提交事务
