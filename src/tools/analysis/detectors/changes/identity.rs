//! Asks whether each broker has come back as the same broker: with the same settings in Kafka, and the same image in kaas.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::copy::{Extras, without_node_addresses};
use orrery_input::volume::Volume;
use orrery_measure::answer::{Step, System, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::sort::Sort;

use super::change;
use super::repairs::{awaits_election, of_brokers};
use crate::evidence::replicas::Replicas;
use crate::evidence::settings::{Settings, cuts_replicas};
use crate::ignore::Field;
use crate::problem::{Detail, Problem, Standing};
use crate::remedy::shared::{RESET_AND_REBUILD, RESET_RUNNING, RESET_STOPPED};
use crate::remedy::{Remedy, steps_of};
use crate::wording::{listed, listed_groups, unreachable_broker};
use crate::{keys, registry};

/// Their defaults are the version of the broker.
const OF_VERSION: [&str; 2] = ["inter.broker.protocol.version", "log.message.format.version"];

/// A release of Kafka adds or removes at least this many settings, and a person seldom does.
const UPGRADE_SETTINGS_MIN: usize = 5;

/// How Kafka prints a setting without a value.
const UNSET: &str = "null";

pub type FormerSettings<'a> = BTreeMap<u32, &'a Settings>;

/// Whether the settings of every running broker can be compared.
pub fn covers(old: &FormerSettings<'_>, running: &BTreeSet<u32>) -> bool {
    !old.is_empty() && running.iter().all(|id| old.contains_key(id))
}

/// Only the brokers that the second snapshot shows in sync are expected to answer.
pub fn of_kafka(old: &FormerSettings<'_>, extras: &Extras, replicas: &Replicas) -> Vec<Problem> {
    let (new, running) = (extras.broker_settings.as_ref(), &replicas.running);
    let (mut changed, mut others, mut unread) = (Vec::new(), BTreeSet::new(), Vec::new());
    for (id, former) in old.iter().filter(|(id, _)| running.contains(id)) {
        let Some(own) = new.and_then(|all| all.get(id)).filter(|own| !own.is_empty()) else {
            unread.push(*id);
            continue;
        };
        let sides = [*former, own];
        let mut names = former.keys().chain(own.keys()).into_set();
        names.retain(|name| former.get(*name) != own.get(*name));
        let of_version = of_version(&names, sides);
        for name in names.difference(&of_version) {
            let values = sides.map(|side| side.get(*name).map_or(UNSET, String::as_str));
            changed.push(((*name, values, cuts_replicas(name, sides)), *id));
        }
        others.extend(of_version);
    }
    // An answer has the steps of the first problem.
    changed.order_by_key(|((.., cuts), _)| !cuts);
    let changed = grouped(changed).into_iter().map(|((name, [was, value], cuts), brokers)| {
        let [old_ports, ports] = [was, value].map(|text| without_node_addresses(name, text));
        let is_taken = is_taken(name, [was, value], extras);
        let has_moved = old_ports != was && ports != value && !is_taken;
        let standing =
            if has_moved && old_ports == ports { Standing::Changed } else { Standing::Worse };
        Problem::of(registry::SETTING_CHANGED, standing, keys::WORSE_BROKER_SETTING_REASON)
            .with("field", &**name)
            .with("before", was)
            .with("after", value)
            .with("count", u32_of(brokers.len()))
            .with("items", listed(&brokers))
            .headed(keys::WORSE_BROKER_SETTING)
            .followed_by(cuts.then(|| keys::WORSE_REPLICAS_CUT.into()))
            .followed_by((has_moved && old_ports != ports).then(|| keys::WORSE_KEEP_ADDRESS.into()))
            .detailed(if cuts { Detail::CutReplicas } else { Detail::None })
            .about_each(Field::Setting, [&**name])
            .repaired_by(reset(brokers, cuts, replicas))
    });
    changed
        .chain(unanswered(unread, extras, replicas))
        .chain(change(registry::VERSION_CHANGED, keys::WORSE_OTHER_SETTINGS, Some(listed(others))))
        .collect()
}

/// Whether two brokers now have a listener's address that is new for one of them.
fn is_taken(name: &str, [was, value]: [&str; 2], extras: &Extras) -> bool {
    let brokers = extras.broker_settings.iter().flatten();
    let all = Vec::from_iter(brokers.filter_map(|(_, own)| own.get(name)));
    let mut new = value.split(',').filter(|item| !was.split(',').any(|old| old == *item));
    new.any(|item| all.iter().filter(|own| own.split(',').any(|other| other == item)).count() > 1)
}

/// The steps that put a setting back on these brokers.
fn reset(mut brokers: Vec<u32>, cuts: bool, replicas: &Replicas) -> Vec<Step> {
    brokers.order_by_key(|id| !awaits_election(*id, replicas));
    // If every broker has the value, none has whole replicas or is a better leader.
    let has_others = brokers.len() < replicas.running.len();
    match brokers.first() {
        Some(_) if has_others && cuts => of_brokers(RESET_AND_REBUILD, &brokers, true, replicas),
        Some(id) if has_others && awaits_election(*id, replicas) => {
            of_brokers(RESET_STOPPED, &brokers, false, replicas)
        }
        _ => steps_of(RESET_RUNNING),
    }
}

/// The running brokers whose settings the second snapshot lacks, or that its tools could not reach.
fn unanswered(mut ids: Vec<u32>, extras: &Extras, replicas: &Replicas) -> Option<Problem> {
    let unreachable = (extras.unreachable.iter()).filter(|(id, _)| replicas.running.contains(id));
    // The tool does not get to the brokers after one that does not answer.
    let was_asked = |id: &&u32| extras.broker_settings.iter().any(|all| all.contains_key(id));
    let silent = ids.iter().filter(was_asked).chain(unreachable.clone().map(|(id, _)| id));
    let silent = Vec::from_iter(silent.copied().into_set());
    let kind = registry::SETTINGS_UNREAD;
    let problem = if silent.is_empty() {
        Problem::of(kind, Standing::Unknown, keys::WORSE_SETTINGS_UNASKED)
            .repaired_by([Remedy::CompareAgain(System::Kafka).step()])
    } else {
        let addresses = unreachable.map(unreachable_broker);
        let steps = of_brokers(kind.steps, &silent, false, replicas);
        ids = silent;
        let mut problem = Problem::of(kind, Standing::Unknown, keys::WORSE_SETTINGS_UNREAD_REASON)
            .with("count", u32_of(ids.len()))
            .with("items", listed(&ids))
            .headed(keys::WORSE_SETTINGS_UNREAD)
            .repaired_by(steps);
        problem.message = addresses.reduce(then).unwrap_or(problem.message);
        problem
    };
    (!ids.is_empty()).then(|| problem.about_each(Field::Broker, ids.iter().map(u32::to_string)))
}

/// Those of the changed settings that an upgrade explains.
///
/// A broker lists every setting of its version. Kafka 4 shows that version in nothing else, so many that come or go count as an upgrade.
fn of_version<'n>(changed: &BTreeSet<&'n String>, sides: [&Settings; 2]) -> BTreeSet<&'n String> {
    let is_version = |name: &str| OF_VERSION.contains(&name);
    // These are listed only while someone has set them.
    let is_optional =
        |name: &str| name.starts_with("listener.name.") || name.ends_with(".throttled.rate");
    let mut names = changed.clone();
    names.retain(|name| {
        let comes_or_goes = !sides.iter().all(|side| side.contains_key(*name));
        is_version(name) || comes_or_goes && !is_optional(name) && !cuts_replicas(name, sides)
    });
    if names.len() < UPGRADE_SETTINGS_MIN && !names.iter().any(|name| is_version(name)) {
        names.clear();
    }
    names
}

