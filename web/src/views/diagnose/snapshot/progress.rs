//! How far a volume has been read, what is known already, and a way to stop.

use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::platform::reading;
use crate::widgets::ui;

/// Stands over every view while a volume is being read.
pub fn progress(shared: &Shared) -> Html {
    let Some(now) = &shared.state.reading else {
        return Html::default();
    };
    let dispatch = shared.dispatch.clone();
    let cancel = Callback::from(move |_: MouseEvent| reading::cancel(&dispatch));
    let how_far = say(if now.analysing {
        keys::ANALYSING
    } else {
        keys::READING
    })
    .count("done", now.done as u64)
    .count("of", now.of as u64);
    let known = say(keys::KNOWN_SO_FAR)
        .count("errors", now.errors as u64)
        .count("warnings", now.warnings as u64);
    html! {
        <section class="prog" aria-label={t(keys::READING_VOLUME)}>
            <div class="row">
                <b>{ how_far.text() }</b>
                <span class="grow"></span>
                <button class="btn sm" onclick={cancel}>{ ui::icon("x") }{ t(keys::CANCEL) }</button>
            </div>
            <progress max={now.of.max(1).to_string()} value={now.done.to_string()} aria-label={t(keys::READING_VOLUME)}></progress>
            if now.errors + now.warnings > 0 {
                <p>{ known.text() }</p>
                <ul>{ for now.known.iter().enumerate().map(|(at, finding)| html! { <li key={at}>{ finding }</li> }) }</ul>
            }
            <span class="vh" role="status">{ t(if now.analysing { keys::ANALYSING_VOLUME } else { keys::READING_VOLUME }) }</span>
        </section>
    }
}
