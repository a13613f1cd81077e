//! The sentences of a verdict. Where the command line names a flag, the page links to a field.

use orrery::base::messages::Message;
use yew::prelude::*;

use crate::app::messages::{Key, keys, reword, t, tell};

/// The name of an option, and the text of a link to its field.
type Field = (&'static str, Key);

const ACTIVE: Field = ("active", keys::PLAN_SET_ACTIVE);
const PARTITIONS: Field = ("partitions", keys::PLAN_SET_PARTITIONS);

/// By the id of the core's message.
const REWORDED: [(&str, Key, Option<Field>); 4] = [
    ("plan-if-replaced", keys::PLAN_NOTE_REPLACED, None),
    (
        "plan-missing-activity",
        keys::PLAN_NOTE_INACTIVE,
        Some(ACTIVE),
    ),
    (
        "plan-excluded-activity",
        keys::PLAN_NOTE_EXCLUDED,
        Some(ACTIVE),
    ),
    (
        "plan-missing-partitions",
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
    let Some((_, key, field)) = REWORDED.into_iter().find(|(id, ..)| *id == message.key.id) else {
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
