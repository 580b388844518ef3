## 日志的保存方式，以及已移除的 store 的日志说明了什么

input-wrapped-log = 未使用 { $file }，因为其中的行被折行。请复制文件本身，不要从终端复制文本
input-log-broken = { $place }：日志行被截断、折行或省略，因此故障可能被遗漏。请复制整个文件，不要摘录，也不要从终端或邮件复制文本。如果原文件的这一行也已损坏，请先阅读它，再从副本中删除
input-log-joined = { $place }：多行日志被合并成一行，因此故障可能被遗漏。请复制文件本身。如果原文件的这一行也已损坏，请先阅读它，再从副本中删除
input-log-altered = { $place }：日志中的字符被替换或转义，因此故障可能被遗漏。请复制文件本身，不要从其他程序复制文本
input-log-packed = { $place }：日志被封装在 JSON 中，未被读取。请提供日志文件本身，或 `journalctl -o cat` 的输出
input-shuffled-log = { $file } 的行没有按时间排列，因此故障可能被遗漏。如果它合并了多个节点的日志，请把每份日志作为单独的文件提供
input-unordered-log = { $file } 的行顺序错乱或已被轮转，又大到无法排序，因此故障可能被遗漏，也可能已经结束。请把日志合成一个从最早一行开始的文件，或提供较短的一段
diagnosis-old-log = { $count ->
    [1] store { $stores } 已被移除，但可能仍在运行
   *[other] 已移除的 store { $stores } 中，有一个可能仍在运行
}。{ $file } 早于 PD 的输出，以心跳失败结束，且没有停止记录。请重新复制该日志。如果机器已关机或已清空，或 `pgrep -a 'tikv|[Tt]i[Ff]lash'` 找不到该 store 的进程，请去掉这份日志
diagnosis-unnamed-log = 一个已移除的 store 可能仍在运行。{ $file } 以某个 Tombstone 被拒绝的心跳结束，而 TiUP 中没有它的节点。请在保存 PD 的输出之后复制并提供完整日志，其中写有 store ID。如果机器已关机或已清空，请去掉这份日志
next-copy-logs = 请重新完整复制 { $files }，然后再次诊断
cause-runs-without-node = 一个已移除的 store 仍在运行，而 TiUP 中没有它的节点。正常缩容会保留节点，直到 `prune` 将其停止，因此该 store 是被强制移除的
log-tombstone-stopped = 停止 Tombstone 的信号
before-erases-without-stop = { $file } 来自一个已移除、但可能仍在运行的 store。没有了记录，它一重启就会重新注册
before-tombstones-stopped = 这些 Tombstone 的日志表明它们已停止至少两分钟。其他 store 此时已经得知它们被移除
