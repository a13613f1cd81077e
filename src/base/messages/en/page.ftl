# The page, in English. Names of the protocol, of errors, rules and files are never translated.
# The verb is always "coordinates".

## Frame
skip = Skip to the main view
brand = kaas-orrery, to the main view
scenario = Scenario
flavor = Modelled system: kaas-rs/kaas 44f5471
only-kaas = This page plays kaas scenarios; this one is of flavor kafka.
views = Views
stage = Stage
snapshot = Snapshot
finding-count = { $count ->
    [one] { $count } finding
   *[other] { $count } findings
}
open-volume = Open volume
open-volume-hint = Open a __cluster directory: read in this browser, nothing is sent (Ctrl O)
undo = Undo
undo-deed = Undo: { $deed }
redo = Redo
redo-deed = Redo: { $deed }
copy-link = Copy link
switch-theme = Switch theme
language = Language
help = Help and keys
more = More
wider-screen = Editing needs a wider screen.
theme = Theme
theme-system = System colours
theme-light = Light
theme-dark = Dark
close = Close
drop-here = Drop a __cluster directory
nothing-sent = Files are read in this browser, nothing is sent.

## Scenario menu
find-scenario = Find a scenario
examples = Examples
earlier = Earlier sessions
this-scenario = This scenario
step-count = { $count ->
    [one] { $count } step
   *[other] { $count } steps
}
new-scenario = New scenario
new-scenario-hint = three brokers, no groups
open-scenario = Open a scenario file
open-scenario-hint = JSON; stays in this browser
duplicate = Duplicate this scenario
duplicate-hint = goes on in the copy
copy-of = Copy of { $title }
rename = Rename
title = Title of the scenario
session-back = Your last session is open again. The scenario menu has others, and a new start.
example-rolling = Rolling restart: one dead, one draining
example-rolling-hint = 5 brokers, 38 groups
example-crash = A crash drops the entries of its broker
example-crash-hint = two moves for one crash
example-drain = A drain re-picks the entry once
example-drain-hint = one move, and it stays there
example-scale-up = Scale-up: entries stay, the hash tier moves
example-scale-up-hint = a fourth broker joins
example-first = The first entry confirms the hash
example-first-hint = nobody moves
example-lost = A lost entry is a silent move
example-lost-hint = somebody edits assignment.json
example-divisor = A dead broker stays in the divisor
example-divisor-hint = only its own groups move
example-divisor-broken = Broken rule: the hash modulo the alive brokers
example-divisor-broken-hint = the same crash moves others, too
example-sweep = The sweep walks every group in memory
example-sweep-hint = who drops what, and when
example-late = A broker that has not read the file still lists its old groups
example-late-hint = two brokers accept one group
example-window = How long a crash is visible
example-window-hint = brokers act by themselves
example-ids = Group ids are arbitrary strings
example-ids-hint = markup, blanks, emoji, the empty string

## Links, copies, downloads
left-out = Steps that this page does not play yet and has left out: { $count }.
snapshot-left-out = The scenario starts from the folder { $folder }, which this page cannot read: its files are left out.
link-broken = The link cannot be read: it was cut or changed on its way. Ask for it again, or for the scenario as a file.
link-newer = The link is of format { $format }, and this page reads formats up to { $newest }. Open it with a newer kaas-orrery.
link-huge = The link has { $size } characters, and this page opens at most { $limit }. Ask for the scenario as a file.
link-bomb = The link is refused: unpacked it has more than { $limit } bytes.
link-fields = The link says more than this page knows. Left out: { $fields }.
link-copied = Link copied. It plays the same steps again.
link-local = Link copied. It works on this machine: on others, put what follows # behind the address of the page there.
link-in-address = The link stands in the address bar.
scenario-too-large = This is too large for a link or a scenario: they hold at most 1 MB and 5,000 steps. Share the volume itself.
link-too-long = The link would have { $size } characters; more than { $limit } do not pass everywhere. Download the scenario, or remove groups or steps.
copied = Copied.
no-clipboard = The browser does not let this page write to the clipboard. Download the scenario instead.
no-picture = The browser cannot paint the picture. Download it as SVG instead.
open-in-orrery = Open in kaas-orrery
share = Copy and download
copy-as = Copy as
download = Download
share-link = Link
share-link-hint = plays the same steps again
share-scenario = Scenario
share-scenario-hint = JSON, for a test or a chat
share-cli = Command line
share-cli-hint = writes the scenario and plays it
share-node = Node
share-node-hint = a module that plays it
share-markdown = Markdown
share-markdown-hint = steps, moves and a link
share-mermaid = Mermaid
share-mermaid-hint = sequence diagram of the steps
save-scenario-hint = JSON, opens again here and in Node
share-assignment = assignment.json
save-assignment-hint = the version shown
share-moves = Moves
save-moves-hint = CSV: group, from, to, reason
share-events = Events
save-events-hint = CSV
share-svg = Picture of the stage, SVG
save-svg-hint = for a document
share-png = Picture of the stage, PNG
save-png-hint = for a chat
copy-scenario = Copy as a scenario
copy-cli = Copy as a command line
copy-node = Copy as a module for Node
copy-markdown = Copy as Markdown
copy-mermaid = Copy as a Mermaid diagram
save-scenario = Download the scenario
save-assignment = Download assignment.json
save-moves = Download the moves as CSV
save-events = Download the events as CSV
save-svg = Download the picture as SVG
save-png = Download the picture as PNG
picture-about = Version { $version }. { $groups ->
    [one] { $groups } group
   *[other] { $groups } groups
}, { $moved } moved in the last step.
clients = clients
groups-count = { $count ->
    [one] { $count } group
   *[other] { $count } groups
}
column-to = to
column-why = why

## Command palette
palette-hint = What do you want to do?
palette-nothing = Nothing is called that.
commands = Commands
palette-kill = Kill { $broker }
palette-drain = Drain { $broker }
palette-start = Start { $broker }
palette-select = Select { $name }
palette-open = Open: { $title }

