//! The tables of guarantees by rule variant, and their counterexamples.

use std::cell::RefCell;
use std::rc::Rc;

use orrery_model::base::messages::grouped;
use orrery_model::protocol::rules::Rules;
use orrery_session::review::Picture;
use orrery_verify::counterexample::Trade;
use orrery_verify::explore::{Bounds, Verdict};
use orrery_verify::offsets::situation::{Outcome, Situation, Table};
use orrery_verify::search::Subject;
use orrery_verify::sequence::{chosen_name, design_name};
use yew::prelude::*;

use super::VerifyProps;
use super::search::{Column, Search};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::widgets::choice::Choice;
use crate::widgets::picture::{self, EventsDialog, counterexample_dialog};
use crate::widgets::same::Same;

/// The URL parameter, label, default and maximum of each bound.
const BOUNDS: [(&str, Key, u32, u32); 3] = [
    ("brokers", keys::VERIFY_BROKERS, 3, 3),
    ("groups", keys::VERIFY_GROUPS, 2, 2),
    ("depth", keys::VERIFY_DEPTH, 6, 9),
];
/// Each state takes about 60 bytes.
const STATES_MAX: u32 = 2_000_000;

/// The dialog of a cell. It is made once, because the view renders again after each slice of the search.
pub type Opened = Option<Html>;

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

/// How many guarantees kaas breaks, or how the document's design changes that.
pub fn headline(search: &Search) -> String {
    let Some([kaas, own]) = search.compared() else {
        return t(keys::VERIFY_TITLE);
    };
    let (trade, verdicts) = (
        Trade::of(own, kaas),
        kaas.iter().flat_map(|own| &own.report.verdicts),
    );
    let is_kaas = Subject::ALL
        .iter()
        .all(|subject| search.chosen(*subject).1.is_kaas());
    say(if is_kaas {
        keys::VERIFY_BROKEN
    } else {
        keys::VERIFY_TRADE
    })
    .count(
        "broken",
        verdicts
            .clone()
            .filter(|verdict| !verdict.steps.is_empty())
            .count(),
    )
    .count("count", verdicts.count())
    .count("repaired", trade.repaired().len())
    .count("more", trade.broken().len())
    .text()
}

/// What all cells need.
struct Matrix<'a> {
    props: &'a VerifyProps,
    search: &'a Rc<RefCell<Search>>,
    offsets: &'a Table,
    on_open: Callback<Opened>,
}

