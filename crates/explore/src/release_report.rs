//! Which incidents of the library affect one release, and what an upgrade changes about that.
//!
//! The list of incidents, an incident's page and `regionscope list --tikv` all show a
//! [`ReleaseReport`]. It only reads the recorded comparisons, so nothing is simulated.

use std::sync::LazyLock;

use scenario::{Scenario, library};
use sim::release::ReleaseBehavior;
use sim::{Release, Version};
use text::{Lang, text};

use crate::{Boundary, Comparison, ReleaseAnswer};

static INCIDENTS: LazyLock<Vec<RecordedIncident>> =
    LazyLock::new(|| library::incident_ids().map(RecordedIncident::load).collect());

/// Whether an incident affects a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AffectedStatus {
    Affected,
    NotAffected,
    /// The release is not in the table, or it lacks a command of the story.
    NotKnown,
}

impl AffectedStatus {
    fn from_answer(answer: ReleaseAnswer) -> AffectedStatus {
        if answer.is_affected() {
            AffectedStatus::Affected
        } else if answer == ReleaseAnswer::NotPlayable {
            AffectedStatus::NotKnown
        } else {
            AffectedStatus::NotAffected
        }
    }

    /// Its name in JSON, and its CSS class.
    pub fn name(self) -> &'static str {
        match self {
            AffectedStatus::Affected => "affected",
            AffectedStatus::NotAffected => "not-affected",
            AffectedStatus::NotKnown => "not-known",
        }
    }

    /// The symbol that shows the status without relying on color.
    pub fn sign(self) -> &'static str {
        match self {
            AffectedStatus::Affected => "✕",
            AffectedStatus::NotAffected => "✓",
            AffectedStatus::NotKnown => "?",
        }
    }

    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            AffectedStatus::Affected => "answer-affected",
            AffectedStatus::NotAffected => "answer-not-affected",
            AffectedStatus::NotKnown => "answer-not-known",
        })
    }
}

/// The answers of all incidents for one release.
#[derive(Clone, Debug)]
pub struct ReleaseReport {
    /// The release as the user has named it, without a leading `v`.
    pub name: String,
    /// The simulated release that behaves the same, if the table has one.
    pub release: Option<Release>,
    /// In the order of the library.
    pub incidents: Vec<IncidentAnswer>,
    /// The newest patch release of its line, and the newest LTS release, if they are later ones.
    pub upgrades: Vec<UpgradeEffect>,
}

/// The answer of one incident for one release.
#[derive(Clone, Debug)]
pub struct IncidentAnswer {
    pub story: &'static Scenario,
    pub status: AffectedStatus,
    /// If the release is affected, the later release with which the fix came.
    pub fixed_in: Option<Release>,
    /// The other incidents whose bugs also strike when this story is played in the release.
    pub other_incidents: Vec<&'static Scenario>,
}

/// The effect of an upgrade on the incidents that affect a cluster.
#[derive(Clone, Debug)]
pub struct UpgradeEffect {
    pub target: Release,
    /// The incidents that affect the present release, and not the target.
    pub fixes: Vec<&'static Scenario>,
    /// The incidents that affect the target, and are not known to affect the present release.
    pub brings: Vec<&'static Scenario>,
}

/// The simulated release that is known to behave like the one of this name. Unlike
/// [`Release::from_name`], it takes no substitute: the results of 8.5.8 prove nothing about 8.5.9.
pub fn known_release(name: &str) -> Option<Release> {
    let name = name.strip_prefix('v').unwrap_or(name);
    Release::ALL.into_iter().find(|release| release.patches().iter().any(|patch| patch == name))
}

/// The answer for a release that is not a [`known_release`].
pub fn unknown_release_text(release: &str, lang: Lang) -> String {
    text!(lang, "affected-unknown-release", release)
}

