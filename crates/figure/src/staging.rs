//! Turns a step's `look` lines, which select what is shown, into its scene, its *sides* (one panel
//! per cluster) and its texts. Stories, lessons and the tour all use this, so they cannot disagree.

use scenario::story::Look;
use scenario::{Scenario, Step};
use sim::Release;
use text::{Lang, text};
use view::ClusterView;
use view::picture::{Heading, look_alike};
use view::scene::{Distance, Layer, Scene};

/// The clusters that a picture shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sides {
    /// One panel stands for all.
    #[default]
    Shared,
    /// The cluster at this place alone, under the name of its release.
    One(usize),
    /// A contrast.
    All,
}

/// The `look` of a step for one release: its own, or else the one for all.
pub fn look_for(step: &Step, release: Option<Release>) -> Option<&Look> {
    let own = step.looks.iter().find(|look| look.release.is_some() && look.release == release);
    own.or(step.looks.iter().find(|look| look.release.is_none()))
}

/// The scene that some `look` lines select together. The first one gives the subject.
pub fn scene_of(looks: &[Look]) -> Option<Scene> {
    let first = looks.first()?;
    let open = looks.iter().find_map(|look| look.open);
    let mut scene = Scene::at(open.map_or(Distance::Cluster, Distance::Region));
    scene.subject = first.subject.clone();
    scene.is_staged = true;
    scene.measure = looks.iter().find_map(|look| look.measure);
    for look in looks {
        scene.stores.extend(&look.stores);
        for layer in Layer::ALL {
            let is_on = scene.layers.has(layer) || look.with.has(layer);
            scene.layers = scene.layers.with(layer, is_on && !look.without.has(layer));
        }
    }
    Some(scene)
}

/// The scene of a step of this scenario, if the step has a `look`.
pub fn scene_in(scenario: &Scenario, step: &Step) -> Option<Scene> {
    Some(Scene { counts_rest: !scenario.is_tour(), ..scene_of(&step.looks)? })
}

/// Which panels to show at the end of a step, for clusters in these releases and states. One panel
/// is enough while the clusters look alike and the step has the same `look` for all.
pub fn sides_of(step: &Step, releases: &[Option<Release>], views: &[&ClusterView]) -> Sides {
    let only = step.looks.iter().find(|look| look.is_only);
    if let Some(index) =
        only.and_then(|look| releases.iter().position(|release| *release == look.release))
    {
        return Sides::One(index);
    }
    let first = look_for(step, releases[0]);
    let says_the_same = releases.iter().all(|release| look_for(step, *release) == first);
    if says_the_same && views[1..].iter().all(|view| look_alike(view, views[0])) {
        Sides::Shared
    } else {
        Sides::All
    }
}

/// The heading of a side: the outcome that its `look` states, or else the role of its release.
pub fn heading(
    scenario: &Scenario,
    look: Option<&Look>,
    cluster_release: Option<Release>,
    lang: Lang,
) -> Heading {
    // Two releases are a bug and its fix only if the scenario expects something of them.
    let has_bug = !scenario.expectations.is_empty() || scenario.warm_up().is_some();
    let role = match (look.and_then(|look| look.outcome.as_ref()), scenario.releases.pair()) {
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
    let release = cluster_release.map_or_else(
        || text!(lang, "release-custom"),
        |cluster_release| release(cluster_release, lang),
    );
    Heading { release, role: role.to_owned() }
}

/// The sentence of a step. If the panels have different ones, each is prefixed with its release.
pub fn sentence<'a>(looks: impl Iterator<Item = &'a Look>, lang: Lang) -> String {
    let mut narrated: Vec<&Look> =
        looks.filter(|look| !look.sentence.get(lang).is_empty()).collect();
    narrated.dedup_by_key(|look| &look.sentence);
    if let [only] = narrated[..] {
        return only.sentence.get(lang).to_owned();
    }
    let labeled = |look: &&Look| match look.release {
        Some(own) => {
            let (name, sentence) = (release(own, lang), look.sentence.get(lang));
            text!(lang, "figure-said-of", release = name.trim_start_matches("TiKV "), sentence)
        }
        None => look.sentence.get(lang).to_owned(),
    };
    narrated.iter().map(labeled).collect::<Vec<_>>().join(" ")
}

/// `TiKV 8.5.2`, or a description of a release that has no version number.
pub fn release(release: Release, lang: Lang) -> String {
    match (release, release.name().strip_prefix("before-")) {
        (Release::Proposed, _) => lang.text("figure-proposed").to_owned(),
        (Release::Master, _) => lang.text("figure-master").to_owned(),
        (_, Some(next)) => text!(lang, "figure-before", next),
        (_, None) => format!("TiKV {}", release.name()),
    }
}
