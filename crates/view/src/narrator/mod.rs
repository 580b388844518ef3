//! The narrator of free play: a headline, a sentence that explains it, and the answer to *Why?*.
//!
//! After an action of the user, the narrator tells that action's *episode*: what was done, what the
//! cluster does about it, and how it ended (`episode`). Without an action, it states the cluster's
//! gravest harm (`condition`). It decides no cause: wherever something is wrong, `explained` words
//! the judgement's [`Explanation`](crate::judgement::Explanation). Each cluster on screen gets a
//! `Statement` and a [`Stage`]. `comparison` then decides what the headline says about all of them,
//! and `wording` words that. At an incident's end, it adds what has become of the [`Symptom`].
//!
//! Beside the narration, [`ClusterWork`], [`ReleaseFix`] and [`StageList`] tell what a cluster is
//! doing, which change fixes its fault, and how far a TiFlash replica has come.
//!
//! All is derived from views and their events, so an earlier moment or a shared run gets the same
//! words. Start reading at [`Narration::new`].

mod change;
mod cluster_work;
mod comparison;
mod condition;
mod cost;
mod elsewhere;
mod episode;
mod explained;
mod fact;
mod key_ranges;
mod luck;
mod mechanism;
mod recent_event;
mod release_fix;
mod stage;
mod stage_lists;
mod statement;
mod stuck_replica;
mod symptom;
mod wording;
mod write;

use std::ops::Range;

use sim::{Event, EventId, RegionId, TableId};
use text::text;

use crate::judgement::Verdict;
use crate::why::Question;
use crate::{ClusterView, Lang};
pub use cluster_work::ClusterWork;
pub use comparison::{Advantage, HeadlineKind};
pub use elsewhere::TroubleElsewhere;
use episode::ActionSummary;
pub use episode::running::{are_of_one_kind, running_clause};
pub use explained::harms_with_causes;
pub use mechanism::Mechanism;
pub use release_fix::{ReleaseFix, explain_unchanged_lookup};
pub use stage::{Progress, Stage, Writes};
pub use stage_lists::{StageList, StageRow, StageState, stage_list_for, stage_lists};
use statement::{Statement, Urgency};
use symptom::Trend;
pub use symptom::{Symptom, SymptomHistory};
pub use write::{TrackedWrite, WriteProgress};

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
    /// The tables that the picture is limited to. Empty if it shows all.
    pub shown_tables: &'a [String],
    /// The table whose key ranges the picture shows, if it does.
    pub ranges_table: Option<TableId>,
    /// The user's last action, if it has gone to this cluster.
    pub action: Option<LastAction>,
    /// The cluster shortly before that action, which tells old trouble from new.
    pub view_before_action: Option<&'a ClusterView>,
    /// Whether the narrator may say what to do. During a task, the student has to find that out.
    pub allows_advice: bool,
    /// Whether the goals of the incident's exercise have come to be met since the last action.
    pub has_met_goals: bool,
    /// The incident's symptom, if the user has acted at the end of one.
    pub symptom: Option<&'a Symptom>,
}

/// The user's last action in one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LastAction {
    /// The action began with the command of this event. All later commands belong to it.
    Issued(EventId),
    /// The same, while further commands of the action are still to come.
    Unfinished(EventId),
    /// A row was written with the command of this event, and the page follows it to its commit.
    TrackedWrite(EventId, WriteProgress),
    /// The user has asked for unsafe recovery, whose command has to wait for PD.
    PendingRecovery,
}

/// The narrator's words for one moment, and the data that they express.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    pub headline: String,
    /// One or two sentences on how the headline comes about, or a short one for each release.
    pub sentence: String,
    /// The places in `sentence` that name the releases of the words after them.
    pub release_labels: Vec<Range<usize>>,
    /// Trouble in another Region than the enlarged one.
    pub elsewhere: Option<TroubleElsewhere>,
    pub kind: HeadlineKind,
    /// Whether the headline is the one that each cluster would get alone.
    pub is_shared: bool,
    /// Whether the sentence says what has become of an incident's symptom.
    pub tells_symptom: bool,
    /// The stage of each cluster.
    pub stages: Vec<Stage>,
    /// The index of the cluster that is worst off. *Why?* is about that one.
    pub cluster_index: usize,
    /// The mechanism with which the answer to *Why?* begins. `None` if no cause is known.
    pub mechanism: Option<Mechanism>,
    /// The question whose chain of causes follows in that answer. Some event answers it.
    pub question: Option<Question>,
    /// Whether that cluster is still working towards the outcome of the last action.
    pub is_under_way: bool,
}

/// All that the narrator has found out about one cluster.
struct Account<'a> {
    cluster: &'a NarratedCluster<'a>,
    /// `None` if the cluster has carried out no command of the last action.
    action: Option<ActionSummary>,
    statement: Statement,
    stage: Stage,
}

