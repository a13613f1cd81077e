//! Explores kaas' rules and then each variant, in slices that keep the page responsive.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Date;
use orrery_model::protocol::design::proposed_variants;
use orrery_model::protocol::rules::Rules;
use orrery_verify::counterexample::Searched;
use orrery_verify::explore::{Bounds, variants};
use orrery_verify::search::{self, Subject};
use yew::prelude::*;

use crate::platform::browser;

const SLICE_MS: f64 = 20.0;

/// A column of one of the two tables. Its design has only the changes that bear on the subject.
pub type Column = (Subject, Rules);

#[derive(Default)]
pub struct Search {
    /// `None` before the first search.
    bounds: Option<Bounds>,
    chosen: Rules,
    running: Option<(Column, search::Search)>,
    searched: Vec<(Column, Searched)>,
    /// The column whose report is incomplete because the search was stopped.
    pub stopped: Option<Column>,
}

impl Search {
    pub fn start(bounds: Bounds, chosen: Rules) -> Self {
        let mut search = Self {
            bounds: Some(bounds),
            chosen,
            ..Self::default()
        };
        search.running = search.next_column();
        search
    }

    pub fn stop(&mut self) {
        if let Some((column, search)) = self.running.take() {
            self.searched.push((column, search.searched()));
            self.stopped = Some(column);
        }
    }

    /// Whether every column has been searched to its end.
    pub const fn is_finished(&self) -> bool {
        self.running.is_none() && self.stopped.is_none()
    }

    /// The column of the document's design.
    pub fn chosen(&self, subject: Subject) -> Column {
        (subject, subject.noticed(self.chosen))
    }

    /// kaas, the repairs of lost offsets or else the faulty variants, and the document's design if it is none of them.
    pub fn columns(&self, subject: Subject) -> Vec<Column> {
        let only = |(rule, variant)| Rules::only(rule, variant);
        let changed = match subject {
            Subject::Offsets => Vec::from_iter(
                proposed_variants()
                    .filter_map(only)
                    .filter(|own| own.changes_offsets()),
            ),
            Subject::Ownership => variants().filter_map(only).collect(),
        };
        let all = [Rules::default()].into_iter().chain(changed);
        let mut all = Vec::from_iter(all.map(|design| (subject, design)));
        if !all.contains(&self.chosen(subject)) {
            all.push(self.chosen(subject));
        }
        all
    }

    pub fn searched(&self, column: Column) -> Option<&Searched> {
        let found = self.searched.iter().find(|(own, _)| *own == column);
        found.map(|(_, searched)| searched)
    }

    /// The same, unless that search was stopped.
    pub fn finished(&self, column: Column) -> Option<&Searched> {
        self.searched(column)
            .filter(|_| self.stopped != Some(column))
    }

    /// Both finished searches under kaas, and both under the document's design.
    pub fn compared(&self) -> Option<[[&Searched; 2]; 2]> {
        let [kaas, own] = [Rules::default(), self.chosen].map(|design| {
            let [offsets, ownership] =
                Subject::ALL.map(|own| self.finished((own, own.noticed(design))));
            Some([offsets?, ownership?])
        });
        Some([kaas?, own?])
    }

    /// The column that is being searched, and the number of its states so far.
    pub fn progress(&self) -> Option<(Column, u32)> {
        let (column, search) = self.running.as_ref()?;
        Some((*column, search.states()))
    }

    /// kaas and the document's design come first, because the headline waits for them.
    fn next_column(&self) -> Option<(Column, search::Search)> {
        let all = Subject::ALL.map(|subject| self.columns(subject)).concat();
        let open = all
            .into_iter()
            .filter(|column| self.searched(*column).is_none());
        let column @ (subject, design) =
            open.min_by_key(|own| (!own.1.is_kaas(), *own != self.chosen(own.0)))?;
        Some((
            column,
            search::Search::new(subject, design, self.bounds?).ok()?,
        ))
    }

    /// Turns to the document's design, and searches its column unless the user has stopped.
    fn choose(&mut self, chosen: Rules) {
        if std::mem::replace(&mut self.chosen, chosen) != chosen && self.stopped.is_none() {
            self.running = self.next_column();
        }
    }

    fn run_slice(&mut self) {
        let deadline = Date::now() + SLICE_MS;
        while let Some((column, search)) = self.running.as_mut().filter(|_| Date::now() < deadline)
        {
            match search.advance() {
                Ok(true) => {}
                Ok(false) => {
                    self.searched.push((*column, search.searched()));
                    self.running = self.next_column();
                }
                Err(_) => self.stop(),
            }
        }
    }
}

/// The page's search, and the means to render after changing it. The first starts by itself.
///
/// It runs one slice after each render, so it pauses while it is not shown.
#[hook]
pub fn use_search(
    bounds: Bounds,
    chosen: Rules,
    is_shown: bool,
) -> (Rc<RefCell<Search>>, UseForceUpdateHandle) {
    thread_local! {
        static SEARCH: Rc<RefCell<Search>> = Rc::default();
    }
    let (search, handle) = (SEARCH.with(Rc::clone), use_force_update());
    if is_shown && search.borrow().bounds.is_none() {
        search.replace(Search::start(bounds, chosen));
    }
    search.borrow_mut().choose(chosen);
    let update = handle.clone();
    use_effect(move || {
        let search = SEARCH.with(Rc::clone);
        let is_running = is_shown && search.borrow().running.is_some();
        let timer = is_running.then(|| {
            Timeout::new(browser::YIELD_MS, move || {
                search.borrow_mut().run_slice();
                update.force_update();
            })
        });
        move || drop(timer)
    });
    (search, handle)
}
