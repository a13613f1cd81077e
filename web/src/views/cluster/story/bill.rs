//! What moves and rebalances have cost up to the moment that is shown, beside another version.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery::base::messages::grouped;
use orrery::client::{Impact as Paid, PartitionStats};
use orrery::protocol::rules::Verdict;
use yew::prelude::*;

use super::{Props, letter};
use crate::app::events;
use crate::app::messages::{Key, keys, say, t};
use crate::views::cluster::model::story::{self, Subject, Version};
use crate::widgets::ui;

/// The bill.
#[component]
pub fn Impact(props: &Props) -> Html {
    let story = &props.story;
    let now = story.now();
    let (shown, other) = (story.version().cloned(), story.other().cloned());
    let paid = |version: &Option<Version>, frames: &dyn Fn(&Version) -> u32| {
        let version = version.as_ref();
        version.map(|version| version.playback.impact(frames(version)))
    };
    let bills = use_memo((shown.clone(), story.at), |(version, at)| {
        paid(version, &|_| *at)
    });
    let others = use_memo((other.clone(), now), |(version, now)| {
        paid(version, &|version| version.playback.frames_by(*now))
    });
    let all = use_memo(shown.clone(), |version| {
        paid(version, &|version| version.playback.len())
    });
    let Some(shown) = shown else {
        return Html::default();
    };
    let none = BTreeMap::new();
    let bills = bills.as_ref().as_ref().unwrap_or(&none);
    let all = all.as_ref().as_ref().unwrap_or(&none);
    let groups: Vec<&Arc<str>> = match &story.selected {
        Some(Subject::Group(group)) => all.keys().filter(|id| *id == group).collect(),
        _ => all.keys().collect(),
    };
    let of = |bills: &BTreeMap<Arc<str>, Paid>, fact: &Fact| -> u64 {
        let bills = groups.iter().filter_map(|group| bills.get(*group));
        bills.map(fact.of).fold(0, fact.join)
    };
    let columns = |fact: &Fact| {
        let own = of(bills, fact);
        let other = others.as_ref().as_ref().map(|others| of(others, fact));
        let class = other.and_then(|other| match own.cmp(&other) {
            std::cmp::Ordering::Less => Some("less"),
            std::cmp::Ordering::Equal => None,
            std::cmp::Ordering::Greater => Some("more"),
        });
        html! {
            <tr>
                <th scope="row">{ t(fact.name) }</th>
                <td class={classes!("n", class)}>{ fact.told(own) }</td>
                if let Some(other) = other { <td class="n">{ fact.told(other) }</td> }
                <td class="n dim">{ fact.told(of(all, fact)) }</td>
            </tr>
        }
    };
    html! {
        <section class="panel rbill">
            <header><h2>{ t(keys::RUN_COST) }</h2></header>
            <table>
                <caption class="vh">{ t(keys::RUN_COST) }</caption>
                <thead><tr>
                    <td></td>
                    <th scope="col">{ letter(story.shown) }</th>
                    if let Some(against) = story.against.filter(|_| other.is_some()) { <th scope="col">{ letter(against) }</th> }
                    <th scope="col" title={t(keys::RUN_IN_ALL_HINT)}>{ say(keys::RUN_IN_ALL).name("version", &letter(story.shown)).text() }</th>
                </tr></thead>
                <tbody>{ for FACTS.iter().map(columns) }</tbody>
            </table>
            if let Some(others) = &*others { { hurt(bills, others, &groups) } }
            { refusals(bills, &groups) }
            if let Some(other) = &other { { parting(&shown, other) }{ heard(&shown, other) } }
        </section>
    }
}

/// One line of the bill.
struct Fact {
    name: Key,
    of: fn(&Paid) -> u64,
    join: fn(u64, u64) -> u64,
    is_time: bool,
    /// Whether more of it is worse for whoever reads.
    hurts: bool,
}

impl Fact {
    fn told(&self, value: u64) -> String {
        match self.is_time {
            true => say(keys::SECONDS)
                .name("seconds", &format!("{}.{:03}", value / 1000, value % 1000))
                .text(),
            false => grouped(value),
        }
    }
}

const FACTS: &[Fact] = &[
    Fact {
        name: keys::BILL_UNREAD,
        of: |bill| longest(bill, |reading| reading.unread_ms),
        join: u64::max,
        is_time: true,
        hurts: true,
    },
    Fact {
        name: keys::BILL_TWICE,
        of: |bill| longest(bill, |reading| reading.contested_ms),
        join: u64::max,
        is_time: true,
        hurts: true,
    },
    Fact {
        name: keys::BILL_MOVED,
        of: |bill| bill.partitions.values().map(|reading| reading.moved).sum(),
        join: |one, other| one + other,
        is_time: false,
        hurts: false,
    },
    Fact {
        name: keys::BILL_RETURNED,
        of: |bill| {
            bill.partitions
                .values()
                .map(|reading| reading.returned)
                .sum()
        },
        join: |one, other| one + other,
        is_time: false,
        hurts: false,
    },
    Fact {
        name: keys::BILL_REFUSED,
        of: |bill| bill.refusals.values().sum(),
        join: |one, other| one + other,
        is_time: false,
        hurts: true,
    },
];

