//! Reads from the words of the user's command what it does to the brokers of kaas.
//!
//! Only the calls of kubectl and Helm that a plan prints are known. Any other command may move every group.

use std::num::NonZeroU32;

use orrery_measure::answer::Source;
use orrery_measure::plan::{BrokerSelection, Change, ShutdownMode};
use orrery_model::base::names::split_number;
use orrery_model::base::sort::Sort;

use super::copy::ClusterCopy;

/// The options that take a value, and with which neither kubectl nor Helm changes other pods.
const NEUTRAL_WITH_VALUE: [&str; 7] = [
    "-n",
    "--namespace",
    "--context",
    "--kube-context",
    "--kubeconfig",
    "--timeout",
    "--grace-period",
];
/// Those without a value. Helm's `--force` replaces resources, and so is not among them.
const NEUTRAL: [(&str, &str); 5] = [
    ("kubectl", "--wait"),
    ("kubectl", "--force"),
    ("kubectl", "--now"),
    ("helm", "--wait"),
    ("helm", "--debug"),
];
/// The options with which Helm selects a chart.
const OF_CHART: [&str; 2] = ["--version", "--repo"];

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) enum Step {
    #[default]
    Unknown,
    /// Restarts the pods with these names.
    Restart(Vec<String>),
    /// Changes only `broker.replicaCount`.
    Scale {
        count: u8,
        /// The arguments that select the chart.
        chart: Vec<String>,
        /// Another version of the chart replaces every pod.
        is_installed_chart: bool,
    },
}

impl Step {
    pub fn of(words: &[String]) -> Self {
        Self::known(words).unwrap_or_default()
    }

    fn known(words: &[String]) -> Option<Self> {
        let (program, arguments) = words.split_first()?;
        let program = program.rsplit('/').next()?;
        let (mut operands, mut options) = (Vec::new(), Vec::new());
        let mut arguments = arguments.iter().map(String::as_str);
        while let Some(word) = arguments.next() {
            if !word.starts_with('-') {
                operands.push(word);
                continue;
            }
            let (name, value) =
                word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
            let has_value =
                name == "--set" || NEUTRAL_WITH_VALUE.contains(&name) || OF_CHART.contains(&name);
            let value = value.or_else(|| has_value.then(|| arguments.next()).flatten());
            if !NEUTRAL_WITH_VALUE.contains(&name) && !NEUTRAL.contains(&(program, name)) {
                options.push((name, value));
            }
        }
        let restart =
            |pods: &[&str]| Some(Self::Restart(pods.iter().map(ToString::to_string).collect()));
        match (program, &*operands, &*options) {
            ("kubectl", ["delete", "pod" | "pods" | "po", pods @ ..], []) => restart(pods),
            ("kubectl", ["delete", pods @ ..], []) => restart(
                &pods.iter().map(|pod| pod.strip_prefix("pod/")).collect::<Option<Vec<_>>>()?,
            ),
            ("helm", ["upgrade", _, chart], _) => Self::scaling(chart, options),
            _ => None,
        }
    }

    fn scaling(chart: &str, mut options: Vec<(&str, Option<&str>)>) -> Option<Self> {
        let mut chart = vec![chart.to_owned()];
        for (name, value) in options.extract_if(.., |(name, _)| OF_CHART.contains(name)) {
            chart.push(format!("{name}={}", value?));
        }
        options.order();
        let [("--reuse-values", None), ("--set", Some(value))] = *options else {
            return None;
        };
        Some(Self::Scale {
            count: value.strip_prefix("broker.replicaCount=")?.parse().ok()?,
            chart,
            is_installed_chart: false,
        })
    }

    /// The kaas brokers that it is known to restart.
    pub fn restarted(&self) -> Vec<String> {
        let Self::Restart(pods) = self else {
            return Vec::new();
        };
        Vec::from_iter(pods.iter().map(|pod| format!("kaas-{}", split_number(pod).1)))
    }

