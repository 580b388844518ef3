//! The *outcome* of a step: the health of each cluster at its end, with the reason and the losses.

use sim::Release;
use text::{Lang, text};
use view::ClusterView;
use view::judgement::{Verdict, health_text};

/// The outcome in words. `views` has the cluster of each of the `releases`, which are named only if
/// they end differently.
pub fn describe_outcome(views: &[ClusterView], releases: &[Release], lang: Lang) -> String {
    let describe = |view: &ClusterView| {
        let verdict = Verdict::from_view(view);
        let mut parts = vec![health_text(verdict.health, lang).to_owned()];
        if verdict.code.is_some() {
            parts.push(verdict.finding_text(lang));
        }
        parts.extend(verdict.losses_text(lang));
        parts.join(" · ")
    };
    let outcomes: Vec<String> = views.iter().map(describe).collect();
    if outcomes.iter().all(|outcome| *outcome == outcomes[0]) {
        return outcomes[0].clone();
    }

    let with_release = |(sentence, release): (&String, &Release)| {
        text!(lang, "figure-said-of", release = release.name(), sentence)
    };
    outcomes.iter().zip(releases).map(with_release).collect::<Vec<_>>().join(" / ")
}
