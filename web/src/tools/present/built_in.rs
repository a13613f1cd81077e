//! A built-in walkthrough has a document of its own, and leaves the user's as it is.

use orrery_content::BuiltIn;
use yew::prelude::*;

use super::Presenter;
use crate::app::document::Document;
use crate::app::messages::locale;
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Route};
use crate::app::{Open, open};
use crate::views::background::use_background;

#[derive(PartialEq, Properties)]
pub struct BuiltInProps {
    pub built_in: BuiltIn,
    pub route: Route,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn PresentBuiltIn(
    BuiltInProps { built_in, route, on_navigate, on_open }: &BuiltInProps,
) -> Html {
    let built_in = *built_in;
    let (document, _) =
        use_background(built_in.name(), async move |_, task| opened(built_in, task).await);
    match document {
        Some(Ok(document)) => {
            html! { <Presenter document={Document::clone(&document)} route={route.clone()} {built_in} {on_navigate} {on_open} /> }
        }
        Some(Err(error)) => {
            html! { <div class="page"><h1>{ built_in.title(locale()) }</h1><p class="callout err" role="alert">{ error }</p></div> }
        }
        None => html! { <div class="page"><h1>{ built_in.title(locale()) }</h1></div> },
    }
}

pub async fn opened(built_in: BuiltIn, task: &Task) -> TaskResult<Document> {
    let scenario = built_in.scenario().map_err(|error| error.to_string())?;
    let end = scenario.steps.last().map_or(0, |step| step.at);
    let document = open::computed(Document::of_scenario_until(&scenario, end)?, task).await?;
    Ok(document.with_title(|locale| built_in.title(locale)))
}
