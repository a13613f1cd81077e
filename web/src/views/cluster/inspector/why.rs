//! Why this broker: the argument in numbered steps, and whether everybody says so.

use orrery::analysis::inspect::{self, CoordinatorAnswer, NoEntry};
use orrery::assignment::Health;
use orrery::base::messages::grouped;
use orrery::explain::{self, BrokerChoice, Explanation, Step, StepDetail};
use orrery::ownership::Tier;
use yew::prelude::*;

use super::nav::Part;
use super::{Subject, brokers, section, somebody};
use crate::app::messages::{Say, keys, say, t, tell};
use crate::widgets::ui;

/// The argument.
#[component]
pub fn Why(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let state = &shared.state;
    let found = use_memo((id.clone(), state.scene.clone()), |(id, _)| {
        let session = state.model.session();
        let why = explain::explain_lookup(session.cluster().in_force()?, id);
        let voices = inspect::coordinator_answers(session.cluster(), id);
        let next = inspect::next_coordinator(session.cluster(), id);
        Some((
            why,
            inspect::no_entry(session.cluster(), session.events(), id),
            voices,
            next,
        ))
    });
    let Some((why, no_entry, voices, next)) = &*found else {
        return html! { <div class="empty"><p>{ t(keys::NO_FILE) }</p></div> };
    };
    let title = match &why.coordinator {
        Some(broker) => say(keys::WHY_BROKER).name("broker", broker),
        None => say(keys::WHY_NOBODY),
    };
    let Some((answer, steps)) = why.steps.split_last() else {
        return Html::default();
    };
    // With an entry the argument ends there; the rest is what the hash would say.
    let (asked, unasked) = match why.tier {
        Tier::Explicit => steps.split_at(1.min(steps.len())),
        Tier::Hash | Tier::None => (steps, &[][..]),
    };
    let list = |steps: &[Step], from: usize| {
        let last = steps.len().saturating_sub(1);
        html! {
            <ol class="steps" start={(from + 1).to_string()}>
                { for steps.iter().enumerate().map(|(at, step)| html! {
                    <li key={at} class={classes!(ending(&step.finding, at == last))} data-n={(from + at + 1).to_string()}>{ told(&step.finding, no_entry) }</li>
                }) }
            </ol>
        }
    };
    let body = html! {
        <>
            { list(asked, 0) }
            { verdict(why, answer, voices, next.as_ref()) }
            if !unasked.is_empty() {
                <details class="more" open={!why.agrees}>
                    <summary>{ ui::icon("chevr") }<span>{ hash_says(why) }</span></summary>
                    { list(unasked, asked.len()) }
                </details>
            }
        </>
    };
    section(Part::Why, &title.text(), Html::default(), body)
}

fn ending(finding: &StepDetail, is_last: bool) -> Option<&'static str> {
    match finding {
        StepDetail::Entry { first: None, .. } | StepDetail::NoRows | StepDetail::NoBrokerAlive => {
            Some("no")
        }
        StepDetail::Preferred { health, .. } if *health != Some(Health::Alive) => Some("no"),
        _ if is_last => Some("end"),
        _ => None,
    }
}

/// The question, its answer at the right, the reason in one line.
fn told(finding: &StepDetail, no_entry: &NoEntry) -> Html {
    let step = |question: String, answer: Html, reason: Html| {
        html! {
            <>
                <div class="a">{ question }{ " " }<span class="v">{ answer }</span></div>
                <div class="b">{ reason }</div>
            </>
        }
    };
    let text = |text: String| html! { {text} };
    match finding {
        StepDetail::Entry {
            version,
            first,
            entries,
        } => {
            let question = say(keys::ASK_ENTRY)
                .name("version", &version.to_string())
                .text();
            match first {
                None => step(question, text(t(keys::NONE)), reason_of_none(no_entry)),
                Some((broker, epoch)) => {
                    let reason = match entries {
                        1 => say(keys::ENTRY_WINS).count("epoch", *epoch),
                        several => say(keys::ENTRY_FIRST)
                            .count("count", *several)
                            .count("epoch", *epoch),
                    };
                    step(question, ui::name(broker), text(reason.text()))
                }
            }
        }
        StepDetail::Hash { bytes, hash } => {
            let answer = html! { <span class="mono">{ format!("0x{hash:08x}") }</span> };
            let reason = say(keys::HASH_IS)
                .count("bytes", *bytes)
                .count("hash", *hash);
            step(t(keys::ASK_HASH), answer, text(reason.text()))
        }
        StepDetail::Slot { hash, strip } => {
            let of = strip.rows.len();
            let question = say(keys::ASK_SLOT)
                .count("hash", *hash)
                .count("divisor", of)
                .text();
            let answer = say(keys::SLOT).count("slot", strip.hit).text();
            let label = say(keys::STRIP_SLOT)
                .count("at", strip.hit)
                .count("of", of)
                .text();
            step(question, text(answer), drawn(strip, label))
        }
        StepDetail::Preferred { broker, health } => {
            let question = say(keys::ASK_ALIVE).name("broker", broker).text();
            step(question, health_word(*health), Html::default())
        }
        StepDetail::Alternate { slot, strip } => {
            let of = strip.rows.len();
            let answer = format!("{slot} mod {} = {}", grouped(of as u64), strip.hit);
            let label = say(keys::STRIP_ALIVE)
                .count("at", strip.hit)
                .count("of", of)
                .text();
            let answer = html! { <span class="mono">{ answer }</span> };
            step(t(keys::ASK_ALTERNATE), answer, drawn(strip, label))
        }
        StepDetail::NoRows => step(t(keys::ASK_ROWS), text(t(keys::NONE)), Html::default()),
        StepDetail::NoBrokerAlive => {
            step(t(keys::ASK_ANYBODY), text(t(keys::NOBODY)), Html::default())
        }
        StepDetail::Answer => Html::default(),
    }
}

