//! The side panel for the selected group or broker. Each section is in a file of its own.

mod broker;
mod consumer_settings;
mod consumers;
mod findings;
mod history;
mod members;
mod offsets;
mod pin;
mod placement;
mod reconciliation;
mod state;
mod subject;
mod timers;
mod what_if;

use orrery_model::base::duration::tenths;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_scenario::Flavor;
use orrery_session::view::inspect;
use yew::prelude::*;

pub use self::consumers::{ConsumerActions, add_consumer};
pub use self::pin::PinMenu;
use self::subject::Subject;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::Selection;
use crate::widgets::fold::Fold;
use crate::widgets::panel::Panel;
use crate::widgets::tabs::Tabs;

#[derive(PartialEq, Properties)]
pub struct InspectorProps {
    pub document: Document,
    pub selection: Selection,
    /// The system to show first when the document shows both.
    pub flavor: Flavor,
    pub on_action: Callback<DocumentAction>,
    /// `None` closes the inspector.
    pub on_select: Callback<Option<Selection>>,
    /// Shows the selected group's sequence diagram.
    pub on_sequence: Callback<()>,
}

/// The panel.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let flavor = use_state_eq(|| props.flavor);
    use_effect_with((props.flavor, props.selection.clone()), {
        let flavor = flavor.setter();
        move |(selected_in, _)| flavor.set(*selected_in)
    });
    use_effect_with(props.selection.clone(), |_| {
        if let Ok(Some(panel)) = gloo::utils::document().query_selector(".inspector") {
            panel.set_scroll_top(0);
        }
    });
    let document = &props.document;
    let (Selection::Group(id) | Selection::Broker(id)) = &props.selection;
    let run = document.run(*flavor).unwrap_or_else(|| document.primary());
    let subject = Subject {
        id: id.clone(),
        run: run.clone(),
        paused_at: (!document.is_playing()).then(|| document.now()),
        on_action: props.on_action.clone(),
    };
    let body = match &props.selection {
        Selection::Group(_) if run.scene().group(id).is_some() => group(props, &subject),
        Selection::Broker(_) if run.scene().broker(id).is_some() => {
            html! { <broker::Broker {subject} on_select={&props.on_select} /> }
        }
        selection => {
            html! { <Missing {subject} selection={selection.clone()} can_redo={document.can_redo()} /> }
        }
    };
    let selected = usize::from(*flavor == Flavor::Kafka);
    let on_tab = move |tab: usize| flavor.set(if tab == 0 { Flavor::Kaas } else { Flavor::Kafka });
    html! {
        <Panel class="inspector" title={props.selection.name_in(run)} on_close={props.on_select.reform(|()| None)}>
            if document.runs().len() > 1 {
                <Tabs label={t(keys::INSPECTOR_SYSTEM)} tabs={[Flavor::Kaas, Flavor::Kafka].map(|flavor| flavor.name().to_owned()).to_vec()} {selected} on_select={on_tab}>
                    { body }
                </Tabs>
            } else {
                { body }
            }
        </Panel>
    }
}

fn group(props: &InspectorProps, subject: &Subject) -> Html {
    let document = &props.document;
    // A KIP-848 group's assignment takes the room of the lookup, so that it is seen with the state.
    let is_classic = inspect::group_type(subject.system(), subject.run.events(), &subject.id)
        == GroupType::Classic;
    let is_kaas = subject.run.flavor() == Flavor::Kaas;
    let why = html! {
        <div class="inspector-placement">
            <placement::Why ..subject.clone() />
            if is_kaas { <PinMenu document={document.clone()} groups={vec![subject.id.clone()]} on_action={&props.on_action} /> }
        </div>
    };
    html! {
        <>
            if let Some(volume) = document.volume().filter(|_| is_kaas) {
                <findings::Findings volume={volume.clone()} group={subject.id.clone()} />
            }
            if is_classic { { why.clone() } }
            <state::State subject={subject.clone()} now={document.now()} />
            if subject.run.has_real_clients() {
                <section class="inspector-section" aria-labelledby="inspector-members">
                    <h3 id="inspector-members">{ t(keys::TABLES_MEMBERS) }</h3>
                    <members::Members ..subject.clone() />
                </section>
            }
            <section class="inspector-section" aria-labelledby="inspector-consumers">
                <div class="inspector-heading">
                    <h3 id="inspector-consumers" class="grow">{ t(keys::CLUSTER_COLUMN_CONSUMERS) }</h3>
                    { add_consumer(document, &subject.id, &props.on_action, "small") }
                </div>
                <consumers::Consumers ..subject.clone() />
            </section>
            if !is_classic {
                <reconciliation::Assignment ..subject.clone() />
                { why }
            }
            <div>
                <Fold title={t(keys::INSPECTOR_WHAT_IF)}>
                    <what_if::WhatIf subject={subject.clone()} newcomer={document.next_broker_ids().next().unwrap_or_default()} />
                </Fold>
                <Fold title={t(keys::INSPECTOR_OFFSETS)}><offsets::Offsets ..subject.clone() /></Fold>
                <Fold title={t(keys::INSPECTOR_HISTORY)}><history::GroupHistory ..subject.clone() /></Fold>
                if !subject.run.has_real_clients() {
                    <Fold title={t(keys::TABLES_MEMBERS)}><members::Members ..subject.clone() /></Fold>
                }
                <Fold title={t(keys::INSPECTOR_TIMERS)}><timers::GroupTimers ..subject.clone() /></Fold>
                <Fold title={t(keys::INSPECTOR_LOOKUP)}><placement::Details ..subject.clone() /></Fold>
                <button type="button" class="link inspector-sequence" onclick={props.on_sequence.reform(|_| ())}>{ t(keys::REQUESTS_DIAGRAM) }</button>
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct MissingProps {
    subject: Subject,
    selection: Selection,
    can_redo: bool,
}

/// A selection that does not exist at the playback position, with a way to get to it.
#[component]
fn Missing(props: &MissingProps) -> Html {
    let subject = &props.subject;
    let playback = subject.run.playback();
    let position =
        use_memo((subject.playback(), props.selection.clone()), |(_, selection)| match selection {
            Selection::Group(id) => inspect::position_with_group(playback, id),
            Selection::Broker(id) => inspect::position_with_broker(playback, id),
        });
    html! {
        <>
            <p>{ say(keys::INSPECTOR_MISSING).arg("id", props.selection.name_in(&subject.run)).html() }</p>
            <div class="row">
                if let Some(position) = *position {
                    <button type="button" class="btn" onclick={subject.seek(position)}>{ t(keys::INSPECTOR_GO_TO_IT) }</button>
                } else if props.can_redo {
                    <button type="button" class="btn" onclick={subject.act(DocumentAction::Redo)}>{ t(keys::INSPECTOR_REDO) }</button>
                }
            </div>
        </>
    }
}

/// A broker's id, or the words for none.
fn broker_name(subject: &Subject, broker: Option<&str>) -> String {
    let name = |id| subject.run.broker_name(id);
    broker.map_or_else(|| t(keys::INSPECTOR_NO_COORDINATOR), name)
}

/// The line below a list that shows at most `shown` of its `total` items.
pub(super) fn remainder(total: usize, shown: usize) -> Html {
    html! { if total > shown { <p class="hint">{ say(keys::INSPECTOR_MORE).count("count", total - shown).text() }</p> } }
}

/// A duration with tenths of a second and its unit.
fn duration(ms: u64) -> String {
    say(keys::DRAWER_SECONDS).name("seconds", &tenths(ms)).text()
}
