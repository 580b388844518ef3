### The static pages and their figure

## Figure

figure-before = { $program } before { $next }
figure-master = Master branch
figure-proposed = Proposed fix
figure-unreleased = unreleased
figure-said-of = { $release }: { $sentence }
figure-your-release = Your release, { $asked }, behaves like { $release } here.
figure-line-fixed = For your release series, { $line }, this bug is fixed in { $patch } and later.
figure-line-changes = In your release series, { $line }, { $patch } and later behave like { $release } here.
incidents-start-here = Start here
incidents-recovery = Unsafe recovery goes wrong
incidents-tiflash = TiFlash replicas go missing
incidents-lookups = Stores cannot find each other
incidents-records = Replicas and stores get stuck
incidents-other = Other stories
incidents-fixed-from = { $release } and later
affected-field = Your release
affected-field-example = such as { $release }
affected-field-hint = Type a whole version number, such as { $release }.
affected-heading = Is my release affected?
affected-count = { $release } is affected by { $count } of these { $total } incidents.
affected-unknown-release = Not known: there are no simulated results for { $release }.
affected-patch-fixes = { $count ->
    [0] The newest patch release, { $release }, fixes none of the incidents that affect you.
   *[other] The newest patch release, { $release }, fixes { $count } of the incidents that affect you.
}
affected-lts-fixes = { $count ->
    [0] The newest long-term support (LTS) release, { $release }, fixes none of the incidents that affect you.
   *[other] The newest long-term support (LTS) release, { $release }, fixes { $count } of the incidents that affect you.
}
affected-upgrade-brings = { $count ->
    [one] Upgrading to { $release } exposes you to another incident: { $titles }.
   *[other] Upgrading to { $release } exposes you to { $count } other incidents: { $titles }.
}
affected-without-fix = { $count ->
    [one] One of the incidents that affect { $release } has no fix in any LTS release.
   *[other] Of the incidents that affect { $release }, { $count } have no fix in any LTS release.
}
affected-not-known = { $count ->
    [one] One more incident cannot be simulated in { $release }, so its answer is not known.
   *[other] { $count } more incidents cannot be simulated in { $release }, so their answers are not known.
}
affected-no-fix = No fix is released
affected-other-bug = { $count ->
    [one] In your release, this failure also triggers another bug:
   *[other] In your release, this failure also triggers other bugs:
}
affected-other-bugs-short = In your release, the same scenario also runs into
affected-caveat = These results are simulated and cover only these incidents, not all known bugs.
figure-more = More
figure-why = Why?
figure-what-happened = What happened, in order:
figure-simulation = Simulation
figure-steps = Steps
figure-step-count = { $count ->
    [one] 1 step
   *[other] { $count } steps
}
figure-live = Try it live
figure-live-cluster = Live cluster
figure-live-loading = Starting the simulation…
figure-live-unavailable = The simulation could not be loaded.
figure-show-sentence = Show the step’s caption
figure-shown-release = Release shown
figure-live-return = Back to the story (Esc)
figure-back = Back
figure-next = Next
figure-next-story = Next story
figure-begin = Start the story
figure-unknown = This link asks for { $asked }, which does not exist. You can choose from: { $known }
figure-step = Step { $step } of { $count }
figure-full-screen = Full screen
figure-lab = Open in the lab
figure-return = Back to the story (Page Up)
figure-fixed = Fixed in { $release }
figure-search = Let the simulator search for a bug
cure-seconds = { $result } after { $count } s in the simulation
cure-minutes = { $result } after { $count } min in the simulation
cure-works = Helps
cure-fails = Does not help
cure-commands = Commands
cure-watch = Watch it
cure-wait-seconds = Wait { $count } s
cure-wait-minutes = Wait { $count } min
cure-load-off = Pause the clients' writes
cure-load-on = Let the clients write again
cure-add-stores = Scale out: add store { $stores }
cure-metrics = Check the address lookup metrics
cure-wait-until = Wait until { $goal }
cure-wait-for = Wait until this is true. { $goal }
cure-wait-running = { $count ->
    [one] Wait until store { $stores } runs
   *[other] Wait until stores { $stores } run
}
cure-wait-down = { $count ->
    [one] Wait until PD shows store { $stores } as Down
   *[other] Wait until PD shows stores { $stores } as Down
}
cure-wait-disconnected = { $count ->
    [one] Wait until PD shows store { $stores } as Disconnected
   *[other] Wait until PD shows stores { $stores } as Disconnected
}
cure-wait-leaders = Wait until the leader count of store { $store } is { $bound }
cure-wait-regions = Wait until the Region count of store { $store } is { $bound }
cure-wait-replicas = Wait until each Region of { $table } has { $bound } running replicas
cure-wait-zones = Wait until the number of zones with a replica is { $bound } for each Region of { $table }
cure-wait-progress = Wait until the TiFlash progress of { $table } is { $bound }%
cure-wait-operators = Wait until the number of running operators is { $bound }
site-causes = Cause
site-fix = What the fix changes
site-sections = Sections of this page
site-fix-link = Fix
site-fix-heading = The fix: { $change }
site-fix-heading-proposed = The proposed fix: { $change }
fix-dead-learners = unsafe recovery removes the dead learners
fix-tiflash-reports = unsafe recovery also asks TiFlash stores for their replicas
fix-forced-commit = the leader that unsafe recovery appoints waits only for the voters
fix-tombstone-answer = TiKV stops asking for the address of a removed (Tombstone) store
fix-needless-lookups = TiKV stops asking for the address of a store that it no longer needs
fix-blacklist = TiKV keeps asking for the address of a store that PD does not know yet
fix-residual-joint = a store reports to PD even if it has no failed voter to demote (turn into a learner)
fix-store-delete-check = before PD agrees to remove a TiKV store, it counts only the remaining TiKV stores
fix-empty-store = PD waits until it knows all Regions before it treats a store as empty
fix-stored-regions = PD trusts the leader's report over its own saved record of the Region
fix-snapshot-cancel = new writes no longer cancel a snapshot
fix-missing-learner = PD adds the missing TiFlash replica first
fix-recovery-timeout = PD ends an unsafe recovery when its timeout expires
site-fix-before = a development build before { $next }
site-fix-pull-request = Pull request { $name }
site-fix-proposed = This fix is our proposal and is not in any release.
site-fix-unreleased = Fixed in the master branch, but not yet in any release.
site-fix-released = Fixed in { $release }.
site-fix-also-in = Fixed in { $release }. The story shows { $shown }, which has the same fix.
site-fix-also-in-master = Fixed in { $release }. The story shows the development (master) branch, which has the same fix.
site-fix-simulated = { $count ->
    [one] In the simulation, this change alone is enough to fix the bug.
   *[other] In the simulation, the fix needs both pull requests.
}
site-fix-play = { $count ->
    [one] Simulate { $release } with only this fix applied
   *[other] Simulate { $release } with only these changes applied
}
site-cures = Repair, simulated on { $release }
site-prevention = How to prevent the outage (simulated on { $release })
timeline-outages = Write outages (simulated): { $lengths }
timeline-no-outage = No write outage so far

