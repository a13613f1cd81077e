//! Removes the names of functions from a Wasm module. They are two fifths of a development build, and wasm-bindgen
//! would demangle each of them.

use anyhow::Result;
use wasm_encoder::{Module, NameMap, NameSection, RawSection};
use wasmparser::{KnownCustom, Name, NameSectionReader, Parser, Payload};

pub fn without_function_names(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(bytes) {
        let payload = payload?;
        if let Payload::CustomSection(section) = &payload
            && let KnownCustom::Name(names) = section.as_known()
        {
            module.section(&names_of_globals(names)?);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection {
                id,
                data: &bytes[range.start.try_into()?..range.end.try_into()?],
            });
        }
    }
    Ok(module.finish())
}

/// wasm-bindgen finds the stack pointer by its name.
fn names_of_globals(names: NameSectionReader<'_>) -> Result<NameSection> {
    let mut globals = NameMap::new();
    for subsection in names {
        if let Name::Global(all) = subsection? {
            for global in all {
                let global = global?;
                globals.append(global.index, global.name);
            }
        }
    }
    let mut section = NameSection::new();
    section.globals(&globals);
    Ok(section)
}
