### A run in every release

fact-lost-writes = acknowledged writes to { $subject } are lost
fact-unavailable = { $subject } cannot be written
fact-recovery-stuck = unsafe recovery neither finishes nor fails
fact-recovery-failed = unsafe recovery fails
fact-tiflash-missing = a TiFlash replica of { $subject } stays missing
fact-stuck-store = a store stays Offline
fact-lagging-members = a replica on a running store does not catch up
fact-dead-members = some replicas on the lost stores are not yet replaced
fact-destroyed-members = destroyed replicas on store { $subject } stay listed
fact-failing-lookups = address lookups keep failing
fact-refused = “{ $subject }” is refused
fact-and = { $first } and { $last }
fact-more = { $first } and { $count } others
fact-by-luck = { $fact } (only in some runs)
behavior-change = { $behavior }: { $before } → { $after }
behavior-with = { $change } ({ $source })
behavior-without = { $change } (without { $source })
behaviors-one = The difference comes from this behavior:
behaviors-each = Each of these behaviors is enough to cause the difference:
behaviors-together = The difference comes from these behaviors together:

## The questions. Yes is always the good answer

ask-lost-writes = Do all rows of { $subject } survive?
ask-unavailable = Do writes to { $subject } succeed?
ask-recovery-stuck = Does unsafe recovery come to an end?
ask-recovery-failed = Does unsafe recovery succeed?
ask-tiflash-back = { $count ->
    [one] Does the TiFlash replica come back?
   *[other] Do the TiFlash replicas come back?
}
ask-tiflash-missing = Does TiFlash get its replica of { $subject }?
ask-stuck-store = Does every scale-in finish?
ask-lagging-members = Do all replicas catch up?
ask-dead-members = Are all dead members taken off the list?
ask-destroyed-members = Are the destroyed replicas on store { $subject } taken off the list?
ask-failing-lookups = Do the failing address lookups stop?
ask-no-harm = Is the cluster unharmed at the end?
answer-not-affected = Not affected
answer-not-affected-but = Not affected, but { $harm }
answer-taken-back = Not affected, but this release's fix is unsafe
answer-sometimes = Affected in some runs
answer-affected = Affected
answer-affected-and = Affected. In addition, { $harm }
answer-not-known = Not known
harm-rows-lost = rows are lost
harm-writes-fail = writes fail
harm-recovery-hangs = the recovery hangs
harm-recovery-fails = the recovery fails
harm-tiflash-missing = a TiFlash replica is missing
harm-replica-behind = a replica stays behind
harm-dead-members = dead members stay listed
harm-refusal = a command is refused

## The answer in sentences, and what surrounds it

releases-yes = Not affected: { $release } does not have this problem.
releases-no-harm = Not affected: the run does no harm in { $release }.
releases-yes-not-later = Not affected: { $release } does not have this problem. These later releases have it: { $later }.
releases-yes-but = Not affected: { $release } does not have this problem, but { $harm }.
releases-yes-unsafely = Not affected: { $release } has a fix, but the fix is unsafe.
releases-sometimes = { $release } is affected: in some simulated runs, { $harm }.
releases-no = { $release } is affected: in the simulation, { $harm }.
releases-no-and = { $release } is affected: in the simulation, { $harm }, and { $worse }.
releases-not-playable = Not known: the run uses “{ $command }”, which { $release } or its simulation lacks.
releases-yes-from = The bug is fixed in { $first } and later
releases-yes-in = The bug is fixed in { $releases }
releases-install = { $yes }. To prevent it, upgrade to { $advised }, the newest patch release.
releases-at-a-price = { $yes }. But an upgrade does not help, because even with the fix, { $harm }.
releases-taken-back = No release has a safe fix for the failing address lookups. { $early } stops them too early, which can cause an outage. { $newest } reverted that fix, so its lookups continue.
releases-see-outage = See that outage
releases-avoid = avoid { $release }
releases-avoid-reason = { $release } has another bug, which can cause an outage.
releases-only-master = No long-term support (LTS) release has the fix yet. The development (master) branch has it.
releases-only-proposed = A fix is proposed, but no release has it yet.
releases-no-upgrade = No upgrade to an LTS release helps.
releases-no-repair = An upgrade does not always repair a cluster that is already harmed.
releases-common = In every release, the simulation has this result: { $fact }.
releases-common-several = In every release, the simulation has these results: { $facts }, and { $last }.
releases-span = { $first } to { $last }
releases-before = a development build before { $next }
releases-fixed = Fixed in { $release }
releases-fixed-outside-lts = Fixed in { $release }, but in no LTS release
releases-ends = In { $older }, { $fact }. This does not happen in { $newer }.
releases-begins = In { $newer }, { $fact }. This does not happen in { $older }.
releases-ask = Check another symptom
releases-every = Show all releases, including previews and branches
releases-of-first-cause = Cause 1:
releases-with-first-cause = Which releases have cause 1?
releases-of-run = Your steps, in every release
releases-open = All releases
releases-hint = Select a release to compare it with the current one.
releases-working = Playing your steps in each release, until the cluster has settled…
releases-played = { $done } of { $of } releases
releases-checked = { $done } of { $of } runs with other seeds
releases-finding-causes = Finding the causes of the differences…
releases-provisional = Provisional:
releases-provisional-note = Only these releases have been simulated so far, once each. The answers may still change.
releases-outdated = Your run has changed. It is simulated again in each release once your last step has finished.
explore-failed = The browser could not start the background task. On the command line, you can use `regionscope releases` and `regionscope search`.
