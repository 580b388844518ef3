//! Writes a search's *hit* (a sequence that ends with a harm) as a scenario: a story with a step
//! for each command, and `expect` lines that check the harm. In a search for differences, the
//! scenario also plays the *unaffected* release, which does not have the harm.

use commands::{Bound, Condition, Measure, holds, measured};
use scenario::story::{Cause, Expectation, Health, Look, Subject};
use scenario::{Check, Line, Releases, Request, Run, Scenario, Step, Text};
use sim::sorted::Order;
use sim::store::{Engine, StoreState};
use sim::{Cluster, Release, StoreId};
use text::{Lang, text};

use super::{Goal, Hit, Search, step_title};
use crate::outcome::LONGEST_SETTLING_MS;
use crate::script::Action;
use crate::shrink::stores_of;
use crate::{Aspect, Behaviors, Fact};

impl Search {
    /// Returns the hit's scenario and [`Finding::progress`](super::Finding::progress), or `None` if
    /// the harm is gone after the longest settling time.
    pub(super) fn story(&self, hit: &Hit, behaviors: &Behaviors) -> Option<(Scenario, Vec<u64>)> {
        let Hit { fact, release, spared, .. } = hit;
        let mut story = self.draft_story(hit)?;

        // The ending is written from a run of the story itself, so the file cannot claim more.
        let mut run = Run::of_releases(story.clone(), &story.releases, None).ok()?;
        run.start_all();
        run.finish_script();
        story.end = run.now();
        let clusters: Vec<_> = run.worlds().iter().map(|simulated| &simulated.cluster).collect();
        story.expectations = verified_expectations(fact, story.releases, &clusters)?;

        let last_step = story.steps.len() - 1;
        story.steps[last_step].looks = ending(hit, clusters[0]);
        if let Some(spared) = spared {
            let text = Text::of(|lang| reason(behaviors, *release, *spared, lang));
            story.steps[last_step].text = text.clone();
            story.causes.push(Cause { text, step: last_step });
        }

        let mut tiflash_progress = Vec::new();
        if fact.aspect == Aspect::TiflashMissing {
            let measure = Measure::Progress(fact.subject.clone());
            tiflash_progress
                .extend(clusters.iter().filter_map(|cluster| measured(&measure, cluster)));
        }
        Some((Scenario::parse(&story.id, &story.to_string()).ok()?, tiflash_progress))
    }

    /// The hit's scenario without its ending: the prelude, a step for each command with the waits
    /// that follow it, and a last step in which the cluster settles.
    fn draft_story(&self, hit: &Hit) -> Option<Scenario> {
        let Hit { fact, release, spared, .. } = hit;
        let mut steps = vec![step(words("found-start"), &self.prelude)];
        for actions in hit.actions.chunk_by(|_, next| matches!(next, Action::Wait(_))) {
            match &actions[0] {
                Action::Command(command) => {
                    let title = Text::of(|lang| step_title(command, &self.cluster.setup, lang));
                    steps.push(Step { looks: looks_at(&actions[0]), ..step(title, actions) });
                }
                Action::Wait(_) | Action::Upgrade(_) => steps[0].lines.extend(lines(actions)),
            }
        }
        let harm = Text::of(|lang| sentence_case(&fact.text(lang)));
        steps.push(step(harm.clone(), &[Action::Wait(LONGEST_SETTLING_MS)]));

        let releases = match self.goal {
            Goal::Difference(..) => Releases::two(*release, (*spared)?),
            Goal::Damage(_) => Releases::one(*release),
        };
        let opening = Text::of(|lang| match spared {
            Some(spared) => {
                text!(lang, "found-difference", fact = fact.text(lang), release, spared)
            }
            None => text!(lang, "found-damage", fact = fact.text(lang), release),
        });
        Some(Scenario {
            id: format!("found-{}-{}", fact.aspect.name(), hit.number),
            title: harm,
            opening,
            seed: self.seed,
            variant: 0,
            minutes: None,
            steps,
            causes: Vec::new(),
            exercise: None,
            releases,
            expectations: Vec::new(),
            ..self.cluster.clone()
        })
    }
}

