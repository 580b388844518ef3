### The plan for a real cluster

## The plan's page

report-cannot-know = NOT IN THESE FILES
report-log-positions = How far each replica has got in its Raft log (the log of replicated writes), which `pd-ctl` does not show. These positions decide which of the latest writes a recovery loses
report-read = FOUND IN THE FILES
report-read-stores = { $count ->
    [one] { $count } store
   *[other] { $count } stores
}
report-read-regions = { $count ->
    [one] { $count } Region
   *[other] { $count } Regions
}
report-read-tables = { $count ->
    [one] { $count } table
   *[other] { $count } tables
}
report-failed = { $stores } (failed: { $failed })
report-read-rules = { $count ->
    [one] { $count } placement rule
   *[other] { $count } placement rules
}
report-read-replicas = { $count ->
    [one] TiFlash replicas of { $count } table
   *[other] TiFlash replicas of { $count } tables
}
report-read-logs = { $count ->
    [one] Raft log positions of { $count } store
   *[other] Raft log positions of { $count } stores
}
report-next = For a more complete report, add the output of: { $command }
report-problems = PROBLEMS
report-bring-back-one = DO NOT RECOVER YET. One store is enough: bring back a store that gives all affected Regions their majority again. The list shows how many Regions each store would restore
report-bring-back-group = DO NOT RECOVER YET. Bring back one of these groups of stores, and every Region has its majority again
report-alone = Regions that regain their majority if only this store comes back:
report-bring-back-some = DO NOT RECOVER YET. Bring back as many of these stores as you can, starting at the top
report-bring-back-unlisted = DO NOT RECOVER YET. Bring back the stores that still have their data. Do not start a store that an earlier recovery has removed
report-bring-back-none = NO SINGLE FAILED STORE WOULD RESTORE A REGION’S MAJORITY IF IT CAME BACK
report-unstartable = These stores cannot or must not be started: { $stores }. `regionscope diagnose` says why
report-what-if = What if these stores stopped: { $stores }
report-what-if-alive = These stores are sending heartbeats now. { $count ->
    [0] Every Region would keep its majority
    [one] One Region would lose its majority
   *[other] { $count } Regions would lose their majority
}
report-what-if-scope = This plan assumes that the stores stop, not that they are scaled in. To ask whether a restart or a scale-in is safe now, run `regionscope diagnose FILE… --before 'COMMAND'`
report-regained = { $count } of { $all } Regions
report-recovery = ONLY IF THE DATA OF THE FAILED STORES IS LOST FOR GOOD: { $command }
report-recovery-again = THE NEXT RECOVERY: { $command }
report-recovery-withheld = NO RECOVERY COMMAND IS GIVEN: see PROBLEMS. If the data of the failed stores is lost for good:
report-recovery-begun = WHAT THE RECOVERY DOES
report-kept = { $count ->
    [one] One Region still has its majority and loses nothing
   *[other] { $count } Regions still have their majority and lose nothing
}
report-forced = { $count ->
    [one] In one Region, a surviving replica is forced to become leader. Writes that exist only on the failed stores are lost
   *[other] In { $count } Regions, a surviving replica is forced to become leader. Writes that exist only on the failed stores are lost
}
report-emptied = { $count ->
    [one] One Region has no replica left that can become leader. An empty Region replaces it: all its data is lost
   *[other] { $count } Regions have no replica left that can become leader. Empty Regions replace them: all their data is lost
}
report-auto-detect = Not simulated: what `--auto-detect` does to Regions with replicas on stores that PD has no record of
report-only-witnesses = { $count ->
    [one] One Region has only witnesses left, and a witness has no data: all its data is lost
   *[other] { $count } Regions have only witnesses left, and a witness has no data: all their data is lost
}
report-outside-tables = not in any table
report-column-table = TABLE
report-column-hit = WITHOUT MAJORITY
report-column-emptied = ALL DATA LOST
report-column-tiflash = TIFLASH ON { $release }
report-tiflash-back = return by themselves
report-tiflash-reset = need a reset
report-tiflash-wait = may have to be rebuilt
report-tiflash-stuck = may not come back
report-tiflash-rules = not simulated
report-tiflash-reset-means = “need a reset” means that the TiFlash replicas come back after you set the table’s TiFlash replica count to 0, and then restore the count
report-tiflash-wait-means = “may have to be rebuilt” means that, in the worst case, the table’s TiFlash replicas do not come back until you rebuild them. First set the table’s TiFlash replica count to 0. Wait until no Region of the table has a learner (a non-voting replica) on a TiFlash store. Then restore the count
report-tiflash-stuck-means = “may not come back” means that, depending on the replicas’ Raft logs, even resetting the TiFlash replica count may not bring the replicas back
report-tiflash-depends = The repair of the TiFlash replicas depends on the Raft log (the log of replicated writes) of { $stores }. The worst case happens if that log has newer writes than every running TiKV store has. To find out, add the output of `{ $command }`. Also add that command’s output for each running TiKV store
report-tiflash-assumed = The simulation does not cover the TiFlash replicas of these tables: { $tables }. In the worst case, as on 8.5.2 (tikv#18440), the replicas come back only after a reset. After a recovery, set each table’s TiFlash replica count to 0, wait until no Region of the table has a learner on a TiFlash store, and then restore the count
report-tiflash-add-numbers = These files do not say how many TiFlash replicas each table had. To get the commands with the right numbers, add the output of this query: SELECT * FROM information_schema.tiflash_replica
report-tiflash-rules-means = “not simulated” marks tables that have placement rules of their own, which decide whether the replicas come back
report-tiflash-add-rules = A table’s own placement rules can keep its TiFlash replicas from coming back. To include such rules in the plan, add the output of `pd-ctl config placement-rules show`
report-finishes = Simulated on TiKV { $release }: the recovery finishes after { $seconds } s
report-may-fail = Simulated on TiKV { $release }: the recovery may fail or finish, depending on the replicas’ Raft logs
report-may-fail-by-tiflash = Simulated on TiKV { $release }: the recovery fails if the Raft log on one of these TiFlash stores is ahead of TiKV’s: { $stores } (tikv#18197). If it fails, upgrade to { $fixed } and run the recovery again
report-fails = Simulated on TiKV { $release }: the recovery fails after { $seconds } s. Regions can stay without a leader
report-of = { $count } of { $all } Regions
report-more = … and { $more } more
report-rest-in-json = { $line }. `--json` lists all
report-with-command = { $line }: `{ $command }`
report-tiflash = TiFlash
report-tiflash-left = { $left ->
    [0] No TiFlash store is left
    [one] One TiFlash store is left
   *[other] { $left } TiFlash stores are left
}. Each TiFlash replica of a table needs its own store, so these tables cannot reach their configured replica count: { $tables }
report-afterwards = After a recovery
report-check = PD names these tables as affected: { $tables }. Run `ADMIN CHECK TABLE` on each, to check that its rows match its indexes
report-check-all = Run `ADMIN CHECK TABLE` on each affected table, to check that its rows match its indexes
report-remove-tombstone = `pd-ctl store remove-tombstone` erases PD’s records of removed (Tombstone) stores. Run it only after the failed nodes are shut down for good and their data is deleted. First check three things in the output of `pd-ctl region`: the key ranges have no gaps, every Region has a leader, and no Region lists a Tombstone store. Do not rely on PD to check this. After a recovery, PD can count a store as empty although Regions still list that store
report-restart = If rows become unavailable after PD restarts or changes its leader, diagnose again with the logs of this recovery. PD may have loaded its record of an outdated Region, which covers the same keys as a recovered Region. PD then uses the Region with the higher version, a counter that rises with each split. The repair has three steps. First, write down the highest version among the outdated Regions. Second, delete the outdated Regions from PD. Third, split the recovered Region until it reaches that version. Without the splits, the fault can return
report-delete-from-storage = In PD 7.3 and later, this command deletes an outdated Region from PD
report-delete-from-cache = Before 7.3, PD can delete an outdated Region only from its cache
report-commands = COMMANDS
report-commands-if-lost = COMMANDS, ONLY IF THE DATA OF THE FAILED STORES IS LOST FOR GOOD
report-no-loss = EVERY REGION HAS ITS MAJORITY. Do not run `unsafe remove-failed-stores`
report-no-loss-then = IF ONLY THESE STORES HAVE FAILED, EVERY REGION HAS ITS MAJORITY
report-no-data = NOT ENOUGH DATA
report-no-loss-seen = NOT ENOUGH DATA. The Regions that were read have their majority. Regions that are not in the files may have lost theirs
report-loss-in-doubt = NOT ENOUGH DATA. Some Regions may have lost their majority
report-no-leader = NOT ENOUGH DATA. Regions without a known leader may be unavailable
report-two-majorities = NOT ENOUGH DATA. A Region may have a second majority that PD does not show
report-degraded = { $count ->
    [one] One Region has a replica on a dead store
   *[other] { $count } Regions have replicas on dead stores
}
report-progress = THE RECOVERY, AS PD REPORTS IT
report-unavailable = Simulated on TiKV { $release }: Regions of these tables can be without a leader afterwards: { $tables }
report-not-simulated = Not simulated on TiKV { $release }: { $count ->
    [one] one Region
   *[other] { $count } Regions
} with unusual peers, such as a voter on TiFlash: { $regions }
report-down-voters = These Regions have a voter that is down although its store is running: { $regions }. The table counts that voter as dead
report-pending-voters = These Regions have a pending voter: { $regions }. The table counts that voter as alive. But if another voter fails, writes may have to wait until the pending voter has caught up
report-one-store = store
report-any-one = If any one { $label } out of { $count } fails, every Region keeps its majority
report-would-lose = If { $label } { $groups } failed, { $regions ->
    [one] one Region would lose its majority
   *[other] { $regions } Regions would lose their majority
}{ $tables }
report-would-lose-copy = If { $label } { $groups } failed, { $regions ->
    [one] one Region would lose its only replica
   *[other] { $regions } Regions would lose their only replica
}{ $tables }
report-labels = Labels
report-label-missing = These stores lack the label `{ $label }`, which other stores have: { $stores }
report-one-machine = Stores { $stores } run on { $machine }, but have different values of the label `{ $label }`. PD may put several replicas of a Region on this machine
warn-not-named = These stores send no heartbeats, but you did not name them as failed: { $stores }. This plan assumes that they are running again before a recovery starts. Otherwise the recovery waits for them and cannot finish
warn-no-record = PD has no record of these stores and refuses a command that names them: { $stores }
warn-may-return = If PD was restored with `pd-recover` and these stores still have their data, start them so that they register again: { $stores }. Do not start a store that an earlier recovery has removed
warn-were-full = The last heartbeats of these stores reported a full disk: { $stores }. Make room before you start them
warn-restart-after-return = TiKV 8.5.7 treats a store that PD has no record of as a Tombstone (tikv#19980). On that release, restart the other stores once the missing stores have registered
warn-tombstones = Regions still list members on these Tombstone stores: { $stores }. Those members will never answer
warn-silent-offline = These Offline stores count as failed, because they send no heartbeats or are marked as physically destroyed: { $stores }. Check that they are dead
warn-with-witness = These Regions have lost their majority, and a witness is among their surviving replicas: { $regions }. If PD chooses the witness as the leader, `unsafe remove-failed-stores` cannot finish. This case was not simulated
warn-majority-in-doubt = PD shows peers of these Regions as down although their stores are running: { $regions }. Save the files again after a minute. If these peers are still down, the Regions have no majority. `unsafe remove-failed-stores` does not help then, because it removes whole stores, not single replicas
warn-no-leader = The files show no leader for { $count ->
    [one] one Region
   *[other] { $count } Regions
} with most voters on running stores: { $regions }. After a restart, PD learns the leaders from heartbeats. Save the whole output of `pd-ctl region` again in six minutes, when idle (hibernated) Regions have reported too. If the leaders are still missing, check in TiKV’s logs whether the stores reach each other and PD
warn-data-in-doubt = All surviving TiKV replicas of these Regions are down or pending: { $regions }. These replicas may lack more than the latest writes, or have no data at all. What a recovery does to these Regions was not simulated
warn-beyond-return = { $regions ->
    [one] One Region stays without a majority even if every store that can be started comes back
   *[other] { $regions } Regions stay without a majority even if every store that can be started comes back
}
warn-outside-emptied = If the failed stores are gone for good, all data of { $count ->
    [one] one Region
   *[other] { $count } Regions
} outside your tables is lost. That data may include TiDB’s definitions of all tables
warn-search-stopped = There are too many combinations of failed stores to find the smallest set to bring back
warn-unnamed = The files have no names for these affected table IDs: { $ids }. Without names, no command can be given to check them or to repair their TiFlash replicas. They may be partitions. Add the output of `{ $partitions }` and `{ $tables }`

## The plan: what a recovery would do to a real cluster

plan-stores = stores
plan-regions = Regions
plan-no-stores = No stores were found. Add the output of `pd-ctl store`
plan-no-regions = No Regions were found. Add the output of `pd-ctl region`
plan-count-too-high = { $place }: this list says that it has { $count } { $list }, but it contains { $read }
plan-cut = { $place }: this list of { $list } is not complete
plan-unreadable = { $place }: { $count ->
    [one] one entry in the list of { $list } is cut off or damaged. It is not used
   *[other] { $count } entries in the list of { $list } are cut off or damaged, the first of them at this position. They are not used
}
plan-gaps = { $count ->
    [one] One range of keys belongs to none of the Regions. More Regions exist than the files list. If the files have PD’s whole output, a leader has not reported yet. An idle (hibernated) Region takes up to six minutes to report, so save the Regions again after that time
   *[other] { $count } ranges of keys belong to none of the Regions. More Regions exist than the files list. If the files have PD’s whole output, a leader has not reported yet. An idle (hibernated) Region takes up to six minutes to report, so save the Regions again after that time
}
plan-stores-may-be-dead = The logs show that stores may have just died, and Regions need them for a majority. `regionscope diagnose` names them. Wait 30 seconds and save the output of pd-ctl again
plan-no-ranges = { $count ->
    [one] One Region was given without its keys. It is unknown which table it belongs to, and whether other Regions are missing
   *[other] { $count } Regions were given without their keys. It is unknown which tables they belong to, and whether other Regions are missing
}
plan-no-roles = { $count ->
    [one] One Region lists its stores, but not which of them vote. Peers that are not on TiFlash are assumed to be voters
   *[other] { $count } Regions list their stores, but not which of them vote. Peers that are not on TiFlash are assumed to be voters
}
plan-unknown-stores = Some Regions have replicas on stores that your files do not list (store IDs: { $stores }). This report counts those stores as dead. Either they were removed (`pd-ctl store` leaves out such Tombstone stores), or PD’s records of them were erased, for example by `pd-recover`
plan-erased-stores = Some Regions have replicas on stores that PD has no record of (store IDs: { $stores }). This report counts those stores as dead. Either `pd-recover` erased their records, or they were Tombstone and have been removed
plan-unknown-states = The states of these stores were not given: { $stores }. The list of stores may be cut off or filtered. Use the whole output of `pd-ctl store`
plan-unknown-engines = These stores were given without their labels and have only learners: { $stores }. They are assumed to be TiFlash stores, whose replicas cannot restore a Region’s data
plan-stores-differ = These stores were described more than once, with different states or addresses: { $stores }. The latest description is used
plan-states-conflict = PD and `tiup cluster display` disagree on whether these stores are Up: { $stores }. Save both outputs again
plan-two-moments = { $older } and { $newer } were saved at different times: { $regions ->
    [one] one Region has changed
   *[other] { $regions } Regions have changed
} in between. The newer descriptions are used. Leave out the file that you did not mean to include
plan-too-old = Not simulated on TiKV { $release }: before 6.1 there is no `unsafe remove-failed-stores`, or only an experimental command of that name. Name a later release with `--tikv`, or leave the option out
plan-reported-down = PD shows these stores as Up, but many Regions report their replicas there as down: { $stores }. The list of stores is probably older than their failure. Save both files again
plan-other-counts = For these stores, the Region count in the list of stores does not match the list of Regions: { $stores }. The files come from different clusters, or were saved at different times. Save both again
plan-outdated = { $count ->
    [one] One outdated Region is left out, since newer Regions have its keys: { $regions }
   *[other] { $count } outdated Regions are left out, since newer Regions have their keys: { $regions }
}
plan-masked = Addresses, names and keys are masked. Replace `HOST_OF_STORE_4` with the host of store 4, and `db.table_45` with the name of table 45. IDs, releases and the names of labels are real
plan-start-again = The start commands are for a cluster that TiUP has deployed. `tiup cluster list` shows the name to use for `CLUSTER_NAME`, and `tiup cluster display CLUSTER_NAME` shows the addresses. Instead of TiUP, you can run `systemctl start tikv-20160` on the store’s machine, with the store’s port in place of 20160. If a machine is broken but its disks are intact, move the disks and the address to another machine
plan-which-store = { $file }: tikv-ctl does not print which store this is. It may be any of { $stores }. Put the store’s ID into the file’s name, such as store-4.json
plan-short-dump = The Raft log positions of store { $store } cover only { $read } of its { $count } Regions. From 6.5 on, tikv-ctl prints at most 16 unless you add `--limit 0`
plan-not-used = { $count ->
    [one] { $files } is not used: it is { $kind }
   *[other] { $files } are not used: each is { $kind }
}
plan-kind-empty = empty
plan-kind-text = text of an unknown kind
plan-kind-json = JSON of an unknown kind
plan-kind-table = a table of an unknown kind
plan-kind-yaml = YAML
plan-kind-toml = a configuration file (TOML)
plan-kind-tikv-ctl = output of tikv-ctl, but not of `tikv-ctl raft region`
plan-kind-binary = not text
progress-idle = No recovery is running
progress-collect = The recovery has begun. PD is collecting a report from each surviving store
progress-tombstone = TiFlash replicas that are ahead of TiKV are being removed, since they cannot become leaders
progress-force-leader = In each Region without a majority, a surviving replica is being forced to become leader
progress-demote = The new leaders are turning the replicas on failed stores into learners
progress-create = Empty Regions are being created where no TiKV store has a replica
progress-exit = All Regions have leaders. They are returning to normal operation
progress-stopping = The recovery is being stopped: { $error }
progress-stopping-late = The recovery did not finish before its timeout, so PD is stopping it
progress-finished = The recovery has finished
progress-failed = The recovery has failed: { $error }
progress-timed-out = The recovery has failed: it did not finish before its timeout
progress-meta = PD reports that these Regions, which belong to no table, are affected: { $regions }. TiDB may keep its table definitions in them
progress-save-again = The other files were saved before the recovery. To see what is left to do, save them again
progress-waits = PD is waiting for these stores: { $stores }. A stage usually takes 10 to 30 seconds
progress-tiflash-ahead = In these Regions, a TiFlash replica was ahead of TiKV and has been removed: { $regions }. Check whether the TiFlash replica comes back
progress-overlooked = PD is waiting for stores that are dead: { $stores }. The recovery cannot finish without them. If it has not failed two minutes after its timeout, end it with `pd-ctl member leader resign`. If PD has only one member, restart that member instead. Then run the recovery again and add these stores to the command
progress-hangs = PD is waiting for stores that are dead: { $stores }. On this release, the recovery never times out (pd#6107). End it with `pd-ctl member leader resign`. If PD has only one member, restart that member instead. Then run the recovery again and add these stores to the command
progress-slow = These stores are taking longer than usual: { $stores }. Check whether they are running and can reach PD
progress-unexpected = The recovery forced a leader on these Regions, although they had a majority when the files were saved: { $regions }
progress-not-led = These Regions have no majority and did not get a leader: { $regions }. When this recovery has finished, run it again

## The plan's page

plan-page-description = Reads pd-ctl output, SQL results and logs. Shows what is wrong with a TiKV cluster, why, and which commands repair it.
plan-page-what-it-does = Paste the output of `pd-ctl`, or drop it here. This page shows what is wrong, why, and which commands repair it. If Regions have lost their majority, it also shows which store to start first, and what `unsafe remove-failed-stores` would lose.
plan-page-choose = Choose files
plan-page-or-drop = or drop files, folders, logs or archives here, or paste the text
plan-page-example = Example: three stores fail
plan-page-example-inside = Example: a cluster with the bug tikv#18440
plan-page-more-files = For a fuller diagnosis, also add `pd-ctl config show`, `pd-ctl config placement-rules show`, `pd-ctl scheduler show`, `SELECT * FROM information_schema.tiflash_replica` and `tikv.log`.
plan-page-private = Nothing leaves this page. The files are read in your browser.
plan-page-working = Reading …
plan-page-copied = Copied
plan-page-no-live = The lab cannot show this cluster: it needs a TiKV store, and Regions with their ranges.
plan-page-next = For a more complete report, add the output of `{ $command }`
plan-page-add-names = Add table names
plan-page-how-to-add-names = Drop the output of this command here: `{ $command }`
plan-page-add-logs = Add tikv-ctl output to see which replicas have the newest writes
plan-page-how-to-add-logs = The Raft log positions decide which writes a recovery loses. For each running store, drop the output of this command here: `{ $command }`
plan-page-not-enough = These files are not enough to say what is lost
plan-split-brain = A permanently removed store is still running, which can cause split brain
plan-overlooked-failure = A store or a replica that this plan relies on may have failed
plan-page-no-leader = { $count ->
    [one] { $count } Region has
   *[other] { $count } Regions have
} no known leader and may be unavailable
plan-page-may-return = Do not recover yet. Check first whether { $stores } can come back
plan-page-healthy = Every Region has its majority
plan-page-partly = { $advice }. The files are incomplete, so this may not be the whole picture
plan-page-with = With { $stores } back: { $advice }
plan-page-what-if = { $count ->
    [0] Every Region would keep its majority without { $stores }
    [one] One Region would lose its majority without { $stores }
   *[other] { $count } Regions would lose their majority without { $stores }
}
plan-page-next-step = Next step
plan-page-files = Files
plan-page-earlier-files = Earlier files
plan-page-remove-file = Remove { $file }
plan-page-remove-all = Remove all
plan-page-see-steps = See the steps
plan-page-findings = Findings
plan-page-recovery-plan = Recovery plan
plan-page-see-recovery = If the failed stores’ data is lost for good, follow the recovery plan
plan-page-incident = Read the story of { $incident }
plan-page-shell = shell
plan-page-try = Try it
plan-page-try-means = Run this repair in a simulation:
plan-page-copy-step = Copy step { $number }
plan-page-one-of = Any one of these steps is enough
plan-page-lost = { $count ->
    [one] { $count } Region cannot get its majority back
   *[other] { $count } Regions cannot get their majority back
}
plan-page-or = { $first } or { $second }
plan-page-already-recovered = The Regions were recovered already, but PD still lists outdated records of them
plan-page-and = { $first } and { $second }
plan-page-store = store { $id }
plan-page-stores = { $count ->
    [one] store { $ids }
   *[other] stores { $ids }
}
plan-page-start = Start { $stores }, and no data is lost. Exception: never start a store that was removed with `tikv-ctl unsafe-recover`
plan-page-start-either = Start { $stores }. One is enough, and no data is lost. Exception: never start a store that was removed with `tikv-ctl unsafe-recover`
plan-page-start-all = Start stores { $stores }, and no data is lost. Exception: never start a store that was removed with `tikv-ctl unsafe-recover`
plan-page-start-any-first = Start any { $count } of stores { $stores }, beginning with store { $first }, and no data is lost. Exception: never start a store that was removed with `tikv-ctl unsafe-recover`
plan-page-start-any = Start any { $count } of stores { $stores }, and no data is lost. Exception: never start a store that was removed with `tikv-ctl unsafe-recover`
plan-page-running = The recovery, as PD reports it
plan-page-now = Current state:
plan-page-then = In that case:
plan-page-before = Before the recovery:
plan-page-unavailable = { $count ->
    [one] { $count } Region is unavailable
   *[other] { $count } Regions are unavailable
}
plan-page-available = every Region has its majority
plan-page-unavailable-of = { $hit } of { $all } unavailable
plan-page-down-of = { $hit } of { $all } down
plan-page-failed-list = Failed stores:
plan-page-and-more = { $more ->
    [one] { $name } and { $more } more table
   *[other] { $name } and { $more } more tables
}
plan-page-it-gives = { $count ->
    [one] Starting store { $stores } would give { $count } Region its majority back.
   *[other] Starting store { $stores } would give { $count } Regions their majority back.
}
plan-page-either-gives = { $count ->
    [one] Starting any one of the stores { $stores } would give { $count } Region its majority back.
   *[other] Starting any one of the stores { $stores } would give { $count } Regions their majority back.
}
plan-page-together-give = { $count ->
    [one] Starting enough of the stores { $stores } would give { $count } Region its majority back.
   *[other] Starting enough of the stores { $stores } would give { $count } Regions their majority back.
}
plan-page-if-gone = If the failed stores never return:
plan-page-tables-hit = { $count ->
    [one] { $count } table is affected
   *[other] { $count } tables are affected
}
plan-page-all-lost = all tables are lost
plan-page-regions-hit = { $count ->
    [one] { $count } Region is affected
   *[other] { $count } Regions are affected
}
plan-page-definition-lost = cannot be read: its definition is lost
plan-page-tiflash-empty = empty
plan-page-tables-hit-at-least = at least { $count } tables affected
plan-page-column-writes = Data after a recovery
plan-page-column-tiflash = TiFlash replicas if the cluster runs { $release }
plan-page-writes-safe = safe
plan-page-writes-may-be-lost = last writes may be lost
plan-page-rows-are-lost = all data lost in { $emptied } of { $all } Regions
plan-page-has-finding = △ See below
plan-page-tick = Switch a store off or on to see what would change if it failed or came back.
plan-page-more-tables = { $count ->
    [one] { $table } + { $count } table
   *[other] { $table } + { $count } tables
}
plan-page-each = { $number } per table
plan-page-in-total = { $number } in total
plan-page-live = Open in the lab
plan-page-good-to-know = Good to know
plan-page-ticket = Copy for a ticket
plan-page-cannot-tell = A recovery loses the writes that exist only on the failed stores. These files do not show how many such writes there are
plan-page-to-check = To check after the recovery
plan-page-tiup-ctl = Where TiUP has deployed the cluster, type `tiup ctl:v{ $version } pd -u { $url }` in place of `pd-ctl`.
plan-page-start-again = First, try to start the stores again
plan-page-before-recovery = Before a recovery
plan-page-the-recovery = The recovery
plan-page-docs = documentation
plan-page-copy = Copy

## A real cluster in the lab

live-title = Your cluster
live-title-part = Your cluster: affected Regions only
live-opening = A simulation of the cluster in your files, with { $shown } of its { $count } Regions
live-failure = Failure of store { $stores }
live-state = The state in your files
live-cure = Play the repair
live-cure-text = This runs the commands from “Check your cluster” one after the other. At each waiting step, the simulation runs until that step’s condition is met.
live-red = A Region is red if one of its replicas does not answer.
live-no-leader = { $count ->
    [one] One Region has no leader. Select “no leader” to see only that Region.
   *[other] { $count } Regions have no leader. Select “no leader” to see only these.
}
live-no-replica = { $count } of them have lost every replica.
live-changes = Replica changes that were in progress are treated as complete.
live-masked = Names are masked: db.table_45 is the table with ID 45.
live-start = Start store { $stores } again
live-recover = Run unsafe recovery

ask-heading = Questions before a recovery
ask-other-tools = Can I use `tikv-ctl` or `store delete` instead of PD’s unsafe recovery?
answer-other-tools = Only as a last resort. `tikv-ctl unsafe-recover` edits each stopped store separately and can leave them with different lists of members. Use it on releases before 6.1, or if PD’s own unsafe recovery fails and you cannot upgrade (tikv#18197). `tikv-ctl tombstone` only deletes replicas. `store delete` never finishes, because PD cannot move a Region without a leader.
ask-living-stores = Can unsafe recovery remove a store that is still running?
answer-living-stores = Yes. PD refuses only a store that is Up. It accepts a store that it has not heard from for 20 seconds, even if only the network failed. It also accepts an Offline store that is running and connected. `--auto-detect` removes every store without a record in PD. So after `pd-recover`, first start each working store that no earlier recovery has removed.
ask-fewer-stores = Do I lose less data if I list fewer stores as failed?
answer-fewer-stores = No. Start each store that can still start, unless it was removed by an earlier recovery or marked as destroyed. List all other failed stores in the command. PD waits for a report from each store that you do not list, so one missing store keeps the recovery from finishing.
ask-hangs = The recovery does not finish. Can I stop it?
answer-hangs = It fails by itself at most 2 minutes after its timeout, which is 10 minutes by default. On 6.1.4, 6.1.5, 6.4, 6.5.0, 6.5.1 and 6.6, it waits for a dead store forever. You can end it with `pd-ctl member leader resign`. If PD has only one member, restart it instead. Then run the recovery again and list every failed store in the command.
ask-again = In a second recovery, must the command also list the stores that the first recovery removed?
answer-again = Yes, as long as Regions still list members on those stores. Keep the Tombstone records, since PD refuses a store that it does not know. A store is known to be empty only if `pd-ctl region` covers all keys, every Region has a leader, and none lists the store. After a recovery, PD’s counts for a store can be too low (pd#9657).
ask-one-of-three = One of three TiKV stores has failed. What happens next?
answer-one-of-three = Reads and writes go on. After 30 minutes, PD looks for another store for the missing replicas, but finds none. Start the store again, or add one. No Region needs a recovery.
ask-offline = Why does a store stay Offline?
answer-offline = Some replicas cannot leave it: no other store can take them, or their Region has no leader. Look for the store among the peers in `pd-ctl region`. `pd-ctl store cancel-delete 4` cancels the scale-in of store 4.
ask-scale-in-tiflash = Why can a TiFlash store not be removed?
answer-scale-in-tiflash = A table asks for more TiFlash replicas than there would be TiFlash stores left. `SELECT * FROM information_schema.tiflash_replica` shows each table’s replica count. Lower that number first.
ask-kubernetes = How do I run unsafe recovery on Kubernetes?
answer-kubernetes = `kubectl exec -n NAMESPACE CLUSTER-pd-0 -- /pd-ctl store` runs pd-ctl in a Pod of PD. Run unsafe recovery only if Regions have lost their majority for good. Delete the PVC and the Pod of a lost TiKV only when every Region has a leader and the old store is Tombstone, and first copy a volume that can still be read. Until the store is Tombstone, PD refuses the new store as a “duplicated store address”.
ask-two-zones = What if a zone fails in a cluster that uses DR Auto-Sync (replication between two zones)?
answer-two-zones = If the primary zone fails, Regions lose their majority. They need a recovery only if that zone cannot return. The recovery can lose writes unless the replication state was `sync`. If the other zone fails, writes wait for about a minute, until PD switches to asynchronous replication. PD does so only if the remaining voters are a majority. Three of six, for example, are not.
answer-docs = TiDB documentation

