# Alerts and charts. The names of rules and the titles of Grafana's panels are not translated.

command-alerts = Show the alerts that are firing
wait-alert = Wait until an alert fires
goal-alert = { $name } is firing
goal-no-alert = { $name } is not firing
expect-alert = the name of an alert rule, such as `TiKV_server_is_down`
alerts = Alerts
alerts-none = No alert is firing.
alerts-unknown = There is no monitoring data for this moment.
alerts-pending = Pending alerts: { $names }. Each fires once its condition has lasted a minute.
alerts-value = value
alerts-facts = { $nodes } · since { $time }
monitoring-more = { $more } more

chart-stores = according to PD
chart-regions = Regions with a problem
chart-leaders = according to PD
chart-latency = 99th percentile
chart-errors = failed statements per minute
chart-line = { $label } is now { $now } and has ranged from { $lowest } to { $highest }
chart-no-data = No data
chart-all-zero = None in this period

alert-store-is-down = The node's port accepts no connection. Check its process, its machine and its log.
alert-pd-is-down = The port of this PD member accepts no connection. PD needs a majority of its members: check `pd-ctl health`.
alert-leader-change = PD has had more than one leader in the last 10 minutes. Unless someone restarted a member, find out why.
alert-slow-stores = A store reports that its disk is slow. Compare `slow_score` in `pd-ctl store`.
alert-down-stores = A store has sent PD no heartbeat for `max-store-down-time`, so PD replaces its replicas where it can. `pd-ctl store` shows which store.
alert-region-errors = TiKV has returned the same kind of Region error to TiDB more than 6,000 times in 10 minutes. Look for full disks and for Regions without a leader.
alert-miss-peers = More than 100 Regions have fewer replicas than their rules ask for. `pd-ctl region check miss-peer` lists them.
alert-unreachable = Over 10 minutes, more than 10 Raft messages a second could not be sent to this node. Check its process and the network.
alert-write-duration = More than 1% of the writes to this store's leaders take over a second. Its disk, its followers or the network may be slow.
alert-append-duration = More than 1% of this store's writes to the Raft log take over a second. Check its disk.
alert-apply-duration = In more than 1% of cases, this store takes over a second to apply committed writes. Check its disk and its load.
alert-disconnected-stores = PD has had no heartbeat from a store for 20 seconds. `pd-ctl store` shows which one. It may be stopped, stalled or cut off.
alert-unhealthy-stores = PD has had no heartbeat from a store for 10 minutes. After `max-store-down-time`, the store is Down.
alert-low-space-stores = A store's disk is fuller than `low-space-ratio`, so PD avoids it for new replicas. Compare `available` and `capacity` in `pd-ctl store`.
alert-down-peers = Leaders report replicas that have not answered for a long time. `pd-ctl region check down-peer` lists their Regions.
alert-pending-peers = More than 100 Regions have a replica that lags behind. `pd-ctl region check pending-peer` lists them.
alert-cluster-space = Data fills more than 80% of the stores' total disk space. Add capacity.
alert-tikv-low-space = Less than 20% of this store's disk is available. Find out whether data or other files fill it.
alert-leader-drops = This store keeps losing more than 10 leaders in 30 seconds. It may be stuck, or its leaders are being evicted.
alert-query-duration = More than 1% of TiDB's statements take over a second. This is a symptom: look for its cause in TiKV and PD.
alert-backoffs = TiDB has retried requests for the same reason more than 10 times in 10 minutes. A single leader election can cause this, and the alert keeps firing for a while after the cause is gone.
