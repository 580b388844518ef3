//! Tells the health rules of a TiFlash replica that is gone before TiDB has noticed. TiDB asks for
//! the progress only from time to time, and until then calls the replica ready.

use sim::TableId;
use sim::health::Facts;
use sim::store::Engine;

/// Marks each table as not ready of which some Region has no member on TiFlash.
pub(super) fn correct_facts(facts: &mut Facts<'_>) {
    let mut without_learner: Vec<TableId> = Vec::new();
    for listed in &facts.regions {
        let mut peers = listed.region.peers.iter();
        if !peers.any(|peer| facts.engine(peer.store) == Some(Engine::TiFlash)) {
            let ready = facts
                .tiflash_tables_of(listed)
                .filter(|table| table.is_tiflash_ready == Some(true));
            without_learner.extend(ready.map(|table| table.id));
        }
    }
    for table in facts.tables.iter_mut().filter(|table| without_learner.contains(&table.id)) {
        table.is_tiflash_ready = Some(false);
    }
}
