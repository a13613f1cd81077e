//! Whole images of a group's route in a real cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_analysis::tables::Explanation;
use orrery_figure::cluster::{ClusterOptions, ClusterState};
use orrery_figure::draw::{Area, Shape};
use orrery_figure::route::Route;
use orrery_figure::{Figure, Options, changed_rules, cluster, image_with_lead, route};
use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;
use orrery_session::Scene;

use crate::keys;

const ROUTE_MARGIN: i32 = 14;
const ROUTE_TOP: i32 = 8;
const ROUTE_FONT_SIZE: i32 = 13;

/// The route of a group through a volume's assignment, and the volume's other groups.
#[must_use]
pub fn of_volume(
    volume: &Volume,
    view: &View,
    rules: Rules,
    group: &str,
    findings: &[Message],
    options: &Options,
) -> String {
    let pinned = view.assignment().consumer_groups.iter().map(|entry| entry.group_id.clone());
    let files = volume.groups.iter().map(|file| file.group_id.as_str().into());
    let ids: BTreeSet<Arc<str>> = pinned.chain(files).into_set();
    let scene = Scene::of_assignment(view, &ids);
    let shown_options =
        ClusterOptions { group: Some(group), ..ClusterOptions::new(options.frame(0), &scene) };
    let figure = cluster::draw(&ClusterState::of_assignment(&scene, view), shown_options);
    let title = match view.coordinator(group) {
        Some(broker) if view.serves(broker) => {
            Message::new(keys::FIGURE_COORDINATES).with("broker", shown(broker))
        }
        _ => Message::new(keys::FIGURE_UNSERVED),
    };
    let warnings = [changed_rules(rules).as_slice(), findings].concat();
    image(
        &title.with("group", shown(group)),
        &warnings,
        &figure,
        &[keys::FIGURE_AS_LISTED.into()],
        options,
    )
}

/// The route of a group in Apache Kafka, as far as the tables show it.
#[must_use]
pub fn of_kafka_lookup(explanation: &Explanation, options: &Options) -> String {
    let leader = explanation.coordinator.as_deref();
    let detail = match (leader, explanation.served) {
        (Some(leader), _) => Message::new(keys::FIGURE_LEADER)
            .with("broker", shown(&orrery_scenario::Flavor::Kafka.broker_name(leader))),
        (None, Some(_)) => keys::FIGURE_NO_LEADER.into(),
        (None, None) => keys::FIGURE_LEADER_UNKNOWN.into(),
    };
    let route = Route::of_partition(
        &explanation.group_id,
        (explanation.partition, explanation.partitions),
        leader,
        detail,
    );
    let frame = options.frame(0);
    let heading =
        Area::new(ROUTE_MARGIN, ROUTE_TOP, frame.width - 2 * ROUTE_MARGIN, route::HEADING_HEIGHT);
    let height = route::boxes_height(heading.width);
    let boxes = Area::new(ROUTE_MARGIN, heading.bottom(), heading.width, height);
    let mut figure =
        route.figure(frame, Area::new(0, 0, frame.width, boxes.bottom() + ROUTE_MARGIN));
    figure.add(Shape::panel(figure.area));
    route.draw_heading(frame, heading, ROUTE_FONT_SIZE, &mut figure);
    route.draw_boxes(frame, boxes, None, &mut figure);
    let findings: Vec<_> =
        explanation.findings.iter().map(|finding| finding.message.clone()).collect();
    image(&explanation.headline, &findings, &figure, &explanation.unchecked, options)
}

fn image(
    title: &Message,
    warnings: &[Message],
    figure: &Figure,
    notes: &[Message],
    options: &Options,
) -> String {
    image_with_lead(title, &[], warnings, figure, notes, options)
}
