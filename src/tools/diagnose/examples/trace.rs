//! Prints the class of each known line of some logs, its role, the rule that gave it that role, and its cause.
#![allow(clippy::disallowed_methods, reason = "it reads the files that it is given")]

use std::error::Error;
use std::{env, fs};

use orrery_diagnose::incident::Cause;
use orrery_diagnose::{Inputs, Options};
use orrery_model::base::cast::usize_of;

fn main() -> Result<(), Box<dyn Error>> {
    let mut inputs = Inputs::default();
    for path in env::args().skip(1) {
        let bytes = fs::read(&path).map_err(|error| format!("{path}: {error}"))?;
        inputs.add(&path, &bytes);
    }
    let report = inputs.report(Options::default());
    println!("{}", report.headline.text());
    for traced in inputs.trace() {
        let file = report.files.get(usize_of(traced.file));
        let place = format!("{}:{}", file.map_or("", |file| &file.name), traced.line);
        let class = traced.class.map_or("Setting".to_owned(), |class| format!("{class:?}"));
        let (role, rule) = (traced.role.message().text(), traced.rule.unwrap_or("-"));
        let cause = traced.cause.map_or("-", Cause::id);
        println!("{class:22} {role:12} {rule:26} {cause:23} {place}");
    }
    Ok(())
}
