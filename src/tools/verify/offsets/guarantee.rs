//! The guarantees about committed offsets.

use orrery_model::base::messages::Message;

use crate::keys;

/// What should hold for a group's offsets. A loss breaks the one guarantee that names its cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Guarantee {
    /// A commit at a broker that has cached nothing keeps the other offsets.
    ColdCommit,
    /// A commit at a broker that had the group before keeps the other offsets.
    StaleCommit,
    /// The new coordinator keeps what the old one stored during the move.
    LateCommit,
    /// Staging and EndTxn keep the other offsets.
    EndTxn,
    /// EndTxn erases no offset that its broker had cached when the transaction staged its own.
    MovedTransaction,
    /// EndTxn stores the transaction's offsets.
    TransactionStored,
    /// OffsetFetch returns what the file has.
    Fetch,
    /// DeleteGroups removes the offsets, and no later write brings them back.
    Delete,
    /// A member whose place another has taken cannot commit.
    FormerMember,
}

impl Guarantee {
    /// In the order of `docs/RULES.md`.
    pub const ALL: [Self; 9] = [
        Self::ColdCommit,
        Self::StaleCommit,
        Self::LateCommit,
        Self::EndTxn,
        Self::MovedTransaction,
        Self::TransactionStored,
        Self::Fetch,
        Self::Delete,
        Self::FormerMember,
    ];

    /// Kebab-case, in reports and `docs/RULES.md`.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::ColdCommit => "first-commit-keeps-offsets",
            Self::StaleCommit => "returning-group-keeps-offsets",
            Self::LateCommit => "late-commit-is-kept",
            Self::EndTxn => "transaction-keeps-offsets",
            Self::MovedTransaction => "moved-transaction-keeps-offsets",
            Self::TransactionStored => "transaction-is-stored",
            Self::Fetch => "fetch-returns-stored-offsets",
            Self::Delete => "deleted-offsets-are-gone",
            Self::FormerMember => "former-member-cannot-commit",
        }
    }

    #[must_use]
    pub fn sentence(self) -> Message {
        Message::new(match self {
            Self::ColdCommit => keys::GUARANTEE_COLD_COMMIT,
            Self::StaleCommit => keys::GUARANTEE_STALE_COMMIT,
            Self::LateCommit => keys::GUARANTEE_LATE_COMMIT,
            Self::EndTxn => keys::GUARANTEE_END_TXN,
            Self::MovedTransaction => keys::GUARANTEE_MOVED_TRANSACTION,
            Self::TransactionStored => keys::GUARANTEE_TRANSACTION_STORED,
            Self::Fetch => keys::GUARANTEE_FETCH,
            Self::Delete => keys::GUARANTEE_DELETE,
            Self::FormerMember => keys::GUARANTEE_FORMER_MEMBER,
        })
    }
}
