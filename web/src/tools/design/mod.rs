//! Change the design: the choices in the column, and their comparison with kaas beside it.

mod choices;
mod details;
mod labels;
mod offsets;
mod report;
mod results;
mod review;
mod section;
mod selection;
mod slides;

use self::selection::Selection;
use yew::prelude::*;

use self::choices::Choices;
pub use self::choices::demonstration;
pub use self::labels::{quoted_labels, rule_labels};
use self::results::Results;
use self::review::use_review;
use self::section::Section;
pub use self::slides::PresentReview;
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{keys, t};
use crate::platform::{browser, dom};
use crate::views::cluster::ClusterViewProps;
use crate::views::cluster::editors::kaas_only;
use crate::views::cluster::state::{Comparison, Setting};

#[component]
pub fn DesignView(props: &ClusterViewProps) -> Html {
    let (document, on_navigate) = (&props.document, props.on_navigate.clone());
    let is_changed = !document.timed_design().is_kaas();
    let on_close = Callback::from(move |()| {
        // Back in the cluster, a changed design plays beside kaas.
        if is_changed {
            on_navigate.emit(Setting::Comparison(Some(Comparison::Rules)).into());
        }
        on_navigate.emit(Setting::Editor(None).into());
        browser::after_paint(|| dom::focus(".cluster-figures"));
    });
    use_commands(keys::DESIGN_TITLE, {
        let on_close = on_close.clone();
        move || vec![Command::new(t(keys::DESIGN_BACK), on_close.clone()).keys(&["Esc"])]
    });
    use_effect_with((), |()| {
        dom::focus(".design-choices");
        // A phone can have been scrolled to the button that opens this view.
        dom::find(".design-choices > .link").iter().for_each(dom::bring_into_view);
    });
    let population = Selection::of(&props.options, document).population;
    let (review, section) =
        (use_review(document, population), Section::open(&props.options, document));
    let choices = html! { <Choices view={props.clone()} {section} /> };
    html! {
        <div class="cluster design">
            <section class="design-choices" aria-label={t(keys::DESIGN_TITLE)} tabindex="-1">
                <button type="button" class="link" aria-label={t(keys::DESIGN_BACK)} onclick={on_close.reform(|_| ())}>{ "‹ " }{ t(keys::DESIGN_CLUSTER) }</button>
                <div class="row design-title"><h2>{ t(keys::DESIGN_LEAD) }</h2>{ crate::views::cluster::version::choice(document, &props.on_action) }</div>
                { kaas_only(document, &props.on_action, choices) }
            </section>
            <Results view={props.clone()} {review} {on_close} />
        </div>
    }
}
