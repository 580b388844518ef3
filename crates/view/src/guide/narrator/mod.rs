//! The narrator of free play: a headline, a sentence that explains it, and the answer to *Why?*.
//!
//! After an action of the user, the narrator tells that action's *episode*: what was done, what the
//! cluster does about it, and how it ended (`episode`). Without an action, it states the cluster's
//! worst finding (`condition` and `sentence`). Both are derived from a view and its events, so an
//! earlier moment or a shared run gets the same words. Start reading at [`Narration::new`].

mod condition;
mod elsewhere;
mod episode;
mod lost_majority;
mod mechanism;
mod sentence;

use sim::{Event, EventId, RegionId};
use text::text;

use super::verdict::Verdict;
use super::write::WriteProgress;
use crate::why::Question;
use crate::{ClusterView, Lang};
pub use elsewhere::TroubleElsewhere;
pub use episode::running::{are_of_one_kind, running_clause};
pub use mechanism::Mechanism;

/// The narrator's input for one of the clusters on screen.
#[derive(Clone, Copy, Debug)]
pub struct NarratedCluster<'a> {
    pub view: &'a ClusterView,
    pub verdict: &'a Verdict,
    /// The cluster's events. Those after the time of `view` are ignored.
    pub events: &'a [Event],
    /// The name of the cluster's release.
    pub release: &'a str,
    /// The Region that the picture shows enlarged, if any. The headline is then about that Region.
    pub open_region: Option<RegionId>,
    /// The user's last action, if it has gone to this cluster.
    pub action: Option<LastAction>,
    /// The cluster shortly before that action, which tells old trouble from new.
    pub view_before_action: Option<&'a ClusterView>,
    /// Whether the narrator may say what to do. During a task, the learner has to find that out.
    pub allows_advice: bool,
}

/// The user's last action in one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LastAction {
    /// The action began with the command of this event. All later commands belong to it.
    Issued(EventId),
    /// A row was written with the command of this event, and the page follows it to its commit.
    TrackedWrite(EventId, WriteProgress),
    /// The user has asked for unsafe recovery, whose command has to wait for PD.
    PendingRecovery,
}

/// The narrator's words for one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    pub headline: String,
    /// One or two sentences on how the headline comes about.
    pub sentence: String,
    /// Trouble in another Region than the enlarged one.
    pub elsewhere: Option<TroubleElsewhere>,
    /// The index of the cluster that the words describe.
    pub cluster_index: usize,
    /// The mechanism with which the answer to *Why?* begins. `None` if no cause is known.
    pub mechanism: Option<Mechanism>,
    /// Whether the headline names its cluster's release, because it is untrue of another cluster.
    pub names_release: bool,
    /// The question whose chain of causes follows in that answer. Some event answers it.
    pub question: Option<Question>,
    /// Whether a cluster is still working towards the outcome of the last action.
    pub is_under_way: bool,
}

/// The narrator's words about one cluster, before it is compared with the others.
struct Statement {
    /// The headline, without a capital letter or a full stop.
    clause: String,
    sentence: String,
    /// The advice to the user, which follows the sentence.
    advice: Option<String>,
    mechanism: Option<Mechanism>,
    question: Option<Question>,
    urgency: Urgency,
}

/// How urgent a statement is, with the most urgent first. Of the statements about compared
/// clusters, the narrator shows the most urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    Hopeless,
    Recovering,
    NoMajority,
    Electing,
    Outage,
    /// Writes work, but something does not, and stays so until the user acts.
    Stuck,
    Lookups,
    DeadLearners,
    /// The cluster is working towards the outcome of an action.
    UnderWay,
    Degraded,
    Healthy,
}

impl Urgency {
    /// Whether the state passes by itself.
    fn is_transient(self) -> bool {
        matches!(self, Urgency::Recovering | Urgency::Electing | Urgency::UnderWay)
    }
}

