//! The checks that find problems. Every command runs all whose input it has.
//!
//! | Evidence | The list of its detectors |
//! |---|---|
//! | One snapshot of kaas | `kaas/scanner.rs` |
//! | One snapshot of Kafka | `kafka/mod.rs` |
//! | Two or more snapshots | Those, and `changes/volumes.rs` or `changes/tables.rs` |

pub(crate) mod changes;
pub(crate) mod kaas;
pub(crate) mod kafka;

use crate::evidence::replicas::Replicas;
use crate::evidence::{Contents, Snapshot};
use crate::ignore::Ignore;
use crate::problem::Problem;
use crate::registry::Kind;
use crate::volume::report::Options;

/// The problems of one snapshot that are not exempt, without the notes that need no action.
pub fn of_snapshot(snapshot: Snapshot<'_>, ignore: &mut Ignore) -> Vec<Problem> {
    let extras = snapshot.extras;
    match snapshot.contents {
        Contents::Kaas(volume) => {
            let mut analysis = kaas::scan::Analysis::of_copy(
                volume,
                extras,
                Options { now: snapshot.time, ..Options::default() },
            );
            analysis.complete(volume, ignore);
            analysis.problems(volume, Kind::matters)
        }
        Contents::Kafka(whole) => {
            let ([judged], replicas) = (ignore.filtered([whole]), Replicas::of(whole, extras));
            let mut all = kafka::all(
                kafka::Input { whole, judged: &judged, extras, replicas: &replicas },
                ignore,
            );
            all.retain(|one| one.kind.matters());
            all
        }
    }
}
