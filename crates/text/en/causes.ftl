### The causes of harm, as clauses, and the sentences that say what follows from them

cause-and-more = { $count ->
    [one] { $listed }, and there is one more cause
   *[other] { $listed }, and there are { $count } more causes
}
cause-pd-identity = PD has lost the cluster's ID
cause-pd-lost = { $count ->
    [one] { $members } is gone for good
   *[other] { $members } are gone for good
}
cause-old-learners = old learners on { $stores } block the new one
cause-disk-lost = { $count ->
    [one] { $stores } has lost its disk
   *[other] { $stores } have lost their disks
}
cause-removed = { $count ->
    [one] { $stores } has been removed for good
   *[other] { $stores } have been removed for good
}
cause-dead-replicas = replicas that are listed on { $stores } do not exist there
cause-unmounted = { $count ->
    [one] the disk of { $stores } is not mounted
   *[other] the disks of { $stores } are not mounted
}
cause-disk-full = { $count ->
    [one] the disk of { $stores } is full
   *[other] the disks of { $stores } are full
}
cause-unregistered = PD has no record of { $stores }
cause-awaited-learner = a force leader needs the dead learner on { $stores }
cause-snapshots-canceled = the snapshots for { $stores } keep being canceled
cause-snapshot-missing = { $count ->
    [one] { $stores } still lacks its snapshot
   *[other] { $stores } still lack their snapshots
}
cause-slow-disk = { $count ->
    [one] the disk of { $stores } is slow
   *[other] the disks of { $stores } are slow
}
cause-low-on-space = { $count ->
    [one] { $stores } is low on space
   *[other] { $stores } are low on space
}
cause-no-successor = no other store can take the replicas of { $stores }
cause-report-overdue = { $count ->
    [one] { $stores } has not reported
   *[other] { $stores } have not reported
}
cause-unheard = PD has not heard from { $stores } lately
cause-cut = { $from } cannot reach { $to }
cause-cut-off = { $count ->
    [one] { $from } is cut off from { $to }
   *[other] { $from } are cut off from { $to }
}
cause-blacklisted = { $from } has blacklisted { $to }
cause-lookup = { $from } cannot look up { $to }
cause-stored-region = PD rejects the leader's reports in favor of Region { $region } from its own storage
cause-store-shortage = { $count ->
    [one] only { $count } { $engine } store for { $wanted } replicas
   *[other] only { $count } { $engine } stores for { $wanted } replicas
}
cause-no-spare-store = no other { $engine } store is free
cause-rule = rule `{ $name }`
cause-rule-isolation = { $count ->
    [one] { $source } allows one replica per { $kind }, so only { $count } of { $wanted } fits
   *[other] { $source } allows one replica per { $kind }, so only { $count } of { $wanted } fit
}
cause-rule-labels = too few stores have `{ $labels }`, as rule `{ $name }` asks
cause-no-labels = PD has no `location-labels`, and so has put too many voters into { $zone }
fault-route = from { $from } to { $to }
fault-route-between = between { $from } and { $to }
fault-delay = messages { $route } take { $delay } longer
fault-delay-ended = messages { $route } are no longer delayed
fault-messages = messages
fault-messages-of-kind = { $kind } messages
fault-messages-of-region = Region { $region }'s { $messages }
fault-messages-share = { $percent }% of { $messages }
fault-messages-pass = { $messages } { $route } pass normally again
fault-dropped = { $messages } { $route } are dropped
fault-duplicated = { $messages } { $route } arrive twice
fault-reordered = { $messages } { $route } arrive out of order
cause-also = also, { $listed }
effect-pd-identity = PD and the stores refuse each other until PD is rebuilt with the old ID.
effect-dead-learners = While its store is in service, PD counts a dead learner as a replica, and so adds no new one.
effect-unmounted = A store cannot start without the disk that has its data.
effect-apply-paused = Such a store still saves new entries, but they take no effect. It answers no write as a leader, and no query as a TiFlash replica.
effect-unregistered = PD cannot give out the address of such a store. A restart registers it again.
effect-low-space = PD places no new replica on a store whose disk is past `low-space-ratio`.
effect-unheard = PD knows a store only from its heartbeats, and counts it as Up again when the next one arrives.
effect-cut-from-pd = Raft does not need PD. But no heartbeat passes a cut link, and PD takes a silent store for failed.
effect-blacklisted = A store sends nothing to one on its blacklist, until the sender restarts.
effect-lookup = PD has no address to give, and the store keeps asking.
effect-halted = Until you resume scheduling, PD adds, moves and removes no replica of its own accord.
effect-limit-zero = Until you raise `replica-schedule-limit`, PD adds no missing replica and removes no surplus one.
effect-few-stores = Each replica of a Region needs a store of its own.
effect-unmet-rule = PD leaves a replica missing rather than break a placement rule. It takes a store in the right place, or another rule.
rule-recovery = Recovery needs a report from each store that it does not give up.
rule-stalled = No write completes. Heartbeats still pass, so no new leader is elected.
rule-other-site = With DR Auto-Sync, a write must also reach the other site. It waits until PD lets one site go on alone.
rule-queries = A query on TiFlash fails if no replica answers, or if one lags for too long. Writes need only TiKV.
rule-tiflash-replica = A TiFlash replica is a learner in each Region of its table, and serves only once TiDB has counted them all.
rule-scale-in = A store that is being scaled in becomes a Tombstone once PD has moved all its replicas.
rule-writes-go-on = A write needs only a majority of the voters.
