//! Side panels and modal dialogs. Both take the focus when they open and return it when they close.

use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::platform::dom;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct PanelProps {
    pub title: AttrValue,
    pub on_close: Callback<()>,
    #[prop_or_default]
    pub class: Classes,
    /// Controls between the title and the close button.
    #[prop_or_default]
    pub actions: Html,
    #[prop_or_default]
    pub children: Html,
}

/// A region beside the content. It leaves the focus with a child that has already taken it.
#[component]
pub fn Panel(props: &PanelProps) -> Html {
    let panel = use_node_ref();
    let opener = use_mut_ref(|| document().active_element());
    use_effect_with(panel.clone(), {
        let opener = opener.clone();
        move |panel| {
            if !contains(panel, document().active_element().as_ref()) {
                dom::focus_node(panel);
            }
            move || dom::restore_focus(opener.take())
        }
    });
    let onfocusin = {
        let panel = panel.clone();
        move |event: FocusEvent| {
            let previous = event.related_target().and_then(|target| target.dyn_into().ok());
            if previous.is_some() && !contains(&panel, previous.as_ref()) {
                opener.replace(previous);
            }
        }
    };
    let onkeydown = props.on_close.filter_reform(|event: KeyboardEvent| {
        (event.key() == "Escape" && !event.default_prevented()).then(|| event.prevent_default())
    });
    html! {
        <section ref={panel} class={classes!("panel", props.class.clone())} aria-label={&props.title} tabindex="-1"
            {onfocusin} onkeydown={move |event| { onkeydown.emit(event); }}>
            { contents(props) }
        </section>
    }
}

/// A modal dialog. A child with `autofocus` gets the focus.
#[component]
pub fn Dialog(props: &PanelProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        let opener = document().active_element();
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            let _ = dialog.show_modal();
        }
        move || dom::restore_focus(opener)
    });
    let on_close = props.on_close.clone();
    // The children fill the dialog, so it is the target only on its backdrop.
    let onpointerdown = move |event: PointerEvent| {
        if event.target_dyn_into::<HtmlDialogElement>().is_some() {
            on_close.emit(());
        }
    };
    html! {
        <dialog ref={dialog} class={classes!("dialog", props.class.clone())} aria-label={&props.title} {onpointerdown}
            oncancel={props.on_close.reform(|_| ())} onkeydown={|event: KeyboardEvent| event.stop_propagation()}>
            { contents(props) }
        </dialog>
    }
}

fn contents(props: &PanelProps) -> Html {
    html! {
        <>
            <div class="panel-header">
                <h2><bdi>{ &props.title }</bdi></h2>
                { props.actions.clone() }
                <button type="button" class="btn ghost icon" aria-label={t(keys::COMMON_CLOSE)} onclick={props.on_close.reform(|_| ())}>
                    { ui::icon("x") }
                </button>
            </div>
            <div class="panel-body">{ props.children.clone() }</div>
        </>
    }
}

fn contains(panel: &NodeRef, element: Option<&Element>) -> bool {
    panel.get().is_some_and(|panel| panel.contains(element.map(AsRef::as_ref)))
}
