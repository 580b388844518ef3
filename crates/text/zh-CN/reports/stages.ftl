### The stages of a TiFlash replica in a report

stage-line = { $number }. { $title }：{ $state }
stage-line-with-count = { $line }（{ $count }）

## When PD has finished, and only TiDB's part is left

summary-tiflash-unconfirmed = PD 已完成，但 TiDB 还没有确认 TiFlash 副本
meaning-tiflash-unconfirmed = 这些表的每个 Region 都已有 TiFlash learner，PD 也没有显示它们落后。TiDB 通过询问各个 TiFlash store 来统计它们，再用一个 DDL 任务设置 `AVAILABLE`。
ends-usually-confirmed = 副本完成后，TiDB 通常会在一分钟内确认。如果十分钟后仍未确认，请重新保存文件，并用 `--earlier` 比较
step-read-tiflash-status = 检查 TiDB 的 DDL owner 能否访问每个 TiFlash store 的 `status_address`（见 `pd-ctl store`）。它与 Raft 的端口不同，所以防火墙可能只拦住它。然后在 TiFlash 和 DDL owner 的日志中查找错误
step-read-ddl-jobs = 执行 `ADMIN SHOW DDL JOBS`，查找一直没有结束的 `update tiflash replica status` 任务。一个这样的任务就会阻塞所有表。从 6.3 起，视图 `mysql.tidb_mdl_view` 会显示它所等待的未提交事务
