//! The worker's side of "Search for a bug", and the reports that it posts to the page. A *hit* is
//! a try in which the two releases end differently, and *shrinking* removes commands from it.
//!
//! A report is a keyword, a line break and the content. `explore-runner.js` ends the worker at a
//! final keyword, and sends `failed` at a crash.

use explore::script::ScriptAction;
use explore::{Comparison, ExploreProgress, Host, Search, SearchFinding};
use scenario::{Request, SavedRun, Scenario, library};
use sim::sorted::StableSort;
use sim::{Command, Release};
use view::words::behavior::ReleaseBehavior;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchReport {
    /// The releases ended alike in a try.
    Tried,
    /// They ended differently after these commands. If another try follows, the hit was dropped.
    Hit(Vec<Command>),
    /// The commands that are left of the hit.
    Shrinking(Vec<Command>),
    Found(Box<FoundDifference>),
    NothingFound,
    Failed,
}

/// The parts of a [`SearchFinding`] that the page shows, as they arrive from the worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundDifference {
    /// The name of the [`HarmKind`](explore::HarmKind).
    pub harm_kind: String,
    /// The ID of the incident that has the same cause.
    pub incident: Option<String>,
    /// The pull requests because of which the other release does not have the harm.
    pub fixes: Vec<String>,
    /// The TiFlash progress in each release, if that is the difference.
    pub tiflash_progress: Vec<String>,
    /// The scenario that shows the difference. The first of its releases has the harm.
    pub story: Scenario,
}

impl SearchReport {
    /// Parses a batch from `explore-runner.js`, in which form feeds separate the reports. One that
    /// cannot be parsed counts as a failure.
    pub(crate) fn parse_batch(batch: &str) -> impl Iterator<Item = SearchReport> {
        batch.split('\u{c}').map(|text| SearchReport::parse(text).unwrap_or(SearchReport::Failed))
    }

    /// Parses one report: a keyword, a line break and the content.
    fn parse(text: &str) -> Option<SearchReport> {
        let (keyword, content) = text.split_once('\n').unwrap_or((text, ""));
        match keyword {
            "tried" => Some(SearchReport::Tried),
            "hit" => Some(SearchReport::Hit(parse_commands(content))),
            "shrinking" => Some(SearchReport::Shrinking(parse_commands(content))),
            "found" => Some(SearchReport::Found(Box::new(FoundDifference::parse(content)?))),
            "nothing" => Some(SearchReport::NothingFound),
            _ => None,
        }
    }
}

/// The commands among console lines. Waits are left out.
fn parse_commands(lines: &str) -> Vec<Command> {
    let mut commands = Vec::new();
    for line in lines.lines() {
        if let Ok(Request::Command(command)) = scenario::parse(line) {
            commands.push(command);
        }
    }
    commands
}

impl FoundDifference {
    /// Parses the content that [`found_report`] writes: four lines, each a list separated by tabs,
    /// and then the scenario.
    fn parse(content: &str) -> Option<FoundDifference> {
        const LIST_COUNT: usize = 4;
        let mut parts = content.splitn(LIST_COUNT + 1, '\n');
        let mut next_list = || -> Option<Vec<String>> {
            Some(parts.next()?.split_terminator('\t').map(str::to_owned).collect())
        };
        // The harm's kind is a list of one item, and the incident a list of at most one.
        let harm_kind = next_list()?.pop()?;
        let incident = next_list()?.pop();
        let fixes = next_list()?;
        let tiflash_progress = next_list()?;
        let story = Scenario::parse("found", parts.next()?).ok()?;
        Some(FoundDifference { harm_kind, incident, fixes, tiflash_progress, story })
    }
}

/// Posts the progress of a search to the page.
struct SearchWorker<P> {
    post: P,
}

