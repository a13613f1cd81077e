//! The snapshots of a comparison. The route holds their ids, so they survive a reload.

use yew::prelude::*;

use super::sources::Sources;
use super::{Kind, comparison, reset};
use crate::app::document::Document;
use crate::app::messages::{keys, say, t};
use crate::app::open;
use crate::app::progress::{self, Task, TaskResult};
use crate::app::route::{Navigation, Options, Route, View};
use crate::app::storage::snapshots;
use crate::app::volume::OpenedVolume;
use crate::views::background::use_background;
use crate::views::plan::PlanProps;
use crate::views::plan::parts::{self, set_option};
use crate::widgets::same::Same;

/// The option for the volume that was open before the document.
const PREVIOUS: &str = "previous";
/// The option for the added volumes, separated by commas.
const ADDED: &str = "snapshots";

/// The route that compares the stored volume with this id to the document's.
pub fn route_after(previous: &str) -> Route {
    let options = Options::default()
        .with("compare", "snapshots")
        .with(PREVIOUS, previous);
    Route::of(View::Plan).after(Navigation::Options(View::Plan, options))
}

#[component]
pub fn Snapshots(view: &PlanProps) -> Html {
    let previous = open::previous_volume().filter(|_| !view.options.has(PREVIOUS));
    let on_previous = set_option(&view.on_navigate, PREVIOUS);
    use_effect_with((), move |()| {
        if let Some(volume) = previous {
            save(volume, on_previous);
        }
    });
    let (loaded, _) = use_background(wanted(&view.options), load);
    let loaded = match &loaded {
        None => return parts::layout(parts::working(), Html::default()),
        Some(Err(error)) => {
            let heading = parts::heading(t(keys::PLAN_NOT_COMPARABLE), Some(error.clone()));
            return parts::layout(heading, controls(view, 0));
        }
        Some(Ok(volumes)) => &**volumes,
    };
    let missing = loaded
        .iter()
        .flatten()
        .filter(|volume| volume.is_none())
        .count();
    let sources = sources(&view.document, loaded);
    comparison(view, Kind::Snapshots, &sources, controls(view, missing))
}

/// The volumes before and after the document's own. `None` for one that is not stored.
type Loaded = [Vec<Option<Same<OpenedVolume>>>; 2];

/// The ids of the volumes to load.
pub fn wanted(options: &Options) -> [Vec<String>; 2] {
    [PREVIOUS, ADDED].map(|name| ids(options, name))
}

pub async fn load(wanted: &[Vec<String>; 2], task: &Task) -> TaskResult<Loaded> {
    let mut earlier = snapshots::load(&wanted.concat(), task).await?;
    let later = earlier.split_off(wanted[0].len());
    Ok([earlier, later])
}

pub fn sources(document: &Document, [earlier, later]: &Loaded) -> Sources {
    let volumes = earlier.iter().flatten().chain(document.volume());
    let volumes: Vec<_> = volumes.chain(later.iter().flatten()).cloned().collect();
    Sources::snapshots(document, &volumes)
}

fn ids(options: &Options, name: &str) -> Vec<String> {
    let list = options.get(name).unwrap_or_default();
    list.split_terminator(',').map(str::to_owned).collect()
}

fn save(volume: Same<OpenedVolume>, on_saved: Callback<String>) {
    progress::spawn(async move |task| {
        on_saved.emit(snapshots::save(volume, task).await?);
        Ok(())
    });
}

fn controls(view: &PlanProps, missing: usize) -> Html {
    let options = reset(view.options.clone());
    let cleared = options.clone().without(ADDED).with(PREVIOUS, "");
    let can_clear = [ADDED, PREVIOUS]
        .iter()
        .any(|name| !ids(&options, name).is_empty());
    let on_clear = view
        .on_navigate
        .reform(move |_: MouseEvent| Navigation::Options(View::Plan, cleared.clone()));
    let on_saved = view.on_navigate.reform(move |id: String| {
        let added = [ids(&options, ADDED), vec![id]].concat().join(",");
        Navigation::Options(View::Plan, options.clone().with(ADDED, added))
    });
    let on_read = Callback::from(move |volume| save(volume, on_saved.clone()));
    let onchange = Callback::from(move |event: Event| {
        open::read_volume(&event.target_unchecked_into(), on_read.clone())
    });
    html! {
        <>
            if missing > 0 { <p class="callout warn">{ say(keys::PLAN_SNAPSHOTS_MISSING).count("count", missing).text() }</p> }
            <div class="row">
                <label class="btn plan-file">{ t(keys::PLAN_ADD_FILE) }<input type="file" class="visually-hidden" onchange={&onchange} /></label>
                <label class="btn plan-file">{ t(keys::PLAN_ADD_FOLDER) }<input type="file" class="visually-hidden" webkitdirectory=true {onchange} /></label>
                if can_clear { <button type="button" class="btn ghost" onclick={on_clear}>{ t(keys::PLAN_CLEAR_SNAPSHOTS) }</button> }
            </div>
        </>
    }
}
