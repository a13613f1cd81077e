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

    /// Read limits, already checked to be non-negative integers.
    pub type JsLimits;
    #[wasm_bindgen(method, getter, js_name = fileBytes)]
    fn file_bytes(this: &JsLimits) -> f64;
    #[wasm_bindgen(method, getter, js_name = totalBytes)]
    fn total_bytes(this: &JsLimits) -> f64;
    #[wasm_bindgen(method, getter)]
    fn files(this: &JsLimits) -> f64;
    #[wasm_bindgen(method, getter, js_name = unpackedBytes)]
    fn unpacked_bytes(this: &JsLimits) -> f64;
}

/// Returns the files of the volume in an archive, or throws the reason why there is none.
#[wasm_bindgen(js_name = readArchive)]
pub fn read_archive(bytes: &Bytes, limits: &JsLimits) -> Result<JsValue, JsValue> {
    let limits = Limits {
        file_bytes: limits.file_bytes() as u64,
        total_bytes: limits.total_bytes() as u64,
        files: limits.files() as u64,
        unpacked_bytes: limits.unpacked_bytes() as u64,
    };
    match orrery::input::archive::read(&Source(bytes), bytes.length() as u64, &limits) {
        Ok(entries) => to_js(&entries),
        Err(refusal) => Err(to_js(&refusal)?),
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
