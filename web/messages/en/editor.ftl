## Panel

editor-add = Add
editor-remove = Remove { $id }
editor-kaas-only = This applies only to kaas. In Apache Kafka, the leader of a group's __consumer_offsets partition is its coordinator.
editor-show-kaas = Show kaas

## Brokers and topics

editor-brokers = Brokers
editor-broker-id = New broker id
editor-slot = slot { $slot }
editor-brokers-hint = In kaas, adding or removing a broker changes the number of hash slots. A killed broker keeps its slot.
editor-topics = Topics
editor-topic-name = New topic
editor-partitions = Partitions
editor-partitions-of = Partitions of { $topic }
editor-topics-hint = A topic's partition count can only grow. In kaas, every topic change makes the controller write a new assignment.

## Groups

editor-groups = Add groups
editor-group-ids = Group ids
editor-broker-count = Brokers in the cluster
editor-group-ids-hint = Paste ids, one per line or separated by commas
editor-kind = Each group starts with
editor-two-consumers = 2 consumers
editor-one-consumer = 1 consumer
editor-empty = No consumers (Empty, in memory)
editor-inactive = No consumers (inactive, in storage)
editor-add-groups = { $count ->
        [0] Add groups
        [one] Add 1 group
       *[other] Add { $count } groups
    }
editor-no-ids = Enter at least one group id.
editor-added = Added { $count } { $count ->
        [one] group
       *[other] groups
    }.
editor-added-inactive = Added { $count } inactive { $count ->
        [one] group
       *[other] groups
    }.
editor-duplicates = Skipped { $count } that already { $count ->
        [one] exists
       *[other] exist
    }.
editor-unstorable = Skipped { $count } that kaas cannot use as the name of an offsets file.
editor-generate = Generate numbered groups
editor-prefix = Prefix
editor-count = Count
editor-generate-now = Generate
editor-remove-groups = Remove groups
editor-filter = Filter by id
editor-remove-groups-hint = Removing a group closes its consumers and deletes its offsets and its pin.

## assignment.json

editor-find = Find in the file
editor-notes = Notes
editor-position = Line { $line }, column { $column }:
editor-line = Line { $line }:
editor-checking = Checking…
editor-draft = Not applied yet. Apply writes version { $version } and moves { $count ->
        [0] no group
        [one] 1 group
       *[other] { $count } groups
    }.
editor-draft-unavailable = It leaves { $others ->
        [0] { $group }
       *[other] { $group } and { $others } more
    } without a coordinator.
editor-draft-outdated = It overwrites version { $version }, which is newer than this text.
editor-raised = Apply raised assignmentVersion to { $version }.
editor-unknown-broker = { $others ->
        [0] { $group } is
       *[other] { $group } and { $others } more are
    } pinned to { $broker }, which is not a broker.
editor-empty-broker = { $others ->
        [0] The pin of { $group } names
       *[other] The pins of { $group } and { $others } more name
    } no broker.
editor-unknown-group = { $others ->
        [0] There is no group { $name }, so its pin moves nothing.
       *[other] { $name } and { $others } more are not groups, so their pins move nothing.
    }
editor-unknown-entry = { $others ->
        [0] { $name } is in brokers, but is not a broker of this cluster.
       *[other] { $name } and { $others } more are in brokers, but are not brokers of this cluster.
    }
editor-unknown-field = Brokers ignore { $others ->
        [0] the field { $name }
       *[other] the field { $name } and { $others } more
    }.
editor-did-you-mean = Did you mean { $name }?
editor-apply = Apply
editor-apply-as-typed = Apply without raising the version
editor-discard = Discard changes
editor-apply-hint = This controller reloads your edit. A real one overwrites it unless it is restarted.
editor-pin-form = A pin is written as
editor-insert-pin = Insert a pin
editor-compare = Compare with
editor-version = Version { $version }
editor-back-to-text = Back to the text
editor-diff = Lines changed since version { $version }: { $added } added, { $removed } removed
editor-unchanged = { $count } unchanged lines
editor-more-lines = Show more lines
