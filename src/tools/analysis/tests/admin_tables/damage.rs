//! Recorded tables, damaged as transport and people do, give the clean result or name the cause.
//!
//! The judge reads the recordings by the positions of their headings, without the product's reader.

use std::collections::BTreeMap;

use orrery_analysis::assessment::Conditions;
use orrery_analysis::tables::analyze;
use orrery_input::tables::{Tables, is_table};
use orrery_input::volume::File;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

use super::{fixture, read};

const RECORDINGS: [&str; 5] = [
    "healthy/describe.txt",
    "catching-up/before.txt",
    "catching-up/after.txt",
    "catching-up/steady-before.txt",
    "catching-up/steady-after.txt",
];
/// What kubectl, ssh, Docker, a shell or the JVM prints when the output ends early.
pub const ERRORS: [&str; 16] = [
    "command terminated with exit code 137",
    "error: unexpected EOF",
    "error: Internal error occurred: error executing command in container: container not running",
    "Error from server: error dialing backend: EOF",
    "Unable to connect to the server: net/http: TLS handshake timeout",
    "E0114 09:12:44.120331   4412 v2.go:167] read tcp 192.0.2.7:443: connection reset by peer",
    "client_loop: send disconnect: Broken pipe",
    "packet_write_wait: Connection to 192.0.2.7 port 22: Broken pipe",
    "Connection to bastion closed by remote host.",
    "Connection reset by 192.0.2.7 port 22",
    "Timeout, server bastion not responding.",
    "Error response from daemon: container 3f2a is not running",
    "Killed",
    "Terminated",
    "bin/kafka-run-class.sh: line 354:   812 Killed                  kafka-consumer-groups.sh --describe",
    "Exception in thread \"main\" java.lang.OutOfMemoryError: Java heap space",
];
/// Unicode's space separators, except for U+0020.
pub const SPACES: &str = "\u{a0}\u{1680}\u{2000}\u{2001}\u{2002}\u{2003}\u{2004}\u{2005}\u{2006}\u{2007}\u{2008}\u{2009}\u{200a}\u{202f}\u{205f}\u{3000}";

