//! What happens next if nobody speaks, and the way to let it happen.

use orrery::analysis::inspect::Pending;
use orrery::protocol::handler::Deadline;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{Say, keys, say, t};
use crate::app::model::UserCommand;
use crate::app::state::Action;
use crate::widgets::ui;

/// Deadlines in order.
pub fn list(shared: &Shared, next: &[Pending]) -> Html {
    let Some(first) = next.first() else {
        return html! { <p class="hint">{ t(keys::NEXT_NOTHING) }</p> };
    };
    let now = shared.state.model.now();
    let more = next.len().saturating_sub(NEXT_MAX);
    let (command, label) = match first {
        Pending::Timer(_) | Pending::Reload(_) if first.at().is_some() => {
            let ms = first.at().unwrap_or_default().saturating_sub(now);
            let label = say(keys::LET_PASS).name("seconds", &seconds(ms));
            (UserCommand::Wait(ms), label)
        }
        Pending::Reload(look) if look.version.is_none() => {
            (UserCommand::Sweep, say(keys::LET_SWEEP))
        }
        _ => (UserCommand::Read, say(keys::LET_READ)),
    };
    html! {
        <>
            <ol class="next">
                { for next.iter().take(NEXT_MAX).enumerate().map(|(at, next)| html! {
                    <li key={at}>
                        <span class="mono">{ match next.at() {
                            Some(at) => format!("+{} s", seconds(at.saturating_sub(now))),
                            None => t(keys::NEXT_READY),
                        } }</span>
                        { ui::icon(match next { Pending::Timer(_) => "clock", Pending::Reload(_) => "broom" }) }
                        <span>{ words(next).html() }</span>
                    </li>
                }) }
            </ol>
            if more > 0 { <p class="hint">{ say(keys::AND_MORE).count("count", more).text() }</p> }
            <button type="button" class="btn sm let" onclick={shared.on(Action::Do(command))}>{ ui::icon("stepf") }{ label.text() }</button>
        </>
    }
}

fn words(next: &Pending) -> Say {
    match next {
        Pending::Timer(deadline) => timer(deadline),
        Pending::Reload(look) => match look.version {
            Some(version) => say(keys::NEXT_READ)
                .name("broker", &look.broker)
                .name("version", &version.to_string()),
            None => say(keys::NEXT_SWEEP).name("broker", &look.broker),
        }
        .count("count", look.drops),
    }
}

fn timer(deadline: &Deadline) -> Say {
    let group = deadline.group.as_deref().unwrap_or_default();
    match (deadline.what, &deadline.member) {
        ("session", Some(member)) => say(keys::NEXT_SESSION).name("member", member),
        ("round", _) => say(keys::NEXT_ROUND).name("group", group),
        ("arrival", _) => say(keys::NEXT_ARRIVAL).name("broker", &deadline.broker),
        (other, _) => say(keys::NEXT_OTHER).name("what", other),
    }
}

/// With hundredths, as a person reads it.
fn seconds(ms: u64) -> String {
    format!("{}.{:02}", ms / 1000, ms % 1000 / 10)
}

/// Deadlines listed.
const NEXT_MAX: usize = 12;
