//! The frame around the inputs of a route. In kaas it is `assignment.json`, with the pins, the broker set and the
//! alive set. In Apache Kafka it is `__consumer_offsets`, with the hash, the offsets partitions and their leaders.

use orrery_model::base::messages::{Key, Message};
use orrery_session::view::inspect::{FileStatus, file_status};

use super::layout::{Layout, TITLE_Y};
use super::{Context, entries, route_line};
use crate::draw::{
    Area, CARD_RADIUS, Colour, GAP_AFTER_TITLE, LABEL_GAP, LINE_HEIGHT, Shape, TARGET_SIZE, Text,
};
use crate::route::{self, Route};
use crate::{Figure, Subject, keys};

const EDIT_WIDTH: i32 = 148;
const PINS_LINK_WIDTH: i32 = 76;
/// What is wrong with the file leaves this much of the heading to the followed group.
const FOLLOWED_WIDTH_MIN: i32 = 140;
/// The room before the title of a row.
const NUMBER_WIDTH: i32 = 16;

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
    /// The link that lists and edits the pins.
    Pins,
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
            let y = layout.cards_top + TITLE_Y;
            figure.add(title.size(layout.form.size).bold().at(layout.heading.x, y));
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

/// Names the followed group. The rest of the line has what is wrong with the file, and the frame's name or its link.
fn draw_heading(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    figure: &mut Figure,
) {
    let (frame, size, heading) = (context.frame, layout.form.size, layout.heading);
    let (mut right, y) = (heading.right(), heading.centre_y());
    if layout.rows.is_some() {
        right -= EDIT_WIDTH + LABEL_GAP;
        let name = if context.state.is_kafka() {
            keys::FIGURE_TOPIC_TITLE
        } else {
            keys::FIGURE_FILE_TITLE
        };
        let name = Text::new(frame.say(name)).colour(Colour::FAINT).right();
        figure.shapes.extend((!context.can_edit_file()).then(|| name.at(heading.right(), y)));
    }
    let problem =
        problem(context).map(|(words, colour)| Text::new(frame.say(words)).colour(colour));
    let problem = problem.filter(|words| heading.x + FOLLOWED_WIDTH_MIN + words.width() <= right);
    let taken = problem.as_ref().map_or(0, |words| words.width() + GAP_AFTER_TITLE);
    let room = Area { width: right - heading.x - taken, ..heading };
    let end = route
        .map_or(heading.x, |route| route.draw_heading(frame, room, size, figure) + GAP_AFTER_TITLE);
    figure.shapes.extend(problem.map(|words| words.at(end, y).class("file")));
}

/// The rows show the version that routes clients, so this says if the volume has another.
fn problem(context: &Context<'_>) -> Option<(Message, Colour)> {
    let state = context.state;
    let status = match state.system() {
        Some(system) => Some(file_status(system.kaas().ok()?)),
        None => None,
    };
    let [on_volume, in_force] =
        [state.file(), state.view()].map(|view| Some(view?.assignment().assignment_version));
    let Some(version) = on_volume else {
        return Some((keys::FIGURE_FILE_UNREADABLE.into(), Colour::ERROR));
    };
    let about = |key| Message::new(key).with("version", version.to_string());
    match status {
        Some(FileStatus::NotNewer(_) | FileStatus::StaleEpoch(_)) => {
            Some((about(keys::FIGURE_FILE_IGNORED), Colour::ERROR))
        }
        _ => (on_volume != in_force && !state.is_brief())
            .then(|| (about(keys::FIGURE_FILE_PENDING), Colour::PIN)),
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
    let control = |kind, x, y: i32, width| {
        Figure::new(
            Subject::EditAssignment(kind),
            Area::new(x, y - TARGET_SIZE / 2, width, TARGET_SIZE),
        )
    };
    let mut controls = vec![control(
        FileControl::Text,
        heading.right() - EDIT_WIDTH,
        heading.centre_y(),
        EDIT_WIDTH,
    )];
    let labels = route::questions(context.state.flavor()).into_iter().zip(rows);
    for (index, (input, ((title, question), row))) in Input::ALL.into_iter().zip(labels).enumerate()
    {
        let is_deciding = route.is_some_and(|route| route.deciding == index);
        let colour = if is_deciding { Colour::ACCENT } else { Colour::INK };
        let strong = |text: String| Text::new(text).size(size).bold().colour(colour);
        let (x, y) = (row.x + NUMBER_WIDTH, row.y + LINE_HEIGHT / 2);
        figure.add(strong((index + 1).to_string()).at(row.x, y));
        figure.add(strong(frame.say(title)).at(x, y));
        let question = Text::new(frame.say(question)).colour(Colour::FAINT);
        figure.add(question.at(x, row.bottom() - LINE_HEIGHT / 2));
        if input != Input::Pins {
            controls.extend(entries::draw(context, layout, route, input, row, figure));
            continue;
        }
        let (words, colour) = match route.and_then(|route| route.stages.first()) {
            Some(stage) => (stage.words.clone(), stage.colour()),
            None => (keys::FIGURE_NO_ROUTE.into(), Colour::DIM),
        };
        let x = row.right() + LABEL_GAP;
        let room = heading.right() - x - GAP_AFTER_TITLE - PINS_LINK_WIDTH;
        let words = Text::new(frame.say(words)).colour(colour).wrap(room, 1);
        controls.push(control(
            FileControl::Pins,
            x + words.width() + GAP_AFTER_TITLE,
            y,
            PINS_LINK_WIDTH,
        ));
        figure.add(words.at(x, y).class("answer"));
    }
    if let Some(route) = route {
        route_line::draw(context, layout, route, rows, figure);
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
        route.draw_boxes(frame, area, context.can_edit_file().then_some(EDIT_WIDTH), figure)
    } else {
        let text = Text::new(frame.say(keys::FIGURE_NO_ROUTE)).dim();
        figure.add(text.wrap(area.width, 2).at(area.x, area.y + 2 * LINE_HEIGHT));
        Vec::new()
    };
    let [first, ..] = route::boxes(area);
    let edit = Area::new(first.right() - LABEL_GAP - EDIT_WIDTH, first.y, EDIT_WIDTH, TARGET_SIZE);
    let menus = Input::ALL.into_iter().zip(titles).map(|(input, title)| {
        Figure::new(Subject::EditAssignment(FileControl::InputMenu(input)), title)
    });
    menus.chain([Figure::new(Subject::EditAssignment(FileControl::Text), edit)]).collect()
}
