//! Groups of type `consumer` (KIP-848), whose coordinator assigns the partitions.
//!
//! A change of members, subscriptions or topics raises the group epoch. The next heartbeat computes
//! a target assignment for that epoch, and each member moves towards it in its own heartbeats.
//!
//! Kafka writes every change of such a group to the log, so a [`ConsumerGroup`] lives in the
//! partition's store. Only timers and refresh flags are lost in a failover.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java, ConsumerGroup.java.

mod admission;
mod classic;
mod classic_assignment;
mod describe;
mod dispatch;
mod downgrade;
mod group;
mod heartbeat;
mod member;
mod members;
mod offsets;
mod pattern;
mod reconcile;
mod removal;
mod resident;
mod target;
mod timers;
mod update;
mod upgrade;

pub(super) use self::group::ConsumerGroup;
pub(super) use self::heartbeat::validate_heartbeat;
pub(super) use self::resident::ResidentGroups;
pub(super) use self::timers::MemberTimer;
