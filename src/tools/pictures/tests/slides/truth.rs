//! Every number and every "no" in a headline, a slide's title or its export agrees with the simulation, also after
//! the deck was shared and its receiver has changed the run. The judge reads only the simulation's states.

use std::collections::BTreeMap;

use orrery_model::base::messages::Locale::English;
use orrery_pictures::walkthrough::show_all;
use orrery_scenario::walkthrough::Step;
use orrery_session::TimedDesign;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use regex::{Captures, Regex};

use super::following::follow;
use super::has_costs;
use crate::simulated_states::Truth;
use crate::support::*;

/// What happened in a run between the end of an action and a position.
#[derive(Debug, PartialEq)]
struct Facts {
    /// For each partition that had no consumer, how long.
    pauses: Vec<u64>,
    moves: u64,
    /// The groups that have another coordinator than before, and their new coordinators.
    moved: BTreeMap<Arc<str>, Option<Arc<str>>>,
    groups: u64,
    unread: u64,
    unserved: u64,
    busiest: u64,
    peak: u64,
}

impl Facts {
    fn of(end: &Session, from: usize) -> Self {
        let mut start = end.clone();
        start.seek_action(from);
        let unread = |own: &Session| {
            let groups = own.primary().simulation().impact().into_iter();
            BTreeMap::from_iter(groups.flat_map(|(id, group)| {
                group
                    .partitions
                    .into_iter()
                    .map(move |(key, stats)| (format!("{id}{key:?}"), stats.unread_ms))
            }))
        };
        let earlier = unread(&start);
        let pauses = unread(end).into_iter().map(|(key, ms)| ms - earlier.get(&key).unwrap_or(&0));
        let truth = Truth::of(end.primary());
        let (old, new) = (truth.at(start.primary()), truth.at(end.primary()));
        let frames = start.primary().position() as usize..end.primary().position() as usize;
        let busiest = |own: &crate::simulated_states::State| {
            own.running.iter().map(|id| own.count_on(id) as u64).max().unwrap()
        };
        let mut moved = new.coordinators.clone();
        moved.retain(|id, now| old.coordinators.get(id).is_some_and(|then| then != now));
        Self {
            pauses: pauses.filter(|ms| *ms > 0).collect(),
            moves: truth
                .moves()
                .filter(|(frame, ..)| frames.contains(frame))
                .map(|(.., count)| count as u64)
                .sum(),
            moved,
            groups: new.coordinators.len() as u64,
            unserved: new.unserved() as u64,
            unread: (unread(end).len()
                - end
                    .primary()
                    .simulation()
                    .clients()
                    .iter()
                    .map(|(_, own)| own.consumed().count())
                    .sum::<usize>()) as u64,
            busiest: busiest(new),
            peak: truth.0[frames.start..=frames.end].iter().map(busiest).max().unwrap(),
        }
    }
}

fn number(found: &Captures, index: usize) -> u64 {
    found[index].replace(',', "").parse().unwrap()
}

/// A length of time in the groups from `index` on is the true one, when that is rounded to its unit.
fn is_time(found: &Captures, index: usize, ms: u64) -> bool {
    let unit = if &found[index + 1] == "ms" { 1 } else { 1000 };
    number(found, index) == (ms + unit / 2) / unit
}

/// Both amounts of a comparison, whose subject is the first run.
fn differs(found: &Captures, runs: &[Facts], amount: fn(&Facts) -> u64) -> bool {
    let [own, other] = [&runs[0], &runs[1]].map(amount);
    [number(found, 2), number(found, 3)] == [own, other]
        && own != other
        && (own < other) == (&found[1] == "better")
}

