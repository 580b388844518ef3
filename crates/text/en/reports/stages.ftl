### The stages of a TiFlash replica in a report

stage-line = { $number }. { $title }: { $state }
stage-line-with-count = { $line } ({ $count })

## When PD has finished, and only TiDB's part is left

summary-tiflash-unconfirmed = PD has added the TiFlash replicas, but TiDB has not confirmed them yet
ends-usually-confirmed = TiDB usually confirms a finished replica within a minute. If it has not done so in ten minutes, save the files again and compare the two sets: pass the older files with `--earlier`, or add the new files on the page
