//! Edits the presented step, and its place among the others.

use orrery::scenario::walkthrough::{Comparison, FigureKind, STEPS_MAX, Step, TEXT_MAX, Text};
use yew::prelude::*;

use super::PresenterProps;
use super::make::missing;
use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, locale, t, tell};
use crate::app::route::Navigation;
use crate::app::{names, progress};
use crate::platform::dom;
use crate::widgets::choice::Choice;

const GROUPS_MAX: usize = 500;
const FIGURES: [(FigureKind, Key); 6] = [
    (FigureKind::Cluster, keys::PRESENT_FIGURE_CLUSTER),
    (FigureKind::Placement, keys::PRESENT_FIGURE_PLACEMENT),
    (FigureKind::Group, keys::PRESENT_FIGURE_GROUP),
    (FigureKind::Chart, keys::PRESENT_FIGURE_CHART),
    (FigureKind::Records, keys::CLUSTER_RECORDS),
    (FigureKind::Offsets, keys::PRESENT_FIGURE_OFFSETS),
];

#[component]
pub fn Editor(props: &PresenterProps) -> Html {
    let (document, index, count) = (&props.document, props.index(), props.count());
    let step = &document.walkthrough()[index];
    let text = |field: fn(&mut Step) -> &mut Text| {
        changing(props, move |steps, event: InputEvent| {
            field(&mut steps[index]).set(locale(), dom::value(&event));
            index
        })
    };
    let button = |label, disabled: bool, change: fn(&mut Vec<Step>, usize) -> usize| {
        let onclick = changing(props, move |steps, _: MouseEvent| change(steps, index));
        html! { <button type="button" class="btn small" {disabled} {onclick}>{ t(label) }</button> }
    };
    let figures = FIGURES.map(|(kind, label)| (<&str>::from(kind).to_owned(), t(label)));
    html! {
        <section class="present-editor stack" aria-label={t(keys::PRESENT_EDIT)}>
            <label class="field">{ t(keys::PRESENT_TITLE) }
                <textarea rows="3" maxlength={TEXT_MAX.to_string()} value={step.title.get(locale()).to_owned()} oninput={text(|step| &mut step.title)} />
            </label>
            <label class="field">{ t(keys::PRESENT_TEXT) }
                <textarea rows="5" maxlength={TEXT_MAX.to_string()} value={step.text.get(locale()).to_owned()} oninput={text(|step| &mut step.text)} />
            </label>
            { choice(props, keys::PRESENT_FIGURE, figures.into(), <&str>::from(step.figure).to_owned(), |step, name| step.figure = name.parse().unwrap_or_default()) }
            { group(props, step) }
            { comparison(props, step) }
            <div class="row">
                { button(keys::PRESENT_EARLIER, index == 0, |steps, index| { steps.swap(index - 1, index); index - 1 }) }
                { button(keys::PRESENT_LATER, index + 1 == count, |steps, index| { steps.swap(index, index + 1); index + 1 }) }
                { button(keys::PRESENT_DUPLICATE, count >= STEPS_MAX, |steps, index| { steps.insert(index, steps[index].clone()); index + 1 }) }
                { button(keys::PRESENT_DROP, count == 1, |steps, index| { steps.remove(index); index }) }
                <button type="button" class="btn small" onclick={add_missing(props)}>{ t(keys::PRESENT_ADD_MISSING) }</button>
            </div>
        </section>
    }
}

/// Changes the steps, and goes to the one whose index `change` returns.
fn changing<T: 'static>(
    props: &PresenterProps,
    change: impl Fn(&mut Vec<Step>, T) -> usize + 'static,
) -> Callback<T> {
    let props = props.clone();
    Callback::from(move |input| {
        let mut steps = props.document.walkthrough().to_vec();
        let number = (change(&mut steps, input) + 1).min(steps.len());
        props.on_action.emit(DocumentAction::SetWalkthrough(steps));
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
    html! { <label class="field">{ t(label) }<Choice label={t(label)} options={vec![(String::new(), options)]} {chosen} {onchange} /></label> }
}

/// A group's value starts with `=`, because its id may be empty.
fn group(props: &PresenterProps, step: &Step) -> Html {
    let groups = props
        .document
        .primary()
        .scene()
        .groups
        .iter()
        .take(GROUPS_MAX)
        .map(|group| &*group.id);
    let own = step
        .group
        .as_deref()
        .filter(|own| groups.clone().all(|id| id != *own));
    let options = own
        .into_iter()
        .chain(groups)
        .map(|id| (format!("={id}"), names::shown(id)));
    let options = [(String::new(), t(keys::PRESENT_ANY_GROUP))]
        .into_iter()
        .chain(options)
        .collect();
    let chosen = step
        .group
        .as_ref()
        .map(|id| format!("={id}"))
        .unwrap_or_default();
    choice(
        props,
        keys::PRESENT_GROUP,
        options,
        chosen,
        |step, value| step.group = value.strip_prefix('=').map(str::to_owned),
    )
}

fn comparison(props: &PresenterProps, step: &Step) -> Html {
    let offered =
        Comparison::offered(props.document.primary().flavor(), props.document.rules()).into_iter();
    let mut all: Vec<_> = [(Vec::new(), t(keys::PRESENT_NOTHING))]
        .into_iter()
        .chain(offered.map(|(other, label)| (vec![other], tell(&label))))
        .collect();
    let chosen = all
        .iter()
        .position(|(runs, _)| *runs == step.compare)
        .unwrap_or_else(|| {
            all.push((step.compare.clone(), t(keys::PRESENT_AS_WRITTEN)));
            all.len() - 1
        });
    let options = all
        .iter()
        .enumerate()
        .map(|(index, (_, label))| (index.to_string(), label.clone()))
        .collect();
    choice(
        props,
        keys::PRESENT_COMPARE,
        options,
        chosen.to_string(),
        move |step, value| {
            step.compare.clone_from(&all[value.parse().unwrap_or(0)].0);
        },
    )
}

/// Appends a step for each action that has none.
fn add_missing(props: &PresenterProps) -> Callback<MouseEvent> {
    let props = props.clone();
    Callback::from(move |_| {
        let props = props.clone();
        progress::spawn(async move |task| {
            let missing = missing(&props.document, task).await?;
            changing(&props, |steps, missing: Vec<Step>| {
                let first = steps.len();
                steps.extend(missing);
                first
            })
            .emit(missing);
            Ok(())
        });
    })
}