closing-cures = Repair
closing-prevention = Prevention
poster-incident-start = The cluster as the incident begins
closing-address = Try it yourself
closing-qr-code = QR code of the address
closing-simulated-on = Simulated on { $release }
site-show-moment = Show this moment
site-simulated = All pictures and numbers are simulated. The simulation uses TiKV’s own Raft library and models of PD, TiKV and TiDB. We compared its results with those of a real PD.
site-repair = Repair the cluster
site-prevent = Prevent the outage
site-own-cluster = Or experiment: start with a healthy cluster and stop its stores one by one
notes-as-expected = ✓ The simulation still does what this step says
notes-not-as-expected = ✕ The simulation no longer does what this step says
site-offline = Save this site for offline use
site-is-offline = Available offline
site-downloading = Downloading…
site-offline-failed = The download failed. Try again
site-not-kept = This page is not available offline
site-not-kept-how = The site cannot be reached, and your browser has not stored this page. When you are online again, select “Save this site for offline use” at the bottom of an incident or of the manual. That stores all pages.
site-planner-not-loaded = The code that checks your files could not be downloaded. Check the network and choose the files again. If the site was updated meanwhile, reload the page.
site-planner-no-worker = This browser did not start the web worker that reads your files. An extension or a policy may block it: allow workers for this site, use another browser, or run regionscope diagnose.
site-planner-no-wasm = This browser has no WebAssembly, which this page needs to read your files. A security setting or a policy may have turned it off: allow it for this site, use another browser, or run regionscope diagnose.
site-not-copied = The browser does not allow copying here
site-missing = There is no such page. These are the incidents:
site-source = Source:
site-what-helps = Cause and repair

