//! What has happened between snapshots of one cluster.

use std::rc::Rc;
use std::sync::Arc;

use orrery_analysis::difference::{
    Compared, GroupTrend, Judgement, LeftOut, OffsetChange, OffsetDiff, ProblemReport, Request,
    RestoreFile,
};
use orrery_analysis::evidence::Evidence;
use orrery_analysis::evidence::clock::Clock;
use orrery_analysis::ignore::{Ignore, Ignored};
use orrery_analysis::judge::Gate;
use orrery_analysis::problem::Standing;
use orrery_analysis::tables::TrendConditions;
use orrery_analysis::volume::diff::{DiffGaps, DiffTotals};
use orrery_analysis::wording::utc_time;
use orrery_input::copy::Extras;
use orrery_input::volume::Gap;
use orrery_measure::answer as source;
use orrery_measure::answer::GateStatus;
use orrery_model::base::cast::u64_of;
use orrery_model::base::json;
use orrery_model::base::list::List;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::WallTime;
use orrery_model::kaas::movement::{Move, MoveReport};
use orrery_scenario::Flavor;
use serde::Serialize;

use crate::analyze::ignored;
pub use crate::assignment_changes::{BrokerChange, PinChange};
use crate::layout::diff::Details;
use crate::{Answer, Error, Snapshot, assignment_changes, keys};

/// The options of [`diff`]. The defaults are those of the command.
#[derive(Clone)]
pub struct DiffOptions {
    /// What fails the gate. With `None`, only damaged input does.
    pub fail_on: Option<TrendConditions>,
    /// What the result leaves out.
    pub ignore: Ignore,
    /// Replaces all names with pseudonyms.
    pub redact: bool,
    /// A snapshot from before the first. It shows the pace of each group, and what was stopped or lost already.
    pub earlier: Option<Snapshot>,
    /// When the last volume was copied, if the snapshot does not say.
    pub now: Option<WallTime>,
    /// The time between two sets of tables that do not show it.
    pub interval_ms: Option<u64>,
    /// The paths of the snapshots and then of any earlier one, for the commands of the answer.
    pub paths: Vec<String>,
    /// Adds the files that restore lost offsets. The steps expect them in this directory.
    pub restore: Option<String>,
    /// The language of the answer.
    pub lang: Locale,
}

impl Default for DiffOptions {
    fn default() -> Self {
        Self {
            fail_on: Some(TrendConditions::ONLY_WORSE),
            ignore: Ignore::default(),
            redact: false,
            earlier: None,
            now: None,
            interval_ms: None,
            paths: Vec::new(),
            restore: None,
            lang: Locale::default(),
        }
    }
}

/// The comparison of snapshots of either system.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Diff {
    Kaas(Box<KaasDiff>),
    Kafka(Box<KafkaDiff>),
}

/// What the comparisons of both systems have. It describes the two snapshots of `pair`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Comparison {
    pub answer: Answer,
    /// Whether to go on, under the given conditions.
    pub gate: Gate,
    /// The indexes of the two snapshots: the first and the last, unless two neighbours fare worse.
    pub pair: [usize; 2],
    /// What the condition `"worse"` has found, worst first. Null without that condition.
    pub problems: Option<Vec<ProblemReport>>,
    /// What is new, but stops nothing. Null likewise.
    pub changes: Option<Vec<ProblemReport>>,
    /// Offsets that the second snapshot no longer has, also because their group or topic was deleted.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<OffsetChange>"))]
    pub lost_offsets: List<OffsetChange>,
    /// Offsets that are lower in the second snapshot.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<OffsetChange>"))]
    pub reset_offsets: List<OffsetChange>,
    /// Groups whose offsets a snapshot lacks. They may have lost some too, so test `gate` and not only the lists.
    pub groups_not_compared: Vec<Arc<str>>,
    /// Groups that only the first snapshot has.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<String>"))]
    pub only_before: List<String>,
    /// Groups that only the second snapshot has.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<String>"))]
    pub only_after: List<String>,
    /// Of the two snapshots of `pair`. In a series, `moved` can have more moves.
    pub totals: DiffTotals,
    /// What each snapshot lacks. A group that is absent from such a snapshot may still exist.
    pub gaps: DiffGaps,
    /// Whether the second snapshot is older than the first. No offsets are then compared.
    pub reversed: bool,
    /// Present with the option `restore`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub restore: Option<Restore>,
    /// Present with the option `ignore`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub ignored: Option<Vec<Ignored>>,
    #[serde(skip)]
    compared: Shared,
}

