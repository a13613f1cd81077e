//! The Diagnose view for Apache Kafka's admin tables.

mod findings;
mod group;
mod input;
mod lists;

use yew::prelude::*;

use self::findings::Findings;
use self::input::InputTab;
use self::lists::Groups;
use super::{export, finding, set_option};
use crate::app::Open;
use crate::app::messages::{Key, keys, locale, t};
use crate::app::route::{Navigation, Options};
use crate::app::tables::OpenedTables;
use crate::platform::browser;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::Same;
use crate::widgets::tabs::Tabs;

#[derive(PartialEq, Properties)]
pub struct TablesProps {
    pub opened: Same<OpenedTables>,
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn TablesView(
    TablesProps {
        opened,
        options,
        on_navigate,
        on_open,
    }: &TablesProps,
) -> Html {
    let tab = TABS
        .iter()
        .position(|(name, _)| *name == options.get("tab"))
        .unwrap_or_default();
    let content = match TABS[tab].0 {
        None => html! { <Findings opened={opened.clone()} {on_navigate} /> },
        Some("groups") => html! { <Groups opened={opened.clone()} {on_navigate} /> },
        Some("brokers") => lists::brokers(&opened.report),
        Some(_) => html! { <InputTab opened={opened.clone()} {on_open} /> },
    };
    let add = html! {
        <button type="button" class="link" onclick={on_navigate.reform(|_| set_option("tab", Some("input")))}>{ t(keys::TABLES_ADD_LINK) }</button>
    };
    html! {
        <div class="split diagnose">
            <div class="split-words">{ finding::answer(&opened.answer, add, on_navigate) }</div>
            <div class="stack">
                <Tabs label={t(keys::DIAGNOSE_TABS)} tabs={TABS.map(|(_, label)| t(label)).to_vec()} selected={tab}
                    on_select={on_navigate.reform(|index: usize| set_option("tab", TABS[index].0))} actions={super::next_steps(export_menu(opened), on_navigate)}>
                    { content }
                </Tabs>
            </div>
        </div>
    }
}

fn export_menu(opened: &Same<OpenedTables>) -> Html {
    let download = |name: &'static str, mime: &'static str, write: fn(&OpenedTables) -> String| {
        let opened = opened.clone();
        Callback::from(move |()| browser::download(name, mime, &write(&opened)))
    };
    html! {
        <Menu label={t(keys::DIAGNOSE_EXPORT)} class="ghost">
            <MenuItem label="JSON" on_select={download("report.json", "application/json", json)} />
            <MenuItem label="Markdown" on_select={download("findings.md", "text/markdown", markdown)} />
        </Menu>
    }
}

fn json(opened: &OpenedTables) -> String {
    format!("{:#}\n", serde_json::json!(opened.report))
}

fn markdown(opened: &OpenedTables) -> String {
    let (report, found) = (&opened.report, &opened.answer);
    let others = report
        .findings
        .iter()
        .filter_map(|finding| export::other_finding(found, finding));
    found.answer.markdown(1, locale()) + &String::from_iter(others)
}

/// The value of the `tab` option, and the label.
const TABS: [(Option<&str>, Key); 4] = [
    (None, keys::DIAGNOSE_FINDINGS),
    (Some("groups"), keys::DIAGNOSE_GROUPS),
    (Some("brokers"), keys::DIAGNOSE_BROKERS),
    (Some("input"), keys::TABLES_INPUT),
];
