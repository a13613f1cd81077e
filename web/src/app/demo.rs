//! The cluster that a page without a link shows: a rolling restart, one broker dead, one draining.

use orrery::cluster::ASSIGNMENT;
use orrery::command::{Apply, ApplyWord, Command, Setup};
use orrery::scenario::editing::Edit;

/// One line that names it.
pub const TITLE: &str = "Rolling restart: one dead, one draining";

/// How it starts: the assignment of a volume, and an offsets file for each group.
pub fn setup() -> Setup {
    let offsets = (0u32..)
        .zip(["orders", "payments", "events", "metrics"].into_iter().cycle())
        .zip(groups())
        .map(|((number, topic), (group, _))| {
            let offset = 18_000 + 37 * number;
            let text = format!(
                r#"{{"offsets":{{"{topic}/0":{offset}}},"fence":{{"controller_epoch":3,"assignment_version":41}}}}"#
            );
            (format!("__consumer_offsets/{group}.json"), text)
        });
    let assignment = include_str!("demo.json").trim_end();
    Setup {
        volume: std::iter::once((ASSIGNMENT.to_owned(), assignment.to_owned()))
            .chain(offsets)
            .collect(),
        ..Setup::default()
    }
}

/// What has happened since.
pub fn edits() -> [Edit; 5] {
    let joined = groups().filter(|(_, joined)| *joined);
    [
        Edit::Touch {
            groups: joined.map(|(group, _)| group.to_owned()).collect(),
        },
        Edit::Advance { ms: 20_000 },
        Edit::Command {
            command: Command::Drain {
                broker: "kaas-1".to_owned(),
            },
        },
        Edit::Command {
            command: Command::Recompute {
                apply: Some(Apply::Word(ApplyWord::None)),
            },
        },
        // kaas-1 is still to read it, and to sweep.
        Edit::Command {
            command: Command::Apply {
                broker: Some(["kaas-0", "kaas-2", "kaas-4"].map(str::to_owned).to_vec()),
            },
        },
    ]
}

/// Each group, and whether it has joined.
fn groups() -> impl Iterator<Item = (&'static str, bool)> {
    GROUPS
        .split_whitespace()
        .map(|group| match group.strip_prefix('-') {
            Some(group) => (group, false),
            None => (group, true),
        })
}

/// In the order of their names; a minus: nobody has joined it.
const GROUPS: &str = "
    -audit.trail billing.dunning billing.invoice -cart.abandon cart.totals cdc.users
    checkout.session etl.s3-sink etl.warehouse fraud.rules geo.resolve inventory.reserve
    inventory.restock -logs.router metrics.rollup ml.train-feed notif.push notif.sms
    orders.audit orders.enrich orders.fulfil orders.search payments.fraud payments.ledger
    payments.settle pricing.promo pricing.rules -reco.batch-eval reco.features reco.online
    risk.limits search.reindex search.suggest ship.labels ship.returns ship.tracking
    -users.gdpr-export users.profile
";
