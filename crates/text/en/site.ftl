### The static pages and their figure

## Marks of replicas

mark-replica = replica
mark-behind = replica that waits for a snapshot
mark-leaderless = replica without a leader
mark-tiflash = TiFlash replica
mark-tiflash-partly = TiFlash replica, incomplete
mark-awaited = TiFlash replica missing
mark-dead = does not answer, but is still a member

## The figure’s table

figure-store = store
figure-zone = { $name }
figure-zone-stopped = { $name }, stopped
figure-index = { $region } index
figure-states = state in PD
figure-no-record = none
figure-lookups = unknown stores

## Figure

figure-same = The same so far
figure-both = { $first } and { $second }
figure-before = TiKV before { $next }
figure-master = Master branch
figure-proposed = Proposed fix
figure-regions = { $count } Regions
figure-more = More
figure-why = Why?
figure-what-happened = In order:
figure-back = Back
figure-next = Next
figure-begin = Show me why
figure-unknown = The address asks for { $asked }. There is: { $known }
figure-step = Step { $step } of { $count }
figure-full-screen = Full screen
figure-lab = Open this moment in the lab
figure-return = Back to the incident (Page Down)
cure-seconds = { $result } after { $count } s
cure-minutes = { $result } after { $count } min
cure-works = Helps
cure-fails = Does not help
cure-commands = Commands
cure-watch = Watch it
cure-wait-seconds = Wait { $count } s
cure-wait-minutes = Wait { $count } min
cure-load-off = Pause the writes of the clients
cure-load-on = Let the clients write again
cure-add-stores = Scale out: add store { $stores }
cure-metrics = See the metrics of the address lookups
cure-wait-until = Wait until this holds: { $goal }
site-incidents = Incidents
site-lab = Lab
site-causes = Why it came to this
site-cures = What you can do now, simulated on { $release }
site-prevention = What prevents it, tried on { $release }
site-show-moment = Show this moment
site-simulated = Everything here was simulated, with TiKV’s own Raft library and models of PD, TiKV and TiDB that were checked against PD.
site-repair = Repair the cluster
site-prevent = Prevent the failure
site-own-cluster = Or stop the stores of a healthy cluster, one by one
site-embed = In your documentation
site-embed-picture = A picture that links to the incident works wherever Markdown does:
site-embed-frame = A frame shows the figure itself. Add ?step=3, ?theme=dark or ?lang=zh to its address:
embed-choose = Choose what it shows
embed-step = Step
embed-theme = Theme
embed-system = as the reader’s system
embed-light = light
embed-dark = dark
embed-language = Language
embed-release = Release in narrow columns
embed-both = the first
embed-column = Column
embed-wide = 640 px or wider
embed-narrow = narrower
embed-markdown = Markdown: a picture that links to the incident
embed-html = HTML: the figure itself
embed-preview = Preview
embed-close = Close
notes-as-expected = ✓ The simulation still does what this step says
notes-not-as-expected = ✕ The simulation no longer does what this step says
site-offline = Make available offline
site-is-offline = Available offline
site-downloading = Downloading…
site-offline-failed = The download failed. Try again
site-planner-not-loaded = The planner could not be downloaded. Check the network and choose the files again. If the site was updated meanwhile, reload the page.
site-not-copied = The browser does not allow copying here
site-missing = There is no such page. These are the incidents:
site-source = Source:
site-what-helps = Causes and cures
