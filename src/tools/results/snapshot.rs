//! A snapshot that has been read, and can be asked many questions.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use orrery_analysis::evidence;
use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::Ignore;
use orrery_analysis::redact::Redaction;
use orrery_analysis::tables::Explainer;
use orrery_analysis::volume::assignment_of;
use orrery_analysis::volume::report::{LazyReport, Options};
use orrery_input::InputError;
use orrery_input::copy::Extras;
use orrery_input::tables::{TableError, Tables};
use orrery_input::volume::{File, Volume};
use orrery_model::base::messages::Locale;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::protocol::version::Version;

use crate::Error;

/// One cluster at one time: a kaas volume, or the tables of Kafka's admin tools. A clone shares the content.
#[derive(Clone)]
pub struct Snapshot(Rc<Shared>);

struct Shared {
    contents: Contents,
    extras: Extras,
    /// The last analysis that an explanation has needed.
    analyzed: RefCell<Option<(Options, Rc<LazyReport>)>>,
    redaction: OnceCell<Redaction>,
    /// Without and with pseudonyms.
    explainers: [OnceCell<Explainer>; 2],
}

impl Snapshot {
    /// Reads the bytes of one file: an archive of `kaas-orrery copy` or of a volume, an `assignment.json`, or Kafka's tables.
    /// `name` is the name of that file.
    ///
    /// # Errors
    /// The bytes are none of these.
    pub fn open(bytes: &[u8], name: &str) -> Result<Self, Error> {
        let unread = |error: InputError| Error::of("")(error.message(name));
        let opened = orrery_input::open(bytes, name).map_err(unread)?;
        if opened.is_tables(name) {
            return Self::of_tables(Tables::read_copy(
                &opened.into_tables(name).map_err(Error::of(""))?,
            ));
        }
        Self::of_files(opened.into_files(name, Locale::English).map_err(unread)?)
    }

    /// Reads the files of a folder. Their content decides which system it is.
    ///
    /// # Errors
    /// They are tables of which none can be read, or a snapshot in a later format.
    pub fn of_files(files: Vec<File>) -> Result<Self, Error> {
        if let Some(tables) = Tables::find_copy(&files) {
            return Self::of_tables(tables);
        }
        let mut reader = orrery_input::volume::Reader::default();
        files.into_iter().for_each(|file| reader.add(file));
        reader.require_known_format().map_err(Error::of(""))?;
        Ok(Self::of_volume(reader.finish_copy(Locale::English)))
    }

    /// For a front end that reads the files itself.
    #[must_use]
    pub fn of_volume((volume, extras): (Volume, Extras)) -> Self {
        Self::new(Contents::Volume(volume.into()), extras)
    }

    /// For a front end that reads the files itself.
    ///
    /// # Errors
    /// That of the reader.
    pub fn of_tables(read: Result<(Tables, Extras), TableError>) -> Result<Self, Error> {
        let (tables, extras) = read.map_err(|error| Error {
            file: Some(error.at.file.to_string()),
            ..Error::of("tables")(error)
        })?;
        Ok(Self::new(Contents::Tables(tables.into()), extras))
    }

    /// Takes this release of kaas for the brokers whose images do not name one. Kafka's tables stay as they are.
    #[must_use]
    pub fn in_version(&self, version: Version) -> Self {
        match self.contents() {
            Contents::Volume(volume) => Self::of_volume(volume.in_version(self.extras(), version)),
            Contents::Tables(_) => self.clone(),
        }
    }

    /// For a front end that shares the contents.
    #[doc(hidden)]
    #[must_use]
    pub fn new(contents: Contents, extras: Extras) -> Self {
        Self(Rc::new(Shared {
            contents,
            extras,
            analyzed: RefCell::default(),
            redaction: OnceCell::new(),
            explainers: Default::default(),
        }))
    }

    /// The volume or the tables.
    #[must_use]
    pub fn contents(&self) -> &Contents {
        &self.0.contents
    }

    /// What the manifest says.
    #[must_use]
    pub fn extras(&self) -> &Extras {
        &self.0.extras
    }

    /// The snapshot as the detectors take it.
    #[must_use]
    pub fn evidence(&self) -> evidence::Snapshot<'_> {
        match self.contents() {
            Contents::Volume(volume) => evidence::Snapshot::of_volume(volume, self.extras()),
            Contents::Tables(tables) => evidence::Snapshot::of_tables(tables, self.extras()),
        }
    }

    /// The time of the snapshot is the default of `now`.
    pub(crate) fn completed(&self, options: Options) -> Options {
        Options { now: options.now.or(self.extras().time), ..options }
    }

    pub(crate) fn redaction(&self, volume: &Volume) -> &Redaction {
        self.0.redaction.get_or_init(|| Redaction::of(&[volume]))
    }

    pub(crate) fn explainer(&self, tables: &Tables, redact: bool) -> &Explainer {
        let [plain, redacted] = &self.0.explainers;
        match redact {
            true => redacted.get_or_init(|| Explainer::redacted(tables, self.extras())),
            false => plain.get_or_init(|| Explainer::new(tables, self.extras())),
        }
    }

    /// The analysis of its volume, without exemptions.
    pub(crate) fn analyzed(&self, volume: &Volume, options: Options) -> Rc<LazyReport> {
        let mut last = self.0.analyzed.borrow_mut();
        last.take_if(|(former, _)| *former != options);
        let analyze = || {
            LazyReport::of_copy(
                volume,
                self.extras(),
                self.completed(options),
                &mut Ignore::default(),
            )
        };
        last.get_or_insert_with(|| (options, analyze().into())).1.clone()
    }
}

/// The assignment, or the reason why brokers reject it as an error in this argument.
pub(crate) fn accepted(volume: &Volume, argument: &'static str) -> Result<Arc<Assignment>, Error> {
    let file = volume.assignment_path();
    let accepted =
        assignment_of(volume).map_err(|cause| Error { argument, file: Some(file), cause })?;
    Ok(accepted.assignment.clone())
}
