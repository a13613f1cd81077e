//! The files that must be repaired before a broker starts.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::Finding;
use super::catalog::*;
use crate::keys;

/// The sentences that name those files, by broker.
#[derive(Default)]
pub(crate) struct Preconditions {
    producer_ids: BTreeMap<String, Message>,
    /// Only for dead brokers. The advice about a damaged offsets file covers a running one.
    offsets: BTreeMap<String, Message>,
}

impl Preconditions {
    pub(super) fn of(findings: &[Finding], view: Option<&View>) -> Self {
        let mut all = Self::default();
        let mut offsets = BTreeMap::<&str, BTreeSet<(&str, &str)>>::new();
        for finding in findings {
            let reuses_ids = [
                PRODUCER_ID_BEYOND_BLOCK,
                PRODUCER_IDS_MISSING,
                PRODUCER_IDS_REFUSED,
            ];
            if is_any(finding, &reuses_ids) {
                let broker = finding.argument("broker").unwrap_or_default();
                let message = Message::new(keys::START_NEEDS_PRODUCER_IDS)
                    .with("broker", broker)
                    .with("path", format!("producer_ids/{broker}.json"))
                    .with("code", finding.code());
                all.producer_ids.insert(broker.to_owned(), message);
            } else if let (Some(view), Some(group)) = (view, group_without_offsets(finding)) {
                let brokers = [view.coordinator(group), view.home(group)];
                for broker in brokers.into_iter().flatten() {
                    if view.health(broker) == Some(Health::Dead) {
                        offsets
                            .entry(broker)
                            .or_default()
                            .insert((&finding.file, finding.code()));
                    }
                }
            }
        }
        for (broker, files) in offsets {
            let (path, code) = files.first().copied().unwrap_or_default();
            let message = Message::new(keys::START_NEEDS_OFFSETS)
                .with("broker", broker)
                .with("path", path)
                .with("count", u32_of(files.len() - 1))
                .with("code", code);
            all.offsets.insert(broker.to_owned(), message);
        }
        all
    }

    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.producer_ids.values().chain(self.offsets.values())
    }

    /// Puts them before advice that is to start or restart a broker.
    pub(super) fn added_to(&self, mut finding: Finding, view: Option<&View>) -> Finding {
        let repairs = if is_any(&finding, &[ENTRY_NAMES_DEAD_BROKER]) {
            let of =
                |all: &BTreeMap<String, Message>| all.get(finding.argument("broker")?).cloned();
            [&self.producer_ids, &self.offsets]
                .into_iter()
                .filter_map(of)
                .collect()
        } else if is_any(&finding, &[NO_BROKER_ALIVE]) {
            self.messages().cloned().collect()
        } else {
            let coordinator =
                group_without_offsets(&finding).and_then(|group| view?.coordinator(group));
            Vec::from_iter(
                coordinator
                    .and_then(|id| self.producer_ids.get(id))
                    .cloned(),
            )
        };
        finding.preconditions = repairs;
        finding
    }
}

/// The group of a finding that says that a coordinator cannot load its offsets.
fn group_without_offsets(finding: &Finding) -> Option<&str> {
    let group = finding.groups.first().map(String::as_str);
    group.filter(|_| is_any(finding, &[OFFSETS_FILE_REFUSED, OFFSETS_IN_OLD_SHAPE]))
}

fn is_any(finding: &Finding, kinds: &[&Kind]) -> bool {
    kinds.iter().any(|kind| kind.id == finding.kind.id)
}
