//! A chart with its playhead, on which the pointer seeks.

use orrery_figure::timeline::TimeScale;
use orrery_figure::{Area, Figure, Subject};
use web_sys::Element;
use yew::prelude::*;

use super::StageProps;
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say};
use crate::widgets::figure::{self, Drawing, use_area};
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
pub struct SeekableChartProps {
    pub stage: StageProps,
    pub figure: Same<Figure>,
    /// A chart has none while it shows compared runs beyond the document's clock.
    pub playhead: Option<Same<Figure>>,
    pub scale: TimeScale,
    #[prop_or_default]
    pub class: Classes,
}

/// Only the playhead is redrawn while the clock runs.
#[component]
pub fn SeekableChart(props: &SeekableChartProps) -> Html {
    let latest = use_mut_ref(|| None);
    latest.replace(Some((props.stage.document.clone(), props.scale.clone())));
    let on_seek = use_callback(props.stage.on_action.clone(), move |x, on_action| {
        let position =
            latest.borrow().as_ref().map(|(document, scale)| scale.position_at(document, x));
        if let Some(position) = position {
            on_action.emit(DocumentAction::Seek(position));
        }
    });
    html! {
        <div class={classes!("figure-stack", props.class.clone())}>
            <ChartBody figure={props.figure.clone()} {on_seek} />
            if let Some(playhead) = &props.playhead {
                <Drawing figure={playhead.clone()} class="figure-overlay">{ figure::content(playhead, &|_, _| None) }</Drawing>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ChartBodyProps {
    figure: Same<Figure>,
    on_seek: Callback<i32>,
}

#[component]
fn ChartBody(ChartBodyProps { figure, on_seek }: &ChartBodyProps) -> Html {
    let index = std::cell::Cell::new(0);
    figure::drawing(figure, &|part, area| {
        let (class, label) = match part.subject {
            Subject::Track => ("cluster-lanes", None),
            Subject::Plot(..) => (
                "cluster-chart",
                Some(say(keys::CLUSTER_CHART_OF).arg("summary", &part.description).text()),
            ),
            _ => return None,
        };
        let key = format!("plot {}", index.replace(index.get() + 1));
        Some(
            html! { <Scrubber {key} {area} {class} {label} {on_seek}>{ figure::content(part, &|_, _| None) }</Scrubber> },
        )
    })
}

#[derive(PartialEq, Properties)]
struct ScrubberProps {
    area: Area,
    class: &'static str,
    /// Makes it an image.
    label: Option<String>,
    /// Gets the distance from the figure's left edge.
    on_seek: Callback<i32>,
    children: Html,
}

/// An area in which a click or a drag seeks. A finger seeks only once it is clear that it does not scroll.
#[component]
fn Scrubber(props: &ScrubberProps) -> Html {
    let (node, left) = (use_area(props.area), props.area.x);
    let handler = |seeks: fn(&PointerEvent, &Element) -> bool| {
        let (node, on_seek) = (node.clone(), props.on_seek.clone());
        move |event: PointerEvent| {
            if let Some(element) = node.cast::<Element>().filter(|element| seeks(&event, element)) {
                on_seek.emit(
                    left + event.client_x()
                        - element.get_bounding_client_rect().left().round() as i32,
                );
            }
        }
    };
    let onpointerdown = handler(|event, element| {
        event.button() == 0
            && element.set_pointer_capture(event.pointer_id()).is_ok()
            && event.pointer_type() != "touch"
    });
    let is_pressed =
        |event: &PointerEvent, element: &Element| element.has_pointer_capture(event.pointer_id());
    html! {
        <div ref={&node} class={classes!("figure-part", "cluster-scrubber", props.class)} role={props.label.as_ref().map(|_| "img")} aria-label={props.label.clone()}
            {onpointerdown} onpointermove={handler(is_pressed)} onpointerup={handler(is_pressed)}>
            { props.children.clone() }
        </div>
    }
}
