//! The Cluster view: which broker coordinates each group, why, and what an action changes.

mod compare_menu;
pub mod drawer;
pub mod editors;
mod filter;
mod group_toolbar;
mod inspector;
mod preview;
mod selection;
mod shortcuts;
mod stage;
pub mod state;
mod story;
mod toolbar;

use orrery::scenario::{Flavor, variants_in};
use orrery::session::{Contrast, Edit};
use yew::prelude::*;

use self::drawer::{Drawer, DrawerTab};
use self::editors::{EditorPanel, demonstration};
use self::filter::Filter;
use self::inspector::Inspector;
use self::preview::{Preview, Previewer};
use self::selection::{Selected, SelectedGroups, SelectionChange, use_selection};
use self::shortcuts::{Shortcuts, use_shortcuts};
use self::stage::Stage;
pub use self::stage::complete;
use self::state::{Comparison, Editor, Selection, Setting, ViewOptions};
pub use self::story::Ticker;
use self::story::{Controls, HeadlineProps, Story, use_action_result};
use self::toolbar::Toolbar;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::route::{Navigation, Options, View};
use crate::platform::dom;
use crate::views::diagnose::Named;
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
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
    let ClusterViewProps {
        document,
        on_action,
        on_navigate,
        ..
    } = props;
    let options = ViewOptions::new(&props.options, document);
    let (selected, on_select) =
        use_selection(props.selection.clone(), options.editor, on_navigate.clone());
    let ranked = (options.comparison.filter(|own| own.is_of_consumers()))
        .and_then(|own| Some((own, document.compared_group(selected.groups.first())?)));
    let inputs = (on_navigate.clone(), ranked.clone());
    let on_setting = use_callback(inputs, |setting: Setting, (on_navigate, ranked)| {
        // Compared consumers are shown as their group, whether or not it is selected.
        match (setting, ranked) {
            (Setting::GroupFigure(false), Some(_)) => {
                on_navigate.emit(Setting::Comparison(None).into())
            }
            (Setting::Details(true), Some((_, id))) => {
                on_navigate.emit(Navigation::Select(Some(Selection::Group(id.clone()))))
            }
            _ => {}
        }
        // The choice between a figure and its chart ends when either is replaced.
        if matches!(
            setting,
            Setting::GroupFigure(_) | Setting::Records(_) | Setting::Table(true)
        ) {
            on_navigate.emit(Setting::Shown(None).into());
        }
        on_navigate.emit(setting.into())
    });
    let filter = use_state_eq(Filter::default);
    let on_filter = use_callback(filter.setter(), |next: Filter, filter| filter.set(next));
    let on_drawer_select = use_callback(on_navigate.clone(), |selection, on_navigate| {
        on_navigate.emit(Navigation::Select(selection))
    });
    let on_tab = use_callback(on_setting.clone(), |tab, on_setting| {
        on_setting.emit(Setting::Drawer(tab))
    });
    let primary = document.primary();
    let flavor = selected
        .flavor
        .and_then(|flavor| document.run(flavor))
        .unwrap_or(primary)
        .flavor();
    let on_change = use_callback(
        (on_select.clone(), flavor),
        |change, (on_select, flavor)| on_select.emit((*flavor, change)),
    );
    let previewed = use_state_eq(|| None::<Preview>);
    let previewer = use_callback(previewed.setter(), |preview, previewed| {
        previewed.set(preview)
    });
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
        dom::find(".cluster .panel-header")
            .iter()
            .for_each(dom::bring_into_view);
    });
    // Without this, the next group that is selected would open its figure.
    let has_group = matches!(props.selection, Some(Selection::Group(_)));
    use_effect_with(
        (options.group_figure && !has_group, on_setting.clone()),
        |(is_orphaned, on_setting)| {
            if *is_orphaned {
                on_setting.emit(Setting::GroupFigure(false));
            }
        },
    );
    // Where consumers really commit, rates in the address are an edit of the document.
    let rates = document
        .workload()
        .filter(|own| *own != options.workload)
        .map(|_| options.workload);
    use_effect_with(
        (rates, on_action.clone(), on_setting.clone()),
        |(rates, on_action, on_setting)| {
            if let Some(rates) = rates {
                on_setting.emit(Setting::Produced(None));
                on_setting.emit(Setting::Processed(None));
                on_action.emit(Edit::SetWorkload(*rates).into());
            }
        },
    );
    use_closing_form(document, options.editor, &on_setting);
    let group = match (&ranked, &props.selection) {
        (Some((_, id)), _) => Some(id.clone()),
        (_, Some(Selection::Group(id))) if options.group_figure => Some(id.clone()),
        _ => None,
    };
    let named = use_state_eq(|| None);
    let result = use_action_result(
        document.clone(),
        group.clone(),
        selected.groups.first().cloned(),
        (*named).clone(),
    );
    // A route is drawn with the brokers, whatever the user chose before.
    let on_explain = use_callback(
        (on_change.clone(), on_setting.clone()),
        |change, (on_change, on_setting)| {
            on_setting.emit(Setting::Shown(None));
            on_change.emit(change);
        },
    );
    let contrast = use_state_eq(|| None::<Same<Contrast>>);
    let on_contrast = use_callback(contrast.setter(), |next, contrast| contrast.set(next));
    let contrast = (*contrast).clone().filter(|_| options.comparison.is_some());
    let variant = variants_in(document.rules()).next();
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
    let (speed, switch) = (use_state_eq(|| 1.0), use_state_eq(|| None));
    let on_switch = use_callback(switch.setter(), |shown, switch| switch.set(shown));
    let last_tab = use_mut_ref(|| DrawerTab::Events);
    if let Some(tab) = options.drawer {
        last_tab.replace(tab);
    }
    let on_drawer = on_tab.reform(move |()| options.drawer.is_none().then(|| *last_tab.borrow()));
    html! {
        <ContextProvider<Previewer> context={previewer}><ContextProvider<Named> context={named}><div class="cluster">
            <Story {headline} {ranked} takeover={options.takeover} on_setting={&on_setting} {panel}>
                <Controls document={document.clone()} {on_action} speed={*speed} has_drawer={options.drawer.is_some()} {on_drawer} />
            </Story>
            <div class="cluster-main">
                <Toolbar compared_group={document.compared_group(selected.groups.first())} group={group.clone()} document={document.clone()} {options} switch={*switch} {on_action} on_setting={&on_setting} {on_find} />
                <Stage document={document.clone()} {result} {preview} {options} {selected} filter={(*filter).clone()} {group}
                    {contrast} {on_contrast} {on_filter} {on_change} {on_switch} {on_setting} {on_action} {on_select} />
                <Drawer document={document.clone()} {on_action} tab={options.drawer} {on_tab} selection={props.selection.clone()} on_select={on_drawer_select} {speed} />
            </div>
        </div></ContextProvider<Named>></ContextProvider<Previewer>>
    }
}

