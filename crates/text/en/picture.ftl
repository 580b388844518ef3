### The labels of a scene. A key that ends in -short is used where the longer one does not fit.

## Replicas: the role, and the line below it

picture-leader = Leader
picture-leader-means = takes the writes
picture-leader-commits-none = commits no writes
picture-stranded = Leader without a majority
picture-stranded-short = No majority
picture-stranded-means = cannot commit
picture-replaced = Old leader
picture-replaced-label = Thinks it leads
picture-thinks-it-leads = still thinks it leads
picture-thinks-it-leads-short = thinks it leads
picture-stalled = Stuck leader
picture-stalled-short = Stuck
picture-not-applying = applies no writes
picture-force-leader = Force leader
picture-force-leader-short = Forced
picture-force-leader-means = needs no majority
picture-voter = Voter
picture-would-help = Starting helps
picture-would-help-short = Start
picture-follower = Follower
picture-follower-means = copies writes, has a vote
picture-follower-means-short = has a vote
picture-leaderless-means = has no leader
picture-leads = { $count ->
    [one] leads 1 Region
   *[other] leads { $count } Regions
}
picture-leads-short = leads { $count }
picture-leads-share = leads { $count } of { $all } Regions
picture-candidate = Candidate
picture-candidate-means = asks for votes
picture-learner = Learner
picture-new-learner = New learner
picture-learner-means = has no vote
picture-tiflash-means = for analytics, no vote
picture-tiflash-means-short = for analytics
picture-joint = Joint
picture-joint-means = changing its role
picture-pending = Pending
picture-pending-means = is catching up
picture-pending-done = has almost caught up
picture-pending-done-short = almost there
picture-unreached = Cut off
picture-paused = Paused
picture-no-entries = gets no writes
picture-no-room = takes no new writes
picture-no-room-short = disk is full
picture-stray = Leftover replica
picture-stray-short = Leftover
picture-stray-means = not a member
picture-down = Down
picture-down-means = does not answer
picture-stopped = stopped
picture-dead = Dead replica
picture-dead-short = Dead
picture-dead-means = but still a member
picture-ahead = is ahead, cannot lead
picture-ahead-medium = ahead, cannot lead
picture-ahead-short = is ahead
picture-behind = a voter, but behind
picture-behind-short = is behind
picture-behind-by = { $count } behind
picture-entries-behind = { $count ->
    [one] { $count } entry behind
   *[other] { $count } entries behind
}
picture-on-stores = on { $count } stores
picture-and-followers = { $count ->
    [one] and a follower
   *[other] and { $count } followers
}
picture-and-replicas = { $count ->
    [one] and another
   *[other] and { $count } others
}
picture-term = term { $term }
picture-asleep = { $term }, hibernating
picture-member = { $role } on { $store }
picture-differs = What differs
picture-in-full = The whole picture
picture-pd-member = PD lists { $store }
picture-pd-stale-member = PD lists { $store }, whose replica is gone
picture-pd-unlisted-member = PD does not list { $store }
picture-pd-removed-member = PD no longer lists the dead member on { $store }
picture-summary = Stores: { $stores }. Regions: { $regions }

## A scene that leaves out the roles, or jargon

picture-data = Your data
picture-data-short = Data
picture-plain-ahead = is ahead
picture-plain-behind = is behind
picture-plain-copy = Copy
picture-plain-follower-means = keeps a copy
picture-plain-pd-lists = lists { $listed }
picture-plain-pd-copies = the copies
picture-plain-pd-addresses = the addresses
picture-plain-pd-servers = the servers
picture-plain-recovery = Unsafe recovery
picture-plain-where = Where is server { $store }?

## The application and the Raft logs