impl ReleaseReport {
    /// The report for the release of this name, such as `7.5.6` or `v7.5.6`.
    pub fn new(name: &str) -> ReleaseReport {
        let name = name.strip_prefix('v').unwrap_or(name);
        let release = known_release(name);

        let mut upgrades = Vec::new();
        if let Some(present) = release {
            let mut targets: Vec<_> =
                present.newest_of_line().into_iter().chain([Release::latest()]).collect();
            targets.dedup();
            // 7.5.7 and 7.5.8 are one simulated release, and the step between them is an upgrade.
            targets.retain(|target| *target >= present && target.last_patch() != name);
            upgrades.extend(targets.into_iter().map(|target| UpgradeEffect::new(present, target)));
        }

        let incidents = INCIDENTS.iter().map(|incident| incident.answer(release)).collect();
        ReleaseReport { name: name.to_owned(), release, incidents, upgrades }
    }

    /// The answer of the incident with this ID.
    pub fn incident(&self, id: &str) -> Option<&IncidentAnswer> {
        self.incidents.iter().find(|answer| answer.story.id == id)
    }

    /// The number of incidents with this status.
    pub fn count(&self, status: AffectedStatus) -> usize {
        self.incidents.iter().filter(|answer| answer.status == status).count()
    }

    /// "7.5.6 is affected by 10 of these 16 incidents."
    pub fn headline(&self, lang: Lang) -> String {
        if self.release.is_none() {
            return unknown_release_text(&self.name, lang);
        }
        let count = self.count(AffectedStatus::Affected);
        text!(lang, "affected-count", release = &self.name, count, total = self.incidents.len())
    }

    /// The sentences below the headline: what each upgrade changes, and what stays open.
    pub fn details(&self, lang: Lang) -> Vec<String> {
        let Some(release) = self.release else { return Vec::new() };
        let mut sentences: Vec<_> =
            self.upgrades.iter().map(|upgrade| upgrade.fixes_text(lang)).collect();

        // A preview after the newest LTS release can lack fixes that the LTS release has.
        let count = self.incidents.iter().filter(|answer| answer.lacks_lts_fix()).count();
        if count > 0 && release <= Release::latest() {
            sentences.push(text!(lang, "affected-without-fix", count, release = &self.name));
        }
        sentences.extend(self.upgrades.iter().filter_map(|upgrade| upgrade.warning(lang)));
        let count = self.count(AffectedStatus::NotKnown);
        if count > 0 {
            sentences.push(text!(lang, "affected-not-known", count, release = &self.name));
        }
        sentences
    }
}

impl IncidentAnswer {
    /// "Fixed in 8.5.5", or that no release has a fix. `None` unless the release is affected.
    pub fn fix_text(&self, lang: Lang) -> Option<String> {
        if self.status != AffectedStatus::Affected {
            return None;
        }
        Some(match self.fixed_in {
            Some(release) if release.is_interim() => {
                text!(lang, "releases-fixed-outside-lts", release)
            }
            Some(release) => text!(lang, "releases-fixed", release),
            None => text!(lang, "affected-no-fix"),
        })
    }

    fn lacks_lts_fix(&self) -> bool {
        self.status == AffectedStatus::Affected && self.fixed_in.is_none_or(Release::is_interim)
    }
}

impl UpgradeEffect {
    fn new(present: Release, target: Release) -> UpgradeEffect {
        let mut effect = UpgradeEffect { target, fixes: Vec::new(), brings: Vec::new() };
        for incident in INCIDENTS.iter() {
            let is_affected = incident.affects(present);
            if is_affected && incident.status(target) == AffectedStatus::NotAffected {
                effect.fixes.push(&incident.story);
            }
            if !is_affected && incident.affects(target) {
                effect.brings.push(&incident.story);
            }
        }
        effect
    }

    fn fixes_text(&self, lang: Lang) -> String {
        let release = self.target.last_patch();
        let count = self.fixes.len();
        if self.target == Release::latest() {
            text!(lang, "affected-lts-fixes", release, count)
        } else {
            text!(lang, "affected-patch-fixes", release, count)
        }
    }

    /// Names the incidents that the upgrade brings, if there are any.
    fn warning(&self, lang: Lang) -> Option<String> {
        if self.brings.is_empty() {
            return None;
        }
        let titles = self.brings.iter().map(|story| format!("“{}”", story.title.get(lang)));
        let titles = lang.list(&titles.collect::<Vec<_>>());
        let release = self.target.last_patch();
        Some(text!(lang, "affected-upgrade-brings", release, count = self.brings.len(), titles))
    }
}

