//! A comparison as people read it. The page, the command and Markdown only lay it out.

use std::sync::Arc;

use orrery_measure::answer::{Amount, Tone};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::{self, CommitCheck, Fallback, Rules, topic_of};
use orrery_model::protocol::version::Version;
use orrery_scenario::overridden_rules;
use orrery_session::{DesignChange, TimedDesign};
use orrery_verify::explore::Verdict;
use orrery_verify::offsets::situation::Table;

use crate::differences::{Entry, Side, Topic, headline};
use crate::facts::{Facts, Pair, Verdicts};
use crate::generated::{GENERATED_GROUPS, percent};
use crate::{
    BOUNDS, Difference, Event, Line, Metric, Population, Question, Review, Trend, event, keys,
};

/// A design beside kaas. While the review runs, it has the rows that are known.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    /// The release that the design changes.
    pub version: Version,
    /// How the design differs from kaas. Without a change, only kaas' column means anything.
    pub changes: Vec<DesignChange>,
    /// The design and the cluster.
    pub scope: Message,
    /// What got better and what got worse. `None` until that is known.
    pub conclusion: Option<Message>,
    pub tone: Tone,
    /// The most important one comes first.
    pub differences: Vec<Difference>,
    /// Which of several changes causes the conclusion's cost, or else its gain.
    pub cause: Option<Message>,
    /// Which groups the conclusion counts, if it counts any.
    pub population: Option<Message>,
    /// What happens to stored offsets. It is known from the start.
    pub table: Arc<Table>,
    /// The most important thing that the design does to them.
    pub offsets_verdict: Message,
    /// What stands below the table of offsets, and below the shares of the brokers.
    pub lines: [Vec<Line>; 2],
    /// The changes that have no effect.
    pub remarks: Vec<Message>,
    pub events: Vec<EventRows>,
    /// What the percentages are, if there are any.
    pub legend: Option<Message>,
    /// Those that differ come first, and then those that both designs break.
    pub guarantees: Vec<GuaranteeRow>,
    /// How many other guarantees hold, and how far all were searched.
    pub searched: Option<Message>,
    /// The cluster's groups on which old and new brokers disagree, and the sentence about the upgrade.
    pub upgrade: Option<(u32, Message)>,
    pub limits: Vec<Message>,
    /// Whether it changes a rule for the start of a cluster, which no event or search has.
    pub(crate) changes_startup: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EventRows {
    pub event: Event,
    pub title: Message,
    pub rows: Vec<Row>,
    /// Why the event could not be simulated.
    pub problem: Option<Message>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub measure: Metric,
    pub label: Message,
    /// For kaas, and then for the design.
    pub values: [Value; 2],
    pub trend: Trend,
    /// Those of several changes that have this trend alone.
    pub causes: Vec<DesignChange>,
    /// The trend and the causes in words.
    pub verdict: Message,
    pub cause: Option<Message>,
    /// Whether readers see it. The others are the same in both designs, or repeat another row.
    pub is_shown: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Value {
    pub amount: Amount,
    /// The same for the generated groups, as a percentage of their number.
    pub percent: Option<u64>,
    /// The percentage if there is one, because it decides the trend, and else the amount.
    pub text: Message,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GuaranteeRow {
    /// For kaas, and then for the design.
    pub verdicts: [Verdict; 2],
    /// Whether it holds in each, in words.
    pub states: [Message; 2],
    pub trend: Trend,
    pub causes: Vec<DesignChange>,
    pub cause: Option<Message>,
}

impl GuaranteeRow {
    /// Whether either design breaks it.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        self.verdicts.iter().any(|verdict| !verdict.steps.is_empty())
    }
}

impl Review {
    /// Counts of groups are those of this population, or else of the cluster's only one.
    #[must_use]
    pub fn comparison(&self, population: Population) -> Comparison {
        let design = self.design();
        let (facts, changes) = (self.facts(design, population), design.changes());
        // A change that another overrides causes nothing.
        let effective =
            changes.iter().filter(|change| design.design.overriding(change.rule).is_none());
        let alone =
            effective.map(|change| (change.clone(), self.facts(design.only(change), population)));
        let (bundle, (tone, conclusion)) = (Bundle(alone.collect()), facts.conclusion());
        let differences = facts.differences();
        let [gain, cost] = headline(&differences);
        let cause = |key: Key, entry: Option<Entry>| {
            let cause = difference(entry?, &facts, &bundle).cause?;
            Some(Message::new(key).with("cause", vec![cause]))
        };
        let mut guarantees =
            Vec::from_iter(facts.guarantees.iter().map(|both| guarantee_row(*both, &bundle)));
        guarantees.order_by_key(|row| {
            (row.trend == Trend::Same, row.trend == Trend::Better, !row.is_shown())
        });
        let has_generated = facts.pairs.iter().any(|pair| pair.generated.is_some());
        Comparison {
            version: design.design.version,
            scope: self.scope(changes.len()),
            tone,
            conclusion: facts.is_complete.then_some(conclusion),
            cause: cause(keys::REVIEW_COST_CAUSE, cost)
                .or_else(|| cause(keys::REVIEW_GAIN_CAUSE, gain)),
            population: [gain, cost].into_iter().flatten().find_map(|(topic, _)| {
                let Topic::Cost(measure, event) = topic else { return None };
                let own = facts
                    .pair(event, measure)?
                    .generated
                    .map_or(Population::Own, |_| Population::Generated);
                Some(
                    Message::new(keys::REVIEW_COUNTED)
                        .with("population", <&str>::from(own))
                        .with("count", self.size_of(own)),
                )
            }),
            table: self.table.clone(),
            offsets_verdict: facts.offsets_verdict().0,
            lines: facts.lines(),
            differences: differences
                .into_iter()
                .map(|entry| difference(entry, &facts, &bundle))
                .collect(),
            remarks: remarks(design.design, &bundle),
            events: Event::ALL
                .into_iter()
                .filter_map(|event| self.event_rows(event, &facts, &bundle))
                .collect(),
            legend: has_generated
                .then(|| Message::new(keys::REVIEW_GENERATED).with("count", GENERATED_GROUPS)),
            searched: self
                .extent(guarantees.iter().filter(|row| !row.is_shown()).count())
                .filter(|_| !guarantees.is_empty()),
            guarantees,
            upgrade: self.upgrade(&facts).filter(|_| !changes.is_empty()),
            limits: self.limits(&facts),
            changes_startup: changes_startup(design.design),
            changes,
        }
    }

    pub(crate) fn size_of(&self, population: Population) -> u64 {
        match population {
            Population::Generated => GENERATED_GROUPS.into(),
            Population::Own => self
                .stage
                .as_ref()
                .map_or(0, |own| u64_of(own.cluster.primary().scene().groups.len())),
        }
    }

    fn scope(&self, changes: usize) -> Message {
        let cluster = self.stage.as_ref().map_or(self.subject.session(), |stage| &stage.cluster);
        let scene = cluster.primary().scene();
        Message::new(keys::REVIEW_SCOPE)
            .with("changes", u64_of(changes))
            .with("groups", u64_of(scene.groups.len()))
            .with("brokers", u64_of(scene.brokers.len()))
    }

    fn event_rows(
        &self,
        event: Event,
        facts: &Facts<'_>,
        bundle: &Bundle<'_>,
    ) -> Option<EventRows> {
        let [kaas, own] =
            [self.design().released(), self.design()].map(|design| self.outcome(design, event));
        let problem = [kaas?, own?].into_iter().find_map(|outcome| outcome.as_ref().err());
        let pairs = facts.pairs.iter().filter(|pair| pair.event == event);
        let unnamed = || event::title(event).with("broker", "none");
        Some(EventRows {
            event,
            title: self.script(event).map_or_else(unnamed, |script| script.title()),
            rows: pairs.map(|pair| row(*pair, facts, bundle)).collect(),
            problem: problem.cloned(),
        })
    }

    fn extent(&self, holding: usize) -> Option<Message> {
        let reports = Question::about(self.design().design).map(|question| self.searched(question));
        let [offsets, ownership] = reports;
        let searched = Message::new(keys::REVIEW_SEARCHED).with("depth", BOUNDS.depth);
        let searched = searched.with("holding", u64_of(holding));
        Some(
            searched
                .with("offsets", offsets?.report.states)
                .with("ownership", ownership?.report.states),
        )
    }

    fn upgrade(&self, facts: &Facts<'_>) -> Option<(u32, Message)> {
        let groups = self.trial(self.design())?.cluster.primary().scene().groups.len();
        let disputed =
            |key: Key, own: u32| Message::new(key).with("count", own).with("total", u64_of(groups));
        let text = match facts.disputed {
            (own, Some(generated @ 1..)) => disputed(keys::REVIEW_UPGRADE_GENERATED, own)
                .with("percent", percent(generated.into())),
            (0, _) => keys::REVIEW_UPGRADE_AGREED.into(),
            (own, _) => disputed(keys::REVIEW_UPGRADE_DISPUTED, own),
        };
        Some((facts.disputed.0, text))
    }

    fn limits(&self, facts: &Facts<'_>) -> Vec<Message> {
        let design = self.design();
        let proposals = design.design;
        let has = |measure| facts.pairs.iter().any(|pair| pair.measure == measure);
        let limits = [
            (keys::REVIEW_LIMIT_READS, proposals.reads_more()),
            (keys::REVIEW_LIMIT_COMMIT_SYNC, proposals.commit_check == CommitCheck::Member),
            (
                keys::REVIEW_LIMIT_ONE_DOWN,
                proposals.changes().any(|(id, _)| topic_of(id) == Some(design::Topic::Placement)),
            ),
            (keys::REVIEW_LIMIT_UNLISTED, proposals.fallback != Fallback::BySlot),
            (keys::REVIEW_LIMIT_TIMERS, design.intervals != TimedDesign::default().intervals),
            (keys::REVIEW_LIMIT_STARTUP, changes_startup(design.design)),
            (keys::REVIEW_LIMIT_SNAPSHOT, self.is_snapshot()),
            (keys::REVIEW_LIMIT_NO_CONSUMERS, has(Metric::Moves) && !has(Metric::LongestPause)),
            (keys::REVIEW_LIMIT_REPEATS, has(Metric::LongestPause)),
            (keys::REVIEW_LIMIT_PAUSES, has(Metric::LongestPause)),
            (
                keys::REVIEW_LIMIT_PROPOSAL,
                proposals.has_proposal()
                    && !(proposals.is_adopted() && proposals.changes().count() == 1),
            ),
        ];
        limits
            .into_iter()
            .filter(|(_, applies)| *applies)
            .map(|(key, _)| Message::new(key).with("version", design.design.version.as_str()))
            .collect()
    }
}

/// Each change of a design, and what it does alone.
struct Bundle<'r>(Vec<(DesignChange, Facts<'r>)>);

