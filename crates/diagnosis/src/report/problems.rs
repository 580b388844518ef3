//! The *problems* of a report: what is wrong with its files or options, as opposed to the cluster.

use cluster_snapshot::{Problem, Snapshot};
use sim::health::{Code, Diagnosis, Health};
use sim::{Release, StoreId};
use text::{Lang, short_list, text};

use super::ReportOptions;
use crate::facts::missing_input::has_whole_region_list;
use crate::facts::store_contents::UndercountedStores;
use crate::facts::tombstone_logs::LogWithoutStop;
use crate::recovery::plan::FailurePlan;
use crate::releases::not_simulated_reason;
use crate::survival::SettingDifference;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReportProblem {
    /// A file could not be read, for this reason.
    Unread(String),
    /// A recovery is needed, and cannot be simulated on this release.
    NotSimulated(Release),
    InFiles(Problem),
    /// The files are over an hour old.
    Old,
    SamplesIncomparable,
    /// Both samples lack a Region for the same keys.
    SameGaps,
    /// PD counts far fewer Regions on these running stores than it lists for them.
    LowCounts(Vec<StoreId>),
    /// TiUP's list contradicts PD's own answers about these nodes of PD.
    DisputedPdNodes(Vec<String>),
    /// A store that must not run may still do so, and only another copy of its log can tell.
    NoLoggedStop(LogWithoutStop),
    /// A topology among the files has another value of a setting than PD.
    TopologyDiffers(SettingDifference),
}

impl ReportProblem {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Unread(reason) => reason.clone(),
            Self::NotSimulated(release) => not_simulated_reason(*release, lang).unwrap_or_default(),
            Self::InFiles(problem) => problem.text(lang),
            Self::TopologyDiffers(difference) => difference.text(lang),
            Self::Old => text!(lang, "diagnosis-old"),
            Self::SamplesIncomparable => text!(lang, "motion-none"),
            Self::SameGaps => text!(lang, "motion-same-gaps"),
            Self::LowCounts(stores) => {
                text!(lang, "diagnosis-low-counts", stores = short_list(lang, stores))
            }
            Self::DisputedPdNodes(nodes) => {
                text!(lang, "diagnosis-disputed-pd", nodes = short_list(lang, nodes))
            }
            Self::NoLoggedStop(LogWithoutStop { file, stores }) if stores.is_empty() => {
                text!(lang, "diagnosis-unnamed-log", file)
            }
            Self::NoLoggedStop(LogWithoutStop { file, stores }) => {
                let count = stores.len();
                text!(lang, "diagnosis-old-log", file, count, stores = short_list(lang, stores))
            }
        }
    }
}

/// The problems with the files and the options.
pub(super) fn find_problems(
    snapshot: &Snapshot,
    options: &ReportOptions,
    plan: &FailurePlan,
    diagnosis: &Diagnosis,
) -> Vec<ReportProblem> {
    let mut problems = Vec::from_iter(options.unread.iter().cloned().map(ReportProblem::Unread));
    // That a release cannot be simulated matters only if a recovery is needed.
    if plan.regions.lost() > 0 {
        for release in &options.releases {
            if not_simulated_reason(*release, options.lang).is_some() {
                problems.push(ReportProblem::NotSimulated(*release));
            }
        }
    }
    let has_lasting_gaps = crate::facts::region_gaps::has_lasting_gaps(snapshot);
    // A PD that is not bootstrapped, or has no leader, cannot list stores and Regions.
    let has_finding = |code| diagnosis.finding(code).is_some();
    let is_pd_down = diagnosis.health == Health::Unavailable
        && (has_finding(Code::PdNoMajority) || has_finding(Code::PdUnavailable));
    let can_pd_list = !is_pd_down && !has_finding(Code::PdNotBootstrapped);
    for problem in &snapshot.problems {
        // A lasting gap is a fault of the cluster, and not of the files.
        if has_lasting_gaps && matches!(problem, Problem::Gaps { .. }) {
            continue;
        }
        if *problem == Problem::NoRegions && has_whole_region_list(snapshot) {
            continue;
        }
        if can_pd_list || !matches!(problem, Problem::NoStores | Problem::NoRegions) {
            problems.push(ReportProblem::InFiles(problem.clone()));
        }
    }

    let disputed: Vec<String> = snapshot.disputed_pd_nodes().into_iter().cloned().collect();
    if !disputed.is_empty() {
        problems.push(ReportProblem::DisputedPdNodes(disputed));
    }
    let undercounted = UndercountedStores::from_snapshot(snapshot).ids();
    if !undercounted.is_empty() {
        problems.push(ReportProblem::LowCounts(undercounted));
    }
    let differences = SettingDifference::find_all(snapshot);
    problems.extend(differences.into_iter().map(ReportProblem::TopologyDiffers));
    problems
}
