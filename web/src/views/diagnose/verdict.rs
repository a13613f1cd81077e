//! The answer of the Diagnose view without its remedy, for the other views.

use orrery::analysis::answer::Answer;
use orrery::analysis::overview::NamedGroup;
use yew::prelude::*;

use super::examined::use_examined;
use super::{pair, use_source};
use crate::app::copy::OpenedCopy;
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::route::{Options, View};
use crate::app::storage::autosave;
use crate::views::background::use_background;
use crate::widgets::answer::{Additions, answer};

#[derive(PartialEq, Properties)]
pub struct VerdictProps {
    pub document: Document,
    /// Otherwise it is only a line below the view's own answer.
    pub is_heading: bool,
}

#[component]
pub fn Verdict(
    &VerdictProps {
        ref document,
        is_heading,
    }: &VerdictProps,
) -> Html {
    let copies = Vec::from_iter(
        document
            .before()
            .cloned()
            .into_iter()
            .chain(document.copy()),
    );
    match copies.len() {
        0 => Html::default(),
        1 => html! { <OfOne {copies} {is_heading} /> },
        _ => html! { <OfTwo {copies} {is_heading} /> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopiesProps {
    copies: Vec<OpenedCopy>,
    is_heading: bool,
}

#[component]
fn OfOne(props: &CopiesProps) -> Html {
    let source = use_source(&props.copies[0], &options());
    let examined = use_examined(&source);
    use_naming(examined.overview.named_group());
    brief(&examined.found.answer, props.is_heading)
}

#[component]
fn OfTwo(props: &CopiesProps) -> Html {
    let (compared, _) = use_background(props.clone(), async |props: &CopiesProps, task| {
        pair::compare(&props.copies[0], &props.copies[1], &options(), None, task).await
    });
    use_naming(
        compared
            .iter()
            .flatten()
            .next()
            .and_then(|overview| overview.named_group.clone()),
    );
    match compared {
        Some(Ok(overview)) => brief(&overview.answer, props.is_heading),
        Some(Err(error)) => html! { <p class="callout err">{ error }</p> },
        None => Html::default(),
    }
}

/// The group that the verdict on screen names. A view that follows it provides this as a context.
pub type Named = UseStateHandle<Option<NamedGroup>>;

#[hook]
fn use_naming(group: Option<NamedGroup>) {
    let named = use_context::<Named>().map(|named| named.setter());
    use_effect_with((group, named), |(group, named)| {
        if let Some(named) = named {
            named.set(group.clone());
        }
    });
}

/// The settings that the user has made in the Diagnose view.
pub(super) fn options() -> Options {
    let current = autosave::current();
    current
        .map(|current| current.route.options(View::Diagnose))
        .unwrap_or_default()
}

fn brief(whole: &Answer, is_heading: bool) -> Html {
    let mut brief = Answer::new(whole.tone, whole.conclusion.clone());
    brief.urgency = whole.urgency;
    if !is_heading {
        return html! { <div class="card plan-verdict"><h2>{ t(keys::PLAN_DIAGNOSIS) }</h2>{ answer(&brief, "p", Additions::default()) }</div> };
    }
    (brief.reason, brief.limits) = (whole.reason.clone(), whole.limits.clone());
    brief.harms.clone_from(&whole.harms);
    answer(&brief, "h1", Additions::default())
}
