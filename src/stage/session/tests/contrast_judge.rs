//! The headline of a comparison agrees with both simulations, under every faulty rule.

use orrery_measure::answer::value;
use orrery_model::client::State;
use orrery_model::protocol::design::faulty_variants;
use orrery_model::protocol::event::EventKind;
use orrery_session::Variation;
use orrery_testing::random::{Random, every_seed};

use crate::phrases::{Phrase, Reader, number};
use crate::simulated_states::Truth;
use crate::support::*;

const SAME: Phrase = " and kaas do not differ";
const DIFFERS: Phrase = " is {id} than kaas, with {text} instead of {text}";

/// What a simulation says at a session's position.
#[derive(Debug, PartialEq)]
struct Counts {
    moves: usize,
    busiest: usize,
    peak: usize,
    stale: usize,
    listed: usize,
    dropped: usize,
    waiting: usize,
    unserved: usize,
    unconsumed: usize,
    unconsumed_seconds: usize,
}

impl Counts {
    fn of(session: &Session) -> Self {
        let run = session.primary();
        let (truth, simulation) = (Truth::of(run), run.simulation());
        let (kaas, clients) = (simulation.system().kaas().unwrap(), simulation.clients());
        let (mut moves, mut dropped, mut stale, mut listed) = (0, 0, 0, 0);
        let busiest = |state: &crate::simulated_states::State, broker: &Arc<str>| {
            state.coordinators.values().filter(|own| own.as_ref() == Some(broker)).count()
        };
        let most = |state: &crate::simulated_states::State| {
            state.running.iter().map(|broker| busiest(state, broker)).max().unwrap_or_default()
        };
        let mut peak = 0;
        for (frame, state, moved) in truth.moves().take(run.position() as usize) {
            peak = peak.max(most(state));
            moves += moved;
            for event in run.playback().events_of(frame as u32) {
                if let EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. } =
                    event.what
                {
                    let coordinator = state.coordinators.get(event.group.as_ref().unwrap());
                    dropped += usize::from(coordinator == Some(&event.broker));
                }
            }
        }
        for broker in &truth.at(run).running {
            let is_foreign = |group: &str| kaas.coordinator(group) != Some(&**broker);
            stale += kaas.resident(broker).iter().filter(|id| is_foreign(id)).count();
            listed += kaas.list(broker).iter().filter(|id| is_foreign(id)).count();
        }
        let impact = simulation.impact();
        let partitions = impact.values().flat_map(|group| group.partitions.values());
        let ms: u64 = partitions.map(|partition| partition.unread_ms).sum();
        let states = clients.iter().map(|(_, consumer)| consumer.state());
        Self {
            moves,
            busiest: most(truth.at(run)),
            peak,
            stale,
            listed,
            dropped,
            waiting: states
                .filter(|state| matches!(state, State::Rediscovering | State::Rebalancing))
                .count(),
            unserved: truth.at(run).unserved(),
            unconsumed: impact.values().map(|group| group.partitions.len()).sum::<usize>()
                - clients.iter().map(|(_, own)| own.consumed().count()).sum::<usize>(),
            unconsumed_seconds: (ms as usize + 500) / 1000,
        }
    }
}

fn generated(random: &mut Random, mut session: Session) -> Session {
    for _ in 0..=random.below(3) {
        let broker = random.one_of(&["kaas-1", "kaas-2"]);
        let edit = match random.below(7) {
            0 | 1 => kill(broker),
            2 => Edit::Drain(broker.into()),
            3 => Edit::AddBroker(None),
            4 => pin("billing", Some(broker)),
            5 => add_consumers("search", 1),
            _ => Edit::Recompute,
        };
        // A broker that is down can only be started.
        let job = session.edit(&edit).or_else(|_| session.edit(&Edit::Start(broker.into())));
        session = after(&job.unwrap().finish().unwrap(), []);
    }
    session
}

/// The run under the real rules stands at the time of `until`.
fn check(
    reader: &Reader,
    session: &Session,
    until: &Session,
    (rule, variant): (&'static str, &'static str),
) {
    let mut real = session.vary(Variation::RealRules).unwrap().finish().unwrap();
    real.follow(until);
    let answer = session.contrast(&real, ["Faulty", "Real"].map(value::name)).answer;
    let (headline, both) = (answer.conclusion.text(), [session, &real].map(Counts::of));
    let place = format!("{headline}: {both:?}");
    let name = scenario::variant_name(rule, variant).text();
    let effect = headline.strip_prefix(&format!("“{name}”")).expect(&place);
    if reader.is(SAME, effect) {
        return assert_eq!(both[0], both[1], "{headline}");
    }
    let [rank, amount, instead] = reader.read(DIFFERS, effect).expect(&place);
    let [own, other] = both.map(|counts| {
        let symptoms = [
            ("on the busiest broker", counts.busiest),
            ("a peak of", counts.peak),
            ("listed stale", counts.listed),
            ("stale", counts.stale),
            ("wrongly swept", counts.dropped),
            ("waiting to join", counts.waiting),
            ("coordinator move", counts.moves),
            ("unable to commit", counts.unserved),
            ("still not read", counts.unconsumed),
            ("partition-seconds", counts.unconsumed_seconds),
        ];
        symptoms.into_iter().find(|(words, _)| amount.contains(words)).expect(&place).1
    });
    let said =
        [amount.trim_start_matches("a peak of ").split(' ').next().unwrap(), instead].map(number);
    assert!(said == [own, other] && own != other && (own > other) == (rank == "worse"), "{place}");
}

#[test]
fn no_comparison_of_rules_contradicts_its_simulations() {
    let reader = Reader::new(&[SAME, DIFFERS]);
    let variants = Vec::from_iter(faulty_variants());
    let groups = add_groups("billing search email orders", NewGroups::Consumers(1));
    let start = after(&Session::empty().unwrap(), [groups]);
    every_seed(30, |seed, _| {
        let (id, variant) = variants[seed as usize % variants.len()];
        let session = if (seed as usize) < variants.len() {
            after(&Session::demonstration(id, variant).unwrap(), [])
        } else {
            generated(&mut Random::new(seed), after(&start, [rule(id, variant)]))
        };
        check(&reader, &session, &session, (id, variant));
    });
    // No faulty rule changes only how the groups are spread.
    let spread = after(&example(), [rule("fallback", "by-id"), kill("kaas-1")]);
    for session in [after(&spread, [Edit::Start("kaas-1".into())]), spread] {
        check(&reader, &session, &session, ("fallback", "by-id"));
    }
    // Runs rarely differ in a cost alone, unless one of them is behind.
    let edits = [rule("sweep", "none"), consumer("billing-2", Command::Crash)];
    let crashed = after(&example(), edits);
    let mut behind = crashed.clone();
    behind.seek_phase(0);
    check(&reader, &crashed, &behind, ("sweep", "none"));
}
