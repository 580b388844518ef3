//! Decides what is shown after a step of a scenario: the scene, the panels and their texts.
//! Stories, lessons and the tour all use this module, so they cannot disagree.
//!
//! A step's `look` lines are parsed into *scene specs*. Each selects tables, stores and layers, and
//! has a sentence, either for one release or for all. A *panel* (or side) shows one cluster.

use scenario::story::{SceneSpec, StatedHealth};
use scenario::{Request, Scenario, Step};
use sim::Release;
use text::{Lang, text};
use view::ClusterView;
use view::picture::{Heading, look_alike};
use view::scene::{Layer, Scene, ZoomLevel};

use crate::drawing::width_in_ems;

/// The widest outcome that fits the two lines of a panel's heading.
const MAX_HEADING_OUTCOME_EMS: f64 = 24.0;

/// Which of the compared clusters get a panel in the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShownPanels {
    /// One panel stands for all clusters.
    #[default]
    Shared,
    /// Only the cluster with this index, under the name of its release.
    One(usize),
    /// One panel for each cluster, side by side.
    All,
}

impl ShownPanels {
    /// The word by which a story's page names these panels to its simulation.
    pub fn to_word(self) -> String {
        match self {
            ShownPanels::Shared => "shared".to_owned(),
            ShownPanels::One(cluster) => cluster.to_string(),
            ShownPanels::All => "all".to_owned(),
        }
    }

    /// The reverse of [`ShownPanels::to_word`].
    pub fn parse(word: &str) -> Option<ShownPanels> {
        match word {
            "shared" => Some(ShownPanels::Shared),
            "all" => Some(ShownPanels::All),
            _ => word.parse().ok().map(ShownPanels::One),
        }
    }
}

/// The scene spec that a step has for `release`, or else its spec for all releases.
pub fn spec_for_release(step: &Step, release: Option<Release>) -> Option<&SceneSpec> {
    let specific =
        step.scenes.iter().find(|spec| spec.release.is_some() && spec.release == release);
    specific.or(step.scenes.iter().find(|spec| spec.release.is_none()))
}

/// Merges scene specs into one scene; `None` if there are none. The first spec gives the subject,
/// and what is left out.
pub fn scene_from_looks(specs: &[SceneSpec]) -> Option<Scene> {
    let first = specs.first()?;
    let mut scene = Scene::with_zoom(match specs.iter().find_map(|spec| spec.open_region) {
        Some(region) if specs.iter().any(|spec| spec.shows_sequence) => ZoomLevel::Messages(region),
        Some(region) => ZoomLevel::Region(region),
        None if specs.iter().any(|spec| spec.opens_ranges) => ZoomLevel::KEY_RANGES,
        None => ZoomLevel::Cluster,
    });
    scene.subject = first.subject.clone();
    scene.omitted = first.omitted.clone();
    scene.is_authored = true;
    scene.measure = specs.iter().find_map(|spec| spec.measure);

    // Stores add up. If specs disagree about a layer, the later one wins.
    for spec in specs {
        scene.stores.extend(&spec.stores);
        for layer in Layer::ALL {
            let is_on = scene.layers.has(layer) || spec.added_layers.has(layer);
            scene.layers = scene.layers.with(layer, is_on && !spec.hidden_layers.has(layer));
        }
    }
    scene.shows_data_path = scene.layers.has(Layer::Components);
    Some(scene)
}

/// The scene of a step; `None` if the step has no `look` line.
pub fn scene_for_step(scenario: &Scenario, step: &Step) -> Option<Scene> {
    let mut requests = step.lines.iter().map(|line| &line.request);
    let sets_replica_count = requests.any(changes_tiflash_replicas);
    // A step that sets a replica count tells only PD's answer to that, unless it is last.
    let is_ending =
        step.optional || scenario.steps.iter().rfind(|step| !step.optional) == Some(step);
    Some(Scene {
        is_tour: scenario.is_tour(),
        shows_decisions: !scenario.is_tour() && (is_ending || !sets_replica_count),
        shows_replica_counts: !scenario.is_tour() && sets_replica_count,
        is_other_region: opens_other_region(scenario, step),
        command_words: command_words(scenario),
        ..scene_from_looks(&step.scenes)?
    })
}