## Editors
editors = Editors
brokers = Brokers
brokers-meta = { $count } · { $alive } alive
new-broker = Id of the new broker
broker-id = A broker is named with letters first and its number last, like kaas-5: { $broker } is refused.
broker-unwritable = { $broker } is not named with letters first and a number last, like kaas-5: no link and no scenario can hold it.
add-broker = Add broker
remove-broker = Remove { $broker }
slot = slot { $slot }
no-row = no row
groups = Groups
groups-meta = { $count } · { $entries } { $entries ->
    [one] entry
   *[other] entries
} · { $hash } hash
groups-placeholder = Find or add, one a line
new-groups = Ids of groups, one a line
touch = Join
touch-hint = First JoinGroup of each: the group comes into memory at its coordinator
add-quiet = Add quiet
add-quiet-hint = Each gets an offsets file; nobody has it in memory
groups-hint = A group that joins is in memory at its coordinator. A quiet one has an offsets file only.
lines = { $count } lines
groups-added = { $added } new, { $there } already there, { $refused } refused.
more-groups = { $count ->
    [one] { $count } more group. Type to find it.
   *[other] { $count } more groups. Type to find one.
}
join-group = Join { $group }
remove-group = Remove { $group }
deleted = { $broker } answers DeleteGroups with { $error }: { $group } is gone from memory, and its offsets file with it.
deleted-but-entry = { $broker } answers DeleteGroups with { $error }: { $group } is gone from memory, and its offsets file with it. Its entry in assignment.json stays until the entry's broker goes.
not-deleted = { $broker } answers DeleteGroups with { $error }: { $group } stays as it is.
removed-by-hand = The offsets file of { $group } is removed by hand: kaas deletes no group that is only on disk.
only-an-entry = Only an entry is left of { $group }. It goes when its broker does, or when you remove it from assignment.json.
topics = Topics
topics-meta = { $count } · { $partitions } { $partitions ->
    [one] partition
   *[other] partitions
}
no-topics = No topics yet.
topic = topic
new-topic = Name of the new topic
partitions = Partitions
partitions-of = Partitions of { $topic }
add-topic = Add
delete-topic = Delete { $topic }
topics-hint = A topic only grows. Every change of a topic makes the controller recompute when it next looks.
rules = Rules
rules-real = all as in kaas
rules-differ = { $count ->
    [one] 1 rule differs
   *[other] { $count } rules differ
}
rule-real = The rule of kaas
rule-wrong = Known wrong variant
rules-hint = What each would have brought in the steps so far, once every broker has read and swept.
unpriced = Not priced: the steps so far times the groups are more than { $limit }.
unplayable = – : under it a step so far is refused.
unit-moves = moves
unit-ghosts = ghosts after the sweep
unit-dropped = wrongly dropped
unit-listed = wrongly listed after reading
unit-refused = joins refused
rule-divisor = Hash divisor counts
divisor-all = all brokers
divisor-alive = alive only
rule-first-entry = First entry picked by
first-entry-hash = the hash
first-entry-rendezvous = rendezvous
rule-retire-entry = Entry retired when
retire-entry-gone = broker leaves
retire-entry-quiet = group quiet
rule-sweep = Sweep walks groups
sweep-resident = resident
sweep-owned = owned
sweep-none = none
rule-ownership-check = Ownership check reads
ownership-both = both tiers
ownership-entries = entries only
ownership-everywhere = entries only, for requests too
rule-listed-brokers = Controller lists
listed-all = all brokers
listed-alive = alive only
rule-read-filter = ListGroups shows
read-filter-on = coordinated
read-filter-off = in memory
rule-bootstrap = A broker without a file
bootstrap-all = takes all
bootstrap-none = takes none
json = JSON
version = version { $version }
no-file = no file that can be read
revert = Revert
apply = Apply
apply-hint = Write this text as assignment.json (Ctrl Enter)
file-valid = valid
file-edited = not applied yet
file-bad = not valid
file-checking = checking
file-shown-as = Shown as
text = Text
diff-to = Diff to { $version }
diff-against = Version to compare with
difference = What differs
diff-counts = { $added } lines added, { $removed } removed
unchanged = { $count ->
    [one] { $count } unchanged line
   *[other] { $count } unchanged lines
}
more-lines = { $count ->
    [one] { $count } more line
   *[other] { $count } more lines
}
find-in-file = Find in the file
notes = { $count ->
    [one] { $count } thing to look at: F8
   *[other] { $count } things to look at: F8
}
session-ends = This session ends with this page.
not-kept = The browser has no room to keep this session: it ends with this page. Its volume, or the scenario as a file, brings it back.
draft-too-long = This text is too long to be kept over a reload. Apply it, or save it elsewhere.
not-applied = The cluster still has the last file.
read-only = To read only: editing needs a wider screen.
file-refused = { $count ->
    [one] { $count } broker refuses
   *[other] { $count } brokers refuse
} the file: the version is not newer. Raise assignmentVersion and apply again.
file-version = Version of assignment.json
place = line { $line }, column { $column }
entries-agree = Every entry agrees with the hash
entries-differ = { $count ->
    [one] { $count } entry differs
   *[other] { $count } entries differ
} from the hash over { $alive ->
    [one] the { $alive } broker alive
   *[other] the { $alive } brokers alive
} in { $version }