/// A line of a recording: the cells of a header or row, or other text.
#[derive(Clone)]
enum Line {
    Header(Vec<String>),
    Row(Vec<String>),
    Text(String),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Format {
    Aligned,
    Separated(char),
    Quoted,
    Markdown,
}

fn parse(text: &str) -> Vec<Line> {
    let mut starts = Vec::new();
    let line = |line: &str| {
        let is_header = line.contains(" LOG-END-OFFSET ");
        if is_header {
            let offset = |word: &str| word.as_ptr().addr() - line.as_ptr().addr();
            starts = line.split_whitespace().map(offset).collect();
        } else if line.trim().is_empty() || line.contains("Consumer group '") || starts.is_empty() {
            starts.clear();
            return Line::Text(line.to_owned());
        }
        // Java pads by UTF-16 units.
        let units = Vec::from_iter(line.encode_utf16());
        let ends = starts.iter().skip(1).copied().chain([units.len()]);
        let cell = |(start, end): (&usize, usize)| {
            String::from_utf16(&units[*start..end]).unwrap().trim().to_owned()
        };
        let cells = starts.iter().zip(ends).map(cell).collect();
        if is_header { Line::Header(cells) } else { Line::Row(cells) }
    };
    text.lines().map(line).collect()
}

/// The lag of each group that has committed.
fn lags(lines: &[Line]) -> BTreeMap<String, u64> {
    let (mut lags, mut column) = (BTreeMap::new(), 0);
    for line in lines {
        match line {
            Line::Header(cells) => column = cells.iter().position(|cell| cell == "LAG").unwrap(),
            Line::Row(cells) if cells[column] != "-" => {
                *lags.entry(cells[0].clone()).or_default() += cells[column].parse::<u64>().unwrap();
            }
            _ => {}
        }
    }
    lags
}

/// Writes the columns in the order of their ranks.
fn written(lines: &[Line], format: Format, ranks: &[u64]) -> Vec<String> {
    let cells = lines.iter().filter_map(|line| match line {
        Line::Header(cells) | Line::Row(cells) => Some(cells),
        Line::Text(_) => None,
    });
    let length = |cell: &str| cell.encode_utf16().count();
    let width = cells.flatten().map(|cell| length(cell)).max().unwrap();
    let line = |line: &Line| {
        let cells = match line {
            Line::Header(cells) | Line::Row(cells) => cells,
            Line::Text(text) => return text.clone(),
        };
        let mut cells = Vec::from_iter(ranks.iter().zip(cells));
        cells.sort_by_key(|(rank, _)| **rank);
        let joined = |write: &dyn Fn(&str) -> String, separator: &str| {
            Vec::from_iter(cells.iter().map(|(_, cell)| write(cell))).join(separator)
        };
        let quoted = |cell: &str| format!("\"{}\"", cell.replace('"', "\"\""));
        match format {
            Format::Aligned => {
                joined(&|cell| cell.to_owned() + &" ".repeat(width - length(cell)), " ")
            }
            Format::Separated(mark) => joined(
                &|cell| {
                    if cell.contains([mark, '"']) { quoted(cell) } else { cell.to_owned() }
                },
                &mark.to_string(),
            ),
            Format::Quoted => joined(&quoted, ","),
            Format::Markdown => format!("| {} |", joined(&str::to_owned, " | ")),
        }
    };
    lines.iter().map(line).collect()
}

/// A damaged text, what was done to it, and whether it still has everything.
pub fn damaged(recording: &str, random: &mut Random) -> (String, Vec<String>, bool) {
    let mut names = Vec::new();
    let mut lines = Vec::from_iter(recording.lines().map(str::to_owned));
    if recording.contains(" LOG-END-OFFSET ") && random.below(2) == 0 {
        let format = random.one_of(&[
            Format::Aligned,
            Format::Separated(','),
            Format::Separated(';'),
            Format::Separated('\t'),
            Format::Quoted,
            Format::Markdown,
        ]);
        let is_reordered = random.below(2) == 0;
        let ranks =
            Vec::from_iter((0..12).map(|_| random.below(if is_reordered { 100 } else { 1 })));
        lines = written(&parse(recording), format, &ranks);
        names.push(format!("{format:?}"));
        names.extend(is_reordered.then(|| "reordered".to_owned()));
    }
    let is_cut = random.below(3) == 0;
    if is_cut {
        lines.truncate(1 + random.below(lines.len() as u64) as usize);
        let error = random.one_of(&ERRORS);
        // kubectl and ssh do not end the line that they interrupt.
        let is_transport = ERRORS[..12].contains(&error) && !error.starts_with("E0");
        match lines.last_mut().filter(|_| is_transport && random.below(2) == 0) {
            Some(last) => {
                *last = last
                    .chars()
                    .take(random.below(last.len() as u64 + 1) as usize)
                    .chain(error.chars())
                    .collect();
            }
            None => lines.push(error.to_owned()),
        }
        names.push(format!("cut: {error}"));
    }
    let mut text = lines.join(random.one_of(&["\n", "\r\n"])) + random.one_of(&["\n", "\r\n", ""]);
    if random.below(3) == 0 {
        let space = random.one_of(&Vec::from_iter(SPACES.chars()));
        // A web page keeps every other space, so that it can wrap.
        text = match random.below(2) {
            0 => text.replace(' ', &space.to_string()),
            _ => text.replace("  ", &format!("{space} ")),
        };
        names.push(format!("U+{:04X}", u32::from(space)));
    }
    (random.one_of(&["", "\u{feff}"]).to_owned() + &text, names, !is_cut)
}

/// The exit code of a lag gate and the lags that were read. `None` if the text is refused.
fn checked(text: &str, limit: u64) -> Option<(u8, BTreeMap<String, u64>)> {
    let tables = Tables::read([("input", text)]).ok()?;
    let conditions = Conditions::parse(&[format!("lag>{limit}")], false).unwrap();
    let report = analyze(&tables);
    let gate = conditions
        .judge_tables(&orrery_analysis::tables::Analysis::new(&tables, &mut Default::default()))
        .gate;
    assert!(gate.exit_code == 0 || !gate.reasons.is_empty(), "{text}");
    let lags = report.groups.into_iter().filter_map(|group| Some((group.group_id, group.lag?)));
    Some((gate.exit_code, lags.collect()))
}

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    WholeTablePasses,
    WholeTableFails,
    CutTableGivesNoOtherPass,
}

