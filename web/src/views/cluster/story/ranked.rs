//! The headline while protocols or memberships are compared: which one is best, and where that turns.

use std::sync::Arc;

use orrery_measure::answer::Answer;
use orrery_session::Variation;
use yew::prelude::*;

use super::headline::{Headline, HeadlineProps};
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::share::screen::use_awaited;
use crate::views::background::use_background;
use crate::views::cluster::stage::{assuming, complete};
use crate::views::cluster::state::{Comparison, Setting, TAKEOVERS_MS};
use crate::widgets::choice::Choice;

#[derive(PartialEq, Properties)]
pub struct RankedProps {
    pub headline: HeadlineProps,
    pub comparison: Comparison,
    pub group: Arc<str>,
    pub takeover: Option<u32>,
    pub on_setting: Callback<Setting>,
}

/// It stays equal while only the position moves.
#[derive(Clone)]
struct Inputs(Document, Arc<str>, Vec<Variation>, Option<u32>);

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.0.has_same_script(&other.0)
            && (&self.1, &self.2, self.3) == (&other.1, &other.2, other.3)
    }
}

#[component]
pub fn Ranked(
    RankedProps { headline, comparison, group, takeover, on_setting }: &RankedProps,
) -> Html {
    let document = &headline.document;
    let inputs = Inputs(
        document.clone(),
        group.clone(),
        comparison.variations(document, Some(group)),
        *takeover,
    );
    let edit = (inputs.2.first()).and_then(|own| document.revealing_edit(group, *own));
    let on_reveal = edit.map(|edit| headline.on_action.reform(move |()| edit.clone().into()));
    let mut times = vec![(String::new(), t(keys::STORY_OWN_TAKEOVER))];
    times.extend(TAKEOVERS_MS.map(|ms| (ms.to_string(), ms.to_string())));
    let chosen = takeover.map(|ms| ms.to_string()).unwrap_or_default();
    let onchange = on_setting.reform(|ms: String| Setting::Takeover(ms.parse().ok()));
    let (ranking, is_pending) = use_background(inputs, rank);
    use_awaited(is_pending);
    let error = ranking.clone().and_then(Result::err);
    let ranking = ranking
        .and_then(Result::ok)
        .filter(|ranking| !is_pending && !ranking.costs.columns.is_empty());
    html! {
        <>
            <Headline compared={ranking} {on_reveal} ..headline.clone() />
            <label class="story-decider">
                { t(keys::DEPLOYMENT_ASSIGN) }
                <Choice label={t(keys::DEPLOYMENT_ASSIGN)} options={vec![(String::new(), times)]} {chosen} {onchange} />
            </label>
            if let Some(error) = error { <p class="callout err" role="alert">{ error }</p> }
        </>
    }
}

async fn rank(
    Inputs(document, group, variations, takeover): &Inputs,
    task: &Task,
) -> TaskResult<Answer> {
    let session = assuming(document, group, *takeover, task).await?;
    Ok(session.ranking(group, variations, async |job| complete(job, task).await).await?.answer)
}
