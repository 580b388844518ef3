### The diagnosis of a real cluster

## Verdict

diagnosis-healthy = Healthy. No fault was found in these files
diagnosis-unknown = Unknown. These files are not enough to say how the cluster is
diagnosis-degraded = Degraded: { $finding }
diagnosis-unavailable = Unavailable: { $finding }
diagnosis-has-majority = Every Region has its majority. Do not run `unsafe remove-failed-stores`
diagnosis-see-plan = `regionscope plan` with the same files shows what a recovery would lose, table by table
diagnosis-problems = Problems with the files
diagnosis-unchecked = Not checked. Add what these commands print
diagnosis-needed = needed for a verdict
diagnosis-stores = Stores
diagnosis-regions = Regions ({ $count })
diagnosis-tables = Tables
diagnosis-evidence = Evidence
diagnosis-why = Why
diagnosis-course = Outlook
diagnosis-release = Release
diagnosis-incident = Incident
diagnosis-more-steps = … and { $more } more steps. `--json` lists all
severity-note = Note
subject-stores = the stores and their states
subject-regions = the Regions with their members
subject-tiflash = the TiFlash replicas that tables ask for
subject-placement = the placement rules
subject-disks = disk space
subject-limits = the schedule limits
subject-schedulers = the schedulers
subject-logs = address lookups and connections, which only TiKV’s logs show

## Evidence

evidence-store = { $store } is { $state }
evidence-store-silent = { $store } is { $state }, and has sent no heartbeat for { $time }
evidence-store-removed = Store { $id } is not in PD’s list: it is Tombstone, or its record was erased
evidence-store-erased = PD has no record of store { $id }
evidence-space = { $store } has { $available } GiB of { $capacity } GiB available
evidence-slow = { $store } has the slow score { $score }
evidence-voters = The worst Region has { $count } of { $wanted } voters
evidence-table = { $table } asks for { $count }: AVAILABLE { $available }, PROGRESS { $progress }
evidence-setting = `{ $name }` is { $value }
evidence-scheduler = `pd-ctl scheduler show` lists evict-leader-scheduler
evidence-log = { $file }, { $count ->
    [one] one line
   *[other] { $count } lines
}: { $message }
evidence-more = … and { $more } more
log-store-not-found = `resolve store address failed`. PD has no record of store { $store }: `store remove-tombstone` or `pd-recover` has erased it, or it has not registered yet
log-store-tombstone = `resolve store address failed`. TiKV takes store { $store } for a Tombstone. Once is normal if that store was removed
log-resolve-failed = `resolve store address failed`. PD gave no answer about store { $store }
log-connect-failed = the connection to store { $store } fails
log-destroyed-peer = the store gets messages for a peer of Region { $region } that it has destroyed
log-snapshot-canceled = a snapshot of Region { $region } is canceled
log-disk-full = TiKV finds its disk full
log-refused-as-tombstone = the store is Tombstone. Keep its data until every Region has a leader. Then deploy a new store in its place
log-duplicate-address = another store has this address. Wait until that one is Tombstone, or use another port
log-cluster-id = the store has another cluster ID than PD. If PD has lost its data, restore the ID with `pd-recover`. Do not delete the store’s data
log-pd-unreachable = the starting store cannot reach PD
log-panic = a fatal error ended the process
log-operator-timeout = an operator on Region { $region } timed out
log-tombstone-kept = PD does not remove the record of store { $store }
log-tiflash-not-ready = TiDB waits for the TiFlash replica of { $table }

## Causes

