//! Exports the listed groups as CSV, JSON or Markdown.

use std::rc::Rc;

use orrery::analysis::comparison::{Comparison, GroupComparison, Location, OwnershipSource};
use serde_json::json;
use yew::prelude::*;

use super::filter::Filter;
use super::list::COLUMNS;
use super::sources::{Sources, other_rules};
use super::summary::{Compared, describe};
use super::{Kind, offsets, snapshots};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::app::share::csv::Table;
use crate::app::share::markdown::{escape, table_head, table_row};
use crate::platform::browser;
use crate::views::plan::Report;
use crate::views::plan::parts::download_button;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// All moves of the comparison that the options select.
pub async fn write(
    report: Report,
    kind: Kind,
    document: &Document,
    options: &Options,
    task: &Task,
) -> TaskResult<String> {
    let sources = match kind {
        Kind::Versions => Sources::versions(document),
        Kind::Rules => Sources::rules(document, other_rules(document, options)),
        Kind::Snapshots => {
            let loaded = snapshots::load(&snapshots::wanted(options), task).await?;
            Some(snapshots::sources(document, &loaded))
        }
    };
    let sources = sources.ok_or_else(|| t(keys::PLAN_KAAS_ONLY))?;
    let chosen = sources
        .chosen(options)
        .ok_or_else(|| t(kind.empty_state().0))?;
    let sides = chosen.map(|index| sources.all[index].clone());
    let compared = Compared::new(document, &sides, task).await?;
    let groups = compared.comparison.groups.iter();
    let rows: Vec<_> = groups
        .filter(|group| Filter::MOVED.includes(group))
        .cloned()
        .collect();
    Ok(match report {
        Report::Markdown => markdown(&compared, &rows),
        Report::Csv => csv(&compared, &rows),
    })
}

pub fn buttons(compared: &Same<Compared>, rows: &Rc<Vec<GroupComparison>>) -> Html {
    let writer = |write: fn(&Compared, &[GroupComparison]) -> String| {
        let (compared, rows) = (compared.clone(), rows.clone());
        move || write(&compared, &rows)
    };
    let copied = writer(markdown);
    html! {
        <>
            { download_button("CSV", "moves.csv", "text/csv", writer(csv)) }
            { download_button("JSON", "moves.json", "application/json", writer(json)) }
            { download_button("Markdown", "moves.md", "text/markdown", writer(markdown)) }
            <button type="button" class="btn small" onclick={move |_| browser::copy(copied())}>{ ui::icon("copy") }{ t(keys::PLAN_COPY_MARKDOWN) }</button>
        </>
    }
}

fn csv(compared: &Compared, rows: &[GroupComparison]) -> String {
    let comparison = &compared.comparison;
    let mut table = Table::new(&[
        "groupId",
        "from",
        "to",
        "tierBefore",
        "tierAfter",
        "epochBefore",
        "epochAfter",
        "rule",
        "reason",
    ]);
    let epoch = |source: OwnershipSource| {
        source
            .epoch
            .map_or_else(String::new, |epoch| epoch.to_string())
    };
    for group in rows {
        let moved = comparison.move_of(group);
        table.row(&[
            &*group.id,
            broker(comparison, group.from),
            broker(comparison, group.to),
            group.was.tier.as_str(),
            group.is.tier.as_str(),
            &epoch(group.was),
            &epoch(group.is),
            moved.map_or("", |moved| moved.rule.as_str()),
            &moved.map_or_else(String::new, |moved| tell(&moved.reason)),
        ]);
    }
    table.finish()
}

/// The moves with the names that `kaas-orrery diff --format json` gives them.
fn json(compared: &Compared, rows: &[GroupComparison]) -> String {
    let comparison = &compared.comparison;
    let only = |end: fn(&GroupComparison) -> Location| -> Vec<&str> {
        let groups = rows.iter().filter(|group| end(group) == Location::Unknown);
        groups.map(|group| &*group.id).collect()
    };
    let moved = rows.iter().filter_map(|group| comparison.move_of(group));
    let moved = moved.map(|moved| {
        json!({
            "groupId": moved.group_id,
            "from": moved.from,
            "to": moved.to,
            "code": moved.reason.key.id,
            "reason": tell(&moved.reason),
            "rule": moved.rule.as_str(),
        })
    });
    let report = json!({
        "moved": moved.collect::<Vec<_>>(),
        "onlyBefore": only(|group| group.to),
        "onlyAfter": only(|group| group.from),
    });
    format!("{report:#}\n")
}

fn markdown(compared: &Compared, rows: &[GroupComparison]) -> String {
    let [before, after] = &compared.names;
    let mut blocks = vec![
        compared.answer.markdown(2, locale()),
        escape(&format!("{before} → {after}")) + "\n",
    ];
    let offsets = String::from_iter(offsets::rows(&compared.offsets).map(table_row));
    if !offsets.is_empty() {
        blocks.push(table_head(offsets::COLUMNS.map(t)) + &offsets);
    }
    let moves = rows
        .iter()
        .map(|group| describe(&compared.comparison, group));
    let moves = String::from_iter(moves.map(table_row));
    if !moves.is_empty() {
        blocks.push(table_head(COLUMNS.iter().map(|column| t(column.name))) + &moves);
    }
    blocks.join("\n")
}

fn broker(comparison: &Comparison, location: Location) -> &str {
    comparison.broker(location).map_or("", |broker| &broker.id)
}
