//! The cluster figure of each shown run, and what the user can do in it.

use std::sync::Arc;

use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::{Area, Figure, Frame, Subject};
use orrery_measure::answer::Diagnosed;
use orrery_scenario::Flavor;
use orrery_session::Scene;
use yew::prelude::*;

use super::actions::{BrokerActions, Forecaster, use_forecast};
use super::arrangement::{GAP, Heights};
use super::card::Card;
use super::cells::CellList;
use super::chip::Chip;
use super::file::FileControls;
use super::runs::{GroupsAtRisk, ShownRun, placements};
use super::table::GroupTable;
use super::traced::Traced;
use super::{RunState, StageProps, keyboard, travel};
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::platform::dom;
use crate::views::cluster::filter::{Filter, use_matches};
use crate::views::cluster::selection::{Selected, SelectionChange};
use crate::views::cluster::state::{Density, Setting, ViewOptions};
use crate::views::cluster::story::has_later_actions;
use crate::widgets::figure::{self, Drawing, Placed, use_area};
use crate::widgets::same::{Same, SameArc};
use crate::widgets::tabs::Segmented;

/// Runs that would have less are shown one at a time.
const SHARE_HEIGHT_MIN: i32 = 250;
/// With less, the route of a compared run would crowd out the groups that differ.
const ROUTED_HEIGHT_MIN: i32 = 440;
/// With less, a card has no room for its count.
const HEIGHT_PER_BROKER: i32 = 9;
/// The style sheet has the same.
const SWITCH_HEIGHT: i32 = 36;
/// The line that names a compared run.
const CAPTION_HEIGHT: i32 = 36;
/// In less room, the link to a group's figure stands beside the group's name and does not repeat it.
const NAMED_LINK_WIDTH: i32 = 100;
const NAMED_LINK_BYTES_MAX: usize = 12;

/// A table needs less room than a figure.
const TABLE_HEIGHTS: Heights = (240, 480);

/// The heights of all runs' figures together. They do not change while an action plays.
#[hook]
pub fn use_heights(stage: &StageProps, runs: &[ShownRun], frame: Frame) -> Heights {
    let document = &stage.document;
    let rows = *use_memo((placements(runs), document.actions_started()), |(own, started)| {
        let last = started.saturating_sub(1)..*started;
        let rows = own
            .iter()
            .map(|placement| placement.0.most_hosted(placement.0.states_of(last.clone())));
        rows.max().unwrap_or_default()
    });
    let (least, most) = match stage.options.table {
        true => TABLE_HEIGHTS,
        false => cluster::height_range(frame, document.primary().scene().brokers.len(), rows),
    };
    let all = |height: i32| match runs.len() as i32 {
        1 => height,
        count => count * (height + CAPTION_HEIGHT + GAP) - GAP,
    };
    (all(least), all(most))
}

#[derive(PartialEq, Properties)]
pub struct ClusterFiguresProps {
    pub stage: StageProps,
    pub runs: Vec<ShownRun>,
    pub frame: Frame,
    pub traced: Traced,
    pub on_point: Callback<Option<Arc<str>>>,
}

