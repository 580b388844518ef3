//! The words with which a `look` line selects a scene. Scenario files read them, and the picture
//! draws them, so they live below both.

use sim::StoreId;

/// The part of the cluster that a scene is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SceneSubject {
    /// The replicas of these tables, each as `db.name`; of all tables if none is named.
    Tables(Vec<String>),
    /// The state of each store in PD's records.
    States,
    /// The members that PD's Region cache has wrong.
    Routes,
    /// The address caches, and the lookups that fill them.
    Lookups,
}

impl Default for SceneSubject {
    fn default() -> SceneSubject {
        SceneSubject::Tables(Vec::new())
    }
}

/// An instrument that a scene can add to its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// Writes, votes and snapshots on their way.
    Messages,
    /// The last entries of each replica's Raft log.
    Logs,
    /// Terms, log indexes, acknowledgements and heartbeats.
    Raft,
    /// The addresses that each store has cached.
    Caches,
    /// The used share of each disk.
    Disks,
    /// The number of replicas and leaders on each store.
    Counts,
    /// TiDB, and the members of PD.
    Components,
    /// The alerts and charts. A live page shows them in place of the picture.
    Monitoring,
}

impl Layer {
    /// All layers, in the order of their menu.
    pub const ALL: [Layer; 8] = [
        Layer::Messages,
        Layer::Logs,
        Layer::Raft,
        Layer::Caches,
        Layer::Disks,
        Layer::Counts,
        Layer::Components,
        Layer::Monitoring,
    ];

    /// Its name after `with`.
    pub fn name(self) -> &'static str {
        match self {
            Layer::Messages => "messages",
            Layer::Logs => "logs",
            Layer::Raft => "raft",
            Layer::Caches => "caches",
            Layer::Disks => "disks",
            Layer::Counts => "counts",
            Layer::Components => "components",
            Layer::Monitoring => "monitoring",
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layers(u8);

impl Layers {
    /// The same set with a layer switched on or off.
    #[must_use]
    pub fn with(self, layer: Layer, is_on: bool) -> Layers {
        let bit = 1 << layer as u8;
        Layers(if is_on { self.0 | bit } else { self.0 & !bit })
    }

    pub fn has(self, layer: Layer) -> bool {
        self.0 & 1 << layer as u8 != 0
    }

    /// The layers of the set, in the order of [`Layer::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Layer> {
        Layer::ALL.into_iter().filter(move |layer| self.has(*layer))
    }
}

/// Something that a scene can leave out, other than a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Omission {
    /// Which replica leads, and which are followers or learners.
    Roles,
    /// PD, with its members and all that it lists or says.
    Pd,
    PdMembers,
    RegionIds,
    /// The count of the Regions that are not drawn.
    OtherRegions,
    /// The terms of Raft and TiKV that a newcomer does not need. The labels say "server" and
    /// "copy", and know no roles but leader, follower and learner.
    Jargon,
}

impl Omission {
    pub const ALL: [Omission; 6] = [
        Omission::Roles,
        Omission::Pd,
        Omission::PdMembers,
        Omission::RegionIds,
        Omission::OtherRegions,
        Omission::Jargon,
    ];

    /// Its name after `hide`.
    pub fn name(self) -> &'static str {
        match self {
            Omission::Roles => "roles",
            Omission::Pd => "pd",
            Omission::PdMembers => "pd-members",
            Omission::RegionIds => "region-ids",
            Omission::OtherRegions => "other-regions",
            Omission::Jargon => "jargon",
        }
    }
}

/// All that a scene leaves out, because its story has yet to name it. Each part keeps its place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Omissions {
    pub stores: Vec<StoreId>,
    pub parts: Vec<Omission>,
}

impl Omissions {
    pub fn is_empty(&self) -> bool {
        self.stores.is_empty() && self.parts.is_empty()
    }

    pub fn includes(&self, part: Omission) -> bool {
        let is_part_of_pd = part == Omission::PdMembers && self.parts.contains(&Omission::Pd);
        is_part_of_pd || self.parts.contains(&part)
    }

    /// Whether all these stores are left out, such as those of one card.
    pub fn includes_stores(&self, stores: &[StoreId]) -> bool {
        stores.iter().all(|store| self.stores.contains(store))
    }
}

/// The quantity that a contrast shows as each side's large value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContrastMeasure {
    /// Whether unsafe recovery runs, has finished or has failed.
    Recovery,
    /// The number of Regions that accept no writes.
    Unavailable,
    /// Whether a change of TiFlash replicas was carried out or is held back.
    Change,
    /// The lowest TiFlash progress of the scene's tables.
    Tiflash,
    /// The number of stopped stores.
    Stopped,
    /// The number of members that will never answer.
    Dead,
    /// The number of acknowledged writes that are lost.
    Lost,
    /// PD's state of the scene's first store.
    State,
    /// The number of Regions that PD's cache has wrong.
    Routes,
    /// The number of running stores that another store has on its blacklist.
    Blacklisted,
    /// The number of failed address lookups.
    Lookups,
    /// The number of log lines that failed lookups have caused.
    LogLines,
    /// The working voters of the Region that has fewest.
    Voters,
    /// The verdict on the whole cluster.
    Verdict,
}

impl ContrastMeasure {
    /// All measures. Of several in which two clusters differ, the first one is shown.
    pub const ALL: [ContrastMeasure; 14] = [
        ContrastMeasure::Recovery,
        ContrastMeasure::Unavailable,
        ContrastMeasure::Change,
        ContrastMeasure::Tiflash,
        ContrastMeasure::Stopped,
        ContrastMeasure::Dead,
        ContrastMeasure::Lost,
        ContrastMeasure::State,
        ContrastMeasure::Routes,
        ContrastMeasure::Blacklisted,
        ContrastMeasure::Lookups,
        ContrastMeasure::LogLines,
        ContrastMeasure::Voters,
        ContrastMeasure::Verdict,
    ];

    /// Its name after `by`.
    pub fn name(self) -> &'static str {
        match self {
            ContrastMeasure::Recovery => "recovery",
            ContrastMeasure::Unavailable => "unavailable",
            ContrastMeasure::Change => "change",
            ContrastMeasure::Tiflash => "tiflash",
            ContrastMeasure::Stopped => "stopped",
            ContrastMeasure::Dead => "dead",
            ContrastMeasure::Lost => "lost",
            ContrastMeasure::State => "state",
            ContrastMeasure::Routes => "routes",
            ContrastMeasure::Blacklisted => "blacklisted",
            ContrastMeasure::Lookups => "lookups",
            ContrastMeasure::LogLines => "log-lines",
            ContrastMeasure::Voters => "voters",
            ContrastMeasure::Verdict => "verdict",
        }
    }
}
