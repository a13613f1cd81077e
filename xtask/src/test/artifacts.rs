//! What several stages need. Each artifact is made at most once, when a check first asks for it.

use std::sync::OnceLock;

use anyhow::{Result, anyhow};

use super::package::Installed;
use crate::build::{self, MODULES, Profile};

pub struct Artifacts {
    profile: Profile,
    built: OnceLock<Result<()>>,
    installed: OnceLock<Result<Installed>>,
}

impl Artifacts {
    pub fn new(profile: Profile) -> Self {
        Self { profile, built: OnceLock::new(), installed: OnceLock::new() }
    }

    /// Builds the page and the package.
    pub fn build(&self) -> Result<()> {
        let build = || {
            build::run(self.profile, None)?;
            if self.profile == Profile::Release {
                print!("{}", build::sizes()?);
            }
            Ok(())
        };
        once(&self.built, build).copied()
    }

    /// Builds without showing the compiler's progress. After a failure, [`Self::build`] compiles again and shows the errors.
    pub fn build_in_background(&self) {
        let compiled = build::cargo_wasm("build", &MODULES, self.profile)
            .and_then(|mut cargo| Ok(cargo.output()?.status));
        if compiled.is_ok_and(|status| status.success()) {
            // The result is kept for the checks that need the build.
            _ = self.build();
        }
    }

    /// Packs the build, and installs it in a temporary project.
    pub fn install(&self) -> Result<&Installed> {
        self.build()?;
        once(&self.installed, Installed::new)
    }
}

fn once<T>(cell: &OnceLock<Result<T>>, make: impl FnOnce() -> Result<T>) -> Result<&T> {
    let result = cell.get_or_init(make).as_ref();
    result.map_err(|error| anyhow!("{error:#}"))
}
