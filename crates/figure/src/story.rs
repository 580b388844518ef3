//! Plays a scenario, and keeps it as a *story*: a *moment* after each step, with a panel for each
//! release, and the result of each *cure* (an optional step that tries to repair the failure).
//!
//! A step's `look` names the tables and stores that its sentence *mentions*.

use std::rc::Rc;

use scenario::story::{Cause, Exercise, Health, Look, Subject};
use scenario::{Issued, Outcome, Record, Run, Saved, Scenario, Step, Text};
use sim::{Cluster, Millis, RegionId, Release, StoreId};
use text::Lang;
use view::guide::{self, Verdict};
use view::picture::{Detail, Focus, Heading, Picture, Side, Size, compose};
use view::scene::{Distance, Scene};
use view::state::replicas::{Mark, Replicas, StoreColumn};
use view::why::{Path, Question};
use view::words::narration::Names;
use view::{ClusterView, Projector};

use crate::drawing::Drawing;
use crate::staging::{self, Sides};
use crate::{goals, typed};

/// A played scenario: what happened step by step, why, and what helps.
#[derive(Clone)]
pub struct Story {
    pub scenario: Scenario,
    pub id: String,
    pub title: Text,
    /// What came of it, in one sentence.
    pub opening: Text,
    /// Its release, or the release with the bug and the one with the fix.
    pub releases: scenario::Releases,
    /// What there is to see after each step.
    pub moments: Vec<Moment>,
    /// For each moment, the query or fragment that opens it in the lab.
    pub addresses: Vec<String>,
    /// Why it came to this.
    pub causes: Vec<Cause>,
    /// What can be done about it, or against it, each tried from where the exercise begins.
    pub cures: Vec<Cure>,
    /// What a reader is asked to do.
    pub task: Option<Task>,
}

/// What a reader is asked to repair, or to prevent.
#[derive(Clone)]
pub struct Task {
    /// Whether it begins before the story has ended, where the failure can still be prevented.
    pub is_early: bool,
    /// Where it begins, with its goals pointed at.
    pub start: Moment,
    /// What follows the lab's address, to begin there.
    pub address: String,
}

/// The state of the clusters after a step, with the step's texts.
#[derive(Clone)]
pub struct Moment {
    pub at: Millis,
    /// What has happened.
    pub title: Text,
    /// The longer explanation.
    pub more: Text,
    /// Its real commands; empty if it has none.
    pub commands: Text,
    /// The scene that the step's `look` selects.
    pub scene: Scene,
    /// One side while both releases are the same, then one for each.
    pub halves: Vec<Half>,
    /// Whether its one side stands for all releases, and so needs no heading.
    pub is_shared: bool,
    /// Whether the clusters are in the state that the step claims; `None` if it claims nothing.
    pub is_as_expected: Option<bool>,
}

/// The panel of one release, or of several that look the same.
#[derive(Clone)]
pub struct Half {
    pub releases: Vec<Release>,
    /// What there is on each store.
    pub replicas: Rc<Replicas>,
    pub view: ClusterView,
    /// The health of the whole cluster.
    pub verdict: Verdict,
    /// Its place among the clusters of the run.
    cluster: usize,
    /// Its heading in each language.
    headings: [(Lang, Heading); 2],
    /// The Raft logs and messages that the view does not record.
    detail: Rc<Detail>,
    /// The replicas that an exercise asks for.
    wanted: Vec<(RegionId, StoreId)>,
    pub look: Option<Look>,
    /// The chain of causes that led to this state, from the first cause on.
    pub why: Vec<Text>,
}

/// A cure, and how the faulty release stood after it.
#[derive(Clone)]
pub struct Cure {
    pub title: Text,
    pub text: Text,
    /// Its commands, as one types them for a real cluster.
    pub commands: Text,
    pub took: Millis,
    /// Whether a command was refused, or a wait ended without what it waited for.
    pub has_failed: bool,
    /// What follows the lab's address, to watch it there.
    pub address: String,
    /// What there is to see after it.
    pub half: Half,
}

