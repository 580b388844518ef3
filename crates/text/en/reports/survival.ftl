## The answer above the table "Which failures can the cluster survive?"

survival-if-fails = If { $failure } fails, { $consequence }.
survival-if-one-fails = If one { $kind } fails, for example { $failure }, { $consequence }.
survival-if-two-fail = If two { $kind }s fail, for example { $failure }, { $consequence }.
survival-then-all-rows = all rows become unavailable
survival-then-some-rows = some rows become unavailable
survival-then-regions = { $count ->
    [one] one Region becomes
   *[other] { $count } Regions become
} unavailable
survival-then-pd = PD stops, and so do all transactions
survival-then-tso = no timestamp (TSO) server is left, and all transactions stop
survival-then-tidb = no TiDB server is left to run SQL
survival-then-tiflash = some or all queries can no longer use TiFlash
survival-cluster-survives = The cluster survives the loss of any one { $kind }.
survival-some-survive = { $components } { $count ->
    [one] survives
   *[other] survive
} the loss of any one { $kind }.
survival-some-unknown = It is not known whether { $components } { $count ->
    [one] survives
   *[other] survive
} the loss of one { $kind }.
survival-headline-unknown = It is not known which failures the cluster survives.

## The table

survival-heading = Which failures can the cluster survive?
survival-if = If this fails
survival-any-one = Any one { $kind }
survival-any-two = Two { $kind }s (worst case)
survival-rows-available = All rows available
survival-all-unavailable = All rows unavailable
survival-some-unavailable = Some rows unavailable
survival-regions-unavailable = { $count ->
    [one] One Region
   *[other] { $count } Regions
} unavailable
survival-works = Stays up
survival-stops = Stops
survival-stops-for-regions = { $count ->
    [one] One Region loses
   *[other] { $count } Regions lose
} TiFlash
survival-no-tso = No timestamp (TSO) server left
survival-only-if = only if { $failure } fails
survival-for-example-if = for example if { $failure } { $count ->
    [one] fails
   *[other] fail
}
survival-unknown = Not known
survival-unknown-because = Some answers for { $component } are not known, because { $cause }.
survival-unplaced = the { $kind } of at least one { $component } node is not given
survival-unlisted = the { $component } nodes are not listed
survival-fails-already = too few { $component } nodes are running, even before any failure
survival-tiflash-fails-already = a Region has no working TiFlash replica, even before any failure
survival-gaps-in-labels = some stores lack a location label
survival-dr-may-stall = DR Auto-Sync may stall writes
survival-depends-on = RegionScope cannot predict the effect of `{ $name }`
survival-was = was: { $verdict }
survival-play = Simulate it

## What would help

survival-would-help = With { $changes }, all rows would stay available.
survival-would-widen = But if { $failure } then failed, all rows would become unavailable instead of only some.
survival-change-replicas = { $count } replicas
survival-change-label = `{ $label }` added to `location-labels`
survival-change-isolation = replicas allowed to share a location (clear PD’s `isolation-level`)
survival-more-disk = TiKV then needs { $percent }% more disk space.
survival-same-disk = TiKV then needs no extra disk space.
survival-less-disk = TiKV then needs { $percent }% less disk space.
survival-needs-groups = No setting helps. TiKV would need at least { $needed } { $kind }s, but is spread over only { $count }.
survival-nothing-helps = RegionScope found no setting that prevents this without making another failure worse. It tried up to 7 replicas, more location labels, and no `isolation-level`.
survival-searching = Looking for a setting that helps…
survival-try-that = Try these settings
survival-try-flags = To try these settings, add `{ $flags }`

## The notes below the table

