//! The list of findings: worst first, accepted ones last. One finding is expanded at a time.

use std::collections::{BTreeMap, BTreeSet};

use orrery::analysis::ignore::Subject;
use orrery::base::messages::grouped;
use orrery::volume::{Finding, Severity};
use yew::prelude::*;

use super::accepted::{Accepted, IgnoreList, use_accepted};
use super::finding::{self, SEVERITIES, sentence};
use super::{accepted, set_option};
use crate::app::commands::{Command, use_commands};
use crate::app::diagnosis::Diagnosis;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::open;
use crate::app::route::{Navigation, Options};
use crate::app::volume::OpenedVolume;
use crate::platform::dom;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::tabs::Segmented;

#[derive(PartialEq, Properties)]
pub struct FindingsProps {
    pub volume: Same<OpenedVolume>,
    pub diagnosis: Same<Diagnosis>,
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
}

/// Findings under one heading.
struct Section {
    title: Key,
    is_accepted: bool,
    /// Indexes of the findings, by kind.
    kinds: Vec<Vec<usize>>,
}

#[component]
pub fn Findings(props: &FindingsProps) -> Html {
    let diagnosis = &props.diagnosis;
    let severity = use_state_eq(|| None);
    let search = use_state_eq(String::new);
    let accepted = use_accepted(diagnosis.clone(), &diagnosis.findings);
    let limits = use_state(BTreeMap::new);
    let sections = use_sections(diagnosis, *severity, &search, &accepted);
    // The first finding is expanded until the user chooses another one, unless the answer describes it.
    let is_new =
        |index: &usize| diagnosis.answer.finding.as_ref() != diagnosis.findings.get(*index);
    let expanded = match props.options.has("finding") {
        true => props.options.parse("finding"),
        false => listed(&sections).next().filter(is_new),
    };
    use_stepping(sections.clone(), expanded, props.on_navigate.clone());
    let on_accept = use_callback(
        (accepted.clone(), props.on_navigate.clone()),
        |subjects: Vec<Subject>, (accepted, on_navigate)| {
            accepted.toggle(&subjects);
            on_navigate.emit(set_option("finding", None));
            dom::focus(".diagnose .tabs-panel");
        },
    );
    let list = List {
        props,
        expanded,
        limits,
        on_accept,
    };
    html! {
        <div class="stack">
            { filters(props, &severity, &search) }
            if let Some(before) = open::previous_volume().filter(|before| before.name == props.volume.name) {
                <Fold title={t(keys::DIAGNOSE_RESOLVED)}><Resolved before={before.diagnosis.clone()} now={props.volume.diagnosis.clone()} /></Fold>
            }
            if sections.is_empty() { <p class="card" role="status">{ t(keys::DIAGNOSE_NO_FINDINGS) }</p> }
            for section in sections.iter() {
                <section key={section.title.id} class="diagnose-section" aria-label={t(section.title)}>
                    <h2 class={(!section.is_accepted).then_some("visually-hidden")}>{ t(section.title) }</h2>
                    <ul class="card">{ for section.kinds.iter().flat_map(|kind| list.kind(kind, section.is_accepted)) }</ul>
                </section>
            }
            <IgnoreList {accepted} />
        </div>
    }
}