impl Bundle<'_> {
    /// The changes that have an effect alone, and a phrase that names them. One change needs neither.
    fn causes(
        &self,
        is_difference: bool,
        has_it: impl Fn(&Facts<'_>) -> bool,
    ) -> (Vec<DesignChange>, Option<Message>) {
        if self.0.len() < 2 || !is_difference || self.0.iter().any(|(_, alone)| !alone.is_complete)
        {
            return (Vec::new(), None);
        }
        let causing = self.0.iter().filter(|(_, alone)| has_it(alone));
        let causes = Vec::from_iter(causing.map(|(change, _)| change.clone()));
        let names = causes
            .iter()
            .map(|change| Message::new(keys::REVIEW_CAUSE).with("name", vec![change.name()]));
        let text = match listed(keys::REVIEW_LIST_AND, names.collect()) {
            Some(names) => Message::new(keys::REVIEW_CAUSED_BY).with("names", vec![names]),
            None => keys::REVIEW_CAUSED_TOGETHER.into(),
        };
        (causes, Some(text))
    }
}

fn row(pair: Pair, facts: &Facts<'_>, bundle: &Bundle<'_>) -> Row {
    let Pair { event, measure, .. } = pair;
    let equals = |other| {
        let other = facts.pair(event, other);
        other.is_some_and(|other| (other.own, other.generated) == (pair.own, pair.generated))
    };
    let (trend, is_kaas) = (pair.trend(), bundle.0.is_empty());
    let is_shown = match measure {
        Metric::OffsetsAtRisk | Metric::Moves => true,
        Metric::OffsetsAtRiskWithAssign => !equals(Metric::OffsetsAtRisk),
        Metric::BusiestAfterwards if equals(Metric::Busiest) => false,
        Metric::Busiest | Metric::LongestPause if is_kaas => event == Event::Crash,
        _ => trend != Trend::Same,
    };
    let label = match measure {
        Metric::OffsetsAtRisk if !equals(Metric::OffsetsAtRiskWithAssign) => {
            keys::REVIEW_AT_RISK_SUBSCRIBED.into()
        }
        _ => measure.into(),
    };
    let (causes, cause) = bundle.causes(trend != Trend::Same, |alone| {
        alone.pair(event, measure).is_some_and(|own| own.trend() == trend)
    });
    Row {
        measure,
        label,
        values: values(pair),
        trend,
        causes,
        verdict: match pair.deciding() {
            [kaas, own] if trend == Trend::Same && kaas != own => keys::REVIEW_WITHIN_CHANCE.into(),
            _ => Message::new(keys::REVIEW_TREND).with("trend", <&str>::from(trend)),
        },
        cause,
        is_shown,
    }
}

