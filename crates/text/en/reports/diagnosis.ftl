### The diagnosis of a real cluster

## Verdict

diagnosis-healthy = Healthy. No fault was found in these files
diagnosis-healthy-now = Healthy now
diagnosis-after-loss = { $verdict }. An unsafe recovery has lost rows
diagnosis-unknown = Unknown. These files are not enough to judge the cluster’s health
diagnosis-unknown-disputed = Unknown. TiUP’s list of nodes contradicts PD’s own answers
diagnosis-degraded = Degraded: { $finding }
diagnosis-unavailable = Unavailable: { $finding }
diagnosis-has-majority = Every Region has its majority. Do not run `unsafe remove-failed-stores`
diagnosis-only-with-data = A log shows that a store has found no data. Only if its data directory can be brought back: { $advice }
diagnosis-see-plan = `regionscope plan` with the same files shows what a recovery would lose, table by table
diagnosis-problems = Problems with the files
diagnosis-unchecked = Not checked. To check these, add the output of their commands
diagnosis-needed = needed for a verdict
diagnosis-stores = Stores
diagnosis-regions = Regions ({ $count })
diagnosis-tables = Tables
diagnosis-evidence = Evidence
diagnosis-why = Why
diagnosis-course = Outlook
diagnosis-rebuild = Replicas
diagnosis-release = Related bug
diagnosis-incident = Related incident
diagnosis-new-leader = Unknown. PD seems to have a new leader: diagnose again in two minutes
diagnosis-as-of = As of { $time }
diagnosis-as-of-old = As of { $time }, over an hour ago
diagnosis-as-of-minutes-ago = As of { $time }, over ten minutes ago
diagnosis-old = The latest heartbeat in these files is more than an hour old. The cluster may have changed since then
diagnosis-low-counts = PD counts far fewer Regions than it lists for these stores: { $stores }. Unless the files are from different times, the likely cause is pd#9657: after an unsafe recovery, PD 6.5 or later, until the fix in 26.3, can leave Regions out of `region_count` and `region store`. Take neither as proof that a store is empty
diagnosis-disputed-pd = `tiup cluster display` and PD’s own answers disagree on whether these members of PD are up: { $nodes }. The files may be from different times, or the network may keep one side from reaching the members
diagnosis-muted = muted
diagnosis-same-cure = The same steps as under [{ $code }]
diagnosis-many-regions = Region { $first } and others, which `--json` lists
diagnosis-quiet-logs = { $count ->
    [one] one log read, with no known fault in it
   *[other] { $count } logs read, with no known fault in them
}
diagnosis-logs = { $count ->
    [one] one log read
   *[other] { $count } logs read
}
diagnosis-keep-data = Keep the data of { $stores }: a Tombstone may have the last copy of some Regions. Do not prune, scale in or wipe such a node
diagnosis-may-still-run = { $count ->
    [one] PD cannot show whether the given-up store { $stores } still runs: try `pgrep -a 'tikv|[Tt]i[Ff]lash'` on its machine, or add its whole log, copied after PD’s answers
   *[other] PD cannot show whether the given-up stores { $stores } still run: try `pgrep -a 'tikv|[Tt]i[Ff]lash'` on their machines, or add their whole logs, copied after PD’s answers
}
summary-tiflash-building = TiFlash replicas are being built
summary-tiflash-incomplete = TiFlash replicas are not complete yet
summary-stuck = a scale-in is stuck
summary-store-down = { $store } does not report to PD
summary-stores-down = { $count } stores do not report to PD
diagnosis-long-cure = The cure has { $count } steps. The following command writes all of them to a script, including the waits
severity-note = Note
subject-stores = the stores and their states
subject-regions = the Regions with their members
subject-tiflash = the TiFlash replicas that tables ask for
subject-tiflash-rows = further rows of `tiflash_replica`. Only an unfiltered result with a closing line shows that it has all rows, so save it with `mysql -t` rather than as CSV
subject-placement = the placement rules
subject-disks = disk space
subject-limits = the schedule limits
subject-schedulers = the schedulers
subject-logs = address lookups and connections, which only TiKV’s logs show
subject-dr-auto-sync = DR Auto-Sync, which the cluster uses. RegionScope does not judge its state, so read that yourself
subject-old-logs = newer logs ({ $files } ended over ten minutes before PD’s answers)

