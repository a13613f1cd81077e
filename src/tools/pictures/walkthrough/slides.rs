//! Makes the slides of a history: the setup, one for each action, and the conclusion. Phases get theirs on request.

use orrery_figure::cluster::ClusterState;
use orrery_measure::answer::{Answer, sentence, value};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names;
use orrery_scenario::walkthrough::{FigureKind, STEPS_MAX, Step, TEXT_MAX, Text};
use orrery_session::{Caption, PhaseKind, Session};

use super::caption::LITERAL_BRACE;
use super::draw::is_chart;
use super::{ShownRun, ShownStep, costs};
use crate::keys;

/// With more rows than this, a placement chart leaves no room for the costs.
const CHART_ROWS_MAX: usize = 8;

impl ShownStep {
    /// The slides of the whole history, with this step's comparison. If this step shows a group's figure, so do they.
    /// `ranking` is the conclusion of the comparison, if it has one of its own.
    pub fn slides(&self, ranking: Option<Answer>) -> impl Iterator<Item = Step> {
        let session = self.runs.first().map(|run| &run.session);
        let ends = session.map(ends).unwrap_or_default();
        let actions = ends.clone().into_iter();
        let has_actions = |run: &ShownRun| run.session.presented_actions().next().is_some();
        let last = self.runs.iter().any(has_actions).then_some((ends, ranking));
        let last = last.into_iter().map(|(ends, ranking)| self.total(&ends, ranking));
        let actions = actions.flat_map(|end| {
            let result = self.after(end, true);
            let rebalance = result.as_ref().and_then(|step| self.rebalance_after(step));
            [result, rebalance]
        });
        let actions = actions.filter(Option::is_some).take(STEPS_MAX - 2);
        [self.setup()].into_iter().chain(actions).chain(last).flatten()
    }

    /// Whether it shows the result of an action, which has [details](Self::details).
    #[must_use]
    pub fn has_details(&self) -> bool {
        let has_phases = |run: &ShownRun| !run.session.phases().is_empty();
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
        actions.chain(phases.map(|index| self.phase(index))).flatten()
    }

    /// The slide of the action that ends after this many actions, or with `sums_up` of the rolling restart that it ends.
    fn after(&self, end: usize, sums_up: bool) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        session.seek_action(end);
        if !sums_up && session.ended_restart().is_some() {
            // At its last instant, the session would describe the whole restart instead of this action.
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
        let action = if is_restart {
            keys::SLIDE_RESTART.into()
        } else {
            session.label(&session.actions().get(end - 1)?.kind)
        };
        if let Some(caption) = shown.contrast_rules(action) {
            let step = shown.captioned(&|_| Some(caption.clone()));
            // A difference is measured, and therefore shown, at the end.
            return Some(if shown.contrast()?.has_difference() {
                step
            } else {
                at_worst(step, session, None)
            });
        }
        let pauses = |run: &ShownRun| run.session.longest_pause(None).is_some();
        if is_compared && shown.step.figure == FigureKind::Cluster && shown.runs.iter().any(pauses)
        {
            (shown.step.figure, shown.step.group) = (FigureKind::Placement, None);
        }
        let group = self.own_group(&shown.step);
        if self.compares_variants() {
            return Some(shown.captioned(&|locale| shown.worst_run(false, group, locale)));
        }
        let answer = group.and_then(|id| match self.runs.len() {
            1 => session.group_answer(id),
            _ => session.slide_answer(false, true, group, &|name| shown.for_group(name, group)),
        });
        let caption = match answer {
            Some(answer) => Session::caption_of(answer),
            None => session.action_caption(is_compared)?,
        };
        let step = shown.captioned(&|_| Some(caption.clone()));
        Some(if self.runs.len() == 1 { at_worst(step, session, group) } else { step })
    }

