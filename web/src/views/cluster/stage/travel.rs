//! Places named groups, and lets them glide from where they were.
//!
//! Yew interrupts a long render, and the browser may paint before the next effect runs. So the effect that places a
//! group also starts its animation. A new element is invisible until then.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use js_sys::{Function, JSON};
use orrery_figure::{Area, Frame};
use orrery_session::Scene;
use serde_json::json;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Animation, Element, HtmlElement};
use yew::prelude::*;

use crate::platform::{browser, dom};
use crate::widgets::figure::place;
use crate::widgets::same::{Same, SameArc};

/// The time in which all groups arrive, unless playing leaves them less.
pub const MOTION_MS: u64 = 1_000;
/// The shares of that time, in percent, in which the groups that stay make room, and in which one group travels.
/// The others leave one after the other in between.
const SHIFT_PERCENT: u64 = 15;
const TRAVEL_PERCENT: u64 = 55;
const STAGGER_PERCENT: u64 = 5;
const STAGGERED_MAX: usize = 6;

/// The element of each group that has been drawn, and its place in the figure.
pub type Places = Same<RefCell<BTreeMap<Arc<str>, (HtmlElement, Area)>>>;

/// Groups start anew in another frame, and after they have been out of view.
#[hook]
pub fn use_places(frame: Frame) -> Places {
    let places: Places = Same(use_memo(frame, |_| RefCell::default()));
    let drawn = places.clone();
    // This runs after the effects of the groups, when each moved group has its new element.
    use_effect(move || (drawn.borrow_mut()).retain(|_, (element, _)| element.is_connected()));
    places
}

/// Where a group's row stands.
#[derive(Clone, PartialEq)]
pub struct Spot {
    pub in_card: Area,
    pub in_figure: Area,
    /// Its rank among the rows of its card, in which the sweep reaches it.
    pub turn: usize,
    /// The time for the present move or sweep.
    pub motion_ms: u64,
}

/// Returns the reference for a group's row. A stale group has no `places`, because it does not travel.
#[hook]
pub fn use_travel(spot: Spot, scene: &Arc<Scene>, index: usize, places: Option<Places>) -> NodeRef {
    let (node, scene) = (use_node_ref(), scene.clone());
    use_effect_with((node.clone(), spot, places), move |(node, spot, places)| {
        let Some(element) = node.cast::<HtmlElement>() else {
            return;
        };
        place(&element, spot.in_card);
        let _ = (element.style()).set_property("--turn", &spot.turn.to_string());
        let _ = (element.style()).set_property("--motion", &format!("{}ms", spot.motion_ms));
        let (id, to) = (scene.groups[index].id.clone(), spot.in_figure);
        let before = (places.as_ref())
            .and_then(|places| places.borrow_mut().insert(id, (element.clone(), to)));
        let Some((former, from)) = before.filter(|(_, from)| (from.x, from.y) != (to.x, to.y))
        else {
            return;
        };
        // A group gets a new element when it changes cards. The others only make room.
        let percents = if former == element {
            [SHIFT_PERCENT, 0]
        } else {
            let earlier = scene.groups[..index].iter().filter(|group| group.moved);
            let turn = earlier.take(STAGGERED_MAX).count() as u64;
            [TRAVEL_PERCENT, SHIFT_PERCENT + turn * STAGGER_PERCENT]
        };
        let [duration_ms, delay_ms] =
            percents.map(|share| spot.motion_ms.min(MOTION_MS) * share / 100);
        if !browser::prefers("(prefers-reduced-motion: reduce)") {
            let offset = (from.x - to.x, from.y - to.y);
            if let Ok(animation) = paused_glide(&element, offset, duration_ms, delay_ms) {
                spawn_local(play(animation, (delay_ms + duration_ms) as f64));
            }
        }
    });
    node
}

/// Returns the reference for the element that holds the cards. The keyboard focus follows a group to its new card.
#[hook]
pub fn use_focus_on_group(scene: SameArc<Scene>) -> NodeRef {
    let cards = use_node_ref();
    let chips = |cards: &NodeRef, selector| {
        let chips = cards.cast().map(|cards| dom::elements(&cards, selector));
        chips.into_iter().flatten()
    };
    let id = |chip: &Element| chip.get_attribute("data-group");
    // During a render, the document still shows the previous scene.
    let focused = use_memo(scene.clone(), |_| id(&chips(&cards, "[data-group]:focus").next()?));
    use_effect_with((scene, cards.clone()), move |(_, cards)| {
        if focused.is_some()
            && dom::find(":focus").is_none()
            && let Some(chip) = chips(cards, "[data-group]").find(|chip| id(chip) == *focused)
        {
            // Not deferred: with reduced motion, the next scene replaces this element in the same task.
            dom::focus_element(chip.unchecked_ref());
        }
    });
    cards
}

/// Advances an animation as the player advances. On the browser's own clock, it could end during one slow render.
async fn play(animation: Animation, end_ms: f64) {
    let (mut played_ms, mut previous_ms) = (0.0, browser::next_frame().await);
    while played_ms < end_ms {
        let now_ms = browser::next_frame().await;
        played_ms += (now_ms - previous_ms).min(browser::FRAME_MAX_MS);
        previous_ms = now_ms;
        animation.set_current_time(Some(played_ms));
    }
    animation.cancel();
}

/// Calls `Element.animate`, which `web-sys` offers only as an unstable API.
fn paused_glide(
    element: &HtmlElement,
    (x, y): (i32, i32),
    duration_ms: u64,
    delay_ms: u64,
) -> Result<Animation, JsValue> {
    let frames = json!({ "translate": [format!("{x}px {y}px"), "0 0"] });
    let options = json!({ "duration": duration_ms, "delay": delay_ms, "fill": "backwards", "composite": "add", "easing": "ease-in-out" });
    let animate: Function = dom::property(element, "animate").dyn_into()?;
    let [frames, options] = [frames, options].map(|json| JSON::parse(&json.to_string()));
    let animation: Animation = animate.call2(element, &frames?, &options?)?.into();
    animation.pause()?;
    Ok(animation)
}
