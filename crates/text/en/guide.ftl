### The guide of the playground: verdicts, sentences, actions and waits

## The verdict

verdict-healthy = Healthy
verdict-degraded = Degraded
verdict-unavailable = Unavailable
verdict-with-reason = { $health }: { $reason }
verdict-balancing = balancing
verdict-splitting = splitting
verdict-merging = merging
verdict-lost = { $count ->
    [one] { $count } write lost
   *[other] { $count } writes lost
}
verdict-emptied = { $count ->
    [one] data of { $count } Region lost
   *[other] data of { $count } Regions lost
}
verdict-hopeless = no TiKV store is left, and the data is gone
verdict-no-findings = every Region has all its replicas
verdict-gap = some rows belong to no Region
verdict-no-majority = { $count ->
    [one] { $count } Region has no majority
   *[other] { $count } Regions have no majority
}
verdict-no-leader = { $count ->
    [one] { $count } Region has no working leader
   *[other] { $count } Regions have no working leader
}
verdict-stalled = { $count ->
    [one] writes hang in 1 Region
   *[other] writes hang in { $count } Regions
}
verdict-recovering = unsafe recovery is running
verdict-pd-silent = PD does not respond
verdict-dead-learners = dead learners block TiFlash for { $tables }
verdict-queries-fail = analytics on { $tables } fail
verdict-tiflash = TiFlash replica missing for { $tables }
verdict-tiflash-no-store = no TiFlash store is in service
verdict-tiflash-coming = TiFlash replica being built for { $tables }
verdict-tiflash-partial = TiFlash replicas incomplete for { $tables }
verdict-few-replicas = { $count ->
    [one] only { $count } TiKV replica instead of { $wanted }
   *[other] only { $count } TiKV replicas instead of { $wanted }
}
verdict-dead-members = { $count ->
    [one] { $count } dead replica is still listed
   *[other] { $count } dead replicas are still listed
}
verdict-stopped-members = { $count ->
    [one] { $count } replica is on a stopped store
   *[other] { $count } replicas are on stopped stores
}
verdict-offline-stuck = store { $store } stays Offline, because no other store can take its replicas
verdict-offline = store { $store } is being scaled in (Offline)
verdict-behind = { $count ->
    [one] { $count } Region has a replica that is behind
   *[other] { $count } Regions have a replica that is behind
}
verdict-unreported = { $count ->
    [one] PD has no report from { $count } Region
   *[other] PD has no report from { $count } Regions
}
verdict-tables = { $count } tables

## The reason for a verdict, where it has room for only 17 letters

reason-pd-silent = no answer from PD
reason-pd-empty = PD has no data
reason-pd-member = PD node down
reason-recovering = in recovery
reason-recovery-failed = recovery failed
reason-no-majority = no majority
reason-no-leader = no leader
reason-gap = Region missing
reason-unreported = PD lacks reports
reason-rejected = reports rejected
reason-disk-full = disk full
reason-low-space = low disk space
reason-given-up = removed store up
reason-address = bad address
reason-address-shared = shared address
reason-unregistered = store not in PD
reason-dead-learners = dead learners
reason-tiflash-missing = TiFlash not ready
reason-tiflash-behind = TiFlash behind
reason-few-replicas = too few replicas
reason-store-silent = store unreachable
reason-dead-members = dead replicas
reason-behind = replicas behind
reason-offline = scaling in
reason-rule = rule not met
reason-slow = a store is slow
reason-network = network fault
reason-cut-from-pd = cut off from PD
reason-cut = network link cut
reason-dropped = messages dropped
reason-delayed = messages delayed
reason-blacklisted = store blacklisted
reason-lookups = lookups fail
reason-start-refused = start refused
reason-crashed = a store crashed
reason-halted = scheduling halted
reason-limit-zero = a PD limit is 0
reason-evicted = leaders evicted
reason-members-differ = PD nodes differ
reason-stuck = copying is stuck

