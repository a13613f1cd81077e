//! The list of findings: worst first, accepted ones last, each opens.

use std::collections::BTreeSet;
use std::rc::Rc;

use gloo::events::EventListener;
use orrery::volume::{Finding, Severity};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{accepted, group, place, selected};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::open::Opened;
use crate::app::shell::keyboard;
use crate::app::state::{Action, Notice, OnlyGroups, Selected, Survey};
use crate::app::{Shared, names};
use crate::platform::browser;
use crate::views::diagnose::sentences::halves;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The left column.
#[component]
pub fn Findings(shared: &Shared) -> Html {
    let state = &shared.state;
    let volume = state.volume.clone().map(Same);
    let accepted = use_state(|| Rc::new(accepted::load()));
    let shown = use_state(|| FINDINGS_AT_ONCE);
    // A search reads every sentence, so they are made once and only if there is one.
    let texts = use_memo(
        (volume.clone(), !state.survey.search.is_empty()),
        |(volume, is_searched)| match volume {
            Some(volume) if *is_searched => volume.report.findings.iter().map(searched).collect(),
            _ => Vec::new(),
        },
    );
    let group = volume.as_ref().and_then(|volume| selected(shared, volume));
    let list = use_memo(
        (
            volume.clone(),
            state.survey.severity,
            state.survey.search.clone(),
            group,
            (*accepted).clone(),
        ),
        |(volume, severity, search, group, accepted)| {
            let Some(volume) = volume else {
                return List::default();
            };
            let group = group.and_then(|at| volume.report.groups.get(at));
            let group = group.map(|group| group.group_id.as_str());
            let search = search.to_lowercase();
            let is_wanted = |at: usize, finding: &Finding| {
                severity.is_none_or(|wanted| finding.kind.severity == wanted)
                    && group.is_none_or(|group| finding.group.as_deref() == Some(group))
                    && (search.is_empty()
                        || texts.get(at).is_some_and(|text| text.contains(&search)))
            };
            List::new(&volume.report.findings, accepted, is_wanted)
        },
    );
    let fixed = use_memo(
        (volume.clone(), state.before.clone().map(Same)),
        |pair| match pair {
            (Some(now), Some(before)) => fixed(&now.report.findings, &before.report.findings),
            _ => Vec::new(),
        },
    );
    let by_key = use_mut_ref(|| false);
    use_effect_with(shared.clone(), {
        let (list, by_key) = (list.clone(), by_key.clone());
        move |shared| {
            let shared = shared.clone();
            let keys = EventListener::new(&gloo::utils::document(), "keydown", move |event| {
                if let Some(by) = event.dyn_ref().and_then(|event| direction(event, &shared)) {
                    let look = &shared.state.survey;
                    if let Some(open) = list.beside(look.open, by) {
                        *by_key.borrow_mut() = true;
                        let open = Some(open);
                        shared.dispatch.dispatch(Action::Survey(Survey {
                            open,
                            ..look.clone()
                        }));
                    }
                }
            });
            move || drop(keys)
        }
    });
    use_effect_with(state.survey.open, move |open| {
        if let (Some(open), true) = (open, by_key.replace(false)) {
            ui::focus(&format!("[data-finding=\"{open}\"]"));
        }
    });
    let Some(volume) = &volume else {
        return Html::default();
    };
    let onaccept = {
        let (accepted, shared) = (accepted.clone(), shared.clone());
        Callback::from(move |key: String| {
            let mut keys = (**accepted).clone();
            if !keys.remove(&key) {
                keys.insert(key);
            }
            accepted::keep(&keys);
            accepted.set(Rc::new(keys));
            // It moves away from under the hand.
            let look = Survey {
                open: None,
                ..shared.state.survey.clone()
            };
            shared.dispatch.dispatch(Action::Survey(look));
            ui::focus("#findings");
        })
    };
    // What a key opened is in the document, however far down.
    let open = state
        .survey
        .open
        .and_then(|open| list.place(open))
        .unwrap_or_default();
    let mut room = (*shown).max(open + 1);
    let hidden = list.len().saturating_sub(room);
    let more = {
        let (setter, room) = (shown.setter(), room);
        Callback::from(move |_: MouseEvent| setter.set(room + FINDINGS_AT_ONCE))
    };
    html! {
        <section class="panel fl" aria-label={t(keys::FINDINGS)}>
            { header(shared, volume) }
            <div class="fls" id="findings" tabindex="-1">
                if let Some(at) = group { { group::group(shared, volume, at) } }
                if volume.report.findings.is_empty() {
                    <p class="files">{ t(keys::NO_FINDINGS) }</p>
                } else if list.len() == 0 {
                    <p class="files">{ t(if group.is_some() { keys::NOTHING_ABOUT_GROUP } else { keys::NOTHING_FITS }) }</p>
                }
                { for list.parts.iter().map(|(part, findings)| {
                    let here = findings.get(..room.min(findings.len())).unwrap_or_default();
                    room -= here.len();
                    html! {
                        <div key={part.name().id} class={classes!("part", (*part == Part::Accepted).then_some("ac"))}>
                            <h3 class="gh2">{ t(part.name()) }<span>{ orrery::base::messages::grouped(findings.len() as u64) }</span></h3>
                            <ol>{ for here.iter().filter_map(|at| {
                                let finding = volume.report.findings.get(*at)?;
                                Some(one(shared, volume, *at, finding, *part == Part::Accepted, &onaccept))
                            }) }</ol>
                        </div>
                    }
                }) }
                if hidden > 0 {
                    <p class="files"><button class="btn" onclick={more}>{ say(keys::MORE_FINDINGS).count("count", hidden.min(FINDINGS_AT_ONCE) as u64).count("hidden", hidden as u64).text() }</button></p>
                }
                if !fixed.is_empty() && group.is_none() {
                    <div class="part">
                        <h3 class="gh2">{ t(keys::FIXED) }<span>{ fixed.len() }</span></h3>
                        <ol>{ for fixed.iter().take(FINDINGS_AT_ONCE).enumerate().map(|(at, (sentence, file))| html! {
                            <li key={at} class="fi fx"><span class="ok">{ ui::icon("check") }</span><span class="ft"><b>{ sentence }</b><span class="fp"><bdi>{ names::shown(file) }</bdi></span></span></li>
                        }) }</ol>
                    </div>
                }
                { not_opened(volume) }
            </div>
        </section>
    }
}

