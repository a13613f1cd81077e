//! `cargo xtask serve`: builds what the page needs, and hands over to a server.

use std::{path::Path, time::Instant};

use anyhow::{Context as _, Result};

use crate::{
    build::{self, COMMAND, Module, PAGE, Profile, ROUTING},
    command::{Run as _, command},
    workspace::{WASM_TARGET, target_dir},
};

/// Serves the page, with the volume at `path` if there is one.
pub fn run(path: Option<&Path>, port: Option<u16>, open: bool) -> Result<()> {
    let start = Instant::now();
    let ports = port.map_or("8080-8179".to_owned(), |port| port.to_string());
    let mut server = command("node");
    let (modules, what): (&[Module], _) = match path {
        None => {
            server.arg("target/serve/serve.mjs");
            (&[PAGE], "the page")
        }
        Some(path) => {
            // Report a mistyped path before the build, which can take minutes.
            path.metadata().with_context(|| format!("cannot read {}", path.display()))?;
            server.args(["target/serve/dist/cli.js", "open"]);
            server.arg(std::path::absolute(path)?);
            (&[PAGE, COMMAND, ROUTING], "the page, and the command that reads the volume")
        }
    };
    server.args(["--port", &ports]).args(open.then_some("--open"));

    eprintln!("[1/3] Compiling {what}.");
    if !target_dir().join(WASM_TARGET).join(Profile::Dev.name()).exists() {
        eprintln!(
            "      The first build takes a few minutes. Later ones compile only what has changed."
        );
    }
    build::compile(modules, Profile::Dev)?;
    eprintln!("[2/3] Bundling scripts and styles.");
    command("node").arg("xtask/js/bundle-serve.js").args(path.map(|_| "--volume")).read()?;
    eprintln!(
        "[3/3] Built in {} s. After an edit, stop the server and run this command again.",
        start.elapsed().as_secs()
    );

    // Replacing this process ensures that a signal sent to it stops the server.
    #[cfg(unix)]
    return Err(std::os::unix::process::CommandExt::exec(&mut server)).context("cannot start node");
    #[cfg(not(unix))]
    server.run()
}
