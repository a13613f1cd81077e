//! Links: a session and its view, packed into the fragment of an address. docs/LINKS.md.
//!
//! `#1=` and a text in base64url: zlib, so that a link that was cut or changed is noticed. Chat and
//! mail programs break lines, escape characters and take in the full stop behind an address; what
//! they add is none of the characters below, or is escaped, and a pad keeps what they take from the end.

use std::io::Read;

use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use flate2::Compression;
use flate2::bufread::{ZlibDecoder, ZlibEncoder};
use serde::de::DeserializeOwned;

use crate::app::messages::{keys, say, t};
use crate::app::model::{Model, Record};
use crate::app::view_state::ViewState;

/// What a link holds.
#[derive(Clone, Debug)]
pub struct Linked {
    /// The session, with its cursor where it was.
    pub model: Model,
    /// The view.
    pub look: ViewState,
    /// Fields that this page does not know.
    pub unknown: Vec<String>,
}

/// The fragment that brings back this session and view, without `#`.
pub fn write(model: &Model, look: &ViewState, longest: usize) -> Result<String, String> {
    let record = to_json(&Record {
        look: Some(look.stored()),
        ..model.record()?
    })?;
    let mut packed = compress(record.as_bytes(), BEST);
    packed.push(PAD);
    let link = format!("{NEWEST}={}", BASE64.encode(packed));
    if link.len() > longest || record.len() > UNPACKED_MAX {
        return Err(say(keys::LINK_TOO_LONG)
            .count("size", link.len() as u64)
            .count("limit", longest as u64)
            .text());
    }
    Ok(link)
}

/// The files that a session began with, packed; `None`: there are too many to do so unnoticed.
pub fn pack_files(model: &Model) -> Option<String> {
    let files = &model.session().setup().volume;
    let size: usize = files
        .iter()
        .map(|(path, text)| path.len() + text.len())
        .sum();
    if size > FILES_MAX {
        return None;
    }
    Some(pack(&serde_json::to_string(files).ok()?))
}

/// A session as the browser keeps it, without its view. Its files never change, so they are packed once.
pub fn keep(model: &Model, files: &str) -> Result<String, String> {
    let record = to_json(&model.record_without_files()?)?;
    Ok(format!("{KEPT}={}.{files}", pack(&record)))
}

/// Opens what the browser has kept, today or earlier.
pub fn reopen(kept: &str) -> Result<Linked, String> {
    let packed = kept
        .strip_prefix(KEPT)
        .and_then(|text| text.strip_prefix('='));
    let Some((record, files)) = packed.and_then(|text| text.split_once('.')) else {
        return read(kept);
    };
    let record = unpack(&decode(record)?, KEPT_UNPACKED_MAX)?;
    let files = unpack(&decode(files)?, KEPT_UNPACKED_MAX)?;
    Ok(Linked {
        model: Model::of_record(&record, Some(files))?,
        look: ViewState::default(),
        unknown: Vec::new(),
    })
}

fn pack(text: &str) -> String {
    BASE64.encode(compress(text.as_bytes(), QUICK))
}

/// Opens a fragment of any format so far.
pub fn read(fragment: &str) -> Result<Linked, String> {
    let broken = || t(keys::LINK_BROKEN);
    let fragment = unescaped(fragment);
    let (format, text) = fragment.split_once('=').ok_or_else(broken)?;
    let format = format.trim_start_matches(|c: char| !c.is_alphanumeric());
    let upgrade = FORMATS.iter().find(|(name, _)| *name == format);
    let Some((_, upgrade)) = upgrade else {
        return Err(say(keys::LINK_NEWER)
            .name("format", format)
            .name("newest", NEWEST)
            .text());
    };
    if text.len() > READ_MAX {
        return Err(say(keys::LINK_HUGE)
            .count("size", text.len() as u64)
            .count("limit", READ_MAX as u64)
            .text());
    }
    let mut record = upgrade(&decode(text)?)?;
    let mut unknown = record.unknown.keys().cloned().collect();
    let look = record
        .look
        .take()
        .map(|look| ViewState::read(look, &mut unknown));
    Ok(Linked {
        model: Model::of_record(&record, None)?,
        look: look.unwrap_or_default(),
        unknown,
    })
}

/// Format -> how its bytes become a record of the newest format.
const FORMATS: &[(&str, Upgrade)] = &[("s", of_format_s), (NEWEST, of_format_1)];
type Upgrade = fn(&[u8]) -> Result<Record, String>;

/// `s`: a scenario as it is.
fn of_format_s(bytes: &[u8]) -> Result<Record, String> {
    let scenario = parsed(bytes)?;
    Ok(Record {
        scenario,
        ..Record::default()
    })
}