picture-app = Your app
picture-app-state = Your app: { $state }
picture-analytics = Analytics
picture-analytics-fail = Analytics fail
picture-block = Each block
picture-block-is = Each block { $what }
picture-block-write = is one write
picture-block-entry = is a log entry
picture-block-missing = missing
picture-block-uncommitted = uncommitted
picture-uncommitted-count = { $count } uncommitted
picture-entry = entry { $index }
picture-has = has { $index }
picture-lacks-entries = lacks entries
picture-vote = Vote?
picture-pre-vote = Pre-vote?
picture-granted = Granted
picture-vote-refused = Vote refused
picture-snapshot = Snapshot
picture-snapshots-canceled = { $count ->
    [one] { $count } snapshot canceled
   *[other] { $count } snapshots canceled
}
picture-needs-snapshot = Needs a snapshot: the leader has deleted the entries it missed
picture-needs-snapshot-short = Needs a snapshot
picture-entries = { $count } entries
picture-old-learners = { $count ->
    [one] Old learner
   *[other] Old learners
}
picture-old = Old
picture-of-regions = { $count ->
    [one] of Region { $regions }
   *[other] of Regions { $regions }
}
picture-in-the-way = in the way
picture-learner-refused = New learner refused
picture-new = New
picture-start-refused = Start refused
picture-replica-counts = TiFlash replica count: { $counts }
picture-replica-counts-short = Replica count { $counts }
picture-blacklists = blacklists { $stores }
picture-bans = bans { $stores }
picture-has-blacklisted = has blacklisted { $stores }
picture-old-rows-lost = all old rows lost
picture-is-blacklisted = is blacklisted
picture-rows-lost = rows lost
picture-transfer = Take over

## PD

picture-pd-is = (scheduler)
picture-pd-lists = lists the replicas
picture-pd-lists-members-of = lists the replicas of Region { $region }
picture-pd-lists-addresses = lists the addresses
picture-pd-lists-verb = lists
picture-pd-stores = the stores
picture-pd-knows = knows each
picture-pd-addresses = store's address
picture-list-members = Members of Region { $region }
picture-list-members-short = Members
picture-list-stores = Stores known to PD
picture-list-stores-short = Stores
picture-in-member-list = Member list: { $remark }
picture-pd-silent = Does not answer
picture-pd-wrong-id = Wrong cluster ID
picture-pd-leader = leader
picture-pd-follower = follower
picture-pd-leaderless = no leader
picture-timestamps = timestamps
picture-asks-timestamps = asks for timestamps
picture-rows = rows
picture-no-timestamps = no timestamps
picture-tidb-is = your app connects here
picture-tidb-is-short = runs SQL
picture-pd-recovery = Recovery: { $stage }
picture-pd-recovery-failed = Unsafe recovery failed
picture-pd-recovery-timed-out = Unsafe recovery timed out
picture-pd-awaits-report = Recovery waits for a report from store { $store }
picture-pd-awaits-report-short = Recovery waits for store { $store }
picture-pd-found-nothing = “Recovery finished: I found nothing to repair”
picture-pd-found-nothing-short = “Recovery found nothing to repair”
picture-pd-listed = “Dead replica still listed: I add no new one”
picture-pd-listed-short = “Still listed”
picture-pd-added = “Dead replica removed: I added a new one”
picture-pd-added-short = “I added a new one”
picture-pd-gap = Health check: no record of store { $store }. Repair first
picture-pd-gap-short = Check: no record of { $store }
picture-pd-gap-and-dead = Health check: no record of store { $store }, and store { $dead } is dead
picture-pd-gap-and-dead-short = Check: repair { $store } and { $dead }
picture-pd-held = The change waits until the table is healthy
picture-pd-held-short = The change waits
picture-pd-adding = Adding a replica
picture-pd-removing = Removing a replica
picture-pd-moving = Moving a replica
picture-pd-balancing = Moving a replica to balance the stores
picture-pd-replacing = Replacing a replica
picture-pd-roles = Changing a replica's role
picture-pd-leaders = Moving a leader
picture-pd-splitting = Splitting a Region
picture-pd-merging = Merging Regions
picture-pd-halted = Scheduling is halted
picture-pd-store-up = Waits until the store counts as Down
picture-pd-no-store = No store can take a replica
picture-pd-no-engine = No spare { $engine } store for a new replica
picture-pd-orphan-kept = Keeps an extra replica