## The headline

guide-intro = A simulated TiKV cluster. Break it and see why.
guide-undone = You undid "{ $done }".
headline = { $clause }.
headline-in = In { $release }, { $clause }.
state-no-majority = { $count ->
    [one] one Region has no majority, so its writes stop
   *[other] { $count } Regions have no majority, so their writes stop
}
state-no-leader-elsewhere = { $count ->
    [one] another Region needs a new leader
   *[other] { $count } other Regions need a new leader
}
state-no-leader = { $count ->
    [one] Region { $region } needs a new leader
   *[other] { $count } Regions need a new leader
}
state-first-write = { $count ->
    [one] writes to Region { $region } can resume at your app's next retry
   *[other] writes to { $count } Regions can resume at your app's next retry
}
state-recovery-failed = unsafe recovery has failed, and writes are still blocked
state-pd-silent = without PD, your app can neither read nor write
state-lookups = { $from } keeps asking for the address of { $to }
state-dead-learners = writes work, but dead learners are still members
state-degraded = writes go on, but the cluster has a fault
state-few-replicas = writes go on, with { $count } of { $wanted } replicas
state-stopped-members = { $count ->
    [one] writes go on, although one replica is unavailable
   *[other] writes go on, although { $count } replicas are unavailable
}
state-merged = Region { $region } was merged into Region { $target }
state-recreated = Region { $region } is lost, and an empty one took its place
state-healthy = the cluster is healthy
guide-store = store { $store }
guide-listed-stores = stores { $stores }
guide-table = table { $name }
guide-pair = { $first } and { $second }
guide-stores = { $count ->
    [one] { $count } store
   *[other] { $count } stores
}
guide-stopped-voters = the stopped voters

## The sentence under a cluster: two lines at most

now-healthy = A Region is a slice of a table. Its leader takes each write and copies it to the other stores.
now-vanished = That Region no longer exists, so the picture shows the whole cluster.
now-hopeless = Unsafe recovery needs at least one surviving TiKV store.
now-no-majority = A write needs a majority of the voting replicas.
now-all-lost = { $count ->
    [one] { $sentence } Each release lost { $count } write.
   *[other] { $sentence } Each release lost { $count } writes.
}
now-lost = { $count ->
    [one] { $sentence } { $count } write is lost.
   *[other] { $sentence } { $count } writes are lost.
}
now-lost-in-all-regions = { $count ->
    [one] { $sentence } The cluster lost { $count } write in all.
   *[other] { $sentence } The cluster lost { $count } writes in all.
}
now-release-lost = { $count ->
    [one] { $sentence } { $release } lost { $count } write.
   *[other] { $sentence } { $release } lost { $count } writes.
}
now-repaired = Every Region has all its replicas, and no dead replica is left.
now-event = { $event }.
now-elected = { $store } won the election in Region { $region }: a majority of the voters made it the leader.
now-new-replica = Region { $region } has a new, empty replica on { $store }. The leader sends it a snapshot of the data.
now-snapshot = The replica of Region { $region } on { $store } got its data from a snapshot. From now on, it receives each new write.
now-started = { $store } started with an empty address cache. It asks PD for the address of each store that it needs.
now-tombstone = { $store } is now a Tombstone: PD has removed it from the cluster for good.
now-appended = The leader on { $store } added the row to its log as entry { $index }. It waits until a majority of the voters has it.
now-committed = { $learners ->
    [0] A majority of the voters has entry { $index }, so the write is committed.
   *[other] A majority of the voters has entry { $index }, so the write is committed. Learners do not count.
}
now-election = Writes need a leader. A follower starts an election after 10 to 20 seconds without hearing from a leader.
now-first-write = Your app keeps retrying. Its outage ends when the first write succeeds.
now-pd-silent = Writes and most reads need a timestamp from PD. PD works only while more than half of its nodes are running.
now-collect = PD marks the failed stores as Tombstone (this does not stop their processes). It asks the other stores which replicas they have.
now-collect-detected = PD asks every store that it knows to list its replicas. Unknown and removed stores count as failed.
now-destroy = Some TiFlash learners have newer writes than any surviving voter. A learner cannot lead, so recovery destroys them.
now-force = In each Region without a majority, PD makes the survivor with the newest log the leader.
now-demote = The forced leaders turn the failed voters into learners, which have no vote. The survivors are then a majority again.
now-create-empty = Some key ranges have no replica left. Recovery creates empty Regions for them: their data is lost.
now-exit-force = The forced leaders step down, and the Regions hold regular elections.
now-behind = Some replicas are behind their leader. They need the missed log entries or a snapshot to catch up.
now-unreported = PD learns about a Region only from its leader's reports. For some Regions, PD has not accepted a report yet.
now-lookup-loud = { $store } asks for the address of { $target } every 5 s, and PD answers “not found”. { $store } logs an error each time.
now-lookup-quiet = { $store } keeps asking for the address of { $target }, and PD answers “not found”. { $store } logs a warning only once a minute.
now-lookup-orphaned = No Region needs { $target } any more, yet { $store } keeps asking PD for its address until it is restarted.
advice-after = { $sentence } { $advice }
advice-start = Start { $stores } again.
advice-start-or-recover = Start { $stores } again. Unsafe recovery is the last resort: it can lose writes.
advice-links = Restore the links. No data is lost.
advice-wait-for-removal = Wait for the removal before you set the replica count again.
advice-recover-or-backup = Run unsafe recovery or restore a backup. Both can lose writes.
advice-recover-again = Run unsafe recovery again with every failed store, or restore a backup.
advice-backup = Only a backup can help now. In this simulation, you can also undo or start over.

