//! Mounts figures. Each part is an element of its own, so that it can have a role and input.

use std::cell::RefCell;

use orrery_figure as figure;
use orrery_figure::{Area, Element, Figure, Frame, Mark, Palette, Shape, Subject};
use web_sys::HtmlElement;
use yew::prelude::*;
use yew::virtual_dom::VTag;

use crate::app::messages::{keys, t};
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

/// Renders a part, given its place in its parent. `None` leaves it to the default. The result needs a key.
pub type PartRenderer<'a> = &'a dyn Fn(&Figure, Area) -> Option<Html>;

thread_local! {
    static MOUNTED: RefCell<Vec<(NodeRef, Same<Figure>)>> = const { RefCell::new(Vec::new()) };
}

/// The figures on the page, each with its element.
pub fn mounted() -> Vec<(web_sys::Element, Same<Figure>)> {
    MOUNTED.with_borrow(|all| {
        all.iter().filter_map(|(node, figure)| Some((node.cast()?, figure.clone()))).collect()
    })
}

#[derive(PartialEq, Properties)]
pub struct DrawingProps {
    pub figure: Same<Figure>,
    /// Its [`content`].
    pub children: Html,
    #[prop_or_default]
    pub class: Classes,
}

/// A whole figure. Share exports it for as long as it is mounted.
#[component]
pub fn Drawing(props: &DrawingProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.figure.clone()), |(node, figure)| {
        MOUNTED.with_borrow_mut(|all| all.push((node.clone(), figure.clone())));
        let node = node.clone();
        move || MOUNTED.with_borrow_mut(|all| all.retain(|(own, _)| *own != node))
    });
    html! { <div ref={node} class={classes!("figure", props.class.clone())}>{ props.children.clone() }</div> }
}

/// Draws `data` across the available width. The frame's height is 0, so the figure chooses its own.
#[hook]
pub fn use_drawing<T: PartialEq + 'static>(
    data: T,
    draw: fn(Frame, &T) -> Figure,
    render: PartRenderer<'_>,
) -> Html {
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame { height: 0, ..frame });
    let drawn =
        use_memo((data, frame), |(data, frame)| frame.map(|frame| Same::new(draw(frame, data))));
    let drawn = Option::as_ref(&drawn);
    let label = drawn.map(|figure| figure.description.clone());
    html! { <div ref={room} role="group" aria-label={label}>{ drawn.map(|figure| drawing(figure, render)) }</div> }
}

/// A figure with its parts.
pub fn drawing(figure: &Same<Figure>, render: PartRenderer<'_>) -> Html {
    html! { <Drawing figure={figure.clone()}>{ content(figure, render) }</Drawing> }
}

/// A figure's own shapes, followed by its parts.
pub fn content(figure: &Figure, render: PartRenderer<'_>) -> Html {
    let mut unnamed = 0;
    let parts = figure.parts.iter().map(|part| {
        let area =
            Area { x: part.area.x - figure.area.x, y: part.area.y - figure.area.y, ..part.area };
        render(part, area).unwrap_or_else(|| {
            let (role, label) = match &part.subject {
                Subject::Legend => (Some("list"), t(keys::CLUSTER_LEGEND)),
                Subject::LegendItem => (Some("listitem"), String::new()),
                _ if part.description.is_empty() => (None, String::new()),
                _ if part.parts.is_empty() => (Some("img"), part.description.clone()),
                _ => (Some("group"), part.description.clone()),
            };
            let key = match &part.subject {
                Subject::Consumer(id) => format!("consumer {id}"),
                _ => {
                    unnamed += 1;
                    unnamed.to_string()
                }
            };
            html! { <Placed {key} {area} {role} {label}>{ content(part, render) }</Placed> }
        })
    });
    html! { <>{ shapes(&figure.shapes, figure.area) }<>{ for parts }</></> }
}

/// Controls in the room that a figure leaves for them.
pub fn controls(area: Area, children: Html) -> Html {
    named_controls("controls", area, children)
}

/// The same in a figure that has several. `key` tells them apart.
pub fn named_controls(key: &str, area: Area, children: Html) -> Html {
    html! { <Placed {key} {area} class="figure-controls">{ children }</Placed> }
}

/// The symbol of a mark, for lists and tables.
pub fn symbol(mark: Mark) -> Html {
    html! { <span class="figure-symbol" aria-hidden="true">{ shapes(&mark.symbol((8, 8)), Area::new(0, 0, 16, 16)) }</span> }
}

/// The patterns that figures refer to. The page has them once.
#[component]
pub fn Patterns() -> Html {
    html! { <svg class="figure-patterns" aria-hidden="true">{ element(figure::patterns(Palette::Variables)) }</svg> }
}

/// Puts an element at a place in its parent. The content security policy forbids `style` attributes.
pub fn place(element: &HtmlElement, Area { x, y, width, height }: Area) {
    element
        .style()
        .set_css_text(&format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px"));
}

/// Keeps an element at a place in its parent.
#[hook]
pub fn use_area(area: Area) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((node.clone(), area), |(node, area)| {
        if let Some(element) = node.cast() {
            place(&element, *area);
        }
    });
    node
}

#[derive(PartialEq, Properties)]
pub struct PlacedProps {
    pub area: Area,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub role: Option<&'static str>,
    #[prop_or_default]
    pub label: String,
    pub children: Html,
}

/// An element at a place in a figure.
#[component]
pub fn Placed(props: &PlacedProps) -> Html {
    let label = Some(props.label.clone()).filter(|label| !label.is_empty());
    let node = use_area(props.area);
    html! {
        <div ref={node} class={classes!("figure-part", props.class.clone())} role={props.role} aria-label={label}>
            { props.children.clone() }
        </div>
    }
}

fn shapes(shapes: &[Shape], Area { x, y, width, height }: Area) -> Html {
    html! {
        if !shapes.is_empty() {
            <svg width={width.to_string()} height={height.to_string()} viewBox={format!("{x} {y} {width} {height}")} role="none">
                { for shapes.iter().map(|shape| element(shape.element(Palette::Variables))) }
            </svg>
        }
    }
}

fn element(source: Element) -> Html {
    let mut tag = VTag::new(source.tag);
    for (name, value) in source.attributes {
        tag.add_attribute(name, value);
    }
    if !source.text.is_empty() {
        tag.add_child(source.text.into());
    }
    tag.add_children(source.children.into_iter().map(element));
    tag.into()
}
