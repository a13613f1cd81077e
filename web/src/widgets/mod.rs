//! Components and helpers that several views use.

pub mod chart;
pub mod choice;
pub mod menu;
pub mod rows;
pub mod same;
pub mod ui;