/// An incident of the library, with how it ends in every release.
struct RecordedIncident {
    story: Scenario,
    comparison: Comparison,
    /// Each release's answer to the story's own question.
    answers: Vec<(Release, ReleaseAnswer)>,
    /// The behaviors that its fix changes. Incidents with the same ones are about the same code.
    fix_behaviors: Vec<ReleaseBehavior>,
}

impl RecordedIncident {
    fn load(id: &str) -> RecordedIncident {
        let story = library::load(id).expect("the library has its incidents");
        // A new incident has no comparison until `cargo xtask sides` has run.
        let comparison = Comparison::for_incident(id).unwrap_or_default();
        let question = comparison.question(&story);
        let answers = Release::ALL.map(|release| (release, question.answer(release))).to_vec();
        let fix_behaviors = comparison.fix(&story).map(|fix| fix.behaviors).unwrap_or_default();
        RecordedIncident { story, comparison, answers, fix_behaviors }
    }

    fn status(&self, release: Release) -> AffectedStatus {
        let found = self.answers.iter().find(|(other, _)| *other == release);
        found.map_or(AffectedStatus::NotKnown, |(_, answer)| AffectedStatus::from_answer(*answer))
    }

    fn affects(&self, release: Release) -> bool {
        self.status(release) == AffectedStatus::Affected
    }

    fn answer(&'static self, release: Option<Release>) -> IncidentAnswer {
        IncidentAnswer {
            story: &self.story,
            status: release.map_or(AffectedStatus::NotKnown, |release| self.status(release)),
            fixed_in: release.and_then(|release| self.fixed_in(release)),
            other_incidents: release.map_or_default(|release| self.other_incidents(release)),
        }
    }

    /// The first release with the fix on the way to the advised upgrade. If no LTS release helps,
    /// the first later one with a plain version number, as 26.3.0 has the fix of pd-10350.
    fn fixed_in(&self, present: Release) -> Option<Release> {
        if !self.affects(present) {
            return None;
        }
        let question = self.comparison.question(&self.story);
        if let Some(advised) = question.advised_upgrade(present) {
            return Some(question.first_with_same_answer(advised));
        }
        Release::ALL.into_iter().find(|release| {
            *release > present
                && Version::parse_plain(release.name()).is_some()
                && question.answer(*release) == ReleaseAnswer::Yes
        })
    }

