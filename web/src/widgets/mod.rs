//! Components and helpers that several views use.

pub mod callback;
pub mod chart;
pub mod choice;
pub mod fold;
pub mod menu;
pub mod panel;
pub mod rows;
pub mod same;
pub mod tabs;
pub mod ui;
