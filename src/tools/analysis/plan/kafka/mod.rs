//! Plans broker changes in Apache Kafka, from the replicas and ISRs in its admin tables.

mod acceptance;
mod availability;
mod facts;
mod failover;
mod foreseen;
mod leadership;
mod quorum;
mod steps;

use orrery_model::sim::Uninterrupted;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::{Tables, UNNAMED_GROUP};
use orrery_measure::arguments::ArgumentError;
use orrery_measure::plan::impact::Impact;
use orrery_measure::plan::{Active, Load, Plan, PlanStep};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::{Handover, Move};
use orrery_model::kafka::rules;
use orrery_model::protocol::rules::RuleId;
use orrery_model::sim::{Progress, complete};

use self::availability::{Cause, FailureSeverity};
use self::failover::Estimates;
use self::leadership::Leadership;
use self::quorum::QuorumLoss;
use self::steps::Step;
use super::changes::changes_for_brokers;
use super::decision::{has_only_restarts, has_restart};
use super::{AnsweredRollout, PlanOptions, Rollout};
use crate::detectors::kafka::{Input, controllers, replication};
use crate::evidence::controllers::Controllers;
use crate::evidence::replicas::{Replicas, readers};
use crate::evidence::{Snapshot, tally};
use crate::ignore::{Ignore, Subject};
use crate::tables::unseen;
use crate::volume::Problem;
use crate::{detectors, keys, registry};

pub use self::availability::Unavailable;
pub(super) use self::leadership::Action;

/// Valid changes of a described Kafka cluster.
pub struct KafkaPlanner<'t> {
    tables: &'t Tables,
    steps: Vec<Step>,
    has_restart: bool,
    has_only_restarts: bool,
    replicas: Replicas,
    /// See [`replication::exempt_replicas`].
    stuck: Vec<Vec<u32>>,
    extras: Extras,
    /// The problems before the first step.
    problems: Vec<Problem>,
    /// The replicas that keep a restart from beginning now.
    holds: Vec<Subject>,
    /// The controller quorum, or `None` if the copy does not show it.
    controllers: Option<Controllers>,
    quorum_loss: Option<QuorumLoss>,
    /// What a go does not cover.
    unseen: Vec<Message>,
    /// The conditions that the user has accepted.
    accepted: BTreeSet<Subject>,
}

struct PlannedGroup {
    id: Arc<str>,
    /// The index of its offsets partition.
    partition: usize,
    /// 0 for an inactive group.
    consumers: u32,
    /// The number of partitions that it consumes, or 0 if that is unknown.
    consumed: u64,
}

/// A plan, and what it does to partitions. That is known even if the groups are not.
struct Prediction {
    plan: Plan,
    /// The offsets partitions that change leader.
    moved: BTreeSet<u32>,
    /// The most offsets partitions that cannot be written after any step.
    unwritable: u32,
    /// For each step, the partitions of any topic that the step makes unavailable.
    unavailable: Vec<Vec<Unavailable>>,
    /// Why the partitions fail that make the plan a no-go.
    causes: BTreeSet<Cause>,
    /// The groups that read the [`Self::worst`] topics.
    readers: Vec<String>,
}

impl<'t> KafkaPlanner<'t> {
    /// Checks changes in the form of [`parse_changes`](super::parse_changes).
    ///
    /// # Errors
    /// The offsets topic is not described in full, or a change is invalid or applies only to kaas.
    pub fn new(tables: &'t Tables, changes: &Json) -> Result<Self, ArgumentError> {
        Self::of_copy(tables, &Extras::default(), changes, &mut Ignore::default())
    }

    /// Like [`Self::new`], with the other topics that the copy describes.
    pub fn of_copy(
        tables: &'t Tables,
        extras: &Extras,
        changes: &Json,
        ignore: &mut Ignore,
    ) -> Result<Self, ArgumentError> {
        let topic = tables.offsets_topic.as_ref();
        let topic = topic.ok_or_else(|| Message::new(keys::TABLES_PLAN_NEEDS_TOPIC))?;
        if let Some(gap) = topic.gap() {
            return Err(gap.into());
        }
        let replicas = Replicas::of(tables, extras);
        let mut brokers = replicas.brokers.iter().map(u32::to_string).into_set();
        let changes = changes_for_brokers(changes, &mut brokers)?;
        let leader = Controllers::of(extras).map(|all| all.leader);
        let steps = steps::expand(Leadership::of(tables, &replicas, &[], 0), &changes, leader)?;
        let input = Input { whole: tables, judged: tables, extras, replicas: &replicas };
        let mut problems = detectors::kafka::all(input, ignore);
        // No leader moves without a quorum, so a plan cannot ignore its loss.
        problems.retain(|one| one.kind != registry::QUORUM_LOST);
        problems.splice(
            ..0,
            controllers::findings(input, &mut Ignore::default())
                .into_iter()
                .filter(|one| one.kind == registry::QUORUM_LOST),
        );
        Ok(Self {
            accepted: acceptance::accepted_conditions(&replicas, ignore),
            tables,
            extras: extras.clone(),
            controllers: Controllers::of(extras),
            quorum_loss: Controllers::of(extras).and_then(|before| {
                QuorumLoss::find(&before, &steps, |id| ignore.covers(&controllers::subject(id)))
            }),

            unseen: unseen::all(tables, extras),
            steps,
            has_restart: has_restart(&changes),
            has_only_restarts: has_only_restarts(&changes),
            stuck: replication::exempt_replicas(&replicas, ignore),
            holds: replication::holds(&problems, ignore),
            problems,
            replicas,
        })
    }

