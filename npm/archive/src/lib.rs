//! Bindings of the npm package for archives: archive.wasm, which starts with the first single file or pipe:
//! its bytes tell whether it is an archive.
//! What is wrong becomes a sentence in archive.js.

use std::io;

use orrery::input::archive::{Limits, ReaderAt};
use orrery_boundary::plain;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The bytes of an archive, wherever they are.
    pub type Bytes;
    #[wasm_bindgen(method, getter)]
    fn length(this: &Bytes) -> f64;
    /// Fills the list from this position on; the value is how many bytes there were.
    #[wasm_bindgen(method, catch)]
    fn read(this: &Bytes, into: &mut [u8], position: f64) -> Result<u32, JsValue>;

    /// Limits as arguments.js leaves them: integers from 0 on.
    pub type Given;
    #[wasm_bindgen(method, getter, js_name = fileBytes)]
    fn file_bytes(this: &Given) -> f64;
    #[wasm_bindgen(method, getter, js_name = totalBytes)]
    fn total_bytes(this: &Given) -> f64;
    #[wasm_bindgen(method, getter)]
    fn files(this: &Given) -> f64;
    #[wasm_bindgen(method, getter, js_name = unpackedBytes)]
    fn unpacked_bytes(this: &Given) -> f64;
}

/// The files of the volume in an archive; throws why there is none.
#[wasm_bindgen(js_name = readArchive)]
pub fn read_archive(bytes: &Bytes, limits: &Given) -> Result<JsValue, JsValue> {
    let limits = Limits {
        file_bytes: limits.file_bytes() as u64,
        total_bytes: limits.total_bytes() as u64,
        files: limits.files() as u64,
        unpacked_bytes: limits.unpacked_bytes() as u64,
    };
    match orrery::input::archive::read(&Source(bytes), bytes.length() as u64, &limits) {
        Ok(entries) => plain(&entries),
        Err(refusal) => Err(plain(&refusal)?),
    }
}

struct Source<'a>(&'a Bytes);

impl ReaderAt for Source<'_> {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        let read = self.0.read(buffer, offset as f64);
        // Why it could not be read is not known here: the archive counts as damaged from there on.
        read.map(|bytes| bytes as usize)
            .map_err(|_| io::ErrorKind::Other.into())
    }
}