#[derive(Clone)]
struct Shared(Rc<Compared>);

impl std::fmt::Debug for Shared {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str("Compared")
    }
}

impl Comparison {
    /// What it was made from, for a figure.
    #[doc(hidden)]
    #[must_use]
    pub fn compared(&self) -> &Compared {
        &self.compared.0
    }
}

/// The comparison of volumes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasDiff {
    #[cfg_attr(feature = "typescript", ts(type = "\"kaas\""))]
    system: Flavor,
    #[serde(flatten)]
    pub comparison: Comparison,
    /// Every move between neighbouring snapshots, in their order and then by group.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<KaasMove>"))]
    pub moved: List<KaasMove>,
    /// Between the two snapshots of `pair`, sorted by id. Null if brokers would reject the assignment of either.
    pub changed_brokers: Option<Vec<BrokerChange>>,
    /// The same for the pins. A group can stay where it is although its pin changes.
    pub changed_pins: Option<Vec<PinChange>>,
}

/// The comparison of Apache Kafka's tables.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaDiff {
    #[cfg_attr(feature = "typescript", ts(type = "\"kafka\""))]
    system: Flavor,
    #[serde(flatten)]
    pub comparison: Comparison,
    /// Every move between neighbouring snapshots that both show the coordinator, in their order and then by group.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<SeenMove>"))]
    pub moved: List<SeenMove>,
    /// Worst trend and largest lag first.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<GroupTrend>"))]
    pub groups: List<GroupTrend>,
}

/// A move, and when it was first seen.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SeenMove {
    #[serde(flatten)]
    pub moved: MoveReport,
    /// The index of the first snapshot that shows it.
    pub snapshot: usize,
    /// When that snapshot was taken, or else the time of its last write, in RFC 3339.
    pub snapshot_time: Option<String>,
}

/// A move in kaas, with the assignment of the snapshot that shows it. An earlier version since the last snapshot may have caused it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasMove {
    #[serde(flatten)]
    pub seen: SeenMove,
    /// A decimal string beyond 2^53. Null if brokers reject the assignment.
    #[serde(serialize_with = "json::safe_or_null")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string | null"))]
    pub assignment_version: Option<i64>,
    /// When the controller wrote it, in RFC 3339.
    pub generated_at: Option<String>,
}

/// What restores the groups with lost or lower offsets.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Restore {
    /// A CSV for `--from-file` with all of each group's offsets from before the loss, and then `restore.sh`, which has no group.
    pub files: Vec<RestoreFile>,
    /// Like `files`, for the running groups of kaas whose move fell between distant snapshots. They may have lost nothing.
    pub not_cleared: Vec<RestoreFile>,
    /// What is not restored. For kaas, a CSV keeps the second snapshot's offset of such a partition, which a reset could erase.
    pub left_out: Vec<LeftOut>,
}

impl Diff {
    /// The answer, the gate and the offsets.
    #[must_use]
    pub fn comparison(&self) -> &Comparison {
        match self {
            Self::Kaas(own) => &own.comparison,
            Self::Kafka(own) => &own.comparison,
        }
    }
}