/// `1`: zlib around the record.
fn of_format_1(bytes: &[u8]) -> Result<Record, String> {
    unpack(bytes, UNPACKED_MAX)
}

fn compress(bytes: &[u8], level: u32) -> Vec<u8> {
    let mut packed = Vec::new();
    ZlibEncoder::new(bytes, Compression::new(level))
        .read_to_end(&mut packed)
        .expect("compressing in memory does not fail");
    packed
}

/// Inflates at most `limit` bytes and parses them. Ignores what follows the zlib stream.
fn unpack<T: DeserializeOwned>(bytes: &[u8], limit: usize) -> Result<T, String> {
    let mut json = Vec::new();
    match ZlibDecoder::new(bytes)
        .take(limit as u64 + 1)
        .read_to_end(&mut json)
    {
        Ok(size) if size > limit => Err(say(keys::LINK_BOMB).count("limit", limit).text()),
        Ok(_) => parsed(&json),
        Err(_) => Err(t(keys::LINK_BROKEN)),
    }
}

fn parsed<T: DeserializeOwned>(json: &[u8]) -> Result<T, String> {
    serde_json::from_slice(json).map_err(|_| t(keys::LINK_BROKEN))
}

fn to_json(record: &Record) -> Result<String, String> {
    serde_json::to_string(record).map_err(|error| error.to_string())
}

/// Without the escapes of programs that pass an address on, some of which escape twice.
fn unescaped(fragment: &str) -> String {
    let mut text = fragment.to_owned();
    for _ in 0..ESCAPED_TIMES {
        if !text.contains('%') {
            break;
        }
        let mut parts = text.split('%');
        let mut out = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let code = part
                .get(..2)
                .and_then(|hex| u8::from_str_radix(hex, 16).ok());
            match (code, part.get(2..)) {
                // What is not ASCII is no part of a link, and neither is the escape.
                (Some(code), Some(rest)) => {
                    out.extend(Some(char::from(code)).filter(char::is_ascii));
                    out.push_str(rest);
                }
                _ => out.push_str(part),
            }
        }
        text = out;
    }
    text
}

/// Decodes base64url, skipping the characters that chat and mail programs insert.
fn decode(text: &str) -> Result<Vec<u8>, String> {
    let mut symbols: Vec<u8> = text.bytes().filter(is_base64url).collect();
    // Appended text can leave a single symbol, which holds no whole byte.
    if symbols.len() % 4 == 1 {
        symbols.pop();
    }
    BASE64.decode(symbols).map_err(|_| t(keys::LINK_BROKEN))
}

fn is_base64url(byte: &u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-_".contains(byte)
}

/// Opens any fragment, or any record that is packed first: what opens gives a link that opens and gives itself.
#[cfg(any(test, fuzzing))]
pub fn holds(text: &str) {
    let opened = read(text).or_else(|_| read(&format!("{NEWEST}={}", pack(text))));
    let Ok(Linked { model, look, .. }) = opened else {
        return;
    };
    // What was read may be too much for a link that is made.
    if let Ok(link) = write(&model, &look, LONGEST) {
        let again = read(&link).unwrap();
        assert_eq!(write(&again.model, &again.look, LONGEST), Ok(link));
    }
}

const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));
const NEWEST: &str = "1";
/// Makes the last character an `A`: programs leave signs such as `_` at the end out of an address.
const PAD: u8 = 0;
/// The level of deflate at which nothing is left to gain.
const BEST: u32 = 9;
const ESCAPED_TIMES: usize = 3;

/// The level of deflate for what somebody waits for.
const QUICK: u32 = 4;
/// Stands before what the browser keeps; no link begins with it.
const KEPT: &str = "kept";
/// Bytes of files that are kept: packing them takes some tenths of a second, once.
const FILES_MAX: usize = 12_000_000;
/// Bytes that each part of a kept session may unpack to.
const KEPT_UNPACKED_MAX: usize = 2 * FILES_MAX;