## Actions

choice-stop = Stop { $stores }
choice-start = Start { $stores }
choice-restart = Restart { $stores }
choice-resume = Resume { $stores }
choice-resume-apply = Let { $store } apply writes
choice-fail-zone = Fail zone { $zone }
choice-fail-group = Fail { $kind } { $name }
choice-own-cluster = Break your own cluster…
choice-reconnect = Restore the cut links
choice-restore-link = Restore the link
choice-start-pd = Start PD
choice-stop-pd = Stop PD
choice-stop-pd-member = Stop { $member }
choice-recover = Run unsafe recovery
choice-upgrade-and-recover = Upgrade, then recover
choice-tiflash-for = { $count ->
    [one] Set { $count } TiFlash replica for { $tables }
   *[other] Set { $count } TiFlash replicas for { $tables }
}
choice-tiflash-again = Set TiFlash replicas of { $tables } again
choice-tiflash-fewer = Reset TiFlash replicas of { $tables } to { $count }
choice-add = { $count ->
    [one] Add a { $engine } store
   *[other] Add { $count } { $engine } stores
}
choice-add-in-new-zones = { $count ->
    [one] Add a { $engine } store in a new { $kind }
   *[other] Add { $count } { $engine } stores, each in a new { $kind }
}
choice-lose-records = Make PD lose its records
choice-rebuild-pd = Rebuild PD with the old cluster ID
choice-pd-from-survivor = Rebuild PD from its surviving member
choice-deploy-pd = Deploy a new PD
choice-replace-pd-members = { $count ->
    [one] Replace PD's lost member
   *[other] Replace PD's { $count } lost members
}
choice-remove-learners = Remove the dead learners
choice-write = Write a row
choice-isolate = Isolate from the network
choice-lose-disk = Lose the disk
choice-lose-for-good = Lose for good
choice-scale-in = Scale in
choice-cancel-scale-in = Cancel the scale-in
choice-split = Split Region { $region }
choice-merge = Merge it into Region { $target }
choice-merge-neighbor = Merge it into a neighbor
choice-remove = Remove this replica
choice-lead = Make it the leader
experiment-stop-leader = Stop the leader, { $store }
experiment-stop-leader-question = Who takes over, and how soon?
experiment-isolate-leader = Cut the leader off
experiment-isolate-leader-question = What happens to the writes that it still accepts?
experiment-stop-tiflash-question = Do analytics go on?
experiment-fill-disk = Fill the disk of { $store }
experiment-fill-disk-question = Can a store be Up and refuse writes?
experiment-stop-pd-question = Do writes work without PD?
experiment-forget-store = Stop { $store } and make PD forget it
experiment-forget-store-question = PD is rebuilt, and the other stores restart. How do they find each other?
experiment-lose-majority-question = What still works without a majority?
experiment-tried = ✓ Tried
disabled-no-layers = Not in this view.
disabled-store-stopped = The store is stopped.
disabled-zone-stopped = No store runs in this zone.
disabled-store-gone = The store has left the cluster.
disabled-no-record = PD has no record of the store.
disabled-machine-lost = The machine is gone for good.
disabled-disk-lost = The disk is already lost.
disabled-disk-filled = The disk is already filled.
disabled-pd-silent = PD does not respond.
disabled-no-leader = The Region has no working leader.
disabled-no-neighbor = This is the only Region of its table.
disabled-no-majority = The Region has already lost its majority.
disabled-no-spare-voter = The Region would lose its majority.
disabled-replica-absent = This replica is not running.
disabled-last-member = This is the last replica of its Region.
disabled-few-tiflash = Each replica needs a TiFlash store of its own, and too few are in service.
bar-fail = Fail something
bar-recovery = Unsafe recovery
bar-tiflash = TiFlash replicas
bar-next = Suggested next:
bar-watch = Watch what happens…
bar-start-over = Start over
bar-no-repair = No repair found: start over
bar-no-failure = Every store is running. Unsafe recovery is for stores that have failed for good, so stop some first.
bar-recovery-needless = Every Region still has its majority, so nothing needs unsafe recovery. That command is the last resort and removes the stopped stores for good.
bar-anyway = { $action } anyway
bar-nothing = No action is available here.
bar-busy = The last action has not finished yet. Let the cluster run for a moment.
bar-commands = Commands that ran
guide-more = More
guide-open-region = Zoom in on this Region
guide-slow-link = Messages to this store arrive late or not at all, so its replicas lag behind their leaders. Writes do not wait for this store as long as the other voters are a majority.
guide-refused = Refused
guide-partly-done = Took effect, then failed
guide-refused-in = Refused in { $release }
click-outside = Nothing changed in { $release }
click-outside-run-in = Commands go only to { $release }. To change that, select Tools > Run in.
click-outside-exercise = The exercise is to repair { $release }, so commands go only there.
guide-cached = Store { $from } caches the address of store { $to } for 60 seconds. If it has to connect after that, it asks PD again.