fn values(pair: Pair) -> [Value; 2] {
    match (pair.own, pair.generated) {
        // Of brokers, the generated groups give the number itself.
        ([kaas, own], Some([of_kaas, of_own])) if pair.measure != Metric::IdleBrokers => {
            [(kaas, of_kaas), (own, of_own)]
                .map(|(count, generated)| value(Amount::count(count), Some(percent(generated))))
        }
        _ => pair.measured.map(|own| value(own.amount(), None)),
    }
}

fn value(amount: Amount, percent: Option<u64>) -> Value {
    let text = match percent {
        Some(percent) => Message::new(keys::REVIEW_VALUE).with("percent", percent),
        None => amount.text.clone(),
    };
    Value { amount, percent, text }
}

pub(crate) fn changes_startup(design: Rules) -> bool {
    design.bootstrap != Rules::default().bootstrap
}

fn guarantee_row(both: Verdicts<'_>, bundle: &Bundle<'_>) -> GuaranteeRow {
    let (Verdicts([kaas, _]), trend) = (both, both.trend());
    let (causes, cause) = bundle.causes(trend != Trend::Same, |alone| {
        let mut all = alone.guarantees.iter();
        all.find(|Verdicts([other, _])| other.invariant == kaas.invariant)
            .is_some_and(|other| other.trend() == trend)
    });
    let (holds, broken) = (keys::REVIEW_HOLDS, keys::REVIEW_BROKEN);
    let states = match both.broken() {
        [false, false] => [holds, holds],
        [false, true] => [holds, broken],
        [true, false] => [broken, holds],
        [true, true] => [broken, keys::REVIEW_STILL_BROKEN],
    };
    GuaranteeRow {
        verdicts: both.0.map(Clone::clone),
        states: states.map(Message::new),
        trend,
        causes,
        cause,
    }
}

