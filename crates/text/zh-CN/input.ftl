## 无法读取或只能部分读取的真实集群文件

input-tables = 表
input-rules = 放置规则
input-archive-damaged = { $file } 被截断或已损坏，无法完整解压。请重新复制
input-archive-unsupported = { $file } 已加密，或使用了 Deflate 以外的压缩方法。请先解压
input-archive-too-large = { $file } 解压后超过 { $gib } GiB，其余部分未读取。请先解压
input-zip-too-large = { $file } 本身或其中的 zip 文件超过 { $mib } MiB。请先解压，或改用 .tar.gz
input-archive-too-many = { $file } 包含的文件超过 { $most } 个，其余文件未读取。请先解压
input-archive-too-deep = { $file } 的压缩包嵌套超过 { $most } 层，其余部分未读取。请先解压
input-wrapped = { $place }：长行被折行，可能是终端或邮件程序所致。请用 `>` 保存输出，不要复制粘贴
input-curly-quotes = { $place }：引号是弯引号，可能是文字处理软件所致。请使用原始输出
input-exponent = { $place }：某个 ID 或 key 写成了科学计数法，可能是电子表格所致，数位可能已丢失。请使用原始导出文件
input-garbled = { $place }：某个表名的编码未知或含有控制字符，因此命令中不会出现该表。请将结果另存为 UTF-8
input-no-marks = 有 { $count } 个 Region 的形式无法显示其 leader，或其 down peer 和 pending peer。请使用 `pd-ctl region` 的完整输出
input-missing-rows = 各 store 的 peer 总数比 `tikv_region_peers` 的行数多 { $count } 个。结果被截断或过滤，或者集群在两次查询之间发生了变化。请重新查询
input-unchecked-rows = store 列表没有 `REGION_COUNT`，无法确认 `tikv_region_peers` 的行是否完整。请查询 `tikv_store_status` 的所有列
input-regions-differ = 这些 Region 出现了多次，且副本不同：{ $regions }。只采用其中一份描述
input-keyspaces = 有 { $count } 个 Region 属于 keyspace。不同 keyspace 的表 ID 会重复，因此按 keyspace 和表 ID 显示它们所属的表
input-kind-tikv-log = 这是 TiKV 日志，但各行被截断，或格式早于统一日志格式
input-kind-pd-log = 这是 PD 或 TiDB 日志，但各行被截断，或格式早于统一日志格式
input-kind-log = 这是日志，但不是 TiKV、PD 或 TiDB 的日志
input-kind-compressed = 文件使用了 gzip 和 zip 以外的压缩方法，请先解压
input-kind-empty-answer = 这是空结果，看不出对应哪条命令。请保留其上方的命令，或按命令给文件命名，例如 tiflash_replica.txt 或 operators.json
input-kind-stamped = 这是每行前都带有时间的 JSON，可能是终端记录所致。请用 `>` 保存输出
input-kind-newer-format = 这是更高版本的 RegionScope 生成的脱敏文件，请升级后再读取
plan-new-leader = PD 似乎刚切换了 Leader，新 Leader 尚未收到所有 store 和 Region 的心跳。请在两分钟后重新保存这些文件
plan-dropped = { $file } 有一部分未被使用：文件被截断，或同一类消息涉及的 store、Region 或表超过 1,000 个。请提供较短且完整的一段
