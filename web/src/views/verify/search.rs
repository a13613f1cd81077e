//! Explores kaas' rules and then each variant, in slices that keep the page responsive.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Date;
use orrery::protocol::design::{Choice, Design, proposed_variants};
use orrery::verify::explore::{Bounds, Report, variants};
use orrery::verify::search::{self, Subject};
use yew::prelude::*;

use crate::platform::browser;

const SLICE_MS: f64 = 20.0;

/// A column of one of the two tables: kaas, or kaas with one change.
pub type Column = (Subject, Option<Choice>);

/// kaas, and then the variants that bear on the subject: the proposed repairs of lost offsets, or the faulty variants.
pub fn columns(subject: Subject) -> Vec<Column> {
    let is_about_offsets = |(rule, variant): &Choice| {
        Design::only(rule, variant)
            .is_some_and(|design| Subject::Ownership.noticed(design).is_kaas())
    };
    let changes = match subject {
        Subject::Offsets => Vec::from_iter(proposed_variants().filter(is_about_offsets)),
        Subject::Ownership => variants().collect(),
    };
    let all = [None].into_iter().chain(changes.into_iter().map(Some));
    all.map(|change| (subject, change)).collect()
}

#[derive(Default)]
pub struct Search {
    running: Option<Running>,
    reports: Vec<(Column, Report)>,
    /// The column whose report is incomplete because the search was stopped.
    pub stopped: Option<Column>,
}

struct Running {
    bounds: Bounds,
    column: Column,
    search: search::Search,
}

impl Search {
    pub fn start(bounds: Bounds) -> Self {
        let mut search = Self::default();
        search.running = search.next_column(bounds);
        search
    }

    pub fn stop(&mut self) {
        if let Some(running) = self.running.take() {
            self.reports.push((running.column, running.search.searched().report));
            self.stopped = Some(running.column);
        }
    }

    pub fn report(&self, column: Column) -> Option<&Report> {
        let found = self.reports.iter().find(|(own, _)| *own == column);
        found.map(|(_, report)| report)
    }

    /// The complete reports on kaas' own rules, in the order of [`Subject::ALL`].
    pub fn of_kaas(&self) -> Option<[&Report; 2]> {
        let complete = |subject| {
            self.report((subject, None))
                .filter(|_| self.stopped != Some((subject, None)))
        };
        let [offsets, ownership] = Subject::ALL.map(complete);
        Some([offsets?, ownership?])
    }

    /// The column that is being searched, and the number of its states so far.
    pub fn progress(&self) -> Option<(Column, u32)> {
        let running = self.running.as_ref()?;
        Some((running.column, running.search.states()))
    }

    /// kaas' own rules come first in both tables, because the headline waits for them.
    fn next_column(&self, bounds: Bounds) -> Option<Running> {
        let mut all = Subject::ALL.map(columns).concat();
        all.sort_by_key(|(_, change)| change.is_some());
        let column @ (subject, change) = *all.get(self.reports.len())?;
        let design = change.map_or(Some(Design::default()), |(rule, variant)| {
            Design::only(rule, variant)
        })?;
        let search = search::Search::new(subject, design, bounds).ok()?;
        Some(Running {
            bounds,
            column,
            search,
        })
    }

    fn run_slice(&mut self) {
        let deadline = Date::now() + SLICE_MS;
        while let Some(running) = self.running.as_mut().filter(|_| Date::now() < deadline) {
            match running.search.advance() {
                Ok(true) => {}
                Ok(false) => {
                    let bounds = running.bounds;
                    self.reports.push((running.column, running.search.searched().report));
                    self.running = self.next_column(bounds);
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
pub fn use_search(bounds: Bounds, is_shown: bool) -> (Rc<RefCell<Search>>, UseForceUpdateHandle) {
    thread_local! {
        static SEARCH: Rc<RefCell<Search>> = Rc::default();
    }
    let (search, handle) = (SEARCH.with(Rc::clone), use_force_update());
    if is_shown && search.borrow().reports.is_empty() && search.borrow().running.is_none() {
        search.replace(Search::start(bounds));
    }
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
