//! The tables of guarantees by rule variant, and their counterexamples.

use std::cell::RefCell;
use std::rc::Rc;

use orrery::base::messages::grouped;
use orrery::scenario::variant_name;
use orrery::verify::explore::{Bounds, Verdict};
use orrery::verify::search::Subject;
use yew::prelude::*;

use super::search::{Column, Search, columns};
use super::{VerifyProps, counterexample};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::widgets::choice::Choice;
use crate::widgets::panel::Dialog;
use crate::widgets::ui;

/// The URL parameter, label, default and maximum of each bound.
const BOUNDS: [(&str, Key, u32, u32); 3] = [
    ("brokers", keys::VERIFY_BROKERS, 3, 3),
    ("groups", keys::VERIFY_GROUPS, 2, 2),
    ("depth", keys::VERIFY_DEPTH, 6, 9),
];
/// Each state takes about 60 bytes.
const STATES_MAX: u32 = 2_000_000;

/// A column and a row of the table.
pub type Cell = (Column, usize);

fn values(props: &VerifyProps) -> [u32; 3] {
    BOUNDS.map(|(name, _, default, max)| props.options.parse(name).unwrap_or(default).clamp(1, max))
}

pub fn bounds(props: &VerifyProps) -> Bounds {
    let [brokers, groups, depth] = values(props);
    Bounds {
        brokers,
        groups,
        depth,
        states: STATES_MAX,
    }
}

/// Leads with the guarantees that kaas' own rules break.
pub fn headline(props: &VerifyProps, search: &Search) -> (String, Html) {
    let Some(reports) = search.of_kaas() else {
        return (t(keys::VERIFY_TITLE), t(keys::VERIFY_LEAD).into());
    };
    let verdicts = reports.into_iter().flat_map(|report| &report.verdicts);
    let broken = verdicts.clone().filter(|verdict| !verdict.steps.is_empty());
    let title = say(keys::VERIFY_BROKEN)
        .count("broken", broken.clone().count())
        .count("count", verdicts.count())
        .text();
    let violations = Vec::from_iter(broken.map(|verdict| html! {
        <span class="verify-violation">
            <b>{ say(keys::VERIFY_DOES_NOT_HOLD).arg("invariant", tell(&verdict.sentence)).text() }</b>{ " " }
            if verdict.scenario.is_some() {
                <button type="button" class="link" onclick={counterexample::presenter(props, verdict)}>{ t(keys::VERIFY_SHOW) }</button>
            }
        </span>
    }));
    match violations.is_empty() {
        true => (title, t(keys::VERIFY_LEAD).into()),
        false => (title, violations.into_iter().collect()),
    }
}

pub fn invariants(
    props: &VerifyProps,
    (search, update): &(Rc<RefCell<Search>>, UseForceUpdateHandle),
    opened: &UseStateHandle<Option<Cell>>,
) -> Html {
    let on_open = Callback::from({
        let opened = opened.setter();
        move |cell| opened.set(cell)
    });
    let (values, is_running) = (values(props), search.borrow().progress().is_some());
    let toggle = {
        let (search, update, bounds) = (search.clone(), update.clone(), bounds(props));
        move |_| {
            match is_running {
                true => search.borrow_mut().stop(),
                false => drop(search.replace(Search::start(bounds))),
            }
            update.force_update();
        }
    };
    let search = search.borrow();
    html! {
        <>
            <div class="row">
                for ((name, label, _, max), value) in BOUNDS.into_iter().zip(values) {
                    <label class="row">{ t(label) }
                        <Choice label={t(label)} chosen={value.to_string()} onchange={props.set(name)}
                            options={vec![(String::new(), (1..=max).map(|number| (number.to_string(), number.to_string())).collect())]} />
                    </label>
                }
                <button type="button" class="btn primary" onclick={toggle}>{ t(if is_running { keys::VERIFY_STOP } else { keys::VERIFY_CHECK }) }</button>
                <p role="status">{ (search.stopped.is_some() && search.of_kaas().is_none()).then(|| t(keys::VERIFY_STOPPED_EARLY)) }</p>
            </div>
            for (subject, title) in Subject::ALL.into_iter().zip([keys::VERIFY_OFFSETS, keys::VERIFY_OWNERSHIP]) {
                <h2>{ t(title) }</h2>
                <p role="status" class="verify-summary">{ summary(&search, subject) }</p>
                <div class="card verify-table" tabindex="0" role="region" aria-label={t(title)}>{ table(props, &search, subject, &on_open) }</div>
            }
            <p class="hint">{ t(keys::VERIFY_LEGEND) }</p>
            if let Some((cell, verdict)) = opened.and_then(|cell| Some((cell, verdict(&search, cell)?))) {
                <Dialog title={t(keys::VERIFY_COUNTEREXAMPLE)} on_close={on_open.reform(|()| None)}>{ listed(cell.0, verdict) }</Dialog>
            }
        </>
    }
}