## Stage
shown-as = Shown as
chips = Chips
dots = Dots
field = Field
too-many-for-chips = Chips with names show up to { $most } groups; here are { $count }. Find a group, or open the table.
too-many-for-dots = Dots show up to { $most } groups; here are { $count }.
working = { $count } groups
table = Table
find = Find a group
nothing-found = No group here matches { $text }.
clear-find = Clear
find-hint = Enter selects what is found
moved = Moved
differs = Differs from hash
ghosts = Ghosts
not-in-memory = Not in memory
mode = What a change of health brings
instant = Instant
manual = Manual
recompute = Recompute
recompute-hint = The controller computes and writes the next version
read = Read
read-hint = Live brokers read assignment.json
sweep = Sweep
sweep-hint = Live brokers drop the groups that they do not coordinate any more
no-brokers = No brokers yet. Add one on the left.
sentence-end = .
news-start = This is the start
news-moved = { $count ->
    [one] { $count } group moved.
   *[other] { $count } groups moved.
}
news-coming = { $count ->
    [0] No group changes hands
    [one] { $count } group changes hands
   *[other] { $count } groups change hands
} when brokers read { $version }.
news-caught-up = { $count ->
    [one] { $broker } answers
   *[other] { $count } brokers answer
} by { $version } now; no group moved.
news-moved-before = No group moved now: that was when brokers read { $version }.
news-nothing-moved = No group moved.
news-drains = { $broker } is draining: { $count ->
    [one] its { $count } group moved
   *[other] its { $count } groups moved
}
news-dies = { $broker } is dead: { $count ->
    [one] its { $count } group moved
   *[other] its { $count } groups moved
}
news-back = { $broker } is alive again: { $count ->
    [one] { $count } group moved to it
   *[other] { $count } groups moved to it
}
news-falls = { $count } more moved because slot { $slot } now falls to { $broker }.
news-more = { $count } more moved.
news-late-of = { $broker } still answers by { $was }: reading { $version } moves no group{ $count ->
    [0] .
    [one] , then its sweep drops { $count } copy.
   *[other] , then its sweep drops { $count } copies.
}
news-late = { $brokers ->
    [one] { $brokers } broker has
   *[other] { $brokers } brokers have
} yet to read { $version }. That moves no group{ $count ->
    [0] .
    [one] , then the sweep drops { $count } copy.
   *[other] , then the sweep drops { $count } copies.
}
news-ghosts-of = { $count ->
    [one] { $count } copy waits
   *[other] { $count } copies wait
} for { $broker }'s sweep.
news-ghosts = { $count ->
    [one] { $count } copy waits
   *[other] { $count } copies wait
} for a sweep.
card = { $broker }, slot { $slot }, { $health }, coordinates { $count }
controller = controller
applied = Assignment version it works with
behind = Works with an older version than the file's
health-alive = alive
health-draining = draining
health-dead = dead
health-of = Health of { $broker }
would-move = { $count ->
    [one] { $count } group would move: { $brokers }.
   *[other] { $count } groups would move: { $brokers }.
}
would-move-to = { $count } to { $broker }
would-stay = No group would move.
coordinates = coordinates
entries-and-hash = by an entry + by the hash
gained-and-lost = gained and lost in this step
in-memory = in memory
ghosts-small = ghosts
gained = Gained
kept = Kept
still-in-memory = Still in memory
swept = Swept
version-still-says = Version { $version }, by which clients are sent, still says { $health }.
slot-falls = Slot { $slot } falls to
slot-falls-nowhere = Slot { $slot } falls to nobody: no broker is alive.
keeps-slot = Dead, but keeps slot { $slot }:
keeps-slot-why = the divisor counts all { $count } brokers.
hash-here = { $count ->
    [0] No group hashes here.
    [one] { $count } group hashes here:
   *[other] { $count } groups hash here:
}
coordinated-on = { $count } on { $broker }.
nobody = nobody
page = { $first }–{ $last } of { $total }
page-before = Page before
page-after = Page after
chip-ghost = ghost: still in memory, not coordinated here
chip-swept = swept
chip-hash-says = the hash says { $broker }
chip-moved = moved from { $broker }
chip-moved-nobody = moved from nobody
chip-absent = not in memory
tier-entry = entry, epoch { $epoch }
tier-entry-plain = entry
tier-hash = hash tier
tier-none = nobody coordinates it
legend = Legend
legend-entry = entry
legend-differs = ≠4 hash says the broker of slot 4
legend-moved = ◂1 from slot 1
legend-ghost = ghost
legend-entry-differs = entry that differs from the hash
legend-moved-now = moved in this step
legend-order = In order of home slot and name
legend-table = Every group is in the table
groups-of = Groups of { $broker }
block-here = coordinated
block-home = home, slot { $slot }
block-away = from other slots
block-ghosts = { $count ->
    [one] ghost
   *[other] ghosts
}
block-nobody = coordinated by nobody
several = { $count } groups

## Table
table-caption = { $shown } of { $total } groups
column-group = group
column-coordinator = coordinator
column-slot = slot
column-tier = tier
column-hash = hash says
column-from = from
column-state = state
column-ghosts = ghost on
column-broker = broker
column-health = health
column-offsets = offsets

## Inspector
inspector = Inspector
select-something = Select a group or a broker.
empty-id = "" (empty id)
gone-at-this-step = Not there at this step.
last-there = To step { $step }, the last with it
first-there = To step { $step }, the first with it
fold = Fold
sections = Sections
from-broker = from { $broker }
from-nobody = from nobody
none = none
and-more = and { $count } more
and-more-names = { $names } and { $count } more
column-share = share
peek-entry = entry → { $broker }
peek-hash = slot { $slot } → { $broker }
peek-alternate = slot { $slot } · { $home } { $health } → { $broker }
peek-broker = { $count ->
    [one] coordinates { $count } group
   *[other] coordinates { $count } groups
}
peek-more = · why?

## Inspector: why
section-why = Why
why-broker = Why { $broker }?
why-nobody = Why nobody?
ask-entry = Entry in version { $version }?
entry-wins = Epoch { $epoch }. An entry wins over the hash.
entry-first = Epoch { $epoch }, the first of { $count } entries: readers take that one.
no-entry-yet = Its coordinator reports it, so the next version brings one.
no-entry-retired = It was dropped: { $broker } was not alive, and nobody reported the group.
no-entry-quiet = No broker reports the group, so the controller writes none.
ask-hash = Hash the group id
hash-is = FNV-1a 32 of { $bytes ->
    [one] 1 byte
   *[other] { $bytes } bytes
} = { $hash }
ask-slot = { $hash } mod { $divisor }
ask-alive = Is { $broker } alive?
ask-alternate = Alternate: slot mod alive
ask-rows = Broker rows in the file?
ask-anybody = Is anybody alive?
strip-slot = slot { $at } of { $of }
strip-alive = index { $at } of { $of } alive brokers
coordinates-it = { $broker } coordinates.
all-say-so = { $count ->
    [one] The one running broker says so.
   *[other] All { $count } running brokers say so.
}
some-say-so = { $count ->
    [one] Only { $count } running broker says so.
   *[other] Only { $count } running brokers say so.
}
takes-over = { $broker } takes over when brokers read version { $version }.
nobody-runs = No broker runs.
voice = { $count ->
    [one] still sends
   *[other] still send
} clients to { $answer }, by version { $version }.
voice-itself = still takes itself for the coordinator, by version { $version }.
voice-nobody = { $count ->
    [one] knows
   *[other] know
} no coordinator, by version { $version }.
voice-no-version = { $count ->
    [one] has
   *[other] have
} read no version yet.
hash-agrees = The hash says { $broker }, too: without the entry nothing would move.
hash-differs = The hash says { $broker }: without its entry the group would move there.

