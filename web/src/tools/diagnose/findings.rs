//! The findings by their name on consumers, and then the accepted ones. One finding is expanded at a time.

use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::ignore::Subject;
use orrery_analysis::volume::{Problem, Severity};
use orrery_model::base::collect::Collect;
use yew::prelude::*;

use super::accepted::{self, IgnoreList};
use super::examined::{Examined, Source};
use super::finding::{self, sentence};
use super::set_option;
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{Navigation, Options};
use crate::app::storage::autosave;
use crate::platform::dom;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::diagnosis::Diagnosis;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::summary::{Line, summary};

#[derive(PartialEq, Properties)]
pub struct FindingsProps {
    pub examined: Same<Examined>,
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
}

/// The indexes of the findings of one line that match the search, by kind.
type Section = Vec<Vec<usize>>;

#[component]
pub fn Findings(props: &FindingsProps) -> Html {
    let (examined, on_navigate) = (&props.examined, &props.on_navigate);
    let (search, limits) = (use_state_eq(String::new), use_state(BTreeMap::new));
    let is_searching = !search.trim().is_empty();
    let sections = use_sections(examined, &search);
    let expanded = match props.options.has("finding") {
        true => props.options.parse("finding"),
        false => listed(&sections).next().filter(|_| is_searching),
    };
    use_stepping(sections.clone(), expanded, on_navigate.clone());
    let accepted = examined.list.clone();
    let on_accept = on_navigate.reform(move |subjects: Vec<Subject>| {
        accepted.toggle(&subjects);
        dom::focus(".diagnose .tabs-panel");
        set_option("finding", None)
    });
    let list = List { props, expanded, limits, on_accept };
    // A line opens for its expanded finding, and stays open until the user closes it.
    let opened = use_mut_ref(BTreeSet::new);
    let lines = examined.overview.lines.iter().zip(sections.iter());
    let lines = lines.filter(|(_, section)| !is_searching || !section.is_empty());
    let lines = Vec::from_iter(lines.map(|(line, section)| {
        let (name, opened) = (line.kind.name, opened.clone());
        if expanded.is_some_and(|index| line.findings.contains(&index)) && !is_searching {
            opened.borrow_mut().insert(name);
        }
        let open = is_searching || opened.borrow().contains(&name);
        let only = (line.findings.len() == 1).then(|| line.findings[0].to_string());
        let on_toggle = on_navigate.reform(move |is_open: bool| {
            opened.borrow_mut().remove(&name);
            set_option("finding", only.as_deref().filter(|_| is_open))
        });
        html! { <Line key={name} tone={line.tone} title={tell(&line.title)} detail={line.names.clone()} {open} {on_toggle} children={list.section(section)} /> }
    }));
    let set_search = search.setter();
    let oninput = on_navigate.reform(move |event: InputEvent| {
        set_search.set(dom::value(&event));
        set_option("finding", None)
    });
    let lines = html! {
        <>
            <input type="search" aria-label={t(keys::DIAGNOSE_SEARCH)} placeholder={t(keys::DIAGNOSE_SEARCH)} value={(*search).clone()} {oninput} />
            if lines.is_empty() { <p class="summary-line" role="status">{ t(keys::DIAGNOSE_NO_FINDINGS) }</p> }
            <>{ for lines }</>
        </>
    };
    html! {
        <div class="stack diagnose-findings">
            { summary(t(keys::DIAGNOSE_BY_EFFECT), lines) }
            if let Some(section) = sections.last().filter(|section| !section.is_empty()) { { summary(t(keys::DIAGNOSE_ACCEPTED), list.section(section)) } }
            if let Source::Volume(volume, _) = &examined.source {
                if let Some(OpenedCopy::Volume(before)) = autosave::previous_copy().filter(|before| before.path() == volume.path()) {
                    <Fold title={t(keys::DIAGNOSE_RESOLVED)}><Resolved before={before.diagnosis.clone()} now={volume.diagnosis.clone()} /></Fold>
                }
            }
            <IgnoreList accepted={examined.list.clone()} />
        </div>
    }
}

struct List<'a> {
    props: &'a FindingsProps,
    expanded: Option<usize>,
    /// How many findings are shown, by code, where the user has asked for more.
    limits: UseStateHandle<BTreeMap<&'static str, usize>>,
    on_accept: Callback<Vec<Subject>>,
}

impl List<'_> {
    fn section(&self, kinds: &Section) -> Html {
        match kinds.is_empty() {
            true => Html::default(),
            false => html! { <ul>{ for kinds.iter().flat_map(|kind| self.kind(kind)) }</ul> },
        }
    }

    /// The first findings of a kind, so that thousands with one cause do not hide the other kinds.
    fn kind(&self, indexes: &[usize]) -> Vec<Html> {
        let code = self.props.examined.findings()[indexes[0]].kind.name;
        let limit = self.limits.get(code).copied().unwrap_or(FIRST_PAGE);
        let (first, rest) = indexes.split_at(limit.min(indexes.len()));
        let shown = first.iter().copied().chain(self.expanded.filter(|index| rest.contains(index)));
        let mut items: Vec<Html> = shown.map(|index| self.item(index)).collect();
        if items.len() < indexes.len() {
            let limits = self.limits.clone();
            let onclick = move |_| {
                let mut raised = (*limits).clone();
                raised.insert(code, limit + NEXT_PAGE);
                limits.set(raised);
            };
            let label =
                say(keys::DIAGNOSE_SHOW_MORE).count("count", indexes.len() - items.len()).text();
            items.push(html! { <li key={code} class="diagnose-more"><button type="button" class="link" {onclick}>{ label }</button></li> });
        }
        items
    }

    fn item(&self, index: usize) -> Html {
        let (examined, on_navigate) = (&self.props.examined, &self.props.on_navigate);
        let found = &examined.findings()[index];
        let is_expanded = self.expanded == Some(index);
        let next = if is_expanded { "none".to_owned() } else { index.to_string() };
        html! {
            <li key={index} class="diagnose-finding">
                <button type="button" aria-expanded={is_expanded.to_string()} onclick={on_navigate.reform(move |_| set_option("finding", Some(&next)))}>
                    { finding::summary(found) }
                </button>
                if is_expanded { { finding::details(found, examined, &self.on_accept, on_navigate) } }
            </li>
        }
    }
}