## A story's dial

dial-heading = When does it happen?
dial-milliseconds = { $count } ms
dial-seconds = { $count } s
dial-minutes = { $count } min
dial-hours = { $count } h
dial-story = (story)
dial-run-title = { $label }: { $value }
dial-release-and = { $release }, { $words }
dial-at-end = at the end
dial-result = The bug appears in { $count } of { $runs } runs
dial-legend = We simulated each case five times. ✕: the bug appeared. ✓: it did not.
dial-pictured = The picture shows the underlined run.
dial-caveat = A real cluster can have different thresholds, so do not treat any value here as a safe setting.
dial-play = Play this run
dial-not-loaded = The pictures could not be downloaded. Move the slider to try again.

## What real programs showed of an incident

real-heading = On a real cluster
real-reproduced = Bug reproduced on real TiKV and PD
real-reproduced-short = Bug seen on real TiKV
real-other-timing = Bug reproduced on real TiKV and PD, but only with different timing
real-other-timing-short = Bug seen on real TiKV, but only with different timing
real-modelled = Simulated only, based on the source code
real-modelled-short = Simulated only
real-held = Fix confirmed on a real cluster
real-absent-later = Bug absent in a later release
real-absent-why = We have not reproduced the bug in an older release, so this result does not prove that the fix works.
real-worked = Worked on a real cluster
real-worked-in-part = Worked in part on a real cluster
real-failed-too = Failed on a real cluster too
real-agreed = A real cluster gave the same result
real-contradicted = A real cluster gave a different result
real-only-simulated = Simulated only
real-bug = The bug
real-bug-not-tried = We have not tried to reproduce this bug on a real cluster.
real-fix = The fix
real-cures = The repairs
real-cures-tried = Repairs tested on a real cluster: { $tried } of { $count }
real-cures-show = Show each repair with its result
real-tried-on = Tried on { $programs }
real-limits = Each result comes from one test run on one machine, with long waits shortened. The tests used no real TiFlash or TiDB. They used the deployment tool TiUP only where a result says so.
real-limits-bug = The bug ({ $programs }) was tested on one machine only, without real TiFlash, TiDB or TiUP. The fix is simulated only.
real-limits-both = The bug ({ $programs }) and the fix ({ $fixed }) were tested on one machine only, without real TiFlash, TiDB or TiUP.
real-limits-modelled = This story is simulated only: we have not reproduced its bug on a real release.
real-method = How we tested, with recordings of the runs
real-finding = This project found the bug: steps and cause
real-found-here = Found by this project
real-legend-seen = “Bug seen on real TiKV” means that we reproduced the bug on real TiKV and PD, sometimes in another release. The tests used no TiDB, and a TiKV store stood in for TiFlash.
real-legend-timing = “Only with different timing” means that the bug appeared only after we changed the timing of the story’s steps.
real-legend-simulated = “Simulated only” means that the story is based on the source code. We have not reproduced the bug.
real-legend-marks = ✕ marks a release with the bug, and ✓ marks the releases with the fix.
real-legend-proposed = A “Proposed fix” is our own proposal. No release has it, so you cannot install it.
real-legend-numbers = Release numbers that begin with 26 are newer than 8.5.

## Glossary