/// The changed images. One version that the user has named for both sides does not show whether they are an upgrade.
pub fn of_kaas([old, new]: [&Extras; 2], after: &Volume) -> impl Iterator<Item = Problem> {
    let pods = new.pods.iter().flatten().filter_map(|(id, pod)| {
        let versions = (old.pods.as_ref()?.get(id)?.version.as_ref()?, pod.version.as_ref()?);
        (versions.0 != versions.1).then_some((versions, id))
    });
    let images = grouped(pods);
    let is_doubtful = !images.is_empty()
        && new.named_version().is_some()
        && new.named_version() == old.named_version();
    let files = after.hidden_by_upgrade().chain(&after.hidden_groups);
    let ids = files.filter(|_| is_doubtful).map(|file| &*file.group_id).into_set();
    let hidden = listed_groups(&ids).map(|items| {
        let kind = registry::UPGRADE_HIDES_OFFSETS;
        Problem::of(kind, Standing::Unknown, keys::UPGRADE_WARNING)
            .with("items", items)
            .about_each(Field::Group, ids)
    });
    let changed = images.into_iter().map(|((was, version), ids)| {
        Problem::of(registry::VERSION_CHANGED, Standing::Changed, keys::WORSE_IMAGE)
            .with("items", listed(ids))
            .with("before", &**was)
            .with("after", &**version)
    });
    changed.chain(hidden)
}
