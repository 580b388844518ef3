### The simulated cluster: refusals, events, commands and terms

## Refusals that no real tool words

refused-unknown-store = this cluster has no store { $store }
refused-unknown-address = this cluster has no node { $address }
refused-stopped = store { $store } is already stopped
refused-running = store { $store } is already running
refused-tombstone = store { $store } cannot start: PD answers it "store is tombstone"
refused-disk-in-use = store { $store } is running; only a stopped store can lose its disk
refused-experiment = `unsafe remove-failed-stores` is not simulated before 6.1. It is experimental in 5.3 to 6.0, and older releases do not have it
refused-voter-on-tiflash = store { $store } is a TiFlash store. PD would try to put a voter there, which is not simulated
refused-pd-running = PD is already running
refused-member-running = PD member { $member } is already running
refused-member-stopped = PD member { $member } is already stopped
refused-no-member = PD has no member { $member }
refused-pd-disks = PD is running; only a stopped PD can lose its disks
refused-other-cluster = PD has another cluster's ID, so no store talks to it
refused-no-voter = store { $store } cannot start: Region { $region } on its disk has no voter
refused-alloc-id = IDs up to { $least } are in use; `--alloc-id` has to be { $least } or more
refused-both-sides = store { $store } is on both sides; name two groups without a common store
refused-pd-twice = pd is on both sides
refused-raft-with-pd = no Raft message passes between a store and pd
refused-rate = { $percent }% is too high; the maximum is 100%
refused-paused = store { $store } is already paused
refused-not-paused = store { $store } is not paused
refused-apply-paused = store { $store } has already stopped applying Raft logs
refused-apply-runs = store { $store } is already applying Raft logs
refused-bootstrap = store { $store } is empty and would create a new cluster on this PD
refused-address = store { $by } already listens on { $address }
refused-exists = the store ID { $store } is in use or was used before
refused-replaced = store { $store } lost its disk; its machine now runs store { $by }

## What to know about what was refused: facts, and commands that show something

instead-help = To list the commands, run `help`.
instead-other-arguments = The command is spelled correctly, but the tool does not accept these arguments.
instead-half-width = The line has a full-width character, such as a colon or comma from a Chinese input method. Commands need the ASCII one.
fact-and-command = { $fact } { $command }
instead-list-stores = To list the stores, run `pd-ctl store`.
instead-list-addresses = To list the addresses, run `tiup cluster display`.
instead-see-processes = To see which processes are running, run `tiup cluster display`.
instead-see-faults = To see the faults in effect, run `faults`.
instead-tombstone-stays = A Tombstone is a store that PD has removed for good. PD does not let it register again.
instead-tombstone-stays-command = To see the state of the store, run `pd-ctl store …`.
instead-two-groups = The two groups cannot have common members.
instead-link-of-pd = Stores and PD exchange no Raft messages.
instead-at-most-all = The maximum is 100%.
instead-pd-leader = PD answers only while it has a leader.
instead-pd-leader-command = To see the faults in effect, run `faults`.
instead-strict-labels = With strictly-match-label, a store must have every location label and no other label.
instead-strict-labels-command = To see the location labels, run `pd-ctl config show replication`.
instead-other-address = Two stores cannot use the same address.
instead-other-address-command = To list the addresses, run `pd-ctl store`.
instead-other-id = A store ID is never used twice.
instead-other-id-command = To list the stores, run `pd-ctl store`.
instead-id-now = To find the current ID of the store, run `pd-ctl store`.
instead-cluster-id = A store joins only a PD that has the same cluster ID. An ID from `pd-recover` takes effect when PD restarts.
instead-empty-pd = `--from-old-member` needs a PD that has its old data. `--cluster-id` with `--alloc-id` is for an empty PD.
instead-larger-id = `--alloc-id` must be larger than all IDs in use.
instead-list-tables = To list the databases and tables, run `SELECT DISTINCT DB_NAME, TABLE_NAME FROM information_schema.tikv_region_status;`.
instead-list-rules = To see the placement rules that the policies create, run `pd-ctl config placement-rules show`.
instead-create-policy = There is no placement policy of that name. It has to be created first.
instead-member-runs = PD is still running. It counts as running while any of its members runs, even without a leader.
instead-policy-options = TiDB checks each option of a policy, and how they combine. For example, `CONSTRAINTS` excludes `REGIONS`, and `REGIONS` must include the `PRIMARY_REGION`.
instead-match-labels = PD accepts a placement rule only if some store has the labels that the rule asks for. If that store also has the label `exclusive`, or a label that begins with `$`, the rule has to name that label too.
instead-list-labels = To see the labels of the stores, run `pd-ctl store`.
instead-split-evenly = A split creates at most 1000 Regions, with at least 1000 rows each. The upper bound must be larger than the lower one.
instead-voter-needed = Raft needs at least one voter in each Region. Learners do not count.
instead-ask-less = The maximum is `1000/s`.
instead-name-stores = The command takes the IDs of all stores that can never return, including TiFlash.
instead-name-stores-command = To see the state of the stores, run `pd-ctl store`.
instead-await-recovery = To see the progress of the recovery, run `pd-ctl unsafe remove-failed-stores show`. `help unsafe` says when it times out.
instead-other-release = Not every release supports this.
instead-begin-recovery = No recovery is running.
instead-only-silent = PD accepts an Up store as failed only after 20 s without a heartbeat from it.
instead-leave-regions = PD keeps a Tombstone store's record as long as it still counts Regions on that store.
instead-leave-regions-command = Look for the store among the peers in `pd-ctl region`.
instead-only-up = PD places replicas only on stores that are Up.
instead-only-up-command = To see the state of the stores, run `pd-ctl store`.
instead-not-itself = The store that you run this command on cannot be one of the failed stores.
instead-only-stopped = `tikv-ctl` can open the data only while the store is stopped.
instead-only-stopped-command = To see which processes are running, run `tiup cluster display`.
instead-remove-peer-first = This command is only for a peer that PD has already removed from its Region.
instead-remove-peer-first-command = To see the members, run `pd-ctl region …`.
instead-store-without-keys = The store must have no replica with these keys. Recreate a Region only if it has lost all its replicas.
instead-only-offline = A scale-in can be canceled only while the store is Offline.
instead-only-offline-command = To see its state, run `pd-ctl store …`.
instead-gone-already = The store has already been taken offline for good.
instead-enough-stores = At least `max-replicas` stores must stay Up.
instead-enough-stores-command = To see the stores, run `pd-ctl store`. To see the setting, run `pd-ctl config show replication`.
instead-roles = With placement rules, PD needs to know the role of each peer.
instead-list-regions = To list the Regions in PD’s cache, run `pd-ctl region`.
instead-members = To see which stores have a replica of the Region, run `pd-ctl region …`.
instead-await-operator = A Region can have only one operator at a time.
instead-await-operator-command = To see it, run `pd-ctl operator check …`.
instead-list-operators = To list the running operators, run `pd-ctl operator show`.
instead-await-change = A membership change of the Region is still in progress.
instead-await-change-command = To see its peers, run `pd-ctl region …`.
instead-mend-peers = All replicas of the Region must be healthy for this.
instead-mend-peers-command = To list the Regions with unhealthy replicas, run `pd-ctl region check down-peer` and `pd-ctl region check pending-peer`.
instead-neighbour = The two Regions must be adjacent.
instead-neighbour-command = To list the Regions by key, run `pd-ctl region scan`.
instead-only-voters = Only a voter can be leader, and a Region always keeps a voter.
instead-only-voters-command = To see its peers, run `pd-ctl region …`.
instead-list-schedulers = To list the running schedulers, run `pd-ctl scheduler show`.
instead-scheduler-absent = PD is not running that scheduler, or not for that store.
instead-scheduler-runs = PD has that scheduler already, so there is nothing to add. Unless it was paused, it acts whenever PD sees a need.
instead-quorum = The Region had no leader at that moment. Its voters elect one if a majority of them can reach each other.
instead-quorum-command = To see the voters and their stores, run `pd-ctl region …`.
instead-no-known-leader = PD does not know this Region's leader. If there is one, it will report to PD soon, so try again in a minute.
instead-at-least-one = The minimum is 1.
instead-location-label = The isolation level must be one of the location labels.
instead-location-label-command = To list them, run `pd-ctl config show replication`.
instead-fewer-replicas = A table cannot have more TiFlash replicas than there are TiFlash stores.
instead-fewer-replicas-command = To list the stores, run `pd-ctl store`.
instead-learner-there = A TiFlash store can only have learners.

