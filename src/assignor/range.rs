//! `range`: per topic, neighbouring partitions to each member. Source: RangeAssignor.java of the clients and,
//! without racks, of the group coordinator.

use std::collections::BTreeMap;
use std::collections::VecDeque;

use super::Why;
use super::table::{Seat, Table};

/// `racks`: whether members should get partitions with a replica in their rack, as far as the shares allow.
pub(super) fn assign(table: &Table<'_>, racks: bool) -> Vec<Seat> {
    let line = table.by_instance();
    let readers = table.readers(&line).into_iter().enumerate();
    let mut shares: Vec<Share<'_>> = readers
        .map(|(topic, readers)| Share::new(table, topic, &line, readers))
        .collect();
    let mut seats = Vec::with_capacity(table.total);
    if racks && shares.iter().any(Share::racks_matter) {
        by_rack(&mut shares, &mut seats);
    }
    for share in &mut shares {
        for reader in 0..share.readers.len() {
            share.take(reader, false, &mut seats);
        }
    }
    seats
}

/// Topics with the same readers and as many partitions are dealt together, so that a member gets the same
/// numbers of all of them and can join them.
fn by_rack(shares: &mut [Share<'_>], seats: &mut Vec<Seat>) {
    let mut alike: BTreeMap<(Vec<usize>, usize), Vec<usize>> = BTreeMap::new();
    for (topic, share) in shares.iter().enumerate() {
        let mut readers = share.readers.iter();
        let has_racks = readers.any(|member| share.table.rack(*member).is_some());
        // Kafka counts the partitions only where a reader has a rack.
        let partitions = if has_racks { share.free.len() } else { 0 };
        alike
            .entry((share.readers.clone(), partitions))
            .or_default()
            .push(topic);
    }
    for ((readers, partitions), topics) in &alike {
        match topics.as_slice() {
            [topic] => {
                let share = &mut shares[*topic];
                if share.racks_matter() {
                    (0..readers.len()).for_each(|reader| share.take(reader, true, seats));
                }
            }
            topics => assign_co_partitioned(shares, topics, readers, *partitions, seats),
        }
    }
}

/// Gives a member the same number of all these topics at once, if all these partitions have a replica in its rack.
fn assign_co_partitioned(
    shares: &mut [Share<'_>],
    topics: &[usize],
    readers: &[usize],
    partitions: usize,
    seats: &mut Vec<Seat>,
) {
    let mut left: Vec<usize> = (0..readers.len()).collect();
    for number in 0..partitions {
        let fits = |reader: &usize| {
            topics.iter().all(|topic| {
                let share = &shares[*topic];
                share.room(*reader) > 0 && share.table.near(readers[*reader], share.first + number)
            })
        };
        let Some(at) = left.iter().position(fits) else {
            continue;
        };
        let reader = left[at];
        for topic in topics {
            let share = &mut shares[*topic];
            share.give(reader, share.first + number, Why::Rack, seats);
        }
        if topics.iter().all(|topic| shares[*topic].room(reader) == 0) {
            left.remove(at);
        }
    }
}

/// What is left of a topic.
struct Share<'t> {
    table: &'t Table<'t>,
    first: usize,
    /// Members that read it, in line.
    readers: Vec<usize>,
    free: VecDeque<usize>,
    /// What every reader gets.
    quota: usize,
    /// How many readers still get one more.
    extras: usize,
    /// What each reader has.
    has: Vec<usize>,
}

impl<'t> Share<'t> {
    fn new(table: &'t Table<'t>, topic: usize, line: &[usize], readers: Vec<usize>) -> Self {
        let row = &table.topics[topic];
        Self {
            table,
            first: row.first,
            free: row.places().collect(),
            quota: row.partitions / readers.len().max(1),
            extras: row.partitions % readers.len().max(1),
            has: vec![0; readers.len()],
            readers: readers.into_iter().map(|at| line[at]).collect(),
        }
    }

    fn racks_matter(&self) -> bool {
        let partitions = self.first..self.first + self.free.len();
        self.table
            .racks_matter(self.readers.iter().copied(), partitions)
    }

    /// How many more a reader may take.
    fn room(&self, reader: usize) -> usize {
        (self.quota + usize::from(self.extras > 0)).saturating_sub(self.has[reader])
    }

    fn take(&mut self, reader: usize, near: bool, seats: &mut Vec<Seat>) {
        let member = self.readers[reader];
        let free = self.free.iter().copied();
        let fitting = free.filter(|place| !near || self.table.near(member, *place));
        for place in fitting.take(self.room(reader)).collect::<Vec<_>>() {
            let why = if near {
                Why::Rack
            } else if self.has[reader] < self.quota {
                Why::Share
            } else {
                Why::Extra
            };
            self.give(reader, place, why, seats);
        }
    }

    fn give(&mut self, reader: usize, place: usize, why: Why, seats: &mut Vec<Seat>) {
        if let Ok(at) = self.free.binary_search(&place) {
            self.free.remove(at);
        }
        self.has[reader] += 1;
        self.extras -= usize::from(self.has[reader] > self.quota);
        seats.push(Seat {
            place,
            member: self.readers[reader],
            why,
        });
    }
}
