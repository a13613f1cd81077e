//! The steps of the entries that no answer has: tasks on a group, kaas' alerts and lessons.

use orrery_analysis::remedy::Action::{
    DeleteGroup, DeleteOffsets, ExportGroup, Group, Members, Nothing, PlanRestart, PrintOffsets,
    Reset, Snapshot, SnapshotOfKafka,
};
use orrery_analysis::remedy::Operation::{Follow, Or, Run, Say};
use orrery_analysis::remedy::{Procedure, shared, steps_of};
use orrery_diagnose::incident::heading;
use orrery_measure::answer::{ResetTo, Step, procedure};
use orrery_model::base::messages::Key;
use orrery_scenario::Flavor;

use crate::keys::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Remedy {
    Same(Procedure),
    BySystem { kafka: Procedure, kaas: Procedure },
}

impl Remedy {
    /// The steps for one system, or else for each.
    pub fn steps(self, only: Option<Flavor>) -> Vec<Step> {
        let list = |flavor, own| procedure(&heading(None, Some(flavor)), steps_of(own));
        match (self, only) {
            (Self::Same(own), _)
            | (Self::BySystem { kafka: own, .. }, Some(Flavor::Kafka))
            | (Self::BySystem { kaas: own, .. }, Some(Flavor::Kaas)) => steps_of(own),
            (Self::BySystem { kafka, kaas }, None) => {
                [list(Flavor::Kafka, kafka), list(Flavor::Kaas, kaas)].concat()
            }
        }
    }
}

/// Something that operators do or ask, and that no detector reports.
pub(super) struct Task {
    pub id: &'static str,
    pub title: Key,
    pub explanation: Key,
    pub remedy: Remedy,
}

const RESET_ON_KAAS: Procedure = &[
    Say(TASK_STOP),
    Run(TASK_SAVE_KAAS, Snapshot),
    Run(REPLAY_GROUP_ON_KAAS, Reset(ResetTo::File)),
    Run(TASK_CHECK_KAAS, PrintOffsets),
    Say(TASK_START),
];