## Headings of menus

menu-pd-repair = Repair PD
menu-process = Process, disk and clock

## Tabs of the side panel

tab-story = Events
tab-region = Region
tab-store = Store
tab-pd = PD
tab-recovery = Recovery
tab-tables = Tables
tab-clients = Clients
tab-steps = Steps
tab-metrics = Monitoring
tab-invariants = Invariants

## What is counted

count-dead-peers = dead peers
count-leaderless = Regions without a leader
count-failed-resolves = failed address lookups
count-lost = lost writes

## Events

event-store-started = Store { $store } started
event-store-stopped = Store { $store } stopped
event-store-panicked = Store { $store } panicked: its data of Region { $region } is inconsistent
event-store-paused = Store { $store } is paused
event-store-resumed = Store { $store } resumed
event-split-brain = The keys of Region { $region } have two leaders, on store { $store } and store { $target }, because replicas that were removed by unsafe recovery are still running
event-store-heartbeat-refused = PD rejects a heartbeat from store { $store }
event-store-start-failed = Store { $store } exited at startup: { $error }
event-store-waits-for-pd = Store { $store } cannot reach PD. It keeps trying and serves no requests until then
event-disk-lost = The data of store { $store } is gone, with all its replicas
event-became-leader = Store { $store } became the leader of Region { $region } (election round { $term })
event-stepped-down = The leader of Region { $region } on store { $store } stepped down
event-joint-left = Region { $region } finished its membership change (left the joint state)
event-members-changed = Region { $region } changed its members: { $changes }
member-to-voter = peer { $peer } on store { $store } became a voter
member-to-learner = peer { $peer } on store { $store } became a learner
member-removed = peer { $peer } on store { $store } was removed
event-region-split = { $count ->
    [one] Region { $new } was split from Region { $region }
   *[other] Regions { $new } were split from Region { $region }
}
event-merge-prepared = Region { $region } is merging into Region { $target } and accepts no more writes
event-regions-merged = Region { $source } merged into Region { $region }
event-merge-rolled-back = The merge of Region { $region } was rolled back
event-split-refused = PD rejected the split of Region { $region }: scheduling is halted
event-peer-created = Store { $store } created a replica of Region { $region } (peer { $peer })
event-snapshot-applied = Store { $store } applied a snapshot of Region { $region }
event-peer-destroyed = Store { $store } destroyed its replica of Region { $region } (peer { $peer }): { $reason }
destroyed-removed = removed from the Region
destroyed-not-a-member = no longer a member of the Region
event-snapshot-canceled = Store { $store } canceled the snapshot of Region { $region } for store { $target }: the other replicas have moved past the snapshot
destroyed-by-recovery = requested by unsafe recovery
destroyed-merged = the Region merged into another one
event-tombstone-refused = Store { $store } dropped a message for peer { $peer } of Region { $region }, which it had already destroyed
event-entries-lost = Region { $region } lost the committed log entries { $from } to { $to }
event-resolved = Store { $store } resolved the address of store { $target }: { $address }
event-pd-request-failed = Store { $store } failed to query PD for the address of store { $target } (attempt { $attempt } of 11)
event-resolve-failed = Store { $store } failed to resolve the address of store { $target }: { $error }
event-resolve-blocked = Store { $store } failed to resolve the address of store { $target }: { $error }. It does not try again until it restarts
resolve-not-found = PD has no record of the store
resolve-tombstone = the store is a Tombstone
resolve-unreachable = PD did not respond
event-connected = Store { $store } connected to store { $target } at { $address }
event-connect-timed-out = The connection attempt from store { $store } to store { $target } at { $address } timed out
event-connection-aborted = The connection from store { $store } to store { $target } was interrupted
event-unreachable = Store { $store } told its replicas that store { $target } is unreachable
event-store-status = PD changed the state of store { $store } from { $from } to { $to }
event-pd-leader-lost = PD lost its leader
event-pd-leader-elected = PD elected a leader
event-store-forgotten = PD lost its record of store { $store }
event-store-registered = Store { $store } registered with PD
event-disk-full = Store { $store } refuses writes: its disk is { $percent }% full
event-disk-normal = Store { $store } accepts writes again: its disk is { $percent }% full
event-operator-not-sent = PD did not send the operator for Region { $region }, because it has no record of store { $store }
event-store-serving = PD changed the state of store { $store } from Preparing to Serving
event-tombstone-kept = PD kept the Tombstone record of store { $store }, because its Region cache still shows Regions there
event-store-replaced = Store { $store } restarted with an empty disk and registered as store { $target }
event-store-erased = PD removed the record of store { $store }
event-dr-state = DR Auto-Sync switched to the { $state } state
event-sends-to-some = Store { $store } now sends Raft messages only to these stores: { $stores }
event-sends-to-all = Store { $store } now sends Raft messages to all stores
event-max-replicas = max-replicas is now { $count }
event-region-cache-reset = PD cleared its Region cache
event-leader-known = PD learned that store { $store } leads Region { $region }
event-peer-down = The replica of Region { $region } on store { $store } (peer { $peer }) is down
event-operator-created = PD created operator { $name } for Region { $region }: { $steps }
event-operator-ended = Operator { $name } for Region { $region } { $status }
event-heartbeat-refused = PD rejects the heartbeats of Region { $region } as stale, because its saved record of Region { $by } is newer
operator-success = succeeded
operator-canceled = was canceled
operator-replaced = was replaced
operator-expired = expired
operator-timeout = timed out
event-repair-blocked = PD cannot repair Region { $region } (peer { $peer } on store { $store }): { $reason }
event-repair-unblocked = The repair of Region { $region } is no longer blocked
blocked-store-up = the replica is down, but PD waits until its store is marked Down
blocked-no-store-to-replace = no other store can take the replica
blocked-no-store-to-add = a replica is missing and no store can take it
blocked-orphan-kept = the replica is extra, but PD keeps one extra replica while the Region is unhealthy
event-recovery-stage = Unsafe recovery { $stage }
recovery-idle = is not running
recovery-collect-report = collects reports from the stores
recovery-tombstone-tiflash = destroys the TiFlash learners that are ahead of the surviving voters
recovery-force-leader-for-merge = forces leaders in merging Regions
recovery-force-leader = forces leaders in Regions without a majority
recovery-demote = demotes the failed voters
recovery-create-empty = creates empty Regions for lost key ranges
recovery-exit-force-leader = ends the force leader state
recovery-finished = finished
recovery-failed = failed
event-plan-sent = PD sent store { $store } a recovery plan
event-store-reported = Store { $store } reported its replicas to PD
event-force-leader-refused = The replica of Region { $region } on store { $store } cannot become force leader: { $reason }
force-leader-not-initialized = it has no data yet
force-leader-already-leader = it is already the leader
force-leader-lease = the lease of the current leader might not have expired
force-leader-quorum = the Region still has a majority
force-leader-vote = the vote failed
event-force-leader = The replica of Region { $region } on store { $store } became force leader
event-force-leader-conflict = The replica of Region { $region } on store { $store } became force leader while store { $target }, which was declared failed, is still running. The Region might have two leaders
event-force-leader-exited = The replica of Region { $region } on store { $store } is no longer force leader
event-demotion-proposed = { $count ->
    [one] Store { $store } proposed to demote or remove 1 failed peer of Region { $region }
   *[other] Store { $store } proposed to demote or remove { $count } failed peers of Region { $region }
}
event-learner-skipped = Unsafe recovery skipped learner { $peer } on store { $store }, which remains a member of Region { $region } (tikv#18458)
event-learner-removed = Unsafe recovery removes learner { $peer } on store { $store } from Region { $region } (tikv#18760)
event-orphan-ignored = PD did not list the learner of Region { $region } on store { $store } (peer { $peer }) as failed, although that store no longer has it (pd#9624)
event-orphan-listed = PD lists learner { $peer } of Region { $region } as failed, so that it is removed (pd#9554)
event-empty-region-created = Region { $region } was created empty. The data in its key range is lost
event-replica-change-held = TiDB postponed the change of { $table } to { $count } TiFlash replicas: { $issues }
event-table-created = TiDB created { $name } with table ID { $table }
event-table-dropped = TiDB dropped { $name }. Its data remains until garbage collection
event-table-split = { $regions ->
    [one] TiDB requested 1 more Region for { $table }
   *[other] TiDB requested { $regions } more Regions for { $table }
}
unnamed-table = table { $id }
event-table-destroyed = Garbage collection deleted the data of the dropped table { $table }
event-replica-rule-set = { $count ->
    [one] TiDB set the placement rule of { $table } to 1 TiFlash replica
   *[other] TiDB set the placement rule of { $table } to { $count } TiFlash replicas
}
event-table-available = The TiFlash replicas of { $table } are available
event-table-not-ready = The TiFlash replicas of { $table } are { $percent }% complete. Regions without a replica: { $missing }
event-invariant-broken = Defect in RegionScope: { $invariant }
event-tiup-finished = TiUP finished its { $action }
event-tiup-failed = TiUP’s { $action } failed. { $error }

## Commands

# Stores
command-stop-store = Stop the process
command-restart-store = Restart the process
command-start-store = Start the process
menu-start-all = Start all stopped stores
command-add-store = Add a store
menu-add-tikv-in-zone = Add a TiKV store with a zone label
menu-add-tikv = Add a TiKV store
menu-add-tiflash = Add a TiFlash store
command-lose-disk = Lose the disk and all replicas on it
command-pause-store = Pause the process
command-resume-store = Resume the process
command-pause-apply = Pause applying Raft logs
command-resume-apply = Resume applying Raft logs
command-slow-disk = Slow down disk writes
command-skew-clock = Skew the clock

# Network
command-cut = Disconnect two groups of nodes
menu-cut-stores = Disconnect from all other stores
menu-cut-pd = Disconnect from PD
menu-cut-all = Disconnect from all other stores and PD
menu-cut-sent = Drop all messages to other stores
menu-cut-received = Drop all messages from other stores
menu-cut-some = Disconnect from certain stores
command-delay = Delay messages between two groups of nodes
menu-delay = Delay messages
command-drop = Drop a percentage of messages between stores
menu-drop = Drop a percentage of messages
command-duplicate = Duplicate a percentage of messages between stores
menu-duplicate = Duplicate a percentage of messages
command-reorder = Reorder a percentage of messages between stores
menu-reorder = Reorder a percentage of messages
command-heal = Clear all injected faults, or only the network faults between two groups
menu-heal-store = Clear the faults on its links
menu-heal-all = Clear all faults
menu-drop-peer = Drop messages of this replica
menu-drop-peer-off = Stop dropping messages of this replica
menu-drop-peer-kind = Drop messages of one type
command-faults = Show the injected faults

# Clients
command-load = Write to tables
command-read = Read from tables
command-query = Query tables from TiFlash
menu-load-all = Write to all tables
menu-load-off = Stop writes
menu-read-all = Read from all tables
menu-read-off = Stop reads
menu-query-all = Query all tables from TiFlash
menu-query-off = Stop TiFlash queries

# PD
command-stop-pd = Stop all PD members
command-start-pd = Start all PD members
command-stop-pd-member = Stop individual PD members
command-start-pd-member = Start individual PD members
command-member = List the PD members, running or not
command-member-leader = Show the PD leader
command-delete-member = Delete a PD member by its name
command-delete-member-id = Delete a PD member by its ID
command-health = Show which PD members respond
command-lose-pd-leader = Let the PD leader lose its lease
command-lose-machine = Lose the machine for good, with every store on it
command-lose-pd-disks = Lose the disks of all PD members
command-force-new-cluster = Start a new PD cluster from one member
command-force-new-cluster-on = Start a new PD cluster from the member on this machine
command-deploy-pd = Deploy a new PD with empty disks, in place of the stopped one
command-lose-pd-machine = Lose the machines of individual PD members for good
command-pd-recover = Recover PD from a running old member; deletes all store records
command-pd-rebuild = Recover a PD that has lost all its disks
command-resign-pd-leader = Transfer the PD leader to another member
command-delete-store = Take the store offline
command-cancel-delete = Cancel taking the store offline
command-destroy-store = Delete a physically destroyed store
command-delete-region-storage = Delete a Region from PD’s storage and cache
command-delete-region-cache = Delete a Region from PD’s cache
command-remove-tombstone = Remove the records of Tombstone stores
command-remove-peer = Remove a Region's replica from a store
menu-remove-peer = Remove the replica from store { $store }
command-add-learner = Add a learner of a Region to a store
menu-add-learner = Add a learner to store { $store }
command-add-peer = Add a voter of a Region to a store
menu-add-peer = Add a voter to store { $store }
command-transfer-leader = Transfer a Region leader to a store
menu-transfer-leader = Transfer the leader to store { $store }
command-transfer-peer = Move a Region's replica to another store
menu-transfer-peer = Move the replica from store { $store }
command-transfer-region = Move a Region to certain stores (with placement rules this needs roles, which are not simulated)
command-split-region = Split a Region in the middle or at certain keys
menu-split-region = Split in the middle
command-merge-region = Merge a Region into an adjacent one
menu-merge-region = Merge into Region { $neighbour }
command-remove-operator = Cancel the operator of a Region
command-balance-leader = Balance leaders among stores
menu-balance-leader-off = Stop balancing leaders
command-balance-region = Balance Regions among stores
menu-balance-region-off = Stop balancing Regions
command-evict-leader = Evict all Region leaders from a store
menu-evict-leader-off = Stop evicting Region leaders
command-remove-scheduler = Remove a scheduler

# PD settings
set-max-replicas = Set the number of Region replicas
set-location-labels = Set the labels by which the replicas of a Region are kept apart
set-isolation-level = Set the label that no two replicas of a Region may share
set-max-store-down-time = Set how long a store can be disconnected before PD considers it Down
set-max-merge-region-size = Set the maximum size of a Region to merge, in MiB; 0 disables merging
set-max-merge-region-keys = Set the maximum number of keys of a Region to merge
set-split-merge-interval = Set how long after a split a Region can be merged
set-merge-schedule-limit = Set how many Regions are merged at the same time; 0 disables merging
set-strictly-match-label = Set whether the labels of a store must be exactly the location labels
set-halt-scheduling = Halt or resume all scheduling
menu-halt-scheduling = Halt all scheduling
menu-resume-scheduling = Resume scheduling
set-replication-mode = Configure DR Auto-Sync
set-enable-rules = Keep placement rules enabled
set-leader-schedule-limit = Set how many leaders are transferred at the same time
set-region-schedule-limit = Set how many Regions are balanced at the same time
set-replica-schedule-limit = Set how many replicas are repaired at the same time
set-hot-region-schedule-limit = Set the limit for hot Regions; it has no effect here
set-max-pending-peer-count = Set the limit for pending peers; it has no effect here
set-max-snapshot-count = Set the limit for snapshots; it has no effect here
set-low-space-ratio = Set the disk usage above which a store gets no new replicas
set-high-space-ratio = Set the disk usage below which space counts as sufficient
menu-dr-auto-sync = Configure DR Auto-Sync
menu-majority = Disable DR Auto-Sync

# Unsafe recovery
command-recover = Remove failed stores and recover the Regions that lost their majority
command-recover-auto = Unsafe recovery: treat the stores that PD does not know or has removed as failed
menu-recover-store = Unsafe recovery: remove this store
menu-recover-stopped = Unsafe recovery: remove all stopped stores
command-recovery-show = Show the progress of unsafe recovery
command-recovery-abort = Abort unsafe recovery

# Questions
command-store = Show the stores that are Up or Offline, or one store
menu-show-store = Show the store in PD
menu-stores-in-state = Show the stores in a certain state
command-store-check = Show the stores with a certain status
command-region = Show the Regions in PD
command-region-sibling = Show the Regions next to a Region
command-region-scan = Show the Regions in PD in key order
command-region-topsize = Show the largest Regions
command-region-topkeys = Show the Regions with the most keys
command-region-topconfver = Show the Regions with the most membership changes
command-region-topversion = Show the Regions with the most splits and merges
command-store-limit = Show or set how many replicas per minute PD moves to and from a store
command-tiup-display = Show all nodes with their addresses and states
command-tiup-stop = Stop nodes
command-tiup-start = Start nodes
command-tiup-upgrade = Upgrade the cluster with a rolling restart
expect-cluster-name = a cluster name (any name works)
command-tiup-scale-in = Take nodes offline; with --force, delete their data at once
command-raft-region = Show the replicas on a store’s disk
command-remove-fail-stores = Remove failed stores from the member lists on a stopped store
menu-show-region = Show the Region in PD
command-region-key = Show the Region of a key
menu-region-of-table = Show the Region of the first row
command-region-store = Show the Regions on a store
command-region-check = Show the Regions in an abnormal state
menu-miss-peer = Show the Regions with missing peers
menu-down-peer = Show the Regions with down peers
command-operator-show = Show the running operators
command-operator-check = Show the operator of a Region
command-scheduler-show = Show the running schedulers
command-config-show = Show the replication settings
command-placement-rules = Show the placement rules
menu-tiflash-rules = Show the placement rules of TiFlash
command-rule-groups = Show the groups of placement rules
command-replication-status = Show the state of DR Auto-Sync
command-metrics-pd = Show the metrics of PD
command-metrics = Show the metrics of the stores
menu-metrics-store = Show the metrics of the store
command-precheck = Check whether it is safe to change the TiFlash replicas
command-help = List the commands, or explain those that match your words

# SQL
command-tiflash-replica = Set the number of TiFlash replicas
command-tiflash-labels = Set the number of TiFlash replicas, and the labels by which they are kept apart
command-tiflash-database = Set the number of TiFlash replicas of every table in a database
menu-replicas-0 = Delete the TiFlash replicas
menu-replicas-1 = Create one TiFlash replica
menu-replicas-2 = Create two TiFlash replicas
command-create-database = Create a database
command-create-table = Create a table
command-drop-table = Drop the table
command-create-policy = Create a placement policy
command-alter-policy = Change a placement policy
command-drop-policy = Delete a placement policy
command-place-table = Place the replicas of a table by a placement policy
command-split-table-evenly = Split the table into Regions evenly
command-split-table-by = Split the table at certain rows
command-table-regions = Show the Regions of the table
command-count-tikv = Count the rows using TiKV
command-count-tiflash = Count the rows using TiFlash
command-info-tiflash = Show the TiFlash replicas in TiDB
command-info-peers = Show the Region peers in TiDB
command-info-regions = Show the Regions in TiDB
command-info-stores = Show the stores in TiDB

# Waiting
command-wait = Wait for some time
wait-recovery-finished = Wait until unsafe recovery finishes
wait-recovery-failed = Wait until unsafe recovery fails
wait-available = Wait until the TiFlash replicas are available
wait-no-learners = Wait until no Region of the table has a learner
wait-healthy = Wait until the table is healthy
wait-disconnected = Wait until PD considers the store Disconnected
wait-led = Wait until all Regions have a leader
wait-store-state = Wait until the store is in a certain state
wait-blacklisted = Wait until another store blacklists the store
wait-dead-peers = Wait until a number of replicas are stopped or gone
wait-resolves = Wait until a number of address lookups fail
wait-loops = Wait until stores repeatedly look up addresses they no longer need
wait-running = Wait until the stores run
wait-down = Wait until the stores have been silent for `max-store-down-time`
wait-writable = Wait until all rows of the table can be written
wait-split-brain = Wait until a Region has had two leaders
wait-tiup = Wait until the TiUP command has ended
wait-pd-member = Wait until a member of PD runs
wait-pd-leader = Wait until PD has a leader
wait-pd-members = Wait until a number of PD members are running
wait-errors = Wait until a number of statements have failed with this error
wait-leaders = Wait until the store has a certain number of leaders
wait-regions = Wait until the store has a certain number of Regions
wait-progress = Wait until TiFlash progress reaches a certain percentage
wait-disk = Wait until disk usage reaches a certain percentage
wait-failed-writes = Wait until a number of writes have failed
wait-lost-writes = Wait until a number of writes are lost

# TiKV's own tests
test-change-peer = Change the peers of a Region, bypassing placement rules
test-compact-log = Compact the applied Raft logs
test-exit-force-leader = Exit the force leader state
test-get = Read from the Region leader once
test-leave-joint = Leave the joint configuration
test-plan = Send an unsafe recovery plan to the store
test-put = Write to the Region leader once
test-read-index = Send a read index request to the Region leader

# Menus
menu-replicas = Replicas
menu-ranges = Split and merge
menu-network = Network
menu-pd = PD
menu-table = Table and clients
menu-look = Show
menu-wait = Wait
menu-cluster = Cluster
menu-also = Other menus
menu-scale-out = Scale out with TiUP
menu-reload-node = Evict the leaders and restart
menu-scale-in = Scale in with TiUP
menu-scale-in-force = Scale in by force and delete the data
menu-delete-tiflash-rule = Delete the TiFlash rule in PD
menu-evicted-stores = Show the stores whose leaders are evicted
menu-free-disk = Delete the other files on the disk
cannot-be-undone = Cannot be undone in a real cluster
actions = Actions

# Why an action makes no sense
idle-store-stopped = The process is not running
idle-store-running = The process is running
idle-machine-lost = The machine is gone for good
idle-all-running = No stopped store can be started
idle-store-unknown = PD has no record of the store
idle-store-not-up = The store is not Up
idle-store-not-offline = The store is not Offline
idle-store-tombstone = The store is already a Tombstone
idle-no-tombstone = No store is a Tombstone
idle-no-recovery = Unsafe recovery is not in progress
idle-recovery = Unsafe recovery is in progress
idle-stores-awaited = PD would wait for the stopped stores
idle-no-operator = The Region has no operator
idle-no-leader = The Region has no leader
idle-no-peer = The Region has no replica on this store
idle-only-peer = This is the only replica of the Region
idle-has-peer = The Region already has a replica on this store
idle-is-leader = The replica is already the leader
idle-learner = A learner cannot become the leader
idle-no-replica = The table has no TiFlash replica
idle-few-tiflash = There are not enough TiFlash stores

# The palette and the console
palette = Search commands
palette-hint = Search for a command, store, Region, table or incident, or enter a command
palette-keys = ↑ ↓ to select · Enter to run · Esc to close
palette-form-keys = Tab to complete · Enter to run · Esc to close
palette-recent = recent
palette-run-line = Run this command
palette-nothing = No results
complete-next = Next
console-answer = Output

# What was done, in the list of events
store-stopped = Stopped store { $stores }
store-restarted = Restarted store { $stores }
store-started = Started store { $stores }
store-added = Added { $engine } { $stores }
store-paused = Paused store { $stores }
store-resumed = Resumed store { $stores }
machines-lost = { $count ->
    [one] The machine of store { $stores } was lost
   *[other] The machines of stores { $stores } were lost
}
disk-lost = Store { $store } lost its disk
disk-slow = Disk writes on store { $store } take { $span }
disk-normal = Disk writes on store { $store } are back to normal
apply-paused = Store { $store } stopped applying Raft logs
apply-resumed = Store { $store } resumed applying Raft logs
clock-ahead = The clock of store { $store } is { $span } ahead
clock-behind = The clock of store { $store } is { $span } behind
clock-right = The clock of store { $store } is correct again
links-cut = The network is cut { $route }
faults-none = no faults
links-healed = Network faults { $route } are cleared
all-healed = All faults cleared
writes-started = Clients started writing
writes-stopped = Clients stopped writing
reads-started = Clients started reading
reads-stopped = Clients stopped reading
queries-started = Clients started querying TiFlash
queries-stopped = Clients stopped querying TiFlash
behavior-changed = The cluster now behaves like another release
pd-stopped = PD stopped
pd-started = PD started
named-pd-members = { $count ->
    [one] PD member { $members }
   *[other] PD members { $members }
}
pd-members-stopped = PD member { $members } stopped
pd-members-started = PD member { $members } started
pd-machines-lost = { $count ->
    [one] The machine of PD member { $members } was lost
   *[other] The machines of PD members { $members } were lost
}
pd-leader-lost = The PD leader lost its lease
pd-deployed = A new PD was deployed
pd-disks-lost = All PD members lost their disks
command-ran = Ran { $command }
command-tiup-restart = Restart nodes all at once
command-tiup-reload = Restart nodes one by one, evicting their leaders first
command-tiup-scale-out = Add the nodes of a topology file
command-tiup-prune = Destroy the scaled-in nodes that are Tombstone
command-tiup-audit = Show the output of the latest TiUP command
command-write-file = Write a topology or placement rules to a simulated file
command-delete-rule = Delete a placement rule
command-reset-rule-group = Reset the index and override of a rule group
command-set-rule = Write a placement rule
command-up-store = Set an Offline store to Up
command-enable-rules = Enable placement rules (always on in this simulation)
command-save-rules = Write placement rules; a count of 0 deletes one
command-set-rule-group = Set the index and override of a rule group
command-get-bundle = Show a rule group with its rules
command-load-bundles = Show all rule groups with their rules
command-set-bundle = Replace a rule group and its rules
command-save-bundles = Replace all rule groups; with --partial, only those in the file
command-delete-bundle = Delete a rule group and its rules
command-config-all = Show the settings of PD
command-cluster = Show the cluster ID
command-labels = Show the labels of the stores
command-pause-scheduler = Pause a scheduler
command-resume-scheduler = Resume a scheduler
command-evict-config = Show or change the configuration of leader eviction
command-store-label = Set the labels of the store
command-store-weight = Set the leader weight and the Region weight of the store
command-use = Select the database for later statements
command-recreate-region = Create an empty Region in place of a lost one, on a stopped store
command-tombstone-peer = Mark a peer as Tombstone on a stopped store
command-fill-disk = Fill the disk with other files
command-resize-disk = Change the capacity of the disk

## Headline of a cluster

affected-more = { $more ->
    [one] { $tables } and { $more } more table
   *[other] { $tables } and { $more } more tables
}
affected-lost-writes = lost writes
affected-empty-regions = Regions created empty
affected-tiflash = TiFlash replica missing
headline-dead-peers = { $count ->
    [one] { $count } dead peer
   *[other] { $count } dead peers
}
headline-lost-writes = { $count ->
    [one] { $count } lost write
   *[other] { $count } lost writes
}

## Clients, operators and the log

clients-writes = writes: { $counts }
clients-reads = reads: { $counts }
clients-succeeded = { $count } succeeded
clients-failed = { $count } failed with ERROR { $code }
clients-queries = TiFlash queries: { $answered } succeeded, { $refused } failed
log-repeats = … repeats every { $interval } ({ $more } more)
resolver-retry = retry { $seconds }s

## Peers on a disk

dead-stopped = dead (store stopped)
dead-tombstone = dead (store is a Tombstone)
dead-erased = dead (store erased)
dead-missing = dead (no such peer on the store)
disk-peer = peer
disk-freed = The other files on the disk of store { $store } were deleted
disk-filled = Other files filled the disk of store { $store } to { $percent }%
disk-resized = The disk of store { $store } now has a capacity of { $size }

## Behaviors that differ by release

behavior-learners-on-demotion = What TiKV does with a learner that PD lists as failed in unsafe recovery
behavior-orphaned-peers = Which members PD lists as failed in unsafe recovery
behavior-not-found = What TiKV does when it asks for a store’s address, and PD does not know that store
behavior-not-found-line = Log line “resolve store not found”
behavior-unknown-store-reply = How PD reports an unknown store
behavior-tombstone-answer = What TiKV does when it asks for the address of a removed (Tombstone) store
behavior-reconnect = Interval between connection attempts
behavior-connections = Raft connections to each store
behavior-raft-queue = Message queue of each connection
behavior-connect-timeout-log = Log level of “wait connect timeout”
behavior-down-members = What down replicas do to an idle Region
behavior-snapshot-cancel = When a leader cancels a snapshot that it is still generating
behavior-online-recovery = Online Unsafe Recovery
behavior-recovery-timeout = What PD does when unsafe recovery times out before a store has reported
behavior-tiflash-reports = What unsafe recovery does with the replicas on TiFlash stores
behavior-residual-joint = What TiKV does when unsafe recovery only has to finish an interrupted membership change
behavior-forced-commit = Which replicas must confirm a change during unsafe recovery
behavior-forced-proposals = A force leader accepts
behavior-failed-stores-from = --auto-detect looks for failed stores among
behavior-leader-choice = Recovery picks the newest replica by
behavior-plan-resend = PD resends a recovery plan after
behavior-recovery-flags = The flags --plan-execution-timeout and --disable-paranoid-check
behavior-overlap-check = What PD does if unsafe recovery would create an empty Region where an outdated replica still has keys
behavior-last-region-store = Where unsafe recovery creates an empty Region at the end of the key space
behavior-last-region-listing = An empty Region at the end of the key space, in a recovery’s list of created Regions
behavior-recovery-abort = Aborting a recovery
behavior-show-words = Output of “remove-failed-stores show”
behavior-answer-words = Answers of pd-ctl
behavior-default-schedulers = Schedulers that PD runs by default
behavior-orphan-rules = PD removes orphan peers
behavior-store-delete-check = Which stores PD counts when “store delete” checks that enough remain
behavior-available-when = A TiFlash replica is available once every Region has
behavior-missing-learner = What PD does first if a Region lacks its TiFlash replica and has a replica on an Offline store
behavior-empty-store = When PD considers an Offline store empty and marks it as Tombstone
behavior-tombstone-heartbeats = Region heartbeats from a Tombstone store that still runs
behavior-stored-regions = What PD does when a leader reports a Region that is older than PD’s saved record
behavior-replica-change = Changing the number of TiFlash replicas
behavior-store-counting = PD updates the Region count of a store
value-store-counting-on-region-heartbeat = with a Region heartbeat
value-store-counting-continuous = continuously
behavior-lost-peer-removal = Removing a replica from a store that PD has no record of
value-lost-peer-removal-with-heartbeat = waits for a Region heartbeat
value-lost-peer-removal-times-out = times out
value-lost-peer-removal-at-once = is sent at once
behavior-restart-labels = Labels added with pd-ctl, when the store restarts
value-restart-labels-merged = are kept
value-restart-labels-replaced = are lost
behavior-disconnected-peers = When PD removes orphan peers, a peer on a Disconnected store
value-disconnected-peers-healthy = counts as healthy
value-disconnected-peers-unhealthy = counts as unhealthy
value-disconnected-peers-replaced-if-pending = counts as unhealthy and is replaced even if it is pending
behavior-second-orphan = A second healthy extra (orphan) peer, if the Region has no peer to spare
value-second-orphan-kept = is kept
value-second-orphan-removed = is removed
behavior-single-replica = A rule’s only replica on a Down or Offline store, if the rule has an isolation level
value-single-replica-stuck = is never replaced
value-single-replica-replaced = is replaced in another location
value-single-replica-replaced-anywhere = is replaced, also in the same location
behavior-rule-swap = If the only store that fits a rule already holds a replica for another rule
value-rule-swap-stuck = the rule is never met
value-rule-swap-swaps = PD moves that replica
behavior-detected-stores = The stores that --auto-detect finds
value-detected-withheld = are not sent to TiKV
value-detected-sent = are sent to TiKV
behavior-engine-label = With strictly-match-label, a TiFlash store
value-engine-checked = is refused because of its engine label
value-engine-skipped = is accepted
behavior-store-fields = pd-ctl shows the state of a store in
behavior-voter-change-check = Before it removes a voter, a leader checks
value-voter-change-check-logs = only the logs of the others
value-voter-change-check-heartbeats = also that a majority still responds
behavior-primary-region = The replicas outside a placement policy’s primary region
value-primary-region-followers = get no leaders from PD
value-primary-region-voters = can get leaders from PD
behavior-down-tiflash = While a Down or Offline TiFlash store does not answer
value-down-tiflash-blocks = no new replica becomes available
value-down-tiflash-skipped = TiDB skips it
behavior-old-tombstones = The record of a Tombstone store after 30 days
value-old-tombstones-kept = is kept
value-old-tombstones-erased = is deleted
behavior-pd-commands = PD has the commands and API routes of releases up to

## Their values

value-kept-as-members = keeps it as a member of the Region
value-removed = removes it from the Region
value-ignored = only those on failed stores
value-orphans-listed = also those that a running store no longer has, such as a destroyed learner
value-retries-forever = keeps asking and logs an error each time
value-blacklists-the-store = treats the store as removed and does not ask again until a restart
value-retries-logs-less = keeps asking and logs a warning at most once a minute
value-refreshes-stores-and-members = asks PD whether its Regions still have members on that store, and stops asking once none does
value-absent = absent
value-grpc-error = gRPC error
value-response-header = response header
value-blacklists-the-tombstone = recognizes the Tombstone and stops asking
value-blacklists-it-by-the-error-type = recognizes the Tombstone without reading the error’s text and stops asking
value-1-s-to-5-s = 1 s to 5 s
value-5-s = 5 s
value-one = one
value-by-cpu-cores-up-to-four = by CPU cores, up to four
value-when-the-log-is-cut = only when it has deleted log entries that the snapshot lacks
value-when-other-peers-are-ahead = at its next log check, if the other replicas have moved past the snapshot (it must know the progress of every live replica)
value-not-available = not available
value-experiment = experimental (not simulated)
value-in-stages = in stages
value-not-collected = never asks about them and leaves them in place
value-collected = asks about them. In a Region that cannot elect a leader, it destroys those that are newer than every TiKV replica
value-never-reports = finishes it, but never reports back to PD
value-reports = finishes it and reports back to PD
value-voters-and-learners = every listed replica on a surviving store, even a deleted learner
value-voters-only = only the voters on surviving stores
value-membership-changes = membership changes
value-merge-rollback-too = merge rollback too
value-voters = voters
value-all-peers = all peers
value-log = log
value-log-and-applied-index = log and applied index
value-40-s = 40 s
value-60-s = 60 s
value-overlap-partial = overlooks some such replicas
value-overlap-complete = always fails the recovery
value-tikv-or-tiflash = on TiKV or TiFlash
value-tikv-only = only on TiKV
value-last-region-omitted = omitted
value-last-region-listed = listed
value-available = available
value-one-string = one string
value-with-details = with details
value-with-details-capitalized = with details, capitalized
value-with-created-regions = also with the new empty Regions
value-if-all-other-peers-are-healthy = if all other peers are healthy
value-also-unhealthy-ones-of-two = also an unhealthy one, if the Region has at least two orphan peers
value-keep-it-awake = keep it from hibernating
value-are-left-out = do not keep it from hibernating
value-is-ignored = keeps waiting for that store
value-ends-it = ends the recovery as failed, so that another can start
value-no-stores = none, because there is no check
value-also-if-replicas-are-in-excess = also if replicas are in excess
value-all-stores = all stores that are Up, including TiFlash
value-tikv-stores = only the TiKV stores that are Up, and only if a TiKV store is deleted
value-after-it = moves the replica off the Offline store
value-before-it = adds the TiFlash replica
value-no-region-is-cached-there = when its cache shows no Region there, even if the cache was just cleared
value-and-the-cache-is-complete = when its cache shows no Region there and covers all keys
value-its-cached-regions-have-no-size = when the Regions that its cache shows there have a total size of 0
value-accepted = accepted
value-skipped = skipped
value-makes-older-heartbeats-stale = rejects the report as stale
value-gives-way-to-any-heartbeat = accepts the report and drops the saved record
value-one-learner = one learner
value-all-its-learners = all its learners
value-one-learner-counting-all = one learner, while PROGRESS counts all
value-immediately = immediately
value-after-a-health-check = after a health check
value-success-alone = “Success!” alone
value-pd-words-stray-quote = PD’s words, with a stray quotation mark
value-pd-words = PD’s words
value-balance-only = only the balance schedulers

## Glossary

term-store = A TiKV or TiFlash server with its disk. It holds replicas of many Regions.
term-region = A part of a table: a range of keys that is replicated as a whole. Its replicas form one Raft group.
term-replica = A Region’s data on one store. A Region has several replicas, so that it survives the loss of a store.
term-tiflash = A table’s rows on TiFlash stores, for analytical queries. Indexes are not included. A TiFlash replica has no vote, so TiKV calls it a learner.
term-peer = The name for a replica in a Region’s member list and in the output of tools. Peer IDs are never reused.
term-leader = The replica elected by a majority of the voters. It handles writes and reports the Region to PD.
term-voter = A replica that votes in elections and counts toward the majority that each write needs.
term-learner = A replica that receives the Raft log but does not vote. TiFlash replicas are learners.
term-quorum = A majority of the voters. Without it, a Region cannot elect a leader or accept writes.
term-joint = The intermediate state of a membership change, in which both the old and the new majority must agree.
term-dead-peer = A replica that a Region still lists but that cannot answer. Its store is stopped or removed, or no longer holds the replica.
term-stray = A replica that is still on a disk but is no longer a member of its Region.
term-epoch = A Region’s two counters: conf_ver grows when its members change, and version grows when its key range changes.
term-term = Raft’s logical clock. Each election starts a new term, and messages from older terms are ignored.
term-log-index = The position of an entry in the Raft log. An entry is committed once a majority of the voters has it, and applied once it has changed the data.
term-progress = What a leader knows about another replica’s log: the last entry that matches its own, and whether it is probing that log, sending entries or sending a snapshot.
term-snapshot = All of a Region’s data at one moment, sent to a replica that is new or too far behind.
term-hibernate = An idle Region whose replicas pause their Raft timers until a request or message wakes them.
term-pending = A replica that has not yet answered its current leader, or whose log is so far behind that it needs a snapshot.
term-down = A replica that its leader has not heard from for 10 minutes (max-peer-down-duration). The leader reports it to PD.
term-pd = Placement Driver. It stores the cluster’s metadata and schedules Regions through operators.
term-heartbeat = A report to PD. Stores send one every 10 s. Leaders send one after each change and every 60 s, or about every 5 minutes while their Region hibernates. Between reports, PD’s view can be out of date.
term-operator = A list of steps by which PD changes a Region, such as adding a learner. The Region’s leader carries them out. Without a leader, PD refuses the operator, or it times out.
term-placement-rule = Defines how many voters or learners a key range has and on which stores. TiFlash replicas are defined by such rules.
term-blocked-repair = PD finds that a Region violates its placement rules but cannot create an operator. The reason is shown.
term-up = The state of a store that is in service.
term-disconnected = The state of a store that has sent PD no heartbeat for 20 s. PD does not replace its replicas yet.
term-store-down = The state of a store that has sent PD no heartbeat for 30 minutes (max-store-down-time). PD replaces its replicas on other stores.
term-scheduler = A part of PD that creates operators for one purpose, such as balancing leaders or Regions, or moving all leaders off a store.
term-tidb = The MySQL-compatible database and its SQL servers. Applications connect to these servers, which keep the data in TiKV.
term-tiup = The tool that deploys, starts, stops, scales and upgrades a TiDB cluster. Its commands begin with tiup cluster.
term-offline = The state of a store that is being taken offline. PD moves its Regions to other stores.
term-tombstone = The state of a store that PD has removed for good. PD refuses its next start, but does not stop its process. A destroyed replica leaves a tombstone on disk, too.
term-erased = A store whose record is gone, so PD answers “not found”. pd-ctl store remove-tombstone and pd-recover delete records. From v6.5.0, PD also deletes those of Tombstone stores silent for 30 days.
term-resolver = The part of TiKV that finds the address of a store. It caches an address for 60 s, then asks PD again. If PD has no address, the resolver retries after 5 s or stops asking, depending on the release.
term-resolve-loop = TiKV asks PD for a store’s address again and again, because it once opened a connection to that store. It stops when the store is a Tombstone or blacklisted, or when TiKV restarts.
term-blacklist = Stores that a TiKV process no longer connects to until it restarts.
term-unsafe-recovery = A pd-ctl command that restores Regions after they have lost the majority of their voters. Data that only the failed stores had is lost.
term-force-leader = A replica that leads without a majority during unsafe recovery, so that the failed voters can be demoted.
term-stage = One step of unsafe recovery. In order: collect reports, destroy TiFlash learners that have the newest log, force leaders, demote failed voters, create empty Regions, end the forced leadership, finish.
term-plan = What a store must do in a stage of unsafe recovery. PD sends it in the response to a store heartbeat.
term-tiflash-replica = A table in information_schema. AVAILABLE becomes 1 when the replica is first ready, and stays 1 after a later failure. PROGRESS shows how much of the replica exists.
term-invariant = A condition that always holds, such as at most one leader in each term. If one is violated, RegionScope has a bug.
term-fingerprint = A hash of all events of a cluster. Runs with equal fingerprints are identical.
term-knob = A way in which releases differ, with the pull request that changed it.
term-divergence = The first moment at which clusters that received the same commands behave differently.
term-lost-write = A write that was acknowledged to the client but no longer exists after unsafe recovery.

## The choice of a zone

zone-new = A new zone, { $zone }
zone-edit = Edit the command…

## Comparing branches

branch-replicas-missing = TiFlash replica missing only there: { $tables }
branch-replicas-available = TiFlash replica available only there: { $tables }
branch-count = { $what }: { $there } there, { $here } here
count-failed-writes = failed writes
inspect-more-rows = and { $more } more

## Invariants

invariant-one-leader-per-term = At most one leader in each term
invariant-leader-completeness = A leader has all committed entries
invariant-state-machine-safety = All replicas apply the same entry at each index
invariant-epoch-monotone = Region epochs never decrease
invariant-commit-monotone = The commit index never decreases
invariant-one-voter-per-store = At most one voter of a Region on each store
invariant-one-region-per-key = Each key belongs to one Region
invariant-every-key-has-region = Each key has a Region after unsafe recovery
invariant-joint-by-conf-change = Only membership changes create joint states
invariant-destroyed-stays-away = A destroyed peer never returns
invariant-pd-not-ahead = PD never has a newer epoch than the stores
invariant-acknowledged-kept = Acknowledged writes are kept
invariant-no-dead-peers = No dead peers
invariant-tables-available = TiFlash replicas are available
invariant-every-key-led = Each key has a leader
invariant-known-stores-resolve = Addresses of known stores can be resolved
invariant-no-live-store-blacklisted = No running store is blacklisted
invariant-operators-end = Operators end within their timeout
invariant-sleepers-wake = Hibernated Regions without a leader wake up
invariant-recovery-ends = Unsafe recovery ends

## Limits of the simulation

problem-with-limit = { $problem }; the limit is { $most }
refused-limit = RegionScope does not simulate { $excess }
refused-tiup-busy = too many TiUP commands are running already
refused-wrong-file = { $file } is a file for another command
refused-not-in-release = “{ $what }” needs v{ $since } or later
refused-too-many-rules = RegionScope simulates at most { $most } custom placement rules
refused-overfull = the disk of store { $store } cannot be more than 100% full
refused-pd-member = RegionScope does not simulate more than three added members of PD
refused-tidb-process = RegionScope does not simulate stopping or starting TiDB
refused-tiflash-voters = RegionScope does not simulate voters on TiFlash stores
refused-engine-label = RegionScope does not simulate a change of the label engine
instead-within-limits = This is a limit of the simulation, not of TiKV. It applies to the size that the cluster would grow to.
instead-write-file = Files exist only in the simulation. Paste a here-document, or write one in a line: `echo -e 'tikv_servers:\n- host: 10.0.1.9' > scale-out.yml`.
instead-use = Name the table with its database, or select one with USE first.
instead-tiup-unreachable = In this simulation, TiUP and ssh cannot reach a machine that is lost or cut off from PD. Steps that finished before the error are not undone.
instead-tiup-unreachable-command = To see the state of the nodes, run `tiup cluster display`.
instead-tiup-topology = Each node needs its own address, and a scaled-in node keeps its address until it is pruned.
instead-tiup-topology-command = To list the nodes of the topology, run `tiup cluster display`.
instead-tiup-last-node = A cluster must keep at least one TiKV node and one PD node.
instead-tiup-no-record = The node is in TiUP’s topology, but PD has no record of it.
instead-tiup-no-record-command = `tiup cluster display` shows it as N/A.
instead-show-config = To see the current settings, run `pd-ctl config show`.
instead-show-rules = To see the current rules, run `pd-ctl config placement-rules show`.
instead-not-simulated = This is a limit of the simulation. A real cluster may accept the command.
limit-replicas = replicas of one Region
limit-peers = peers
limit-peer-pairs = pairs of peers (Regions × replicas × replicas)
limit-history = MiB of history
limit-rule-count = replicas in a placement rule
limit-ids = IDs
run-limit-time = The run has stopped at the limit of { $days } days of simulated time.
run-limit-history = The run has stopped at the limit of { $mib } MiB of history (events, Raft logs and undelivered messages).
invalid-json = invalid JSON: { $error }
problem-yaml = line { $line } of the file: { $cause }
yaml-syntax = this is not valid YAML: { $message }
yaml-tab = it is indented with a tab. YAML allows only spaces there
yaml-no-break-space = it has a no-break space (U+00A0). Replace that with an ordinary space
yaml-duplicate-key = the key `{ $key }` is given twice
yaml-bad-key = a key has to be a name, and `<<` has to be followed by a map
yaml-second-document = a second YAML document begins here, and TiUP reads only the first. Remove the line `---` or `...` before it, or give one topology at a time
yaml-too-deep = the document is nested more than { $most } levels deep
yaml-too-large = the document has too many entries: with its aliases expanded, it needs more than { $most } MiB
tiup-unused = TiUP has not changed this cluster yet.
tiup-running = TiUP continues in the background. `wait until tiup finished` waits for it, and `tiup cluster audit` shows its output.
tiup-skipped-pd = The simulation skips the lost PD nodes: { $nodes }. The real TiUP can fail on such nodes, so remove them first with `tiup cluster scale-in --force`.
tiup-skipped = The simulation skips the stores that are stopped or cannot start again: { $stores }. A real upgrade can fail on such stores. Never start a store that was removed by unsafe recovery or marked as destroyed: remove its node from TiUP before you upgrade.
tiup-left-stopped = TiUP reports only its first error. None of stores { $stores } has started. To see a store’s error, start it by itself, unless it was removed by unsafe recovery or marked as destroyed.
tiup-nothing-to-prune = No node was destroyed. `prune` removes only nodes that TiUP has scaled in and that are Tombstone.
