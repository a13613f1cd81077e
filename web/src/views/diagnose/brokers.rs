//! The groups per broker, and what the next recompute changes.

use std::collections::BTreeMap;

use orrery::base::messages::grouped;
use orrery::volume::report::{BrokerReport, Report};
use yew::prelude::*;

use crate::app::diagnosis::Diagnosis;
use crate::app::messages::{keys, say, t};
use crate::widgets::same::Same;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct BrokersProps {
    pub diagnosis: Same<Diagnosis>,
}

#[component]
pub fn Brokers(BrokersProps { diagnosis }: &BrokersProps) -> Html {
    let report = &diagnosis.report;
    if !report.assignment_accepted {
        return html! { <p class="card">{ t(keys::DIAGNOSE_NO_BROKERS) }</p> };
    }
    let most = report
        .brokers
        .iter()
        .map(|broker| broker.groups)
        .max()
        .unwrap_or_default();
    let mut unlisted = count(
        diagnosis
            .groups
            .iter()
            .filter_map(|group| group.report.owner.as_deref()),
    );
    unlisted.retain(|id, _| report.brokers.iter().all(|broker| broker.id != *id));
    let destinations = count(
        diagnosis
            .next_moves
            .iter()
            .filter_map(|moved| moved.to.as_deref()),
    );
    let numbers = [
        keys::DIAGNOSE_PINNED,
        keys::DIAGNOSE_BY_HASH,
        keys::DIAGNOSE_TRANSACTIONS,
        keys::DIAGNOSE_SLOT,
    ];
    html! {
        <div class="stack">
            <div class="card diagnose-brokers" role="group" tabindex="0" aria-label={t(keys::DIAGNOSE_BROKERS)}>
                <table class="table">
                    <thead><tr>
                        for key in [keys::DIAGNOSE_BROKER, keys::DIAGNOSE_HEALTH, keys::DIAGNOSE_GROUPS] { <th>{ t(key) }</th> }
                        for key in numbers { <th class="number">{ t(key) }</th> }
                    </tr></thead>
                    <tbody>
                        { for report.brokers.iter().map(|broker| row(broker, report, most)) }
                        for (id, groups) in unlisted {
                            <tr>
                                <th scope="row">{ ui::name(id) }</th>
                                <td><span class="pill err">{ t(keys::DIAGNOSE_UNLISTED) }</span></td>
                                <td colspan="5">{ bar(groups, most) }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
            <div class="card">
                <h2>{ say(keys::DIAGNOSE_NEXT_RECOMPUTE).count("count", diagnosis.next_moves.len()).text() }</h2>
                for (broker, groups) in destinations { <p>{ say(keys::DIAGNOSE_MOVES_TO).count("count", groups).name("broker", broker).html() }</p> }
                <p class="hint">{ t(keys::DIAGNOSE_RECOMPUTE_HINT) }</p>
            </div>
        </div>
    }
}

fn row(broker: &BrokerReport, report: &Report, most: u32) -> Html {
    html! {
        <tr>
            <th scope="row">
                { ui::name(&broker.id) }
                if report.controller.as_ref() == Some(&broker.id) { { " " }<span class="pill">{ t(keys::DIAGNOSE_CONTROLLER) }</span> }
            </th>
            <td>{ ui::health_pill(broker.health) }</td>
            <td>{ bar(broker.groups, most) }</td>
            for number in [broker.explicit, broker.groups.saturating_sub(broker.explicit), broker.transactions, broker.slot] {
                <td class="number">{ grouped(number.into()) }</td>
            }
        </tr>
    }
}

fn bar(groups: u32, most: u32) -> Html {
    let width = ui::decimal(BAR_WIDTH * f64::from(groups) / f64::from(most.max(groups)));
    html! { <><svg class="diagnose-bar" aria-hidden="true" {width} height="12" />{ grouped(groups.into()) }</> }
}

fn count<'a>(brokers: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, u32> {
    let mut counts = BTreeMap::new();
    for broker in brokers {
        *counts.entry(broker).or_default() += 1;
    }
    counts
}

/// Pixels of the longest bar.
const BAR_WIDTH: f64 = 200.0;
