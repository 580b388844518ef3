### The search for differences

found-start = The cluster runs
found-difference = Only in { $release }, and not in { $spared }: { $fact }.
found-damage = In { $release }: { $fact }.
found-affected = Affected
found-spared = Not affected
hunt-open = Find a difference
hunt-title = { $a } against { $b }
hunt-trying = Trying failures and repairs at random, in both releases
hunt-shrinking = They ended differently. Leaving out every step that does not matter
hunt-tries = Tries: { $count }
hunt-lines = { $count } of { $all } lines left
hunt-nothing = Nothing in { $count } tries. That does not show that the releases are alike.
hunt-again = Search again
hunt-play = Play it
hunt-cancel = Cancel
found-load = Clients write to { $tables }
found-delay = The link from store { $from } to store { $to } becomes slow
found-cut = Store { $from } loses its link to store { $to }
found-stop = Store { $stores } stops
found-stop-several = Stores { $stores } stop
found-recover = An operator runs unsafe recovery
found-delete = An operator scales in store { $store }
hunt-hit = ended differently
hunt-soon = It plays in a moment. Any key or click holds it.
