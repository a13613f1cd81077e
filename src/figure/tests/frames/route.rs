//! The rules for the route from a group to its coordinator.

use orrery_session::{Action, ActionKind, Run};

use super::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::phrases::Phrase;
use crate::support::*;

const DEAD: Phrase = "{id} is dead";
const PIN_CHANGED: Phrase = "The pin changed";
const FALLBACK: Phrase = "Fallback: {n} mod {n} alive = {n}, {id}";
const HAS_SLOT: Phrase = "{id} has slot {n}";
pub const PHRASES: &[Phrase] = &[DEAD, PIN_CHANGED, FALLBACK, HAS_SLOT];

pub fn check(judge: &Judge, session: &Session, run: &Run, drawing: &Drawing) {
    let (reader, texts) = (&judge.reader, &drawing.texts);
    let live = run.simulation().cluster().live_brokers();
    for [broker] in reader.all(DEAD, texts) {
        let is_running = live.contains(&broker.into());
        judge.check(Rule::RunningBrokerIsNotCalledDead, !is_running, broker);
    }

    let blames_pin = reader.count(&[PIN_CHANGED], texts) > 0;
    let scales_out = |action: &Arc<Action>| {
        action.is_setup() || matches!(action.kind, ActionKind::AddBrokers(_))
    };
    if session.actions().iter().all(scales_out) {
        judge.check(Rule::ScaleOutChangesNoPin, !blames_pin, texts);
    }

    if let Some([_, _, index, broker]) = reader.all(FALLBACK, texts).pop() {
        let is_past = drawing.count("route-fallback") == 0 && reader.count(&[HAS_SLOT], texts) > 0;
        if !is_past {
            let is_listed = texts.contains(&format!("alive[{index}]: {broker}"));
            judge.check(Rule::FallbackIndexIsInTheAliveSet, is_listed, texts);
        }
    }
}
