//! The document of the Diagnose and Plan views. Its parts stand within an element of the class `report`.

use yew::prelude::*;

use crate::platform::dom;

/// The buttons for the whole document, the answer, and the details below it.
pub fn report(actions: Html, answer: Html, details: Html) -> Html {
    html! {
        <>
            <FromTop />
            <div class="row report-actions">{ actions }</div>
            <div class="report-answer" aria-live="polite" tabindex="-1">{ answer }</div>
            <div class="stack report-details">{ details }</div>
        </>
    }
}

/// All views scroll in one element, so a document must neither inherit nor pass on its position.
#[component]
fn FromTop() -> Html {
    let rewind = || {
        for scroller in ["main", "html"].into_iter().filter_map(dom::find) {
            scroller.set_scroll_top(0);
        }
    };
    use_effect_with((), move |()| {
        rewind();
        rewind
    });
    Html::default()
}

/// Scrolls to the details when a tab other than the first is chosen, because a link far above them can do that.
#[hook]
pub fn use_visible_tab(tab: usize) {
    use_effect_with(tab, |_| show_chosen_tab());
}

/// Scrolls to the details of the report on screen, unless their first tab is selected.
pub fn show_chosen_tab() {
    let chosen = ".report-details > .tabs:has(> .tabs-bar [role=tab] ~ [aria-selected=true])";
    if let Some(tabs) = dom::find(chosen) {
        tabs.scroll_into_view();
    }
}
