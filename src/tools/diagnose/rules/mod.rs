//! The rules, and the order in which they judge the lines of one group.
//!
//! A rule gives lines a role: evidence of a cause, consequence, unexplained or harmless. It takes only lines that
//! have no role yet, so **the first rule that takes a line decides**. Each rule has one file, with its durations at
//! the top, and its cases in `tests/cases/logs/rules/NAME.txt`.
//!
//! `cargo run -p orrery-diagnose --example trace -- FILE…` shows which rule took each line of a log.

mod added_partition;
mod blocked_listener;
mod broker_connection;
mod churn;
mod common;
mod coordinator;
mod dead_letter;
mod deleted_offsets;
mod eviction;
mod expired_offsets;
mod expiry_without_coordinator;
mod failing_sink;
mod failures;
mod fence_after_failover;
mod fetch_error;
mod forced_rebalance;
mod harmless_line;
mod high_generation;
mod idle_connection;
mod kaas_controller;
mod killed_process;
mod lasting_wait;
mod leave_after_fault;
mod leave_and_return;
mod loop_in_excerpt;
mod member_error;
mod member_timeout;
mod metadata_change;
mod offsets_topic_missing;
mod outside_commit;
mod pending_member;
mod poison_record;
mod rebalance_after_fault;
mod rebalance_loop;
mod rebalance_storm;
mod recreated_topic;
mod remaining_error;
mod repeated_refusal;
mod settings;
mod shared_fault;
mod shared_member_id;
mod silent_fencing;
mod skipped_record;
mod slow_first_join;
mod stale_epoch;
mod stated;
mod stated_case;
mod stopped_consumer;
mod transient_failure;
mod two_controllers;
mod unassigned_topic;
mod unclean_shutdown;
mod unfinished_rebalance;
mod unlogged_timeout;
mod unserved_rebalance;

use self::When::{Always, WithoutCause};
pub(super) use self::common::STALL_MS;
pub(super) use self::coordinator::is_partition_fault;
pub(super) use self::settings::refused_values;
use super::group::{Cluster, Group};

struct Rule {
    name: &'static str,
    when: When,
    apply: for<'a> fn(&mut Group<'a>, &Cluster<'a>),
}

#[derive(PartialEq, Eq)]
enum When {
    Always,
    /// Only if no earlier rule has found a cause in the group, because any cause can produce these lines.
    WithoutCause,
}

macro_rules! rule {
    ($module:ident, $when:expr) => {
        Rule { name: stringify!($module), when: $when, apply: $module::apply }
    };
}

/// Causes precede their consequences, and what a line states precedes what is inferred.
const PRECEDENCE: &[Rule] = &[
    // A recreated topic explains the truncation that a line states.
    rule!(recreated_topic, Always),
    // The error blames a second consumer, whatever the cause.
    rule!(fence_after_failover, Always),
    // The retries of a record that was given up have ended. A dead-letter topic has the errors of a subscribed one.
    rule!(skipped_record, Always),
    rule!(dead_letter, Always),
    // Settings and stated causes need no other evidence. A poll timeout must be known before the expired
    // session and the leave that follow from it.
    rule!(settings, Always),
    rule!(stated, Always),
    // An idle connection that closes looks like a lost coordinator.
    rule!(idle_connection, Always),
    // A coordinator's fault costs every member its session and its commits, so it precedes the members'
    // faults. Without the offsets topic there is no coordinator that could move or fail.
    rule!(offsets_topic_missing, Always),
    // A consumer that is refused at long intervals would otherwise show one move for each refusal.
    rule!(repeated_refusal, Always),
    rule!(coordinator, Always),
    // A consumer that cannot reach its coordinator loses its session too.
    rule!(expiry_without_coordinator, Always),
    // A shared id is recognized by the move before it.
    rule!(shared_member_id, Always),
    // Missing topics and failing records end consumers, which then log further errors.
    rule!(lasting_wait, Always),
    rule!(unassigned_topic, Always),
    // A record is to blame only if no fault explains its failure.
    rule!(shared_fault, Always),
    rule!(poison_record, Always),
    // A task that a record has ended did not fail to write.
    rule!(failing_sink, Always),
    rule!(fetch_error, Always),
    // These two take the expired sessions and unknown members that would otherwise count as timeouts.
    rule!(unclean_shutdown, Always),
    rule!(silent_fencing, Always),
    rule!(member_timeout, Always),
    // A blocked listener adds the reason to a poll or rebalance timeout that is already reported.
    rule!(blocked_listener, Always),
    // A deletion on request explains the missing offsets that would otherwise count as expired.
    rule!(deleted_offsets, Always),
    rule!(expired_offsets, Always),
    // Each turn of a loop would otherwise count as a change of topics.
    rule!(loop_in_excerpt, WithoutCause),
    rule!(metadata_change, Always),
    // An added partition takes its confidence from the reported change of metadata.
    rule!(added_partition, Always),
    // A client that never joined gets the errors of an evicted member.
    rule!(outside_commit, Always),
    // A member that any fault above has removed gets these errors too.
    rule!(eviction, Always),
    rule!(member_error, Always),
    rule!(stated_case, Always),
    rule!(stale_epoch, Always),
    // A leave that follows from a fault must not count towards the patterns of leaves and joins.
    rule!(leave_after_fault, Always),
    rule!(leave_and_return, Always),
    rule!(unlogged_timeout, Always),
    rule!(churn, Always),
    // Every cause above raises the generation, so a loop is what remains.
    rule!(forced_rebalance, Always),
    rule!(rebalance_loop, WithoutCause),
    // Connections also fail when a coordinator does or a process was paused.
    rule!(broker_connection, Always),
    // These lines show what a long rebalance waited for.
    rule!(pending_member, WithoutCause),
    rule!(unserved_rebalance, WithoutCause),
    // These infer a restart from the times and ids of joins, which any other cause disturbs.
    rule!(slow_first_join, WithoutCause),
    rule!(killed_process, WithoutCause),
    // All causes are known now. The remaining lines are consequences, unexplained or harmless.
    rule!(transient_failure, Always),
    rule!(remaining_error, Always),
    rule!(rebalance_after_fault, Always),
    rule!(unfinished_rebalance, WithoutCause),
    rule!(rebalance_storm, WithoutCause),
    rule!(high_generation, WithoutCause),
    rule!(stopped_consumer, WithoutCause),
    rule!(kaas_controller, Always),
    rule!(two_controllers, Always),
    rule!(harmless_line, Always),
];

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    for rule in PRECEDENCE {
        if rule.when == Always || group.findings.is_empty() {
            group.rule = rule.name;
            (rule.apply)(group, cluster);
        }
    }
}

/// The names of the rules, in the order of their precedence.
pub fn rule_names() -> impl Iterator<Item = &'static str> {
    PRECEDENCE.iter().map(|rule| rule.name)
}
