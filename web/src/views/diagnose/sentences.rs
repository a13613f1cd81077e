//! The core's sentences about findings, cut in two: what is there, and what that means.

use orrery::base::messages::{Arg, Message, joined};

use crate::app::messages::tell;
use crate::app::names;

/// The sentence up to its first colon or full stop, and the rest of it, if there is one.
///
/// Names and texts from files are never cut, whatever stands in them.
pub fn halves(message: &Message) -> (String, Option<String>) {
    let texts = message.args.iter().filter_map(|(_, value)| match value {
        Arg::Text(text) => Some(text),
        Arg::Count(_) | Arg::Messages(_) => None,
    });
    let is_taken = |sign: char| SHIELDS.iter().any(|(_, shield)| *shield == sign);
    if texts.into_iter().any(|text| text.contains(is_taken)) {
        return (names::visible(&tell(message)).into_owned(), None);
    }
    let whole = tell(&Message {
        key: message.key,
        args: message.args.iter().map(shielded).collect(),
    });
    let cut = CUTS.iter().filter_map(|cut| {
        let (head, rest) = whole.split_once(cut)?;
        (!rest.trim().is_empty()).then_some((head, rest))
    });
    match cut.min_by_key(|(head, _)| head.len()) {
        Some((head, rest)) => (shown(head), Some(shown(rest.trim()))),
        None => (shown(whole.trim_end_matches(['.', '。'])), None),
    }
}

fn shielded((name, value): &(&'static str, Arg)) -> (&'static str, Arg) {
    let whole = |text: &str| {
        let shield = |text: String, (sign, shield): &(char, char)| {
            text.replace(*sign, shield.encode_utf8(&mut [0; 4]))
        };
        Arg::Text(SHIELDS.iter().fold(text.to_owned(), shield))
    };
    let value = match value {
        Arg::Text(text) => whole(text),
        Arg::Messages(sentences) => whole(&joined(sentences, tell)),
        Arg::Count(count) => Arg::Count(*count),
    };
    (*name, value)
}

fn shown(text: &str) -> String {
    let open = |text: String, (sign, shield): &(char, char)| {
        text.replace(*shield, sign.encode_utf8(&mut [0; 4]))
    };
    names::visible(&SHIELDS.iter().fold(text.to_owned(), open)).into_owned()
}

/// What ends a part of a sentence.
const CUTS: [&str; 4] = [": ", ". ", "：", "。"];
/// Signs of those, each with one that stands for it in a name while the sentence is cut.
const SHIELDS: [(char, char); 4] = [
    (':', '\u{e010}'),
    ('.', '\u{e011}'),
    ('：', '\u{e012}'),
    ('。', '\u{e013}'),
];

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, FileKind, Volume};

    use super::*;

    #[test]
    fn a_finding_says_what_is_there_and_then_what_that_means() {
        let file = |path: &str, text: &str| File {
            path: path.to_owned(),
            kind: FileKind::File,
            text: Some(text.to_owned()),
            problem: None,
        };
        let volume = Volume::read(vec![
            file("__consumer_offsets/a: b. c.json", r#"{"a/0":5}"#),
            file("__consumer_offsets/notes.txt", ""),
        ]);
        let report = analyze(&volume);
        let halves: Vec<_> = report
            .findings
            .iter()
            .filter(|finding| finding.file.contains("_offsets/"))
            .map(|finding| halves(&finding.message))
            .collect();
        let pair = |head: &str, rest: &str| (head.to_owned(), Some(rest.to_owned()));
        assert_eq!(
            halves,
            [
                pair(
                    "The file of group \"a: b. c\" has the old plain-map shape",
                    "kaas loads it as a group without offsets, and the next commit erases a/0=5."
                ),
                pair(
                    "Not a group's file",
                    "kaas takes only names in UTF-8 that end in \".json\"."
                ),
            ]
        );
    }
}
