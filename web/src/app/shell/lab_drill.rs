//! The task of a lab's drill, and its cause once it is solved.

use orrery::content::LabDrill;
use orrery::sim::Simulation;
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::widgets::ui;

pub fn view(drill: &LabDrill, simulation: &Simulation) -> Html {
    let is_solved = drill.is_solved(simulation);
    let (tone, title, messages) = match is_solved {
        true => ("ok", keys::LAB_DRILL_SOLVED, drill.explanation.clone()),
        false => {
            let task = [Some(drill.briefing.clone()), drill.mistake(simulation)];
            (
                "warn",
                keys::LAB_DRILL_TASK,
                task.into_iter().flatten().collect(),
            )
        }
    };
    html! {
        <aside class={classes!("callout", "lab-drill", tone)} aria-label={t(keys::LAB_DRILL)} aria-live="polite">
            <b>{ t(title) }</b>
            for message in &messages { { " " }{ ui::prose(message) } }
        </aside>
    }
}
