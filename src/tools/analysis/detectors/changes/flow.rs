//! Asks whether records still flow, in Kafka and in kaas.
//!
//! A partition *stands still* if it advances by at most a fifth of what its share of the topic predicts. The share is that of
//! the time before the step. If that is unknown or nothing, it is that of the whole log, so a stop from before the step shows too.
//!
//! | What stands still | Expected records | Result |
//! |---|---|---|
//! | All busy partitions of one leader | 50 together | Fails, and names the leader. It cannot tell for a single partition whose earlier pace is unknown |
//! | Partitions that kept step with most of their topic before the step | 50 together | Fails |
//! | Any other partition that advanced before the step | 10 | Is only named, because a producer may fill one batch after another |
//! | Most partitions, so that no sibling shows a pace, or over half of all writes (Kafka) | 100 together | Cannot tell, because the producers may have finished |
//!
//! A volume shows only commits. There, a partition with a single reader is only named, like a single group that stops.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::Message;

use super::{change, places};
use crate::evidence::LAG_MIN;
use crate::evidence::positions::{Position, Positions};
use crate::problem::{Problem, Standing};
use crate::wording::{listed, listed_groups, listed_partitions};
use crate::{keys, registry};

const DROP: u64 = 5;
const NAMED_MIN: u64 = 10;
const FAILED_MIN: u64 = 50;
/// Two partitions keep step if their advances differ by at most a tenth.
const STEP: u64 = 10;

/// The snapshots in the order of time. [`Evidence`](crate::evidence::Evidence) explains them.
pub struct Series<'c> {
    pub earlier: Option<Positions<'c>>,
    pub before: Positions<'c>,
    pub recent: Option<Positions<'c>>,
    pub after: Positions<'c>,
}

/// The records of a partition before the step, and in the time that is judged.
#[derive(Clone, Copy)]
struct Advance<'a> {
    topic: &'a str,
    index: u32,
    last: &'a Position,
    /// 0 if it is unknown.
    former: u64,
    /// What that pace predicts, if the snapshots have times.
    at_pace: Option<u64>,
    now: u64,
}

/// A partition that stands still.
struct Stop<'a> {
    advance: Advance<'a>,
    expected: u64,
    /// Whether it used to keep step with most of its topic.
    is_steady: bool,
}

/// The records of a topic whose pace before the step is known.
struct Writes<'a> {
    topic: &'a str,
    partitions: usize,
    expected: u64,
    now: u64,
}

impl<'a> Writes<'a> {
    fn of(partitions: &[Advance<'a>]) -> Option<Self> {
        let sum = |count: fn(&Advance<'_>) -> u64| {
            partitions.iter().map(count).fold(0, u64::saturating_add)
        };
        let writes = Self {
            topic: partitions.first()?.topic,
            partitions: partitions.len(),
            expected: sum(|one| one.at_pace.unwrap_or(0)),
            now: sum(|one| one.now),
        };
        (sum(|one| one.former) >= 2 * NAMED_MIN).then_some(writes)
    }

    const fn is_below(&self, [parts, whole]: [u64; 2]) -> bool {
        self.now < self.expected / whole * parts
    }
}

/// The partitions that stand still, by standing and by the leader that serves none of its own.
type Stopped = BTreeMap<(Standing, Option<String>), Places>;
type Places = BTreeSet<(Arc<str>, u32)>;

impl Series<'_> {
    /// The records since the step can hide a stop that began late, so the graver of the two periods counts.
    pub fn stopped_partitions(&self) -> Vec<Problem> {
        let periods =
            self.recent.iter().chain([&self.before]).map(|start| stopped(&self.advances(start)));
        let gravest = periods
            .filter(|found| !found.is_empty())
            .rev()
            .min_by_key(|found| found.keys().next().map(|(standing, _)| *standing));
        let problem = |((standing, leader), partitions): ((_, Option<String>), Places)| {
            let names = partitions.iter().map(|(topic, index)| (&**topic, *index));
            let stopped = names.clone().into_set();
            let readers = self.after.readers(|topic, index| stopped.contains(&(topic, index)));
            let readers = listed_groups(&readers)
                .map(|ids| Message::new(keys::WORSE_READERS).with("items", ids));
            let problem =
                Problem::of(registry::PARTITION_STOPPED, standing, keys::WORSE_STANDSTILL_REASON)
                    .with("count", u32_of(partitions.len()))
                    .with("items", listed_partitions(names));
            match leader {
                Some(id) => problem
                    .with_broker(&id)
                    .worded(keys::WORSE_LEADER_STANDSTILL_REASON)
                    .headed(keys::WORSE_LEADER_STANDSTILL),
                None => problem.headed(keys::WORSE_STANDSTILL),
            }
            .followed_by(readers)
            .about(places(&partitions))
        };
        gravest.into_iter().flatten().map(problem).collect()
    }

