//! Reads a volume from an archive whose bytes stay in JavaScript or on disk.

use std::io;

use orrery::input::archive::{Limits, ReaderAt};
use wasm_bindgen::prelude::*;

use crate::convert::to_js;

#[wasm_bindgen]
extern "C" {
    /// Random access to the bytes of an archive.
    pub type Bytes;
    #[wasm_bindgen(method, getter)]
    fn length(this: &Bytes) -> f64;
    /// Reads into the buffer from `position` and returns the number of bytes read.
    #[wasm_bindgen(method, catch)]
    fn read(this: &Bytes, into: &mut [u8], position: f64) -> Result<u32, JsValue>;
}

/// Returns the files of the volume in an archive, or throws the reason why there is none.
#[wasm_bindgen(js_name = readArchive)]
pub fn read_archive(bytes: &Bytes, limits: JsValue) -> Result<JsValue, JsValue> {
    let limits: Limits = serde_wasm_bindgen::from_value(limits)?;
    match orrery::input::archive::read(&Source(bytes), bytes.length() as u64, &limits) {
        Ok(entries) => to_js(&entries),
        Err(error) => Err(to_js(&error)?),
    }
}

struct Source<'a>(&'a Bytes);

impl ReaderAt for Source<'_> {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        let read = self.0.read(buffer, offset as f64);
        // The cause is dropped: the archive is reported as damaged from this offset.
        read.map(|bytes| bytes as usize)
            .map_err(|_| io::ErrorKind::Other.into())
    }
}
