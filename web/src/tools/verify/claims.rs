//! The claims of two documents, each with its verdict and evidence.

use std::cell::RefCell;
use std::collections::BTreeMap;

use orrery_content as content;
use orrery_content::{
    Check, Claim, Evidence, InvariantCheck, MovementCheck, SearchOutcome, Verdict,
};
use orrery_figure::Palette;
use orrery_model::base::doc::Block;
use orrery_model::base::markdown;
use orrery_review::Entry;
use orrery_verify::invariant::INVARIANTS;
use yew::prelude::*;

use super::VerifyProps;
use super::case::Case;
use crate::app::messages::{Key, keys, locale, say, t, tell};
use crate::app::route::Options;
use crate::app::share::screen::Report;
use crate::platform::{browser, dom};
use crate::widgets::tabs::Segmented;
use crate::widgets::ui;
use crate::widgets::ui::with_code;

/// The URL value, class, icon and label of each verdict, in the order of [`Verdict::ALL`].
const VERDICTS: [(&str, &str, &str, Key); 4] = [
    ("holds", "ok", "check", keys::VERIFY_HOLDS),
    ("conditional", "warn", "half", keys::VERIFY_CONDITIONAL),
    ("false", "err", "x", keys::VERIFY_FALSE),
    ("not-modelled", "", "st-none", keys::VERIFY_NOT_MODELLED),
];

thread_local! {
    /// How much evidence each rerun reproduced, by claim id. It outlives the view.
    static REPRODUCED: RefCell<BTreeMap<&'static str, usize>> = RefCell::default();
}

/// The claims that the URL selects.
pub struct Shown {
    /// The index of their verdict, unless they have any.
    selected: Option<usize>,
    /// Each document that has any, with its title.
    documents: Vec<(&'static str, Vec<&'static Claim>)>,
}

impl Shown {
    pub fn of(options: &Options) -> Self {
        let query = options.get("search").unwrap_or_default();
        // The false ones come first, and a search covers all.
        let verdict = options.get("verdict").or(query.is_empty().then_some("false"));
        let selected = VERDICTS.iter().position(|(name, ..)| verdict == Some(name));
        let matches = |claim: &&Claim| {
            selected.is_none_or(|index| claim.verdict == Verdict::ALL[index])
                && has_words(claim, query)
        };
        let documents = content::documents().iter().map(|document| {
            let claims = Vec::from_iter(document.claims.iter().filter(matches));
            (document.title.get(locale()), claims)
        });
        let documents = documents.filter(|(_, claims)| !claims.is_empty()).collect();
        Self { selected, documents }
    }
}

fn verdict_of(claim: &Claim) -> String {
    t(VERDICTS[claim.verdict as usize].3)
}

impl Report for Shown {
    fn markdown(&self) -> String {
        let mut blocks = vec![Block::title(headline(), None)];
        for (title, claims) in &self.documents {
            blocks.push(Block::heading((*title).to_owned(), None));
            blocks.extend(claims.iter().map(|claim| {
                let [says, why] = [&claim.says, &claim.why].map(|text| text.get(locale()));
                let text = format!("{says} ({}) {why}", verdict_of(claim));
                Block::Prose { text, tone: None }
            }));
        }
        markdown::text(blocks, 3)
    }

    fn entries(&self) -> Vec<Entry> {
        let entries = self.documents.iter().flat_map(|(title, claims)| {
            claims.iter().map(|claim| Entry {
                table: t(keys::VERIFY_CLAIMS),
                row: claim.says.get(locale()).to_owned(),
                item: claim.id.clone(),
                variant: (*title).to_owned(),
                value: verdict_of(claim),
            })
        });
        entries.collect()
    }

    fn image(&self, _: Palette) -> Option<String> {
        None
    }
}

#[component]
pub fn Claims(props: &VerifyProps) -> Html {
    let query = props.options.get("search").unwrap_or_default();
    let Shown { selected, documents } = Shown::of(&props.options);
    let total = content::claims().count();
    let labels = Verdict::ALL.iter().zip(VERDICTS).map(|(verdict, (.., label))| {
        (label, content::claims().filter(|claim| claim.verdict == *verdict).count())
    });
    let options: Vec<_> = [(keys::VERIFY_ALL, total)]
        .into_iter()
        .chain(labels)
        .map(|(label, count)| format!("{} {count}", t(label)))
        .collect();
    let on_select = props.set("verdict").reform(|index: usize| {
        index.checked_sub(1).map_or("all", |index| VERDICTS[index].0).to_owned()
    });
    let on_open = props.open_case();
    let shown: usize = documents.iter().map(|(_, claims)| claims.len()).sum();
    html! {
        <>
            <div class="row">
                <Segmented label={t(keys::VERIFY_VERDICT)} {options} selected={selected.map_or(0, |index| index + 1)} {on_select} />
                <input type="search" aria-label={t(keys::VERIFY_SEARCH)} placeholder={t(keys::VERIFY_SEARCH)} value={query.to_owned()}
                    oninput={props.set("search").reform(|event: InputEvent| dom::value(&event))} />
                <span class="dim" role="status">{ say(keys::VERIFY_SHOWN).count("shown", shown).count("count", total).text() }</span>
            </div>
            for (title, claims) in documents {
                <div class="stack">
                    <h2>{ title }</h2>
                    <ul class="verify-claims">for claim in claims { <Card key={claim.id.as_str()} {claim} on_open={&on_open} /> }</ul>
                </div>
            }
        </>
    }
}

