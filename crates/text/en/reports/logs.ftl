## How a log was saved, and what the log of a removed store shows

input-wrapped-log = { $file } is not used: its lines are wrapped, and cannot be joined with certainty. Copy the file itself, not its text from a terminal
input-unordered-log = { $file } is out of order or rotated, and too large to sort, so a fault may be missed or may be over. Give the log as one file with its oldest line first, or a shorter section
diagnosis-old-log = { $count ->
    [one] Store { $stores } may still run
   *[other] One of the stores { $stores } may still run
}, which it must not: { $file } ends in failed heartbeats, without a stop, but is older than PD’s answers. Copy the log again. If the machine is off or wiped, or `pgrep -a 'tikv|[Tt]i[Ff]lash'` finds no process of that store, leave the log out
diagnosis-unnamed-log = { $file } ends in the refused heartbeats of a Tombstone, and TiUP has no node for it. That store may still run, which it must not. Give the whole log, which names the store, copied after PD’s answers. If the machine is off or wiped, leave the log out
next-copy-logs = Diagnose again with a new, whole copy of { $files }
cause-runs-without-node = TiUP has no node for a removed store that runs. An ordinary scale-in keeps the node until `prune` stops it, so this store was removed by force
log-tombstone-stopped = the signal that stops a Tombstone
before-erases-without-stop = { $file } is from a removed store that may still run. Without its record, a restart registers it again
before-tombstones-stopped = Their logs show that they stopped at least two minutes ago, so the other stores have learned that they are Tombstones