## What a store or PD has decided. Each sentence has to be true of every run with that decision.
## Stars enclose the words of the choice, which are drawn in bold.

decided-by = { $speaker }: { $words }
decided-kept-learner = In the recovery, I *kept* the dead learner.
decided-kept-learner-short = I *kept* the dead learner.
decided-removed-learner = In the recovery, I *removed* the dead learner.
decided-removed-learner-short = I *removed* the dead learner.
decided-omitted-orphan = My recovery plan *did not remove* the dead learner.
decided-omitted-orphan-short = I *left* the dead learner *listed*.
decided-named-orphan = My recovery plan *said to remove* the dead learner.
decided-named-orphan-short = I *said to drop* the dead learner.
decided-no-learner = I *still listed* the dead learner, so I *added no new one*.
decided-no-learner-short = *Still listed*, so I *added none*.
decided-new-learner = The dead learner was *off my list*, so I *replaced it*.
decided-new-learner-short = *Off my list*, so I *replaced it*.
decided-retried = PD did not know store { $store }, so I *kept asking*.
decided-retried-short = I *kept asking*.
decided-blacklisted = PD did not know store { $store }, so I *blacklisted it*.
decided-blacklisted-short = I *blacklisted* store { $store }.
decided-checked = PD did not know store { $store }, so I *asked for its store list*.
decided-checked-short = I *asked for the store list*.
decided-dropped = *I no longer needed* store { $store }, so I *stopped asking*.
decided-dropped-short = I *stopped asking*.
decided-tombstone-retried = PD said store { $store } was removed, *but I kept* asking.
decided-tombstone-retried-short = I *kept asking*.
decided-tombstone-ended = PD said store { $store } was removed, *so I stopped* asking.
decided-tombstone-ended-short = I *stopped asking*.
decided-past-timeout = At the timeout, I *kept* waiting for store { $store }.
decided-past-timeout-short = At the timeout, I *kept waiting*.
decided-at-timeout = At the timeout, I *stopped* waiting for store { $store }.
decided-at-timeout-short = At the timeout, I *gave up*.
decided-skipped-tiflash = I *did not ask* TiFlash { $store } about its learners.
decided-skipped-tiflash-short = I *did not ask* TiFlash { $store }.
decided-asked-tiflash = I *asked* TiFlash { $store } about its learners.
decided-asked-tiflash-short = I *asked* TiFlash { $store }.
decided-cleared-tiflash = I *asked* TiFlash { $store } and *had it drop* its old learners.
decided-cleared-tiflash-short = I *had* old learners *dropped*.
decided-canceled = New writes came, *so I canceled* the snapshot for store { $store }.
decided-canceled-short = I *canceled* the snapshot.
decided-kept-snapshot = New writes came, *but I kept* the snapshot for store { $store }.
decided-kept-snapshot-short = I *kept* the snapshot.
decided-no-report = I had no voter to demote and *did not report* to PD.
decided-no-report-short = I *did not report* to PD.
decided-report = I had no voter to demote and *reported* to PD.
decided-report-short = I *reported* to PD.
decided-awaited-learner = As forced leader, I waited for *the learner on store { $store }*.
decided-awaited-learner-short = I waited for *a learner too*.
decided-awaited-voters = As forced leader, I waited *only* for *the voters*.
decided-awaited-voters-short = I waited *only* for *the voters*.
decided-accepted = I counted *TiFlash stores too* and *let* store { $store } leave.
decided-accepted-short = I counted *TiFlash too*.
decided-uncounted = I *did not count* the stores and *let* store { $store } leave.
decided-uncounted-short = I *did not count* the stores.
decided-refused = I counted *only TiKV stores* and *kept* store { $store }.
decided-refused-short = I counted *only TiKV*.
decided-refused-by-all = I counted *all stores* and *kept* store { $store }.
decided-refused-by-all-short = I counted *all stores*.
decided-move-first = I chose to *move a replica off the Offline store* first.
decided-move-first-short = *The Offline store* came first.
decided-learner-first = I chose to *add the missing TiFlash replica* first.
decided-learner-first-short = *TiFlash* came first.
decided-empty = Some Regions had not reported, *but I assumed store { $store } was empty*.
decided-empty-short = I *assumed store { $store } was empty*.
decided-awaited-regions = Some Regions had not reported, *so I waited for them*.
decided-awaited-regions-short = I *waited for all Regions*.
decided-trusted-storage = I *kept* my saved record and *rejected* the leader's report.
decided-trusted-storage-short = I believed *my saved record*.
decided-trusted-leader = I *dropped* my saved record and *accepted* the leader's report.
decided-trusted-leader-short = I believed *the leader*.
picture-stage-collect = collecting the stores' reports
picture-stage-tombstone = destroying some TiFlash learners
picture-stage-merge = forcing leaders for unfinished merges
picture-stage-force = forcing a leader
picture-stage-demote = demoting the failed voters
picture-stage-create = creating empty Regions
picture-stage-exit = ending the forced leadership
picture-pd-unreported = No record of Region { $region }: waits for a leader's report
picture-pd-unreported-medium = No record: waits for a leader's report
picture-pd-unreported-short = Waits for a leader's report
picture-pd-lacks = has no record of Region { $region }
picture-pd-lacks-short = has no record
picture-pd-lacks-what = of this Region
picture-pd-stored = Has a saved record of a newer Region { $region }
picture-pd-stored-medium = Saved record: newer Region { $region }
picture-pd-stored-short = Newer Region { $region }
picture-pd-rejected = ✕ Report rejected
picture-pd-rejected-short = ✕ Rejected
picture-listed-demoted = { $store }: former voter
picture-listed-demoted-short = { $store }: ex-voter
picture-listed-dead = { $store }: dead learner
picture-listed-dead-short = { $store }: dead
picture-not-listed = not listed
picture-no-record = No record
picture-no-record-of = No record of { $stores }
picture-state-of = { $stores }: { $state }
picture-stores-of = { $zone }'s stores
picture-stores = { $count } stores
picture-stores-unit = stores
picture-all-up = All stores are Up
picture-still-thinks = PD still thinks: { $belief }
picture-still-thinks-short = PD thinks: { $belief }
picture-thinks-status = PD thinks it is { $status }
picture-still-thinks-of = { $count ->
    [one] PD still thinks { $stores } is { $status }
   *[other] PD still thinks { $stores } are { $status }
}
picture-no-heartbeat-yet = No report to PD yet
picture-no-heartbeat-yet-of = { $count ->
    [one] { $stores } is running, but PD shows it as Disconnected until it reports
   *[other] { $stores } are running, but PD shows them as Disconnected until they report
}
picture-down-peer = replica down
picture-pending-peer = replica lags
picture-owes-report = PD waits for its report
picture-owes-report-short = No report

