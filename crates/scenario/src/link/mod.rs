//! A run as text: in a file, in a link, and as an address that people can read.
//!
//! A link is `#v2.` and a text, compressed by zlib and written as base64url. The text is the run
//! file, which names a library scenario by ID and revision, and then the outcome. It is read as
//! strictly as a file: the first error is reported, and nothing is opened. Links of every earlier
//! version open too: see `docs/compatibility.md`. A `#v3.` link holds the file of a course instead,
//! and a `#v4.` link a run in which the learner has named a drill's cause.

mod address;
mod error;
mod file;
mod hand_in;
mod outcome;
mod query;
mod world;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use sim::Millis;

use crate::file::{Scenario, Text};
use crate::migration;
use crate::run::Run;
use crate::run::record::Record;
pub use error::LinkError;
pub use file::moment;
pub use hand_in::{HandIn, learner_name};
pub use outcome::RecordedOutcome;
pub use query::QueryError;

/// The version of the links to runs that are written.
const VERSION: u64 = 2;
const COURSE_VERSION: u64 = 3;
/// The version of the links to runs that name a cause, so that a program which cannot read that
/// input asks for a newer one. The next format of any kind is 5.
const CAUSE_VERSION: u64 = 4;
/// The longest link that is read, in characters: browsers take more, but e-mail does not.
pub const MAX_LINK_CHARS: usize = 131_072;
/// The longest text that a link may hold, in bytes. Some kilobytes could stand for gigabytes.
pub const MAX_LINK_TEXT_BYTES: usize = 1 << 20;
/// The level of compression, of 10.
const LEVEL: u8 = 9;
pub const MOST_WORLDS: usize = 4;

/// A run as it is kept and shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    pub scenario: Scenario,
    pub record: Record,
    /// The moment that was looked at; `None` for the newest.
    pub looked_at: Option<Millis>,
}

impl Saved {
    /// A scenario at its beginning, under the releases that it contrasts.
    pub fn opening(scenario: Scenario) -> Saved {
        let warm_up = |_| crate::Input { at: Millis::ZERO, action: crate::RunInput::StartStep(0) };
        let record = Record {
            scenario: scenario.id.clone(),
            seed: scenario.seed,
            worlds: scenario.releases.iter().map(|one| (Some(*one), one.knobs())).collect(),
            inputs: Vec::from_iter(scenario.warm_up().map(warm_up)),
            until: scenario.opens_at(),
        };
        Saved { scenario, record, looked_at: None }
    }

    /// A scenario where its exercise begins, in the release of the exercise.
    pub fn task(scenario: Scenario) -> Saved {
        let run = Run::at_task(scenario.clone());
        Saved { scenario, record: run.record().clone(), looked_at: None }
    }

    /// The link without an outcome, from `v2.` on: what follows the `#` of an address. It may be
    /// too long to open; users get [`Saved::share_link`].
    pub fn link(&self) -> String {
        encode(&self.short_file())
    }

    /// The link to hand out. It carries the outcome if `run` stands at the end of this record.
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn share_link(&self, run: &Run) -> Result<String, LinkError> {
        Opened::checked(encode(&(self.short_file() + &outcome::write(run, &self.record))))
    }

    /// Whether a text is a link of some version, right or wrong: the fragment of an address can be
    /// something else.
    pub fn is_link(text: &str) -> bool {
        address::link(text).is_some()
    }

    /// The run of [`Opened::from_link`], without notices.
    ///
    /// # Errors
    /// The first thing that is wrong. Nothing is opened then.
    pub fn from_link(text: &str) -> Result<Saved, LinkError> {
        Opened::from_link(text).map(|opened| opened.saved)
    }
}

/// A run that was read from a link, an address or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opened {
    pub saved: Saved,
    /// Sentences to show to the user: an old format, a replaced release, an earlier revision.
    pub notices: Vec<Text>,
    /// The outcome to compare with once the run is replayed.
    pub outcome: Option<RecordedOutcome>,
    /// The learner's statement, if the run was handed in as an answer.
    pub hand_in: HandIn,
}

impl From<Saved> for Opened {
    fn from(saved: Saved) -> Opened {
        Opened { saved, notices: Vec::new(), outcome: None, hand_in: HandIn::default() }
    }
}