/// Characters of a link that is made; longer ones are cut by some programs that pass links on.
pub const LONGEST: usize = 64_000;
/// Characters of a link that is opened.
pub const READ_MAX: usize = 401_000;
/// Bytes that a link may unpack to: the limit of a scenario file, and its view.
const UNPACKED_MAX: usize = 1_100_000;

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::app::state::Selected;

    fn link() -> String {
        write(&Model::demo(), &ViewState::default(), LONGEST).unwrap()
    }

    #[test]
    fn a_link_holds_what_programs_leave_alone_and_ends_in_a_letter() {
        let link = link();
        let (format, text) = link.split_once('=').unwrap();
        assert_eq!(format, NEWEST);
        assert!(text.bytes().all(|byte| is_base64url(&byte)) && text.ends_with('A'));
        assert!(link.len() < 4000, "{}", link.len());
        assert_eq!(link, self::link());
    }

    #[test]
    fn the_view_comes_back() {
        let look = ViewState {
            selected: Some(Selected::Group(Arc::from("risk.limits"))),
            table: true,
            ..ViewState::default()
        };
        let text = write(&Model::demo(), &look, LONGEST).unwrap();
        let linked = read(&text).unwrap();
        assert_eq!((linked.look, linked.unknown), (look, Vec::new()));
    }

    #[test]
    fn a_link_survives_what_chat_and_mail_programs_do_to_it() {
        let link = link();
        let trace = Model::demo().trace();
        let (head, tail) = link.split_at(100);
        let changed = [
            link.replace('=', "%3D"),
            link.replace('=', "%253D"),
            format!("{link}."),
            format!("{link} x"),
            format!("{link} xy"),
            format!("{link} xyz"),
            format!("{link}%3E"),
            format!("{link}>,"),
            format!("{head}%0A%20{tail}"),
            format!("{head}\r\n > {tail}"),
            format!("{head}\u{200b}{tail}"),
            format!("{link}) says Ann"),
        ];
        for text in changed {
            assert_eq!(read(&text).unwrap().model.trace(), trace, "{text}");
        }
    }

    #[test]
    fn a_link_that_was_cut_or_changed_is_refused() {
        let link = link();
        let flipped = link.replacen("eN", "eO", 1);
        let middle = format!("{}{}", &link[..500], &link[501..]);
        for text in [
            &link[..link.len() / 2],
            // Only a part of the checksum is missing.
            &link[..link.len() - 4],
            &flipped,
            &middle,
            "1=",
            "1=AAAA",
            "s=",
            "s=!!",
            "s=e30",
        ] {
            assert!(read(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_link_that_unpacks_to_more_than_the_limit_is_refused_at_the_limit() {
        let bomb = compress(&vec![b' '; 8_000_000], 1);
        let text = format!("1={}", BASE64.encode(bomb));
        assert!(text.len() < LONGEST, "{}", text.len());
        let refused = read(&text).unwrap_err();
        assert!(refused.contains("1,100,000 bytes"), "{refused}");
    }

    #[test]
    fn a_newer_format_is_refused_and_a_newer_field_is_left_out_by_name() {
        let refused = read("2=eNo").unwrap_err();
        assert!(
            refused.contains("format 2") && refused.contains("up to 1"),
            "{refused}"
        );
        let scenario = Model::demo().scenario().unwrap();
        let record = format!(
            "{{\"scenario\":{scenario},\"look\":{{\"as\":\"table\",\"lens\":3}},\"notes\":[]}}"
        );
        let packed = compress(record.as_bytes(), BEST);
        let linked = read(&format!("1={}", BASE64.encode(packed))).unwrap();
        assert_eq!(linked.unknown, ["notes", "lens"]);
        assert!(linked.look.table);
    }

    /// Links that were made once stand in issues for years: they are pasted here, never made anew.
    #[test]
    fn links_of_every_format_open() {
        for link in OLD {
            let linked = read(link).unwrap();
            let trace = linked.model.trace();
            assert_eq!(&*linked.model.title, "Kept");
            assert!(
                trace.iter().any(|line| line.contains("BrokerStopped")),
                "{trace:?}"
            );
        }
        let formats = FORMATS.iter().map(|(format, _)| *format);
        assert!(formats.eq(OLD.iter().map(|link| link.split('=').next().unwrap())));
    }

    /// What the fuzz target of the page has found, or starts from.
    #[test]
    fn every_link_of_the_corpus_holds() {
        let mut held = 0;
        for input in std::fs::read_dir("../fuzz/corpus/permalink").unwrap() {
            let path = input.unwrap().path();
            println!("{}", path.display());
            holds(&std::fs::read_to_string(path).unwrap());
            held += 1;
        }
        assert!(held > 0);
    }

    const OLD: &[&str] = &[
        "s=eyJzY2VuYXJpbyI6MSwibmFtZSI6ImtlcHQiLCJ0aXRsZSI6IktlcHQiLCJmbGF2b3IiOiJrYWFzIiwic3RlcHMiOlt7ImNsdXN0ZXIiOiJraWxsIiwiYnJva2VyIjoia2Fhcy0xIn1dfQ",
        "1=eNpljjEKwzAQBP-ytVKo1RfyBOPi4lxA6KIz0jmN0N8jOQQC6XaYhd2GunGmEhWh_WTvkOnJCEi8Gxwsmky8fvAh9NIyNVEdXI33irA0bHIMOFUUGepWNPG3evHoa3c48n2sLH51IDvnRDXND3_1_gZBDTTEAA",
    ];
}