impl Story {
    /// Plays the scenario in each of its releases, and each of its cures in the first.
    pub fn tell(scenario: &Scenario) -> Story {
        let mut run = run(scenario, &scenario.releases);
        let mut projectors = [Projector::default(), Projector::default()];
        let mut moments = Vec::new();
        let mut addresses = Vec::new();
        while let Some(step) = run.start_next_step() {
            run.finish_script();
            let clusters = run.worlds().iter().zip(&mut projectors);
            let views: Vec<ClusterView> = clusters
                .map(|(simulated, projector)| projector.project(&simulated.cluster))
                .collect();
            moments.push(Moment::of(&run, &scenario.steps[step], &views));
            // The record has no later step, so the live cluster continues from exactly here.
            addresses.push(address(scenario, run.record()));
        }

        // The last moment also has to meet the scenario's `expect` lines.
        if let Some(last) = moments.last_mut() {
            let expected = (0..run.worlds().len()).filter_map(|index| run.expectation(index));
            let is_met = expected.flat_map(|(_, met)| met).all(|met| met);
            last.is_as_expected = Some(last.is_as_expected.unwrap_or(true) && is_met);
        }
        keep_new_causes(&mut moments);

        let optional = (0..scenario.steps.len()).filter(|step| scenario.steps[*step].optional);
        Story {
            scenario: scenario.clone(),
            id: scenario.id.clone(),
            title: scenario.title.clone(),
            opening: scenario.opening.clone(),
            releases: scenario.releases,
            causes: scenario.causes.clone(),
            task: scenario.exercise.as_ref().map(|exercise| Task::of(scenario, exercise)),
            cures: optional.map(|step| Cure::attempt(scenario, step, moments.last())).collect(),
            addresses,
            moments,
        }
    }

    /// Whether it is a procedure to follow, whose commands are as important as its pictures.
    pub fn is_runbook(&self) -> bool {
        let has_commands = self.moments.iter().any(|moment| !moment.commands.en.is_empty());
        has_commands && !self.is_comparison()
    }

    /// Whether it shows two releases side by side at some step.
    pub fn is_comparison(&self) -> bool {
        self.moments.iter().any(|moment| 1 < moment.halves.len())
    }
}

impl Moment {
    /// The moment at the end of `step`. `views` has the state of each of the run's clusters.
    fn of(run: &Run, step: &Step, views: &[ClusterView]) -> Moment {
        let views: Vec<&ClusterView> = views.iter().collect();
        let releases: Vec<Option<Release>> =
            run.worlds().iter().map(|simulated| simulated.release).collect();
        let scene = staging::scene_in(run.scenario(), step);
        let scene = scene.unwrap_or_else(|| Scene::following(&views, Distance::Cluster));
        let panel = |index: usize| {
            Half::of(run, index, views[index], staging::look_for(step, releases[index]), &scene)
        };
        let mut halves: Vec<Half> = (0..views.len()).map(panel).collect();
        let checked: Vec<bool> = halves.iter().filter_map(Half::is_as_expected).collect();
        let is_as_expected = (!checked.is_empty()).then(|| !checked.contains(&false));

        // Keep only the panels that are shown.
        let sides = staging::sides_of(step, &releases, &views);
        match sides {
            Sides::Shared => {
                halves.truncate(1);
                halves[0].releases = releases.into_iter().flatten().collect();
            }
            Sides::One(index) => halves = vec![halves.swap_remove(index)],
            Sides::All => {}
        }
        let title = if step.has_title() { &step.title } else { &run.scenario().title };
        let title = title.clone();
        let more = step.text.clone();
        let is_shared = sides == Sides::Shared;
        let commands = typed::of_step(step, run.scenario());
        Moment { at: run.now(), title, more, commands, scene, halves, is_shared, is_as_expected }
    }

    /// The narrator's sentence; empty if the scenario has none.
    pub fn sentence(&self, lang: Lang) -> String {
        staging::sentence(self.halves.iter().filter_map(|half| half.look.as_ref()), lang)
    }

    /// The scene, laid out for a size.
    pub fn picture(&self, size: Size, lang: Lang) -> Picture {
        let mut sides = Vec::new();
        for Half { cluster, view, detail, headings, .. } in &self.halves {
            let (_, heading) =
                headings.iter().find(|(of, _)| *of == lang).expect("each language has a heading");
            let heading = (!self.is_shared).then(|| heading.clone());
            sides.push(Side { cluster: *cluster, view, detail, heading });
        }
        let focus = Focus { wanted: self.halves[0].wanted.clone(), ..Focus::default() };
        compose(&sides, &self.scene, &focus, size)
    }

    /// The scene as shapes, with the messages that are under way.
    pub fn drawing(&self, size: Size, lang: Lang) -> Drawing {
        Drawing::still(&self.picture(size, lang), lang)
    }
}

