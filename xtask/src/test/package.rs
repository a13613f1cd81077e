//! Checks of the npm package as users receive it: packed, then installed outside the checkout.

use std::{
    env, fs,
    path::PathBuf,
    process::{self, Command},
};

use anyhow::{Context as _, Result};

use crate::{
    command::{Run as _, command, node_tool, npm},
    workspace::root,
};

type Check = fn(&Installed) -> Result<()>;

/// The checks of the `package` stage that use the tarball.
pub const CHECKS: [(&str, Check); 5] = [
    ("package: import and require", Installed::load),
    ("package: types", |package| node_tool("tsc").arg("--project").arg(&package.project).run()),
    ("package: publint", |package| {
        node_tool("publint").arg(&package.tarball).arg("--strict").run()
    }),
    ("package: are the types wrong", |package| {
        node_tool("attw").arg(&package.tarball).arg("--profile=esm-only").run()
    }),
    ("package: publish, dry run", |_| {
        npm("publish").args(["--dry-run", "--offline"]).current_dir(root().join("npm")).run()
    }),
];

/// A temporary project with the tarball installed and a copy of `tests/package`. Removed on drop.
pub struct Installed {
    project: PathBuf,
    tarball: PathBuf,
}

impl Installed {
    /// Packs and installs the current build.
    pub fn new() -> Result<Self> {
        let packed = root().join("target/package");
        fs::create_dir_all(&packed)?;
        let name = npm("pack")
            .args(["--loglevel=warn", "--pack-destination"])
            .arg(&packed)
            .current_dir(root().join("npm"))
            .read()?;

        let project = env::temp_dir().join(format!("kaas-orrery-installed-{}", process::id()));
        fs::create_dir(&project).with_context(|| format!("cannot create {}", project.display()))?;
        let tarball = packed.join(name.trim());
        let installed = Self { project, tarball };
        fs::write(installed.project.join("package.json"), "{}")?;
        npm("install")
            .args(["--offline", "--ignore-scripts"])
            .arg(&installed.tarball)
            .current_dir(&installed.project)
            .run()?;
        for entry in fs::read_dir(root().join("tests/package"))? {
            let entry = entry?;
            fs::copy(entry.path(), installed.project.join(entry.file_name()))
                .with_context(|| format!("cannot copy {}", entry.path().display()))?;
        }
        Ok(installed)
    }

    /// A command for Node in which the tests of `tests/node` use this installation.
    pub fn node(&self) -> Command {
        let mut node = command("node");
        node.arg("--import=./tests/support/node/installed.mjs");
        node.env("ORRERY_PACKAGE", &self.project);
        // Node would parse these certificates at each of its many starts, and no test uses TLS.
        node.env_remove("NODE_EXTRA_CA_CERTS");
        node
    }

    fn load(&self) -> Result<()> {
        for script in ["esm.mjs", "cjs.cjs"] {
            command("node").arg(script).current_dir(&self.project).run()?;
        }
        Ok(())
    }
}

impl Drop for Installed {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.project);
    }
}