pub(super) const TASKS: &[Task] = &[
    Task {
        id: "reset-and-replay",
        title: REPLAY_GROUP_TITLE,
        explanation: REPLAY_GROUP_EXPLANATION,
        remedy: Remedy::BySystem {
            kafka: &[
                Say(TASK_STOP),
                Run(TASK_SAVE, SnapshotOfKafka),
                Run(REPLAY_GROUP_FROM_TIME, Reset(ResetTo::Time)),
                Or(REPLAY_GROUP_FROM_START, Reset(ResetTo::TopicStart)),
                Or(REPLAY_GROUP_FROM_OFFSET, Reset(ResetTo::Offset)),
                Run(TASK_CHECK, Group("")),
                Say(TASK_START),
            ],
            kaas: RESET_ON_KAAS,
        },
    },
    Task {
        id: "move-offsets-to-new-group",
        title: NEW_GROUP_TITLE,
        explanation: NEW_GROUP_EXPLANATION,
        remedy: Remedy::BySystem {
            kafka: &[
                Say(TASK_STOP),
                Run(NEW_GROUP_EXPORT, ExportGroup),
                Run(NEW_GROUP_COMMIT, Reset(ResetTo::NewGroup)),
                Say(NEW_GROUP_START),
            ],
            kaas: &[
                Say(TASK_STOP),
                Run(NEW_GROUP_PRINT, PrintOffsets),
                Run(NEW_GROUP_COMMIT, Reset(ResetTo::NewGroup)),
                Say(NEW_GROUP_CHECK),
                Say(NEW_GROUP_START),
            ],
        },
    },
    Task {
        id: "remove-static-member",
        title: REMOVE_MEMBER_TITLE,
        explanation: REMOVE_MEMBER_EXPLANATION,
        remedy: Remedy::Same(&[
            Say(REMOVE_MEMBER_STOP),
            Run(REMOVE_MEMBER_FIND, Members),
            Say(REMOVE_MEMBER_CALL),
            Or(REMOVE_MEMBER_WAIT, Nothing),
        ]),
    },
    Task {
        id: "remove-offsets-of-topic",
        title: REMOVE_OFFSETS_TITLE,
        explanation: REMOVE_OFFSETS_EXPLANATION,
        remedy: Remedy::BySystem {
            kafka: &[
                Run(REMOVE_OFFSETS_UNREAD, Group("")),
                Run(TASK_SAVE, SnapshotOfKafka),
                Run(REMOVE_OFFSETS_DELETE, DeleteOffsets),
            ],
            kaas: &[
                Run(REMOVE_OFFSETS_UNREAD, Group("")),
                Run(REMOVE_OFFSETS_MEMBERS, Members),
                Run(TASK_SAVE, Snapshot),
                Run(REMOVE_OFFSETS_DELETE, DeleteOffsets),
                Run(REMOVE_OFFSETS_CHECK, PrintOffsets),
            ],
        },
    },
    Task {
        id: "delete-group",
        title: DELETE_GROUP_TITLE,
        explanation: DELETE_GROUP_EXPLANATION,
        remedy: Remedy::BySystem {
            kafka: &[
                Run(DELETE_GROUP_UNUSED, Members),
                Run(TASK_SAVE, SnapshotOfKafka),
                Run(DELETE_GROUP, DeleteGroup),
            ],
            kaas: &[
                Run(DELETE_GROUP_UNUSED, Members),
                Run(TASK_SAVE, Snapshot),
                Run(DELETE_GROUP, DeleteGroup),
                Say(DELETE_GROUP_NEW_ID),
            ],
        },
    },
    Task {
        id: "group-state-dead",
        title: STATE_DEAD_TITLE,
        explanation: STATE_DEAD_EXPLANATION,
        remedy: Remedy::Same(&[Run(STATE_DEAD_CHECK, Group(" --state")), Say(STATE_DEAD_OFFSETS)]),
    },
    Task {
        id: "first-poll-delay",
        title: FIRST_POLL_TITLE,
        explanation: FIRST_POLL_EXPLANATION,
        remedy: Remedy::Same(&[Say(FIRST_POLL_LOOP), Say(FIRST_POLL_TESTS)]),
    },
    Task {
        id: "group-not-listed",
        title: NOT_LISTED_TITLE,
        explanation: NOT_LISTED_EXPLANATION,
        remedy: Remedy::Same(&[Run(NOT_LISTED_CHECK, Group("")), Say(NOT_LISTED_COMMIT)]),
    },
    Task {
        id: "lag-of-one",
        title: LAG_OF_ONE_TITLE,
        explanation: LAG_OF_ONE_EXPLANATION,
        remedy: Remedy::Same(&[
            Run(LAG_OF_ONE_CHECK, Group("")),
            Say(LAG_OF_ONE_ALERT),
            Or(LAG_OF_ONE_POSITION, Nothing),
        ]),
    },
    Task {
        id: "negative-lag",
        title: NEGATIVE_LAG_TITLE,
        explanation: NEGATIVE_LAG_EXPLANATION,
        remedy: Remedy::BySystem {
            kafka: &[
                Run(NEGATIVE_LAG_CHECK, Group("")),
                Say(TASK_STOP),
                Run(NEGATIVE_LAG_RESET, Reset(ResetTo::PartitionStart)),
                Say(TASK_START),
            ],
            kaas: &[Run(NEGATIVE_LAG_CHECK_KAAS, Group("")), Follow(RESET_ON_KAAS)],
        },
    },
];

/// A Prometheus alert of kaas' Helm chart. Its texts are in `alerts.ftl`.
pub(super) struct Alert {
    pub id: &'static str,
    pub name: &'static str,
    /// The steps of a log that shows the same fault follow these.
    pub steps: Procedure,
}

const fn alert(id: &'static str, name: &'static str, steps: Procedure) -> Alert {
    Alert { id, name, steps }
}

