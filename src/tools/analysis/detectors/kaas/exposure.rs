//! What the restart among a finding's steps needs: the groups whose consumers must stop, and the entries for `guard`.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use crate::detectors::kaas::list::Source;
use crate::ignore::Subject;
use crate::problem::Problem;

/// With more groups, a step describes them, because each finding would repeat the list.
const GROUPS_MAX: usize = 200;
/// With more entries, the line has none, and `guard` prints those that it needs.
const ENTRIES_MAX: usize = 12;

/// By the broker that restarts.
#[derive(Default)]
pub(super) struct Exposure(BTreeMap<Arc<str>, Restart>);

struct Restart {
    groups: Option<Arc<[String]>>,
    accepts: Vec<String>,
}

impl Exposure {
    pub fn of(findings: &[Problem], source: Source<'_>) -> Self {
        let brokers = findings.iter().filter_map(Problem::restarted_broker).into_set();
        let view = source.view.filter(|_| source.has_all_groups);
        let reusing = Vec::from_iter(findings.iter().filter(|one| one.kind.reuses_producer_ids()));
        let of_broker = |id: &Arc<str>| {
            let groups = source.groups.iter().map(|group| group.resolve(source.volume).id);
            let restart = Restart {
                groups: view.and_then(|view| exposed_groups(view, id, groups)).map(Arc::from),
                accepts: producer_ids_of_others(&reusing, id),
            };
            (id.clone(), restart)
        };
        Self(brokers.into_iter().map(of_broker).into_map())
    }

    pub fn added_to(&self, mut finding: Problem) -> Problem {
        if let Some(restart) = finding.restarted_broker().and_then(|id| self.0.get(id)) {
            finding.set_restart(restart.groups.clone(), restart.accepts.clone());
        }
        finding
    }
}

/// A broker reads only its own producer id file. The repair of another broker's file ends with that broker's restart,
/// so two of them would otherwise hold each other.
fn producer_ids_of_others(reusing: &[&Problem], broker: &str) -> Vec<String> {
    let others = reusing.iter().copied().filter(|one| one.broker() != Some(broker));
    let subjects = Vec::from_iter(others.flat_map(Problem::subjects).take(ENTRIES_MAX + 1));
    match subjects.len() <= ENTRIES_MAX {
        true => Vec::from_iter(subjects.iter().map(Subject::entry).into_set()),
        false => Vec::new(),
    }
}

/// The broker's own groups move away, and so do those of a broker that is not alive. A deleted pod can also leave the broker list,
/// which moves any group without a pin. `None` without any, or with too many.
fn exposed_groups<'v>(
    view: &View,
    broker: &str,
    groups: impl Iterator<Item = &'v str>,
) -> Option<Vec<String>> {
    let moves = |pinned: &str| pinned == broker || view.health(pinned) != Some(Health::Alive);
    let exposed = groups.filter(|id| view.entry(id).is_none_or(moves));
    let exposed = Vec::from_iter(exposed.take(GROUPS_MAX + 1).map(str::to_owned));
    (1..=GROUPS_MAX).contains(&exposed.len()).then_some(exposed)
}
