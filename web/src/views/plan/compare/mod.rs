//! Compares two assignment versions, two sets of rules or two snapshots.

pub mod export;
mod filter;
mod list;
mod matrix;
mod offsets;
pub mod snapshots;
mod sources;
mod summary;

use std::sync::Arc;

use orrery::protocol::rules::{RULES, Rules};
use yew::prelude::*;

use self::filter::Filter;
use self::list::GroupList;
use self::matrix::Matrix;
use self::sources::{Source, Sources, other_rules};
use self::summary::Compared;
use super::PlanProps;
use super::parts::{self, select, set_option};
use crate::app::document::Document;
use crate::app::messages::{Key, keys, t};
use crate::app::names;
use crate::app::progress::Task;
use crate::app::route::{Navigation, Options, Selection, View};
use crate::views::background::use_background;
use crate::views::cluster::editors::rule_labels;
use crate::widgets::fold::Fold;
use crate::widgets::{answer, ui};

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Versions,
    Rules,
    Snapshots,
}

impl Kind {
    /// The title and advice while there is only one source.
    fn empty_state(self) -> (Key, Key) {
        match self {
            Self::Snapshots => (keys::PLAN_NO_SNAPSHOT, keys::PLAN_NO_SNAPSHOT_LEAD),
            _ => (keys::PLAN_ONE_VERSION, keys::PLAN_ONE_VERSION_LEAD),
        }
    }
}

/// Removes the options that refer to the chosen sources.
pub fn reset(options: Options) -> Options {
    options.without("before").without("after").without("filter")
}

#[derive(PartialEq, Properties)]
pub struct CompareProps {
    pub kind: Kind,
    pub view: PlanProps,
}

#[component]
pub fn CompareView(CompareProps { kind, view }: &CompareProps) -> Html {
    let rules = other_rules(&view.document, &view.options);
    let sources = use_memo(
        (*kind, view.document.clone(), rules),
        |(kind, document, rules)| match kind {
            Kind::Versions => Sources::versions(document),
            Kind::Rules => Sources::rules(document, *rules),
            Kind::Snapshots => None,
        },
    );
    match (kind, &*sources) {
        (Kind::Snapshots, _) => html! { <snapshots::Snapshots ..view.clone() /> },
        (_, None) => parts::kaas_only(&view.on_action),
        (Kind::Versions, Some(sources)) => comparison(view, *kind, sources, Html::default()),
        (Kind::Rules, Some(sources)) => comparison(view, *kind, sources, rule_pickers(view, rules)),
    }
}

fn comparison(view: &PlanProps, kind: Kind, sources: &Sources, controls: Html) -> Html {
    let Some(chosen) = sources.chosen(&view.options) else {
        let (title, lead) = kind.empty_state();
        return parts::layout(parts::heading(t(title), Some(t(lead))), controls);
    };
    html! {
        <Differences view={view.clone()} sides={chosen.map(|index| sources.all[index].clone())}>
            <div class="card stack">{ pickers(view, sources, chosen) }{ controls }</div>
        </Differences>
    }
}

#[derive(PartialEq, Properties)]
struct DifferencesProps {
    view: PlanProps,
    sides: [(String, Source); 2],
    /// The controls that choose the sides.
    children: Html,
}

#[component]
fn Differences(
    DifferencesProps {
        view,
        sides,
        children,
    }: &DifferencesProps,
) -> Html {
    let (result, is_pending) = use_background(
        (view.document.clone(), sides.clone()),
        async |(document, sides): &(Document, [(String, Source); 2]), task: &Task| {
            Compared::new(document, sides, task).await
        },
    );
    let head = match &result {
        None => parts::working(),
        Some(Err(error)) => parts::heading(t(keys::PLAN_NOT_COMPARABLE), Some(error.clone())),
        Some(Ok(compared)) => answer::answer(&compared.answer, "h1", Html::default()),
    };
    let on_filter = use_callback(view.on_navigate.clone(), |filter: Filter, on_navigate| {
        set_option(on_navigate, "filter").emit(filter.to_string())
    });
    let filter = Filter::parse(view.options.get("filter").unwrap_or_default());
    let stage = html! {
        <>
            if let Some(Ok(compared)) = &result { { offsets::table(&compared.offsets) } }
            { children.clone() }
            if let Some(Ok(compared)) = &result {
                <Matrix compared={compared.clone()} {filter} on_filter={&on_filter} />
                <GroupList compared={compared.clone()} {filter} {on_filter} options={view.options.clone()}
                    on_navigate={&view.on_navigate} on_select={inspect(view, &sides[1].1)} />
            }
            { parts::progress(is_pending) }
        </>
    };
    parts::layout(head, stage)
}

/// Selects a group in the Cluster view, at the version that is compared.
fn inspect(view: &PlanProps, after: &Source) -> Callback<Arc<str>> {
    let navigate = match after {
        Source::Frame(_) => show(view, after),
        _ => view.on_navigate.clone(),
    };
    navigate.reform(|group| Navigation::Inspect(Selection::Group(group)))
}

/// Makes the document show a source, then navigates.
fn show(view: &PlanProps, source: &Source) -> Callback<Navigation> {
    let (actions, on_action) = (source.actions(&view.document), view.on_action.clone());
    view.on_navigate.reform(move |navigation| {
        actions
            .iter()
            .for_each(|action| on_action.emit(action.clone()));
        navigation
    })
}

fn pickers(view: &PlanProps, sources: &Sources, [before, after]: [usize; 2]) -> Html {
    let options = reset(view.options.clone());
    let choose = view
        .on_navigate
        .reform(move |[before, after]: [String; 2]| {
            Navigation::Options(
                View::Plan,
                options.clone().with("before", before).with("after", after),
            )
        });
    let picker = |label: Key, chosen: usize, onchange| {
        let all = sources
            .all
            .iter()
            .enumerate()
            .map(|(index, (name, _))| (index.to_string(), names::shown(name)));
        html! { <label class="plan-picker">{ t(label) }{ select(t(label), all, chosen, onchange) }</label> }
    };
    let source = &sources.all[after].1;
    html! {
        <div class="row">
            { picker(keys::PLAN_BEFORE, before, choose.reform(move |before| [before, after.to_string()])) }
            <button type="button" class="btn ghost icon" aria-label={t(keys::PLAN_SWAP)} title={t(keys::PLAN_SWAP)}
                onclick={choose.reform(move |_| [after.to_string(), before.to_string()])}>{ ui::icon("swap") }</button>
            { picker(keys::PLAN_AFTER, after, choose.reform(move |after| [before.to_string(), after])) }
            if !matches!(source, Source::Volume(_)) {
                <button type="button" class="btn" onclick={show(view, source).reform(|_| Navigation::Show(View::Cluster))}>
                    { t(if matches!(source, Source::Rules(_)) { keys::PLAN_APPLY_RULES } else { keys::PLAN_SHOW_IN_CLUSTER }) }
                </button>
            }
        </div>
    }
}

fn rule_pickers(view: &PlanProps, rules: Rules) -> Html {
    let pickers = RULES.iter().map(|rule| {
        let (title, variants) = rule_labels(rule.id);
        let chosen = rules.get(rule.id);
        let differs = chosen != view.document.rules().get(rule.id);
        let choice = select(title.clone(), variants, chosen.unwrap_or_default(), set_option(&view.on_navigate, rule.id));
        html! { <label class={classes!("field", differs.then_some("plan-differs"))}>{ title }{ choice }</label> }
    });
    html! { <Fold title={t(keys::PLAN_OTHER_RULES)} open=true><div class="plan-rules">{ for pickers }</div></Fold> }
}
