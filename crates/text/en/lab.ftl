### The lab: notices, controls, inspectors and sharing

## Languages and looks

language = Language

## Notices

run-skipped = The page stopped working, so it did not open the last run again. No saved run was removed
paused-quiet = no change for 30 min

## Page

incident = Incident
cluster = Cluster
skip-to-action = Skip to the next action
theme = Theme
theme-system = System
theme-light = Light
theme-dark = Dark
instruments = Instruments
lab-full-screen = Full screen
lab-story = The real incident
lab-close = Close the lab
lab-open = Open the lab
lab-tools = Tools
lab-first-difference = Go to the first difference
lab-tool-behaviors = Clusters and their behaviors
lab-tool-time = Speed, branches and bookmarks
settings = Settings
contrast = Contrast
motion = Motion
as-system = System
contrast-more = Higher
motion-less = Reduced
glossary = Glossary
cluster-with-bug = with the bug
cluster-fixed = with the fix
cluster-with-only = with only { $changes }
cluster-with-proposal = with only our proposal
release = Release
release-pickers = { $count ->
    [one] Release:
   *[other] Comparing:
}
release-custom = Custom
release-patched = { $release } + patch
release-others = Previews and branches
release-same = { $given } behaves like { $known }.
release-newer = { $given } is newer than the releases known here. It is simulated as { $known }.
release-not-recorded = The changes in { $given } are not recorded here. It is simulated as { $known }.
behaviors = Behaviors
steps = Steps of the incident
next-step = Next step
steps-begin = Start
play-all = Play all
steps-done = All steps are complete
start-again = Start over
steps-to-try = What you can try
steps-diverge = The releases diverge here
steps-setup = Prepare the cluster
steps-solutions = Which repairs work and which do not
goal-available = TiDB reports the TiFlash replicas of { $table } as available
goal-all-led = All Regions have a leader
goal-no-learners = No Region of { $table } has a learner
goal-recovery-finished = Unsafe recovery has finished
goal-healthy = PD lists every Region of { $table }, and all replicas are up to date
goal-no-dead-peer = No dead replica is listed as a member
goal-disconnected = PD marks store { $stores } as Disconnected
goal-no-orphaned-loop = No store looks up addresses that it no longer needs
goal-met = Done:
goal-open = To do:
goal-harm = Damage:
exercise-needs-release = The exercise is paused: it needs TiKV { $release }. Your commands are kept.
exercise-resume = Switch back
exercise-goal = Goal: { $goals }
exercise-goal-sentence = { $goal }.
goal-no-replica = no replica is set
goal-progress = done in { $done } of { $all } Regions
site-exercise = Your turn
exercise-how = To change the cluster, select a store, a table or a replica, or enter a command.
goal-blocked = blocked by dead members
exercise-idle = PD is idle, and a goal is not met yet. You may need another command, or more time.
exercise-target = Your commands run in { $clusters }.
exercise-stopped = Store { $store } is stopped
exercise-lost-writes = Acknowledged writes are lost
exercise-hint = Hint
exercise-open = Repair it yourself
exercise-goes-back = “Repair it yourself” goes back to { $time }. This run is kept.
exercise-tally = { $count ->
    [one] { $met } of { $count } goal
   *[other] { $met } of { $count } goals
}
exercise-back = Back to the start of the exercise
exercise-solved = { $count ->
    [one] Solved with { $count } command
   *[other] Solved with { $count } commands
}
exercise-link = The link contains every command that you used.
recovery = unsafe recovery
matrix = Regions by store
matrix-part = { $count } of { $total } Regions, by store. Regions with problems come first.
show-as-picture = Show as a picture
show-as-table = Show as a table
region = Region
table = Table
store-is-stopped = stopped
store-is-erased = erased
resolver-caches = Address caches
resolver-asking-pd = asking PD
connecting = connecting
resolver-blacklisted = blacklisted
resolver-not-found = not found
resolver-pd-unreachable = PD unreachable
resolver-no-answer = no response
no-event-yet-incident = All clusters are healthy. Select “Start” to run the first step of the incident, or “Play all” to run all steps.
no-event-yet = There is no event to list yet. Select a store or a table, or enter a command.
why = Why?
clusters-diverge = The clusters diverge here
cluster-own-commands = got different commands
focus-past = Earlier, at { $time }:
focus-to-end = Back to the end
focus-step-playing = This step is still running. The picture shows its progress.
focus-step-altered = You have changed this run, so the steps may not do what their titles say.
focus-step-refused = This step’s `{ $command }` was refused.
focus-event-refused = { $event } (refused in { $releases })
focus-event-only = This happened only in { $clusters }. { $cause }
focus-cause-in = In { $release }: { $cause }
diverge-commands = You ran different commands in the clusters.
diverge-commands-here = The commands differ from here
diverge-commands-sentence = Only { $release } got `{ $command }`. Later differences may come from that command, not from the releases.
diverge-dead = { $count ->
    [one] The releases diverge: { $release } keeps a dead learner as a member.
   *[other] The releases diverge: { $release } keeps { $count } dead learners as members.
}
diverge-dead-sentence = { $count ->
    [one] Region { $region } has lost its learner on { $stores }. Only { $other } has removed it from the list of members.
   *[other] Region { $region } has lost its learners on { $stores }. Only { $other } has removed them from the list of members.
}
diverge-over = The releases diverge in what happens to { $subject }.
diverge-recovery = The releases diverge in unsafe recovery.
diverge-lookups = The releases diverge when an address lookup fails.
diverge-side = In { $release }: { $event }.
diverge-first-side = At { $time } in { $release }: { $event }.
diverge-side-not = In { $release }, this did not happen at that time.
diverge-details = { $event }, but with different details in each release.
diverge-shown-later = The difference began at { $began } and is shown at { $shown }.
beliefs = The Region's members, according to each source
belief-leader = leader
belief-pd = PD cache
belief-disk = disk
belief-store-list = store state
log = Log
log-all = All
log-warnings = Warnings and errors
log-empty = No log lines of this level yet
play = Play
pause = Pause
step-back = Previous event
step-event = Next event
step-tick = Forward one tick (1 s)
speed = Speed
skip-quiet = Skip idle time
time-line = Timeline
looking-back = In the past
paused-in-past = Paused, in the past
to-newest = Latest
console = Console
console-shrink = Shrink
console-grow = Enlarge
drawer-fold = Collapse
console-hint = Type a command
console-clusters = Run in
console-run = Run
console-other-run = The run was rewound or replaced here
peer-leader = leader
peer-force-leader = force leader
peer-voter = voter
peer-learner = learner
peer-joint = joint
peer-pending = pending
peer-down = down
peer-gone = gone
peer-tombstone = destroyed
invariants-hold = All invariants hold
invariants-broken = Invariant violated
run-restored = The page stopped working. Your run was restored without its last command. The whole run is kept as a branch
close = Close
more = more

