//! The numbers of groups that a broker gains and loses, as labels on its lane.

use orrery::base::messages::grouped;
use orrery::view::inspect::Turnover;
use yew::prelude::*;

use super::axis::Axis;
use super::lanes::percent;
use crate::app::messages::{keys, say};
use crate::widgets::ui;

const LABEL_PX: f64 = 40.0;

pub struct Balance {
    at: u64,
    gained: usize,
    lost: usize,
}

impl Balance {
    /// Moves whose labels would overlap on a plot of this width are added up.
    pub fn of(broker: &str, turnovers: &[Turnover], axis: &Axis, width_px: f64) -> Vec<Self> {
        let mut balances: Vec<Self> = Vec::new();
        for turnover in turnovers {
            let at = turnover.at;
            let [gained, lost] = [&turnover.gained, &turnover.lost]
                .map(|counts| counts.get(broker).copied().unwrap_or_default());
            match balances.last_mut() {
                _ if gained + lost == 0 => {}
                Some(last)
                    if (axis.fraction(at) - axis.fraction(last.at)) * width_px < LABEL_PX =>
                {
                    last.gained += gained;
                    last.lost += lost;
                }
                _ => balances.push(Self { at, gained, lost }),
            }
        }
        balances
    }

    pub fn text(&self) -> String {
        let counts = say(keys::DRAWER_TURNOVER)
            .count("gained", self.gained)
            .count("lost", self.lost);
        format!("{} {}", ui::clock(self.at), counts.text())
    }

    /// Ends just before the instant, where the lane's marks begin.
    pub fn label(&self, axis: &Axis) -> Html {
        let signed: Vec<String> = [('+', self.gained), ('−', self.lost)]
            .into_iter()
            .filter(|(_, count)| *count > 0)
            .map(|(sign, count)| format!("{sign}{}", grouped(count as u64)))
            .collect();
        html! { <text class="lanes-balance" x={percent(axis.fraction(self.at))} dx="-8" y="15.5">{ signed.join(" ") }</text> }
    }
}
