//! Saves and opens a run as text, in three forms: a *run file* (`file`), a compressed *link* (this
//! module), and a readable *short address* such as `?incident=tikv-18440&at=221500` (`query`).
//! [`SavedRun`] is the run to write; [`OpenedRun`] is a run that was read, with notices for the
//! user. Start reading at `file`.
//!
//! A link is `#v2.` followed by a text that is compressed with zlib and encoded as base64url. The
//! text is the run file, which names a library scenario by ID and revision, followed by the run's
//! outcome. It is parsed as strictly as a file: after an error, nothing is opened. Links of all
//! earlier versions open too: see `docs/compatibility.md`. A `#v3.` link holds a course file
//! instead. A `#v4.` link holds a run in which the student has named a drill's cause, and a `#v5.`
//! link a run that says whether its exercise is open. A `#v6.` link also holds its sender's view
//! and waiting commands (`screen`). A `#v7.` link holds a file with `hide` in a `look` line, the
//! lines `sample` or `view rows`, the user's names (`file::names`), `lose machine of`, `deploy pd`,
//! or a drill that was dealt on a user's cluster.

mod address;
mod error;
mod file;
mod hand_in;
mod outcome;
mod query;
mod screen;
mod cluster_spec;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use sim::Millis;

use crate::bilingual::Text;
use crate::file::deal::DrillCluster;
use crate::file::names::{gives_names, uses_names};
use crate::file::variant::is_comment;
use crate::file::{Releases, Scenario, has_omissions, is_sample};
use crate::run::Run;
use crate::run::record::{ClusterConfig, RecordedInput, RunInput, RunRecord};
use crate::{deal, migration};
pub use error::LinkError;
pub use file::parse_moment;
pub use hand_in::{HandIn, normalize_student_name};
pub use outcome::RecordedOutcome;
pub use query::QueryError;
pub use screen::SavedScreen;

/// The version of links to runs that need no later one.
const VERSION: u64 = 2;
/// The version of links to courses.
const COURSE_VERSION: u64 = 3;
/// The version of links to runs that name a cause, so that an older program, which cannot parse
/// that input, asks for an update.
const CAUSE_VERSION: u64 = 4;
/// The version of links to runs that say whether their exercise is open.
const EXERCISE_VERSION: u64 = 5;
/// The version of links with a [`SavedScreen`].
const SCREEN_VERSION: u64 = 6;
/// The version of links with the words that 0.16.0 has added, which this module's comment lists.
/// The next format of any kind is 8.
const VERSION_7: u64 = 7;
/// The maximum length of a link. Browsers accept longer ones, but e-mail does not.
pub const MAX_LINK_CHARS: usize = 131_072;
/// The maximum size of a link's decompressed text. A few kilobytes could expand to gigabytes.
pub const MAX_LINK_TEXT_BYTES: usize = 1 << 20;
/// On miniz's scale of 0 to 10.
const COMPRESSION_LEVEL: u8 = 9;
/// The maximum number of clusters that a run compares.
pub const MAX_CLUSTERS: usize = 4;

/// A run in the form in which it is stored and shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    pub scenario: Scenario,
    pub record: RunRecord,
    /// The moment that was on the screen; `None` for the end of the run.
    pub viewed_at: Option<Millis>,
}

impl SavedRun {
    /// A new run at the scenario's opening moment, with one cluster for each of its releases.
    pub fn at_start(scenario: Scenario) -> SavedRun {
        let mut inputs = Vec::new();
        if scenario.warm_up_end().is_some() {
            // The warm-up is the first step, and plays without being asked for.
            inputs.push(RecordedInput { at: Millis::ZERO, action: RunInput::StartStep(0) });
        }
        let record = RunRecord {
            scenario_id: scenario.id.clone(),
            seed: scenario.seed,
            clusters: scenario.releases.into_iter().map(ClusterConfig::from_release).collect(),
            inputs,
            until: scenario.opens_at(),
            exercise: None,
        };
        SavedRun { scenario, record, viewed_at: None }
    }

    /// A run at the start of the scenario's exercise, in the exercise's release.
    pub fn at_exercise_start(scenario: Scenario) -> SavedRun {
        let run = Run::at_exercise_start(scenario.clone());
        SavedRun { scenario, record: run.record().clone(), viewed_at: None }
    }

