//! The stage for many groups: a band for each broker, and in it its groups as dots or as a field of pixels.

use std::rc::Rc;
use std::sync::Arc;

use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{
    CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement, ImageData, ResizeObserver,
};
use yew::prelude::*;

use super::health::HealthControl;
use super::{card, chip, stage};
use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::shell::keyboard;
use crate::app::state::{Action, Filter, Selected, Theme};
use crate::platform::browser;
use crate::views::cluster::model::density::Density;
use crate::views::cluster::model::plot::{self, Block, Colours, Grid, Kind, Shape, Way};
use crate::views::cluster::model::scene::{Card, Chip, Shown};
use crate::widgets::ui;

/// The bands.
#[component]
pub fn Dense(shared: &Shared) -> Html {
    let scene = &shared.state.scene.0;
    let ruler = use_node_ref();
    let room = use_room(&ruler);
    let grid = Grid::new(shared.state.density(), room.width, room.ratio);
    html! {
        <div class="scroll" tabindex="-1" onkeydown={Callback::from(|event: KeyboardEvent| keyboard::walk(&event))}>
            <div class="bands">
                <div key="ruler" class="band ruler" aria-hidden="true"><div class="bl"></div><div class="fx"><figure><figcaption></figcaption><div ref={ruler}></div></figure></div></div>
                if scene.cards.is_empty() {
                    <div key="none">{ stage::no_brokers(shared) }</div>
                }
                { for scene.cards.iter().enumerate().map(|(at, card)| html! {
                    <Band key={format!("b:{}", card.id)} {at} id={Some(card.id.clone())} {grid} shared={shared.clone()} />
                }) }
                if !scene.nobody.is_empty() {
                    <Band key="nobody" at={scene.cards.len()} id={None::<Arc<str>>} {grid} shared={shared.clone()} />
                }
            </div>
        </div>
    }
}

/// Room for a plot, in CSS pixels, and device pixels of each.
#[derive(Clone, Copy, PartialEq)]
struct Room {
    width: f64,
    ratio: f64,
}

/// The width of an element, now and after each change.
#[hook]
fn use_room(node: &NodeRef) -> Room {
    let room = use_state(|| Room {
        width: 0.0,
        ratio: 1.0,
    });
    use_effect_with((), {
        let (node, room) = (node.clone(), room.setter());
        move |()| {
            let measure = move || {
                let width = node.cast::<Element>().map_or(0, |node| node.client_width());
                room.set(Room {
                    width: f64::from(width),
                    ratio: gloo::utils::window().device_pixel_ratio(),
                });
                node.cast::<Element>()
            };
            let element = measure();
            let changed = Closure::<dyn Fn()>::new(move || {
                measure();
            });
            let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(element)) = (&observer, &element) {
                observer.observe(element);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(changed);
            }
        }
    });
    *room
}

#[derive(Clone, PartialEq, Properties)]
struct BandProps {
    at: usize,
    /// `None`: the groups that nobody coordinates.
    id: Option<Arc<str>>,
    grid: Grid,
    shared: Shared,
}