/// Whether a step shows another Region from close by than the step before it did.
fn opens_other_region(scenario: &Scenario, step: &Step) -> bool {
    let open_region = |step: &Step| step.scenes.iter().find_map(|spec| spec.open_region);
    let pair = scenario.steps.windows(2).find(|pair| pair[1] == *step);
    let earlier = pair.and_then(|pair| open_region(&pair[0]));
    !step.optional && earlier.zip(open_region(step)).is_some_and(|(earlier, now)| earlier != now)
}

/// The scene of a story's step. A step without a `look` line shows the whole cluster.
pub fn story_scene(scenario: &Scenario, step: &Step, views: &[&ClusterView]) -> Scene {
    scene_for_step(scenario, step).unwrap_or_else(|| Scene {
        shows_decisions: true,
        command_words: command_words(scenario),
        ..Scene::for_free_play(views, ZoomLevel::Cluster)
    })
}

/// The words in a story's real commands. A store's card shows its host if that is one of them.
/// Empty for lessons and incidents, which have an exercise, because their texts name stores by ID.
fn command_words(scenario: &Scenario) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    if scenario.exercise.is_some() {
        return words;
    }
    let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.' | '_');
    let story_steps = scenario.steps.iter().filter(|step| !step.optional);
    for step in story_steps.skip(scenario.setup_steps().len()) {
        let real_lines = step.lines.iter().filter(|line| line.request.is_real());
        let simulated = real_lines.map(|line| line.request.to_string());
        let manual = step.manual_commands.iter().map(|(_, command)| command.clone());
        for command in simulated.chain(manual) {
            for word in command.split(is_separator) {
                if !word.is_empty() && words.iter().all(|known| known != word) {
                    words.push(word.to_owned());
                }
            }
        }
    }
    words
}

/// Which panels to show at the end of a step. `releases` and `views` have an entry for each
/// cluster. One panel is enough while the clusters look alike and have the same scene spec.
pub fn sides_for_step(
    step: &Step,
    releases: &[Option<Release>],
    views: &[&ClusterView],
) -> ShownPanels {
    // A spec can ask for its release to be shown alone.
    if let Some(spec) = step.scenes.iter().find(|spec| spec.is_only)
        && let Some(index) = releases.iter().position(|release| *release == spec.release)
    {
        return ShownPanels::One(index);
    }

    let first_spec = spec_for_release(step, releases[0]);
    let have_same_spec =
        releases.iter().all(|release| spec_for_release(step, *release) == first_spec);
    if have_same_spec && views[1..].iter().all(|view| look_alike(view, views[0])) {
        ShownPanels::Shared
    } else {
        ShownPanels::All
    }
}

/// The heading of a cluster's panel: the name of its release, and the outcome that its scene spec
/// states. Without an outcome, the heading says whether the release has the bug or the fix.
pub fn panel_heading(
    scenario: &Scenario,
    spec: Option<&SceneSpec>,
    cluster_release: Option<Release>,
    lang: Lang,
) -> Heading {
    // Not every pair of releases is a bug and its fix. It is one if the scenario has `expect` lines
    // for them, or if it is the playground or a tour.
    let is_playground_or_tour =
        scenario.warm_up_end().is_some() && scenario.id != scenario::library::TOPOLOGY;
    // A search can find a harm that only the newer release has. The older one is not "fixed".
    let is_found_in_newer =
        scenario.id.starts_with(scenario::FINDING_ID_PREFIX) && !scenario.releases.is_sorted();
    let has_bug =
        !is_found_in_newer && (!scenario.expectations.is_empty() || is_playground_or_tour);
    let stated_outcome = spec.and_then(|spec| spec.outcome.as_ref());
    let role = match (stated_outcome, scenario.releases.pair()) {
        (Some((_, outcome)), _) if fits_heading(outcome.get(lang)) => outcome.get(lang),
        (Some(_), _) => "",
        _ if cluster_release == Some(Release::Proposed) => lang.text("figure-unreleased"),
        (None, Some([faulty, _])) if has_bug && cluster_release == Some(faulty) => {
            lang.text("cluster-with-bug")
        }
        (None, Some([_, fixed])) if has_bug && cluster_release == Some(fixed) => {
            lang.text("cluster-fixed")
        }
        (None, _) => "",
    };

    // A cluster without a release has a custom set of behaviors.
    let name = match cluster_release {
        Some(cluster_release) => release_label_in(scenario, cluster_release, lang),
        None => text!(lang, "release-custom"),
    };
    let is_broken = matches!(stated_outcome, Some((StatedHealth::Broken, _)));
    Heading { release: name, role: role.to_owned(), is_broken }
}

