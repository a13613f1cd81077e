//! The diagnosis of logs: causes first, then the timeline and the files that were read.

mod card;
mod lines;

use crate::tools::evidence::copy::OpenedCopy;
use orrery_diagnose::Section;
use yew::prelude::*;

use self::card::{Evidence, Incident};
use super::paste::PasteBox;
use super::set_option;
use crate::app::messages::{Key, keys, locale, say, t, tell};
use crate::app::open::Opener;
use crate::app::route::{Navigation, Options, View};
use crate::app::shell::pickers::pick_further_files;
use crate::platform::{browser, dom};
use crate::tools::evidence::logs::{Logs, OPTION};
use crate::widgets::answer::{Additions, answer};
use crate::widgets::fold::Fold;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::report::{report, use_visible_tab};
use crate::widgets::same::Same;
use crate::widgets::tabs::Tabs;
use crate::widgets::ticket::CopyMarkdown;
use crate::widgets::ui;

pub use self::card::lesson;

#[derive(PartialEq, Properties)]
pub struct LogReportProps {
    pub logs: Same<Logs>,
    pub options: Options,
    pub opener: Opener,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn LogReport(props: &LogReportProps) -> Html {
    // The answer replaces the control that had the focus.
    use_effect_with(props.logs.clone(), |_| dom::focus(".report-answer"));
    let investigation = &props.logs.investigation;
    let tab =
        TABS.iter().position(|(name, _)| *name == props.options.get("tab")).unwrap_or_default();
    use_visible_tab(tab);
    let content = match TABS[tab].0 {
        None => causes(props),
        Some("timeline") => lines::timeline(&investigation.timeline),
        Some(_) => {
            html! { <>{ lines::files(&investigation.files) }{ removals(props) }<PasteBox opener={props.opener.clone()} adds={props.logs.accepts_more()} /></> }
        }
    };
    let write = use_callback(props.logs.clone(), |(), logs| logs.investigation.markdown(locale()));
    let actions = html! {
        <>
            if props.logs.accepts_more() { <button type="button" class="btn ghost" onclick={|_| pick_further_files()}>{ t(keys::LOGS_ADD) }</button> }
            <CopyMarkdown {write} />
            { export_menu(&props.logs) }
            { close_button(&props.on_navigate) }
        </>
    };
    let additions = Additions {
        figure: html! { <Incident logs={props.logs.clone()} index=0 /> },
        ..Additions::default()
    };
    let details = html! {
        <Tabs label={t(keys::DIAGNOSE_TABS)} tabs={TABS.map(|(_, label)| t(label)).to_vec()} selected={tab}
            on_select={props.on_navigate.reform(|index: usize| set_option("tab", TABS[index].0))}>
            { content }
        </Tabs>
    };
    html! { <div class="report diagnose logs prose">{ report(actions, answer(&investigation.answer(), "h1", additions), details) }</div> }
}

/// A button for each snapshot that takes it out of the diagnosis.
fn removals(props: &LogReportProps) -> Html {
    let button = |snapshot: &OpenedCopy| {
        let (logs, opener, removed) = (props.logs.clone(), props.opener.clone(), snapshot.clone());
        let onclick = move |_| {
            let (inputs, rest) = (
                logs.inputs.clone(),
                logs.snapshots.iter().filter(|own| **own != removed).cloned().collect(),
            );
            opener.load(async |_| Ok(Logs::with(inputs, rest).show()));
        };
        html! { <button type="button" class="btn" {onclick}>{ say(keys::LOGS_REMOVE).name("name", &snapshot.label()).text() }</button> }
    };
    html! { if !props.logs.snapshots.is_empty() { <div class="row">{ for props.logs.snapshots.iter().map(button) }</div> } }
}

/// Returns to the diagnosis of the document.
pub fn close_button(on_navigate: &Callback<Navigation>) -> Html {
    let onclick = on_navigate.reform(|_: MouseEvent| {
        Logs::forget();
        dom::focus("main");
        Navigation::Options(
            View::Diagnose,
            super::verdict::options().without(OPTION).without("tab"),
        )
    });
    html! { <button type="button" class="btn ghost" {onclick}>{ t(keys::LOGS_CLOSE) }</button> }
}

fn export_menu(logs: &Same<Logs>) -> Html {
    let logs = logs.clone();
    let download = Callback::from(move |redact: bool| {
        let report =
            orrery::diagnose(&logs.all(), orrery::DiagnoseOptions { redact, lang: locale() });
        let json = serde_json::to_string_pretty(&report);
        browser::download("diagnosis.json", "application/json", &json.unwrap_or_default());
    });
    html! {
        <Menu label={t(keys::LOGS_EXPORT)} class="ghost">
            <MenuItem label="JSON" on_select={download.reform(|()| false)} />
            <MenuItem label={t(keys::LOGS_EXPORT_REDACTED)} on_select={download.reform(|()| true)} />
        </Menu>
    }
}

fn causes(props: &LogReportProps) -> Html {
    let investigation = &props.logs.investigation;
    let count = investigation.causes.len();
    html! {
        <>
            <Evidence logs={props.logs.clone()} index=0 on_navigate={&props.on_navigate} />
            for (index, found) in investigation.causes.iter().enumerate().take(ITEMS_MAX).skip(1) {
                <article class="logs-part card">
                    { answer(&found.answer(), "h2", Additions::default()) }
                    <Fold title={t(keys::LOGS_EVIDENCE)}>
                        <Incident logs={props.logs.clone()} {index} /><Evidence logs={props.logs.clone()} {index} on_navigate={&props.on_navigate} />
                    </Fold>
                </article>
            }
            { omitted(count) }
            { for investigation.sections().iter().map(section) }
            if count == 0 { <PasteBox key={investigation.files.len()} opener={props.opener.clone()} adds={props.logs.accepts_more()} /> }
        </>
    }
}

fn section(section: &Section) -> Html {
    let title = tell(&section.title);
    let remarks = html! {
        <>
            for remark in section.remarks.iter().take(ITEMS_MAX) {
                <div class="logs-part">
                    <p>
                        if let Some(group) = &remark.group_id { <b>{ ui::name(group) }</b> }
                        if section.explains { { remark.group_id.as_ref().map(|_| " · ") }{ ui::prose(&remark.text) } }
                        { lines::repeats(remark.count) }
                        if let Some([first, last]) = &remark.span { <span class="hint">{ format!(" · {first} – {last}") }</span> }
                    </p>
                    { lines::quote(&remark.example) }
                </div>
            }
            { omitted(section.remarks.len()) }
        </>
    };
    html! {
        <section class="card stack" aria-label={title.clone()}>
            if section.is_detail { <Fold {title}>{ remarks }</Fold> } else { <h2>{ title }</h2>{ remarks } }
        </section>
    }
}

fn omitted(count: usize) -> Html {
    html! { if count > ITEMS_MAX { <p class="hint">{ say(keys::LOGS_OMITTED).count("count", count - ITEMS_MAX).text() }</p> } }
}

/// The length of each list.
const ITEMS_MAX: usize = 1_000;
/// The value of the `tab` option, and the label.
const TABS: [(Option<&str>, Key); 3] = [
    (None, keys::LOGS_CAUSES),
    (Some("timeline"), keys::LOGS_TIMELINE),
    (Some("files"), keys::LOGS_FILES),
];