#[component]
fn Band(props: &BandProps) -> Html {
    let BandProps {
        at,
        id,
        grid,
        shared,
    } = props;
    let scene = &shared.state.scene;
    let blocks = use_memo(
        (scene.clone(), shared.state.density(), id.clone()),
        |(scene, density, id)| {
            let card = id.as_ref().map(|id| scene.0.card(id));
            let blocks = match card {
                Some(card) => card.map(|card| plot::blocks(&scene.0, card, *density)),
                None => Some(vec![Block {
                    kind: Kind::Nobody,
                    chips: scene.0.nobody.clone(),
                }]),
            };
            let blocks = blocks.unwrap_or_default().into_iter();
            blocks.map(Rc::new).collect::<Rc<[_]>>()
        },
    );
    let card = id.as_ref().and_then(|id| scene.0.card(id));
    let plot = |label: String| {
        if blocks.is_empty() {
            return Html::default();
        }
        html! { <Plot band={*at} {label} slot={card.and_then(|card| card.slot)} blocks={(*blocks).clone()} grid={*grid} shared={shared.clone()} /> }
    };
    let Some(card) = card else {
        return html! {
            <section class="band none" aria-label={t(keys::NOBODY)}>
                <div class="bl"><div class="id">{ ui::icon("warn") }<b class="name">{ t(keys::NOBODY) }</b></div></div>
                <div class="fx">{ plot(t(keys::NOBODY)) }</div>
            </section>
        };
    };
    let selected = shared.state.selected == Some(Selected::Broker(card.id.clone()));
    html! {
        <section class={classes!("band", card.health.as_str(), selected.then_some("sel"))} aria-label={card::label(card)} data-broker={card.id.to_string()}>
            <div class="bl">
                <div class="id">
                    { ui::slot_number(card.slot, "") }
                    { card::name(shared, card) }
                    <HealthControl id={card.id.clone()} shared={shared.clone()} />
                </div>
                { card::counts(card) }
            </div>
            <div class="fx">
                { falls(card) }
                { plot(say(keys::GROUPS_OF).name("broker", &card.id).text()) }
            </div>
        </section>
    }
}

