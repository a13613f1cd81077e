//! Chooses what the slides of a history show: the setup, each action, and the costs. Phases get theirs on request.

use orrery_figure::cluster::ClusterState;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::{FigureKind, STEPS_MAX, Step, TEXT_MAX, Text};
use orrery_session::{Account, Phase, PhaseKind, Session};

use super::caption::LITERAL_BRACE;
use super::draw::is_chart;
use super::{ShownRun, ShownStep, costs};
use crate::keys;

/// With more rows than this, a placement chart leaves no room for the costs.
const CHART_ROWS_MAX: usize = 8;

impl ShownStep {
    /// The slides of the whole history, with this step's comparison. If this step shows a group's figure, so do they.
    pub fn slides(&self) -> impl Iterator<Item = Step> {
        let ends = self.runs.first().map(|run| ends(&run.session)).unwrap_or_default();
        let has_actions = |run: &ShownRun| run.session.presented_actions().next().is_some();
        let last = self.runs.iter().any(has_actions).then(|| ends.clone());
        let actions = ends.into_iter().filter_map(|end| self.after(end, true)).flat_map(|result| {
            let later = self.phases_after(&result).unwrap_or_default();
            [result].into_iter().chain(later)
        });
        let last = last.into_iter().filter_map(|ends| self.total_slide(&ends));
        self.setup().into_iter().chain(actions.take(STEPS_MAX - 2)).chain(last)
    }

    /// Whether it shows the result of an action, which has [details](Self::details).
    #[must_use]
    pub fn has_details(&self) -> bool {
        let has_phases = |run: &ShownRun| {
            run.session.phases().iter().any(|phase| run.session.phase_title(phase).is_some())
        };
        self.runs.first().is_some_and(has_phases) && self.step.phase.is_none() && !self.has_costs()
    }

    /// The slides that lead up to this one: the phases of its action, or the actions of its rolling restart.
    pub fn details(&self) -> impl Iterator<Item = Step> {
        let (actions, phases) = match self.runs.first() {
            Some(run) if self.has_details() => match run.session.ended_restart() {
                Some(restart) => (restart, 0..0),
                None => (0..0, 0..run.session.phases().len()),
            },
            _ => (0..0, 0..0),
        };
        let actions = actions.map(|index| self.after(index + 1, false));
        actions.chain(phases.map(|index| self.phase(&self.runs.first()?.session, index))).flatten()
    }

