//! The scenarios that come with the program: incidents, clusters in which nothing has happened,
//! lessons and drills. Their files are in `incidents/`, `clusters/` and `course/`.
//!
//! WebAssembly has only the tour and the clusters built in, which the front page begins with. It
//! gets the other files through [`provide`].

use std::cell::RefCell;
use std::sync::OnceLock;

use commands::{Request, Wait};
use sim::Millis;

use crate::file::variant::with_variant;
use crate::file::{Scenario, Text};

/// The ID of the cluster on the front page.
pub const PLAYGROUND: &str = "playground";

/// A scenario's file: its name without `.scn`, and its text.
pub type File = (&'static str, &'static str);

/// The incidents, lessons, drills and earlier revisions. A wasm module that does not name this is
/// linked without them.
pub const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

static PROVIDED: OnceLock<Vec<File>> = OnceLock::new();

/// Gives a wasm module the content of [`FILES`].
pub fn provide(files: Vec<File>) {
    PROVIDED.get_or_init(|| files);
}

/// The text of one of [`FILES`].
pub(crate) fn file(name: &str) -> Option<&'static str> {
    let files = if cfg!(target_arch = "wasm32") { PROVIDED.get()? } else { FILES };
    files.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

/// The scenarios of these ids, each in the file of its name in a folder.
macro_rules! scenarios {
    ($folder:literal, $($id:literal),* $(,)?) => {
        &[$(($id, include_str!(concat!("../", $folder, "/", $id, ".scn")))),*]
    };
}

const INCIDENTS: &[&str] = &[
    "tikv-18440",
    "pd-5044",
    "pd-9624",
    "tikv-18197",
    "tikv-18458",
    "tikv-9590",
    "tikv-17875",
    "cache-masks-the-change",
    "tikv-12644",
    "tikv-19980",
    "pd-10350",
    "live-store-tombstone",
    "recovered-region-refused",
    "tikv-18872",
    "pd-10924",
    "pd-6107",
];

/// Clusters to begin with: nothing is done in them but what somebody does.
const CLUSTERS: &[File] = scenarios!["clusters", "own-cluster", "playground"];

/// The front page's tour, in order. A file with a `cause` begins an act, and one without continues
/// the act before it.
const TOUR: &[File] =
    scenarios!["tour", "tour-replica", "tour-lookups", "tour-lookups-cure", "tour-check"];

/// The IDs of the lessons, sorted.
pub const LESSONS: &[&str] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The IDs of the kinds of drill, sorted.
pub const DRILLS: &[&str] = include!(concat!(env!("OUT_DIR"), "/drills.rs"));

/// The file that lists the parts of the course, and their lessons in order.
pub const LESSON_ORDER: &str = include_str!("../course/lessons.txt");

impl Scenario {
    /// Whether it is a part of the front page's tour.
    pub fn is_tour(&self) -> bool {
        tour().any(|id| id == self.id)
    }

    /// The end of the warm-up of the playground or of a tour file; `None` for other scenarios.
    /// The warm-up is the first step, and is played before the cluster is shown.
    pub fn warm_up(&self) -> Option<Millis> {
        let is_playground = self.id == PLAYGROUND && self.steps.len() == 1;
        if !is_playground && !self.is_tour() {
            return None;
        }
        let step = self.steps.first()?;
        step.lines.iter().try_fold(Millis::ZERO, |end, line| match line.request {
            Request::Wait(Wait::For(ms)) => Some(end.after(ms)),
            Request::Wait(Wait::Until { .. }) => None,
            Request::Command(_) | Request::Query(_) => Some(end),
        })
    }
}

/// The ids of all incidents, in the order in which they are listed.
pub fn ids() -> impl Iterator<Item = &'static str> {
    INCIDENTS.iter().copied()
}

/// The IDs of the tour's files, in order.
pub fn tour() -> impl DoubleEndedIterator<Item = &'static str> + Clone {
    TOUR.iter().map(|(id, _)| *id)
}

pub fn load(id: &str) -> Option<Scenario> {
    Some(Scenario::parse(id, text(id)?).expect("the tests parse every file of the library"))
}

pub fn load_variant(id: &str, variant: u32) -> Option<Scenario> {
    Scenario::parse(id, &with_variant(text(id)?, variant)).ok()
}

/// Whether a scenario is the one of its id in the library: then the id says it all.
pub fn has(scenario: &Scenario) -> bool {
    thread_local! {
        // The page asks whenever it saves its run, and parsing a scenario takes most of a frame.
        static LAST: RefCell<Option<Scenario>> = const { RefCell::new(None) };
    }
    LAST.with_borrow_mut(|last| {
        if last.as_ref() != Some(scenario) {
            *last = load_variant(&scenario.id, scenario.variant);
        }
        last.as_ref() == Some(scenario)
    })
}

/// The id and title of every incident, in the order in which they are listed.
pub fn titles() -> impl Iterator<Item = (&'static str, Text)> {
    ids().filter_map(title)
}