/// Says whether anything has got worse in snapshots that are in the order of time, and lists every move.
///
/// # Errors
/// There are fewer than two, they are not of one cluster, or an option does not suit them.
pub fn diff(snapshots: &[Snapshot], options: &DiffOptions) -> Result<Diff, Error> {
    let last = snapshots.len().saturating_sub(1);
    if last > 1 && (options.redact || options.interval_ms.is_some() || options.restore.is_some()) {
        return Err(Error::of("")(Message::new(keys::DIFF_NEEDS_PAIR)));
    }
    let whole = Rc::new(compare(snapshots, None, [0, last], options)?);
    let (mut pair, mut compared) = ([0, last], whole.clone());
    let (mut steps, mut losses) = (Vec::new(), Vec::new());
    for index in 1..=last {
        let own = match last {
            1 => whole.clone(),
            _ if index < last => {
                let mut own = compare(snapshots, None, [index - 1, index], options)?;
                own.without_ended(&whole);
                Rc::new(own)
            }
            // The snapshot before the last two shows the usual pace, unless it lacks times or a log was truncated since.
            _ => {
                let with = |previous| compare(snapshots, previous, [index - 1, index], options);
                Rc::new(with(Some(index - 2)).or_else(|_| with(None))?)
            }
        };
        steps.push(Step::of(&own, index, snapshots.get(index)));
        losses.extend(shows_loss(&own).then_some([index - 1, index]));
        // Any other problem has ended, or the last snapshot shows it too.
        if (index == last || cannot_end(&own)) && gravity(&own) < gravity(&compared) {
            (pair, compared) = ([index - 1, index], own);
        }
    }
    let mut answer = compared.answer();
    let others = losses.into_iter().filter(|other| *other != pair);
    answer.limits.extend(others.map(|[old, new]| {
        Message::new(keys::DIFF_OTHER_LOSS)
            .with("old", u64_of(old + 1))
            .with("new", u64_of(new + 1))
    }));
    let damage =
        snapshots.iter().filter_map(|one| one.evidence().volume()).flat_map(|volume| volume.gaps());
    let is_damaged = damage.into_iter().any(|gap| Gap::is_damage(&gap));
    Ok(Diff::new(&compared, answer, (pair, steps), is_damaged, options.lang))
}

fn compare(
    snapshots: &[Snapshot],
    previous: Option<usize>,
    [old, new]: [usize; 2],
    options: &DiffOptions,
) -> Result<Compared, Error> {
    let pair = snapshots.get(old).zip(snapshots.get(new)).filter(|_| old < new);
    let (before, after) = pair.ok_or_else(|| Error::of("")(Message::new(keys::DIFF_NEEDS_TWO)))?;
    let is_volume = before.evidence().volume().is_some();
    if is_volume && options.fail_on.as_ref().is_some_and(TrendConditions::needs_lag) {
        return Err(Error::of("")(Message::new(keys::DIFF_FAIL_ON_VOLUME)));
    }
    let given = options.earlier.as_ref().filter(|_| old == 0);
    let earlier = previous.map_or(given, |index| snapshots.get(index));
    let evidence = Evidence {
        earlier: earlier.map(Snapshot::evidence),
        interval_ms: options.interval_ms,
        ..Evidence::of(
            before.evidence(),
            after.evidence().at(options.now.filter(|_| is_volume && new + 1 == snapshots.len())),
        )
    };
    let paths = [old, new].into_iter().chain(earlier.map(|_| previous.unwrap_or(snapshots.len())));
    let paths = paths.filter_map(|index| options.paths.get(index).cloned()).collect();
    let request = Request {
        conditions: options.fail_on.clone(),
        ignore: options
            .ignore
            .clone()
            .unless_redacted(options.redact)
            .map_err(Error::of("ignore"))?,
        is_redacted: options.redact,
        target: Extras::target_of(
            &[before.extras(), after.extras()],
            paths,
            options.ignore.texts(),
        )
        .unless_redacted(options.redact),
        restore_directory: options.restore.clone(),
    };
    Compared::of(evidence, request).map_err(Error::of(if is_volume || earlier.is_some() {
        ""
    } else {
        "after"
    }))
}

fn offsets(compared: &Compared) -> Option<&OffsetDiff> {
    match compared {
        Compared::Volumes(own) => own.offsets.as_ref(),
        Compared::Tables(own) => (!own.changes.reversed).then_some(&own.offsets),
    }
}

fn shows_loss(compared: &Compared) -> bool {
    offsets(compared).is_some_and(|all| !all.lost.is_empty() || !all.reset.is_empty())
}

fn judgement(compared: &Compared) -> Option<&Judgement> {
    match compared {
        Compared::Volumes(own) => own.judgement.as_ref(),
        Compared::Tables(own) => own.judgement.as_ref(),
    }
}

