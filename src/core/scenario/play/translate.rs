//! Translates a scenario to the other system, with the same brokers, clients and failures.

use std::borrow::Cow;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::kaas::routing::OFFSETS_PARTITIONS;
use orrery_model::protocol::Elections;

use super::record::problem;
use crate::error::Path;
use crate::fields::is_foreign;
use crate::step::Action;
use crate::syntax::{self, Content};
use crate::value::{array, number, object, string, truth, without};
use crate::write::with_at;
use crate::written::{
    BrokerOrNull, ClusterCommand, ClusterStep, OffsetsPartitions, OneOrMany, PartitionSelection,
    WrittenStep,
};
use crate::{
    Flavor, ParseOptions, Scenario, ScenarioError, checked, is_touch_step, keys, touched_group,
};

/// A scenario translated to the other system.
#[derive(Clone, Debug, PartialEq)]
pub struct Translation {
    /// The translation.
    pub scenario: Scenario,
    /// Indexes of the steps without an equivalent. Expectations are always dropped and not listed.
    pub left_out: Vec<u32>,
}

/// Translates a scenario to the other system.
///
/// Automatic elections carry over. Without them, a killed Kafka broker loses its partitions after
/// [`ELECTED_AFTER_MS`] unless it has restarted, and a drained broker hands them over at once.
/// Settings, files and rule variants are dropped.
///
/// # Errors
/// A step refers to a dropped step, or no step has an equivalent.
pub fn translate(scenario: &Scenario) -> Result<Translation, ScenarioError> {
    let brokers_of_kaas = scenario.head.setup.brokers.iter().cycle();
    let mut translator = Translator {
        scenario,
        has_elections: has_elections(scenario),
        down: Vec::new(),
        leaders: brokers_of_kaas.take(usize_of(OFFSETS_PARTITIONS.get())).map(|id| &**id).collect(),
        steps: Vec::new(),
    };
    let mut left_out = Vec::new();
    for index in 0..scenario.steps.len() {
        if !translator.translate(index) {
            left_out.push(u32_of(index));
        }
    }
    let mut steps = translator.steps;
    if steps.is_empty() {
        let message = Message::new(keys::SCENARIO_TWIN_EMPTY);
        return Err(ScenarioError { problems: vec![problem(scenario, 0, message)] });
    }
    // The sort is stable, so steps of one millisecond keep their order.
    steps.order_by_key(|(one, _)| *one);
    let head = &scenario.head;
    let is_kafka = head.flavor == Flavor::Kafka;
    let [brokers, topics] = match is_kafka {
        true => [brokers(&head.kafka.brokers), topics(head.kafka.topics.iter())],
        false => [brokers(&head.setup.brokers), topics(head.setup.topics.iter().flatten())],
    };
    let mut fields = vec![
        ("scenario", number(1)),
        ("name", string(&*head.name)),
        ("title", string(&*head.title)),
        ("flavor", string(if is_kafka { "kaas" } else { "kafka" })),
        ("brokers", brokers),
        ("topics", topics),
    ];
    if is_kafka {
        fields.push(("version", string(head.setup.rules.version.as_str())));
        fields.push(("clock", string("auto")));
    }
    if has_elections(scenario) {
        fields.push(("elections", string("auto")));
    }
    fields.extend(head.seed.map(|seed| ("seed", number(seed))));
    fields.extend(head.is_recording.then(|| ("recording", truth(true))));
    fields.push(("steps", array(steps.into_iter().map(|(_, step)| step))));
    Ok(Translation { scenario: checked(&object(fields), ParseOptions::default())?, left_out })
}

/// Whether the head or a step switches automatic elections on.
fn has_elections(scenario: &Scenario) -> bool {
    let mut steps = scenario.steps.iter().map(|step| &step.source);
    scenario.head.setup.elections == Elections::Auto || steps.any(sets_automatic_elections)
}

fn sets_automatic_elections(step: &Json) -> bool {
    ClusterCommand::of(step) == Some(ClusterCommand::Elections)
        && ClusterStep::read(step).is_some_and(|step| step.is_automatic())
}

/// A step in the terms of a system, or `None` if that system needs none. A step without an
/// equivalent stays as it is. `is_other` says that the scenario was written for the other system;
/// the translation then always has automatic elections.
pub fn equivalent_step(step: &Json, flavor: Flavor, is_other: bool) -> Option<Cow<'_, Json>> {
    use ClusterCommand::{Demote, Drain, Elections, Isolate, Leader, Restart};
    let written = |step| WrittenStep::Cluster(step).into_json();
    Some(Cow::Owned(match (flavor, ClusterCommand::of(step)) {
        (Flavor::Kafka, Some(Drain)) => Demote.replacing(step),
        (Flavor::Kaas, Some(Demote)) => Drain.replacing(step),
        _ if !is_other => return Some(Cow::Borrowed(step)),
        (_, Some(Elections)) => return None,
        (_, Some(Restart | Isolate)) => without(step, &["config", "loadMs", "volume"]),
        (Flavor::Kaas, Some(Leader))
            if let Some(ClusterStep::Leader { from: Some(from), .. }) = ClusterStep::read(step) =>
        {
            written(ClusterStep::Drain(from.0.as_str().into()))
        }
        (Flavor::Kafka, _) if is_touch_step(step) => {
            written(ClusterStep::add_groups([touched_group(step)?]))
        }
        _ => return Some(Cow::Borrowed(step)),
    }))
}

