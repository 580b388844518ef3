//! Makes a draft of a run. Each action becomes a step, and the time between the actions becomes
//! waits. `head` writes the cluster, `script` the steps, and `rounding` rounds their waits. Start
//! at [`StoryDraft::from_run`].

mod head;
mod rounding;
mod script;

use scenario::story::SceneSpec;
use scenario::{ConsoleOutcome, Releases, Request, Run, RunInput, Step, Text};
use sim::Release;
use text::{Lang, text};

use super::section::{Section, language_word};
use super::{DraftStep, StoryDraft};
use rounding::{releases_differ, with_whole_seconds};
use script::{RecordedStep, record_steps};

/// The clusters of a run that its story is about.
struct StoryClusters {
    /// Their indices in the run: one, or two that got the same commands.
    clusters: Vec<usize>,
    releases: Releases,
    /// Tells the author what the story leaves out.
    notice: Option<Text>,
}

impl StoryDraft {
    /// The story of a run, and a notice if steps cannot express all of the run. Its steps have no
    /// words until they have been played: see [`StoryDraft::follow`].
    pub fn from_run(run: &Run, id: &str, lang: Lang) -> (StoryDraft, Option<Text>) {
        let StoryClusters { clusters, mut releases, notice } = choose_clusters(run);
        let scenario = run.scenario();
        let recorded = record_steps(run, &clusters);
        // The playground simulates two releases even while it shows one. A scenario with a story
        // of its own has chosen them.
        if !scenario.has_story() && !releases_differ(&recorded, run, releases) {
            releases = Releases::one(releases[0]);
        }

        let head = head::write_head(run, id, releases, lang);
        let mut draft = StoryDraft::from_text(&head, lang);
        draft.id_follows_title = true;

        let recorded = with_whole_seconds(recorded, run, releases);
        // A story's own words hold only in its releases, and only until the visitor acts.
        let mut keeps_words = scenario.has_story() && releases == scenario.releases;
        for step in &recorded {
            let source = step.source.map(|index| &scenario.steps[index]);
            keeps_words &= step.is_setup || source.is_some();
            draft.steps.push(match source {
                _ if step.is_setup => setup_step(step, run),
                Some(source) if keeps_words => step_with_words(step, source, run, lang),
                Some(_) | None => step_with_view(step, source, run),
            });
        }
        draft.keep_cluster_name(scenario.cluster_name.as_deref());
        (draft, notice)
    }
}

fn setup_step(recorded: &RecordedStep, run: &Run) -> DraftStep {
    let mut section = Section::new("step");
    section.set_script(&recorded.script(run.scenario()));
    DraftStep::from_section(section)
}

/// A step whose words follow the simulation. It keeps the view of the scenario's step that it comes
/// from, such as one of the tour, but for all releases.
fn step_with_view(recorded: &RecordedStep, source: Option<&Step>, run: &Run) -> DraftStep {
    let mut step = DraftStep::from_script(&recorded.script(run.scenario()));
    if let Some(look) = source.and_then(|source| source.scenes.first()) {
        step.ensure_look(SceneSpec { release: None, is_only: false, ..look.clone() }.to_string());
        step.follows_view = false;
    }
    step
}

/// A step with the title, the views and the sentences of the scenario's step that it comes from.
fn step_with_words(recorded: &RecordedStep, source: &Step, run: &Run, lang: Lang) -> DraftStep {
    if !source.has_title() || source.scenes.is_empty() {
        return step_with_view(recorded, Some(source), run);
    }
    let language = language_word(lang);
    let mut lines = vec!["step".to_owned(), format!("title {language} {}", source.title.get(lang))];
    for look in &source.scenes {
        lines.push(look.to_string());
        if !look.sentence.is_empty() {
            lines.push(format!("say {language} {}", look.sentence.get(lang)));
        }
    }
    lines.push(String::new());

    let mut section = Section::from_lines(lines);
    section.set_script(&recorded.script(run.scenario()));
    DraftStep::from_section(section)
}

/// Chooses the clusters of the story. A story has one release or two, which get the same commands
/// and keep their behaviors. Of any other run it tells the cluster that got the most commands.
fn choose_clusters(run: &Run) -> StoryClusters {
    let configs = &run.record().clusters;
    let release_of = |cluster: usize| {
        let is_switched = run.record().inputs.iter().any(|input| {
            matches!(input.action, RunInput::SetBehaviors { cluster_index, .. }
                if cluster_index == cluster)
        });
        if is_switched { None } else { configs[cluster].release }
    };
    let commands =
        || run.issued().iter().filter(|issued| matches!(issued.request, Request::Command(_)));
    let have_same_commands = commands().all(|issued| issued.outcomes.iter().all(Option::is_some));

    let releases: Option<Vec<Release>> = (0..configs.len()).map(release_of).collect();
    match releases.as_deref() {
        Some(&[only]) => {
            return StoryClusters {
                clusters: vec![0],
                releases: Releases::one(only),
                notice: None,
            };
        }
        Some(&[first, second]) if have_same_commands => {
            let clusters = if first == second { vec![0] } else { vec![0, 1] };
            return StoryClusters {
                clusters,
                releases: Releases::two(first, second),
                notice: None,
            };
        }
        Some(_) | None => {}
    }

    let rank = |cluster: &usize| {
        let done =
            commands().filter(|issued| issued.outcomes[*cluster] == Some(ConsoleOutcome::Done));
        (release_of(*cluster).is_some(), done.count())
    };
    // Of equals, `max_by_key` takes the last, which is the first cluster after the reversal.
    let cluster = (0..configs.len()).rev().max_by_key(rank).expect("a run has a cluster");
    let release = configs[cluster]
        .release
        .unwrap_or_else(|| Release::closest_to_behaviors(&configs[cluster].behaviors));
    let notice = Text::from_fn(|lang| match release_of(cluster) {
        Some(_) => text!(lang, "editor-one-cluster", release),
        None => text!(lang, "editor-plain-release", release),
    });
    StoryClusters {
        clusters: vec![cluster],
        releases: Releases::one(release),
        notice: Some(notice),
    }
}
