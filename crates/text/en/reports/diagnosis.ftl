### The diagnosis of a real cluster

## Verdict

diagnosis-healthy = Healthy. No fault was found in these files
diagnosis-healthy-now = Healthy now
diagnosis-after-loss = { $verdict }. Rows were lost in an earlier unsafe recovery
diagnosis-unknown = Unknown. These files are not enough to judge the cluster’s health
diagnosis-unknown-disputed = Unknown health. `tiup cluster display` and PD disagree about which nodes are up
diagnosis-degraded = Degraded: { $finding }
diagnosis-unavailable = Unavailable: { $finding }
diagnosis-has-majority = Every Region has its majority. Do not run `unsafe remove-failed-stores`
diagnosis-only-with-data = A log shows that a store started with an empty data directory. The following helps only if you can restore that directory: { $advice }
diagnosis-see-plan = To see what an unsafe recovery would lose in each table, run `regionscope plan` with the same files
diagnosis-problems = Problems with the files
diagnosis-unchecked = Not checked. To check an item, add the output of its command
diagnosis-needed = needed for a verdict
diagnosis-stores = Store IDs
diagnosis-regions = Regions ({ $count })
diagnosis-tables = Tables
diagnosis-evidence = Evidence
diagnosis-why = Why
diagnosis-course = Outlook
diagnosis-rebuild = Replicas
diagnosis-release = Related bug
diagnosis-incident = Related incident
diagnosis-new-leader = Unknown health, because PD seems to have a new leader. Try again in two minutes
diagnosis-as-of = As of { $time }
diagnosis-as-of-old = As of { $time }, over an hour ago
diagnosis-as-of-minutes-ago = As of { $time }, over ten minutes ago
diagnosis-old = The latest heartbeat in these files is more than an hour old. The cluster may have changed since then
diagnosis-low-counts = For these stores, PD’s Region count is far lower than the number of Regions that PD lists on them: { $stores }. Unless the files are from different times, the likely cause is the bug pd#9657 (PD 6.5 or later, fixed in 26.3). After an unsafe recovery, it can leave Regions out of `region_count` and `region store`. Do not take either as proof that a store is empty
diagnosis-disputed-pd = `tiup cluster display` and PD’s own answers disagree on whether these members of PD are up: { $nodes }. The files may be from different times, or the network may keep TiUP or PD’s leader from reaching these members
diagnosis-muted = muted
diagnosis-same-cure = Follow the same steps as under [{ $code }]
diagnosis-many-regions = Region { $first } and others (`--json` lists them all)
diagnosis-quiet-logs = { $count ->
    [one] 1 log file, with no known fault in it
   *[other] { $count } log files, with no known fault in them
}
diagnosis-logs = { $count ->
    [one] 1 log file
   *[other] { $count } log files
}
diagnosis-keep-data = Keep the data of { $stores }: a Tombstone store may have the last replica of some Regions. Do not prune, scale in or wipe such a node
diagnosis-may-still-run = { $count ->
    [one] Store { $stores } was permanently removed, but PD cannot show whether its process still runs. To find out, run `pgrep -a 'tikv|[Tt]i[Ff]lash'` on its machine, or add its whole log, copied after you saved the output of pd-ctl
   *[other] Stores { $stores } were permanently removed, but PD cannot show whether their processes still run. To find out, run `pgrep -a 'tikv|[Tt]i[Ff]lash'` on their machines, or add their whole logs, copied after you saved the output of pd-ctl
}
summary-tiflash-building = TiFlash replicas are being built
summary-tiflash-incomplete = TiFlash replicas are not complete yet
summary-stuck = a scale-in is stuck
summary-store-down = { $store } does not report to PD
summary-stores-down = { $count } stores do not report to PD
diagnosis-long-cure = The repair has { $count } steps. The following command writes all of them to a script, including the waits
severity-note = Note
subject-stores = the stores and their states
subject-regions = the Regions with their replicas
subject-tiflash = the TiFlash replica count of each table
subject-tiflash-rows = whether `tiflash_replica` has more rows. To show that the result is complete, save it unfiltered with `mysql -t`, which adds a closing line, rather than as CSV
subject-placement = the placement rules
subject-disks = disk space
subject-limits = PD’s limits on moving replicas and leaders
subject-schedulers = the schedulers
subject-logs = failed address lookups and connections between stores (only TiKV’s logs show them)
subject-dr-auto-sync = DR Auto-Sync, which the cluster uses. RegionScope does not check its state, so check it yourself
subject-old-logs = newer logs ({ $files } ended over ten minutes before the output of pd-ctl was saved)