impl Half {
    /// The panel of the run's cluster with the index `cluster`, whose state is `view`.
    fn of(
        run: &Run,
        cluster: usize,
        view: &ClusterView,
        look: Option<&Look>,
        scene: &Scene,
    ) -> Half {
        let world = &run.worlds()[cluster];
        let mut half = Half {
            releases: world.release.into_iter().collect(),
            replicas: Rc::new(Replicas::of(view)),
            view: view.clone(),
            verdict: Verdict::of(view),
            cluster,
            headings: Lang::ALL
                .map(|lang| (lang, staging::heading(run.scenario(), look, world.release, lang))),
            detail: Rc::new(Detail::of(&world.cluster, view, scene)),
            wanted: Vec::new(),
            look: look.cloned(),
            why: Vec::new(),
        };
        half.why = half.why(&world.cluster);
        half
    }

    /// Whether the sentence speaks of this table.
    fn is_row_meant(&self, table: &str) -> bool {
        let subject = self.look.as_ref().map(|look| &look.subject);
        matches!(subject, Some(Subject::Tables(names))
            if names.is_empty() || names.iter().any(|name| name == table))
    }

    /// How the release stands, if its scenario says so.
    pub fn outcome(&self) -> Option<(Health, &Text)> {
        self.look.as_ref()?.outcome.as_ref().map(|(health, text)| (*health, text))
    }

    /// Whether the cluster is broken or healthy as its scenario claims; `None` without a claim.
    fn is_as_expected(&self) -> Option<bool> {
        Some(match self.outcome()?.0 {
            Health::Broken => self.verdict.health != guide::Health::Healthy,
            Health::Whole => !self.is_broken(),
        })
    }

    /// Whether any table, lookup or route that the step's sentence mentions is broken.
    pub fn is_broken(&self) -> bool {
        let Some(look) = &self.look else { return false };
        let has_failed_lookup = |column: &StoreColumn| {
            look.stores.contains(&column.store) && !column.lookups.is_empty()
        };
        match look.subject {
            Subject::Tables(_) => self.meant().any(|(.., mark)| mark.is_broken()),
            Subject::Lookups => self.replicas.stores.iter().any(has_failed_lookup),
            Subject::Routes => self.view.matrix.rows.iter().any(|row| {
                let mut cells = row.cells.iter().zip(&self.replicas.stores);
                cells.any(|(cell, one)| look.stores.contains(&one.store) && cell.is_misbelieved())
            }),
            Subject::States => false,
        }
    }

    /// The state of each mentioned Region's replica on each mentioned store.
    pub fn meant(&self) -> impl Iterator<Item = (RegionId, StoreId, Mark)> {
        let tables = self.replicas.tables.iter().filter(|table| self.is_row_meant(&table.name));
        let regions = tables.flat_map(|table| &table.regions);
        regions.flat_map(|(region, marks)| {
            let marks = self.replicas.stores.iter().zip(marks);
            let is_meant = |store: StoreId| {
                self.look.as_ref().is_some_and(|look| look.stores.contains(&store))
            };
            let meant = marks.filter(move |(column, _)| is_meant(column.store));
            meant.map(|(column, mark)| (*region, column.store, *mark))
        })
    }

    /// The question behind the "Why?" link: about the worst problem that the sentence mentions.
    fn question(&self) -> Option<Question> {
        let look = self.look.as_ref()?;
        let store = *look.stores.first()?;
        match look.subject {
            Subject::Tables(_) => {
                let (region, store, mark) = self.meant().max_by_key(|(.., mark)| *mark)?;
                Some(match mark {
                    Mark::Dead => Question::Member(region, store),
                    Mark::Leaderless => self.blacklisted().unwrap_or(Question::Leader(region)),
                    Mark::Awaited => Question::Repair(region),
                    Mark::Nothing | Mark::Replica | Mark::Behind | Mark::TiFlash => return None,
                })
            }
            Subject::States => Some(Question::Record(store)),
            Subject::Routes => None,
            Subject::Lookups => {
                let column = self.replicas.stores.iter().find(|column| column.store == store)?;
                let failing = column.lookups.first().map(|to| Question::Resolve(store, *to));
                failing.or_else(|| self.blacklisted())
            }
        }
    }

    /// The "Why?" question for the first running store that has blacklisted a running store.
    fn blacklisted(&self) -> Option<Question> {
        let stores = &self.replicas.stores;
        let is_running =
            |id: &&StoreId| stores.iter().any(|column| column.store == **id && !column.is_stopped);
        let running = stores.iter().filter(|column| !column.is_stopped);
        running.into_iter().find_map(|column| {
            let target = column.blacklist.iter().find(is_running)?;
            Some(Question::Resolve(column.store, *target))
        })
    }