## Inspector: what if
section-if = What if
would-change-it = What would change it
tried-next = tried in the next version
its-broker = its broker
no-change = no change
try-it = Try it on the stage: { $deed }. Undo takes it back.
if-alive = { $broker } alive again
if-draining = { $broker } draining
if-dead = { $broker } dead
if-alive-or-draining = { $broker } alive again or draining
if-alive-or-dead = { $broker } alive again or dead
if-draining-or-dead = { $broker } draining or dead
if-removed = { $broker } removed for good
if-added = { $broker } joins
if-no-entry = its entry gone
if-entry = an entry in assignment.json
if-other-entry = an entry that names another broker
changes-leave-it = { $count ->
    [one] { $count } other change leaves it on { $broker }
   *[other] { $count } other changes leave it on { $broker }
}
changes-leave-nobody = { $count ->
    [one] { $count } other change leaves it without a coordinator
   *[other] { $count } other changes leave it without a coordinator
}

## Inspector: history
section-history = History
coordinator-history = Coordinator history
assignment-version = assignment version
to-step = To step { $step }
start-by-entry = at the start, by its entry
start-by-hash = at the start, by the hash
start-by-nobody = at the start
events-of-it = Events
event-count = { $count ->
    [one] { $count } event
   *[other] { $count } events
}
earlier-events = { $count ->
    [one] { $count } earlier event
   *[other] { $count } earlier events
}
no-history = Nothing has happened to it in this session.

## Inspector: state
section-state = State
generation = generation { $generation } · { $count ->
    [one] { $count } member
   *[other] { $count } members
}
diagram = State diagram, current state: { $state }
ways = What leads from one state to another
way = { $from } to { $to }: { $cause }
way-taken = { $from } to { $to }: { $cause }. Taken in this session.
ways-taken = States that it went through
way-first-join = first join
way-join = join
way-round = round over
way-sync = leader syncs
way-join-or-leave = join, leave
way-last-leaves = last member leaves
way-sweep = sweep, deletion
by-request = request { $request }
by-session = a session ended
by-round = the time for joining was over
by-version = version { $version } gave it to another broker
by-join = first JoinGroup
by-other = { $cause }
absent-why = { $broker } does not have it in memory: it comes with the next JoinGroup.
holds-a-copy = { $broker } holds a copy ({ $state }, generation { $generation }, { $count ->
    [one] { $count } member
   *[other] { $count } members
}).
copy-until-read-at = It goes when that broker reads version { $version }, at { $time }.
copy-until-read = It goes when that broker reads version { $version }.
copy-until-sweep = It goes with the sweep that is still to come.
copy-stays = Nothing makes it go.
next-if-silent = If nobody speaks, this happens next
next-nothing = Nothing. Only somebody who speaks brings a change.
next-session = { $member } was silent for too long and is removed
next-round = the round of { $group } ends without those who did not join
next-arrival = a request reaches { $broker }
next-read = { $broker } reads version { $version }, drops { $count }
next-sweep = { $broker } sweeps, drops { $count }
next-other = { $what }
next-ready = ready
let-pass = Let { $seconds } s pass
let-read = Let brokers read the file
let-sweep = Let brokers sweep

## Inspector: members
column-member = member
column-reads = subscribes to
column-session = session left
leads = leads
client = client { $client }
instance = instance { $instance }
waits = { $request } waits for the others
vote = Protocol vote
vote-open = not decided yet
vote-chosen = { $protocol } is chosen
votes = { $count } of { $of }
assignment = Assignment by partition
assigned-by = by the leader, { $protocol }
why-kept = it had it before
why-share = its share
why-extra = the remainder: the first members get one more
why-rack = a replica is in its rack
why-balanced = it was free, and this member had the least
why-moved = taken from a member that had more
why-withheld = withheld for a round: its old reader must give it up first
why-otherwise = the leader decided so; the assignor would give it to { $member }
why-unknown = the leader decided so

## Inspector: offsets
section-offsets = Offsets
one-file = one file on the shared volume
column-partition = partition
column-committed = committed
column-pending = pending
pending-means = Pending: producer { $producer }. OffsetFetch does not show it until the transaction commits.
no-offsets = No offsets: nobody has committed any.
offsets-in-memory = There is no file: { $broker } has them in memory only, and they go with its process.
offsets-unreadable = The file does not load, which counts as no offsets, and the next commit replaces it. { $reason }
offsets-cold = { $broker } has not read the file yet: until the first JoinGroup there OffsetFetch finds nothing.
fence-none = The file has no stamp: any broker can overwrite it, also one that works with an old version.
fence-newer = Stamp: version { $version }, epoch { $epoch }. { $broker } works with an older one, so its commits are refused with NOT_COORDINATOR.
fence-set = Stamp: version { $version }, epoch { $epoch }. A broker that works with an older version cannot overwrite the file.

## Inspector: broker
section-facts = Slot
section-groups = Groups
section-next = Next
section-log = Log
section-broker = Broker
fact-slot = slot
fact-life = health in life
fact-row = health in the file
fact-applied = version applied
fact-entries = by an entry
fact-hash = by the hash
fact-file = version of the file
fact-lease = controller's lease
slot-of = { $slot } of { $of }
lease-held = held, epoch { $epoch }
lease-elsewhere = { $broker }, epoch { $epoch }
slot-stays = Groups without an entry that hash to slot { $slot } stay here as long as it is alive.
slot-falls-to = Slot { $slot } falls to { $broker }: alive[{ $slot } mod { $alive }].
no-slot-means = It has no row in the file, so no group hashes to it.
of-slot-on = { $count ->
    [one] { $count } group of this slot is on { $broker }.
   *[other] { $count } groups of this slot are on { $broker }.
}
resident-count = { $count } in memory
by-entry = Coordinated by an entry: { $count }
by-hash = Coordinated by the hash: { $count }
as-ghosts = Ghosts, in memory and coordinated elsewhere: { $count }
last-lines = Last log lines
log-lines = Log lines of kaas

## Timeline
timeline = Timeline
panels = Events, requests, lists
first-step = First step
step-back = Step back
play = Play
pause = Pause
step-forward = Step forward
last-step = Last step
pace = Pace
pace-hint = Pace of playing. Time in which nothing happens is cut short.
idle-is-short = idle time is cut short
zoom-out = Show more time
zoom-in = Show less time
step-of = step { $at } of { $of }
position = Step
position-text = { $time }, step { $at } of { $of }: { $deed }
versions-here = { $count } versions
steps = Steps
step = step { $step }
start = Start
moves = { $count ->
    [one] { $count } moved
   *[other] { $count } moved
}