#[test]
fn a_damaged_table_gives_the_clean_result_or_names_the_cause() {
    let recordings = RECORDINGS.map(|name| {
        let recording = fixture(name);
        let truth = lags(&parse(&recording));
        let most = truth.values().copied().max().unwrap();
        // The limit at which the gate just passes, and the one at which it just fails.
        let limits = [most, most - 1].map(|limit| {
            let (exit_code, clean) = checked(&recording, limit).unwrap();
            assert_eq!((&clean, exit_code == 1), (&truth, limit < most), "{name}");
            (limit, exit_code)
        });
        (recording, truth, limits)
    });
    let tally = Tally::new(Rule::VARIANTS);
    let mut faults = BTreeMap::<_, Vec<_>>::new();
    every_seed(400, |seed, is_shown| {
        let mut random = Random::new(seed);
        let (recording, truth, limits) =
            &recordings[random.below(recordings.len() as u64) as usize];
        let (limit, exit_code) = random.one_of(limits);
        let (text, names, is_whole) = damaged(recording, &mut random);
        if is_shown {
            println!("{text}");
        }
        tally.count(match (is_whole, exit_code) {
            (true, 0) => Rule::WholeTablePasses,
            (true, _) => Rule::WholeTableFails,
            (false, _) => Rule::CutTableGivesNoOtherPass,
        });
        let fault = match checked(&text, limit) {
            Some((code, lags)) if code == exit_code && lags == *truth => return,
            Some((0, _)) => "a different pass",
            _ if is_whole => "a whole table is not read",
            _ => return,
        };
        faults.entry(fault).or_default().push((seed, names));
    });
    let counts =
        faults.iter().map(|(fault, cases)| (fault, cases.len(), &cases[..cases.len().min(8)]));
    assert!(faults.is_empty(), "{:?}", Vec::from_iter(counts));
}

#[test]
fn reported_tables_do_not_pass() {
    let lags = BTreeMap::from([("billing".to_owned(), 13_500), ("search".to_owned(), 4)]);
    for name in ["damaged/no-break-spaces.txt", "damaged/column-order.csv"] {
        assert!(is_table(&fixture(name)), "{name}");
        assert_eq!(checked(&fixture(name), 1_000), Some((1, lags.clone())), "{name}");
    }
    assert_eq!(checked(&fixture("damaged/killed-tool.txt"), 1_000).unwrap().0, 2);
}

#[test]
fn only_an_error_after_output_is_an_interruption() {
    let table = fixture("catching-up/steady-before.txt");
    let exit_code = |text: String| checked(&text, u64::MAX).unwrap().0;
    assert_eq!(exit_code(format!("{table}Connection to bastion closed.\n")), 0);
    for error in ERRORS {
        assert_eq!(exit_code(format!("{error}\n{table}")), 0, "{error}");
        // The text that is kept must give the same result.
        let tables = read(&format!("{table}{error}\n"));
        assert_eq!(Tables::of_files(&tables.files).unwrap().failures, tables.failures, "{error}");
        let list = read(&format!("$ kafka-consumer-groups --list\nbilling\nsearch\n{error}\n"));
        assert_eq!((list.groups.len(), list.has_all_groups), (2, false), "{error}");
    }
}

#[test]
fn an_id_keeps_its_own_no_break_space() {
    let text =
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\nnight\u{a0}job t 0 1 3 2\n";
    assert_eq!(checked(text, 2), Some((0, BTreeMap::from([("night\u{a0}job".to_owned(), 2)]))));
}

