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
done-muted = no store hears { $store } any more
done-deafened = { $store } hears no other store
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
done-reconnected = { $store }'s links work again
done-links-cleared = the links of { $store } are fast and reliable again
done-healed = the links work again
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
done-no-such-fault = there was no such fault
done-records-lost = PD lost its records
done-pd-rebuilt = PD has the old cluster ID again
done-erase-tombstones = PD was asked to erase its Tombstones
done-recovered = recovery has finished
done-tiflash = { $count ->
    [0] you asked to remove the TiFlash replicas
    [one] you asked for one TiFlash replica
   *[other] you asked for { $count } TiFlash replicas
}
done-write = a row was sent to Region { $region }
done-split = Region { $region } is asked to split
done-transfer = { $store } is asked to lead Region { $region }
done-remove = PD is asked to remove { $count } replicas
done-remove-one = PD is asked to remove { $store }'s replica
done-removed = the replica on { $store } is removed
done-change = PD is adding a replica to Region { $region }
done-apply-paused = { $store } stopped applying its logs
done-apply-resumed = { $store } applies its logs again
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
done-evict = PD is asked to move all leaders off { $store }
done-pd-rebuilt-from = PD was rebuilt from { $member }
done-pd-members-replaced = PD has new members
done-pd-members-back = PD has its stopped members back
done-scheduler-runs = PD runs `{ $scheduler }` now
done-scheduler-stopped = PD has stopped `{ $scheduler }`
done-rules = the placement rules have changed
done-tiflash-rule-deleted = PD's TiFlash rule for table { $table } is deleted
done-labels = { $store } has new labels
done-weights = { $store } has new weights
done-store-limit = PD has a new limit for moving replicas
done-pd-lease-lost = PD's leader lost its lease
done-pd-resigned = PD's leader has handed over
done-pd-member-deleted = a member was deleted from PD
done-pd-recover = `pd-recover` ran, and takes effect when PD restarts
done-recovery-aborted = the recovery was aborted
done-pd-new-cluster = PD was started from one member
done-pd-deployed = a new PD was deployed
done-pd-disks-lost = PD's disks are lost
done-merge = Region { $source } is being merged into Region { $target }
done-setting = PD now has `{ $setting }`
done-tiup-running = TiUP is running `{ $action }`
done-tiup-ended = TiUP has run `{ $action }`
done-tiup-failed = TiUP's `{ $action }` has failed
done-policies = the placement policies have changed
done-database-created = database { $name } was created
done-command = the command has run

## What was done, in words that claim no result