    /// The cluster for drills, in the release with which the run's first cluster began. `None` if
    /// its nodes have no host names.
    pub fn drill_cluster(&self) -> Option<DrillCluster> {
        let mut scenario = self.scenario.clone();
        if let Some(ClusterConfig { release: Some(release), version, .. }) =
            self.record.clusters.first()
        {
            scenario.releases = Releases::one(*release);
            if let Some(version) = version {
                scenario.versions = vec![*version];
            }
        }
        DrillCluster::from_scenario(&scenario)
    }

    /// The link without an outcome, starting at `v2.`: the fragment of a URL. It may be too long
    /// to open, so users get [`SavedRun::share_link`].
    pub fn to_link(&self) -> String {
        encode_run_link(&self.to_short_file())
    }

    /// The link to hand out, in the default view. See [`SavedScreen::to_link`].
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn share_link(&self, run: &Run) -> Result<String, LinkError> {
        SavedScreen::default().to_link(self, run)
    }

    /// Whether `text` looks like a link of any version, valid or not. A URL's fragment can also be
    /// something else.
    pub fn is_link(text: &str) -> bool {
        address::find_link(text).is_some()
    }

    /// Like [`OpenedRun::from_link`], but returns only the run.
    ///
    /// # Errors
    /// The first error in the link.
    pub fn from_link(text: &str) -> Result<SavedRun, LinkError> {
        OpenedRun::from_link(text).map(|opened| opened.saved)
    }
}

/// A run that was read from a link, an address or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenedRun {
    pub saved: SavedRun,
    /// Sentences about what had to be converted: an old format, or a replaced release.
    pub conversion_notices: Vec<Text>,
    /// Tells the user that the run uses an earlier revision of a library scenario.
    pub revision_notice: Option<Text>,
    /// The outcome to compare with once the run is replayed.
    pub outcome: Option<RecordedOutcome>,
    /// The student's statement, if the run was handed in as an answer.
    pub hand_in: HandIn,
    pub screen: SavedScreen,
}

impl From<SavedRun> for OpenedRun {
    fn from(saved: SavedRun) -> OpenedRun {
        OpenedRun {
            saved,
            conversion_notices: Vec::new(),
            revision_notice: None,
            outcome: None,
            hand_in: HandIn::default(),
            screen: SavedScreen::default(),
        }
    }
}

impl OpenedRun {
    /// All sentences to show to the user who has opened the run.
    pub fn notices(&self) -> Vec<Text> {
        let mut notices = self.conversion_notices.clone();
        notices.extend(self.revision_notice.clone());
        notices.extend(self.saved.scenario.dial_mistake.as_ref().map(|mistake| mistake.notice()));
        notices
    }

    /// Returns a newly encoded link if it can be opened again.
    fn validate_link(link: String) -> Result<String, LinkError> {
        match OpenedRun::from_link(&link) {
            Ok(_) => Ok(link),
            Err(LinkError::TooLong) => Err(LinkError::TooLargeToShare),
            Err(error) => Err(error),
        }
    }

    /// Parses a link, with or without the URL before its `#`.
    ///
    /// # Errors
    /// The first error in the link.
    pub fn from_link(text: &str) -> Result<OpenedRun, LinkError> {
        let text = decode_run_link(text)?;
        // The run's outcome, if the link has one, follows the run file.
        let (file, outcome) = match text.rsplit_once(outcome::SEPARATOR) {
            Some((file, outcome)) => (file, Some(outcome)),
            None => (text.as_str(), None),
        };
        let mut opened = OpenedRun::from_file("link", file).map_err(LinkError::File)?;
        if let Some(outcome) = outcome {
            let outcome = RecordedOutcome::parse(outcome, &opened.saved.record);
            opened.outcome = Some(outcome.ok_or(LinkError::Damaged)?);
        }
        Ok(opened)
    }

    /// Opens pasted text that is a link or a short address. `None` if it is neither; an error is
    /// the message for the user.
    pub fn from_address(text: &str) -> Option<Result<OpenedRun, Text>> {
        // A scenario file is not an address, although it may mention one in a comment or a text.
        let mut lines = text.lines();
        if lines.any(|line| line.split_whitespace().next() == Some("scenario")) {
            return None;
        }

        if SavedRun::is_link(text) {
            return Some(OpenedRun::from_link(text).map_err(|error| error.text()));
        }
        // A short address is the query of a URL.
        let (_, query) = text.split_once('?')?;
        OpenedRun::from_query(query).map_err(|error| error.text()).transpose()
    }
}

