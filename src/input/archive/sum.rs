//! The check sum of both formats, CRC-32. The tables of the crates take 16 kB that nothing packs, which is too much for
//! a page.

use std::io::{self, ErrorKind, Read};

/// The sum of what it has been given.
pub struct Sum {
    table: [u32; 256],
    rest: u32,
}

impl Sum {
    pub fn new() -> Self {
        let mut table = [0; 256];
        for (byte, rest) in (0_u32..).zip(&mut table) {
            *rest = (0..8).fold(byte, |rest, _| (rest >> 1) ^ (POLYNOMIAL * (rest & 1)));
        }
        Self { table, rest: !0 }
    }

    pub fn add(&mut self, bytes: &[u8]) {
        for byte in bytes {
            let [low, ..] = self.rest.to_le_bytes();
            let place = usize::from(low ^ byte);
            self.rest = (self.rest >> 8) ^ self.table.get(place).copied().unwrap_or_default();
        }
    }

    pub const fn value(&self) -> u32 {
        !self.rest
    }
}

/// Fails at its end where the sum is another one than was promised.
pub struct Checked<R> {
    reader: R,
    sum: Sum,
    promised: u32,
}

impl<R> Checked<R> {
    pub fn new(reader: R, promised: u32) -> Self {
        Self {
            reader,
            sum: Sum::new(),
            promised,
        }
    }
}

impl<R: Read> Read for Checked<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.reader.read(buffer)?;
        self.sum.add(buffer.get(..read).unwrap_or_default());
        if read == 0 && !buffer.is_empty() && self.sum.value() != self.promised {
            return Err(ErrorKind::InvalidData.into());
        }
        Ok(read)
    }
}

const POLYNOMIAL: u32 = 0xedb8_8320;
