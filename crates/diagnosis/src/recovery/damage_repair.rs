//! The steps that repair the damage of an unsafe recovery.

use cluster_snapshot::Snapshot;

use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::note::note;
use crate::facts::damage::{RecoveryDamage, RegionDamage, TableDamage};

impl RecoveryDamage {
    /// The steps that bring lost data back, and then check each table whose name is known.
    pub(crate) fn repair_steps(&self, snapshot: &Snapshot) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if self.needs_backup() {
            steps.push(PlannedCommand::by_hand(note!("step-restore-elsewhere")));
        }
        // The entry of a lost row in a unique index would refuse that row as a duplicate.
        let has_known_tables = self.tables.values().any(|loss| *loss != TableDamage::LastWrites);
        let has_unknown_keys =
            self.regions.values().any(|loss| *loss == RegionDamage::EmptiedUnknownKeys);
        if has_known_tables || has_unknown_keys {
            steps.push(PlannedCommand::by_hand(note!("step-rebuild-indexes")));
        }
        if self.needs_backup() {
            steps.push(PlannedCommand::by_hand(note!("step-copy-rows-back")));
        }
        let tables = NamedTable::from_ids(snapshot, self.tables.keys().copied());
        steps.extend(tables.into_iter().map(|table| PlannedCommand::CheckTable(table.name)));
        steps
    }
}
