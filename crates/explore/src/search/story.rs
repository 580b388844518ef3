//! Writes a finding as a scenario that plays as a story, and that expects what it claims.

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
    /// `None` unless the harm is still there when the longest time to settle has passed. The
    /// numbers are [`Finding::progress`](super::Finding::progress).
    pub(super) fn story(&self, hit: &Hit, behaviors: &Behaviors) -> Option<(Scenario, Vec<u64>)> {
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
        let mut story = Scenario {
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
        };

        // The ending is written from a run of the story itself, so the file cannot claim more.
        let mut run = Run::of_releases(story.clone(), &releases, None).ok()?;
        run.start_all();
        run.finish_script();
        story.end = run.now();
        let clusters = Vec::from_iter(run.worlds().iter().map(|world| &world.cluster));
        let claim = claim(fact, clusters[0], clusters.get(1).copied());
        let opposite =
            Vec::from_iter(claim.first().map(|it| Check { holds: !it.holds, ..it.clone() }));
        for ((release, cluster), checks) in
            releases.into_iter().zip(&clusters).zip([claim, opposite])
        {
            if checks.is_empty()
                || checks.iter().any(|it| holds(&it.condition, cluster) != it.holds)
            {
                return None;
            }
            story.expectations.push(Expectation { release, text: Text::default(), checks });
        }
        let last = story.steps.len() - 1;
        story.steps[last].looks = ending(hit, clusters[0]);
        if let Some(spared) = spared {
            let text = Text::of(|lang| reason(behaviors, *release, *spared, lang));
            story.steps[last].text = text.clone();
            story.causes.push(Cause { text, step: last });
        }
        let mut progress = Vec::new();
        if fact.aspect == Aspect::TiflashMissing {
            let measure = Measure::Progress(fact.subject.clone());
            progress.extend(clusters.iter().filter_map(|cluster| measured(&measure, cluster)));
        }
        Some((Scenario::parse(&story.id, &story.to_string()).ok()?, progress))
    }
}

fn words(key: &'static str) -> Text {
    Text::of(|lang| lang.text(key).to_owned())
}

/// A clause as a headline. A table's name at its start keeps its case.
fn sentence_case(clause: &str) -> String {
    let first = clause.split(' ').next().unwrap_or_default();
    match first.chars().next() {
        Some(letter) if letter.is_ascii_lowercase() && !first.contains('.') => {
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

/// A scene with the stores of a command in front. Without any, the events choose the scene.
fn looks_at(action: &Action) -> Vec<Look> {
    let stores = stores_of(action);
    if stores.is_empty() { Vec::new() } else { vec![Look { stores, ..Look::default() }] }
}

/// The lines of `expect` that state a fact. The spared release has to contradict the first.
fn claim(fact: &Fact, cluster: &Cluster, spared: Option<&Cluster>) -> Vec<Check> {
    let is = |condition| Check { number: 0, holds: true, condition };
    let is_not = |condition| Check { number: 0, holds: false, condition };
    let table = fact.subject.clone();
    match fact.aspect {
        Aspect::LostWrites => {
            let least = spared.map_or(0, |spared| spared.client_stats().lost()) + 1;
            vec![is(Condition::Within(Measure::LostWrites, Bound::AtLeast(least)))]
        }
        Aspect::Unavailable => vec![is_not(Condition::Writable(table))],
        Aspect::TiflashMissing => vec![is_not(Condition::Available(table))],
        Aspect::RecoveryFailed => vec![is(Condition::RecoveryFailed)],
        Aspect::RecoveryStuck => {
            let mut ends = [Condition::RecoveryFinished, Condition::RecoveryFailed];
            ends.order_by_key(|end| spared.is_none_or(|spared| !holds(end, spared)));
            ends.map(is_not).into()
        }
        Aspect::StuckStore => {
            let state = Some(StoreState::Offline);
            offline(cluster).map(|store| is(Condition::StoreIs { store, state })).collect()
        }
        Aspect::LaggingMembers => {
            let healthy = cluster.tidb().tables().map(|it| Condition::Healthy(it.name.clone()));
            let is_spared = |it: &Condition| spared.is_none_or(|spared| holds(it, spared));
            healthy.filter(|it| !holds(it, cluster) && is_spared(it)).map(is_not).collect()
        }
        Aspect::DeadMembers => vec![is(Condition::DeadPeers { at_least: 1 })],
        Aspect::Lookups => {
            let at_least = 2 * spared.map_or(0, Cluster::failed_resolves) + 10;
            vec![is(Condition::FailedResolves { at_least })]
        }
        Aspect::Refused => Vec::new(),
    }
}

fn offline(cluster: &Cluster) -> impl Iterator<Item = StoreId> {
    let records = cluster.pd().stores().iter();
    records.filter(|(_, record)| record.state == StoreState::Offline).map(|(store, _)| *store)
}

/// The scene of the last step, which points at the harm.
fn ending(hit: &Hit, cluster: &Cluster) -> Vec<Look> {
    let Hit { fact, release, spared, .. } = hit;
    let running = |engine| {
        let stores = cluster.stores().filter(|it| it.is_running());
        Vec::from_iter(
            stores.filter(|it| cluster.store_meta(it).engine == engine).map(|it| it.id()),
        )
    };
    let table = || Subject::Tables(vec![fact.subject.clone()]);
    let (subject, mut stores) = match fact.aspect {
        Aspect::LostWrites | Aspect::Unavailable => (table(), running(Engine::TiKv)),
        Aspect::TiflashMissing => (table(), running(Engine::TiFlash)),
        Aspect::StuckStore => (Subject::States, offline(cluster).collect()),
        Aspect::Lookups => (
            Subject::Lookups,
            cluster.orphaned_resolve_loops().iter().take(1).map(|it| it.0).collect(),
        ),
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
    let side = |release: &Release, health, key| Look {
        release: Some(*release),
        outcome: Some((health, words(key))),
        ..look.clone()
    };
    vec![
        side(release, Health::Broken, "found-affected"),
        side(spared, Health::Whole, "found-spared"),
    ]
}
