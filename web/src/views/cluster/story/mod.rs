//! The column beside the figure: the answer, what happened, and the playback controls. Panels open in it.

mod answer;
mod controls;
mod headline;
mod opening;
mod player;
mod ranked;
mod steps;

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_figure::cluster::ClusterState;
use orrery_measure::answer::Diagnosed;
use orrery_session as session;
use orrery_session::{Edit, Session};
use yew::prelude::*;

pub use self::controls::Controls;
use self::headline::Headline;
pub use self::headline::HeadlineProps;
pub use self::player::Ticker;
use self::ranked::Ranked;
use self::steps::Steps;
use super::state::{Comparison, Setting};
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::platform::dom;
use crate::widgets::same::{Same, SameArc};

/// The current action's result.
pub struct ActionResult {
    /// The session once the action has had its effect.
    pub session: Session,
    pub headline: Option<session::Headline>,
    /// The group whose route is drawn.
    pub followed: Option<Arc<str>>,
    /// Until the first edit of a real cluster, what its verdict finds.
    pub diagnosed: Option<Same<Diagnosed>>,
    /// The commit with which a group at risk loses offsets, and its time.
    pub early_commit: Option<(u64, Edit)>,
}

#[derive(PartialEq, Properties)]
pub struct StoryProps {
    pub headline: HeadlineProps,
    /// The compared variations of a group's consumers.
    pub ranked: Option<(Comparison, Arc<str>)>,
    pub takeover: Option<u32>,
    pub on_setting: Callback<Setting>,
    /// An inspector or editor. It takes the place of the details and of most phases.
    pub panel: Option<Html>,
    /// The playback controls.
    pub children: Html,
}

#[component]
pub fn Story(props: &StoryProps) -> Html {
    let headline = props.headline.clone();
    let (document, on_action) = (headline.document.clone(), headline.on_action.clone());
    let onclick = props.on_setting.reform(|_| {
        dom::focus(".cluster-figures");
        Setting::GroupFigure(false)
    });
    html! {
        <div class={classes!("story", props.ranked.is_some().then_some("ranked"))}>
            if headline.group.is_some() {
                <button type="button" class="link story-back" {onclick}>{ t(keys::CLUSTER_BACK) }</button>
            }
            if let Some((comparison, group)) = props.ranked.clone() { <Ranked {headline} {comparison} {group} takeover={props.takeover} on_setting={&props.on_setting} /> } else { <Headline ..headline /> }
            { props.panel.clone() }
            <Steps {document} group={props.headline.group.clone()} is_brief={props.panel.is_some()} {on_action} />
            { props.children.clone() }
        </div>
    }
}

/// The result stands from an action's first phase on, so that nothing moves while it plays.
#[hook]
pub fn use_action_result(
    document: Document,
    group: Option<Arc<str>>,
    selected: Option<Arc<str>>,
    diagnosed: Option<Same<Diagnosed>>,
) -> Same<ActionResult> {
    // The followed group by the number of actions, so that Undo brings the earlier one back.
    let history = use_mut_ref(BTreeMap::<usize, Option<Arc<str>>>::new);
    let playbacks =
        Vec::from_iter(document.runs().iter().map(|run| SameArc(run.playback().clone())));
    // A lab's time passes without new frames.
    let live = document.is_live().then(|| document.clone());
    let told = use_memo(
        (
            playbacks,
            document.actions_answered(),
            live,
            group,
            selected,
            diagnosed.filter(|_| !document.can_undo()),
        ),
        |(.., group, selected, diagnosed)| {
            let session = document.answered();
            let chosen = group.as_ref().or(selected.as_ref());
            let (mut history, actions) = (history.borrow_mut(), document.actions_answered());
            history.retain(|earlier, _| *earlier <= actions);
            let before = history.values().next_back().cloned().flatten();
            let next = ClusterState::of_run(session.primary()).group_after(before.as_deref());
            // A rolling restart affects all groups.
            let kept = before.as_ref().filter(|id| {
                session.ended_restart().is_some() && session.primary().scene().group(id).is_some()
            });
            let affected = (diagnosed.as_ref().and_then(|own| own.named.as_ref()))
                .and_then(|id| Some(&session.primary().scene().group(id)?.id));
            let followed = chosen.or(affected).or(kept).or(next).cloned();
            history.insert(actions, followed.clone());
            let first = chosen.map(|id| &**id);
            let headline = session.headline_following(group.as_deref(), first);
            let early_commit = (headline.as_ref())
                .and_then(|told| session.early_commit(told, followed.as_deref()));
            ActionResult { early_commit, session, headline, followed, diagnosed: diagnosed.clone() }
        },
    );
    Same(told)
}

/// Whether Play, rather than a new edit, is the natural next step.
pub fn has_later_actions(session: &Session) -> bool {
    session.actions_started() < session.actions().len()
}
