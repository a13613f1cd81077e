//! The simulation engine.

pub mod session;
