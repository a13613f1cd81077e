//! The Diagnose view: what is wrong in logs, Kafka's admin tables or a volume.

mod accepted;
mod brokers;
mod excerpt;
mod export;
mod finding;
mod findings;
mod group_panel;
mod groups;
pub mod logs;
mod paste;
mod snapshot;
mod start;
pub mod tables;

use orrery::volume::report::Options as AnalysisOptions;
use yew::prelude::*;

use self::brokers::Brokers;
use self::findings::Findings;
use self::group_panel::GroupPanel;
use self::groups::Groups;
use self::snapshot::Snapshot;
use crate::app::diagnosis::Diagnosis;
use crate::app::messages::{Key, keys, t};
use crate::app::open::Opener;
use crate::app::route::{Navigation, Options, Selection, View};
use crate::app::volume::OpenedVolume;
use crate::app::{Open, progress};
use crate::widgets::same::Same;
use crate::widgets::tabs::Tabs;

#[derive(PartialEq, Properties)]
pub struct DiagnoseProps {
    pub volume: Option<Same<OpenedVolume>>,
    pub selection: Option<Selection>,
    pub options: Options,
    pub opener: Opener,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn DiagnoseView(props: &DiagnoseProps) -> Html {
    let DiagnoseProps {
        options,
        on_navigate,
        ..
    } = props;
    let diagnosis = use_diagnosis(props.volume.clone(), snapshot::analysis_options(options));
    let Some((volume, diagnosis)) = props.volume.clone().zip(diagnosis) else {
        return start::start(props);
    };
    let group = match &props.selection {
        Some(Selection::Group(id)) => diagnosis.group_index(id),
        _ => None,
    };
    let tab = TABS
        .iter()
        .position(|(name, _)| *name == options.get("tab"))
        .unwrap_or_default();
    let content = match TABS[tab].0 {
        Some("groups") => {
            html! { <Groups diagnosis={diagnosis.clone()} selected={group} {on_navigate} /> }
        }
        Some("brokers") => html! { <Brokers diagnosis={diagnosis.clone()} /> },
        Some(_) => {
            html! { <Snapshot volume={volume.clone()} diagnosis={diagnosis.clone()} options={options.clone()} {on_navigate} /> }
        }
        None => {
            html! { <Findings volume={volume.clone()} diagnosis={diagnosis.clone()} options={options.clone()} {on_navigate} /> }
        }
    };
    let set_time = html! {
        if diagnosis.report.snapshot_time.is_none() {
            <button type="button" class="link" onclick={on_navigate.reform(|_| set_option("tab", Some("snapshot")))}>{ t(keys::DIAGNOSE_SET_TIME) }</button>
        }
    };
    html! {
        <div class="split diagnose">
            <div class="split-words">
                { finding::answer(&diagnosis.answer, set_time, on_navigate) }
                if let Some(group) = group { <GroupPanel {volume} diagnosis={diagnosis.clone()} {group} {on_navigate} /> }
            </div>
            <div class="stack">
                <Tabs label={t(keys::DIAGNOSE_TABS)} tabs={TABS.map(|(_, label)| t(label)).to_vec()} selected={tab}
                    on_select={on_navigate.reform(|index: usize| set_option("tab", TABS[index].0))} actions={next_steps(export::menu(&diagnosis), on_navigate)}>
                    { content }
                </Tabs>
            </div>
        </div>
    }
}

fn next_steps(export: Html, on_navigate: &Callback<Navigation>) -> Html {
    let show = |view| on_navigate.reform(move |_| Navigation::Show(view));
    html! {
        <div class="row diagnose-actions">
            <button type="button" class="btn ghost" onclick={show(View::Cluster)}>{ t(keys::DIAGNOSE_SIMULATE) }</button>
            <button type="button" class="btn ghost" onclick={show(View::Plan)}>{ t(keys::DIAGNOSE_PLAN) }</button>
            { export }
        </div>
    }
}

/// The volume's diagnosis under the options. The previous one stays while it is computed.
#[hook]
fn use_diagnosis(
    volume: Option<Same<OpenedVolume>>,
    options: AnalysisOptions,
) -> Option<Same<Diagnosis>> {
    let custom = use_state(|| None);
    let is_custom = options != AnalysisOptions::default();
    use_effect_with(
        (
            volume.clone().filter(|_| is_custom),
            options,
            custom.setter(),
        ),
        |dependencies| {
            let (volume, mut options, custom) = dependencies.clone();
            let task = volume.map(|volume| {
                options.now = options.now.or(volume.extras.time);
                progress::spawn(async move |task| {
                    task.begin(keys::OPEN_ANALYSING);
                    custom.set(Some(Same::new(
                        Diagnosis::of(&volume.volume, options, task)
                            .await?
                            .of_cluster(&volume.extras),
                    )));
                    Ok(())
                })
            });
            move || task.iter().for_each(|task| task.cancel())
        },
    );
    (*custom)
        .clone()
        .filter(|_| is_custom)
        .or_else(|| Some(volume?.diagnosis.clone()))
}

fn set_option(name: &'static str, value: Option<&str>) -> Navigation {
    Navigation::SetOption(View::Diagnose, name, value.map(str::to_owned))
}

/// The value of the `tab` option, and the label.
const TABS: [(Option<&str>, Key); 4] = [
    (None, keys::DIAGNOSE_FINDINGS),
    (Some("groups"), keys::DIAGNOSE_GROUPS),
    (Some("brokers"), keys::DIAGNOSE_BROKERS),
    (Some("snapshot"), keys::DIAGNOSE_SNAPSHOT),
];
