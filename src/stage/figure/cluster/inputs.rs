//! The frame around the inputs of a route. In kaas it is `assignment.json`, with the pins, the broker set and the
//! alive set. In Apache Kafka it is `__consumer_offsets`, with the hash, the offsets partitions and their leaders.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::sim::System;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::{FileStatus, file_status};

use super::layout::{Layout, TITLE_HEIGHT};
use super::{Context, entries, route_line};
use crate::draw::{
    Area, CARD_RADIUS, Colour, GAP_AFTER_TITLE, LABEL_GAP, LINE_HEIGHT, Shape, TARGET_SIZE, Text,
};
use crate::route::{self, Route};
use crate::{Figure, Subject, keys};

const EDIT_WIDTH: i32 = 84;
const ADD_BROKER_WIDTH: i32 = 72;
/// The frame's description leaves this much of the heading to the name of the followed group.
const FOLLOWED_WIDTH_MIN: i32 = 200;

/// A row of `assignment.json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// The entries of `consumerGroups`.
    Pins,
    /// All entries of `brokers`.
    BrokerSet,
    /// The brokers whose `health` is `alive`.
    AliveSet,
}

/// A control of the file, apart from those of the two sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileControl {
    /// The link to the text editor.
    Text,
    /// The menu of a broker's pins. `None` stands for the brokers that do not exist.
    Pins(Option<usize>),
    /// The menu that pins a group to a broker.
    AddPin(usize),
    /// The menu of a row whose entries have no room of their own.
    InputMenu(Input),
}

impl Input {
    const ALL: [Self; 3] = [Self::Pins, Self::BrokerSet, Self::AliveSet];

    /// The name of the row.
    #[must_use]
    pub const fn title(self) -> Key {
        match self {
            Self::Pins => keys::FIGURE_PINS,
            Self::BrokerSet => keys::FIGURE_BROKER_SET,
            Self::AliveSet => keys::FIGURE_ALIVE_SET,
        }
    }
}

pub(super) fn draw(context: &Context<'_>, layout: &Layout, figure: &mut Figure) {
    let Some([tab, body]) = layout.inputs else {
        return;
    };
    let area = Area::new(body.x, tab.y, body.width, body.bottom() - tab.y);
    let route = context.group.map(|group| context.state.route(group));
    let mut part = match &route {
        Some(route) => route.figure(context.frame, area),
        None => Figure::new(Subject::Picture, area),
    };
    for ground in [tab, body] {
        figure.add(Shape::rect(ground, CARD_RADIUS).fill(Colour::BACKGROUND));
    }
    draw_heading(context, layout, route.as_ref(), &mut part);
    let controls = match (layout.rows, layout.boxes) {
        (Some(rows), _) => {
            let title = Text::new(context.frame.say(keys::FIGURE_COORDINATORS));
            let y = layout.cards_top() + TITLE_HEIGHT / 2;
            figure.add(title.size(layout.form.size + 1).bold().at(layout.heading.x, y));
            draw_rows(context, layout, route.as_ref(), rows, &mut part)
        }
        (_, Some(boxes)) => draw_boxes(context, route.as_ref(), boxes, &mut part),
        (None, None) => Vec::new(),
    };
    figure.parts.push(part);
    if context.can_edit_file() {
        figure.parts.extend(controls);
    }
}

/// Names the frame and the followed group, and describes the frame if there is room.
fn draw_heading(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    figure: &mut Figure,
) {
    let (frame, size, heading) = (context.frame, layout.form.size, layout.heading);
    let has_link = layout.rows.is_some() && context.can_edit_file();
    let right = heading.right() - if has_link { EDIT_WIDTH } else { 0 };
    let name = name(context, size);
    let mut x = heading.x + name.width() + LABEL_GAP;
    figure.add(name.at(heading.x, heading.centre_y()));

    let (forms, colour) = description(context, !is_left_out(context, route, 0));
    let mut forms =
        forms.into_iter().map(|words| Text::new(frame.say(words)).size(size).colour(colour));
    if let Some(words) = forms.find(|words| x + words.width() + FOLLOWED_WIDTH_MIN <= right) {
        let width = words.width();
        figure.add(words.at(x, heading.centre_y()).class("file"));
        x += width + GAP_AFTER_TITLE;
    }
    if let Some(route) = route {
        let rest = Area::new(x, heading.y, right - x, heading.height);
        route.draw_heading(frame, rest, size, figure);
    }
}

pub(super) fn name(context: &Context<'_>, size: i32) -> Text {
    let key = match context.state.is_kafka() {
        true => keys::FIGURE_TOPIC_TITLE,
        false => keys::FIGURE_FILE_TITLE,
    };
    Text::new(context.frame.say(key)).size(size + 1).bold()
}