survival-legend = Each column is about one component. SQL works only if TiKV, PD and TiDB all work. Unavailable rows come back when the failed nodes do, if their disks are intact
survival-label-ignored = PD ignores the label `{ $label }`, because it is not in `location-labels`. So PD may put several replicas of a Region into one { $kind }
survival-pods = The stores run in Pods, and several Pods can share a machine. A store's machine is known only from its label `host` or `kubernetes.io/hostname`
survival-how-to-place = RegionScope gives a PD or TiDB node the location (such as the zone) of the TiKV or TiFlash nodes on the same machine. For a node on a machine without TiKV or TiFlash, set the location in the topology file: add `labels` to the node’s `config`
survival-no-members = The files do not list all members of PD. Add the output of `pd-ctl health`
survival-pd-assumed = The files do not show whether the members of PD are running. These results assume that they are
survival-not-played = The playground has no TiDB servers or separate timestamp (TSO) servers, so it cannot simulate their failure
survival-refused-stores = PD refuses these stores, because `strictly-match-label` is on and their labels are not exactly the `location-labels`: { $stores }
survival-dr-pause = DR Auto-Sync is on, so each write needs a replica in { $label } { $dr }. If a Region loses all its replicas there, its writes stop until `wait-store-timeout` ({ $timeout }) has passed
survival-dr-needs-rules = DR Auto-Sync is on, so a failure can stop writes until `wait-store-timeout` ({ $timeout }) has passed. Writes can stop for longer if a Region's replicas differ from `primary-replicas` and `dr-replicas`, or if the primary site does not hold a majority of the voters. This topology does not rule that out
survival-few-voters = PD can place only { $count } of the { $wanted } replicas of a Region: there are too few stores, or too few separate locations for `isolation-level`
survival-tiflash-tables = The answers for TiFlash assume a table with { $count ->
    [one] one TiFlash replica
   *[other] { $count } TiFlash replicas
}, which PD may put on any TiFlash nodes
survival-other-release = The file names release { $version }, which is simulated as { $release }

## What the table does not judge

survival-unjudged = Not checked
survival-unjudged-summary = Not checked: placement rules and full disks
survival-unjudged-summary-with = Not checked: placement rules, full disks, and { $count ->
    [one] one setting or section
   *[other] { $count } settings or sections
} of this file
survival-unjudged-rules = Placement rules and placement policies. A topology file does not include them, and they can make PD place replicas differently than the results above assume
survival-unjudged-disks = Full disks. If the stores in one location are full, PD may put several replicas of a Region into another location
survival-unjudged-doubt = { $setting }. This setting may change where replicas go or whether writes commit. Each answer that it could make worse is shown as “Not known”
survival-unjudged-harmless = Settings that do not change the results above: { $settings }
survival-unjudged-sections = Other sections of the file: { $sections }
survival-setting = `{ $name }` (line { $line })

## PD's settings

settings-from-file = PD's settings, from { $file }
settings-from-pd = PD's settings, from the output of pd-ctl
settings-changed-from-file = PD's settings, changed from those in { $file }
settings-changed-from-pd = PD's settings, changed from those in the output of pd-ctl
settings-described = PD's settings
settings-first-start = PD reads these settings from the file only when the cluster first starts. For a deployed cluster, compare with `pd-ctl config show replication`.
settings-differ = `{ $name }` is { $in_pd } in PD, but { $in_file } in the topology. PD's value is in effect. Correct the file, or give PD the file's value with `{ $commands }`.
settings-no-value = empty
settings-replicas = Replicas
settings-labels = Spread replicas by
settings-isolation = Strictly separate replicas by
settings-was = was { $value }
settings-set-by-flag = (changed by --set, was { $value })
settings-apply = To apply these settings to a running cluster:
settings-reset = Back to the original settings
settings-unknown-name = `{ $name }` cannot be set. The names are `max-replicas`, `location-labels` and `isolation-level`
settings-bad-replicas = `max-replicas` has to be a number from 1 to { $most }
settings-many-labels = RegionScope takes at most { $most } `location-labels`
settings-bad-label = PD would refuse the label `{ $label }`. It may have only ASCII letters, digits and `-_./`
settings-bad-isolation = The `isolation-level` `{ $level }` has to be one of the `location-labels`, or PD refuses it