/// A section for each line of the overview, and a last one for the accepted findings.
#[hook]
fn use_sections(examined: &Same<Examined>, search: &str) -> Same<Vec<Section>> {
    let (search, findings) = (search.trim().to_lowercase(), examined.findings());
    // Formatted once, and only for a search.
    let texts = use_memo((examined.clone(), search.is_empty()), |(_, is_empty)| {
        Vec::from_iter(findings.iter().take_while(|_| !is_empty).map(searchable))
    });
    Same(use_memo((examined.clone(), search), |(_, search)| {
        let section = |indexes: &Vec<usize>| {
            let mut indexes = indexes.clone();
            indexes.retain(|at| texts.get(*at).is_none_or(|text| text.contains(search)));
            let kinds = indexes.chunk_by(|a, b| findings[*a].kind.name == findings[*b].kind.name);
            kinds.map(<[usize]>::to_vec).collect()
        };
        let lines = examined.overview.lines.iter().map(|line| &line.findings);
        lines.chain([&examined.accepted]).map(section).collect()
    }))
}

fn listed(sections: &[Section]) -> impl DoubleEndedIterator<Item = usize> {
    sections.iter().flatten().flatten().copied()
}

fn searchable(finding: &Problem) -> String {
    let parts = [
        tell(&finding.message),
        finding.kind.name.to_owned(),
        finding::location(finding),
        finding.groups.join("\n"),
    ];
    parts.join("\n").to_lowercase()
}

/// N and P expand and focus the next and the previous finding.
#[hook]
fn use_stepping(
    sections: Same<Vec<Section>>,
    expanded: Option<usize>,
    on_navigate: Callback<Navigation>,
) {
    let by_key = use_mut_ref(|| false);
    use_effect_with(expanded, {
        let by_key = by_key.clone();
        move |_| {
            if by_key.take() {
                dom::focus(".diagnose-finding > [aria-expanded=true]");
                dom::find(".diagnose-details").iter().for_each(dom::bring_into_view);
            }
        }
    });
    use_commands(keys::DIAGNOSE_FINDINGS, move || {
        let step = |label, target: Option<usize>| {
            let by_key = by_key.clone();
            Command::new(
                t(label),
                on_navigate.reform(move |()| {
                    by_key.replace(target != expanded);
                    set_option("finding", target.map(|index| index.to_string()).as_deref())
                }),
            )
        };
        let is_other = |index: &usize| Some(*index) != expanded;
        vec![
            step(
                keys::DIAGNOSE_NEXT,
                listed(&sections).rev().take_while(is_other).last().or(expanded),
            )
            .keys(&["N"]),
            step(
                keys::DIAGNOSE_PREVIOUS,
                listed(&sections).take_while(is_other).last().or(expanded),
            )
            .keys(&["P"]),
            Command::new(
                t(keys::DIAGNOSE_SEARCH),
                Callback::from(|()| dom::focus(".diagnose-findings input")),
            )
            .keys(&["/"]),
        ]
    });
}

#[derive(PartialEq, Properties)]
struct ResolvedProps {
    before: Same<Diagnosis>,
    now: Same<Diagnosis>,
}

/// The errors and warnings of the previous snapshot that this one lacks.
#[component]
fn Resolved(ResolvedProps { before, now }: &ResolvedProps) -> Html {
    let is_problem = |finding: &&Problem| finding.kind.severity != Severity::Info;
    let remaining: BTreeSet<String> =
        now.findings.iter().filter(is_problem).map(accepted::key).into_set();
    let resolved: Vec<&Problem> = before
        .findings
        .iter()
        .filter(is_problem)
        .filter(|finding| !remaining.contains(&accepted::key(finding)))
        .collect();
    html! {
        <ul class="card stack" aria-label={t(keys::DIAGNOSE_RESOLVED)}>
            if resolved.is_empty() { <li>{ t(keys::DIAGNOSE_NO_FINDINGS) }</li> }
            for finding in resolved.iter().take(NEXT_PAGE) { <li>{ sentence(&finding.message) }</li> }
            if resolved.len() > NEXT_PAGE { <li>{ say(keys::COMMON_AND_MORE).count("count", resolved.len() - NEXT_PAGE).text() }</li> }
        </ul>
    }
}

/// Findings of one kind that are shown at first, and added per click.
const FIRST_PAGE: usize = 3;
const NEXT_PAGE: usize = 100;
