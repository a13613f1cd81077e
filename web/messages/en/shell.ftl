shell-dismiss = Dismiss
shell-progress = Progress
shell-opening = Opening…
shell-done-of = { $done } of { $total }
shell-not-simulated = This cluster is not simulated
shell-resume = Continue simulating
shell-undo-last = Undo the last edit
shell-show-findings = Show the findings
shell-simulating = Simulating the cluster: { $seconds } s of virtual time so far.
## Header

shell-skip = Skip to content
shell-skip-brokers = Skip to the brokers
shell-views = Views
shell-cluster = Cluster
shell-diagnose = Diagnose
shell-plan = Plan
shell-learn = Learn
shell-verify = Verify
shell-new = New
shell-open = Open
shell-open-file = Open a file…
shell-open-file-hint = A volume archive, assignment.json or a scenario
shell-open-folder = Open a folder…
shell-open-folder-hint = A snapshot of the __cluster directory of a kaas volume
shell-drop = Drop logs, Kafka tables, a volume or a scenario

## Document menu

shell-rename-item = Rename…
shell-rename = Rename
shell-title = Title
shell-duplicate = Duplicate
shell-copy-of = Copy of { $title }
shell-examples = Examples
shell-recent = Recent
shell-clear-recent = Clear recent…
shell-clear-title = Delete the recent clusters?
shell-clear-text = This deletes their edits and volume files from this browser. The open cluster stays.
shell-delete = Delete
shell-cleared = The recent clusters were deleted.

## Settings and help

shell-more = More
shell-tour = Start the tour
shell-help = Help and shortcuts
shell-about = kaas-orrery simulates consumer group coordination in Apache Kafka 4.4.0 and in kaas, a Kafka-compatible broker on a shared volume.
shell-kaas-source = The source code of kaas
shell-single-keys = Enable single-key shortcuts
shell-theme = Theme
shell-theme-system = System
shell-theme-light = Light
shell-theme-dark = Dark
shell-language = Language

## Commands

shell-palette = All commands
shell-palette-hint = Type a command, group or broker
shell-palette-empty = Nothing matches.
shell-section-document = File
shell-section-page = Page
shell-go-to = Go to { $view }
shell-select = Select { $name }
shell-undo = Undo
shell-redo = Redo
shell-new-cluster = New cluster
shell-paste = Open a copied file, text or link
shell-open-example = Open example: { $title }
shell-open-recent = Open recent: { $title }
shell-set-theme = Theme: { $theme }
shell-switch-theme = Switch between light and dark
shell-switch-language = Switch language (中文)