fn filters(
    props: &FindingsProps,
    severity: &UseStateHandle<Option<Severity>>,
    search: &UseStateHandle<String>,
) -> Html {
    let totals = props.diagnosis.report.totals;
    let counts = [totals.errors, totals.warnings, totals.infos];
    let labels = SEVERITIES
        .iter()
        .zip(counts)
        .map(|((_, name), count)| format!("{} {}", t(*name), grouped(count.into())));
    let options: Vec<String> = [t(keys::DIAGNOSE_ALL)].into_iter().chain(labels).collect();
    let selected = SEVERITIES
        .iter()
        .position(|(known, _)| Some(*known) == **severity)
        .map_or(0, |index| index + 1);
    let (set_severity, set_search) = (severity.setter(), search.setter());
    let expand_first = props.on_navigate.reform(|()| set_option("finding", None));
    let on_select = expand_first.reform(move |index: usize| {
        set_severity.set(index.checked_sub(1).map(|index| SEVERITIES[index].0))
    });
    html! {
        <div class="row diagnose-filters">
            <Segmented label={t(keys::DIAGNOSE_SEVERITY)} {options} {selected} {on_select} />
            <input type="search" aria-label={t(keys::DIAGNOSE_SEARCH)} placeholder={t(keys::DIAGNOSE_SEARCH)} value={(**search).clone()}
                oninput={expand_first.reform(move |event: InputEvent| set_search.set(dom::value(&event)))} />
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
    /// The first findings of a kind, so that thousands with one cause do not hide the other kinds.
    fn kind(&self, indexes: &[usize], is_accepted: bool) -> Vec<Html> {
        let code = self.props.diagnosis.findings[indexes[0]].code();
        let limit = self.limits.get(code).copied().unwrap_or(FIRST_PAGE);
        let (first, rest) = indexes.split_at(limit.min(indexes.len()));
        let shown = first
            .iter()
            .copied()
            .chain(self.expanded.filter(|index| rest.contains(index)));
        let mut items: Vec<Html> = shown.map(|index| self.item(index, is_accepted)).collect();
        if items.len() < indexes.len() {
            let limits = self.limits.clone();
            let onclick = move |_| {
                let mut raised = (*limits).clone();
                raised.insert(code, limit + NEXT_PAGE);
                limits.set(raised);
            };
            let label = say(keys::DIAGNOSE_SHOW_MORE)
                .count("count", indexes.len() - items.len())
                .text();
            items.push(html! { <li key={code} class="diagnose-more"><button type="button" class="link" {onclick}>{ label }</button></li> });
        }
        items
    }

    fn item(&self, index: usize, is_accepted: bool) -> Html {
        let FindingsProps {
            volume,
            diagnosis,
            on_navigate,
            ..
        } = self.props;
        let found = &diagnosis.findings[index];
        let is_expanded = self.expanded == Some(index);
        let next = if is_expanded {
            "none".to_owned()
        } else {
            index.to_string()
        };
        html! {
            <li key={index} class="diagnose-finding">
                <button type="button" aria-expanded={is_expanded.to_string()} onclick={on_navigate.reform(move |_| set_option("finding", Some(&next)))}>
                    { finding::summary(found) }
                </button>
                if is_expanded { { finding::details(found, volume, is_accepted, &self.on_accept, on_navigate) } }
            </li>
        }
    }
}

#[hook]
fn use_sections(
    diagnosis: &Same<Diagnosis>,
    severity: Option<Severity>,
    search: &str,
    accepted: &Same<Accepted>,
) -> Same<Vec<Section>> {
    let search = search.trim().to_lowercase();
    // Formatted once, and only for a search.
    let texts = use_memo(
        (!search.is_empty()).then(|| diagnosis.clone()),
        |diagnosis| {
            diagnosis
                .iter()
                .flat_map(|diagnosis| &diagnosis.findings)
                .map(searchable)
                .collect::<Vec<_>>()
        },
    );
    Same(use_memo(
        (diagnosis.clone(), severity, search, accepted.clone()),
        |(diagnosis, _, search, accepted)| {
            sections(diagnosis, accepted, |index| {
                severity.is_none_or(|severity| diagnosis.findings[index].kind.severity == severity)
                    && texts.get(index).is_none_or(|text| text.contains(search))
            })
        },
    ))
}

fn sections(
    diagnosis: &Diagnosis,
    accepted: &Accepted,
    matches: impl Fn(usize) -> bool,
) -> Vec<Section> {
    let titles = SEVERITIES
        .map(|(_, title)| (title, false))
        .into_iter()
        .chain([(keys::DIAGNOSE_ACCEPTED, true)]);
    let mut sections: Vec<Section> = titles
        .map(|(title, is_accepted)| Section {
            is_accepted,
            title,
            kinds: Vec::new(),
        })
        .collect();
    for indexes in &diagnosis.kinds {
        let kind = diagnosis.findings[indexes[0]].kind;
        let matching = indexes.iter().copied().filter(|index| matches(*index));
        let (closed, open) = matching.partition(|index| accepted.has(&diagnosis.findings[*index]));
        let rank = SEVERITIES.partition_point(|(severity, _)| *severity < kind.severity);
        sections[rank].kinds.push(open);
        sections[SEVERITIES.len()].kinds.push(closed);
    }
    sections.retain_mut(|section| {
        section.kinds.retain(|kind| !kind.is_empty());
        !section.kinds.is_empty()
    });
    sections
}

fn listed(sections: &[Section]) -> impl DoubleEndedIterator<Item = usize> {
    sections
        .iter()
        .flat_map(|section| &section.kinds)
        .flatten()
        .copied()
}

fn searchable(finding: &Finding) -> String {
    let parts = [
        tell(&finding.message),
        finding.code().to_owned(),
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
                dom::find(".diagnose-details")
                    .iter()
                    .for_each(dom::bring_into_view);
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
                listed(&sections)
                    .rev()
                    .take_while(is_other)
                    .last()
                    .or(expanded),
            )
            .keys(&["N"]),
            step(
                keys::DIAGNOSE_PREVIOUS,
                listed(&sections).take_while(is_other).last().or(expanded),
            )
            .keys(&["P"]),
            Command::new(
                t(keys::DIAGNOSE_SEARCH),
                Callback::from(|()| dom::focus(".diagnose-filters input")),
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
    let is_problem = |finding: &&Finding| finding.kind.severity != Severity::Info;
    let remaining: BTreeSet<String> = now
        .findings
        .iter()
        .filter(is_problem)
        .map(accepted::key)
        .collect();
    let resolved: Vec<&Finding> = before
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
