//! All slides at once, to drop or reorder them and to open an action into its phases.

use orrery_model::base::names::visible;
use orrery_pictures::walkthrough::{drop_slide, open_slide};
use orrery_scenario::walkthrough::{STEPS_MAX, Step};
use yew::prelude::*;

use super::editor::{EditorProps, changing};
use super::make::{collected, completed};
use crate::app::messages::{Key, keys, locale, t};
use crate::app::progress;
use crate::platform::dom;
use crate::widgets::focus::use_kept_focus;
use crate::widgets::ui;

#[component]
pub fn Overview(editor: &EditorProps) -> Html {
    let props = &editor.presenter;
    let (steps, current) = (props.document.walkthrough(), props.index());
    let dragged = use_mut_ref(|| None::<usize>);
    use_effect_with(current, |_| {
        let row = dom::find(".present-overview li:has([aria-current])");
        row.iter().for_each(dom::bring_into_view);
    });
    use_kept_focus(".present-tools", ".present-overview [aria-current]");
    let slide = |(index, step): (usize, &Step)| {
        let (from, to, ended) = (dragged.clone(), dragged.clone(), dragged.clone());
        let ondrop = changing(props, move |steps, event: DragEvent| {
            event.prevent_default();
            to.take()
                .filter(|from| *from < steps.len())
                .map_or(current, |from| moved(steps, from, index))
        });
        html! {
            <li class={step.phase.map(|_| "phase")} draggable="true" ondragstart={move |_| *from.borrow_mut() = Some(index)}
                ondragend={move |_| *ended.borrow_mut() = None} ondragover={|event: DragEvent| event.prevent_default()} {ondrop}>
                <button type="button" aria-current={(index == current).then_some("step")} onclick={props.go_to(index).reform(|_| ())}>
                    <b>{ index + 1 }</b><span>{ title(editor, index) }</span>
                </button>
            </li>
        }
    };
    let tool = |label: Key, icon, disabled: bool, change: fn(&mut Vec<Step>, usize) -> usize| {
        let onclick = changing(props, move |steps, _: MouseEvent| change(steps, current));
        html! { <button type="button" class="btn ghost icon small" aria-label={t(label)} title={t(label)} {disabled} {onclick}>{ icon }</button> }
    };
    let drop = changing(props, move |steps, _: MouseEvent| {
        drop_slide(steps, current);
        current
    });
    let count = steps.len();
    html! {
        <>
            <ol class="present-overview" aria-label={t(keys::PRESENT_OVERVIEW)}>{ for steps.iter().enumerate().map(slide) }</ol>
            <button type="button" class="link" onclick={add_missing(editor)}>{ t(keys::PRESENT_ADD_MISSING) }</button>
            <div class="present-tools">
                { open_phases(editor) }
                { tool(keys::PRESENT_EARLIER, ui::icon_as("chev", "upward"), current == 0, |steps, index| moved(steps, index, index - 1)) }
                { tool(keys::PRESENT_LATER, ui::icon("chev"), current + 1 == count, |steps, index| moved(steps, index, index + 1)) }
                { tool(keys::PRESENT_DUPLICATE, ui::icon("copy"), count >= STEPS_MAX, |steps, index| { steps.insert(index, steps[index].clone()); index + 1 }) }
                <button type="button" class="btn ghost small" disabled={count == 1} onclick={drop}>{ t(keys::PRESENT_DROP) }</button>
            </div>
        </>
    }
}

fn moved(steps: &mut Vec<Step>, from: usize, to: usize) -> usize {
    let step = steps.remove(from);
    steps.insert(to, step);
    to
}

fn title(editor: &EditorProps, index: usize) -> String {
    let document = &editor.presenter.document;
    let written = document.walkthrough()[index].title.get(locale());
    let shown = editor.compared.as_ref().and_then(|compared| compared.show(document, index).ok());
    shown.map_or_else(|| visible(written).into_owned(), |shown| shown.title(locale()))
}

/// Puts the phases of the slide's action before it.
fn open_phases(editor: &EditorProps) -> Html {
    let (props, shown) = (editor.presenter.clone(), editor.shown.clone());
    let disabled = !shown.as_ref().is_some_and(|shown| shown.has_details());
    let onclick = move |_| {
        let (props, shown) = (props.clone(), shown.clone());
        progress::spawn(async move |task| {
            let phases = collected(shown.iter().flat_map(|shown| shown.details()), task).await?;
            let (index, document) = (props.index(), props.document.clone());
            let insert = changing(&props, move |steps, phases| {
                open_slide(&document, steps, index, phases);
                index
            });
            insert.emit(phases);
            Ok(())
        });
    };
    html! { <button type="button" class="btn small" {disabled} {onclick}>{ t(keys::PRESENT_PHASES) }</button> }
}

/// Appends a slide for each action that has none.
fn add_missing(editor: &EditorProps) -> Callback<MouseEvent> {
    let props = editor.presenter.clone();
    Callback::from(move |_| {
        let props = props.clone();
        progress::spawn(async move |task| {
            let all = completed(&props.document, &props.route, task).await?;
            changing(&props, |steps, all| std::mem::replace(steps, all).len()).emit(all);
            Ok(())
        });
    })
}