type Claim = (&'static str, fn(&Captures, &[Facts]) -> bool);

const CLAIMS: [Claim; 10] = [
    (
        r"is (better|worse) than kaas, with a peak of (\d+) groups on one broker instead of (\d+)",
        |found, runs| differs(found, runs, |own| own.peak),
    ),
    (r"(\d+) partitions? (?:is|are) still not read", |found, runs| {
        number(found, 1) == runs[0].unread
    }),
    (r"(\d+) (?:groups? )?of (\d+) (?:groups )?cannot commit", |found, runs| {
        [number(found, 1), number(found, 2)] == [runs[0].unserved, runs[0].groups]
    }),
    ("no partition lost its consumer", |_, runs| runs[0].pauses.is_empty()),
    ("no groups? moved", |_, runs| runs[0].moved.is_empty()),
    (
        r"(\d+) partitions? had no consumer for (?:up to )?(\d+) (m?s)( at a time)?",
        |found, runs| {
            let longest = runs[0].pauses.iter().copied().max().unwrap_or_default();
            let is_one_of_several =
                found.get(4).is_some() && number(found, 2) * 1000 <= longest + 500;
            number(found, 1) == runs[0].pauses.len() as u64
                && (is_time(found, 2, longest) || is_one_of_several)
        },
    ),
    (r"(\d+) (?:groups? )?of (\d+) (?:groups )?moved", |found, runs| {
        [number(found, 1), number(found, 2)] == [runs[0].moved.len() as u64, runs[0].groups]
    }),
    (
        r"is (better|worse) than kaas, with (\d+) coordinator moves? instead of (\d+)",
        |found, runs| differs(found, runs, |own| own.moves),
    ),
    (
        r"is (better|worse) than kaas, with (\d+) groups? on the busiest broker instead of (\d+)",
        |found, runs| differs(found, runs, |own| own.busiest),
    ),
    ("do not differ", |_, runs| {
        let told = |own: &Facts| {
            (
                own.moves,
                (own.moves > 0).then_some([own.busiest, own.peak]),
                (own.pauses.iter().sum::<u64>() + 500) / 1000,
            )
        };
        told(&runs[0]) == told(&runs[1])
    }),
];

/// Ids, and the subjects that repeat what the user has asked for.
const GIVEN: &str =
    r"\b[a-z]+-\d+|json v\d+|Added 1 consumer|\(action \d+\)|Scaled from \d+ to \d+ brokers";

struct Judge {
    claims: Vec<Regex>,
    given: Regex,
    unread: Regex,
    tally: Tally<&'static str>,
}

impl Judge {
    fn check(&self, text: &str, runs: &[Facts]) {
        let mut rest = self.given.replace_all(text, "id").into_owned();
        for (pattern, (name, holds)) in self.claims.iter().zip(CLAIMS) {
            for found in pattern.captures_iter(&rest) {
                assert!(holds(&found, runs), "{text:?} is false in {:?}: {runs:?}", &found[0]);
                self.tally.count(name);
            }
            rest = pattern.replace_all(&rest, "").into_owned();
        }
        assert!(!self.unread.is_match(&rest), "no claim reads {rest:?} of {text:?}: {runs:?}");
    }

    fn check_deck(&self, session: &Session) {
        for slide in show_all(session).unwrap() {
            let mut own = session.clone();
            own.seek_step(&slide.step);
            let (first, last) = (own.presented_actions().next().unwrap(), own.actions_started());
            let from = match &slide.step {
                Step { phase: Some(_), .. } => continue,
                Step { from: Some(_), .. } => {
                    // The title is about the end of the action, wherever the figure rests.
                    own.seek_action(last);
                    last - 1
                }
                step if has_costs(step) => first,
                _ => continue,
            };
            let others = slide.step.compare.iter().map(|other| {
                let mut run = session.compared(other).unwrap().finish().unwrap();
                run.follow(&own);
                run
            });
            let runs = Vec::from_iter(
                [own.clone()].into_iter().chain(others).map(|run| Facts::of(&run, from)),
            );
            let title = slide.title(English);
            self.check(&title, &runs);
            let mut export = orrery_pictures::walkthrough::export::Files::new("Deck", English);
            export.add(&slide);
            let (_, document) = export.finish().remove(0);
            assert!(document.replace('\\', "").contains(&title), "{title:?} is not in {document}");
        }
    }
}

fn acted(random: &mut Random, session: &Session) -> Session {
    let broker = random.one_of(&["kaas-1", "kaas-2"]);
    let edit = match random.below(8) {
        0 | 1 => kill(broker),
        2 => Edit::Stop(broker.into()),
        3 => Edit::AddBroker(None),
        4 => pin("billing", Some(broker)),
        5 => add_consumers("search", 1),
        6 => consumer("billing-2", Command::Stop { leaves: None }),
        _ => Edit::Recompute,
    };
    // A broker that is down can only be started, and a consumer that has stopped cannot stop.
    let job = [edit, Edit::Start(broker.into()), Edit::Recompute]
        .iter()
        .find_map(|edit| session.edit(edit).ok());
    after(&job.unwrap().finish().unwrap(), [])
}

fn redesigned(random: &mut Random, session: &Session) -> Session {
    let mut design = TimedDesign::default();
    let changes = [
        None,
        None,
        Some(("fallback", "by-id")),
        Some(("placement", "rendezvous")),
        Some(("divisor", "alive-count")),
    ];
    if let Some((rule, value)) = random.one_of(&changes) {
        design.set(rule, value).unwrap();
    }
    after(&session.redesign(design).unwrap().finish().unwrap(), [])
}

fn with_slides(mut session: Session) -> Session {
    let mut steps = session.walkthrough().to_vec();
    follow(&session, &mut steps);
    session.set_walkthrough(steps);
    session
}

#[test]
fn no_title_contradicts_its_run_before_or_after_sharing() {
    let judge = Judge {
        claims: CLAIMS.iter().map(|(pattern, _)| Regex::new(pattern).unwrap()).collect(),
        given: Regex::new(GIVEN).unwrap(),
        unread: Regex::new(r"\d|\b(no|none|nothing)\b").unwrap(),
        tally: Tally::new(&CLAIMS.map(|(name, _)| name)),
    };
    every_seed(24, |seed, _| {
        let (random, mut session) = (&mut Random::new(seed), example());
        for _ in 0..=random.below(3) {
            session = acted(random, &session);
            let count = session.actions_started();
            let headline = session.headline(None).unwrap().answer.conclusion.text();
            judge.check(&headline, &[Facts::of(&session, count - 1)]);
        }
        let sent = with_slides(redesigned(random, &session));
        judge.check_deck(&sent);
        let file = scenario::parse(&sent.to_scenario("Deck").unwrap()).unwrap();
        let received = Session::open(&file, None).unwrap().finish().unwrap();
        // The receiver can show the slides as they were stored, or let Present arrange them again.
        let changed = redesigned(random, &received);
        judge.check_deck(&changed);
        judge.check_deck(&with_slides(acted(random, &changed)));
    });
}
