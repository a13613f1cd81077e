//! Compares two scenarios, such as two ways to take a broker out.

use orrery_measure::answer::{Answer, Side, value};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::{Flavor, Scenario};

use super::comparison::{Compared, compare};
use crate::trial::DELAYS_MS;
use crate::{Session, SessionError, keys};

/// A scenario that has run until its cluster is at rest.
#[derive(Clone, Debug)]
pub struct Procedure {
    name: String,
    session: Session,
    /// With its actions a little later each time, so that the phase of the timers decides nothing.
    repeats: Vec<Session>,
}

impl Procedure {
    /// # Errors
    /// The run exceeds a limit, or one of its steps cannot be applied.
    pub fn of(scenario: &Scenario) -> Result<Self, SessionError> {
        let session = Session::open(scenario, None)?.finish()?;
        if let Some((_, reason)) = session.primary().skipped().into_iter().next() {
            return Err(reason.into());
        }
        let delays = DELAYS_MS.into_iter().filter(|ms| *ms > 0);
        let repeats =
            delays.map(|ms| Session::open(&delayed(scenario, &session, ms), None)?.finish());
        let repeats = repeats.collect::<Result<_, _>>()?;
        Ok(Self { name: scenario.head.name.clone(), session, repeats })
    }

    /// Which of the two costs consumers more, each from its first action after the setup.
    #[must_use]
    pub fn against(&self, second: &Self) -> Answer {
        let runs =
            [(self, Side::First, 1), (second, Side::Second, 2)].map(|(own, side, number)| {
                let name = match self.name == second.name {
                    true => value::name(&format!("{} ({number})", own.name)),
                    false => value::name(&own.name),
                };
                let run = |session| {
                    Compared::of(session, name.clone(), &Session::total_scope(session), None)
                };
                Compared {
                    side: Some(side),
                    repeats: own.repeats.iter().map(run).collect(),
                    ..run(&own.session)
                }
            });
        let mut answer = compare(&runs, None).answer;
        let [one, other] = [self, second].map(|own| &own.session);
        answer.release =
            match [one, other].map(|own| own.run(Flavor::Kaas).map(|_| own.design().version)) {
                [Some(one), Some(other)] if one != other => None,
                [one, other] => one.or(other),
            };
        let cluster = |own: &Session| {
            let groups = own.primary().scene().groups.iter().map(|group| group.id.clone());
            (own.history.origin.start.cluster().all_brokers(), Vec::from_iter(groups))
        };
        answer
            .limits
            .extend((cluster(one) != cluster(other)).then(|| keys::CONTRAST_OTHER_CLUSTER.into()));
        answer.notes.push(Message::new(keys::RANKING_METHOD).with("runs", u64_of(DELAYS_MS.len())));
        answer
    }
}

/// The steps of `session`, which has run `scenario`, with those after the setup delayed.
fn delayed(scenario: &Scenario, session: &Session, ms: Millis) -> Scenario {
    let run = session.primary();
    let first =
        session.presented_actions().next().map(|action| run.projection.steps_of(action).start);
    let steps = run.playback().scenario().steps.iter().enumerate().map(|(index, step)| {
        step.moved_to(if first.is_some_and(|first| index >= first) {
            step.at + ms
        } else {
            step.at
        })
    });
    let mut delayed = scenario.clone();
    delayed.steps = steps.collect();
    delayed
}
