//! The rules for the figures of one group.

use orrery_figure::{Area, Element, Figure, Frame};
use orrery_measure::ownership::{Consumption, Ownership};
use orrery_session::PhaseKind;
use strum::VariantArray;

use super::GROUP;
use crate::drawing::{Drawing, text};
use crate::lettering::{collisions, lines};
use crate::support::*;

pub type Judge = crate::judge::Judge<Rule>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Rule {
    FigureHasTheHeightOfItsFrame,
    NoTextOverlapsOrLeavesTheFigure,
    NoPartLeavesTheFigure,
    NoTextIsCut,
    HighlightedStateIsThatOfThePhase,
    HighlightedStateIsThatOfTheStep,
    PartitionNamesItsOwners,
    PartitionWithoutOwnerSaysSo,
    OpenGapHasNoDuration,
    EveryUnconsumedPartitionIsDrawn,
    NoBacklogMarkWithoutLag,
    NoRequestAtADeadBroker,
    HeldRequestIsDrawn,
    SharedMemberIdIsDrawn,
}

const STATES: &str =
    "Empty PreparingRebalance CompletingRebalance Assigning Reconciling Stable Dead";
const RED: &str = "#a3201a";

fn has(element: &Element, name: &str, value: &str) -> bool {
    let mut all = element.attributes.iter();
    all.any(|(attribute, text)| *attribute == name && text.contains(value))
}

pub fn check_layout(judge: &Judge, figure: &Figure, frame: Frame) {
    let (drawing, height) = (Drawing::of(figure), figure.area.height);
    if frame.height > 0 {
        let rule = Rule::FigureHasTheHeightOfItsFrame;
        judge.check(rule, height == frame.height, height);
    }
    let mut found = collisions(&drawing);
    let all = drawing.elements.iter().flat_map(lines);
    let outside = all.filter(|(_, area)| area.y < 0 || area.bottom() > height);
    found.extend(outside.map(|(text, _)| text));
    let rule = Rule::NoTextOverlapsOrLeavesTheFigure;
    judge.check(rule, found.is_empty(), found);
    for Figure { area, .. } in &figure.parts {
        let Area { x, y, .. } = *area;
        let is_inside = x.min(y) >= 0 && area.right() <= frame.width && area.bottom() <= height;
        judge.check(Rule::NoPartLeavesTheFigure, is_inside, area);
    }
    // A lone ellipsis stands for a run of records, and a member id ends in a UUID.
    let others = drawing.elements.iter();
    let others = others.filter(|element| !has(element, "class", "member-id"));
    let cut = others.map(text).find(|label| label.contains('…') && label != "…");
    judge.check(Rule::NoTextIsCut, cut.is_none(), cut);
}

/// `None` unless the title is the name of a state. Otherwise, the states that are drawn in bold.
fn highlighted(title: &str, figure: &Figure) -> Option<Vec<String>> {
    let is_state = |name: &str| STATES.split(' ').any(|state| state == name);
    let elements = Drawing::of(figure).elements;
    let bold = elements.iter().filter(|element| has(element, "font-weight", ""));
    is_state(title).then(|| bold.map(text).filter(|label| is_state(label)).collect())
}

pub fn check_state(judge: &Judge, session: &Session, figure: &Figure) {
    let phase = session.primary().phase();
    let title = phase.and_then(|phase| session.phase_title(phase));
    let title = title.map(|title| title.text()).unwrap_or_default();
    if let Some(states) = highlighted(&title, figure) {
        let rule = Rule::HighlightedStateIsThatOfThePhase;
        judge.check(rule, states == [&*title], (&title, &states));
    }
}

pub fn check_step(judge: &Judge, title: &str, figure: &Figure) {
    if let Some(states) = highlighted(title, figure) {
        let rule = Rule::HighlightedStateIsThatOfTheStep;
        judge.check(rule, states == [title], (title, &states));
    }
}

