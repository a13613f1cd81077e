//! Packs a record into a URL fragment or a storage entry. See docs/STORED.md.

use std::io::Read;

use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use flate2::Compression;
use flate2::bufread::{ZlibDecoder, ZlibEncoder};

use crate::app::document::Document;
use crate::app::messages::{keys, say};
use crate::app::record::{self, Record, VolumeFiles, damaged};
use crate::app::route::Route;

/// The most characters of a new link. Some chat and mail programs cut longer ones.
pub const WRITE_MAX: usize = 64_000;
/// The most characters of a link that is opened.
const READ_MAX: usize = 401_000;
/// The most bytes of a link's record: a scenario file and its route.
const RECORD_MAX: usize = 1_100_000;
/// The most bytes of a stored record.
const STORED_RECORD_MAX: usize = 24_000_000;
const NEWEST_FORMAT: &str = "2";
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// The fragment that restores the document and route, or `None` if they are too large for a link.
pub fn write(document: &Document, route: &Route) -> Option<String> {
    if document.volumes().any(|volume| volume.bytes > RECORD_MAX) {
        return None;
    }
    let snapshots = document.shared_snapshots();
    let record = record::write(document, &snapshots, route, VolumeFiles::Included);
    let link = (record.len() <= RECORD_MAX).then(|| pack(&record, Compression::best()))?;
    (link.len() <= WRITE_MAX).then_some(link)
}

/// Packs a record for storage, or returns `None` if [`read_stored`] would refuse it.
pub fn write_stored(record: &str) -> Option<String> {
    (record.len() <= STORED_RECORD_MAX).then(|| pack(record, Compression::new(4)))
}

/// Whether a fragment starts like a link of any format, including future ones.
pub fn is_link(fragment: &str) -> bool {
    split(&percent_decode(fragment))
        .is_some_and(|(format, _)| format == "s" || format.parse::<u64>().is_ok())
}

/// Reads a link.
pub fn read(fragment: &str) -> Result<Record, String> {
    let fragment = percent_decode(fragment);
    let (format, text) = split(&fragment).ok_or_else(damaged)?;
    if text.len() > READ_MAX {
        return Err(say(keys::OPEN_LINK_TOO_LONG)
            .count("size", text.len())
            .count("limit", READ_MAX)
            .text());
    }
    read_format(format, text, RECORD_MAX)
}

/// Reads a stored record: a link without its size limits, or the older `kept=RECORD.FILES`.
pub fn read_stored(stored: &str) -> Result<Record, String> {
    let (format, text) = split(stored).ok_or_else(damaged)?;
    if format != "kept" {
        return read_format(format, text, STORED_RECORD_MAX);
    }
    let (record, files) = text.split_once('.').ok_or_else(damaged)?;
    let mut record = read_format("1", record, STORED_RECORD_MAX)?;
    record.files = Some(record::parse(&unpack(files, STORED_RECORD_MAX)?)?);
    Ok(record)
}

