//! Compares what the gate says with what it must say.

use std::collections::BTreeSet;

use orrery_testing::Tally;
use strum::VariantArray;

use super::cluster::Offsets;
use super::copy::Damage;
use super::guard::{Run, TIMEOUT_MS};
use super::guide::{self, Inputs, Outcome, Read};
use super::judge::Expected;

pub const NO_HARM_PASSES: &str = "no harm passes";
pub const NO_HARM_STOPS: &str = "no harm stops";

/// What the gate's messages call damage.
const CAUSES: [&str; 4] = ["refused: ", "cut off", "failed or was interrupted", "is incomplete"];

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
    AmbiguousHarmIsNamed,
    GuardStartsOnlyWithAllBrokers,
    GuardAgreesWithDiff,
    GuardTimesOutWithoutAPass,
    GuardAwaitsTheRestart,
    GuardOutlastsFailedCopies,
    OmittedGroupIsNoLoss,
    WorseOutcomeGetsNoBetterVerdict,
}

/// The name of a result that is accepted, or of a fault.
pub type Verdict = Result<&'static str, &'static str>;

pub struct Rules {
    tally: Tally<Rule>,
    causes: Tally<&'static str>,
}

impl Rules {
    pub fn new() -> Self {
        Self { tally: Tally::new(Rule::VARIANTS), causes: Tally::new(&CAUSES) }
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
                [Rule::LostOffsetIsTrue, Rule::LostFailsAlone, Rule::NoLostOffsetIsOmitted],
            ),
            (
                &outcome.offsets.reset,
                [Rule::ResetOffsetIsTrue, Rule::ResetFailsAlone, Rule::NoResetOffsetIsOmitted],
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
        if self.tally.count_if(Rule::PrintedEntriesAcceptAStop, outcome.exit_code != 0)
            && outcome.accepted != Some(0)
        {
            return Err("the printed entries do not accept a stop");
        }
        self.of_verdict(expected, outcome.exit_code, |names| {
            names.iter().all(|name| outcome.text.contains(name))
        })
    }

    fn of_verdict(
        &self,
        expected: &Expected,
        exit_code: u8,
        tells: impl Fn(&BTreeSet<String>) -> bool,
    ) -> Verdict {
        let tally = &self.tally;
        if tally.count_if(Rule::ShownHarmStops, matches!(expected, Expected::Stop(_))) {
            tally.count_if(Rule::ShownHarmIsNamed, exit_code != 0);
        }
        tally.count_if(Rule::AmbiguousHarmIsNamed, matches!(expected, Expected::Name(_)));
        tally.count_if(Rule::SoundClusterPasses, *expected == Expected::Pass);
        match (expected, exit_code) {
            (Expected::Stop(_), 0) => Err("false pass"),
            (Expected::Stop(names), _) | (Expected::Name(names), 0) if !tells(names) => {
                Err("the group or broker is not named")
            }
            (Expected::Stop(_), _) => Ok("shown harm stops"),
            (Expected::Name(_), 0) => Ok("ambiguous harm passes and is named"),
            (Expected::Name(_), _) => Ok("ambiguous harm stops"),
            (Expected::Hidden, 0) => Ok("hidden harm passes"),
            (Expected::Hidden, _) => Ok("hidden harm stops"),
            (Expected::Pass, 0) => Ok(NO_HARM_PASSES),
            (Expected::Pass, _) => Ok(NO_HARM_STOPS),
        }
    }

    pub fn of_start(&self, run: &Run, is_broker_down: bool) -> Verdict {
        match (
            self.tally.count_if(Rule::GuardStartsOnlyWithAllBrokers, is_broker_down),
            run.has_refused,
        ) {
            (true, true) => Ok("it refuses, and starts with the printed entries"),
            (true, false) => Err("it starts while a broker is down"),
            (false, true) => Err("a leftover blocks it"),
            (false, false) => Ok("it starts"),
        }
    }

    /// The restart went on for `restart_ms` after the command had returned. A loss `needs_history` if only two copies
    /// from after the step show it.
    pub fn of_guard(
        &self,
        expected: &Expected,
        run: &Run,
        restart_ms: u64,
        needs_history: bool,
    ) -> Verdict {
        let applies = |rule, applies| self.tally.count_if(rule, applies);
        let (outcome, [earlier, before, after]) = (run.outcome(), run.decisive());
        let inputs = Inputs {
            earlier: Some((&earlier.read, &earlier.extras)),
            pair: [&before.read, &after.read],
            extras: [&before.extras, &after.extras],
        };
        let (judgement, offsets, answer) =
            guide::judge(&inputs, None, "worse", &run.ignored).unwrap();
        let is_timeout = applies(
            Rule::GuardTimesOutWithoutAPass,
            run.waited_ms[1] >= TIMEOUT_MS && outcome.exit_code == 2,
        );
        // Only the guard uses the entry that accepts moves before the step.
        let [of_guard, of_diff] = [&outcome.answer, &answer]
            .map(|one| one.conclusion.text().replace(", apart from what is ignored", ""));
        if applies(Rule::GuardAgreesWithDiff, !is_timeout && !needs_history)
            && (outcome.exit_code, of_guard) != (judgement.gate.exit_code, of_diff)
        {
            return Err("diff gives another verdict");
        }
        if applies(Rule::GuardAwaitsTheRestart, restart_ms > 0 && outcome.exit_code == 0)
            && run.waited_ms[1] < restart_ms
        {
            return Err("it passes before the broker is back");
        }
        if applies(
            Rule::OmittedGroupIsNoLoss,
            run.copies.iter().any(|copy| !copy.omitted.is_empty()),
        ) && !matches!(expected, Expected::Stop(_))
            && offsets.lost.iter().any(|lost| after.omitted.contains(&*lost.group_id))
        {
            return Err("a failover is taken for a loss");
        }
        applies(Rule::GuardOutlastsFailedCopies, run.failed_copies > 0);
        // A guard stops at the first harm, and a stop must not name it merely as an old problem.
        let text = match outcome.exit_code {
            0 => guide::text(&outcome.answer),
            _ => judgement
                .gate
                .reasons
                .iter()
                .chain([&outcome.answer.conclusion])
                .map(|reason| reason.text())
                .collect(),
        };
        self.of_verdict(expected, outcome.exit_code, |names| {
            names.iter().any(|name| text.contains(name))
        })
    }

    /// Each copy in `series` is worse than the one before, and the first is worse than the guard's last.
    pub fn of_series(&self, run: &Run, series: &[Read], has_earlier: bool) -> Verdict {
        let [earlier, before, after] = run.decisive();
        let statuses = Vec::from_iter([&after.read].into_iter().chain(series).map(|copy| {
            let inputs = Inputs {
                earlier: has_earlier.then_some((&earlier.read, &earlier.extras)),
                pair: [&before.read, copy],
                extras: [&before.extras, &after.extras],
            };
            guide::judge(&inputs, None, "worse", &run.ignored).unwrap().0.gate.status
        }));
        if !statuses.iter().rev().is_sorted() {
            Err("a worse outcome gets a better verdict")
        } else if self
            .tally
            .count_if(Rule::WorseOutcomeGetsNoBetterVerdict, statuses.first() != statuses.last())
        {
            Ok("the verdict gets worse")
        } else {
            Ok("the verdict stays")
        }
    }

    pub fn of_damaged(&self, damage: Damage, clean: &Outcome, damaged: &Outcome) -> Verdict {
        let tally = &self.tally;
        if !tally.count_if(Rule::WholeCopyGivesTheCleanResult, damage == Damage::Harmless) {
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
