//! Compiles the Wasm modules, generates their JavaScript glue and runs the bundler.

use std::{collections::BTreeSet, env, path::PathBuf, process::Command};

use anyhow::{Context as _, Result, ensure};
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    command::{Run as _, cargo, command},
    setup,
    workspace::{WASM, WASM_TARGET, root, target_dir},
};

/// The Cargo profile of all Wasm modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Lightly optimised and incremental, with function names for stack traces.
    Dev,
    /// The build that ships.
    Release,
}

impl Profile {
    fn name(self) -> &'static str {
        match self {
            Self::Dev => "wasm-dev",
            Self::Release => "release",
        }
    }
}

/// A part that can be rebuilt alone.
#[derive(Clone, Copy, clap::ValueEnum)]
pub enum Part {
    /// The page's Wasm module and all JavaScript.
    Page,
    /// The Wasm modules of the library and the lab, and all JavaScript.
    Library,
    /// JavaScript, HTML and CSS. Compiles no Rust.
    Js,
}

/// Builds the package, the site and the single file. Returns a table of their sizes.
pub fn run(profile: Profile, only: Option<Part>) -> Result<String> {
    setup::node_modules()?;
    let modules: &[Module] = match only {
        None => &[PAGE, LIBRARY, LAB],
        Some(Part::Page) => &[PAGE],
        Some(Part::Library) => &[LIBRARY, LAB],
        Some(Part::Js) => &[],
    };
    if !modules.is_empty() {
        let targets: BTreeSet<_> = modules.iter().map(|module| module.cargo_target).collect();
        cargo_wasm("build", profile)?.args(targets).run()?;
    }
    for module in modules {
        bindgen(module, profile)?;
    }
    command("node").arg("xtask/js/bundle.js").read()
}

/// A Cargo command for the Wasm crates. Commands with the same profile share their dependencies.
pub fn cargo_wasm(verb: &str, profile: Profile) -> Result<Command> {
    setup::wasm_target()?;
    let home = env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")))
        .context("cannot find Cargo's home directory: set CARGO_HOME")?;
    // Panic messages contain source paths, which would put the builder's home directory in the output.
    let sources = home.join("registry/src");
    let remap = format!("--remap-path-prefix={}=crates", sources.display());

    let mut cargo = cargo(verb);
    cargo.args(WASM).args(["--profile", profile.name()]);
    cargo.env("CARGO_TARGET_DIR", target_dir());
    // Unlike RUSTFLAGS, this variable allows spaces in a path.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", remap);
    Ok(cargo)
}

/// Writes `NAME.js`, `NAME.d.ts` and `NAME_bg.wasm` to `target/bindgen`, where the bundler reads them.
fn bindgen(module: &Module, profile: Profile) -> Result<()> {
    let Module { name, artifact, .. } = module;
    let directory = target_dir().join(WASM_TARGET).join(profile.name());
    let mut output = Bindgen::new()
        .input_path(directory.join(artifact))
        .out_name(name)
        .web(true)?
        .typescript(true)
        // Node, bundlers and the page each supply the module's bytes in their own way.
        .omit_default_module_path(true)
        .remove_producers_section(true)
        .remove_name_section(profile == Profile::Release)
        .generate_output()
        .with_context(|| format!("wasm-bindgen failed on {artifact}"))?;
    for import in output.wasm().imports.iter() {
        ensure!(
            import.module != "env",
            "{artifact} imports {:?} from \"env\": a dependency expects C or an operating system",
            import.name
        );
    }
    ensure!(
        output.snippets().values().all(Vec::is_empty)
            && output.local_modules().is_empty()
            && output.npm_dependencies().is_empty(),
        "{artifact} imports JavaScript snippets or npm packages, which the build does not ship"
    );
    output.emit(root().join("target/bindgen"))
}

struct Module {
    /// The stem of the generated files.
    name: &'static str,
    /// The flag that selects the module within the workspace.
    cargo_target: &'static str,
    /// The file that Cargo writes.
    artifact: &'static str,
}

const PAGE: Module = Module {
    name: "app",
    cargo_target: "--bins",
    artifact: "orrery-web.wasm",
};

const LIBRARY: Module = Module {
    name: "core",
    cargo_target: "--lib",
    artifact: "orrery_npm.wasm",
};

const LAB: Module = Module {
    name: "lab",
    cargo_target: "--lib",
    artifact: "orrery_npm_lab.wasm",
};
