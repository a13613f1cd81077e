share-menu = Share
share-link = Copy link
share-link-hint = Holds the cluster and this view
share-html = Download HTML file
share-html-hint = The page with this cluster; opens offline
share-html-unavailable = The page could not be downloaded from its server. Reload it, and try again.
share-without-logs = Holds the cluster, but not the logs
share-more = Other formats
share-download-scenario = Download scenario
share-download-assignment = Download assignment.json
share-download-moves = Download moves (CSV)
share-download-tables = Download tables (CSV)
share-download-svg = Download image (SVG)
share-download-png = Download image (PNG)
share-copy-scenario = Copy as scenario
share-copy-markdown = Copy as Markdown

## Results

share-exporting = Exporting…
share-link-copied = Link copied.
share-has-volume = It contains the volume's group ids and offsets.
share-link-local = It points to this computer; for other people, choose Download HTML file.
share-too-large = This cluster is too large for a link
share-too-large-text = A link holds at most { $limit } characters. Send one HTML file instead: it contains this page, the cluster and the current view, and opens from disk.
share-no-clipboard = The browser denied access to the clipboard. Copy the link from here:
share-no-assignment = The cluster has no assignment.json at this time.

## Text in exports

share-group = Group
share-from = From
share-to = To
share-new-leader = The leader of __consumer_offsets-{ $partition } changed.
share-open-link = Open in kaas-orrery
share-no-figure = This view has no figure to export.
share-moves-count = { $count } { $count ->
        [one] move
       *[other] moves
    }
share-design = Changes to the design of kaas:
