//! Names that programs written against a release use.

use crate::client::Consumer;
pub use crate::diagnose::{self, incident};

impl Consumer {
    /// The released name of [`Self::assignments_received`].
    #[must_use]
    pub const fn rebalances(&self) -> u32 {
        self.assignments_received()
    }
}
