### Links and saved files

## Errors of links

link-not-a-link = The link does not start with #v1.
link-newer = The link has version { $version } and requires a newer RegionScope. Reload the page
link-too-long = The link is too long
link-damaged = The link is incomplete or has been changed. Copy the whole link again
query-unknown = Unknown parameter { $name }. Available: incident, a to d, at, seed
query-twice = The parameter { $name } occurs twice
query-no-incident = The parameter incident is missing. Available: { $incidents }
query-unknown-incident = Unknown incident { $id }. Available: { $incidents }
query-unknown-release = Unknown release { $found } for { $world }. Available: { $releases }
query-gap = The parameter { $world } requires the one before it
query-not-a-number = { $name } must be an integer up to { $most }, not { $found }
