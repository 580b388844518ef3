//! The search in its worker, and the reports in which it tells the page of it.
//!
//! A report is a word, a line break and the content. `explore-runner.js` reads the words that end a
//! worker, and says `failed` for one that crashed.

use explore::script::Action;
use explore::{Comparison, Finding, Host, Progress, Search};
use scenario::{Request, Saved, Scenario, library};
use sim::sorted::Order;
use sim::{Command, Release};

/// How each incident of the library ends in every release, and which behaviors decide that.
const COMPARISONS: &str = include_str!("../../../../crates/site/sides.txt");

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Report {
    /// The releases ended alike in a try.
    Tried,
    /// They ended differently after these commands. If another try follows, that did not hold.
    Hit(Vec<Command>),
    /// The commands that are left of the hit.
    Shrinking(Vec<Command>),
    Found(Box<Found>),
    Nothing,
    Failed,
}

/// The parts of a [`Finding`] that the page shows, as they arrive from the worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    /// The name of the harm's [`Aspect`](explore::Aspect).
    pub(crate) aspect: String,
    /// The ID of the incident that has the same cause.
    pub(crate) incident: Option<String>,
    /// The pull requests that the spared release owes it to.
    pub(crate) fixes: Vec<String>,
    /// The TiFlash progress in each release, if that is the difference.
    pub(crate) progress: Vec<String>,
    /// The first of its releases has the harm.
    pub(crate) story: Scenario,
}

impl Report {
    /// The reports of a batch from `explore-runner.js`. One that cannot be read is a failure.
    pub(super) fn all_in(batch: &str) -> impl Iterator<Item = Report> {
        batch.split('\u{c}').map(|text| Report::parse(text).unwrap_or(Report::Failed))
    }

    fn parse(text: &str) -> Option<Report> {
        let (word, content) = text.split_once('\n').unwrap_or((text, ""));
        let commands = || {
            let requests = content.lines().filter_map(|line| scenario::parse(line).ok());
            let command = |it| if let Request::Command(it) = it { Some(it) } else { None };
            requests.filter_map(command).collect()
        };
        Some(match word {
            "tried" => Report::Tried,
            "hit" => Report::Hit(commands()),
            "shrinking" => Report::Shrinking(commands()),
            "found" => {
                let mut parts = content.splitn(5, '\n');
                let mut list = || {
                    Some(Vec::from_iter(parts.next()?.split_terminator('\t').map(str::to_owned)))
                };
                let (aspect, incident) = (list()?.pop()?, list()?.pop());
                let (fixes, progress) = (list()?, list()?);
                let story = Scenario::parse("found", parts.next()?).ok()?;
                Report::Found(Box::new(Found { aspect, incident, fixes, progress, story }))
            }
            "nothing" => Report::Nothing,
            _ => return None,
        })
    }
}

/// Posts the progress of a search.
struct Worker<P>(P);

impl<P: Fn(String) + Sync> Host for Worker<P> {
    fn show(&self, progress: Progress<'_>) {
        let (word, actions) = match progress {
            Progress::Tried { is_hit: false, .. } => ("tried", &[][..]),
            Progress::Tried { actions, is_hit: true } => ("hit", actions),
            Progress::Shrinking(actions) => ("shrinking", actions),
            Progress::Played(_) => return,
        };
        let lines = Vec::from_iter(actions.iter().map(Action::to_string));
        self.0(format!("{word}\n{}", lines.join("\n")));
    }
}

/// Searches for a difference between the two releases of a run, with the run's seed.
pub(crate) fn search(saved: Saved, post: impl Fn(String) + Sync) {
    let (worker, searched) = (Worker(post), saved.scenario.id.clone());
    let [(Some(a), _), (Some(b), _)] = saved.record.worlds[..] else {
        return worker.0("failed".to_owned());
    };
    worker.0(match Search::first(saved.scenario, [a, b], saved.record.seed, &worker) {
        Ok(Some(finding)) => {
            let Finding { fact, release, spared, behaviors, progress, scenario, .. } = &finding;
            // Several incidents can have one cause. The one whose cluster was searched comes first.
            let mut incidents = Vec::from_iter(library::ids());
            incidents.order_by_key(|id| *id != searched);
            let incident = incidents.into_iter().find(|id| has_same_cause(id, &finding));
            format!(
                "found\n{}\n{}\n{}\n{}\n{scenario}",
                fact.aspect.name(),
                incident.unwrap_or_default(),
                behaviors.fixes(*release, spared.unwrap_or(*release)).join("\t"),
                Vec::from_iter(progress.iter().map(u64::to_string)).join("\t"),
            )
        }
        Ok(None) => "nothing".to_owned(),
        Err(_) => "failed".to_owned(),
    });
}

/// Whether the behaviors that decide a finding also end such a harm between an incident's releases.
fn has_same_cause(incident: &str, finding: &Finding) -> bool {
    let recorded = COMPARISONS.split_once(&format!("\n# {incident}\n"));
    let comparison = recorded.and_then(|(_, rest)| Comparison::parse(rest.split("\n\n").next()?));
    let (Some(comparison), Some(scenario)) = (comparison, library::load(incident)) else {
        return false;
    };
    let [faulty, fixed] = scenario.releases.compared();
    let has = |release: Release, fact| {
        comparison.group(release).is_some_and(|group| group.outcome.has(fact))
    };
    let is_as_faulty = finding
        .behaviors
        .knobs
        .iter()
        .all(|knob| knob.get(&finding.release.knobs()) == knob.get(&faulty.knobs()));
    let deciding = comparison.boundaries.iter().filter(|boundary| {
        faulty <= boundary.from && boundary.to <= fixed && boundary.behaviors == finding.behaviors
    });
    is_as_faulty
        && deciding.flat_map(|boundary| &boundary.facts).any(|fact| {
            fact.aspect == finding.fact.aspect && has(faulty, fact) && !has(fixed, fact)
        })
}
