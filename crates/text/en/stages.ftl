### The five stages of a TiFlash replica

stages-title = TiFlash replicas of { $tables }
stage-request = TiDB accepts the replica count
stage-rule = TiDB tells PD to place replicas
stage-learners = PD adds learners
stage-data = All learners are caught up
stage-available = TiDB lets queries use TiFlash

stage-state-done = done
stage-state-under-way = under way
stage-state-stuck = stuck
stage-state-waiting = waiting
stage-state-unknown = unknown
stage-regions = { $total ->
    [one] { $done } of 1 Region
   *[other] { $done } of { $total } Regions
}

stage-stuck-at = The TiFlash replicas of { $tables } are stuck at stage { $number } of 5, “{ $title }”
stage-reached = The TiFlash replicas of { $tables } are at stage { $number } of 5, “{ $title }”
stage-because = { $position }: { $cause }

## The causes, as clauses

stage-held-by-check = the health check fails
stage-held-by-rules-off = placement rules are turned off
stage-held-by-no-rule = the placement rule is missing
stage-held-by-overridden = another placement rule overrides TiDB's
stage-held-by-fewer = the placement rule asks for fewer replicas
stage-held-by-pd-silent = PD does not answer
stage-held-by-recovery = unsafe recovery is running
stage-held-by-halted = scheduling is halted
stage-held-by-limit-zero = the limit for replica scheduling is 0
stage-held-by-stopped = { $count ->
    [one] { $stores } is stopped
   *[other] { $stores } are stopped
}
stage-held-by-frozen = { $count ->
    [one] { $stores } is frozen
   *[other] { $stores } are frozen
}
stage-held-by-not-applying = { $count ->
    [one] { $stores } is not applying its Raft log
   *[other] { $stores } are not applying their Raft logs
}
stage-held-by-cut-from-pd = { $count ->
    [one] { $stores } is cut off from PD
   *[other] { $stores } are cut off from PD
}
stage-held-by-silent = { $count ->
    [one] { $stores } does not report to PD
   *[other] { $stores } do not report to PD
}
stage-held-by-few-stores = { $count ->
    [0] no TiFlash store is in service
    [one] only one TiFlash store is in service
   *[other] only { $count } TiFlash stores are in service
}
stage-held-by-low-space = { $count ->
    [one] { $stores } is low on space
   *[other] { $stores } are low on space
}
stage-held-by-labels = no other TiFlash store matches the placement rule
stage-held-by-no-majority = a Region has lost its majority
stage-held-by-earlier-move = PD has to move a TiKV replica first
stage-held-by-dead = { $count ->
    [one] { $stores } has dead learners
   *[other] { $stores } have dead learners
}
stage-held-by-cut-off = { $count ->
    [one] { $stores } is cut off from TiKV
   *[other] { $stores } are cut off from TiKV
}
stage-held-by-dropped = the messages that carry the data to { $stores } are dropped
stage-held-by-no-data = no learner has caught up for ten minutes
stage-held-by-no-progress = nothing has advanced for ten minutes
stage-held-by-ddl = `AVAILABLE` has stayed 0 for ten minutes. An open transaction may block the DDL job that sets it, or TiDB’s DDL owner may not reach TiFlash

## The narrator's headline for each stage

stuck-request = TiDB delays the TiFlash change for { $tables }: { $cause }
stuck-rule = PD builds no TiFlash replica of { $tables }: { $cause }
stuck-learners = PD adds too few learners for { $tables }: { $cause }
stuck-data = learners of { $tables } get no data: { $cause }
stuck-for-good = { $count ->
    [one] the TiFlash replica of { $tables } never comes back: { $cause }
   *[other] the TiFlash replicas of { $tables } never come back: { $cause }
}
stuck-available = TiDB cannot confirm the replica of { $tables }: { $cause }

## The sentence below that headline

stuck-rule-decides = When you change a table's number of TiFlash replicas, TiDB writes a placement rule. PD follows only the placement rules, not the table's setting.
stuck-request-waits = The change of the TiFlash replicas waits until the table passes its health check.
stuck-needs-store = A TiFlash replica consists of one learner in each Region. PD asks the Region's leader to add the learner. It needs a store that reports to PD and matches the placement rule.
stuck-needs-data = A learner gets its data from the Region's leader, on TiKV. PD replaces a learner only when its store is Down or being scaled in.
stuck-needs-count = TiDB, the SQL server, asks every TiFlash store for its progress. TiDB uses the replica only after all stores have answered.

## The reasons against a change of TiFlash replicas, for `precheck`

precheck-not-now = The TiFlash replicas of { $table } should not be changed now: { $count ->
    [one] 1 finding
   *[other] { $count } findings
}
objection-setting = A change would never finish: { $setting }
objection-outage = TiDB may be unable to record a change, because these Regions cannot be written: { $regions }
objection-shared-addresses = New replicas may never get their data, because these stores share addresses: { $stores }
objection-policy = This release of TiDB may refuse TiFlash replicas of a table with a placement policy (tidb#37171)