    /// The slide of a group's rebalance, if the slide of its action rests on the wait before it.
    fn rebalance_after(&self, result: &Step) -> Option<Step> {
        let is_of_group = result.figure == FigureKind::Group && self.runs.len() == 1;
        let shown = is_of_group.then(|| self.moved_to(result.clone()))??;
        let phases = shown.runs.first()?.session.phases();
        let first = phases.iter().position(|phase| phase.kind == PhaseKind::State)?;
        // The slide rests on the first request of the rebalance, if there is one, because the figure draws that.
        let request = phases
            .iter()
            .skip(first)
            .position(|phase| matches!(phase.kind, PhaseKind::Request | PhaseKind::Heartbeat));
        let step = (result.at? < phases.get(first)?.at)
            .then(|| shown.phase(first + request.unwrap_or_default()))??;
        Some(Step { title: plain(&keys::SLIDE_REBALANCE.into()), ..step })
    }

    /// The group that a slide's numbers are limited to: the one that is open, unless rules or branches are compared.
    fn own_group(&self, slide: &Step) -> Option<&str> {
        let is_open = self.step.figure == FigureKind::Group && slide.group == self.step.group;
        self.step.group.as_deref().filter(|_| is_open && self.contrast().is_none())
    }

    /// Adds the group to an action, unless that is about its consumers.
    fn for_group(&self, action: Message, group: Option<&str>) -> Message {
        let Some(group) = group.filter(|_| self.needs_brokers) else {
            return action;
        };
        let message = Message::new(keys::SLIDE_FOR_GROUP).with("action", vec![action]);
        message.with("group", names::shown(group))
    }