pub fn check_partitions(judge: &Judge, session: &Session, history: &Ownership, figure: &Figure) {
    let simulation = session.primary().simulation();
    let consumers = simulation.clients().iter().map(|(_, consumer)| consumer);
    let consumers =
        Vec::from_iter(consumers.filter(|consumer| *consumer.settings().group == *GROUP));
    let mut unconsumed = 0;
    for part in &figure.parts {
        let name = part.description.split_once(": ").map(|(name, _)| name);
        let Some((_, number)) = name.and_then(|name| name.split_once('/')) else {
            continue;
        };
        let number: i32 = number.parse().unwrap();
        let owns = |consumer: &&&orrery_model::client::Consumer| {
            consumer.consumed().any(|owned| owned.partition == number)
        };
        let owners = Vec::from_iter(consumers.iter().filter(owns).map(|consumer| &**consumer.id()));
        let drawing = Drawing::of(part);
        let says = |wanted: &str| {
            let mut names = drawing.texts.iter().flat_map(|label| label.split(" + "));
            names.any(|name| name.split(" →").next() == Some(wanted))
        };
        let rows = history.rows.iter().filter(|row| row.partition.partition == number);
        let goes_on = rows.clone().any(|row| {
            let mut intervals = history.intervals(row).into_iter();
            let next = intervals.find(|interval| session.now() + 1 < interval.end);
            next.map_or(row.is_waiting(), |next| next.consumption == Consumption::Unconsumed)
        });
        if owners.is_empty() && goes_on {
            let is_timed = drawing.texts.iter().any(|label| label.ends_with(" s"));
            judge.check(Rule::OpenGapHasNoDuration, !is_timed, &drawing.texts);
        }
        let is_in_gap = rows.flat_map(|row| history.intervals(row)).any(|interval| {
            interval.consumption == Consumption::Unconsumed
                && (interval.start..=interval.end).contains(&session.now())
        });
        let (rule, holds) = match owners.is_empty() {
            true => (
                Rule::PartitionWithoutOwnerSaysSo,
                says(if is_in_gap || session.now() >= history.end {
                    "no consumer"
                } else {
                    "being assigned"
                }),
            ),
            false => (
                Rule::PartitionNamesItsOwners,
                owners.iter().all(|id| says(id)) && !says("no consumer"),
            ),
        };
        judge.check(rule, holds, (&owners, &drawing.texts));
        unconsumed += usize::from(owners.is_empty());
        let is_lag = |element: &&Element| element.text == "0" && has(element, "text-anchor", "end");
        if let Some(lag) = drawing.elements.iter().rfind(is_lag) {
            let mut all = drawing.elements.iter();
            let is_marked =
                has(lag, "fill", RED) || all.any(|element| has(element, "fill", "unconsumed"));
            judge.check(Rule::NoBacklogMarkWithoutLag, !is_marked, &drawing.texts);
        }
    }
    // The simulation counts them only while the group has had an assignment.
    if let count @ 1..=11 = simulation.clients().unconsumed(GROUP) {
        let rule = Rule::EveryUnconsumedPartitionIsDrawn;
        judge.check(rule, unconsumed >= count, (unconsumed, count));
    }
    let texts = Drawing::of(figure).texts;
    let running =
        Vec::from_iter(consumers.iter().filter(|consumer| consumer.consumed().count() > 0));
    for id in running.iter().map(|consumer| consumer.member_id()) {
        let holders = running.iter().filter(|consumer| consumer.member_id() == id).count();
        if holders > 1 && !id.is_empty() {
            let drawn = texts.iter().filter(|label| label.contains(&**id)).count();
            judge.check(Rule::SharedMemberIdIsDrawn, drawn == holders, id);
        }
    }
}

pub fn check_requests(judge: &Judge, session: &Session, figure: &Figure) {
    let (cluster, drawing) = (session.primary().simulation().cluster(), Drawing::of(figure));
    let requests = Vec::from_iter(drawing.of_class("request").map(text));
    let is_dead = |id: &str| {
        let id = Arc::from(id);
        cluster.all_brokers().contains(&id) && !cluster.live_brokers().contains(&id)
    };
    if cluster.coordinator(GROUP).is_some_and(is_dead) {
        judge.check(Rule::NoRequestAtADeadBroker, requests.is_empty(), &requests);
    }
    for lane in figure.parts.iter().map(Drawing::of) {
        if lane.count("lookup") > 0 {
            let dead = lane.texts.iter().find(|label| is_dead(label));
            judge.check(Rule::NoRequestAtADeadBroker, dead.is_none(), dead);
        }
    }
    let group = cluster.resident_group(GROUP);
    let members = group.iter().flat_map(|group| group.members());
    let held = members.filter(|member| member.pending_request.is_some()).count();
    // A request is not drawn before its own phase.
    if held > 0 && session.primary().imminent(PhaseKind::Request).is_none() {
        let is_named =
            |label: &String| label.starts_with("JoinGroup") || label.starts_with("SyncGroup");
        judge.check(Rule::HeldRequestIsDrawn, requests.iter().any(is_named), &requests);
    }
}