cause-few-stores = Too few { $engine } stores: each replica needs a store of its own, and rule { $rule } asks for { $count }
cause-constraints = Rule { $rule } asks for { $count } replicas on stores with { $constraints }, and too few stores have these labels
cause-isolation = Rule { $rule } has `isolation-level` { $level }: each of its { $count } replicas needs a { $level } of its own, and no store is left in another one
cause-low-space = The only stores that could take the replicas are past `low-space-ratio`: { $stores }
cause-checker = A store would meet rule { $rule }, but the rule checker of this release does not use it (pd#7185, pd#7808)
cause-limit = `replica-schedule-limit` is 0, so PD adds and removes no replica
cause-halted = `halt-scheduling` is set, so PD adds and removes no replica
cause-unavailable = PD cannot change Regions without a leader: { $regions }
cause-silent = These stores do not report to PD: { $stores }
cause-may-serve = These files show what PD knows. If the silent stores run and only fail to reach PD, the Regions may still serve the clients that know their leaders
cause-no-tiflash = Queries on TiFlash fail meanwhile for these tables: { $tables }
cause-no-rule = PD has no placement rule for the TiFlash replicas of these tables: { $tables }
cause-behind-offline = PD adds a TiFlash learner only after it has moved the Region’s peer off an Offline store
cause-kept = PD keeps these members, since it does not find the Regions healthy
cause-tombstone-by-mistake = These stores are Tombstone with voters, although the recovery did not name them: { $stores }. PD took them for empty
cause-maybe-tombstone-by-mistake = These stores are Tombstone, although the recovery did not name them: { $stores }. If one was Offline during the recovery, PD took it for empty, and it has the last voters of the missing Regions. Keep its data
cause-moves-time-out = PD’s operators time out. Check the disks and the network of the stores that receive the replicas
cause-tiflash-ahead = The recovery has destroyed a TiFlash learner, and on this release the new leader waits for it. The same recovery would fail again
cause-members-left = Regions still have members there: { $regions }. A restart ends the lookups only after these are removed
cause-maybe-network = If no unsafe recovery has run, check first that the TiKV stores reach this TiFlash store: a broken network looks the same in these files
cause-restart-unsafe = No restart is advised now, since Regions would become unavailable during it
cause-confirm-refused = PD’s log confirms this with `region is stale`. If no unsafe recovery has run, these Regions have simply lost their majority
cause-assumed-rules = The placement rules were not given, so the usual ones are assumed
ends-by-itself = It ends by itself
ends-not = It does not end by itself
ends-with-others = It ends when the other findings are resolved
ends-unknown = These files do not show whether it ends by itself. Save them again in ten minutes
bug-fixed = { $issue } is fixed in { $fixed }
bug-fixed-elsewhere = { $issue } is fixed in no release of the { $line } line. { $fixed } has the fix
bug-open = { $issue } is fixed in no release

## Cures

cure-first = What to do
cure-instead = Or instead
cure-if-lost = Only if the data of these stores ({ $stores }) is lost for good
wait-up = Wait until PD shows the stores as Up
wait-tombstone = Wait until PD has moved all replicas
wait-learners-gone = Wait until PD has removed every TiFlash learner of these tables. Going on earlier keeps the dead ones
wait-tiflash = Wait until the TiFlash replica is complete
wait-no-recovery = Wait until PD has a new leader
until-true = Repeat this until it prints `true`
until-row = Repeat this until it returns a row
until-says = Repeat this until it says “{ $words }”
step-start-stores = Start the stores. If a process already runs, check its network and its log
step-cancel-delete = Keep the store in the cluster. It can be scaled in again later
step-show-operators = See which operators run: they go on during the recovery. `pd-ctl operator remove REGION_ID` ends one
step-remove-failed-stores = Give up the failed stores, all at once. Writes that only they have are lost. Never start them again with their old data
step-auto-detect = Give up every store that PD has no record of. Writes that only they have are lost. Never start them again with their old data
step-show = Wait for the recovery. If it fails, stop here and diagnose again
step-set-tiflash-replica = Ask for as many TiFlash replicas as before
step-fewer-tiflash-replicas = Ask for { $count } in place of { $before }: there are no TiFlash stores for more
step-remove-tiflash-replicas = Remove the TiFlash replicas. Queries on TiFlash fail until new ones are complete
step-check-table = Compare the rows with the indexes
step-and-until = { $note }. { $until }
commands-wait = Lines that begin with # are SQL or have to wait: run them one by one, as their notes say
step-await-regions = The recovery has cleared PD’s Region cache. Wait until all leaders have reported again
step-restart = Restart these stores at once. Their Regions are unavailable for some seconds
step-reload = Restart the TiKV stores one by one
step-reload-tiflash = Only if a TiFlash store logs the same, restart it, too. Queries that need its replicas fail meanwhile
step-upgrade = Upgrade. TiUP has to reach every machine: remove dead ones from its topology first, with `tiup cluster scale-in --force`
step-delete = Take the store offline, so that PD replaces its replicas now. Never start it again with its old data
step-topology = Describe the new stores. Put in their hosts, and the directories that your cluster uses
step-scale-out = Add them
step-remove-peer = Remove the member that will never answer. PD adds a new one if a rule asks for it
step-add-learner = Add the learner by hand
step-setting = Restore PD’s default, unless somebody needs it so for now
step-remove-evict = Remove the scheduler, unless a restart of that store is under way
step-forget = Delete PD’s copy of the Region. Stores keep their data, and a living leader reports it again
step-forget-cached = Delete the Region from PD’s cache. Before 7.3, repeat this after each restart of PD
step-erase-tombstones = Erase the Tombstone records, so that the store can register again. Never start the stores that the recovery named
step-resign = End the recovery by moving PD’s leader. If PD has only one member, restart it instead
step-free-disk = Free space on the disks of these stores ({ $stores }), or enlarge them. Old logs are the usual candidates. Never delete files in the data directory
step-check-network = Check that the other stores reach these at their addresses, in both directions: { $stores }
step-pause-writes = Pause the writes to these tables for a minute
step-save = Save this, and diagnose it together with these files
step-display = See which nodes are up

## Is it safe to do this now?

before-safe = Safe: { $command }
before-unsafe = Unsafe: { $command }
before-unknown = Unknown whether this is safe: { $command }
before-unsupported = expected a command that stops or restarts stores or a host, scales in, removes Tombstones or sets TiFlash replicas, such as “tiup cluster restart NAME -N HOST:PORT”, “restart host HOST” or “pd-ctl store delete 4”
before-incomplete = The files do not show all stores and all Regions with their down and pending peers
before-no-such-node = No store in these files matches { $node }
before-pd = The command also affects PD’s members, which are not checked
before-pd-unlisted = The command also affects PD’s members. Add what `tiup cluster display` prints, which lists them
before-pd-keeps-majority = PD keeps { $left } of its { $all } members
before-pd-loses-majority = PD would have { $left } of its { $all } members, which is no majority. The command affects { $nodes }
before-host = Only the stores on the host are checked. If it may run PD, add what `tiup cluster display` prints
before-recovering = Unsafe recovery is running, and needs every living store
before-crashed = A log shows that a store has crashed, and not which. Find that store and the cause first
before-no-restart = It restarts nothing. The new files take effect when each node restarts
before-loses-majority = { $count ->
    [one] One Region
   *[other] { $count } Regions
} would have no majority of healthy voters without { $stores }: { $regions }
before-last-tiflash = { $count ->
    [one] One Region
   *[other] { $count } Regions
} would have no TiFlash replica without { $stores }, so queries on TiFlash would fail: { $regions }
before-changing = PD is changing the voters of these Regions, or knows no leader of them. Ask again when that is over: { $regions }
before-may-serve = PD does not hear from { $stores }, which may serve all the same. If no process runs there, the command does no harm. Otherwise these Regions need it: { $regions }
before-keeps-majority = Without { $stores }, every Region keeps a majority of healthy voters, and a TiFlash replica if it has one
before-keeps-majority-each = Every Region keeps a majority of healthy voters while one of these is away: { $stores }
before-forced = `--force` deletes the data of a living store before PD has copied it: { $stores }
before-forced-silent = `--force` deletes the data of { $stores }, which is not Down yet and may only fail to reach PD. Scale in without `--force`, or wait until it is Down
before-forced-deletes = `--force` deletes the store’s data at once
before-stays-offline = The store would stay Offline
before-doubtful-targets = PD may wait for these stores to take replicas or leaders, and they are silent, unreachable or full: { $stores }. Repair them first
before-no-room = The stores that would take the replicas have { $room } GiB left below `low-space-ratio`, and { $needed } GiB have to move
before-rules-unknown = The stores have labels, and the placement rules were not given. Add what `pd-ctl config placement-rules show` prints
before-space-unknown = The space on the stores was not given. Add what `pd-ctl store` prints
before-drains = PD’s rule checker finds a place for every replica of { $stores }
before-waits = It would have to wait. { $cause }
before-members-on-tombstones = Regions still have members on these removed stores: { $stores }. Without the records, other stores look up their addresses without end
before-no-members = No Region has a member on a Tombstone
before-stop-tombstones = Stop the Tombstones’ processes two minutes earlier, or other stores may keep looking up their addresses (tikv#17875)
before-no-such-table = The files do not name exactly one table { $table }. Add what this prints: { $query }
before-drops-replicas = Queries on TiFlash fail from then on, and new replicas have to be copied again
before-no-change = It changes nothing: the table asks for { $count } already, and every replica is complete
before-table-healthy = Every Region of the table has a leader, and all its members are healthy
before-few-tiflash-stores = Each replica needs a TiFlash store with free space. Replicas: { $count }. Such stores: { $stores }
