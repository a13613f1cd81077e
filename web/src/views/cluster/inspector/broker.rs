//! The sheet of one broker: where it stands, what it coordinates and holds, what it does next and did last.

use std::sync::Arc;

use orrery::analysis::inspect;
use orrery::assignment::Health;
use orrery::cluster::Cluster;
use orrery::kaas::coordinator::{LogLine, MoveDirection};
use orrery::ownership::Tier;
use yew::prelude::*;

use super::nav::{self, Part};
use super::{Subject, due, heading, history, section};
use crate::app::messages::{Key, keys, say, t};
use crate::app::names;
use crate::app::state::{Action, Selected};
use crate::views::cluster::model::scene::{Card, Scene};
use crate::widgets::ui;

/// All of it.
pub fn sheet(subject: &Subject, card: &Card) -> Html {
    let tags = html! {
        <>
            { ui::health_pill(card.health) }
            if card.controller { <span class="pill accent">{ ui::icon("crown") }{ t(keys::CONTROLLER) }</span> }
        </>
    };
    let cluster = subject.shared.state.model.session().cluster();
    html! {
        <>
            { heading(subject, tags, &[Part::Facts, Part::Groups, Part::Next, Part::Log]) }
            <div class="ibody" id={nav::COLUMN}>
                { facts(cluster, card, &subject.shared.state.scene.0) }
                { groups(subject, card) }
                <Pending ..subject.clone() />
                <Log ..subject.clone() />
            </div>
        </>
    }
}

fn facts(cluster: &Cluster, card: &Card, scene: &Scene) -> Html {
    let none = || html! { {t(keys::NONE)} };
    let health = |health: Option<Health>| {
        health.map_or_else(|| html! { {t(keys::NO_ROW)} }, ui::health_pill)
    };
    let version = |version: Option<i64>| {
        version.map_or_else(
            none,
            |version| html! { <span class="mono">{ version }</span> },
        )
    };
    let in_file = cluster.reference().and_then(|view| view.health(&card.id));
    let (holder, epoch) = cluster.lease();
    let lease = match &holder {
        Some(holder) if *holder == card.id => say(keys::LEASE_HELD)
            .name("epoch", &epoch.to_string())
            .html(),
        Some(holder) => say(keys::LEASE_ELSEWHERE)
            .name("broker", holder)
            .name("epoch", &epoch.to_string())
            .html(),
        None => html! { {t(keys::NOBODY)} },
    };
    let rows = [
        (
            keys::FACT_SLOT,
            match card.slot {
                Some(slot) => {
                    html! { {say(keys::SLOT_OF).count("slot", slot).count("of", scene.divisor).text()} }
                }
                None => html! { {t(keys::NO_ROW)} },
            },
        ),
        (keys::FACT_LIFE, ui::health_pill(card.health)),
        (keys::FACT_ROW, health(in_file)),
        (keys::FACT_APPLIED, version(card.applied)),
        (keys::FACT_FILE, version(scene.version)),
        (keys::FACT_LEASE, lease),
    ];
    let body = html! {
        <>
            <table class="tbl facts"><tbody>
                { for rows.into_iter().map(|(key, value)| html! { <tr key={key.id}><th scope="row">{ t(key) }</th><td>{ value }</td></tr> }) }
            </tbody></table>
            if !scene.leaves_out(card) {
                { falls(card) }
            }
        </>
    };
    section(Part::Facts, &t(keys::SECTION_BROKER), Html::default(), body)
}

/// Where groups of its slot go while it is not alive, or would go.
fn falls(card: &Card) -> Html {
    let Some(slot) = card.slot else {
        return html! { <p class="hint">{ t(keys::NO_SLOT_MEANS) }</p> };
    };
    let is_alive = card.row == Some(Health::Alive);
    let sentence = match &card.falls {
        _ if is_alive => say(keys::SLOT_STAYS).count("slot", slot),
        Some(falls) => say(keys::SLOT_FALLS_TO)
            .count("slot", slot)
            .count("alive", falls.alive)
            .name("broker", &falls.to),
        None => say(keys::SLOT_FALLS_NOWHERE).count("slot", slot),
    };
    html! {
        <>
            <p class="hint">{ sentence.html() }</p>
            { for card.elsewhere.iter().filter(|_| !is_alive).map(|(broker, count)| html! {
                <p class="hint" key={broker.to_string()}>{ say(keys::OF_SLOT_ON).count("count", *count).name("broker", broker).html() }</p>
            }) }
        </>
    }
}

