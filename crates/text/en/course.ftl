# Lesson files
expect-variant = the number of a variant, such as `17`
expect-vary-names = names in capital letters, such as `A,B`
expect-vary-values = values, such as `1..9` or `z1,z2,z3`
expect-vary-enough = at least as many values as names
limit-vary = names that vary
limit-vary-values = values after `from`
expect-input-mode = `clicks` or `commands`
expect-term = a term of the glossary, such as `region`
expect-ask = `ask` before its `choice`
expect-choice = `choice` before its `if`
expect-goal = a goal before its `say`
expect-exercise-first = `exercise` before its `solution` or `mistake`
expect-kept = `voters at least N`, `tiflash replicas TABLE at least N` or `given-up stores stopped`
expect-allowance = `lost writes`, `stopped STORE`, `drop TABLE` or `unwritable TABLE`
missing-lf = the LF of each line end (the file has only CR; save it with LF or CRLF)
missing-hint = a `hint` after `when`

# Conditions
wait-replicas = Wait for a number of running voters in each Region of a table
wait-zones = Wait until each Region of a table has voters in a number of zones
wait-starts = Wait for a number of starts of a store
wait-operators = Wait for a number of running operators
wait-evicted = Wait for a number of stores whose leaders are evicted
wait-tiflash-replicas = Wait for the number of TiFlash replicas that is set for a table
wait-slow-leaders = Wait for a number of leaders on stores with a slow disk
goal-replicas = Running replicas of each Region of { $table }: { $bound }
goal-zones = Zones with a replica, for each Region of { $table }: { $bound }
goal-starts = Starts of store { $store }: { $bound }
goal-operators = Running operators: { $bound }
goal-evicted = Stores whose leaders are evicted: { $bound }
goal-tiflash-replicas = TiFlash replicas that are set for { $table }: { $bound }
goal-slow-leaders = Leaders on stores with a slow disk: { $bound }

# The judge
harm-dropped = Table { $table } was dropped
harm-forbidden = This task has to be solved without `{ $command }`
harm-never = The cluster reached a state that the task rules out: `{ $state }`
harm-late = The goals were not reached within { $time }
harm-downtime = Tables were unwritable for more than { $time }
harm-failures = More writes failed than the { $most } that the task allows
harm-unwritable = { $table } was writable at the start, and is not now
harm-few-voters = A Region is left with too few voters: it should have { $count }.
harm-few-voters-configured = PD is set to keep too few voters: each Region should have { $count }.
harm-few-tiflash = { $table } is left with too few TiFlash replicas: it should have { $count }.
harm-few-tiflash-configured = { $table } is set to too few TiFlash replicas: it should have { $count }.
harm-given-up = A node that unsafe recovery had given up was started (store { $stores }). Such a node must stay stopped: if it still has its data, its old replicas can conflict with the recovered Regions.
harm-stopped-writes = Clients have stopped writing
harm-outage = Commands interrupted clients for more than { $time }
blame-command = { $harm }. The cause was `{ $command }`.
blame-pd = { $harm }. `{ $command }` left PD without a leader, so TiDB could begin no transaction.
blame-election = { $harm }. `{ $command }` stopped store { $store }, and Region { $region } had to wait for an election.
blame-majority = { $harm }. `{ $command }` stopped store { $store }, which left Region { $region } without a majority.
blame-network = { $harm }. `{ $command }` cut the connections between the voters of Region { $region }.
blame-space = { $harm }. `{ $command }` filled the disk of store { $store }.
foul-release = The exercise has to begin in { $release }, with its behavior unchanged
foul-seed = The run has another seed than the exercise
foul-early = `{ $command }` was run before the exercise began
foul-steps = The steps before the exercise were not played as given

# Checking a lesson
check-no-goal = The lesson needs an `exercise` with at least one goal
check-no-solution = The exercise needs a `solution`
check-placeholder = No `vary` line declares { $name }
check-term = The glossary has no term `{ $term }`. It has: { $known }
check-act = A step with `act` has to begin with a command or query
check-rows = Some rows of { $table } belong to no Region. Begin its first Region with `rows ..`, and leave no gap
check-choices = The simulation makes { $right } of { $all } choices right. A prediction needs one right choice and at least one wrong one
check-starts-solved = The goals are already met where the task begins
check-waiting = Waiting alone solves the task. Add a goal, or a limit such as `within 10m`
check-solution = The solution does not solve the task. { $reason }
check-mistake = This mistake solves the task. Add a goal, `forbid` or `never`
check-variant = The solutions of other variants solve this one too. Vary an ID that the solution needs

# Progress
progress-foreign = This is not a progress file of RegionScope
progress-newer = This progress file needs a newer RegionScope
progress-damaged = Line { $line } of the progress file is damaged
course-untitled = Your course
course-file-newer = This course needs a newer RegionScope
course-file-large = A course may have at most { $limit } MiB. Divide it into several
course-file-head = Line { $line }: a course begins with `regionscope course 1` and its `title`, and each lesson follows a line `== lesson`
course-too-large = This course is too large for a link. Hand it out as a file

# The table of a class
class-number = No.
class-name = Name
class-exercise = Exercise
class-result = Result
class-commands = Commands
class-hints = Hints
class-duplicate = Same as
class-harm = Harm
class-remark = Remark
class-typed = Command list
class-replay = Replay
class-solved = solved
class-assisted = solved, assisted
class-played = solution played
class-not-solved = not solved
class-not-checked = not checked
class-unreadable = cannot be opened
class-handout = handed out
class-handout-remark = This is what the class was given, not an answer. If a learner sent it, ask for the link from “Hand in”
class-handout-returned = The exercise itself came from several senders: { $names }. Ask any learner among them for the link from “Hand in”.
class-bad-line = Line { $line }: { $problem }
class-no-run = This address holds no run. Ask for the link from “Hand in”
class-saw-solution = The solution was shown first
class-second-attempt = This is not the first attempt
class-other-exercise = This answers another exercise
class-unknown-exercise = The lesson is missing. Give its file or link to check the answer
class-changed = The lesson with this ID has another cluster, other steps, other goals or another solution. Give the version that was handed out
class-over-budget = The replay used up its budget after { $minutes } simulated minutes
class-other-variant = This answers the variant of another name
class-no-exercise = This scenario has no exercise
class-not-begun = The exercise has not begun: an earlier step is missing
class-open-goal = Not reached: { $goal }
class-not-held = The goals were met, but did not keep holding
class-no-cause = No cause was named before the repair
class-wrong-cause = The wrong cause was named: { $cause }
class-true-cause = The true cause was named: { $cause }
class-leftover-setting = `{ $command }` has left a change in PD that no known solution needs.
class-one-machine = Regions now depend on one machine: if { $host } fails, they lose their majority, and their writes stop. A new store needs a host of its own.
expect-drill = the ID of a drill, such as `drill-dead-learners`
