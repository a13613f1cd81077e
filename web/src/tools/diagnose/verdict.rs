//! The answer of the Diagnose view without its remedy, for the other views.

use orrery_measure::answer::{Answer, Diagnosed};
use yew::prelude::*;

use super::examined::use_examined;
use super::{pair, use_source};
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::route::{Options, View};
use crate::app::storage::autosave;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::logs::Logs;
use crate::views::background::use_background;
use crate::widgets::answer::{Additions, answer};
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
pub struct VerdictProps {
    pub document: Document,
    /// Otherwise it is only a line below the view's own answer.
    pub is_heading: bool,
}

#[component]
pub fn Verdict(&VerdictProps { ref document, is_heading }: &VerdictProps) -> Html {
    if let Some(reason) = Logs::supersede(document) {
        return html! { <h1>{ reason }</h1> };
    }
    let copies = Vec::from_iter(document.before().cloned().into_iter().chain(document.copy()));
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
    let diagnosed = use_memo(examined.clone(), |examined| examined.overview.diagnosed());
    use_marking(Some(Same(diagnosed)));
    brief(examined.answer(), props.is_heading)
}

#[component]
fn OfTwo(props: &CopiesProps) -> Html {
    let (compared, _) = use_background(props.clone(), async |props: &CopiesProps, task| {
        pair::compare(&props.copies[0], &props.copies[1], &options(), None, task).await
    });
    let overview = compared.clone().and_then(Result::ok).map(|own| own.overview.clone());
    let diagnosed =
        use_memo(overview, |overview| Some(Same::new(overview.as_ref()?.diagnosed.clone())));
    use_marking((*diagnosed).clone());
    match compared {
        Some(Ok(own)) => brief(&own.overview.answer, props.is_heading),
        Some(Err(error)) => html! { <p class="callout err">{ error }</p> },
        None => Html::default(),
    }
}

/// What the verdict on screen finds. A view that marks it provides this as a context.
pub type Marked = UseStateHandle<Option<Same<Diagnosed>>>;

#[hook]
fn use_marking(diagnosed: Option<Same<Diagnosed>>) {
    let marked = use_context::<Marked>().map(|marked| marked.setter());
    use_effect_with((diagnosed, marked), |(diagnosed, marked)| {
        if let Some(marked) = marked {
            marked.set(diagnosed.clone());
        }
    });
}

/// The settings that the user has made in the Diagnose view.
pub(super) fn options() -> Options {
    let current = autosave::current();
    current.map(|current| current.route.options(View::Diagnose)).unwrap_or_default()
}

fn brief(whole: &Answer, is_heading: bool) -> Html {
    let mut brief = Answer::new(whole.tone, whole.conclusion.clone());
    brief.urgency = whole.urgency;
    if !is_heading {
        return html! { <div class="card plan-verdict"><h2>{ t(keys::PLAN_DIAGNOSIS) }</h2>{ answer(&brief, "p", Additions::default()) }</div> };
    }
    (brief.reason, brief.limits) = (whole.reason.clone(), whole.limits.clone());
    (brief.harms, brief.lead) = (whole.harms.clone(), whole.lead);
    answer(&brief, "h1", Additions::default())
}
