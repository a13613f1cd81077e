//! Adds groups from pasted or generated ids, and removes them.

use std::sync::Arc;

use orrery_model::base::limits::BROKERS_MAX;
use orrery_session::view::inspect::{self, NewGroupIds};
use orrery_session::{Edit, NewGroups};
use yew::prelude::*;

use super::{EditorProps, Submitter, use_field, use_submitter};
use crate::app::document::DocumentAction;
use crate::app::drafts::{self, Draft};
use crate::app::messages::{Key, keys, say, t};
use crate::platform::dom;
use crate::views::cluster::inspector::remainder;
use crate::widgets::callback::filter_map;
use crate::widgets::fold::Fold;
use crate::widgets::same::{Same, SameArc};
use crate::widgets::ui;

/// Unless the user chooses, a larger batch gets no consumers.
const ACTIVE_BY_DEFAULT_MAX: usize = 200;
const GENERATED_MAX: u32 = 100_000;
const LISTED_MAX: usize = 40;

const KINDS: [(Key, NewGroups); 5] = [
    (keys::EDITOR_TWO_CONSUMERS, NewGroups::Consumers(2)),
    (keys::EDITOR_ONE_CONSUMER, NewGroups::Consumers(1)),
    (keys::PROTOCOL_TWO_CONSUMERS, NewGroups::ConsumerProtocol(2)),
    (keys::EDITOR_EMPTY, NewGroups::Empty),
    (keys::EDITOR_INACTIVE, NewGroups::Inactive),
];

/// The editor.
#[component]
pub fn Groups(props: &EditorProps) -> Html {
    let field = use_node_ref();
    use_effect_with(field.clone(), dom::focus_node);
    let text = use_state_eq(|| drafts::get(Draft::GroupIds).unwrap_or_default());
    // The generator's count, until the user types ids again.
    let to_generate = use_state_eq(|| None);
    let set_text = use_callback(
        (text.setter(), to_generate.setter()),
        |typed: String, (text, to_generate)| {
            to_generate.set(None);
            drafts::set(Draft::GroupIds, Some(typed.as_str()).filter(|typed| !typed.is_empty()));
            text.set(typed);
        },
    );
    let ids = use_memo((*text).clone(), |text| inspect::parse_group_ids(text));
    let scene = SameArc(props.document.primary().scene().clone());
    let new_ids = *use_memo((Same(ids.clone()), scene), |(ids, scene)| {
        NewGroupIds::of(ids, |id| scene.group(id).is_some(), None).new.len()
    });
    let on_count = use_callback(to_generate.setter(), |count, to_generate| to_generate.set(count));
    let adder = Adder {
        count: to_generate.unwrap_or(new_ids),
        submitter: use_submitter(props),
        chosen: use_state_eq(|| None),
        report: use_state_eq(String::new),
    };
    let add = Callback::from({
        let (adder, ids, set_text) = (adder.clone(), ids.clone(), set_text.clone());
        move |()| {
            if let Some(rejected) = adder.add(&ids) {
                set_text.emit(inspect::write_group_ids(&rejected));
            }
        }
    });
    let onkeydown = {
        let add = add.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                add.emit(());
            }
        }
    };
    let on_generate = {
        let adder = adder.clone();
        move |ids: Vec<Arc<str>>| drop(adder.add(&ids))
    };
    html! {
        <>
            if props.document.is_blank() { { broker_count(props) } }
            <label class="field">{ t(keys::EDITOR_GROUP_IDS) }
                <textarea ref={field} rows="4" spellcheck="false" placeholder={t(keys::EDITOR_GROUP_IDS_HINT)} value={(*text).clone()}
                    oninput={set_text.reform(|event: InputEvent| dom::value(&event))} {onkeydown} />
            </label>
            { adder.kind_field() }
            <div>
                <button type="button" class="btn primary" aria-keyshortcuts="Control+Enter" onclick={add.reform(|_| ())}>
                    { say(keys::EDITOR_ADD_GROUPS).count("count", new_ids).text() }
                </button>
            </div>
            { adder.submitter.error() }
            <p role="status">{ &*adder.report }</p>
            <div>
                <Fold title={t(keys::EDITOR_GENERATE)}><Generator {on_generate} {on_count} /></Fold>
                <Fold title={t(keys::EDITOR_REMOVE_GROUPS)}><GroupList ..props.clone() /></Fold>
            </div>
        </>
    }
}

/// The number of brokers that a new cluster starts with.
fn broker_count(props: &EditorProps) -> Html {
    let count = props.document.primary().scene().brokers.len();
    let onchange = filter_map(&props.on_action, |event: Event| {
        dom::value(&event).parse().ok().map(DocumentAction::StartWithBrokers)
    });
    html! {
        <label class="field">{ t(keys::EDITOR_BROKER_COUNT) }
            <select {onchange}>
                for number in 1..=BROKERS_MAX { <option selected={number as usize == count}>{ number }</option> }
            </select>
        </label>
    }
}

