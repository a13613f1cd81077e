//! Streaming gzip and zstd decoders that continue across concatenated parts and verify checksums.
//!
//! Other bytes after the last part are ignored: BSD tar pads its output with zeros, and kubectl may
//! append a notice.

use std::io::{self, BufRead, ErrorKind, Read};

use flate2::bufread::GzDecoder;
use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};

/// Decodes gzip members. `None` after the last one.
pub(super) struct Gzip<R>(Option<GzDecoder<R>>);

impl<R: BufRead> Gzip<R> {
    pub fn new(source: R) -> Self {
        Self(Some(GzDecoder::new(source)))
    }
}

impl<R: BufRead> Read for Gzip<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(member) = &mut self.0 {
            let count = member.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }
            let has_next = member.get_mut().fill_buf()?.first() == Some(&0x1f);
            let ended = self.0.take().filter(|_| has_next);
            self.0 = ended.map(|member| GzDecoder::new(member.into_inner()));
        }
        Ok(0)
    }
}

/// Decodes zstd frames.
pub(super) struct Zstd<R> {
    source: R,
    frame: FrameDecoder,
    has_long_window: bool,
}

impl<R: BufRead> Zstd<R> {
    pub fn new(source: R) -> Self {
        let frame = FrameDecoder::new();
        Self { source, frame, has_long_window: false }
    }

    /// Whether reading failed because a frame needs more memory than the decoder allows.
    pub const fn has_long_window(&self) -> bool {
        self.has_long_window
    }

    /// Verifies the finished frame and starts the next. Returns `false` if there is none.
    fn next_frame(&mut self) -> io::Result<bool> {
        let stored = self.frame.get_checksum_from_data();
        if stored.is_some() && stored != self.frame.get_calculated_checksum() {
            return Err(ErrorKind::InvalidData.into());
        }
        if !matches!(self.source.fill_buf()?, [0x28 | 0x50..=0x5f, ..]) {
            return Ok(false);
        }
        match self.frame.reset(&mut self.source) {
            Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame {
                length,
                ..
            })) => {
                io::copy(&mut self.source.by_ref().take(length.into()), &mut io::sink())?;
            }
            started => {
                self.has_long_window |=
                    matches!(started, Err(FrameDecoderError::WindowSizeTooBig { .. }));
                started.map_err(|_| ErrorKind::InvalidData)?;
            }
        }
        Ok(true)
    }
}

impl<R: BufRead> Read for Zstd<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.frame.can_collect() == 0 {
            if !self.frame.is_finished() {
                self.frame
                    .decode_blocks(&mut self.source, BlockDecodingStrategy::UptoBlocks(1))
                    .map_err(|_| ErrorKind::InvalidData)?;
            } else if !self.next_frame()? {
                return Ok(0);
            }
        }
        self.frame.read(buffer)
    }
}