fn groups(subject: &Subject, card: &Card) -> Html {
    let scene = &subject.shared.state.scene.0;
    let of_tier = |is_entry: bool| -> Vec<Arc<str>> {
        let own = card.gained.iter().chain(&card.kept);
        let own = own.filter_map(|at| scene.chips.get(*at));
        own.filter(|chip| (chip.tier == Tier::Explicit) == is_entry)
            .map(|chip| chip.id.clone())
            .collect()
    };
    let ghosts = card.ghosts.iter().filter_map(|at| scene.chips.get(*at));
    let ghosts: Vec<Arc<str>> = ghosts.map(|chip| chip.id.clone()).collect();
    let body = html! {
        <>
            { list(subject, keys::BY_ENTRY, "pin", &of_tier(true)) }
            { list(subject, keys::BY_HASH, "hash", &of_tier(false)) }
            { list(subject, keys::AS_GHOSTS, "ghost", &ghosts) }
        </>
    };
    let right = card.resident.map_or_else(Html::default, |count| {
        html! { {say(keys::RESIDENT_COUNT).count("count", count).text()} }
    });
    section(Part::Groups, &t(keys::SECTION_GROUPS), right, body)
}

/// Groups that can be selected here.
fn list(subject: &Subject, title: Key, icon: &'static str, ids: &[Arc<str>]) -> Html {
    let shared = &subject.shared;
    let more = ids.len().saturating_sub(GROUPS_MAX);
    html! {
        <details class="more glist" key={title.id} open={!ids.is_empty() && ids.len() <= GROUPS_OPEN}>
            <summary>{ ui::icon("chevr") }{ ui::icon(icon) }<span>{ say(title).count("count", ids.len()).text() }</span></summary>
            <ul>
                { for ids.iter().take(GROUPS_MAX).map(|id| html! {
                    <li key={id.to_string()}><button type="button" title={id.to_string()} onclick={shared.on(Action::Select(Some(Selected::Group(id.clone()))))}>{ ui::name(id) }</button></li>
                }) }
            </ul>
            if more > 0 { <p class="hint">{ say(keys::AND_MORE).count("count", more).text() }</p> }
        </details>
    }
}

/// What it does next.
#[component]
fn Pending(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let model = &shared.state.model;
    let next = use_memo((id.clone(), shared.state.scene.clone()), |(id, _)| {
        inspect::pending_for_broker(model.session().cluster(), id)
    });
    let body = due::list(shared, &next);
    section(Part::Next, &t(keys::NEXT_IF_SILENT), Html::default(), body)
}

/// kaas' own log lines about moves, and the events at the broker.
#[component]
fn Log(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let model = &shared.state.model;
    let rows = use_memo((id.clone(), shared.state.scene.clone()), |(id, _)| {
        history::seen(model.session().events(), |event| {
            event.broker.as_deref() == Some(id)
        })
    });
    let cluster = model.session().cluster();
    let lines = cluster.log(id);
    let body = html! {
        <>
            if !lines.is_empty() {
                <pre class="klog" tabindex="0" aria-label={t(keys::LOG_LINES)}>
                    { for lines.iter().rev().take(LINES_MAX).map(|line| html! { <>{ log_line(line) }{ "\n" }</> }) }
                </pre>
            }
            { history::log(&rows, false) }
        </>
    };
    let right = html! { {say(keys::EVENT_COUNT).count("count", rows.len()).text()} };
    section(Part::Log, &t(keys::LAST_LINES), right, body)
}

/// Groups listed.
const GROUPS_MAX: usize = 200;
/// A list that is shown at once has at most so many.
const GROUPS_OPEN: usize = 12;
/// Log lines listed.
const LINES_MAX: usize = 20;

/// A line as kaas logs it. Names are shown as text, so that none ends the line.
fn log_line(line: &LogLine) -> String {
    let what = match line.event {
        MoveDirection::Away => "moved away",
        MoveDirection::Here => "moved here",
    };
    let [group, from, to] = [&line.group, &line.from, &line.to].map(|name| names::shown(name));
    let version = line.assignment_version;
    format!("{what} group_id={group} from={from} to={to} assignment_version={version}")
}
