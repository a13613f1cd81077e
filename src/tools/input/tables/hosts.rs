//! Masks the hosts in the rows of tables.

use std::collections::BTreeMap;

use orrery_model::base::sort::Sort;

use super::columns::{Row, ends_in_uuid};
use super::header::Column;

/// A mask has the length and the punctuation of its host, so that the row is read as before.
#[derive(Default)]
pub(crate) struct HostMasks {
    /// The number of each host that is part of a member id.
    owners: BTreeMap<String, usize>,
}

impl HostMasks {
    /// The line without the hosts of its consumer and its coordinator.
    pub(super) fn row(&mut self, line: &str, row: &Row<'_>) -> String {
        let cells = row.0.iter().filter(|(column, _)| *column == Column::Host);
        let mut hosts = Vec::from_iter(cells.map(|(_, host)| (*host, 0)));
        hosts.extend(row.0.windows(2).find_map(|cells| match cells {
            [(Column::Other, address), (Column::CoordinatorId, _)] => Some((*address, 0)),
            _ => None,
        }));
        // Before Kafka 0.10.2, a member id is the client or group id, an underscore and the host.
        if row.cell(Column::Host).is_none()
            && let Some(id) = row.cell(Column::Member).filter(|id| !ends_in_uuid(id))
            && let Some((_, host)) = id.split_once('_')
        {
            let next = self.owners.len();
            hosts.push((host, *self.owners.entry(host.to_owned()).or_insert(next)));
        }
        let mut masked = line.to_owned();
        // A mask can have fewer bytes than its host, so the last one is replaced first.
        hosts.order_by_key(|(host, _)| host.as_ptr());
        for (host, number) in hosts.into_iter().rev() {
            let start = host.as_ptr().addr().wrapping_sub(line.as_ptr().addr());
            let range = start..start.saturating_add(host.len());
            if line.get(range.clone()).is_some() {
                masked.replace_range(range, &mask(host, number));
            }
        }
        masked
    }

    /// Like [`Self::row`], for a row whose columns are guessed. Other tools print the host after the client id.
    pub(super) fn guessed_row(&mut self, line: &str, mut row: Row<'_>) -> String {
        let has_slash = row.cell(Column::Host).is_some_and(|id| id.contains('/'));
        for (column, _) in &mut row.0 {
            if *column == Column::Client && !has_slash {
                *column = Column::Host;
            }
        }
        self.row(line, &row)
    }
}

/// Writes `number` over the letters and digits of `host`, with `x` as its zero.
fn mask(host: &str, mut number: usize) -> String {
    const DIGITS: &str = "xabcdefghijklmnopqrstuvwyz";
    let mut next_digit = || {
        let digit = DIGITS.chars().nth(number % DIGITS.len());
        number /= DIGITS.len();
        digit
    };
    host.chars()
        .filter_map(|ch| match ch.is_alphanumeric() {
            true => next_digit(),
            false => Some(ch),
        })
        .collect()
}