subject-pd-members = the members of PD
## Evidence

evidence-store = { $store } is { $state }
evidence-store-silent = { $store } is { $state } and has sent no heartbeat for { $time }
evidence-was-full = { $summary }, and its disk was full: { $available } GiB of { $capacity } GiB were available
evidence-still-deployed = `tiup cluster display` still lists these nodes, although their stores were permanently removed: { $nodes }
evidence-no-leaders = { $store } is Up, but is not the leader of any of its Regions
evidence-store-removed = Store { $id } is not in PD’s list: it was removed (Tombstone), or its record was erased
evidence-store-erased = PD has no record of store { $id }
evidence-space = { $store } has { $available } GiB of { $capacity } GiB available. Its data takes { $own } GiB, and other files take { $other } GiB
evidence-slow = { $store } has a slow score of { $score }
evidence-voters = The worst affected Region has { $count } of { $wanted } voters
evidence-table = { $table } has a TiFlash replica count of { $count }, with AVAILABLE { $available } and PROGRESS { $progress }
evidence-setting = `{ $name }` is { $value }
evidence-scheduler = `pd-ctl scheduler show` lists evict-leader-scheduler
evidence-log = { $file }, { $count ->
    [one] one line
   *[other] { $count } lines
}: { $message }
evidence-more = … and { $more } more
evidence-errors-in = { $count ->
    [one] 1 error in { $file }
   *[other] { $count } errors in { $file }
}
evidence-member-down = The PD member { $member } is down
evidence-no-member-up = No member of PD is shown as Up: { $members }. Some may be running, because TiUP shows every member as Down while PD has no leader
evidence-unheard-stores = Stores { $stores } have not reported to the current PD leader, so it is unknown whether they are running
evidence-unheard-store = Store { $store } has not reported to the current PD leader, so it is unknown whether it is running
evidence-unheard-regions = { $count ->
    [one] One Region has not reported to PD, although most of its voters are on stores that are Up
   *[other] { $count } Regions have not reported to PD, although most of their voters are on stores that are Up
}
evidence-started = { $store } started { $time } ago
evidence-replicas = { $store } has { $count } replicas
evidence-node = `tiup cluster display` shows { $node } as { $state }
evidence-node-down = `tiup cluster display` shows the { $role } node { $id } as { $state }
evidence-node-without-state = `tiup cluster display` shows the { $role } node { $id } as N/A, or in no known state
evidence-no-scheduler = `pd-ctl scheduler show` does not list { $name }
evidence-paused = PD lists these schedulers as paused: { $names }
evidence-no-regions = PD’s list of Regions is empty, and PD counts no Region on any store
evidence-quote = { $summary }. The log says: { $quote }
evidence-last-error = { $file } may be the log of a store that sends no heartbeats to PD. Its last error is: { $quote }
evidence-member-unstarted = The PD member with the ID { $id } was added but has never started. It still counts when PD calculates its majority
evidence-shared-address = These members all have the client URL { $address }: { $ids }. PD checks their health at that URL, so only one of them is known to be running
evidence-recovery-finished = The recovery finished { $time } ago
evidence-gap = PD has no Region for the keys from "{ $start }" to "{ $end }"
evidence-shared-store-address = These stores all advertise { $address }: { $stores }
evidence-other-count = `max-replicas` is { $setting }, but the rule pd/default has a replica count of { $rule }
evidence-other-labels = `location-labels` is "{ $setting }", but the rule pd/default has "{ $rule }"
evidence-leftover-rule = PD has the rule tiflash/table-{ $table }-r, but `tiflash_replica` has no table or partition with that ID
evidence-to-prune = `tiup cluster display` lists these nodes as Tombstone: { $nodes }
log-tidb-store-not-found = `loadStore from PD failed`. TiDB still expects a replica on store { $store }, but PD has no record of that store
log-store-not-found = an address lookup failed, with a message such as `resolve store address failed`. PD has no record of store { $store }. Either the record was erased (by `store remove-tombstone` or `pd-recover`), or the store has not registered yet
log-store-tombstone = `resolve store address failed`. TiKV treats store { $store } as a Tombstone. A single such line is normal if that store was removed
log-up-store-tombstone = `resolve store address failed`. TiKV treats store { $store } as a Tombstone, but that store is Up
log-resolve-failed = `resolve store address failed`. PD gave no answer about store { $store }
log-connect-failed = the connection to store { $store } fails
log-destroyed-peer = the store gets messages for its replica of Region { $region }, which it has already destroyed
log-snapshot-canceled = a snapshot of Region { $region } is canceled
log-disk-full = TiKV reports that its disk is full
log-no-space = a write failed because a disk is full
log-refused-as-tombstone = the store is Tombstone. Keep its data until every Region has a leader. Then deploy a new store in its place
log-refused-and-unneeded = the store is Tombstone and cannot join again. Every Region has a leader without this store
log-duplicate-address = `duplicated store address`. Another store has this address
log-cluster-id = the store’s cluster ID differs from PD’s. If PD has lost its data, restore the ID with `pd-recover`. Do not delete the store’s data
log-pd-unreachable = the starting store cannot reach PD
log-panic = a fatal error, after which the process has ended or hangs
log-damaged-pd = a member of PD cannot start, because its data is damaged
log-evicted-as-slow = PD began to keep leaders off store { $store }
log-slow-network = PD found the network of store { $store } slow and stopped moving leaders there
log-operator-timeout = a scheduling task (operator) for Region { $region } timed out
log-tombstone-kept = PD does not remove the record of store { $store }
log-stays-offline = PD warns that store { $store } may stay Offline, because fewer stores than `max-replicas` are Up and have enough space
log-tiflash-not-ready = TiDB waits for the TiFlash replica of { $table }

