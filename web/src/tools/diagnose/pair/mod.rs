//! The Diagnose view for two copies: the gate's answer, what got worse, and the rest.

mod rest;
mod time;

use orrery_analysis::difference::overview::Overview;
use orrery_analysis::ignore::{Ignore, entries};
use orrery_measure::answer::{Answer, Command, Tone};
use orrery_model::protocol::version::Version;
use orrery_pictures::copies::draw;
use yew::prelude::*;

use super::accepted::{Accepted, IgnoreList, LIST, use_accepted};
use super::mechanism::mechanism;
use super::{set_option, verdict};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::notice;
use crate::app::open::Opener;
use crate::app::progress::{PAINT_MS, Task, TaskError, TaskResult};
use crate::app::route::{Navigation, Options};
use crate::app::share::download_zip;
use crate::app::shell::pickers;
use crate::app::storage::{Loaded, autosave};
use crate::platform::browser;
use crate::tools::evidence;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::loss::erasure_link;
use crate::views::background::use_background;
use crate::widgets::answer::Additions;
use crate::widgets::focus::use_kept_focus;
use crate::widgets::report::report;
use crate::widgets::same::Same;
use crate::widgets::summary::{Line, summary};
use crate::widgets::ticket::CopyMarkdown;
use crate::widgets::{answer, figure, ui};

/// The option with the entries that are accepted for these copies only, so that a later loss fails again.
const IGNORE: &str = "ignore";