    /// The slide of the action that ends after this many actions, or with `sums_up` of the rolling restart that it ends.
    fn after(&self, end: usize, sums_up: bool) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        session.seek_action(end);
        if !sums_up && session.ended_restart().is_some() {
            // Its last instant stands for the whole restart.
            session.seek_position(session.position_at(end, session.now().saturating_sub(1)));
            // An action that another follows at once has no such instant.
            if session.actions_started() < end {
                return None;
            }
        }
        let mut step = self.focused(&session, session.step_of_action());
        let is_restart = session.ended_restart().is_some();
        let has_moves = session.runs().iter().any(|run| run.scene().moved > 0);
        let group = self.own_group(&step);
        let is_compared = self.runs.len() > 1;
        // Compared runs have their worst moments at different times, which only a chart shows.
        step.figure = match step.figure {
            FigureKind::Group if has_moves && !is_restart && is_compared && group.is_none() => {
                FigureKind::Placement
            }
            FigureKind::Group if is_restart || is_compared => FigureKind::Chart,
            FigureKind::Cluster if is_restart => FigureKind::Placement,
            figure => figure,
        };
        // A placement chart shows all groups, so none is selected.
        if step.figure == FigureKind::Placement {
            step.group = None;
        }
        step.from = session.actions().get(end.checked_sub(1)?).map(|last| last.at);
        let mut shown = self.moved_to(step)?;
        if shown.compares_designs() {
            // A difference is measured, and therefore shown, at the end.
            if let Some(account) =
                shown.of_action(Locale::English).filter(|own| own.narration.finding.is_some())
            {
                let (is_past, is_within_brokers) = (account.is_past(), account.is_within_brokers());
                (shown.step.figure, shown.step.group) = match is_past {
                    true => (FigureKind::Placement, None),
                    false => (FigureKind::Cluster, shown.example().map(|(group, _)| group)),
                };
                shown.step.parts = is_within_brokers.then(Vec::new);
                return Some(shown.step);
            }
            return Some(at_worst(shown.step, session, None));
        }
        let pauses = |run: &ShownRun| run.session.longest_pause(None).is_some();
        if is_compared && shown.step.figure == FigureKind::Cluster && shown.runs.iter().any(pauses)
        {
            (shown.step.figure, shown.step.group) = (FigureKind::Placement, None);
        }
        let group = self.own_group(&shown.step);
        Some(if is_compared { shown.step } else { at_worst(shown.step, session, group) })
    }

    /// The phases that the slide of an action does not show: a group's rebalance if the slide rests on the wait before
    /// it, and the first commit that loses offsets.
    fn phases_after(&self, result: &Step) -> Option<Vec<Step>> {
        let own = super::positioned(&self.runs.first()?.session, result);
        let phases = own.phases();
        let first = phases.iter().position(|phase| phase.kind == PhaseKind::State);
        let is_of_group = result.figure == FigureKind::Group && self.runs.len() == 1;
        let rebalance =
            first.filter(|first| is_of_group && result.at < phases.get(*first).map(|own| own.at));
        let rebalance = rebalance.and_then(|first| {
            // The slide rests on the first request of the rebalance, if there is one, because the figure draws that.
            let is_request =
                |phase: &Phase| matches!(phase.kind, PhaseKind::Request | PhaseKind::Heartbeat);
            self.phase(
                &own,
                first + phases.iter().skip(first).position(is_request).unwrap_or_default(),
            )
        });
        let loss = (own.actions_started()..=own.after_action().actions_started()).find_map(|end| {
            let phases = own.phases_of(end.checked_sub(1)?);
            let index = phases.iter().position(|phase| phase.kind == PhaseKind::Loss)?;
            let mut session = own.clone();
            session.seek_action(end);
            let group = phases.get(index)?.group.as_deref().map(str::to_owned);
            Some(Step { figure: FigureKind::Offsets, group, ..self.phase(&session, index)? })
        });
        Some(rebalance.into_iter().chain(loss).collect())
    }

    /// The group that a slide's numbers are limited to: the one that is open, unless rules or branches are compared.
    fn own_group(&self, slide: &Step) -> Option<&str> {
        let is_open = self.step.figure == FigureKind::Group && slide.group == self.step.group;
        self.step
            .group
            .as_deref()
            .filter(|_| is_open && !self.compares_designs() && !self.compares_actions())
    }

    /// The slide of a phase of the session's action. `None` if its system is not among the runs.
    fn phase(&self, session: &Session, index: usize) -> Option<Step> {
        let mut session = session.clone();
        session.seek_phase(index);
        let (phase, earlier) = session.phases().get(..=index)?.split_last()?;
        // A phase without a title would repeat the slide of its action.
        session.phase_title(phase)?;
        let is_shown =
            phase.flavor.is_none_or(|own| self.runs.iter().any(|run| run.run().flavor() == own));
        let alike = earlier.iter().filter(|other| (other.kind, other.at) == (phase.kind, phase.at));
        let step = Step {
            phase: Some(phase.kind),
            phase_index: Some(alike.count()),
            ..self.focused(&session, session.step_of_action())
        };
        Some(self.moved_to(step).filter(|_| is_shown)?.step)
    }

    /// The conclusion, with the costs of all actions below a chart that no slide has shown yet.
    fn total_slide(&self, ends: &[usize]) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        let of_consumers = ends.iter().rev().find_map(|end| {
            session.seek_action(*end);
            let step = self.focused(&session, session.step_of_action());
            step.group.filter(|_| step.figure == FigureKind::Group)
        });
        session.seek_action(session.actions().len());
        let placement = session.primary().placement();
        let has_chart = placement.moves(0..placement.states.len()) > 0
            && session.ended_restart().is_none()
            && placement.brokers.len() * self.runs.len() <= CHART_ROWS_MAX;
        let open = self.own_group(&self.step).filter(|_| self.runs.len() > 1);
        let group = open.map(str::to_owned).or(of_consumers);
        let group = group.filter(|id| !session.primary().consumers(id).is_empty());
        let shown = self.moved_to(Step {
            figure: match &group {
                Some(_) if self.runs.len() == 1 && session.ended_restart().is_none() => {
                    FigureKind::Chart
                }
                None if has_chart => FigureKind::Placement,
                _ => FigureKind::Cluster,
            },
            group,
            ..session.step_here()
        })?;
        let mut step = shown.step.clone();
        // Both runs would have the same chart.
        if shown.compares_designs()
            && shown.total(Locale::English).is_some_and(Account::is_within_brokers)
        {
            step.figure = FigureKind::Cluster;
        }
        costs::add_to(&mut step, self.own_group(&shown.step).is_some());
        Some(step)
    }

    /// The cluster, or the open group, before the first action.
    fn setup(&self) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        let first = session.presented_actions().next();
        session.seek_action(first.unwrap_or(usize::MAX));
        let example = self.example().filter(|_| self.compares_designs());
        let step = Step { group: example.map(|(group, _)| group), ..session.step_here() };
        Some(self.moved_to(self.focused(&session, step))?.step)
    }

    /// Keeps this step's group in view, unless the action is about the consumers of another.
    fn focused(&self, session: &Session, step: Step) -> Step {
        let run = session.primary();
        let has_figure = matches!(self.step.figure, FigureKind::Group | FigureKind::Chart);
        let group = self.step.group.clone();
        match group.filter(|id| has_figure && !run.consumers(id).is_empty()) {
            group @ Some(_) if step.figure != FigureKind::Group => {
                Step { figure: FigureKind::Group, group, ..step }
            }
            _ => {
                let notable = || Some(ClusterState::of_run(run).notable_group()?.to_string());
                let group = step.group.clone().or_else(notable);
                Step { group, ..step }
            }
        }
    }

    /// Another step of the same runs. Before its group exists, it shows the cluster.
    pub(super) fn moved_to(&self, step: Step) -> Option<Self> {
        let (first, others) = self.runs.split_first()?;
        let show = |step: Step| {
            let step =
                Step { compare: self.step.compare.clone(), label: self.step.label.clone(), ..step };
            let mut others = others.iter().map(|run| run.session.clone());
            let mut next = |_: &_| others.next().ok_or(keys::WALKTHROUGH_NEEDS_GROUP.into());
            Self::new(&first.session, 0, &step, &mut next).ok()
        };
        show(step.clone())
            .or_else(|| show(Step { figure: FigureKind::Cluster, group: None, ..step }))
    }
}

