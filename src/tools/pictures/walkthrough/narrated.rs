//! The words of a slide that its author has not written. They are made each time that it is shown, and never stored.

use std::sync::OnceLock;

use orrery_measure::answer::{sentence, value};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::shown;
use orrery_model::protocol::design::{self, all_rules};
use orrery_scenario::walkthrough::FigureKind;
use orrery_session::{Account, Session};

use super::ShownStep;
use super::made::Topic;
use crate::keys;

/// A title, and the paragraphs of a text.
pub(super) type Caption = (Message, Vec<Message>);

/// What the narrator says of a step's runs. An author's labels of the runs can differ by language.
#[derive(Debug, Default)]
pub(super) struct Accounts {
    of_action: [OnceLock<Option<Account>>; 2],
    total: [OnceLock<Option<Account>>; 2],
}

impl ShownStep {
    pub(super) fn narrated(&self, locale: Locale) -> Option<Caption> {
        match Topic::of(&self.step) {
            Topic::Setup | Topic::Finding => self.setup_caption(),
            Topic::Phase => self.phase_caption(locale).map(|own| self.numbered(own)),
            Topic::Action => self.action_caption(locale).map(|own| self.numbered(own)),
            Topic::Total => {
                let answer = self.total(locale)?.answer.clone();
                Some((answer.conclusion, answer.reason.into_iter().chain(answer.limits).collect()))
            }
        }
    }

    /// Tells apart the slides of an action that has been done before.
    fn numbered(&self, (title, text): Caption) -> Caption {
        let count = self.runs.first().map_or(0, |run| {
            let done = run
                .session
                .presented_actions()
                .take_while(|index| *index < run.session.actions_started());
            let done = done.filter_map(|index| run.session.actions().get(index));
            let labels = Vec::from_iter(done.map(|own| run.session.label(&own.kind)));
            labels
                .split_last()
                .filter(|(last, earlier)| earlier.contains(last))
                .map_or(0, |_| labels.len())
        });
        match count {
            0 => (title, text),
            _ => (
                Message::new(keys::SLIDE_AGAIN)
                    .with("title", vec![title])
                    .with("count", u64_of(count)),
                text,
            ),
        }
    }

    /// What all actions up to the step's time have done.
    pub(super) fn total(&self, locale: Locale) -> Option<&Account> {
        let group = self.costs_group();
        let subject = match group {
            Some(id) => Message::new(keys::SLIDE_TOTAL_GROUP).with("group", shown(id)),
            None => {
                let groups = self.runs.first()?.run().scene().groups.len();
                Message::new(keys::SLIDE_TOTAL).with("count", u64_of(groups))
            }
        };
        let runs = || self.named(self.runs.first().map(|own| &own.session), locale);
        let total = || Session::account(&runs(), Some(subject), group);
        self.ranking.as_deref().or_else(|| cached(&self.accounts.total, locale, total))
    }

    /// What the step's action has done by its end. A figure of one group gets that group's numbers.
    pub(super) fn of_action(&self, locale: Locale) -> Option<&Account> {
        cached(&self.accounts.of_action, locale, || {
            let own = &self.runs.first()?.session;
            let is_of_group =
                !matches!(self.step.figure, FigureKind::Cluster | FigureKind::Placement);
            // Branches have actions of their own, so they can be compared only in all.
            let action = own.actions().get(own.actions_started().checked_sub(1)?)?;
            let so_far =
                Message::new(keys::SLIDE_UP_TO).with("action", vec![own.label(&action.kind)]);
            let runs = self.named(Some(&own.after_action()), locale);
            Session::account(
                &runs,
                self.compares_actions().then_some(so_far),
                self.group.as_deref().filter(|_| is_of_group),
            )
        })
    }

    /// Each run with its name, at the position of `first`.
    fn named(&self, first: Option<&Session>, locale: Locale) -> Vec<(Message, Session)> {
        let others = self.runs.iter().skip(1).filter_map(|run| {
            let mut other = run.session.clone();
            other.follow(first?);
            Some(other)
        });
        let sessions = first.cloned().into_iter().chain(others).enumerate();
        sessions.map(|(index, own)| (value::name(&self.label(index, locale)), own)).collect()
    }