pub fn invariants(
    props: &VerifyProps,
    (search, update): &(Rc<RefCell<Search>>, UseForceUpdateHandle),
    offsets: &Table,
    opened: &UseStateHandle<Opened>,
) -> Html {
    let setter = opened.setter();
    let on_open = Callback::from(move |dialog| setter.set(dialog));
    let matrix = Matrix {
        props,
        search,
        offsets,
        on_open,
    };
    let (values, is_running) = (values(props), search.borrow().progress().is_some());
    let toggle = {
        let (search, update, bounds) = (search.clone(), update.clone(), bounds(props));
        let chosen = props.design;
        move |_| {
            match is_running {
                true => search.borrow_mut().stop(),
                false => drop(search.replace(Search::start(bounds, chosen))),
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
                <p role="status">{ (search.stopped.is_some() && search.compared().is_none()).then(|| t(keys::VERIFY_STOPPED_EARLY)) }</p>
            </div>
            for (subject, title) in Subject::ALL.into_iter().zip([keys::VERIFY_OFFSETS, keys::VERIFY_OWNERSHIP]) {
                <h2>{ t(title) }</h2>
                <p role="status" class="verify-summary">{ summary(&search, subject) }</p>
                <div class="card verify-table" tabindex="0" role="region" aria-label={t(title)}>{ matrix.table(subject) }</div>
            }
            <p class="hint">{ t(keys::VERIFY_LEGEND) }</p>
            { Option::clone(opened) }
        </>
    }
}

fn summary(search: &Search, subject: Subject) -> Option<String> {
    let report = &search.finished((subject, Rules::default()))?.report;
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

fn verdict<'s>(search: &'s Search, column: Column, id: &str) -> Option<&'s Verdict> {
    let mut verdicts = search.searched(column)?.report.verdicts.iter();
    verdicts.find(|verdict| verdict.invariant == id)
}

impl Matrix<'_> {
    fn table(&self, subject: Subject) -> Html {
        let search = self.search.borrow();
        let columns = search.columns(subject).into_iter();
        let class = |column: Column| {
            classes!((column == search.chosen(subject) && !column.1.is_kaas()).then_some("chosen"))
        };
        let heading = |column @ (_, design): Column| match column == search.chosen(subject) {
            true => chosen_name(design),
            false => design_name(design),
        };
        let states = |column| {
            let running = search.progress().filter(|(own, _)| *own == column);
            (search.searched(column).map(|own| own.report.states))
                .or(running.map(|(_, states)| states))
        };
        let mut rows = subject.guarantees();
        if subject == Subject::Ownership {
            let kaas = (subject, Rules::default());
            rows.sort_by_key(|(id, _)| {
                verdict(&search, kaas, id).is_none_or(|own| own.steps.is_empty())
            });
        }
        html! {
            <table class="table">
                <thead><tr>
                    <th scope="col">{ t(keys::VERIFY_INVARIANT) }</th>
                    for column in columns.clone() { <th scope="col" class={class(column)}>{ tell(&heading(column)) }</th> }
                </tr></thead>
                <tbody>
                    for (id, sentence) in rows {
                        <tr>
                            <th scope="row">{ tell(&Situation::of(id).map_or(sentence, Situation::question)) }</th>
                            for column in columns.clone() { <td class={class(column)}>{ self.cell(column, id) }</td> }
                        </tr>
                    }
                </tbody>
                <tfoot><tr>
                    <th scope="row">{ t(keys::VERIFY_STATES) }</th>
                    for column in columns { <td class={classes!("dim", class(column))}>{ states(column).map_or_else(|| "–".to_owned(), |count| grouped(count.into())) }</td> }
                </tr></tfoot>
            </table>
        }
    }

    /// A loss in the review's table needs no search, but "kept" waits for it.
    fn cell(&self, column @ (subject, design): Column, id: &'static str) -> Html {
        let search = self.search.borrow();
        let own = self
            .offsets
            .columns
            .iter()
            .find(|own| subject.noticed(own.design) == design);
        let outcome = own
            .zip(Situation::of(id))
            .and_then(|(own, situation)| own.outcome(situation));
        let is_broken = verdict(&search, column, id).map(|verdict| !verdict.steps.is_empty());
        let undecided = |key| html! { <span class="dim">{ t(key) }</span> };
        match (outcome, is_broken) {
            (Some(outcome), _) if outcome.loss.is_some() => self.outcome(outcome),
            (_, Some(true)) => self.broken(column, id),
            (_, None)
                if search
                    .progress()
                    .is_some_and(|(running, _)| running == column) =>
            {
                undecided(keys::VERIFY_RUNNING)
            }
            (_, None) => undecided(keys::VERIFY_NOT_RUN),
            _ if search.stopped == Some(column) => undecided(keys::VERIFY_STOPPED),
            (Some(outcome), _) => self.outcome(outcome),
            (None, _) => html! { <span class="verify-holds">{ t(keys::VERIFY_HOLDS) }</span> },
        }
    }

    fn outcome(&self, outcome: &Outcome) -> Html {
        let (own, on_close) = (outcome.clone(), self.on_open.reform(|()| None));
        let onclick = self.on_open.reform(move |_| {
            let picture = Same::new(Picture::of_outcome(&own)?);
            Some(html! { <EventsDialog {picture} on_close={&on_close} /> })
        });
        html! { <button type="button" {onclick}>{ picture::outcome(outcome) }</button> }
    }

    fn broken(&self, column @ (subject, _): Column, id: &'static str) -> Html {
        let (search, on_close) = (self.search.clone(), self.on_open.reform(|()| None));
        let on_play = self.props.open_scenario();
        let onclick = self.on_open.reform(move |_| {
            let search = search.borrow();
            let other = if column.1.is_kaas() { search.chosen(subject) } else { (subject, Rules::default()) };
            let found = search.searched(column)?.counterexample(id, search.finished(other))?;
            let play = found.verdict.scenario.clone().map(|text| {
                let onclick = on_play.reform(move |_| text.clone().into());
                html! { <button type="button" class="link" {onclick}>{ t(keys::DESIGN_PLAY) }</button> }
            });
            Some(counterexample_dialog(&found, play.unwrap_or_default(), on_close.clone()))
        });
        html! { <button type="button" {onclick}><span class="outcome lost">{ t(keys::VERIFY_VIOLATED) }</span></button> }
    }
}
