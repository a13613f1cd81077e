//! What a slide says about two runs that differ in their rules or actions.

use orrery_measure::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::protocol::design::{DesignRule, all_rules};
use orrery_scenario::walkthrough::FigureKind;
use orrery_session::{Caption, Contrast, Session};

use super::ShownStep;
use crate::keys;

impl ShownStep {
    fn pair(&self) -> Option<[&Session; 2]> {
        match self.runs.as_slice() {
            [own, other] => Some([&own.session, &other.session]),
            _ => None,
        }
    }

    /// How the first run differs from the second by the step's time.
    pub(super) fn contrast(&self) -> Option<&Contrast> {
        let pair @ [own, other] = self.pair()?;
        let titles = match (self.compares_actions(), own.timed_design() == other.timed_design()) {
            (true, _) => [self.total_of(None), self.total_of(None)],
            (false, false) => pair.map(|session| session.timed_design().title()),
            (false, true) => return None,
        };
        Some(self.contrast.get_or_init(|| own.contrast_with(other, titles)))
    }

    /// What kaas does under the first rule in which the runs differ.
    pub(super) fn compared_rule(&self) -> Option<Message> {
        let [own, other] = self.pair()?.map(Session::design);
        let rule = all_rules().find(|rule| own.get(rule.id) != other.get(rule.id))?;
        use DesignRule::*;
        Some(Message::new(match DesignRule::of(rule.id)? {
            Sweep | OwnershipCheck | ReadFilter => keys::SLIDE_SWEEP,
            OffsetsLoad | CommitCheck => keys::SLIDE_OFFSETS,
            Bootstrap => return None,
            Divisor | ListedBrokers | FirstEntry | RetireEntry | FailoverPin | Fallback
            | Placement => keys::SLIDE_HASH,
        }))
    }

    /// The caption of an action under two sets of rules. It also selects the figure that shows their difference.
    pub(super) fn contrast_rules(&mut self, action: Message) -> Option<Caption> {
        let contrast = self.contrast().filter(|_| !self.compares_actions())?.clone();
        let ([_, baseline], answer) = (self.pair()?, contrast.answer.clone());
        // The baseline's caption is true of both runs only if they place every group alike.
        if !contrast.has_difference() && self.example().is_none() {
            let (title, _) = baseline.action_caption(false)?;
            return Some((title, vec![sentence(answer.conclusion)]));
        }
        let (group, example) = self.example().filter(|_| !contrast.is_past).unzip();
        (self.step.figure, self.step.group) = if contrast.is_past {
            (FigureKind::Placement, None)
        } else {
            (FigureKind::Cluster, group)
        };
        self.step.parts = contrast.is_within_brokers.then(Vec::new);
        let title = Message::new(keys::SLIDE_AFTER).with("action", vec![action]);
        Some((title.with("title", vec![answer.conclusion]), Vec::from_iter(example)))
    }

    /// A group whose coordinator or copies differ, and how. One that the second run leaves in place is preferred.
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
