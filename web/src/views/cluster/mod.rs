//! The Cluster view: which broker coordinates each group, why, and what an action changes.

mod compare_menu;
pub mod drawer;
pub mod editors;
mod filter;
mod group_toolbar;
mod hooks;
mod inspector;
mod preview;
mod selection;
mod shortcuts;
mod side_panel;
mod stage;
pub mod state;
mod story;
mod toolbar;
pub mod version;

use orrery_session::Account;
use yew::prelude::*;

use self::drawer::Drawer;
use self::filter::Filter;
use self::hooks::{
    use_closing_form, use_closing_group_figure, use_drawer, use_rates_as_edit, use_settings,
    use_single_edits, use_value,
};
use self::preview::{Preview, Previewer};
use self::selection::use_selection;
use self::shortcuts::{Shortcuts, use_shortcuts};
use self::side_panel::side_panel;
use self::stage::Stage;
use self::state::{Comparison, Editor, Selection, Setting, ViewOptions};
use self::story::{Controls, HeadlineProps, Story, use_action_result};
use self::toolbar::Toolbar;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::route::{Navigation, Options};
use crate::platform::dom;
use crate::tools::{DesignView, Marked, demonstration};
use crate::widgets::same::Same;

pub use self::stage::complete;
pub use self::story::Ticker;

#[derive(Clone, PartialEq, Properties)]
pub struct ClusterViewProps {
    pub document: Document,
    pub selection: Option<Selection>,
    pub options: Options,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn ClusterView(props: &ClusterViewProps) -> Html {
    let on_action = use_single_edits(&props.on_action);
    match ViewOptions::new(&props.options, &props.document).editor {
        Some(Editor::Rules) => html! { <DesignView ..props.clone() /> },
        _ => html! { <StoryAndStage {on_action} ..props.clone() /> },
    }
}

#[component]
fn StoryAndStage(props: &ClusterViewProps) -> Html {
    let ClusterViewProps { document, on_action, on_navigate, .. } = props;
    let options = ViewOptions::new(&props.options, document);
    let (selected, on_select) =
        use_selection(props.selection.clone(), options.editor, on_navigate.clone());
    let ranked = (options.comparison.filter(|own| own.is_of_consumers()))
        .and_then(|own| Some((own, document.compared_group(selected.groups.first())?)));
    let on_setting = use_settings(on_navigate, ranked.clone());
    let (filter, on_filter) = use_value(Filter::default());
    let on_drawer_select = use_callback(on_navigate.clone(), |selection, on_navigate| {
        on_navigate.emit(Navigation::Select(selection))
    });
    let (on_tab, on_drawer) = use_drawer(options.drawer, &on_setting);
    let primary = document.primary();
    let flavor =
        selected.flavor.and_then(|flavor| document.run(flavor)).unwrap_or(primary).flavor();
    let on_change = use_callback((on_select.clone(), flavor), |change, (on_select, flavor)| {
        on_select.emit((*flavor, change))
    });
    let (previewed, previewer) = use_value(None::<Preview>);
    let preview = Option::as_ref(&previewed).and_then(|preview| preview.of(document));
    let on_find = filter.opener(&on_filter);
    use_shortcuts(Shortcuts {
        document: document.clone(),
        options,
        selected: selected.clone(),
        filter: (*filter).clone(),
        on_action: on_action.clone(),
        on_setting: on_setting.clone(),
        on_select: on_change.clone(),
        on_filter: on_filter.clone(),
    });
    // On a narrow screen, the panel is below the cluster.
    use_effect_with((props.selection.clone(), options.editor), |_| {
        dom::find(".cluster .panel-header").iter().for_each(dom::bring_into_view);
    });
    use_closing_group_figure(options, props.selection.as_ref(), &on_setting);
    use_rates_as_edit(document, options, on_action, &on_setting);
    use_closing_form(document, options.editor, &on_setting);
    let group = match (&ranked, &props.selection) {
        (Some((_, id)), _) => Some(id.clone()),
        (_, Some(Selection::Group(id))) if options.group_figure => Some(id.clone()),
        _ => None,
    };
    let diagnosed = use_state_eq(|| None);
    let result = use_action_result(
        document.clone(),
        group.clone(),
        selected.groups.first().cloned(),
        (*diagnosed).clone(),
    );
    // A route is drawn with the brokers, whatever the user chose before.
    let on_explain =
        use_callback((on_change.clone(), on_setting.clone()), |change, (on_change, on_setting)| {
            on_setting.emit(Setting::Shown(None));
            on_change.emit(change);
        });
    let (contrast, on_contrast) = use_value(None::<Same<Account>>);
    let contrast = (*contrast).clone().filter(|_| options.comparison.is_some());
    // Only a faulty variant has an example.
    let variant = document.rules().changes().next();
    let headline = HeadlineProps {
        document: document.clone(),
        group: group.clone(),
        result: result.clone(),
        compared: contrast.as_ref().map(|own| Same::new(own.answer.clone())),
        on_reveal: variant
            .filter(|_| options.comparison == Some(Comparison::Rules))
            .map(|(rule, variant)| props.on_open.reform(move |()| demonstration(rule, variant))),
        on_action: on_action.clone(),
        on_select: on_explain,
        on_navigate: on_navigate.clone(),
    };
    let has_panel = group.is_none() || options.details || options.editor.is_some();
    let panel = side_panel(props, options, &selected, flavor, &on_change).filter(|_| has_panel);
    let speed = use_state_eq(|| 1.0);
    let (switch, on_switch) = use_value(None);

    html! {
        <ContextProvider<Previewer> context={previewer}><ContextProvider<Marked> context={diagnosed}><div class="cluster">
            <Story {headline} {ranked} takeover={options.takeover} on_setting={&on_setting} {panel}>
                <Controls document={document.clone()} {on_action} speed={*speed} has_drawer={options.drawer.is_some()} {on_drawer} />
            </Story>
            <div class="cluster-main">
                <Toolbar compared_group={document.compared_group(selected.groups.first())} group={group.clone()} document={document.clone()} {options} switch={*switch} {on_action} on_setting={&on_setting} {on_find} />
                <Stage document={document.clone()} {result} {preview} {options} {selected} filter={(*filter).clone()} {group}
                    {contrast} {on_contrast} {on_filter} {on_change} {on_switch} {on_setting} {on_action} {on_select} />
                <Drawer document={document.clone()} {on_action} tab={options.drawer} {on_tab} selection={props.selection.clone()} on_select={on_drawer_select} {speed} />
            </div>
        </div></ContextProvider<Marked>></ContextProvider<Previewer>>
    }
}
