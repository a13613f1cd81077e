//! Why a broker coordinates the group.

use orrery_measure::explain;
use orrery_measure::explain::{BrokerChoice, StepDetail};
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::sim::System;
use orrery_scenario::Flavor;
use orrery_session::view::inspect::{self, NoEntry};
use yew::prelude::*;

use super::Subject;
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::widgets::ui;

/// The lookup in at most three steps, and whatever disagrees with it.
#[component]
pub fn Why(subject: &Subject) -> Html {
    let placement = inspect::placement(subject.system(), &subject.id);
    let name = (placement.coordinator.as_ref()).map(|id| subject.run.flavor().broker_name(id));
    let coordinator = name.as_deref();
    let group = subject.run.scene().group(&subject.id);
    let is_pinned_at_hash =
        group.is_some_and(|group| group.pinned && group.coordinator == group.hash_broker);
    let origin = inspect::pin_origin(subject.run.assignments(), subject.run.events(), &subject.id);
    let origin = origin
        .as_ref()
        .map(tell)
        .or_else(|| is_pinned_at_hash.then(|| t(keys::INSPECTOR_PIN_ORIGIN)));
    let title = match coordinator {
        Some(broker) => say(keys::INSPECTOR_WHY).name("broker", broker).text(),
        None => t(keys::INSPECTOR_WHY_NONE),
    };
    html! {
        <section class="inspector-section inspector-why" aria-labelledby="inspector-why">
            <h3 id="inspector-why">{ title }</h3>
            <ol>
                for step in &placement.steps { <li>{ emphasised(step, coordinator) }</li> }
            </ol>
            if let Some(origin) = origin { <p class="hint">{ origin }</p> }
            for warning in &placement.warnings { <p class="callout warn">{ tell(warning) }</p> }
        </section>
    }
}

fn emphasised(message: &Message, coordinator: Option<&str>) -> Html {
    let text = tell(message);
    match coordinator.and_then(|broker| Some((broker, text.rsplit_once(broker)?))) {
        // `kaas-1` is also the start of `kaas-10`.
        Some((broker, (before, after)))
            if !after.starts_with(|next: char| next.is_ascii_digit()) =>
        {
            html! { <>{ ui::flowing(before) }<b>{ ui::name(broker) }</b>{ ui::flowing(after) }</> }
        }
        _ => ui::flowing(&text),
    }
}

/// The full id, all arithmetic, and each broker's answer.
#[component]
pub fn Details(subject: &Subject) -> Html {
    let details = match subject.system() {
        System::Kaas(cluster) => kaas_details(subject, cluster),
        System::Kafka(cluster) => {
            let partition = cluster.partition(&subject.id);
            let replicas = Flavor::Kafka.broker_names(cluster.replicas(partition));
            html! { <p>{ say(keys::INSPECTOR_REPLICAS).count("partition", partition).name("brokers", &replicas.join(", ")).text() }</p> }
        }
    };
    html! { <><code>{ "group.id=" }<bdi>{ names::visible(&subject.id).into_owned() }</bdi></code>{ details }</> }
}

fn kaas_details(subject: &Subject, cluster: &Cluster) -> Html {
    let Some(view) = cluster.in_force() else {
        return Html::default();
    };
    let steps = explain::explain_lookup(view, &subject.id).steps.into_iter().map(|step| {
        let detail = match &step.finding {
            StepDetail::Entry { first: None, .. } => {
                html! { <p class="hint">{ unpinned_reason(subject, cluster) }</p> }
            }
            StepDetail::Slot { strip, .. } | StepDetail::Alternate { strip, .. } => {
                candidates(strip)
            }
            _ => Html::default(),
        };
        html! { <li>{ tell(&step.message) }{ detail }</li> }
    });
    html! {
        <>
            <ol class="inspector-steps">{ for steps }</ol>
            for answer in inspect::coordinator_answers(cluster, &subject.id) { <p>{ tell(&answer.message()) }</p> }
        </>
    }
}

fn unpinned_reason(subject: &Subject, cluster: &Cluster) -> String {
    match inspect::no_entry(cluster, subject.run.events().iter(), &subject.id) {
        NoEntry::AwaitingRecompute => t(keys::INSPECTOR_UNPINNED_YET),
        NoEntry::Retired(broker) => {
            say(keys::INSPECTOR_UNPINNED_REMOVED).name("broker", &broker).text()
        }
        NoEntry::Inactive => t(keys::INSPECTOR_UNPINNED_INACTIVE),
    }
}

fn candidates(choice: &BrokerChoice) -> Html {
    let pills = (0_u32..).zip(&choice.rows).map(|(index, (broker, _))| {
        let is_selected = index == choice.hit;
        html! {
            <span class={classes!("pill", is_selected.then_some("accent"))}>
                if is_selected { { ui::icon("check") } }{ format!("{index}: {}", names::short(broker)) }
            </span>
        }
    });
    html! { <div class="inspector-pills">{ for pills }</div> }
}