impl Opened {
    fn checked(link: String) -> Result<String, LinkError> {
        match Opened::from_link(&link) {
            Ok(_) => Ok(link),
            Err(LinkError::TooLong) => Err(LinkError::TooLargeToShare),
            Err(error) => Err(error),
        }
    }

    /// Reads a link, with or without the address before its `#`.
    ///
    /// # Errors
    /// The first thing that is wrong. Nothing is opened then.
    pub fn from_link(text: &str) -> Result<Opened, LinkError> {
        let text = decode(text)?;
        let parts = text.rsplit_once(outcome::SEPARATOR);
        let file = parts.map_or(text.as_str(), |(file, _)| file);
        let mut opened = Opened::from_file("link", file).map_err(LinkError::File)?;
        if let Some((_, outcome)) = parts {
            let outcome = RecordedOutcome::read(outcome, &opened.saved.record);
            opened.outcome = Some(outcome.ok_or(LinkError::Damaged)?);
        }
        Ok(opened)
    }

    /// Reads pasted text that is a link or a short address. `None` if it is neither.
    pub fn from_address(text: &str) -> Option<Result<Opened, Text>> {
        // A scenario file may mention an address in a comment or a text.
        let mut lines = text.trim_start_matches('\u{feff}').lines();
        if lines.any(|line| line.split_whitespace().next() == Some("scenario")) {
            return None;
        }
        if Saved::is_link(text) {
            return Some(Opened::from_link(text).map_err(|error| error.text()));
        }
        let (_, query) = text.split_once('?')?;
        Opened::from_query(query).map_err(|error| error.text()).transpose()
    }
}

/// The link that holds a scenario file as it is written, with its `vary` lines.
///
/// # Errors
/// If the link could not be opened again.
pub fn link_of_file(text: &str) -> Result<String, LinkError> {
    Opened::checked(encode(text))
}

/// The text of the file in a link.
///
/// # Errors
/// If the link is damaged, too long or of a later version.
pub fn file_in_link(link: &str) -> Result<String, LinkError> {
    decode(link)
}

/// The link that holds the file of a course; `None` if that is too large.
pub fn link_of_course(text: &str) -> Option<String> {
    let link = pack(COURSE_VERSION, text);
    (link.len() <= MAX_LINK_CHARS && text.len() <= MAX_LINK_TEXT_BYTES).then_some(link)
}

/// The file in the link of a course, or why it is not whole. `None` for any other text.
pub fn course_in_link(link: &str) -> Option<Result<String, LinkError>> {
    let (version, code) = address::link(link)?;
    (version == COURSE_VERSION).then(|| unpack(version, &code))
}

fn encode(text: &str) -> String {
    pack(if file::names_cause(text) { CAUSE_VERSION } else { VERSION }, text)
}

fn pack(version: u64, text: &str) -> String {
    let packed = compress_to_vec_zlib(text.as_bytes(), LEVEL);
    format!("v{version}.{}", URL_SAFE_NO_PAD.encode(packed))
}

/// The text in the link of a run.
fn decode(link: &str) -> Result<String, LinkError> {
    let (version, code) = address::link(link).ok_or(LinkError::NotALink)?;
    match version {
        0 => Err(LinkError::NotALink),
        1..=VERSION | CAUSE_VERSION => unpack(version, &code),
        COURSE_VERSION => Err(LinkError::Course),
        _ => Err(LinkError::Newer(version)),
    }
}

fn unpack(version: u64, code: &str) -> Result<String, LinkError> {
    if MAX_LINK_CHARS < "v2.".len() + code.len() {
        return Err(LinkError::TooLong);
    }
    let packed = URL_SAFE_NO_PAD.decode(code).map_err(|_| LinkError::Damaged)?;
    match decompress_to_vec_zlib_with_limit(&packed, MAX_LINK_TEXT_BYTES) {
        Ok(text) => String::from_utf8(text).map_err(|_| LinkError::Damaged),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(LinkError::TooLong),
        // Two formats say `v1.`. Each has a checksum, which tells them apart.
        Err(_) if version == 1 => migration::unpack(&packed).ok_or(LinkError::Damaged),
        Err(_) => Err(LinkError::Damaged),
    }
}

#[cfg(test)]
mod tests;
