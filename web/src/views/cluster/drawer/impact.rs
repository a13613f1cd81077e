//! What failovers and rebalances cost the consumers, by system and by branch.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery::base::messages::grouped;
use orrery::client::{Impact, ImpactTotals};
use orrery::protocol::api::ErrorCode;
use orrery::protocol::api::is_failure;
use orrery::protocol::event::Event;
use orrery::protocol::rules::Verdict;
use orrery::scenario::{Playback, response_counts};
use orrery::session::Session;
use yew::prelude::*;

use super::events::with_subject;
use super::sentences::duration;
use super::steps::branch_name;
use super::tabs::TabProps;
use crate::app::messages::{Key, keys, say, t};
use crate::widgets::same::SameArc;
use crate::widgets::ui;

type Metric = fn(&ImpactTotals) -> String;

const METRICS: [(Key, Metric); 5] = [
    (keys::DRAWER_UNCONSUMED, |totals| {
        duration(totals.longest_unconsumed_ms)
    }),
    (keys::DRAWER_DUPLICATE, |totals| {
        duration(totals.longest_duplicate_ms)
    }),
    (keys::DRAWER_PARTITIONS_MOVED, |totals| {
        grouped(totals.moved)
    }),
    (keys::DRAWER_PARTITIONS_RETURNED, |totals| {
        grouped(totals.returned)
    }),
    (keys::DRAWER_ERROR_RESPONSES, |totals| {
        grouped(totals.error_count())
    }),
];
const NAMED_GROUPS_MAX: usize = 8;

/// A run and its title.
pub type NamedRun = (String, SameArc<Playback>);

/// The runs of the shown systems, then those of the branches.
pub fn compared_runs(session: &Session) -> Vec<NamedRun> {
    let shown = session
        .runs()
        .iter()
        .map(|run| (run.flavor().name().to_owned(), run));
    let branches = session.branches().iter().map(Session::primary).enumerate();
    let branches = branches.map(|(index, run)| {
        (
            format!("{} ({})", branch_name(index), run.flavor().name()),
            run,
        )
    });
    shown
        .chain(branches)
        .map(|(name, run)| (name, SameArc(run.playback().clone())))
        .collect()
}

#[component]
pub fn ImpactTab(tab: &TabProps) -> Html {
    let document = &tab.document;
    let runs = compared_runs(document);
    let at_end = use_memo(runs.clone(), |runs| {
        runs.iter()
            .map(|(_, run)| run.0.impact(run.0.len()))
            .collect::<Vec<_>>()
    });
    let comparisons = use_memo(runs.clone(), |runs| {
        let others = runs.iter().zip(at_end.iter()).skip(1);
        others.map(|(other, impact)| html! { <>{ worse_groups(&at_end[0], impact, [&runs[0].0, &other.0]) }{ difference(&runs[0], other) }</> }).collect::<Html>()
    });
    let totals = |impact: &BTreeMap<Arc<str>, Impact>| match tab.group() {
        Some(group) => ImpactTotals::of(impact.get(group)),
        None => ImpactTotals::of(impact.values()),
    };
    let so_far = document.runs().iter().filter(|_| !document.is_at_end());
    let so_far = so_far.map(|run| {
        (
            say(keys::DRAWER_SO_FAR)
                .arg("name", run.flavor().name())
                .text(),
            totals(&run.impact()),
        )
    });
    let whole = runs
        .iter()
        .zip(at_end.iter())
        .map(|((name, _), impact)| (name.clone(), totals(impact)));
    let has_consumers = at_end.iter().any(|impact| {
        tab.group()
            .map_or(!impact.is_empty(), |group| impact.contains_key(group))
    });
    html! {
        <div class="drawer-impact">
            if has_consumers {
                { table(tab, &so_far.chain(whole).collect::<Vec<_>>()) }
            } else {
                <p class="drawer-empty">{ t(keys::DRAWER_NO_CONSUMERS) }</p>
            }
            <div class="stack">
                if runs.len() == 1 && !document.is_live() { <p class="hint">{ t(keys::DRAWER_IMPACT_HINT) }</p> }
                { (*comparisons).clone() }
            </div>
        </div>
    }
}