## Lanes
lanes = Lanes of the controller, each broker, the volume and the clients. The events say the same in words.
lane-controller = controller
lane-volume = volume
lane-clients = clients
lane-dead-since = dead since { $time }
lane-dead = dead from the start
lane-sweep = sweep { $count }
lane-joins = { $count ->
    [one] { $count } group comes into memory
   *[other] { $count } groups come into memory
}
lane-rejoins = { $count ->
    [one] { $count } group comes into memory from another broker
   *[other] { $count } groups come into memory from other brokers
}
lane-applied = takes up a version: gains { $gained }, loses { $lost }
lane-moved = has not read the version yet: gains { $gained }, loses { $lost }
lane-files = { $count ->
    [one] { $count } file written
   *[other] { $count } files written
}
lane-lease = { $broker } takes the lease
lane-drains = drains
lane-starts = starts
lane-errors = { $count ->
    [one] { $count } request refused
   *[other] { $count } requests refused
}

## What is due
due-next = Due next
due-none = Nothing is due.
due-ready = ready
due-let = Let it happen
due-read = reads { $version }
due-read-and-drop = reads { $version }, drops { $count }
due-sweep = sweep, drops { $count }
due-session = session of { $member } ends
due-round = rebalance delay over
due-arrival = a request arrives
due-other = { $what }
due-more = { $count } more

## Event log
log = Events
log-undone = Events of undone steps
log-last = last event
log-none = No event says that.
log-moves = Takeovers by entry
log-moves-hint = kaas logs none for groups without an entry
log-errors = Errors
log-due = Due
filter = Filter
filter-log = Filter the events

## Lists
lists = Lists
lists-whose = Whose answer
lists-union = All brokers
lists-of = As { $broker } answers
lists-hint = kafka-consumer-groups --list asks every broker and joins the answers.
lists-filter = Filter the list
lists-copy = Copy
lists-copied = { $count ->
    [one] { $count } line copied.
   *[other] { $count } lines copied.
}
lists-not-copied = The browser does not let this page copy.
lists-twice = listed by { $count }
lists-absent = { $count ->
    [0] Every group is in a list.
    [one] { $count } group is in no list.
   *[other] { $count } groups are in no list.
}
lists-not-in-memory = Not in memory at their coordinators: { $count }{ $listed ->
    [0] .
   *[other] , of which other brokers still list { $listed }.
}
lists-empty = An empty list.

## Requests
copy-sequence = Copy as Mermaid
requests = Requests
send-a-request = Send a request
send = Send { $name }
cannot-be-sent = This request cannot be sent.
request = Request
requests-common = Of every consumer
requests-other = Others
request-version = Version of the message
request-broker = Broker that is asked
coordinator-here = { $broker } (coordinates)
request-member = member
member-nobody = nobody yet
member-answer = { $request }: { $member }
member-gone = { $request }: { $member } (gone)
request-assignor = assignor
as-json = The whole step as JSON
from-the-form = Write what the form says
forecast = What would be answered
will-answer = Answer:
will-answer-later = In { $seconds } s, if nobody else speaks:
never-arrives = It is lost on the way.
waits-round = Waits for the round of joins, which ends in { $seconds } s at the latest.
waits-leader = Waits for the SyncGroup of the leader, { $member }.
waits-arrival = Is on its way for { $seconds } s.
waits-others = Waits for others.
waits-for-ever = No timer ends this: somebody has to speak.
by-design = by design
defect = defect
script-join = Consumer joins
script-join-hint = JoinGroup, time until the round ends, SyncGroup with the range assignor; members of earlier answers join again
script-commit = Commit
script-commit-hint = OffsetCommit of the next offset
script-leave = Leave
script-leave-hint = LeaveGroup of the member that joined last
pass = Let { $seconds } s pass
nobody-leaves = No member of { $group } could leave: let a consumer join first.
pass-hint = Lets time pass up to the next timer of the group
only-group = Only requests about { $group }
mermaid-copied = Copied: a sequence diagram for Mermaid.
not-copied = The browser refuses to copy.
larger = More room
no-requests = No requests so far. Send one, or let a consumer join.
sequence = Requests and answers, in the order of time
sequence-asks = { $client } sends { $request } { $name } to { $broker }
sequence-answers = { $broker } answers { $name } of { $client }: { $result }
sequence-open = { $name } of { $client } waits for an answer of { $broker }
sequence-waits = { $name } waits
sequence-lost = { $name } is lost
check = The check that decided
request-text = Request
answer-text = Answer
fact-generation = generation
fact-members = members
outcome-leads = generation { $generation }, leads
outcome-follows = generation { $generation }
outcome-partitions = { $count ->
    [0] no partitions
    [one] { $count } partition
   *[other] { $count } partitions
}
outcome-node = node { $node }
outcome-offsets = { $count ->
    [0] no offsets
    [one] { $count } offset
   *[other] { $count } offsets
}
outcome-groups = { $count ->
    [one] { $count } group
   *[other] { $count } groups
}
outcome-producer = producer { $producer }, epoch { $epoch }
outcome-closed = connection closed

## What was done
did-add = { $broker } joins the cluster
did-remove = { $broker } leaves for good
did-alive = { $broker } is alive again
did-drain = { $broker } is draining
did-kill = { $broker } is dead
did-touch = { $count } groups join
did-touch-one = { $id } joins
did-quiet = { $count } quiet groups
did-quiet-one = { $id } is there, quiet
did-advance = { $seconds } s pass
did-recompute = The controller recomputes
did-read = Brokers read the file
did-read-some = { $count } brokers read the file
did-read-one = { $id } reads the file
did-sweep = Brokers sweep
did-write = assignment.json is written by hand
did-delete-topic = Topic { $topic } is deleted
did-move-controller = The lease moves to { $broker }
did-request = { $client } sends { $request } to { $broker }
did-rule = Rule { $rule }: { $variant }
did-other = { $command }

