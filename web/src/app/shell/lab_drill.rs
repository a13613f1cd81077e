//! The task of a lab's drill, and its cause once it is solved.

use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::tools::{DrillStatus, LabDrill};
use crate::widgets::ui;

pub fn view(drill: &LabDrill, status: DrillStatus) -> Html {
    let (tone, title) = match status {
        DrillStatus::Solved => ("ok", keys::LAB_DRILL_SOLVED),
        _ => ("warn", keys::LAB_DRILL_TASK),
    };
    html! {
        <aside class={classes!("callout", "lab-drill", tone)} aria-label={t(keys::LAB_DRILL)} aria-live="polite">
            <b>{ t(title) }</b>
            for message in &drill.messages(status) { { " " }{ ui::prose(message) } }
        </aside>
    }
}