/// What is listed, in its order.
#[derive(Debug, Default, PartialEq)]
struct List {
    parts: Vec<(Part, Vec<usize>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Of(Severity),
    Accepted,
}

impl Part {
    fn name(self) -> Key {
        match self {
            Self::Of(Severity::Error) => keys::ERRORS,
            Self::Of(Severity::Warning) => keys::WARNINGS,
            Self::Of(Severity::Info) => keys::INFOS,
            Self::Accepted => keys::ACCEPTED,
        }
    }
}

impl List {
    fn new(
        findings: &[Finding],
        accepted: &BTreeSet<String>,
        is_wanted: impl Fn(usize, &Finding) -> bool,
    ) -> Self {
        let parts = [
            Part::Of(Severity::Error),
            Part::Of(Severity::Warning),
            Part::Of(Severity::Info),
            Part::Accepted,
        ];
        let mut parts = parts.map(|part| (part, Vec::new()));
        for (at, finding) in findings.iter().enumerate() {
            if !is_wanted(at, finding) {
                continue;
            }
            let is_accepted = !accepted.is_empty() && accepted.contains(&accepted::key(finding));
            let part = match is_accepted {
                true => Part::Accepted,
                false => Part::Of(finding.kind.severity),
            };
            if let Some((_, places)) = parts.iter_mut().find(|(this, _)| *this == part) {
                places.push(at);
            }
        }
        // assignment.json decides about every group, so it comes before the files of single ones. All are sorted by file,
        // and to look at each would take long.
        for (_, places) in &mut parts {
            let before = |name: &str| {
                places.partition_point(|at| findings.get(*at).is_some_and(|one| *one.file < *name))
            };
            let (groups, assignment, others) =
                (before("__consumer_offsets/"), before("a"), before("b"));
            if let Some(both) = places.get_mut(groups..others) {
                both.rotate_left(assignment - groups);
            }
        }
        let mut parts = Vec::from(parts);
        parts.retain(|(_, places)| !places.is_empty());
        Self { parts }
    }

