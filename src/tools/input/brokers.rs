//! Resolves broker names as operators type them. The pod of broker `kaas-1` is `<release>-kaas-1`.

use orrery_model::base::error::ModelError;
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::names::split_number;

use crate::keys;
use crate::list::split_names;

/// Finds the broker that `name` means: its id in any letter case, its pod, or its pod's DNS name.
///
/// # Errors
/// No broker matches, or several do.
pub fn resolve_broker(name: &str, known: &[&str]) -> Result<String, ModelError> {
    let pod = pod_name(name);
    let tests: [&dyn Fn(&str) -> bool; 4] = [
        &|id| id == name,
        &|id| id.eq_ignore_ascii_case(name.trim()),
        &|id| id.eq_ignore_ascii_case(&pod),
        &|id| broker_of_pod(&pod) == Some(id) || broker_of_pod(id) == Some(&pod),
    ];
    let found = tests.into_iter().find_map(|test| {
        let mut ids = known.iter().copied().filter(|id| test(id));
        ids.next().filter(|first| ids.all(|other| other == *first))
    });
    found.map(str::to_owned).ok_or_else(|| ModelError::UnknownBroker {
        broker: name.to_owned(),
        known: known.iter().copied().map(str::to_owned).collect(),
    })
}

/// The id of a broker to add, spelled like those of the known brokers.
///
/// # Errors
/// The name is a number, which probably is meant as a count.
pub fn new_broker(name: &str, known: &[&str]) -> Result<String, Message> {
    if let Ok(id) = resolve_broker(name, known) {
        return Ok(id);
    }
    let pod = pod_name(name);
    let has_known_stem =
        |id: &&str| known.iter().any(|other| split_number(other).0 == split_number(id).0);
    let mut readings = [name, &pod].into_iter().chain(broker_of_pod(&pod));
    match readings.find(has_known_stem) {
        Some(id) => Ok(id.to_owned()),
        None if name.trim().parse::<u64>().is_ok() => {
            Err(Message::new(keys::BROKER_IS_A_NUMBER).with("number", name))
        }
        None => Ok(name.to_owned()),
    }
}

/// Parses a list of broker ids. A single positive number is a count of brokers from `kaas-0`.
///
/// # Errors
/// The count exceeds [`BROKERS_MAX`].
pub fn parse_brokers(text: &str) -> Result<Vec<String>, ModelError> {
    if let Ok(count @ 1..) = text.trim().parse::<u64>() {
        within("brokers", count, BROKERS_MAX.into())?;
        return Ok((0..count).map(|ordinal| format!("{ID_PREFIX}{ordinal}")).collect());
    }
    Ok(split_names(text).into_iter().map(str::to_owned).collect())
}

/// Reduces `pod/NAME` and `NAME.service.namespace:port` to the name in lower case.
pub fn pod_name(name: &str) -> String {
    let host = name.trim().rsplit('/').next().unwrap_or_default();
    host.split(['.', ':']).next().unwrap_or_default().to_lowercase()
}

/// `kaas-N` of `<release>-kaas-N`.
fn broker_of_pod(pod: &str) -> Option<&str> {
    let release = split_number(pod).0.strip_suffix(ID_PREFIX)?;
    pod.get(release.len()..).filter(|_| release.ends_with('-'))
}

const ID_PREFIX: &str = "kaas-";