## Time

undo = Undo the last command
redo = Redo
step-back-one = Step back
step-on-one = Step forward
step-by = Step by
step-by-event = event
step-by-tick = tick (1 s)
step-by-command = command
step-by-failure = failure
step-by-divergence = divergence
step-by-bookmark = bookmark
bookmark-set = Add a bookmark
bookmark-remove = Remove the bookmark
bookmarks = Bookmarks
bookmarks-none = No bookmarks yet. Press B to add one
bookmark-name = Name
branches = Branches
branches-none = To create a branch, go back in time and run another command. The current run is kept.
branch-shown = current
branch-show = Show
branch-earlier-kept = Your earlier run is kept.
branch-earlier-return = Go back to it.
remove = Remove
branch-compared = Compared with the end of the current branch
branch-without-commands = no further commands
branch-no-difference = no difference for users
history = Branches and bookmarks
quiet-for = no events for
replaying = Replaying
replaying-run = Replaying the run…
shortcuts = Keyboard shortcuts
start-afresh = Start over
run-continued = Your last run was restored
run-return = Go back
run-kept = Your run of “{ $title }” was saved
run-drill-kept = Your drill was saved. Opening it in the lab shows its cause
runs-download = Download all runs
runs-unsaved = Your work is not saved: the browser’s storage is full or blocked. Download it before you reload or close this tab
runs-unreadable = { $count } of your saved runs cannot be read. Their text is kept and is included in the download. Reason: { $reason }
runs-remove = Remove unreadable runs
runs-damaged = the text is incomplete or damaged
runs-crashing = the page stopped working three times in a row
download-failed = A download failed. Check your network connection. If the site was updated since you opened this tab, reload the page
download-waiting = Waiting for a download. The page continues as soon as it has arrived
try-again = Try again
jq-shortened = … The lab shows at most { $lines } lines or { $characters } characters of a filter’s output.
runs-of-other-scenarios = Runs of other scenarios
cluster-copy = Duplicate
cluster-remove = Remove
cluster-removed = The cluster was removed
cluster-restore = Restore it
shortcuts-one-character = Single-key shortcuts
on = On
off = Off
key-play = Play or pause
key-event = Previous or next event
key-tick = Back or forward one tick (1 s)
key-command = Previous or next command
key-failure = Next failure. With Shift: previous failure
key-divergence = Where the clusters diverge
key-now = Go to the start or the latest moment
key-speed = Speed, from slowest to fastest
key-step = Next step of the incident
key-bookmark = Add or remove a bookmark
key-undo = Undo the last command. With Shift: redo
key-walk = Enter the picture. There, the arrow keys move and Enter selects
key-hint-picture = Arrow keys move through the picture. Enter selects.
key-let-go = Clear the selection or close the panel
key-history = Branches and bookmarks
key-command-before = Previous command (presentation remotes)
key-story-step = Previous or next step of the story
key-tab = Next control
key-keys = Keyboard shortcuts

