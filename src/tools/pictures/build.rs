//! Checks and embeds the crate's messages.

fn main() -> orrery_codegen::Result<()> {
    orrery_codegen::messages()
}