subject-pd-members = PD’s own members
## Evidence

evidence-store = { $store } is { $state }
evidence-store-silent = { $store } is { $state }, and has sent no heartbeat for { $time }
evidence-was-full = { $summary }, and its disk was full: { $available } GiB of { $capacity } GiB were available
evidence-still-deployed = `tiup cluster display` still lists these nodes, although their stores were given up: { $nodes }
evidence-no-leaders = { $store } is Up, and leads none of its Regions
evidence-store-removed = Store { $id } is not in PD’s list: it is Tombstone, or its record was erased
evidence-store-erased = PD has no record of store { $id }
evidence-space = { $store } has { $available } GiB of { $capacity } GiB available. Its data takes { $own } GiB, and other files { $other } GiB
evidence-slow = { $store } has the slow score { $score }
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
evidence-member-down = The member { $member } is down
evidence-no-member-up = No member is shown as Up: { $members }. Some may be running, because TiUP shows every member as Down while PD has no leader
evidence-unheard-stores = These stores have not reported to the current PD leader, so it is unknown whether they are running: { $stores }
evidence-unheard-regions = Regions that have not reported, although most of their voters are on Up stores: { $count }
evidence-started = { $store } started { $time } ago
evidence-replicas = { $store } has { $count } replicas
evidence-node = `tiup cluster display` shows { $node } as { $state }
evidence-node-down = `tiup cluster display` shows the { $role } node { $id } as { $state }
evidence-node-without-state = `tiup cluster display` shows the { $role } node { $id } as N/A, or in no known state
evidence-no-scheduler = `pd-ctl scheduler show` does not list { $name }
evidence-paused = PD lists these schedulers as paused: { $names }
evidence-no-regions = PD’s list of Regions is empty, and PD counts no Region on any store
evidence-quote = { $summary }. The log says: { $quote }
evidence-last-error = { $file } may be the log of a store that does not report. Its last error is: { $quote }
evidence-member-unstarted = The member with the ID { $id } was added and has never started. It still counts when PD calculates its majority
evidence-shared-address = These members all have the client URL { $address }: { $ids }. PD checks their health at that URL, so only one of them is known to be running
evidence-recovery-finished = The recovery finished { $time } ago
evidence-gap = PD has no Region for the keys from "{ $start }" to "{ $end }"
evidence-shared-store-address = These stores all advertise { $address }: { $stores }
evidence-other-count = `max-replicas` is { $setting }, but the rule pd/default has the count { $rule }
evidence-other-labels = `location-labels` is "{ $setting }", but the rule pd/default has "{ $rule }"
evidence-leftover-rule = PD has the rule tiflash/table-{ $table }-r, but `tiflash_replica` has no table or partition with that ID
evidence-to-prune = `tiup cluster display` lists these nodes as Tombstone: { $nodes }
log-tidb-store-not-found = `loadStore from PD failed`. TiDB knows a Region with a member on store { $store }, of which PD has no record
log-store-not-found = a failed lookup, such as `resolve store address failed`. PD has no record of store { $store }: `store remove-tombstone` or `pd-recover` has erased it, or it has not registered yet
log-store-tombstone = `resolve store address failed`. TiKV treats store { $store } as a Tombstone. A single such line is normal if that store was removed
log-up-store-tombstone = `resolve store address failed`. TiKV has taken store { $store } for a Tombstone, but that store is Up
log-resolve-failed = `resolve store address failed`. PD gave no answer about store { $store }
log-connect-failed = the connection to store { $store } fails
log-destroyed-peer = the store gets messages for a peer of Region { $region } that it has destroyed
log-snapshot-canceled = a snapshot of Region { $region } is canceled
log-disk-full = TiKV finds its disk full
log-no-space = a write failed because a disk is full
log-refused-as-tombstone = the store is Tombstone. Keep its data until every Region has a leader. Then deploy a new store in its place
log-refused-and-unneeded = the store is Tombstone, and cannot join again. Every Region has a leader without it
log-duplicate-address = `duplicated store address`. Another store has this address
log-cluster-id = the store has another cluster ID than PD. If PD has lost its data, restore the ID with `pd-recover`. Do not delete the store’s data
log-pd-unreachable = the starting store cannot reach PD
log-panic = a fatal error, after which the process has ended or hangs
log-damaged-pd = a member of PD cannot start, because its data is damaged
log-evicted-as-slow = PD began to keep leaders off store { $store }
log-slow-network = PD found the network of store { $store } slow, and stopped moving leaders there
log-operator-timeout = an operator on Region { $region } timed out
log-tombstone-kept = PD does not remove the record of store { $store }
log-stays-offline = PD warns that store { $store } may stay Offline, because fewer stores than `max-replicas` are Up and have enough space
log-tiflash-not-ready = TiDB waits for the TiFlash replica of { $table }

