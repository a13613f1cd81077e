//! What is due, in order: a click lets it happen.

use yew::prelude::*;

use super::Props;
use crate::app::messages::{keys, say, t};
use crate::app::state::Action;
use crate::views::cluster::model::due::Coming;
use crate::widgets::ui;

/// The column of what is due.
pub fn column(props: &Props) -> Html {
    html! {
        <div class="list due">
            <header><h2>{ t(keys::DUE_NEXT) }</h2><b>{ orrery::base::messages::grouped(props.due.count as u64) }</b></header>
            { list(props, "") }
        </div>
    }
}

/// The rows alone, those in which a text occurs.
pub fn list(props: &Props, text: &str) -> Html {
    let due = &props.due;
    let wanted = text.trim().to_lowercase();
    let says = |next: &Coming| {
        let names = [Some(&next.broker), next.group.as_ref()];
        let mut names = names.into_iter().flatten();
        names.any(|name| name.to_lowercase().contains(&wanted))
            || next.what.text().to_lowercase().contains(&wanted)
    };
    let found = due.next.iter().enumerate();
    let found = found.filter(|(_, next)| wanted.is_empty() || says(next));
    let more = due.count.saturating_sub(due.next.len());
    html! {
        <div class="rows" tabindex="0" role="group" aria-label={t(keys::DUE_NEXT)}
            onkeydown={Callback::from(|event: KeyboardEvent| crate::app::shell::keyboard::along(&event))}>
            if due.count == 0 { <p class="hint">{ t(keys::DUE_NONE) }</p> }
            <ol class="duel">{ for found.map(|(at, next)| row(props, at, next)) }</ol>
            if more > 0 { <p class="hint">{ say(keys::DUE_MORE).count("count", more as u64).text() }</p> }
        </div>
    }
}

fn row(props: &Props, at: usize, next: &Coming) -> Html {
    let after = next.after.map_or_else(|| t(keys::DUE_READY), from_now);
    html! {
        <li key={at}>
            <button type="button" tabindex="-1" title={t(keys::DUE_LET)} onclick={props.shared.on(Action::Do(next.command.clone()))}>
                <span class="t">{ after }</span>
                { ui::icon(next.icon) }
                <span class="x"><b>{ ui::name(next.group.as_ref().unwrap_or(&next.broker)) }</b>{ " " }<span class="dim">{ next.what.html() }</span></span>
            </button>
        </li>
    }
}

/// A stretch of time as `+2.76 s`.
fn from_now(ms: u64) -> String {
    format!("+{}.{:02} s", ms / 1000, ms % 1000 / 10)
}
