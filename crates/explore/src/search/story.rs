//! Writes a search's *hit* (a sequence that ends with a harm) as a scenario: a story with a step
//! for each command, and `expect` lines that check the harm. In a search for differences, the
//! scenario also plays the *unaffected* release, which does not have the harm.

use std::rc::Rc;

use commands::{Bound, ClusterMeasure, Condition, holds, measure_value};
use scenario::story::{Expectation, IncidentCause, SceneSpec, SceneSubject, StatedHealth};
use scenario::{
    ConditionCheck, FINDING_ID_PREFIX, Releases, Request, Run, Scenario, Step, StepLine, Text,
};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreState};
use sim::{Cluster, RegionId, Release, StoreId};
use text::{Lang, text};
use view::scene::{ContrastMeasure, worst_region};
use view::state::cluster_view::RegionRow;
use view::{ClusterView, Projector};

use super::{Search, SearchGoal, SearchHit, step_title};
use crate::outcome::LONGEST_SETTLING_MS;
use crate::script::ScriptAction;
use crate::shrink::stores_of;
use crate::{DecidingBehaviors, HarmKind, OutcomeFact};

impl Search {
    /// Returns the hit's scenario and, if the harm is a missing TiFlash replica, the table's
    /// `PROGRESS` in each release. Returns `None` if the harm is gone after the cluster settles.
    pub(super) fn write_story(
        &self,
        hit: &SearchHit,
        behaviors: &DecidingBehaviors,
    ) -> Option<(Scenario, Vec<u64>)> {
        let SearchHit { fact, release, unaffected_release: unaffected, .. } = hit;
        let mut story = self.draft_story(hit)?;

        // Play the story, and take its end time and `expect` lines from that run. This way the file
        // only claims what really happens when it is played.
        let mut run = Run::from_releases(story.clone(), &story.releases, None).ok()?;
        run.start_all_steps();
        run.finish_script();
        story.end = run.now();
        let clusters: Vec<_> = run.clusters().iter().map(|simulated| &simulated.cluster).collect();
        story.expectations = verified_expectations(fact, story.releases, &clusters)?;

        // The last step shows the harm and, in a search for differences, explains its cause.
        let last_step = story.steps.len() - 1;
        let view = Projector::default().project(clusters[0]);
        let scene = scene_for_harm(hit, clusters[0], &view);
        if let Some(region) = scene.open_region {
            open_in_all_steps(&mut story, region);
        }
        story.steps[last_step].scenes = final_scenes(hit, scene);
        if let Some(unaffected) = unaffected {
            let text = Text::from_fn(|lang| cause_text(behaviors, *release, *unaffected, lang));
            story.steps[last_step].text = text.clone();
            story.causes.push(IncidentCause { text, step: last_step });
        }

        let tiflash_progress = tiflash_progress(fact, &clusters);
        // Return the scenario as it will be read back from its file.
        Some((Scenario::parse(&story.id, &story.to_string()).ok()?, tiflash_progress))
    }

    /// The hit's scenario without its ending: the `expect` lines, the cause and the last scenes.
    fn draft_story(&self, hit: &SearchHit) -> Option<Scenario> {
        let SearchHit { fact, release, unaffected_release, .. } = hit;
        let harm = Text::from_fn(|lang| sentence_case(&fact.text(lang)));
        // The last step waits for the cluster to settle, and has the harm as its title.
        let mut steps = self.steps_for_actions(&hit.actions);
        steps.push(scenario_step(harm.clone(), &[ScriptAction::Wait(LONGEST_SETTLING_MS)]));

        let releases = match self.goal {
            SearchGoal::Difference(..) => Releases::two(*release, (*unaffected_release)?),
            SearchGoal::Damage(_) => Releases::one(*release),
        };
        let opening = Text::from_fn(|lang| match unaffected_release {
            Some(spared) => {
                text!(lang, "found-difference", fact = fact.text(lang), release, spared)
            }
            None => text!(lang, "found-damage", fact = fact.text(lang), release),
        });
        Some(Scenario {
            id: format!("{FINDING_ID_PREFIX}{}-{}", fact.kind.name(), hit.try_number),
            title: harm,
            opening,
            seed: self.seed,
            variant: 0,
            minutes: None,
            steps,
            causes: Vec::new(),
            dial: None,
            dial_mistake: None,
            deal: None,
            exercise: None,
            releases,
            expectations: Vec::new(),
            ..self.base_scenario.clone()
        })
    }

