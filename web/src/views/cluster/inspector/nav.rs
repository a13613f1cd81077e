//! Links to the sections: they stay in view, and the one of the present section is underlined.

use std::sync::Arc;

use gloo::events::{EventListener, EventListenerOptions};
use web_sys::Element;
use yew::prelude::*;

use crate::app::messages::{Key, keys, t};
use crate::widgets::ui;

/// A section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The argument.
    Why,
    /// What would change it.
    WhatIf,
    /// Who coordinated it, and what happened.
    History,
    /// Its life in memory.
    State,
    /// Its offsets.
    Offsets,
    /// Facts about a broker.
    Facts,
    /// Groups of a broker.
    Groups,
    /// What a broker does next.
    Next,
    /// What a broker did last.
    Log,
}

impl Part {
    /// Id of the section.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Why => "i-why",
            Self::WhatIf => "i-if",
            Self::History => "i-history",
            Self::State => "i-state",
            Self::Offsets => "i-offsets",
            Self::Facts => "i-facts",
            Self::Groups => "i-groups",
            Self::Next => "i-next",
            Self::Log => "i-log",
        }
    }

    const fn name(self) -> Key {
        match self {
            Self::Why => keys::SECTION_WHY,
            Self::WhatIf => keys::SECTION_IF,
            Self::History => keys::SECTION_HISTORY,
            Self::State => keys::SECTION_STATE,
            Self::Offsets => keys::SECTION_OFFSETS,
            Self::Facts => keys::SECTION_FACTS,
            Self::Groups => keys::SECTION_GROUPS,
            Self::Next => keys::SECTION_NEXT,
            Self::Log => keys::SECTION_LOG,
        }
    }
}

/// What the links get.
#[derive(PartialEq, Properties)]
pub struct NavProps {
    /// The sections, in their order.
    pub parts: &'static [Part],
    /// Whose they are: the way begins anew with each.
    pub of: Arc<str>,
}

/// The links.
#[component]
pub fn Nav(props: &NavProps) -> Html {
    let parts = props.parts;
    let current = use_state_eq(|| 0);
    // At the end of the way several sections are in view: the one asked for last is meant.
    let asked = use_mut_ref(|| None::<usize>);
    use_effect_with((props.of.clone(), parts.len()), {
        let (current, asked) = (current.setter(), asked.clone());
        move |_| {
            if let Some(column) = element(COLUMN) {
                column.set_scroll_top(0);
            }
            current.set(0);
            let options = EventListenerOptions::run_in_capture_phase();
            let document = gloo::utils::document();
            let listener =
                EventListener::new_with_options(&document, "scroll", options, move |_| {
                    if let Some(at) = asked.take().or_else(|| in_view(parts)) {
                        current.set(at);
                    }
                });
            move || drop(listener)
        }
    });
    let link = |at: usize, part: Part| {
        let is_current = *current == at;
        let (current, asked) = (current.setter(), asked.clone());
        let go = Callback::from(move |_: MouseEvent| {
            if let Some(section) = element(part.id()) {
                *asked.borrow_mut() = Some(at);
                section.scroll_into_view();
                ui::focus_element(&section);
                current.set(at);
            }
        });
        html! {
            <button type="button" key={part.id()} aria-current={is_current.then_some("true")} onclick={go}>{ t(part.name()) }</button>
        }
    };
    html! {
        <nav class="inav" aria-label={t(keys::SECTIONS)}>
            { for parts.iter().enumerate().map(|(at, part)| link(at, *part)) }
        </nav>
    }
}

/// The last section that has reached the upper edge; at the end of the way the last one.
fn in_view(parts: &[Part]) -> Option<usize> {
    let column = element(COLUMN)?;
    let is_at_end = column.scroll_top() > 0
        && column.scroll_top() + column.client_height() >= column.scroll_height() - 2;
    if is_at_end {
        return parts.len().checked_sub(1);
    }
    let edge = column.get_bounding_client_rect().top().max(0.0) + 24.0;
    let reached = |part: &Part| {
        element(part.id()).is_some_and(|section| section.get_bounding_client_rect().top() <= edge)
    };
    Some(parts.iter().rposition(reached).unwrap_or_default())
}

fn element(id: &str) -> Option<Element> {
    gloo::utils::document().get_element_by_id(id)
}

/// Id of what holds the sections.
pub const COLUMN: &str = "i-body";