impl Narration {
    /// Follows the last action in each of the clusters on screen, and words the result.
    pub fn new(clusters: &[NarratedCluster<'_>], lang: Lang) -> Narration {
        let clusters = &key_ranges::with_drawn_subject(clusters);
        let accounts: Vec<Account> =
            clusters.iter().map(|cluster| Account::new(cluster, lang)).collect();
        let cluster_index = (0..clusters.len())
            .min_by_key(|&index| {
                (clusters[index].action.is_none(), accounts[index].statement.urgency)
            })
            .expect("the screen shows a cluster");
        let Account { cluster, statement, stage, .. } = &accounts[cluster_index];

        let kind = HeadlineKind::decide(&accounts);
        let is_shared = wording::is_headline_shared(&kind, &accounts);
        let (headline, mut sentence) = wording::words(&kind, &accounts, cluster_index, lang);

        // After an action, *Why?* can at least show the action's command.
        let events = &cluster.events[..cluster.view.event_count];
        let command = cluster.action.and_then(LastAction::first_event).map(Question::Event);
        let mut questions = statement.question.into_iter().chain(command);
        let question = questions.find(|question| question.answer(events).is_some());

        // A clause for each release leaves no room for the line on other Regions.
        let mut elsewhere = None;
        if is_shared || kind == HeadlineKind::Uncompared {
            elsewhere = TroubleElsewhere::in_any_cluster(&accounts, &sentence, lang);
        }

        sentence.text = with_lost_writes(&sentence.text, clusters, cluster, lang);
        let sentence = cost::with_outage_length(sentence, &accounts, lang);
        Narration {
            headline,
            sentence: sentence.text,
            release_labels: sentence.release_labels,
            elsewhere,
            kind,
            is_shared,
            tells_symptom: accounts.iter().any(|account| account.symptom_to_tell().is_some()),
            stages: accounts.iter().map(|account| account.stage.clone()).collect(),
            cluster_index,
            mechanism: statement.mechanism,
            question,
            is_under_way: cluster.action.is_some() && stage.progress == Progress::UnderWay,
        }
    }
}

impl<'a> Account<'a> {
    /// Tells the present stage of the last action's episode, or else the cluster's gravest harm.
    fn new(cluster: &'a NarratedCluster<'a>, lang: Lang) -> Account<'a> {
        let statement = condition::vanished_region(cluster, lang)
            .or_else(|| episode::stage(cluster, lang))
            .unwrap_or_else(|| condition::gravest_harm(cluster, lang));
        let statement = luck::with_luck(statement, cluster, lang);
        let action = episode::summary(cluster, lang);
        let stage = Stage::new(cluster, &statement, action.as_ref().and_then(|done| done.region));
        Account { cluster, action, statement, stage }
    }

    /// The incident's symptom, if it is time to say what has become of it.
    fn symptom_to_tell(&self) -> Option<&'a Symptom> {
        let symptom = self.cluster.symptom?;
        let is_due = match (symptom.trend, self.stage.writes) {
            (Trend::Gone(_), writes) => writes == Writes::Work,
            // The headline reports a repair, which a doubt would contradict.
            (Trend::Unknown, _) if self.shows_repair() => false,
            (_, Writes::Paused(_) | Writes::Unconfirmed { .. }) => false,
            // While its cause lasts, an action may never reach its outcome.
            _ => self.stage.progress != Progress::UnderWay || symptom.is_explained(),
        };
        (is_due && self.action.is_some()).then_some(symptom)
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
            LastAction::Issued(event)
            | LastAction::Unfinished(event)
            | LastAction::TrackedWrite(event, _) => Some(event),
            LastAction::PendingRecovery => None,
        }
    }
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
    } else if chosen.open_region.is_some() {
        // A close-up counts the writes that its own Region has lost.
        text!(lang, "now-lost-in-all-regions", sentence, count)
    } else {
        text!(lang, "now-lost", sentence, count)
    }
}

/// Gives a clause its capital letter and its full stop.
fn full_sentence(clause: &str, view: &ClusterView, lang: Lang) -> String {
    text!(lang, "sentence-ended", text = capitalized(clause, view, lang))
}

/// Capitalizes an English clause to begin a sentence, unless its first word names a node. A
/// Chinese clause may begin with a table's name, which has to stay as it is.
fn capitalized(clause: &str, view: &ClusterView, lang: Lang) -> String {
    let first_word = clause.split([' ', ',']).next().unwrap_or_default();
    let is_name = crate::words::names::is_node_name(view, first_word);

    let mut letters = clause.chars();
    match letters.next() {
        Some(first) if lang == Lang::En && !is_name => {
            format!("{}{}", first.to_ascii_uppercase(), letters.as_str())
        }
        Some(_) | None => clause.to_owned(),
    }
}