## Stores, zones and links

picture-running = running
picture-select-this = Select this
picture-use-switch = Flip the switch
picture-removed = removed
picture-in-pd = { $state } in PD
picture-silent = silent
picture-leaving = leaving (Offline)
picture-leaving-short = leaving
picture-disk = disk { $percent }%
picture-replicas = { $count ->
    [one] { $count } replica
   *[other] { $count } replicas
}
picture-leaders = { $count ->
    [one] { $count } leader
   *[other] { $count } leaders
}
picture-slow-disk-short = slow
picture-all-replicas = Replicas
picture-all-leaders = Leaders
picture-machine-lost = machine lost
picture-machine-lost-short = gone
picture-disk-lost = disk lost
picture-disk-lost-short = lost
picture-disk-full = disk full
picture-disk-full-short = full
picture-low-space = low space
picture-zone = Zone { $name }
group-name = { $kind } { $name }
label-zone = zone
label-other = { $label }
label-quoted = “{ $label }”
label-machine = machine
picture-zone-off = off
picture-zone-lost = lost
picture-cut-off = cut off
picture-cut-off-short = cut
picture-no-pd = cut off from PD
picture-no-pd-short = no PD
picture-no-link = no link to { $store }
picture-no-address = no address for { $store }
picture-more-faults = { $count ->
    [one] { $fault } (+{ $count } fault)
   *[other] { $fault } (+{ $count } faults)
}
picture-link-unreliable = unreliable link
picture-link-faulty = faulty link
picture-link-faulty-short = faulty
picture-link-drops = no messages
picture-link-drops-region = Region { $region } cut off
picture-link-drops-region-short = { $region } cut off
picture-link-delay = slow link +{ $delay }
picture-link-small-delay = link +{ $delay }
picture-link-slow-to = slow link to store { $store }
picture-link-has-slow-to = has a slow link to store { $store }
picture-link-slow = slow link
picture-link-slow-short = slow

