//! The timeline below the figures, and seeking on it with the pointer and the keyboard.

use orrery::figure::timeline::{self, Tail, Timeline, TimelineOptions};
use orrery::figure::{Area, Figure, Frame, Subject};
use orrery::scenario::Stride;
use orrery::session::Placement;
use web_sys::Element;
use yew::prelude::*;

use super::StageProps;
use crate::app::document::{Document, DocumentAction, action_label};
use crate::app::messages::{keys, t};
use crate::platform::dom;
use crate::widgets::callback::filter_map;
use crate::widgets::figure::{self, Drawing, use_area};
use crate::widgets::same::{Same, SameArc};
use crate::widgets::ui;

/// The axis that the charts and the timeline share.
#[derive(Clone, PartialEq)]
pub struct Axis {
    pub timeline: Same<Timeline>,
    pub on_drag: Callback<Drag>,
    is_previewing: bool,
}

/// What the pointer does on the axis. A place is a distance from the figure's left edge.
#[derive(Clone, Copy)]
pub enum Drag {
    Start,
    Seek(i32),
    End,
}

/// Lays the axis out. During a drag the same action stays open, so that nothing moves under the pointer.
#[hook]
pub fn use_axis(
    stage: &StageProps,
    placements: &[SameArc<Placement>],
    frame: Frame,
    margins: (i32, i32),
    tail: Tail,
) -> Axis {
    let (document, held) = (&stage.document, use_state_eq(|| None));
    let options = TimelineOptions {
        open: held.unwrap_or_else(|| timeline::open_action(document)),
        tail,
        ..TimelineOptions::new(Frame { height: 0, ..frame }, margins, document)
    };
    let timeline = Same(use_memo(
        (placements.to_vec(), options),
        |(placements, options)| {
            Timeline::new(
                document,
                &Vec::from_iter(placements.iter().map(|own| &*own.0)),
                *options,
            )
        },
    ));
    let latest = use_mut_ref(|| None);
    latest.replace(Some((document.clone(), timeline.clone(), options.open)));
    let on_drag = use_callback(
        (stage.on_action.clone(), held.setter()),
        move |drag, (on_action, held)| {
            let Some((document, timeline, open)) = latest.borrow().clone() else {
                return;
            };
            match drag {
                Drag::Start => held.set(Some(open)),
                Drag::Seek(x) => {
                    on_action.emit(DocumentAction::Seek(timeline.position_at(&document, x)))
                }
                Drag::End => held.set(None),
            }
        },
    );
    Axis {
        timeline,
        on_drag,
        is_previewing: tail == Tail::Preview,
    }
}

#[derive(PartialEq, Properties)]
pub struct TimelineViewProps {
    pub document: Document,
    pub axis: Axis,
    pub on_action: Callback<DocumentAction>,
}

/// Only the playhead and the slider are rendered with every tick of the clock.
#[component]
pub fn TimelineView(
    TimelineViewProps {
        document,
        axis,
        on_action,
    }: &TimelineViewProps,
) -> Html {
    let reached = (
        document.actions_started(),
        document.phase_index(),
        axis.is_previewing.then(|| document.now()),
    );
    let drawn = Same(use_memo(
        (axis.timeline.clone(), reached),
        |(timeline, _)| timeline.draw(document),
    ));
    let playhead = Same::new(axis.timeline.playhead(axis.timeline.x_of(document)));
    let track = drawn
        .parts
        .iter()
        .find(|part| part.subject == Subject::Track);
    html! {
        <nav class="figure-stack cluster-timeline" aria-label={t(keys::CLUSTER_TIMELINE)}>
            if let Some(track) = track {
                <Scrubber area={track.area} class="cluster-track" on_drag={&axis.on_drag}>{ slider(document, on_action) }</Scrubber>
            }
            <Segments drawn={drawn.clone()} timeline={axis.timeline.clone()} {on_action} />
            <Drawing figure={playhead.clone()} class="figure-overlay">{ figure::content(&playhead, &|_, _| None) }</Drawing>
        </nav>
    }
}

#[derive(PartialEq, Properties)]
struct SegmentsProps {
    drawn: Same<Figure>,
    timeline: Same<Timeline>,
    on_action: Callback<DocumentAction>,
}

