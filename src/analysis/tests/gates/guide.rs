//! The command of "Gate each step" in the guide.

use orrery_analysis::difference::{
    ComparedTables, ComparedVolumes, Judgement, OffsetDiff, Request,
};
use orrery_analysis::ignore::{Ignore, entries};
use orrery_analysis::tables::TrendConditions;
use orrery_analysis::volume::{File, Volume};
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::WallTime;

use super::copy::Copy;

/// What the gate says.
#[derive(Debug, Default)]
pub struct Outcome {
    pub exit_code: u8,
    pub text: String,
    /// What `diff` lists.
    pub offsets: OffsetDiff,
    /// The exit codes of `diff` with only `lost`, and with only `reset`.
    pub alone: [u8; 2],
    /// The exit code with the entries that a stop has printed.
    pub accepted: Option<u8>,
}

enum Read {
    Volume(Volume),
    Tables(Tables),
}

pub fn run(before: &Copy, after: &Copy, now_ms: u64) -> Outcome {
    compare(before, after, now_ms).unwrap_or_else(|error| Outcome {
        exit_code: 2,
        alone: [2; 2],
        text: format!("refused: {}", error.text()),
        ..Outcome::default()
    })
}

fn compare(before: &Copy, after: &Copy, now_ms: u64) -> Result<Outcome, Message> {
    let (copies, seconds) = ([read(before)?, read(after)?], now_ms / 1_000);
    let now = WallTime::parse(&format!(
        "2026-01-01T00:{:02}:{:02}Z",
        seconds / 60,
        seconds % 60
    ));
    let judge = |condition: &str, ignored: &[String]| -> Result<(Judgement, OffsetDiff), Message> {
        let request = Request {
            conditions: TrendConditions::parse(&[condition.to_owned()])?,
            ignore: Ignore::parse(ignored)?,
            is_redacted: false,
            ..Request::default()
        };
        Ok(match &copies {
            [Read::Volume(before), Read::Volume(after)] => {
                let compared = ComparedVolumes::new([before, after], now, request);
                (
                    compared.judgement.unwrap(),
                    compared.offsets.unwrap_or_default(),
                )
            }
            [Read::Tables(before), Read::Tables(after)] => {
                let compared = ComparedTables::new([before, after], None, request)?;
                (compared.judgement.unwrap(), compared.offsets)
            }
            _ => unreachable!(),
        })
    };
    let exit_code = |condition, ignored| judge(condition, ignored).unwrap().0.gate.exit_code;
    let (Judgement { gate, culprits, .. }, offsets) = judge("worse", &[])?;
    let printed = entries(&culprits);
    Ok(Outcome {
        exit_code: gate.exit_code,
        text: gate
            .reasons
            .iter()
            .map(|reason| reason.text() + "\n")
            .collect(),
        offsets,
        alone: ["lost", "reset"].map(|condition| exit_code(condition, &[])),
        accepted: (!printed.is_empty()).then(|| exit_code("worse", &printed)),
    })
}

fn read(copy: &Copy) -> Result<Read, Message> {
    match copy {
        Copy::Volume(bytes) => {
            let files = open(bytes, "copy.tar")
                .and_then(|opened| opened.into_files("copy.tar", Locale::English));
            Ok(Read::Volume(Volume::read(
                files.map_err(|error| error.message("copy.tar"))?,
            )))
        }
        Copy::Tables(files) => {
            // As in a folder, a file without a table is skipped.
            let file = |(name, bytes): &(String, Vec<u8>)| {
                let text = open(bytes, name).ok()?.into_text().ok()?;
                Some(File::new(name, text.text))
            };
            let found = Tables::find(&Vec::from_iter(files.iter().filter_map(file)));
            found
                .unwrap()
                .map(Read::Tables)
                .map_err(|error| error.message())
        }
    }
}
