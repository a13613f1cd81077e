//! Opens a counterexample or a claim's evidence as a document, and remembers which design is the user's.

use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_scenario as scenario;
use orrery_scenario::{ParseOptions, with_design};
use orrery_session::VERSION;

use crate::app::Open;
use crate::app::document::Document;
use crate::app::route::{Navigation, Options, Route, View};

/// The option with the design of the case that is open.
const CASE: &str = "case";
/// The option with the user's design at that time.
const DESIGN: &str = "design";

#[derive(Clone)]
pub struct Case {
    /// The text of a scenario.
    pub text: String,
    /// Rules that replace the scenario's.
    pub rules: Option<Rules>,
}

impl Case {
    /// It is shown in the Cluster view, with the brokers' memory.
    pub fn open(&self, options: &Options, chosen: Rules) -> Result<Open, String> {
        let file = scenario::read_json(&self.text).map_err(|error| error.to_string())?;
        let file = (self.rules.into_iter()).fold(file, with_design);
        let scenario =
            scenario::checked(&file, ParseOptions::default()).map_err(|error| error.to_string())?;
        let document = Document::of_scenario(&scenario.with_expected_groups())?;
        let is_other = document.design() != chosen;
        let option = |name, design| {
            Navigation::SetOption(View::Verify, name, is_other.then(|| written(design)))
        };
        let navigations = [
            Navigation::Options(View::Verify, options.clone()),
            option(CASE, document.design()),
            option(DESIGN, chosen),
            Navigation::SetOption(View::Cluster, "memory", Some("1".to_owned())),
        ];
        let route = (navigations.into_iter()).fold(Route::default(), |route, own| route.after(own));
        Ok(Open { document, route })
    }
}

/// The user's design. It is the document's, unless that is a case whose design the user has not changed.
pub fn chosen_design(of_document: Rules, options: &Options) -> Rules {
    let read = |name| {
        let changes = options.get(name)?.split(',').filter_map(|own| own.split_once(':'));
        let mut design = Rules::of(Version::UNNAMED);
        for (rule, variant) in changes {
            match rule {
                VERSION => design.version = variant.parse().ok()?,
                _ => design.set(rule, variant)?,
            }
        }
        Some(design)
    };
    let chosen = read(DESIGN).filter(|_| read(CASE) == Some(of_document));
    chosen.unwrap_or(of_document)
}

fn written(design: Rules) -> String {
    let changes = design.changes().map(|(rule, variant)| format!(",{rule}:{variant}"));
    format!("{VERSION}:{}{}", design.version.as_str(), String::from_iter(changes))
}