asked-start = you started { $stores }
asked-reload = you had TiUP restart { $stores }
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
    [one] { $done }, and { $release } is better off
   *[other] { $done }, and { $release } are better off
}
compared-better-unsafely = { $count ->
    [one] { $done }. { $release } copes, but is unsafe
   *[other] { $done }. { $release } cope, but are unsafe
}
compared-risk = { $sentence } △ In { $release }, a blacklist can cause an outage (tikv#19980).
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
symptom-data-lost = but the rows that had no replica left are lost
symptom-fewer-replicas = { $count ->
    [one] but PD wants only one replica of each Region, which is less safe
   *[other] but PD wants only { $count } replicas of each Region, which is less safe
}
symptom-only-on-record = Only a record of the problem is left: every Region takes writes.
symptom-smaller = The problem is smaller, because { $reason }.
symptom-region-repaired = { $count ->
    [one] This Region is repaired, because { $reason }. One other is still broken.
   *[other] This Region is repaired, because { $reason }. Another { $count } are still broken.
}
symptom-region-available = { $count ->
    [one] This Region is available again, because { $reason }. One other is still unavailable.
   *[other] This Region is available again, because { $reason }. Another { $count } are still unavailable.
}
symptom-rest-electing = { $count ->
    [one] the remaining Region only needs an election
   *[other] the remaining { $count } Regions only need elections
}
symptom-unknown = Only a new TiFlash replica can show whether the problem is gone.
symptom-absent = No such problem.
symptom-stays = The problem remains.
symptom-stays-so-far = The problem remains so far.
symptom-tiflash = { $percent ->
    [0] TiFlash cannot serve { $tables }
    [100] TiFlash serves { $tables }
   *[other] TiFlash has only { $percent }% of { $tables }
}
symptom-unserved = { $count ->
    [0] TiDB has yet to count the new learners
    [one] one Region still has no working learner
   *[other] there is still no working learner in { $count } Regions
}
symptom-unavailable = { $count ->
    [0] every Region takes writes
    [one] one Region takes no writes
   *[other] writes fail in { $count } Regions
}
symptom-records = { $count ->
    [0] PD lists every Region correctly
    [one] PD has no correct record of one Region
   *[other] PD has no correct record of { $count } Regions
}
symptom-lookups = { $count ->
    [0] no lookup fails any more, so the count has stopped growing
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
symptom-unnoticed = PD has yet to notice that { $store } stopped
symptom-silent = { $store } is not leaving, only silent
symptom-lagging = { $count ->
    [0] no replica waits for its snapshot any more
    [one] one replica on { $stores } is still behind
   *[other] there are still { $count } lagging replicas on { $stores }
}

## Why a symptom stays

symptom-because = { $clause }, because { $cause }
symptom-retries = { $clause }, because a store retries until it restarts
symptom-old-result = { $clause }, and PD keeps that result

## Changes since the last action. Each needs its event

change-leader = { $store } leads now
change-leader-of = { $store } leads Region { $region } now
change-all-led = every Region has a leader again
change-pd-leader = { $leader } leads PD now
change-returned = { $count ->
    [one] { $stores } is back
   *[other] { $stores } are back
}
change-writes-resumed = writes work again
change-leader-forced = unsafe recovery forced a survivor to lead
change-recreated = unsafe recovery created empty Regions
change-all-reported = every remaining store has reported to PD
change-blacklisted = { $from } blacklisted { $to }, and stopped asking
change-blacklist-cleared = a restart clears a store's blacklist
change-lookups-ended = a restart ended the retries
change-registered = { $store } has registered with PD, which gives out its address
change-all-registered = each store has restarted and registered again
change-started-as-new = { $old } had no data, and started as the new { $new }
change-report-accepted = PD accepted a report of Region { $region }
change-learner-added = PD added a new learner on { $store }
change-snapshot = a snapshot has reached { $store }
change-snapshot-spared = writes paused for a while, so nothing canceled the snapshot for { $store }
change-replica-removed = PD removed a lagging replica from { $store }
change-emptied = PD took all replicas off { $store }
change-scale-in-canceled = the scale-in was canceled
change-tombstones-erased = PD erased its records of the Tombstone stores
change-tombstone-kept = PD kept its record of { $store }

## Sentences for actions without stages of their own
episode-unharmed = Each Region has a leader and all its replicas.
episode-clients-write = Each write goes to the leader of its Region, which copies it to the other replicas.
episode-clients-read = Each Region's leader answers the reads. A read adds no block to any log.
episode-clients-query = Such queries read a table's TiFlash replicas, and need one that works. They add no block to any log.
episode-table-created = A new table is empty. TiDB asks for a split, so that the table gets a Region of its own.
episode-table-dropped = Its Regions stay, and the picture calls them "other data". TiDB deletes the rows only in a later garbage collection.
episode-policy = A policy says where replicas belong. It becomes rules for PD only for the tables that use it.
episode-labels = Labels say where a store is. If a rule or `location-labels` names them, PD uses them to choose stores, such as one in each zone.
episode-pd-member-gone = The other members carry on. PD works as long as more than half of them run.
episode-steers-pd = That steers PD's decisions from now on. Each Region still has a leader and all its replicas.
episode-held-back = { $done }, but { $cause }
episode-works-but = Writes go on. Still unresolved: { $finding }.
episode-nothing-to-repair = So the command has changed nothing.
episode-matters-after-start = { $store } is stopped, so this has no effect until you start it.
episode-raft-resends = Raft sends again what gets no answer, so such a fault costs time. It loses no committed write.
episode-arrive-late = They arrive late, but none is lost. Whatever needs one of them waits that much longer.
episode-raft-sorts = Raft numbers the entries of its log, so each still takes effect once, and in order. Writes go on.
episode-weights = When PD balances the stores, it gives more leaders or replicas to one with a higher weight.
episode-rules-checked = PD checks each Region against its rules. It adds, moves or removes replicas to fit them, where it can.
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
episode-table-split = Here, the new Regions stay on the same stores, and each elects a leader. A real cluster also scatters them.
episode-slow-disk = A write that has to wait for this disk takes longer. No write is lost.
episode-clock-unused = Raft counts ticks and does not read that clock, so writes go on. Here, only the store's log file shows wrong times.
episode-region-works = Region { $region }, which the picture shows, has a working leader, so its writes go on.
episode-but-writes-go-on = { $done }, but writes go on
episode-and-writes-work = { $done }, and writes work

## Writes fail

episode-writes-fail = { $done }. Writes fail
episode-two-causes = { $cause }, and { $done }: writes fail
episode-too-few-have-room = { $done }: too few voters with room are left
episode-writes-still-fail = { $done }. Writes still fail
episode-writes-still-wait = { $done }, but your app cannot write yet
episode-some-writes-still-wait = { $done }, but some writes still fail
episode-pd-forgot-regions = { $count ->
    [one] After a recovery, PD forgets where Regions are. Your app is looking for Region { $region }, whose leader usually reports within a minute.
   *[other] After a recovery, PD forgets where Regions are. Your app is looking for { $count } of them, whose leaders usually report within a minute.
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
episode-cannot-move = PD can move no replica of such a Region: a change of members has to commit like a write.
episode-regions-fail = { $done }, and { $count } Regions take no writes
episode-leader-lost = { $count ->
    [one] { $done }, and Region { $region } lost its leader
   *[other] { $done }, and { $count } Regions lost their leaders
}
episode-writes-wait = Only a leader takes writes. So a Region without one takes none, until its other voters have elected a new one.
episode-election = { $count ->
    [one] { $done }, and Region { $region } is waiting for a new leader
   *[other] { $done }, and { $count } Regions are waiting for new leaders
}
episode-election-goes-on = { $count ->
    [one] { $done }. Region { $region } is still waiting for a new leader
   *[other] { $done }. { $count } Regions are still waiting for new leaders
}
episode-election-takes-time = A majority is connected. An election starts when a voter's timer runs out, after 10 to 20 seconds.
episode-election-may-not-help = An election and a write both need most of the voters to answer, and a write needs room on their disks.
episode-recovery-goes-on = { $done }, and the recovery goes on
episode-recovery-waits = unsafe recovery is waiting for { $store }
episode-pd-silent = { $done }: your app can neither read nor write
episode-pd-still-silent = { $done }. Without PD, writes still fail
episode-pd-foreign = PD runs, but no longer knows this cluster, so writes fail
episode-cannot-start = { $stores } cannot finish starting without PD
episode-pd-starting = PD is back, and is electing its leader
episode-pd-starting-empty = PD is starting with empty disks
episode-pd-rebuilding = PD lost its records, and is starting afresh
episode-pd-rebuilding-from = PD is being rebuilt from { $member }
episode-restarted-to-register = the stores restarted, to register with the rebuilt PD
episode-restart-costs-leaders = The restart cost the Regions their leaders. Writes fail until they have elected new ones.
episode-pd-electing = { $done }, and PD is electing a leader
episode-pd-election = Writes and most reads need a timestamp, which only PD's leader gives out. Until there is one, they fail.

## A store is absent

episode-no-replica-there = { $done }, but Region { $region } has no replica there
episode-was-empty = { $done }, but no Region has a replica there
episode-others-unaffected = A store's failure affects only the Regions that have a replica on it.
episode-still-has = { $done }: Region { $region } still has { $working } of { $total } voters
episode-writes-go-on = { $done }: writes go on, with { $working } of { $total } voters
episode-majority-left = That is a majority, so writes go on. PD tries to replace a store only after a long silence.
episode-majority-left-noticed = That is a majority, so writes go on. PD lists { $stores } as Disconnected, and tries to replace replicas only much later.
episode-machines-gone = That is a majority, so writes go on. But the lost replicas never return, and PD has to build new ones on other stores.
episode-data-gone = That is a majority, so writes go on. But the data on that disk is gone, and the store cannot start as it was.
episode-falls-behind = That is a majority, so writes go on. The store that is out of reach gets none of them, and falls behind.
episode-no-vote = The replicas there are learners. They have no vote, so writes do not wait for them.
episode-may-get-vote = That replica has no vote yet. PD may still make it a voter, and writes stop if the majority then needs it.
episode-during-move = { $done } while PD was copying Region { $region } there
episode-commits-alone = A Region’s only voter commits writes alone, and clients still reach that store.
episode-and-writes-go-on = { $change }, and writes go on
episode-elected = { $done }, but { $working } of { $total } voters are a majority. That is enough to elect a leader and to commit writes.
luck-after-action = { $done }: { $outcome }
luck-writes = writes go on, but only by luck
luck-majorities = All { $count } Regions here still have a majority. A real cluster has thousands, and some of them would probably lose theirs.
luck-analytics = analytics go on, but only by luck
luck-tiflash-replicas = No Region here has lost all its TiFlash replicas. A real cluster has thousands of Regions, and some of them probably would.
episode-analytics-go-on = { $done }, but analytics and writes go on
episode-other-tiflash = Analytics read the other copy, on { $store }. TiFlash replicas are learners: they have no vote.
episode-analytics-fail = { $done }: analytics on { $tables } fail
episode-analytics-still-fail = { $done }. Analytics still fail
episode-rebuilding = { $store } is Down, and PD is rebuilding its replicas
episode-not-rebuilt-yet = { $store } is Down, and its replicas have yet to be rebuilt
episode-hibernated-leaders = { $sentence } An idle Region hibernates, so its old leader notices nothing.
episode-skipping = Fast-forwarding to the moment at which PD stops waiting for { $store }, and marks it Down…
episode-rebuild-steps = A new replica starts empty. The Region's leader sends it a snapshot of the data, and then its log.
episode-replica-replaced = PD replaced { $absent }'s replica with one on { $store }
episode-replicas-replaced = { $count ->
    [one] PD replaced the replica of { $absent } with one elsewhere
   *[other] PD replaced the { $count } replicas of { $absent } with others
}

## A store is back

episode-missed-writes = A replica that is behind gets what it lacks from its leader: the rest of the log, or a snapshot.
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
    [one] { $stores } restarted, and is back at work
   *[other] { $stores } restarted, and are back at work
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
episode-counts-again = The replicas there count towards the majority again, even before PD has heard of that.
episode-rejoining = The replicas there are rejoining their Regions.
episode-new-identity = A store's ID is on its disk. With an empty disk, it gets a new ID from PD, and none of its old replicas return.
episode-removed-meanwhile = Meanwhile, PD has removed the Region's replica on { $store }. It adds a new one if the Region has too few.
episode-votes-again = { $change }: { $working } of { $total } voters are up
episode-links-clear = Messages on them arrive on time, so the replicas at both ends keep up with their leaders.
episode-serves-analytics = { $count ->
    [one] { $change }, and serves analytics
   *[other] { $change }, and serve analytics
}
episode-learner-follows = A TiFlash replica is a learner: it copies each write from the leader, but has no vote.
episode-region-not-there = Region { $region }, which the picture shows, has no replica there.
episode-back-empty = No Region has a replica there at the moment. PD can place new ones there.
episode-reloading = TiUP is restarting { $stores }
episode-evicts-first = TiUP first moves the leaders off a TiKV store, so that no Region has to wait for an election.
episode-waits-for-pd = { $store } started, and waits for PD
episode-registers = A store registers with PD when it starts, and serves nothing before that.
episode-still-out-of-reach = { $store } runs, but is still out of reach

## Scale-out and scale-in

episode-joined-empty = { $count ->
    [one] { $stores } joined, and is still empty
   *[other] { $stores } joined, and are still empty
}
episode-gets-replicas-when = A new store gets replicas that are missing, those of a store that is Down or leaving, and some that even out the stores.
episode-putting = PD is putting replicas on { $stores }
episode-putting-others = PD is putting other Regions' replicas on { $stores }
episode-scale-in-finished = { $change }, so the scale-in has finished. PD marks a store that has left for good as Tombstone.
episode-ignores-zones = PD pays no attention to the new zone. It spreads a Region's voters over the zones only if location-labels is set, and here it is not.
episode-holds = { $replicas ->
    [one] PD has put one replica on { $stores }
   *[other] PD has put { $replicas } replicas on { $stores }
}
episode-holds-others = { $replicas ->
    [one] { $stores } got a replica of another Region
   *[other] { $stores } got { $replicas } replicas of other Regions
}
episode-all-replicas = Every Region has all its replicas, and the cluster is healthy.
episode-copied-from-leaders = A new replica gets its data from the Region's leader, and from then on follows its log.
episode-leaves-when-empty = PD marks a leaving store as "Offline", and rebuilds each of its replicas on another store before it lets it go.
episode-moving-off = { $count ->
    [one] PD is moving the last replica off { $stores }
   *[other] PD is moving { $count } replicas off { $stores }
}
episode-not-moved-yet = { $count ->
    [one] one replica has yet to leave { $stores }
   *[other] { $count } replicas have yet to leave { $stores }
}
episode-about-to-leave = { $count ->
    [one] { $stores } is empty, and is about to leave
   *[other] { $stores } are empty, and are about to leave
}
episode-has-left = { $count ->
    [one] { $stores } is empty, and has left the cluster
   *[other] { $stores } are empty, and have left the cluster
}
episode-is-tombstone = PD has moved all replicas away, and marks a store that has left for good as Tombstone.
episode-keeps-replicas = The scale-in is cancelled. The store keeps the replicas that PD has not moved yet.

## Disks

episode-has-room = With room on its disk, a store accepts writes. PD may place replicas there once its heartbeats have reported that room.
episode-refuses-writes = { $store } refuses new writes. Where it leads a Region, it hands over when the next one arrives. The voters with room are a majority.

## PD

episode-pd-serves = PD has a leader, { $leader }, so reads and writes get their timestamps. { $running } of PD's { $total } members are running.
episode-pd-new-view = A new leader of PD may list a running store as Disconnected until that store's next heartbeat.
episode-stores-register = PD was rebuilt, and knows no store. Each store has to restart in order to register again.
episode-pd-knows-all = PD was rebuilt, and knows all { $known } stores
episode-registered = { $change }. No data was lost: it is on the stores, not in PD.
episode-pd-knows-some = PD was rebuilt, and knows only { $known } of { $total } stores
episode-stopped-unknown = A store registers when it starts. So PD has no record of a stopped store, and cannot give out its address.
episode-blacklist-unsafe = It takes “not found” for “removed”. That is unsafe: { $store } stays blacklisted even when it runs, which can cause an outage.
episode-erased-not-found = From now on, PD answers “not found” if a store asks for the address of one of them.
episode-still-listed = PD erases a Tombstone only when no Region lists a member on it any more.
unchanged-still-member = { $release } keeps asking too, as long as a Region has a member on { $store }
unchanged-logs-less = { $release } keeps asking too, and only logs less
unchanged-no-fix = { $release } has no fix for that, and keeps asking too

## Unsafe recovery

episode-recovery-pending = unsafe recovery waits for PD to notice the failure
episode-recovery-needs-silence = PD gives up a store only after 20 seconds without a heartbeat, unless it is already being removed.
episode-recovery-not-needed = No Region has lost its majority, so no leader has to be forced. Any failed store is still given up for good.
episode-recovery-failed = unsafe recovery has failed
episode-recovery-unfinished = It stopped before it had finished.
episode-recovered-empty = { $count ->
    [one] { $change }, but one Region lost its data
   *[other] { $change }, but { $count } Regions lost their data
}
episode-recreated-empty = Some rows had no replica left, so the recovery created empty Regions in their place.
episode-recovery-undid-split = { $change }, but a split is undone
episode-survivor-missed-split = Unsafe recovery rebuilt Region { $region } from a replica that had missed the split, so Region { $new } is gone.
episode-dead-learners-too = { $count ->
    [one] { $sentence } A dead learner stays listed.
   *[other] { $sentence } { $count } dead learners stay listed.
}
episode-recovered-dead-learner = { $count ->
    [one] { $change }, but a dead learner stays listed
   *[other] { $change }, but { $count } dead learners stay listed
}
episode-learner-left-unreported = { $count ->
    [one] The learner on { $stores } was ahead of the new leader, so unsafe recovery destroyed it. The leader still lists it.
   *[other] The learners on { $stores } were ahead of the new leader, so unsafe recovery destroyed them. The leader still lists them.
}
episode-learner-left-listed = { $count ->
    [one] The learner on { $stores } was ahead of the new leader, so unsafe recovery destroyed it. PD still counts it.
   *[other] The learners on { $stores } were ahead of the new leader, so unsafe recovery destroyed them. PD still counts them.
}
episode-recovered-clean = { $change }, and no dead learner is listed
episode-learner-unlisted = { $count ->
    [one] The recovery destroyed the learner on { $stores }, which was ahead of the new leader, and took it off the list.
   *[other] The recovery destroyed the learners on { $stores }, which were ahead of the new leader, and took them off the list.
}
episode-bug-did-not-strike = { $change }, and the bug did not strike
episode-no-learner-ahead = The bug tikv#18440 needs a TiFlash learner that is ahead of the last voter. None was, so recovery destroyed none.
episode-recovered = { $change }, with { $working } of { $wanted } replicas
given-up-pd-majority = PD gave up its other members for new ones, and dropped its store records.
given-up-pd-members = PD gave up its lost members, and TiUP has removed the nodes on lost machines. PD has kept all its data.
given-up-pd-data = The old PD is given up, with its settings, placement rules and records.
given-up-stores = The recovery gave up { $stores } for good.
given-up-stores-only = The recovery gave up { $stores } for good. No acknowledged write was lost.
given-up-stores-and-writes = { $count ->
    [one] The recovery gave up { $stores } for good, and { $count } acknowledged write is lost.
   *[other] The recovery gave up { $stores } for good, and { $count } acknowledged writes are lost.
}
episode-survivors-lead = The failed stores are given up for good, and the surviving voters are a majority by themselves.
episode-recovery-idle = recovery has finished, and found nothing to do
episode-no-store-failed = No store had to be given up, and every Region has its majority.
episode-recovery-gave-up = recovery has finished, and gave up { $stores }
episode-majority-never-lost = No leader had to be forced, because a majority was left. A store that was given up must never come back.
episode-kept-majority = Region { $region } had kept its majority, so it needed no forced leader. A store that was given up must never come back.

## TiFlash replicas

episode-tiflash-asked = { $count ->
    [0] you asked for no TiFlash replica of { $tables }
    [one] you asked for one TiFlash replica of { $tables }
   *[other] you asked for { $count } TiFlash replicas of { $tables }
}
episode-pd-checks-list = PD compares that with its list of each Region's members, and adds or removes learners.
episode-dead-learner-stays = a dead learner of { $tables } stays listed
episode-dead-learner-unwanted = No TiFlash replica is wanted, but PD has not yet removed the dead learner on { $store }.
episode-reset-without-wait = The count went to 0 and straight back to { $count }, before PD could remove the dead learner on { $store }. So PD adds none.
episode-tiflash-removing = { $count ->
    [one] PD is removing a TiFlash replica of { $tables }
   *[other] PD is removing { $count } TiFlash replicas of { $tables }
}
episode-tiflash-kept = PD keeps an extra TiFlash replica of { $tables } for now
episode-kept-while-unhealthy = PD keeps one extra replica of a Region until that Region has all its others, and they answer.
episode-tiflash-surplus = { $count ->
    [0] No TiFlash replica is wanted any more, so PD takes the learners off its list.
    [one] Only one TiFlash replica is wanted, so PD takes the other learners off its list.
   *[other] Only { $count } TiFlash replicas are wanted, so PD takes the other learners off its list.
}
episode-tiflash-building = { $count ->
    [one] PD is building the TiFlash replica of { $tables }
   *[other] PD is building { $count } TiFlash replicas of { $tables }
}
episode-tiflash-not-built-yet = a TiFlash replica of { $tables } is still missing
episode-tiflash-not-removed-yet = PD still lists an extra TiFlash replica of { $tables }
episode-learner-per-region = PD adds a learner on TiFlash to each Region with rows of the table. A Region of indexes gets none.
episode-tiflash-copied = TiFlash has copied { $tables }, and is almost ready
episode-progress-lags = Analytics start once TiDB, the SQL server, has noticed that. It asks for the progress only from time to time.
episode-tiflash-none = TiFlash no longer has a replica of { $tables }
episode-rows-stay-in-tikv = No row is lost: they are all in TiKV. Only the copies for analytics are gone.
episode-tiflash-ready = { $count ->
    [one] the TiFlash replica of { $tables } is ready
   *[other] { $count } TiFlash replicas of { $tables } are ready
}
episode-analytics-read = Analytics read from TiFlash, which copies each write.

## One Region

episode-row-on-its-way = Region { $region } is copying your row
episode-appended-slow = The leader on { $store } added the row to its log as entry { $index }. Its majority needs a voter behind the slow link.
episode-row-committed = your row is committed in Region { $region }
episode-commit-rule = A write is committed as soon as a majority of the voters has it in its log.
episode-split-in-log = PD asks the leader, and the leader tells the other replicas through its log, like a write.
episode-split-forming = Region { $region } split, and the new Region { $new } is forming
episode-split-spreads = Each store splits its own replica when the news reaches it. The new half takes writes once it has elected a leader.
episode-split-done = Region { $region } split, and Region { $new } took half of it
episode-split-halves = No data moves: both halves have replicas on the same stores. Each is a Raft group of its own.
episode-split-undone = Region { $region } split, but Region { $new } was merged away
episode-small-merged = Some time after a split, PD merges small neighbors again.
episode-merge-needs-same-stores = PD first puts the replicas of both Regions on the same stores. Then one takes over the other's rows.
episode-merged-rows = One Region holds the rows of both, so there is one Raft group less to run.
episode-change-abandoned = PD has given up the change of Region { $region }
episode-operator-late = The change was not done in the time that PD allows for it.
episode-operator-canceled = PD canceled the change before it was done.
episode-operator-replaced = A more urgent change of the same Region has replaced it.
episode-needs-whole-log = The old leader hands over as soon as { $store } has its whole log.
episode-cannot-lead = { $store } cannot take the lead of Region { $region }
episode-successor-unfit = A new leader has to answer, and needs room for writes. PD tries for a while, then gives up.
episode-asks-for-votes = The old leader has told { $store } to ask for votes at once. No write succeeds until it has them.
episode-handed-over = The old leader handed over directly. Writes paused only until the new one had its votes.
episode-leads-over-slow-link = Across the slow link, the handover holds writes up for a few seconds. After that, each write still takes longer than before.
episode-lead-moved-on = { $store } took the lead, but { $change }
episode-pd-moves-leaders = A transfer does not pin a leader. PD itself moves leaders, to spread them evenly over the stores.
episode-removing = PD is removing the replica of Region { $region } on { $store }
episode-leader-hands-over-first = That replica was the leader, which cannot remove itself. So the lead first goes to another voter.
episode-change-in-log = A change of members goes through the leader's log, and needs a majority like a write.
episode-replica-stays = TiKV refuses to remove Region { $region } from { $store }
episode-keeps-quorum = Another voter is out of action, so removing this replica would leave no majority. PD tries for a while, then gives up.
episode-removed = the replica of Region { $region } on { $store } is removed
episode-will-add = { $wanted ->
    [one] PD wants one such replica, so it will add a new one.
   *[other] PD wants { $wanted } such replicas, so it will add a new one.
}
episode-enough-left = The Region still has as many replicas as PD wants, so PD adds none.
episode-adding-again = PD is adding a new replica of Region { $region } on { $store }
episode-wants-and-copies = { $wanted ->
    [one] PD wants one replica on { $engine }. The new one starts empty, and gets a snapshot from the leader.
   *[other] PD wants { $wanted } replicas on { $engine }. The new one starts empty, and gets a snapshot from the leader.
}
episode-put-new = PD put a new replica of Region { $region } on { $store }
episode-wants-count = { $wanted ->
    [one] You removed the one on { $store }. But PD wants one such replica, so it added a new one.
   *[other] You removed the one on { $store }. But PD wants { $wanted } such replicas, so it added a new one.
}
episode-removed-again = PD added a replica on { $store }, and then removed it
episode-surplus-removed = PD keeps each Region at the wanted number of replicas, and removes any that is too many.
episode-removing-dead = { $count ->
    [one] PD is removing the dead learner
   *[other] PD is removing { $count } dead learners
}
episode-makes-room = Once a dead learner is off the list, PD sees that a replica is missing, and adds a new one.
episode-one-dead-left = one dead learner is removed, but another is listed on { $store }
episode-dead-unlisted = { $count ->
    [one] one dead learner is off the list
   *[other] { $count } dead learners are off the list
}
episode-partly-repaired = { $repaired ->
    [one] Region { $region } is repaired; { $rest }
   *[other] { $repaired } Regions are repaired; { $rest }
}
episode-regions-remain = { $count ->
    [one] one remains
   *[other] { $count } remain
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
    [one] Region { $region } takes no writes.
   *[other] { $count } other Regions take no writes.
}
elsewhere-dead-learner = Region { $region } lists a dead learner.
elsewhere-in-each-release = In each release, other Regions take no writes.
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

mechanism-majority = A Region keeps several copies of its data, and a write counts only once most of the voting copies have it. So it works while more than half of its voters do, and stops otherwise.
mechanism-election = Each Region has one leader, which takes all its writes, confirms all reads, also those of analytics, and keeps telling its followers that it is there. When it falls silent, a follower asks for votes, and leads if a majority agrees.
mechanism-spread = A table is cut into Regions, and each Region has replicas on only a few stores. It needs no other store, so it does not notice when one of those fails.
mechanism-catch-up = The leader keeps recent writes in a log, and knows how far each replica has got. A replica that was away gets the missing part of that log, or a whole snapshot if it has missed too much.
mechanism-replacement = Copying a store's data is expensive, so PD first waits for a silent store to return, by default for 30 minutes. Then it marks the store as Down, and rebuilds each replica on another store of the same kind that has none of that Region.
mechanism-down-without-majority = PD marks a store as Down once it has been silent for a long time, by default 30 minutes, and then wants to replace its replicas. But the voters of a Region have to agree on a new member, which takes a majority.
mechanism-replica-count = PD compares the members of each Region with the number of replicas that is wanted. It adds a missing one and removes a surplus one, whoever has caused the difference.
mechanism-member-change = PD only asks for a change of members: the Region's leader writes it to the log, and a majority has to agree. From 7.1.4, 7.5.1 and 8.0, the leader refuses a removal that would leave no majority of voters that it has heard within the last 40 seconds.
mechanism-rules = PD's placement rules say how many replicas each range of rows has, and on which stores. PD follows only these rules, so in a healthy Region it removes any replica that no rule asks for.
mechanism-balance = A store gets data only when PD moves replicas to it. PD does that to replace missing replicas, to empty a store that is leaving, and to even out stores that differ clearly in size. With location-labels, it also spreads each Region over the zones.
mechanism-scale-in = A scale-in must not leave a Region with fewer replicas, so PD first copies each replica to a store that has none of that Region. Without such a store, the scale-in waits for ever.
mechanism-tiflash-learners = Analytics read from TiFlash, which keeps its own copies of a table. A query is spread over the copies that run, so it fails if there is none, or if one of them has fallen behind. These copies are learners: they receive each write but have no vote, so writes never wait for them.
mechanism-tiflash-replica = A table's number of TiFlash replicas is a rule for PD. PD adds or removes learners until each Region of the table has that many, each on a TiFlash store of its own.
mechanism-dead-learner = PD decides from a Region's list of members whether a replica is missing. A learner that was destroyed but is still on that list counts as present, so PD adds no new one.
mechanism-unsafe-recovery = A Region without a majority can do nothing, not even change its members. Unsafe recovery forces a survivor to lead and drops the failed voters, at the price of any write that the survivor lacks.
mechanism-give-up = Unsafe recovery removes the failed stores from the cluster for good. It forces a leader only in a Region that has lost its majority; the other Regions lose no write.
mechanism-recovery-reports = Before each of its steps, unsafe recovery needs a report from every store that it does not give up. If one report never comes, it waits until its time is up, and then fails.
mechanism-learner-ahead = Unsafe recovery wants the replica with the newest log to lead, but a TiFlash learner cannot lead. So it destroys a learner that is ahead of every surviving voter, and only such a one.
mechanism-disk-space = A TiKV store with a full disk refuses new writes, and a Region takes writes as long as a majority of its voters has room. Without that majority, the leader sends its log to a full store after all, because otherwise nothing could commit, not even a change of members.
mechanism-low-space = PD places no new replica on a store that is short of space, so a table may not get a TiFlash replica that it asks for. The replicas that are there go on working in this simulation, and writes never wait for a learner on TiFlash.
mechanism-slow-disk = Each replica saves a write to its disk before it confirms it. So a slow disk loses no write, but delays each one that has to wait for a replica on that disk.
mechanism-timestamps = Each transaction needs a timestamp from PD, and only PD's leader gives them out. PD's members elect that leader, so more than half of them have to run.
mechanism-store-records = PD keeps the list of all stores and their addresses, and a store enters it by registering when it starts. So after PD has lost that list, each store has to restart, or the others cannot find it.
mechanism-registration = A starting store first tells PD its address, and checks that it still belongs to the cluster. It serves nothing until PD has answered, however intact its data is.
mechanism-address-lookup = A Region lists its members by store ID, and a store asks PD for the address behind each ID. If PD has no record of that store, the lookup fails, and most releases keep repeating it.
mechanism-blacklist = A store that takes another one for removed puts it on a blacklist, and never connects to it again, even if that store is alive. The list is kept only in memory, so a restart clears it.
mechanism-retries = A client whose write has failed pauses before it tries again, and may first have to find the Region's leader. So writes succeed a little later than the Region is ready for them.
mechanism-split-and-merge = A Region is a range of rows, and a split or a merge changes the borders between such ranges. A split moves no data, and before a merge PD brings both Regions onto the same stores.
mechanism-leader-transfer = A leader can hand over to a follower that has its whole log, by telling it to start an election at once. PD uses the same means to spread the leaders over the stores.
mechanism-heartbeats = PD knows the cluster only from heartbeats, which the stores and the Regions' leaders send at intervals. So its view can lag behind the true state.
mechanism-progress = TiDB uses a TiFlash replica only after it has counted the learners, by asking the TiFlash stores at intervals. If a store that should be alive does not answer, TiDB keeps its old count.
mechanism-cluster-id = A cluster has an ID, which PD keeps on its disks and checks in every request. A PD that starts with empty disks invents a new ID, so it and the old stores refuse each other.
mechanism-apply = A store first appends a write to its Raft log, and then applies it to its data. A leader answers a client only after that, so a leader that applies nothing stops its Region's writes.
mechanism-scheduling = Stores never change a Region's members by themselves: PD checks the cluster all the time, and orders each such change. Its settings and schedulers decide which changes it orders, and can stop them altogether.
mechanism-reads = A read changes nothing, so it needs no entry in the log. By default, the leader answers it from its own copy, as long as it knows that a majority still follows it.
mechanism-garbage-collection = Dropping a table only removes its name, so a mistake can still be undone. TiDB deletes its rows and its TiFlash replicas in a later garbage collection, by default after at least 10 minutes.
