//! A lesson with all its variants, and the variant that a student's name selects. A lesson is
//! either built in, or a *custom* lesson that a trainer wrote.

use scenario::deal::{self, CLUSTER_ID, DrillCluster};
use scenario::migration::with_former_releases;
use scenario::variant::{has_variants, split_mix64, with_variant};
use scenario::{
    HandIn, ParseError, SavedRun, Scenario, Text, library, normalize_student_name, revision,
};
use unicode_normalization::UnicodeNormalization;

/// The number of variants that names select. Variant 0 is for students without a name.
const NAMED_VARIANTS: u64 = 9_999;

/// The text of a valid scenario file. Unlike a [`Scenario`], it still has its `vary` lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    id: String,
    source: String,
    /// See [`Lesson::causes`].
    causes: Vec<&'static str>,
}

impl Lesson {
    fn new(id: &str, source: String) -> Lesson {
        Lesson { id: id.to_owned(), source, causes: Vec::new() }
    }

    /// A lesson, drill or incident of the library.
    pub fn built_in(id: &str) -> Option<Lesson> {
        Some(Lesson::new(id, library::source_text(id)?.to_owned()))
    }

    /// "Drills on this cluster", as a part of a course. It has no exercise of its own.
    pub fn from_drill_cluster(cluster: &DrillCluster) -> Lesson {
        Lesson::new(CLUSTER_ID, cluster.file().to_owned())
    }

    /// The cluster on which this part of a course deals drills; `None` for an ordinary lesson.
    pub fn drill_cluster(&self) -> Option<DrillCluster> {
        if self.id != CLUSTER_ID {
            return None;
        }
        DrillCluster::from_scenario(&self.scenario(0).ok()?)
    }

    /// The IDs of the drills that a course asks its students to pass on this lesson's cluster.
    /// Empty for an ordinary lesson, and for a cluster outside a course.
    pub fn causes(&self) -> &[&'static str] {
        &self.causes
    }

    pub(crate) fn with_causes(self, causes: Vec<&'static str>) -> Lesson {
        Lesson { causes, ..self }
    }

    /// The drill that was dealt as `scenario`; `None` for any other scenario.
    pub fn from_dealt(scenario: &Scenario) -> Option<Lesson> {
        Some(Lesson::new(&scenario.id, deal::print_file(scenario)?))
    }

    /// Parses a scenario file, or the scenario part of a run file.
    ///
    /// # Errors
    /// The first error, with its line and column.
    pub fn parse(text: &str) -> Result<Lesson, ParseError> {
        let Scenario { id, .. } =
            SavedRun::from_file("", text).map_err(|file| file.error)?.scenario;
        let scenario_lines = text.split_inclusive('\n').take_while(|line| line.trim_end() != "run");
        let source: String = scenario_lines.collect();

        // A single line refers to a scenario of the library.
        if source.trim().lines().count() == 1
            && let Some(built_in) = Lesson::built_in(&id)
        {
            return Ok(built_in);
        }
        Ok(Lesson::new(&id, source))
    }

    /// Parses a link to a lesson, or to a run of a lesson.
    ///
    /// # Errors
    /// The message that says why the link cannot be opened.
    pub fn from_link(link: &str) -> Result<Lesson, Text> {
        let saved = SavedRun::from_link(link).map_err(|error| error.text())?;
        let text = scenario::file_from_link(link).map_err(|error| error.text())?;

        // Prefer the file as it was written, because printing the scenario loses its `vary` lines.
        let file = text.split_once("\noutcome\n").map_or(text.as_str(), |(file, _)| file);
        let printed = || Lesson::new(&saved.scenario.id, saved.scenario.to_string());
        Ok(Lesson::parse(file).unwrap_or_else(|_| printed()))
    }

    /// Like [`Lesson::from_link`], for a link that may stand among words or in markup.
    ///
    /// # Errors
    /// If the text has no link that opens.
    pub fn from_link_in(text: &str) -> Result<Lesson, Text> {
        let mut words = text.split(|c: char| c.is_whitespace() || "\"'<>()".contains(c));
        Lesson::from_link(text)
            .or_else(|error| words.find_map(|word| Lesson::from_link(word).ok()).ok_or(error))
    }