#[derive(Clone)]
struct Adder {
    submitter: Submitter,
    /// The number of new groups in the form that the user has edited last.
    count: usize,
    /// The kind that the user selected, if any.
    chosen: UseStateHandle<Option<NewGroups>>,
    report: UseStateHandle<String>,
}

impl Adder {
    /// The kind that the form shows, and that new groups get.
    fn kind(&self) -> NewGroups {
        self.chosen.unwrap_or(if self.count > ACTIVE_BY_DEFAULT_MAX {
            NewGroups::Inactive
        } else {
            NewGroups::Consumers(2)
        })
    }

    /// Returns the ids that cannot be added, or `None` if the whole edit was rejected.
    fn add(&self, ids: &[Arc<str>]) -> Option<Vec<Arc<str>>> {
        if ids.is_empty() {
            self.report.set(t(keys::EDITOR_NO_IDS));
            return None;
        }
        let (kind, scene) = (self.kind(), self.submitter.document.primary().scene());
        let is_inactive = kind == NewGroups::Inactive;
        let split = NewGroupIds::of(
            ids,
            |id| scene.group(id).is_some(),
            is_inactive.then(|| self.submitter.document.design().version),
        );
        let counts = [
            (
                if is_inactive { keys::EDITOR_ADDED_INACTIVE } else { keys::EDITOR_ADDED },
                split.new.len(),
            ),
            (keys::EDITOR_DUPLICATES, split.duplicates),
            (keys::EDITOR_UNSTORABLE, split.unstorable.len()),
        ];
        if !split.new.is_empty()
            && !self.submitter.submit(Edit::AddGroups { groups: split.new, kind })
        {
            self.report.set(String::new());
            return None;
        }
        let sentences = counts
            .into_iter()
            .filter(|(_, count)| *count > 0)
            .map(|(key, count)| say(key).count("count", count).text());
        self.report.set(sentences.collect::<Vec<_>>().join(" "));
        Some(split.unstorable)
    }

    fn kind_field(&self) -> Html {
        let chosen = self.chosen.setter();
        let onchange = move |event: Event| {
            let selected = KINDS.into_iter().find(|(label, _)| label.id == dom::value(&event));
            chosen.set(selected.map(|(_, kind)| kind));
        };
        html! {
            <label class="field">{ t(keys::EDITOR_KIND) }
                <select {onchange}>
                    for (label, kind) in KINDS { <option value={label.id} selected={kind == self.kind()}>{ t(label) }</option> }
                </select>
            </label>
        }
    }
}

#[derive(PartialEq, Properties)]
struct GeneratorProps {
    on_generate: Callback<Vec<Arc<str>>>,
    /// Receives the number in the form, and `None` when the form closes.
    on_count: Callback<Option<usize>>,
}

#[component]
fn Generator(props: &GeneratorProps) -> Html {
    let (prefix, on_prefix) = use_field("group-");
    let (count, on_count) = use_field("20");
    let total = count.parse::<usize>().unwrap_or_default();
    use_effect_with((total, props.on_count.clone()), |(total, on_count)| {
        on_count.emit(Some(*total));
        let on_count = on_count.clone();
        move || on_count.emit(None)
    });
    let onsubmit = props.on_generate.reform({
        let prefix = (*prefix).clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            (1..=total).map(|number| format!("{prefix}{number}").into()).collect()
        }
    });
    html! {
        <form class="editor-form" {onsubmit}>
            <label class="field grow">{ t(keys::EDITOR_PREFIX) }<input maxlength="200" spellcheck="false" value={(*prefix).clone()} oninput={on_prefix} /></label>
            <label class="field">{ t(keys::EDITOR_COUNT) }
                <input type="number" required=true min="1" max={GENERATED_MAX.to_string()} value={(*count).clone()} oninput={on_count} />
            </label>
            <button class="btn">{ t(keys::EDITOR_GENERATE_NOW) }</button>
        </form>
    }
}

#[component]
fn GroupList(props: &EditorProps) -> Html {
    let submitter = use_submitter(props);
    let (filter, oninput) = use_field("");
    let scene = SameArc(props.document.primary().scene().clone());
    let matching = use_memo((scene, filter.to_lowercase()), |(scene, filter)| {
        let ids = scene.groups.iter().map(|group| &group.id);
        ids.filter(|id| id.to_lowercase().contains(filter)).cloned().collect::<Vec<_>>()
    });
    html! {
        <>
            <input type="search" aria-label={t(keys::EDITOR_FILTER)} placeholder={t(keys::EDITOR_FILTER)} value={(*filter).clone()} {oninput} />
            { submitter.error() }
            <ul class="editor-list">
                for id in matching.iter().take(LISTED_MAX) {
                    <li key={&**id}><span class="grow">{ ui::name(id) }</span>{ submitter.remove_button(id, Edit::RemoveGroups(vec![id.clone()])) }</li>
                }
            </ul>
            { remainder(matching.len(), LISTED_MAX) }
            <p class="hint">{ t(keys::EDITOR_REMOVE_GROUPS_HINT) }</p>
        </>
    }
}