    /// A first step that sets the cluster up, and then a step for each command of `actions`,
    /// together with the waits that follow it.
    fn steps_for_actions(&self, actions: &[ScriptAction]) -> Vec<Step> {
        let mut steps = vec![scenario_step(text_for_key("found-start"), &self.prelude)];
        for chunk in actions.chunk_by(|_, next| matches!(next, ScriptAction::Wait(_))) {
            match &chunk[0] {
                ScriptAction::Command(command) => {
                    let title =
                        Text::from_fn(|lang| step_title(command, &self.base_scenario.setup, lang));
                    let scenes = scenes_for_action(&chunk[0]);
                    steps.push(Step { scenes, ..scenario_step(title, chunk) });
                }
                // Waits before the first command are added to the first step.
                ScriptAction::Wait(_) | ScriptAction::Upgrade(_) => {
                    steps[0].lines.extend(scenario_lines(chunk))
                }
            }
        }
        steps
    }
}

/// If the harm is a missing TiFlash replica, its table's `PROGRESS` in each cluster, in percent.
fn tiflash_progress(fact: &OutcomeFact, clusters: &[&Cluster]) -> Vec<u64> {
    if fact.kind != HarmKind::TiflashMissing {
        return Vec::new();
    }
    let measure = ClusterMeasure::Progress(fact.subject.clone());
    clusters.iter().filter_map(|cluster| measure_value(&measure, cluster)).collect()
}

/// The expectations that the first release ends with `fact` and the second, if any, does not.
/// Returns `None` unless they hold in `clusters`, which have played the story in these releases.
fn verified_expectations(
    fact: &OutcomeFact,
    releases: Releases,
    clusters: &[&Cluster],
) -> Option<Vec<Expectation>> {
    let affected_checks = checks_for_fact(fact, clusters[0], clusters.get(1).copied());

    // In the unaffected release, the first of these checks has to give the opposite result.
    let first_check = affected_checks.first()?;
    let unaffected_checks =
        vec![ConditionCheck { holds: !first_check.holds, ..first_check.clone() }];

    let mut expectations = Vec::new();
    let checks_by_release = releases.into_iter().zip([affected_checks, unaffected_checks]);
    for ((release, checks), cluster) in checks_by_release.zip(clusters) {
        if checks.iter().any(|check| holds(&check.condition, cluster) != check.holds) {
            return None;
        }
        expectations.push(Expectation { release, text: Text::default(), checks });
    }
    Some(expectations)
}

fn text_for_key(key: &'static str) -> Text {
    Text::from_fn(|lang| lang.text(key).to_owned())
}

/// Capitalizes a clause for use as a headline, unless it begins with a table's name (`db.table`).
fn sentence_case(clause: &str) -> String {
    let first_word = clause.split(' ').next().unwrap_or_default();
    match first_word.chars().next() {
        Some(letter) if letter.is_ascii_lowercase() && !first_word.contains('.') => {
            format!("{}{}", letter.to_ascii_uppercase(), &clause[1..])
        }
        Some(_) | None => clause.to_owned(),
    }
}

/// The cause of a difference as a sentence: how the deciding behaviors change between two releases.
fn cause_text(behaviors: &DecidingBehaviors, from: Release, to: Release, lang: Lang) -> String {
    let separator = if lang == Lang::Zh { "；" } else { "; " };
    let changes = behaviors.describe_changes(from, to, lang).join(separator);
    format!("{} {changes}", behaviors.heading(lang))
}

/// The actions as lines of a step. They come from no file, so they have no line number or text.
fn scenario_lines(actions: &[ScriptAction]) -> Vec<StepLine> {
    let line = |request: Request| StepLine {
        line_number: 0,
        written: String::new(),
        request,
        checks: vec![],
    };
    actions.iter().filter_map(ScriptAction::request).map(line).collect()
}