/// The longest time of any partition.
fn longest(bill: &Paid, time: fn(&PartitionStats) -> u64) -> u64 {
    bill.partitions.values().map(time).max().unwrap_or_default()
}

/// Groups that pay more than in the other version: longer without a reader or with two, or more errors.
fn hurt(
    bills: &BTreeMap<Arc<str>, Paid>,
    others: &BTreeMap<Arc<str>, Paid>,
    groups: &[&Arc<str>],
) -> Html {
    let pays_more = |group: &&&Arc<str>| {
        let (own, other) = (bills.get(**group), others.get(**group));
        let mut costs = FACTS.iter().filter(|fact| fact.hurts);
        costs.any(|fact| own.map(fact.of) > other.map(fact.of))
    };
    let hurt: Vec<&str> = groups
        .iter()
        .filter(pays_more)
        .map(|group| &***group)
        .collect();
    if hurt.is_empty() {
        return Html::default();
    }
    let named: Vec<&str> = hurt.iter().copied().take(HURT_MAX).collect();
    let more = say(keys::BILL_HURT).count("count", hurt.len() as u64);
    html! { <p class="part">{ more.name("groups", &named.join(", ")).html() }</p> }
}

/// Which errors clients were answered, and how often.
fn refusals(bills: &BTreeMap<Arc<str>, Paid>, groups: &[&Arc<str>]) -> Html {
    let mut errors: BTreeMap<&str, u64> = BTreeMap::new();
    for bill in groups.iter().filter_map(|group| bills.get(*group)) {
        for (refusal, times) in bill.refusals.iter() {
            *errors.entry(refusal.error).or_default() += times;
        }
    }
    html! { <ul class="errs">{ for errors.iter().map(|(error, times)| html! { <li><b class="e">{ *error }</b>{ " × " }{ *times }</li> }) }</ul> }
}

/// What clients were told in the two systems.
fn heard(shown: &Version, other: &Version) -> Html {
    let [own, of_other] = [shown, other].map(|version| version.playback.scenario().head.flavor);
    if own == of_other {
        return Html::default();
    }
    let verdict = |differs: Option<Verdict>| match differs {
        None => ("", keys::TWIN_SAME),
        Some(Verdict::ByDesign) => ("d", keys::TWIN_BY_DESIGN),
        Some(Verdict::Defect) => ("e", keys::TWIN_BY_DEFECT),
    };
    html! {
        <table class="heard">
            <caption>{ t(keys::TWIN_HEARD) }</caption>
            <thead><tr><td></td>{ for [own, of_other].map(|flavor| html! { <th scope="col">{ t(story::system(flavor)) }</th> }) }<td></td></tr></thead>
            <tbody>{ for orrery::scenario::response_counts(&shown.playback, &other.playback).iter().map(|heard| {
                let (class, word) = verdict(heard.differs);
                let rules: Vec<&str> = heard.rules.iter().map(|rule| rule.as_str()).collect();
                html! {
                    <tr {class} title={rules.join(", ")}>
                        <th scope="row">{ heard.request }{ " " }<code>{ heard.error }</code></th>
                        { for heard.times.map(|times| html! { <td class="n">{ times }</td> }) }
                        <td>{ t(word) }</td>
                    </tr>
                }
            }) }</tbody>
        </table>
    }
}

/// Where two versions part.
fn parting(shown: &Version, other: &Version) -> Html {
    let [own, of_other] = [shown, other].map(|version| version.playback.scenario().head.flavor);
    if own != of_other {
        return Html::default();
    }
    let Some(parting) = shown.playback.first_difference(&other.playback) else {
        return html! { <p class="part">{ t(keys::RUN_SAME) }</p> };
    };
    let told = |event: Option<&orrery::protocol::event::Event>| match event {
        Some(event) => {
            let who: BTreeSet<&Arc<str>> = event.broker.iter().chain(&event.group).collect();
            html! { <>{ ui::clock(event.at) }{ " " }{ for who.iter().map(|who| html! { <><b>{ ui::name(who) }</b>{ " " }</> }) }{ events::sentence(event).html() }</> }
        }
        None => html! { { t(keys::RUN_NOTHING_MORE) } },
    };
    html! {
        <div class="part">
            <h3>{ t(keys::RUN_PARTING) }</h3>
            <p><i>{ &*shown.name }</i>{ ": " }{ told(parting.one) }</p>
            <p><i>{ &*other.name }</i>{ ": " }{ told(parting.other) }</p>
        </div>
    }
}

/// Groups that are named.
const HURT_MAX: usize = 8;
