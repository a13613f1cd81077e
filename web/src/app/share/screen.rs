//! What the mounted view offers to Share, so that an export is made from the values on screen.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use orrery_figure::Palette;
use orrery_session::Session;
use yew::prelude::*;

use crate::app::progress::{Task, TaskResult};
use crate::platform::browser;
use crate::tools::{Entry, ShownStep};

/// How long an export waits before it looks again whether the view has its results.
const POLL_MS: u32 = 50;

thread_local! {
    static SCREEN: RefCell<Screen> = const { RefCell::new(Screen::Document) };
    /// The number of parts of the view that are still computing.
    static AWAITED: Cell<usize> = const { Cell::new(0) };
}

#[derive(Clone)]
pub enum Screen {
    /// The document's own runs.
    Document,
    /// The view is still computing.
    Pending,
    /// The name of each compared run, and its session unless that is the document's.
    Compared(Vec<(String, Option<Session>)>),
    /// Tables that take the place of the runs.
    Report(Rc<dyn Report>),
    Slides(Rc<dyn Fn() -> Result<Vec<ShownStep>, String>>),
}

pub trait Report {
    /// Its title is a heading of level 3.
    fn markdown(&self) -> String;
    fn entries(&self) -> Vec<Entry>;
    /// An SVG file, unless it has no figure.
    fn image(&self, palette: Palette) -> Option<String>;
}

/// Offers what a component has rendered, until it renders again.
#[hook]
pub fn use_screen(screen: Screen) {
    use_effect(move || {
        SCREEN.set(screen);
        || SCREEN.set(Screen::Document)
    });
}

/// Makes exports wait while a part of the view is computing.
#[hook]
pub fn use_awaited(is_pending: bool) {
    use_effect_with(usize::from(is_pending), |&count| {
        AWAITED.update(|all| all + count);
        move || AWAITED.update(|all| all - count)
    });
}

/// Waits until the view has its results.
pub(super) async fn complete(task: &Task) -> TaskResult<Screen> {
    loop {
        match SCREEN.with_borrow(Screen::clone) {
            screen if !matches!(screen, Screen::Pending) && AWAITED.get() == 0 => {
                return Ok(screen);
            }
            _ => browser::sleep(POLL_MS).await,
        }
        task.check()?;
    }
}