fn difference(entry @ (topic, side): Entry, facts: &Facts<'_>, bundle: &Bundle<'_>) -> Difference {
    let (causes, cause) = bundle.causes(side != Side::Same, |alone| alone.shares(entry, facts));
    let (code, subject) = topic.code();
    Difference { code, subject, side, causes, cause, sentence: facts.sentence(entry) }
}

fn remarks(design: Rules, bundle: &Bundle<'_>) -> Vec<Message> {
    let mut remarks = overridden_rules(design);
    let is_idle = |(_, alone): &&(DesignChange, Facts<'_>)| {
        let has_effect = alone.differences().iter().any(|(_, side)| *side != Side::Same);
        bundle.0.len() > 1 && alone.is_complete && !has_effect
    };
    let idle = bundle.0.iter().filter(is_idle);
    remarks.extend(
        idle.map(|(change, _)| {
            Message::new(keys::REVIEW_NO_EFFECT).with("name", vec![change.name()])
        }),
    );
    remarks
}

/// "a", "a or b", "a, b or c", where `last` has the conjunction.
pub(crate) fn listed(last: Key, mut items: Vec<Message>) -> Option<Message> {
    let join = |key, first, second| {
        Message::new(key).with("first", vec![first]).with("second", vec![second])
    };
    let end = items.pop()?;
    let start = items.into_iter().reduce(|first, second| join(keys::VARIANT_NAMES, first, second));
    Some(start.map_or(end.clone(), |start| join(last, start, end)))
}