/// The same of the clusters to begin with.
pub fn clusters() -> impl Iterator<Item = (&'static str, Text)> {
    CLUSTERS.iter().filter_map(|(id, _)| title(id))
}

fn title(id: &'static str) -> Option<(&'static str, Text)> {
    // A scenario's title precedes those of its steps. Parsing every file would delay the page.
    let text = text(id)?;
    let title = |start| text.lines().find_map(|line| line.strip_prefix(start));
    let title = |start| title(start).unwrap_or_default().to_owned();
    Some((id, Text { en: title("title en "), zh: title("title zh ") }))
}

/// The text of the scenario's file, as it can be saved and changed.
pub fn text(id: &str) -> Option<&'static str> {
    if [INCIDENTS, LESSONS, DRILLS].iter().any(|ids| ids.contains(&id)) {
        return file(id);
    }
    CLUSTERS.iter().chain(TOUR).find(|(known, _)| *known == id).map(|(_, text)| *text)
}

#[cfg(test)]
mod tests {
    use sim::sorted::SortedSet;

    use sim::RegionId;
    use sim::region::{Key, PeerRole, Region};

    use super::*;

    fn regions(scenario: &Scenario) -> Vec<&Region> {
        scenario.setup.regions.iter().map(|setup| &setup.region).collect()
    }

    #[test]
    fn every_incident_is_read_and_carries_its_id() {
        for id in ids() {
            let scenario = load(id).expect("the id is one of the list");
            assert_eq!(scenario.id, id);
            assert!(scenario.steps.iter().any(|step| !step.optional));
        }
    }

    #[test]
    fn titles_are_those_of_the_incidents() {
        let read = ids().filter_map(load).map(|scenario| scenario.title);
        let listed: Vec<Text> = titles().map(|(_, title)| title).collect();
        assert_eq!(listed, read.collect::<Vec<_>>());
        assert!(titles().map(|(id, _)| id).eq(ids()));
    }

    #[test]
    fn a_cluster_to_begin_with_is_read_and_has_nothing_in_its_order() {
        for (id, title) in clusters() {
            let scenario = load(id).expect("the id is one of the list");
            assert_eq!((scenario.id.as_str(), &scenario.title), (id, &title));
            assert!(!scenario.has_steps(), "{id}");
            assert!(has(&scenario), "{id}");
        }
        let mut changed = load("own-cluster").expect("it is in the list");
        changed.seed += 1;
        assert!(!has(&changed), "a changed one is somebody's own");
    }

    #[test]
    fn the_regions_of_every_incident_hold_every_key() {
        for id in ids().chain(clusters().map(|(id, _)| id)) {
            let scenario = load(id).expect("the id is one of the list");
            let mut regions = regions(&scenario);
            regions.sort_by(|a, b| a.start.cmp(&b.start));
            let mut next = Key::default();
            for region in regions {
                assert_eq!(region.start, next, "{id}: before region {}", region.id);
                next = region.end.clone();
            }
            assert!(next.is_empty(), "{id}: nothing holds the last keys");
        }
    }

    #[test]
    fn the_report_s_regions_have_the_report_s_peers() {
        let scenario = load("tikv-18440").expect("the id is one of the list");
        assert_eq!(scenario.setup.stores.len(), 8);
        assert_eq!(scenario.setup.regions.len(), 30);
        let regions = regions(&scenario);
        let peers = |id| -> Vec<String> {
            let region = regions.iter().find(|region| region.id == RegionId(id));
            region.expect("it is in the file").peers.iter().map(|p| p.to_string()).collect()
        };
        assert_eq!(
            peers(52973).join(", "),
            "id:52974 store_id:1, id:52975 store_id:5, id:52976 store_id:9, id:52977 store_id:6, \
             id:52978 store_id:8, id:52979 store_id:2, id:52980 store_id:502 role:Learner, \
             id:52981 store_id:503 role:Learner"
        );
        for id in [52927, 52982, 52989] {
            assert_eq!(peers(id).len(), 6, "region {id}");
            assert!(peers(id).iter().all(|peer| !peer.contains("Learner")), "region {id}");
        }
        assert_eq!(peers(52927)[5], "id:52933 store_id:2");
    }

    #[test]
    fn tiflash_regions_are_led_from_zone_one_and_their_learners_are_their_newest_peers() {
        let scenario = load("tikv-18440").expect("the id is one of the list");
        let zone_one: SortedSet<u64> = [1, 2, 9].into();
        for setup in &scenario.setup.regions {
            let is_learner = |role| role == PeerRole::Learner;
            let peers = &setup.region.peers;
            if peers.iter().any(|peer| is_learner(peer.role)) {
                let leader = setup.leader.expect("it has one in the file").0;
                assert!(zone_one.contains(&leader), "region {}", setup.region.id);
            }
            let newest_voter = peers.iter().filter(|p| !is_learner(p.role)).map(|p| p.id).max();
            let oldest_learner = peers.iter().filter(|p| is_learner(p.role)).map(|p| p.id).min();
            assert!(oldest_learner.is_none() || newest_voter < oldest_learner);
        }
    }
}
