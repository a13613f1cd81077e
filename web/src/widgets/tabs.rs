//! Rows of buttons of which one is selected. Each row is one tab stop; arrow keys move within it.

use web_sys::Element;
use yew::prelude::*;

use crate::platform::dom;

#[derive(PartialEq, Properties)]
pub struct TabsProps {
    pub label: AttrValue,
    pub tabs: Vec<String>,
    pub selected: usize,
    pub on_select: Callback<usize>,
    #[prop_or_default]
    pub class: Classes,
    /// Controls after the last tab.
    #[prop_or_default]
    pub actions: Html,
    /// The content of the selected tab.
    #[prop_or_default]
    pub children: Html,
}

/// A tab list and its panel.
#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    html! {
        <div class={classes!("tabs", props.class.clone())}>
            <div class="tabs-bar">
                <div role="tablist" aria-label={&props.label} onkeydown={arrow_keys(props.selected, &props.on_select)}>
                    for (index, name) in props.tabs.iter().enumerate() {
                        <button type="button" role="tab" aria-selected={(index == props.selected).to_string()}
                            tabindex={tab_index(index == props.selected)} onclick={props.on_select.reform(move |_| index)}>{ name }</button>
                    }
                </div>
                { props.actions.clone() }
            </div>
            <div class="tabs-panel" role="tabpanel" tabindex="0" aria-label={props.tabs.get(props.selected).cloned()}>
                { props.children.clone() }
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct SegmentedProps {
    pub label: AttrValue,
    pub options: Vec<String>,
    pub selected: usize,
    pub on_select: Callback<usize>,
}

/// A radio group that looks like buttons.
#[component]
pub fn Segmented(props: &SegmentedProps) -> Html {
    html! {
        <div class="segmented" role="radiogroup" aria-label={&props.label} onkeydown={arrow_keys(props.selected, &props.on_select)}>
            for (index, name) in props.options.iter().enumerate() {
                <button type="button" class="btn" role="radio" aria-checked={(index == props.selected).to_string()}
                    tabindex={tab_index(index == props.selected)} onclick={props.on_select.reform(move |_| index)}>{ name }</button>
            }
        </div>
    }
}

fn tab_index(is_selected: bool) -> &'static str {
    if is_selected { "0" } else { "-1" }
}

fn arrow_keys(selected: usize, on_select: &Callback<usize>) -> Callback<KeyboardEvent> {
    let on_select = on_select.clone();
    Callback::from(move |event: KeyboardEvent| {
        let row = event.target_dyn_into::<Element>().and_then(|button| button.parent_element());
        let buttons = row.map(|row| dom::elements(&row, "button")).unwrap_or_default();
        // Alt and an arrow key is the browser's Back or Forward.
        if !event.alt_key()
            && let Some(index) = dom::index_for_key(&event.key(), selected, buttons.len())
        {
            event.prevent_default();
            dom::focus_element(&buttons[index]);
            on_select.emit(index);
        }
    })
}
