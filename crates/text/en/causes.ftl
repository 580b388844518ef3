### The causes of harm, as clauses, and the sentences that say what follows from them

cause-and-more = { $count ->
    [one] { $listed }, plus one other problem
   *[other] { $listed }, plus { $count } other problems
}
cause-pd-identity = PD has lost the cluster's ID
cause-pd-lost = { $count ->
    [one] { $members } is gone for good
   *[other] { $members } are gone for good
}
cause-old-learners = old learners on { $stores } block the new learner
cause-disk-lost = { $count ->
    [one] { $stores } has lost its disk
   *[other] { $stores } have lost their disks
}
cause-removed = { $count ->
    [one] { $stores } has been removed for good
   *[other] { $stores } have been removed for good
}
cause-dead-replicas = Regions list replicas on { $stores } that do not exist
cause-unmounted = { $count ->
    [one] the disk of { $stores } is not mounted
   *[other] the disks of { $stores } are not mounted
}
cause-disk-full = { $count ->
    [one] the disk of { $stores } is full
   *[other] the disks of { $stores } are full
}
cause-unregistered = PD has no record of { $stores }
cause-awaited-learner = the forced leader waits for the dead learner on { $stores }
cause-snapshots-canceled = the snapshots for { $stores } keep being canceled
cause-snapshot-missing = { $count ->
    [one] { $stores } is still waiting for a snapshot
   *[other] { $stores } are still waiting for snapshots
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
    [one] { $stores } has not reported to PD
   *[other] { $stores } have not reported to PD
}
cause-unheard = { $count ->
    [one] { $stores } is running, but PD has no recent report from it
   *[other] { $stores } are running, but PD has no recent report from them
}
cause-cut = { $from } cannot reach { $to }
cause-cut-off = { $count ->
    [one] { $from } is cut off from { $to }
   *[other] { $from } are cut off from { $to }
}
cause-blacklisted = { $from } has blacklisted { $to }
cause-lookup = { $from } cannot find the address of { $to }
cause-stored-region = PD rejects the leader's reports because of its saved record of Region { $region }
cause-store-shortage = { $count ->
    [one] only { $count } { $engine } store is usable for { $wanted } replicas
   *[other] only { $count } { $engine } stores qualify for { $wanted } replicas
}
cause-no-spare-store = no other { $engine } store is free
cause-rule = rule `{ $name }`
cause-rule-isolation = { $count ->
    [one] { $source } allows one replica per { $kind }, so only { $count } of { $wanted } fits
   *[other] { $source } allows one replica per { $kind }, so only { $count } of { $wanted } fit
}
cause-rule-labels = too few stores have the labels `{ $labels }` that rule `{ $name }` requires
cause-no-labels = `location-labels` is not set, so PD has put too many voters in { $zone }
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
effect-pd-identity = PD and the stores reject each other until PD is rebuilt with the old ID.
effect-dead-learners = PD counts a dead learner as a replica as long as its store is in service, so PD adds no new one.
effect-unmounted = A store cannot start without the disk that has its data.
effect-apply-paused = The store still logs new writes but does not apply them. Its leaders confirm no writes, and its TiFlash replicas answer no queries.
effect-unregistered = Without a record, PD cannot give out a store's address. Restarting the store registers it again.
effect-low-space = PD places no new replica on a store whose disk is fuller than `low-space-ratio`.
effect-unheard = PD knows a store only from its heartbeats and counts it as Up again when the next one arrives.
effect-cut-from-pd = Replication does not need PD. But PD gets no heartbeats over a cut link, so it treats the store as failed.
effect-blacklisted = A store sends nothing to the stores on its blacklist. Restarting it clears the list.
effect-lookup = PD has no address to give, and the store keeps asking.
effect-halted = Until you resume scheduling, PD does not add, move or remove replicas by itself.
effect-limit-zero = Until you raise `replica-schedule-limit`, PD does not add missing replicas or remove extra ones.
effect-few-stores = Each replica of a Region needs a store of its own.
effect-unmet-rule = PD leaves a replica missing rather than break a placement rule. Add a store that meets the rule, or change the rule.
rule-recovery = Unsafe recovery needs a report from every store that is to stay in the cluster.
rule-stalled = No write completes. The leader still sends heartbeats, so no new leader is elected.
rule-other-site = With DR Auto-Sync, a write must also reach the other site. Writes wait until PD lets one site continue alone.
rule-queries = A query on TiFlash fails if no replica answers, or if a replica lags for too long. Writes need only TiKV.
rule-tiflash-replica = A TiFlash replica needs a learner in each Region of its table. Queries can use it only after TiDB has seen all those learners.
rule-scale-in = A store is fully scaled in (state Tombstone) only once PD has moved all its replicas.
rule-writes-go-on = A Region accepts writes as long as a majority of its voting replicas work.
rule-pd-goes-on = PD keeps working as long as a majority of its nodes are running.