## Events, after the broker and the group
event-started = starts, memory empty
event-stopped = stops, memory gone
event-drains = announces its shutdown
event-disconnected = loses its heartbeat stream
event-connected = has its heartbeat stream again
event-isolated = is isolated
event-rejoined = is back
event-registered = is registered
event-deregistered = is deregistered
event-quiet = { $count ->
    [0] reports leave out all groups
    [one] reports leave out { $count } group
   *[other] reports leave out { $count } groups
}
event-truthful = reports are truthful again
event-elected = takes the lease, epoch { $epoch }
event-recomputed = computes version { $version }
event-minted = gets its first entry: { $to }, epoch { $epoch }
event-repicked = has another entry: { $to } instead of { $from }, epoch { $epoch }
event-retired = entry on { $from } retired
event-written = { $path } is written
event-write-failed = writing { $path } fails
event-removed = { $path } is removed
event-writes-fail = writes to { $path } fail from now on
event-writes-work = writes to { $path } work again
event-applied = applies version { $version }
event-refused = refuses the file: { $reason }
event-swapped = swaps in the cluster's group source
event-created = comes into memory, Empty
event-lost = leaves memory: { $to } coordinates it
event-relinquished = leaves memory
event-gained = taken over from { $from }
event-join-refused = JoinGroup refused
event-hung-up = the connection ends without an answer
event-answered = { $request } answered
event-answered-error = { $request } gets an error
event-parked = { $request } waits for the others
event-forgotten = { $request } will not be answered any more
event-state = { $from } → { $to }, generation { $generation }
event-member-id = gives out the member id { $member }
event-member-added = { $member } is a member
event-member-replaced = { $member } takes the place of { $old }
event-member-removed = { $member } is gone
event-leader = { $member } leads
event-protocol = protocol { $protocol } is chosen
event-join-phase = waits for joins until { $time }
event-committed = transaction of producer { $producer } commits its offsets
event-aborted = transaction of producer { $producer } drops its offsets
event-transaction = transaction { $transaction }: { $from } → { $to }
event-no-timer = its round has no timer any more and still goes on
event-unloaded = is forgotten: the broker does not lead its partition any more
event-loaded = is read from its partition: { $state }, generation { $generation }
event-partition-leader = { $count ->
    [one] { $count } offsets partition has
   *[other] { $count } offsets partitions have
} a new leader: { $to }
event-offsets-pending = { $count ->
    [one] has { $count } offset that waits for a transaction
   *[other] has { $count } offsets that wait for a transaction
}
event-offsets = { $count ->
    [one] has { $count } offset
   *[other] has { $count } offsets
}
event-offsets-gone = { $count ->
    [one] loses { $count } offset
   *[other] loses { $count } offsets
}
event-offsets-ignored = its offsets file does not load, and counts as none
event-offsets-unstorable = its offsets stay in memory: no file can have its name
event-group-removed = is deleted
event-client-started = begins to poll
event-client-ended = has ended
event-client-fenced = has ended: another process has taken its id
event-client-paused = stands still
event-client-resumed = goes on
event-client-subscribed = subscribes to other topics
event-client-sees-topics = hears that topics have changed
event-client-found = has { $by } for its coordinator
event-client-lost = has lost its coordinator { $by }
event-client-called = is told by { $by } to join again
event-client-refused = is refused { $request } by { $by }
event-client-joined = joins, generation { $generation }
event-client-leads = joins as leader, generation { $generation }
event-client-left = leaves
event-client-assigned = { $count ->
    [one] reads { $count } partition
   *[other] reads { $count } partitions
}
event-client-given-up = { $count ->
    [one] gives up { $count } partition
   *[other] gives up { $count } partitions
}
event-other = { $what }
event-at = at { $broker }
event-topic = topic { $topic } has { $partitions } partitions

## Snapshot
volume-about = Version { $version }, controller epoch { $epoch }, controller { $controller }, written { $written }.
volume-without-assignment = No assignment.json that brokers accept: nobody coordinates anything.
volume-files = { $count ->
    [one] { $count } file
   *[other] { $count } files
}, { $size }, read in this browser; nothing was changed or sent.
open-another = Open another
load = Load into stage
directories-left-out = Not on the stage, because a directory stands where the offsets file should: { $groups }.
export-findings = Export findings
export-json = JSON
export-csv = CSV
export-markdown = Markdown
findings = Findings
search-findings = Search findings
severity = Severity
all = All
errors = Errors
warnings = Warnings
infos = Notes
accepted = Accepted
fixed = Fixed since the last load
no-findings = No findings: assignment.json, offsets files, transactions and producer ids are as kaas writes them.
nothing-fits = No finding fits.
nothing-about-group = Nothing was found about this group.
more-findings = Show { $count } more of { $hidden }
why-it-matters = Why it matters:
what-to-do = What to do:
file-empty = The file has no bytes.
show-in-stage = Show in stage
show-group = Show the group
copy-finding = Copy the finding
copy-repair = Copy the repair
accept = Accept
take-back = Take back
secrets-never = credentials.json and acls.json are never opened.
secrets-skipped = Not opened, because of their names: { $files }.
empty-directories = A browser's folder picker cannot see empty directories.
selected-group = Selected group
all-findings = Back to all findings
column-offset = offset
more-offsets = { $count ->
    [one] and { $count } more offset
   *[other] and { $count } more offsets
}
no-offsets-file = It has no offsets file.
totals = Totals
total-groups = groups
total-unserved = unserved now
total-moves = move at the next recompute
total-unreadable = offsets files do not load
total-differs = entries differ from the hash
by-entry-and-hash = { $entries } by entry, { $hash } by hash
of-group-files = of { $count } offsets files
moves-if-lost = each moves if its entry is lost
next-assumes = Assumed for the next recompute, as a volume shows no memory: groups with an entry are in memory where it says, all others are quiet.
to-broker = to { $broker } { $count }
show-these = Show these groups
coordinators = Coordinators
slots-in-text-order = brokers in text order: { $broker } is slot { $slot }
count-unserved = { $count } unserved
only-entry = Entry
only-hash = Hash
only-unserved = Unserved
only-unreadable = Does not load
no-group-fits = No group fits.
tier-hash-short = hash
column-fence = fence
column-findings = findings
does-not-load = does not load

