//! What consumers and operators will notice of a plan.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Partitions, System};
use crate::keys;
use crate::plan::Plan;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// Groups have no coordinator that can store a commit.
    Outage(System),
    Unwritable(Partitions),
    /// This many other topics have partitions that go offline or refuse writes.
    Topics(u32),
    Moves,
    NoMoves,
    /// No group in the input moves, but the input is incomplete.
    NoKnownMoves,
    LeadersChange(Partitions),
    /// Groups of kaas join again at their new coordinator.
    Rebalances {
        is_exact: bool,
    },
    /// Consumers of Kafka find their new coordinator.
    Recovery,
    Unconsumed {
        is_exact: bool,
    },
    ControllerKilled,
    EndsElsewhere,
    OffsetsCanBeLost,
    /// The number of moves differs if restarted pods leave the broker list.
    IfReplaced {
        moves: u32,
    },
}

impl Effect {
    pub fn message(self, plan: &Plan) -> Message {
        let moves = |key| {
            Message::new(key)
                .with("touched", plan.touched)
                .with("repeats", plan.moves - plan.touched)
                .with("groups", plan.groups)
                .with("moves", plan.moves)
        };
        let recovery = |key| {
            Message::new(key)
                .with("count", plan.bill.rebalances)
                .with("seconds", plan.bill.recovery_seconds)
        };
        let unconsumed = |key| Message::new(key).with("seconds", plan.bill.unowned_seconds);
        let outage = |key| Message::new(key).with("count", plan.unserved());
        match self {
            Self::Outage(System::Kaas) => {
                outage(keys::PLAN_VERDICT_OUTAGE).with("groups", plan.groups)
            }
            Self::Outage(System::Kafka) => {
                outage(keys::TABLES_PLAN_OUTAGE).with("total", plan.groups)
            }
            Self::Unwritable(partitions) => partitions.message(keys::TABLES_PLAN_UNWRITABLE),
            Self::Topics(count) => {
                let topics = Message::new(keys::TABLES_TOPICS).with("count", count);
                Message::new(keys::TABLES_PLAN_TOPICS).with("topics", vec![topics])
            }
            Self::Moves => moves(keys::PLAN_VERDICT),
            Self::NoMoves => moves(keys::PLAN_VERDICT_NONE),
            Self::NoKnownMoves => moves(keys::PLAN_VERDICT_UNKNOWN),
            Self::LeadersChange(partitions) => partitions.message(keys::TABLES_PLAN_LEADERS),
            Self::Rebalances { is_exact: true } => recovery(keys::PLAN_REBALANCES),
            Self::Rebalances { is_exact: false } => recovery(keys::PLAN_REBALANCES_AT_LEAST),
            Self::Recovery => recovery(keys::TABLES_PLAN_RECOVERY),
            Self::Unconsumed { is_exact: true } => unconsumed(keys::PLAN_UNCONSUMED),
            Self::Unconsumed { is_exact: false } => unconsumed(keys::PLAN_UNCONSUMED_AT_LEAST),
            Self::ControllerKilled => keys::PLAN_CONTROLLER_KILLED.into(),
            Self::EndsElsewhere => {
                Message::new(keys::PLAN_ENDS_ELSEWHERE).with("count", u32_of(plan.moved.len()))
            }
            Self::OffsetsCanBeLost => keys::PLAN_OFFSETS_CAN_BE_LOST.into(),
            Self::IfReplaced { moves } => Message::new(keys::PLAN_IF_REPLACED).with("moves", moves),
        }
    }
}