/// The expectations that the first release ends with `fact` and the second, if any, does not.
/// Returns `None` unless they hold in `clusters`, which have played the story in these releases.
fn verified_expectations(
    fact: &Fact,
    releases: Releases,
    clusters: &[&Cluster],
) -> Option<Vec<Expectation>> {
    let affected_checks = claim(fact, clusters[0], clusters.get(1).copied());
    let first_check = affected_checks.first()?;
    let unaffected_checks = vec![Check { holds: !first_check.holds, ..first_check.clone() }];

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

fn words(key: &'static str) -> Text {
    Text::of(|lang| lang.text(key).to_owned())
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

fn reason(behaviors: &Behaviors, from: Release, to: Release, lang: Lang) -> String {
    let changes =
        behaviors.changes(from, to, lang).join(if lang == Lang::Zh { "；" } else { "; " });
    format!("{} {changes}", behaviors.heading(lang))
}

fn lines(actions: &[Action]) -> Vec<Line> {
    let line =
        |request: Request| Line { number: 0, written: String::new(), request, checks: vec![] };
    actions.iter().filter_map(Action::request).map(line).collect()
}

fn step(title: Text, actions: &[Action]) -> Step {
    Step { title, lines: lines(actions), ..Step::default() }
}

/// A scene that shows the stores of a command. If there are none, the events choose the scene.
fn looks_at(action: &Action) -> Vec<Look> {
    let stores = stores_of(action);
    if stores.is_empty() { Vec::new() } else { vec![Look { stores, ..Look::default() }] }
}

/// The `expect` checks that state `fact` about `cluster`. They are chosen so that the first one
/// fails in the `unaffected` cluster.
fn claim(fact: &Fact, cluster: &Cluster, unaffected: Option<&Cluster>) -> Vec<Check> {
    let is = |condition| Check { number: 0, holds: true, condition };
    let is_not = |condition| Check { number: 0, holds: false, condition };
    let table = fact.subject.clone();
    match fact.aspect {
        Aspect::LostWrites => {
            let least = unaffected.map_or(0, |unaffected| unaffected.client_stats().lost()) + 1;
            vec![is(Condition::Within(Measure::LostWrites, Bound::AtLeast(least)))]
        }
        Aspect::Unavailable => vec![is_not(Condition::Writable(table))],
        Aspect::TiflashMissing => vec![is_not(Condition::Available(table))],
        Aspect::RecoveryFailed => vec![is(Condition::RecoveryFailed)],
        Aspect::RecoveryStuck => {
            // Put first the way in which the recovery ended in the unaffected cluster.
            let mut ends = [Condition::RecoveryFinished, Condition::RecoveryFailed];
            ends.order_by_key(|end| unaffected.is_none_or(|unaffected| !holds(end, unaffected)));
            ends.map(is_not).into()
        }
        Aspect::StuckStore => {
            let state = Some(StoreState::Offline);
            offline(cluster).map(|store| is(Condition::StoreIs { store, state })).collect()
        }
        Aspect::LaggingMembers => {
            let tables = cluster.tidb().tables();
            let conditions = tables.map(|table| Condition::Healthy(table.name.clone()));
            let tells_apart = |healthy: &Condition| {
                !holds(healthy, cluster) && unaffected.is_none_or(|other| holds(healthy, other))
            };
            conditions.filter(tells_apart).map(is_not).collect()
        }
        Aspect::DeadMembers => vec![is(Condition::DeadPeers { at_least: 1 })],
        Aspect::Lookups => {
            // Clearly more failures than the unaffected cluster has.
            let at_least = 2 * unaffected.map_or(0, Cluster::failed_resolves) + 10;
            vec![is(Condition::FailedResolves { at_least })]
        }
        Aspect::Refused => Vec::new(),
    }
}

fn offline(cluster: &Cluster) -> impl Iterator<Item = StoreId> {
    let records = cluster.pd().stores().iter();
    records.filter(|(_, record)| record.state == StoreState::Offline).map(|(store, _)| *store)
}

/// The scenes of the last step, which show the harm: one scene, or one for each of two releases.
fn ending(hit: &Hit, cluster: &Cluster) -> Vec<Look> {
    let Hit { fact, release, spared, .. } = hit;
    let running = |engine| {
        let stores = cluster.stores().filter(|store| store.is_running());
        Vec::from_iter(
            stores
                .filter(|store| cluster.store_meta(store).engine == engine)
                .map(|store| store.id()),
        )
    };
    let table = || Subject::Tables(vec![fact.subject.clone()]);
    let (subject, mut stores) = match fact.aspect {
        Aspect::LostWrites | Aspect::Unavailable => (table(), running(Engine::TiKv)),
        Aspect::TiflashMissing => (table(), running(Engine::TiFlash)),
        Aspect::StuckStore => (Subject::States, offline(cluster).collect()),
        Aspect::Lookups => {
            let loops = cluster.orphaned_resolve_loops();
            (Subject::Lookups, loops.iter().take(1).map(|(store, ..)| *store).collect())
        }
        Aspect::RecoveryStuck
        | Aspect::RecoveryFailed
        | Aspect::LaggingMembers
        | Aspect::DeadMembers
        | Aspect::Refused => (Subject::default(), Vec::new()),
    };
    if stores.is_empty() {
        stores = cluster.stores().map(|store| store.id()).collect();
    }

    let look = Look { subject, stores, ..Look::default() };
    let Some(spared) = spared else { return vec![look] };
    let scene_in = |release: &Release, health, key| Look {
        release: Some(*release),
        outcome: Some((health, words(key))),
        ..look.clone()
    };
    vec![
        scene_in(release, Health::Broken, "found-affected"),
        scene_in(spared, Health::Whole, "found-spared"),
    ]
}
