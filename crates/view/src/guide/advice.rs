//! The texts of "What helps": the advice for several clusters, grouped into remedies. What the
//! clusters share is said once, and a release is named only where they differ.

use text::text;
use tool_output::answer::AdviceText;

use super::trial::Advice;
use crate::judgement::Repair;
use crate::words::names::zone_or_store_names;
use crate::{ClusterView, Lang};

/// One way to repair a fault, and how it ended in copies of the clusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub title: String,
    pub results: Vec<TrialResult>,
    /// Empty if time alone helps.
    pub listings: Vec<CommandListing>,
    /// The warning against starting the given-up stores afterwards.
    pub caution: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialResult {
    pub sentence: String,
    /// Names the repairs that the result took besides the one in the title.
    pub other_repairs: Option<String>,
    /// Whether the whole copy ended healthy, and lost nothing.
    pub is_good: bool,
    pub warnings: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandListing {
    /// `None` if the commands are for all clusters.
    pub releases: Option<String>,
    pub lines: Vec<String>,
}

/// The advice for one cluster.
struct Trial<'a> {
    release: &'a String,
    advice: &'a Advice,
    text: AdviceText,
}

impl Remedy {
    /// `advice` and `releases` have an entry for each cluster. `view` supplies the stores' names.
    pub fn all(
        advice: &[Vec<Advice>],
        releases: &[String],
        view: &ClusterView,
        lang: Lang,
    ) -> Vec<Remedy> {
        let mut trials = Vec::new();
        for (found, release) in advice.iter().zip(releases) {
            for advice in found {
                trials.push(Trial { release, advice, text: advice.text(lang) });
            }
        }
        let trials: Vec<&Trial<'_>> = trials.iter().collect();
        let groups = group_by(&trials, |trial| title(trial.advice, view, lang));
        groups.iter().map(|trials| Remedy::new(trials, releases.len(), view, lang)).collect()
    }

    fn new(trials: &[&Trial<'_>], cluster_count: usize, view: &ClusterView, lang: Lang) -> Remedy {
        let releases_of = |group: &[&Trial<'_>]| {
            let names: Vec<String> = group.iter().map(|trial| trial.release.clone()).collect();
            (names.len() < cluster_count).then(|| lang.list(&names))
        };

        let mut results = Vec::new();
        let ending = |trial: &Trial<'_>| {
            let others = other_repairs(trial.advice, view, lang).unwrap_or_default();
            others + &trial.text.result + &trial.text.warnings(None, lang).concat()
        };
        for group in group_by(trials, ending) {
            let text = &group[0].text;
            let releases = releases_of(&group);
            let warnings = text.warnings(releases.as_deref(), lang);
            results.push(TrialResult {
                sentence: text.result_sentence(releases.as_deref(), lang),
                other_repairs: other_repairs(group[0].advice, view, lang),
                is_good: text.ends_healthy && warnings.is_empty(),
                warnings,
            });
        }

        let mut listings = Vec::new();
        for group in group_by(trials, |trial| trial.text.lines.concat()) {
            let lines = group[0].text.lines.clone();
            if !lines.is_empty() {
                listings.push(CommandListing { releases: releases_of(&group), lines });
            }
        }

        let advice = trials[0].advice;
        let caution = given_up_stores(advice, view, lang)
            .map(|stores| text!(lang, "advice-never-start", stores));
        Remedy { title: title(advice, view, lang), results, listings, caution }
    }
}

/// The repairs that the title names, and those after them. The title begins with the first, as the
/// filled button does, and goes on to the one that gives stores up, if any.
fn split_repairs<'a>(advice: &'a Advice, view: &ClusterView) -> (&'a [Repair], &'a [Repair]) {
    let gives_up = |repair: &Repair| !repair.given_up_stores(view).is_empty();
    let last_in_title = advice.repairs.iter().position(gives_up).unwrap_or(0);
    advice.repairs.split_at_checked(last_in_title + 1).unwrap_or_default()
}

/// Names the repairs as their buttons do. `None` if there is none.
fn labels(repairs: &[Repair], view: &ClusterView, lang: Lang) -> Option<String> {
    let labels = repairs.iter().map(|repair| repair.label(view, lang));
    labels.reduce(|first, next| text!(lang, "advice-and", first, next))
}

fn other_repairs(advice: &Advice, view: &ClusterView, lang: Lang) -> Option<String> {
    let (_, others) = split_repairs(advice, view);
    let repairs = labels(others, view, lang)?;
    Some(text!(lang, "advice-also-takes", repairs))
}

fn title(advice: &Advice, view: &ClusterView, lang: Lang) -> String {
    let (in_title, _) = split_repairs(advice, view);
    let Some(repair) = labels(in_title, view, lang) else { return text!(lang, "advice-wait") };
    if advice.assumed_lost.is_empty() {
        return repair;
    }
    let stores = zone_or_store_names(view, &advice.assumed_lost, lang);
    text!(lang, "advice-if-data-lost", stores, repair)
}

fn given_up_stores(advice: &Advice, view: &ClusterView, lang: Lang) -> Option<String> {
    (!advice.gives_up.is_empty()).then(|| zone_or_store_names(view, &advice.gives_up, lang))
}

/// Groups the trials that have the same text, in the order of each group's first trial.
fn group_by<'a>(
    trials: &[&'a Trial<'a>],
    text: impl Fn(&Trial<'a>) -> String,
) -> Vec<Vec<&'a Trial<'a>>> {
    let mut groups: Vec<Vec<&Trial<'_>>> = Vec::new();
    for &trial in trials {
        match groups.iter_mut().find(|group| text(group[0]) == text(trial)) {
            Some(group) => group.push(trial),
            None => groups.push(vec![trial]),
        }
    }
    groups
}