## Time

awaited-pd = { $time } left until PD has a leader
awaited-recovery = Recovery is running
awaited-election = Waiting for leader elections
awaited-disconnected = { $time } left until PD marks store { $store } Disconnected
awaited-replicas = Waiting for PD to adjust replicas
awaited-reports = Waiting for Regions to report to PD
awaited-down = PD waits { $time } more for store { $store }, then marks it Down
pace-skip = Skip
pace-skip-minute = Skip 1 min
pace-wait-length = { $minutes } min
pace-slowed = Slow motion
pace-resting = Paused while idle
pace-auto = Auto
pace-undo = Undo

## Goals of exercises

goal-store-up = Store { $store } is in service (Up)
goal-store-not-up = Store { $store } is taken out of service
goal-store-offline = Store { $store } is being scaled in (Offline)
goal-store-not-offline = Store { $store } is no longer stuck in its scale-in (Offline)
goal-store-removed = Store { $store } is removed from the cluster (Tombstone)
goal-store-not-removed = Store { $store } is not marked as removed (Tombstone)
goal-store-unknown = Store { $store } is gone from PD's records
goal-store-known = PD has a record of store { $store }
goal-recovery-failed = Unsafe recovery has failed
goal-blacklisted = Store { $by } has stopped looking up store { $store }
goal-dead-peers = { $count ->
    [one] At least { $count } dead replica is listed
   *[other] At least { $count } dead replicas are listed
}
goal-lookups = { $count ->
    [one] At least { $count } address lookup has failed
   *[other] At least { $count } address lookups have failed
}
goal-loops = { $count ->
    [one] At least { $count } unneeded address lookup keeps repeating
   *[other] At least { $count } unneeded address lookups keep repeating
}
goal-leaderless = At least one Region has no leader
goal-running = Running: store { $stores }
goal-down = PD marks store { $stores } as Down
goal-writable = All rows of { $table } can be written
goal-split-brain = A Region has two leaders
goal-tiup = TiUP has finished
goal-at-least = at least { $count }
goal-at-most = at most { $count }
goal-leaders = Leaders on store { $store }: { $bound }
goal-regions = Regions on store { $store }: { $bound }
goal-tiflash-progress = TiFlash progress of { $table }: { $bound }%
goal-disk = Disk usage of store { $store }: { $bound }%
goal-failed-writes = Failed writes: { $bound }
goal-errors = Statements that failed with error { $code }: { $bound }
goal-pd-member = PD member { $members } runs
goal-pd-leader = PD has a leader
goal-pd-members = Running PD members: { $bound }
goal-lost-writes = Lost writes: { $bound }
goal-not = This is not the case: { $goal }

