## Marks and legend

legend-store = store
legend-store-means = a server: TiKV for transactions, TiFlash for analytics
picture-region = Region
legend-region-means = a slice of a table, copied to several stores
picture-leader = leader
picture-leader-means = takes the writes
picture-force-leader = force leader
picture-force-leader-means = leads without a majority
picture-follower = follower
picture-follower-means = copies and votes
picture-learner = learner
picture-learner-means = copies, has no vote
picture-learner-long = learner: no vote
picture-joint = joint
picture-joint-means = gains or loses its vote
picture-empty = pending
picture-empty-means = waits for a snapshot
picture-behind = behind
picture-behind-means = a voter that has to catch up
picture-leaderless = no leader
picture-leaderless-means = a voter that knows no leader
picture-stray = leftover
picture-stray-means = no longer a member
picture-down = down
picture-down-means = does not answer its leader
picture-stopped = stopped
picture-stopped-means = its store is off
picture-dead = dead
picture-dead-means = gone, but still listed; red in a broken Region
legend-leads-some = leads some
legend-leads-some-means = of the Regions in this row
legend-stale = PD differs
legend-stale-means = PD has another member here, or none
legend-goal = goal
legend-goal-means = has to change
picture-message = message
picture-member = { $role } on { $store }
picture-summary = Cluster. Stores: { $stores }. Regions: { $regions }.

## PD

picture-pd-role = the scheduler, sees stores as
picture-pd-role-short = sees stores as
picture-pd-silent = Does not answer
picture-pd-recovery = Unsafe recovery, stage { $step }: { $stage }
picture-pd-listed = Cannot add a learner on { $store }: a dead one is still listed
picture-pd-listed-short = A dead learner blocks store { $store }
picture-pd-operator = Runs { $name } on Region { $region }
picture-pd-operators = Runs { $name } on Region { $region }, and { $more } more
picture-pd-recovery-failed = Unsafe recovery failed
picture-pd-no-leader = Cannot repair a Region without a leader
picture-pd-store-up = Keeps a silent replica until its store is Down
picture-pd-no-store = No store can take a replica right now
picture-pd-orphan-kept = Keeps an unhealthy Region's extra peer
picture-pd-idle = Watches the stores
picture-stage-collect = collect the stores' reports
picture-stage-tombstone = destroy learners that are ahead
picture-stage-merge = force leaders for merges
picture-stage-force = force leaders
picture-stage-demote = demote the failed voters
picture-stage-create = create empty Regions
picture-stage-exit = end the forced leadership
picture-no-record = no record

## Stores and links

picture-stores = Stores
picture-running = running
picture-in-pd = { $state } in PD
picture-owes-report = PD waits for its report
picture-disk = disk { $percent }%
picture-zone = zone { $name }
picture-zone-stopped = zone { $name }, stopped
picture-link-cut = link cut
picture-link-unreliable = unreliable link
picture-link-slow = slow link +{ $seconds } s

## Tables and Regions

picture-table = Table
picture-tables = { $count } tables
picture-no-table = other data
picture-writes = writes
picture-writes-fail = writes fail
picture-some-writes-fail = some writes fail
picture-some-fail = some fail
picture-tiflash-fails = TiFlash fails
picture-lost = writes lost: { $count }
picture-lost-short = { $count } lost
picture-index = index, Region { $region }
picture-regions = { $count } Regions
picture-rest = Other Regions: { $regions }
picture-rest-troubled = Other Regions: { $regions }, unhealthy: { $troubled }

## The opened Region

picture-log = Raft log
picture-log-long = Raft log, ■ committed
picture-no-log = no data
picture-last-entry = last entry
picture-term = term
picture-candidate = candidate
picture-asleep = { $role }, hibernating
picture-timer = election in { $seconds } s
picture-entry = entry { $index }
picture-commit = commit { $index }
picture-has = has { $index }
picture-vote = vote for me
picture-pre-vote = would you vote?
picture-granted = yes
picture-rejected = no
picture-snapshot = snapshot
picture-transfer = take over
picture-heartbeat = heartbeat

## Address caches

picture-cache = Address cache
picture-cache-what = where other stores are
picture-cache-what-short = of each store
picture-cache-age = (PD tells; kept 60 s)
picture-cache-age-short = valid for 60 s
picture-cache-sign-retry = ↻ asks again
picture-cache-sign-blacklisted = ✕ blacklisted
picture-cache-more = and { $count } more
picture-cache-of = Address cache of { $store }: { $entries }
picture-cache-retry = retry { $seconds } s
picture-cache-asking = asks PD
picture-cache-blacklisted = blacklisted
picture-cache-dialing = { $address } (not connected)
picture-cache-expired = { $address } (expired; looked up at the next reconnect)
picture-lookup = Where is { $store }? → { $answer }
picture-lookup-logged = { $lookup }, log lines: { $lines }