## Inspectors

inspect-inspectors = Details
inspect-pin = Pin the inspector and its Region
inspect-range = Table and key range
inspect-start-key = start key
inspect-end-key = end key
inspect-size = size
inspect-rows = rows inserted
inspect-epoch = Region epoch (version · conf_ver)
inspect-epoch-leader = leader
inspect-epoch-pd = PD
inspect-no-leader = no leader
inspect-raft-state = Raft state of each replica
inspect-raft-role = role
inspect-term = term
inspect-vote = vote
inspect-log-range = log
inspect-applied-of-commit = applied / commit
inspect-asleep = hibernated
inspect-no-data = no data
inspect-not-running = not running
inspect-no-peer = no such peer
inspect-conf-pending = membership change pending
inspect-progress = Each replica's progress, as the leader sees it
inspect-paused = paused
inspect-silent = no response
inspect-configuration = Configuration
inspect-incoming = voters (incoming)
inspect-outgoing = voters (outgoing)
inspect-voters = voters
inspect-learners = learners
inspect-merging = merging into
inspect-pd-plans = Scheduling by PD
inspect-fit = rule
inspect-orphans = orphan peers
inspect-fits = matches its rules
inspect-down-peers = down
inspect-pending-peers = pending
inspect-operator = operator
inspect-blocked = repair blocked
inspect-not-in-cache = not in PD’s cache
inspect-process = Process
inspect-state = state
inspect-running = running
inspect-stopped = stopped
inspect-stalled = paused (SIGSTOP)
inspect-machine-lost = machine lost
inspect-disk-lost = disk lost
inspect-replaced-by = replaced by store
inspect-faults = faults
inspect-address = address
inspect-labels = labels
inspect-pd-record = State in PD
inspect-no-record = no record: PD answers “not found”
inspect-last-heartbeat = last heartbeat
inspect-never = never
inspect-ago = ago
inspect-regions = Regions
inspect-resolver = Address cache and connections
inspect-age = Age of each cached address
inspect-connection = connection
inspect-queued = queued messages
inspect-connected = connected
inspect-connected-slow = connected, slow
inspect-connected-unreliable = connected, unreliable
inspect-connected-dropping = connected, drops messages
inspect-cut-unnoticed = cut, not noticed yet
inspect-silent-unnoticed = silent, not noticed yet
inspect-no-connection = no connection
inspect-nothing = none
inspect-peers = Peers
inspect-leads = leader
inspect-tombstones = tombstones
inspect-missing-members = missing peers
inspect-service = Service
inspect-serving = serving
inspect-electing = no leader
inspect-cluster-id-mismatch = cluster ID mismatch
inspect-halted = scheduling halted
inspect-scheduling = scheduling
inspect-cache = PD’s Region cache compared with the leaders
inspect-all-agree = No differences
inspect-pd-has = PD
inspect-leader-has = leader
inspect-rules = Placement rules
inspect-wants = replicas required
inspect-operators = Operators
inspect-step = step
inspect-repairs = Blocked repairs
inspect-reason = reason
inspect-stores = Stores
inspect-stages = Stages
inspect-plans = Plans and reports of the current stage
inspect-plan = plan
inspect-report = report
inspect-not-sent = not sent
inspect-sent = sent
inspect-reported = reported
inspect-only-report = report only
inspect-creates = create
inspect-destroys = destroy
inspect-forces = force leader
inspect-demotes = demote
inspect-deadline = times out at
inspect-error = error
inspect-held-back = deferred
inspect-missing = missing
inspect-by-region = TiFlash replicas by Region
inspect-by-store = TiFlash replicas by store
inspect-on = on
inspect-rule = Placement rule in PD
inspect-no-rule = no rule
inspect-precheck = Check before changing replicas
inspect-clients = Client requests
inspect-writes = writes
inspect-reads = reads
inspect-queries = TiFlash queries
inspect-answered = succeeded
inspect-lost = lost writes
inspect-no-clients = No client requests. To generate load, enter “load all 1/s” in the console.
inspect-safety = Safety: must always hold
inspect-liveness = Liveness: must hold eventually
inspect-holds = holds
inspect-broken = violated
inspect-not-now = not yet
inspect-as-of = State as of
inspect-members = Members
inspect-pd-thinks = PD thinks
inspect-up-to-date = has all writes
inspect-same = This is the same in { $clusters }
inspect-both = { $first } and { $second }
inspect-differs = The clusters differ
inspect-show = Show details
inspect-differs-in = The clusters differ in { $rows }
inspect-fold-differs = { $title } (differs)
inspect-differs-in-folds = The clusters differ only in the collapsed details
inspect-not-listed = not listed
inspect-on-disk = on disk, not running
inspect-cache-empty = The cache is empty.
inspect-fold-sources = Compare the member lists in PD, on the leader and on each store's disk
inspect-fold-raft = Raft details: election terms, votes and log indexes
inspect-fold-keys = Key range and size
inspect-fold-regions = Its Regions
inspect-fold-process = Address, labels and heartbeat
inspect-fold-repairs = Repairs and operators
inspect-fold-service = Members and settings
inspect-fold-output = The output of pd-ctl
inspect-fold-replicas = Replicas by Region and by store
inspect-fold-rule = Placement rule and precheck
inspect-similar-events = { $count ->
    [one] { $count } similar event
   *[other] { $count } similar events
}
summary-region-of = Region { $region } of { $table }
summary-absent = This Region does not exist at this moment.
summary-voters = { $total ->
    [one] { $working } of { $total } voter
   *[other] { $working } of { $total } voters
}
summary-leads = { $leader } is the leader, with { $voters } working.
summary-leads-alone = Writes fail: with { $voters } working, there is no majority. { $leader } still thinks it leads.
summary-leads-cut-off = Writes fail. { $leader } still thinks it leads, but cannot reach a majority. The other voters can elect a new leader.
summary-leads-writes-fail = Writes fail, although the Region has a leader ({ $leader }) and { $voters } working.
summary-no-leader-yet = No leader is elected yet, with { $voters } working.
summary-no-majority = The Region has no leader. With { $voters } working, there is no majority to elect one.
summary-store = { $count ->
    [one] { $process }, and { $record }. It has a replica of { $count } Region.
   *[other] { $process }, and { $record }. It has replicas of { $count } Regions and leads { $leaders } of them.
}
summary-store-thinks-it-leads = { $count ->
    [one] { $sentence } It still thinks it leads { $count } Region.
   *[other] { $sentence } It still thinks it leads { $count } Regions.
}
summary-store-faults = The store has a problem: { $faults }. { $sentence }
summary-store-runs = The store is running
summary-store-waits = The store is starting
summary-store-stopped = The store is stopped
summary-store-paused = The store is paused
summary-store-lost-machine = The store's machine is gone for good
summary-store-lost-disk = The store has lost its disk
summary-store-status = PD shows it as { $status }
summary-store-no-record = PD has no record of it
summary-store-no-pd = PD does not answer
summary-pd-down = PD is unavailable, so no replica is repaired or moved.
summary-pd-recovers = PD is up and is running an unsafe recovery.
summary-pd-repairs-off = PD is up, but a setting keeps it from repairing Regions.
summary-pd-blocked = PD is up, but cannot make every repair that is needed.
summary-pd-idle = PD is up and is not moving any replica or leader.
summary-pd-operators = { $count ->
    [one] PD is up and is running { $count } operator (a change to a Region).
   *[other] PD is up and is running { $count } operators (changes to Regions).
}
summary-recovery-idle = PD has no record of an unsafe recovery.
summary-recovery-finished = The last unsafe recovery has finished.
summary-recovery-failed = The last unsafe recovery has failed.
summary-recovery-runs = An unsafe recovery is running: { $stage }.
summary-tables-unready = TiFlash replicas are not ready for { $tables }.
summary-tables-none = No Region needs a TiFlash replica.
summary-tables-ready = TiDB shows all TiFlash replicas as ready, and queries work.
summary-tables-failing = TiDB shows all TiFlash replicas as ready, but some queries fail.
summary-writable = Clients can write to every Region.
summary-not-writable = Writes fail in at least one Region.
summary-safe = No safety invariant has been violated.
summary-violated = A safety invariant has been violated.

