//! Chooses the group whose route is drawn.

use std::sync::Arc;

use orrery_figure::cluster::ClusterState;
use yew::prelude::*;

use super::StageProps;
use super::runs::ShownRun;

/// The groups whose route all runs can draw.
#[derive(Clone, PartialEq)]
pub struct Traced {
    /// The group whose costs the story has.
    pub followed: Option<Arc<str>>,
    pointed: Option<Arc<str>>,
}

impl Traced {
    pub fn drawn(&self) -> Option<&Arc<str>> {
        self.pointed.as_ref().or(self.followed.as_ref())
    }
}

/// Also returns the callback that points at a group.
#[hook]
pub fn use_traced(stage: &StageProps, runs: &[ShownRun]) -> (Traced, Callback<Option<Arc<str>>>) {
    let selected = stage.selected.groups.first().cloned();
    let (pointed, context) =
        (use_state_eq(|| None), (stage.document.actions_started(), selected.clone()));
    let on_point = use_callback(
        (pointed.setter(), context.clone()),
        |group: Option<Arc<str>>, (pointed, context)| {
            pointed.set(group.map(|group| (group, context.clone())));
        },
    );
    let own = runs.iter().find(|shown| shown.is_own).unwrap_or(&runs[0]);
    let scenes = Vec::from_iter(runs.iter().map(|shown| shown.run.shared_scene()));
    let notable = use_memo((scenes, own.run.phase_group().cloned()), |(scenes, _)| {
        let scenes = Vec::from_iter(scenes.iter().map(|scene| &*scene.0));
        ClusterState::of_run(&own.run).notable_group_among(&scenes).cloned()
    });

    let followed = stage.result.followed.clone().filter(|id| {
        (runs.len() == stage.document.runs().len()
            || stage.result.session.ended_restart().is_some())
            && own.run.scene().group(id).is_some()
    });
    let pointed = (*pointed)
        .clone()
        .filter(|(id, when)| *when == context && own.run.scene().group(id).is_some());
    let traced = Traced {
        followed: selected.or(followed).or((*notable).clone()),
        pointed: pointed.map(|(id, _)| id),
    };
    (traced, on_point)
}
