//! The actions that show what a rule variant, a protocol or a kind of membership changes.

use orrery_model::protocol::design::DesignRule;
use orrery_model::protocol::version::Version;
use orrery_scenario::Variation;
use orrery_scenario::value::with;
use serde_json::json;

use crate::open::healthy_brokers;
use crate::origin::{Files, Origin};
use crate::{Edit, Session, SessionError};

/// The time that a consumer with state takes to restore it for one partition.
const ASSUMED_TAKEOVER_MS: u32 = 1_000;

impl Session {
    /// The example under a faulty variant, with actions that show the fault. The last one is playing.
    ///
    /// # Errors
    /// The variant is unknown.
    pub fn demonstration(rule: &str, variant: &str) -> Result<Self, SessionError> {
        let broker = || "kaas-1".into();
        let pin = |to: &str| Edit::Pin { groups: vec!["billing".into()], broker: Some(to.into()) };
        let new_topic = Edit::CreateTopic { topic: "invoices".into(), partitions: 1 };
        let mut head = healthy_brokers("kaas", 3, Version::default())?.source;
        let edits = match DesignRule::of(rule) {
            Some(DesignRule::FirstEntry) => vec![new_topic],
            Some(DesignRule::RetireEntry) => {
                let quiet = json!({"cluster": "quiet", "broker": "kaas-2", "groups": ["billing"]});
                vec![pin("kaas-2"), Edit::Steps(vec![quiet.into()]), Edit::Wait(2_000), new_topic]
            }
            Some(DesignRule::Sweep) => vec![Edit::Kill(broker()), Edit::Start(broker())],
            Some(DesignRule::OwnershipCheck) => vec![pin("kaas-1")],
            Some(DesignRule::ReadFilter) => {
                vec![Edit::SetManual(true), pin("kaas-0"), Edit::Read(None)]
            }
            Some(DesignRule::Bootstrap) => {
                head = with(head, "start", json!("bootstrap").into());
                head = with(head, "elections", json!("manual").into());
                Vec::new()
            }
            _ => vec![Edit::Kill(broker())],
        };
        let head = with(head, "rules", json!({rule: variant}).into());
        let start = Self::example_on(Origin::new(head, Files::new())?)?;
        edits.iter().try_fold(start, |session, edit| session.edit(edit)?.finish())
    }

    /// What a comparison of consumers needs in order to show a difference. Returns an edit if
    /// nothing has happened yet. When protocols are compared and partitions are taken over
    /// instantly, it also returns a takeover time in ms, because an eager rebalance would otherwise
    /// cost nothing.
    #[must_use]
    pub fn comparison_start(
        &self,
        group: &str,
        variation: Variation,
    ) -> (Option<Edit>, Option<u32>) {
        let is_untouched = self.listed_actions(0..self.actions().len()).next().is_none();
        let is_free =
            matches!(variation, Variation::Protocol(_)) && *self.takeover_ms(group).end() == 0;
        (
            self.revealing_edit(group, variation).filter(|_| is_untouched),
            is_free.then_some(ASSUMED_TAKEOVER_MS),
        )
    }

    /// An edit of a group's consumers whose cost depends on variations of this kind.
    #[must_use]
    pub fn revealing_edit(&self, group: &str, variation: Variation) -> Option<Edit> {
        match variation {
            Variation::RealRules => None,
            Variation::Protocol(_) => {
                Some(Edit::AddConsumers { group: group.into(), count: 1, settings: None })
            }
            Variation::StaticMembers(_) => Some(Edit::RestartConsumer {
                id: self.primary().consumers(group).first()?.id.clone(),
                settings: None,
            }),
        }
    }
}