#[derive(Clone, PartialEq, Properties)]
pub struct PairProps {
    /// Before and after.
    pub copies: [OpenedCopy; 2],
    pub options: Options,
    pub opener: Opener,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn PairView(props: &PairProps) -> Html {
    let findings = match &props.copies[1] {
        OpenedCopy::Volume(opened) => &opened.diagnosis.findings,
        OpenedCopy::Tables(opened) => &opened.report.findings,
    };
    let accepted = use_accepted((), findings, false);
    let (result, is_pending) = use_background(
        (props.clone(), accepted.clone()),
        async |(props, accepted): &(PairProps, Same<Accepted>), task| {
            let [before, after] = &props.copies;
            compare(before, after, &props.options, Some(accepted.text.clone()), task).await
        },
    );
    use_kept_focus(".pair .report-answer", ".pair .diagnose-next button");
    let (overview, result) = match result {
        Some(Ok(own)) => (own.overview.clone(), own),
        Some(Err(error)) => {
            return html! { <div class="page"><h1>{ t(keys::PAIR_FAILED) }</h1><p class="lead" role="alert">{ error }</p>{ each_copy(props) }</div> };
        }
        None => {
            return html! { <div class="page" aria-busy="true"><h1>{ t(keys::PLAN_WORKING) }</h1></div> };
        }
    };
    let ignore = |label, list: Option<String>| {
        let onclick = props.on_navigate.reform(move |_| set_option(IGNORE, list.as_deref()));
        html! { <button type="button" class="btn" {onclick}>{ t(label) }</button> }
    };
    let mut wider = entries(&overview.culprits);
    wider.extend(props.options.get(IGNORE).map(str::to_owned));
    let controls = |command: &Command| match command {
        Command::WriteRestore { directory, .. } => {
            Some(download(overview.clone(), directory.clone()))
        }
        Command::Options(_) if !overview.culprits.is_empty() => {
            Some(ignore(keys::PAIR_ACCEPT, Some(wider.join("\n"))))
        }
        Command::Diagnose => Some(
            html! { <button type="button" class="btn primary" onclick={|_| pickers::pick_files()}>{ t(keys::PAIR_OPEN_LOGS) }</button> },
        ),
        _ => None,
    };
    let [before, after] = &props.copies;
    let shown = (overview.clone(), [before.label(), after.label()]);
    let names = shown.1.clone();
    let copies = html! { <Line tone={Tone::Neutral} title={t(keys::PAIR_INPUT)}>{ each_copy(props) }<IgnoreList accepted={accepted.clone()} /></Line> };
    let actions = html! {
        <>
            <button type="button" class="btn ghost" onclick={open(props, before, Some(after))}>{ ui::icon("swap") }{ t(keys::PAIR_SWAP) }</button>
            { pickers::compare_menu() }
            <CopyMarkdown write={move |()| evidence::markdown(&result.answer, &names)} />
        </>
    };
    let figure = html! {
        <>
            if props.options.has(IGNORE) { <div class="row diagnose-next">{ ignore(keys::PAIR_REOPEN, None) }</div> }
            if !overview.is_order_known { <p class="callout warn">{ t(keys::PAIR_ORDER) }</p> }
            { time::form(props, overview.needs_time) }
            { mechanism(&overview.blockages) }
            <Values {shown} />
        </>
    };
    let version = match after {
        OpenedCopy::Volume(opened) => opened.volume.version.simulated(),
        OpenedCopy::Tables(_) => Version::default(),
    };
    let additions = Additions {
        figure,
        link: erasure_link(&overview.answer, version),
        controls: Some(&controls),
    };
    let details = summary(t(keys::PAIR_REST), html! { <>{ rest::lines(&overview) }{ copies }</> });
    html! {
        <div class="report diagnose pair" aria-busy={is_pending.to_string()}>
            { report(actions, answer::answer(&overview.answer, "h1", additions), details) }
        </div>
    }
}

/// The answer that takes the place of a plan, if the document's two copies do not allow a rollout.
pub async fn hold(document: &Document, task: &Task) -> TaskResult<Option<Answer>> {
    let Some((before, after)) = document.before().zip(document.copy()) else {
        return Ok(None);
    };
    Ok(compare(before, &after, &verdict::options(), None, task).await?.overview.hold())
}

/// Offers to compare a copy with the one that was open before it, if both are of one cluster.
pub fn offer(copy: &OpenedCopy, opener: &Opener) -> Option<Html> {
    let other = autosave::previous_copy().filter(|other| !other.is_part_of(copy))?;
    other.before(copy).ok()?.is_of_one_cluster().then_some(())?;
    let label = say(keys::PAIR_OFFER).name("name", &other.label()).text();
    let (opener, copy) = (opener.clone(), copy.clone());
    let onclick = move |_| opener.compare(other.clone(), copy.clone());
    Some(
        html! { <p class="callout row">{ t(keys::PAIR_OFFER_WHY) }<button type="button" class="btn primary" {onclick}>{ label }</button></p> },
    )
}

/// Without an ignore `list`, the stored one applies.
pub(super) async fn compare(
    before: &OpenedCopy,
    after: &OpenedCopy,
    options: &Options,
    list: Option<String>,
    task: &Task,
) -> TaskResult<Compared> {
    // The comparison does not yield, so its notice is painted first.
    browser::sleep(PAINT_MS).await;
    task.check()?;
    let mut given = time::given(options);
    let list = list.or_else(|| browser::stored(LIST)).unwrap_or_default();
    let lists = [&*list, options.get(IGNORE).unwrap_or("")];
    given.ignore = Ignore::parse(lists).map_err(|error| tell(&error))?.shared();
    if let Some((one, other)) = before.path().zip(after.path())
        && one != other
    {
        given.paths = vec![one.to_owned(), other.to_owned()];
    }
    let pair = before.before(after)?;
    let result = orrery::diff(&[before, after].map(|copy| copy.snapshot().clone()), &given)
        .map_err(TaskError::from)?;
    let result = result.comparison();
    let overview =
        Overview::of(result.compared(), pair, given.now).ok_or_else(|| t(keys::PAIR_FAILED))?;
    Ok(Compared { overview: Same::new(overview), answer: result.answer.clone() })
}

pub(super) struct Compared {
    pub overview: Same<Overview>,
    /// That of `diff`.
    answer: orrery::Answer,
}

#[derive(PartialEq, Properties)]
struct ValuesProps {
    shown: (Same<Overview>, [String; 2]),
}

#[component]
fn Values(props: &ValuesProps) -> Html {
    figure::use_drawing(
        props.shown.clone(),
        |frame, (overview, [before, after])| draw(frame, overview, [before, after]),
        &|_, _| None,
    )
}

fn open(props: &PairProps, copy: &OpenedCopy, before: Option<&OpenedCopy>) -> Callback<MouseEvent> {
    let (opener, copies) = (props.opener.clone(), (copy.clone(), before.cloned()));
    Callback::from(move |_| {
        let (copy, before) = copies.clone();
        opener.load(async |_| Ok(Loaded::new(copy.open(before)?)));
    })
}

fn each_copy(props: &PairProps) -> Html {
    html! { <div class="row">for copy in &props.copies { <button type="button" class="link" onclick={open(props, copy, None)}>{ say(keys::PAIR_OPEN).name("name", &copy.label()).text() }</button> }</div> }
}

/// The archive unpacks to the directory that the later steps name.
fn download(overview: Same<Overview>, directory: String) -> Html {
    let name = format!("{directory}.zip");
    let unpack = say(keys::PAIR_UNPACK).arg("name", &name).text();
    let onclick = move |_| {
        let files = overview.restore.files(locale()).into_iter();
        let files = files.map(|file| (format!("{directory}/{}", file.name), file.text));
        download_zip(&name, &Vec::from_iter(files)).unwrap_or_else(notice::error);
    };
    html! { <><button type="button" class="btn primary" {onclick}>{ t(keys::PAIR_DOWNLOAD) }</button><span>{ ui::with_code(&unpack) }</span></> }
}
