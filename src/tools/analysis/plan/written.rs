//! The steps of a plan as a user writes them, in the flags of `kaas-orrery plan` or in the page.

use orrery_input::list::split_names;
use serde_json::{Value, json};

/// One step flag and its value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WrittenStep {
    /// The name of the flag, such as `restart`.
    pub kind: String,
    /// Broker names, `all`, a count or `RULE=VARIANT`.
    pub value: String,
    /// How a restart stops brokers. Empty for the default.
    pub how: String,
    /// How many brokers restart together. Empty for the default.
    pub batch: String,
}

impl WrittenStep {
    /// A restart with the default settings.
    #[must_use]
    pub fn restart(brokers: &str) -> Self {
        Self { kind: "restart".to_owned(), value: brokers.to_owned(), ..Self::default() }
    }

    /// Whether the step is a restart.
    #[must_use]
    pub fn is_restart(&self) -> bool {
        self.kind == "restart"
    }

    /// Whether the step restarts every broker.
    #[must_use]
    pub fn restarts_all(&self) -> bool {
        self.is_restart() && self.value.trim().eq_ignore_ascii_case("all")
    }

    /// The names and values of a restart's settings, without defaults.
    #[must_use]
    pub fn settings(&self) -> Vec<(&'static str, &str)> {
        let mut all = vec![("how", self.how.trim()), ("batch", self.batch.trim())];
        all.retain(|(_, value)| self.is_restart() && !value.is_empty());
        all
    }

    /// The changes in the form of [`parse_changes`](super::parse_changes), which checks them.
    #[must_use]
    pub fn changes(&self) -> Vec<Value> {
        let value = self.value.trim();
        let mut ids = split_names(value);
        if ids.is_empty() {
            // Lets the parser report the missing name.
            ids.push("");
        }
        match self.kind.as_str() {
            "restart" => {
                let brokers = if self.restarts_all() { json!("all") } else { json!(ids) };
                let settings = self.settings().into_iter();
                let settings = settings.map(|(name, value)| (name, number_or_text(value)));
                vec![settings.chain([("restart", brokers)]).collect()]
            }
            "scale" => vec![json!({"scale": number_or_text(value)})],
            "rule" => {
                let (rule, variant) = value.split_once('=').unwrap_or((value, ""));
                vec![json!({"rule": rule, "variant": variant})]
            }
            kind => ids.iter().map(|id| json!({kind: id})).collect(),
        }
    }
}

/// The flags for the steps. Settings that all restarts share become `--how` and `--batch`.
#[must_use]
pub fn step_flags(steps: &[WrittenStep]) -> Vec<(&str, String)> {
    let restarts = || steps.iter().filter(|step| step.is_restart());
    let mut shared = restarts().next().map(WrittenStep::settings).unwrap_or_default();
    shared.retain(|setting| restarts().all(|step| step.settings().contains(setting)));
    let flags = steps.iter().map(|step| {
        let unshared = step.settings().into_iter().filter(|setting| !shared.contains(setting));
        let value = unshared.fold(step.value.trim().to_owned(), |text, (name, value)| {
            format!("{text}:{name}={value}")
        });
        (step.kind.as_str(), value)
    });
    flags.chain(shared.iter().map(|&(name, value)| (name, value.to_owned()))).collect()
}

/// Splits the value of `--restart`, `IDS[:how=MODE][:batch=N]`. Of repeated settings, the last counts.
#[must_use]
pub fn split_restart_flag(text: &str) -> (&str, Option<&str>, Option<&str>) {
    let (mut brokers, mut how, mut batch) = (text, None, None);
    for (colon, _) in text.rmatch_indices(':') {
        let (before, setting) = brokers.split_at_checked(colon).unwrap_or_default();
        match setting.split_once('=') {
            Some((":how", value)) => how = how.or(Some(value)),
            Some((":batch", value)) => batch = batch.or(Some(value)),
            _ => continue,
        }
        brokers = before;
    }
    (brokers, how, batch)
}

/// The JSON value of a numeric setting. Anything else stays text, for the parser to reject.
#[must_use]
pub fn number_or_text(text: &str) -> Value {
    text.trim().parse::<u32>().map_or_else(|_| text.into(), Value::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn restart_flags_are_read_as_they_are_written() {
        let step = |brokers, how: &str, batch: &str| WrittenStep {
            how: how.to_owned(),
            batch: batch.to_owned(),
            ..WrittenStep::restart(brokers)
        };
        let steps = [step("kaas-0.kaas:9092,kaas-1", "kill", "2"), step("all", "", "")];
        let flags = step_flags(&steps);
        assert_eq!(
            Vec::from_iter(flags.iter().map(|(_, text)| split_restart_flag(text))),
            [("kaas-0.kaas:9092,kaas-1", Some("kill"), Some("2")), ("all", None, None)]
        );
        assert_eq!(split_restart_flag("a:how=kill:batch=:how=x:y"), ("a", Some("x:y"), Some("")));
    }
}