/// Whether the pair shows or can hide a loss. A later snapshot does not undo that, but may no longer show it.
fn cannot_end(compared: &Compared) -> bool {
    let gaps = match compared {
        Compared::Volumes(own) => &own.diff.gaps,
        Compared::Tables(own) => &own.changes.gaps,
    };
    shows_loss(compared)
        || offsets(compared).is_none()
        || !(gaps.before.is_empty() && gaps.after.is_empty())
        || judgement(compared).is_some_and(Judgement::has_past_problem)
}

/// The gravest comparison has the least value.
fn gravity(compared: &Compared) -> impl Ord {
    let status = judgement(compared).map_or(GateStatus::Passed, |own| own.gate.status);
    (status, !shows_loss(compared), !cannot_end(compared))
}

/// The moves between two neighbouring snapshots.
pub(crate) struct Step {
    all: List<KaasMove>,
    /// Without those of groups that were created or deleted.
    pub shown: List<Move>,
    /// The version and the time of the later assignment.
    pub assignment: Option<(i64, String)>,
}

impl Step {
    fn of(compared: &Rc<Compared>, index: usize, snapshot: Option<&Snapshot>) -> Self {
        let assignment = match &**compared {
            Compared::Volumes(own) => own.diff.views[1].as_ref().map(|view| view.assignment()),
            Compared::Tables(_) => None,
        };
        let assignment = assignment.map(|own| (own.assignment_version, own.generated_at.clone()));
        let (version, written) = assignment.clone().unzip();
        let time = snapshot.map(Snapshot::evidence).and_then(|one| match one.volume() {
            Some(volume) => Clock::of(volume, one.time).snapshot_time(),
            None => utc_time(one.time?.unix_ms()),
        });
        let dated = move |moved: Move| KaasMove {
            seen: SeenMove { moved: moved.into(), snapshot: index, snapshot_time: time.clone() },
            assignment_version: version,
            generated_at: written.clone(),
        };
        let [all, shown] = match &**compared {
            Compared::Tables(own) => {
                let all = List::from(own.changes.moved.clone());
                [all.clone(), all]
            }
            Compared::Volumes(own) => {
                let lasting =
                    own.diff.without_created_and_deleted().1.into_iter().cloned().collect();
                [own.diff.moved.clone(), lasting].map(|ids: Vec<Arc<str>>| {
                    let (views, redaction) = (own.diff.views.clone(), own.redaction.clone());
                    List::new(ids.len(), move |range| {
                        let [old, new] = views.each_ref().map(Option::as_deref);
                        let mut moves = orrery_model::kaas::movement::moves(
                            old,
                            new,
                            ids.get(range).unwrap_or_default(),
                        );
                        redaction.iter().for_each(|redaction| redaction.moves(&mut moves));
                        moves
                    })
                })
            }
        };
        Self { all: all.map(dated), shown, assignment }
    }
}

impl Diff {
    /// The comparison that a guard has ended with, under the guard's own answer.
    #[must_use]
    pub fn of_guard(compared: Compared, answer: source::Answer, lang: Locale) -> Self {
        let compared = Rc::new(compared);
        Self::new(&compared, answer, ([0, 1], vec![Step::of(&compared, 1, None)]), false, lang)
    }