    /// Computes the plan. Kafka has no rule variants, and restart orders are not compared.
    ///
    /// # Errors
    /// Consumers with these settings do not recover from a failover.
    pub fn rollout(&self, options: &PlanOptions, redact: bool) -> Result<Rollout, ModelError> {
        Ok(complete(self.answered(options, redact, &Uninterrupted))?.rollout)
    }

    /// Like [`Self::rollout`], with the answer. It can be suspended or cancelled at each step.
    ///
    /// # Errors
    /// Also those of `progress`.
    pub async fn answered<P: Progress>(
        &self,
        options: &PlanOptions,
        redact: bool,
        progress: &P,
    ) -> Result<AnsweredRollout, P::Error> {
        let mut prediction = self.simulate(options, progress).await?;
        let facts = self.facts(&prediction, options, redact);
        let mut problems = Cow::Borrowed(&self.problems);
        if redact {
            let [(tables, extras)] = Tables::redacted_copies([(self.tables, &self.extras)]);
            problems = Cow::Owned(detectors::of_snapshot(
                Snapshot::of_tables(&tables, &extras),
                &mut Ignore::default(),
            ));
            let plan = &mut prediction.plan;
            let mut pseudonym = self.tables.group_pseudonyms();
            let steps = plan.steps.iter_mut().flat_map(|step| &mut step.moved);
            for moved in steps.chain(&mut plan.moved) {
                moved.group_id = pseudonym(&moved.group_id).into();
            }
            prediction.readers.iter_mut().for_each(|id| *id = pseudonym(id));
            let mut pseudonym = self.tables.topic_pseudonyms();
            for one in prediction.unavailable.iter_mut().flatten() {
                one.topic = pseudonym(&one.topic).into();
            }
        }
        let mut judged = self.judge(&prediction, &facts, &problems);
        let culprits = &mut judged.situation.culprits;
        *culprits = if redact { Vec::new() } else { self.acceptable(std::mem::take(culprits)) };
        let rollout = Rollout::of(prediction.plan, &options.consumers);
        Ok(AnsweredRollout {
            unavailable: prediction.unavailable,
            ..AnsweredRollout::new(rollout, &facts, judged)
        })
    }

    async fn simulate<P: Progress>(
        &self,
        options: &PlanOptions,
        progress: &P,
    ) -> Result<Prediction, P::Error> {
        let actions = self.steps.iter().map(|step| step.action);
        let estimates = Estimates::simulate(actions, &options.consumers, progress).await?;
        let groups = self.groups(options);
        let [start, mut all] = [self.tables.partitions().len(), usize::MAX]
            .map(|count| Leadership::of(self.tables, &self.replicas, &self.stuck, count));
        let mut prediction = Prediction::new(&start, &groups);
        let mut state = start.clone();
        for step in &self.steps {
            progress.step().await?;
            let before = state.clone();
            state.apply(step.action, &step.brokers);
            prediction.add(step, [&before, &state], &groups, &estimates);
            let worse = availability::apply(step, &mut all, &self.replicas);
            (prediction.causes).extend(availability::causes(&all, &self.replicas, &worse));
            prediction.unavailable.push(worse);
        }
        prediction.readers = readers(self.tables, &prediction.worst().1);
        let plan = &mut prediction.plan;
        let touched = plan.steps.iter().flat_map(|step| &step.moved).map(|moved| &moved.group_id);
        plan.touched = u32_of(touched.into_set().len());
        plan.moved = moves(&handovers(&start, &state), &groups).map(|(_, moved)| moved).collect();
        Ok(prediction)
    }

    /// A group is active unless a table shows that it is empty and the options do not name it.
    fn groups(&self, options: &PlanOptions) -> Vec<PlannedGroup> {
        let listed: BTreeSet<&str> = match &options.active {
            Active::These(ids) => ids.iter().map(|id| &**id).into_set(),
            _ => BTreeSet::new(),
        };
        let mut ids = listed.clone();
        ids.extend(self.tables.groups.keys().map(String::as_str));
        ids.remove(UNNAMED_GROUP);
        let planned = |id: &str| {
            let group = self.tables.groups.get(id);
            let is_declared_active = options.active == Active::All || listed.contains(id);
            let members = group.and_then(|group| group.known_members());
            let members = members.filter(|count| *count > 0 || !is_declared_active);
            let topics = group.into_iter().flat_map(|group| group.consumed_topics().into_values());
            PlannedGroup {
                id: id.into(),
                partition: usize_of(self.tables.partition_of(id)),
                consumers: members.unwrap_or(options.consumers.count),
                consumed: topics
                    .reduce(u32::saturating_add)
                    .unwrap_or(options.consumers.partitions)
                    .into(),
            }
        };
        ids.into_iter().map(planned).collect()
    }
}

