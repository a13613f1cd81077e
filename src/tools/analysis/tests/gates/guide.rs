//! `diff --fail-on` on saved copies.

use std::rc::Rc;

use orrery_analysis::difference::{Compared, Judgement, OffsetDiff, Request};
use orrery_analysis::evidence::{Evidence, Snapshot};
use orrery_analysis::ignore::{Ignore, entries};
use orrery_analysis::tables::TrendConditions;
use orrery_analysis::volume::{File, Volume};
use orrery_input::copy::Extras;
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_measure::answer::Answer;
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

pub enum Read {
    Volume(Rc<Volume>),
    Tables(Box<Tables>),
}

/// The wall time at this time of the simulation.
pub fn time(ms: u64) -> Option<WallTime> {
    WallTime::parse(&WallTime::parse("2026-01-01T00:00:00Z")?.after(ms))
}

/// What an answer prints without `--all`, apart from its steps.
pub fn text(answer: &Answer) -> String {
    let harms = answer.harms.iter().flat_map(|harm| &harm.facts);
    let sentences =
        [&answer.conclusion].into_iter().chain(&answer.reason).chain(harms).chain(&answer.limits);
    let codes = answer.harms.iter().map(|harm| harm.codes());
    sentences.map(|sentence| sentence.text()).chain(codes).map(|line| line + "\n").collect()
}

/// Compares copies without manifests.
pub fn run(earlier: Option<&Read>, copies: &[Copy; 2], now_ms: u64) -> Outcome {
    compare(earlier, copies, now_ms).unwrap_or_else(|error| Outcome {
        exit_code: 2,
        alone: [2; 2],
        text: format!("refused: {}", error.text()),
        ..Outcome::default()
    })
}

fn compare(
    earlier: Option<&Read>,
    [before, after]: &[Copy; 2],
    now_ms: u64,
) -> Result<Outcome, Message> {
    let none = Extras::default();
    let inputs = Inputs {
        earlier: earlier.zip(Some(&none)),
        pair: [&read(before)?, &read(after)?],
        extras: [&none; 2],
    };
    let judge = |condition, ignored: &[String]| {
        // As under the guard, the faults happen under running consumers, which no restart of kaas clears.
        let ignored = [ignored, &["code=offsets-at-risk".to_owned()]].concat();
        judge(&inputs, time(now_ms), condition, &ignored)
    };
    let exit_code = |condition, ignored| judge(condition, ignored).unwrap().0.gate.exit_code;
    let (Judgement { gate, culprits, .. }, offsets, answer) = judge("worse", &[])?;
    let printed = entries(&culprits);
    Ok(Outcome {
        exit_code: gate.exit_code,
        text: match gate.exit_code {
            0 => text(&answer),
            _ => gate.reasons.iter().map(|reason| reason.text() + "\n").collect(),
        },
        offsets,
        alone: ["lost", "reset"].map(|condition| exit_code(condition, &[])),
        accepted: (!printed.is_empty()).then(|| exit_code("worse", &printed)),
    })
}

pub struct Inputs<'a> {
    pub earlier: Option<(&'a Read, &'a Extras)>,
    pub pair: [&'a Read; 2],
    pub extras: [&'a Extras; 2],
}

impl Read {
    fn snapshot<'a>(&'a self, extras: &'a Extras) -> Snapshot<'a> {
        match self {
            Self::Volume(volume) => Snapshot::of_volume(volume, extras),
            Self::Tables(tables) => Snapshot::of_tables(tables, extras),
        }
    }
}

pub fn judge(
    inputs: &Inputs<'_>,
    now: Option<WallTime>,
    condition: &str,
    ignored: &[String],
) -> Result<(Judgement, OffsetDiff, Answer), Message> {
    let request = Request {
        conditions: TrendConditions::parse(&[condition.to_owned()])?,
        ignore: Ignore::parse(ignored)?,
        ..Request::default()
    };
    let ([before, after], [old, new]) = (inputs.pair, inputs.extras);
    let evidence = Evidence {
        earlier: inputs.earlier.map(|(read, extras)| read.snapshot(extras)),
        ..Evidence::of(before.snapshot(old), after.snapshot(new).at(now))
    };
    let compared = Compared::of(evidence, request)?;
    let answer = compared.answer();
    Ok(match compared {
        Compared::Volumes(compared) => {
            (compared.judgement.unwrap(), compared.offsets.unwrap_or_default(), answer)
        }
        Compared::Tables(compared) => (compared.judgement.unwrap(), compared.offsets, answer),
    })
}

fn read(copy: &Copy) -> Result<Read, Message> {
    match copy {
        Copy::Volume(bytes) => {
            let files = open(bytes, "copy.tar")
                .and_then(|opened| opened.into_files("copy.tar", Locale::English));
            Ok(Read::Volume(Rc::new(Volume::read(
                files.map_err(|error| error.message("copy.tar"))?,
            ))))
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
                .map(|tables| Read::Tables(tables.into()))
                .map_err(|error| error.message())
        }
    }
}