    fn action_caption(&self, locale: Locale) -> Option<Caption> {
        let account = self.of_action(locale)?;
        let answer = account.answer.clone();
        if self.runs.len() > 1 {
            // A comparison states its limits once, on the slide with the costs.
            let example = self.example().filter(|_| {
                self.step.figure == FigureKind::Cluster && self.compared_rule().is_some()
            });
            let detail = example.map(|(_, text)| text);
            return Some((answer.conclusion, detail.into_iter().chain(answer.reason).collect()));
        }
        // Cards do not draw the length of a pause, so the text states it.
        let (title, pause) =
            match account.moves.clone().filter(|_| self.step.figure == FigureKind::Cluster) {
                Some(moves) => (moves, account.narration.clause.clone().map(sentence)),
                None => (answer.conclusion, None),
            };
        Some((title, pause.into_iter().chain(answer.reason).chain(answer.limits).collect()))
    }

    fn phase_caption(&self, locale: Locale) -> Option<Caption> {
        let session = &self.runs.first()?.session;
        let (mut title, text) = session.phase_caption()?;
        let flavor = session.phase_index().and_then(|index| session.phases().get(index)?.flavor);
        let run = self.runs.iter().position(|run| Some(run.run().flavor()) == flavor);
        if let Some(run) = run.filter(|_| self.runs.len() > 1) {
            title = Message::new(keys::SLIDE_SYSTEM)
                .with("system", self.label(run, locale))
                .with("title", vec![title]);
        }
        Some((title, Vec::from_iter(text)))
    }

    fn setup_caption(&self) -> Option<Caption> {
        let run = self.runs.first()?.run();
        let group = self.group.as_ref().and_then(|id| run.scene().group(id));
        let title = match group.map(|group| (shown(&group.id), &group.coordinator)) {
            Some(_) if self.step.figure == FigureKind::Cluster => Message::new(keys::SLIDE_SETUP)
                .with("groups", u64_of(run.scene().groups.len()))
                .with("brokers", u64_of(run.scene().brokers.len())),
            Some((group, Some(broker))) => Message::new(keys::SLIDE_GROUP)
                .with("broker", run.broker_name(broker))
                .with("group", group),
            Some((group, None)) => Message::new(keys::FIGURE_UNSERVED).with("group", group),
            None => keys::SLIDE_NO_GROUP.into(),
        };
        Some((title, vec![self.compared_rule().unwrap_or(keys::SLIDE_COORDINATOR.into())]))
    }

    fn pair(&self) -> Option<[&Session; 2]> {
        match self.runs.as_slice() {
            [own, other] if !self.compares_actions() => Some([&own.session, &other.session]),
            _ => None,
        }
    }

    /// Whether it has two runs of the same actions under different designs.
    pub(super) fn compares_designs(&self) -> bool {
        self.pair().is_some_and(|[own, other]| own.timed_design() != other.timed_design())
    }

    /// What kaas does under the first rule in which the runs differ.
    fn compared_rule(&self) -> Option<Message> {
        let [own, other] = self.pair()?.map(Session::design);
        let rule = all_rules().find(|rule| own.get(rule.id) != other.get(rule.id))?;
        Some(Message::new(match rule.topic {
            design::Topic::Memory => keys::SLIDE_SWEEP,
            design::Topic::Offsets => keys::SLIDE_OFFSETS,
            design::Topic::Placement => keys::SLIDE_HASH,
            design::Topic::Startup => return None,
        }))
    }

    /// A group whose coordinator or stale groups differ, and how. One that the second run leaves in place is preferred.
    pub(super) fn example(&self) -> Option<(String, Message)> {
        let [own, other] = self.pair()?.map(|session| session.primary().scene());
        let pairs = own.groups.iter().filter_map(|group| Some((group, other.group(&group.id)?)));
        let (group, twin) = pairs
            .filter(|(group, twin)| {
                group.coordinator != twin.coordinator || group.stale_on != twin.stale_on
            })
            .min_by_key(|(_, twin)| twin.moved)?;
        let (key, other) = if group.coordinator == twin.coordinator {
            (keys::SLIDE_EXAMPLE_STALE, group.stale_on.first()?)
        } else {
            (keys::SLIDE_EXAMPLE_MOVED, twin.coordinator.as_ref()?)
        };
        let text = Message::new(key).with("group", shown(&group.id)).with("other", shown(other));
        Some((group.id.to_string(), text.with("broker", shown(group.coordinator.as_ref()?))))
    }
}

fn cached(
    [english, chinese]: &[OnceLock<Option<Account>>; 2],
    locale: Locale,
    make: impl FnOnce() -> Option<Account>,
) -> Option<&Account> {
    match locale {
        Locale::English => english,
        Locale::Chinese => chinese,
    }
    .get_or_init(make)
    .as_ref()
}