/// Moves a slide from the end of its action to the last instant of the longest pause, if all groups have moved by then.
fn at_worst(mut step: Step, mut session: Session, group: Option<&str>) -> Step {
    let progress = |session: &Session| (session.actions_started(), session.primary().scene().moved);
    let end = progress(&session);
    if !is_chart(step.figure)
        && let Some(pause) = session.longest_pause(group)
    {
        session.seek_position(session.position_at(end.0, pause.end - 1));
        if progress(&session) == end {
            Step { at: step.at, actions: step.actions, .. } = session.step_here();
        }
    }
    step
}

/// After how many actions each presented action or rolling restart ends.
fn ends(session: &Session) -> Vec<usize> {
    let restart = |index| session.rolling_restart_of(index);
    let end = |index| restart(index).map_or(index + 1, |all| all.end);
    let mut ends = Vec::from_iter(session.presented_actions().map(end));
    ends.dedup();
    ends
}

/// A message as a caption. No part of a name in it becomes a placeholder.
#[must_use]
pub fn plain(message: &Message) -> Text {
    Text::translated(|locale| as_caption(std::slice::from_ref(message), locale))
}

pub(super) fn as_caption(paragraphs: &[Message], locale: Locale) -> String {
    let texts = Vec::from_iter(paragraphs.iter().map(|message| message.text_in(locale)));
    let text = texts.join("\n\n").replace('{', LITERAL_BRACE);
    shortened(&text.replace('`', ""), TEXT_MAX)
}

/// The text in at most this many characters. An ellipsis shows that it was cut.
pub(super) fn shortened(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    text.chars().take(most - 1).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_text_that_is_cut_ends_with_an_ellipsis() {
        assert_eq!([5, 4].map(|most| shortened("协调器迁移", most)), ["协调器迁移", "协调器…"]);
    }
}
