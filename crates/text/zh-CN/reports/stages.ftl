### The stages of a TiFlash replica in a report

stage-line = { $number }. { $title }：{ $state }
stage-line-with-count = { $line }（{ $count }）

## When PD has finished, and only TiDB's part is left

summary-tiflash-unconfirmed = PD 已完成，但 TiDB 还没有确认 TiFlash 副本
ends-usually-confirmed = 副本完成后，TiDB 通常会在一分钟内确认。如果十分钟后仍未确认，请重新保存文件，并与这些文件比较（使用 `--earlier`，或在页面上添加新文件）
