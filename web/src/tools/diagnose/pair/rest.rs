//! What the answer and the figure leave out, as lines.

use orrery_analysis::difference::overview::Overview;
use orrery_measure::answer::Tone;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use yew::prelude::*;

use crate::app::messages::{keys, say, t, tell};
use crate::widgets::listing::{Listing, ROWS_MAX, more};
use crate::widgets::same::Same;
use crate::widgets::summary::Line;
use crate::widgets::ui;

const NAMES_MAX: usize = 5;

pub fn lines(overview: &Same<Overview>) -> Html {
    let line = |tone: Tone, title: String, detail: String, children: Html| {
        html! { <Line key={title.clone()} {tone} title={title.clone()} {detail} {children} /> }
    };
    let tables = listings(overview).map(|(tone, listing)| {
        let mut groups = Vec::from_iter(listing.rows().take(ROWS_MAX).map(|row| row[0].clone()));
        groups.dedup();
        if groups.len() > NAMES_MAX || listing.count > ROWS_MAX {
            groups.truncate(NAMES_MAX);
            groups.push("…".to_owned());
        }
        let names = groups.join(", ");
        (tone, listing.title.clone(), names, listing.html())
    });
    let statements = overview.statements.iter().map(|statement| {
        let items = texts(&statement.items);
        let body = items
            .first()
            .map(|_| html! { for item in &items { <p>{ ui::sentence(item, false) }</p> } });
        let first = items.into_iter().next().unwrap_or_default();
        (statement.tone, tell(&statement.title), first, body.unwrap_or_default())
    });
    let mut all = Vec::from_iter(tables.chain(statements));
    all.order_by_key(|(tone, ..)| *tone as u8);
    html! { for (tone, title, detail, body) in all { { line(tone, title, detail, body) } } }
}

fn texts(items: &[Message]) -> Vec<String> {
    let more = (items.len() > ROWS_MAX).then(|| more(items.len()));
    items.iter().take(ROWS_MAX).map(tell).chain(more).collect()
}

fn listings(overview: &Same<Overview>) -> impl Iterator<Item = (Tone, Listing)> {
    let (moves, overview) = (Listing::of_moves(overview.moves.clone()), overview.clone());
    let count = overview.offsets.lost.len() + overview.offsets.reset.len();
    let offsets = Listing {
        title: say(keys::PAIR_OFFSETS).count("count", count).text(),
        file: "changes.csv",
        columns: &[
            keys::CLUSTER_COLUMN_GROUP,
            keys::PAIR_PARTITION,
            keys::PAIR_BEFORE,
            keys::PAIR_AFTER,
        ],
        count,
        // An offset has no separators, so that it can be pasted into a command.
        row: Callback::from(move |index: usize| {
            let (lost, reset) = (&overview.offsets.lost, &overview.offsets.reset);
            let row = lost.get(index).unwrap_or_else(|| &reset[index - lost.len()]);
            let [before, after] = [Some(row.before), row.after]
                .map(|offset| offset.map_or_else(|| t(keys::PLAN_NONE), |at| at.to_string()));
            let partition = format!("{}-{}", row.topic, row.partition);
            vec![row.group_id.to_string(), partition, before, after]
        }),
    };
    let all = [(Tone::Error, offsets), (Tone::Neutral, moves)];
    all.into_iter().filter(|(_, listing)| listing.count > 0)
}
