//! Compares runs that differ in their system, their design, their consumers or their actions.

use orrery_measure::answer::{Answer, Costs, Metric, Side, Tone, Worse, sentence, value};
use orrery_measure::experiment::{Column, HARMS, Table, rest};
use orrery_measure::narrator::{Finding, Narration, narrate};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::{DesignRule, Topic, find_rule, topic_of};
use orrery_scenario::{Flavor, variant_name};

use super::brief::Brief;
use super::explanation::{Explanation, Wait};
use super::limit::Limit;
use super::push_new;
use super::run_summary::RunSummary;
use super::scope::{Extent, Scope};
use super::words::{sentences, title};
use crate::{Session, keys};

/// The page first shows this many rows of a comparison.
const BRIEF_ROWS_MAX: usize = 2;

/// An answer about one run or several, with the table behind it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub answer: Answer,
    pub narration: Narration,
    /// The conclusion of one run without its pause, if it also says where groups have moved.
    pub moves: Option<Message>,
    /// Whether groups have moved before the last action too.
    pub(crate) is_series: bool,
}

/// A run in a comparison.
pub(super) struct Compared<'s> {
    pub(super) name: Message,
    /// By default it is the system, if the runs differ in that.
    pub(super) side: Option<Side>,
    pub(super) session: &'s Session,
    /// The index of its first action that counts.
    pub(super) first: usize,
    pub(super) summary: RunSummary,
    /// The same run at other phases of the timers.
    pub(super) repeats: Vec<Self>,
}

impl Account {
    /// Whether the runs differ in something that has passed, so that only a chart shows it.
    #[must_use]
    pub fn is_past(&self) -> bool {
        use Metric::{BusiestAfterwards, Moves};
        let is_on_cards =
            |metric| matches!(metric, BusiestAfterwards) || metric == Moves && !self.is_series;
        self.metric().is_some_and(|metric| !is_on_cards(metric)) && !self.is_within_brokers()
    }

    /// Whether the runs differ in what brokers do with groups, and not in where groups are routed.
    #[must_use]
    pub fn is_within_brokers(&self) -> bool {
        use Metric::*;
        matches!(
            self.metric(),
            Some(
                StaleGroups
                    | DroppedGroups
                    | ListedStaleGroups
                    | WaitingConsumers
                    | OffsetsAtRisk
                    | GroupsWithLostOffsets
            )
        )
    }

    /// The amount in which they differ, for each run. `None` if the brokers' cards show it.
    #[must_use]
    pub fn summaries(&self) -> Option<Vec<Message>> {
        let is_marked = matches!(self.metric()?, Metric::StaleGroups | Metric::OffsetsAtRisk);
        self.narration
            .amounts()
            .filter(|_| self.is_past() || self.is_within_brokers() && !is_marked)
    }

    fn metric(&self) -> Option<Metric> {
        self.narration.finding.map(|finding| finding.metric)
    }
}

/// What a design rule prevents.
fn prevented_by(rule: &str) -> &'static [Metric] {
    match (DesignRule::of(rule), topic_of(rule)) {
        (Some(DesignRule::OwnershipCheck), _) => &[Metric::DroppedGroups, Metric::WaitingConsumers],
        (Some(DesignRule::ReadFilter), _) => &[Metric::ListedStaleGroups],
        (_, Some(Topic::Memory)) => &[Metric::StaleGroups],
        (_, Some(Topic::Startup)) => &[Metric::WaitingConsumers],
        (_, Some(Topic::Offsets)) => &[Metric::OffsetsAtRisk],
        (_, Some(Topic::Placement)) => &[Metric::Moves],
        (_, None) => &[],
    }
}

impl Session {
    /// Compares both sessions from their starts to their positions. `names` has this one first.
    #[must_use]
    pub fn contrast(&self, baseline: &Self, names: [Message; 2]) -> Account {
        let paused = [self, baseline].map(Self::paused);
        let runs = paused
            .iter()
            .zip(names)
            .map(|(own, name)| Compared::of(own, name, &own.so_far(), None));
        compare(&Vec::from_iter(runs), None)
    }

