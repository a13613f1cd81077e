//! Whole images for scripts: a figure with its conclusion, warnings and assumptions.

use std::sync::Arc;

use orrery_measure::deployment::DeploymentComparison;
use orrery_measure::ownership::Ownership;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::client::ImpactTotals;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::{Playback, Scenario, variant_name};
use orrery_session::{Headline, Job, Scene, Session, status};

use super::chart::{self, Track};
use super::cluster::{self, ClusterOptions, ClusterState, Source};
use super::group::{self, GroupOptions, GroupState};
use super::{Figure, Options, Parts, Sheet};
use crate::keys;

const WARNINGS_MAX: usize = 8;
const REJECTED_STEPS_MAX: usize = 3;
/// The height of a deployment's chart, apart from its protocols.
const DEPLOYMENT_BASE_HEIGHT: i32 = 90;
const PROTOCOL_HEIGHT: i32 = 170;
const OWNERSHIP_HEIGHT: i32 = 320;

/// A deployment under each protocol.
#[must_use]
pub fn of_deployment(comparison: &DeploymentComparison, options: &Options) -> String {
    let height =
        DEPLOYMENT_BASE_HEIGHT + PROTOCOL_HEIGHT * super::draw::px(comparison.outcomes.len());
    let figure = chart::draw_deployment(options.frame(height), comparison, false);
    let answer = comparison.answer();
    image_with_lead(
        &answer.conclusion,
        answer.reason.as_slice(),
        &answer.limits,
        &figure,
        &answer.notes,
        options,
    )
}

const fn changes_routing(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::AssignmentApplied { .. } | EventKind::OffsetsLeaderChanged { .. }
    )
}

/// A scenario's cluster and, if it has consumers, one group with its ownership chart.
///
/// # Errors
/// The run exceeds a limit, or it has no such group.
pub fn of_scenario(scenario: Scenario, options: &Options) -> Result<String, Message> {
    let end = scenario.settled_end().max(options.at.unwrap_or_default());
    let (title, design) = (scenario.head.title.clone(), scenario.design());
    let playback =
        Playback::new(scenario.clone(), end).map_err(|error: ModelError| error.message())?;
    let now = options.at.unwrap_or(end);
    let position = playback.frames_by(now);
    let simulation = Arc::new(playback.state_at(position));
    let events = playback.events().get(..playback.events_before(position)).unwrap_or_default();
    let start = playback.frame_state(0, None);
    // A group that was added after the last change of routing has not moved.
    let existing = || {
        let last =
            (0..position).rfind(|frame| playback.events_of(*frame).iter().any(changes_routing));
        playback
            .state_at(last.unwrap_or_default())
            .cluster()
            .all_groups()
            .into_iter()
            .chain(
                events
                    .iter()
                    .take(playback.events_before(last.unwrap_or_default()))
                    .filter_map(|event| event.group.clone()),
            )
            .into_set()
    };
    let changes = playback.assignments();
    let (changes, _) =
        changes.split_at(changes.partition_point(|change| change.frames <= position));
    let scene = Scene::new(simulation.system(), start.system(), existing, events)
        .with_causes(changes, events);
    let impact = playback.impact(playback.len());
    let worst =
        impact.iter().rev().max_by_key(|(_, impact)| ImpactTotals::of([*impact]).unconsumed_ms);
    let group = options.group.as_deref().or(worst.map(|(id, _)| &**id));
    if let Some(group) =
        options.group.as_deref().filter(|id| scene.group(id).is_none() && !impact.contains_key(*id))
    {
        return Err(Message::new(keys::FIGURE_UNKNOWN_GROUP).with("group", shown(group)));
    }
    let consumers = status::consumers(&simulation);
    let has_rerouted = playback.assignments().len() > 1
        || events.iter().any(|event| matches!(event.what, EventKind::OffsetsLeaderChanged { .. }));
    let session = has_rerouted
        .then(|| Session::open(&scenario, Some(now)).and_then(Job::finish))
        .transpose()
        .map_err(|error| error.0)?;
    let headline = session.as_ref().and_then(|session| session.headline(None));
    let risk = headline.as_ref().and_then(Headline::offsets_risk);
    let state = ClusterState {
        fullest: 0,
        compared_rows: 0,
        compares_sweeps: false,
        diagnosed: None,
        at_risk: headline.as_ref().map(|headline| &*headline.exposed),
        scene: &scene,
        source: Source::Simulation(&simulation, &start),
        consumers: &consumers,
        events,
        recent: events,
        run: None,
        phase_name: None,
        parts: Parts::ALL,
    };
    let frame = options.frame(0);
    let mut sheet = Sheet::new(&title, frame.width, options.palette);
    sheet.note(&frame.say(
        Message::new(keys::FIGURE_SIMULATED_AT).with("seconds", duration::tenths_passed(now)),
    ));
    if simulation.system().kaas().is_ok() {
        sheet.release(design.version, options.locale);
    }
    let rejected = playback.rejected_steps().iter().map(|(step, reason)| {
        Message::new(keys::FIGURE_REJECTED_STEP)
            .with("step", step + 1)
            .with("reason", vec![reason.clone()])
    });
    for warning in
        changed_rules(design).into_iter().chain(risk).chain(rejected.take(REJECTED_STEPS_MAX))
    {
        sheet.warning(&frame.say(warning));
    }
    sheet.figures(&[(
        (0, 0),
        &cluster::draw(
            &state,
            ClusterOptions { group, ..ClusterOptions::new(options.frame(0), &scene) },
        ),
    )]);
    if let Some(session) = &session {
        draw_placement(session, group, options, &mut sheet);
    }
    if let Some(group) = group.filter(|group| impact.contains_key(*group)) {
        let (ownership, workload) =
            (Arc::new(Ownership::with_recovery(&playback, group)), options.workload);
        let group_options = GroupOptions {
            frame: options.frame(0),
            now,
            ownership: &ownership,
            workload,
            has_controls: false,
        };
        sheet.figures(&[(
            (0, 0),
            &group::draw(&GroupState::new(simulation.clone(), events, group), group_options),
        )]);
        let frame = options.frame(OWNERSHIP_HEIGHT);
        let chart = chart::draw(frame, &[Track::new(shown(group), ownership, workload)], workload);
        sheet.figures(&[((0, 0), &chart.figure), ((0, 0), &chart.playhead(frame, now))]);
    }
    Ok(sheet.finish())
}

