### The search for differences

## A finding as a story

found-start = The cluster runs
found-difference = In { $release } but not in { $spared }, { $fact }.
found-damage = In { $release }, { $fact }.
found-affected = Affected
found-spared = Not affected
found-dead-learners = In { $release }, dead learners on TiFlash { $stores } stay listed, so PD adds no new replica.

## Its steps. The page shows what follows the colon on a line of its own.

found-load = Clients write: table { $tables }
found-delay = Slow link: from { $from } to { $to }
found-cut = Broken link: between { $from } and { $to }
found-stop = { $count ->
    [one] A store fails: { $stores }
   *[other] Stores fail: { $stores }
}
found-replicas = Set TiFlash replicas: { $count } for { $table }
found-split = Split a Region: table { $table }
found-recover = Unsafe recovery: removes { $stores }
found-recover-all = Unsafe recovery: removes the stores that PD does not know
found-delete = Scale in a store: { $store }
found-remove-tombstone = Clean up PD: erase the records of removed stores
found-new-pd = Rebuild PD: one member starts alone
found-recover-pd = Recover PD: all store records are erased

## The page

hunt-open = Search for a bug
hunt-trying = The simulator is looking for a bug.
hunt-trying-how = It tries random failures on { $a } and { $b } until the two releases end differently.
hunt-shrinking = The releases end differently.
hunt-shrinking-how = The simulator checks that the difference is not due to chance, and removes every step that is not needed.
hunt-found = The simulator found a difference by itself.
hunt-found-issue = The simulator found { $issue } by itself.
hunt-found-how = It tried random failures on both releases, then left out every step that was not needed.
hunt-other-case = This failure was generated at random and is not the one in the story. It harms { $release }.
hunt-nothing = No difference in { $count } tries.
hunt-nothing-how = That does not show that { $a } and { $b } behave the same. The next search tries other failures.
hunt-failed = The search could not start.
hunt-tries = Tries
hunt-hit = try { $number } differs
hunt-dropped = { $count ->
    [one] Try { $numbers } differed too, but not when it was played again.
   *[other] Tries { $numbers } differed too, but not when they were played again.
}
hunt-steps = Steps
hunt-not-needed = not needed
hunt-progress = TiFlash replica
hunt-spared-lost-writes = No acknowledged write is lost
hunt-spared-unavailable = The table can be written
hunt-spared-tiflash = The TiFlash replica comes back
hunt-incident = This incident has the same cause: { $title }.
hunt-fixed = Fixed by { $fixes }.
hunt-play = Watch it happen →
hunt-again = Search again
hunt-commands = Show as commands