    fn len(&self) -> usize {
        self.parts.iter().map(|(_, places)| places.len()).sum()
    }

    fn places(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().flat_map(|(_, places)| places).copied()
    }

    /// How many are listed before this one.
    fn place(&self, finding: usize) -> Option<usize> {
        self.places().position(|at| at == finding)
    }

    /// The next one or the one before; without one the first or the last.
    fn beside(&self, open: Option<usize>, by: Direction) -> Option<usize> {
        let last = self.len().checked_sub(1)?;
        let to = match (open.and_then(|open| self.place(open)), by) {
            (None, Direction::Next) => 0,
            (None, Direction::Before) => last,
            (Some(at), Direction::Next) => (at + 1).min(last),
            (Some(at), Direction::Before) => at.saturating_sub(1),
        };
        self.places().nth(to)
    }
}

#[derive(Clone, Copy, Debug)]
enum Direction {
    Next,
    Before,
}

/// `N` and `P`, where they are no letters of a text.
fn direction(event: &KeyboardEvent, shared: &Shared) -> Option<Direction> {
    let state = &shared.state;
    let target = event.target().and_then(|target| target.dyn_into().ok());
    let is_typed = target.as_ref().is_some_and(keyboard::types);
    let has_more = event.ctrl_key() || event.meta_key() || event.alt_key();
    if is_typed || has_more || state.help || !state.letters {
        return None;
    }
    match event.key().as_str() {
        "n" => Some(Direction::Next),
        "p" => Some(Direction::Before),
        _ => None,
    }
}

/// Everything of a finding that a search finds.
fn searched(finding: &Finding) -> String {
    let path = finding.path.as_deref().unwrap_or_default();
    let text = [&tell(&finding.message), finding.code(), &finding.file, path];
    text.join("\n").to_lowercase()
}

/// What was found in the same folder before and is not there any more: sentence and file.
fn fixed(now: &[Finding], before: &[Finding]) -> Vec<(String, String)> {
    let still: BTreeSet<String> = now.iter().map(accepted::key).collect();
    before
        .iter()
        .filter(|finding| finding.kind.severity != Severity::Info)
        .filter(|finding| !still.contains(&accepted::key(finding)))
        .map(|finding| (halves(&finding.message).0, finding.file.clone()))
        .collect()
}

fn header(shared: &Shared, volume: &Opened) -> Html {
    let look = &shared.state.survey;
    let totals = volume.report.totals;
    let choice = |wanted: Option<Severity>, label: String, count: usize| {
        let mark = wanted.map(mark);
        let onclick = shared.on(Action::Survey(Survey {
            severity: wanted,
            ..look.clone()
        }));
        html! {
            <button type="button" aria-pressed={(look.severity == wanted).to_string()} title={label.clone()} {onclick}>
                if let Some((icon, class)) = mark { { ui::icon_as(icon, class) }<span class="vh">{ label }</span> } else { { label } }
                { " " }{ orrery::base::messages::grouped(count as u64) }
            </button>
        }
    };
    let typed = look.clone();
    let oninput = shared.map(move |event: InputEvent| {
        Action::Survey(Survey {
            search: ui::typed(&event),
            ..typed.clone()
        })
    });
    html! {
        <header>
            <h2>{ t(keys::FINDINGS) }</h2>
            <span class="seg" role="group" aria-label={t(keys::SEVERITY)}>
                { choice(None, t(keys::ALL), volume.report.findings.len()) }
                { choice(Some(Severity::Error), t(keys::ERRORS), totals.errors as usize) }
                { choice(Some(Severity::Warning), t(keys::WARNINGS), totals.warnings as usize) }
                { choice(Some(Severity::Info), t(keys::INFOS), totals.infos as usize) }
            </span>
            <label class="field">{ ui::icon("search") }<input type="search" aria-label={t(keys::SEARCH_FINDINGS)} placeholder={t(keys::SEARCH_FINDINGS)} value={look.search.to_string()} {oninput} /></label>
        </header>
    }
}

/// Pictogram and class of a severity.
pub fn mark(severity: Severity) -> (&'static str, &'static str) {
    match severity {
        Severity::Error => ("err", "E"),
        Severity::Warning => ("warn", "W"),
        Severity::Info => ("info", "I"),
    }
}

fn one(
    shared: &Shared,
    volume: &Opened,
    at: usize,
    finding: &Finding,
    is_accepted: bool,
    onaccept: &Callback<String>,
) -> Html {
    let look = &shared.state.survey;
    let (icon, class) = mark(finding.kind.severity);
    let word = Part::Of(finding.kind.severity).name();
    let is_open = look.open == Some(at);
    let onclick = shared.on(Action::Survey(Survey {
        open: (!is_open).then_some(at),
        ..look.clone()
    }));
    let (head, why) = halves(&finding.message);
    html! {
        <li key={at} class={classes!("fi", class, is_open.then_some("op"))}>
            <button type="button" data-finding={at.to_string()} aria-expanded={is_open.to_string()} {onclick}>
                <span class={class} title={t(word)}>{ ui::icon(icon) }</span>
                <span class="ft"><b>{ head }</b>
                    <span class="fp">
                        <bdi>{ names::shown(&finding.file) }</bdi>
                        if let Some(path) = &finding.path { <span class="jp">{ names::shown(path) }</span> }
                    </span>
                </span>
                <span class="cv">{ ui::icon(if is_open { "chev" } else { "chevr" }) }</span>
            </button>
            if is_open {
                <div class="fd">
                    if let Some(why) = why { <p><b>{ t(keys::WHY_IT_MATTERS) }</b>{ " " }{ why }</p> }
                    { text_at(volume, finding) }
                    <p><b>{ t(keys::WHAT_TO_DO) }</b>{ " " }{ advice(finding) }</p>
                    { commands(shared, volume, finding, is_accepted, onaccept) }
                </div>
            }
        </li>
    }
}

fn advice(finding: &Finding) -> String {
    names::visible(&tell(&finding.advice_message())).into_owned()
}

/// The file at the place, and what it would be if the repair is plain.
fn text_at(volume: &Opened, finding: &Finding) -> Html {
    let Some(text) = volume.text(&finding.file) else {
        return Html::default();
    };
    let repaired = finding.repair(text);
    let place = finding.at.map(|at| {
        say(keys::PLACE)
            .count("line", at.line)
            .count("column", at.column)
            .text()
    });
    html! {
        <figure class="where">
            <figcaption>{ ui::icon("file") }<code>{ names::shown(&finding.file) }</code>{ place }</figcaption>
            if text.is_empty() {
                <p>{ t(keys::FILE_EMPTY) }</p>
            } else {
                <pre tabindex="0">{ for place::around(text, finding.at).into_iter().map(|line| {
                    let is_here = !line.value.is_empty();
                    html! {
                        <span key={line.number} class={classes!("ln", is_here.then_some("on"), repaired.is_some().then_some("del"))}>
                            <i>{ line.number }</i><span>{ line.before }if is_here { <mark>{ line.value }</mark> }{ line.after }</span>
                        </span>
                    }
                }) }
                if let Some(repaired) = &repaired {
                    { for place::around(repaired, None).into_iter().map(|line| html! {
                        <span key={format!("+{}", line.number)} class="ln add"><i>{ "+" }</i><span>{ line.before }</span></span>
                    }) }
                }
                </pre>
            }
        </figure>
    }
}

fn commands(
    shared: &Shared,
    volume: &Opened,
    finding: &Finding,
    is_accepted: bool,
    onaccept: &Callback<String>,
) -> Html {
    let key = accepted::key(finding);
    let repaired = volume
        .text(&finding.file)
        .and_then(|text| finding.repair(text));
    let accept = onaccept.reform(move |_: MouseEvent| key.clone());
    html! {
        <div class="row">
            // Above stands the selected group with the same buttons.
            if let Some(group) = finding.group.as_ref().filter(|_| selected(shared, volume).is_none()) {
                <button class="btn sm" onclick={on_stage(shared, group)}>{ ui::icon("stage") }{ t(keys::SHOW_IN_STAGE) }</button>
                <button class="btn sm" onclick={in_table(shared, group)}>{ ui::icon("eye") }{ t(keys::SHOW_GROUP) }</button>
            }
            if let Some(repaired) = repaired {
                <button class="btn sm" onclick={copy(shared, repaired)}>{ ui::icon("copy") }{ t(keys::COPY_REPAIR) }</button>
            }
            <button class="btn sm icon" aria-label={t(keys::COPY_FINDING)} title={t(keys::COPY_FINDING)} onclick={copy(shared, report(finding))}>{ ui::icon("copy") }</button>
            <span class="grow"></span>
            <button class="btn sm ghost" onclick={accept}>{ t(if is_accepted { keys::TAKE_BACK } else { keys::ACCEPT }) }</button>
        </div>
    }
}

/// Puts the volume on the stage with this group selected.
pub fn on_stage(shared: &Shared, group: &str) -> Callback<MouseEvent> {
    let (dispatch, group) = (shared.dispatch.clone(), group.into());
    Callback::from(move |_| {
        dispatch.dispatch(Action::Load);
        dispatch.dispatch(Action::Select(Some(Selected::Group(
            std::sync::Arc::clone(&group),
        ))));
    })
}

/// Selects a group in the table, whatever the table was showing.
fn in_table(shared: &Shared, group: &str) -> Callback<MouseEvent> {
    let (dispatch, group) = (shared.dispatch.clone(), group.into());
    let look = Survey {
        only: OnlyGroups::All,
        find: Rc::from(""),
        ..shared.state.survey.clone()
    };
    Callback::from(move |_| {
        dispatch.dispatch(Action::Survey(look.clone()));
        dispatch.dispatch(Action::Select(Some(Selected::Group(
            std::sync::Arc::clone(&group),
        ))));
    })
}

fn copy(shared: &Shared, text: String) -> Callback<MouseEvent> {
    let dispatch = shared.dispatch.clone();
    Callback::from(move |_| {
        let (dispatch, text) = (dispatch.clone(), text.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let is_copied = browser::copy(&text).await;
            dispatch.dispatch(Action::Notice(Some(Notice {
                error: !is_copied,
                text: t(if is_copied {
                    keys::COPIED
                } else {
                    keys::NOT_COPIED
                }),
            })));
        });
    })
}