fn has_words(claim: &Claim, query: &str) -> bool {
    let plain = |text: &str| text.replace('`', "").to_lowercase();
    let text = plain(&[claim.says.get(locale()), claim.why.get(locale()), &claim.id].join("\n"));
    plain(query).split_whitespace().all(|word| text.contains(word))
}

#[derive(PartialEq, Properties)]
struct CardProps {
    claim: &'static Claim,
    on_open: Callback<Case>,
}

#[component]
fn Card(props: &CardProps) -> Html {
    let claim = props.claim;
    let (_, class, icon, label) = VERDICTS[claim.verdict as usize];
    let texts = use_memo(&claim.id, |_| claim.evidence.iter().map(describe).collect::<Vec<_>>());
    let item = |(evidence, text): (&'static Evidence, &String)| {
        html! {
            <li>
                <b>{ t(if evidence.supports { keys::VERIFY_FOR } else { keys::VERIFY_AGAINST }) }</b>
                if let Check::Scenario { scenario } = &evidence.check {
                    <button type="button" class="link" lang="en" onclick={props.on_open.reform(|_| Case { text: scenario.clone(), rules: None })}>{ text }</button>
                } else {
                    <span>{ text }</span>
                }
            </li>
        }
    };
    html! {
        <li class="card">
            <div class="row">
                <span class={classes!("pill", class)}>{ ui::icon(icon) }{ t(label) }</span>
                <span class="hint">{ say(keys::VERIFY_PARAGRAPH).arg("numbers", claim.paragraphs()).text() }</span>
            </div>
            <h3>{ with_code(claim.says.get(locale())) }</h3>
            <p>{ with_code(claim.why.get(locale())) }</p>
            if !claim.evidence.is_empty() {
                <ul class="verify-evidence">{ for claim.evidence.iter().zip(texts.iter()).map(item) }</ul>
                <Rerun {claim} />
            }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct RerunProps {
    claim: &'static Claim,
}

#[component]
fn Rerun(props: &RerunProps) -> Html {
    let claim = props.claim;
    let is_running = use_state_eq(|| false);
    let set_running = is_running.setter();
    let onclick = move |_| {
        set_running.set(true);
        let set_running = set_running.clone();
        browser::after_paint(move || {
            REPRODUCED.with_borrow_mut(|all| all.insert(&claim.id, claim.count_reproduced()));
            set_running.set(false);
        });
    };
    let count = claim.evidence.len();
    html! {
        <div class="row">
            <button type="button" class="btn small ghost" aria-description={claim.says.get(locale())} {onclick}>{ t(keys::VERIFY_RERUN) }</button>
            <span class="hint" role="status">
                if *is_running {
                    { t(keys::VERIFY_RUNNING) }
                } else if let Some(reproduced) = REPRODUCED.with_borrow(|all| all.get(claim.id.as_str()).copied()) {
                    <span class={(reproduced < count).then_some("error-text")}>{ say(keys::VERIFY_REPRODUCED).count("reproduced", reproduced).count("count", count).text() }</span>
                }
            </span>
        </div>
    }
}

fn describe(evidence: &Evidence) -> String {
    match &evidence.check {
        Check::Scenario { .. } => evidence.scenario_title().unwrap_or_default(),
        Check::Invariant(InvariantCheck { invariant, rules, expected }) => {
            let (key, steps) = match expected {
                SearchOutcome::Holds(steps) => (keys::VERIFY_HOLDS_FOR, steps),
                SearchOutcome::Breaks(steps) => (keys::VERIFY_VIOLATED_AFTER, steps),
            };
            let sentence = INVARIANTS
                .iter()
                .find(|known| known.id == invariant)
                .map(|known| tell(&known.sentence()));
            let variants: Vec<_> = rules
                .iter()
                .map(|(id, variant)| format!("{id}: {}", variant.as_str().unwrap_or_default()))
                .collect();
            let rules =
                if variants.is_empty() { t(keys::VERIFY_KAAS) } else { variants.join(", ") };
            say(key)
                .arg("invariant", sentence.unwrap_or_default())
                .count("count", *steps)
                .arg("rules", rules)
                .text()
        }
        Check::Movement(MovementCheck { groups, before, after, moved }) => {
            let [before, after] =
                [before, after].map(|set| format!("{}/{}", set.alive.len(), set.brokers.len()));
            say(keys::VERIFY_MOVEMENT)
                .count("moved", *moved)
                .count("count", *groups)
                .arg("before", before)
                .arg("after", after)
                .text()
        }
    }
}

pub fn headline() -> String {
    let refuted = content::claims().filter(|claim| claim.verdict == Verdict::ALL[2]);
    say(keys::VERIFY_CLAIMS_TITLE)
        .count("refuted", refuted.count())
        .count("count", content::claims().count())
        .text()
}