## Disks

verdict-no-space = { $count ->
    [one] 1 Region has too few voters with disk space
   *[other] { $count } Regions have too few voters with disk space
}
now-no-space = A write needs free disk space on the leader and on a majority of the voters, which must be reachable. Otherwise TiKV refuses it.
choice-fill-disk = Fill the disk
choice-free-disk = Free the disk
choice-free-disks-of = { $count ->
    [one] Free the disk of { $stores }
   *[other] Free the disks of { $stores }
}
choice-speed-up-disk = Make the disk of { $store } fast again
choice-reload = Restart the stores one by one
choice-reset-tiflash-with-wait = Remove TiFlash replicas, wait, add them back
choice-resume-scheduling = Resume scheduling
choice-give-up = Remove { $stores } for good
choice-raise-limit = Raise the schedule limit
choice-remove-scheduler = Remove the scheduler
choice-delete-stored-region = Delete PD's old record
choice-add-learners = Add the missing learners
choice-remove-members = Remove the dead replicas
choice-cure = Repair: { $finding }
choice-in-release = { $action } (only { $release })

## The view of a scene

view-distance = Distance
view-one-region = One Region
view-key-ranges = Key ranges
view-whole-cluster = Whole cluster
view-messages = Messages
view-region = Region
view-ranges = Ranges
view-cluster = Cluster
view-layers = Layers
layer-messages = Moving messages
layer-logs = Raft logs
layer-raft = Terms and indexes
layer-caches = Address caches
layer-disks = Disks
layer-counts = Replicas per store
layer-components = TiDB and PD’s members
layer-both = Releases side by side

## The tour

tour-progress = Step { $step } of { $count }
tour-skip = Skip ahead
tour-basics = New to TiKV? Start with the basics
tour-others = Do something else
tour-return = Back to the tour
tour-story-return = Back to the story
tour-to-ending = What went wrong?
tour-to-causes = Back to the three causes
tour-ending = You have reproduced tikv#18440.
tour-ending-all = You have seen all three causes of tikv#18440.
tour-seen = The real incident had three causes. You have seen { $count } of them.
tour-seen-all = Each has a repair that works today.
tour-repair = Repair it yourself
tour-next = Next: see it happen
tour-see = See it happen
tour-again = See it again
tour-without-link = Try it without the slow link
tour-course = Take the course
