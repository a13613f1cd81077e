//! The steps of a plan, simulated in both systems.

use orrery_figure::{Frame, placement};
use yew::prelude::*;

use super::edits;
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::progress::Task;
use crate::app::route::Options;
use crate::tools::plan::baseline;
use crate::views::background::use_background;
use crate::widgets::figure;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

const HEIGHT: i32 = 560;

#[derive(PartialEq, Properties)]
pub struct BothSystemsProps {
    pub document: Document,
    pub options: Options,
}

#[component]
pub fn BothSystems(BothSystemsProps { document, options }: &BothSystemsProps) -> Html {
    let (planned, is_pending) = use_background(
        (document.clone(), options.clone()),
        async |(document, options): &(Document, Options), task: &Task| {
            let before = baseline(document, task).await?;
            let edits = edits::of(&before, options.clone(), task).await?;
            Ok([before.clone(), edits::applied(before, edits, task).await?])
        },
    );
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame { height: HEIGHT, ..frame });
    let content =
        use_memo((planned, frame), |(planned, frame)| match planned.as_ref().zip(*frame) {
            Some((Ok(documents), frame)) => {
                let [before, planned] = &**documents;
                let tracks = planned.runs().iter().map(|run| {
                    let title = Some(run.flavor().name().to_owned());
                    placement::Track::of_planned(title, before, planned, run)
                });
                let chart = placement::history(frame, &Vec::from_iter(tracks), None);
                figure::drawing(&Same::new(chart), &|_, _| None)
            }
            Some((Err(error), _)) => html! { <p class="callout warn">{ error }</p> },
            None => Html::default(),
        });
    html! {
        <section class="card stack" aria-label={t(keys::PLAN_BOTH)} aria-busy={is_pending.to_string()}>
            <h2>{ t(keys::PLAN_BOTH) }</h2>
            <div ref={room}>{ (*content).clone() }</div>
        </section>
    }
}
