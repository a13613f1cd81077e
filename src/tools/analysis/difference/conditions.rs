//! The conditions of `diff --fail-on`.

use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use crate::evidence::changes::trend::Trend;
use crate::keys;

const LOST: &str = "lost";
const WORSE: &str = "worse";
const NO_RESTART: &str = "no-restart";
const NONE: &str = "none";

/// What makes a comparison fail: these trends, lost offsets, or all that a step has made worse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrendConditions {
    pub trends: Vec<Trend>,
    pub fails_on_loss: bool,
    pub fails_on_worse: bool,
    /// Whether `worse` passes only if the snapshots show a restart.
    pub needs_restart: bool,
}

impl TrendConditions {
    pub const ONLY_WORSE: Self = Self {
        trends: Vec::new(),
        fails_on_loss: false,
        fails_on_worse: true,
        needs_restart: false,
    };

    /// Parses `worse`, `lost`, `stalled`, `slow`, `reset`, `no-restart` and `none`. The default is `worse`.
    /// Returns `None` if nothing fails the comparison.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(fail_on: &[String]) -> Result<Option<Self>, Message> {
        if fail_on.is_empty() {
            return Ok(Some(Self::ONLY_WORSE));
        }
        let is = |text: &String, name: &str| text.trim().eq_ignore_ascii_case(name);
        let trend = |text: &String| {
            let mut known = [Trend::Stalled, Trend::Slow, Trend::Reset].into_iter();
            known
                .find(|trend| text.trim().eq_ignore_ascii_case(trend.as_ref()))
                .ok_or_else(|| Message::new(keys::GATE_TREND_INVALID).with("value", quoted(text)))
        };
        let mut trends = Vec::new();
        for text in fail_on
            .iter()
            .filter(|text| ![LOST, WORSE, NO_RESTART, NONE].iter().any(|name| is(text, name)))
        {
            let trend = trend(text)?;
            if !trends.contains(&trend) {
                trends.push(trend);
            }
        }
        let conditions = Self {
            trends,
            fails_on_loss: fail_on.iter().any(|text| is(text, LOST)),
            fails_on_worse: fail_on.iter().any(|text| is(text, WORSE) || is(text, NO_RESTART)),
            needs_restart: fail_on.iter().any(|text| is(text, NO_RESTART)),
        };
        Ok(Some(conditions).filter(|all| all.fails_on_worse || all.has_others()))
    }

    /// Whether there is a condition other than `worse`.
    pub(crate) const fn has_others(&self) -> bool {
        self.fails_on_loss || !self.trends.is_empty()
    }

    pub(super) fn fails_on(&self, trend: Trend) -> bool {
        self.trends.contains(&trend)
    }

    /// The conditions other than `worse`, as `--fail-on` takes them.
    pub(crate) fn names(&self) -> String {
        let trends = self.trends.iter().map(Trend::as_ref);
        let names = self.fails_on_loss.then_some(LOST).into_iter().chain(trends);
        Vec::from_iter(names).join(",")
    }

    /// Whether a condition needs the lag, which a volume does not show.
    pub fn needs_lag(&self) -> bool {
        self.trends.iter().any(|trend| *trend != Trend::Reset)
    }
}
