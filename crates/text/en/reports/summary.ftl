### The short report on a real cluster, and the parts that it shares with the full one

## The first line: what users have lost

loss-all-data = no data can be read or written
loss-transactions = no transaction can begin
loss-connections = SQL clients cannot connect to any listed { $role } server
loss-reads-and-writes = { $regions } can be neither read nor written
loss-maybe-reads-and-writes = reads and writes may fail in { $regions }
loss-writes = { $regions } cannot be written
loss-rows = some rows can be neither read nor written
loss-tiflash = queries on TiFlash fail for { $tables }
loss-maybe-tiflash = queries on TiFlash may fail for { $tables }
loss-all-tiflash = all queries on TiFlash fail
loss-slow-tiflash = queries on TiFlash wait and may time out
loss-maybe-majorities = { $count ->
    [one] { $count } of { $total } TiKV stores sends no heartbeats, so Regions may have lost their majority
   *[other] { $count } of { $total } TiKV stores send no heartbeats, so Regions may have lost their majority
}
loss-some-regions = some Regions
loss-share = { $total ->
    [one] the only Region
   *[other] { $count } of { $total } Regions
}
loss-at-least = { $count ->
    [one] at least one Region
   *[other] at least { $count } Regions
}
leaderless-regions = PD does not know the leader of { $regions }, which may be unavailable
leaderless-unheard = PD has not heard from the stores that lead { $regions }. Those Regions may be unavailable
leaderless-unheard-one = PD has not heard from the store that leads { $regions }. That Region may be unavailable
leaderless-ranges = { $count ->
    [one] PD does not know the leader of one range of keys, which may be unavailable
   *[other] PD does not know the leaders of { $count } ranges of keys, which may be unavailable
}
leaderless-everywhere = PD knows no Region and no leader, so all keys may be unavailable
summary-any-store = If any one store fails, every Region keeps its majority
summary-no-recovery = Do not run `unsafe remove-failed-stores`: it does not repair this fault

## A finding’s paragraph

summary-note = Note: { $name }
summary-muted = [{ $code }] (muted)
summary-silent = { $count ->
    [one] { $stores } has sent no heartbeat for { $time }
   *[other] { $stores } have sent no heartbeat for { $time }
}
summary-at-least = at least { $time }
summary-lost-majority = { $count ->
    [one] { $silence }, so one Region has no majority
   *[other] { $silence }, so { $count } Regions have no majority
}
summary-more-evidence = `--full` shows more evidence
summary-concerns = This affects { $subjects }
summary-regions-of = { $regions } of { $tables }
summary-with = { $data }, on { $stores }
summary-consequences = Other findings with the same cause: { $findings }
summary-alike = The same is true of { $stores }
summary-also-down = { $count ->
    [one] { $stores } does not report to PD either
   *[other] { $stores } do not report to PD either
}
summary-may-serve = The stores without heartbeats may still be serving requests if they have merely lost their connection to PD
summary-unnamed-tables = To see table names instead of IDs, add the results of the SQL queries that `--full` prints. Do this before any unsafe recovery
summary-cure = { $purpose } (`{ $flag }`)
summary-cure-if = { $condition }, follow the steps printed by `{ $flag }`
summary-cure-for = For [{ $code }]: { $purpose } (`{ $flag }`)
summary-later-cure = If the problem persists: { $purpose } (`{ $flag }`)
summary-other-cure = Or instead: { $purpose } (`{ $flag }`)
summary-plan = `regionscope plan` shows what each table would lose

## The next step

next-for = Next, for [{ $code }]
next-because = Next, because { $finding }
next-labeled = { $label }: { $note }
next-add-output = { $count ->
    [one] Add the output of this command and diagnose again.
   *[other] Add the output of these commands and diagnose again.
}
next-replace-files = Diagnose again with a whole, readable copy of { $files }
next-unpack = Unpack { $files } and diagnose the unpacked files
next-settle-dispute = Run `pd-ctl health` and `tiup cluster display` again, on a machine that can reach PD, and diagnose with the new output in place of the old. If PD no longer answers, leave out the earlier output of pd-ctl
next-only-if = { $condition }, { $advice }
decide-recover = remove all failed stores in one unsafe recovery
decide-give-up = take the lost stores offline, so that PD replaces their replicas
decide-remove-nodes = remove the lost nodes
decide-rebuild-pd = rebuild PD with `pd-recover`
decide-erase-tombstones = erase the Tombstone records, so that the store can register again
decide-delete-member = delete the member from PD
decide-upgrade-and-recover = upgrade to { $release } and run the recovery again
decide-recover-again = run the recovery again and list every failed store in the command
next-gated-steps = `{ $flag }` prints the steps of this repair, with their checks.
next-also = Also: { $note }
next-then = Then: { $note }
next-all-steps = To print all steps, diagnose again with `{ $flag }`
next-more-steps = That alone is not enough. Follow all steps. To print them, diagnose again with `{ $flag }`

## The last lines

summary-problems = Problems with the files:
summary-minor = Also found: { $findings }
summary-minor-codes = Codes of other findings: { $findings }
summary-unchecked = Not checked: { $subjects }
summary-needed = { $subject } (needed for a verdict)
summary-full = `--full` prints the evidence.
summary-full-and-missing = `--full` prints the evidence, and how to collect what was not checked.
short-subject-stores = stores
short-subject-regions = Regions
short-subject-tiflash = TiFlash replicas
short-subject-tiflash-rows = further rows of `tiflash_replica`
short-subject-placement = placement rules
short-subject-limits = schedule limits
short-subject-schedulers = schedulers
short-subject-pd-members = PD’s members
short-subject-logs = logs
short-subject-dr-auto-sync = DR Auto-Sync
short-subject-all-stores = other stores
short-subject-all-regions = other Regions
short-subject-tikv-logs = TiKV’s logs