fn scenario_step(title: Text, actions: &[ScriptAction]) -> Step {
    Step { title, lines: scenario_lines(actions), ..Step::default() }
}

/// A scene that shows the stores of a command. If there are none, the events choose the scene.
fn scenes_for_action(action: &ScriptAction) -> Vec<SceneSpec> {
    let stores = stores_of(action);
    if stores.is_empty() { Vec::new() } else { vec![SceneSpec { stores, ..SceneSpec::default() }] }
}

/// The `expect` checks that state `fact` about `cluster`. They are chosen so that the first one
/// fails in the `unaffected` cluster.
fn checks_for_fact(
    fact: &OutcomeFact,
    cluster: &Cluster,
    unaffected: Option<&Cluster>,
) -> Vec<ConditionCheck> {
    let is = |condition| ConditionCheck { line_number: 0, holds: true, condition };
    let is_not = |condition| ConditionCheck { line_number: 0, holds: false, condition };
    let table = fact.subject.clone();
    match fact.kind {
        HarmKind::LostWrites => {
            // At least one more lost write than the unaffected cluster has.
            let least = unaffected.map_or(0, |unaffected| unaffected.client_stats().lost()) + 1;
            vec![is(Condition::Within(ClusterMeasure::LostWrites, Bound::AtLeast(least)))]
        }
        HarmKind::Unavailable => vec![is_not(Condition::Writable(table))],
        HarmKind::TiflashMissing => vec![is_not(Condition::Available(table))],
        HarmKind::RecoveryFailed => vec![is(Condition::RecoveryFailed)],
        HarmKind::RecoveryStuck => {
            // A stuck recovery has neither finished nor failed. The first check has to fail in the
            // unaffected cluster, so begin with the ending that its recovery had (`false` sorts
            // first).
            let mut ends = [Condition::RecoveryFinished, Condition::RecoveryFailed];
            ends.stable_sort_by_key(|end| {
                unaffected.is_none_or(|unaffected| !holds(end, unaffected))
            });
            ends.map(is_not).into()
        }
        HarmKind::StuckStore => {
            let state = Some(StoreState::Offline);
            offline_stores(cluster).map(|store| is(Condition::StoreIs { store, state })).collect()
        }
        HarmKind::LaggingMembers => {
            // The tables that are unhealthy only in the affected cluster.
            let tables = cluster.tidb().tables();
            let conditions = tables.map(|table| Condition::Healthy(table.name.clone()));
            let tells_apart = |healthy: &Condition| {
                !holds(healthy, cluster) && unaffected.is_none_or(|other| holds(healthy, other))
            };
            conditions.filter(tells_apart).map(is_not).collect()
        }
        HarmKind::DeadMembers => vec![is(Condition::DeadPeers { at_least: 1 })],
        HarmKind::Lookups => {
            // Some lookups may fail in the unaffected cluster too, so demand a clear margin.
            let at_least = 2 * unaffected.map_or(0, Cluster::failed_resolves) + 10;
            vec![is(Condition::FailedResolves { at_least })]
        }
        // A search never reports a refusal.
        HarmKind::Refused => Vec::new(),
    }
}

fn offline_stores(cluster: &Cluster) -> impl Iterator<Item = StoreId> {
    let records = cluster.pd().stores().iter();
    records.filter(|(_, record)| record.state == StoreState::Offline).map(|(store, _)| *store)
}

/// The scenes of the last step, which show the harm: one scene, or one for each of two releases.
fn final_scenes(hit: &SearchHit, scene: SceneSpec) -> Vec<SceneSpec> {
    let SearchHit { release, unaffected_release: unaffected, .. } = hit;
    let Some(unaffected) = unaffected else { return vec![scene] };

    // Show the same scene in both releases, each labeled with how it ends.
    let scene_in = |release: &Release, health, label_key| SceneSpec {
        release: Some(*release),
        outcome: Some((health, text_for_key(label_key))),
        ..scene.clone()
    };
    let spared = scene_in(unaffected, StatedHealth::Whole, "found-spared");
    vec![
        scene_in(release, StatedHealth::Broken, "found-affected"),
        SceneSpec { sentence: Text::default(), ..spared },
    ]
}

