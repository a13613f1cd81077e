//! Turns the chunks of a file into UTF-8 text.

use std::io::Write;
use std::mem;

use encoding_rs::{Encoding, UTF_8};
use flate2::write::MultiGzDecoder;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;

use crate::archive::Bundle;
use crate::encoding::Utf16Check;
use crate::keys;
use crate::signature::{HEAD_BYTES, LAYERS_MAX, Signature};

/// Tar, zip and zstd files are held in memory, up to this size.
const ARCHIVE_BYTES_MAX: usize = 128 << 20;

type Sink<'a> = &'a mut dyn FnMut(&[u8]);

/// What a file turned out to be.
pub enum Ending {
    /// Text, and why a part of it is lost, if one is.
    Text(Option<Message>),
    /// Text with another encoding from this line on.
    Mixed(u64),
    Binary,
    Archive(Bundle, Vec<u8>),
    /// A known format, and why it was not read.
    Unread(Message),
}

pub enum Decoder {
    /// Not identified yet; inside this many layers of gzip.
    Head(Vec<u8>, u32),
    Utf8,
    Utf16(encoding_rs::Decoder, Utf16Check),
    /// Reads whatever text has survived the conversion of an archive.
    Reencoded(Box<Self>),
    Gzip(Box<MultiGzDecoder<Vec<u8>>>, Box<Self>),
    Archive(Bundle, Vec<u8>),
    Ended(Ending),
}

impl Default for Decoder {
    fn default() -> Self {
        Self::Head(Vec::new(), 0)
    }
}

impl Decoder {
    pub fn push(&mut self, bytes: &[u8], sink: Sink<'_>) {
        match self {
            Self::Head(head, _) => {
                head.extend_from_slice(bytes);
                if head.len() >= HEAD_BYTES {
                    self.identify(sink);
                }
            }
            Self::Utf8 => sink(bytes),
            Self::Utf16(decoder, check) => {
                let mut text =
                    String::with_capacity(decoder.max_utf8_buffer_length(bytes.len()).unwrap_or(0));
                // It has room for all, and replaces what is invalid.
                let _ = decoder.decode_to_string(bytes, &mut text, false);
                check.push(&text);
                sink(text.as_bytes());
            }
            Self::Reencoded(text) => text.push(bytes, sink),
            Self::Gzip(gzip, inner) => {
                if !inflate(gzip, bytes, inner, sink) {
                    let ending = mem::take(self).finish(sink);
                    *self = Self::Ended(ending.damaged());
                }
            }
            Self::Archive(_, held) if held.len() + bytes.len() > ARCHIVE_BYTES_MAX => {
                *self = Self::Ended(Ending::Unread(archive_limit()));
            }
            Self::Archive(_, held) => held.extend_from_slice(bytes),
            Self::Ended(_) => {}
        }
    }

    /// Whether further bytes would be ignored.
    pub fn has_ended(&self) -> bool {
        match self {
            Self::Gzip(_, inner) => inner.has_ended(),
            other => matches!(other, Self::Ended(_)),
        }
    }

    pub fn finish(mut self, sink: Sink<'_>) -> Ending {
        self.identify(sink);
        match self {
            Self::Head(..) | Self::Utf8 => Ending::Text(None),
            Self::Utf16(mut decoder, check) => {
                let (.., is_cut) = decoder.decode_to_utf8(&[], &mut [0; 8], true);
                check.finish(is_cut).map_or(Ending::Text(None), Ending::Mixed)
            }
            Self::Reencoded(_) => Ending::Text(Some(Message::new(keys::INPUT_REENCODED))),
            Self::Gzip(mut gzip, mut inner) => {
                let is_complete = gzip.try_finish().is_ok();
                inner.push(gzip.get_ref(), sink);
                let ending = inner.finish(sink);
                if is_complete { ending } else { ending.damaged() }
            }
            Self::Archive(bundle, bytes) => Ending::Archive(bundle, bytes),
            Self::Ended(ending) => ending,
        }
    }

    fn identify(&mut self, sink: Sink<'_>) {
        let Self::Head(bytes, layers) = self else {
            return;
        };
        let (bytes, layers) = (mem::take(bytes), *layers);
        let (signature, notices) = Signature::of(&bytes);
        let data = bytes.get(notices..).unwrap_or_default();
        let text = match Encoding::for_bom(data) {
            Some((encoding, _)) if encoding != UTF_8 => {
                Self::Utf16(encoding.new_decoder(), Utf16Check::default())
            }
            // The scanner decodes it line by line, and removes its byte order mark.
            _ => Self::Utf8,
        };
        *self = match signature {
            Signature::Gzip if layers < LAYERS_MAX => {
                let inner = Self::Head(Vec::new(), layers + 1);
                Self::Gzip(Box::new(MultiGzDecoder::new(Vec::new())), Box::new(inner))
            }
            Signature::Gzip => Self::Ended(Ending::Unread(archive_limit())),
            Signature::Tar => Self::Archive(Bundle::Tar, Vec::new()),
            Signature::Zip => Self::Archive(Bundle::Zip, Vec::new()),
            Signature::Zstd => Self::Archive(Bundle::Zstd, Vec::new()),
            Signature::Unsupported(format) => {
                Self::Ended(Ending::Unread(crate::error::unsupported(format)))
            }
            Signature::Reencoded => Self::Reencoded(Box::new(text)),
            Signature::Binary => Self::Ended(Ending::Binary),
            Signature::Zeros | Signature::Text => text,
        };
        // In plain text, notices are lines like any other.
        let is_plain = matches!(self, Self::Utf8);
        self.push(if is_plain { &bytes } else { data }, sink);
    }
}

impl Ending {
    /// The readers of archives find damage themselves, and ignore padding after the end.
    fn damaged(self) -> Self {
        match self {
            Self::Text(_) | Self::Mixed(_) => Self::Text(Some(Message::new(keys::FILE_DAMAGED))),
            other => other,
        }
    }
}

/// Says that a line of a file was lost in decoding.
pub fn undecoded_line(line: u64) -> Message {
    Message::new(keys::FILE_ENCODING).with("line", line)
}

/// Says that an archive is too large or nested too deeply.
pub fn archive_limit() -> Message {
    Message::new(keys::FILE_ARCHIVE_LIMIT).with("limit", u64_of(ARCHIVE_BYTES_MAX >> 20))
}

/// Returns `false` for corrupt data. One write inflates at most one buffer of the decoder.
fn inflate(
    gzip: &mut MultiGzDecoder<Vec<u8>>,
    mut bytes: &[u8],
    inner: &mut Decoder,
    sink: Sink<'_>,
) -> bool {
    while !bytes.is_empty() && !inner.has_ended() {
        let Ok(count @ 1..) = gzip.write(bytes) else {
            return false;
        };
        inner.push(gzip.get_ref(), sink);
        gzip.get_mut().clear();
        bytes = bytes.get(count..).unwrap_or_default();
    }
    true
}