/// Where the slot of a broker falls while it is down.
fn falls(card: &Card) -> Html {
    let (Some(slot), Some(falls)) = (card.slot, &card.falls) else {
        return Html::default();
    };
    html! {
        <p>{ say(keys::SLOT_FALLS).count("slot", slot).text() }{ " " }<code>{ format!("alive[{slot} mod {}]", falls.alive) }</code>{ " = " }<b>{ ui::name(&falls.to) }</b></p>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PlotProps {
    band: usize,
    label: String,
    slot: Option<u32>,
    blocks: Rc<[Rc<Block>]>,
    grid: Grid,
    shared: Shared,
}

/// The group that is read out, and the one from which a selection goes.
#[derive(Clone, Copy, Default, PartialEq)]
struct Cursor {
    block: usize,
    at: usize,
    from: Option<usize>,
    /// Whether its name is shown beside it.
    told: bool,
    /// Whether the pointer is held down.
    held: bool,
    /// Whether a key led here, so that it must come into view.
    by_key: bool,
}

/// The groups of a band: one stop for the Tab key, walked with the arrow keys.
#[component]
fn Plot(props: &PlotProps) -> Html {
    let PlotProps {
        band,
        blocks,
        grid,
        shared,
        ..
    } = props;
    let node = use_node_ref();
    let cursor = use_state(Cursor::default);
    // Groups come and go between steps.
    let present = within(*cursor, blocks);
    let scene = &shared.state.scene.0;
    let group = |block: usize, at: usize| {
        let block = blocks.get(block)?;
        Some((scene.chips.get(*block.chips.get(at)?)?, block.kind))
    };
    let current = group(present.block, present.at);
    let id = format!("group-{band}-{}-{}", present.block, present.at);
    let words = current.map_or_else(Vec::new, |(chip, kind)| {
        chip::words(
            chip,
            if kind == Kind::Ghosts {
                chip::Kind::Ghost
            } else {
                chip::Kind::Here
            },
        )
    });
    let length = blocks
        .get(present.block)
        .map_or(0, |block| block.chips.len());
    let hands = Hands {
        node: node.clone(),
        cursor: cursor.clone(),
        present,
        props: props.clone(),
    };
    html! {
        <div class="plot" ref={node} role="listbox" tabindex="0" aria-label={props.label.clone()} aria-activedescendant={id.clone()} aria-multiselectable="true"
            onkeydown={hands.keys()} onpointermove={hands.moves()} onpointerdown={hands.presses()} onpointerup={hands.lets_go()}
            onpointerleave={hands.leaves()} onpointercancel={hands.leaves()} onfocus={hands.tells(true)} onblur={hands.tells(false)}>
            <span class="vh" role="option" {id} aria-selected={is_selected(shared, current.map(|(chip, _)| chip)).to_string()}
                aria-posinset={(present.at + 1).to_string()} aria-setsize={length.to_string()}>{ words.join(", ") }</span>
            { for blocks.iter().enumerate().map(|(at, block)| html! {
                <figure key={at} aria-hidden="true">
                    <figcaption>{ caption(block, props.slot) }</figcaption>
                    <div class="cv">
                        <Picture scene={shared.state.scene.clone()} block={block.clone()} grid={*grid} density={shared.state.density()}
                            theme={shared.state.theme} filter={shared.state.filter()} />
                        { over(props, block, (at == present.block).then_some(present)) }
                        if at == present.block && present.told && !words.is_empty() {
                            <Tip words={words.clone()} corner={grid.corner(present.at)} side={grid.side()} into_view={present.by_key} />
                        }
                    </div>
                </figure>
            }) }
        </div>
    }
}

fn within(cursor: Cursor, blocks: &[Rc<Block>]) -> Cursor {
    let block = cursor.block.min(blocks.len().saturating_sub(1));
    let last = blocks
        .get(block)
        .map_or(0, |block| block.chips.len().saturating_sub(1));
    Cursor {
        block,
        at: cursor.at.min(last),
        from: cursor.from.map(|from| from.min(last)),
        ..cursor
    }
}

fn is_selected(shared: &Shared, chip: Option<&Chip>) -> bool {
    let Some(chip) = chip else { return false };
    match &shared.state.selected {
        Some(Selected::Group(id)) => *id == chip.id,
        Some(Selected::Several(ids)) => ids.contains(&chip.id),
        _ => false,
    }
}

fn caption(block: &Block, slot: Option<u32>) -> Html {
    let count = block.chips.len() as u64;
    let text = match (block.kind, slot) {
        (Kind::Home, Some(slot)) => say(keys::BLOCK_HOME).name("slot", &slot.to_string()),
        (Kind::Away, Some(_)) => say(keys::BLOCK_AWAY),
        (Kind::Ghosts, _) => say(keys::BLOCK_GHOSTS),
        (Kind::Nobody, _) => say(keys::BLOCK_NOBODY),
        _ => say(keys::BLOCK_HERE),
    };
    html! { <><b>{ orrery::base::messages::grouped(count) }</b>{ " " }{ text.count("count", count).text() }</> }
}

/// Frames around the selected group, the one that is read out, and a block that is being selected.
fn over(props: &PlotProps, block: &Block, cursor: Option<Cursor>) -> Html {
    let grid = &props.grid;
    let frame = |class: &'static str, one: usize, other: usize| {
        let ((x1, y1), (x2, y2)) = (grid.corner(one), grid.corner(other));
        let [x, y] = [x1.min(x2), y1.min(y2)].map(|edge| ui::decimal(edge - 1.0));
        let [width, height] =
            [(x2 - x1).abs(), (y2 - y1).abs()].map(|size| ui::decimal(size + grid.side() + 2.0));
        html! { <rect {class} {x} {y} {width} {height} /> }
    };
    let scene = &props.shared.state.scene.0;
    let selected = match &props.shared.state.selected {
        Some(Selected::Group(id)) => scene.chips.binary_search_by(|chip| chip.id.cmp(id)).ok(),
        _ => None,
    };
    let selected = selected.and_then(|chip| block.chips.iter().position(|at| *at == chip));
    html! {
        <svg class="over">
            if let Some(at) = selected { { frame("sel", at, at) } }
            if let Some(Cursor { at, from: Some(from), .. }) = cursor { { frame("range", from, at) } }
            if let Some(Cursor { at, told: true, .. }) = cursor { { frame("at", at, at) } }
        </svg>
    }
}

/// What pointer and keys do to a plot.
#[derive(Clone)]
struct Hands {
    node: NodeRef,
    cursor: UseStateHandle<Cursor>,
    present: Cursor,
    props: PlotProps,
}

impl Hands {
    fn keys(&self) -> Callback<KeyboardEvent> {
        let hands = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            let way = match event.key().as_str() {
                "ArrowLeft" => Way::Left,
                "ArrowRight" => Way::Right,
                "ArrowUp" => Way::Up,
                "ArrowDown" => Way::Down,
                "Enter" => {
                    event.prevent_default();
                    return hands.select(hands.present);
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            let Cursor {
                block, at, from, ..
            } = hands.present;
            let lengths: Vec<usize> = hands
                .props
                .blocks
                .iter()
                .map(|block| block.chips.len())
                .collect();
            let (to, next) = hands.props.grid.walk(&lengths, (block, at), way);
            // A selection stays inside its block.
            if event.shift_key() && to != block {
                return;
            }
            hands.cursor.set(Cursor {
                block: to,
                at: next,
                from: event.shift_key().then_some(from.unwrap_or(at)),
                told: true,
                held: false,
                by_key: true,
            });
        })
    }

    fn moves(&self) -> Callback<PointerEvent> {
        let hands = self.clone();
        Callback::from(move |event: PointerEvent| {
            let present = hands.present;
            let next = match hands.under(&event) {
                Some((block, at)) if !present.held || block == present.block => Cursor {
                    block,
                    at,
                    told: true,
                    by_key: false,
                    ..present
                },
                _ if present.held => present,
                _ => Cursor {
                    told: false,
                    ..present
                },
            };
            if next != *hands.cursor {
                hands.cursor.set(next);
            }
        })
    }

    fn presses(&self) -> Callback<PointerEvent> {
        let hands = self.clone();
        Callback::from(move |event: PointerEvent| {
            let Some((block, at)) = hands.under(&event).filter(|_| event.button() == 0) else {
                return;
            };
            if let Some(node) = hands.node.cast::<Element>() {
                let _ = node.set_pointer_capture(event.pointer_id());
            }
            hands.cursor.set(Cursor {
                block,
                at,
                from: Some(at),
                told: true,
                held: true,
                by_key: false,
            });
        })
    }

    fn lets_go(&self) -> Callback<PointerEvent> {
        let hands = self.clone();
        Callback::from(move |_: PointerEvent| {
            if hands.present.held {
                hands.select(hands.present);
            }
        })
    }

    fn leaves(&self) -> Callback<PointerEvent> {
        let hands = self.clone();
        Callback::from(move |event: PointerEvent| {
            if !hands.present.held || event.type_() == "pointercancel" {
                hands.cursor.set(Cursor {
                    told: false,
                    held: false,
                    ..hands.present
                });
            }
        })
    }

    fn tells(&self, told: bool) -> Callback<FocusEvent> {
        let hands = self.clone();
        Callback::from(move |_: FocusEvent| {
            hands.cursor.set(Cursor {
                told,
                ..*hands.cursor
            });
        })
    }

    /// One group, or all in the rectangle from where the selection began.
    fn select(&self, cursor: Cursor) {
        let Some(block) = self.props.blocks.get(cursor.block) else {
            return;
        };
        let from = cursor.from.unwrap_or(cursor.at);
        let scene = &self.props.shared.state.scene.0;
        let inside = self.props.grid.between(from, cursor.at, block.chips.len());
        let chips = inside
            .iter()
            .filter_map(|at| scene.chips.get(*block.chips.get(*at)?));
        let ids: Rc<[Arc<str>]> = chips.map(|chip| chip.id.clone()).collect();
        let selected = match &*ids {
            [] => return,
            [one] => Selected::Group(one.clone()),
            _ => Selected::Several(ids),
        };
        self.cursor.set(Cursor {
            held: false,
            from: cursor.from.filter(|from| *from != cursor.at),
            ..cursor
        });
        self.props
            .shared
            .dispatch
            .dispatch(Action::Select(Some(selected)));
    }

    /// The group under the pointer; while it is held down, the nearest one of the block where that began.
    fn under(&self, event: &PointerEvent) -> Option<(usize, usize)> {
        let pictures = keyboard::elements(&self.node.cast::<Element>()?, "canvas");
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        pictures.iter().enumerate().find_map(|(at, picture)| {
            let edge = picture.get_bounding_client_rect();
            let point = (x - edge.left(), y - edge.top());
            let is_held = self.present.held && at == self.present.block;
            let is_inside = point.0 >= 0.0
                && point.0 < edge.width()
                && point.1 >= 0.0
                && point.1 < edge.height();
            let groups = self.props.blocks.get(at)?.chips.len();
            let found = self.props.grid.nearest(point, groups)?;
            (is_held || is_inside).then_some((at, found))
        })
    }
}

#[derive(Clone, PartialEq, Properties)]
struct TipProps {
    words: Vec<String>,
    corner: (f64, f64),
    side: f64,
    into_view: bool,
}

/// Name and facts of one group, beside it.
#[component]
fn Tip(props: &TipProps) -> Html {
    let node = use_node_ref();
    use_effect_with(props.clone(), {
        let node = node.clone();
        move |props| {
            if let Some(tip) = node.cast::<HtmlElement>() {
                place(&tip, props);
            }
        }
    });
    let mut words = props.words.iter();
    html! {
        <div class="tip" ref={node}><b><bdi>{ words.next().cloned() }</bdi></b>{ for words.map(|word| html! { <span>{ word }</span> }) }</div>
    }
}

/// On the side where there is room.
fn place(tip: &HtmlElement, props: &TipProps) {
    let Some(picture) = tip.parent_element() else {
        return;
    };
    let edge = picture.get_bounding_client_rect();
    let (x, y) = props.corner;
    let height = f64::from(gloo::utils::document_element().client_height());
    let left = if x > edge.width() / 2.0 { "-100%" } else { "0" };
    let (top, up) = if edge.top() + y > height / 2.0 {
        (y - GAP, "-100%")
    } else {
        (y + props.side + GAP, "0")
    };
    let style = tip.style();
    let pixels = |length: f64| format!("{}px", ui::decimal(length));
    for (name, value) in [
        ("left", pixels(x)),
        ("top", pixels(top)),
        ("transform", format!("translate({left},{up})")),
    ] {
        let _ = style.set_property(name, &value);
    }
    if props.into_view {
        browser::bring_into_view(tip);
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PictureProps {
    scene: Shown,
    block: Rc<Block>,
    grid: Grid,
    density: Density,
    theme: Theme,
    filter: Filter,
}

/// The drawing of a block. It is made anew only when one of these changes.
#[component]
fn Picture(props: &PictureProps) -> Html {
    let node = use_node_ref();
    use_effect_with(props.clone(), {
        let node = node.clone();
        move |props| {
            let props = props.clone();
            // The page changes its colours after this effect, and still before the next picture.
            wasm_bindgen_futures::spawn_local(async move {
                if let Some(canvas) = node.cast::<HtmlCanvasElement>() {
                    draw(&canvas, &props);
                }
            });
        }
    });
    html! { <canvas ref={node}></canvas> }
}

fn draw(canvas: &HtmlCanvasElement, props: &PictureProps) -> Option<()> {
    let grid = props.grid;
    let signs = plot::signs(&props.scene.0, &props.block, &props.filter);
    let size = [grid.columns, grid.rows(signs.len())].map(|cells| cells * grid.cell);
    let [width, height] = size.map(|side| side as u32);
    canvas.set_width(width);
    canvas.set_height(height);
    for (name, side) in ["width", "height"].into_iter().zip(size) {
        let side = format!("{}px", ui::decimal(side as f64 / grid.ratio));
        let _ = canvas.style().set_property(name, &side);
    }
    let context = canvas.get_context("2d").ok()??;
    let context: CanvasRenderingContext2d = context.dyn_into().ok()?;
    let colours = colours(canvas)?;
    if props.density == Density::Field {
        let pixels = plot::field(&signs, grid, &colours);
        let image = ImageData::new_with_u8_clamped_array_and_sh(Clamped(&pixels), width, height);
        return context.put_image_data(&image.ok()?, 0.0, 0.0).ok();
    }
    let scale = grid.cell as f64 / DOT;
    context.scale(scale, scale).ok()?;
    let corner = |at: usize| [at % grid.columns, at / grid.columns].map(|cell| cell as f64 * DOT);
    // One path for all dots that look the same.
    for faint in [false, true] {
        context.set_global_alpha(if faint { 0.22 } else { 1.0 });
        let alike = || {
            signs
                .iter()
                .enumerate()
                .filter(|(_, sign)| sign.faint == faint)
        };
        for shape in [Shape::Entry, Shape::Hash, Shape::Differs, Shape::Ghost] {
            context.begin_path();
            for (at, _) in alike().filter(|(_, sign)| sign.shape == shape) {
                trace(&context, shape, corner(at));
            }
            ink(&context, shape, &colours);
        }
        context.begin_path();
        for (at, _) in alike().filter(|(_, sign)| sign.moved) {
            let [x, y] = corner(at);
            context.rect(x + 0.7, y + 0.7, 8.6, 8.6);
        }
        stroke(&context, colours.moved, 1.4);
    }
    Some(())
}

/// Filled square, ring, diamond, dashed square.
fn trace(context: &CanvasRenderingContext2d, shape: Shape, [x, y]: [f64; 2]) {
    match shape {
        Shape::Entry => context.rect(x + 1.5, y + 1.5, 7.0, 7.0),
        Shape::Hash => {
            context.move_to(x + 8.0, y + 5.0);
            let _ = context.arc(x + 5.0, y + 5.0, 3.0, 0.0, std::f64::consts::TAU);
        }
        Shape::Differs => {
            context.move_to(x + 5.0, y + 0.5);
            context.line_to(x + 9.5, y + 5.0);
            context.line_to(x + 5.0, y + 9.5);
            context.line_to(x + 0.5, y + 5.0);
        }
        Shape::Ghost => context.rect(x + 2.0, y + 2.0, 6.0, 6.0),
    }
}

fn ink(context: &CanvasRenderingContext2d, shape: Shape, colours: &Colours) {
    let fill = |colour| {
        context.set_fill_style_str(&css(colour));
        context.fill();
    };
    match shape {
        Shape::Entry => fill(colours.entry),
        Shape::Differs => fill(colours.differs),
        Shape::Hash => stroke(context, colours.hash, 1.3),
        Shape::Ghost => {
            let dashes = |lengths: &[f64]| {
                lengths
                    .iter()
                    .map(|length| wasm_bindgen::JsValue::from(*length))
                    .collect::<js_sys::Array>()
            };
            let _ = context.set_line_dash(&dashes(&[1.6, 1.4]));
            stroke(context, colours.ghost, 1.3);
            let _ = context.set_line_dash(&dashes(&[]));
        }
    }
}

fn stroke(context: &CanvasRenderingContext2d, colour: [u8; 3], width: f64) {
    context.set_stroke_style_str(&css(colour));
    context.set_line_width(width);
    context.stroke();
}

fn css([r, g, b]: [u8; 3]) -> String {
    format!("rgb({r},{g},{b})")
}

/// The colours of the present theme.
fn colours(element: &Element) -> Option<Colours> {
    let style = gloo::utils::window().get_computed_style(element).ok()??;
    let colour = |name: &str| plot::hex(&style.get_property_value(name).ok()?);
    Some(Colours {
        entry: colour("--entry-line")?,
        hash: colour("--line-2")?,
        differs: colour("--diff-line")?,
        ghost: colour("--ghost")?,
        moved: colour("--move-line")?,
    })
}

/// Side of a dot with its gap, in CSS pixels.
const DOT: f64 = 10.0;
/// Between a group and what is said of it, in CSS pixels.
const GAP: f64 = 6.0;
