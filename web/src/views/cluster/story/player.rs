//! Feeds wall-clock time to a playing document.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::platform::browser::{self, FRAME_MAX_MS};

/// Runs the playback loop, and returns the callback that plays or pauses.
///
/// With reduced motion, an action jumps to its settled state unless the user pressed Play.
#[hook]
pub fn use_player(
    document: &Document,
    on_action: &Callback<DocumentAction>,
    speed: f64,
) -> Callback<()> {
    let is_playing = document.is_playing();
    let pressed_play = use_mut_ref(|| false);
    if !is_playing {
        pressed_play.replace(false);
    }
    let is_running = is_playing && document.progress().is_none();
    let skips = is_running
        && !*pressed_play.borrow()
        && browser::prefers("(prefers-reduced-motion: reduce)");
    use_effect_with(
        (skips.then(|| document.clone()), on_action.clone()),
        |(skipped, on_action)| {
            if skipped.is_some() {
                on_action.emit(DocumentAction::Finish);
            }
        },
    );
    use_effect_with(
        (is_running && !skips, speed, on_action.clone()),
        |(ticks, speed, on_action)| {
            let ticker = ticks.then(|| Ticker::start(*speed, on_action.clone()));
            move || drop(ticker)
        },
    );
    on_action.reform(move |()| {
        pressed_play.replace(true);
        if is_playing { DocumentAction::Pause } else { DocumentAction::Play }
    })
}

/// Sends one tick per animation frame until it is dropped.
pub struct Ticker {
    speed: f64,
    on_action: Callback<DocumentAction>,
    frame: RefCell<Option<AnimationFrame>>,
}

impl Ticker {
    pub fn start(speed: f64, on_action: Callback<DocumentAction>) -> Rc<Self> {
        let ticker = Rc::new(Self { speed, on_action, frame: RefCell::default() });
        ticker.schedule(None);
        ticker
    }

    fn schedule(self: &Rc<Self>, previous_ms: Option<f64>) {
        let ticker = Rc::downgrade(self);
        self.frame.replace(Some(request_animation_frame(move |now_ms| {
            let Some(ticker) = ticker.upgrade() else {
                return;
            };
            ticker.schedule(Some(now_ms));
            if let Some(previous_ms) = previous_ms {
                let elapsed = (now_ms - previous_ms).min(FRAME_MAX_MS) * ticker.speed;
                ticker.on_action.emit(DocumentAction::Tick(elapsed.ceil() as u32));
            }
        })));
    }
}
