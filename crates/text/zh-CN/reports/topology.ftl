## A topology

topology-ask = 一个可用区发生故障会怎样？
topology-ask-how = 提供 TiUP 部署集群所用的 `topology.yaml`，或在一个简短的表单中描述集群。
topology-choose = 选择拓扑文件…
topology-describe = 描述一个集群
topology-correct-form = 表单中有错误。
topology-nodes = 节点的位置
topology-unreadable = 无法使用该拓扑。
topology-is-plan = 这里评估的是拓扑，而不是运行中的集群。
topology-unplaced = 位置未知
topology-select-group = 选择{ $kind }的名称，即可在沙盒中让它发生故障。
topology-more-stores = 另有 { $count } 个
topology-place-members = 指定位置…
topology-break = 在沙盒中制造故障 →
topology-drill-means = “在这个集群上演练值班”会开始一次演练：你将在模拟中修复一个故障，不会发出真实告警。
topology-keep-names = 保留我的名称
topology-keep-names-means = 模拟和工单文本会用占位符代替你的主机名和表名。选中“保留我的名称”可在实验室中看到真实名称。
topology-try-console = 在该集群上制造故障：regionscope console { $file }
topology-no-state = { $file } 是拓扑文件，不包含集群的状态。查看它能承受哪些故障：regionscope plan { $argument }

## Its scenario

topology-opening = 你的全部 store 和一批样本 Region。让一个可用区或一台机器发生故障，看看结果如何。
topology-opening-unplaced = 有 { $count } 个 PD 成员所在的{ $kind }未知，因此无论哪个{ $kind }故障，都假定其继续运行。
topology-clients-write = 客户端写入
topology-fail = 制造故障：{ $failure }
topology-fail-one = 让该{ $kind }发生故障
topology-fail-two = 让这两个{ $kind }发生故障

## TiUP's check of the labels

topology-refused = TiUP 部署前会检查标签，并会拒绝以下情况（`--no-labels` 可跳过该检查）：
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
form-release = 版本
form-place = 位置
form-place-of = { $name } 的位置
form-as-in-file = { $place }（与文件一致）
form-bad-zone = 可用区的名称只能包含 ASCII 字母、数字、`-` 和 `_`：`{ $name }`
form-bad-table = 表名需要带上数据库名，如 `shop.orders`：`{ $name }`
form-bad-number = `{ $typed }` 不是 0 到 { $most } 之间的整数
form-twice = `{ $name }` 出现了两次
form-no-nodes = 集群至少需要一个 TiKV store 和一个 PD 成员
form-few-tiflash = `{ $name }` 不能有 { $wanted } 个 TiFlash 副本：每个副本需要单独的 TiFlash store，而集群只有 { $count } 个
form-table-count = 请填写 1 到 { $most } 张表
form-more = 模拟中的表，以及 PD 成员的位置…
form-more-tables = 模拟中的表…
form-nameless-zone = 请为每个可用区填写名称
form-nameless-table = 请为每张表填写名称
