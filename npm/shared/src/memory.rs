//! The module's allocator, and buffers that JavaScript writes into directly.

use wasm_bindgen::prelude::*;

/// A report on 100,000 groups makes millions of allocations. The default allocator doubles its time.
#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Estimated bytes of parsed data per byte of JSON text.
pub const PARSE_EXPANSION: usize = 3;

/// Returns the module's `WebAssembly.Memory`.
#[wasm_bindgen(js_name = moduleMemory)]
pub fn module_memory() -> JsValue {
    wasm_bindgen::memory()
}

/// Grows `buffer` to at least `bytes` and returns its address.
pub fn buffer_address(buffer: &mut Vec<u8>, bytes: usize) -> usize {
    if buffer.len() < bytes {
        buffer.resize(bytes, 0);
    }
    buffer.as_ptr().addr()
}

/// Grows the heap in one step, because each growth can trigger JavaScript's garbage collector.
pub fn reserve(bytes: usize) {
    let mut block = Vec::<u8>::new();
    // On failure the heap grows later, on demand.
    let _ = block.try_reserve_exact(bytes);
    // Keeps the compiler from removing the allocation.
    std::hint::black_box(&block);
}