fn fits_heading(outcome: &str) -> bool {
    let is_bold = true;
    width_in_ems(outcome, is_bold) <= MAX_HEADING_OUTCOME_EMS
}

/// The narrator's sentence for a step, from the scene specs of its panels. If their sentences
/// differ, each is prefixed with its release. The outcomes that have no room in the picture follow.
pub fn step_sentence<'a>(specs: impl Iterator<Item = &'a SceneSpec>, lang: Lang) -> String {
    let mut specs: Vec<&SceneSpec> = specs.collect();
    specs.dedup();

    let mut narrated = specs.clone();
    narrated.retain(|spec| !spec.sentence.get(lang).is_empty());
    narrated.dedup_by_key(|spec| &spec.sentence);
    let mut parts = Vec::new();
    if let [only] = narrated[..] {
        parts.push(only.sentence.get(lang).to_owned());
    } else {
        parts.extend(
            narrated.iter().map(|spec| with_release_prefix(spec, spec.sentence.get(lang), lang)),
        );
    }

    // The headings of a picture of messages have room for an outcome only on a wide screen.
    let shows_messages = specs.iter().any(|spec| spec.shows_sequence);
    for spec in specs {
        if let Some((_, outcome)) = &spec.outcome
            && (shows_messages || !fits_heading(outcome.get(lang)))
        {
            parts.push(with_release_prefix(spec, outcome.get(lang), lang));
        }
    }
    parts.join(" ")
}

/// A `sentence` of a scene spec, after the name of its release if it has one.
fn with_release_prefix(spec: &SceneSpec, sentence: &str, lang: Lang) -> String {
    let Some(spec_release) = spec.release else { return sentence.to_owned() };
    let name = release_label(spec_release, lang);
    text!(lang, "figure-said-of", release = name.trim_start_matches("TiKV "), sentence)
}

/// The name of a release on the screen: `TiKV 8.5.2`, or a description if it has no version number.
/// A release named `before-X` is described by the release X that follows it.
pub fn release_label(release: Release, lang: Lang) -> String {
    program_label("TiKV", release, release.name(), lang)
}

/// Like [`release_label`], but names the program that has the scenario's bug, as in `PD 6.5.0`,
/// and the patch release that its author has written.
pub fn release_label_in(scenario: &Scenario, release: Release, lang: Lang) -> String {
    program_label(scenario.faulty_program(), release, &scenario.release_name(release), lang)
}

fn program_label(program: &str, release: Release, name: &str, lang: Lang) -> String {
    match (release, name.strip_prefix("before-")) {
        (Release::Proposed, _) => lang.text("figure-proposed").to_owned(),
        (Release::Master, _) => lang.text("figure-master").to_owned(),
        (_, Some(next)) => text!(lang, "figure-before", program, next),
        (_, None) => format!("{program} {name}"),
    }
}

fn changes_tiflash_replicas(request: &Request) -> bool {
    matches!(request, Request::Command(command) if command.tiflash_change().is_some())
}
