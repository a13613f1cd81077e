//! Parts of the page whose code loads when they are first shown.

use std::cell::RefCell;
use std::collections::BTreeMap;

use yew::prelude::*;

use super::{Shared, View};
use crate::later::{self, Refused, patiently};
use crate::messages::{keys, t};
use crate::state::Action;

/// Something that the first picture of the page does without.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// The argument for a group or a broker.
    Inspector,
    /// The members of a group.
    Members,
    /// The key sheet.
    Help,
    /// The table twin of the stage.
    Table,
    /// Requests by hand, and their answers.
    Requests,
    /// The scenario menu.
    Scenarios,
    /// Copies and downloads.
    Ways,
    /// What a phone has no room for.
    More,
    /// Every action by name.
    Palette,
    /// What `kafka-consumer-groups --list` prints.
    Lists,
    /// A running cluster with its consumers.
    Run,
    /// Lessons for people on call.
    Lessons,
    /// Two versions, rules or volumes side by side.
    Compare,
    /// Which rule breaks what.
    Prove,
    /// The snapshot view.
    Snapshot,
    /// How far a volume has been read.
    Reading,
    /// The section of groups.
    Groups,
    /// The section of topics.
    Topics,
    /// The editor of `assignment.json`.
    Code,
    /// What differs from an earlier `assignment.json`.
    Diff,
    /// The stage for many groups.
    Dense,
    /// Several selected groups.
    Several,
}

impl Part {
    async fn load(self) -> Result<View, Refused> {
        match self {
            Self::Members => later::members().await,
            Self::Requests => later::requests().await,
            Self::Run => later::running().await,
            Self::Lessons => later::lessons().await,
            Self::Compare => later::compare().await,
            Self::Snapshot => later::snapshot().await,
            Self::Reading => later::reading().await,
            Self::Groups => later::groups().await,
            Self::Topics => later::topics().await,
            Self::Code => later::code().await,
            Self::Diff => later::diff().await,
            Self::Dense => later::dense().await,
            part => later::panel(part).await,
        }
    }
}

/// What [`Late`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct LateProps {
    /// What to show.
    pub part: Part,
    /// What every component gets.
    pub shared: Shared,
}

/// Shows a part, and loads it before where nobody has.
#[component]
pub fn Late(props: &LateProps) -> Html {
    let part = props.part;
    let arrived = use_force_update();
    let view = VIEWS.with_borrow(|views| views.get(&part).copied());
    use_effect_with((part, props.shared.state.tries), {
        let dispatch = props.shared.dispatch.clone();
        move |_| {
            if view.is_some() {
                return;
            }
            wasm_bindgen_futures::spawn_local(async move {
                match patiently(&dispatch, part.load()).await {
                    Ok(view) => {
                        VIEWS.with_borrow_mut(|views| views.insert(part, view));
                        arrived.force_update();
                        // What was missing before may come now, too.
                        dispatch.dispatch(Action::Missing(false));
                    }
                    Err(Refused(_)) => dispatch.dispatch(Action::Missing(true)),
                }
            });
        }
    });
    view.map_or_else(Html::default, |view| view(&props.shared))
}

/// Says once that parts could not be loaded, however many, and lets them be tried again together.
pub fn missing(shared: &Shared) -> Html {
    html! {
        <div class="prog" role="alert">
            <p>{ t(keys::PART_NOT_LOADED) }</p>
            <button type="button" class="btn" onclick={shared.on(Action::Missing(false))}>{ t(keys::TRY_AGAIN) }</button>
        </div>
    }
}

thread_local! {
    static VIEWS: RefCell<BTreeMap<Part, View>> = RefCell::new(BTreeMap::new());
}
