//! One slide of a built-in walkthrough, as a picture in a list.

use orrery_content::BuiltIn;
use orrery_figure::Frame;
use orrery_pictures::walkthrough::{ShownStep, show_all};
use orrery_scenario::walkthrough::FigureKind;
use yew::prelude::*;

use crate::app::messages::{locale, tell};
use crate::tools::present::{Figures, opened};
use crate::views::background::use_background;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

/// The title and the figure of the slide that `choose` selects, or else of the last, and whether they are still being made.
#[hook]
pub fn use_picture(built_in: BuiltIn, choose: fn(&[ShownStep]) -> Option<usize>) -> (Html, bool) {
    let room = use_node_ref();
    let frame = use_frame(room.clone()).map(|frame| Frame { height: 0, ..frame });
    let (step, is_pending) = use_background(built_in, async move |built_in: &BuiltIn, task| {
        let document = opened(*built_in, task).await?;
        let mut steps = show_all(&document).map_err(|error| tell(&error))?;
        let mut shown = steps.swap_remove(choose(&steps).unwrap_or(steps.len() - 1));
        if shown.step.figure != FigureKind::Records {
            shown.step.parts = Some(Vec::new());
        }
        Ok(shown)
    });
    let drawn = use_memo((step.clone(), frame), |(step, frame)| {
        let step = step.as_ref()?.as_ref().ok()?;
        Some(Same::new(step.draw((*frame)?, &step.drawn_runs(0))))
    });
    let picture = html! {
        <>
            <p>{ step.map(|step| step.map_or_else(|error| error, |step| step.title(locale()))) }</p>
            <div ref={room}>if let Some(drawn) = &*drawn { <Figures drawn={drawn.clone()} zoom=1.0 /> }</div>
        </>
    };
    (picture, is_pending)
}