impl Narration {
    /// Describes the cluster that is worst off among those on screen. If the last action has gone
    /// to some clusters only, it describes one of those.
    pub fn new(clusters: &[NarratedCluster<'_>], lang: Lang) -> Narration {
        let statements: Vec<Statement> =
            clusters.iter().map(|cluster| statement(cluster, lang)).collect();
        let cluster_index = (0..clusters.len())
            .min_by_key(|&index| (clusters[index].action.is_none(), statements[index].urgency))
            .expect("the screen shows a cluster");
        let cluster = &clusters[cluster_index];
        let chosen = &statements[cluster_index];

        // The headline names the release if the clusters differ. In a passing state it does not:
        // which cluster finishes first is chance, and says nothing about the release. But it does
        // if the action has gone to some clusters only.
        let is_same_everywhere = statements.iter().all(|other| other.clause == chosen.clause);
        let is_action_shared =
            clusters.iter().all(|other| other.action.is_some() == cluster.action.is_some());
        let is_only_timing = is_action_shared && chosen.urgency.is_transient();
        let names_release = !is_same_everywhere && !is_only_timing;
        let headline = if names_release {
            text!(lang, "headline-in", release = cluster.release, clause = chosen.clause)
        } else {
            text!(lang, "headline", clause = capitalized(&chosen.clause, cluster.view, lang))
        };

        // After an action, *Why?* can at least show the action's command.
        let events = &cluster.events[..cluster.view.event_count];
        let command = cluster.action.and_then(LastAction::first_event).map(Question::Event);
        let mut questions = chosen.question.into_iter().chain(command);
        let question = questions.find(|question| question.answer(events).is_some());

        let sentence = match &chosen.advice {
            Some(advice) if cluster.allows_advice => {
                text!(lang, "advice-after", sentence = chosen.sentence, advice)
            }
            Some(_) | None => chosen.sentence.clone(),
        };

        Narration {
            headline,
            sentence: with_lost_writes(&sentence, clusters, cluster, lang),
            elsewhere: TroubleElsewhere::find(cluster.view, cluster.open_region, lang),
            cluster_index,
            mechanism: chosen.mechanism,
            names_release,
            question,
            is_under_way: cluster.action.is_some() && chosen.urgency.is_transient(),
        }
    }
}

impl NarratedCluster<'_> {
    /// Says what the last action did, such as `TiKV 1 stopped`. `None` without an action.
    pub fn action_clause(&self, lang: Lang) -> Option<String> {
        episode::action_clause(self, lang)
    }
}

impl LastAction {
    fn first_event(self) -> Option<EventId> {
        match self {
            LastAction::Issued(event) | LastAction::TrackedWrite(event, _) => Some(event),
            LastAction::PendingRecovery => None,
        }
    }
}

/// The present stage of the last action's episode, or else the cluster's worst finding.
fn statement(cluster: &NarratedCluster<'_>, lang: Lang) -> Statement {
    condition::vanished_region(cluster, lang)
        .or_else(|| episode::stage(cluster, lang))
        .unwrap_or_else(|| condition::worst_finding(cluster, lang))
}

/// Adds the lost writes to the `sentence` about the `chosen` cluster. An episode mentions them only
/// if they were lost in its course.
fn with_lost_writes(
    sentence: &str,
    clusters: &[NarratedCluster<'_>],
    chosen: &NarratedCluster<'_>,
    lang: Lang,
) -> String {
    let count = chosen.view.totals.lost_writes;
    let is_same_everywhere = clusters.iter().all(|other| other.view.totals.lost_writes == count);
    let is_worth_telling = match chosen.action {
        Some(_) => !chosen.view.is_recovering() && episode::has_lost_writes(chosen),
        None => clusters.len() > 1,
    };
    if count == 0 || !is_worth_telling {
        sentence.to_owned()
    } else if !is_same_everywhere {
        text!(lang, "now-release-lost", sentence, release = chosen.release, count)
    } else if clusters.len() > 1 {
        text!(lang, "now-all-lost", sentence, count)
    } else {
        text!(lang, "now-lost", sentence, count)
    }
}

/// Capitalizes an English clause to begin a sentence, unless its first word names a member of PD. A
/// Chinese clause may begin with a table's name, which has to stay as it is.
fn capitalized(clause: &str, view: &ClusterView, lang: Lang) -> String {
    let first_word = clause.split([' ', ',']).next().unwrap_or_default();
    let is_name = view.pd.members.iter().any(|member| member.id.name() == first_word);

    let mut letters = clause.chars();
    match letters.next() {
        Some(first) if lang == Lang::En && !is_name => {
            format!("{}{}", first.to_ascii_uppercase(), letters.as_str())
        }
        Some(_) | None => clause.to_owned(),
    }
}