/// Lets every step show this Region from close by, so that one picture leads up to the harm.
fn open_in_all_steps(story: &mut Scenario, region: RegionId) {
    let stores: Vec<StoreId> = story.setup.stores.iter().map(|store| store.meta.id).collect();
    for step in &mut story.steps {
        if step.scenes.is_empty() {
            step.scenes.push(SceneSpec { stores: stores.clone(), ..SceneSpec::default() });
        }
        step.scenes[0].open_region = Some(region);
    }
}

/// The Region in which a harm shows best; `None` if the harm concerns stores and not Regions.
fn harmed_region<'a>(fact: &OutcomeFact, view: &'a ClusterView) -> Option<&'a Rc<RegionRow>> {
    let matrix = &view.matrix;
    let mut rows_of_table =
        matrix.rows.iter().filter(|row| row.table.as_deref() == Some(fact.subject.as_str()));
    match fact.kind {
        HarmKind::TiflashMissing => rows_of_table.find(|row| row.lacks_tiflash_replica),
        HarmKind::Unavailable => rows_of_table.find(|row| !matrix.accepts_writes(row)),
        HarmKind::LostWrites => rows_of_table.find(|row| !row.is_index),
        HarmKind::RecoveryStuck
        | HarmKind::RecoveryFailed
        | HarmKind::LaggingMembers
        | HarmKind::DeadMembers => matrix.row(worst_region(&[view])?),
        HarmKind::StuckStore | HarmKind::Lookups | HarmKind::Refused => None,
    }
}

/// Says which dead learners keep a Region from its TiFlash replica. Empty if there are none.
fn dead_learners_sentence(row: &RegionRow, view: &ClusterView, release: Release) -> Text {
    let dead = view.matrix.members(row).filter(|(cell, store)| {
        store.engine == Engine::TiFlash && store.is_up() && cell.is_destroyed()
    });
    let names: Vec<String> = dead.map(|(_, store)| store.id.to_string()).collect();
    if names.is_empty() {
        return Text::default();
    }
    Text::from_fn(|lang| text!(lang, "found-dead-learners", release, stores = lang.list(&names)))
}

/// The scene in which a harm is visible: its subject, such as a table, its Region and the stores to
/// show. `view` is the view of `cluster`.
fn scene_for_harm(hit: &SearchHit, cluster: &Cluster, view: &ClusterView) -> SceneSpec {
    let fact = &hit.fact;
    let running_stores = |engine| {
        let stores = cluster.stores().filter(|store| store.is_running());
        stores
            .filter(|store| cluster.store_meta(store).engine == engine)
            .map(|store| store.id())
            .collect::<Vec<_>>()
    };
    let table = || SceneSubject::Tables(vec![fact.subject.clone()]);
    let (subject, mut stores) = match fact.kind {
        HarmKind::LostWrites | HarmKind::Unavailable => (table(), running_stores(Engine::TiKv)),
        HarmKind::TiflashMissing => (table(), running_stores(Engine::TiFlash)),
        HarmKind::StuckStore => (SceneSubject::States, offline_stores(cluster).collect()),
        HarmKind::Lookups => {
            // One store that keeps looking up an address is enough to show the harm.
            let loops = cluster.orphaned_resolve_loops();
            (SceneSubject::Lookups, loops.iter().take(1).map(|(store, ..)| *store).collect())
        }
        HarmKind::RecoveryStuck
        | HarmKind::RecoveryFailed
        | HarmKind::LaggingMembers
        | HarmKind::DeadMembers
        | HarmKind::Refused => (SceneSubject::default(), Vec::new()),
    };
    // If the harm points at no store in particular, show them all.
    if stores.is_empty() {
        stores = cluster.stores().map(|store| store.id()).collect();
    }

    let row = harmed_region(fact, view);
    let open_region = row.map(|row| row.region);
    let mut scene = SceneSpec { subject, stores, open_region, ..SceneSpec::default() };
    if let (HarmKind::TiflashMissing, Some(row)) = (fact.kind, row) {
        scene.measure = Some(ContrastMeasure::Tiflash);
        scene.sentence = dead_learners_sentence(row, view, hit.release);
    }
    scene
}
