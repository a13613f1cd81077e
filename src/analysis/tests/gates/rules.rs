//! Compares what the gate says with what it must say.

use orrery_testing::Tally;
use strum::VariantArray;

use super::cluster::Offsets;
use super::copy::Damage;
use super::guide::Outcome;
use super::judge::Expected;

pub const NO_HARM_PASSES: &str = "no harm passes";
pub const NO_HARM_STOPS: &str = "no harm stops";

/// What the gate's messages call damage.
const CAUSES: [&str; 4] = ["refused: ", "cut off", "reported an error", "is incomplete"];

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    LostOffsetIsTrue,
    ResetOffsetIsTrue,
    LostFailsAlone,
    ResetFailsAlone,
    NoLostOffsetIsOmitted,
    NoResetOffsetIsOmitted,
    ShownHarmStops,
    ShownHarmIsNamed,
    SoundClusterPasses,
    PrintedEntriesAcceptAStop,
    WholeCopyGivesTheCleanResult,
    DamageGivesNoOtherPass,
    DamageIsNamed,
}

/// The name of a result that is accepted, or of a fault.
type Verdict = Result<&'static str, &'static str>;

pub struct Rules {
    tally: Tally<Rule>,
    causes: Tally<&'static str>,
}

impl Rules {
    pub fn new() -> Self {
        Self {
            tally: Tally::new(Rule::VARIANTS),
            causes: Tally::new(&CAUSES),
        }
    }

    /// Checks the lists of `diff`, and its conditions `lost` and `reset` one at a time.
    pub fn of_offsets(
        &self,
        truth: &[Offsets; 2],
        outcome: &Outcome,
        damage: Damage,
    ) -> Result<(), &'static str> {
        // A row that is cut off without a trace looks like a lost offset, or like none.
        if damage == Damage::Silent {
            return Ok(());
        }
        let lists = [
            (
                &outcome.offsets.lost,
                [
                    Rule::LostOffsetIsTrue,
                    Rule::LostFailsAlone,
                    Rule::NoLostOffsetIsOmitted,
                ],
            ),
            (
                &outcome.offsets.reset,
                [
                    Rule::ResetOffsetIsTrue,
                    Rule::ResetFailsAlone,
                    Rule::NoResetOffsetIsOmitted,
                ],
            ),
        ];
        let applies = |rule, applies| self.tally.count_if(rule, applies);
        for ((truth, (listed, rules)), exit_code) in truth.iter().zip(lists).zip(outcome.alone) {
            let [is_sound, fails_alone, is_complete] = rules;
            let listed = Offsets::from_iter(listed.iter().map(|own| {
                let (group, topic) = (own.group_id.to_string(), own.topic.to_string());
                ((group, topic, own.partition as i32), own.before as i64)
            }));
            let is_excused =
                |group: &str| outcome.offsets.not_compared.iter().any(|id| **id == *group);
            let is_told = |key: &(String, _, _)| listed.contains_key(key) || is_excused(&key.0);
            let is_true = |(key, offset)| truth.get(key) == Some(offset);
            if applies(is_sound, !listed.is_empty()) && !listed.iter().all(is_true) {
                return Err("diff lists an offset that is sound");
            }
            if applies(fails_alone, !truth.is_empty()) && exit_code == 0 {
                return Err("a condition of diff passes alone");
            }
            let must_list_all = damage == Damage::Harmless && !truth.is_empty();
            if applies(is_complete, must_list_all) && !truth.keys().all(is_told) {
                return Err("diff omits an offset");
            }
        }
        Ok(())
    }

    pub fn of_clean(&self, expected: &Expected, outcome: &Outcome) -> Verdict {
        let tally = &self.tally;
        if let Expected::Stop(names) = expected {
            tally.count(Rule::ShownHarmStops);
            tally.count_if(Rule::ShownHarmIsNamed, !names.is_empty());
        }
        tally.count_if(Rule::SoundClusterPasses, *expected == Expected::Pass);
        if tally.count_if(Rule::PrintedEntriesAcceptAStop, outcome.exit_code != 0)
            && outcome.accepted != Some(0)
        {
            return Err("the printed entries do not accept a stop");
        }
        match (expected, outcome.exit_code) {
            (Expected::Stop(_), 0) => Err("false pass"),
            (Expected::Stop(names), _) if names.iter().all(|name| outcome.text.contains(name)) => {
                Ok("shown harm stops")
            }
            (Expected::Stop(_), _) => Err("the group or broker is not named"),
            (Expected::Hidden, 0) => Ok("hidden harm passes"),
            (Expected::Hidden, _) => Ok("hidden harm stops"),
            (Expected::LooksFrozen, 0) => Ok("a finished job passes"),
            (Expected::LooksFrozen, _) => Ok("a finished job stops as a frozen broker"),
            (Expected::Pass, 0) => Ok(NO_HARM_PASSES),
            (Expected::Pass, _) => Ok(NO_HARM_STOPS),
        }
    }

    pub fn of_damaged(&self, damage: Damage, clean: &Outcome, damaged: &Outcome) -> Verdict {
        let tally = &self.tally;
        if !tally.count_if(
            Rule::WholeCopyGivesTheCleanResult,
            damage == Damage::Harmless,
        ) {
            tally.count_if(Rule::DamageGivesNoOtherPass, clean.exit_code != 0);
        }
        match damage {
            _ if damaged.exit_code == clean.exit_code => Ok("damage gives the clean result"),
            _ if damaged.exit_code == 0 => Err("damage gives a different pass"),
            Damage::Harmless => Err("a whole copy gives another result"),
            Damage::Evident if self.names_cause(&damaged.text) => Ok("damage is named"),
            Damage::Evident => Err("damage is not named"),
            Damage::Silent => Ok("a cut without a trace stops"),
        }
    }

    fn names_cause(&self, text: &str) -> bool {
        self.tally.count(Rule::DamageIsNamed);
        let named = CAUSES.map(|cause| self.causes.count_if(cause, text.contains(cause)));
        named.contains(&true)
    }
}