/// A finding as text for a ticket.
fn report(finding: &Finding) -> String {
    let mut place = finding.file.clone();
    if let Some(at) = finding.at {
        place.push_str(&format!(":{}:{}", at.line, at.column));
    }
    if let Some(path) = &finding.path {
        place.push_str(&format!(" {path}"));
    }
    let (what, advice) = (tell(&finding.message), tell(&finding.advice_message()));
    [&place, finding.code(), &what, &advice].join("\n")
}

fn not_opened(volume: &Opened) -> Html {
    let secrets = match volume.skipped.as_slice() {
        [] => t(keys::SECRETS_NEVER),
        skipped => say(keys::SECRETS_SKIPPED)
            .name("files", &skipped.join(", "))
            .text(),
    };
    html! { <p class="files dim">{ secrets }{ " " }{ t(keys::EMPTY_DIRECTORIES) }</p> }
}

/// Findings in the document; a volume with more has one cause for most of them.
const FINDINGS_AT_ONCE: usize = 200;

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, FileKind, Volume};

    use super::*;

    fn findings(files: &[(&str, &str)]) -> Vec<Finding> {
        let files = files.iter().map(|(path, text)| File {
            path: (*path).to_owned(),
            kind: FileKind::File,
            text: Some((*text).to_owned()),
            problem: None,
        });
        analyze(&Volume::read(files.collect())).findings
    }

    const FILES: [(&str, &str); 3] = [
        ("__consumer_offsets/old.json", r#"{"t/0":5}"#),
        ("__consumer_offsets/notes.txt", "hello"),
        ("__consumer_offsets/torn.json", r#"{"offs"#),
    ];

    fn codes(findings: &[Finding], list: &List) -> Vec<(Part, Vec<&'static str>)> {
        let code = |at: &usize| findings[*at].code();
        let parts = list.parts.iter();
        parts
            .map(|(part, places)| (*part, places.iter().map(code).collect()))
            .collect()
    }

    #[test]
    fn what_concerns_every_group_comes_before_the_files_of_single_ones() {
        let assignment = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b-0",
            "brokers":[{"id":"b-0","health":"dead","lastSeen":"t"}],"partitions":[],"consumerGroups":[]}"#;
        let fenced = r#"{"offsets":{},"fence":{"controller_epoch":1,"assignment_version":1}}"#;
        let more = [
            ("assignment.json", assignment),
            ("__consumer_offsets/fenced.json", fenced),
            ("producer_ids/b-0.json", "{"),
        ];
        let findings = findings(&[&FILES[..], &more].concat());
        let list = List::new(&findings, &BTreeSet::new(), |_, _| true);
        let mut above = Vec::new();
        for (_, places) in &list.parts {
            let is_above = |at: &usize| !findings[*at].file.contains('/');
            let mut expected = places.clone();
            expected.sort_unstable();
            let (top, deep): (Vec<usize>, Vec<usize>) = expected.into_iter().partition(is_above);
            above.extend(top.iter().map(|at| findings[*at].file.clone()));
            assert_eq!(*places, [top, deep].concat());
        }
        above.sort_unstable();
        above.dedup();
        assert_eq!(above, ["__consumer_offsets", "assignment.json"]);
    }

    #[test]
    fn what_hurts_comes_first_and_what_is_accepted_last() {
        let findings = findings(&FILES);
        let torn = findings
            .iter()
            .find(|finding| finding.code() == "offsets-file-refused");
        let accepted = [accepted::key(torn.unwrap())].into_iter().collect();
        let list = List::new(&findings, &accepted, |_, _| true);
        assert_eq!(
            codes(&findings, &list),
            [
                (
                    Part::Of(Severity::Error),
                    vec!["assignment-missing", "offsets-in-old-shape"]
                ),
                (Part::Of(Severity::Info), vec!["not-a-group-file"]),
                (Part::Accepted, vec!["offsets-file-refused"]),
            ]
        );
        let steps = |from, by| list.beside(from, by).map(|at| findings[at].code());
        assert_eq!(steps(None, Direction::Next), Some("assignment-missing"));
        assert_eq!(steps(None, Direction::Before), Some("offsets-file-refused"));
        let first = list.beside(None, Direction::Next);
        assert_eq!(steps(first, Direction::Next), Some("offsets-in-old-shape"));
        assert_eq!(steps(first, Direction::Before), Some("assignment-missing"));
        assert_eq!(List::default().beside(None, Direction::Next), None);
    }

    #[test]
    fn what_is_gone_is_fixed_except_overviews() {
        let (before, now) = (findings(&FILES), findings(&FILES[..2]));
        let fixed = fixed(&now, &before);
        let files: Vec<&str> = fixed.iter().map(|(_, file)| file.as_str()).collect();
        assert_eq!(files, ["__consumer_offsets/torn.json"]);
    }
}
