### Texts of the diagnosis that the lab also uses. The others are in `reports`

bug-fixed = { $issue } is fixed in { $fixed }
bug-fixed-elsewhere = { $issue } is not fixed in any release of the { $line } line. { $fixed } has the fix
bug-open = { $issue } is not fixed in any release

caution-maybe-given-up = Caution: at least one of these stores is in no Region’s member list, so it may have been removed by unsafe recovery (`tikv-ctl unsafe-recover`). Never start such a store: that would split the cluster in two. Follow the steps for lost stores instead
caution-maybe-auto-detected = Caution: the unsafe recovery with `--auto-detect` may have removed one of these stores. Never start a store that was removed by unsafe recovery: that would split the cluster in two
caution-repair-command = Caution: the files contain a `tikv-ctl unsafe-recover` command that may name a store in this step. If that command succeeded on any surviving store, never start the named store: that would split the cluster in two
caution-unlisted = Caution: at least one of these stores is missing from PD’s list, so an earlier unsafe recovery may have removed it. Never start a store that was removed by unsafe recovery: that would split the cluster in two
caution-other-nodes = If a machine is gone for good, add its other nodes, such as TiDB servers, to the command. Never add a node that is still running
caution-start-others = Start the other nodes now
caution-reused-host = First make sure that no other cluster uses this host and port now
caution-upgrade-path = PingCAP’s guide does not cover a direct upgrade from the cluster’s release, so upgrade to the next LTS release first

late = If the wait takes over { $time }, { $next }

meaning-dead-or-cut-off = Connections to a store fail. Either the store has stopped, or the network to it is broken.
meaning-data-lost = Where no replica is left, a recovery creates an empty Region. Queries then succeed without the lost rows.
meaning-node-not-pruned = `tiup cluster prune` removes only the nodes that `display` names below its table. It skips a store that was deleted with pd-ctl or removed by unsafe recovery. A reload or an upgrade can fail on such a node. Remove it with `tiup cluster scale-in --force`, which deletes its data. Check either command with `--before` first.
meaning-node-to-keep = Keep the data of such a node: it may have the last replica of some rows. Add the whole output of `pd-ctl region`, which has to show a leader for all keys.
meaning-rule-without-regions = The stores cannot meet a placement rule, so the Regions that it covers lack a replica, or have one in the wrong place.
meaning-operator-may-wait = PD is changing a Region that has a replica on a store that does not answer. If the change needs that replica, for example as the next leader, it waits until it times out. That can leave a learner behind.
meaning-lookups-despite-restart = A store keeps asking PD for the address of a removed store. That only fills the logs. The lookups return after each restart for as long as a replica lists the removed store.
meaning-no-leader-without-stores = PD knows of no leader for these Regions. The files do not show which of their voters are alive.
meaning-few-replicas-without-stores = These Regions have fewer working voters than their placement rules ask for. The files do not show whether the other voters are alive.

name-tiflash = TiFlash replica
name-placement-rule = placement rule
name-resolver = address resolver
name-heartbeat = heartbeat
name-snapshot = snapshot
name-replica = replica
name-quorum = quorum

next = Next
next-wait = Wait. This resolves by itself

outside-load = load, hot Regions or slow queries
outside-tidb = a TiDB server
outside-backups = a backup or a restore
outside-rocksdb = RocksDB
outside-reject-leader = the setting `reject-leader` of `label-property`. Stores with these labels may still lead Regions