    /// The chain of causes that answers the "Why?" question, first cause first, in both languages.
    fn why(&self, cluster: &Cluster) -> Vec<Text> {
        let events = cluster.events();
        let Some(event) = self.question().and_then(|question| question.answer(events)) else {
            return Vec::new();
        };
        let names = Names::of_cluster(cluster);
        let path = |lang| Path::to(events, event, &cluster.knobs(), &names, lang).causes;
        let both = path(Lang::En).into_iter().zip(path(Lang::Zh));
        let mut why: Vec<Text> = both.map(|(en, zh)| Text { en: en.text, zh: zh.text }).collect();
        why.reverse();
        why
    }
}

impl Cure {
    /// Whether all its commands worked, and nothing that its sentence mentions is still broken.
    pub fn is_repaired(&self) -> bool {
        !self.has_failed && !self.half.is_broken()
    }

    /// Plays the faulty release up to the exercise, and then the cure's `step`. If that step has no
    /// `look`, the one of the story's `last` moment is used.
    fn attempt(scenario: &Scenario, step: usize, last: Option<&Moment>) -> Cure {
        let faulty = scenario.releases[0];
        let mut run = run(scenario, &[faulty]);
        run.play_to_exercise();
        let since = run.now();
        let before = run.issued().len();
        run.start_step(step);
        let address = address(scenario, run.record());
        run.finish_script();

        let Step { title, text, .. } = &scenario.steps[step];
        let has_failed = |issued: &Issued| {
            let failed =
                |outcome: &Outcome| matches!(outcome, Outcome::Refused(_) | Outcome::NotReached(_));
            issued.outcomes.iter().flatten().any(failed)
        };

        let world = &run.worlds()[0];
        let own = scenario.steps[step].looks.first();
        let look = own.or(last.and_then(|last| last.halves[0].look.as_ref()));
        let seen = Projector::default().project(&world.cluster);
        let half = Half::of(&run, 0, &seen, look, &Scene::default());
        Cure {
            title: title.clone(),
            text: text.clone(),
            commands: typed::of_cure(&scenario.steps[step], scenario),
            took: Millis(run.now().0 - since.0),
            has_failed: run.issued()[before..].iter().any(has_failed),
            address,
            half,
        }
    }
}

impl Task {
    /// Plays the faulty release to where the exercise begins.
    fn of(scenario: &Scenario, exercise: &Exercise) -> Task {
        let mut run = run(scenario, &scenario.releases[..1]);
        run.play_to_exercise();
        let view = Projector::default().project(&run.worlds()[0].cluster);
        let look = goals::look(exercise, &Replicas::of(&view));
        let scene = staging::scene_of(std::slice::from_ref(&look)).unwrap_or_default();
        let mut half = Half::of(&run, 0, &view, Some(&look), &scene);
        let goals: Vec<_> = exercise.goals.iter().map(|goal| &goal.condition).collect();
        half.wanted = half.replicas.wanted(&goals);
        let (title, more, commands) = (exercise.title.clone(), Text::default(), Text::default());
        let (at, halves) = (run.now(), vec![half]);
        let start = Moment {
            at,
            title,
            more,
            commands,
            scene,
            halves,
            is_shared: true,
            is_as_expected: None,
        };
        Task {
            is_early: exercise.before.is_some(),
            start,
            address: address(scenario, run.record()),
        }
    }
}

/// The lab's address for a run. Its inputs lose their times, so the steps play back to back.
fn address(scenario: &Scenario, record: &Record) -> String {
    let mut record = record.clone();
    record.inputs.iter_mut().for_each(|input| input.at = Millis::ZERO);
    let saved = Saved { scenario: scenario.clone(), record, looked_at: None };
    saved.query().unwrap_or_else(|| format!("#{}", saved.link()))
}

/// Clears the chains of causes that an earlier moment already has, and those shorter than three,
/// which say no more than the picture.
fn keep_new_causes(moments: &mut [Moment]) {
    let mut known: Vec<Vec<Text>> = Vec::new();
    for half in moments.iter_mut().flat_map(|moment| &mut moment.halves) {
        if half.why.len() < 3 || known.contains(&half.why) {
            half.why.clear();
        } else {
            known.push(half.why.clone());
        }
    }
}

fn run(scenario: &Scenario, releases: &[Release]) -> Run {
    Run::of_releases(scenario.clone(), releases, None).expect("a scenario that was read can be run")
}
