//! The diagnosis of a moment, reduced to what the screen shows. A view is recorded for every
//! moment, so it cannot keep lists of ten thousand Regions.

use sim::health::{Code, Diagnosis, Health, Severity};
use sim::sorted::{SortedMap, StableSort};
use sim::{RegionId, StoreId, TableId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Findings {
    pub health: Health,
    /// The findings that are more severe than a note, the most important first.
    pub faults: Vec<FindingSummary>,
    pub routine_work: Option<RoutineWork>,
}

/// Work that a healthy cluster does, too. It gets a quiet note, and leaves the verdict alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoutineWork {
    Balancing,
    Splitting,
    Merging,
}

/// A finding without its list of Regions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingSummary {
    pub code: Code,
    pub stores: Vec<StoreId>,
    pub first_region: Option<RegionId>,
    pub region_count: usize,
    pub tables: Vec<TableId>,
    /// The working and the wanted voters of its worst Region.
    pub voters: Option<(u64, u64)>,
}

impl Findings {
    /// Summarizes a diagnosis. Findings of the lowest severity (`Note`) are dropped, and each other
    /// finding keeps only its first Region and its number of Regions.
    pub(crate) fn from_diagnosis(
        diagnosis: Diagnosis,
        routine_work: Option<RoutineWork>,
    ) -> Findings {
        let faults = diagnosis
            .findings
            .into_iter()
            .filter(|finding| finding.code.severity() > Severity::Note);
        let summaries = faults.map(|finding| FindingSummary {
            code: finding.code,
            first_region: finding.regions.first().copied(),
            region_count: finding.regions.len(),
            stores: finding.stores,
            tables: finding.tables,
            voters: finding.voters,
        });
        Findings { health: diagnosis.health, faults: summaries.collect(), routine_work }
    }

    pub fn get(&self, code: Code) -> Option<&FindingSummary> {
        self.faults.iter().find(|finding| finding.code == code)
    }
}

/// The Regions that accept no writes, each with the code that says why.
pub(crate) fn outages(diagnosis: &Diagnosis) -> SortedMap<RegionId, Code> {
    let mut outages = Vec::new();
    for finding in &diagnosis.findings {
        if finding.code.severity() == Severity::Unavailable {
            outages.extend(finding.regions.iter().map(|region| (*region, finding.code)));
        }
    }

    // A Region may have several codes. The most important code sorts first, and `dedup_by_key`
    // keeps the first entry of each Region.
    outages.stable_sort();
    outages.dedup_by_key(|(region, _)| *region);
    outages.into_iter().collect()
}