## Tables and Regions

picture-tables = { $count } tables
picture-no-table = other data
picture-table-and-other = { $table } + other
picture-writes = Writes
picture-writes-to = Writes to { $table }
picture-writes-to-region = Writes to Region { $region }
picture-writes-fail = Writes fail
picture-some-fail = Some writes fail
picture-some-fail-short = Some fail
picture-tiflash-share = { $percent }% copied to TiFlash
picture-tiflash-copies = { $count } of { $wanted } TiFlash replicas
picture-tiflash-copies-short = TiFlash: { $count } of { $wanted }
picture-tiflash-leaving = A TiFlash replica is leaving
picture-tiflash-leaving-short = Replica leaving
picture-tiflash-copied = TiFlash copied, not ready
picture-tiflash-copied-short = TiFlash not ready
picture-tiflash-fails = TiFlash fails
picture-index-not-copied = Indexes stay on TiKV
picture-lost = { $count ->
    [one] { $count } write lost
   *[other] { $count } writes lost
}
picture-lost-short = { $count } lost
picture-regions = { $count } Regions
picture-regions-number = { $count }
picture-regions-unit = Regions
picture-of-table = of table “{ $table }”
picture-of-table-short = of { $table }
picture-verdict-cluster = Cluster
picture-verdict-cluster-note = Cluster, { $note }
picture-verdict-regions = { $count ->
    [one] { $count } Region
   *[other] { $count } Regions
}
picture-rest = { $count ->
    [one] { $count } more Region
   *[other] { $count } more Regions
}
picture-rest-short = { $count } more
picture-rest-broken = { $count } failing
picture-rest-at-risk = { $count } at risk
picture-show-all = Show all Regions
picture-undrawn = { $count ->
    [one] 1 other Region
   *[other] { $count } other Regions
}

## Address caches

picture-cache = Address cache
picture-cache-short = Cache
picture-cache-of = Address cache of { $store }
picture-cache-retry = retry in { $seconds } s
picture-cache-asking = asking PD
picture-cache-blacklisted = blacklisted
picture-cache-given-up = stopped asking
picture-cache-stale = { $host }, outdated
picture-cache-stale-short = old
picture-cache-dialing = { $host }, no answer
picture-cache-no-answer = no answer
picture-cache-silent = silent
picture-cache-outdated = outdated
picture-cache-failed = failed
picture-cache-failed-retry = failed, { $retry }
picture-cache-origin = from PD, valid 60 s
picture-cache-origin-short = from PD
picture-where = Where is store { $store }?
picture-where-short = Where is { $store }?
picture-not-found = Not found
picture-was-not-found = Was not found
picture-no-answer = No answer
picture-answered-once = { $answer }: { $state }
picture-answered-times = { $answer }, { $count } times
picture-log-of-store = store { $from } about store { $to }: { $repeats }
picture-log-repeats = { $count ->
    [one] once
   *[other] { $count } times
}

## The large value of a contrast