/// The rows show the version that routes clients, so the description says if the volume has another. It also says
/// how many of the pins are from the controller, if their row is drawn. The longest form comes first.
fn description(context: &Context<'_>, has_pins: bool) -> (Vec<Message>, Colour) {
    let state = context.state;
    let status = match state.system() {
        Some(System::Kafka(cluster)) => {
            let count = u64_of(cluster.offsets_leaders().len());
            return (
                vec![Message::new(keys::FIGURE_OFFSETS_TOPIC).with("count", count)],
                Colour::DIM,
            );
        }
        Some(System::Kaas(cluster)) => Some(file_status(cluster)),
        None => None,
    };
    let [on_volume, in_force] =
        [state.file(), state.view()].map(|view| Some(view?.assignment().assignment_version));
    let Some(version) = on_volume else {
        return (vec![keys::FIGURE_FILE_UNREADABLE.into()], Colour::ERROR);
    };
    let about = |key| Message::new(key).with("version", version.to_string());
    let pins = u64_of(state.pins_by_controller());
    match status {
        Some(FileStatus::NotNewer(_) | FileStatus::StaleEpoch(_)) => {
            (vec![about(keys::FIGURE_FILE_IGNORED)], Colour::ERROR)
        }
        _ if on_volume != in_force => (vec![about(keys::FIGURE_FILE_PENDING)], Colour::PIN),
        _ if pins > 0 && has_pins => {
            let forms =
                [keys::FIGURE_FILE_WITH_PINS, keys::FIGURE_FILE_WITH_PINS_SHORT, keys::FIGURE_FILE];
            let all =
                (state.view()).map_or(0, |view| u64_of(view.assignment().consumer_groups.len()));
            let key = match all == pins {
                true => keys::FIGURE_CONTROLLER_PINS,
                false => keys::FIGURE_SOME_CONTROLLER_PINS,
            };
            let pins = Message::new(key).with("count", pins).with("all", all);
            let forms = forms.map(|key| about(key).with("pins", vec![pins.clone()]));
            (forms.into(), Colour::DIM)
        }
        _ => (vec![about(keys::FIGURE_FILE)], Colour::DIM),
    }
}

/// A slide that is about the route alone introduces a row when it first matters. The rows keep their places.
fn is_left_out(context: &Context<'_>, route: Option<&Route>, row: usize) -> bool {
    let is_route_alone = !context.state.parts.has(Part::Storage) && !context.state.is_kafka();
    is_route_alone && route.is_some_and(|route| route.passes(row))
}

fn titles(context: &Context<'_>) -> [Key; 3] {
    match context.state.is_kafka() {
        true => {
            [keys::FIGURE_HASH_CODE_TITLE, keys::FIGURE_PARTITION_TITLE, keys::FIGURE_LEADERS_TITLE]
        }
        false => Input::ALL.map(Input::title),
    }
}

/// Draws the full form, and returns the room for its controls.
fn draw_rows(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    rows: [Area; 3],
    figure: &mut Figure,
) -> Vec<Figure> {
    let (frame, size, heading) = (context.frame, layout.form.size, layout.heading);
    let edit = Area::new(
        heading.right() - EDIT_WIDTH,
        heading.centre_y() - TARGET_SIZE / 2,
        EDIT_WIDTH,
        TARGET_SIZE,
    );
    let mut controls = vec![Figure::new(Subject::EditAssignment(FileControl::Text), edit)];
    let named = Input::ALL.into_iter().zip(titles(context));
    for (index, ((input, title), row)) in named.zip(rows).enumerate() {
        if is_left_out(context, route, index) {
            route::draw_label(frame, None, (index, title), row, size, figure);
            continue;
        }
        let title = route::draw_label(frame, route, (index, title), row, size, figure);
        if input == Input::BrokerSet {
            let area = Area::new(
                title.right() + LABEL_GAP,
                title.bottom() - TARGET_SIZE,
                ADD_BROKER_WIDTH,
                TARGET_SIZE,
            );
            controls.push(Figure::new(Subject::AddBroker, area));
        }
        controls.extend(entries::draw(context, layout, route, input, row, figure));
    }
    if let Some(route) = route {
        let has_alive_set = !is_left_out(context, Some(route), 2);
        route_line::draw(context, layout, route, rows, has_alive_set, figure);
    }
    controls
}

/// Draws the compact form, in which the title of each box opens its entries. Returns the room for the controls.
fn draw_boxes(
    context: &Context<'_>,
    route: Option<&Route>,
    area: Area,
    figure: &mut Figure,
) -> Vec<Figure> {
    let frame = context.frame;
    let titles = if let Some(route) = route {
        route.draw_boxes(frame, area, context.can_edit_file(), figure)
    } else {
        let text = Text::new(frame.say(keys::FIGURE_NO_ROUTE)).dim();
        figure.add(text.wrap(area.width - EDIT_WIDTH, 2).at(area.x, area.y + 2 * LINE_HEIGHT));
        Vec::new()
    };
    let [first, ..] = route::boxes(area);
    let edit = Area::new(first.right() - LABEL_GAP - EDIT_WIDTH, first.y, EDIT_WIDTH, TARGET_SIZE);
    let menus = Input::ALL.into_iter().zip(titles).map(|(input, title)| {
        Figure::new(Subject::EditAssignment(FileControl::InputMenu(input)), title)
    });
    menus.chain([Figure::new(Subject::EditAssignment(FileControl::Text), edit)]).collect()
}
