### The plan for a real cluster

## The plan's page

report-cannot-know = CANNOT KNOW
report-log-positions = The Raft log position of each replica, which `pd-ctl` does not show. These positions decide which of the latest writes a recovery loses
report-read = READ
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
    [one] log positions of { $count } store
   *[other] log positions of { $count } stores
}
report-next = The most useful addition would be the output of: { $command }
report-problems = PROBLEMS
report-bring-back-one = DO NOT RECOVER YET. One store is enough: bring back a store below that restores the majority of all affected Regions
report-bring-back-group = DO NOT RECOVER YET. Bring back one of these groups of stores, and every Region has its majority again
report-alone = Regions that regain their majority if only this store comes back:
report-bring-back-some = DO NOT RECOVER YET. Bring back as many of these stores as you can, starting at the top
report-bring-back-unlisted = DO NOT RECOVER YET. Bring back the stores that still have their data. Do not start a store that an earlier recovery has removed
report-bring-back-none = NO FAILED STORE CAN GIVE A REGION ITS MAJORITY AGAIN BY ITSELF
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
    [one] One Region has its majority. It loses nothing
   *[other] { $count } Regions have their majority. They lose nothing
}
report-forced = { $count ->
    [one] One Region gets a leader by force. Writes that exist only on the failed stores are lost
   *[other] { $count } Regions get a leader by force. Writes that exist only on the failed stores are lost
}
report-emptied = { $count ->
    [one] One Region has no replica left that can lead. An empty Region replaces it: all its data is lost
   *[other] { $count } Regions have no replica left that can lead. Empty Regions replace them: all their data is lost
}
report-auto-detect = Not simulated: what `--auto-detect` does to Regions with members on stores that PD has no record of
report-only-witnesses = { $count ->
    [one] One Region has only witnesses left, and a witness has no data: all its data is lost
   *[other] { $count } Regions have only witnesses left, and a witness has no data: all their data is lost
}
report-outside-tables = outside tables
report-column-table = TABLE
report-column-hit = WITHOUT MAJORITY
report-column-emptied = ALL DATA LOST
report-column-tiflash = TIFLASH ON { $release }
report-tiflash-back = come back
report-tiflash-reset = reset
report-tiflash-wait = reset and wait
report-tiflash-stuck = may not come back
report-tiflash-rules = not simulated
report-tiflash-reset-means = reset: the replicas come back after you set the table’s TiFlash replica count to 0, and then restore the count
report-tiflash-wait-means = reset and wait: in the worst case, the replicas come back only after three steps. Set the table’s TiFlash replica count to 0, wait until no Region of the table has a learner on a TiFlash store, and then restore the count
report-tiflash-stuck-means = may not come back: depending on the replicas’ Raft logs, even resetting the TiFlash replica count may not bring the replicas back
report-tiflash-depends = Which repair is needed depends on the Raft log of { $stores }. The worst case happens if that log is ahead of all running TiKV stores. To find out, add the output of `{ $command }`, and the same output for each running TiKV store
report-tiflash-assumed = The simulation does not cover the TiFlash replicas of these tables: { $tables }. In the worst case, as on 8.5.2 (tikv#18440), the replicas come back only after a reset. After a recovery, set each table’s TiFlash replica count to 0, wait until no Region of the table has a learner on a TiFlash store, and then restore the count
report-tiflash-add-numbers = These files do not say how many TiFlash replicas each table had. To get the commands with the right numbers, add the output of this query: SELECT * FROM information_schema.tiflash_replica
report-tiflash-rules-means = not simulated: these tables have placement rules of their own, which decide whether the replicas come back
report-tiflash-add-rules = A table’s own placement rules can keep its TiFlash replicas from coming back. To include such rules in the plan, add the output of `pd-ctl config placement-rules show`
report-finishes = Simulated on TiKV { $release }: the recovery finishes after { $seconds } s
report-may-fail = Simulated on TiKV { $release }: the recovery may fail or finish, depending on the replicas’ Raft logs
report-may-fail-by-tiflash = Simulated on TiKV { $release }: the recovery fails if the Raft log on one of these TiFlash stores is ahead of TiKV’s: { $stores } (tikv#18197). If it fails, upgrade to { $fixed }, and run the recovery again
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
}. These tables want more replicas than that: { $tables }
report-afterwards = After a recovery
report-check = PD names these tables as affected: { $tables }. Run `ADMIN CHECK TABLE` on each, to check that its rows match its indexes
report-check-all = Run `ADMIN CHECK TABLE` on each affected table, to check that its rows match its indexes
report-remove-tombstone = Run `store remove-tombstone` only when the lost nodes and their data are gone, `pd-ctl region` covers all keys, every Region has a leader, and none lists a Tombstone. After a recovery, PD’s own counts can be too low, so it also deletes the records of stores that still have members
report-restart = If keys become unavailable after PD restarts or changes its leader, diagnose again with the logs of this recovery. A dead Region in PD may be hiding a recovered Region. The cure notes the versions of all dead Regions, deletes them from PD, and splits the recovered Region until it has those versions. Deleting alone does not last
report-delete-from-storage = In PD 7.3 and later, this command deletes such a Region
report-delete-from-cache = Before 7.3, PD can delete such a Region only from its cache
report-commands = COMMANDS
report-commands-if-lost = COMMANDS, ONLY IF THE DATA OF THE FAILED STORES IS LOST FOR GOOD
report-no-loss = EVERY REGION HAS ITS MAJORITY. Do not run `unsafe remove-failed-stores`
report-no-loss-then = IF ONLY THESE STORES HAVE FAILED, EVERY REGION HAS ITS MAJORITY
report-no-data = NOT ENOUGH DATA
report-no-loss-seen = NOT ENOUGH DATA. The Regions that were read have their majority. Others may have lost it
report-loss-in-doubt = NOT ENOUGH DATA. Some Regions may have lost their majority
report-no-leader = NOT ENOUGH DATA. Regions without a known leader may be unavailable
report-two-majorities = NOT ENOUGH DATA. A Region may have a second majority that PD does not show
report-degraded = { $count ->
    [one] One Region has a member on a dead store
   *[other] { $count } Regions have members on dead stores
}
report-progress = THE RECOVERY THAT PD SHOWS
report-unavailable = Simulated on TiKV { $release }: Regions of these tables can be without a leader afterwards: { $tables }
report-not-simulated = Not simulated on TiKV { $release }: { $count ->
    [one] one Region
   *[other] { $count } Regions
} with unusual peers, such as a voter on TiFlash: { $regions }
report-down-voters = These Regions have a voter that is down although its store is alive: { $regions }. The table counts that voter as dead
report-pending-voters = These Regions have a pending voter: { $regions }. The table counts that voter as alive. But if another voter fails, writes may have to wait until the pending voter has caught up
report-one-store = store
report-any-one = If any one { $label } of { $count } fails, every Region keeps its majority
report-would-lose = Without { $label } { $groups }, { $regions ->
    [one] one Region would lose its majority
   *[other] { $regions } Regions would lose their majority
}{ $tables }
report-would-lose-copy = Without { $label } { $groups }, { $regions ->
    [one] one Region would lose its only copy
   *[other] { $regions } Regions would lose their only copy
}{ $tables }
report-labels = Labels
report-label-missing = These stores lack the label `{ $label }`, which other stores have: { $stores }
report-one-machine = Stores { $stores } run on { $machine }, but have different values of the label `{ $label }`. PD may put several replicas of a Region on this machine
warn-not-named = These stores send no heartbeats, but you did not name them as failed: { $stores }. This plan assumes that they are running again before a recovery starts. Otherwise the recovery waits for them, and cannot finish
warn-no-record = PD has no record of these stores, and refuses a command that names them: { $stores }
warn-may-return = If PD was restored with `pd-recover` and these stores still have their data, start them, and they register again: { $stores }. Do not start a store that an earlier recovery has removed
warn-were-full = The last heartbeats of these stores reported a full disk: { $stores }. Make room before you start them
warn-restart-after-return = TiKV 8.5.7 treats a store that PD has no record of as a Tombstone (tikv#19980). On that release, restart the other stores once the missing stores have registered
warn-tombstones = Regions have members on stores that are Tombstone: { $stores }. These members are dead
warn-silent-offline = These Offline stores count as failed, because they send no heartbeats or are marked as physically destroyed: { $stores }. Check that they are dead
warn-with-witness = These Regions have lost their majority, and a witness is among their living replicas: { $regions }. If PD chooses the witness as the leader, `unsafe remove-failed-stores` cannot finish. This case was not simulated
warn-majority-in-doubt = PD shows peers of these Regions as down although their stores are alive: { $regions }. Save the files again after a minute. If these peers are still down, the Regions have no majority, and `unsafe remove-failed-stores` does not help: it gives up stores, not single peers
warn-no-leader = The files show no leader for { $count ->
    [one] one Region
   *[other] { $count } Regions
} with a majority on living stores: { $regions }. After a restart, PD learns the leaders from heartbeats. Save the whole output of `pd-ctl region` again in six minutes, when hibernated Regions have reported too. If the leaders are still missing, check in TiKV’s logs whether the stores reach each other and PD
warn-data-in-doubt = All living TiKV replicas of these Regions are down or pending: { $regions }. These replicas may lack more than the latest writes, or have no data at all. What a recovery does to these Regions was not simulated
warn-beyond-return = { $regions ->
    [one] One Region stays without a majority even if every store that can be started comes back
   *[other] { $regions } Regions stay without a majority even if every store that can be started comes back
}
warn-outside-emptied = If the failed stores are gone for good, all data of { $count ->
    [one] one Region
   *[other] { $count } Regions
} outside the tables is lost. That data may include TiDB’s definitions of all tables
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
    [one] One range of keys belongs to none of the Regions. More Regions exist than the files list. If the files have PD’s whole output, a leader has not reported yet. A hibernated one takes up to six minutes, so save the Regions again then
   *[other] { $count } ranges of keys belong to none of the Regions. More Regions exist than the files list. If the files have PD’s whole output, a leader has not reported yet. A hibernated one takes up to six minutes, so save the Regions again then
}
plan-stores-may-be-dead = The logs show that stores may have just died, and Regions need them for a majority. `regionscope diagnose` names them. Wait 30 seconds, and save the output of pd-ctl again
plan-no-ranges = { $count ->
    [one] One Region was given without its keys. It is unknown which table it belongs to, and whether other Regions are missing
   *[other] { $count } Regions were given without their keys. It is unknown which tables they belong to, and whether other Regions are missing
}
plan-no-roles = { $count ->
    [one] One Region lists its stores, but not which of them vote. Peers that are not on TiFlash are assumed to be voters
   *[other] { $count } Regions list their stores, but not which of them vote. Peers that are not on TiFlash are assumed to be voters
}
plan-unknown-stores = Regions have peers on stores that are not in the list of stores: { $stores }. They count as dead. Either they are Tombstone, which `pd-ctl store` leaves out, or their records were erased, as by `pd-recover`
plan-erased-stores = Regions have peers on stores that PD has no record of: { $stores }. They count as dead. Either `pd-recover` erased their records, or they were Tombstone and have been removed
plan-unknown-states = The states of these stores were not given: { $stores }. The list of stores may be cut off or filtered. Use the whole output of `pd-ctl store`
plan-unknown-engines = These stores were given without their labels, and have only learners: { $stores }. They are assumed to be TiFlash stores, whose replicas cannot restore a Region’s data
plan-stores-differ = These stores were described more than once, with different states or addresses: { $stores }. The latest description is used
plan-states-conflict = PD and `tiup cluster display` disagree on whether these stores are Up: { $stores }. Save both outputs again
plan-two-moments = { $older } and { $newer } were saved at different times: { $regions ->
    [one] one Region has changed
   *[other] { $regions } Regions have changed
} in between. The newer descriptions are used. Leave out the file that you did not mean to include
plan-too-old = Not simulated on TiKV { $release }: before 6.1 there is no `unsafe remove-failed-stores`, or only an experimental command of that name. Name a later release with `--tikv`, or leave the option out
plan-reported-down = PD calls these stores Up, but many Regions report their peers there as down: { $stores }. The list of stores is probably older than their failure. Save both files again
plan-other-counts = For these stores, the Region count in the list of stores does not match the list of Regions: { $stores }. The files come from different clusters, or were saved at different times. Save both again
plan-outdated = { $count ->
    [one] One outdated Region is left out, since newer Regions have its keys: { $regions }
   *[other] { $count } outdated Regions are left out, since newer Regions have their keys: { $regions }
}
plan-masked = Addresses, names and keys are masked. Replace `HOST_OF_STORE_4` with the host of store 4, and `db.table_45` with the name of table 45. IDs, releases and the names of labels are real
plan-start-again = If TiUP has deployed the cluster, the commands below start the stores again. `tiup cluster list` shows `CLUSTER_NAME`, and `tiup cluster display CLUSTER_NAME` shows the addresses. You can also run `systemctl start tikv-20160` on the store’s machine, with the store’s port in place of 20160. If only the machine is broken, move its disks and its address to another machine
plan-which-store = { $file }: tikv-ctl does not print which store this is. It may be any of { $stores }. Put the store’s ID into the file’s name, such as store-4.json
plan-short-dump = The log positions of store { $store } cover only { $read } of its { $count } Regions. From 6.5 on, tikv-ctl prints at most 16 unless you add `--limit 0`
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
progress-collect = The recovery has begun. PD is collecting a report from each living store
progress-tombstone = TiFlash replicas that are ahead of TiKV are being removed, since they cannot lead
progress-force-leader = Regions without a majority are getting leaders by force
progress-demote = The new leaders are turning the replicas on failed stores into learners
progress-create = Empty Regions are being created where no TiKV store has a replica
progress-exit = All Regions have leaders. They are returning to normal operation
progress-stopping = The recovery is being stopped: { $error }
progress-stopping-late = The recovery did not finish before its timeout, so PD is stopping it
progress-finished = The recovery has finished
progress-failed = The recovery has failed: { $error }
progress-timed-out = The recovery has failed: it did not finish before its timeout
progress-meta = PD names these Regions outside the tables as affected: { $regions }. TiDB may keep the definitions of tables in these Regions
progress-save-again = The other files were saved before the recovery. To see what is left to do, save them again
progress-waits = PD is waiting for these stores: { $stores }. A stage usually takes 10 to 30 seconds
progress-tiflash-ahead = In these Regions, a TiFlash replica was ahead of TiKV and has been removed: { $regions }. Check whether the TiFlash replica comes back
progress-overlooked = PD is waiting for stores that are dead: { $stores }. The recovery cannot finish without them. If it has not failed two minutes after its timeout, end it with `pd-ctl member leader resign`. If PD has only one member, restart that member instead. Then run the recovery again, and name these stores, too
progress-hangs = PD is waiting for stores that are dead: { $stores }. On this release, the recovery never times out (pd#6107). End it with `pd-ctl member leader resign`. If PD has only one member, restart that member instead. Then run the recovery again, and name these stores, too
progress-slow = These stores are taking longer than usual: { $stores }. Check whether they are running and can reach PD
progress-unexpected = Regions got a leader by force although they had a majority when the files were saved: { $regions }
progress-not-led = These Regions have no majority and did not get a leader: { $regions }. When this recovery has finished, run it again

## The plan's page

plan-page-description = Reads the output of pd-ctl and SQL, and logs. Says what is wrong with a TiKV cluster, why, and what to type.
plan-page-what-it-does = Give this page what `pd-ctl` prints. It says what is wrong, why, and what to type. Where Regions have lost their majority, it says which store to start first, and what `unsafe remove-failed-stores` would lose.
plan-page-choose = Choose files
plan-page-or-drop = or drop files, folders, logs or archives here, or paste the text
plan-page-example = Example: three stores fail
plan-page-example-inside = Example: inside tikv#18440
plan-page-more-files = More files show more: `pd-ctl config show`, `pd-ctl config placement-rules show`, `pd-ctl scheduler show`, `SELECT * FROM information_schema.tiflash_replica` and `tikv.log`.
plan-page-private = Nothing leaves this page. The files are read in your browser.
plan-page-working = Reading …
plan-page-copied = Copied
plan-page-no-live = The lab cannot show this cluster: it needs a TiKV store, and Regions with their ranges.
plan-page-next = The most useful addition would be the output of `{ $command }`
plan-page-add-names = Add table names
plan-page-how-to-add-names = Drop here what this prints: `{ $command }`
plan-page-add-logs = Add log positions
plan-page-how-to-add-logs = They decide what a recovery loses. For each running store, drop here what this prints: `{ $command }`
plan-page-not-enough = These files are not enough to say what is lost
plan-split-brain = A store that was given up is running, which can cause split brain
plan-overlooked-failure = A store or a replica that this plan counts on may have failed
plan-page-no-leader = { $count ->
    [one] { $count } Region has
   *[other] { $count } Regions have
} no known leader, and may be unavailable
plan-page-may-return = Do not recover yet. Check first whether { $stores } can come back
plan-page-healthy = Every Region has its majority
plan-page-partly = { $advice }, as far as these incomplete files show
plan-page-with = With { $stores } back: { $advice }
plan-page-what-if = { $count ->
    [0] Every Region would keep its majority without { $stores }
    [one] One Region would lose its majority without { $stores }
   *[other] { $count } Regions would lose their majority without { $stores }
}
plan-page-next-step = Next step
plan-page-files = Files
plan-page-earlier-files = Earlier sample
plan-page-remove-file = Remove { $file }
plan-page-remove-all = Remove all
plan-page-see-steps = See the steps
plan-page-findings = Findings
plan-page-recovery-plan = Recovery plan
plan-page-see-recovery = If their data is lost for good, follow the recovery plan
plan-page-incident = Read the story of { $incident }
plan-page-shell = shell
plan-page-try = Try it
plan-page-try-means = in a simulation of this cluster
plan-page-copy-step = Copy step { $number }
plan-page-one-of = One of these is enough
plan-page-lost = { $count ->
    [one] { $count } Region cannot get its majority back
   *[other] { $count } Regions cannot get their majority back
}
plan-page-or = { $first } or { $second }
plan-page-already-recovered = The Regions were recovered already, but PD lists dead copies of them
plan-page-and = { $first } and { $second }
plan-page-store = store { $id }
plan-page-stores = { $count ->
    [one] store { $ids }
   *[other] stores { $ids }
}
plan-page-start = Start { $stores }, and nothing is lost, provided that no tikv-ctl repair has left that store out
plan-page-start-all = Start stores { $stores }, and nothing is lost, provided that no tikv-ctl repair has left them out
plan-page-start-any-first = Start any { $count } of stores { $stores }, beginning with store { $first }, and nothing is lost, provided that no tikv-ctl repair has left them out
plan-page-start-any = Start any { $count } of stores { $stores }, and nothing is lost, provided that no tikv-ctl repair has left them out
plan-page-running = The recovery that PD shows
plan-page-now = Now
plan-page-then = Then
plan-page-before = Before
plan-page-unavailable = { $count ->
    [one] { $count } Region is unavailable
   *[other] { $count } Regions are unavailable
}
plan-page-available = every Region has its majority
plan-page-unavailable-of = { $hit } of { $all } unavailable
plan-page-failed-list = Failed stores:
plan-page-and-more = { $name } and { $more } more
plan-page-it-gives = { $count ->
    [one] The marked store would give { $count } Region its majority back.
   *[other] The marked store would give { $count } Regions their majority back.
}
plan-page-either-gives = { $count ->
    [one] Any one of the marked stores would give { $count } Region its majority back.
   *[other] Any one of the marked stores would give { $count } Regions their majority back.
}
plan-page-together-give = { $count ->
    [one] Together, marked stores would give { $count } Region its majority back.
   *[other] Together, marked stores would give { $count } Regions their majority back.
}
plan-page-if-gone = If gone for good
plan-page-tables-hit = { $count ->
    [one] { $count } table is hit
   *[other] { $count } tables are hit
}
plan-page-all-lost = all tables are lost
plan-page-regions-hit = { $count ->
    [one] { $count } Region is hit
   *[other] { $count } Regions are hit
}
plan-page-definition-lost = cannot be read: its definition is lost
plan-page-tiflash-empty = empty
plan-page-tables-hit-at-least = at least { $count } tables hit
plan-page-column-writes = data
plan-page-column-tiflash = TiFlash, { $release }
plan-page-writes-safe = safe
plan-page-writes-may-be-lost = last writes may be lost
plan-page-rows-are-lost = all data lost in { $emptied } of { $all } Regions
plan-page-has-finding = △ See below
plan-page-tick = Switch a store off or on to see what its failure or return would change.
plan-page-more-tables = { $table } and { $count } more
plan-page-each = { $number } each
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
live-opening = Your cluster as in your files: { $shown } of { $count } Regions, simulated
live-failure = Failure of store { $stores }
live-state = The state in your files
live-cure = Play the cure
live-cure-text = The commands of the page “Check your cluster” run one after the other, each wait until its condition holds.
live-red = A Region is red if one of its replicas does not answer.
live-no-leader = { $count } have no leader: select “no leader” to see only these.
live-no-replica = { $count } of them have lost every replica.
live-changes = Membership changes that had begun are taken as complete.
live-masked = Names are masked: db.table_45 is the table with ID 45.
live-start = Start store { $stores } again
live-recover = Recover without them

ask-heading = Questions before a recovery
ask-other-tools = Can I use `tikv-ctl` or `store delete` instead?
answer-other-tools = Only as a last resort. `tikv-ctl unsafe-recover` edits each stopped store separately, and can leave them with different lists of members. It is the way before 6.1, and where the online recovery fails and you cannot upgrade (tikv#18197). `tikv-ctl tombstone` only deletes replicas. `store delete` never ends: PD cannot move a Region without a leader.
ask-living-stores = Can it give up a store that is alive?
answer-living-stores = Yes. PD refuses only a store that is Up. It accepts one that it has not heard from for 20 seconds, even if only the network failed, and an Offline store even while it runs and is connected. `--auto-detect` gives up every store without a record in PD: after `pd-recover`, first start each working store that no earlier recovery has given up.
ask-fewer-stores = Do I lose less if I name fewer stores?
answer-fewer-stores = No. Start each store that can still start and was never given up, and name all others. PD waits for a report from each store that you do not name, so the recovery cannot finish.
ask-hangs = The recovery does not finish. Can I stop it?
answer-hangs = It fails up to 2 minutes after its timeout, which is 10 minutes by default. On 6.1.4, 6.1.5, 6.4, 6.5.0, 6.5.1 and 6.6, it waits for a dead store for ever. You can end it with `pd-ctl member leader resign`. If PD has only one member, restart it instead. Then run the recovery again, and name every failed store.
ask-again = Must I name the stores of an earlier recovery again?
answer-again = Yes, as long as Regions have members there. Keep the Tombstone records, since PD refuses a store that it does not know. A store is known to be empty only if `pd-ctl region` covers all keys, every Region has a leader, and none lists the store. After a recovery, PD’s counts for a store can be too low (pd#9657).
ask-one-of-three = One of three TiKV stores has failed. What happens next?
answer-one-of-three = Reads and writes go on. After 30 minutes, PD looks for another store for the missing replicas, and finds none. Start the store again, or add one. No Region needs a recovery.
ask-offline = Why does a store stay Offline?
answer-offline = Some replicas cannot leave it: no other store can take them, or their Region has no leader. Look for the store among the peers in `pd-ctl region`. `pd-ctl store cancel-delete 4` takes the store back.
ask-scale-in-tiflash = Why can a TiFlash store not be removed?
answer-scale-in-tiflash = A table wants more TiFlash replicas than stores would be left. `SELECT * FROM information_schema.tiflash_replica` shows how many it wants. Lower that number first.
ask-kubernetes = How do I do this on Kubernetes?
answer-kubernetes = `kubectl exec -n NAMESPACE CLUSTER-pd-0 -- /pd-ctl store` runs pd-ctl in a Pod of PD. Run unsafe recovery only if Regions have lost their majority for good. Delete the PVC and the Pod of a lost TiKV only when every Region has a leader and the old store is Tombstone, and first copy a volume that can still be read. Until the store is Tombstone, PD refuses the new store as a “duplicated store address”.
ask-two-zones = What if a zone fails with DR Auto-Sync?
answer-two-zones = If it is the primary zone, Regions lose their majority. They need a recovery only if that zone cannot return, and it loses no write only if the replication state was `sync`. If it is the other zone, writes wait for about a minute, until PD switches to asynchronous replication. PD does so only if the voters that are left are a majority, which three of six are not.
answer-docs = TiDB documentation

