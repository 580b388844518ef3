//! The diagnosis of a moment, reduced to what the screen shows. A view is recorded for every
//! moment, so it cannot keep lists of ten thousand Regions.

use sim::event::RoutineWork;
use sim::health::{Code, Diagnosis, Health, Severity};
use sim::{RegionId, StoreId, TableId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Findings {
    pub health: Health,
    /// The findings that are more severe than a note, the most important first.
    pub faults: Vec<FindingSummary>,
    pub routine_work: Option<RoutineWork>,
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

    /// Adds the finding of a very slow link. The rules of health have none, because no file of a
    /// real cluster shows one.
    pub(crate) fn add_long_delay(&mut self) {
        let code = Code::NetworkFault;
        self.health = self.health.max(Health::Degraded);
        if let Err(index) = self.faults.binary_search_by_key(&code, |finding| finding.code) {
            let finding = FindingSummary {
                code,
                stores: Vec::new(),
                first_region: None,
                region_count: 0,
                tables: Vec::new(),
                voters: None,
            };
            self.faults.insert(index, finding);
        }
    }

    pub fn get(&self, code: Code) -> Option<&FindingSummary> {
        self.faults.iter().find(|finding| finding.code == code)
    }
}
