//! The API versions that kaas serves.
//!
//! Source: the ApiVersions response of a running kaas-rs/kaas 44f5471.

use std::ops::RangeInclusive;

use crate::protocol::api::Request;

/// Returns the versions in which kaas accepts a request. The range is empty for KIP-848.
#[must_use]
pub const fn supported(request: &Request) -> RangeInclusive<i16> {
    match request {
        Request::JoinGroup(_) => 2..=9,
        Request::OffsetCommit(_) => 2..=8,
        Request::OffsetFetch(_) => 1..=8,
        Request::SyncGroup(_) | Request::LeaveGroup(_) | Request::DescribeGroups(_) => 0..=5,
        Request::FindCoordinator(_)
        | Request::Heartbeat(_)
        | Request::ListGroups(_)
        | Request::InitProducerId(_) => 0..=4,
        Request::AddPartitionsToTxn(..)
        | Request::AddOffsetsToTxn(..)
        | Request::EndTxn(..)
        | Request::TxnOffsetCommit(_) => 0..=3,
        Request::DeleteGroups(_) => 0..=2,
        Request::WriteTxnMarkers(_) => 0..=1,
        Request::OffsetDelete(_) => 0..=0,
        Request::ConsumerGroupHeartbeat(_) | Request::ConsumerGroupDescribe(_) => {
            RangeInclusive::new(1, 0)
        }
    }
}

/// Returns the version that a client sends to kaas when it supports versions up to `latest`.
#[must_use]
pub fn negotiate(request: &Request, latest: i16) -> i16 {
    latest.min(*supported(request).end())
}
