//! Trails: a line from the copy that stayed behind to the chip of the new coordinator.

use std::cell::Cell;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use super::flights::{self, Places};
use crate::app::Shared;
use crate::app::shell::keyboard;
use crate::app::state::Selected;
use crate::platform::browser;
use crate::widgets::ui;

/// One line, in pixels of the cards' box.
#[derive(Clone, Debug, PartialEq)]
struct Trail {
    group: String,
    from: (f64, f64),
    to: (f64, f64),
}

/// All lines of the present step. They are measured after the chips are laid out.
#[component]
pub fn Trails(shared: &Shared) -> Html {
    let svg = use_node_ref();
    let trails = use_state(Vec::<Trail>::new);
    let layouts = use_state(|| 0u32);
    let count = use_memo((), |()| Cell::new(0u32));
    let places = use_mut_ref(Places::new);
    let landing = use_mut_ref(|| None);
    let changed = {
        let layouts = layouts.clone();
        move || {
            count.set(count.get().wrapping_add(1));
            layouts.set(count.get());
        }
    };
    use_effect_with((), {
        let changed = changed.clone();
        move |()| {
            // A long card scrolls on its own, and its scrolling does not bubble.
            let listeners = ["resize", "scroll"].map(|event| {
                let changed = changed.clone();
                let options = EventListenerOptions::run_in_capture_phase();
                EventListener::new_with_options(&gloo::utils::window(), event, options, move |_| {
                    changed();
                })
            });
            move || drop(listeners)
        }
    });
    use_effect_with(
        (shared.state.scene.clone(), *layouts, shared.state.drawer),
        {
            let (svg, trails) = (svg.clone(), trails.clone());
            move |_| {
                let cards = svg.cast::<Element>().and_then(|svg| svg.parent_element());
                let measured = cards.as_ref().map(measure).unwrap_or_default();
                // After the lines are measured: a chip in flight is not where it belongs. Something may scroll meanwhile,
                // and so they are measured again when all have landed.
                if let Some(cards) = &cards
                    && let Some(ms) = flights::start(cards, &mut places.borrow_mut())
                {
                    *landing.borrow_mut() = Some(Timeout::new(ms, changed));
                }
                if *trails != measured {
                    trails.set(measured);
                }
            }
        },
    );
    use_effect_with(shared.state.selected.clone(), |selected| {
        if let Some(Selected::Group(_)) = selected
            && let Ok(Some(chip)) =
                gloo::utils::document().query_selector(".stage .chip[aria-pressed=true]:not(.gh)")
        {
            browser::bring_into_view(&chip);
        }
    });
    let selected = |trail: &Trail| matches!(&shared.state.selected, Some(Selected::Group(id)) if **id == *trail.group);
    html! {
        <svg class="trails" ref={svg} aria-hidden="true">
            { for trails.iter().map(|trail| {
                let ((x1, y1), (x2, y2)) = (trail.from, trail.to);
                let bend = ((x2 - x1) / 2.0).abs().max(12.0) * (x2 - x1).signum();
                let [start, end] = [x1 + bend, x2 - bend].map(ui::decimal);
                let [x1, y1, x2, y2] = [x1, y1, x2, y2].map(ui::decimal);
                let class = selected(trail).then_some("sel");
                html! {
                    <g key={format!("l:{}", trail.group)}>
                        <path class={classes!(class)} d={format!("M{x1} {y1}C{start} {y1} {end} {y2} {x2} {y2}")} />
                        <circle class={classes!("end", class)} cx={x1} cy={y1} r="2" />
                        <circle class={classes!("end", class)} cx={x2} cy={y2} r="2" />
                    </g>
                }
            }) }
        </svg>
    }
}

/// A ghost and a moved chip of one group, both on the screen.
fn measure(cards: &Element) -> Vec<Trail> {
    let origin = cards.get_bounding_client_rect();
    let ghosts = boxes(cards, ".chip.gh");
    let mut trails: Vec<Trail> = boxes(cards, ".chip.mv")
        .into_iter()
        .filter_map(|(group, to)| {
            let from = &ghosts.iter().find(|(ghost, _)| *ghost == group)?.1;
            let rightwards = to.left() > from.left();
            let middle = |rect: &web_sys::DomRect| rect.top() + rect.height() / 2.0 - origin.top();
            let (x1, x2) = if rightwards {
                (from.right() + 3.0, to.left() - 3.0)
            } else {
                (from.left() - 3.0, to.right() + 3.0)
            };
            Some(Trail {
                group,
                from: (x1 - origin.left(), middle(from)),
                to: (x2 - origin.left(), middle(&to)),
            })
        })
        .collect();
    trails.truncate(TRAILS_MAX);
    trails
}

fn boxes(cards: &Element, selector: &str) -> Vec<(String, web_sys::DomRect)> {
    let chips = keyboard::elements(cards, selector).into_iter();
    chips
        .filter_map(|chip| {
            let edge = chip.get_bounding_client_rect();
            let list = chip.parent_element()?.get_bounding_client_rect();
            let is_shown = edge.top() >= list.top() - 1.0 && edge.bottom() <= list.bottom() + 1.0;
            is_shown.then_some((chip.get_attribute("data-group")?, edge))
        })
        .collect()
}

/// Lines drawn at most; more would only be a weave.
const TRAILS_MAX: usize = 60;