    /// The link to hand out, starting at `v2.`.
    ///
    /// # Errors
    /// If the lesson is too large for a link.
    pub fn to_link(&self) -> Result<String, Text> {
        scenario::file_to_link(&self.to_short_file()).map_err(|error| error.text())
    }

    /// The lesson's file, or only a line with its ID if it is built in.
    pub(crate) fn to_short_file(&self) -> String {
        if self.is_built_in() { format!("scenario {}\n", self.id) } else { self.source.clone() }
    }

    pub fn is_built_in(&self) -> bool {
        library::source_text(&self.id) == Some(&self.source)
    }

    /// Identifies the lesson in a course and in a student's progress. A custom lesson's key has a
    /// hash of its cluster, commands and goals, so rewording keeps the key, and different lessons
    /// with the same ID get different keys.
    pub fn key(&self) -> String {
        if self.is_built_in() {
            return self.id.clone();
        }
        let script = self.scenario(0).map(revision::essential_script).unwrap_or_default();
        format!("{}-{:08x}", self.id, stable_hash(&script) as u32)
    }

    /// This custom lesson with the releases that build 89ff3086 simulated for it; `None` if they
    /// are the same. Answers, progress and addresses saved by that build refer to this form.
    pub fn with_former_releases(&self) -> Option<Lesson> {
        if self.is_built_in() {
            return None;
        }
        Some(Lesson { source: with_former_releases(&self.source)?, ..self.clone() })
    }

    pub fn id(&self) -> &str {
        &self.id
    }

    /// The text of the lesson's file.
    pub fn source(&self) -> &str {
        &self.source
    }

    pub fn has_variants(&self) -> bool {
        has_variants(&self.source)
    }

    /// Parses one variant. A lesson without `vary` lines has only variant 0.
    ///
    /// # Errors
    /// If the values of this variant do not fit where they are used.
    pub fn scenario(&self, variant: u32) -> Result<Scenario, ParseError> {
        if deal::is_file(&self.source) {
            return deal::parse_file(&self.source);
        }
        let text =
            if self.has_variants() { &with_variant(&self.source, variant) } else { &self.source };
        Scenario::parse(&self.id, text).map_err(|file| file.error)
    }

    /// Parses the variant that a student's name selects.
    ///
    /// # Errors
    /// As [`Lesson::scenario`].
    pub fn scenario_for_student(&self, name: &str) -> Result<Scenario, ParseError> {
        self.scenario(variant_for_name(name))
    }
}

/// The variant of a student who has given no name. Every name selects another one.
pub(crate) const NAMELESS_VARIANT: u32 = 0;

/// The variant that a name selects, whatever its case and spacing. Saved answers depend on this
/// function, so it must never change.
pub fn variant_for_name(name: &str) -> u32 {
    let name = without_case_and_spacing(name);
    if name.is_empty() {
        NAMELESS_VARIANT
    } else {
        (stable_hash(&name) % NAMED_VARIANTS) as u32 + 1
    }
}

/// A name without its case and spacing, and with its accents composed. Names with the same key are
/// the same student's.
pub fn student_key(name: &str) -> String {
    without_case_and_spacing(name).nfc().collect()
}

fn without_case_and_spacing(name: &str) -> String {
    normalize_student_name(name).to_lowercase().replace(' ', "")
}

/// A hash of a text that is the same in every version and on every machine.
pub fn stable_hash(text: &str) -> u64 {
    text.chars().fold(0, |hash, c| split_mix64(hash ^ u64::from(c)))
}

/// The link that a student hands in, starting at `v2.`.
///
/// # Errors
/// If the run is too large for a link.
pub fn answer_link(saved: &SavedRun, hand_in: &HandIn) -> Result<String, Text> {
    hand_in.to_link(saved).map_err(|error| error.text())
}

/// The run file that a student hands in.
pub fn answer_file(saved: &SavedRun, hand_in: &HandIn) -> String {
    hand_in.to_file(saved)
}

pub fn is_drill(id: &str) -> bool {
    library::DRILLS.contains(&id)
}