## Opening a volume
zone-title = Open a snapshot
zone-what = The __cluster directory of a kaas volume, or any folder above it: this page says what is wrong in it, who coordinates which group, and what moves next.
zone-choose = Choose a folder
zone-file = Choose an archive or file
zone-example = Try an example
zone-drop = Drop it anywhere
zone-drop-what = A folder, an archive of one (.tar, .tar.gz, .zip), or single files.
zone-paste = Or paste text
zone-paste-what = An assignment.json, an offsets file or a scenario, with Ctrl V.
zone-safe = Nothing leaves this browser
zone-safe-what = Files are read here and only read. The page has no way to send anything.
reading = { $done } of { $of } files
reading-volume = Reading the volume
analysing = Analysed: { $done } of { $of }
analysing-volume = Analysing the volume
cancel = Cancel
known-so-far = So far { $errors ->
    [one] { $errors } error
   *[other] { $errors } errors
} and { $warnings ->
    [one] { $warnings } warning
   *[other] { $warnings } warnings
}:
archive = { $kind ->
    [no-archive] { $file } is no archive that can be read: those are .tar, .tar.gz and .zip.
    [no-volume] Nothing in { $file } belongs to a __cluster directory.
    [unread] { $file } has no __cluster directory as far as it can be read: { $reason }
    [several] { $file } has several volumes ({ $folders }): pack the one that is meant.
    [link] a link: not followed, as it may lead out of the volume
    [special] neither a file nor a directory: not opened
    [sparse] a file with holes, as no broker writes it: not unpacked
    [encrypted] encrypted: not read
    [method] packed by method { $limit } of the zip format: only 8 and 0 are read
    [leads-out] its name leads out of the folder: not read
    [name] its name is not UTF-8
    [long-name] its name takes more than { $limit } bytes: not read
    [twice] several entries have this name: none is read
    [size] larger than { $limit } bytes: not read
    [total] the files before it have { $limit } bytes together: not read
    [count] only the first { $limit } files and directories are listed
    [unpacked] the archive unpacks to more than { $limit } bytes: the rest is missing
    [broken] the archive is cut off or damaged after byte { $limit }: the rest is missing
   *[damaged] damaged in the archive, or cut off
}
file-unknown = { $file } is neither an assignment.json, nor an offsets file, nor a scenario.
pasted = Pasted text
pasted-unknown = The pasted text is neither an assignment.json, nor an offsets file, nor a scenario.
file-too-large = larger than { $limit } bytes, not read
file-unreadable = the browser cannot read it
nothing-read = Nothing was read: no files there.
served-name = Volume of this page
served-gone = The served volume is not there any more: start the server again and open the address it prints.
served-broken = The served volume cannot be read: { $reason }

## Run: a cluster with consumers
run = Run
run-about = Consumers join, read and heartbeat by themselves. Go to any moment, change one thing, and compare.
run-system = System
run-system-hint = The same story in the other system
system-kaas = kaas
system-kafka = Apache Kafka
run-versions = Versions of the story
run-now = The cluster at this moment
run-cost = What it has cost so far
run-busy = Played up to { $time }
run-of = of { $time }
run-longer = One more minute
run-in-all = { $version }, to the end
run-in-all-hint = What it costs by the end of the story
run-nowhere-band = no coordinator, consumers go on
run-slider = { $time }
run-tape = The whole story: when brokers were down, and what state groups were in
run-more-groups = { $count } more groups. Follow one to see its lane.
run-more-steps = { $count } more steps
run-band = { $state }, from { $time }
run-nowhere = Without a coordinator
run-broker = Broker { $broker }
run-group = { $state }, generation { $generation }
run-generation = gen { $generation }
run-elsewhere = this broker does not coordinate it, and its consumers do not know
run-searches = its consumers look for their coordinator
run-client = { $client } { $state }. Partitions: { $partitions }
run-at = At { $time }
run-new-client = Start a consumer
run-group-of-client = its group
run-do-hint = Whatever happens here begins a new version. The old one stays until the page is closed or loaded again.
run-same = Both versions show the same.
run-parting = Where they part
run-nothing-more = nothing more happens
story-example = A broker dies
story-told = As told
story-without = Without: { $step }
bill-hurt = { $count ->
    [one] Pays more than in the other version: { $groups }
   *[other] { $count } groups pay more than in the other version: { $groups }
}
broker-do-isolate = Isolate from controller and file
broker-do-rejoin = End the isolation
broker-do-cut = Cut from its clients
broker-do-heal = Mend its network
twin-heard = What consumers were answered, to the end
twin-same = same
twin-by-design = differs by design
twin-by-defect = differs by defect
stride = One step is
stride-frame = anything
stride-request = an answer
stride-timer = a time-out
stride-state = a change of state
stride-rebalance = a whole rebalance
deed-kill = Kill
deed-drain = Drain
deed-start = Start
client-reads = reads
client-joins = rebalances
client-searches = looks for its coordinator
client-paused = stands still
client-fenced = was fenced by its double
client-ended = has ended
client-do-crash = Crash
client-do-stop = Stop
client-do-freeze = Freeze its process
client-do-pause = Keep it from polling
client-do-resume = Let it go on
seconds = { $seconds } s
bill-unread = longest without a reader, of any partition
bill-twice = longest read by two, of any partition
bill-moved = partitions that changed their consumer
bill-returned = partitions that came back
bill-refused = requests refused
step-start = { $client } of { $group } starts
step-start-all = { $count } consumers of { $group } start
step-stop = { $client } stops in order
step-crash = { $client } crashes
step-freeze = { $client } freezes
step-pause = { $client } does not come back to poll
step-resume = { $client } goes on
step-commit = { $client } commits its offsets
step-subscribe = { $client } subscribes to other topics
step-cut = The network is cut: { $whose }
step-lose-request = Requests get lost: { $whose }
step-lose-answer = Answers get lost: { $whose }
step-delay = The network is slow: { $whose }
step-heal = The network is whole again
step-expect = An expectation
step-isolate = { $broker } is isolated
step-rejoin = { $broker } is back
step-leader = { $broker } leads offsets partitions
step-no-leader = Offsets partitions have no leader

## Lessons
lessons = Lessons
on-call = On call
lessons-done = { $done } of { $count }
lesson-symptom = What you see
lesson-predict = What happens next?
lesson-remedy = What to do now
lesson-check = To be sure, look at this
lesson-right = right, says the simulation
lesson-wrong = your answer
lesson-open = Open in Run
lesson-unknown = There is no lesson called { $name }.
lesson-next = Next: { $title }