struct Translator<'s> {
    scenario: &'s Scenario,
    has_elections: bool,
    /// Killed or drained brokers that have not restarted.
    down: Vec<String>,
    /// The leader of each offsets partition in Kafka.
    leaders: Vec<&'s str>,
    steps: Vec<(Millis, Json)>,
}

impl Translator<'_> {
    /// Translates one step. Returns false if it has no equivalent.
    fn translate(&mut self, index: usize) -> bool {
        let Some(step) = self.scenario.steps.get(index) else {
            return true;
        };
        let (at, source) = (step.at, &step.source);
        match &step.action {
            Action::Expect(_) | Action::Answer(_) => return true,
            Action::Client { .. } | Action::NetworkFault(_) | Action::Heal(_) => {}
            Action::Request(request)
                if !is_foreign(&request.rpc, self.scenario.head.flavor.other()) => {}
            Action::Cluster(_) | Action::Kafka(_) if self.has_elections => {
                return self.add_equivalent(at, source);
            }
            Action::Cluster(_) | Action::Kafka(_) => match ClusterStep::read(source) {
                Some(ClusterStep::Kill(on)) => {
                    let broker = on.broker.0.clone();
                    self.down.push(broker.clone());
                    self.add(at, ClusterStep::Kill(on));
                    if !self.restarts_in_time(index, &broker) {
                        self.hand_over(at + ELECTED_AFTER_MS, &broker);
                    }
                    return true;
                }
                Some(ClusterStep::Restart { broker, .. }) => {
                    self.down.retain(|down| *down != broker.0);
                    self.add(at, ClusterStep::restart(&broker.0));
                    return true;
                }
                Some(ClusterStep::Drain(on)) => {
                    self.down.push(on.broker.0.clone());
                    self.hand_over(at, &on.broker.0);
                    return true;
                }
                Some(ClusterStep::Leader { from: Some(from), .. }) => {
                    self.add(at, ClusterStep::Drain(from.0.as_str().into()));
                    return true;
                }
                // kaas fails over without an explicit step.
                Some(ClusterStep::Leader { .. }) => return !self.down.is_empty(),
                Some(
                    ClusterStep::Isolate { .. }
                    | ClusterStep::Rejoin(_)
                    | ClusterStep::CreateTopic { .. }
                    | ClusterStep::AddPartitions { .. }
                    | ClusterStep::DeleteTopic { .. }
                    | ClusterStep::AddGroups { .. }
                    | ClusterStep::RemoveGroups { .. },
                ) => {}
                _ => return false,
            },
            _ => return false,
        }
        // Expected responses and the volume are specific to one system.
        let step = without(source, &["response", "pending", "volume"]);
        self.steps.push((at, with_at(at, &step)));
        true
    }

    fn add_equivalent(&mut self, at: Millis, source: &Json) -> bool {
        let flavor = self.scenario.head.flavor.other();
        let Some(step) = equivalent_step(source, flavor, true) else {
            return true;
        };
        let parsed = syntax::step(&step, flavor, &Path::Root);
        let exists = parsed.is_ok_and(|parsed| !matches!(parsed.content, Content::OtherFlavor));
        self.steps.extend(exists.then(|| (at, with_at(at, &step))));
        exists
    }

    fn add(&mut self, at: Millis, step: ClusterStep) {
        self.steps.push((at, WrittenStep::from(step).at(at)));
    }

    /// Whether the broker restarts before its session expires.
    fn restarts_in_time(&self, killed: usize, broker: &str) -> bool {
        let later = self.scenario.steps.iter().skip(killed);
        let by = later.clone().next().map_or(0, |step| step.at + ELECTED_AFTER_MS);
        later.take_while(|step| step.at <= by).any(|step| {
            matches!(ClusterStep::read(&step.source), Some(ClusterStep::Restart { broker: id, .. }) if id.0 == broker)
        })
    }

    /// Moves the broker's offsets partitions to the next live broker. kaas needs no such step.
    fn hand_over(&mut self, at: Millis, broker: &str) {
        if self.scenario.head.flavor == Flavor::Kafka {
            return;
        }
        let all = &self.scenario.head.setup.brokers;
        let own = all.iter().position(|id| *id == broker).unwrap_or_default();
        let mut others = all.iter().cycle().skip(own + 1).take(all.len());
        let Some(next) = others.find(|id| !self.down.contains(id)) else {
            return;
        };
        let mut partitions = Vec::new();
        for (partition, leader) in self.leaders.iter_mut().enumerate() {
            if *leader == broker {
                *leader = next;
                partitions.push(u64_of(partition));
            }
        }
        // An earlier step has moved them.
        if partitions.is_empty() {
            return;
        }
        let partitions = PartitionSelection::These(OneOrMany::Many(partitions));
        let step = ClusterStep::Leader {
            partition: Some(OffsetsPartitions(partitions)),
            from: None,
            broker: BrokerOrNull(Some(next.clone())),
            load_ms: None,
        };
        self.add(at, step);
    }
}

fn brokers(ids: &[String]) -> Json {
    array(ids.iter().map(|id| string(&**id)))
}

fn topics<'t>(topics: impl Iterator<Item = (&'t String, &'t u32)>) -> Json {
    object(topics.map(|(topic, partitions)| (topic.clone(), number(partitions))))
}

/// `broker.session.timeout.ms`, after which Kafka's controller elects new leaders.
pub const ELECTED_AFTER_MS: Millis = 9_000;