    /// The topics that get far fewer records than before the step. Only log ends show that, because consumers may have been stopped.
    pub fn slowed_writes(&self) -> Option<Problem> {
        let topics = self.advances(self.recent.as_ref().unwrap_or(&self.before));
        let mut busy = Vec::from_iter(topics.iter().filter_map(|own| Writes::of(own)));
        busy.retain(|one| one.expected >= FAILED_MIN);
        let all: usize = busy.iter().map(|one| one.partitions).sum();
        let below = |share| {
            let slow = Vec::from_iter(busy.iter().filter(|one| one.is_below(share)));
            let expected = slow.iter().map(|one| one.expected).fold(0, u64::saturating_add);
            let partitions: usize = slow.iter().map(|one| one.partitions).sum();
            let is_most = 2 * partitions > all && slow.len() >= busy.len().min(2);
            (expected >= LAG_MIN).then(|| (listed(slow.iter().map(|one| one.topic)), is_most))
        };
        let sum =
            |count: fn(&Writes<'_>) -> u64| busy.iter().map(count).fold(0, u64::saturating_add);
        let has_lost_most = sum(|one| one.now) < sum(|one| one.expected) / 2;
        let collapsed = |key, topics: String| {
            let problem = Problem::of(registry::WRITES_COLLAPSED, Standing::Unknown, key);
            Some(problem.with("items", topics).headed(keys::WORSE_WRITES_COLLAPSED))
        };
        match (below([1, DROP]), below([2, 3])) {
            (Some((topics, true)), _) => collapsed(keys::WORSE_WRITES, topics),
            (_, Some((topics, _))) if has_lost_most => collapsed(keys::WORSE_MOST_WRITES, topics),
            (Some((topics, false)), _) => {
                change(registry::WRITES_STOPPED, keys::WORSE_WRITES, Some(topics))
            }
            (None, Some((topics, true))) => {
                change(registry::WRITES_STOPPED, keys::WORSE_FEWER_WRITES, Some(topics))
            }
            _ => None,
        }
    }

    /// The topics that have all but stopped. That alone proves nothing, because their producers may have finished.
    pub fn stopped_topics(&self) -> BTreeSet<&str> {
        let topics = self.advances(self.recent.as_ref().unwrap_or(&self.before));
        let all = topics.iter().filter_map(|own| Writes::of(own));
        all.filter(|one| one.is_below([1, DROP])).map(|one| one.topic).into_set()
    }

    /// The partitions of each topic, from `start` to the last snapshot.
    fn advances(&self, start: &Positions<'_>) -> Vec<Vec<Advance<'_>>> {
        let times_ms = self
            .earlier
            .as_ref()
            .and_then(|earlier| self.before.ms_since(earlier))
            .zip(self.after.ms_since(start));
        let advance = |topic, index, last| {
            let former = self.earlier.as_ref().and_then(|earlier| {
                self.before.get(topic, index)?.checked_sub(earlier.get(topic, index)?)
            });
            let former = former.unwrap_or(0);
            let at_pace = times_ms
                .and_then(|(former_ms, ms)| former.saturating_mul(ms).checked_div(former_ms));
            let now = self.after.get(topic, index)?.checked_sub(start.get(topic, index)?)?;
            Some(Advance { topic, index, last, former, at_pace, now })
        };
        let topics = self.after.topics.iter();
        topics
            .map(|(topic, own)| {
                own.iter().filter_map(|(index, last)| advance(*topic, *index, last)).collect()
            })
            .collect()
    }
}

fn stopped(topics: &[Vec<Advance<'_>>]) -> Stopped {
    let (mut stops, mut serving) = (Vec::new(), BTreeSet::new());
    for partitions in topics {
        let siblings = Siblings::of(partitions);
        for advance in partitions {
            match siblings.stop(*advance) {
                Some(stop) => stops.push((advance.last.leader.as_ref(), stop)),
                None => serving.extend(advance.last.leader.as_ref().filter(|_| advance.now > 0)),
            }
        }
    }
    let is_paced = |stop: &Stop<'_>| {
        stop.is_steady && stop.advance.former > 0 && stop.advance.last.readers != Some(1)
    };
    // Under a quota, partitions take turns to stand still.
    let missing = stops
        .iter()
        .filter(|(_, stop)| is_paced(stop))
        .map(|(_, stop)| stop.expected)
        .fold(0, u64::saturating_add);
    let mut found = Stopped::new();
    for (leader, stops) in grouped(stops) {
        let proven =
            Vec::from_iter(stops.iter().filter(|stop| stop.advance.last.readers != Some(1)));
        let expected = proven.iter().map(|stop| stop.expected).fold(0, u64::saturating_add);
        let leader =
            leader.filter(|id| !serving.contains(id) && proven.iter().any(|stop| stop.is_steady));
        let of_leader = leader.map(|_| match &*proven {
            _ if expected < FAILED_MIN => Standing::Changed,
            [only] if only.advance.former == 0 => Standing::Unknown,
            _ => Standing::Worse,
        });
        for stop @ Stop { advance, .. } in &stops {
            let is_proven = is_paced(stop) && missing >= FAILED_MIN;
            let own = (advance.former > 0).then_some(if is_proven {
                Standing::Worse
            } else {
                Standing::Changed
            });
            if let Some(standing) = of_leader.or(own) {
                found
                    .entry((standing, leader.cloned()))
                    .or_default()
                    .insert((advance.topic.into(), advance.index));
            }
        }
    }
    found
}

/// The partitions of one topic.
struct Siblings {
    /// What each advanced before the step, and since, in ascending order.
    former: Vec<u64>,
    now: Vec<u64>,
    /// The log length of the middle one.
    usual_offset: u64,
    /// For each advance before the step, the largest one since. Both are above 0.
    moving: BTreeMap<u64, u64>,
    /// The entry of `moving` whose pace has risen most.
    fastest: Option<(u64, u64)>,
}

impl Siblings {
    fn of(all: &[Advance<'_>]) -> Self {
        let sorted = |count: fn(&Advance<'_>) -> u64| {
            let mut counts = Vec::from_iter(all.iter().map(count));
            counts.sort_unstable();
            counts
        };
        let mut moving = BTreeMap::new();
        for one in all.iter().filter(|one| one.former > 0 && one.now > 0) {
            let since = moving.entry(one.former).or_default();
            *since = one.now.max(*since);
        }
        let rise = |(then, since): &(u64, u64)| (u128::from(*since) << 64) / u128::from(*then);
        Self {
            former: sorted(|one| one.former),
            now: sorted(|one| one.now),
            usual_offset: middle(&sorted(|one| one.last.offset)),
            fastest: moving.iter().map(|(then, since)| (*then, *since)).max_by_key(rise),
            moving,
        }
    }

    fn stop<'a>(&self, advance: Advance<'a>) -> Option<Stop<'a>> {
        let Advance { former, at_pace, now, .. } = advance;
        let is_still = |expected: &u64| *expected >= NAMED_MIN && now <= expected / DROP;
        if former == 0 {
            let expected = Some(middle(&self.now)).filter(is_still)?;
            let is_steady =
                is_usual(&self.now, expected) && advance.last.offset >= self.usual_offset / 2;
            return is_steady.then_some(Stop { advance, expected, is_steady });
        }
        if at_pace.is_some_and(|count| !is_still(&count)) {
            return None;
        }
        // A burst in another partition predicts no more than the own earlier pace.
        let predicted = |(then, since): (u64, u64)| {
            (former.saturating_mul(since) / then).min(at_pace.unwrap_or(u64::MAX))
        };
        let peers =
            self.moving.range(former - former / STEP..=former.saturating_add(former / STEP));
        let of_peers = peers
            .map(|(then, since)| predicted((*then, *since)))
            .max()
            .filter(|count| is_still(count) && at_pace.is_some() && is_usual(&self.former, former));
        let expected = of_peers.or_else(|| self.fastest.map(predicted).filter(is_still))?;
        Some(Stop { advance, expected, is_steady: of_peers.is_some() })
    }
}

fn middle(sorted: &[u64]) -> u64 {
    sorted.get(sorted.len() / 2).copied().unwrap_or(0)
}

/// Whether most of the counts keep step with this one.
fn is_usual(sorted: &[u64], count: u64) -> bool {
    let peers = sorted.partition_point(|other| *other <= count.saturating_add(count / STEP))
        - sorted.partition_point(|other| *other < count - count / STEP);
    2 * peers > sorted.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The result for one topic, from the leader of each partition and its advances in two intervals of a minute.
    fn status(advances: &[(&str, u64, u64)]) -> Option<(Standing, Option<String>)> {
        let position = |&(leader, ..): &(&str, u64, u64)| Position {
            offset: 10_000,
            leader: Some(leader.into()),
            readers: None,
        };
        let positions = Vec::from_iter(advances.iter().map(position));
        let all = (0..).zip(advances).zip(&positions).map(|((index, &(_, former, now)), last)| {
            Advance { topic: "t", index, last, former, at_pace: Some(former), now }
        });
        stopped(&[all.collect()]).into_keys().next()
    }

    #[test]
    fn only_a_steady_partition_that_stops_beside_another_fails() {
        let standing = |advances: &[(u64, u64)]| {
            Some(
                status(&Vec::from_iter(advances.iter().map(|&(former, now)| ("1", former, now))))?
                    .0,
            )
        };
        assert_eq!(standing(&[(100, 5), (102, 99)]), Some(Standing::Worse));
        assert_eq!(standing(&[(100, 0), (40, 160)]), Some(Standing::Changed));
        assert_eq!(standing(&[(15, 0), (15, 17)]), Some(Standing::Changed));
        assert_eq!(standing(&[(30, 0), (30, 2), (30, 30)]), Some(Standing::Worse));
        // Two batches of one size have happened to go to these two partitions.
        assert_eq!(standing(&[(100, 0), (100, 100), (0, 100), (0, 0)]), Some(Standing::Changed));
        for harmless in [[(100, 0), (100, 0)], [(100, 100), (100, 9_000)], [(3, 0), (3, 4)]] {
            assert_eq!(standing(&harmless), None, "{harmless:?}");
        }
    }

    #[test]
    fn the_partitions_of_a_leader_count_together_even_if_they_stopped_before_the_step() {
        let of_leader = |standing| Some((standing, Some("3".into())));
        let others = [("1", 30, 30), ("2", 30, 30), ("2", 30, 31)];
        let with = |own: &[_]| status(&[own, &others].concat());
        assert_eq!(with(&[("3", 30, 0), ("3", 30, 0)]), of_leader(Standing::Worse));
        assert_eq!(with(&[("3", 0, 0), ("3", 0, 0)]), of_leader(Standing::Worse));
        assert_eq!(with(&[("3", 0, 0)]), of_leader(Standing::Changed));
        // A key without records is no outage while its leader serves others.
        assert_eq!(with(&[("3", 0, 0), ("3", 30, 30)]), None);
    }
}
