//! The tables of guarantees by rule variant, and their counterexamples.

use std::cell::RefCell;
use std::rc::Rc;

use orrery_review::Picture;
use orrery_verify::explore::Bounds;
use orrery_verify::matrix::{self, Cell, Matrix};
use orrery_verify::offsets::situation::Outcome;
use orrery_verify::search::Subject;
use yew::prelude::*;

use super::VerifyProps;
use super::case::Case;
use super::search::{Column, Search};
use crate::app::messages::{Key, keys, t, tell};
use crate::app::route::Options;
use crate::tools::picture;
use crate::tools::picture::{EventsDialog, counterexample_dialog};
use crate::widgets::choice::Choice;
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

fn values(options: &Options) -> [u32; 3] {
    BOUNDS.map(|(name, _, default, max)| options.parse(name).unwrap_or(default).clamp(1, max))
}

pub fn bounds(options: &Options) -> Bounds {
    let [brokers, groups, depth] = values(options);
    Bounds { brokers, groups, depth, states: STATES_MAX }
}

/// What all cells need.
struct Tables<'a> {
    props: &'a VerifyProps,
    search: &'a Rc<RefCell<Search>>,
    on_open: Callback<Opened>,
}

pub fn invariants(
    props: &VerifyProps,
    (search, update): &(Rc<RefCell<Search>>, UseForceUpdateHandle),
    matrices: &[Matrix],
    opened: &UseStateHandle<Opened>,
) -> Html {
    let setter = opened.setter();
    let on_open = Callback::from(move |dialog| setter.set(dialog));
    let tables = Tables { props, search, on_open };
    let (values, is_running) = (values(&props.options), search.borrow().is_running());
    let toggle = {
        let (search, update, bounds) = (search.clone(), update.clone(), bounds(&props.options));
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
                <p role="status">{ (search.stopped.is_some() && matrix::conclusion(matrices).is_none()).then(|| t(keys::VERIFY_STOPPED_EARLY)) }</p>
            </div>
            for matrix in matrices {
                <h2>{ tell(&matrix.title()) }</h2>
                <p role="status" class="verify-summary">{ matrix.summary().as_ref().map(tell) }</p>
                <div class="card verify-table" tabindex="0" role="region" aria-label={tell(&matrix.title())}>{ tables.table(matrix) }</div>
            }
            <p class="hint">{ t(keys::VERIFY_LEGEND) }</p>
            { Option::clone(opened) }
        </>
    }
}

impl Tables<'_> {
    fn table(&self, matrix: &Matrix) -> Html {
        let ([heading, states], columns) = (Matrix::labels(), &matrix.columns);
        let class = |column: &matrix::Column| classes!(column.is_marked().then_some("chosen"));
        html! {
            <table class="table">
                <thead><tr>
                    <th scope="col">{ tell(&heading) }</th>
                    for column in columns { <th scope="col" class={class(column)}>{ tell(&column.heading()) }</th> }
                </tr></thead>
                <tbody>
                    for row in &matrix.rows {
                        <tr>
                            <th scope="row">{ tell(&row.label) }</th>
                            for (column, cell) in columns.iter().zip(&row.cells) {
                                <td class={class(column)}>{ self.cell((matrix.subject, column.design), row.id, cell) }</td>
                            }
                        </tr>
                    }
                </tbody>
                <tfoot><tr>
                    <th scope="row">{ tell(&states) }</th>
                    for column in columns { <td class={classes!("dim", class(column))}>{ column.states() }</td> }
                </tr></tfoot>
            </table>
        }
    }

    fn cell(&self, column: Column, id: &'static str, cell: &Cell) -> Html {
        match cell {
            Cell::Outcome(outcome) => self.outcome(outcome),
            Cell::Broken => self.broken(column, id),
            Cell::Holds => html! { <span class="verify-holds">{ tell(&cell.text()) }</span> },
            Cell::Running | Cell::NotRun | Cell::Stopped => {
                html! { <span class="dim">{ tell(&cell.text()) }</span> }
            }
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
        let on_play = self.props.open_case();
        // A column has only the changes that bear on its subject, and the user's case keeps the others too.
        let whole = Subject::Offsets.noticed(self.props.design);
        let rules = (subject.noticed(whole) == column.1).then_some(whole);
        let onclick = self.on_open.reform(move |_| {
            let search = search.borrow();
            let other = if column.1.is_kaas() { search.chosen(subject) } else { (subject, column.1.released()) };
            let found = search.searched(column)?.counterexample(id, search.finished(other))?;
            let play = found.verdict.scenario.clone().map(|text| {
                let onclick = on_play.reform(move |_| Case { text: text.clone(), rules });
                html! { <button type="button" class="link" {onclick}>{ t(keys::DESIGN_PLAY) }</button> }
            });
            Some(counterexample_dialog(&found, play.unwrap_or_default(), on_close.clone()))
        });
        html! { <button type="button" {onclick}><span class="outcome lost">{ tell(&Cell::Broken.text()) }</span></button> }
    }
}
