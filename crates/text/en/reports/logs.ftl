## How a log was saved, and what the log of a removed store shows

input-wrapped-log = { $file } is not used, because its lines are wrapped. Copy the file itself, not its text from a terminal
input-log-broken = { $place }: a line of a log is cut, wrapped or left out, so a fault may be missed. Copy the whole file itself. Do not use an excerpt, or text from a terminal or an email. If the original is damaged here too, read the line, then delete it from your copy
input-log-joined = { $place }: several lines of a log are joined into one, so a fault may be missed. Copy the file itself. If the original is damaged here too, read the line, then delete it from your copy
input-log-altered = { $place }: characters of a log were replaced or escaped, so a fault may be missed. Copy the file itself, not its text from another program
input-log-packed = { $place }: a log is packed into JSON and is not read. Give the log file itself, or the output of `journalctl -o cat`
input-shuffled-log = The lines of { $file } are not in chronological order, so a fault may be missed. If it joins the logs of several nodes, give each as a file of its own
input-unordered-log = { $file } is out of order or rotated and too large to sort, so a fault may be missed, or reported although it has ended. Give the log as one file with its oldest line first, or a shorter section
diagnosis-old-log = { $count ->
    [one] Store { $stores } may still run, although it was removed
   *[other] One of the removed stores { $stores } may still run
}. { $file } is older than the output of pd-ctl. It ends with failed heartbeats and shows no shutdown. Copy the log again. Leave the log out if the machine is off or wiped, or if `pgrep -a 'tikv|[Tt]i[Ff]lash'` finds no process of that store
diagnosis-unnamed-log = A removed store may still run. { $file } ends with refused heartbeats of a Tombstone store that TiUP does not list. Add the whole log, which names the store, and copy it after you save the output of pd-ctl. Leave the log out if the machine is off or wiped
next-copy-logs = Diagnose again with a new, whole copy of { $files }
cause-runs-without-node = A removed store still runs, but TiUP no longer lists its node. An ordinary scale-in keeps the node until `prune` stops it, so this store was removed by force
log-tombstone-stopped = a Tombstone store received the signal to stop
before-erases-without-stop = { $file } is from a removed store that may still run. Once PD’s record of that store is erased, a restart would register it again
before-tombstones-stopped = The Tombstones’ logs show that they stopped at least two minutes ago. By now, the other stores have learned of their removal