#[component]
pub fn ClusterFigures(
    ClusterFiguresProps { stage, runs, frame, traced, on_point }: &ClusterFiguresProps,
) -> Html {
    let StageProps { document, options, selected, .. } = stage;
    let forecast = use_forecast(document.clone());
    let chosen = use_state_eq(|| None::<usize>);
    // The conclusion is about the document's run, so a switch starts there.
    let current = chosen.or_else(|| runs.iter().position(|shown| shown.is_own));
    let current = current.unwrap_or_default().min(runs.len() - 1);
    let count = runs.len() as i32;
    let share = (frame.height + GAP) / count - GAP;
    let brokers = document.primary().scene().brokers.len() as i32;
    let has_switch = count > 1 && share < SHARE_HEIGHT_MIN.max(brokers * HEIGHT_PER_BROKER);
    let height = match has_switch {
        true => (frame.height - SWITCH_HEIGHT - GAP).max(0),
        false => share,
    };
    let frame = Frame { height, ..*frame };
    let suggests_kill = count == 1
        && document.copy().is_none()
        && stage.result.headline.as_ref().is_none_or(|told| told.outcome.is_none())
        && document.primary().scene().unavailable().next().is_none()
        && !has_later_actions(document);
    let scenes = Vec::from_iter(runs.iter().map(|shown| shown.run.shared_scene()));
    let has_route =
        count == 1 || !selected.groups.is_empty() || !(1..ROUTED_HEIGHT_MIN).contains(&height);
    let motion_ms = document.motion_ms().unwrap_or(travel::MOTION_MS);
    let is_shown = |index: usize| !has_switch || index == current;
    let sections = runs.iter().enumerate().filter(|(index, _)| is_shown(*index)).map(|(_, shown)| {
        let is_simulated_kafka = shown.run.flavor() == Flavor::Kafka && !shown.run.has_real_clients();
        let note = document.tables().map(|opened| opened.simulation_note());
        let has_kaas_ids = shown.run.scene().has_kaas_ids();
        let note = note.or_else(|| (is_simulated_kafka && has_kaas_ids).then(|| t(keys::CLUSTER_KAFKA_NOTE)));
        html! {
            <System diagnosed={stage.result.diagnosed.clone()} key={shown.title.clone()} shown={shown.clone()} options={*options} {frame} scenes={scenes.clone()} traced={traced.clone()} selected={selected.clone()} filter={stage.filter.clone()} {note} {has_route} {suggests_kill} {motion_ms} forecast={&forecast}
                {on_point} on_action={&stage.on_action} on_select={&stage.on_select} on_setting={&stage.on_setting} />
        }
    });
    let set_chosen = chosen.setter();
    html! {
        <>
            if has_switch {
                <Segmented label={t(keys::CLUSTER_RUN)} options={runs.iter().map(|shown| shown.title.clone()).collect::<Vec<_>>()}
                    selected={current} on_select={move |index| set_chosen.set(Some(index))} />
            }
            <div class={classes!("cluster-systems", document.is_playing().then_some("playing"))}>{ for sections }</div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct SystemProps {
    diagnosed: Option<Same<Diagnosed>>,
    shown: ShownRun,
    options: ViewOptions,
    frame: Frame,
    /// Those of all compared runs.
    scenes: Vec<SameArc<Scene>>,
    traced: Traced,
    selected: Selected,
    filter: Filter,
    note: Option<String>,
    has_route: bool,
    suggests_kill: bool,
    motion_ms: u64,
    forecast: Forecaster,
    on_point: Callback<Option<Arc<str>>>,
    on_action: Callback<DocumentAction>,
    on_select: Callback<(Flavor, SelectionChange)>,
    on_setting: Callback<Setting>,
}

/// What is needed to describe and select the groups of one run.
#[derive(Clone, PartialEq, Properties)]
pub struct GroupDisplay {
    pub run: RunState,
    pub at_risk: GroupsAtRisk,
    pub diagnosed: Option<Same<Diagnosed>>,
    pub selected: Selected,
    /// Whether each group of the scene matches the filter.
    pub matches: Same<Vec<bool>>,
    pub on_select: Callback<SelectionChange>,
    /// Draws the route of a group until it is called with `None`.
    pub on_point: Callback<Option<Arc<str>>>,
    /// Shows a group's figure.
    pub on_open: Callback<Arc<str>>,
}

#[component]
fn System(props: &SystemProps) -> Html {
    let ShownRun { run, title, summary, is_own, baseline, at_risk, phase_name, .. } = &props.shown;
    let has_caption = props.scenes.len() > 1;
    let cards = travel::use_focus_on_group(run.shared_scene());
    let places = travel::use_places(props.frame);
    let section = use_area(Area::new(0, 0, props.frame.width, props.frame.height));
    let matches = use_matches(run.clone(), props.filter.clone());
    let on_select =
        use_callback((props.on_select.clone(), run.flavor()), |change, (on_select, flavor)| {
            on_select.emit((*flavor, change))
        });
    let on_open = use_callback(
        (on_select.clone(), props.on_setting.clone()),
        |id: Arc<str>, (on_select, on_setting)| {
            on_select.emit(SelectionChange::group(&id));
            on_setting.emit(Setting::GroupFigure(true));
            dom::focus(".cluster-figures");
        },
    );
    let groups = GroupDisplay {
        run: run.clone(),
        at_risk: at_risk.clone(),
        diagnosed: props.diagnosed.clone(),
        selected: props.selected.clone(),
        matches,
        on_select,
        on_point: props.on_point.clone(),
        on_open,
    };
    let within = |content: Html| {
        let class = classes!("cluster-system", (props.frame.height == 0).then_some("any-height"));
        html! { <section ref={&section} {class} aria-label={title.clone()}>{ content }</section> }
    };
    if props.options.table {
        return within(html! { <>if has_caption { <h2>{ title }</h2> }<GroupTable ..groups /></> });
    }
    let notes = props.note.clone().into_iter();
    let no_brokers = run.scene().brokers.is_empty().then(|| t(keys::CLUSTER_NO_BROKERS));
    let notes = Vec::from_iter(no_brokers.into_iter().chain(notes));
    let options = ClusterOptions {
        group: props.traced.drawn().map(|id| &**id),
        selected: &props.selected.groups,
        matches: &groups.matches,
        has_controls: *is_own,
        caption: has_caption.then_some((title, summary)),
        baseline: baseline.as_ref().map(|run| &**run.scene()),
        notes: &notes,
        density: Density::of(run.scene().groups.len(), Some(props.options.density)),
        memory: props.options.memory,
        ..ClusterOptions::new(props.frame, run.scene())
    };
    let state = ClusterState::of_run(run).compared_with(props.scenes.iter().map(|own| &*own.0));
    let state = state
        .showing((!props.has_route).then_some(&[]))
        .marking(props.diagnosed.as_deref())
        .marking_risk(Some(at_risk))
        .naming(phase_name.as_ref());
    let drawn = Same::new(cluster::draw(&state, options));
    let parts = Parts {
        props,
        groups: &groups,
        places,
        file: FileControls {
            scene: run.shared_scene(),
            followed: props.traced.drawn().cloned(),
            has_kaas_rules: (run.simulation().system().kaas())
                .is_ok_and(|kaas| kaas.design().is_kaas()),
            on_action: props.on_action.clone(),
            on_setting: props.on_setting.clone(),
        },
    };
    within(html! {
        <div ref={cards} onkeydown={keyboard::move_focus}>
            <Drawing figure={drawn.clone()}>{ parts.content(&drawn) }</Drawing>
        </div>
    })
}

/// Gives the parts of a figure their roles and their input.
struct Parts<'a> {
    props: &'a SystemProps,
    groups: &'a GroupDisplay,
    places: travel::Places,
    file: FileControls,
}

impl Parts<'_> {
    fn content(&self, parent: &Figure) -> Html {
        figure::content(parent, &|part, area| self.part(parent, part, area))
    }

    fn part(&self, card: &Figure, part: &Figure, area: Area) -> Option<Html> {
        let (props, groups) = (self.props, self.groups);
        let (run, scene) = (&groups.run, groups.run.scene());
        Some(match &part.subject {
            Subject::Broker(index) => {
                let id = scene.brokers[*index].id.clone();
                let (key, is_selected) =
                    (format!("broker {id}"), props.selected.broker.as_ref() == Some(&id));
                html! { <Card {key} {area} name={run.broker_name(&id)} id={id.clone()} {is_selected}>{ self.content(part) }</Card> }
            }
            Subject::Unplaced => html! {
                <Placed key="unplaced" {area} class="cluster-card" role={Some("group")} label={part.description.clone()}>{ self.content(part) }</Placed>
            },
            Subject::BrokerName(index) => {
                let id = scene.brokers[*index].id.clone();
                let label = run.broker_name(&id);
                let onclick = groups.on_select.reform(move |_| SelectionChange::Broker(id.clone()));
                html! { <Placed key="name" {area}><button type="button" class="cluster-broker-name" {onclick}><span role="img" aria-label={label}>{ self.content(part) }</span></button></Placed> }
            }
            Subject::BrokerActions(index) => figure::controls(
                area,
                html! {
                    <BrokerActions scene={run.shared_scene()} flavor={run.flavor()} index={*index}
                        is_suggested={props.suggests_kill && scene.busiest_broker() == Some(*index)}
                        forecast={&props.forecast} on_action={&props.on_action} on_select={&groups.on_select} />
                },
            ),
            Subject::Group(index) | Subject::GroupCopy(index)
                if part.subject == Subject::Group(*index) || !part.description.is_empty() =>
            {
                // A card's groups are one tab stop.
                let is_chip = |other: &&Figure| {
                    matches!(other.subject, Subject::Group(_)) || !other.description.is_empty()
                };
                let mut chips = card.parts.iter().filter(is_chip);
                let turn = chips.position(|chip| chip.subject == part.subject).unwrap_or_default();
                let spot = travel::Spot {
                    in_card: area,
                    in_figure: part.area,
                    turn,
                    motion_ms: props.motion_ms,
                };
                let copy = Some(part.description.clone()).filter(|text| !text.is_empty());
                let key = format!("group {} {}", copy.is_some(), scene.groups[*index].id);
                html! {
                    <Chip {key} {spot} places={self.places.clone()} index={*index} {copy} is_first={turn == 0}
                        groups={groups.clone()}>{ self.content(part) }</Chip>
                }
            }
            Subject::Cells(cells) => {
                let label = match card.subject {
                    Subject::Broker(index) => {
                        let key = if cells.is_stale {
                            keys::CLUSTER_STALE_OF
                        } else {
                            keys::CLUSTER_GROUPS_OF
                        };
                        let name = run.broker_name(&scene.brokers[index].id);
                        say(key).arg("broker", name).text()
                    }
                    _ => card.description.clone(),
                };
                html! { <CellList key={format!("cells {}", cells.is_stale)} {area} cells={cells.clone()} {label} groups={groups.clone()}>{ self.content(part) }</CellList> }
            }
            Subject::OpenGroup(drawn) => {
                // The pointer leaves a group on its way here, so the link is never for one that is only pointed at.
                let id = props.traced.followed.as_ref().unwrap_or(drawn);
                let class = classes!("link", "cluster-open", (id != drawn).then_some("aside"));
                let label =
                    say(keys::CLUSTER_OPEN_GROUP).arg("group", names::clipped(id, 33)).text();
                let text = match area.width < NAMED_LINK_WIDTH || id.len() > NAMED_LINK_BYTES_MAX {
                    true => t(keys::CLUSTER_OPEN),
                    false => say(keys::CLUSTER_OPEN_NAMED).arg("group", names::shown(id)).text(),
                };
                let id = id.clone();
                let onclick = groups.on_open.reform(move |_| id.clone());
                figure::controls(
                    area,
                    html! { <button type="button" {class} aria-label={label} {onclick}>{ text }</button> },
                )
            }

            other => return self.file.render(other, area),
        })
    }
}
