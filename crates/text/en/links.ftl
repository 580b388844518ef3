### Links and saved files

## Errors of links

link-not-a-link = This is not a RegionScope link. Such a link has a version after its #, as in #v2.
link-too-long = The link is too long to open. Ask its sender for the run as a file. A link can hold { $characters } characters, or { $mib } MiB when unpacked
link-too-large-to-share = This run is too large for a link. Save it as a file instead. A link can hold { $characters } characters, or { $mib } MiB when unpacked
link-newer = The link has version { $version } and requires a newer RegionScope. Reload the page
link-course = This link holds a course, not a run. Open it on the course page
link-damaged = The link is incomplete or has been changed. Copy the whole link again
file-too-large = The file is larger than { $limit } MiB
file-not-read = The browser could not read the file. Choose it again
file-unknown-encoding = The file is not in UTF-8 or UTF-16, or its encoding changes in the middle; save the text as UTF-8
query-twice = The parameter { $name } occurs twice
query-no-incident = The parameter incident is missing. Available: { $incidents }
query-unknown-incident = Unknown incident { $id }. Available: { $incidents }
query-unknown-release = Unknown release { $found } for { $parameter }. Available: { $releases }
query-gap = The parameter { $parameter } requires the one before it
query-not-a-number = { $name } must be an integer up to { $most }, not { $found }
query-unknown-revision = Revision { $revision } of this incident is unknown. It may require a newer RegionScope
expect-revision = a known revision of the scenario (a later one requires a newer RegionScope)

## Notices about earlier versions

migration-format = This was saved in an earlier format of RegionScope. The simulation has been corrected since, so results may differ.
migration-release = { $given } is no longer simulated. It opens as { $known }.
migration-id-zero = These commands were left out, because 0 is not an ID: { $commands }.
link-earlier-revision = This run uses the cluster and steps of revision { $revision } of { $id }. The library now has revision { $current }.

## The outcome in a link

outcome-differs = In this version of RegionScope, the run ends differently than when the link was made.
outcome-change = Cluster { $cluster }, { $what }: was { $before }, now { $now }.
outcome-yes = yes
outcome-no = no
outcome-solved = exercise solved
outcome-recovered = unsafe recovery finished
outcome-recovery-failed = unsafe recovery failed
outcome-leaderless = Regions without a leader
outcome-lost = tables with lost writes
outcome-empty = Regions created empty
outcome-tiflash = tables waiting for TiFlash
outcome-dead-peers = dead peers
outcome-loops = needless address lookups that keep repeating
outcome-running = running stores
outcome-offline = Offline stores
outcome-tombstone = Tombstone stores
outcome-refused = refused commands
outcome-timestamps = TiDB gets timestamps from PD

## Withdrawn repairs and stories

withdrawn-cure = Do not use this repair on a real cluster.
withdrawn-story = This story was withdrawn because it is wrong.
withdrawn-warning = { $headline } { $reason }
withdrawn-open-story = Open the corrected story
withdrawn-open-exercise = Open the corrected exercise
withdrawn-split-brain = It lets stores that unsafe recovery removed start again, which can cause split brain.
withdrawn-deletes-early = It deletes the data of two stores too early. PD can still refuse the next step.
withdrawn-fault-returns = It deletes PD's record of only one of the two Regions from the lost split. The fault can return when PD's leader changes.
withdrawn-lost-nodes = On a real cluster, its upgrade fails because TiUP still lists the lost nodes.
withdrawn-faulty-release = It upgrades to 8.5.7, whose bug tikv#19980 can cause an outage.
withdrawn-pending-peers = Its upgrade starts before all replicas have caught up, and restarts the stores with the only up-to-date replicas.
withdrawn-stops-all = It stops all working TiKV stores at once.
withdrawn-nodes-remain = TiUP still lists the nodes that unsafe recovery removed, and can start them again.
withdrawn-no-wait = It does not make sure that the cluster is ready for the next command.
withdrawn-disks-unchecked = It removes stores with unsafe recovery without checking that their disks are lost.
withdrawn-both-write = Both builds accept writes after this recovery. The bug leaves old learners on TiFlash.
withdrawn-never-refused = No release refuses to delete this TiFlash store.
