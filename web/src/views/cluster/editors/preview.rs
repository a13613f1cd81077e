//! What Apply would do, from a run of that edit on a copy of the document.

use orrery_session::{Edit, Session};
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::messages::{keys, say, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::views::background::use_background;
use crate::views::cluster::{complete, preview};
use crate::widgets::same::Same;

#[derive(Clone, Properties)]
pub struct PreviewProps {
    pub document: Document,
    /// A valid assignment.
    pub text: Same<String>,
    /// The version in the text, and the one that Apply writes.
    pub versions: (i64, i64),
}

/// It stays equal while the document plays.
impl PartialEq for PreviewProps {
    fn eq(&self, other: &Self) -> bool {
        let place = |document: &Document| {
            (document.actions_started(), (!document.is_playing()).then(|| document.now()))
        };
        (&self.text, self.versions) == (&other.text, other.versions)
            && self.document.has_same_script(&other.document)
            && place(&self.document) == place(&other.document)
    }
}

#[component]
pub fn Preview(props: &PreviewProps) -> Html {
    let (edited, is_pending) = use_background(props.clone(), simulate);
    let edited = edited.filter(|_| !is_pending);
    preview::use_preview(
        edited
            .clone()
            .and_then(Result::ok)
            .map(|edited| preview::Preview { document: props.document.clone(), edited }),
    );
    let scene = match edited {
        Some(Ok(edited)) => edited.primary().scene().clone(),
        Some(Err(error)) => return html! { <p class="callout warn">{ error }</p> },
        None => return html! { <p class="callout">{ t(keys::EDITOR_CHECKING) }</p> },
    };
    let (typed, raised) = props.versions;
    let newer = props.document.primary().scene().file_version.filter(|version| *version > typed);
    let unavailable = scene.unavailable().next();
    html! {
        <p class={classes!("callout", (newer.is_some() || unavailable.is_some()).then_some("warn"))}>
            { say(keys::EDITOR_DRAFT).name("version", &raised.to_string()).count("count", scene.moved).text() }
            if scene.pending_moves > 0 { { " " }{ say(keys::STORY_AWAITS_READ).count("count", scene.pending_moves).text() } }
            if let Some(why) = scene.why_unchanged().filter(|_| scene.moved == 0) { { " " }{ tell(&why) } }
            if let Some(group) = unavailable {
                { " " }{ say(keys::EDITOR_DRAFT_UNAVAILABLE).name("group", &group.id).count("others", scene.unavailable().count() - 1).html() }
            }
            if let Some(version) = newer { { " " }{ say(keys::EDITOR_DRAFT_OUTDATED).name("version", &version.to_string()).text() } }
        </p>
    }
}

async fn simulate(props: &PreviewProps, task: &Task) -> TaskResult<Session> {
    let edit = Edit::WriteAssignment { text: props.text.to_string(), raise_version: true };
    let mut edited = complete(props.document.edit(&edit), task).await?;
    edited.finish_playing();
    Ok(edited)
}