impl<P: Fn(String) + Sync> Host for SearchWorker<P> {
    /// Posts a try or a shrunk sequence, with one action on each line.
    fn report_progress(&self, progress: ExploreProgress<'_>) {
        let (keyword, actions) = match progress {
            ExploreProgress::Tried { is_hit: false, .. } => ("tried", &[][..]),
            ExploreProgress::Tried { actions, is_hit: true } => ("hit", actions),
            ExploreProgress::Shrinking(actions) => ("shrinking", actions),
            ExploreProgress::Played(_)
            | ExploreProgress::LinePlayed(_)
            | ExploreProgress::Dial(_) => return,
        };
        let lines: Vec<String> = actions.iter().map(ScriptAction::to_string).collect();
        (self.post)(format!("{keyword}\n{}", lines.join("\n")));
    }
}

/// Searches for a difference between the two releases of a run, with the run's seed. `post` sends
/// the progress to the page, and then the result.
pub(crate) fn run_search(saved: SavedRun, post: impl Fn(String) + Sync) {
    let releases: Vec<_> = saved.record.clusters.iter().map(|config| config.release).collect();
    // The search needs exactly two releases, and a mixture of behaviors has none.
    let [Some(first), Some(second)] = releases[..] else {
        return post("failed".to_owned());
    };
    let worker = SearchWorker { post };
    let scenario_id = saved.scenario.id.clone();
    let report =
        match Search::find_first(saved.scenario, [first, second], saved.record.seed, &worker) {
            Ok(Some(finding)) => found_report(&finding, &scenario_id),
            Ok(None) => "nothing".to_owned(),
            Err(_) => "failed".to_owned(),
        };
    (worker.post)(report);
}

/// The report of a difference that was found in the scenario `searched_id`. After the keyword, it
/// has the fields of [`FoundDifference`] in their order, one on each line.
fn found_report(finding: &SearchFinding, searched_id: &str) -> String {
    // Several incidents can have one cause. The one whose cluster was searched is preferred.
    let mut incidents: Vec<&str> = library::incident_ids().collect();
    // `false` sorts first, so the searched scenario moves to the front.
    incidents.stable_sort_by_key(|id| *id != searched_id);
    let incident = incidents.into_iter().find(|id| has_same_cause(id, finding));

    let SearchFinding {
        fact,
        release,
        unaffected_release,
        behaviors,
        tiflash_progress,
        scenario,
        ..
    } = finding;
    let fixes = behaviors.fixes(*release, unaffected_release.unwrap_or(*release));
    let progress: Vec<String> = tiflash_progress.iter().map(u64::to_string).collect();
    format!(
        "found\n{}\n{}\n{}\n{}\n{scenario}",
        fact.kind.name(),
        incident.unwrap_or_default(),
        fixes.join("\t"),
        progress.join("\t"),
    )
}

/// Whether an incident of the library has the same cause as a finding: the same behaviors decide
/// about the same kind of harm, which the incident's faulty release has and its fixed one has not.
fn has_same_cause(incident: &str, finding: &SearchFinding) -> bool {
    let Some(comparison) = Comparison::for_incident(incident) else { return false };
    let Some(scenario) = library::load(incident) else { return false };
    let [faulty, fixed] = scenario.releases.comparison_pair();

    // The finding's release must behave like the incident's faulty one.
    let is_as_in_faulty = |behavior: &ReleaseBehavior| {
        behavior.get(&finding.release.behaviors()) == behavior.get(&faulty.behaviors())
    };
    let deciding_behaviors = &finding.behaviors.behaviors;
    if !deciding_behaviors.iter().all(is_as_in_faulty) {
        return false;
    }

    // A boundary is a change of the outcome from one release to the next. Take those between the
    // incident's two releases that the finding's behaviors have caused.
    let boundaries = comparison.boundaries.iter().filter(|boundary| {
        let is_between = boundary.from >= faulty && boundary.to <= fixed;
        is_between && boundary.behaviors == finding.behaviors
    });
    // One of them must end a harm (a "fact" of the outcome) of the same kind as the finding's.
    let has_fact = |release: Release, fact| {
        comparison.group(release).is_some_and(|group| group.outcome.has(fact))
    };
    boundaries.flat_map(|boundary| &boundary.facts).any(|fact| {
        fact.kind == finding.fact.kind && has_fact(faulty, fact) && !has_fact(fixed, fact)
    })
}
