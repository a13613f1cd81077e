//! Apache Kafka's admin tables that the user opened, and their analysis.

use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::Ignore;
use orrery_analysis::overview::Overview;
use orrery_analysis::tables::{Analysis, Report};
use orrery_analysis::volume::File;
use orrery_input::copy::{Extras, outer_path};
use orrery_input::tables::Tables;
use orrery_results::Snapshot;
use orrery_snapshot::TABLE_CONSUMERS_MAX;
use std::rc::Rc;

use crate::app::Open;
use crate::app::messages::{keys, say, tell};
use crate::tools::evidence::copy::OpenedCopy;
use crate::widgets::same::Same;

/// The name of pasted tables. Those that are added later have a number after it.
pub const PASTED_FILE: &str = "pasted-tables.txt";

pub struct OpenedTables {
    pub snapshot: Snapshot,
    pub tables: Rc<Tables>,
    pub extras: Extras,
    pub report: Report,
    /// That of `analyze`.
    pub result: Same<orrery::Report>,
    pub overview: Same<Overview>,
}

impl OpenedTables {
    /// Reads files that must all be tables.
    pub fn read(files: &[File]) -> Result<Same<Self>, String> {
        Tables::read_copy(files).map(Self::new).map_err(|error| tell(&error.message()))
    }

    /// Reads the tables among the files, if there are any.
    pub fn find(files: &[File]) -> Result<Option<Same<Self>>, String> {
        let tables = Tables::find_copy(files).transpose();
        Ok(tables.map_err(|error| tell(&error.message()))?.map(Self::new))
    }

    /// Opens these tables together with further ones.
    pub fn with_files(&self, more: &[File]) -> Result<Open, String> {
        let mut files = self.tables.files.clone();
        for mut file in more.iter().cloned() {
            if file.path == PASTED_FILE {
                file.path = format!("{PASTED_FILE} {}", files.len() + 1);
            }
            files.push(file);
        }
        open(Self::read(&files)?)
    }

    /// What the Cluster view assumes about these tables.
    pub fn simulation_note(&self) -> String {
        let key = match self.tables.offsets_topic {
            Some(_) => keys::TABLES_SIMULATED,
            None => keys::TABLES_SIMULATED_REPLICAS,
        };
        say(key).count("limit", TABLE_CONSUMERS_MAX).text()
    }

    /// The files as arguments of a command.
    pub fn paths(&self) -> Vec<String> {
        let mut paths = self.report.files.clone();
        paths.retain(|path| !path.starts_with(PASTED_FILE));
        if paths.len() < self.report.files.len() {
            paths.push(PASTED_FILE.to_owned());
        }
        for path in &mut paths {
            path.truncate(outer_path(path).len());
        }
        paths.dedup();
        paths
    }

    fn new((tables, extras): (Tables, Extras)) -> Same<Self> {
        let tables = Rc::new(tables);
        let analysis = Analysis::of_copy(&tables, &extras, &mut Ignore::default());
        Same::new(Self {
            snapshot: Snapshot::new(Contents::Tables(tables.clone()), extras.clone()),
            overview: Same::new(Overview::of_tables(&analysis)),
            report: analysis.report.clone(),
            result: Same::new(orrery::Report::of_tables(
                &tables,
                &extras,
                analysis,
                &Default::default(),
            )),
            tables,
            extras,
        })
    }
}

/// Makes tables a document, shown in the Diagnose view.
pub fn open(tables: Same<OpenedTables>) -> Result<Open, String> {
    OpenedCopy::Tables(tables).open(None)
}