log-address-held = `duplicated store address`. Store { $store } has this address
log-refused-for-labels = PD refuses the store’s labels. With `strictly-match-label`, they have to match `location-labels`. This check also refuses TiFlash’s `engine` label (pd#8480). That bug is fixed in 6.5.11, 7.1.6, 7.5.4, 8.1.2 and 8.3
log-refused-for-release = PD refuses the store’s release, which is older than the cluster’s. Deploy it with the cluster’s release
log-refused-without-rules = PD refuses TiFlash while placement rules are off. `pd-ctl config set enable-placement-rules true` turns them on
log-heartbeat-refused = PD refuses the heartbeats of store { $store }, of which it has no record. Stop the process if that store was scaled in or given up; otherwise a restart registers it
log-heartbeat-failed = `store heartbeat failed`, written by store { $store } itself
log-write-refused = TiDB’s write was refused because the disk of store { $store } is full
log-pd-connect-failed = the store runs, and cannot reach PD at { $addresses }
log-starting = `Welcome to TiKV`, with no later line that shows the end of this startup
log-damaged-data = the store’s data is damaged
log-damaged-file = the store’s data is damaged in { $files }
log-tiflash-behind = a query waits for a learner that is far behind its leader
log-voter-demoted = an unsafe recovery has treated store { $store } as failed
log-removed-offline = `tikv-ctl unsafe-recover` has named store { $store } as failed
log-hides-recovered = PD refuses a recovered Region because of Region { $region }
log-error-names-store = an error names store { $store }
log-unexplained = an error that no rule explains
## Causes

cause-few-stores = Too few { $engine } stores: each replica needs a store of its own, and rule { $rule } asks for { $count }
cause-constraints = Rule { $rule } asks for { $count } replicas on stores with { $constraints }, and too few stores meet these constraints
cause-isolation = Rule { $rule } has `isolation-level` { $level }: each of its { $count } replicas needs a { $level } of its own, and no other { $level } has a store that can take one
cause-low-space = The only stores that could take the replicas are past `low-space-ratio`: { $stores }
cause-dr-auto-sync = The cluster uses DR Auto-Sync, so a majority may not be enough. If a Region has lost all its voters at one site, its writes wait until PD has switched to the state `async`
cause-lost-isolation = { $count ->
    [one] One Region now has
   *[other] { $count } Regions now have
} too many voters in one `{ $label }`. Losing any of these would cost a majority: { $locations }
cause-no-room-to-isolate = PD cannot spread those voters to these stores, because they are past `low-space-ratio`: { $stores }
cause-likely-low-space = The scale-in may be stuck for lack of space. It needs the following stores, which are past `low-space-ratio` and so get only a few Regions: { $stores }
cause-no-room = The remaining data does not fit. About { $needed } GiB can go only to these stores: { $stores }. They have room for { $room } GiB below `low-space-ratio`, and PD keeps filling them. New stores must be large enough for the rest
cause-checker = There is a store that meets rule { $rule }, but PD’s rule checker in this release does not choose that store ({ $issues })
cause-store-not-chosen = There is a store that meets rule { $rule }, but PD’s rule checker does not choose it for these Regions
cause-limit = `replica-schedule-limit` is 0, so PD does not repair or replace replicas
cause-halted = `halt-scheduling` is set, so PD adds and removes no replica
cause-evicted-target = PD cannot move a Region’s only possible leader to { $stores }, because `evict-leader-scheduler` keeps leaders off there (pd#5129)
cause-unavailable = PD cannot change these Regions, because they have no leader, or no majority that can write: { $regions }
cause-silent = These stores do not report to PD: { $stores }
cause-recovery-waits = The recovery waits for { $count ->
    [one] store
   *[other] stores
} { $stores }, which its command did not name
cause-keep-given-up-stopped = Keep the stores that were given up stopped: { $stores }. Never start them again with their old data
cause-may-serve = These files show only what PD knows. If the stores without heartbeats are running and merely cannot reach PD, the Regions may still serve clients that already know their leaders
cause-no-rule = PD has no placement rule for the TiFlash replicas of these tables: { $tables }
cause-behind-offline = PD adds a TiFlash learner only after it has moved the Region’s peer off an Offline store
cause-kept = PD does not remove these members, because it does not consider their Regions healthy
cause-tombstone-by-mistake = These stores are Tombstone, although they still have voters and the recovery did not name them: { $stores }. PD wrongly treated them as empty
cause-maybe-tombstone-by-mistake = These stores are Tombstone, and the files show no recovery that gave them up: { $stores }. If one of them was Offline during the recovery, PD wrongly treated it as empty, and that store has the last voters of the missing Regions
cause-moves-time-out = PD’s operators time out. Check the disks and the network of the stores that receive the replicas
cause-tiflash-ahead = The recovery has destroyed a TiFlash learner, and on this release the new leader waits for it. The same recovery would fail again
cause-members-left = These Regions still have members on the stores that are being looked up: { $regions }. A restart stops the lookups only after those members are removed
cause-maybe-network = If no unsafe recovery has run, check first that the TiKV stores reach this TiFlash store: a broken network looks the same in these files
cause-restart-unsafe = No restart is advised now, since it would make Regions unavailable
cause-logged-as-recovered = The logs show that a recovery has replaced these Regions. Another recovery would not cure this
cause-lost-or-obsolete = A majority on Tombstones has two likely causes. Either an unsafe recovery did not finish, and has to run again. Or it finished, and PD’s new leader lists dead copies of the Regions, which another recovery does not remove. To tell which, add the logs of PD and the surviving stores from the time of the recovery, or run `tikv-ctl --host ADDRESS raft region -r ID` for the surviving store. If its replica has the same voters as in PD, recover. If it has a lower version and no voter on a Tombstone, follow the cure of the incident recovered-region-refused
cause-assumed-rules = The placement rules were not given, so the usual ones are assumed
cause-address-in-use = { $store } reports to PD, so two processes advertise its address. Check which of them listens at that address, and correct the address of the other one
cause-empty-directory = A store that finds no data asks for a new ID, while its address is still registered under the old ID. This happens if the disk is lost, the disk is not mounted, or `data_dir` has changed
cause-rolling = A rolling restart or an upgrade may be under way. If so, it will remove the scheduler by itself
cause-just-started = A store has just started. Its peers may be healthy, and their leaders may just not have reported that yet
cause-down-learner = Three causes look the same in these files: the TiFlash store lags, a network link to it is cut, or an unsafe recovery has destroyed its learners. The files show no recovery of these Regions. If TiFlash’s log has `tombstone peer`, a learner was destroyed
cause-maybe-stale = If a Region stays without a leader, it may exist only in PD
cause-auto-detect = In 6.3 and 6.4, `--auto-detect` always ends in this timeout (pd#5753). 6.5.0 has the fix
cause-leftover-rule = PD still has TiFlash rules for these table IDs, which `tiflash_replica` does not list: { $tables }
cause-names-missing = To get an `ADMIN CHECK TABLE` statement for each table, add the output of this query: { $query }
cause-not-deployed = TiUP cannot start { $store }: `tiup cluster display` does not list it. It was probably scaled in with `--force`, which deletes its data
cause-damaged = { $store } cannot start with its data: { $log } shows a damaged file, such as an SST file. Replace the store if every Region has a majority without it. Otherwise it may have the only copy of some writes: before you give it up, copy its data directory, and examine the damage with `tikv-ctl bad-ssts` (from 5.2)
cause-replace = No restart repairs a damaged file. Replace the store: PD copies its replicas from the other voters. Keep its data until every Region has a leader
cause-crash-loop = In { $log }, repeated starts end in the same error: { $quote }
cause-starting = { $store } is starting, which can take many minutes after heavy writes. Do not restart it. If TiUP has timed out, wait until the store has started, and repeat the TiUP command with a longer `--wait-timeout`
cause-old-pd = The stores look for PD at { $addresses }, where PD has no member. A store reads PD’s addresses again when it restarts. If it still uses the old addresses then, `tiup cluster reload` writes the current ones
cause-unstarted = No other member can join until the member { $id }, which never started, is deleted. Then clear the new node’s data, and add members one at a time
cause-node-without-member = TiUP lists these PD nodes, but they are not members of PD: { $nodes }. Either they were deleted from PD, or they have never joined
cause-member-without-node = TiUP does not list these members, so it can neither start nor remove them: { $members }. `scale-in --force` leaves a member behind if PD has no majority at the time
cause-tombstone-nodes = TiUP still lists these nodes as Tombstone: { $nodes }. If the machine of such a node is gone, TiUP fails there when it scales out, reloads or upgrades
cause-force-tombstone-nodes = In that case, first scale the node in with `--force`
cause-no-cluster-id = If PD has lost its data, `pd-recover` needs the old cluster ID, which these logs lack. A store logs that ID when PD refuses to let it start. Restart one store that was not given up, and add its log
cause-pd-lost-data = The stores belong to the cluster { $id }, so PD has lost its data. `pd-recover` restores that cluster ID in PD. Do not delete the stores’ data
cause-other-files = Most of what fills these disks is not the stores’ data, so removing tables would free little or nothing
cause-own-data = If the stores’ own data fills the disks, `DROP TABLE` and `TRUNCATE TABLE` free space after the next GC. These statements work only while the stores that hold TiDB’s metadata have more than half of their reserved space left
cause-slow-needed = Some Regions have no majority without the slow stores, so moving their leaders would not speed up writes
cause-evicts-slow = The scheduler keeps the leaders off a slow store. Remove the scheduler once that store’s disk is repaired
cause-uneven = Each value of `{ $label }` gets at most one replica of a Region. The { $label } of these stores has fewer stores than others, so each store in it holds more replicas. Give each { $label } the same number of stores
cause-store-limit = `pd-ctl store limit` shows how many replicas a minute PD may move off and onto each store. Higher limits shorten the scale-in, and add load
cause-no-progress = Nothing has advanced between the two samples
cause-lasts = The earlier sample already shows it, so waiting is unlikely to end it
cause-balancer-missing = PD does not balance replicas, because it has no balance-region-scheduler
cause-balancer-paused = PD does not balance replicas while balance-region-scheduler is paused
cause-was-full = The last heartbeat of { $stores } reported a full disk
cause-up-despite-timeout = The other files show every `{ $role }` node as Up. If they are newer than the error and list its node, that node has started
cause-tiup-closed-port = If the port is 9000, check `tiup cluster --version`. TiUP 1.12.4 waits for that port although it sets up TiFlash 7.1.0 and later without it (tiup#2229). TiUP 1.12.5 has the fix
cause-writes-need-silent = Another voter’s disk is full, so writes fail until the silent stores are back or that disk has space
cause-leaves-anyway = The stores are being scaled in, and PD copies their replicas from the other stores. They need not be started
cause-harmless-lookups = No Region has a member on the removed store, so the lookups only fill the logs. A rolling restart ends them, and is not urgent
cause-lookups-survived = { $log } shows the lookups both before and after a restart, so another restart alone may not end them. A stale replica can still list the removed store (tikv#18121)
cause-nodes-may-return = Until these nodes are removed, do not run `remove-tombstone` or `prune`. Without its Tombstone record, a node could start with its old data and cause split brain. The record does not stop a node that still runs, so keep a machine that TiUP cannot reach off the network until it is wiped
cause-keep-given-up-data = Keep these nodes’ data until the files show a leader for every Region
cause-maybe-evicted = An interrupted rolling restart can leave an evict-leader scheduler behind, and these files do not list the schedulers
cause-maybe-evicted-as-slow = PD may have evicted its leaders because it was slow, which these files do not rule out. A leader weight of 0 and the label property `reject-leader` have the same effect
cause-withheld-without-stores = A cure that removes stores or Regions is withheld, because the files lack the complete list of stores
cause-withheld-start = A cure is withheld, because it would start a store that was given up
cause-withheld-without-subject = A cure is withheld, because the files do not name the stores, nodes or tables for one of its steps
cause-rules-off = With `enable-placement-rules` off, PD does not repair a Region with a member on a store that it has no record of. It logs `lost the store`
cause-learner-in-the-way = PD has added a learner on store { $store } to replace a voter, but that learner is down. PD neither promotes nor replaces it while its store is running
cause-leftover-learners = Unfinished moves have left learners on the stores that could take the missing voters, and PD does not promote them. No new store is needed if you remove these with `pd-ctl operator add remove-peer REGION_ID STORE_ID`: { $learners }
cause-learner-place = Region { $region } on store { $store }
cause-long-down-learners = Learners have been down for over an hour, although other peers on their stores work
cause-voters-behind = Voters have fallen behind on stores that have not just started: { $stores }. The cause can be a cut network link or an overloaded store
cause-region-skipped = A recovery skips a Region if most of its voters are on living stores, even if those stores no longer have the voters. Such a Region cannot elect a leader
cause-maybe-split = PD also shows a gap for up to two seconds after a split. Run `pd-ctl region` again to rule that out
cause-compute-peers = These stores are TiFlash compute nodes, which cannot hold a replica, and crash when they get one (tiflash#9750): { $stores }
cause-compute-rules = These rules do not exclude `engine=tiflash_compute`, so PD adds peers on compute nodes: { $rules }
cause-node-without-store = PD has no store for these nodes: { $nodes }. Either they have never joined, or their Tombstones were erased. Never start the node of a store that was given up
cause-tiup-release = TiUP deploys { $deployed } on new nodes, but the stores run { $running }. PD refuses a store whose release is too old for the cluster
cause-marked-destroyed = { $store } is marked as physically destroyed, but still runs
cause-named-by-recovery = An unsafe recovery has given up { $store }, and PD no longer has the Tombstone that refused its start
cause-runs-unseen = A Tombstone only refuses a start. A process that still runs goes on serving, and PD does not show it
cause-some-tombstone-runs = { $log } is from a Tombstone that still runs, and does not say from which. Every Tombstone in the files was given up, so stop them all
cause-needs-given-up = By PD’s list, these Regions have no healthy majority without those stores, and may need a recovery after the stop: { $regions }
cause-given-up = { $store } was given up. Never start it again with its old data
cause-given-up-in-log = { $store } was given up, as { $log } shows. Never start it again with its old data
cause-only-logged = Only the logs show this recovery, so make sure that they are from this cluster. PD’s log lists the given-up stores after `Failed stores`, and tikv-ctl after `removing stores`
cause-no-heartbeat-since = The files show no heartbeat of { $stores } since the connections began to fail. PD shows a dead store as Up for 20 seconds
cause-drained = These stores have no replicas left, as is usual for a store that is Down or full: { $stores }. They can be started, unless somebody has removed them with `tikv-ctl unsafe-recover`
cause-epoch-behind = In { $log }, requests for Region { $region } keep having a newer epoch than the store. If PD’s epoch is ahead of the leader’s, PD ignores that leader and cannot move the Region. Compare `pd-ctl region { $region }` with `tikv-ctl raft region -r { $region }`
cause-pd-works = PD answers in these files, but the store does not reach it
cause-no-store-joined = A starting store does not reach PD. A new cluster is bootstrapped when its first store reaches PD
cause-found-no-data = { $log } shows that { $store } was started, and found no data. Another start helps only if its data directory can be brought back
cause-rule-stops-balancing = PD does not balance the replicas of a Region that lacks one for a rule, so new stores can stay empty
cause-reserved = Rule { $rule } needs another store, but PD adds none of its replicas to a store with { $labels }. That rules out { $stores }
cause-reserved-by-label = The label `{ $label }` reserves { $stores } for rules with a constraint on that label, and no such rule matches
cause-meets-no-constraints = The label constraints of every rule exclude { $stores }
cause-group-overrides = The rule group { $group } has `override` and the index { $index }, so PD ignores TiDB’s TiFlash rules for the keys that this group covers
cause-rule-overrides = The rule tiflash/{ $id } has `override`, so PD ignores TiDB’s TiFlash rules for the keys that this rule covers
cause-assumed-groups = The files do not show whether these rule groups override other rules: { $groups }. Add the output of `pd-ctl config placement-rules rule-bundle load --out=""`
cause-release-not-modelled = RegionScope has no model of { $release }, and judges it by another release. The real cluster may behave differently
cause-recovery-timed-out = The last recovery timed out without a report from { $stores }. A retry will wait again, unless it names those stores as failed
cause-named-store-ran = The last recovery named { $store } as failed, and then got a heartbeat from it. Keep that store stopped, and copy its data before another recovery: it may have the latest writes
cause-no-recovery-plan = In the last recovery, PD could not make a plan from the stores’ reports. Another one fails in the same way unless those reports change
cause-withheld-write-node = A cure is withheld, because it would add an ordinary TiFlash node to a disaggregated cluster. If you need another store, add a write node with `flash.disaggregated_mode: tiflash_write` and the cluster’s S3 settings, and diagnose again
damage-all-rows = All rows of { $tables } are lost: no replica was left, so empty Regions take their place
damage-some-rows = A range of the rows of { $tables } is lost: no replica was left, so an empty Region takes its place
damage-indexes = An empty Region takes the place of index entries of { $tables }. They can be rebuilt from the rows
damage-last-writes = The last writes to { $tables } may be missing, and so may those to other tables in the same Regions
damage-metadata = These Regions were created empty where TiDB keeps the definitions of its tables: { $regions }. A table whose definition is lost has to be restored whole. If TiDB does not start, restore all tables
damage-unknown = These Regions were created empty, and their data is lost: { $regions }. The files lack their keys, so any table may be affected
damage-outside = These Regions were created empty outside the known tables, and any data there is lost: { $regions }
damage-inner-tables = Any table or partition with one of these IDs lies inside the emptied keys, and has lost all its rows: { $ids }
damage-new-tables = Of these tables, one that was created after the recovery has lost nothing
ends-by-itself = It ends by itself
ends-usually-repair = PD usually begins this repair within minutes, and by default adds up to 15 replicas a minute to each store. These files do not show that the repair has begun. In ten minutes, save the files again, and compare them with these (give these as `--earlier`, or add the new ones on the page)
ends-usually-scale-in = A scale-in usually takes minutes to hours: by default, PD adds up to 15 replicas a minute to each TiKV store. These files do not show whether the scale-in is making progress. In ten minutes, save the files again, and compare them with these (give these as `--earlier`, or add the new ones on the page)
ends-usually-tiflash = Building a TiFlash replica usually takes minutes to hours: by default, PD adds up to 30 Regions a minute to each TiFlash store. These files do not show whether the replica is making progress. In ten minutes, save the files again, and compare them with these (give these as `--earlier`, or add the new ones on the page)
ends-usually-eviction = Let a running TiUP command finish. TiUP usually removes the scheduler within 15 minutes, once the store has restarted. If no TiUP command is running, remove the scheduler yourself
ends-usually-start = The store has just started, and its peers usually show as healthy within six minutes. Save the files again then, and check the network only if they are still down
ends-unknown-if-dead = These files do not show whether the store is still running
ends-not = It does not end by itself
ends-with-others = It ends when the other findings are resolved
ends-unknown = These files do not show whether it ends by itself. In ten minutes, save the files again, and compare them with these (give these as `--earlier`, or add the new ones on the page)
ends-unknown-when = These files do not show whether or when it ends
rebuild-starts = If nobody acts, PD starts to rebuild the replicas in about { $time }
rebuild-starts-by-default = With default settings, PD starts to rebuild the replicas in about { $time }
rebuild-due = PD should now rebuild the replicas, but these files do not show that it has begun
rebuild-under-way = { $count ->
    [one] PD is rebuilding the replicas, and has one Region left
   *[other] PD is rebuilding the replicas, and has { $count } Regions left
}
rebuild-done = PD has nothing left to rebuild: all replicas are on other stores
rebuild-voters-missing = No Region has a replica there any more, but Regions still lack voters: one has only { $count } of { $wanted }
rebuild-blocked = PD cannot rebuild the replicas by itself
rebuild-partly-blocked = PD cannot rebuild { $count } of the { $total } replicas by itself
rebuild-others-start = PD starts to rebuild the rest in about { $time }
rebuild-others-start-by-default = With default settings, PD starts to rebuild the rest in about { $time }
rebuild-others-now = PD can rebuild the rest now
rebuild-others-unknown = It is unknown whether PD can rebuild the rest: { $reason }
rebuild-unknown = It is unknown whether PD can rebuild the replicas: { $reason }
rebuild-unknown-files = the files are incomplete
rebuild-unknown-rules-off = `enable-placement-rules` is off
rebuild-unknown-fault = [{ $code }] may hold it up
rebuild-unknown-regions = it may not consider some of the Regions healthy enough
rebuild-unknown-room = the other stores have little room
rebuild-unknown-silence = the time of the last heartbeat is missing or implausible
rebuild-risks-writes = { $count ->
    [one] One more failure can stop reads and writes in one Region
   *[other] One more failure can stop reads and writes in some or all of { $count } Regions
}
rebuild-risks-tiflash = If one more TiFlash store fails, queries on TiFlash can fail for { $tables }

## Two samples

motion-heading = In the { $time } between the two samples
motion-nothing = No scale-in, scale-out or TiFlash replica is under way, and no peer has stayed behind
motion-none = The two samples cannot be compared. Each must list all stores and Regions, from a PD whose leader has not just changed, and the second must be newer than the first
motion-same-gaps = The same keys belong to no Region in both samples, so no late report will fill the gap. Clients cannot find those keys. Look for their Regions on the stores, with `tikv-ctl raft region`
motion-change = { $what }. { $pace }
motion-left = At this rate it ends in about { $time }
motion-stuck = It is stuck
motion-maybe-move = { $what }. A routine move can take that long, so compare samples that are ten minutes apart
motion-no-room = { $what }. There is no room for all the remaining data
motion-too-soon = The samples are less than a minute apart, which is too close to call it stuck
motion-scale-in = { $store } is being scaled in, and went from { $before } to { $after } replicas
motion-scale-out = { $store } is filling up, and went from { $before } to { $after } replicas. The average per store is { $average }
motion-not-filling = { $store } is not filling up, and still has { $after } replicas. The average per store is { $average }
motion-tiflash = The TiFlash replica of { $table } went from { $before }% to { $after }%
motion-peers = Of { $before } down or pending peers, { $left } are still behind
