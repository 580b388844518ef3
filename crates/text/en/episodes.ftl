### The narrator's episodes: the stages of each action of the user. A headline is a clause without
### a full stop, of at most 60 characters. The sentence below it has two lines at most.

## What was done. Each is a clause, and may begin a longer headline

done-stopped = { $stores } stopped
done-down = PD has marked { $stores } as Down
done-zone-failed = { $kind } { $zone } failed
done-zone-lost = { $kind } { $zone } is gone for good
done-lost-for-good = { $count ->
    [one] { $stores } is gone for good
   *[other] { $stores } are gone for good
}
done-lost-disk = { $store } lost its disk
done-isolated = { $store } is cut off
done-muted = messages from { $store } no longer arrive
done-deafened = messages to { $store } no longer arrive
done-paused = { $stores } froze
done-forced-out = { $count ->
    [one] { $stores } was removed by force
   *[other] { $stores } were removed by force
}
done-started = { $count ->
    [one] { $stores } is back
   *[other] { $stores } are back
}
done-restarted = { $stores } restarted
done-reconnected = { $store } is connected again
done-links-cleared = { $store }'s network is back to normal
done-healed = the network works again
done-added = { $stores } joined
done-scale-in = { $count ->
    [one] { $stores } is being scaled in
   *[other] { $stores } are being scaled in
}
done-scale-in-cancelled = { $store } stays in the cluster
done-disk-filled = { $percent ->
    [100] the disk of { $store } is full
   *[other] other files take { $percent }% of the disk of { $store }
}
done-disk-freed = { $count ->
    [one] { $stores } has disk space again
   *[other] { $stores } have disk space again
}
done-no-such-fault = there was no such fault to clear
done-records-lost = PD lost its store records
done-pd-rebuilt = PD has the old cluster ID again
done-erase-tombstones = you asked PD to erase its Tombstone records
done-recovered = recovery has finished
done-tiflash = { $count ->
    [0] you asked to remove the TiFlash replicas
    [one] you asked for one TiFlash replica
   *[other] you asked for { $count } TiFlash replicas
}
done-write = a row was sent to Region { $region }
done-split = you asked to split Region { $region }
done-transfer = you asked { $store } to lead Region { $region }
done-remove = you asked PD to remove { $count } replicas
done-remove-one = you asked PD to remove { $store }'s replica
done-removed = the replica on { $store } is removed
done-change = PD is adding a replica to Region { $region }
done-apply-paused = { $store } stopped applying writes
done-apply-resumed = { $store } applies writes again
done-disk-slow = { $ms ->
    [0] the disk of { $store } is fast again
   *[other] each disk write of { $store } takes { $ms } ms
}
done-clock = { $ms ->
    [0] the clock of { $store } is right again
   *[other] the clock of { $store } is wrong now
}
done-disk-resized = the disk of { $store } has a new capacity
done-unmounted = the disk of { $store } is unmounted
done-mounted = the disk of { $stores } is mounted again
done-table-created = table { $table } was created
done-table-dropped = table { $table } was dropped
done-table-split = a split of table { $table } was requested
done-table-has-split = table { $table } was split into more Regions
done-max-replicas = { $count ->
    [one] PD now wants one replica of each Region
   *[other] PD now wants { $count } replicas of each Region
}
done-halted = PD has halted all scheduling
done-resumed-scheduling = PD resumed scheduling
done-evict = you asked PD to move all leaders off { $store }
done-pd-rebuilt-from = PD was rebuilt from { $member }
done-pd-members-replaced = PD has new members
done-pd-members-back = PD's stopped members have returned
done-scheduler-runs = PD now runs `{ $scheduler }`
done-scheduler-stopped = PD has stopped `{ $scheduler }`
done-rules = the placement rules have changed
done-tiflash-rule-deleted = PD's TiFlash rule for table { $table } is deleted
done-labels = { $store } has new labels
done-weights = { $store } has new weights
done-store-limit = PD has a new limit for moving replicas
done-pd-lease-lost = PD's leader lost its lease
done-pd-resigned = PD's leader has stepped down
done-pd-member-deleted = a member was deleted from PD
done-pd-recover = `pd-recover` ran and takes effect when PD restarts
done-recovery-aborted = the recovery was aborted
done-pd-new-cluster = PD was started from one member
done-pd-deployed = a new PD was deployed
done-pd-disks-lost = PD's disks are lost
done-merge = Region { $source } is being merged into Region { $target }
done-setting = PD is now set to `{ $setting }`
done-tiup-running = TiUP is running `{ $action }`
done-tiup-ended = TiUP has run `{ $action }`
done-tiup-failed = TiUP's `{ $action }` has failed
done-policies = the placement policies have changed
done-database-created = database { $name } was created
done-command = the command has run

## What was done, in words that claim no result

asked-start = you started { $stores }
asked-reload = you told TiUP to restart { $stores }
asked-scale-in = you asked to scale in { $stores }
asked-recovery = you ran unsafe recovery
asked-merge = you asked to merge Region { $source } into Region { $target }
asked-replica = you asked for a new replica of Region { $region }
asked-tiup = you ran TiUP's `{ $action }`

## The headline where the releases react differently

