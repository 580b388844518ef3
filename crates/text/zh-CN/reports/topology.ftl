## The table "What does it survive?"

survival-heading = 能承受哪些故障？
survival-if = 故障范围
survival-regions = Region
survival-any-one = 任一{ $kind }
survival-any-two = 两个{ $kind }（最坏情况）
survival-regions-keep = 仍拥有多数派
survival-all-lose = 全部失去多数派：{ $groups }
survival-some-lose = 部分失去多数派：{ $groups }
survival-count-lose = { $count } 个失去多数派：{ $groups }
survival-pd-keeps = 仍拥有多数派
survival-pd-loses = 失去多数派：{ $groups }
survival-copy-left = 仍有副本
survival-no-copy = 可能失去全部副本：{ $groups }
survival-count-no-copy = { $count } 个 Region 失去全部副本：{ $groups }
survival-only = 仅 { $group }
survival-for-example = 例如 { $group }
survival-unknown = 未知
survival-try = 试一试
survival-headline = 任一{ $kind }发生故障，集群都能承受。
survival-headline-regions = 任一{ $kind }发生故障，Region 都能承受。
survival-headline-machine = 一台机器发生故障就可能中断写入：{ $machine }。
survival-headline-tidb = 一台机器发生故障就没有 TiDB 可用：{ $machine }。
survival-headline-unknown = 无法确定集群能否承受一台机器的故障。
survival-limit = { $failure } 发生故障可能中断写入。
survival-no-tidb = { $failure } 发生故障后没有 TiDB 可用。沙盒不模拟这一点
survival-no-members = 文件没有列出 PD 的全部成员。请添加 `pd-ctl health` 的输出
survival-place-pd = 部分 PD 成员所在的{ $kind }未知。要在拓扑中指定位置，请在该成员的 `config` 中设置 `labels`
survival-pd-assumed = 文件没有说明 PD 成员是否在运行，表中假定它们都在运行
survival-place-tidb = 不知道每个 TiDB 位于哪个{ $kind }，它们可能都在同一个{ $kind }
survival-place-tiflash = 有 TiFlash store 缺少位置标签，或有 Region 当前没有可用的 TiFlash 副本

## A topology

topology-ask = 一个可用区发生故障会怎样？
topology-ask-how = 提供 TiUP 部署集群所用的 `topology.yaml`，或在一个简短的表单中描述集群。
topology-choose = 选择拓扑文件…
topology-describe = 描述一个集群
topology-change = 修改示例表、版本或 PD 的位置…
topology-unreadable = 无法使用该拓扑。
topology-is-plan = 这里评估的是拓扑，而不是运行中的集群。
topology-replicas-apart = { $count } 副本，按 { $labels } 隔离
topology-replicas-anywhere = { $count } 副本，未设置 location-labels
topology-few-voters = PD 只能放置 Region 的 { $wanted } 个副本中的 { $count } 个：store 太少，或满足 `isolation-level` 的分组太少
topology-labels-unused = 未设置 `replication.location-labels`，PD 会忽略 store 的标签，可能把一个 Region 的多个副本放在同一个{ $kind }
topology-two-groups = 只有两个{ $kind }时，每个 Region 都至少有一半副本位于其中一个。要承受任意一个的故障，需要第三个
topology-tiflash-tables = TiFlash 一列针对有 { $count } 个 TiFlash 副本且未设置 `LOCATION LABELS` 的表，PD 可以把这些副本放在任意 TiFlash store 上
topology-other-release = 文件中的版本 { $version } 按 { $release } 模拟
topology-unplaced = 位置未知
topology-select-group = 选择{ $kind }的名称，即可在沙盒中让它发生故障。
topology-more-stores = 另有 { $count } 个
topology-place-members = 指定位置…
topology-break = 在沙盒中制造故障 →
topology-keep-names = 保留我的名称
topology-unsimulated = 以下配置可能影响副本或 leader 的位置，但未被模拟：
topology-unsimulated-count = 该文件中有 { $count } 项配置未被模拟
topology-setting = `{ $name }`（第 { $line } 行）
topology-try-console = 在该集群上制造故障：regionscope console { $file }
topology-no-state = { $file } 是拓扑文件，不包含集群的状态。查看它能承受哪些故障：regionscope plan { $argument }

## Its scenario

topology-opening = 你的全部 store 和少量 Region。让一个可用区或一台机器发生故障，看看结果如何。
topology-title-unplaced = 你的集群。PD 位置未知，不随任何{ $kind }一起故障
topology-clients-write = 客户端写入
topology-fail = 制造故障：{ $failure }
topology-fail-one = 让该{ $kind }发生故障
topology-fail-two = 让这两个{ $kind }发生故障

## TiUP's check of the labels