log-address-held = `duplicated store address`. Store { $store } has this address
log-refused-for-labels = PD refuses the store’s labels. With `strictly-match-label`, they have to match `location-labels`. This check also refuses TiFlash’s `engine` label (pd#8480). That bug is fixed in 6.5.11, 7.1.6, 7.5.4, 8.1.2 and 8.3
log-refused-for-release = PD refuses the store’s release, which is older than the cluster’s. Deploy it with the cluster’s release
log-refused-without-rules = PD refuses TiFlash while placement rules are off. `pd-ctl config set enable-placement-rules true` turns them on
log-heartbeat-refused = PD refuses the heartbeats of store { $store }, because it has no record of that store. If the store was scaled in, removed by unsafe recovery or marked as destroyed, stop its process. Otherwise restart it, so that it registers again
log-heartbeat-failed = `store heartbeat failed`, written by store { $store } itself
log-write-refused = TiDB’s write was refused because the disk of store { $store } is full
log-pd-connect-failed = the store is running but cannot reach PD at { $addresses }
log-starting = `Welcome to TiKV`, but no later line shows that the startup finished
log-damaged-data = the store’s data is damaged
log-damaged-file = the store’s data is damaged in { $files }
log-tiflash-behind = a query waits for a learner that is far behind its leader
log-voter-demoted = an unsafe recovery has treated store { $store } as failed
log-removed-offline = `tikv-ctl unsafe-recover` has named store { $store } as failed
log-hides-recovered = PD refuses a recovered Region because it still lists the outdated Region { $region }
log-error-names-store = an error names store { $store }
log-unexplained = an error that RegionScope does not recognize
## Causes

cause-few-stores = Too few { $engine } stores: each replica needs a store of its own, and the replica count of placement rule { $rule } is { $count }
cause-constraints = Placement rule { $rule } asks for { $count } replicas on stores with { $constraints }, and too few stores meet these constraints
cause-isolation = Placement rule { $rule } has `isolation-level` { $level }, so each of its { $count } replicas needs a different { $level }. No other { $level } has a store that can take a replica
cause-low-space = The only stores that could take the replicas are too full (past `low-space-ratio`): { $stores }
cause-dr-auto-sync = The cluster uses DR Auto-Sync, so a majority may not be enough. If a Region has lost all its voters at one site, its writes wait until PD has switched to the state `async`
cause-lost-isolation = { $count ->
    [one] One Region now has
   *[other] { $count } Regions now have
} too many voters in one `{ $label }`. If any one of these fails, a Region loses its majority: { $locations }
cause-no-room-to-isolate = PD cannot spread those voters to these stores, because they are too full (past `low-space-ratio`): { $stores }
cause-likely-low-space = The scale-in may be stuck for lack of space. The replicas have to move to these stores, which are too full (past `low-space-ratio`) and so get only a few Regions: { $stores }
cause-no-room = The remaining data does not fit. About { $needed } GiB can go only to these stores: { $stores }. They have room for { $room } GiB below `low-space-ratio`, and PD keeps filling them. New stores must be large enough for the rest
cause-checker = A store meets placement rule { $rule }, but in this release PD does not choose that store for the replica ({ $issues })
cause-store-not-chosen = A store meets placement rule { $rule }, but PD does not choose that store for these Regions
cause-limit = `replica-schedule-limit` is 0, so PD does not repair or replace replicas
cause-halted = `halt-scheduling` is set, so PD does not add or remove replicas
cause-evicted-target = PD cannot move a Region’s only possible leader to { $stores }, because `evict-leader-scheduler` keeps leaders off such a store (pd#5129)
cause-unavailable = PD cannot change these Regions, because they have no leader, or no majority that can write: { $regions }
cause-silent = These stores do not report to PD: { $stores }
cause-recovery-waits = The recovery waits for { $count ->
    [one] store
   *[other] stores
} { $stores }, which the command did not list as failed
cause-keep-given-up-stopped = These stores were permanently removed and must stay stopped: { $stores }. Never start them again with their old data
cause-may-serve = These files show only what PD knows. If the stores without heartbeats are running and merely cannot reach PD, the Regions may still serve clients that already know their leaders
cause-no-rule = PD has no placement rule for the TiFlash replicas of these tables: { $tables }
cause-behind-offline = PD adds a TiFlash learner only after it has moved the Region’s replica off an Offline store
cause-kept = PD does not remove these replicas while it considers their Regions unhealthy
cause-tombstone-by-mistake = These stores are Tombstone, although they still have voters and the recovery did not list them as failed: { $stores }. PD wrongly treated them as empty
cause-maybe-tombstone-by-mistake = These stores are Tombstone, but the files show no unsafe recovery that removed them: { $stores }. If one of them was Offline during the recovery, PD wrongly treated it as empty, and that store has the last voters of the missing Regions
cause-moves-time-out = PD’s scheduling tasks (operators) time out. Check the disks and the network of the stores that receive the replicas
cause-tiflash-ahead = The recovery has destroyed a TiFlash learner, and on this release the new leader keeps waiting for that learner. The same recovery would fail again
cause-members-left = Some Regions still list members on the stores whose addresses cannot be found (Region IDs: { $regions }). While those members are listed, the lookups resume after every restart. So repair the other findings about these Regions first, which lets PD remove those members. Then restart the stores that log the failed lookups
cause-maybe-network = If no unsafe recovery has run, check first that the TiKV stores reach this TiFlash store: a broken network looks the same in these files
cause-restart-unsafe = Do not restart now: a restart would make Regions unavailable
cause-logged-as-recovered = The logs show that a recovery has replaced these Regions. Another recovery would not help
cause-lost-or-obsolete = Most voters of these Regions are on Tombstone stores. There are two likely causes. The first: an unsafe recovery did not finish and has to run again. The second: it finished, but PD’s new leader lists outdated records of the Regions, which another recovery does not remove. To tell which, add the logs of PD and the surviving stores from the time of the recovery. Or run `tikv-ctl --host ADDRESS raft region -r ID` for the surviving store. If its replica lists the same voters as PD does, run the recovery again. If it has a lower version and no voter on a Tombstone, follow the repair of the incident recovered-region-refused
cause-assumed-rules = The files do not include the placement rules, so the usual rules are assumed
cause-address-in-use = { $store } is running and reports to PD, so a second process advertises the same address. Check which of them listens at that address and correct the address of the other one
cause-empty-directory = A store that starts with an empty data directory asks PD for a new ID, but its address is still registered under the old ID. This happens if the disk is lost, the disk is not mounted, or `data_dir` has changed
cause-rolling = A rolling restart or an upgrade may be under way. If so, TiUP or TiDB Operator will remove the scheduler when it is done
cause-just-started = A store has just started. Its replicas may already be healthy: their leaders may not have told PD yet
cause-down-learner = Three causes look the same in these files: the TiFlash store has fallen behind, a network link to it is cut, or an unsafe recovery has destroyed its learners. The files show no recovery of these Regions. If TiFlash’s log has `tombstone peer`, a learner was destroyed
cause-maybe-stale = If a Region stays without a leader, it may no longer exist on any store, and PD’s record of it may be outdated
cause-auto-detect = In 6.3 and 6.4, `--auto-detect` always ends in this timeout (pd#5753). 6.5.0 has the fix
cause-leftover-rule = PD still has TiFlash rules for these table IDs, which `tiflash_replica` does not list: { $tables }
cause-names-missing = To get an `ADMIN CHECK TABLE` statement for each table, add the output of this query: { $query }
cause-not-deployed = TiUP cannot start { $store }: `tiup cluster display` does not list it. It was probably scaled in with `--force`, which deletes its data
cause-damaged = { $store } cannot start with its data: { $log } shows a damaged file, such as an SST file. Replace the store if every Region has a majority without it. Otherwise some writes may exist only on this store. In that case, before you remove the store, copy its data directory and examine the damage with `tikv-ctl bad-ssts` (from 5.2)
cause-replace = A restart does not repair a damaged file. Replace the store: PD copies its replicas from the other voters. Keep its data until every Region has a leader
cause-crash-loop = In { $log }, repeated starts end in the same error: { $quote }
cause-starting = { $store } is starting, which can take many minutes after heavy writes. Do not restart it. If TiUP has timed out, wait until the store has started, and repeat the TiUP command with a longer `--wait-timeout`
cause-old-pd = The stores look for PD at { $addresses }, where PD has no member. A store reads PD’s addresses again when it restarts. If it still uses the old addresses then, `tiup cluster reload` updates them in its configuration
cause-unstarted = The PD member { $id } never started, and no other member can join until you delete it. Then clear the new node’s data and add members one at a time
cause-node-without-member = TiUP lists these PD nodes, but they are not members of PD: { $nodes }. Either they were deleted from PD, or they have never joined
cause-member-without-node = TiUP does not list these members, so it can neither start nor remove them: { $members }. `scale-in --force` leaves a member behind if PD has no majority at the time
cause-tombstone-nodes = TiUP still lists these nodes as Tombstone: { $nodes }. If the machine of such a node is gone, TiUP fails there when it scales out, reloads or upgrades
cause-force-tombstone-nodes = If the machine is gone, first scale in the node with `--force`
cause-no-cluster-id = If PD has lost its data, `pd-recover` needs the old cluster ID, which these logs lack. A store logs that ID when PD refuses to let it start. Restart one store that was not removed by unsafe recovery or marked as destroyed, and add its log
cause-pd-lost-data = The stores belong to the cluster { $id }, so PD has lost its data. `pd-recover` restores that cluster ID in PD. Do not delete the stores’ data
cause-other-files = Most of what fills these disks is not the stores’ data, so removing tables would free little or nothing
cause-own-data = If the stores’ own data fills the disks, `DROP TABLE` and `TRUNCATE TABLE` free space after the next GC. These statements work only while the stores that hold TiDB’s metadata have more than half of their reserved space left
cause-slow-needed = Some Regions have no majority without the slow stores, so moving their leaders would not speed up writes
cause-evicts-slow = The scheduler keeps leaders off a slow store. Remove the scheduler once that store’s disk is repaired
cause-uneven = PD puts at most one replica of a Region into each `{ $label }`. The affected stores are in a { $label } with fewer stores than the others, so each of them holds more replicas. Give each { $label } the same number of stores
cause-store-limit = `pd-ctl store limit` shows how many replicas a minute PD may move off and onto each store. Higher limits shorten the scale-in and add load
cause-no-progress = Nothing has advanced between the earlier files and the current ones
cause-lasts = The earlier files already show this problem, so waiting is unlikely to end it
cause-balancer-missing = PD does not balance replicas, because it has no balance-region-scheduler
cause-balancer-paused = PD does not balance replicas while balance-region-scheduler is paused
cause-was-full = The last heartbeat of { $stores } reported a full disk
cause-up-despite-timeout = The other files show every `{ $role }` node as Up. If they are newer than the error and list its node, that node has started
cause-tiup-closed-port = If the port is 9000, check `tiup cluster --version`. TiUP 1.12.4 waits for that port although it sets up TiFlash 7.1.0 and later without it (tiup#2229). TiUP 1.12.5 has the fix
cause-writes-need-silent = Another voter’s disk is full, so writes fail until the stores without heartbeats are back, or that disk has space
cause-leaves-anyway = The stores are being scaled in, and PD copies their replicas from the other stores. You do not need to start them
cause-harmless-lookups = No Region has a member on the removed store, so the lookups only fill the logs. A rolling restart ends them, but is not urgent
cause-lookups-survived = { $log } shows the lookups both before and after a restart, so another restart alone may not end them. A stale replica can still list the removed store (tikv#18121)
cause-nodes-may-return = Until these nodes are removed, do not run `remove-tombstone` or `prune`, which erase PD’s Tombstone records. Without its record, a node could start with its old data and cause split brain. The record does not stop a node that is still running. So if TiUP cannot reach a machine, keep that machine off the network until it is wiped
cause-keep-given-up-data = Keep these nodes’ data until the files show a leader for every Region
cause-maybe-evicted = An interrupted rolling restart can leave an evict-leader scheduler behind, and these files do not list the schedulers
cause-maybe-evicted-as-slow = PD may have moved the leaders off this store because it was slow. These files do not rule that out. A leader weight of 0 and the label property `reject-leader` have the same effect
cause-withheld-without-stores = One repair is not shown: it would remove stores or Regions, and the files lack the complete list of stores
cause-withheld-start = One repair is not shown, because it would start a store that was permanently removed
cause-withheld-without-subject = One repair is not shown, because the files do not name the stores, nodes or tables for one of its steps
cause-rules-off = With `enable-placement-rules` off, PD does not repair a Region that lists a replica on a store unknown to PD. PD logs `lost the store`
cause-learner-in-the-way = PD has added a learner on store { $store } to replace a voter, but that learner is down. PD neither promotes nor replaces the learner while its store is running
cause-leftover-learners = Unfinished moves have left learners on the stores that could take the missing voters, and PD does not promote them. No new store is needed if you remove these learners with `pd-ctl operator add remove-peer REGION_ID STORE_ID`: { $learners }
cause-learner-place = Region { $region } on store { $store }
cause-long-down-learners = Learners have been down for over an hour, although other replicas on their stores work
cause-voters-behind = Voters have fallen behind on stores that have not just started: { $stores }. The cause can be a cut network link or an overloaded store
cause-region-skipped = A recovery skips a Region if most of its voters are listed on running stores, even if those stores no longer hold the replicas. Such a Region cannot elect a leader
cause-maybe-split = PD also shows a gap for up to two seconds after a split. Run `pd-ctl region` again to rule that out
cause-compute-peers = These stores are TiFlash compute nodes, which cannot hold replicas and crash when they get one (tiflash#9750): { $stores }
cause-compute-rules = These rules do not exclude `engine=tiflash_compute`, so PD adds replicas on compute nodes: { $rules }
cause-node-without-store = PD has no store for these nodes: { $nodes }. Either they have never joined, or their Tombstone records were erased. Never start a node whose store was removed by unsafe recovery or marked as destroyed
cause-tiup-release = TiUP deploys { $deployed } on new nodes, but the stores run { $running }. PD refuses a store whose release is too old for the cluster
cause-marked-destroyed = { $store } is marked as physically destroyed, but still runs
cause-named-by-recovery = { $store } was removed by unsafe recovery. PD no longer has the Tombstone record that kept this store from starting
cause-runs-unseen = Marking a store as Tombstone only keeps it from starting. A process that is already running keeps serving requests, and PD does not show it
cause-some-tombstone-runs = { $log } comes from a Tombstone store that is still running, but does not say which store. All Tombstone stores in the files were permanently removed, so stop them all
cause-needs-given-up = According to PD, these Regions have no healthy majority without those stores: { $regions }. They may need an unsafe recovery after you stop the stores
cause-given-up = { $store } was removed by unsafe recovery or marked as destroyed. Never start it again with its old data
cause-given-up-in-log = { $store } was removed by unsafe recovery, as { $log } shows. Never start it again with its old data
cause-only-logged = Only the logs show this recovery, so make sure that they are from this cluster. PD’s log lists the removed stores after `Failed stores`, and tikv-ctl lists them after `removing stores`
cause-no-heartbeat-since = The files show no heartbeat of { $stores } since the connections began to fail. PD still shows a store as Up for 20 seconds after it has died
cause-drained = These stores have no replicas left, as is usual for a store that is Down or full: { $stores }. They can be started, unless somebody has removed them with `tikv-ctl unsafe-recover`
cause-epoch-behind = In { $log }, requests for Region { $region } keep arriving with a newer epoch (the Region’s version) than the store has. If PD’s epoch is ahead of the leader’s, PD ignores that leader and cannot move the Region. Compare `pd-ctl region { $region }` with `tikv-ctl raft region -r { $region }`
cause-pd-works = PD answers in these files, but the store does not reach it
cause-no-store-joined = A starting store does not reach PD. A new cluster is bootstrapped when its first store reaches PD
cause-found-no-data = { $log } shows that { $store } started with an empty data directory. Starting it again helps only if you can restore that directory
cause-rule-stops-balancing = PD does not balance a Region while it lacks a replica that a placement rule requires, so new stores can stay empty
cause-reserved = Placement rule { $rule } needs another store, but PD does not put that rule’s replicas on a store with { $labels }. That rules out { $stores }
cause-reserved-by-label = The label `{ $label }` reserves { $stores } for placement rules that ask for this label, but no such rule matches
cause-meets-no-constraints = The label constraints of every placement rule exclude { $stores }
cause-group-overrides = The rule group { $group } has `override` and the index { $index }, so PD ignores TiDB’s TiFlash rules for the keys that this group covers
cause-rule-overrides = The rule tiflash/{ $id } has `override`, so PD ignores TiDB’s TiFlash rules for the keys that this rule covers
cause-assumed-groups = The files do not show whether these rule groups override other rules: { $groups }. Add the output of `pd-ctl config placement-rules rule-bundle load --out=""`
cause-release-not-modelled = RegionScope has no model of { $release }, so it assumes the behavior of another release. The real cluster may behave differently
cause-recovery-timed-out = The last recovery timed out without a report from { $stores }. A retry will wait again, unless you list those stores as failed
cause-named-store-ran = The last recovery listed { $store } as failed, but PD then got a heartbeat from that store. Keep that store stopped and copy its data before another recovery: it may have the latest writes
cause-no-recovery-plan = In the last recovery, PD could not make a plan from the stores’ reports. Another recovery will fail in the same way unless those reports change
cause-withheld-write-node = One repair is not shown, because it would add an ordinary TiFlash node to a disaggregated cluster. If you need another store, add a write node with `flash.disaggregated_mode: tiflash_write` and the cluster’s S3 settings and diagnose again
damage-all-rows = All rows of { $tables } are lost: no replica was left, so empty Regions take their place
damage-some-rows = A range of the rows of { $tables } is lost: no replica was left, so an empty Region takes its place
damage-indexes = Index entries of { $tables } are lost, because an empty Region has replaced theirs. The indexes can be rebuilt from the rows
damage-last-writes = The last writes to { $tables } may be missing, and so may writes to other tables in the same Regions
damage-metadata = The recovery replaced Regions that hold TiDB’s table definitions with these empty Regions: { $regions }. A table whose definition is lost has to be restored completely. If TiDB does not start, restore all tables
damage-unknown = These Regions were created empty, and their data is lost: { $regions }. The files do not show their key ranges, so any table may be affected
damage-outside = These Regions were created empty outside the known tables, and any data there is lost: { $regions }
damage-inner-tables = Any table or partition with one of these IDs lies inside the emptied key ranges and has lost all its rows: { $ids }
damage-new-tables = If one of these tables was created after the recovery, that table has lost nothing
ends-by-itself = This problem goes away by itself
ends-usually-repair = PD usually begins this repair within minutes and by default adds up to 15 replicas a minute to each store. These files do not show that the repair has begun. In ten minutes, save the files again and compare the two sets: pass the older files with `--earlier`, or add the new files on the page
ends-usually-scale-in = A scale-in usually takes minutes to hours: by default, PD adds up to 15 replicas a minute to each TiKV store. These files do not show whether the scale-in is making progress. In ten minutes, save the files again and compare the two sets: pass the older files with `--earlier`, or add the new files on the page
ends-usually-tiflash = Building a TiFlash replica usually takes minutes to hours: by default, PD adds up to 30 Regions a minute to each TiFlash store. These files do not show whether the replica is making progress. In ten minutes, save the files again and compare the two sets: pass the older files with `--earlier`, or add the new files on the page
ends-usually-eviction = Let a running TiUP command finish. TiUP usually removes the scheduler within 15 minutes, once the store has restarted. If no TiUP command is running, remove the scheduler yourself
ends-usually-start = The store has just started, and its replicas usually show as healthy within six minutes. Save the files again then and check the network only if the replicas are still down
ends-unknown-if-dead = These files do not show whether the store is still running
ends-not = This problem does not go away by itself
ends-with-others = This problem goes away when the other findings are resolved
ends-unknown = These files do not show whether this problem goes away by itself. In ten minutes, save the files again and compare the two sets: pass the older files with `--earlier`, or add the new files on the page
ends-unknown-when = These files do not show whether or when this problem goes away
rebuild-starts = If nobody acts, PD starts to rebuild the replicas in about { $time }
rebuild-starts-by-default = With default settings, PD starts to rebuild the replicas in about { $time }
rebuild-due = PD should now rebuild the replicas, but these files do not show that it has begun
rebuild-under-way = { $count ->
    [one] PD is rebuilding the replicas and has one Region left
   *[other] PD is rebuilding the replicas and has { $count } Regions left
}
rebuild-done = PD has nothing left to rebuild: all replicas are on other stores
rebuild-voters-missing = No replica is left to move away, but some Regions still lack voters. One has only { $count } of { $wanted }
rebuild-blocked = PD cannot rebuild the replicas by itself
rebuild-partly-blocked = PD cannot rebuild { $count } of the { $total } replicas by itself
rebuild-others-start = PD starts to rebuild the rest in about { $time }
rebuild-others-start-by-default = With default settings, PD starts to rebuild the rest in about { $time }
rebuild-others-now = PD can rebuild the rest now
rebuild-others-unknown = It is unknown whether PD can rebuild the rest: { $reason }
rebuild-unknown = It is unknown whether PD can rebuild the replicas: { $reason }
rebuild-unknown-files = the files are incomplete
rebuild-unknown-rules-off = `enable-placement-rules` is off
rebuild-unknown-fault = [{ $code }] may block the rebuild
rebuild-unknown-regions = PD may consider some of the Regions too unhealthy to change
rebuild-unknown-room = the other stores have little room
rebuild-unknown-silence = the time of the last heartbeat is missing or implausible
rebuild-risks-writes = { $count ->
    [one] One more failure can stop reads and writes in one Region
   *[other] One more failure can stop reads and writes in some or all of { $count } Regions
}
rebuild-risks-tiflash = If one more TiFlash store fails, queries on TiFlash can fail for { $tables }

## Two samples

motion-heading = In the { $time } between the two sets of files
motion-nothing = No scale-in, scale-out or TiFlash replica is under way, and no replica has stayed down or pending
motion-none = The two sets of files cannot be compared. Each set must list all stores and Regions, and the second must be newer than the first. Neither may be saved just after PD has changed its leader
motion-same-gaps = The same keys belong to no Region in both sets of files, so no late report will fill the gap. Clients cannot find those keys. Look for their Regions on the stores, with `tikv-ctl raft region`
motion-change = { $what }. { $pace }
motion-left = At this rate it ends in about { $time }
motion-stuck = It is stuck
motion-maybe-move = { $what }. A routine move can take that long, so compare files that were saved ten minutes apart
motion-no-room = { $what }. There is no room for all the remaining data
motion-too-soon = The two sets of files are less than a minute apart, which is too short to tell whether it is stuck
motion-scale-in = { $store } is being scaled in and went from { $before } to { $after } replicas
motion-scale-out = { $store } is filling up and went from { $before } to { $after } replicas. The average per store is { $average }
motion-not-filling = { $store } is not filling up and still has { $after } replicas. The average per store is { $average }
motion-tiflash = The TiFlash replica of { $table } went from { $before }% to { $after }%
motion-peers = Of { $before } replicas that were down or pending, { $left } have still not caught up