compared-differ = the releases react differently
compared-repaired = the incident is repaired in { $release }
compared-still = { $done }, and only { $release } can still { $works }
compared-only = { $done }, and only { $release } can { $works }
compared-as-before = { $done }. As before, only { $release } can { $works }
compared-better = { $count ->
    [one] { $done }, and { $release } does better
   *[other] { $done }, and { $release } do better
}
compared-better-unsafely = { $count ->
    [one] { $done }. { $release } does better but is unsafe
   *[other] { $done }. { $release } do better but are unsafe
}
compared-risk = { $sentence } △ In { $release }, blacklisting a store can cause an outage (tikv#19980).
compared-analytics-fail-too = { $done }, and analytics fail in { $release } too
compared-takes-writes = write to this Region
compared-takes-all-writes = write to every Region
compared-serves-analytics = query this Region on TiFlash
compared-serves-all-analytics = query every TiFlash table

## The short clause of one release, below such a headline

compared-label = { $release }:
compared-proposed = the proposed fix
compared-fewer-voters = writes go on, with { $working } of { $total } voters
compared-analytics-fail = writes go on, but analytics fail
compared-degraded = writes go on, but the cluster is degraded ({ $reason })
compared-region-works = Region { $region } takes writes, but other Regions do not
compared-writes-fail = writes fail ({ $reason })
compared-no-writes = writes fail
compared-no-majority = { $count ->
    [one] Region { $region } has no majority
   *[other] { $count } Regions have no majority
}
compared-electing = { $count ->
    [one] Region { $region } is waiting for a new leader
   *[other] { $count } Regions are waiting for new leaders
}
compared-unreported = { $count ->
    [one] your app waits for Region { $region } to report to PD
   *[other] your app waits for { $count } Regions to report to PD
}
compared-no-write-yet = { $count ->
    [one] no write to Region { $region } has succeeded yet
   *[other] in { $count } Regions, no write has succeeded yet
}
compared-writes-work = writes go on
compared-analytics-work = writes and analytics work

## What has become of an incident's symptom: the answer, and then what is left of it

symptom-answer = { $answer } { $details }
symptom-gone = The problem is gone, because { $reason }.
symptom-data-lost = but rows with no surviving replica are lost
symptom-fewer-replicas = { $count ->
    [one] but PD wants only one replica of each Region, which is less safe
   *[other] but PD wants only { $count } replicas of each Region, which is less safe
}
symptom-only-on-record = Every Region accepts writes. Only a record of the problem is left.
symptom-smaller = The problem is smaller, because { $reason }.
symptom-region-repaired = { $count ->
    [one] This Region is repaired, because { $reason }. One other Region is still broken.
   *[other] This Region is repaired, because { $reason }. Another { $count } Regions are still broken.
}
symptom-region-available = { $count ->
    [one] This Region is available again, because { $reason }. One other Region is still unavailable.
   *[other] This Region is available again, because { $reason }. Another { $count } Regions are still unavailable.
}
symptom-rest-electing = { $count ->
    [one] the remaining Region only needs an election
   *[other] the remaining { $count } Regions only need elections
}
symptom-unknown = To see whether the problem is gone, ask for a new TiFlash replica.
symptom-absent = The problem does not occur.
symptom-stays = The problem remains.
symptom-stays-so-far = The problem remains so far.
symptom-tiflash = { $percent ->
    [0] TiFlash cannot serve { $tables }
    [100] TiFlash serves { $tables }
   *[other] TiFlash has only { $percent }% of { $tables }
}
symptom-unserved = { $count ->
    [0] TiDB has not noticed the new learners yet
    [one] one Region still has no working learner
   *[other] there is still no working learner in { $count } Regions
}
symptom-unavailable = { $count ->
    [0] every Region takes writes
    [one] writes fail in one Region
   *[other] writes fail in { $count } Regions
}
symptom-records = { $count ->
    [0] PD lists every Region correctly
    [one] PD has no correct record of one Region
   *[other] PD has no correct record of { $count } Regions
}
symptom-lookups = { $count ->
    [0] address lookups no longer fail, so the count has stopped growing
    [one] { $stores } still asks for the address of { $targets }
   *[other] { $stores } still ask for the address of { $targets }
}
symptom-askers-stopped = { $count ->
    [one] the lookups have ended, but only because { $stores } is stopped
   *[other] the lookups have ended, but only because { $stores } are stopped
}
symptom-recovery-running = the recovery has not ended
symptom-recovery-failed = the last recovery has failed
symptom-offline = { $store } is still leaving (Offline)
symptom-up = PD lists { $store } as Up
symptom-left = { $store } has left for good (Tombstone)
symptom-unnoticed = PD has not noticed yet that { $store } stopped
symptom-silent = { $store } does not answer and is not being scaled in
symptom-lagging = { $count ->
    [0] no replica waits for its snapshot any more
    [one] one replica on { $stores } is still behind
   *[other] there are still { $count } lagging replicas on { $stores }
}

## Why a symptom stays

symptom-because = { $clause }, because { $cause }
symptom-retries = { $clause }, because a store retries until it restarts
symptom-old-result = { $clause }, and PD still shows that result

## Changes since the last action. Each needs its event

change-leader = { $store } is the leader now
change-leader-of = { $store } leads Region { $region } now
change-all-led = every Region has a leader again
change-pd-leader = { $leader } leads PD now
change-returned = { $count ->
    [one] { $stores } is back
   *[other] { $stores } are back
}
change-writes-resumed = writes work again
change-leader-forced = unsafe recovery made a surviving replica the leader
change-recreated = unsafe recovery created empty Regions
change-all-reported = every remaining store has reported to PD
change-blacklisted = { $from } blacklisted { $to } and stopped asking
change-blacklist-cleared = a restart clears a store's blacklist
change-lookups-ended = a restart ended the retries
change-registered = { $store } has registered, so PD knows its address
change-all-registered = each store has restarted and registered again
change-started-as-new = { $old } had no data, so it started as a new store, { $new }
change-report-accepted = PD accepted a report from Region { $region }
change-learner-added = PD added a new learner on { $store }
change-snapshot = a snapshot has reached { $store }
change-snapshot-spared = writes paused for a while, so nothing canceled the snapshot for { $store }
change-replica-removed = PD removed a lagging replica from { $store }
change-emptied = PD moved all replicas off { $store }
change-scale-in-canceled = the scale-in was canceled
change-tombstones-erased = PD erased its records of the Tombstone stores
change-tombstone-kept = PD kept its record of { $store }

## Sentences for actions without stages of their own
episode-unharmed = Each Region has a leader and all its replicas.
episode-clients-write = Each write goes to the leader of its Region, which copies it to the other replicas.
episode-clients-read = Each Region's leader answers the reads. Reads add nothing to the Raft log.
episode-clients-query = These queries need a working TiFlash replica of the table. They add nothing to the Raft log.
episode-table-created = A new table is empty. TiDB asks for a split, so that the table gets a Region of its own.
episode-table-dropped = The table's Regions remain, shown as "other data". TiDB deletes the rows later, during garbage collection.
episode-policy = A placement policy says where replicas belong. PD applies it only to the tables that use it.
episode-labels = Labels say where a store is, such as its zone. PD uses a label to place replicas if a rule or `location-labels` names it.
episode-pd-member-gone = PD's other members carry on. PD works as long as more than half of them run.
episode-steers-pd = This affects PD's scheduling from now on. Each Region still has a leader and all its replicas.
episode-held-back = { $done }, but { $cause }
episode-works-but = Writes go on. Still unresolved: { $finding }.
episode-nothing-to-repair = The command has changed nothing.
episode-matters-after-start = { $store } is stopped, so this has no effect until you start it.
episode-raft-resends = Raft resends any message that gets no answer. This fault slows writes down, but no committed write is lost.
episode-arrive-late = The messages arrive late, but none is lost. Anything that waits for a message takes that much longer.
episode-raft-sorts = Raft numbers its log entries, so each write is still applied once and in order. Writes go on.
episode-weights = When PD balances the cluster, a store with a higher weight gets more leaders or replicas.
episode-rules-checked = PD checks each Region against the placement rules. Where it can, it adds, moves or removes replicas to meet them.
episode-has-added = { $count ->
    [one] Since then, PD has added one replica.
   *[other] Since then, PD has added { $count } replicas.
}
episode-has-removed = { $count ->
    [one] Since then, PD has removed one replica.
   *[other] Since then, PD has removed { $count } replicas.
}
episode-has-added-and-removed = { $added ->
    [one] Since then, PD has added 1 replica and removed { $removed }.
   *[other] Since then, PD has added { $added } replicas and removed { $removed }.
}
episode-table-split = In this simulation, the new Regions stay on the same stores and elect leaders. A real cluster also spreads them over other stores.
episode-slow-disk = A write that has to wait for this disk takes longer. No write is lost.
episode-clock-unused = Raft's timers do not use the system clock, so writes go on. In this simulation, only the times in the store's log file are wrong.
episode-region-works = The picture shows Region { $region }. It has a working leader, so its writes go on.
episode-but-writes-go-on = { $done }, but writes go on
episode-and-writes-work = { $done }, and writes work

## Writes fail

episode-writes-fail = { $done }. Writes fail
episode-two-causes = { $cause }, and { $done }: writes fail
episode-too-few-have-room = { $done }, so too few voters have disk space
episode-writes-still-fail = { $done }. Writes still fail
episode-writes-still-wait = { $done }, but your app cannot write yet
episode-some-writes-still-wait = { $done }, but some writes still fail
episode-pd-forgot-regions = { $count ->
    [one] After a recovery, PD forgets where Regions are. Your app waits until Region { $region } reports to PD, usually within a minute.
   *[other] After a recovery, PD forgets where Regions are. Your app waits until { $count } Regions report to PD, usually within a minute.
}
episode-voters-left = { $working ->
    [0] { $done }: none of { $total } voters is left, so writes stop
    [one] { $done }: 1 of { $total } voters is left, so writes stop
   *[other] { $done }: { $working } of { $total } voters are left, so writes stop
}
episode-only-voter-gone = { $done }: it had the only voter, so writes stop
episode-no-side-has-majority = { $done }: no majority is left, so writes stop
episode-no-majority = { $count ->
    [one] { $done }, and Region { $region } lost its majority
   *[other] { $done }, and { $count } Regions lost their majority
}
episode-cannot-move = PD cannot move these Regions' replicas either, because a membership change must be committed like a write.
episode-regions-fail = { $done }, and writes fail in { $count } Regions
episode-leader-lost = { $count ->
    [one] { $done }, and Region { $region } lost its leader
   *[other] { $done }, and { $count } Regions lost their leaders
}
episode-writes-wait = Only a leader accepts writes. Writes to a Region fail until its other voters elect a new leader.
episode-election = { $count ->
    [one] { $done }, and Region { $region } is waiting for a new leader
   *[other] { $done }, and some Regions wait for new leaders
}
episode-election-goes-on = { $count ->
    [one] { $done }. Region { $region } is still waiting for a new leader
   *[other] { $done }. { $count } Regions are still waiting for new leaders
}
episode-election-takes-time = A majority of the voters is still connected. They start an election after 10 to 20 seconds without a leader.
episode-election-may-not-help = Elections and writes both need a majority of the voters to answer. Writes also need free space on those voters' disks.
episode-recovery-goes-on = { $done }, and the recovery goes on
episode-recovery-waits = unsafe recovery is waiting for { $store }
episode-pd-silent = { $done }: your app can neither read nor write
episode-pd-still-silent = { $done }. Without PD, writes still fail
episode-pd-foreign = PD runs but no longer knows this cluster, so writes fail
episode-cannot-start = { $stores } cannot finish starting without PD
episode-pd-starting = PD is back and is electing its leader
episode-pd-starting-empty = PD is starting with empty disks
episode-pd-rebuilding = PD lost its store records and is restarting
episode-pd-rebuilding-from = PD is being rebuilt from { $member }
episode-restarted-to-register = the stores restarted to register with the rebuilt PD
episode-restart-costs-leaders = The Regions lost their leaders in the restart. Writes fail until new leaders are elected.
episode-pd-electing = { $done }, and PD is electing a leader
episode-pd-election = Writes and most reads need a timestamp from PD's leader. They fail until PD has elected a leader.

## A store is absent

episode-no-replica-there = { $done }, but Region { $region } has no replica there
episode-was-empty = { $done }, but no Region has a replica there
episode-others-unaffected = A store's failure affects only the Regions that have a replica on it.
episode-still-has = { $done }: Region { $region } still has { $working } of { $total } voters
episode-writes-go-on = { $done }: writes go on, with { $working } of { $total } voters
episode-majority-left = That is a majority, so writes go on. By default, PD waits 30 minutes before it replaces the missing replicas.
episode-majority-left-noticed = That is a majority, so writes go on. PD lists { $stores } as Disconnected, but waits much longer before it replaces any replica.
episode-machines-gone = That is a majority, so writes go on. But the lost replicas never return, and PD has to build new ones on other stores.
episode-data-gone = That is a majority, so writes go on. But the data on that disk is gone, so the old store cannot return.
episode-falls-behind = That is a majority, so writes go on. The unreachable store misses these writes and falls behind.
episode-no-vote = The affected replicas are learners. Learners have no vote, so writes do not wait for them.
episode-may-get-vote = That replica has no vote yet. If PD still makes it a voter and the majority needs its vote, writes stop.
episode-during-move = { $done } while PD was copying Region { $region } there
episode-commits-alone = The Region has only one voter, which commits writes by itself. Clients can still reach that store.
episode-and-writes-go-on = { $change }, and writes go on
episode-elected = { $done }, but { $working } of { $total } voters are a majority. That is enough to elect a leader and to commit writes.
luck-after-action = { $done }: { $outcome }
luck-writes = writes go on, but only by luck
luck-majorities = All { $count } Regions here still have a majority. A real cluster has thousands of Regions, and some would probably lose their majority.
luck-analytics = analytics go on, but only by luck
luck-tiflash-replicas = No Region here has lost all its TiFlash replicas. A real cluster has thousands of Regions, and some of them probably would.
episode-analytics-go-on = { $done }, but analytics and writes go on
episode-other-tiflash = Analytics read the other TiFlash replica, on { $store }. TiFlash replicas have no vote, so writes do not need them.
episode-analytics-fail = { $done }: analytics on { $tables } fail
episode-analytics-still-fail = { $done }. Analytics still fail
episode-rebuilding = { $store } is Down, and PD is rebuilding its replicas
episode-not-rebuilt-yet = { $store } is Down, and its replicas are not rebuilt yet
episode-hibernated-leaders = { $sentence } Idle Regions send no heartbeats, so their leaders have not noticed the failure.
episode-skipping = Fast-forwarding until PD stops waiting for { $store } and marks it Down…
episode-rebuild-steps = A new replica starts empty. The Region's leader sends it a snapshot of the data and then the newer writes.
episode-replica-replaced = PD replaced { $absent }'s replica with one on { $store }
episode-replicas-replaced = { $count ->
    [one] PD rebuilt the replica of { $absent } on another store
   *[other] PD rebuilt the { $count } replicas of { $absent } elsewhere
}

## A store is back

episode-missed-writes = The leader brings a lagging replica up to date by sending it the missed log entries or a snapshot.
episode-catching-up = { $count ->
    [one] { $stores } is catching up with the leader
   *[other] { $stores } are catching up with the leader
}
episode-caught-up = { $count ->
    [one] { $stores } has caught up: { $working } of { $total } voters are up
   *[other] { $stores } have caught up: { $working } of { $total } voters are up
}
episode-voters-are-up = { $working } of { $total } voters are up, and writes go on.
episode-restarted-and-back = { $count ->
    [one] { $stores } restarted and is working again
   *[other] { $stores } restarted and are working again
}
episode-blacklist-cleared = { $count ->
    [one] the restart cleared the blacklist of { $stores }
   *[other] the restart cleared the blacklists of { $stores }
}
episode-had-blacklisted = { $store } had blacklisted { $targets }. It keeps that list only in memory, so after its restart it can connect again.
episode-cleared-but = { $count ->
    [one] The blacklist of { $stores } is cleared. { $sentence }
   *[other] The blacklists of { $stores } are cleared. { $sentence }
}
episode-writes-discarded = { $count ->
    [one] { $store } discarded { $count } uncommitted write to Region { $region }. It was never confirmed to a client.
   *[other] { $store } discarded { $count } uncommitted writes to Region { $region }. None was confirmed to a client.
}
episode-counts-again = The returned replicas count toward the majority at once, even before PD knows that they are back.
episode-rejoining = The returned replicas are rejoining their Regions.
episode-new-identity = A store's ID is saved on its disk. With an empty disk, the store gets a new ID from PD, and none of its old replicas return.
episode-removed-meanwhile = Meanwhile, PD has removed the Region's replica on { $store }. PD adds a new replica if the Region has too few.
episode-votes-again = { $change }: { $working } of { $total } voters are up
episode-links-clear = Messages arrive on time, so the replicas keep up with their leaders.
episode-serves-analytics = { $count ->
    [one] { $change } and serves analytics
   *[other] { $change } and serve analytics
}
episode-learner-follows = A TiFlash replica is a learner: it copies each write from the leader, but has no vote.
episode-region-not-there = The picture shows Region { $region }, which has no replica there.
episode-back-empty = No Region has a replica there at the moment. PD can add replicas later.
episode-reloading = TiUP is restarting { $stores }
episode-evicts-first = TiUP first moves the leaders off a TiKV store, so that no Region has to wait for an election.
episode-waits-for-pd = { $store } started and waits for PD
episode-registers = A starting store must register with PD before it can serve requests.
episode-still-out-of-reach = { $store } is running but still unreachable

## Scale-out and scale-in

episode-joined-empty = { $count ->
    [one] { $stores } joined and is still empty
   *[other] { $stores } joined and are still empty
}
episode-gets-replicas-when = PD uses a new store to add missing replicas, to replace those of a Down or leaving store, and to balance the data.
episode-putting = PD is putting replicas on { $stores }
episode-putting-others = PD is putting other Regions' replicas on { $stores }
episode-scale-in-finished = { $change }, so the scale-in has finished. PD marks a store that has left for good as Tombstone.
episode-ignores-zones = PD ignores the new zone because location-labels is not set. Only with that setting does PD spread a Region's voters over the zones.
episode-holds = { $replicas ->
    [one] PD has put one replica on { $stores }
   *[other] PD has put { $replicas } replicas on { $stores }
}
episode-holds-others = { $replicas ->
    [one] { $stores } got a replica of another Region
   *[other] { $stores } got { $replicas } replicas of other Regions
}
episode-all-replicas = Every Region has all its replicas, and the cluster is healthy.
episode-copied-from-leaders = A new replica first copies the data from the Region's leader and then receives each new write.
episode-leaves-when-empty = PD marks a leaving store as "Offline". The store is removed only after PD has rebuilt all its replicas on other stores.
episode-moving-off = { $count ->
    [one] PD is moving the last replica off { $stores }
   *[other] PD is moving { $count } replicas off { $stores }
}
episode-not-moved-yet = { $count ->
    [one] one replica must still move off { $stores }
   *[other] { $count } replicas must still move off { $stores }
}
episode-about-to-leave = { $count ->
    [one] { $stores } is empty and is about to leave
   *[other] { $stores } are empty and are about to leave
}
episode-has-left = { $count ->
    [one] { $stores } is empty and has left the cluster
   *[other] { $stores } are empty and have left the cluster
}
episode-is-tombstone = PD has moved all replicas to other stores. A store that has left for good is marked as Tombstone.
episode-keeps-replicas = The scale-in is canceled. The store keeps the replicas that PD has not moved yet.

## Disks

episode-has-room = With free disk space, a store accepts writes. PD can place replicas there once a heartbeat has reported the free space.
episode-refuses-writes = { $store } refuses new writes. Its leaders hand over to other stores at the next write. A majority of the voters still has disk space.

## PD

episode-pd-serves = { $leader } leads PD and gives each transaction its timestamp. { $running } of PD's { $total } members are running.
episode-pd-new-view = PD's new leader may list a running store as Disconnected until that store's next heartbeat.
episode-stores-register = The rebuilt PD has no record of any store. Each store must restart to register again.
episode-pd-knows-all = PD was rebuilt and knows all { $known } stores
episode-registered = { $change }. No data was lost, because the data is on the stores, not in PD.
episode-pd-knows-some = PD was rebuilt and knows only { $known } of { $total } stores
episode-stopped-unknown = A store registers only when it starts. PD therefore has no record of a stopped store and cannot give out its address.
episode-blacklist-unsafe = PD's answer “not found” is treated as “removed”. That is unsafe: { $store } stays blacklisted even if it runs, which can cause an outage.
episode-erased-not-found = From now on, PD answers “not found” when asked for the address of an erased store.
episode-still-listed = PD erases a Tombstone store's record only when no Region lists a member on that store.
unchanged-still-member = { $release } keeps asking too, as long as a Region has a member on { $store }
unchanged-logs-less = { $release } keeps asking too, but logs it less often
unchanged-no-fix = { $release } has no fix for that and keeps asking too

## Unsafe recovery

episode-recovery-pending = unsafe recovery waits for PD to notice the failure
episode-recovery-needs-silence = Unsafe recovery can remove a store only after 20 seconds without its heartbeat, unless the store is already being removed.
episode-recovery-not-needed = No Region has lost its majority, so no leader has to be forced. Unsafe recovery still removes any failed store for good.
episode-recovery-failed = unsafe recovery has failed
episode-recovery-unfinished = The recovery stopped before it had finished.
episode-recovered-empty = { $count ->
    [one] { $change }, but one Region lost its data
   *[other] { $change }, but { $count } Regions lost their data
}
episode-recreated-empty = Some rows had no replica left, so the recovery created empty Regions in their place.
episode-recovery-undid-split = { $change }, but a split is undone
episode-survivor-missed-split = Unsafe recovery rebuilt Region { $region } from a replica that had missed the split, so Region { $new } is gone.
episode-dead-learners-too = { $count ->
    [one] { $sentence } A dead learner is still a member.
   *[other] { $sentence } { $count } dead learners are still members.
}
episode-recovered-dead-learner = { $count ->
    [one] { $change }, but a dead learner is still a member
   *[other] { $change }, but { $count } dead learners are still members
}
episode-learner-left-unreported = { $count ->
    [one] The learner on { $stores } was ahead of the new leader, so unsafe recovery destroyed it. The leader still lists it as a member.
   *[other] The learners on { $stores } were ahead of the new leader, so unsafe recovery destroyed them. The leader still lists them as members.
}
episode-learner-left-listed = { $count ->
    [one] The learner on { $stores } was ahead of the new leader, so unsafe recovery destroyed it. PD still counts it as a replica.
   *[other] The learners on { $stores } were ahead of the new leader, so unsafe recovery destroyed them. PD still counts them as replicas.
}
episode-recovered-clean = { $change }, and no dead learner is left
episode-learner-unlisted = { $count ->
    [one] The recovery destroyed the learner on { $stores }, which was ahead of the new leader, and took it off the member list.
   *[other] The recovery destroyed the learners on { $stores }, which were ahead of the new leader, and took them off the member list.
}
episode-bug-did-not-strike = { $change }, and the bug did not occur
episode-no-learner-ahead = The bug tikv#18440 needs a TiFlash learner with newer writes than the last voter. There was no such learner, so recovery destroyed none.
episode-recovered = { $change }, with { $working } of { $wanted } replicas
given-up-pd-majority = PD's other members were replaced with new ones, and its store records were deleted.
given-up-pd-members = PD's lost members were removed, and TiUP has removed the nodes on lost machines. PD has kept all its data.
given-up-pd-data = The old PD is gone for good, with its settings, placement rules and records.
given-up-stores = Unsafe recovery removed { $stores } for good.
given-up-stores-only = Unsafe recovery removed { $stores } for good. No acknowledged write was lost.
given-up-stores-and-writes = { $count ->
    [one] Unsafe recovery removed { $stores } for good, and { $count } acknowledged write is lost.
   *[other] Unsafe recovery removed { $stores } for good, and { $count } acknowledged writes are lost.
}
episode-survivors-lead = Unsafe recovery removed the failed stores for good. The surviving voters are a majority by themselves.
episode-recovery-idle = recovery has finished and found nothing to do
episode-no-store-failed = No store had to be removed, and every Region has its majority.
episode-recovery-gave-up = unsafe recovery has finished and removed { $stores }
episode-majority-never-lost = A majority was left, so no leader had to be forced. Never restart a store that unsafe recovery has removed.
episode-kept-majority = Region { $region } kept its majority, so it needed no forced leader. Never restart a store that unsafe recovery has removed.

## TiFlash replicas

episode-tiflash-asked = { $count ->
    [0] you asked for no TiFlash replica of { $tables }
    [one] you asked for one TiFlash replica of { $tables }
   *[other] you asked for { $count } TiFlash replicas of { $tables }
}
episode-pd-checks-list = PD compares the requested count with each Region's member list, then adds or removes learners.
episode-dead-learner-stays = a dead learner of { $tables } is still a member
episode-dead-learner-unwanted = No TiFlash replica is wanted, but PD has not yet removed the dead learner on { $store }.
episode-reset-without-wait = The replica count went to 0 and back to { $count } before PD could remove the dead learner on { $store }. PD still counts that learner and adds no new one.
episode-tiflash-removing = { $count ->
    [one] PD is removing a TiFlash replica of { $tables }
   *[other] PD is removing { $count } TiFlash replicas of { $tables }
}
episode-tiflash-kept = PD keeps an extra TiFlash replica of { $tables } for now
episode-kept-while-unhealthy = PD keeps one extra replica of a Region until all the required replicas exist and answer.
episode-tiflash-surplus = { $count ->
    [0] No TiFlash replica is wanted any more, so PD removes the learners.
    [one] Only one TiFlash replica is wanted, so PD removes the extra learners.
   *[other] Only { $count } TiFlash replicas are wanted, so PD removes the extra learners.
}
episode-tiflash-building = { $count ->
    [one] PD is building the TiFlash replica of { $tables }
   *[other] PD is building { $count } TiFlash replicas of { $tables }
}
episode-tiflash-not-built-yet = a TiFlash replica of { $tables } is still missing
episode-tiflash-not-removed-yet = PD still lists an extra TiFlash replica of { $tables }
episode-learner-per-region = PD adds a learner on TiFlash to each Region that holds rows of the table. Regions that hold only indexes get no learner.
episode-tiflash-copied = TiFlash has copied { $tables } and is almost ready
episode-progress-lags = Analytics can start once TiDB, the SQL server, sees that the replica is complete. TiDB checks only from time to time.
episode-tiflash-none = TiFlash no longer has a replica of { $tables }
episode-rows-stay-in-tikv = No row is lost, because TiKV has them all. Only the replicas for analytics are gone.
episode-tiflash-ready = { $count ->
    [one] the TiFlash replica of { $tables } is ready
   *[other] { $count } TiFlash replicas of { $tables } are ready
}
episode-analytics-read = Analytics read from TiFlash, which copies each write.

## One Region

episode-row-on-its-way = Region { $region } is copying your row
episode-appended-slow = The leader on { $store } added the row to its log as entry { $index }. To reach a majority, it must wait for a voter behind the slow link.
episode-row-committed = your row is committed in Region { $region }
episode-commit-rule = A write is committed as soon as a majority of the voters has it in its log.
episode-split-in-log = PD asks the leader to split the Region. The leader sends the split to the other replicas through its log, like a write.
episode-split-forming = Region { $region } split, and the new Region { $new } is forming
episode-split-spreads = Each store splits its own replica when it receives that log entry. The new Region accepts writes once it has elected a leader.
episode-split-done = Region { $region } split, and Region { $new } took half of it
episode-split-halves = No data moves, because both halves stay on the same stores. Each half has its own leader and log.
episode-split-undone = Region { $region } split, but the new Region { $new } was merged back
episode-small-merged = Some time after a split, PD merges small neighboring Regions.
episode-merge-needs-same-stores = PD first puts the replicas of both Regions on the same stores. Then one Region takes over the other's rows.
episode-merged-rows = One Region holds the rows of both, so the cluster has one Region fewer to manage.
episode-change-abandoned = PD has abandoned its change to Region { $region }
episode-operator-late = The change was not done in the time that PD allows for it.
episode-operator-canceled = PD canceled the change before it was done.
episode-operator-replaced = PD replaced it with a more urgent change to the same Region.
episode-needs-whole-log = The old leader hands over as soon as { $store } has all its log entries.
episode-cannot-lead = { $store } cannot become the leader of Region { $region }
episode-successor-unfit = A new leader must be reachable and have free disk space. PD tries for a while, then gives up.
episode-asks-for-votes = The old leader has told { $store } to start an election at once. Writes wait until it is elected.
episode-handed-over = The old leader handed over directly. Writes paused only during a short election.
episode-leads-over-slow-link = Because of the slow link, the handover pauses writes for a few seconds. After that, each write still takes longer than before.
episode-lead-moved-on = { $store } became the leader, but { $change }
episode-pd-moves-leaders = A leader may not stay where you put it. PD also moves leaders, to spread them evenly over the stores.
episode-removing = PD is removing the replica of Region { $region } on { $store }
episode-leader-hands-over-first = That replica was the leader, and a leader cannot remove itself. Another voter becomes the leader first.
episode-change-in-log = Like a write, a membership change goes through the leader's log and needs a majority.
episode-replica-stays = TiKV refuses to remove Region { $region } from { $store }
episode-keeps-quorum = Another voter is unavailable, so removing this replica would leave no majority. PD tries for a while, then gives up.
episode-removed = the replica of Region { $region } on { $store } is removed
episode-will-add = { $wanted ->
    [one] PD wants one replica of this kind, so it will add a replacement.
   *[other] PD wants { $wanted } replicas of this kind, so it will add a replacement.
}
episode-enough-left = The Region still has as many replicas as PD wants, so PD adds none.
episode-adding-again = PD is adding a new replica of Region { $region } on { $store }
episode-wants-and-copies = { $wanted ->
    [one] PD wants one replica on { $engine }. The new replica starts empty and gets a snapshot from the leader.
   *[other] PD wants { $wanted } replicas on { $engine }. The new replica starts empty and gets a snapshot from the leader.
}
episode-put-new = PD put a new replica of Region { $region } on { $store }
episode-wants-count = { $wanted ->
    [one] You removed the replica on { $store }. But PD wants one replica of this kind, so it added a replacement.
   *[other] You removed the replica on { $store }. But PD wants { $wanted } replicas of this kind, so it added a replacement.
}
episode-removed-again = PD added a replica on { $store } and then removed it
episode-surplus-removed = PD keeps each Region at the configured number of replicas and removes any extra one.
episode-removing-dead = { $count ->
    [one] PD is removing the dead learner
   *[other] PD is removing { $count } dead learners
}
episode-makes-room = Once the dead learner is off the member list, PD sees that a replica is missing and adds a new one.
episode-one-dead-left = one dead learner is removed, but another is listed on { $store }
episode-dead-unlisted = { $count ->
    [one] one dead learner is off the member list
   *[other] { $count } dead learners are off the member list
}
episode-partly-repaired = { $repaired ->
    [one] Region { $region } is repaired; { $rest }
   *[other] { $repaired } Regions are repaired; { $rest }
}
episode-regions-remain = { $count ->
    [one] one is still broken
   *[other] { $count } are still broken
}
episode-others-list-dead = The remaining Regions still list a dead learner, and a query needs every Region of its table.

## Trouble in another Region than the enlarged one

elsewhere-no-leader = { $count ->
    [one] Region { $region } has no working leader.
   *[other] { $count } other Regions have no working leader.
}
elsewhere-no-majority = { $count ->
    [one] Region { $region } has no majority.
   *[other] { $count } other Regions have no majority.
}
elsewhere-no-writes = { $count ->
    [one] Writes to Region { $region } fail.
   *[other] Writes to { $count } other Regions fail.
}
elsewhere-dead-learner = Region { $region } still has a dead learner as a member.
elsewhere-in-each-release = In each release, writes to other Regions fail.
elsewhere-show = Show Region { $region }

## The large value after an action has made writes or queries fail

service-work = Work
service-fail = Fail
service-all = All
service-unresponsive = Fails
service-waiting = Waits
service-writes = writes to Region { $region }
service-queries = queries on TiFlash

## The two sentences that begin the answer to Why?

mechanism-majority = A Region is a slice of a table and has several replicas. The replicas that confirm writes are its voters. A write succeeds only once more than half of the voters have it, so the Region stops working without that majority.
mechanism-election = In each Region, one replica is the leader. Every write goes to the leader, and every read (analytics too) relies on the leader for current data. A follower that stops hearing from the leader starts an election, and needs a majority to win.
mechanism-spread = A table is cut into Regions, and each Region has replicas on only a few stores. If any other store fails, that Region is not affected.
mechanism-catch-up = The leader keeps recent writes in a log and knows how much of it each replica has. A returning replica gets the entries that it missed, or a full snapshot if it missed too many.
mechanism-replacement = Copying a store's data is expensive, so PD first waits for a silent store to return, by default for 30 minutes. Then it marks the store as Down and rebuilds each replica on a store of the same kind that does not have that Region yet.
mechanism-down-without-majority = PD marks a store as Down after a long time without heartbeats, by default 30 minutes, and then tries to replace its replicas. But a Region can add a replica only if a majority of its voters agrees.
mechanism-replica-count = PD compares each Region's replicas with the configured number. It adds missing replicas and removes extra ones, even if you made the change by hand.
mechanism-member-change = PD only requests a membership change: the Region's leader writes it to the log, and a majority must agree. Since 7.1.4, 7.5.1 and 8.0, the leader refuses to remove a voter unless a majority of the remaining voters has answered in the last 40 seconds.
mechanism-rules = PD's placement rules say how many replicas each range of rows has and on which stores. PD follows only these rules, so in a healthy Region it removes any replica that no rule asks for.
mechanism-balance = A store gets data only when PD moves replicas to it. PD does that to replace missing replicas, to empty a leaving store, and to balance stores of clearly different size. With location-labels, it also spreads each Region over the zones.
mechanism-scale-in = A scale-in must not leave a Region with fewer replicas, so PD first copies each replica to a store that does not have that Region yet. If there is no such store, the scale-in waits forever.
mechanism-tiflash-learners = Analytics read from TiFlash, which keeps its own replicas of a table. A query uses the running replicas and skips stopped ones. It needs current data, so it fails if a running replica cannot catch up, or if all replicas are stopped. TiFlash replicas are learners: they have no vote, so writes never wait for them.
mechanism-tiflash-replica = A table's TiFlash replica count becomes a placement rule in PD. PD adds or removes learners until each Region of the table has that number of learners, each on a different TiFlash store.
mechanism-dead-learner = PD uses a Region's member list to decide whether a replica is missing. A destroyed learner that is still on that list counts as present, so PD does not replace it.
mechanism-unsafe-recovery = A Region without a majority can do nothing, not even change its members. Unsafe recovery makes a surviving replica the leader and drops the failed voters. Any write that this replica lacks is lost.
mechanism-give-up = Unsafe recovery removes the failed stores from the cluster for good. It forces a leader only in a Region that has lost its majority; the other Regions lose no write.
mechanism-recovery-reports = Before each step, unsafe recovery needs a report from every store that is to stay in the cluster. If a report never comes, the recovery waits until its timeout and then fails.
mechanism-learner-ahead = Unsafe recovery makes the replica with the newest log the leader, but a TiFlash learner cannot lead. So if a learner is ahead of every surviving voter, recovery destroys it. Other learners are kept.
mechanism-disk-space = A TiKV store with a full disk refuses new writes. A Region accepts writes as long as a majority of its voters has disk space. Without that majority, the leader still sends its log to a full store, so that membership changes can commit.
mechanism-low-space = PD places no new replica on a store that is low on disk space, so a requested TiFlash replica may stay missing. In this simulation, the existing replicas keep working. Writes never wait for TiFlash.
mechanism-slow-disk = Each replica saves a write to disk before confirming it. A slow disk loses no writes, but it delays every write that must wait for a replica on that disk.
mechanism-timestamps = Each transaction needs a timestamp from PD, and only PD's leader gives out timestamps. PD's nodes elect that leader, so more than half of the nodes must be running.
mechanism-store-records = PD keeps a list of all stores and their addresses. A store adds itself to that list when it starts. If PD loses the list, each store must restart before the others can find it.
mechanism-registration = A starting store first tells PD its address and checks that it still belongs to the cluster. It serves no requests until PD answers, even if its data is intact.
mechanism-address-lookup = A Region lists its members by store ID, and a store asks PD for the address behind each ID. If PD has no record of that store, the lookup fails, and most releases keep repeating it.
mechanism-blacklist = If a store believes that another store was removed, it blacklists that store and never connects to it again, even if it is alive. The blacklist is kept only in memory, so a restart clears it.
mechanism-retries = After a failed write, a client pauses before it retries, and may have to look up the Region's leader. Writes therefore resume a little after the Region has recovered.
mechanism-split-and-merge = A Region is a range of rows, and a split or a merge changes the borders between such ranges. A split moves no data, and before a merge PD brings both Regions onto the same stores.
mechanism-leader-transfer = A leader can hand over to an up-to-date follower by telling it to start an election at once. PD uses such handovers to spread the leaders over the stores.
mechanism-heartbeats = PD learns about the cluster only from periodic reports (heartbeats), sent by the stores and by each Region's leader. What PD shows can therefore be out of date.
mechanism-progress = TiDB uses a TiFlash replica only once it is complete, and asks the TiFlash stores for their progress at intervals. If a store that should be alive does not answer, TiDB keeps the old progress.
mechanism-cluster-id = A cluster has an ID, which PD keeps on its disks and checks in every request. A PD that starts with empty disks creates a new ID, so PD and the old stores reject each other.
mechanism-apply = A store first appends a write to its Raft log and then applies it to its data. The leader answers the client only after applying it, so writes stop if the leader stops applying.
mechanism-scheduling = Stores never change a Region's members by themselves. PD checks the cluster continuously and orders each change. PD's settings and schedulers decide which changes it orders, and can stop them all.
mechanism-reads = A read changes nothing, so it needs no entry in the log. By default, the leader answers it from its own data, as long as it knows that a majority still follows it.
mechanism-garbage-collection = Dropping a table only removes its name, so a mistake can still be undone. TiDB deletes its rows and its TiFlash replicas in a later garbage collection, by default after at least 10 minutes.