    /// The answer for both systems, its brief form, and a summary of each system.
    pub(super) fn compare_systems(
        &self,
        scope: &Scope,
        kaas: RunSummary,
    ) -> (Answer, Option<Brief>, Vec<Option<Message>>) {
        let kafka = self.runs().iter().skip(1).map(|run| RunSummary::new(self, run, scope, None));
        let runs =
            Vec::from_iter([kaas.clone()].into_iter().chain(kafka).map(|summary| Compared {
                name: value::name(summary.run.flavor().name()),
                side: None,
                session: self,
                first: scope.first,
                summary,
                repeats: Vec::new(),
            }));
        let Account { answer, narration, .. } = compare(&runs, Some(kaas.subject.clone()));
        let differing = narration.rows.iter().take(narration.differing);
        let rows = differing
            .filter_map(|metric| answer.costs.rows.iter().find(|row| row.metric == *metric));
        let mut rows = Vec::from_iter(rows.take(BRIEF_ROWS_MAX).cloned());
        // Failed commits weigh least, so the rows that decide the conclusion come before them.
        rows.order_by_key(|row| row.metric == Metric::LongestOutage);
        let brief = narration.effects(all_down(&runs)).map(|conclusion| Brief {
            reason: None,
            action: kaas.subject.clone(),
            conclusion,
            starts_with_name: all_down(&runs).is_none() && answer.worse != Some(Worse::Unknown),
            costs: Vec::new(),
            differences: Costs { columns: answer.costs.columns.clone(), rows, ..Costs::default() },
            offsets_risk: kaas.brief_offsets_risk(),
            exposed_names: kaas.exposed_names(),
            limits: limits(&runs, &|limit| !limit.is_offsets_risk()),
        });
        let reason = narration.finding.and_then(|finding| why(&runs, finding));
        let summaries = runs.iter().map(|run| summary(&run.summary, reason.as_ref())).collect();
        (answer, brief, summaries)
    }

    pub(super) fn paused(&self) -> Self {
        let mut paused = self.clone();
        paused.pause();
        paused
    }

    /// All actions up to the position.
    pub(super) fn so_far(&self) -> Scope {
        let actions = self.listed_actions(0..self.actions_started()).collect();
        Scope { first: 0, start: 0, extent: Extent::Run(actions) }
    }
}

impl<'s> Compared<'s> {
    pub(super) fn of(
        session: &'s Session,
        name: Message,
        scope: &Scope,
        group: Option<&str>,
    ) -> Self {
        Self {
            name,
            side: None,
            session,
            first: scope.first,
            summary: RunSummary::new(session, session.primary(), scope, group),
            repeats: Vec::new(),
        }
    }

    fn flavor(&self) -> Flavor {
        self.summary.run.flavor()
    }
}

