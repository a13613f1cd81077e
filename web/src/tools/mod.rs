//! The views on the tools: Diagnose, Plan, Learn, Verify, the design review and slides.
//!
//! The shell and the Cluster view use nothing of these or of the tools' crates but the names below.

mod design;
mod diagnose;
mod evidence;
mod learn;
mod loss;
mod open;
mod picture;
mod plan;
mod present;
mod replay;
mod verify;

pub use orrery_analysis::volume::{Problem, Severity, lint};
pub use orrery_content::{BuiltIn, DrillStatus, LabDrill, TOUR};
pub use orrery_input::Steps;
pub use orrery_input::copy::shared;
pub use orrery_input::detect::may_belong_to_volume;
pub use orrery_input::volume::{File, FileView};
pub use orrery_pictures::walkthrough::{ShownStep, export};
pub use orrery_review::{Entry, Script};
pub use orrery_snapshot::session_of_tables;

pub use self::design::{DesignView, PresentReview, demonstration, quoted_labels};
pub use self::diagnose::logs::LogReport;
pub use self::diagnose::pair::PairView;
pub use self::diagnose::{DiagnoseView, Marked, Verdict};
pub use self::evidence::copy::OpenedCopy;
pub use self::evidence::logs::{Logs, OPTION as LOGS_OPTION};
pub use self::evidence::tables::{OpenedTables, open as open_tables};
pub use self::evidence::volume::OpenedVolume;
pub use self::learn::LearnView;
pub use self::loss::{LossLink, erasure_link};
pub use self::open::input::Input;
pub use self::open::{load_items, load_text, open_volume};
pub use self::plan::{PlanView, Report as PlanReport, export as export_plan};
pub use self::present::{PresentBuiltIn, Presenter, start as start_presenting};
pub use self::verify::{PresentGuarantees, VerifyView, chosen_design};
