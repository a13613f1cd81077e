//! A deployment comparison as Markdown or CSV, for the Share menu.

use orrery_measure::deployment::Outcome;

use super::compare;
use crate::app::messages::locale;
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::app::share::csv::Table;
use crate::tools::plan::Report;

pub async fn write(report: Report, options: &Options, task: &Task) -> TaskResult<String> {
    let comparison = compare(options, task).await?;
    Ok(match report {
        Report::Markdown => comparison.answer().markdown(2, locale()),
        Report::Csv => csv(&comparison.outcomes),
    })
}

fn csv(outcomes: &[Outcome]) -> String {
    let mut table = Table::new(&[
        "protocol",
        "recovered",
        "error",
        "unconsumedMs",
        "worstPartitionMs",
        "rebalances",
        "revoked",
        "moved",
        "minUnconsumedMs",
        "maxUnconsumedMs",
        "staticMembers",
        "repeatedRecords",
    ]);
    for outcome in outcomes {
        table.row(&[
            outcome.protocol.as_str(),
            &outcome.recovered.to_string(),
            outcome.error.unwrap_or_default(),
            &outcome.unconsumed_ms.to_string(),
            &outcome.worst_partition_ms.to_string(),
            &outcome.rebalances.to_string(),
            &outcome.revoked.to_string(),
            &outcome.moved.to_string(),
            &outcome.min_unconsumed_ms.to_string(),
            &outcome.max_unconsumed_ms.to_string(),
            &outcome.static_members.to_string(),
            &outcome.repeated_records().map_or(String::new(), |count| count.to_string()),
        ]);
    }
    table.finish()
}
