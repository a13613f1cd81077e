//! WebAssembly bindings of the npm package. Each one parses its arguments, calls the core and
//! serializes the result.
//!
//! These exports are internal. The public API is in `npm/lib`, where arguments.js checks argument
//! types and error.js turns what is thrown here into an `OrreryError`.

mod assignors;
mod cluster;
mod content;
mod deployment;
mod diagnose;
mod diff;
mod drill;
mod explorer;
mod figure;
mod group;
mod guard;
mod impact;
mod input;
mod localize;
mod names;
mod output;
mod plan;
mod policy;
mod progress;
mod recompute;
mod report;
mod review;
mod rules;
mod scenarios;
mod snapshot;
mod tables;
mod vocabulary;

use orrery_shared::{convert, error, events, files, memory, messages};