term-tikv = The distributed key-value store that holds the data of the TiDB database. It splits the data into Regions and replicates each with Raft.
term-tiflash-engine = The columnar storage of the TiDB database. It keeps replicas of chosen tables from TiKV, for analytical queries.
term-raft = The protocol that keeps the replicas of a Region identical. The leader appends each write to a log. The write is committed once a majority of the voters has it.
term-follower = A voter that is not the leader. It copies the leader’s log and can be elected if the leader fails.
term-address-cache = The addresses of other stores that a store has received from PD. An entry is valid for 60 s. After that, a new connection needs a new lookup.
name-address-cache = address cache
name-blacklist = blacklist

# The line that says what is running while a step of a story plays.
running-line = Now: { $clause }.
running-refused = { $clause } (refused)
running-refused-in = { $clause } (refused in { $releases })
running-stop = { $count ->
    [one] { $stores } stops
   *[other] { $stores } stop
}
running-start = { $count ->
    [one] { $stores } starts
   *[other] { $stores } start
}
running-restart = { $count ->
    [one] { $stores } restarts
   *[other] { $stores } restart
}
running-join = { $count ->
    [one] { $stores } joins the cluster
   *[other] { $stores } join the cluster
}
running-lose-disk = { $count ->
    [one] { $stores } loses its disk
   *[other] { $stores } lose their disks
}
running-recover = unsafe recovery removes { $stores }
running-recover-detected = unsafe recovery removes the stores that PD does not know or has marked as Tombstone
running-pd-new-cluster = one member of PD starts alone, as a new cluster
running-pd-recover = `pd-recover` repairs PD's data, which takes effect at PD's next start
running-pd-rebuild = PD is rebuilt with `pd-recover`
running-max-replicas = PD's `max-replicas` is set to { $count }
running-writes = clients write to { $tables }
running-writes-end = clients stop writing to { $tables }
running-all-tables = all tables
running-tiflash = the TiFlash replica count is set to { $count } for { $tables }
running-tiup = TiUP runs `{ $action }` on { $stores }
running-wait-seconds = { $count ->
    [one] waiting a second
   *[other] waiting { $count } seconds
}
running-wait-minutes = { $count ->
    [one] waiting a minute
   *[other] waiting { $count } minutes
}
running-wait = waiting
work-awaits = recovery waits for a report from store { $store }
work-collect = recovery collects the stores' reports
work-destroy = recovery destroys the TiFlash learners that have the newest log
work-force = recovery forces a surviving replica to lead
work-demote = recovery turns the failed voters into learners
work-create-empty = recovery creates empty Regions for the rows that are lost
work-exit = recovery returns the Regions to normal elections
work-pd-election = PD elects its leader
work-blacklisting = PD does not find store { $target }, so store { $owner } blacklists it
work-lookups = address lookups fail and are retried
work-election = the voters elect a leader
work-reports = PD waits for a leader's report
work-adding = PD is adding replicas
work-moving = PD is moving replicas
work-removing = PD is removing replicas
figure-fixed-by = Fixed by { $name }
figure-playing = Playing
figure-replay = Replay
figure-replay-key = Replay (R)
story-in-simulation = In the simulation: { $clause }
site-plan = Check your cluster

## The ending of the introduction

basics-review = Review the terms
basics-ending = You can now follow a real TiKV bug.
basics-ending-hint = A short tour replays that bug next. To review a term, select it.
basics-ending-review = To review a term, select it.
basics-tour = Take the tour
basics-store = Store
basics-store-means = The other pages call a server a store
basics-replica = Replica
basics-replica-means = The other pages call a copy a replica
basics-leader-means = The copy that takes the writes
basics-follower-means = A copy that gets each write from the leader and can vote
basics-majority = Majority
basics-majority-means = More than half of the voting copies. Writes and elections need it
basics-region = Region
basics-region-means = A part of your data, with its own copies and leader
basics-pd = PD
basics-pd-means = The coordinator. It lists copies and replaces lost ones
basics-cache-means = The addresses that a server got from PD
basics-learner-means = A copy that has no vote and cannot lead
basics-recovery-means = The last resort when the majority is lost. It can lose writes
