//! Plays lines, and makes of the cluster everything that the console and the lab make of it.

use std::fmt;

use figure::drawing::{self, Drawing, svg_file};
use page_model::messages::Msg;
use scenario::{ClusterTarget, Request, Run, parse};
use sim::health::HealthScope;
use sim::prng::Prng;
use sim::{Cluster, EventId, Release};
use tests::screen::Screen;
use tool_output::{Answer, AnswerStatus};
use view::control::actions;
use view::export::summary::ClusterSummary;
use view::export::{itf::itf, shiviz::shiviz};
use view::guide::Advisor;
use view::inspect::{InspectorFocus, Summary, Tab, inspect};
use view::picture::{self, PanelInput, RaftDetail, Size, Traffic};
use view::scene::{Scene, ZoomLevel};
use view::state::replicas::ReplicasByTable;
use view::why::{self, Question};
use view::words::narration::{TableNames, describe};
use view::{ClusterView, EntityRef, Lang};

/// The beginning of a session. It prints as the head of a scenario file.
pub(super) struct Start {
    pub(super) cluster: String,
    pub(super) release: Release,
    pub(super) seed: u64,
}

impl fmt::Display for Start {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "# TiKV {}\nseed {}\n{}", self.release.name(), self.seed, self.cluster)
    }
}

pub(super) struct Session {
    screen: Screen,
    lang: Lang,
    /// How many events have been put into words.
    described: usize,
}

impl Session {
    pub(super) fn new(start: &Start) -> Session {
        let scenario = tests::script::cluster_of("session", &start.cluster);
        let run = Run::from_releases(scenario, &[start.release], Some(start.seed));
        let mut screen = Screen::showing(&run.expect("the reader has checked the cluster"));
        let lang = Prng::new(start.seed).one_of(&Lang::ALL);
        screen.model.choices.lang = lang;
        Session { screen, lang, described: 0 }
    }

    pub(super) fn cluster(&self) -> &Cluster {
        self.screen.cluster(0)
    }

    /// Returns whether the line was accepted. Lines with `#` stand for clicks in the lab.
    pub(super) fn play(&mut self, line: &str) -> bool {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["#", "look"] => self.look(),
            ["#", "export"] => self.export(),
            ["#", "advise"] => self.advise(),
            ["#", "release", name] => {
                let release = Release::from_name(name);
                let behaviors = release.expect("it is drawn from the list").behaviors();
                let input =
                    scenario::RunInput::SetBehaviors { cluster_index: 0, release, behaviors };
                self.screen.send(Msg::PerformSaved(input));
            }
            _ => return parse(line).is_ok_and(|request| self.issue(request)),
        }
        true
    }

    fn issue(&mut self, request: Request) -> bool {
        // A run is saved as the text of its commands.
        assert_eq!(parse(&request.to_string()).as_ref(), Ok(&request));
        self.screen.issue([request.clone()], ClusterTarget::All);
        let (cluster, issued) =
            (self.cluster(), self.screen.run().issued().last().expect("it was issued"));
        let outcome = issued.outcomes[0].as_ref();
        match outcome
            .and_then(|outcome| Answer::from_outcome(cluster, &request, outcome, self.lang))
        {
            Some(Answer { text, status: AnswerStatus::Refused(refusal) }) => {
                assert!(!text.is_empty());
                self.explain(why::refused::question(&refusal, cluster.events()));
                false
            }
            Some(Answer { status, .. }) => status == AnswerStatus::Done,
            None => true,
        }
    }

    fn explain(&self, question: Option<Question>) {
        let Some(question) = question else { return };
        why::broken_scope(question, self.cluster());
        if let Some(event) = question.answer(self.cluster().events()) {
            self.trace(event);
        }
    }

    fn trace(&self, event: EventId) {
        let (cluster, names) = (self.cluster(), TableNames::from_cluster(self.cluster()));
        why::CausePath::new(cluster.events(), event, &cluster.behaviors(), &names, self.lang);
    }

    fn look(&mut self) {
        let view = self.screen.view(0).clone();
        let (cluster, lang) = (self.screen.cluster(0), self.lang);
        let (events, names) = (cluster.events(), TableNames::from_cluster(cluster));
        for event in &events[self.described..] {
            describe(event, &names, lang);
            tool_output::log::lines(event, &cluster.behaviors());
        }
        self.described = events.len();
        self.screen.model.runs.current.log(0).newest_entries(events.len(), 20, |_| true);

        // The page's model derives the headline and the action bar by itself.
        let first_region = view.matrix.rows.first().map(|row| row.region);
        for open_region in [None, first_region] {
            self.screen.narrate(&[0], open_region);
        }
        ReplicasByTable::from_view(&view);
        self.select(&view);
    }

    /// Opens the menus and the inspectors of a Region, a store and a table.
    fn select(&self, view: &ClusterView) {
        let (cluster, lang) = (self.cluster(), self.lang);
        let nth = self.screen.run().seed() as usize % 60;
        let tables: Vec<_> = cluster.tidb().tables().map(|table| table.id).collect();
        let focus = InspectorFocus {
            region: view.matrix.rows.iter().cycle().nth(nth).map(|row| row.region),
            store: view.matrix.stores.iter().cycle().nth(nth).map(|lane| lane.id),
            table: tables.into_iter().cycle().nth(nth),
        };
        let distance = match focus.region {
            Some(region) if nth.is_multiple_of(2) => ZoomLevel::Region(region),
            Some(_) | None => ZoomLevel::Cluster,
        };
        let scene = Scene::for_free_play(&[view], distance);
        let size = Size::new(20 * nth as u32, 100 * (nth as u32 % 7));
        let detail = &RaftDetail::from_cluster(cluster, view, &scene);
        let side = PanelInput { cluster: 0, view, detail, heading: None };
        let picture = picture::compose(&[side], &scene, &picture::PictureFocus::default(), size);
        Traffic::default().advance(cluster, 16.0, &picture.panels[0], scene.layers);
        svg_file("session", "", &Drawing::from_picture(&picture, lang));
        for entity in [
            None,
            Some(EntityRef::Pd),
            focus.region.map(EntityRef::Region),
            focus.store.map(EntityRef::Store),
            focus.table.map(EntityRef::Table),
            focus.region.zip(focus.store).map(|(region, store)| EntityRef::Peer(region, store)),
        ] {
            actions::actions(view, entity, lang);
        }
        for tab in Tab::ALL {
            Summary::new(*tab, cluster, view, focus, lang);
        }
        for block in Tab::ALL.iter().flat_map(|tab| inspect(*tab, cluster, view, focus, lang)) {
            self.explain(block.rows.iter().cycle().nth(nth).and_then(|row| row.why));
        }
    }

    fn export(&self) {
        let view = self.screen.view(0).clone();
        let (cluster, names) = (self.cluster(), TableNames::from_cluster(self.cluster()));
        drawing::export(&view, "session", self.lang);
        itf("session", [&view].into_iter());
        shiviz(cluster.events(), cluster.now(), &names);
        ClusterSummary::new(cluster, None);
    }

    /// Begins the search for advice, which plays the whole session again.
    fn advise(&self) {
        if let Some(table) = self.cluster().tidb().tables().next() {
            Advisor::new(self.cluster(), HealthScope::Table(table.id)).work(100_000);
        }
    }
}
