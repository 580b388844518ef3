//! Decides what is shown after a step of a scenario: the scene, the panels and their texts.
//! Stories, lessons and the tour all use this module, so they cannot disagree.
//!
//! A step's `look` lines are parsed into *scene specs*. Each selects tables, stores and layers, and
//! has a sentence, either for one release or for all. A *panel* (or side) shows one cluster.

use scenario::story::Look;
use scenario::{Scenario, Step};
use sim::Release;
use text::{Lang, text};
use view::ClusterView;
use view::picture::{Heading, look_alike};
use view::scene::{Distance, Layer, Scene};

/// Which of the compared clusters get a panel in the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sides {
    /// One panel stands for all clusters.
    #[default]
    Shared,
    /// Only the cluster with this index, under the name of its release.
    One(usize),
    /// One panel for each cluster, side by side.
    All,
}

/// The scene spec that a step has for `release`, or else its spec for all releases.
pub fn look_for(step: &Step, release: Option<Release>) -> Option<&Look> {
    let specific = step.looks.iter().find(|spec| spec.release.is_some() && spec.release == release);
    specific.or(step.looks.iter().find(|spec| spec.release.is_none()))
}

/// Merges scene specs into one scene; `None` if there are none. The first spec gives the subject.
pub fn scene_of(specs: &[Look]) -> Option<Scene> {
    let first = specs.first()?;
    let open_region = specs.iter().find_map(|spec| spec.open);
    let mut scene = Scene::at(open_region.map_or(Distance::Cluster, Distance::Region));
    scene.subject = first.subject.clone();
    scene.is_staged = true;
    scene.measure = specs.iter().find_map(|spec| spec.measure);

    // Stores add up. If specs disagree about a layer, the later one wins.
    for spec in specs {
        scene.stores.extend(&spec.stores);
        for layer in Layer::ALL {
            let is_on = scene.layers.has(layer) || spec.with.has(layer);
            scene.layers = scene.layers.with(layer, is_on && !spec.without.has(layer));
        }
    }
    Some(scene)
}

/// The scene of a step; `None` if the step has no `look` line.
pub fn scene_in(scenario: &Scenario, step: &Step) -> Option<Scene> {
    Some(Scene { counts_rest: !scenario.is_tour(), ..scene_of(&step.looks)? })
}

/// Which panels to show at the end of a step. `releases` and `views` have an entry for each
/// cluster. One panel is enough while the clusters look alike and have the same scene spec.
pub fn sides_of(step: &Step, releases: &[Option<Release>], views: &[&ClusterView]) -> Sides {
    // A spec can ask for its release to be shown alone.
    if let Some(spec) = step.looks.iter().find(|spec| spec.is_only)
        && let Some(index) = releases.iter().position(|release| *release == spec.release)
    {
        return Sides::One(index);
    }

    let first_spec = look_for(step, releases[0]);
    let have_same_spec = releases.iter().all(|release| look_for(step, *release) == first_spec);
    if have_same_spec && views[1..].iter().all(|view| look_alike(view, views[0])) {
        Sides::Shared
    } else {
        Sides::All
    }
}

/// The heading of a cluster's panel: the name of its release, and the outcome that its scene spec
/// states. Without an outcome, the heading says whether the release has the bug or the fix.
pub fn heading(
    scenario: &Scenario,
    spec: Option<&Look>,
    cluster_release: Option<Release>,
    lang: Lang,
) -> Heading {
    // Two releases are a bug and its fix only if the scenario expects something of them.
    let has_bug = !scenario.expectations.is_empty() || scenario.warm_up().is_some();
    let stated_outcome = spec.and_then(|spec| spec.outcome.as_ref());
    let role = match (stated_outcome, scenario.releases.pair()) {
        (Some((_, outcome)), _) => outcome.get(lang),
        _ if cluster_release == Some(Release::Proposed) => lang.text("figure-unreleased"),
        (None, Some([faulty, _])) if has_bug && cluster_release == Some(faulty) => {
            lang.text("cluster-with-bug")
        }
        (None, Some([_, fixed])) if has_bug && cluster_release == Some(fixed) => {
            lang.text("cluster-fixed")
        }
        (None, _) => "",
    };

    let name = match cluster_release {
        Some(cluster_release) => release(cluster_release, lang),
        None => text!(lang, "release-custom"),
    };
    Heading { release: name, role: role.to_owned() }
}

/// The narrator's sentence for a step, from the scene specs of its panels. If their sentences
/// differ, each is prefixed with its release.
pub fn sentence<'a>(specs: impl Iterator<Item = &'a Look>, lang: Lang) -> String {
    let mut narrated: Vec<&Look> =
        specs.filter(|spec| !spec.sentence.get(lang).is_empty()).collect();
    narrated.dedup_by_key(|spec| &spec.sentence);
    if let [only] = narrated[..] {
        return only.sentence.get(lang).to_owned();
    }

    let with_release_prefix = |spec: &&Look| {
        let sentence = spec.sentence.get(lang);
        let Some(spec_release) = spec.release else { return sentence.to_owned() };
        let name = release(spec_release, lang);
        text!(lang, "figure-said-of", release = name.trim_start_matches("TiKV "), sentence)
    };
    narrated.iter().map(with_release_prefix).collect::<Vec<_>>().join(" ")
}

/// The name of a release on the screen: `TiKV 8.5.2`, or a description if it has no version number.
pub fn release(release: Release, lang: Lang) -> String {
    match (release, release.name().strip_prefix("before-")) {
        (Release::Proposed, _) => lang.text("figure-proposed").to_owned(),
        (Release::Master, _) => lang.text("figure-master").to_owned(),
        (_, Some(next)) => text!(lang, "figure-before", next),
        (_, None) => format!("TiKV {}", release.name()),
    }
}