    /// One incident for each other bug that strikes when this story is played in `release`.
    fn other_incidents(&self, release: Release) -> Vec<&'static Scenario> {
        let mut named_bugs = vec![&self.fix_behaviors];
        let mut stories = Vec::new();
        for other in INCIDENTS.iter() {
            if !named_bugs.contains(&&other.fix_behaviors) && self.is_struck_by(other, release) {
                named_bugs.push(&other.fix_behaviors);
                stories.push(&other.story);
            }
        }
        stories
    }

    /// Whether this story ends in `release` with a harm that comes and goes with `other`'s bug.
    ///
    /// In 7.5.6, the story of tikv#18440 also ends with tables that cannot be written. That harm
    /// ends between 7.5.6 and 7.5.7, because of the behavior that the fix of tikv#18197 changes.
    fn is_struck_by(&self, other: &RecordedIncident, release: Release) -> bool {
        let is_about_other_bug = |boundary: &&Boundary| {
            let deciding = &boundary.behaviors.behaviors;
            deciding.iter().any(|behavior| other.fix_behaviors.contains(behavior))
                && other.affects(boundary.from) != other.affects(boundary.to)
        };
        let has_its_harm = |boundary: &Boundary| {
            let with_bug = if other.affects(boundary.from) { boundary.from } else { boundary.to };
            let mut harms = boundary.facts.iter().filter(|fact| fact.is_harm());
            harms.any(|harm| {
                [with_bug, release].into_iter().all(|played_in| {
                    self.comparison.group(played_in).is_some_and(|group| group.outcome.has(harm))
                })
            })
        };
        other.affects(release)
            && self.comparison.boundaries.iter().filter(is_about_other_bug).any(has_its_harm)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids<'a>(stories: &[&'a Scenario]) -> Vec<&'a str> {
        stories.iter().map(|story| story.id.as_str()).collect()
    }

    #[test]
    fn a_report_counts_the_incidents_and_what_each_upgrade_fixes() {
        let report = ReleaseReport::new("v7.5.6");
        assert_eq!(report.headline(Lang::En), "7.5.6 is affected by 10 of these 16 incidents.");
        assert_eq!(
            report.details(Lang::En),
            [
                "The newest patch release, 7.5.8, fixes 1 of the incidents that affect you.",
                "The newest long-term support (LTS) release, 8.5.8, fixes 4 of the incidents \
                 that affect you.",
                "Of the incidents that affect 7.5.6, 6 have no fix in any LTS release.",
            ]
        );
        assert_eq!(ids(&report.upgrades[0].fixes), ["tikv-18197"]);
    }

    #[test]
    fn only_later_releases_are_upgrades() {
        for (name, expected) in [
            ("7.5.7", &["7.5.8", "8.5.8"][..]),
            ("7.5.8", &["8.5.8"]),
            ("8.2.0", &["8.5.8"]),
            ("8.5.2", &["8.5.8"]),
            ("8.5.8", &[]),
            ("26.3.0", &[]),
        ] {
            let upgrades = ReleaseReport::new(name).upgrades;
            let targets = upgrades.iter().map(|upgrade| upgrade.target.last_patch());
            assert_eq!(targets.collect::<Vec<_>>(), expected, "{name}");
        }
    }

    #[test]
    fn an_upgrade_that_brings_another_incident_says_so() {
        let report = ReleaseReport::new("8.5.7");
        assert_eq!(ids(&report.upgrades[0].fixes), ["tikv-19980"]);
        assert_eq!(ids(&report.upgrades[0].brings), ["tikv-17875", "cache-masks-the-change"]);
        let warning = &report.details(Lang::En)[2];
        assert!(warning.starts_with("Upgrading to 8.5.8 exposes you to 2 other"), "{warning}");
    }

    #[test]
    fn a_release_that_is_not_in_the_table_is_not_known() {
        for name in ["4.0.16", "5.3.0", "7.6.0", "7.5.99", "7.5.6-hotfix", "99.0.0"] {
            let report = ReleaseReport::new(name);
            assert_eq!(report.count(AffectedStatus::NotKnown), report.incidents.len(), "{name}");
            let headline = report.headline(Lang::En);
            assert!(headline.starts_with("Not known") && headline.contains(name), "{headline}");
            assert!(report.upgrades.is_empty() && report.details(Lang::En).is_empty(), "{name}");
        }
    }

    #[test]
    fn an_answer_names_its_fix_and_the_other_bugs_in_its_story() {
        for (name, id, fixed_in, others) in [
            ("7.5.6", "tikv-18440", Some("8.5.5"), &["tikv-18197", "tikv-17875"][..]),
            ("7.5.6", "tikv-18197", Some("7.5.7"), &["tikv-18440", "tikv-17875"]),
            ("7.5.6", "pd-10350", Some("26.3.0"), &[]),
            // The fix of 8.5.7 was reverted.
            ("7.5.6", "tikv-17875", None, &[]),
            ("6.5.0", "pd-9624", Some("8.5.5"), &["tikv-18197", "pd-6107"]),
            ("6.1.4", "pd-6107", Some("6.1.6"), &[]),
            // tikv-18440 is the same bug.
            ("8.5.2", "pd-9624", Some("8.5.5"), &[]),
            ("8.5.8", "tikv-18440", None, &["tikv-17875"]),
            ("8.5.7", "tikv-18440", None, &[]),
        ] {
            let report = ReleaseReport::new(name);
            let answer = report.incident(id).expect("it is in the library");
            assert_eq!(answer.fixed_in.map(Release::name), fixed_in, "{id} in {name}");
            assert_eq!(ids(&answer.other_incidents), others, "{id} in {name}");
        }
    }
}
