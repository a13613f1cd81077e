## Files

open-listing = Listing files…
open-reading = Reading files…
open-analysing = Analysing the volume…
open-storing = Storing the volume in this browser…
open-errors-so-far = Errors so far: { $count }
open-volume-name = Volume snapshot
open-pasted-name = Pasted text
open-empty = The selection contains no files.
open-file-too-large = { $file } does not fit in the page's memory (at most { $limit } MiB). Archive only the __cluster directory, or run: npx kaas-orrery open FILE
open-not-a-volume = This file is a scenario. Choose a snapshot of a cluster.
open-snapshot-omitted = The scenario starts from the folder { $folder }, which the page cannot read, so it runs without those files. To include them, run: npx kaas-orrery run FILE
open-server-gone = The volume is no longer served. Run kaas-orrery open again and use the URL that it prints.
open-server-copy = The volume is no longer served. This is the snapshot stored in this browser.

## Links

open-damaged = The link or saved cluster was cut or changed, and cannot be opened.
open-link-newer = This link has format { $format }, but this page reads formats up to { $newest }. Open it with a newer kaas-orrery.
open-link-too-long = This link has { $size } characters. The limit is { $limit }.
open-record-too-large = This cluster decompresses to more than the limit of { $limit } bytes.
open-unknown-fields = This page ignored fields from a newer version: { $fields }.

## Storage

open-restored = Your last cluster was restored. Select its title to open an example.
open-not-read = Not used: { $files }. Open a file by itself to see why.
open-tables-added = The table was added to { $name }.
open-replaced = This has replaced { $name }, which is still under Recent in the title menu.
open-secrets-omitted = Credentials and ACL files were left out, and are neither stored nor shared: { $files }.
open-second-stored = A second cluster, “{ $title }”, is under Recent in the title menu.
open-other-design = This document has another design: “{ $design }”. The previous one is under Recent in the title menu.
open-second-not-stored = This browser cannot store the second cluster, “{ $title }”. Enable or free browser storage, then open the original again.
open-evicted = Removed from Recent to make room: { $titles }.
open-not-stored = That cluster is no longer stored in this browser. Open its file or link again.
open-storage-failed = This browser cannot store the cluster, so a reload would lose it. To keep it, choose Share, then Download HTML file.
open-unknown = { $name } is nothing that this page reads. It reads logs, consumer settings, the output of Kafka's admin tools, snapshots of kaas, and scenarios.
