//! The kinds of PD's answers. One sample of a cluster has each kind once, so a second answer of a
//! kind is from another time.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PdAnswer {
    /// A list with stores that are in service.
    Stores,
    /// A list with only Tombstones.
    Tombstones,
    Regions,
    Health,
    Members,
    Rules,
    Recovery,
    Config,
    Schedulers,
    PausedSchedulers,
    Operators,
}
