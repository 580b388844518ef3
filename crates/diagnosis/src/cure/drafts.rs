//! A *draft* is a cure as a finding proposes it. Only
//! [`Cure::check`](super::safeguards::Cure::check) turns it into one that an operator gets to see.

use sim::StoreId;

use crate::cure::commands::PlannedCommand;

/// The contents of a cure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CureDraft {
    pub kind: CureKind,
    /// The stores that it gives up. It is only for the case that their data is lost for good.
    pub gives_up: Vec<StoreId>,
    pub steps: Vec<PlannedCommand>,
}

/// The purpose of a cure. Its steps do not tell, since checks and preparations may come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CureKind {
    /// It brings stopped stores back.
    Start,
    /// It waits for work that the cluster does by itself.
    Wait,
    /// It adds stores, and removes none.
    AddStores,
    GiveUp,
    /// It finishes giving up stores for which an earlier recovery has begun that.
    Resume,
    /// It finishes removing a PD node that only one of PD and TiUP still lists.
    FinishRemoval,
    /// Any other way to end a finding, or to learn its cause.
    Repair,
}

impl CureDraft {
    /// A draft that gives up no store.
    pub fn new(kind: CureKind, steps: Vec<PlannedCommand>) -> CureDraft {
        CureDraft { kind, gives_up: Vec::new(), steps }
    }
}
