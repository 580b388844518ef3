//! What running TiKV and PD showed of the library's incidents.
//!
//! `evidence.txt` is a table of claims, each about an incident's bug, its fix, its dial or a cure.
//! The story pages, the list of incidents, `regionscope contrast` and FIDELITY.md all read it
//! through [`Evidence`]. It lies in this crate so that the lab does not download it.

mod table;

use std::ops::RangeInclusive;
use std::sync::LazyLock;

use scenario::{Scenario, Text, library};
use text::{Lang, text};

static CLAIMS: LazyLock<Vec<EvidenceClaim>> =
    LazyLock::new(|| table::parse(include_str!("../../../evidence.txt")));

/// The part of an incident that a claim is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ClaimSubject {
    #[default]
    Bug,
    Fix,
    /// The dial at this value, in the release with the bug.
    Dial(&'static str),
    /// The story's optional step with this number, from 1.
    Cure(usize),
}

/// How a run on real programs ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TrialResult {
    /// The story's harm appeared, and the program with the bug was an unmodified release.
    Reproduced,
    /// The run is no reproduction of the bug.
    #[default]
    Modelled,
    /// A bug that was reproduced did not appear with its fix.
    Held,
    /// The bug did not appear in a later release. Without a reproduction, the reason is unknown.
    AbsentLater,
    Worked,
    WorkedInPart,
    /// An optional step that does not help in the story did not help in the run either.
    FailedToo,
    /// The run ended as at least one of the dial's simulated runs does.
    Agreed,
    /// The run ended as none of them does.
    Contradicted,
}

impl TrialResult {
    /// The result in a few words.
    pub fn label(self, lang: Lang) -> &'static str {
        lang.text(match self {
            TrialResult::Reproduced => "real-reproduced",
            TrialResult::Modelled => "real-modelled",
            TrialResult::Held => "real-held",
            TrialResult::AbsentLater => "real-absent-later",
            TrialResult::Worked => "real-worked",
            TrialResult::WorkedInPart => "real-worked-in-part",
            TrialResult::FailedToo => "real-failed-too",
            TrialResult::Agreed => "real-agreed",
            TrialResult::Contradicted => "real-contradicted",
        })
    }
}

/// A paragraph of `evidence.txt`, whose first lines explain the fields.
#[derive(Debug, Default)]
pub struct EvidenceClaim {
    pub incident: &'static str,
    pub subject: ClaimSubject,
    pub result: TrialResult,
    pub is_found_here: bool,
    /// Whether the bug appeared only with another timing than that of the story's steps.
    pub has_other_timing: bool,
    pub programs: Text,
    pub seen: Text,
    pub departures: Text,
    pub proof: ClaimProof,
}

impl EvidenceClaim {
    /// The result in a few words, which promise no more than was run.
    pub fn label(&self, lang: Lang) -> &'static str {
        if self.has_other_timing { lang.text("real-other-timing") } else { self.result.label(lang) }
    }
}

/// What the tests need to hold a claim against its recording and its story.
#[derive(Debug, Default)]
pub struct ClaimProof {
    /// Empty if the run is a trial with TiUP.
    pub recording: &'static str,
    pub trial: Option<&'static str>,
    first_step: usize,
    last_step: usize,
    pub checksum: &'static str,
    pub shows: Vec<ObservedLine>,
    pub prints: Vec<PrintedText>,
    pub story_only: Vec<&'static str>,
    pub run_only: Vec<&'static str>,
}

impl ClaimProof {
    /// The numbers of the recording's steps that play the claim's subject, from 1.
    pub fn steps(&self) -> RangeInclusive<usize> {
        self.first_step..=self.last_step
    }
}

/// A line that a recording has for one of its steps.
#[derive(Debug)]
pub struct ObservedLine {
    pub recording: &'static str,
    pub step: usize,
    pub text: &'static str,
}

/// A part of the transcript of a trial with TiUP.
#[derive(Debug)]
pub struct PrintedText {
    pub trial: &'static str,
    pub text: &'static str,
}

/// All claims, in the order of the table.
pub fn claims() -> &'static [EvidenceClaim] {
    &CLAIMS
}

/// The claims about one incident. There may be none.
#[derive(Clone, Copy, Debug)]
pub struct Evidence {
    incident: &'static str,
}

impl Evidence {
    /// `None` unless the scenario is an incident of the library as it is today. The table says
    /// nothing about a changed copy or an earlier revision, not even that it is modelled.
    pub fn from_scenario(scenario: &Scenario) -> Option<Evidence> {
        let incident = library::incident_ids().find(|id| *id == scenario.id)?;
        library::contains(scenario).then_some(Evidence { incident })
    }

    /// `None` if the subject was not tried on real programs.
    pub fn claim(self, subject: ClaimSubject) -> Option<&'static EvidenceClaim> {
        claims().iter().find(|claim| claim.incident == self.incident && claim.subject == subject)
    }

    /// The claim that the bug was reproduced. Without one, it is modelled from the source.
    pub fn reproduction(self) -> Option<&'static EvidenceClaim> {
        self.claim(ClaimSubject::Bug).filter(|claim| claim.result == TrialResult::Reproduced)
    }

    /// The sentences on a real run that contradicts the marks of the dial, if there is one.
    pub fn dial_contradiction(self, lang: Lang) -> Option<&'static str> {
        let mut own = claims().iter().filter(|claim| claim.incident == self.incident);
        Some(own.find(|claim| claim.result == TrialResult::Contradicted)?.seen.get(lang))
    }

    /// Whether this project found the bug, and describes it in `docs/findings`.
    pub(crate) fn is_found_here(self) -> bool {
        self.claim(ClaimSubject::Bug).is_some_and(|claim| claim.is_found_here)
    }

    /// Says whether the bug was reproduced or is modelled.
    pub(crate) fn label(self, lang: Lang) -> &'static str {
        let bug = self.claim(ClaimSubject::Bug);
        bug.map_or(TrialResult::Modelled.label(lang), |claim| claim.label(lang))
    }

    /// The label for a list, a frame or a phone.
    pub(crate) fn short_label(self, lang: Lang) -> &'static str {
        lang.text(match self.reproduction() {
            Some(claim) if claim.has_other_timing => "real-other-timing-short",
            Some(_) => "real-reproduced-short",
            None => "real-modelled-short",
        })
    }

    /// The closing slide's sentence on which parts of the incident ran on real programs.
    pub(crate) fn limits(self, lang: Lang) -> String {
        let Some(bug) = self.reproduction() else {
            return lang.text("real-limits-modelled").to_owned();
        };
        let programs = bug.programs.get(lang);
        match self.claim(ClaimSubject::Fix) {
            Some(fix) => text!(lang, "real-limits-both", programs, fixed = fix.programs.get(lang)),
            None => text!(lang, "real-limits-bug", programs),
        }
    }
}
