//! The conditions under which `analyze` and `diff` fail, and what they ignore.

use orrery::analysis::answer::Target;
use orrery::analysis::difference::{Judgement, ProblemReport, Request};
use orrery::analysis::ignore::{Ignore, Ignored};
use orrery::analysis::judge::Gate;
use orrery::analysis::problem::Standing;
use orrery::analysis::tables::TrendConditions;
use orrery::analysis::verdict::Conditions;
use orrery::input::copy::Extras;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::localize::localized;

/// Parses the values of `ignore`.
pub fn parse_ignore(texts: &[String], redact: bool) -> Result<Ignore, JsValue> {
    let ignore = Ignore::parse(texts).and_then(|ignore| ignore.unless_redacted(redact));
    ignore.map_err(in_argument("ignore"))
}

/// Throws if a line of the text is no entry of `ignore`.
#[wasm_bindgen(js_name = checkIgnoreList)]
pub fn check_ignore_list(text: &str) -> Result<(), JsValue> {
    Ignore::parse([text]).map(drop).map_err(in_argument(""))
}

/// What the entries have exempted. `None` without an entry.
pub fn ignored(ignore: &Ignore) -> Option<Vec<Ignored>> {
    (!ignore.is_empty()).then(|| ignore.ignored())
}

/// Checked options of an analysis.
#[wasm_bindgen]
#[derive(Clone)]
pub struct GateConditions {
    pub(crate) conditions: Conditions,
    pub(crate) ignore: Ignore,
    pub(crate) is_redacted: bool,
}

#[wasm_bindgen]
impl GateConditions {
    /// Throws if a condition or an entry is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        fail_on: Vec<String>,
        require_healthy: bool,
        ignore: Vec<String>,
        redact: bool,
    ) -> Result<Self, JsValue> {
        Ok(Self {
            conditions: Conditions::parse(&fail_on, require_healthy)
                .map_err(in_argument("failOn"))?,
            ignore: parse_ignore(&ignore, redact)?,
            is_redacted: redact,
        })
    }
}

/// Checked options of a comparison.
#[wasm_bindgen]
pub struct DiffConditions(Request);

impl DiffConditions {
    /// The request for these copies.
    pub fn request(&self, copies: &[&Extras]) -> Request {
        let mut request = self.0.clone();
        let target = Target::new(copies, request.target.paths, request.ignore.texts());
        request.target = target.unless_redacted(request.is_redacted);
        request
    }
}

#[wasm_bindgen]
impl DiffConditions {
    /// Throws if a condition or an entry is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(
        fail_on: Vec<String>,
        ignore: Vec<String>,
        redact: bool,
        paths: Vec<String>,
        restore_directory: Option<String>,
    ) -> Result<Self, JsValue> {
        Ok(Self(Request {
            ignore: parse_ignore(&ignore, redact)?,
            is_redacted: redact,
            target: Target {
                paths,
                ..Target::default()
            },
            ..Request::new(&fail_on, restore_directory).map_err(in_argument("failOn"))?
        }))
    }

    /// Whether `worse` is a condition.
    #[wasm_bindgen(js_name = failsOnWorse)]
    #[must_use]
    pub fn fails_on_worse(&self) -> bool {
        self.0.fails_on_worse()
    }

    /// Whether a condition or the restore reads an earlier copy.
    #[wasm_bindgen(js_name = readsEarlier)]
    #[must_use]
    pub fn reads_earlier(&self) -> bool {
        self.0.fails_on_worse() || self.0.restore_directory.is_some()
    }

    /// Whether a condition cannot be checked in volumes.
    #[wasm_bindgen(js_name = needsLag)]
    #[must_use]
    pub fn needs_lag(&self) -> bool {
        (self.0.conditions.as_ref()).is_some_and(TrendConditions::needs_lag)
    }
}

/// The fields that conditions and entries add to a result.
#[derive(Serialize)]
pub struct Gated {
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<Gate>,
    #[serde(skip_serializing_if = "Option::is_none")]
    problems: Option<Vec<ProblemReport>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    changes: Option<Vec<ProblemReport>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ignored: Option<Vec<Ignored>>,
}

impl Gated {
    pub fn of_report(gate: &Gate, ignore: &Ignore) -> Self {
        Self {
            gate: Some(localized(gate.clone())),
            problems: None,
            changes: None,
            ignored: ignored(ignore),
        }
    }

    pub fn of_diff(judgement: Option<&Judgement>, request: &Request) -> Self {
        // Scripts may take any problem that is not `known` for a stop, so changes have their own list.
        let is_change = |problem: &ProblemReport| problem.status == Standing::Changed;
        let all = judgement.and_then(Judgement::problems).map(localized);
        let (changes, problems) = all.map(|all| all.into_iter().partition(is_change)).unzip();
        Self {
            gate: judgement.map(|judgement| localized(judgement.gate.clone())),
            problems,
            changes,
            ignored: ignored(&request.ignore),
        }
    }

    /// The result with these fields.
    pub fn after(self, result: impl Serialize) -> impl Serialize {
        Joined {
            result,
            gated: self,
        }
    }
}

#[derive(Serialize)]
struct Joined<R> {
    #[serde(flatten)]
    result: R,
    #[serde(flatten)]
    gated: Gated,
}
