### The stages of a TiFlash replica in a report

stage-line = { $number }. { $title }: { $state }
stage-line-with-count = { $line } ({ $count })

## When PD has finished, and only TiDB's part is left

summary-tiflash-unconfirmed = PD has finished, but TiDB has not confirmed the TiFlash replicas
meaning-tiflash-unconfirmed = Every Region of these tables has its TiFlash learners, and PD shows none of them as behind. TiDB counts them by asking the TiFlash stores, and then sets `AVAILABLE` with a DDL job.
ends-usually-confirmed = TiDB usually confirms a finished replica within a minute. If it has not done so in ten minutes, save the files again and compare with `--earlier`
step-read-tiflash-status = Check that TiDB’s DDL owner can reach each TiFlash store at the `status_address` that `pd-ctl store` shows. That is another port than Raft’s, so a firewall can block it alone. Then look for errors in TiFlash’s log, and in the log of the DDL owner
step-read-ddl-jobs = Run `ADMIN SHOW DDL JOBS`, and look for a job `update tiflash replica status` that does not end. One such job holds up all tables. From 6.3 on, the view `mysql.tidb_mdl_view` shows the open transactions that it waits for