    fn new(
        compared: &Rc<Compared>,
        answer: source::Answer,
        (pair, steps): ([usize; 2], Vec<Step>),
        is_damaged: bool,
        lang: Locale,
    ) -> Self {
        let (judgement, request, restore, totals, gaps, reversed, only) = match &**compared {
            Compared::Volumes(own) => {
                let name = |id: &Arc<str>| {
                    own.redaction
                        .as_ref()
                        .map_or_else(|| id.clone(), |names| names.pseudonym(id))
                        .to_string()
                };
                let only = [&own.diff.only_before, &own.diff.only_after]
                    .map(|ids| ids.iter().map(name).collect());
                (
                    &own.judgement,
                    &own.request,
                    &own.restore,
                    own.diff.totals(),
                    &own.diff.gaps,
                    own.diff.reversed,
                    only,
                )
            }
            Compared::Tables(own) => {
                let changes = &own.changes;
                let only =
                    [&changes.only_before, &changes.only_after].map(|ids| List::from(ids.clone()));
                (
                    &own.judgement,
                    &own.request,
                    &own.restore,
                    changes.totals,
                    &changes.gaps,
                    changes.reversed,
                    only,
                )
            }
        };
        let groups = matches!(**compared, Compared::Tables(_)).then(|| {
            let own = compared.clone();
            List::new(trends(compared).len(), move |range| {
                trends(&own)
                    .get(range)
                    .unwrap_or_default()
                    .iter()
                    .map(|group| group.report())
                    .collect()
            })
        });
        let is_damaged =
            is_damaged || (groups.is_some() && !(gaps.before.is_empty() && gaps.after.is_empty()));
        let gate = judgement
            .as_ref()
            .map(|own| own.gate.clone())
            .filter(|gate| !is_damaged || gate.exit_code != 0);
        let found = judgement.as_ref().and_then(|own| own.problems());
        let (changes, problems) = found
            .map(|all| all.into_iter().partition(|one| one.status == Standing::Changed))
            .unzip();
        let list = |select: fn(&OffsetDiff) -> &Vec<OffsetChange>| {
            let own = compared.clone();
            List::new(offsets(compared).map_or(0, |all| select(all).len()), move |range| {
                offsets(&own).and_then(|all| select(all).get(range)).unwrap_or_default().to_vec()
            })
        };
        let moved = List::concat(steps.iter().map(|step| step.all.clone()).collect());
        let details = Details {
            pair,
            offsets: [list(|all| &all.lost), list(|all| &all.reset)],
            problems: problems.clone(),
            changes: changes.clone().unwrap_or_default(),
            groups: groups.clone(),
            steps,
            only,
            are_partial: [&gaps.before, &gaps.after].map(|own| !own.is_empty()),
        };
        let ([lost_offsets, reset_offsets], [only_before, only_after]) =
            (details.offsets.clone(), details.only.clone());
        let comparison = Comparison {
            answer: Answer::with_document(answer, lang, move |answer, layout, names| {
                details.document(answer, layout, names)
            }),
            gate: gate.unwrap_or_else(|| crate::plan::without_conditions(is_damaged)),
            pair,
            problems,
            changes,
            lost_offsets,
            reset_offsets,
            groups_not_compared: offsets(compared)
                .map(|all| all.not_compared.clone())
                .unwrap_or_default(),
            only_before,
            only_after,
            totals,
            gaps: gaps.clone(),
            reversed,
            restore: request.restore_directory.as_ref().map(|_| Restore {
                files: restore.files(lang),
                not_cleared: restore.uncleared_files(lang).unwrap_or_default(),
                left_out: restore.left_out.clone(),
            }),
            ignored: ignored(&request.ignore),
            compared: Shared(compared.clone()),
        };
        match groups {
            None => {
                let (changed_brokers, changed_pins) = changed_assignment(compared).unzip();
                Self::Kaas(
                    KaasDiff {
                        system: Flavor::Kaas,
                        comparison,
                        moved,
                        changed_brokers,
                        changed_pins,
                    }
                    .into(),
                )
            }
            Some(groups) => Self::Kafka(
                KafkaDiff {
                    system: Flavor::Kafka,
                    comparison,
                    moved: moved.map(|one| one.seen),
                    groups,
                }
                .into(),
            ),
        }
    }
}

fn changed_assignment(compared: &Compared) -> Option<(Vec<BrokerChange>, Vec<PinChange>)> {
    let Compared::Volumes(own) = compared else { return None };
    let [Some(old), Some(new)] = own.diff.views.each_ref().map(Option::as_deref) else {
        return None;
    };
    let name = |id: &str| own.redaction.as_ref().map_or_else(|| id.into(), |all| all.pseudonym(id));
    Some((
        assignment_changes::brokers([old, new], &name),
        assignment_changes::pins([old, new], &name),
    ))
}

fn trends(compared: &Compared) -> &[orrery_analysis::difference::GroupLag] {
    match compared {
        Compared::Volumes(_) => &[],
        Compared::Tables(own) => &own.groups,
    }
}