## Region graph

peer-stray = not a member
peer-empty = no data
peer-incoming = incoming voter
peer-demoting = demoting voter
store-mark-paused = paused
store-mark-waits = waits for PD
store-mark-cut = network cut
store-mark-apply-paused = apply paused
store-mark-slow-disk = slow disk
store-mark-disturbed = network faults
store-mark-clock = clock skew
view = View

## Sharing

share = Share
share-intro = Sharing uploads nothing. The link itself contains the run.
share-keep-names = Keep my names
share-names-replaced = Links, embeds, pictures and HTML files hide the names of your hosts, labels, tables and cluster. Readers see names such as tikv-3 instead.
share-names-kept = Links, embeds, pictures and HTML files contain the real names of your hosts, labels, tables and cluster.
share-names-always-kept = Saved .scn files, drafts and this page’s address always contain the real names. So do the lessons and drills that you give to students, and their answers.
share-names-in-file = The run file contains the real names of your hosts, labels, tables and cluster.
share-names-in-drill = A drill is always shared with the real names of your hosts, labels, tables and cluster.
share-renaming = Drawing the picture with the new names…
share-destination = The link opens
share-moment = This moment
share-moment-hint = Others see what you see and can continue from there.
share-start = The start
share-start-hint = Others cause the bug themselves.
share-more = More: save the run, export, open a file
share-paused = The shared run is paused
share-resume = Resume the paused run
share-links = Link
share-link-field = Link to this run
share-copy-link = Copy link
share-copy-address = Copy short link
share-no-address = This run has no short link. A short link can contain only an incident, its releases and a time.
share-copied = Copied.
share-not-copied = The browser did not allow copying. Copy the selected link manually.
share-files = File
share-save-run = Save run (.scn)
share-save-run-hint = The file contains the cluster and all commands as text. Open it here or with the regionscope program.
share-exports = Export
share-save-svg = SVG image
share-save-png = Save picture
share-save-mermaid = Mermaid sequence diagram
share-mermaid-hint = To export a Mermaid sequence diagram, first open the Messages view for this release.
share-cluster = Cluster
share-open = Open
share-choose-file = Open a file…
share-paste = Or paste a link, a scenario or a saved run
share-open-pasted = Open
share-nothing-pasted = Paste a link or a scenario first
share-not-opened = Cannot open: { $reason }
opening-failed = This run cannot be opened
opening-other-cluster = Continue with another cluster
share-link-length = { $characters } characters
share-link-too-long = The link has { $characters } characters. Some mail and chat programs cut off links after { $limit } characters, so save the run as a file instead.

