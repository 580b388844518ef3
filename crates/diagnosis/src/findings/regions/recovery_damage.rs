//! The causes and the cure for the damage that a real unsafe recovery has left.

use cluster_snapshot::Snapshot;

use crate::facts::damage::RecoveryDamage;
use crate::findings::{Cause, Explanation, Prognosis};

/// Names the lost data, and advises restoring it and checking the tables.
pub(crate) fn explain(snapshot: &Snapshot) -> Explanation {
    let damage = RecoveryDamage::from_snapshot(snapshot);
    let mut explanation = Explanation::new(Prognosis::Stays)
        .because(damage.parts().into_iter().map(Cause::Damage))
        .cured_by(damage.repair_steps(snapshot));
    let tables = damage.tables();
    if !tables.is_empty() && tables.iter().all(|id| snapshot.sql_name(*id).is_none()) {
        explanation.causes.push(Cause::TableNamesMissing);
    }
    explanation
}
