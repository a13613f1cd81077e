//! The group's state, what it waits for, and its stale copies.

use orrery_model::protocol::group::GroupState;
use orrery_session::view::inspect::{self, StaleCopy, StateTransition};
use yew::prelude::*;

use super::Subject;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::platform::dom;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct StateProps {
    pub subject: Subject,
    /// The virtual time, for countdowns.
    pub now: u64,
}

/// The section.
#[component]
pub fn State(props: &StateProps) -> Html {
    let subject = &props.subject;
    let Subject { id, run, .. } = subject;
    let transitions = use_memo((subject.playback(), id.clone()), |(playback, id)| {
        inspect::state_transitions(playback, id)
    });
    let copies = use_memo(subject.clone(), |subject| {
        let cluster = subject.system().kaas();
        cluster.map_or_else(|_| Vec::new(), |cluster| inspect::stale_copies(cluster, id))
    });
    let lost_generation = use_memo(subject.clone(), |subject| {
        inspect::lost_generation(subject.system().kaas().ok()?, run.events(), id)
    });
    let (past, future) = transitions
        .split_at(transitions.partition_point(|transition| transition.position <= run.position()));
    let current = run.simulation().cluster().group_state(id);
    let previous =
        past.last().and_then(|last| past.iter().rfind(|earlier| earlier.position < last.position));
    html! {
        <section class="inspector-section" aria-labelledby="inspector-state">
            <div class="inspector-heading">
                <h3 id="inspector-state">{ t(keys::CLUSTER_COLUMN_STATE) }</h3>
                <b class="pill inspector-current">{ state_name(current) }</b>
                <div class="inspector-stepper" onpointerdown={|_: PointerEvent| hold_position(true)} onpointerleave={|_: PointerEvent| hold_position(false)}>
                    { step_button(subject, previous, "stepb", keys::INSPECTOR_PREVIOUS_STATE) }
                    { step_button(subject, future.first(), "stepf", keys::INSPECTOR_NEXT_STATE) }
                </div>
            </div>
            <p class="inspector-waiting" aria-live={if subject.paused_at.is_some() { "polite" } else { "off" }}>
                { tell(&inspect::waiting_for(run.simulation(), id, props.now)) }
                if let (Some(generation), Some(GroupState::Stable)) = (*lost_generation, current) {
                    { " " }{ say(keys::INSPECTOR_GENERATION_RESET).arg("generation", generation).text() }
                }
            </p>
            { for copies.iter().map(|copy| stale_copy(subject, copy)) }
        </section>
    }
}

/// Kafka's name of a state. `None` is a group that the broker does not hold.
pub fn state_name(state: Option<GroupState>) -> String {
    state.map_or_else(|| t(keys::INSPECTOR_NOT_IN_MEMORY), |state| state.to_string())
}

/// Fixes the height of the section above, so that the step buttons stay under the pointer.
fn hold_position(is_held: bool) {
    let Some(above) = dom::find(".inspector-why") else {
        return;
    };
    let height = is_held.then(|| format!("{}px", above.get_bounding_client_rect().height()));
    let style = dom::property(&above, "style");
    // If this fails, the buttons merely follow the text.
    let _ = js_sys::Reflect::set(&style, &"height".into(), &height.unwrap_or_default().into());
}

/// Uses `aria-disabled`, so that the button keeps the focus at the first and last state.
fn step_button(
    subject: &Subject,
    target: Option<&StateTransition>,
    icon: &'static str,
    label: Key,
) -> Html {
    html! {
        <button type="button" class="btn ghost icon small" aria-label={t(label)} title={t(label)}
            aria-disabled={target.is_none().to_string()} onclick={target.map(|target| subject.seek(target.position))}>
            { ui::icon(icon) }
        </button>
    }
}

fn stale_copy(subject: &Subject, copy: &StaleCopy) -> Html {
    let held = say(keys::INSPECTOR_STALE_COPY)
        .arg("broker", subject.run.broker_name(&copy.broker))
        .name("state", copy.state.as_str())
        .name("generation", &copy.generation.to_string())
        .count("count", copy.members);
    let removal = copy.removal.as_ref().filter(|removal| removal.drops > 0);
    let until = match removal.map(|removal| removal.version) {
        Some(Some(version)) => {
            say(keys::INSPECTOR_STALE_UNTIL_LOAD).name("version", &version.to_string())
        }
        Some(None) => say(keys::INSPECTOR_STALE_UNTIL_SWEEP),
        None => say(keys::INSPECTOR_STALE_STAYS),
    };
    html! { <p class="callout warn">{ held.text() }{ " " }{ until.text() }</p> }
}