## Why

why-cache-log = A store asks PD for the address of another store and caches the answer. These are its latest log lines about this address:
why-because = because
why-nothing = There is nothing to explain yet. Make something fail, or select a Region, a store or an event.
why-in = In { $clusters }
why-events = { $count ->
    [one] 1 event led to it
   *[other] { $count } events led to it
}
why-origin = root cause
why-trigger = trigger
why-also = also because
why-decided-by = depends on
why-go-there = Go to this moment
why-not-so = No event in this cluster explains this yet.
why-in-other = Show the answer for { $release }
why-details = The chain of causes
why-details-with-log = The chain of causes and the log
why-state = { $state }.
why-at = At { $time }: { $event }
why-was-left-listed = Unsafe recovery left the dead learner on store { $store } in the member list of Region { $region }
why-was-down = The replica of Region { $region } on store { $store } was reported as down
why-was-blocked = PD could not repair Region { $region }
why-was-paused = Store { $store } was paused
why-was-scheduled = PD created operator { $name } for Region { $region }
why-was-given-up = Store { $store } got no address for store { $target } and stopped asking
why-was-asking = Store { $store } got no address for store { $target } and kept asking
why-is-leaderless = Region { $region } has lost its leader
why-is-leader = Store { $store } was elected to lead Region { $region }
why-is-force-leader = Store { $store } was made the leader of Region { $region } without a majority
why-is-listed = Region { $region } still lists a replica on store { $store } that does not answer
why-is-counted = TiDB counts the TiFlash replicas of { $table } as { $percent }% complete
why-is-few-stores = There are too few stores for the required number of replicas
why-is-created = Store { $store } got a new replica of Region { $region }
why-is-copied = Store { $store } received a snapshot of Region { $region }
why-is-destroyed = Store { $store } has deleted its replica of Region { $region }
why-is-changed = The list of replicas of Region { $region } has changed
why-is-changing = PD began to change Region { $region }
why-is-not-changing = PD’s change to Region { $region } has ended
why-is-lost = Region { $region } lost writes that it had confirmed
why-is-blocked = PD cannot repair Region { $region }: { $reason }
why-is-asking = Store { $store } keeps asking for the address of store { $target }, but PD has no record of that store
why-is-given-up = Store { $store } has stopped trying to reach store { $target }, because PD had no record of that store
why-root-destroyed-learner = The root cause is a bug in this release: unsafe recovery deleted a TiFlash replica but left it in the Region’s member list.
why-root-failed-learner = The root cause is a bug in this release: unsafe recovery left a dead TiFlash replica in the Region’s member list.
why-root-event = It began with this: { $cause }.
why-root-none = No earlier event is recorded as its cause.
why-fix-unknown-store = No release stops these lookups safely. 8.5.7 blacklists the unknown store (tikv#18023), but that can cause an outage, so 8.5.8 keeps asking again (tikv#19993). With the proposed fix, the lookups stop once no Region has a member on that store.
why-fix-tombstone = With the fix (tikv#9593), a store stops asking as soon as PD answers “Tombstone”.
why-fix-dead-learners = The fix for pd#9624 and tikv#18440 has two parts. PD reports a destroyed learner as failed (pd#9554), and TiKV removes the learners that PD reports (tikv#18760).
why-compare = Compare all releases
