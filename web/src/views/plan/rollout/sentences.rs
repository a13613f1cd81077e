//! The sentences of a verdict. Where the command line names a flag, the page links to a field.

use orrery::base::messages::{Key as CoreKey, Message, keys as core_keys};
use yew::prelude::*;

use crate::app::messages::{Key, keys, reword, t, tell};

/// The name of an option, and the text of a link to its field.
type Field = (&'static str, Key);

const ACTIVE: Field = ("active", keys::PLAN_SET_ACTIVE);
const PARTITIONS: Field = ("partitions", keys::PLAN_SET_PARTITIONS);

const REWORDED: [(CoreKey, Key, Option<Field>); 4] = [
    (core_keys::PLAN_IF_REPLACED, keys::PLAN_NOTE_REPLACED, None),
    (
        core_keys::PLAN_MISSING_ACTIVITY,
        keys::PLAN_NOTE_INACTIVE,
        Some(ACTIVE),
    ),
    (
        core_keys::PLAN_EXCLUDED_ACTIVITY,
        keys::PLAN_NOTE_EXCLUDED,
        Some(ACTIVE),
    ),
    (
        core_keys::PLAN_MISSING_PARTITIONS,
        keys::PLAN_NOTE_PARTITIONS,
        Some(PARTITIONS),
    ),
];

/// `on_field` receives the name of the option whose link was followed.
pub fn list<'m>(
    messages: impl IntoIterator<Item = &'m Message>,
    on_field: &Callback<&'static str>,
) -> Html {
    html! { <ul class="plan-list">for message in messages { <li>{ sentence(message, on_field) }</li> }</ul> }
}

fn sentence(message: &Message, on_field: &Callback<&'static str>) -> Html {
    let Some((_, key, field)) = REWORDED.into_iter().find(|(key, ..)| *key == message.key) else {
        return tell(message).into();
    };
    html! {
        <>
            { reword(message, key) }
            if let Some((option, label)) = field {
                { " " }<button type="button" class="link" onclick={on_field.reform(move |_| option)}>{ t(label) }</button>
            }
        </>
    }
}
