//! An argument of kaas' design in the list: its conclusion, and the comparison that shows it.

use orrery::analysis::answer::Answer;
use orrery::content::BuiltIn;
use orrery::figure::Frame;
use orrery::walkthrough::show_all;
use yew::prelude::*;

use crate::app::messages::{keys, locale, t, tell};
use crate::app::route::Navigation;
use crate::views::background::use_background;
use crate::views::present::{Figures, opened};
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

#[derive(PartialEq, Properties)]
pub struct ArgumentProps {
    pub built_in: BuiltIn,
    pub onclick: Callback<MouseEvent>,
}

#[component]
pub fn Argument(ArgumentProps { built_in, onclick }: &ArgumentProps) -> Html {
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame { height: 0, ..frame });
    let (step, is_pending) = use_background(*built_in, async |built_in: &BuiltIn, task| {
        let document = opened(*built_in, task).await?;
        let mut steps = show_all(&document).map_err(|error| tell(&error))?;
        // The first comparison makes the point, unless the setup already compares.
        let first = steps.iter().position(|step| step.run_count() > 1);
        let mut shown =
            steps.swap_remove(first.filter(|index| *index > 0).unwrap_or(steps.len() - 1));
        shown.step.parts = Some(Vec::new());
        Ok(shown)
    });
    let drawn = use_memo((step.clone(), frame), |(step, frame)| {
        let step = step.as_ref()?.as_ref().ok()?;
        Some(Same::new(step.draw((*frame)?, &step.drawn_runs(0))))
    });
    html! {
        <li class="card" aria-busy={is_pending.to_string()}>
            <h2><button type="button" class="link" {onclick}>{ built_in.title(locale()) }</button></h2>
            <p>{ step.map(|step| step.map_or_else(|error| error, |step| step.title(locale()))) }</p>
            <div ref={room}>if let Some(drawn) = &*drawn { <Figures drawn={drawn.clone()} zoom=1.0 /> }</div>
        </li>
    }
}

/// Leads to the walkthrough of erased offsets, if the answer concerns them.
pub fn erasure_link(answer: &Answer, on_navigate: &Callback<Navigation>) -> Html {
    let onclick = on_navigate.reform(|_| Navigation::Present(Some("design-lazy-takeover")));
    html! { if answer.can_erase_offsets { <button type="button" class="link" {onclick}>{ t(keys::STORY_ERASURE) }</button> } }
}
