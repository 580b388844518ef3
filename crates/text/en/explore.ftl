### A run in every release

fact-lost-writes = acknowledged writes to { $subject } are lost
fact-unavailable = { $subject } cannot be written
fact-recovery-stuck = unsafe recovery neither finishes nor fails
fact-recovery-failed = unsafe recovery fails
fact-tiflash-missing = a TiFlash replica of { $subject } stays missing
fact-stuck-store = a store stays Offline
fact-lagging-members = a replica on a running store does not catch up
fact-dead-members = some members on the lost stores wait to be replaced
fact-destroyed-members = destroyed replicas on store { $subject } stay listed
fact-failing-lookups = address lookups keep failing
fact-refused = “{ $subject }” is refused
fact-and = { $first } and { $last }
fact-more = { $first } and { $count } others
fact-by-luck = { $fact } (with some seeds only)
behavior-change = { $behavior }: { $before } → { $after }
behavior-with = { $change } ({ $source })
behavior-without = { $change } (without { $source })
behaviors-one = The difference comes from this behavior:
behaviors-each = Each of these behaviors is enough to cause the difference:
behaviors-together = The difference comes from these behaviors together:

## The questions. Yes is always the good answer

ask-lost-writes = Do all rows of { $subject } survive?
ask-unavailable = Can { $subject } be written?
ask-recovery-stuck = Does unsafe recovery come to an end?
ask-recovery-failed = Does unsafe recovery succeed?
ask-tiflash-back = { $count ->
    [one] Does the TiFlash replica come back?
   *[other] Do the TiFlash replicas come back?
}
ask-tiflash-missing = Does TiFlash get its replica of { $subject }?
ask-stuck-store = Is a stuck scale-in avoided?
ask-lagging-members = Do all replicas catch up?
ask-dead-members = Are all dead members taken off the list?
ask-destroyed-members = Are the destroyed replicas on store { $subject } taken off the list?
ask-failing-lookups = Do the failing address lookups stop?
ask-no-harm = Does the cluster end without harm?
answer-yes = Yes
answer-yes-but = Yes, but { $harm }
answer-taken-back = Yes, but unsafely
answer-sometimes = Sometimes
answer-no = No
answer-no-and = No, and { $harm }
answer-not-playable = Cannot be simulated
harm-rows-lost = rows are lost
harm-writes-fail = writes fail
harm-recovery-hangs = the recovery hangs
harm-recovery-fails = the recovery fails
harm-tiflash-missing = a TiFlash replica is missing
harm-replica-behind = a replica stays behind
harm-dead-members = dead members stay listed
harm-refusal = a command is refused

## The answer in sentences, and what surrounds it

releases-yes = Yes in { $release }.
releases-yes-not-later = Yes in { $release }. Affected later releases: { $later }.
releases-yes-but = Yes in { $release }, but { $harm }.
releases-yes-unsafely = Yes in { $release }, but not safely.
releases-sometimes = Only sometimes in { $release }.
releases-no = No: { $release } is affected.
releases-no-and = No: { $release } is affected, and { $harm } there, too.
releases-not-playable = This run says nothing about { $release }: the run uses “{ $command }”, which that release or its simulation lacks.
releases-yes-from = Yes from { $first } on
releases-yes-in = Yes in { $releases }
releases-install = { $yes }, so install { $advised }, the newest patch release, before this happens.
releases-at-a-price = { $yes }, but { $harm }, so an upgrade does not solve the problem.
releases-taken-back = No release ends the lookups safely. { $early } stops them too early, which can cause an outage. { $newest } reverted that fix, so its lookups go on.
releases-see-outage = See that outage
releases-avoid = avoid { $release }
releases-avoid-reason = { $release } has another bug, which can cause an outage.
releases-only-master = The fix is on the master branch, but in no LTS release yet.
releases-only-proposed = A fix is proposed, but no release has it yet.
releases-no-upgrade = No upgrade to an LTS release helps.
releases-no-repair = An upgrade does not always repair a cluster that is already harmed.
releases-common = Whatever the release, { $fact }.
releases-common-several = Whatever the release, { $facts }, and { $last }.
releases-span = { $first } to { $last }
releases-before = a build before { $next }
releases-fixed = Fixed in { $release }
releases-ends = In { $older }, { $fact }. This does not happen in { $newer }.
releases-begins = In { $newer }, { $fact }. This does not happen in { $older }.
releases-ask = Ask something else
releases-every = Every release, previews and branches
releases-of-first-cause = Cause 1:
releases-of-story = This story in every release
releases-of-run = Your steps, in every release
releases-open = All releases
releases-hint = Select a release to see it beside the present one.
releases-working = Playing your steps in each release, until the cluster has settled…
releases-played = { $done } of { $of } releases
releases-checked = { $done } of { $of } plays with other seeds
releases-finding-causes = Finding the causes of the differences…
releases-provisional = Provisional:
releases-provisional-note = These are the releases played so far, with one seed each. The answers may still change.
releases-outdated = The run has changed. It is played again in each release when your last step is over.
explore-failed = The browser could not start the background task. The program does the same with `regionscope releases` and `regionscope search`.