impl Prediction {
    fn new(start: &Leadership, groups: &[PlannedGroup]) -> Self {
        let active = groups.iter().filter(|group| group.consumers > 0).count();
        Self {
            plan: Plan {
                assumption: Message::new(keys::TABLES_PLAN_ACTIVE).with("count", u32_of(active)),
                groups: u32_of(groups.len()),
                moved: Vec::new(),
                steps: Vec::new(),
                moves: 0,
                touched: 0,
                load: loads(start, groups),
                bill: Impact::default(),
            },
            moved: BTreeSet::new(),
            unwritable: 0,
            unavailable: Vec::new(),
            causes: BTreeSet::new(),
            readers: Vec::new(),
        }
    }

    /// Whether groups wait for an unknown time.
    const fn has_outage(&self) -> bool {
        self.unwritable > 0 || !self.readers.is_empty()
    }

    /// The worst effect that an unavailable partition has on the decision, and the topics with such a partition.
    fn worst(&self) -> (FailureSeverity, BTreeSet<&str>) {
        let all = self.unavailable.iter().flatten();
        let all = all.filter(|one| one.severity > FailureSeverity::None);
        let worst = all.clone().map(|one| one.severity).fold(FailureSeverity::None, Ord::max);
        let topics = all.filter(|one| one.severity == worst).map(|one| &*one.topic);
        (worst, topics.into_set())
    }

    fn add(
        &mut self,
        step: &Step,
        [before, after]: [&Leadership; 2],
        groups: &[PlannedGroup],
        estimates: &Estimates,
    ) {
        let handovers = handovers(before, after);
        let (mut bill, mut moved) = (Impact::default(), Vec::new());
        let is_served = |group: &PlannedGroup| {
            after.partitions.get(group.partition).is_some_and(|row| !row.is_unwritable())
        };
        for (group, group_move) in moves(&handovers, groups) {
            if group.consumers > 0 && is_served(group) {
                estimates.charge(step.action, group, &mut bill);
                estimates.charge(step.action, group, &mut self.plan.bill);
            }
            moved.push(group_move);
        }
        // An outage lasts for an unknown time, which must not read as zero.
        let stopped =
            u32_of(groups.iter().filter(|group| group.consumers > 0 && !is_served(group)).count());
        bill.unmeasured_rebalances += stopped;
        self.plan.bill.unmeasured_rebalances += stopped;
        let unwritable = after.partitions.iter().filter(|row| row.is_unwritable());
        self.unwritable = self.unwritable.max(u32_of(unwritable.count()));
        self.moved.extend(handovers.keys().copied().map(u32_of));
        self.plan.moves += u32_of(moved.len());
        let (code, action) = step.describe();
        self.plan.steps.push(PlanStep {
            code,
            action,
            brokers: step.brokers.iter().map(u32::to_string).collect(),
            version: None,
            moved,
            unserved: u32_of(groups.iter().filter(|group| !is_served(group)).count()),
            load: loads(after, groups),
            bill,
        });
    }
}

/// The changes of leader, by partition.
fn handovers(before: &Leadership, after: &Leadership) -> BTreeMap<usize, Arc<Handover>> {
    let pairs = before.partitions.iter().zip(&after.partitions);
    let changed = pairs.filter(|(old, new)| old.leader != new.leader).map(|(old, new)| {
        let (key, rule) = match new.leader {
            None => (keys::TABLES_MOVE_OFFLINE, rules::ELECTION),
            Some(id) if new.replicas.first() == Some(&id) => {
                (keys::TABLES_MOVE_PREFERRED, rules::PREFERRED_LEADER)
            }
            Some(_) => (keys::TABLES_MOVE_ELECTED, rules::ELECTION),
        };
        let handover = Handover {
            from: old.leader.map(|id| id.to_string().into()),
            to: new.leader.map(|id| id.to_string().into()),
            tier: None,
            reason: Message::new(key).with("partition", new.index),
            rule: RuleId::Coordinator(rule),
        };
        (usize_of(new.index), Arc::new(handover))
    });
    changed.into_map()
}

fn moves<'g>(
    handovers: &BTreeMap<usize, Arc<Handover>>,
    groups: &'g [PlannedGroup],
) -> impl Iterator<Item = (&'g PlannedGroup, Move)> {
    groups.iter().filter_map(|group| {
        let handover = handovers.get(&group.partition)?.clone();
        let group_id = group.id.clone();
        Some((group, Move { group_id, handover }))
    })
}

fn loads(state: &Leadership, groups: &[PlannedGroup]) -> Vec<Load> {
    let counts =
        tally(groups.iter().filter_map(|group| state.partitions.get(group.partition)?.leader));
    let load = |id: &u32| Load {
        broker: id.to_string().into(),
        entries: 0,
        hash: counts.get(id).copied().unwrap_or_default(),
        is_listed: true,
        is_alive: state.running.contains(id),
    };
    state.brokers.iter().map(load).collect()
}