#[component]
fn Segments(
    SegmentsProps {
        drawn,
        timeline,
        on_action,
    }: &SegmentsProps,
) -> Html {
    figure::drawing(drawn, &|part, area| {
        let Subject::Segment {
            index,
            is_phase,
            is_current,
        } = part.subject
        else {
            return None;
        };
        let target = timeline.target(index)?;
        let onclick = on_action.reform(move |_| DocumentAction::Seek(target));
        Some(html! {
            <Segment key={format!("segment {index}")} {area} label={part.description.clone()} {is_phase} {is_current} {onclick}>
                { figure::content(part, &|_, _| None) }
            </Segment>
        })
    })
}

#[derive(PartialEq, Properties)]
struct SegmentProps {
    area: Area,
    label: String,
    is_phase: bool,
    is_current: bool,
    onclick: Callback<MouseEvent>,
    children: Html,
}

#[component]
fn Segment(props: &SegmentProps) -> Html {
    let node = use_area(props.area);
    html! {
        <button ref={node} type="button" class={classes!("figure-part", "cluster-segment", props.is_phase.then_some("phase"))}
            title={props.label.clone()} aria-current={props.is_current.then_some("step")} onclick={&props.onclick}>
            <span role="img" aria-label={props.label.clone()}>{ props.children.clone() }</span>
        </button>
    }
}

#[derive(PartialEq, Properties)]
pub struct ScrubberProps {
    /// Its place in a figure that is as wide as the timeline's.
    pub area: Area,
    pub class: Classes,
    /// Makes it an image.
    #[prop_or_default]
    pub label: Option<String>,
    pub on_drag: Callback<Drag>,
    #[prop_or_default]
    pub children: Html,
}

/// An area in which a click or a drag seeks. A finger seeks only once it is clear that it does not scroll.
#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let (node, left) = (use_area(props.area), props.area.x);
    let handler = |handle: fn(&PointerEvent, &Element, Drag) -> Vec<Drag>| {
        let (node, on_drag) = (node.clone(), props.on_drag.clone());
        move |event: PointerEvent| {
            if let Some(element) = node.cast::<Element>() {
                let x = left + event.client_x()
                    - element.get_bounding_client_rect().left().round() as i32;
                handle(&event, &element, Drag::Seek(x))
                    .into_iter()
                    .for_each(|drag| on_drag.emit(drag));
            }
        }
    };
    let onpointerdown = handler(|event, element, seek| {
        if event.button() != 0 || element.set_pointer_capture(event.pointer_id()).is_err() {
            return Vec::new();
        }
        [Drag::Start]
            .into_iter()
            .chain((event.pointer_type() != "touch").then_some(seek))
            .collect()
    });
    let while_pressed = |event: &PointerEvent, element: &Element, seek| {
        Vec::from_iter(
            element
                .has_pointer_capture(event.pointer_id())
                .then_some(seek),
        )
    };
    html! {
        <div ref={&node} class={classes!("figure-part", "cluster-scrubber", props.class.clone())} role={props.label.as_ref().map(|_| "img")} aria-label={props.label.clone()}
            {onpointerdown} onpointermove={handler(while_pressed)} onpointerup={handler(while_pressed)} onlostpointercapture={props.on_drag.reform(|_| Drag::End)}>
            { props.children.clone() }
        </div>
    }
}

/// The axis for the keyboard and for screen readers. Arrow keys move by event, because many share a millisecond.
fn slider(document: &Document, on_action: &Callback<DocumentAction>) -> Html {
    let oninput = filter_map(on_action, |event: InputEvent| {
        dom::value(&event)
            .parse()
            .ok()
            .map(DocumentAction::SeekTime)
    });
    let onkeydown = filter_map(on_action, |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            _ if event.alt_key() => return None,
            "ArrowRight" | "ArrowUp" => DocumentAction::Step(Stride::Frame),
            "ArrowLeft" | "ArrowDown" => DocumentAction::StepBack(Stride::Frame),
            _ => return None,
        };
        event.prevent_default();
        Some(action)
    });
    let action = document.actions()[..document.actions_started()].last();
    let label = action.map_or_else(
        || t(keys::DRAWER_INITIAL_STATE),
        |action| action_label(&action.kind),
    );
    html! {
        <input type="range" min="0" max={document.end().to_string()} value={document.now().to_string()} aria-label={t(keys::DRAWER_TIME)}
            aria-valuetext={format!("{}, {label}", ui::clock(document.now()))} {oninput} {onkeydown} />
    }
}
