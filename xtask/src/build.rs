//! Compiles the Wasm modules, generates their JavaScript glue and runs the bundler.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context as _, Result, ensure};
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    command::{Run as _, cargo, command},
    inline, setup,
    workspace::{WASM_TARGET, root, target_dir},
};

/// The Cargo profile of all Wasm modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Unoptimised and incremental.
    Dev,
    /// The build that ships.
    Release,
}

impl Profile {
    /// The name in Cargo.toml.
    pub fn name(self) -> &'static str {
        match self {
            Self::Dev => "wasm-dev",
            Self::Release => "release",
        }
    }
}

/// Whether the modules keep the names of their functions, for stack traces and profiles.
fn keeps_names() -> bool {
    env::var_os("ORRERY_NAMES").is_some()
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

/// Builds the package, the site and the single file.
pub fn run(profile: Profile, only: Option<Part>) -> Result<()> {
    let modules: &[Module] = match only {
        None => &MODULES,
        Some(Part::Page) => &[PAGE],
        Some(Part::Library) => &[LIBRARY, ROUTING, LAB],
        Some(Part::Js) => &[],
    };
    compile(modules, profile)?;
    command("node").arg("xtask/js/bundle.js").run()
}

/// A table of the sizes of the last build.
pub fn sizes() -> Result<String> {
    command("node").arg("xtask/js/sizes.js").read()
}

/// Compiles modules and writes their glue, while the npm tools are installed.
pub fn compile(modules: &[Module], profile: Profile) -> Result<()> {
    let join = |thread: thread::ScopedJoinHandle<'_, _>| {
        thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    };
    thread::scope(|scope| {
        let mut tasks = vec![scope.spawn(setup::node_modules)];
        if !modules.is_empty() {
            cargo_wasm("build", modules, profile)?.run()?;
            eprintln!("      Generating the JavaScript bindings.");
        }
        tasks.extend(
            modules.iter().map(|module| scope.spawn(move || bindgen_if_changed(module, profile))),
        );
        tasks.into_iter().try_for_each(join)
    })
}

/// A Cargo command for the modules. Calls with the same profile share their dependencies.
pub fn cargo_wasm(verb: &str, modules: &[Module], profile: Profile) -> Result<Command> {
    setup::wasm_target()?;
    let home = env::var_os("CARGO_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(env::home_dir()?.join(".cargo")))
        .context("cannot find Cargo's home directory: set CARGO_HOME")?;
    // Panic messages contain source paths, which would put the builder's home directory in the output.
    let sources = home.join("registry/src");
    let remap = format!("--remap-path-prefix={}=crates", sources.display());

    let mut cargo = cargo(verb);
    cargo.args(modules.iter().flat_map(|module| ["--package", module.package]));
    cargo.args(["--target", WASM_TARGET, "--profile", profile.name()]);
    cargo.env("CARGO_TARGET_DIR", target_dir());
    for module in modules.iter().filter(|_| keeps_names()) {
        let (profile, package) = (profile.name(), module.package);
        cargo.arg(format!("--config=profile.{profile}.package.{package}.strip='debuginfo'"));
    }
    // With SIMD, memchr searches logs faster. wasm-bindgen reads the features from a section that stripping would remove.
    let flags = [&remap, "-Ctarget-feature=+simd128", "-Clink-arg=--keep-section=target_features"];
    // Unlike RUSTFLAGS, this variable allows spaces in a path.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
    Ok(cargo)
}

/// Keeps the glue if this program wrote it from the same file, for example for `cargo xtask serve`.
fn bindgen_if_changed(module: &Module, profile: Profile) -> Result<()> {
    let directory = target_dir().join(WASM_TARGET).join(profile.name());
    let artifact = directory.join(module.artifact);
    let times = [&artifact, &env::current_exe()?].map(|path| fs::metadata(path)?.modified());
    let source = format!("{artifact:?} {times:?} {} {}", module.is_divided, keeps_names());
    let stamp = root().join(BINDGEN).join(module.name).with_extension("source");
    let output = stamp.with_file_name(format!("{}_bg.wasm", module.name));
    if output.exists() && fs::read_to_string(&stamp).is_ok_and(|previous| previous == source) {
        return Ok(());
    }
    // An interrupted run must not leave new glue beside the old stamp.
    fs::create_dir_all(root().join(BINDGEN))?;
    fs::write(&stamp, "")?;
    bindgen(module, &artifact)?;
    Ok(fs::write(stamp, source)?)
}

/// Writes `NAME.js`, `NAME.d.ts` and `NAME_bg.wasm` to `target/bindgen`, where the bundler reads them.
fn bindgen(module: &Module, input: &Path) -> Result<()> {
    let Module { name, artifact, is_divided, .. } = module;
    let mut output = Bindgen::new()
        .input_path(input)
        .out_name(name)
        .web(true)?
        .typescript(true)
        // Node, bundlers and the page each supply the module's bytes in their own way.
        .omit_default_module_path(true)
        .remove_producers_section(true)
        .remove_name_section(!keeps_names())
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
    let directory = root().join(BINDGEN);
    output.emit(&directory)?;
    // The parts of an earlier module do not fit the new glue.
    let parts = directory.join("inline");
    if *name == LIBRARY.name && parts.exists() {
        fs::remove_dir_all(&parts)?;
    }
    if *is_divided {
        let divided = inline::divide(&fs::read(directory.join("core_bg.wasm"))?)?;
        fs::create_dir(&parts)?;
        for (index, part) in divided.iter().enumerate() {
            fs::write(parts.join(format!("{index}.wasm")), part)?;
        }
    }
    Ok(())
}

const BINDGEN: &str = "target/bindgen";

/// A Wasm module.
pub struct Module {
    /// The stem of the generated files.
    name: &'static str,
    /// Its crate.
    package: &'static str,
    /// The file that Cargo writes.
    artifact: &'static str,
    /// Whether to write the parts for `kaas-orrery/inline` too.
    is_divided: bool,
}

/// All modules.
pub const MODULES: [Module; 4] = [PAGE, LIBRARY, ROUTING, LAB];

/// The page's module.
pub const PAGE: Module =
    Module { name: "app", package: "orrery-web", artifact: "orrery-web.wasm", is_divided: false };

const LIBRARY: Module =
    Module { name: "core", package: "orrery-npm", artifact: "orrery_npm.wasm", is_divided: true };

/// The library's module, as far as the command needs it.
pub const COMMAND: Module = Module { is_divided: false, ..LIBRARY };

/// The module of `kaas-orrery/routing`, which the library and the command use too.
pub const ROUTING: Module = Module {
    name: "routing",
    package: "orrery-npm-routing",
    artifact: "orrery_npm_routing.wasm",
    is_divided: false,
};

const LAB: Module = Module {
    name: "lab",
    package: "orrery-npm-lab",
    artifact: "orrery_npm_lab.wasm",
    is_divided: false,
};
