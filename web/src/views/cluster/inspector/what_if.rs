//! What would change the coordinator: every single act, tried in the next version.

use std::sync::Arc;

use orrery::analysis::inspect::{self, Hypothesis};
use orrery::assignment::Health;
use orrery::explain;
use yew::prelude::*;

use super::nav::Part;
use super::{Subject, section, somebody};
use crate::app::messages::{Say, keys, say, t};
use crate::app::model::UserCommand;
use crate::app::state::Action;
use crate::widgets::ui;

/// Acts and their outcomes.
#[component]
pub fn WhatIf(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let state = &shared.state;
    let found = use_memo((id.clone(), state.scene.clone()), |(id, _)| {
        let view = state.model.session().cluster().reference()?;
        let (rules, newcomer) = (state.model.rules(), state.model.next_broker());
        let now = view.owner(id).broker.map(ToOwned::to_owned);
        let trials = explain::trials(view, id, &rules, &newcomer);
        Some((inspect::outcomes(trials, now.as_deref()), now))
    });
    let Some((outcomes, now)) = &*found else {
        return Html::default();
    };
    let row = |act: &Hypothesis, to: Html, is_same: bool| {
        let content = html! {
            <>
                <span>{ words(act).html() }</span>
                { if is_same { html! { <i aria-label={t(keys::NO_CHANGE)}>{ "=" }</i> } } else { ui::icon("arrow") } }
                <b>{ to }</b>
            </>
        };
        let class = is_same.then_some("same");
        match command(act) {
            Some((command, told)) => {
                let title = say(keys::TRY_IT).name("deed", &told.text()).text();
                html! { <li {class}><button type="button" {title} onclick={shared.on(Action::Do(command))}>{ content }</button></li> }
            }
            None => html! { <li {class}><div>{ content }</div></li> },
        }
    };
    let body = html! {
        <>
            <ul class="cf">
                { for outcomes.moves.iter().map(|(act, to)| {
                    let to = if matches!(act, Hypothesis::Entry { .. }) { html! { {t(keys::ITS_BROKER)} } } else { somebody(to.as_deref()) };
                    row(act, to, false)
                }) }
            </ul>
            if !outcomes.stays.is_empty() {
                <details class="more">
                    <summary>{ ui::icon("chevr") }<span>{ match now {
                        Some(broker) => say(keys::CHANGES_LEAVE_IT).name("broker", broker),
                        None => say(keys::CHANGES_LEAVE_NOBODY),
                    }.count("count", outcomes.stays.len()).text() }</span></summary>
                    <ul class="cf">{ for outcomes.stays.iter().map(|act| row(act, somebody(now.as_deref()), true)) }</ul>
                </details>
            }
        </>
    };
    let right = html! { {t(keys::TRIED_NEXT)} };
    section(Part::WhatIf, &t(keys::WOULD_CHANGE_IT), right, body)
}

fn words(act: &Hypothesis) -> Say {
    use Health::{Alive, Dead, Draining};
    match act {
        Hypothesis::Health(broker, healths) => say(match healths.as_slice() {
            [Alive] => keys::IF_ALIVE,
            [Draining] => keys::IF_DRAINING,
            [Dead] => keys::IF_DEAD,
            [Alive, Draining] => keys::IF_ALIVE_OR_DRAINING,
            [Alive, _] => keys::IF_ALIVE_OR_DEAD,
            _ => keys::IF_DRAINING_OR_DEAD,
        })
        .name("broker", broker),
        Hypothesis::Remove(broker) => say(keys::IF_REMOVED).name("broker", broker),
        Hypothesis::Add(broker) => say(keys::IF_ADDED).name("broker", broker),
        Hypothesis::DropEntry => say(keys::IF_NO_ENTRY),
        Hypothesis::Entry { replaces: false } => say(keys::IF_ENTRY),
        Hypothesis::Entry { replaces: true } => say(keys::IF_OTHER_ENTRY),
    }
}

/// What the act is on the stage; of several healths the last one. An entry is written in the editor.
fn command(act: &Hypothesis) -> Option<(UserCommand, Say)> {
    match act {
        Hypothesis::Health(broker, healths) => {
            let health = *healths.last()?;
            let key = match health {
                Health::Alive => keys::DID_ALIVE,
                Health::Draining => keys::DID_DRAIN,
                Health::Dead => keys::DID_KILL,
            };
            let broker: Arc<str> = Arc::from(broker.as_str());
            let told = say(key).name("broker", &broker);
            Some((UserCommand::Health(broker, health), told))
        }
        Hypothesis::Remove(broker) => {
            let command = UserCommand::Remove(Arc::from(broker.as_str()));
            Some((command, say(keys::DID_REMOVE).name("broker", broker)))
        }
        Hypothesis::Add(broker) => {
            let command = UserCommand::Add(broker.clone());
            Some((command, say(keys::DID_ADD).name("broker", broker)))
        }
        Hypothesis::DropEntry | Hypothesis::Entry { .. } => None,
    }
}
