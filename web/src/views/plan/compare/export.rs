//! The listed groups as a file or on the clipboard: CSV, a Markdown table, JSON.

use orrery::analysis::comparison::{Comparison, GroupComparison, Location, OwnershipSource};
use orrery::ownership::Tier;
use serde_json::json;
use yew::prelude::*;

use super::{Found, headline, sentences};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::share::csv::Table;
use crate::app::state::{Action, Notice};
use crate::app::{Shared, names};
use crate::platform::browser;
use crate::views::plan::model::comparison::Compared;
use crate::widgets::ui;

/// Buttons that hand out what the list shows.
pub fn buttons(shared: &Shared, found: &Found, rows: &[&GroupComparison]) -> Html {
    let ids: std::rc::Rc<[GroupComparison]> = rows.iter().map(|pair| (*pair).clone()).collect();
    let save = |label, name, kind, write: Write| {
        let (found, rows) = (found.clone(), ids.clone());
        save(label, name, kind, ids.is_empty(), move || {
            write(&found.0, &rows)
        })
    };
    let copy = {
        let (found, rows, dispatch) = (found.clone(), ids.clone(), shared.dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            let (text, dispatch) = (markdown(&found.0, &rows), dispatch.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let done = browser::copy(&text).await;
                let key: Key = if done {
                    keys::COMPARE_COPIED
                } else {
                    keys::COMPARE_NOT_COPIED
                };
                dispatch.dispatch(Action::Notice(Some(Notice {
                    error: !done,
                    text: t(key),
                })));
            });
        })
    };
    html! {
        <>
            { save("CSV", "moves.csv", "text/csv", csv) }
            { save("JSON", "moves.json", "application/json", json) }
            { save("Markdown", "moves.md", "text/markdown", markdown) }
            <button type="button" class="btn sm" disabled={ids.is_empty()} onclick={copy}>{ ui::icon("copy") }{ t(keys::COMPARE_COPY) }</button>
        </>
    }
}

/// A button that hands out a list as a file.
pub fn save(
    label: &'static str,
    name: &'static str,
    kind: &'static str,
    disabled: bool,
    write: impl Fn() -> String + 'static,
) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| browser::save(name, kind, &write()));
    let title = say(keys::COMPARE_SAVE).name("format", label).text();
    html! { <button type="button" class="btn sm" aria-label={title.clone()} {title} {disabled} {onclick}>{ ui::icon("export") }{ label }</button> }
}

type Write = fn(&Compared, &[GroupComparison]) -> String;

/// One line a group, with English column names: a program reads it.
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
    let epoch = |held: OwnershipSource| {
        held.epoch
            .map_or_else(String::new, |epoch| epoch.to_string())
    };
    for pair in rows {
        let moved = comparison.move_of(pair);
        table.row(&[
            &*pair.id,
            broker(comparison, pair.from),
            broker(comparison, pair.to),
            pair.was.tier.as_str(),
            pair.is.tier.as_str(),
            &epoch(pair.was),
            &epoch(pair.is),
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
        let pairs = rows.iter().filter(|pair| end(pair) == Location::Unknown);
        pairs.map(|pair| &*pair.id).collect()
    };
    let moved = rows.iter().filter_map(|pair| comparison.move_of(pair));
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
        "onlyBefore": only(|pair| pair.to),
        "onlyAfter": only(|pair| pair.from),
    });
    format!("{report:#}\n")
}

/// A section for a review document: how many moved, why, and the list.
fn markdown(compared: &Compared, rows: &[GroupComparison]) -> String {
    let comparison = &compared.comparison;
    let [before, after] = &compared.names;
    let mut out = format!(
        "## {} → {}: {}\n\n{}\n\n",
        escaped(before),
        escaped(after),
        escaped(&headline(compared)),
        escaped(&sentences(compared).join(" ")),
    );
    let columns = [
        keys::COLUMN_GROUP,
        keys::COMPARE_BEFORE,
        keys::COMPARE_AFTER,
        keys::COLUMN_TIER,
        keys::COMPARE_REASON,
    ];
    out.push_str(&line(&columns.map(t)));
    out.push_str("|---|---|---|---|---|\n");
    let side = |spot| match spot {
        Location::Unknown => t(keys::COMPARE_NOT_THERE),
        Location::NoCoordinator => t(keys::NOBODY),
        Location::Broker(_) => broker(comparison, spot).to_owned(),
    };
    let tier = |held: OwnershipSource| match (held.tier, held.epoch) {
        (Tier::Explicit, Some(epoch)) => format!("e{epoch}"),
        (Tier::Hash, _) => t(keys::COMPARE_HASH),
        _ => "–".to_owned(),
    };
    for pair in rows {
        let moved = comparison.move_of(pair);
        out.push_str(&line(&[
            names::shown(&pair.id),
            side(pair.from),
            side(pair.to),
            format!("{} → {}", tier(pair.was), tier(pair.is)),
            moved.map_or_else(String::new, |moved| tell(&moved.reason)),
        ]));
    }
    out
}

fn line(cells: &[String]) -> String {
    let cells: Vec<String> = cells.iter().map(|cell| escaped(cell)).collect();
    format!("| {} |\n", cells.join(" | "))
}

/// Text that Markdown shows as it is.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for sign in names::visible(text).chars() {
        if "\\`*_{}[]<>|#~&".contains(sign) {
            out.push('\\');
        }
        out.push(sign);
    }
    out
}

fn broker(comparison: &Comparison, spot: Location) -> &str {
    comparison.broker(spot).map_or("", |place| &place.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;
    use crate::app::state::State;
    use crate::views::plan::model::comparison::compare;

    #[test]
    fn cells_hold_whatever_a_group_is_called() {
        assert_eq!(escaped("a|b <i>\n"), "a\\|b \\<i\\>⟨U+000A⟩");
    }

    #[test]
    fn the_example_can_be_handed_out() {
        let state = State::new(Model::demo());
        let compared = compare(&state).unwrap();
        let rows: Vec<GroupComparison> = state
            .compare
            .list
            .rows(&compared.comparison)
            .into_iter()
            .cloned()
            .collect();
        let csv = csv(&compared, &rows);
        assert_eq!(csv.lines().count(), 13);
        assert!(csv.contains(
            "\r\nlogs.router,kaas-4,kaas-0,hash,hash,,,alternate,\"Slot 3 is dead: the hash falls to alive[3 mod 3], before to alive[3 mod 4].\"\r\n"
        ), "{csv}");
        let json = json(&compared, &rows);
        let parsed = orrery::base::json::parse(&json).unwrap();
        assert_eq!(
            parsed
                .get("moved")
                .and_then(|moved| moved.as_array())
                .map(<[_]>::len),
            Some(12)
        );
        let markdown = markdown(&compared, &rows);
        assert!(
            markdown.starts_with(
                "## v41 → v42: 12 of 38 groups moved\n\n10 left kaas-1, which drains. "
            ),
            "{markdown}"
        );
        assert!(
            markdown.contains("\n| logs.router | kaas-4 | kaas-0 | hash → hash | Slot 3 is dead"),
            "{markdown}"
        );
    }
}