## Compare
compare = Compare
compare-what = What to compare
compare-versions = Versions
compare-snapshots = Snapshots
compare-before = before
compare-after = after
compare-swap = Swap before and after
compare-moment = { $version }, { $facts } (step { $step }: { $deed })
compare-row = { $broker } { $state }
compare-rows = { $broker } { $state }, and { $more } more
compare-stage = the stage
compare-present-rules = present rules
compare-other-rules = other rules
compare-refused = The steps of this session cannot all be played under these rules. { $reason }
compare-open-volume = Open a __cluster directory to compare it with the stage, and a second one to compare the two.
compare-matrix = Coordinators before and after
compare-no-common = No group is on both sides.
compare-nothing = Nothing moved.
compare-moved = { $moved } of { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} moved
compare-more-causes = { $count ->
    [one] The list names 1 more cause.
   *[other] The list names { $count } more causes.
}
compare-only = { $count ->
    [one] Only { $side } knows 1 group.
   *[other] Only { $side } knows { $count } groups.
}
compare-unserved = { $count ->
    [one] { $side }: 1 group is served by nobody.
   *[other] { $side }: { $count } groups are served by nobody.
}
compare-all-steps = All steps together: { $before ->
    [one] 1 move
   *[other] { $before } moves
} before, { $after } after.
compare-total = total
compare-lost = lost
compare-gained = gained
compare-not-there = not there
compare-caption = Rows: coordinator before ({ $before }). Columns: after ({ $after }). Grey diagonal: stayed.
compare-all-brokers = All { $count } brokers
compare-cell = { $count ->
    [one] 1 group from { $from } to { $to }
   *[other] { $count } groups from { $from } to { $to }
}
compare-stayed = { $count ->
    [one] 1 group stayed at { $broker }
   *[other] { $count } groups stayed at { $broker }
}
compare-all-lost = { $count ->
    [one] 1 group left { $broker }
   *[other] { $count } groups left { $broker }
}
compare-all-gained = { $count ->
    [one] 1 group came to { $broker }
   *[other] { $count } groups came to { $broker }
}
compare-moves = Moved groups
compare-from = From { $from }
compare-to = To { $to }
compare-from-to = { $from } to { $to }
compare-stayed-at = Stayed at { $broker }
compare-lost-entry = Lost its entry
compare-got-entry = Got an entry
compare-only-before = Only before
compare-only-after = Only after
compare-open-in-stage = Open in stage
compare-play-rules = Play these rules on the stage
compare-reason = reason
compare-hash = hash
compare-legend = e2: entry, epoch 2
compare-same = the same coordinator
compare-no-rows = No group is like that.
compare-save = Save the list as { $format }
compare-copy = Copy
compare-copied = The list is on the clipboard, as a Markdown table.
compare-not-copied = The browser did not allow copying. Save the list as a file instead.

## Compare: what a rollout costs
plan = Plan a rollout
plan-about = { $brokers } brokers, every one alive at the start, { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} with members. Each move is one rebalance of that group.
plan-up = Slot order { $first } → { $last }
plan-reverse = Reverse order { $first } → { $last }
plan-best = Cheapest order { $slots }
plan-pairs = Two at a time
plan-crash = Slot order, without draining
plan-own = Own steps
plan-seek = Find the cheapest order
plan-unsought = Too many groups fare differently here to try other orders.
plan-way = restart all
plan-moves = moves
plan-most = most for one group
plan-fullest = fullest broker
plan-end = most – least at the end
plan-heat = { $plan }: groups per broker after each step
plan-refusals = refused requests
plan-unread = partition-seconds unread
plan-start = start
plan-drain = drain
plan-stop = stop
plan-back = back
plan-join = join
plan-leave = leave
plan-rule = rule
plan-restart = restart
plan-scale = scale to
plan-by-drain = after draining
plan-by-crash = without draining
plan-deed = What happens
plan-what = To whom: names with commas, or all
plan-how = How brokers go
plan-batch = Brokers at a time
plan-more = Add a step
plan-less = Remove
plan-caption = Hatched: draining, down or gone. Entries stay where they are until their broker leaves.
plan-wrong = The same steps with a wrong rule
plan-same = No difference with:
plan-list = Moves of all steps
plan-step = step
plan-all-steps = All steps
plan-listed = { $shown } of { $moves } moves
plan-work-out = Work it out
plan-too-large = Too many groups and brokers for this page: the command kaas-orrery plan works it out.
chart = Chart
chart-save = Save as SVG
chart-moves = Moves per step
chart-moves-title = Moves per step; hatched: brokers come back
chart-unread = Time without a reader
chart-unread-title = Partition-seconds without a reader; hatched: brokers come back
chart-load = Groups per broker
chart-load-title = Groups per broker at the end; hatched: at the start

## Prove
prove = Prove
prove-title = Do the rules hold?
prove-about = Every order of events in a small cluster is tried, with the rules of kaas and with each wrong variant.
prove-summary = With the kaas rules { $hold } of { $all } invariants hold in { $states } states within { $depth } steps. Larger clusters are not covered.
prove-brokers = brokers
prove-groups = groups
prove-depth = steps
prove-check = Check
prove-stop = Stop
prove-matrix = Rules and invariants
prove-invariant = What must hold
prove-real = kaas rules
prove-real-all = all
prove-states = states
prove-holds = holds
prove-running = running
prove-not-run = not run
prove-stopped = stopped
prove-steps = { $count ->
    [one] 1 step
   *[other] { $count } steps
}
prove-broken = , broken
prove-already = , already broken with the kaas rules
prove-window = , known window
prove-legend = Solid frame: broken. Dashed frame: already broken with the kaas rules. Double frame: a known window, until every broker has read the new version.
prove-way = The shortest way
prove-choose = Check the rules, then choose a cell that says in how many steps a rule breaks.
prove-brief = This shows only between reading and sweeping, which the stage does in one step.
prove-shortest = No shorter way breaks it in a cluster of this size.
claims = Claims
claims-about = What two documents say about coordination, paraphrased, and whether it is true in the model. ¶ is the paragraph.
claims-find = Find a claim
claim-conditional = holds with conditions
claim-false = false
claim-not-modelled = not modelled
claim-for = For it
claim-against = Against it
claim-check = Check again
claim-shown = { $shown } of { $count } pieces of evidence confirmed.
claim-brokers = { $alive } of { $count } brokers alive

## Keys
keys = Keys
keys-file = File
keys-page = Page
key-play = Play, pause
key-version-before = Version before
key-version-after = Version after
key-zoom-in = Less time in the lanes
key-zoom-out = More time in the lanes
key-find = Find a group
key-walk = Between groups
key-brokers = Between brokers
key-select = Select
key-escape = Close or clear
key-alive = Focused broker: alive
key-drain = Focused broker: draining
key-dead = Focused broker: dead
key-moved = Show what moved
key-differs = Show what differs from the hash
key-ghosts = Show ghosts
key-chips = Groups as chips
key-dots = Groups as dots
key-field = Groups as a field of pixels
key-table = The scene as a table
key-file = Edit assignment.json
key-apply = Apply the text
key-problem = Next problem in assignment.json
key-tab = In the text: Tab indents, or leaves
key-open = Open a volume
key-palette = All commands
key-paste = Open pasted text
key-findings = Next, previous finding
key-help = These keys
letters-off = Switch single-letter keys off
letters-on = Switch single-letter keys on
