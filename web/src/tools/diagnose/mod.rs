//! The Diagnose view: what is wrong in logs, Kafka's admin tables or a volume.

mod accepted;
mod copy;
mod examined;
mod excerpt;
mod export;
mod finding;
mod findings;
mod group_panel;
mod groups;
pub mod logs;
mod mechanism;
pub mod pair;
mod paste;
mod snapshot;
mod start;
mod tables;
mod verdict;

use orrery_analysis::volume::report::Options as AnalysisOptions;
use yew::prelude::*;

pub use self::accepted::stored as ignore_list;
use self::examined::Source;
pub use self::start::how_to_copy;
pub use self::verdict::{Marked, Verdict};
use crate::app::messages::keys;
use crate::app::open::Opener;
use crate::app::route::{Navigation, Options, Selection, View};
use crate::app::{Open, progress};
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::diagnosis::Diagnosis;
use crate::widgets::same::Same;

#[derive(Clone, PartialEq, Properties)]
pub struct DiagnoseProps {
    pub copy: Option<OpenedCopy>,
    pub selection: Option<Selection>,
    pub options: Options,
    pub opener: Opener,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn DiagnoseView(props: &DiagnoseProps) -> Html {
    match props.copy.clone() {
        Some(copy) => html! { <copy::OneCopy {copy} view={props.clone()} /> },
        None => start::start(props),
    }
}

/// The copy with its diagnosis under the view's options. The previous one stays while it is computed.
#[hook]
fn use_source(copy: &OpenedCopy, options: &Options) -> Source {
    let options = snapshot::analysis_options(options);
    let volume = match copy {
        OpenedCopy::Volume(volume) => Some(volume.clone()),
        OpenedCopy::Tables(_) => None,
    };
    let custom = use_state(|| None);
    let is_custom = options != AnalysisOptions::default();
    use_effect_with((volume.filter(|_| is_custom), options, custom.setter()), |dependencies| {
        let (volume, mut options, custom) = dependencies.clone();
        let task = volume.map(|volume| {
            options.now = options.now.or(volume.extras.time);
            progress::spawn(async move |task| {
                task.begin(keys::OPEN_ANALYSING);
                custom.set(Some(Same::new(
                    Diagnosis::of(&volume.volume, &volume.extras, options, task).await?,
                )));
                Ok(())
            })
        });
        move || task.iter().for_each(|task| task.cancel())
    });
    match copy {
        OpenedCopy::Volume(volume) => {
            let custom = Option::as_ref(&custom).filter(|_| is_custom);
            Source::Volume(volume.clone(), custom.unwrap_or(&volume.diagnosis).clone())
        }
        OpenedCopy::Tables(opened) => Source::Tables(opened.clone()),
    }
}

fn set_option(name: &'static str, value: Option<&str>) -> Navigation {
    Navigation::SetOption(View::Diagnose, name, value.map(str::to_owned))
}