#[test]
fn an_interruption_leaves_the_report_incomplete_and_has_its_place() {
    let verdict = analyze(&read(&fixture("damaged/killed-tool.txt"))).verdict;
    assert_eq!(verdict.status, orrery_analysis::assessment::Status::Incomplete);
    assert!(verdict.unchecked[0].text().contains("line 5"));
}

#[test]
fn a_markdown_row_may_have_the_group_id_group_in_its_second_cell() {
    let text = "| HOST | GROUP | TOPIC | PARTITION | CURRENT-OFFSET | LOG-END-OFFSET | LAG |\n| - | GROUP | t | 0 | 1 | 8 | 7 |\n";
    assert_eq!(checked(text, 6), Some((1, BTreeMap::from([("GROUP".to_owned(), 7)]))));
}

#[test]
fn text_after_a_table_is_told_from_damage() {
    let table = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\ng t 0 1 3 2\n";
    for (text, expected) in [
        ("E0114 09:12:44.120331 4412 memcache.go:287] couldn't get resource list", 0),
        ("[2026-01-14 09:12:44,120] WARN Connection reset by peer", 0),
        ("\nThe consumer then logs this:\nerror: commit failed", 0),
        ("zsh: killed kafka-consumer-groups --describe", 2),
        ("\nLAG PARTITION GROUP TOP\n9000 0 h t", 2),
        (
            "\npod-1 | LAG GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET\npod-1 | 9000 h t 0 0 9000",
            1,
        ),
    ] {
        assert_eq!(checked(&format!("{table}{text}\n"), 1_000).unwrap().0, expected, "{text}");
    }
    // The lag of replicas is not that of a group.
    assert_eq!(checked("BROKER TOPIC PARTITION LAG\n1 t 0 5\n", 1_000), None);
}

#[test]
fn a_cut_inside_the_last_group_id_does_not_split_its_lag() {
    let table = "LAG,TOPIC,PARTITION,CURRENT-OFFSET,LOG-END-OFFSET,GROUP\n600,t,0,0,600,billing\n600,t,1,0,600,";
    for (end, expected) in [("bil", 2), ("billing", 1), ("bil\n", 0), ("search", 0)] {
        assert_eq!(checked(&format!("{table}{end}"), 1_000).unwrap().0, expected, "{end}");
    }
    let tables = read(&format!("{table}bil"));
    assert_eq!(Tables::of_files(&tables.files).unwrap().unread, tables.unread);
}

#[test]
fn an_error_before_a_commands_output_counts_unless_a_retry_has_output() {
    let table = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\ng t 0 1 3 2\n";
    let [first, second] =
        ["g", "h"].map(|id| format!("$ kafka-consumer-groups --describe --group {id}\n"));
    for error in ERRORS {
        for (text, expected) in [
            (format!("{first}{table}{second}{error}\n"), 2),
            (format!("{second}{error}\n{first}{table}"), 2),
            (format!("{first}{error}\n{first}{table}"), 0),
            (format!("{first}{error}\n{table}"), 0),
            (format!("{first}{table}{second}{error}\n{second}"), 2),
        ] {
            assert_eq!(checked(&text, 1_000).unwrap().0, expected, "{text}");
            let tables = read(&text);
            assert_eq!(
                Tables::of_files(&tables.files).unwrap().failures,
                tables.failures,
                "{text}"
            );
        }
    }
}

#[test]
fn a_file_with_only_an_error_is_not_skipped_in_a_folder() {
    let table = File::new("groups.txt", fixture("catching-up/steady-before.txt"));
    for error in ERRORS {
        for start in ["", "Thu Jan  1 00:00:50 UTC 2026\n"] {
            let files = [table.clone(), File::new("state.txt", format!("{start}{error}\n"))];
            assert_eq!(Tables::find(&files).unwrap().unwrap().failures.len(), 1, "{start}{error}");
        }
    }
}
