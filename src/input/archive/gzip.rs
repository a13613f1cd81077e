//! What is compressed by gzip, in any number of parts that follow one another.

use std::io::{self, BufRead, ErrorKind, Read};

use flate2::bufread::DeflateDecoder;

use super::sum::Sum;

/// Unpacks while it is read.
pub struct Unpacked<R> {
    /// Nothing behind the last part.
    part: Option<DeflateDecoder<R>>,
    sum: Sum,
}

impl<R: BufRead> Unpacked<R> {
    pub fn new(mut packed: R) -> io::Result<Self> {
        head(&mut packed)?;
        Ok(Self {
            part: Some(DeflateDecoder::new(packed)),
            sum: Sum::new(),
        })
    }
}

impl<R: BufRead> Read for Unpacked<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while let Some(part) = &mut self.part {
            let read = part.read(buffer)?;
            if read > 0 || buffer.is_empty() {
                self.sum.add(buffer.get(..read).unwrap_or_default());
                return Ok(read);
            }
            let Some(mut packed) = self.part.take().map(DeflateDecoder::into_inner) else {
                break;
            };
            let mut ends = [[0; 4]; 2];
            packed.read_exact(ends.as_flattened_mut())?;
            let [promised, _] = ends.map(u32::from_le_bytes);
            if self.sum.value() != promised {
                return Err(ErrorKind::InvalidData.into());
            }
            if !packed.fill_buf()?.is_empty() {
                *self = Self::new(packed)?;
            }
        }
        Ok(0)
    }
}

/// Goes past the head of a part, with the name that it may have.
fn head(packed: &mut impl BufRead) -> io::Result<()> {
    let mut head = [0; 10];
    packed.read_exact(&mut head)?;
    let [0x1f, 0x8b, DEFLATE, flags, ..] = head else {
        return Err(ErrorKind::InvalidData.into());
    };
    if flags & EXTRA != 0 {
        let mut length = [0; 2];
        packed.read_exact(&mut length)?;
        let length = u64::from(u16::from_le_bytes(length));
        io::copy(&mut packed.take(length), &mut io::sink())?;
    }
    for text in [NAME, COMMENT] {
        if flags & text != 0 {
            packed.skip_until(0)?;
        }
    }
    if flags & HEAD_SUM != 0 {
        packed.read_exact(&mut [0; 2])?;
    }
    Ok(())
}

const DEFLATE: u8 = 8;
const HEAD_SUM: u8 = 2;
const EXTRA: u8 = 4;
const NAME: u8 = 8;
const COMMENT: u8 = 16;
