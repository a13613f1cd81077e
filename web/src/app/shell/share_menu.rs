//! The Share menu.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::app::commands::{Command, use_commands};
use crate::app::document::Document;
use crate::app::messages::{Key, Locale, keys, say, t};
use crate::app::route::Route;
use crate::app::share::{self, Export, Format};
use crate::app::{link, notice, progress};
use crate::platform::browser;
use crate::tools::Logs;
use crate::widgets::menu::{Menu, MenuItem, MenuMore};
use crate::widgets::panel::Dialog;

#[derive(PartialEq, Properties)]
pub struct ShareMenuProps {
    pub document: Document,
    pub route: Route,
    /// Renders the menu again when the language changes.
    pub locale: Locale,
    /// `None` while the walkthrough is presented, which the menu is then about.
    #[prop_or_default]
    pub on_present: Option<Callback<()>>,
}

/// Why a link was not copied.
#[derive(Clone, PartialEq)]
enum LinkProblem {
    TooLarge,
    NoClipboard { url: String },
}

#[component]
pub fn ShareMenu(props: &ShareMenuProps) -> Html {
    let problem = use_state_eq(|| None);
    let on_problem = use_callback(problem.setter(), |next, problem| problem.set(next));
    let shared = (props.document.clone(), props.route.clone());
    let on_export = use_callback(shared.clone(), |export: Export, shared| {
        let (document, route) = shared.clone();
        progress::spawn(async move |task| export.run(document, &route, task).await);
    });
    let on_link =
        use_callback((shared, on_problem.clone()), |(), ((document, route), on_problem)| {
            copy_link(document, route, on_problem.reform(Some));
        });
    let downloads = downloads(&props.route);
    use_commands(keys::SHELL_SECTION_DOCUMENT, {
        let (on_link, on_export) = (on_link.clone(), on_export.clone());
        move || {
            let link = Command::new(t(keys::SHARE_LINK), on_link.clone()).keys(&["C"]);
            let exports = [(keys::SHARE_HTML, Export::Html), PICTURE]
                .into_iter()
                .chain(downloads)
                .chain(COPIES);
            let exports = exports
                .map(|(label, export)| Command::new(t(label), on_export.reform(move |()| export)));
            [link].into_iter().chain(exports).collect()
        }
    });
    let item = |(label, export)| html! { <MenuItem label={t(label)} on_select={on_export.reform(move |()| export)} /> };
    let shows_logs = Logs::selected(&props.route.options(props.route.view)).is_some();
    let hint = |key| t(if shows_logs { keys::SHARE_WITHOUT_LOGS } else { key });
    let on_html = on_export.reform(|()| Export::Html);
    html! {
        <>
            <Menu label={t(keys::SHARE_MENU)}>
                <MenuItem label={t(keys::SHARE_LINK)} hint={hint(keys::SHARE_LINK_HINT)} on_select={on_link} />
                <MenuItem label={t(keys::SHARE_HTML)} hint={hint(keys::SHARE_HTML_HINT)} on_select={&on_html} />
                if let Some(on_present) = &props.on_present {
                    { item(PICTURE) }
                    <hr />
                    <MenuMore label={t(keys::SHARE_MORE)}>
                        { for downloads.map(item) }
                        <hr />
                        { for COPIES.map(item) }
                        <MenuItem label={t(keys::PRESENT_MAKE)} on_select={on_present} />
                    </MenuMore>
                } else {
                    { for [(keys::PRESENT_MARKDOWN, Export::Walkthrough), downloads[0]].map(item) }
                    <MenuItem label={t(keys::PRESENT_PRINT)} on_select={|()| browser::after_paint(|| drop(gloo::utils::window().print()))} />
                }
            </Menu>
            if let Some(problem) = &*problem { { fallback(problem, on_html, &on_problem.reform(|()| None)) } }
        </>
    }
}

fn copy_link(document: &Document, route: &Route, on_problem: Callback<LinkProblem>) {
    let Some(url) = share::url(document, route) else {
        return on_problem.emit(LinkProblem::TooLarge);
    };
    let is_local =
        ["file:", "http://127.", "http://localhost"].iter().any(|start| url.starts_with(start));
    let sentences = [
        Some(keys::SHARE_LINK_COPIED),
        document.volume().map(|_| keys::SHARE_HAS_VOLUME),
        document.tables().map(|_| keys::TABLES_SHARED),
        is_local.then_some(keys::SHARE_LINK_LOCAL),
    ];
    wasm_bindgen_futures::spawn_local(async move {
        match browser::write_clipboard(&url).await {
            true => {
                notice::info(sentences.into_iter().flatten().map(t).collect::<Vec<_>>().join(" "))
            }
            false => on_problem.emit(LinkProblem::NoClipboard { url }),
        }
    });
}

fn fallback(problem: &LinkProblem, on_html: Callback<()>, on_close: &Callback<()>) -> Html {
    match problem {
        LinkProblem::TooLarge => html! {
            <Dialog title={t(keys::SHARE_TOO_LARGE)} {on_close}>
                <p>{ say(keys::SHARE_TOO_LARGE_TEXT).count("limit", link::WRITE_MAX).text() }</p>
                <div class="row">
                    <button type="button" class="btn primary" autofocus=true onclick={on_close.reform(move |_| on_html.emit(()))}>{ t(keys::SHARE_HTML) }</button>
                </div>
            </Dialog>
        },
        LinkProblem::NoClipboard { url } => html! {
            <Dialog title={t(keys::SHARE_LINK)} {on_close}>
                <label class="field">
                    { t(keys::SHARE_NO_CLIPBOARD) }
                    <input readonly=true autofocus=true value={url.clone()}
                        onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()} />
                </label>
            </Dialog>
        },
    }
}

const PICTURE: (Key, Export) = (keys::SHARE_DOWNLOAD_PNG, Export::Png);

fn downloads(route: &Route) -> [(Key, Export); 4] {
    let csv = match route.shows_tables() {
        true => keys::SHARE_DOWNLOAD_TABLES,
        false => keys::SHARE_DOWNLOAD_MOVES,
    };
    [
        (keys::SHARE_DOWNLOAD_SCENARIO, Export::Download(Format::Scenario)),
        (keys::SHARE_DOWNLOAD_ASSIGNMENT, Export::Download(Format::Assignment)),
        (csv, Export::Download(Format::Csv)),
        (keys::SHARE_DOWNLOAD_SVG, Export::Download(Format::Svg)),
    ]
}

const COPIES: [(Key, Export); 2] = [
    (keys::SHARE_COPY_SCENARIO, Export::Copy(Format::Scenario)),
    (keys::SHARE_COPY_MARKDOWN, Export::Copy(Format::Markdown)),
];
