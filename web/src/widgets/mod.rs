//! Components and helpers that several views use.

pub mod answer;
pub mod callback;
pub mod choice;
pub mod fields;
pub mod figure;
pub mod focus;
pub mod fold;
pub mod listing;
pub mod menu;
pub mod panel;
pub mod report;
pub mod rows;
pub mod same;
pub mod size;
pub mod steps;
pub mod summary;
pub mod tabs;
pub mod ticket;
pub mod ui;