#[rustfmt::skip]
pub(super) const ALERTS: &[Alert] = &[
    alert("kaas-byte-opacity-violated", "KaasByteOpacityViolated", &[Say(OPACITY_REPORT)]),
    alert("kaas-self-fencing", "KaasSelfFencing", &[Say(FENCING_CONNECT)]),
    alert("kaas-stale-controller-writing", "KaasStaleControllerWriting", &[Say(STALE_CONTROLLER_VOLUME), Follow(shared::NEW_ASSIGNMENT)]),
    alert("kaas-no-current-controller", "KaasNoCurrentController", &[]),
    alert("kaas-broker-count-mismatch", "KaasBrokerCountMismatch", &[Say(BROKER_COUNT_CHECK)]),
    alert("kaas-assignment-file-write-failing", "KaasAssignmentFileWriteFailing", &[]),
    alert("kaas-assignment-file-size-approaching-cap", "KaasAssignmentFileSizeApproachingCap", &[Say(FILE_SIZE_FIND), Say(FILE_SIZE_RAISE)]),
    alert("kaas-heartbeat-rtt-high", "KaasHeartbeatRTTHigh", &[Say(HEARTBEAT_NETWORK)]),
];

/// `None` if the lesson explains another entry, or has the steps of a problem.
pub(crate) fn of_lesson(name: &str) -> Option<Remedy> {
    Some(Remedy::Same(match name {
        "added-partitions" => &[
            Say(TASK_STOP),
            Run(LESSON_READ_ADDED, Reset(ResetTo::PartitionStart)),
            Say(TASK_START),
            Say(LESSON_EARLIEST),
        ],
        "bootstrap-deadlock" => &[Say(LESSON_BOOTSTRAP)],
        "check-that-reads-entries-only" => &[Say(LESSON_REJOIN), Say(LESSON_CREATE_FIRST)],
        "commit-of-an-old-generation" => &[Say(LESSON_COMMIT_ON_REVOKE)],
        "consumer-protocol" => {
            return Some(Remedy::BySystem {
                kafka: &[Say(LESSON_NEW_PROTOCOL)],
                kaas: &[Say(LESSON_NO_NEW_PROTOCOL)],
            });
        }
        "cooperative-rebalance" => {
            &[Say(LESSON_COOPERATIVE), Say(LESSON_SHORT_BATCHES), Say(LESSON_COMMIT_COOPERATIVE)]
        }
        "coordinator-failover" => &[Say(LESSON_FIND_COORDINATOR), Say(LESSON_SLOW_LOAD)],
        "crash-against-drain" => &[
            Run(LESSON_SAVE_EACH_TIME, Snapshot),
            Run(LESSON_PLAN, PlanRestart),
            Run(LESSON_ONE_MEMBER_EACH, Members),
        ],
        "deleted-group-comes-back" => &[
            Say(TASK_STOP),
            Run(LESSON_RESET_NOT_DELETE, Reset(ResetTo::TopicStart)),
            Run(TASK_CHECK_KAAS, PrintOffsets),
            Say(TASK_START),
        ],
        "finding-the-coordinator" => &[Say(LESSON_READ_LOG)],
        "first-entry-moves-the-group" | "quiet-group-loses-its-entry" => {
            &[Say(LESSON_REJOIN), Say(LESSON_UPGRADE)]
        }
        "five-minute-rebalance" => {
            &[Say(LESSON_STOP_SLOW), Say(LESSON_FEWER_RECORDS), Say(LESSON_PAUSE)]
        }
        "heartbeats" => &[Say(LESSON_FIND_PAUSE), Say(LESSON_SESSION)],
        "leader-dies-before-it-assigns" => &[Say(LESSON_WAIT_FOR_LEADER), Say(LESSON_CLOSE)],
        "modulus-over-alive-brokers" => &[Say(LESSON_STABLE_FIRST), Say(LESSON_UPGRADE)],
        "normal-rebalance" => &[Say(LESSON_NORMAL)],
        "offsets-and-lag" => &[Say(LESSON_START_AGAIN)],
        "one-consumer-per-partition" => &[Say(LESSON_MORE_PARTITIONS)],
        "resuming-from-a-commit" => {
            &[Say(LESSON_IDEMPOTENT), Say(LESSON_COMMIT_OFTEN), Say(LESSON_RETENTION)]
        }
        "stale-view-of-a-broker" => &[Say(LESSON_DELETE_ISOLATED), Say(LESSON_REJOIN)],
        "static-member-restarts" => {
            return Some(Remedy::BySystem {
                kafka: &[Say(LESSON_STATIC_RETURN), Say(LESSON_STATIC_TOPIC)],
                kaas: &[Say(LESSON_NO_STATIC)],
            });
        }
        "topics-and-partitions" => &[Say(LESSON_EACH_PARTITION)],
        _ => return None,
    }))
}
