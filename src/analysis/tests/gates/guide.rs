//! The commands of "Gate each step" in the guide.

use orrery_analysis::gate::{Conditions, Gate};
use orrery_analysis::offset_diff::OffsetDiff;
use orrery_analysis::tables::{self, TrendConditions};
use orrery_analysis::volume::diff::LazyDiff;
use orrery_analysis::volume::report::{Options, analyze_with};
use orrery_analysis::volume::{File, Finding, Severity, Volume};
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::WallTime;

use super::copy::Copy;

/// The exit code of the first command that fails, and what the commands say about faults.
#[derive(Debug, Default)]
pub struct Outcome {
    pub exit_code: u8,
    pub text: String,
    /// What `diff` lists.
    pub offsets: OffsetDiff,
    /// The exit codes of `diff` with only `lost`, and with only `reset`.
    pub alone: [u8; 2],
}

pub fn run(before: &Copy, after: &Copy, now_ms: u64) -> Outcome {
    let mut outcome = Outcome::default();
    let ran = match (before, after) {
        (Copy::Volume(before), Copy::Volume(after)) => outcome.of_volumes([before, after], now_ms),
        (Copy::Tables(before), Copy::Tables(after)) => outcome.of_tables([before, after]),
        _ => unreachable!(),
    };
    if let Err(error) = ran {
        (outcome.exit_code, outcome.alone) = (2, [2; 2]);
        outcome.text += &format!("refused: {}", error.text());
    }
    outcome
}

impl Outcome {
    fn of_volumes(&mut self, archives: [&[u8]; 2], now_ms: u64) -> Result<(), Message> {
        let [before, after] = archives.map(|bytes| {
            let files = open(bytes, "copy.tar")
                .and_then(|opened| opened.into_files("copy.tar", Locale::English));
            files
                .map(Volume::read)
                .map_err(|error| error.message("copy.tar"))
        });
        let (before, after) = (before?, after?);
        let seconds = now_ms / 1_000;
        let now = WallTime::parse(&format!(
            "2026-01-01T00:{:02}:{:02}Z",
            seconds / 60,
            seconds % 60
        ));
        let report = analyze_with(
            &after,
            Options {
                now,
                ..Options::default()
            },
        );
        let gate = Conditions::parse(&[], true)?.check_volume(&after, &report)?;
        self.add(&gate, &report.findings);
        if gate.exit_code != 0 {
            self.say(
                report
                    .verdict
                    .summary
                    .iter()
                    .chain(&report.verdict.unchecked),
            );
        }
        let diff = LazyDiff::of(&before, &after);
        let offsets = diff.offsets(&before, &after);
        let check = |names: &[&str]| {
            conditions(names).check_volumes([&before, &after], &diff.gaps, offsets.as_ref())
        };
        self.add(&check(&["lost", "reset"]), &[]);
        self.alone = ["lost", "reset"].map(|name| check(&[name]).exit_code);
        self.offsets = offsets.unwrap_or_default();
        Ok(())
    }

    fn of_tables(&mut self, copies: [&[(String, Vec<u8>)]; 2]) -> Result<(), Message> {
        let [before, after] = copies.map(|files| {
            // As in a folder, a file without a table is skipped.
            let file = |(name, bytes): &(String, Vec<u8>)| {
                let text = open(bytes, name).ok()?.into_text().ok()?;
                Some(File::new(name, text.text))
            };
            let found = Tables::find(&Vec::from_iter(files.iter().filter_map(file)));
            found.unwrap().map_err(|error| error.message())
        });
        let (before, after) = (before?, after?);
        let report = tables::analyze(&after);
        let gate =
            Conditions::parse(&["lag>100000".to_owned()], true)?.check_tables(&after, &report);
        self.add(&gate, &report.findings);
        if gate.exit_code != 0 {
            self.say(&report.verdict.unchecked);
        }
        let mut diff = tables::diff(&before, &after, None)?;
        let check = |names: &[&str]| conditions(names).check([&before, &after], &diff);
        self.add(&check(&["lost", "reset", "stalled", "slow"]), &[]);
        self.alone = ["lost", "reset"].map(|name| check(&[name]).exit_code);
        self.offsets = diff.compare_offsets(&before, &after);
        Ok(())
    }

    fn add(&mut self, gate: &Gate, findings: &[Finding]) {
        if gate.exit_code == 0 {
            return;
        }
        if self.exit_code == 0 {
            self.exit_code = gate.exit_code;
        }
        self.say(&gate.reasons);
        let is_fault = |finding: &&Finding| {
            finding.kind.severity != Severity::Info
                || finding.code() == "broker-without-recent-commits"
        };
        self.say(
            findings
                .iter()
                .filter(is_fault)
                .map(|finding| &finding.message),
        );
    }

    fn say<'m>(&mut self, messages: impl IntoIterator<Item = &'m Message>) {
        for message in messages {
            self.text += &(message.text() + "\n");
        }
    }
}

fn conditions(names: &[&str]) -> TrendConditions {
    let names = Vec::from_iter(names.iter().map(|name| (*name).to_owned()));
    TrendConditions::parse(&names).unwrap().unwrap()
}
