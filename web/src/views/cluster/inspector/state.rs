//! The group in the memory of its coordinator: its state and how it came there, members, copies, what is next.

use orrery::analysis::inspect::{self, ResidentState, StaleCopy, StateTransition};
use orrery::protocol::event::Cause;
use yew::prelude::*;

use super::members::members;
use super::nav::Part;
use super::{Subject, due, section};
use crate::app::messages::{Key, keys, say, t};
use crate::widgets::ui;

/// State, members, copies, deadlines.
#[component]
pub fn State(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let state = &shared.state;
    let session = state.model.session();
    let cluster = session.cluster();
    let coordinator = cluster.coordinator(id);
    let found = use_memo((id.clone(), state.scene.clone()), |(id, _)| {
        let transitions =
            coordinator.map(|broker| inspect::state_transitions(session.events(), id, broker));
        let copies = inspect::stale_copies(cluster, id);
        let next = inspect::pending_for_group(cluster, id, &copies);
        (transitions.unwrap_or_default(), copies, next)
    });
    let (transitions, copies, next) = &*found;
    let group = coordinator.and_then(|broker| cluster.group(id, Some(broker)));
    let now = ResidentState::of(group.map(|group| group.state().as_str()));
    let body = html! {
        <>
            { diagram(now, transitions) }
            { taken(transitions) }
            if let Some(broker) = coordinator.filter(|_| now == ResidentState::Absent) {
                <p class="hint">{ say(keys::ABSENT_WHY).name("broker", broker).html() }</p>
            }
            if group.is_some_and(|group| !group.member_views().is_empty()) {
                { members(shared) }
            }
            { for copies.iter().map(copy) }
            <h4>{ t(keys::NEXT_IF_SILENT) }</h4>
            { due::list(shared, next) }
        </>
    };
    let right = group.map_or_else(Html::default, |group| {
        let about = say(keys::GENERATION)
            .name("generation", &group.generation().to_string())
            .count("count", group.member_views().len());
        html! { {about.text()} }
    });
    section(Part::State, &t(keys::SECTION_STATE), right, body)
}

/// The states of kaas with what leads from one to the other: faint what can happen, strong what has.
fn diagram(now: ResidentState, transitions: &[StateTransition]) -> Html {
    let is_taken = |way: &Way| {
        let mut same = transitions.iter();
        same.any(|transition| (transition.from, transition.to) == (way.from, way.to))
    };
    let label = say(keys::DIAGRAM).name("state", &name(now)).text();
    html! {
        <>
            <svg class="sd" viewBox="0 -10 344 138" role="img" aria-label={label}>
                <defs>
                    <marker id="sd-a" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker>
                    <marker id="sd-b" class="on" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="6" markerHeight="6" orient="auto"><path d="M0 0L8 4L0 8z" /></marker>
                </defs>
                { for WAYS.iter().filter(|way| !way.is_rare || is_taken(way)).map(|way| {
                    let (class, end) = if is_taken(way) { ("ed on", "url(#sd-b)") } else { ("ed", "url(#sd-a)") };
                    html! { <path {class} d={way.path} marker-end={end} /> }
                }) }
                { for WAYS.iter().filter_map(|way| way.label).map(|(key, x, y)| html! {
                    <text class="el" x={x} y={y} text-anchor="middle">{ t(key) }</text>
                }) }
                { for PLACES.iter().map(|place| {
                    let class = classes!((place.state == ResidentState::Absent).then_some("out"), (place.state == now).then_some("cur"));
                    let middle = place.x + place.width / 2;
                    html! {
                        <g {class}>
                            <rect x={place.x.to_string()} y={place.y.to_string()} width={place.width.to_string()} height="26" rx="13" />
                            <text x={middle.to_string()} y={(place.y + 17).to_string()} text-anchor="middle">{ name(place.state) }</text>
                        </g>
                    }
                }) }
            </svg>
            <ul class="vh" aria-label={t(keys::WAYS)}>
                { for WAYS.iter().filter(|way| !way.is_rare || is_taken(way)).enumerate().map(|(at, way)| {
                    let key = if is_taken(way) { keys::WAY_TAKEN } else { keys::WAY };
                    html! { <li key={at}>{ say(key).name("from", &name(way.from)).name("to", &name(way.to)).name("cause", &t(way.cause)).text() }</li> }
                }) }
            </ul>
        </>
    }
}

/// The ways that the group took, the last one first.
fn taken(transitions: &[StateTransition]) -> Html {
    html! {
        <ol class="took" aria-label={t(keys::WAYS_TAKEN)}>
            { for transitions.iter().enumerate().rev().take(TRANSITIONS_MAX).map(|(at, transition)| html! {
                <li key={at}>
                    <span class="mono dim">{ ui::clock(transition.at) }</span>
                    <div>
                        <b>{ name(transition.from) }{ " → " }{ name(transition.to) }</b>
                        <div class="dim">{ cause(&transition.because) }{ " " }<span class="byrule">{ transition.rule }</span></div>
                    </div>
                </li>
            }) }
        </ol>
    }
}

fn cause(cause: &Cause) -> String {
    match cause {
        Cause::Request { request } => say(keys::BY_REQUEST).name("request", request).text(),
        Cause::Timer { timer: "session" } => t(keys::BY_SESSION),
        Cause::Timer { timer: "round" } => t(keys::BY_ROUND),
        Cause::Applied { version } => say(keys::BY_VERSION)
            .name("version", &version.to_string())
            .text(),
        Cause::Join => t(keys::BY_JOIN),
        other => say(keys::BY_OTHER).name("cause", &other.to_string()).text(),
    }
}

