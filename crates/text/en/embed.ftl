### The header, the first screen and embeds

## Header

header-playground = Playground
header-incidents = Incidents
header-lab = Lab
header-manual = Manual
header-menu = Menu
header-site = Site

## The manual

manual-contents = Contents
manual-overview = Overview
manual-outline = On this page
manual-previous = Previous
manual-next = Next
manual-back-to-picture = Back to the picture
manual-untranslated = This page is available only in English.

## Pages

front-title = RegionScope: a simulated TiKV cluster in your browser
front-description = Stop stores, run unsafe recovery, change TiFlash replicas, and compare two TiKV releases side by side.
incidents-description = TiKV bugs and outages, simulated step by step. At any step, you can control the simulated cluster yourself. A store is a server that holds data. A Region is a range of that data. PD coordinates the stores.
poster-starting = Loading the simulator…
poster-kept = Loading the simulator. Your click will be applied.
poster-start = Start the simulation
poster-no-script = The simulation needs JavaScript. You can read the incidents without it.
parameter-invalid = Invalid parameter { $given }. Expected: { $expected }
parameter-region = the ID of a Region, or the word "ranges"
parameter-sequence = the ID of a Region
parameter-poster = the complete code from the embed dialog

## The embed dialog

embedding-title = Embed in your documentation
embedding-open = Embed…
embedding-local = The code below works only on this computer, because RegionScope runs at a local address.
embedding-publish = For other readers, publish the site on a web host, or give them one HTML file.
embedding-file-command = To write that file, run `regionscope figure` with `--single-file`.
embedding-step = Step
embedding-start = Starts with
embedding-start-moment = This moment
embedding-start-healthy = The healthy cluster
embedding-theme = Theme
embedding-theme-system = Automatic
embedding-theme-light = Light
embedding-theme-dark = Dark
embedding-language = Language
embedding-side = Release in a narrow frame
embedding-column = Frame width
embedding-column-wide = 640 px or wider
embedding-column-narrow = Narrower than 640 px
embedding-poster = Include a picture in the code
embedding-actions = Readers can
embedding-action-switch = Stop and start stores
embedding-action-fail = Cause other failures
embedding-action-recovery = Run unsafe recovery
embedding-action-tiflash = Set TiFlash replicas
embedding-action-scale = Scale out and in
embedding-action-write = Write rows
embedding-action-pd = Control PD
embedding-action-region = Change Regions
embedding-preview = Preview
embedding-html = HTML
embedding-markdown = Markdown (embed.js turns this link into the frame)
story-not-simulated = The next command is not simulated.
story-test-outage = Test outage. Do not run this on a real cluster:
story-refused = This command is refused:
story-refused-in = This command is refused in { $releases }:
story-long-answer = Answer of { $count } lines
story-answer-in = { $release }:
story-answer-accepted = (accepts the command)
story-answer-differences = Lines that differ in { $release }:
story-host-of-store = { $host } (store { $store })
story-simulated = Simulated cluster
story-printed-frame = This is only part of the story. The whole story is at:
story-page-simulated = The pictures and answers on this page come from a simulated cluster ({ $releases }).
story-page-stands-for = The simulation is the same for all patch releases from { $release } to { $last }.
story-page-live = Open the interactive simulation
story-page-picture = The simulated cluster after step { $step }: { $summary }
story-page-verdict = After this step, the cluster is { $verdict }.
story-page-verdict-in = After this step, the cluster that runs { $release } is { $verdict }.
story-page-answer = Simulated answer:
expect-story-layout = `talk`