pasted-not-bootstrapped = `ErrNotBootstrapped`. PD has no record of any store. A store’s log shows why that store has not joined
pasted-no-region-leader = PD knows of no leader for the Region, so PD cannot change it. Most of its voters are probably down
pasted-no-such-peer = PD refuses the operator, because the Region has no peer on that store. The peer may have been moved or removed already
pasted-no-pd-leader = PD has no leader. An election takes only seconds. If the error lasts longer, too few members of PD are running
pasted-refused = nothing listens at the address. The process is down, or the address is wrong
pasted-unjoined-member = no new PD member can join while PD lists a member that has never started
pasted-port-timeout = TiUP has stopped waiting for a node to start. The node may have failed, or may need longer than `--wait-timeout`. The node’s log shows what has happened
pasted-pd-port-timeout = TiUP has stopped waiting for a member of PD to start. The member may have failed, or may need longer than `--wait-timeout`. PD’s log shows what has happened
pasted-tidb-port-timeout = TiUP has stopped waiting for a TiDB server to start. The server may have failed, or may need longer than `--wait-timeout`. TiDB’s log shows what has happened
pasted-tiflash-port-timeout = TiUP has stopped waiting for a TiFlash store to start. The store may have failed, or may need longer than `--wait-timeout`. TiFlash’s log shows what has happened
pasted-other-port-timeout = TiUP has stopped waiting for a service to start. It may have failed, or may need longer than `--wait-timeout`. The error names its host and its systemd unit. `tiup cluster display` lists its port, unless it is an exporter, such as node_exporter on 9100. Add the service’s log to the files
pasted-stop-timeout = TiUP has tried to stop a service, and its port has stayed open. The service may need longer than `--wait-timeout`, or another process may listen there. The error names the host and the service. On that machine, `sudo ss -ltnp` shows which process has the port
pasted-store-zero = `invalid store ID 0`. No store has this ID. TiKV asks for it during follower reads if PD knows no leader of a Region (tikv#12478). That is fixed in 5.1.5, 5.3.2, 5.4.2 and 6.1.0
pasted-ssh = a TiUP command has failed on a machine, or could not reach the machine
pasted-too-few-stores = `ErrStoresNotEnough`. PD refuses to delete the store, because fewer Up stores than `max-replicas` would be left. Add stores first. Do not use `--force`, which destroys the node although PD keeps its store
pasted-too-few-tiflash = TiDB refuses the number of TiFlash replicas, because the cluster has fewer TiFlash stores than that. Ask for fewer replicas, or add TiFlash stores
pasted-rule-without-store = PD refuses a placement rule because no store matches its label constraints. Compare them with the stores’ labels. A store with the label `exclusive`, or one that begins with `$`, matches only a rule that names that label
pasted-leaders-stay = TiUP waits for the leaders to move off a store before restarting it. After `--transfer-timeout` (600 seconds by default), TiUP restarts the store anyway. If the number of leaders stops falling, their Regions may have no other healthy voter, or PD may not be moving leaders
pasted-no-leader-count = TiUP has abandoned a rolling restart, because a TiKV node did not say how many leaders it has. That node is stopped, or TiUP cannot reach its status port
pasted-store-mismatch = `StoreNotMatch`. A store got a message that was meant for another store. It may have taken over that store’s address
pasted-data-locked = a program such as tikv-ctl cannot open a store’s data, because another process holds its lock. That is usually the running store
pasted-tool-panic = the tool itself has crashed (panicked), not a node of the cluster
pasted-pd-timeout = error 9001. TiDB gets no answer from PD
pasted-region-unavailable = error 9005. TiDB could not reach a leader for a Region
pasted-tiflash-timeout = error 9012. TiFlash has not answered in time: it is down, busy, or catching up
pasted-tikv-timeout = error 9002. A TiKV store has not answered in time: it is down, busy, or cut off from TiDB or from other stores
pasted-disk-full = `tikv disk full`. TiKV has refused a write, because a store of its Region has too little free disk space
pasted-no-tiflash-replica = error 1815. The session must read from TiFlash, but the table has no available replica there, or the statement cannot use one
pasted-recovering = a Region has refused a request, because an unsafe recovery was repairing it

plan-and-more = { $first } and { $more } more

report-store = store { $id }
report-table = table { $id }

script-started-partly = TiUP could not start every store. The others may be enough for a majority. Go on?
script-upgraded-partly = The upgrade has stopped. Does `pd-ctl store` show the new version for every surviving store?
script-removed-already = TiUP has failed. If it cannot find a node, repeat this step’s checks, which `--cure` prints. If they pass, and only then, run the command right away without that node. Go on?
script-unreachable = The command has failed, or you have declined. That is expected for a machine that is gone. Go on?

step-delete = Take the store offline, so that PD replaces its replicas now. PD may answer that the store has been removed or destroyed already. Never start the store again with its old data
step-free-logged-disk = Free disk space on the machines that wrote these logs ({ $logs }). First delete rotated logs in the log directory, such as `tikv-*.log`. In the data directory, delete only `space_placeholder_file`, as a last resort. The numbered .log and .raftlog files there are data: never delete them
step-make-room-or-undo = If a new placement policy or replica count has caused the copying, undo that change. Otherwise free space on the disks of the affected stores (IDs: { $stores }), or enlarge them
step-check-network = Check the network between the affected stores (IDs: { $stores }) and all other stores. Run the command below on the machines of those other stores, and then test the opposite direction
step-check-leaders-links = Check the network between the affected stores (IDs: { $stores }) and the stores that lead their Regions (IDs: { $leaders }). Run the command below on the machines of those leaders. Then test the opposite direction, for example with `{ $back }`
step-check-logged-links = On the machine that wrote { $log }, test the connection to { $stores }. Then test the opposite direction
step-save = Save the output of this command and diagnose it together with the other files
step-delete-member = Delete the PD member that cannot be started. It still counts toward PD’s majority and keeps other members from joining
step-delete-member-by-name = If the members that TiUP does not list are gone for good, check with `pd-ctl health` that they are still down, and delete each with `pd-ctl member delete name NAME`. This cannot be undone
step-correct-pd-addresses = First correct PD’s addresses in the store’s start command. The store’s log shows the old addresses even after a restart
step-remove-crash-cause = Remove the cause of the fatal error in { $log } before you start that node again. Check its disk and its configuration, and delete none of its data. If the data is damaged, the node has to be replaced
step-replace-damaged-pd = { $log } shows that a PD member’s data is damaged, so that member fails at every start. Keep a copy of its data directory. If the other members are a majority, replace this one. Otherwise PD has to be rebuilt
step-install-cluster-release = { $log } shows that PD refuses a store because its release is older than the cluster’s. Install the cluster’s release on that node before you start it again, and keep its data
step-correct-labels = { $log } shows that PD refuses a store’s labels. Before you start that node again, make its `server.labels` match PD’s `location-labels`, or turn `strictly-match-label` off. PD also keeps the store’s earlier labels. From 6.3, you can remove one with `pd-ctl store label ID KEY --delete`
step-enable-placement-rules = { $log } shows that PD refuses a TiFlash store. Turn placement rules on with `pd-ctl config set enable-placement-rules true` before you start that node again
step-check-cluster-id = { $log } shows that a store and its PD belong to different clusters. Before you start that node again, check its PD addresses, and check that PD runs on its own data. Do not delete any of the store’s data
step-label-or-change-rule = If an existing store is meant for these replicas, use `pd-ctl store label` to add a label that the rule asks for, or to remove a label that it excludes. If the rule is no longer wanted, change or delete it: in SQL if it comes from a placement policy, and otherwise with `pd-ctl config placement-rules`
step-unreserve = If these stores no longer need to be reserved, remove the label that reserves them, both with `pd-ctl store label` and from their configuration: { $stores }
step-check-unreported = Find out why these stores did not report to the recovery: { $stores }. Check that they reach PD and search their logs for `Unsafe recovery` and for errors. A store reports only after it has applied its Raft logs. If it is merely slow, give the next recovery a `--timeout` above 600 seconds, the real default (pd-ctl’s help says 300)
step-end-override = Let the TiFlash rules apply. If a rule group overrides them, give it an index below 120 with `pd-ctl config placement-rules rule-group set`. If a rule overrides them, remove its `override`. Ask the author first, because other rules that it hides may then apply too
step-read-node-logs = Check the machines of these nodes and diagnose again with their logs: { $nodes }
step-no-node-is-down = `tiup cluster display` shows no node as down. If the errors go on, diagnose again with the latest logs of PD and of the stores
step-check-down-nodes = Check the machines and the logs of the nodes that `tiup cluster display` shows as down: { $nodes }
step-start-nodes = { $count ->
    [one] Start the node, unless it is stopped on purpose
   *[other] Start the nodes, unless they are stopped on purpose
}. If a process runs but hangs, use `restart` instead. If that fails, check the machine, and diagnose again with the node’s log
step-save-pd-again = Wait 30 seconds, save the output of pd-ctl again, and diagnose it with these logs, including their times. Stop no other store meanwhile
step-await-reports = Save all files again when the stores and Regions have reported to PD. That takes a minute, or six if Regions hibernate
step-check-path-to-pd = On the store’s machine or in its Pod, check the PD addresses in the store’s log. They must be correct, resolve in DNS and accept a connection. Also check that the TLS settings match
step-find-stale-process = Find the process that reports the error: it may still have the store in a cache. If the store was removed only minutes ago, such errors are normal and should end soon. If the store was added after you saved PD’s files, save them again
step-find-stale-replica = On the store that logs the lookups, use `tikv-ctl raft region` to find the replicas that list a removed store ({ $stores }). If `pd-ctl region` shows that such a Region no longer has a peer on this store, stop the store, remove the replica with `tikv-ctl --data-dir DIR tombstone -p PD_ADDRESS -r REGION`, and start the store. If no store has such a replica, the cause has ended since the restart
step-find-force-leader = Search the logs of { $stores } for `enter force leader state`. If a store has logged that line and Regions are still missing six minutes after the recovery, that store has to register again. The related incident shows how. If PD has refused to let the store start, diagnose again with its log
step-register-stores = Compare `pd-ctl store` with the deployment. Start or restart each store that PD does not list, so that it registers. Never start a store that was removed by unsafe recovery or marked as destroyed. Diagnose again two minutes later
step-reset-policy = First reset the placement policy, with `ALTER TABLE … PLACEMENT POLICY=DEFAULT` or `ALTER RANGE global PLACEMENT POLICY=DEFAULT`. Then scale the compute nodes in, wait until PD has removed their peers, and deploy them again ({ $link })
step-check-shared-address = Compare the `peer_urls` of the members that share a client URL. If one is gone for good, delete that member by its ID. Otherwise give each its own `advertise-client-urls`
step-check-foreign-pd = Run `pd-ctl -u ADDRESS member` for each of these nodes: { $nodes }. If one has formed a cluster of its own that no store uses, remove it with `tiup cluster scale-in`
step-check-unmanaged-member = Find out whether these members should run. If not, stop them once `pd-ctl health` shows that the others have a majority, and delete them with `pd-ctl member delete`
step-separate-addresses = Give each store an address of its own and restart the ones that you change. For TiFlash’s `peer_address`, set `advertise-addr` in the configuration of its proxy. Never start the node of a store that was removed by unsafe recovery or marked as destroyed
step-find-keys = List the Regions of each store and search the resulting files for a Region that has the missing keys. An empty file means that the command has failed
step-find-keys-destroyed = The lists include destroyed replicas, whose `raft_local_state` is null. Those have no data
step-find-keys-offline = Search each store for a Region that has the missing keys. In this release, `tikv-ctl raft region` can list the Regions only from the data of a stopped store. Stop one store at a time and check each stop with `--before` first
step-repair-keys = If a store has such a Region, keep its data: it may have the only replica of these rows, and needs an offline repair. The lists cover only the running TiKV stores. Stopped stores, TiFlash and the disks of permanently removed stores may still have the rows. Create an empty Region for the keys only if none of those has them. Both repairs are done with tikv-ctl ({ $link }). They are a last resort, so back up the store’s data first
step-read-store-logs = Read the logs of these stores, whose peers stay pending or down: { $stores }. Look for snapshots that fail or are never applied
step-read-operators = Check whether PD has operators for these Regions. If so, PD’s log shows why they do not finish. If not, check `pd-ctl store limit` and the schedule limits
step-stop-log-writer = Stop and disable these stores on the machines that their logs are from: { $stores }. PD has no address for them, or another store has taken their address. Do not restart them, and keep their data
step-check-balancing = Check the store’s `region_weight` and labels in `pd-ctl store`, its rate in `pd-ctl store limit`, and `region-schedule-limit`. If PD has operators for the store, PD’s log shows why they do not finish
step-restore-balancer = Let the scheduler run again, unless it was stopped on purpose, as for a restore or an import
step-check-slow-store = Check the latency of the store’s disk and network. Keep the scheduler: PD returns the leaders once the store has recovered
step-search-slow-eviction = Search the logs of all PD members for `slow store` and diagnose again with those lines. Before 8.5.5, `pd-ctl scheduler config` does not name the evicted store

summary-maybe-dead = a store may have just died
summary-connections-fail = connections to a store fail
summary-data-lost = unsafe recovery has lost data
summary-shared-pd-address = members of PD share a client URL
summary-compute-peers = Regions have peers on a TiFlash compute node
summary-crash-loop = a node fails at every start
summary-tombstone-node = the node of a removed (Tombstone) store is still deployed
summary-harmless-lookups = stores keep looking up a removed store, which does no harm
summary-hosts = every known node on { $hosts } is down
summary-role-down = every { $role } node is down
summary-zones = { $count ->
    [one] { $label } { $values } is down
   *[other] { $count } values of `{ $label }` are down ({ $values })
}

wait-tiflash = Wait until the TiFlash replica is complete

warn-still-up = These stores still send heartbeats, so PD refuses to remove them: { $stores }
warn-offline-named = These stores are being taken offline and may be alive: { $stores }. PD would accept a recovery that names them and would mark them as Tombstone at once. Name only stores that are dead
warn-stores-in-doubt = Do not run an unsafe recovery based on these files. They do not show which stores are running or which replicas vote, so more Regions may be affected. Diagnose again with the whole output of `pd-ctl store` and `pd-ctl region`. If PD’s leader is new, wait two minutes first
warn-unlisted-leaders = No unsafe recovery is advised: these stores lead Regions, but are not in the list of stores: { $stores }. The list may be filtered. Add the whole output of `pd-ctl store` and `pd-ctl store check Tombstone`
warn-offline-in-doubt = Nothing shows that these Offline stores are alive: { $stores }. If they are dead, { $lost ->
    [0] no Region is
    [one] one Region is
   *[other] { $lost } Regions are
} without a majority. No unsafe recovery is advised until you know whether these stores are alive. Add the whole output of `pd-ctl store`. If a store is dead, start it or count it as failed
warn-offline = These stores are being taken offline: { $stores }. After a recovery, PD may mark them as Tombstone although they have the last replicas of Regions
warn-no-tikv-store = No TiKV store is alive. `unsafe remove-failed-stores` cannot finish without one, and it marks all stores as Tombstone at once. Start a TiKV store that was not removed by unsafe recovery or marked as destroyed, or restore a backup
warn-already-recovered = No unsafe recovery is advised: the logs show that these Regions were recovered already. PD lists outdated records of them; see [region-refused]
warn-no-recovery = Before TiKV 6.1 there is no `unsafe remove-failed-stores`, or only an experimental command of that name. The surviving stores have to be repaired offline with tikv-ctl (https://docs.pingcap.com/tidb/stable/tikv-control). The plan’s forecast of a recovery applies only to later releases
warn-only-witnesses = Only witnesses of these Regions are alive, and a witness has no data: { $regions }. `unsafe remove-failed-stores` cannot finish. Bring back one of their failed stores that was not removed by unsafe recovery or marked as destroyed
warn-metadata-lost = If the failed stores are gone for good, the whole database is lost: those stores hold TiDB’s definitions of all tables. Start those that were not removed by unsafe recovery or marked as destroyed, or restore a backup

## When PD has finished with a TiFlash replica

meaning-tiflash-unconfirmed = Every Region of these tables has its TiFlash learners, and PD shows none of them as behind. TiDB counts them by asking the TiFlash stores and then sets `AVAILABLE` with a DDL job.
step-read-tiflash-status = Check that TiDB’s DDL owner can reach each TiFlash store at the `status_address` that `pd-ctl store` shows. That port differs from the Raft port, so a firewall may block it while replication works. Then look for errors in TiFlash’s log and in the log of the DDL owner
step-read-ddl-jobs = Run `ADMIN SHOW DDL JOBS` and look for an `update tiflash replica status` job that does not end. One such job holds up all tables. From 6.3 on, the view `mysql.tidb_mdl_view` shows the open transactions that it waits for
