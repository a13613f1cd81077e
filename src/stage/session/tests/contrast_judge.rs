//! The headline of a comparison agrees with both simulations, under every faulty rule.

use orrery_measure::answer::value;
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::client::State;
use orrery_model::protocol::event::EventKind;
use orrery_model::protocol::rules::faulty_variants;
use orrery_session::Variation;
use orrery_testing::random::{Random, every_seed};

use crate::phrases::{Phrase, Reader, number};
use crate::simulated_states::Truth;
use crate::support::*;

const SAME: Phrase = ": no difference so far";
const MOVED: Phrase = ": {n} {id} {id} instead of {id}";
const MOVES: Phrase = ": {n} {id} in the whole run instead of {id}";
const STALE: Phrase = ": {n} stale {id} instead of {id}";
const BUSIEST: Phrase = ": {n} {id} on the busiest broker instead of {id}";
const PEAK: Phrase = ": at most {n} {id} on one broker instead of {id}";
const LISTED: Phrase = ": {n} stale {id} listed instead of {id}";
const DROPPED: Phrase = ": {n} {text} own coordinator instead of {id}";
const WAITING: Phrase = ": {n} {id} waiting to join instead of {id}";
const COST: Phrase = " · {text}: {text} instead of {text}";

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
            unconsumed: impact.keys().map(|group| clients.unconsumed(group)).sum(),
            unconsumed_seconds: (ms as usize + 500) / 1000,
        }
    }
}

/// The sum of what the groups' charts count.
fn repeated(session: &Session) -> usize {
    let run = session.primary();
    let groups = run.simulation().impact().into_keys();
    let lags = groups.map(|group| Ownership::of(run.playback(), &group).lag(Workload::default()));
    lags.map(|lag| lag.repeated as usize).sum()
}

fn longest_pause_seconds(session: &Session) -> usize {
    let (run, mut longest) = (session.primary(), 0);
    for group in run.simulation().impact().keys() {
        let history = Ownership::of(run.playback(), group);
        let intervals = history.rows.iter().flat_map(|row| history.intervals(row));
        let gaps = intervals.filter(|interval| interval.consumption.is_interrupted());
        longest = gaps.map(|gap| gap.end - gap.start).fold(longest, u64::max);
    }
    (longest as usize + 500) / 1000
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
    let answer = session.contrast(&real, ["Faulty", "Real"].map(value::name));
    let (headline, both) = (answer.conclusion.text(), [session, &real].map(Counts::of));
    let place = format!("{headline}: {both:?}");
    let name = scenario::variant_name(rule, variant).text();
    let effect = headline.strip_prefix(&name).expect(&place);
    if reader.is(SAME, effect) {
        return assert_eq!(both[0], both[1], "{headline}");
    }
    let read = |phrase| reader.read(phrase, effect).map(|[own, _, other]| [own, other]);
    let moved = || reader.read(MOVED, effect).map(|[own, _, _, other]| [own, other]);
    let claims = [(session, &both[0]), (&real, &both[1])].map(|(session, counts)| {
        let symptoms = [
            (BUSIEST, counts.busiest),
            (PEAK, counts.peak),
            (STALE, counts.stale),
            (LISTED, counts.listed),
            (DROPPED, counts.dropped),
            (WAITING, counts.waiting),
            (MOVES, counts.moves),
        ];
        let symptom = symptoms.into_iter().find_map(|(phrase, count)| Some((read(phrase)?, count)));
        symptom.or_else(|| Some((moved()?, counts.moves))).or_else(|| {
            let [metric, own, other] = reader.read(COST, effect)?;
            let count = match metric {
                "Partition-seconds without a consumer" => counts.unconsumed_seconds,
                "Longest pause of a partition" => longest_pause_seconds(session),
                "Records processed twice" => repeated(session),
                "Partitions unconsumed at the end" => counts.unconsumed,
                _ => return None,
            };
            Some(([own, other], count))
        })
    });
    let [Some((said, own)), Some((_, other))] = claims else {
        panic!("no rule reads {place}");
    };
    let said = said.map(|text| number(&text.trim_end_matches(" s").replace("none", "0")));
    assert!(said == [own, other] && own != other, "{place}");
}

#[test]
fn no_comparison_of_rules_contradicts_its_simulations() {
    let reader =
        Reader::new(&[SAME, MOVED, MOVES, BUSIEST, PEAK, STALE, LISTED, DROPPED, WAITING, COST]);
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
