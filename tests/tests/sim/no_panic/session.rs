//! Plays lines, and makes of the cluster everything that the console and the lab make of it.

use std::fmt;

use diagnosis::simulated::Advisor;
use figure::drawing::{self, Drawing, svg_file};
use scenario::{Request, Run, Target, parse};
use sim::health::Scope;
use sim::prng::Prng;
use sim::{Cluster, EventId, Millis, Release};
use tool_output::log::FoldedLog;
use tool_output::{Answer, Status};
use view::control::actions;
use view::export::summary::WorldSummary;
use view::export::{itf::itf, mermaid::mermaid, shiviz::shiviz};
use view::inspect::beliefs;
use view::inspect::{Focus, Tab, inspect};
use view::picture::{self, Detail, Side, Size, Traffic, heat};
use view::scene::{Distance, Scene};
use view::state::replicas::Replicas;
use view::why::{self, Question};
use view::words::narration::{Names, describe};
use view::{ClusterView, EntityRef, Lang, Projector};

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
    run: Run,
    lang: Lang,
    projector: Projector,
    log: FoldedLog,
    /// How many events have been put into words.
    described: usize,
}

impl Session {
    pub(super) fn new(start: &Start) -> Session {
        let scenario = tests::script::cluster_of("session", &start.cluster);
        let run = Run::of_releases(scenario, &[start.release], Some(start.seed));
        Session {
            run: run.expect("the reader has checked the cluster"),
            lang: Prng::new(start.seed).one_of(&Lang::ALL),
            projector: Projector::default(),
            log: FoldedLog::default(),
            described: 0,
        }
    }

    pub(super) fn cluster(&self) -> &Cluster {
        &self.run.worlds()[0].cluster
    }

    /// Returns whether the line was accepted. Lines with `#` stand for clicks in the lab.
    pub(super) fn play(&mut self, line: &str) -> bool {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["#", "look"] => self.look(),
            ["#", "export"] => self.export(),
            ["#", "advise"] => self.advise(),
            ["#", "release", name] => {
                let release = Release::from_name(name);
                let knobs = release.expect("it is drawn from the list").knobs();
                self.run.perform(scenario::RunInput::SetKnobs { world: 0, release, knobs });
            }
            _ => return parse(line).is_ok_and(|request| self.issue(request)),
        }
        true
    }

    fn issue(&mut self, request: Request) -> bool {
        // A run is saved as the text of its commands.
        assert_eq!(parse(&request.to_string()).as_ref(), Ok(&request));
        self.run.issue(request.clone(), Target::All);
        self.run.finish_script();
        let (cluster, issued) = (self.cluster(), self.run.issued().last().expect("it was issued"));
        let outcome = issued.outcomes[0].as_ref();
        match outcome.and_then(|outcome| Answer::of(cluster, &request, outcome, self.lang)) {
            Some(Answer { text, status: Status::Refused(refusal) }) => {
                assert!(!text.is_empty());
                self.explain(why::refused::question(&refusal, cluster.events()));
                false
            }
            Some(Answer { status, .. }) => status == Status::Done,
            None => true,
        }
    }

    fn explain(&self, question: Option<Question>) {
        let Some(question) = question else { return };
        why::broken(question, self.cluster());
        if let Some(event) = question.answer(self.cluster().events()) {
            self.trace(event);
        }
    }

    fn trace(&self, event: EventId) {
        let (cluster, names) = (self.cluster(), Names::of_cluster(self.cluster()));
        why::Path::to(cluster.events(), event, &cluster.knobs(), &names, self.lang);
    }

    fn project(&mut self) -> ClusterView {
        self.projector.project(&self.run.worlds()[0].cluster)
    }

    fn look(&mut self) {
        let view = self.project();
        let (cluster, lang, matrix) = (&self.run.worlds()[0].cluster, self.lang, &view.matrix);
        let (events, names) = (cluster.events(), Names::of_cluster(cluster));
        for event in &events[self.described..] {
            describe(event, &names, lang);
            tool_output::log::lines(event, &cluster.knobs());
        }
        self.described = events.len();
        self.log.read(events, &cluster.knobs());
        self.log.newest(events.len(), 20, |_| true);

        let verdict = &view::guide::Verdict::of(&view);
        let narrated =
            view::guide::Narrated { view: &view, verdict, events, release: "it", shown: None };
        view::guide::Narration::of(&[narrated], None, lang);
        view::guide::Bar::of(&[&view], view::guide::Allowed::ALL);
        let cures = [view::guide::Cures::of(cluster, &view)];
        view::guide::Suggestion::of(&[&view], &cures, view::guide::Allowed::ALL, true, &[], lang);
        Replicas::of(&view);
        heat::cells(&matrix.rows, &Default::default());
        for row in matrix.rows.iter() {
            beliefs::beliefs(matrix, row, lang);
        }
        for form in view::control::build::FORMS {
            drop(form.request(&form.values(&view), &view));
        }
        self.select(&view);
    }

    /// Opens the menus and the inspectors of a Region, a store and a table.
    fn select(&self, view: &ClusterView) {
        let (cluster, lang) = (self.cluster(), self.lang);
        let nth = self.run.seed() as usize % 60;
        let tables: Vec<_> = cluster.tidb().tables().map(|table| table.id).collect();
        let focus = Focus {
            region: view.matrix.rows.iter().cycle().nth(nth).map(|row| row.region),
            store: view.matrix.lanes.iter().cycle().nth(nth).map(|lane| lane.store),
            table: tables.into_iter().cycle().nth(nth),
        };
        let distance = match focus.region {
            Some(region) if nth.is_multiple_of(2) => Distance::Region(region),
            Some(_) | None => Distance::Cluster,
        };
        let scene = Scene::following(&[view], distance);
        let size = Size::new(20 * nth as u32, 100 * (nth as u32 % 7));
        let detail = &Detail::of(cluster, view, &scene);
        let side = Side { cluster: 0, view, detail, heading: None };
        let picture = picture::compose(&[side], &scene, &picture::Focus::default(), size);
        Traffic::default().advance(cluster, 16.0, &picture.panels[0], scene.layers);
        svg_file("session", "", &Drawing::of(&picture, lang));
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
        for block in Tab::ALL.iter().flat_map(|tab| inspect(*tab, cluster, focus, lang)) {
            self.explain(block.rows.iter().cycle().nth(nth).and_then(|row| row.why));
        }
    }

    fn export(&mut self) {
        let view = self.project();
        let (cluster, names) = (self.cluster(), Names::of_cluster(self.cluster()));
        drawing::export(&view, "session", self.lang);
        itf("session", [&view].into_iter());
        mermaid(cluster.events(), Millis::ZERO, cluster.now(), &names, self.lang);
        shiviz(cluster.events(), cluster.now(), &names);
        WorldSummary::of(cluster, None);
    }

    /// Begins the search for advice, which plays the whole session again.
    fn advise(&self) {
        if let Some(table) = self.cluster().tidb().tables().next() {
            Advisor::new(self.cluster(), Scope::Table(table.id)).work(100_000);
        }
    }
}
