//! The Verify view: invariants under each rule variant, and documented claims.

mod case;
mod claims;
mod invariants;
mod report;
mod search;
mod slides;

use std::cell::Cell;
use std::rc::Rc;

use gloo::utils::document_element;
use orrery_model::protocol::design::Rules;
use orrery_verify::offsets::situation::Table;
use web_sys::Element;
use yew::prelude::*;

use self::case::Case;
pub use self::case::chosen_design;
use self::report::Guarantees;
pub use self::slides::PresentGuarantees;
use crate::app::messages::{keys, t};
use crate::app::route::{Navigation, Options, View};
use crate::app::share::screen::{Screen, use_screen};
use crate::app::{Open, notice};
use crate::platform::{browser, dom};
use crate::widgets::callback::filter_map;
use crate::widgets::tabs::Segmented;

thread_local! {
    /// The scroll positions to restore when the user returns from a scenario.
    static SCROLLED: Cell<[i32; 2]> = const { Cell::new([0; 2]) };
}

#[derive(Clone, PartialEq, Properties)]
pub struct VerifyProps {
    /// The user's design, whose column is marked.
    pub design: Rules,
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

impl VerifyProps {
    /// Sets a URL parameter. An empty value removes it.
    fn set(&self, name: &'static str) -> Callback<String> {
        self.on_navigate.reform(move |value: String| {
            Navigation::SetOption(View::Verify, name, Some(value).filter(|value| !value.is_empty()))
        })
    }

    fn open_case(&self) -> Callback<Case> {
        let (options, design) = (self.options.clone(), self.design);
        filter_map(&self.on_open, move |case: Case| {
            let open = case.open(&options, design).map_err(notice::error).ok()?;
            SCROLLED.set(scrollers().map(|element| element.scroll_top()));
            Some(open)
        })
    }
}

/// The elements that scroll in the wide and in the narrow layout.
fn scrollers() -> [Element; 2] {
    [dom::find("main").unwrap_or_else(document_element), document_element()]
}

#[component]
pub fn VerifyView(props: &VerifyProps) -> Html {
    use_effect_with((), |()| {
        // The frame first scrolls a new view to its top.
        browser::after_paint(|| {
            for (element, top) in
                scrollers().iter().zip(SCROLLED.take()).filter(|(_, top)| *top > 0)
            {
                element.set_scroll_top(top);
            }
        });
    });
    let opened = use_state(|| None);
    let shows_claims = props.options.get("tab") == Some("claims");
    let search =
        search::use_search(invariants::bounds(&props.options), props.design, !shows_claims);
    let known = use_memo(props.design, |design| Table::of(*design).unwrap_or_default());
    let guarantees = Rc::new(Guarantees(search.0.borrow().matrices(&known)));
    let (title, lead) = match shows_claims {
        true => (claims::headline(), t(keys::VERIFY_CLAIMS_LEAD)),
        false => (guarantees.title(), t(keys::VERIFY_LEAD)),
    };
    use_screen(match shows_claims {
        true => Screen::Report(Rc::new(claims::Shown::of(&props.options))),
        false if search.0.borrow().is_running() => Screen::Pending,
        false => Screen::Report(guarantees.clone()),
    });
    html! {
        <div class="page verify">
            <div class="row">
                <div class="verify-title" aria-live="polite"><h1>{ title }</h1><p class="lead">{ lead }</p></div>
                <Segmented label={t(keys::VERIFY_SUBJECT)} options={vec![t(keys::VERIFY_INVARIANTS), t(keys::VERIFY_CLAIMS)]}
                    selected={usize::from(shows_claims)} on_select={props.set("tab").reform(|index: usize| ["", "claims"][index].to_owned())} />
            </div>
            if shows_claims { <claims::Claims ..props.clone() /> } else { { invariants::invariants(props, &search, &guarantees.0, &opened) } }
        </div>
    }
}
