//! What the changes mean for consumers, and for the conditions of `--fail-on`.

pub mod conditions;
pub mod judgement;
pub mod trend;
pub mod worse;
