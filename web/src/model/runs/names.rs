//! The names of a run's clusters.

use scenario::Run;
use sim::Release;
use view::Lang;

pub(crate) fn cluster_name(run: &Run, cluster: usize, lang: Lang) -> String {
    let releases: Vec<_> = run.clusters().iter().map(|simulated| simulated.release).collect();
    name_from_releases(&releases, cluster, lang)
}

/// A cluster's release, or "Custom" for behaviors that no release has, followed by its suffix.
pub(crate) fn name_from_releases(
    releases: &[Option<Release>],
    cluster: usize,
    lang: Lang,
) -> String {
    let name = releases[cluster].map_or(lang.text("release-custom"), Release::name);
    format!("{name}{}", cluster_suffix(releases, cluster))
}

/// The letter that tells a cluster from others of its release, as in ` (B)`. Otherwise empty.
pub(crate) fn cluster_suffix(releases: &[Option<Release>], cluster: usize) -> String {
    if releases.iter().filter(|other| **other == releases[cluster]).count() == 1 {
        return String::new();
    }
    format!(" ({})", cluster_letter(cluster))
}

/// The letter that names the cluster at `index`: A, B, C …
pub(crate) fn cluster_letter(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}