fn table(tab: &TabProps, columns: &[(String, ImpactTotals)]) -> Html {
    let errors: BTreeSet<&str> = columns
        .iter()
        .flat_map(|(_, totals)| totals.failures().into_keys())
        .collect();
    let row = |name: Html, value: &dyn Fn(&ImpactTotals) -> String| {
        html! {
            <tr><th scope="row">{ name }</th>for (_, totals) in columns { <td class="number">{ value(totals) }</td> }</tr>
        }
    };
    html! {
        <table class="table" aria-label={t(keys::DRAWER_IMPACT)}>
            <thead><tr>
                <th scope="col">{ t(keys::DRAWER_IMPACT) }{ " " }{ tab.group().map(|id| tab.scope(id)) }</th>
                for (name, _) in columns { <th scope="col" class="number">{ name }</th> }
            </tr></thead>
            <tbody>
                { for METRICS.iter().map(|(name, value)| row(t(*name).into(), value)) }
                { for errors.iter().map(|error| row(html! { <code>{ *error }</code> }, &|totals| grouped(totals.errors.get(error).copied().unwrap_or_default()))) }
            </tbody>
        </table>
    }
}

fn worse_groups(
    own: &BTreeMap<Arc<str>, Impact>,
    other: &BTreeMap<Arc<str>, Impact>,
    names: [&str; 2],
) -> Html {
    let worse = own.iter().filter(|(group, impact)| {
        ImpactTotals::of([*impact]).is_worse_than(&ImpactTotals::of(other.get(*group)))
    });
    let worse: Vec<&str> = worse.map(|(group, _)| &**group).collect();
    let named = worse[..worse.len().min(NAMED_GROUPS_MAX)].join(", ");
    let text = say(keys::DRAWER_WORSE_GROUPS)
        .count("count", worse.len())
        .name("groups", &named)
        .arg("own", names[0])
        .arg("other", names[1]);
    html! { if !worse.is_empty() { <p>{ text.text() }</p> } }
}

/// The first differing event of one system's runs, or the response counts of two systems.
fn difference(own: &NamedRun, other: &NamedRun) -> Html {
    let ((own_name, SameArc(own)), (other_name, SameArc(other))) = (own, other);
    if own.scenario().head.flavor != other.scenario().head.flavor {
        return responses([own_name, other_name], own, other);
    }
    let Some(difference) = own.first_difference(other) else {
        return html! { <p>{ say(keys::DRAWER_SAME_EVENTS).arg("name", other_name).text() }</p> };
    };
    let line = |name: &str, event: Option<&Event>| {
        let text = event.map(|event| format!("{} {}", ui::clock(event.at), with_subject(event)));
        html! { <p><span class="dim">{ name }{ ": " }</span>{ text.unwrap_or_else(|| t(keys::DRAWER_NO_MORE_EVENTS)) }</p> }
    };
    html! { <div><b>{ t(keys::DRAWER_FIRST_DIFFERENCE) }</b>{ line(own_name, difference.one) }{ line(other_name, difference.other) }</div> }
}

fn responses(names: [&str; 2], own: &Playback, other: &Playback) -> Html {
    let mut rows = response_counts(own, other);
    rows.retain(|counts| is_failure(counts.error) || counts.error == ErrorCode::None.as_str());
    let verdict = |differs| match differs {
        None => keys::DRAWER_SAME,
        Some(Verdict::ByDesign) => keys::REQUESTS_BY_DESIGN,
        Some(Verdict::Defect) => keys::REQUESTS_DEFECT,
    };
    html! {
        <table class="table" aria-label={t(keys::DRAWER_RESPONSES)}>
            <thead><tr>
                <th scope="col">{ t(keys::DRAWER_RESPONSES) }</th>
                for name in names { <th scope="col" class="number">{ name }</th> }
                <th scope="col">{ t(keys::DRAWER_DIFFERENCE) }</th>
            </tr></thead>
            <tbody>
                for counts in rows {
                    <tr title={counts.rules.iter().map(|rule| rule.as_str()).collect::<Vec<_>>().join(", ")}>
                        <th scope="row">{ counts.request }{ " " }<code>{ counts.error }</code></th>
                        for count in counts.times { <td class="number">{ grouped(count.into()) }</td> }
                        <td>{ t(verdict(counts.differs)) }</td>
                    </tr>
                }
            </tbody>
        </table>
    }
}