/// The rule variants that the first run has and the second lacks. Empty unless nothing else can explain a difference.
fn variants(runs: &[Compared<'_>]) -> Vec<(&'static str, &'static str)> {
    let [own, other] = runs else { return Vec::new() };
    let [ours, theirs] = [own, other]
        .map(|run| run.session.actions().iter().map(|action| (action.at, &action.steps)));
    // Runs with sides of their own are separate scenarios, which can differ in anything.
    let is_alike = own.side.is_none() && own.flavor() == other.flavor() && ours.eq(theirs);
    let changes = own.summary.design.changes();
    changes
        .filter(|(rule, variant)| is_alike && other.summary.design.get(rule) != Some(variant))
        .collect()
}

fn has_one_system(runs: &[Compared<'_>]) -> bool {
    runs.iter().all(|run| Some(run.flavor()) == runs.first().map(Compared::flavor))
}

/// The run whose consumers had not committed when the action began, so that its records cannot be compared.
fn restless<'r>(runs: &'r [Compared<'r>]) -> Option<&'r Compared<'r>> {
    let has_records = |run: &Compared<'_>| {
        run.summary.harms.value(Metric::Skipped) + run.summary.harms.value(Metric::Repeated) > 0
    };
    let mut runs = runs.iter().filter(|_| !has_one_system(runs) && runs.iter().any(has_records));
    runs.find(|run| !rest::has_committed(run.summary.run.before()))
}

fn all_down(runs: &[Compared<'_>]) -> Option<Message> {
    runs.iter().all(|run| run.summary.had_no_broker()).then(|| keys::OUTCOME_ALL_DOWN.into())
}

/// What can differ, the most important first: lasting harms, what the changed rules are for, and the other costs.
fn metrics(runs: &[Compared<'_>], variants: &[(&str, &str)]) -> Vec<Metric> {
    let (lasting, passing): (Vec<_>, Vec<_>) =
        HARMS.into_iter().partition(|harm| harm.is_lasting());
    let expected = variants.iter().flat_map(|(rule, _)| prevented_by(rule));
    let mut all = Vec::from_iter(lasting.into_iter().chain(expected.copied()));
    let passing = passing.into_iter().chain([Metric::LongestOutage]);
    // Without a changed rule, what consumers feel comes before where groups are.
    all.extend(passing.clone().filter(|_| variants.is_empty()));
    // Two systems place groups differently in any case, and so do two clusters with other groups.
    let groups =
        |run: &Compared<'_>| (run.summary.group.is_none(), run.summary.harms.unavailable.1);
    if has_one_system(runs) && runs.first().map(groups).is_some_and(|first| first.0) {
        let is_alike = runs.iter().all(|run| Some(groups(run)) == runs.first().map(groups));
        all.extend([Metric::Moves, Metric::StaleGroups]);
        all.extend([Metric::BusiestAfterwards, Metric::Busiest].into_iter().filter(|_| is_alike));
    }
    all.extend(passing);
    let mut metrics = Vec::new();
    for metric in all {
        let is_comparable = match metric {
            Metric::Skipped | Metric::Repeated => restless(runs).is_none(),
            // While all brokers are down, even an assigned partition is not consumed.
            Metric::Interrupted => !runs.iter().any(|run| run.summary.had_no_broker()),
            _ => true,
        };
        if is_comparable {
            push_new(&mut metrics, metric);
        }
    }
    metrics
}

/// The answer for several runs.
pub(super) fn compare(runs: &[Compared<'_>], subject: Option<Message>) -> Account {
    let (variants, summaries) = (variants(runs), || runs.iter().map(|run| &run.summary));
    let metrics = metrics(runs, &variants);
    let column = |(index, run): (usize, &Compared<'_>)| {
        let name = match (variants.as_slice(), index) {
            ([(rule, variant)], 0) => {
                Message::new(keys::CONTRAST_NAME).with("name", vec![variant_name(rule, variant)])
            }
            ([_, ..], 0) => keys::CONTRAST_DESIGN.into(),
            ([_, ..], _) if run.summary.design.is_kaas() => value::name(Flavor::Kaas.name()),
            _ => run.name.clone(),
        };
        let side = run.side.or((!has_one_system(runs)).then(|| Side::System(run.flavor())));
        let all = [run].into_iter().chain(&run.repeats);
        let runs = all.map(|own| own.session.trace_of(&own.summary, own.first, &metrics));
        Column { name, side, runs: runs.collect() }
    };
    let mut narration = narrate(Table::from_iter(runs.iter().enumerate().map(column)), &metrics);
    let obstacle = runs.iter().find_map(obstacle);
    let has_costs = obstacle.is_none()
        && summaries().all(|own| own.is_measured)
        && summaries().any(RunSummary::has_costs);
    if !has_costs {
        (narration.finding, narration.rows, narration.differing) = (None, Vec::new(), 0);
        let level = narration.clause.take().filter(|_| subject.is_none());
        narration.clause = obstacle.as_ref().map(|(effect, _)| effect.clone()).or(level);
    } else if all_down(runs).is_some() {
        narration.hide(Metric::Unconsumed);
        narration.hide(Metric::LongestPause);
    }
    let mut answer = narration.answer(subject, all_down(runs));
    if has_costs {
        answer.costs.scope = summaries().next().map(RunSummary::coverage);
    } else {
        (answer.costs, answer.worse) = (Costs::default(), Some(Worse::Unknown));
        answer.tone = if obstacle.is_some() { Tone::Warning } else { Tone::Neutral };
    }
    let is_its_purpose = |(rule, _): &&(&str, &str)| {
        let purposes = prevented_by(rule);
        variants.len() == 1 || narration.finding.is_some_and(|own| purposes.contains(&own.metric))
    };
    let of_rule = variants.iter().find(is_its_purpose).and_then(|(rule, variant)| {
        let effect = find_rule(rule)?.effect_of(variant)?;
        // The sentence before it is then about the run without the rule.
        Some(match narration.finding.map(|own| own.metric) {
            Some(Metric::GroupsWithLostOffsets) => title(variant_name(rule, variant), effect),
            _ => effect,
        })
    });
    // Runs that do not differ have the same harm, for the same reason.
    let shared =
        || Some(Finding { metric: summaries().next()?.harms.worst()?, worse: 0, better: 0 });
    let of_harm = || {
        let finding = narration.finding.or_else(shared).filter(|_| has_costs)?;
        Some(runs.get(finding.worse)?.summary.say(why(runs, finding)?))
    };
    // The conclusion only counts the groups that have lost offsets.
    let losers = narration
        .finding
        .filter(|own| own.metric == Metric::GroupsWithLostOffsets)
        .and_then(|own| {
            let clause = runs.get(own.worse)?.summary.narration(None).clause?;
            Some(sentence(title(narration.table.columns.get(own.worse)?.name.clone(), clause)))
        });
    answer.reason =
        sentences([losers, obstacle.map(|(_, reason)| reason).or(of_rule).or_else(of_harm)]);
    answer.limits = limits(runs, &|_| true);
    answer.can_erase_offsets = summaries().any(RunSummary::can_erase_offsets);
    for own in summaries() {
        own.harms.steps().for_each(|step| push_new(&mut answer.steps, step));
        let notes = own.pace().into_iter().chain(own.offsets_notes()).chain(own.harms.note());
        notes.for_each(|note| push_new(&mut answer.notes, note));
    }
    let is_series = summaries().any(|own| own.moves != own.run.scene().moved);
    Account { answer, narration, moves: None, is_series }
}

/// The limits of all runs. One that only some of them have follows its run's name.
fn limits(runs: &[Compared<'_>], counts: &dyn Fn(&Limit) -> bool) -> Vec<Message> {
    let (own, mut all) = (Vec::from_iter(runs.iter().map(|run| run.summary.limits())), Vec::new());
    for (run, limits) in runs.iter().zip(&own) {
        for limit in limits.iter().filter(|limit| counts(limit)) {
            let is_clear = own.iter().all(|other| other.contains(limit))
                || limit.names_system() && !has_one_system(runs);
            let text = limit.clone().message();
            push_new(&mut all, if is_clear { text } else { title(run.name.clone(), text) });
        }
    }
    let summaries = || runs.iter().map(|run| &run.summary);
    let routing = |own: &RunSummary| (own.design.placement, own.design.fallback);
    let is_measured =
        summaries().all(|own| own.is_measured) && summaries().any(RunSummary::has_costs);
    let has_consumers = summaries().any(|own| own.harms.disruption.is_some());
    let shared = [
        restless(runs).map(|run| Limit::NotCommitted(run.flavor())),
        (!has_consumers).then_some(Limit::NoConsumers),
        (has_consumers && !has_one_system(runs) && summaries().any(RunSummary::changes_brokers))
            .then_some(Limit::OnlyCoordination),
        (has_one_system(runs)
            && summaries().any(|own| Some(routing(own)) != summaries().next().map(routing)))
        .then_some(Limit::OwnGroups),
    ];
    let idle = runs
        .iter()
        .filter(|run| is_measured && has_consumers && run.summary.harms.disruption.is_none());
    all.extend(idle.map(|run| title(run.name.clone(), Limit::NoConsumers.message())));
    all.extend(shared.into_iter().flatten().filter(|_| is_measured).map(Limit::message));
    all
}

/// Why a run cannot be compared: the action was skipped, or no failover took place. Returns the effect and its reason.
fn obstacle(run: &Compared<'_>) -> Option<(Message, Message)> {
    let (own, effect) =
        (&run.summary, |key| Message::new(key).with("system", vec![run.name.clone()]));
    if let Some(error) = &own.outcome.skipped {
        return Some((effect(keys::OUTCOME_SKIPPED_IN), error.clone()));
    }
    let reason = match own.harms.switched_off {
        Some(off) => own.say(Explanation::NoFailover(off)),
        None => own.waited()?.message(),
    };
    Some((effect(keys::OUTCOME_NO_FAILOVER_IN), reason))
}

/// Why the worse run has its harm.
fn why(runs: &[Compared<'_>], finding: Finding) -> Option<Explanation> {
    let [worse, better] =
        [finding.worse, finding.better].map(|index| runs.get(index).map(|run| &run.summary));
    let (worse, better) = worse.zip(better)?;
    let has_two_systems = worse.run.flavor() != better.run.flavor();
    let is_spared = has_two_systems && better.moves == 0 && better.outage_ms == 0;
    let spared = Explanation::Spared(better.run.flavor());
    Some(match finding.metric {
        _ if worse.had_no_broker() => Explanation::NoBroker,
        Metric::LongestOutage if is_spared && worse.is_failover() => spared,
        Metric::LongestOutage => {
            worse.election().unwrap_or(Explanation::FailoverDelay(worse.run.flavor()))
        }
        harm => match worse.why(harm)? {
            Explanation::Waited(_, Wait::Rebuild) if is_spared => spared,
            Explanation::Waited(_, Wait::Rebuild) if has_two_systems && worse.moves > 0 => {
                Explanation::MembersLostOnlyInKaas
            }
            other => other,
        },
    })
}

/// What an answer with this `reason` leaves out about one system.
fn summary(own: &RunSummary, reason: Option<&Explanation>) -> Option<Message> {
    if own.is_series {
        return None;
    }
    let unserved =
        || own.narration(None).clause.filter(|_| own.outcome.unavailable > 0 && !own.is_measured);
    let facts = [
        own.empty_brokers().or_else(|| own.no_move()),
        own.election(),
        own.progress(),
        own.carried_on(),
    ];
    let others = facts.into_iter().filter(|fact| fact.as_ref() != reason);
    let others = others.map(|fact| fact.map(|fact| own.say(fact)));
    sentences([own.placement().or_else(unserved).map(sentence)].into_iter().chain(others))
}