fn reason_of_none(no_entry: &NoEntry) -> Html {
    let reason = match no_entry {
        NoEntry::AwaitingRecompute => say(keys::NO_ENTRY_YET),
        NoEntry::Retired(broker) => say(keys::NO_ENTRY_RETIRED).name("broker", broker),
        NoEntry::Inactive => say(keys::NO_ENTRY_QUIET),
    };
    html! { {reason.text()} }
}

fn health_word(health: Option<Health>) -> Html {
    let (class, icon, word) = match health {
        Some(Health::Alive) => ("ok", "check", ui::health_word(Health::Alive)),
        Some(Health::Draining) => ("warn", "half", ui::health_word(Health::Draining)),
        Some(Health::Dead) => ("err", "x", ui::health_word(Health::Dead)),
        None => ("err", "x", t(keys::NO_ROW)),
    };
    html! { <span class={classes!("hw", class)}>{ ui::icon(icon) }{ word }</span> }
}

/// The rows with the one that is hit; of many its neighbours and both ends.
fn drawn(strip: &BrokerChoice, label: String) -> Html {
    let hit = strip.hit as usize;
    let last = strip.rows.len().saturating_sub(1);
    let is_shown = |at: usize| last < STRIP_MAX || at == 0 || at == last || at.abs_diff(hit) <= 1;
    let mut cells = Vec::new();
    let mut is_gap = false;
    for (at, (id, health)) in strip.rows.iter().enumerate() {
        if !is_shown(at) {
            if !std::mem::replace(&mut is_gap, true) {
                cells.push(html! { <span class="gap">{ "…" }</span> });
            }
            continue;
        }
        is_gap = false;
        let mark = match health {
            Some(Health::Draining) => ui::icon("half"),
            Some(Health::Dead) | None => ui::icon("x"),
            Some(Health::Alive) => Html::default(),
        };
        let class = classes!(
            "cell",
            health.map(Health::as_str),
            (at == hit).then_some("hit")
        );
        cells.push(html! { <span {class}><b>{ at }</b><i>{ ui::name(id) }</i>{ mark }</span> });
    }
    html! { <div class="strip" role="img" aria-label={label}>{ for cells }</div> }
}

/// Who coordinates, which running brokers say so, and who does when they read the file.
fn verdict(
    why: &Explanation,
    answer: &Step,
    voices: &[CoordinatorAnswer],
    next: Option<&(Option<String>, i64)>,
) -> Html {
    let says_so =
        |voice: &&CoordinatorAnswer| voice.coordinator.as_deref() == why.coordinator.as_deref();
    let agreeing: usize = voices
        .iter()
        .filter(says_so)
        .map(|voice| voice.brokers.len())
        .sum();
    let others: Vec<&CoordinatorAnswer> = voices.iter().filter(|voice| !says_so(voice)).collect();
    let head = match &why.coordinator {
        Some(broker) if why.served => say(keys::COORDINATES_IT).name("broker", broker).html(),
        _ => html! { {tell(&answer.message)} },
    };
    let agreement = match (agreeing, others.is_empty()) {
        (0, true) => say(keys::NOBODY_RUNS),
        (count, true) => say(keys::ALL_SAY_SO).count("count", count),
        (count, false) => say(keys::SOME_SAY_SO).count("count", count),
    };
    let takes_over = next.map(|(broker, version)| {
        say(keys::TAKES_OVER)
            .name("broker", broker.as_deref().unwrap_or(&t(keys::NOBODY)))
            .name("version", &version.to_string())
    });
    let class = match (why.served, others.is_empty() && next.is_none()) {
        (false, _) => Some("none"),
        (true, false) => Some("late"),
        (true, true) => None,
    };
    html! {
        <div class={classes!("answer", class)}>
            { ui::icon(if class.is_none() { "check" } else { "warn" }) }
            <div>
                <span class="big">{ head }</span>{ " " }<span class="s">{ agreement.text() }{ " " }{ for takes_over.iter().map(Say::text) }</span>
                if !others.is_empty() {
                    <ul class="voices">
                        { for others.iter().enumerate().map(|(at, voice)| html! { <li key={at}>{ brokers(&voice.brokers) }{ " " }{ heard(voice) }</li> }) }
                    </ul>
                }
            </div>
        </div>
    }
}

/// What brokers answer, after their names.
fn heard(voice: &CoordinatorAnswer) -> Html {
    let count = voice.brokers.len();
    let sentence = match (&voice.coordinator, voice.version) {
        (Some(answer), Some(version)) if *voice.brokers == [answer.clone()] => {
            say(keys::VOICE_ITSELF).name("version", &version.to_string())
        }
        (Some(answer), Some(version)) => say(keys::VOICE)
            .count("count", count)
            .name("answer", answer)
            .name("version", &version.to_string()),
        (None, Some(version)) => say(keys::VOICE_NOBODY)
            .count("count", count)
            .name("version", &version.to_string()),
        (_, None) => say(keys::VOICE_NO_VERSION).count("count", count),
    };
    sentence.html()
}

fn hash_says(why: &Explanation) -> Html {
    match &why.hash_coordinator {
        Some(broker) if why.agrees => say(keys::HASH_AGREES).name("broker", broker).html(),
        Some(broker) => say(keys::HASH_DIFFERS).name("broker", broker).html(),
        None => somebody(None),
    }
}

/// Rows drawn one by one.
const STRIP_MAX: usize = 12;