topology-refused = 不加 `--no-labels` 时，TiUP 会拒绝部署：
topology-refuses-member = 有 PD 成员在自己的 `config` 中设置了 `replication.location-labels`。请将其移到 `server_configs`
topology-refuses-number = 标签 `{ $label }` 的值不是字符串。请加上引号
topology-refuses-label = store 带有标签 `{ $label }`。请将其加入 `replication.location-labels`
topology-refuses-unlabeled = 没有标签的 TiKV store 共用一台机器：{ $hosts }

## Mistakes in a topology

topology-error = { $file }：{ $cause }
topology-error-in-line = { $file } 第 { $line } 行：{ $cause }
topology-operator = 这是 TiDB Operator 的清单，它没有说明 Kubernetes 会把 Pod 放在哪些节点上。`regionscope plan` 和“检查你的集群”要从运行中集群的 `pd-ctl store` 和 `pd-ctl region` 输出得知这些信息
topology-unknown-key = TiUP 1.17 在此处没有 `{ $key }` 这个键。请检查拼写和缩进
topology-indented-key = `{ $key }` 缩进过多，因此成了上方键的内容
topology-not-lowercase = 请用小写字母书写 `{ $name }`。名称含大写字母时，PD 会采用部分配置而忽略其他配置
topology-two-values = `{ $name }` 在第 { $first } 行和第 { $second } 行的值不同，TiUP 可能采用其中任意一个。请删除一个
topology-members-disagree = 各 PD 成员得到的 `{ $name }` 不同（第 { $first } 行和第 { $second } 行），最终取决于由哪个成员启动集群。请只在 `server_configs` 中设置
topology-not-map = `{ $key }` 必须是由键和值组成的映射
topology-not-list = `{ $key }` 必须是列表
topology-bad-host = `{ $section }` 的每一项都需要 `host`：主机名或 IP 地址，不带端口
topology-bad-manage-host = `manage_host` 必须是主机名或 IP 地址，不带端口
topology-bad-port = `{ $key }` 必须是不超过 65535 的数字
topology-bad-label = PD 会拒绝标签 `{ $key }`。键和值只能包含 ASCII 字母、数字和 `-_./`
topology-bad-replicas = `replication.max-replicas` 必须是 1 到 { $most } 之间的数字
topology-bad-isolation = `replication.isolation-level` 必须是 `replication.location-labels` 之一，否则 PD 无法启动
topology-same-address = 有两个节点的地址都是 { $address }
topology-no-cluster = 其中没有 `{ $section }`，因此它是节选或用于 `tiup cluster scale-out` 的文件，而不是完整的集群。`tiup cluster show-config NAME` 会输出完整的拓扑
topology-no-usable-store = 每个 TiKV store 都带有排斥普通 Region 的标签，如 `specialUse`
topology-many-stores = RegionScope 最多支持 { $most } 个 store，而该集群有 { $count } 个
topology-many-members = RegionScope 最多支持 { $most } 个 PD 成员，而该集群有 { $count } 个
topology-many-nodes = `{ $section }` 的节点过多。RegionScope 每部分最多支持 { $most } 个节点，总共最多支持 { $stores } 个 store
topology-many-labels = RegionScope 最多支持每个节点 { $most } 个标签，`location-labels` 的上限相同
topology-many-settings = RegionScope 最多支持每个组件 { $most } 项配置
topology-long-name = 主机名以及标签的键或值，RegionScope 最多支持 { $most } 个字符
topology-long-setting = 配置项的完整名称，RegionScope 最多支持 { $most } 个字符
topology-large-file = RegionScope 最多支持 { $most } MiB 的拓扑文件，而该文件更大
topology-several = 这些拓扑互不相同：{ $files }。请只提供其中一个。对于执行过 `scale-out` 的集群，`tiup cluster show-config NAME` 会输出完整的拓扑
topology-not-used = 未使用 { $file }，因为它与拓扑 { $used } 不同

## The form

form-zone = 可用区
form-add-zone = 添加可用区
form-table = 表
form-tiflash-replicas = TiFlash 副本数
form-add-table = 添加表
form-remove-row = 删除此行
form-replicas = 副本数
form-keeps-apart = PD 将副本分散到各可用区
form-release = 版本
form-place = 位置
form-place-of = { $name } 的位置
form-as-in-file = { $place }（与文件一致）
form-bad-zone = 可用区的名称只能包含 ASCII 字母、数字、`-` 和 `_`：`{ $name }`
form-bad-table = 表名需要带上数据库名，如 `shop.orders`：`{ $name }`
form-bad-number = `{ $typed }` 不是 0 到 { $most } 之间的整数
form-twice = `{ $name }` 出现了两次
form-no-replicas = Region 至少需要一个副本
form-no-nodes = 集群至少需要一个 TiKV store 和一个 PD 成员
form-few-tiflash = `{ $name }` 不能有 { $wanted } 个 TiFlash 副本：每个副本需要单独的 TiFlash store，而集群只有 { $count } 个
form-table-count = 请填写 1 到 { $most } 张表
