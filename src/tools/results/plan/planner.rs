//! The state that plans start from. The page keeps it while the user edits the changes.

use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::Ignore;

use orrery_analysis::plan::{
    AnsweredRollout, KafkaPlanner, PlanInputs, PlanOptions, PlanStart, parse_changes,
};
use orrery_analysis::redact::Redaction;
use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_measure::answer::{Command, Target};
use orrery_measure::arguments::ArgumentError;
use orrery_model::base::json;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::sim::Progress;
use orrery_scenario::Flavor;
use std::rc::Rc;

use super::Changes;
use crate::snapshot::accepted;
use crate::{Answer, Error, Snapshot, layout};

/// A cluster before the first step, without what is exempt.
pub struct Planner {
    pub start: Start,
    /// What the commands are written for. A simulation has none.
    pub target: Option<Target>,
    ignore: Ignore,
    redact: bool,
}

pub enum Start {
    Kaas(Box<PlanStart>),
    Kafka(Rc<Tables>, Box<Extras>),
}

/// A plan before it becomes a result.
pub struct Planned {
    pub plan: AnsweredRollout,
    pub(super) system: Flavor,
    pub(super) ignore: Ignore,
}

impl Planner {
    /// `paths` is that of a volume's snapshot.
    ///
    /// # Errors
    /// Brokers reject the assignment, or `ignore` is combined with `redact`.
    pub fn new(
        snapshot: &Snapshot,
        ignore: Ignore,
        paths: Vec<String>,
        redact: bool,
    ) -> Result<Self, Error> {
        let mut ignore = ignore.unless_redacted(redact).map_err(Error::of("ignore"))?;
        let (start, paths) = match snapshot.contents() {
            Contents::Volume(volume) => {
                accepted(volume, "files")?;
                let start = PlanStart::of(snapshot.evidence(), &mut ignore)
                    .ok_or(Message::new(orrery_analysis::keys::REQUEST_ASSIGNMENT_MISSING));
                (Start::Kaas(start.map_err(Error::of("files"))?.into()), paths)
            }
            Contents::Tables(tables) => {
                (Start::Kafka(tables.clone(), snapshot.extras().clone().into()), Vec::new())
            }
        };
        let target =
            Extras::target_of(&[snapshot.extras()], paths, ignore.texts()).unless_redacted(redact);
        Ok(Self { start, target: Some(target), ignore, redact })
    }

    #[must_use]
    pub fn of_simulation(start: PlanStart) -> Self {
        Self {
            start: Start::Kaas(start.into()),
            target: None,
            ignore: Ignore::default(),
            redact: false,
        }
    }

    /// Plans the changes. It can be suspended or cancelled at each step. `redaction` is that of a volume.
    ///
    /// # Errors
    /// The inner error is that of an invalid change, and the outer one that of the simulation or of `progress`.
    pub async fn plan<P: Progress>(
        &self,
        Changes(changes): &Changes,
        assumptions: PlanOptions,
        redaction: Option<&mut Redaction>,
        progress: &P,
    ) -> Result<Result<Planned, ArgumentError>, P::Error> {
        let mut ignore = self.ignore.clone();
        let options = &assumptions.ignoring(&mut ignore);
        let (system, mut plan) = match &self.start {
            Start::Kaas(start) => match &parse_changes(changes, &start.cluster.assignment) {
                Ok(changes) => (
                    Flavor::Kaas,
                    PlanInputs { start, changes, options }.answered(redaction, progress).await?,
                ),
                Err(error) => return Ok(Err(error.clone())),
            },
            Start::Kafka(tables, extras) => {
                let [tables] = ignore.filtered([&**tables]);
                let changes = json::parse(changes).map_err(ArgumentError::from);
                match changes.and_then(|changes| {
                    KafkaPlanner::of_copy(&tables, extras, &changes, &mut ignore)
                }) {
                    Ok(planner) => {
                        (Flavor::Kafka, planner.answered(options, self.redact, progress).await?)
                    }
                    Err(error) => return Ok(Err(error)),
                }
            }
        };
        // Only the problems of a snapshot can be accepted.
        plan.answer.steps.retain(|step| {
            self.target.is_some() || !matches!(step.command, Some(Command::Options(_)))
        });
        plan.answer = ignore.noted(plan.answer.at(self.target.clone().unwrap_or_default()));
        Ok(Ok(Planned { plan, system, ignore }))
    }
}

impl Planned {
    /// Its answer, with the document of the command.
    #[must_use]
    pub fn answer(&self, locale: Locale) -> Answer {
        let (rollout, system) = (self.plan.rollout.clone(), self.system);
        Answer::with_document(self.plan.answer.clone(), locale, move |answer, layout, names| {
            Box::new(
                layout::plan::blocks(answer, &rollout, system, layout, names.first()).into_iter(),
            )
        })
    }
}
