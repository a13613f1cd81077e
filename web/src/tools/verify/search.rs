//! Explores kaas' rules and then each variant, in slices that keep the page responsive.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Date;
use orrery_model::protocol::design::Rules;
use orrery_verify::counterexample::Searched;
use orrery_verify::explore::Bounds;
use orrery_verify::matrix::{Matrix, Progress};
use orrery_verify::offsets::situation::Table;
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
        let mut search = Self { bounds: Some(bounds), chosen, ..Self::default() };
        search.running = search.next_column();
        search
    }

    pub fn stop(&mut self) {
        if let Some((column, search)) = self.running.take() {
            self.searched.push((column, search.searched()));
            self.stopped = Some(column);
        }
    }

    pub const fn is_running(&self) -> bool {
        self.running.is_some()
    }

    /// The column of the document's design.
    pub fn chosen(&self, subject: Subject) -> Column {
        (subject, subject.noticed(self.chosen))
    }

    /// Both tables, as far as they have been searched.
    pub fn matrices(&self, known: &Table) -> [Matrix; 2] {
        Subject::ALL.map(|subject| {
            Matrix::new(subject, self.chosen, known, |design| self.progress((subject, design)))
        })
    }

    pub fn searched(&self, column: Column) -> Option<&Searched> {
        let found = self.searched.iter().find(|(own, _)| *own == column);
        found.map(|(_, searched)| searched)
    }

    /// The same, unless that search was stopped.
    pub fn finished(&self, column: Column) -> Option<&Searched> {
        self.searched(column).filter(|_| self.stopped != Some(column))
    }

    fn progress(&self, column: Column) -> Progress<'_> {
        match (self.searched(column), &self.running) {
            (Some(own), _) if self.stopped == Some(column) => Progress::Stopped(&own.report),
            (Some(own), _) => Progress::Finished(&own.report),
            (None, Some((own, search))) if *own == column => Progress::Running(search.states()),
            (None, _) => Progress::NotRun,
        }
    }

    /// kaas and the document's design come first, because the headline waits for them.
    fn next_column(&self) -> Option<(Column, search::Search)> {
        let all = Subject::ALL.into_iter().flat_map(|subject| {
            let designs = Matrix::designs(subject, self.chosen).into_iter();
            designs.map(move |design| (subject, design))
        });
        let open = all.filter(|column| self.searched(*column).is_none());
        let column @ (subject, design) =
            open.min_by_key(|own| (!own.1.is_kaas(), *own != self.chosen(own.0)))?;
        Some((column, search::Search::new(subject, design, self.bounds?).ok()?))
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
    // Results under other bounds are no answer for these.
    if search.borrow().bounds.is_some_and(|own| own != bounds) {
        search.replace(Search { bounds: Some(bounds), chosen, ..Search::default() });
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