fn verdict(search: &Search, (column, row): Cell) -> Option<&Verdict> {
    search.report(column)?.verdicts.get(row)
}

fn summary(search: &Search, subject: Subject) -> Option<String> {
    let report = search
        .report((subject, None))
        .filter(|_| search.stopped != Some((subject, None)))?;
    let key = match subject {
        Subject::Offsets => keys::VERIFY_OFFSETS_SUMMARY,
        Subject::Ownership => keys::VERIFY_SUMMARY,
    };
    let hold = report
        .verdicts
        .iter()
        .filter(|verdict| verdict.steps.is_empty())
        .count();
    let text = say(key)
        .count("hold", hold)
        .count("count", report.verdicts.len());
    Some(
        text.count("states", report.states)
            .count("depth", report.levels.len().saturating_sub(1))
            .text(),
    )
}

/// The heading of a column, and the setting that selects its variant in a scenario.
fn column_name((_, change): Column) -> (String, Option<String>) {
    match change {
        Some((rule, variant)) => (
            tell(&variant_name(rule, variant)),
            Some(format!("{rule}: {variant}")),
        ),
        None => (t(keys::VERIFY_KAAS), None),
    }
}

fn table(
    props: &VerifyProps,
    search: &Search,
    subject: Subject,
    on_open: &Callback<Option<Cell>>,
) -> Html {
    let columns = columns(subject).into_iter();
    let states = |column| {
        let running = search.progress().filter(|(own, _)| *own == column);
        (search.report(column).map(|report| report.states)).or(running.map(|(_, states)| states))
    };
    let mut rows: Vec<_> = subject.guarantees().into_iter().enumerate().collect();
    rows.sort_by_cached_key(|(row, _)| {
        verdict(search, ((subject, None), *row)).is_none_or(|verdict| verdict.steps.is_empty())
    });
    html! {
        <table class="table">
            <thead><tr>
                <th scope="col">{ t(keys::VERIFY_INVARIANT) }</th>
                for (name, title) in columns.clone().map(column_name) { <th scope="col" {title}>{ name }</th> }
            </tr></thead>
            <tbody>
                for (row, (_, sentence)) in rows {
                    <tr>
                        <th scope="row">{ tell(&sentence) }</th>
                        for column in columns.clone() { <td>{ cell(props, search, (column, row), on_open) }</td> }
                    </tr>
                }
            </tbody>
            <tfoot><tr>
                <th scope="row">{ t(keys::VERIFY_STATES) }</th>
                for column in columns { <td class="dim">{ states(column).map_or_else(|| "–".to_owned(), |count| grouped(count.into())) }</td> }
            </tr></tfoot>
        </table>
    }
}

fn cell(
    props: &VerifyProps,
    search: &Search,
    (column, row): Cell,
    on_open: &Callback<Option<Cell>>,
) -> Html {
    let steps = |column| verdict(search, (column, row)).map(|verdict| verdict.steps.len());
    let undecided = |key| html! { <span class="dim">{ t(key) }</span> };
    match steps(column) {
        None if search
            .progress()
            .is_some_and(|(running, _)| running == column) =>
        {
            undecided(keys::VERIFY_RUNNING)
        }
        None => undecided(keys::VERIFY_NOT_RUN),
        Some(0) if search.stopped == Some(column) => undecided(keys::VERIFY_STOPPED),
        Some(0) => html! { <span class="verify-holds">{ t(keys::VERIFY_HOLDS) }</span> },
        Some(count) => {
            let (class, icon, title) = if steps((column.0, None)).is_some_and(|count| count > 0) {
                ("warn", "warn", keys::VERIFY_VIOLATED_IN_KAAS)
            } else {
                ("err", "x", keys::VERIFY_VIOLATED)
            };
            let onclick =
                match verdict(search, (column, row)).filter(|verdict| verdict.scenario.is_some()) {
                    Some(verdict) => counterexample::presenter(props, verdict),
                    None => on_open.reform(move |_| Some((column, row))),
                };
            html! {
                <button type="button" class={classes!("pill", class)} title={t(title)} {onclick}>
                    { ui::icon(icon) }{ say(keys::VERIFY_STEPS).count("count", count).text() }
                </button>
            }
        }
    }
}

/// A counterexample that no scenario can show.
fn listed(column: Column, verdict: &Verdict) -> Html {
    let (name, setting) = column_name(column);
    html! {
        <>
            <p><b>{ tell(&verdict.sentence) }</b></p>
            <p>{ say(keys::VERIFY_SHORTEST).arg("rules", name).text() }{ " " }<code>{ setting }</code></p>
            <ol class="verify-steps">for step in &verdict.steps { <li>{ tell(step) }</li> }</ol>
            <p class="hint">{ t(keys::VERIFY_NO_SCENARIO) }</p>
        </>
    }
}
