## Files of a real cluster that cannot be read, or only in part

input-tables = tables
input-rules = placement rules
input-archive-damaged = { $file } is cut off or damaged and could not be unpacked to its end. Copy it again
input-archive-unsupported = { $file } is encrypted, or compressed with a method other than Deflate. Unpack it first
input-archive-too-large = { $file } unpacks to more than { $gib } GiB, and the rest is not read. Unpack it first
input-zip-too-large = { $file } is or contains a zip file of more than { $mib } MiB. Unpack it first, or use .tar.gz
input-archive-too-many = { $file } contains more than { $most } files, and the rest is not read. Unpack it first
input-archive-too-deep = { $file } has more than { $most } layers of archives, and the rest is not read. Unpack it first
input-wrapped = { $place }: long lines were wrapped, as by a terminal or a mail program. Save the output with `>` instead of copying it
input-curly-quotes = { $place }: the text has curly quotes, probably from a word processor. Use the original output
input-exponent = { $place }: an ID or key is in scientific notation, probably from a spreadsheet, and may have lost digits. Use the original export
input-garbled = { $place }: the name of a table has an unknown encoding or a control character, so the suggested commands leave that table out. Save the result as UTF-8
input-export-empty = { $file } is empty, so its command has probably failed. Save it again, or leave it out
input-export-cut = { $file } is cut off. Save it again
input-export-garbled = { $file } contains bytes that are not text, so a part of it cannot be read. If you used `>>` in Windows PowerShell, save each output in a file of its own, as UTF-8. If a crash has left zero bytes in a log, read the lines around them, then delete them from your copy
input-export-error = { $file } contains an error message instead of the command’s output. Save it again, or leave it out
input-export-other-form = Nothing in { $file } can be read. Save the command’s output as plain text with `>` and include the header of an SQL result. Or leave it out
input-scale-in-ended = The scale-in of these stores ended while the files were saved: { $stores }. They count as Offline here, since the list of Regions is older. Save the files again
input-kind-office = a workbook or another office document. Save each sheet as CSV, and other output as plain text
input-no-marks = { $count ->
    [one] One Region was given in a form that does not show its leader, or its down and pending peers. Use the whole output of `pd-ctl region`
   *[other] { $count } Regions were given in a form that does not show their leaders, or their down and pending peers. Use the whole output of `pd-ctl region`
}
input-missing-rows = { $count ->
    [one] The stores have one peer more than `tikv_region_peers` has rows. The result is cut off or filtered, or the cluster changed between the queries. Run both queries again
   *[other] The stores have { $count } peers more than `tikv_region_peers` has rows. The result is cut off or filtered, or the cluster changed between the queries. Run both queries again
}
input-unchecked-rows = The stores were given without `REGION_COUNT`, so it is unknown whether `tikv_region_peers` has all its rows. Select all columns of `tikv_store_status`
input-filtered-stores = The command above the list of stores may have left some out. Add the whole output of `pd-ctl store`
input-regions-differ = These Regions were described more than once, with different peers: { $regions }. Only one description is used
input-keyspaces = { $count ->
    [one] One Region belongs to a keyspace, while other tables belong to no keyspace. Table IDs repeat across keyspaces, so its table is shown by keyspace and ID
   *[other] { $count } Regions belong to keyspaces. Table IDs repeat across keyspaces, so their tables are shown by keyspace and ID
}
input-kind-tikv-log = a TiKV log whose lines are cut off, or whose format is older than the unified log format
input-kind-pd-log = a PD log or TiDB log whose lines are cut off, or whose format is older than the unified log format
input-kind-log = a log in which no known message was found
input-kind-compressed = compressed with a method other than gzip or zip. Decompress it first
input-kind-empty-answer = an empty result, and nothing shows which command printed it. Keep the command’s line above the result, or name the file after the command, such as tiflash_replica.txt or operators.json
input-kind-stamped = JSON with a timestamp before each line, probably added by a terminal. Save the output with `>`
input-kind-store-limits = the output of `pd-ctl store limit`, which no check needs
input-kind-newer-format = a masked file from a later release of RegionScope. Upgrade to read it
plan-new-leader = PD seems to have a new leader, which has not heard from every store and Region yet. Save the files again in two minutes
plan-dropped = Part of { $file } was not used: one kind of message in it names more than 1,000 stores, Regions or tables. Give a shorter, unfiltered section of the log