    /// The same step as the changes of a plan. `None` if that is unknown.
    pub fn changes(&self, copy: &ClusterCopy) -> Option<Vec<Change>> {
        let brokers = &copy.volume()?.accepted()?.brokers;
        match self {
            Self::Restart(pods) => {
                let Source::Kaas { stateful_set, release, .. } = copy.extras.source.as_ref()?
                else {
                    return None;
                };
                let set = stateful_set.clone().unwrap_or_else(|| format!("{release}-kaas"));
                let broker = |pod: &String| {
                    let id = format!("kaas{}", pod.strip_prefix(&set)?);
                    brokers.iter().any(|row| *row.id == *id).then_some(id)
                };
                Some(vec![Change::Restart {
                    batch: NonZeroU32::new(pods.len().try_into().ok()?)?,
                    restart: BrokerSelection::These(
                        pods.iter().map(broker).collect::<Option<_>>()?,
                    ),
                    how: ShutdownMode::default(),
                }])
            }
            Self::Scale { count, is_installed_chart: true, .. } => {
                let (count, id) = (usize::from(*count), |ordinal| format!("kaas-{ordinal}"));
                let added = (brokers.len()..count).map(|ordinal| Change::Add { add: id(ordinal) });
                let removed = (count..brokers.len())
                    .rev()
                    .map(|ordinal| Change::Remove { remove: id(ordinal) });
                Some(Vec::from_iter(added.chain(removed))).filter(|changes| !changes.is_empty())
            }
            Self::Scale { .. } | Self::Unknown => None,
        }
    }
}

/// The labels that a chart gives its `StatefulSet`, from the output of `helm show chart`.
pub(super) fn chart_labels(shown: &str) -> Option<String> {
    let field = |name| {
        let value = shown.lines().find_map(|line| line.strip_prefix(name))?;
        Some(value.trim().trim_matches('"'))
    };
    let version = field("version:")?.replace('+', "_");
    Some(format!("{}-{version} {}", field("name:")?, field("appVersion:")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step(line: &str) -> Step {
        Step::of(&Vec::from_iter(line.split(' ').map(str::to_owned)))
    }

    #[test]
    fn a_restart_is_known_by_its_pods() {
        for line in [
            "kubectl -n kafka --context=eu delete pod prod-kaas-1",
            "/bin/kubectl delete pod/prod-kaas-1 --grace-period 0 --force",
        ] {
            assert_eq!(step(line), Step::Restart(vec!["prod-kaas-1".to_owned()]), "{line}");
        }
    }

    #[test]
    fn a_scaling_is_known_with_its_chart() {
        let line = "helm -n kafka upgrade prod kaas/kaas --version 0.3.7 --set=broker.replicaCount=4 --reuse-values";
        let chart = vec!["kaas/kaas".to_owned(), "--version=0.3.7".to_owned()];
        assert_eq!(step(line), Step::Scale { count: 4, chart, is_installed_chart: false });
    }

    #[test]
    fn any_other_command_is_unknown() {
        for line in [
            "kubectl exec prod-kaas-1 -- rm /data/__cluster/assignment.json",
            "kubectl delete pod prod-kaas-1 --all",
            "./restart-all.sh prod-kaas-1",
            "sh -c ./restart sh prod-kaas-1",
            "helm upgrade prod chart --set broker.replicaCount=4",
            "helm upgrade prod chart --reuse-values --set broker.replicaCount=4,image.tag=2",
            "helm upgrade prod chart --reuse-values --set broker.replicaCount=4 -f values.yaml",
            "helm upgrade prod chart --reuse-values --set broker.replicaCount=4 --force",
            "helm upgrade prod chart --reuse-values --set broker.replicaCount=4 --force-replace",
        ] {
            assert_eq!(step(line), Step::Unknown, "{line}");
        }
    }

    #[test]
    fn the_version_of_a_dependency_is_not_that_of_the_chart() {
        let shown = "apiVersion: v2\nappVersion: \"0.3\"\ndependencies:\n- name: other\n  version: 9.0.0\nname: kaas\nversion: 0.1.0+a\n";
        assert_eq!(chart_labels(shown).as_deref(), Some("kaas-0.1.0_a 0.3"));
        assert_eq!(chart_labels(""), None);
    }
}
