//! The built-in scenarios: the introduction, incidents, healthy starter clusters, the front page's
//! tour, lessons and drills. Their files are in `introduction/`, `incidents/`, `clusters/`, `tour/`
//! and `course/`.
//!
//! The wasm build includes only the tour and the clusters, which the front page needs at once. It
//! gets the other files through [`provide`].

use std::cell::RefCell;
use std::sync::OnceLock;

use commands::{Request, Wait};
use sim::Millis;

use crate::bilingual::Text;
pub use crate::course_ids::{DRILLS, LESSONS};
use crate::file::Scenario;
use crate::file::reader::parse_library_file;
use crate::file::variant::with_variant;
use crate::incidents::{INCIDENTS, Incident};

/// The ID of the cluster on the front page.
pub const PLAYGROUND: &str = "playground";

/// The ID of the story for readers who are new to TiKV.
pub const INTRODUCTION: &str = "basics";

/// The ID of a scenario that was made from a user's topology. It opens for free play, as the
/// playground does, and its optional step is the failure to try first.
pub const TOPOLOGY: &str = "my-topology";

/// A scenario's file: its name without `.scn`, and its text.
pub type LibraryFile = (&'static str, &'static str);

/// The introduction, the incidents, lessons, drills and earlier revisions. A wasm module that does
/// not refer to this constant is linked without them.
pub const FILES: &[LibraryFile] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

static PROVIDED: OnceLock<Vec<LibraryFile>> = OnceLock::new();

thread_local! {
    /// The page calls [`contains`] whenever it saves its run, and parsing takes most of a frame.
    static LAST_LOADED: RefCell<Option<Scenario>> = const { RefCell::new(None) };
}

/// Gives a wasm module the content of [`FILES`].
pub fn provide(files: Vec<LibraryFile>) {
    PROVIDED.get_or_init(|| files);
}

/// The text of one of [`FILES`].
pub(crate) fn file_text(name: &str) -> Option<&'static str> {
    let files = if cfg!(target_arch = "wasm32") { PROVIDED.get()? } else { FILES };
    files.iter().find(|(file_name, _)| *file_name == name).map(|(_, text)| *text)
}

/// Embeds the file `FOLDER/ID.scn` of each ID.
macro_rules! scenarios {
    ($folder:literal, $($id:literal),* $(,)?) => {
        &[$(($id, include_str!(concat!("../", $folder, "/", $id, ".scn")))),*]
    };
}

/// Starter clusters, in which nothing happens until the user acts.
const CLUSTERS: &[LibraryFile] = scenarios!["clusters", "own-cluster", "playground"];

/// The front page's tour, in order. A file with a `cause` begins an *act* (a chapter of the tour),
/// and a file without one continues the previous act. [`TOUR_EXPERIMENT`] belongs to no act.
const TOUR: &[LibraryFile] = scenarios![
    "tour",
    "tour-replica",
    "tour-lookups",
    "tour-lookups-cure",
    "tour-check",
    "tour-no-slow-link",
];

/// The ID of the tour's file that repeats the first act without its slow link.
pub const TOUR_EXPERIMENT: &str = "tour-no-slow-link";

/// The file that lists the parts of the course, and their lessons in order.
pub const LESSON_ORDER: &str = include_str!("../course/lessons.txt");

impl Scenario {
    /// The program after which the scenario's releases are named. It is TiKV unless only PD has
    /// the bug.
    pub fn faulty_program(&self) -> &'static str {
        let is_bug_of_pd = Incident::find(&self.id).is_some_and(|incident| incident.is_bug_of_pd);
        if is_bug_of_pd { "PD" } else { "TiKV" }
    }

    /// Whether the scenario is a part of the front page's tour.
    pub fn is_tour(&self) -> bool {
        tour_ids().any(|id| id == self.id)
    }

    /// Whether it is the library's introduction, and not an author's scenario with the same ID.
    pub fn is_introduction(&self) -> bool {
        self.id == INTRODUCTION && contains(self)
    }

    /// The end of the warm-up of the playground, a [`TOPOLOGY`] or a tour file; `None` for other
    /// scenarios. The warm-up is the first step, and is played before the cluster is shown.
    pub fn warm_up_end(&self) -> Option<Millis> {
        // With more steps, either of these has been extended into a story of its own.
        let is_playground = self.id == PLAYGROUND && self.steps.len() == 1;
        let is_topology =
            self.id == TOPOLOGY && self.steps.iter().skip(1).all(|step| step.optional);
        if !is_playground && !is_topology && !self.is_tour() {
            return None;
        }

        // Only waits take time. The length of a `wait until` is not known in advance.
        let mut end = Millis::ZERO;
        for line in &self.steps.first()?.lines {
            match line.request {
                Request::Wait(Wait::For(ms)) => end = end.after(ms),
                Request::Wait(Wait::Until { .. }) => return None,
                Request::Command(_) | Request::Query(_) => {}
            }
        }
        Some(end)
    }
}

/// The IDs of all incidents, in the order in which they are listed.
pub fn incident_ids() -> impl Iterator<Item = &'static str> {
    INCIDENTS.iter().map(|incident| incident.id)
}

