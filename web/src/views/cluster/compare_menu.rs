//! Chooses the runs that play beside the document.

use orrery_scenario::Flavor;
use orrery_session::Systems;
use yew::prelude::*;

use super::state::{Comparison, Editor, Setting};
use super::toolbar::ToolbarProps;
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, t};
use crate::widgets::menu::MenuItem;

#[component]
pub fn CompareMenu(props: &ToolbarProps) -> Html {
    let (document, current) = (&props.document, props.options.comparison);
    let has_consumers = !document.protocol_variations(props.group.as_deref()).is_empty();
    let item = |comparison: Option<Comparison>, label, hint: Option<_>, is_possible: bool| {
        let props = props.clone();
        let on_select = Callback::from(move |()| choose(&props, comparison));
        html! {
            <MenuItem label={t(label)} hint={hint.map(|hint| AttrValue::from(t(hint)))} radio=true checked={current == comparison}
                disabled={!is_possible} {on_select} />
        }
    };
    html! {
        <>
            { item(None, keys::CLUSTER_COMPARE_NONE, None, true) }
            { item(Some(Comparison::Rules), keys::CLUSTER_COMPARE_RULES, None, document.run(Flavor::Kaas).is_some()) }
            { item(Some(Comparison::Protocols), keys::CLUSTER_COMPARE_PROTOCOLS, None, has_consumers) }
            { item(Some(Comparison::Membership), keys::CLUSTER_COMPARE_MEMBERSHIP, None, has_consumers) }
            { item(Some(Comparison::Branches), keys::CLUSTER_COMPARE_BRANCHES, Some(keys::CLUSTER_COMPARE_BRANCHES_HINT), true) }
        </>
    }
}

/// Also prepares what the comparison needs: one system, a faulty rule, a branch, or a change of consumers.
fn choose(
    ToolbarProps { document, compared_group, on_action, on_setting, .. }: &ToolbarProps,
    comparison: Option<Comparison>,
) {
    if comparison.is_some() && document.systems() == Systems::Both {
        on_action.emit(DocumentAction::Show(Systems::Kaas));
    }
    match comparison {
        Some(Comparison::Rules) => on_setting.emit(Setting::Editor(Some(Editor::Rules))),
        Some(Comparison::Branches) if document.branches().is_empty() => {
            on_action.emit(DocumentAction::KeepBranch)
        }
        Some(own)
            if let Some(group) = compared_group
                && let Some(variation) = own.variations(document, Some(group)).first() =>
        {
            let (edit, takeover) = document.comparison_start(group, *variation);
            if let Some(edit) = edit {
                on_action.emit(edit.into());
            }
            on_setting.emit(Setting::Takeover(takeover));
        }
        _ => {}
    }
    on_setting.emit(Setting::Comparison(comparison));
}