/// The form that adds groups stays open for more, until an action on the brokers needs the column for its result.
#[hook]
fn use_closing_form(document: &Document, editor: Option<Editor>, on_setting: &Callback<Setting>) {
    let (count, on_setting) = (document.actions().len(), on_setting.clone());
    let earlier = use_mut_ref(|| count);
    let changes_brokers = document
        .actions()
        .last()
        .is_some_and(|last| last.kind.changes_brokers());
    use_effect_with(count, move |count| {
        if earlier.replace(*count) < *count && changes_brokers && editor == Some(Editor::Groups) {
            on_setting.emit(Setting::Editor(None));
        }
    });
}

/// The open editor, or else the details of the selection in the system `flavor`.
fn side_panel(
    props: &ClusterViewProps,
    options: ViewOptions,
    selected: &Selected,
    flavor: Flavor,
    on_change: &Callback<SelectionChange>,
) -> Option<Html> {
    let ClusterViewProps {
        on_action,
        on_navigate,
        ..
    } = props;
    let document = props.document.clone();
    let on_select = on_navigate.reform(move |selection: Option<Selection>| match selection {
        None if options.group_figure => Setting::Details(false).into(),
        selection => Navigation::Select(selection),
    });
    if let Some(editor) = options.editor {
        let closed = props.options.clone().without("panel").without("version");
        let on_close =
            on_navigate.reform(move |()| Navigation::Options(View::Cluster, closed.clone()));
        return Some(
            html! { <EditorPanel {document} {on_action} {editor} version={options.version} selection={props.selection.clone()} {on_select} {on_close} {on_navigate} on_open={&props.on_open} /> },
        );
    }
    if selected.groups.len() > 1 {
        return Some(
            html! { <SelectedGroups {document} {flavor} groups={selected.groups.clone()} {on_action} on_select={on_change} /> },
        );
    }
    let selection = props.selection.clone()?;
    let on_sequence = on_navigate.reform(|()| Setting::Drawer(Some(DrawerTab::Requests)).into());
    Some(
        html! { <Inspector {document} {on_action} {selection} {flavor} {on_select} {on_sequence} /> },
    )
}