/// Adds the placement chart, if a group has moved.
fn draw_placement(session: &Session, group: Option<&str>, options: &Options, sheet: &mut Sheet) {
    let placement = session.primary().placement();
    if placement.moves(0..placement.states.len()) > 0 {
        let chart = super::placement::history_of_systems(options.frame(0), session, group);
        sheet.figures(&[((0, 0), &chart)]);
    }
}

/// One warning for each rule that is not kaas' own.
#[must_use]
pub fn changed_rules(design: Rules) -> Vec<Message> {
    let warning = |(rule, variant)| {
        let key = match orrery_model::protocol::design::is_proposed(rule) {
            true => keys::FIGURE_PROPOSED_RULE,
            false => keys::FIGURE_FAULTY_RULE,
        };
        Message::new(key)
            .with("version", design.version.as_str())
            .with("name", vec![variant_name(rule, variant)])
    };
    design.changes().map(warning).collect()
}

/// `lead` has the lines below the title.
#[must_use]
pub fn image_with_lead(
    title: &Message,
    lead: &[Message],
    warnings: &[Message],
    figure: &Figure,
    notes: &[Message],
    options: &Options,
) -> String {
    let text = |message: &Message| message.text_in(options.locale).replace('`', "");
    let mut sheet = Sheet::new(&text(title), options.width.into(), options.palette);
    lead.iter().for_each(|line| sheet.note(&text(line)));
    warnings.iter().take(WARNINGS_MAX).for_each(|warning| sheet.warning(&text(warning)));
    if let Some(more @ 1..) = warnings.len().checked_sub(WARNINGS_MAX) {
        sheet.warning(&text(&Message::new(keys::FIGURE_MORE_WARNINGS).with("count", u64_of(more))));
    }
    sheet.figures(&[((0, 0), figure)]);
    notes.iter().for_each(|note| sheet.note(&text(note)));
    sheet.finish()
}
