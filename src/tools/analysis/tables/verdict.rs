//! Finds the facts of the verdict on admin tables.

use orrery_input::copy::{Extras, Progress};
use orrery_input::tables::Tables;
use orrery_measure::answer::GateStatus;
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use super::Totals;
use crate::detectors::kafka::lag::{self, Lag, most_lagging, without_commits};
use crate::evidence::lacking_tables::unchecked;
use crate::problem::worst_problem;
use crate::verdict::{Assessment, GroupNames, Headline, Line, Status, coverage};
use crate::volume::Problem;

pub(super) fn assess(
    tables: &Tables,
    extras: &Extras,
    totals: Totals,
    findings: &[Problem],
    lag: Option<Lag>,
    states: Vec<Problem>,
    unseen: Vec<Message>,
) -> Assessment {
    let unchecked = unchecked(tables);
    let (lagging, trend) = lagging(tables, extras, &states).unzip();
    let groups = tables.groups.iter();
    let silent = groups.filter(|(_, group)| lag::has_member_without_commits(group));
    let silent = GroupNames::new(silent.map(|(id, _)| id), quoted);
    let lagging = lagging.or(silent.clone().map(Headline::LagUnknown));
    let has_fault = totals.errors > 0 || totals.warnings > 0;
    let status = match coverage(totals.groups, &unchecked).conclude(has_fault) {
        GateStatus::Failed if totals.errors > 0 => Status::Errors,
        GateStatus::Failed => Status::Warnings,
        GateStatus::Unknown => Status::Incomplete,
        GateStatus::Passed if lagging.is_some() => Status::Inconclusive,
        GateStatus::Passed => Status::Healthy,
    };
    let mut summary = overview(tables, totals.groups, lag);
    summary.extend(trend.into_iter().flatten());
    let unreachable = extras.unreachable.iter();
    summary.extend(unreachable.map(|(id, address)| Line::Unreachable(*id, address.clone())));
    let problem = worst_problem(findings, &[]).map(Headline::Problem);
    // A stalled group is worse than any warning.
    let is_stalled = matches!(lagging, Some(Headline::Stalled { .. }));
    let problem = problem.filter(|_| totals.errors > 0 || !is_stalled);
    let headline = headline(tables, status, problem.or(lagging));
    summary.extend(match &headline {
        Headline::LagUnknown(groups) => Some(Line::NoCommits(groups.clone())),
        _ => silent.map(Line::NoCommits),
    });
    Assessment {
        upgrade: None,
        status,
        headline,
        errors: totals.errors,
        warnings: totals.warnings,
        summary,
        unchecked,
        notes: totals.infos,
        states,
        unseen,
    }
}

/// The stalled group with the largest lag, or else any with the largest, and what is known of its trend.
fn lagging(tables: &Tables, extras: &Extras, states: &[Problem]) -> Option<(Headline, Vec<Line>)> {
    let stalled = states.iter().filter_map(|state| {
        let (id, group) = tables.groups.get_key_value(state.group()?)?;
        Some((Progress::of(group)?.lag, id, lag::stalled_ms(id, group, extras)?))
    });
    let trend = |id: &str, after| match extras.earlier.get(id) {
        Some(old) => Line::Trend { group: id.to_owned(), before: old.lag, after },
        None => Line::NoTrend,
    };
    if let Some((lag, id, ms)) = stalled.max() {
        let group = id.clone();
        return Some((Headline::Stalled { group, ms }, vec![trend(id, lag), Line::CheckConsumers]));
    }
    let (id, group, lag) = most_lagging(tables)?;
    let headline =
        Headline::Lagging { group: id.to_owned(), lag, is_lower_bound: group.may_lag_more() };
    Some((headline, vec![trend(id, lag)]))
}

/// `found` is the worst problem, or else the largest lag.
fn headline(tables: &Tables, status: Status, found: Option<Headline>) -> Headline {
    let is_whole = tables.unread.is_empty() && tables.failures.is_empty();
    match found {
        Some(found) if is_whole || status == Status::Errors => found,
        Some(found) => Headline::Provisional(Box::new(found)),
        None if !tables.unread.is_empty() => Headline::TablesDamaged,
        None if !tables.failures.is_empty() => Headline::CommandFailed,
        None if status != Status::Healthy => Headline::TablesIncomplete,
        None => GroupNames::new(without_commits(tables), quoted)
            .map_or(Headline::TablesHealthy, Headline::LagUnknown),
    }
}

/// `groups` counts the ignored ones too.
fn overview(tables: &Tables, groups: u32, lag: Option<Lag>) -> Vec<Line> {
    let mut lines = vec![Line::Groups(groups)];
    lines.extend(lag.map(Line::Lag));
    if let Some(topic) = &tables.offsets_topic {
        lines.push(Line::OffsetsTopic {
            partitions: u32_of(topic.partitions.len()),
            brokers: u32_of(tables.brokers().len()),
            min_isr: topic.min_isr,
        });
    } else if !tables.listed_brokers.is_empty() {
        lines.push(Line::ListedBrokers(u32_of(tables.listed_brokers.len())));
    }
    lines.extend(skipped(tables));
    lines
}

/// The lines outside tables, which count as prose.
pub(crate) fn skipped(tables: &Tables) -> Option<Line> {
    Some(Line::Skipped {
        first: tables.skipped.first()?.clone(),
        count: u32_of(tables.skipped.len()),
    })
}