/// Encodes a scenario file as a link, as it is written, so that it keeps its `vary` lines.
///
/// # Errors
/// If the link could not be opened again.
pub fn file_to_link(text: &str) -> Result<String, LinkError> {
    // A printed scenario has IDs in its steps, so only a verbatim one can have names there.
    let has_names = SavedRun::from_file("", text).is_ok_and(|saved| uses_names(&saved.scenario));
    let link = if has_names { compress_to_link(VERSION_7, text) } else { encode_run_link(text) };
    OpenedRun::validate_link(link)
}

/// The text of the file in a link.
///
/// # Errors
/// If the link is damaged, too long or of a later version.
pub fn file_from_link(link: &str) -> Result<String, LinkError> {
    decode_run_link(link)
}

/// Encodes a course file as a link; `None` if it is too large.
pub fn course_to_link(text: &str) -> Option<String> {
    let link = compress_to_link(COURSE_VERSION, text);
    (link.len() <= MAX_LINK_CHARS && text.len() <= MAX_LINK_TEXT_BYTES).then_some(link)
}

/// Decodes the course file in a link. `None` if `link` is not a link to a course.
pub fn course_from_link(link: &str) -> Option<Result<String, LinkError>> {
    let (version, code) = address::find_link(link)?;
    (version == COURSE_VERSION).then(|| decompress_link(version, &code))
}

/// Encodes a run file as a link, with the oldest version that can hold it.
fn encode_run_link(text: &str) -> String {
    let needs_version_7 = has_omissions(text)
        || is_sample(text)
        || gives_names(text)
        || deal::is_file(text)
        || file::has_message_rows(text)
        || file::has_version_7_command(text);
    let version = if needs_version_7 {
        VERSION_7
    } else if file::has_screen(text) {
        SCREEN_VERSION
    } else if file::states_exercise(text) {
        EXERCISE_VERSION
    } else if file::names_cause(text) {
        CAUSE_VERSION
    } else {
        VERSION
    };
    compress_to_link(version, text)
}

/// A scenario, run or course file as a link holds it. Comments are the author's private notes, so
/// they stay out. Their lines are left empty, and the others keep their numbers.
pub fn without_comments(text: &str) -> String {
    let lines = text.split('\n').map(|line| if is_comment(line) { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// Compresses and encodes `text` without its comments, and prefixes the version.
fn compress_to_link(version: u64, text: &str) -> String {
    let packed = compress_to_vec_zlib(without_comments(text).as_bytes(), COMPRESSION_LEVEL);
    format!("v{version}.{}", URL_SAFE_NO_PAD.encode(packed))
}

/// Checks that the link's version is one of a run, and decodes its text.
fn decode_run_link(link: &str) -> Result<String, LinkError> {
    let (version, code) = address::find_link(link).ok_or(LinkError::NotALink)?;
    match version {
        // Versions start at 1.
        0 => Err(LinkError::NotALink),
        1..=VERSION | CAUSE_VERSION | EXERCISE_VERSION | SCREEN_VERSION | VERSION_7 => {
            decompress_link(version, &code)
        }
        COURSE_VERSION => Err(LinkError::Course),
        _ => Err(LinkError::Newer(version)),
    }
}

/// Decodes and decompresses `code`, the part of a link after its version, within the size limits.
fn decompress_link(version: u64, code: &str) -> Result<String, LinkError> {
    // The limit applies to the whole link, including a version prefix of this length.
    if "v2.".len() + code.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong);
    }
    let packed = URL_SAFE_NO_PAD.decode(code).map_err(|_| LinkError::Damaged)?;
    match decompress_to_vec_zlib_with_limit(&packed, MAX_LINK_TEXT_BYTES) {
        Ok(text) => String::from_utf8(text).map_err(|_| LinkError::Damaged),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(LinkError::TooLong),
        // An old binary format also has the prefix `v1.`, so try that if the data is not zlib. Each
        // format has a checksum, so neither is mistaken for the other.
        Err(_) if version == 1 => migration::decode_packed_link(&packed).ok_or(LinkError::Damaged),
        Err(_) => Err(LinkError::Damaged),
    }
}

#[cfg(test)]
mod tests;
