//! Installs what a fresh checkout lacks: the Wasm target, the npm tools and a browser.

use std::{env, fs, io, path::PathBuf};

use anyhow::{Context as _, Result};

use crate::{
    command::{Run as _, command, npm},
    workspace::{WASM_TARGET, root},
};

/// Adds the Wasm target to the pinned toolchain. A toolchain without rustup must already have it.
pub fn wasm_target() -> Result<()> {
    if on_path("rustup").is_none() {
        return Ok(());
    }
    let installed = command("rustup").args(["target", "list", "--installed"]).read()?;
    if installed.lines().any(|target| target == WASM_TARGET) {
        return Ok(());
    }
    command("rustup").args(["target", "add", WASM_TARGET]).run()
}

/// Installs the npm development dependencies, unless the lock file is unchanged since the last time.
pub fn node_modules() -> Result<()> {
    let directory = root();
    let path = directory.join("package-lock.json");
    let lock = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
    let stamp = directory.join("node_modules/.orrery-lock");
    if fs::read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    // An install from the git URL passes the user's npm settings down. These flags override them.
    npm("ci")
        .args(["--ignore-scripts", "--include=dev", "--include=optional"])
        .args(["--global=false", "--prefer-offline", "--prefix"])
        .arg(directory)
        .stdout(io::stderr())
        .run()?;
    fs::write(&stamp, lock).with_context(|| format!("cannot write {}", stamp.display()))
}

/// Finds Chromium by `CHROME` or `PATH`. For root on Debian, installs it if it is missing.
pub fn browser() -> Result<PathBuf> {
    if let Some(chosen) = env::var("CHROME").ok().filter(|name| !name.is_empty()) {
        return on_path(&chosen).with_context(|| format!("CHROME={chosen}: no such program"));
    }
    let find = || BROWSERS.into_iter().find_map(on_path);
    if find().is_none() && on_path("apt-get").is_some() && is_root() {
        command("apt-get").args(["update", "-qq"]).run()?;
        command("apt-get")
            .args(["install", "-yqq", "--no-install-recommends", HEADLESS_SHELL])
            .env("DEBIAN_FRONTEND", "noninteractive")
            .run()?;
    }
    find().context("Chromium is not on PATH: install it, or set CHROME to its absolute path")
}

/// Resolves a program name. An absolute path resolves to itself if it exists.
fn on_path(program: &str) -> Option<PathBuf> {
    let names = [program, &format!("{program}{}", env::consts::EXE_SUFFIX)];
    env::split_paths(&env::var_os("PATH")?)
        .flat_map(|directory| names.map(|name| directory.join(name)))
        .find(|path| path.is_file())
}

fn is_root() -> bool {
    let user = command("id").arg("-u").read();
    user.is_ok_and(|id| id.trim() == "0")
}

/// Chromium without a user interface of its own, which needs less CPU for each test. Debian's package has the same name.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

const BROWSERS: [&str; 6] = [
    HEADLESS_SHELL,
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];
