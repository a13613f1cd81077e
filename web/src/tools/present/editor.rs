//! Edits the presented step, below the overview of all.

use orrery_pictures::walkthrough::{
    ShownStep, Words, confirm_caption, figure_of, set_figure, split_costs,
};
use orrery_scenario::walkthrough::{Comparison, FigureKind, Step, TEXT_MAX, Text};
use yew::prelude::*;

use super::PresenterProps;
use super::overview::Overview;
use super::runs::Compared;
use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, locale, t, tell};
use crate::app::names;
use crate::app::route::Navigation;
use crate::platform::dom;
use crate::widgets::choice::Choice;
use crate::widgets::same::Same;

const GROUPS_MAX: usize = 500;
const FIGURES: [(FigureKind, Key); 6] = [
    (FigureKind::Cluster, keys::PRESENT_FIGURE_CLUSTER),
    (FigureKind::Placement, keys::PRESENT_FIGURE_PLACEMENT),
    (FigureKind::Group, keys::PRESENT_FIGURE_GROUP),
    (FigureKind::Chart, keys::PRESENT_FIGURE_CHART),
    (FigureKind::Records, keys::CLUSTER_RECORDS),
    (FigureKind::Offsets, keys::PRESENT_FIGURE_OFFSETS),
];

#[derive(PartialEq, Properties)]
pub struct EditorProps {
    pub presenter: PresenterProps,
    pub shown: Option<Same<ShownStep>>,
    pub compared: Option<Compared>,
}

#[component]
pub fn Editor(editor: &EditorProps) -> Html {
    let (props, index) = (&editor.presenter, editor.presenter.index());
    let step = &props.document.walkthrough()[index];
    let field = |part: Words, stored: &Text| {
        let (document, (other, costs)) =
            (props.document.clone(), split_costs(stored.get(locale())));
        let value = editor
            .shown
            .as_ref()
            .map_or_else(|| other.to_owned(), |shown| shown.editable(part, locale()));
        let oninput = changing(props, move |steps, event: InputEvent| {
            part.edit(&document, &mut steps[index], locale(), &dom::value(&event));
            index
        });
        html! { <textarea rows="3" maxlength={(TEXT_MAX - costs.len()).to_string()} placeholder={other.to_owned()} {value} {oninput} /> }
    };
    let document = props.document.clone();
    let confirm = changing(props, move |steps, _: MouseEvent| {
        dom::focus(".present-fields textarea");
        confirm_caption(&document, &mut steps[index]);
        index
    });
    let notice = (editor.shown.as_ref()).and_then(|shown| shown.outdated_notice(locale()));
    let figures = FIGURES.map(|(kind, label)| (<&str>::from(kind).to_owned(), t(label)));
    let figures = [&figures[..], &[(String::new(), t(keys::PRESENT_FIGURE_COSTS))]].concat();
    let figure = figure_of(step).map_or("", <&str>::from).to_owned();
    html! {
        <section class="present-editor" aria-label={t(keys::PRESENT_EDIT)}>
            <Overview presenter={props.clone()} shown={editor.shown.clone()} compared={editor.compared.clone()} />
            <div class="present-fields">
                <label>{ t(keys::PRESENT_TITLE) }{ field(Words::Title, &step.title) }</label>
                <label>{ t(keys::PRESENT_TEXT) }{ field(Words::Text, &step.text) }</label>
                if notice.is_some() { <button type="button" class="btn small" onclick={confirm}>{ t(keys::PRESENT_CONFIRM) }</button> }
                { choice(props, keys::STORY_FIGURE, figures, figure, |step, name| set_figure(step, name.parse().ok())) }
                { group(props, step) }
                { comparison(props, step) }
            </div>
        </section>
    }
}

/// Changes the steps, and goes to the one whose index `change` returns.
pub fn changing<T: 'static>(
    props: &PresenterProps,
    change: impl Fn(&mut Vec<Step>, T) -> usize + 'static,
) -> Callback<T> {
    let props = props.clone();
    Callback::from(move |input| {
        let mut steps = props.document.walkthrough().to_vec();
        let number = (change(&mut steps, input) + 1).min(steps.len());
        if let Some(on_action) = &props.on_action {
            on_action.emit(DocumentAction::SetWalkthrough(steps));
        }
        props.on_navigate.emit(Navigation::Step(number));
    })
}

fn choice(
    props: &PresenterProps,
    label: Key,
    options: Vec<(String, String)>,
    chosen: String,
    set: impl Fn(&mut Step, String) + 'static,
) -> Html {
    let index = props.index();
    let onchange = changing(props, move |steps, value| {
        set(&mut steps[index], value);
        index
    });
    html! { <label>{ t(label) }<Choice label={t(label)} options={vec![(String::new(), options)]} {chosen} {onchange} /></label> }
}

/// A group's value starts with `=`, because its id may be empty.
fn group(props: &PresenterProps, step: &Step) -> Html {
    let groups =
        props.document.primary().scene().groups.iter().take(GROUPS_MAX).map(|group| &*group.id);
    let own = step.group.as_deref().filter(|own| groups.clone().all(|id| id != *own));
    let options = own.into_iter().chain(groups).map(|id| (format!("={id}"), names::shown(id)));
    let options =
        [(String::new(), t(keys::PRESENT_ANY_GROUP))].into_iter().chain(options).collect();
    let chosen = step.group.as_ref().map(|id| format!("={id}")).unwrap_or_default();
    choice(props, keys::CLUSTER_COLUMN_GROUP, options, chosen, |step, value| {
        step.group = value.strip_prefix('=').map(str::to_owned)
    })
}

fn comparison(props: &PresenterProps, step: &Step) -> Html {
    let offered =
        Comparison::offered(props.document.primary().flavor(), props.document.design()).into_iter();
    let mut all: Vec<_> = [(Vec::new(), t(keys::PRESENT_NOTHING))]
        .into_iter()
        .chain(offered.map(|(other, label)| (vec![other], tell(&label))))
        .collect();
    let chosen = all.iter().position(|(runs, _)| *runs == step.compare).unwrap_or_else(|| {
        all.push((step.compare.clone(), t(keys::PRESENT_AS_WRITTEN)));
        all.len() - 1
    });
    let options = all
        .iter()
        .enumerate()
        .map(|(index, (_, label))| (index.to_string(), label.clone()))
        .collect();
    choice(props, keys::PRESENT_COMPARE, options, chosen.to_string(), move |step, value| {
        step.compare.clone_from(&all[value.parse().unwrap_or(0)].0);
    })
}
