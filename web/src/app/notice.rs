//! The bar below the header that reports errors and finished actions.

use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::signal::{Signal, use_signal};
use crate::platform::dom;
use crate::widgets::ui;

#[derive(Clone, PartialEq)]
struct Notice {
    is_error: bool,
    text: String,
}

thread_local! {
    static NOTICE: Signal<Option<Notice>> = Signal::default();
}

/// Shows a confirmation or a hint.
pub fn info(text: String) {
    NOTICE.with(|notice| {
        notice.set(Some(Notice {
            is_error: false,
            text,
        }))
    });
}

/// Shows an error, which screen readers announce at once.
pub fn error(text: String) {
    NOTICE.with(|notice| {
        notice.set(Some(Notice {
            is_error: true,
            text,
        }))
    });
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
            if let Some(Notice { is_error, text }) = notice {
                <div class={classes!("notice", is_error.then_some("err"))} role={if is_error { "alert" } else { "status" }}>
                    { ui::icon(if is_error { "err" } else { "info" }) }
                    <p class="grow">{ text }</p>
                    <button type="button" class="btn small ghost icon" aria-label={t(keys::SHELL_DISMISS)} {onclick}>{ ui::icon("x") }</button>
                </div>
            }
        </div>
    }
}
