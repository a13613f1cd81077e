//! The charts' time axis, and seeking on it with the pointer.

use orrery::figure::timeline::{Tail, Timeline, TimelineOptions};
use orrery::figure::{Area, Frame};
use orrery::session::Placement;
use web_sys::Element;
use yew::prelude::*;

use super::StageProps;
use crate::app::document::DocumentAction;
use crate::widgets::figure::use_area;
use crate::widgets::same::{Same, SameArc};

/// The axis that the charts and the timeline share.
#[derive(Clone, PartialEq)]
pub struct Axis {
    pub timeline: Same<Timeline>,
    pub on_drag: Callback<Drag>,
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
        open: held.flatten(),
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
    Axis { timeline, on_drag }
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
