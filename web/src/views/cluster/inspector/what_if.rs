//! The single changes that would move the group. Each one can be tried.

use std::sync::Arc;

use orrery_model::kaas::assignment::Health::{Alive, Dead, Draining};
use orrery_session::Edit;
use orrery_session::view::inspect::{self, Hypothesis};
use yew::prelude::*;

use super::{Subject, broker_name};
use crate::app::messages::{Say, keys, say, t};
use crate::widgets::fold::Fold;
use crate::widgets::same::SameArc;

#[derive(PartialEq, Properties)]
pub struct WhatIfProps {
    pub subject: Subject,
    /// The id that an added broker would get.
    pub newcomer: String,
}

/// The changes and their results.
#[component]
pub fn WhatIf(WhatIfProps { subject, newcomer }: &WhatIfProps) -> Html {
    let outcomes =
        use_memo((SameArc(subject.run.scene().clone()), subject.id.clone()), |(_, id)| {
            inspect::what_if(subject.system(), id, newcomer)
        });
    html! {
        <>
            <ul class="inspector-changes">
                for (change, to) in &outcomes.moves { { row(subject, change, Some(broker_name(subject, to.as_deref()))) } }
            </ul>
            <p class="hint">{ t(keys::INSPECTOR_TRY_HINT) }</p>
            if !outcomes.stays.is_empty() {
                <Fold title={say(keys::INSPECTOR_NO_EFFECT).count("count", outcomes.stays.len()).text()}>
                    <ul class="inspector-changes">for change in &outcomes.stays { { row(subject, change, None) } }</ul>
                </Fold>
            }
        </>
    }
}

fn row(subject: &Subject, change: &Hypothesis, to: Option<String>) -> Html {
    let label = label(subject, change).text();
    html! {
        <li>
            if let Some(edit) = edit(&subject.id, change) {
                <button type="button" onclick={subject.act(edit)}>
                    <span class="grow">{ label }</span>if let Some(to) = to { { " → " }<b>{ to }</b> }
                </button>
            } else {
                <p>{ label }</p>
            }
        </li>
    }
}

fn label(subject: &Subject, change: &Hypothesis) -> Say {
    let name = |id| subject.run.broker_name(id);
    match change {
        Hypothesis::Health(broker, healths) => say(match healths.as_slice() {
            [Alive, ..] => keys::INSPECTOR_IF_START,
            [Draining] => keys::INSPECTOR_IF_DRAIN,
            [Dead] => keys::INSPECTOR_IF_KILL,
            _ => keys::INSPECTOR_IF_KILL_OR_DRAIN,
        })
        .arg("broker", name(broker)),
        Hypothesis::Remove(broker) => say(keys::INSPECTOR_IF_REMOVE).arg("broker", name(broker)),
        Hypothesis::Add(broker) => say(keys::INSPECTOR_IF_ADD).arg("broker", name(broker)),
        Hypothesis::DropEntry => say(keys::INSPECTOR_UNPIN),
        Hypothesis::Entry { .. } => say(keys::INSPECTOR_IF_PIN),
    }
}

fn edit(group: &Arc<str>, change: &Hypothesis) -> Option<Edit> {
    Some(match change {
        Hypothesis::Health(broker, healths) => match healths.as_slice() {
            [Alive, ..] => Edit::Start(broker.as_str().into()),
            [Draining] => Edit::Drain(broker.as_str().into()),
            _ => Edit::Kill(broker.as_str().into()),
        },
        Hypothesis::Remove(broker) => Edit::RemoveBroker(broker.as_str().into()),
        Hypothesis::Add(broker) => Edit::AddBroker(Some(broker.as_str().into())),
        Hypothesis::DropEntry => Edit::Pin { groups: vec![group.clone()], broker: None },
        Hypothesis::Entry { .. } => return None,
    })
}