    /// The slide of a phase. `None` if a step cannot tell the phase from another one at the same instant.
    fn phase(&self, index: usize) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        session.seek_phase(index);
        let phase = session.phases().get(index)?;
        let mut runs = self.runs.iter().map(ShownRun::run);
        let run = match phase.flavor {
            Some(flavor) => Some(runs.position(|run| run.flavor() == flavor)?),
            None => None,
        };
        let (title, text) = session.phase_caption()?;
        let step =
            Step { phase: Some(phase.kind), ..self.focused(&session, session.step_of_action()) };
        let step = self.moved_to(step)?.captioned(&|locale| {
            let title = match run {
                Some(run) if self.runs.len() > 1 => Message::new(keys::SLIDE_SYSTEM)
                    .with("system", self.label(run, locale))
                    .with("title", vec![title.clone()]),
                _ => title.clone(),
            };
            Some((title, Vec::from_iter(text.clone())))
        });
        session.seek_step(&step);
        (session.phase_index() == Some(index)).then_some(step)
    }

    /// The conclusion, with the costs of all actions below a chart that no slide has shown yet.
    fn total(&self, ends: &[usize], ranking: Option<Answer>) -> Option<Step> {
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
        let group = self.own_group(&shown.step);
        let (subject, contrast) = (shown.total_of(group), shown.contrast());
        let has_lost = |run: &ShownRun| !matches!(run.session.lost_and_exposed(), [0, _]);
        let answer = match ranking {
            // A loss that has happened matters more than any difference, and only its run's answer names it.
            None if self.compares_variants() && shown.runs.iter().any(has_lost) => None,
            None if self.compares_variants() => contrast.map(|contrast| contrast.answer.clone()),
            None if self.runs.len() > 1 => {
                session.slide_answer(true, true, group, &|_| subject.clone())
            }
            None => session.total_answer(&subject, group),
            ranking => ranking,
        };
        // A slide has no notes, so the last one says on what the risk to offsets depends.
        let mut sessions = shown.runs.iter().map(|run| &run.session);
        let condition = sessions.find_map(|session| session.offsets_risk_condition(group));
        let mut step = shown.captioned(&|locale| {
            let (title, mut paragraphs) = match &answer {
                Some(answer) => Session::caption_of(answer.clone()),
                None => shown.worst_run(true, group, locale)?,
            };
            paragraphs.extend(condition.clone());
            Some((title, paragraphs))
        });
        // Both runs would have the same chart.
        if contrast.is_some_and(|contrast| contrast.is_within_brokers) {
            step.figure = FigureKind::Cluster;
        }
        costs::add_to(&mut step, group.is_some());
        Some(step)
    }

    /// The cluster, or the open group, before the first action.
    fn setup(&self) -> Option<Step> {
        let mut session = self.runs.first()?.session.clone();
        let first = session.presented_actions().next();
        session.seek_action(first.unwrap_or(usize::MAX));
        let step = Step {
            group: self.contrast().and_then(|_| Some(self.example()?.0)),
            ..session.step_here()
        };
        let shown = self.moved_to(self.focused(&session, step))?;
        let scene = session.primary().scene();
        let group = shown.group.as_ref().and_then(|id| scene.group(id));
        let title = match group.map(|group| (names::shown(&group.id), &group.coordinator)) {
            Some(_) if shown.step.figure == FigureKind::Cluster => Message::new(keys::SLIDE_SETUP)
                .with("groups", u64_of(scene.groups.len()))
                .with("brokers", u64_of(scene.brokers.len())),
            Some((group, Some(broker))) => Message::new(keys::SLIDE_GROUP)
                .with("broker", session.primary().broker_name(broker))
                .with("group", group),
            Some((group, None)) => Message::new(keys::FIGURE_UNSERVED).with("group", group),
            None => keys::SLIDE_NO_GROUP.into(),
        };
        let text = self.compared_rule().unwrap_or(keys::SLIDE_COORDINATOR.into());
        Some(shown.captioned(&|_| Some((title.clone(), vec![text.clone()]))))
    }

    /// The answer of the run that fares worst, and then those of the others. Branches differ in their actions,
    /// so the slide of an action leads with its own, and leaves out a branch whose last action is older.
    fn worst_run(&self, is_total: bool, group: Option<&str>, locale: Locale) -> Option<Caption> {
        let names_actions = !is_total && self.compares_actions();
        let is_recent = |session: &Session| {
            let started = session.actions().iter().take(session.actions_started());
            started.map(|action| action.at).next_back() >= self.step.from
        };
        let runs = self.runs.iter().map(|run| &run.session).enumerate();
        let runs = runs.filter(|(_, session)| !names_actions || is_recent(session));
        let rank = |(index, session): &(usize, &Session)| {
            (names_actions && *index == 0, session.severity(is_total, group))
        };
        let (worst, session) = runs.clone().rev().max_by_key(rank)?;
        let in_run = |action: Message, index| {
            let run = Message::new(keys::SLIDE_RUN).with("run", self.label(index, locale));
            run.with("action", vec![action])
        };
        let mut answer = session.slide_answer(is_total, false, group, &|action| {
            let action = self.for_group(action, group);
            if is_total {
                in_run(self.total_of(group), worst)
            } else if !session.design().is_kaas() && !names_actions {
                // The answer already names a faulty variant, so it needs no label of the run.
                action
            } else {
                in_run(action, worst)
            }
        })?;
        let others = runs.filter(|(index, _)| *index != worst);
        let others = others.filter_map(|(index, other)| {
            let answer = other.slide_answer(is_total, false, group, &|action| {
                if names_actions {
                    in_run(action, index)
                } else {
                    value::name(&self.label(index, locale))
                }
            });
            Some(sentence(answer?.conclusion))
        });
        answer.reason = None;
        answer.limits.splice(..0, others);
        Some(Session::caption_of(answer))
    }

    /// Whether the runs differ in more than their system, so that the session has no answer for all of them.
    fn compares_variants(&self) -> bool {
        let systems = self.runs.first().map_or(&[][..], |run| run.session.runs());
        let flavors = systems.iter().map(|run| run.flavor());
        self.runs.len() > 1 && !flavors.eq(self.runs.iter().map(|run| run.run().flavor()))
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

    fn captioned(&self, caption: &dyn Fn(Locale) -> Option<Caption>) -> Step {
        let mut step = Step {
            title: Text::translated(|_| String::new()),
            text: Text::translated(|_| String::new()),
            ..self.step.clone()
        };
        for locale in [Locale::English, Locale::Chinese] {
            if let Some((title, paragraphs)) = caption(locale) {
                step.title.set(locale, as_caption(&[title], locale));
                step.text.set(locale, as_caption(&paragraphs, locale));
            }
        }
        step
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