large-finished = Finished
large-failed = Failed
large-running = Running
large-idle = No record
large-held = Warned
large-hangs = Hangs
large-accepted = Accepted
measure-recovery = unsafe recovery
measure-unavailable = { $count ->
    [one] Region unavailable
   *[other] Regions unavailable
}
measure-change = replica change
measure-tiflash = TiFlash replica
measure-stopped = { $count ->
    [one] store stopped
   *[other] stores stopped
}
measure-dead = { $count ->
    [one] dead member
   *[other] dead members
}
measure-dead-learners = { $count ->
    [one] dead learner
   *[other] dead learners
}
measure-in-all = { $measure } in all
measure-of-table = { $measure } of { $table }
measure-of-tables = { $measure } of { $count } tables
measure-in-region = { $measure } in Region { $region }
measure-lost = { $count ->
    [one] write lost
   *[other] writes lost
}
measure-state = state of store { $store }
measure-routes = { $count ->
    [one] wrong Region record in PD
   *[other] wrong Region records in PD
}
measure-blacklisted = { $count ->
    [one] live store blacklisted
   *[other] live stores blacklisted
}
measure-lookups = { $count ->
    [one] failed lookup
   *[other] failed lookups
}
measure-log-lines = { $count ->
    [one] log line
   *[other] log lines in all
}
measure-voters = TiKV replicas
measure-verdict = whole cluster
measure-elsewhere = in other Regions

## Key ranges

ranges-rows-of = Rows of { $table }
ranges-first = first
ranges-last = last
ranges-from-to = rows from { $from } up to { $to }
ranges-from-on = rows from { $from } on
ranges-pd-lists = PD lists
ranges-region-version = Region { $region } · range version { $version }
ranges-no-region = No Region
ranges-none = None
ranges-awaits-report = waits for a leader's report
ranges-before-split = before the split
ranges-outdated = outdated
ranges-at-risk = at risk
ranges-left-over = left over
ranges-dead = dead, but still a member
ranges-dead-short = dead
ranges-blocks = old replica, blocks Region { $region }
ranges-blocks-short = blocks Region { $region }
ranges-old = old
ranges-from-storage = old record, no leader
ranges-from-storage-short = old, no leader
ranges-rejected = ✕ PD rejects its reports
ranges-created-empty = created empty
ranges-empty = empty
ranges-more-parts = { $count ->
    [one] 1 more range
   *[other] { $count } more ranges
}
ranges-more-stores = { $count ->
    [one] 1 more store
   *[other] { $count } more stores
}
ranges-stores-without-rows = { $count ->
    [one] 1 unrelated store is not shown
   *[other] { $count } unrelated stores are not shown
}
ranges-faulty-stores = { $count } with a fault
ranges-count-and-problem = { $counted }, { $problem }
ranges-broken-elsewhere = { $count ->
    [one] 1 other Region is failing
   *[other] { $count } other Regions are failing
}
ranges-broken-elsewhere-short = ✕ { $count } elsewhere
ranges-next-table = Next table: { $table } →

## The map of a large cluster

map-healthy = healthy
map-lacks-replica = lacks a working replica
map-rows-lost = has lost its rows
map-dead-member = has a dead member
map-no-writes = takes no writes
map-count-healthy = { $count } healthy
map-count-lacks-replica = { $count ->
    [one] 1 lacks a working replica
   *[other] { $count } lack a working replica
}
map-count-rows-lost = { $count ->
    [one] 1 has lost its rows
   *[other] { $count } have lost their rows
}
map-count-dead-member = { $count ->
    [one] 1 has a dead member
   *[other] { $count } have a dead member
}
map-count-no-writes = { $count ->
    [one] 1 takes no writes
   *[other] { $count } take no writes
}
map-cell = Region { $region } of { $table }: { $state }
map-cell-of-several = { $count } Regions of { $table }: { $state }. Select Region { $region }
map-cell-hint = Each cell is a Region
map-cells-hint = Each cell stands for up to { $count } Regions
map-dot-hint = Each dot is a replica. Filled circles are leaders
map-tile-hint = Each tile is a store
map-member = PD { $name }: { $role }
map-no-majority = { $working } of { $total }: no majority
map-region = Region { $region } of { $table }, { $rows }
map-region-short = Region { $region }, { $rows }
map-open = { $region }. Open it
map-rows-before = rows before { $to }
map-all-rows = all rows
map-index = an index
