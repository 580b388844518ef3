# What an outage of writes has cost: on the timeline, in the narrator's words, and in lists.

cost-one-region = Region { $region }
cost-regions = { $count } of the { $total } active Regions
cost-up-to = up to { $length }
cost-ended = { $effect ->
    [impossible] Writes to { $regions } were impossible for { $length }
    [stalled] Writes to { $regions } stalled for { $length }
   *[failed] Writes to { $regions } failed for { $length }
}
cost-lasting = { $effect ->
    [impossible] Writes to { $regions } have been impossible for { $length }
    [stalled] Writes to { $regions } have been stalled for { $length }
   *[failed] Writes to { $regions } have been failing for { $length }
}
cost-several = Writes were interrupted { $count } times, for { $length } in all
cost-short = The outage lasted { $length }

cost-brief = Writes to { $count } of the affected Regions resumed within { $length }.
cost-no-clients = The simulation sent no writes.
cost-delay = TiDB retried, so the app saw a delay and no error.
cost-delay-so-far = The app sees a delay, and no error yet.
cost-timeouts = Writes got no answer and timed out.
cost-errors = The app saw error { $errors }.
cost-lost = { $count ->
    [one] { $count } acknowledged write was lost.
   *[other] { $count } acknowledged writes were lost.
}
cost-empty-region = Some rows were lost because their Region lost all its replicas.
cost-none-lost = No write was lost.
cost-copying = Copying real data takes longer.
cost-simulated = { $details } Times are simulated.

cost-outcome = { $clause } (simulated).
cost-outcome-copying = { $clause } (simulated; copying real data takes longer).
cost-heading = Impact on writes (times are simulated)
cost-entry = { $clause }. The outage began at { $time } on the timeline. { $details }
cost-beside-downtime = The row “Downtime” counts from the start of your task and covers all tables, even idle ones. The times below count from the failure itself until a write succeeds.
cost-in-release = { $release }: { $text }

cost-so-far = { $length } so far
cost-select = Show what this outage cost
cost-select-key = Press Enter to see what the last outage cost, and again for the one before
key-outage = On the timeline: show what the last outage cost. Press again for the one before