/// Kafka's name of a state.
fn name(state: ResidentState) -> String {
    match state {
        ResidentState::Absent => t(keys::CHIP_ABSENT),
        ResidentState::Empty => "Empty".to_owned(),
        ResidentState::Preparing => "PreparingRebalance".to_owned(),
        ResidentState::Completing => "CompletingRebalance".to_owned(),
        ResidentState::Stable => "Stable".to_owned(),
    }
}

/// What another broker holds of the group, and until when.
fn copy(copy: &StaleCopy) -> Html {
    let held = say(keys::HOLDS_A_COPY)
        .name("broker", &copy.broker)
        .name("state", copy.state)
        .count("generation", copy.generation.unsigned_abs())
        .count("count", copy.members);
    let until = match copy.removal.as_ref().map(|end| (end.version, end.at)) {
        Some((Some(version), Some(at))) => say(keys::COPY_UNTIL_READ_AT)
            .name("version", &version.to_string())
            .name("time", &ui::clock(at)),
        Some((Some(version), None)) => {
            say(keys::COPY_UNTIL_READ).name("version", &version.to_string())
        }
        Some((None, _)) => say(keys::COPY_UNTIL_SWEEP),
        None => say(keys::COPY_STAYS),
    };
    html! {
        <div class="callout gh" key={copy.broker.to_string()}>{ ui::icon("ghost") }<div>{ held.html() }{ " " }{ until.html() }</div></div>
    }
}

/// Where a state stands.
struct Place {
    state: ResidentState,
    x: i32,
    y: i32,
    width: i32,
}

/// What leads from one state to another.
struct Way {
    from: ResidentState,
    to: ResidentState,
    cause: Key,
    path: &'static str,
    /// Its label, with the place of that.
    label: Option<(Key, &'static str, &'static str)>,
    /// Drawn only if it was taken.
    is_rare: bool,
}

const fn place(state: ResidentState, x: i32, y: i32, width: i32) -> Place {
    Place { state, x, y, width }
}

const PLACES: [Place; 5] = [
    place(ResidentState::Absent, 0, 10, 88),
    place(ResidentState::Empty, 116, 10, 54),
    place(ResidentState::Preparing, 212, 10, 132),
    place(ResidentState::Stable, 116, 84, 54),
    place(ResidentState::Completing, 212, 84, 132),
];

const fn way(from: ResidentState, to: ResidentState, cause: Key, path: &'static str) -> Way {
    Way {
        from,
        to,
        cause,
        path,
        label: None,
        is_rare: false,
    }
}

const fn labelled(way: Way, x: &'static str, y: &'static str) -> Way {
    Way {
        label: Some((way.cause, x, y)),
        ..way
    }
}

const fn rare(way: Way) -> Way {
    Way {
        is_rare: true,
        ..way
    }
}

const WAYS: [Way; 13] = [
    way(
        ResidentState::Absent,
        ResidentState::Empty,
        keys::WAY_FIRST_JOIN,
        "M88 18H114",
    ),
    way(
        ResidentState::Empty,
        ResidentState::Absent,
        keys::WAY_SWEEP,
        "M116 28H90",
    ),
    labelled(
        way(
            ResidentState::Empty,
            ResidentState::Preparing,
            keys::WAY_JOIN,
            "M170 18H210",
        ),
        "190",
        "12",
    ),
    way(
        ResidentState::Preparing,
        ResidentState::Empty,
        keys::WAY_LAST_LEAVES,
        "M212 28H172",
    ),
    labelled(
        way(
            ResidentState::Preparing,
            ResidentState::Completing,
            keys::WAY_ROUND,
            "M256 36V82",
        ),
        "291",
        "63",
    ),
    way(
        ResidentState::Completing,
        ResidentState::Preparing,
        keys::WAY_JOIN,
        "M326 84V38",
    ),
    labelled(
        way(
            ResidentState::Completing,
            ResidentState::Stable,
            keys::WAY_SYNC,
            "M212 97H172",
        ),
        "191",
        "121",
    ),
    labelled(
        way(
            ResidentState::Stable,
            ResidentState::Preparing,
            keys::WAY_JOIN_OR_LEAVE,
            "M160 84L222 38",
        ),
        "222",
        "72",
    ),
    way(
        ResidentState::Stable,
        ResidentState::Empty,
        keys::WAY_LAST_LEAVES,
        "M136 84V38",
    ),
    rare(way(
        ResidentState::Completing,
        ResidentState::Empty,
        keys::WAY_LAST_LEAVES,
        "M222 84L164 37",
    )),
    rare(way(
        ResidentState::Stable,
        ResidentState::Absent,
        keys::WAY_SWEEP,
        "M116 92L52 38",
    )),
    rare(way(
        ResidentState::Preparing,
        ResidentState::Absent,
        keys::WAY_SWEEP,
        "M230 10C200 -8 90 -8 60 9",
    )),
    rare(way(
        ResidentState::Completing,
        ResidentState::Absent,
        keys::WAY_SWEEP,
        "M240 110C190 132 60 130 34 38",
    )),
];

/// Ways taken that are listed.
const TRANSITIONS_MAX: usize = 5;