/// The IDs of the stories that have a page on the site: the incidents and the introduction.
pub fn story_ids() -> impl Iterator<Item = &'static str> {
    incident_ids().chain([INTRODUCTION])
}

/// The IDs of the tour's files, in order.
pub fn tour_ids() -> impl DoubleEndedIterator<Item = &'static str> + Clone {
    TOUR.iter().map(|(id, _)| *id)
}

/// The indexes of the tour's files that begin an act. It searches their text, because parsing them
/// all would delay the front page.
pub fn tour_act_starts() -> Vec<usize> {
    let files = TOUR.iter().enumerate();
    files.filter(|(_, (_, text))| text.contains("\ncause ")).map(|(index, _)| index).collect()
}

/// Parses the current revision of the library scenario with this ID.
pub fn load(id: &str) -> Option<Scenario> {
    let scenario =
        parse_library_file(source_text(id)?).expect("the tests parse every file of the library");
    LAST_LOADED.set(Some(scenario.clone()));
    Some(scenario)
}

/// Like [`load`], for one of the scenario's variants.
pub fn load_variant(id: &str, variant: u32) -> Option<Scenario> {
    parse_library_file(&with_variant(source_text(id)?, variant)).ok()
}

/// Whether `scenario` equals the library's scenario of its ID, so that the ID can stand for it.
pub fn contains(scenario: &Scenario) -> bool {
    LAST_LOADED.with_borrow_mut(|cached| {
        if cached.as_ref() != Some(scenario) {
            *cached = load_variant(&scenario.id, scenario.variant);
        }
        cached.as_ref() == Some(scenario)
    })
}

/// The ID and title of every incident, in the order in which they are listed.
pub fn incident_titles() -> impl Iterator<Item = (&'static str, Text)> {
    incident_ids().filter_map(id_and_title)
}

/// The ID and title of each of [`story_ids`].
pub fn story_titles() -> impl Iterator<Item = (&'static str, Text)> {
    story_ids().filter_map(id_and_title)
}

/// The ID and title of every starter cluster.
pub fn cluster_titles() -> impl Iterator<Item = (&'static str, Text)> {
    CLUSTERS.iter().filter_map(|(id, _)| id_and_title(id))
}

fn id_and_title(id: &'static str) -> Option<(&'static str, Text)> {
    // Parsing every file would delay the page, so search the text. The first title is the
    // scenario's, and the later ones belong to steps.
    let source = source_text(id)?;
    let first_after = |prefix| {
        source.lines().find_map(|line| line.strip_prefix(prefix)).unwrap_or_default().to_owned()
    };
    Some((id, Text { en: first_after("title en "), zh: first_after("title zh ") }))
}

/// The text of the library scenario's file.
pub fn source_text(id: &str) -> Option<&'static str> {
    if story_ids().any(|story| story == id) || LESSONS.contains(&id) || DRILLS.contains(&id) {
        return file_text(id);
    }
    CLUSTERS.iter().chain(TOUR).find(|(file_name, _)| *file_name == id).map(|(_, text)| *text)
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
    fn each_incident_has_a_file_and_an_entry() {
        let files: &[&str] = include!(concat!(env!("OUT_DIR"), "/incidents.rs"));
        for id in files {
            assert!(Incident::find(id).is_some(), "add {id} to crates/scenario/src/incidents.rs");
        }
        for id in incident_ids() {
            assert!(files.contains(&id), "add the file crates/scenario/incidents/{id}.scn");
        }
    }

    #[test]
    fn every_incident_is_read_and_carries_its_id() {
        for id in incident_ids() {
            let scenario = load(id).expect("the id is one of the list");
            assert_eq!(scenario.id, id);
            assert!(scenario.steps.iter().any(|step| !step.optional));
        }
    }

    #[test]
    fn an_act_begins_with_each_file_of_the_tour_that_has_a_cause() {
        for (index, part) in tour_ids().filter_map(load).enumerate() {
            assert_eq!(tour_act_starts().contains(&index), !part.causes.is_empty(), "{}", part.id);
        }
    }

    #[test]
    fn titles_are_those_of_the_incidents() {
        let read = incident_ids().filter_map(load).map(|scenario| scenario.title);
        let listed: Vec<Text> = incident_titles().map(|(_, title)| title).collect();
        assert_eq!(listed, read.collect::<Vec<_>>());
        assert!(incident_titles().map(|(id, _)| id).eq(incident_ids()));
    }

    #[test]
    fn a_cluster_to_begin_with_is_read_and_has_nothing_in_its_order() {
        for (id, title) in cluster_titles() {
            let scenario = load(id).expect("the id is one of the list");
            assert_eq!((scenario.id.as_str(), &scenario.title), (id, &title));
            assert!(!scenario.has_story(), "{id}");
            assert!(contains(&scenario), "{id}");
        }
        let mut changed = load("own-cluster").expect("it is in the list");
        changed.seed += 1;
        assert!(!contains(&changed), "a changed one is somebody's own");
    }

    #[test]
    fn the_regions_of_every_incident_hold_every_key() {
        for id in incident_ids().chain(cluster_titles().map(|(id, _)| id)) {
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
