//! The bar below the header that reports errors and finished actions.

use std::cell::Cell;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::app::messages::{keys, say, t};
use crate::app::signal::{Signal, use_signal};
use crate::platform::dom;
use crate::widgets::ui;

#[derive(Clone, PartialEq)]
struct Notice {
    is_error: bool,
    /// Whether it goes away by itself. It then floats, so that the page does not move.
    is_brief: bool,
    text: String,
}

const BRIEF_MS: u32 = 4_000;

thread_local! {
    static EXPIRY: Cell<Option<Timeout>> = const { Cell::new(None) };
    static NOTICE: Signal<Option<Notice>> = Signal::default();
}

/// Shows a confirmation or a hint.
pub fn info(text: String) {
    NOTICE.with(|notice| notice.set(Some(Notice { is_error: false, is_brief: false, text })));
}

/// Confirms for a few seconds an action that the user may repeat.
pub fn confirm(text: String) {
    NOTICE.with(|notice| notice.set(Some(Notice { is_error: false, is_brief: true, text })));
    let expire = || NOTICE.with(|notice| notice.set(notice.get().filter(|shown| !shown.is_brief)));
    EXPIRY.set(Some(Timeout::new(BRIEF_MS, expire)));
}

/// Shows an error, which screen readers announce at once.
pub fn error(text: String) {
    NOTICE.with(|notice| notice.set(Some(Notice { is_error: true, is_brief: false, text })));
}

/// Removes the notice.
pub fn clear() {
    NOTICE.with(|notice| notice.set(None));
}

/// Shows the latest notice.
#[component]
pub fn NoticeBar() -> Html {
    let notice = use_signal(&NOTICE);
    let onclick = |_| {
        clear();
        dom::focus("main");
    };
    html! {
        <div class="notices" aria-live="polite">
            if let Some(Notice { is_error, is_brief, text }) = notice {
                <div class={classes!("notice", is_error.then_some("err"), is_brief.then_some("brief"))} role={if is_error { "alert" } else { "status" }}>
                    { ui::icon(if is_error { "err" } else { "info" }) }
                    <p class="grow">{ text }</p>
                    <button type="button" class="btn small ghost icon" aria-label={t(keys::SHELL_DISMISS)} {onclick}>{ ui::icon("x") }</button>
                </div>
            }
        </div>
    }
}

/// Names the files that were left out.
pub fn not_read(files: &[String]) -> Option<String> {
    (!files.is_empty()).then(|| say(keys::OPEN_NOT_READ).name("files", &files.join(", ")).text())
}
