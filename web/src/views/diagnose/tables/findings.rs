//! The findings in admin tables, each with the line that shows it.

use orrery::analysis::ignore::Subject;
use orrery::volume::Finding;
use yew::prelude::*;

use super::group::DescribedGroup;
use super::lists::ListProps;
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::app::route::{Navigation, Selection};
use crate::platform::dom;
use crate::views::diagnose::accepted::{self, IgnoreList, use_accepted};
use crate::views::diagnose::finding::{SEVERITIES, sentence, severity_icon};
use crate::widgets::{answer, ui};

/// The number of findings of each severity that is shown at first, and that is added on request.
const FIRST: usize = 4;
const PAGE: usize = 50;
const GROUPS_SHOWN: usize = 8;

#[component]
pub fn Findings(props: &ListProps) -> Html {
    let all = &props.opened.report.findings;
    let (expanded, limit) = (use_state_eq(|| None), use_state_eq(|| FIRST));
    let accepted = use_accepted(props.opened.clone(), all);
    let on_accept = use_callback(accepted.clone(), |subjects: Vec<Subject>, accepted| {
        accepted.toggle(&subjects);
        dom::focus(".diagnose .tabs-panel");
    });
    let item = |&(index, finding): &(usize, &Finding)| {
        let (is_open, set_expanded) = (*expanded == Some(index), expanded.setter());
        html! {
            <div class="diagnose-finding">
                <button type="button" aria-expanded={is_open.to_string()} onclick={move |_| set_expanded.set((!is_open).then_some(index))}>
                    { severity_icon(finding.kind.severity) }
                    <span class="grow">{ sentence(&finding.message) }</span>
                    { ui::icon_as("chev", "diagnose-chevron") }
                </button>
                if is_open { { details(finding, props, accepted::button(finding, accepted.has(finding), &on_accept)) } }
            </div>
        }
    };
    let (closed, open): (Vec<_>, Vec<_>) = all
        .iter()
        .enumerate()
        .partition(|(_, finding)| accepted.has(finding));
    let section = |heading, own: Vec<(usize, &Finding)>| {
        let (shown, set_limit) = (*limit, limit.setter());
        html! {
            if !own.is_empty() {
                <section class="diagnose-section">
                    <h2>{ format!("{} ({})", t(heading), own.len()) }</h2>
                    <div class="card">
                        { for own.iter().take(shown).map(item) }
                        if own.len() > shown {
                            <p class="diagnose-more"><button type="button" class="link" onclick={move |_| set_limit.set(shown + PAGE)}>
                                { say(keys::DIAGNOSE_SHOW_MORE).count("count", own.len() - shown).text() }
                            </button></p>
                        }
                    </div>
                </section>
            }
        }
    };
    let sections = SEVERITIES.map(|(severity, heading)| {
        let own = open
            .iter()
            .filter(|(_, finding)| finding.kind.severity == severity);
        section(heading, own.copied().collect())
    });
    // Errors are about the cluster, and come before any one group.
    let [errors, others @ ..] = sections;
    html! {
        <div class="stack">
            { errors }
            <DescribedGroup opened={props.opened.clone()} on_navigate={&props.on_navigate} />
            { for others }
            if all.is_empty() { <p class="card">{ t(keys::DIAGNOSE_NO_FINDINGS) }</p> }
            { section(keys::DIAGNOSE_ACCEPTED, closed) }
            <IgnoreList accepted={accepted.clone()} />
        </div>
    }
}

fn details(finding: &Finding, props: &ListProps, accept: Html) -> Html {
    let (tables, at) = (&props.opened.tables, finding.location());
    let words: Vec<String> = match tables.cells(&at) {
        Some(cells) => cells
            .iter()
            .map(|(heading, cell)| format!("{heading}={cell}"))
            .collect(),
        None => tables
            .line(&at)
            .split_whitespace()
            .map(str::to_owned)
            .collect(),
    };
    let group_button = |id: &String| {
        let navigation = Navigation::Inspect(Selection::Group(id.as_str().into()));
        html! { <button type="button" class="btn small" onclick={props.on_navigate.reform(move |_| navigation.clone())}>{ names::clipped(id, 24) }</button> }
    };
    let more = finding.groups.len().saturating_sub(GROUPS_SHOWN);
    html! {
        <div class="diagnose-details">
            <div class="stack">
                { answer::steps(&finding.steps(), &props.opened.answer.answer.target, false) }
            </div>
            <div class="stack">
                <figure class="diagnose-excerpt">
                    <figcaption class="hint">{ names::visible(&location(finding)).into_owned() }</figcaption>
                    <code>{ names::visible(&words.join(" ")).into_owned() }</code>
                </figure>
            </div>
            <div class="row">
                if !finding.groups.is_empty() { <b>{ t(keys::DIAGNOSE_IN_CLUSTER) }</b> }
                { for finding.groups.iter().take(GROUPS_SHOWN).map(group_button) }
                if more > 0 { { say(keys::COMMON_AND_MORE).count("count", more).text() } }
                { accept }
                <code class="dim">{ finding.code() }</code>
            </div>
        </div>
    }
}

fn location(finding: &Finding) -> String {
    format!("{}:{}", finding.file, finding.location().line)
}