fn read_format(format: &str, text: &str, limit: usize) -> Result<Record, String> {
    match format {
        "s" => {
            let scenario = String::from_utf8(decode(text)?).map_err(|_| damaged())?;
            Record::parse_format_1(&format!(r#"{{"scenario":{scenario}}}"#))
        }
        "1" => Record::parse_format_1(&unpack(text, limit)?),
        NEWEST_FORMAT => Record::parse(&unpack(text, limit)?),
        _ => Err(say(keys::OPEN_LINK_NEWER)
            .name("format", format)
            .name("newest", NEWEST_FORMAT)
            .text()),
    }
}

fn split(link: &str) -> Option<(&str, &str)> {
    link.trim_start_matches(|c: char| !c.is_alphanumeric()).split_once('=')
}

fn pack(record: &str, level: Compression) -> String {
    let mut packed = Vec::new();
    ZlibEncoder::new(record.as_bytes(), level)
        .read_to_end(&mut packed)
        .expect("compressing in memory does not fail");
    // Makes the last character an `A`. Some programs drop a trailing `_` from a URL.
    packed.push(0);
    format!("{NEWEST_FORMAT}={}", BASE64.encode(packed))
}

/// Inflates at most `limit` bytes. Ignores what follows the zlib stream.
fn unpack(text: &str, limit: usize) -> Result<String, String> {
    let mut json = Vec::new();
    match ZlibDecoder::new(decode(text)?.as_slice()).take(limit as u64 + 1).read_to_end(&mut json) {
        Ok(size) if size > limit => {
            Err(say(keys::OPEN_RECORD_TOO_LARGE).count("limit", limit).text())
        }
        Ok(_) => String::from_utf8(json).map_err(|_| damaged()),
        Err(_) => Err(damaged()),
    }
}

/// Undoes up to three rounds of percent-encoding, and drops escapes that are not ASCII.
fn percent_decode(fragment: &str) -> String {
    (0..3).fold(fragment.to_owned(), |text, _| {
        let mut parts = text.split('%');
        let mut decoded = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.get(..2).and_then(|hex| u8::from_str_radix(hex, 16).ok()) {
                Some(code) => {
                    decoded.extend(Some(char::from(code)).filter(char::is_ascii));
                    decoded.push_str(&part[2..]);
                }
                None => decoded.push_str(part),
            }
        }
        decoded
    })
}

/// Decodes base64url, skipping the characters that chat and mail programs insert.
fn decode(text: &str) -> Result<Vec<u8>, String> {
    let mut symbols: Vec<u8> = text.bytes().filter(is_base64url).collect();
    // Appended text can leave a single symbol, which holds no whole byte.
    if symbols.len() % 4 == 1 {
        symbols.pop();
    }
    BASE64.decode(symbols).map_err(|_| damaged())
}

fn is_base64url(byte: &u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-_".contains(byte)
}

/// The fuzzed property: a link or record that opens yields a link that reproduces itself.
#[cfg(any(test, fuzzing))]
pub fn check_round_trip(text: &str) {
    let record =
        read(text).or_else(|_| Record::parse(text)).or_else(|_| Record::parse_format_1(text));
    if let Ok(first) = restore(record)
        && let Some(link) = write(&first.open.document, &first.open.route)
    {
        let second = restore(read(&link)).unwrap().open;
        assert_eq!(write(&second.document, &second.route), Some(link));
    }
}

#[cfg(any(test, fuzzing))]
fn restore(record: Result<Record, String>) -> crate::app::progress::TaskResult<record::Restored> {
    crate::app::progress::block_on(async |task| {
        let mut restored = record?.restore(task).await?;
        restored.open.document = crate::app::open::computed(restored.open.document, task).await?;
        Ok(restored)
    })
}

#[cfg(test)]
mod tests {
    use orrery_model::kaas::assignment::Health;

    use super::*;
    use crate::app::examples;
    use crate::app::progress::block_on;
    use crate::app::route::{Navigation, Selection, View};

    fn link() -> String {
        write(&Document::example(), &Route::default()).unwrap()
    }

    #[test]
    fn a_link_is_deterministic_base64url_that_ends_in_a_letter() {
        let link = link();
        let text = link.strip_prefix("2=").unwrap();
        assert!(text.bytes().all(|byte| is_base64url(&byte)) && text.ends_with('A'));
        assert_eq!(link, self::link());
    }

    #[test]
    fn a_link_restores_the_route_and_the_volume() {
        let document = block_on(examples::sample_volume).unwrap().document;
        let route =
            Route::of(View::Plan).after(Navigation::Select(Some(Selection::Group("a\n".into()))));
        let restored = restore(read(&write(&document, &route).unwrap())).unwrap();
        assert_eq!((restored.open.route, restored.unknown), (route, Vec::new()));
        assert_eq!(
            restored.open.document.volume().unwrap().files,
            document.volume().unwrap().files
        );
    }

    #[test]
    fn a_link_survives_chat_and_mail_programs() {
        let link = link();
        let (head, tail) = link.split_at(100);
        let escaped = ["%3D", "%253D"].map(|sign| link.replace('=', sign));
        let extended =
            [".", " x", " xy", " xyz", "%3E", ">,", ") says Ann"].map(|end| format!("{link}{end}"));
        let wrapped = ["%0A%20", "\r\n > ", "\u{200b}"].map(|gap| format!("{head}{gap}{tail}"));
        for text in escaped.iter().chain(&extended).chain(&wrapped) {
            assert!(is_link(text), "{text}");
            let open = restore(read(text)).unwrap().open;
            assert_eq!(write(&open.document, &open.route).unwrap(), link, "{text}");
        }
    }

    #[test]
    fn a_cut_or_changed_link_is_refused() {
        let link = link();
        let changed = link.replacen("eN", "eO", 1);
        let shortened = format!("{}{}", &link[..100], &link[101..]);
        let cut = [&link[..link.len() / 2], &link[..link.len() - 4]];
        for text in
            cut.into_iter().chain([&changed, &shortened, "1=", "1=AAAA", "s=", "s=!!", "s=e30"])
        {
            assert!(restore(read(text)).is_err(), "{text}");
        }
    }

    #[test]
    fn decompression_stops_at_the_limit() {
        let error = read(&pack(&" ".repeat(2 * RECORD_MAX), Compression::fast())).err().unwrap();
        assert!(error.contains("1,100,000 bytes"), "{error}");
    }

    #[test]
    fn a_newer_format_is_refused_and_newer_fields_are_named() {
        let error = read("3=eNo").err().unwrap();
        assert!(error.contains("format 3"), "{error}");
        let document = Document::example().record(None);
        let record =
            format!(r#"{{"document":{document},"look":{{"view":"plan","lens":3}},"notes":[]}}"#);
        let restored = restore(Record::parse(&record)).unwrap();
        assert_eq!(restored.unknown, ["notes", "lens"]);
        assert_eq!(restored.open.route, Route::of(View::Plan));
    }

    #[test]
    fn older_formats_open() {
        for format in ["s", "1"] {
            let link = std::fs::read_to_string(format!("{CORPUS}/format-{format}")).unwrap();
            let document = restore(read(&link)).unwrap().open.document;
            assert_eq!(document.title(), "Kept");
            assert_eq!(document.primary().scene().broker("kaas-1").unwrap().health, Health::Dead);
        }
    }

    #[test]
    fn the_fuzz_corpus_round_trips() {
        let inputs: Vec<_> = std::fs::read_dir(CORPUS).unwrap().collect();
        assert!(!inputs.is_empty());
        for input in inputs {
            check_round_trip(&std::fs::read_to_string(input.unwrap().path()).unwrap());
        }
    }

    const CORPUS: &str = "../fuzz/corpus/permalink";
}
