//! Guides a newcomer through free play, where the user acts on a live cluster without a script.
//!
//! [`Verdict`] judges the cluster's health, and [`Situation`] decides what works, why the rest does
//! not, and what can repair it. [`Narration`] puts that into words for the user's last action. The
//! action bar and the menus offer quick actions, each of which takes one click, and [`Suggestion`]
//! picks the one to try next. [`Awaited`] and [`Highlight`] tell the page when to let time run and
//! when to pause. All are derived from the cluster's state and events, so they hold after any order
//! of actions. Start reading at `situation.rs`.

mod advice;
mod allowed;
mod awaited;
mod bar;
mod change;
mod click_target;
mod cluster_work;
mod quick_action;
mod cures;
mod context_menu;
mod experiment;
mod names;
mod release_fix;
mod narrator;
mod repairs;
mod setback;
mod situation;
mod stage_lists;
mod suggestion;
mod symptom;
mod verdict;
mod write;

pub use advice::{CommandListing, Remedy, TrialResult};
pub use allowed::{ActionKind, AllowedActions};
pub use awaited::{Awaited, Highlight};
pub use bar::{ActionBar, BarButton};
pub use click_target::click_target_for;
pub use cluster_work::ClusterWork;
pub use context_menu::{range_actions, store_group_actions, top_actions};
pub use cures::CureCache;
pub use experiment::{Experiment, ExperimentKind, layer_for_experiment};
pub use names::zone_or_store_names;
pub use narrator::{
    Advantage, HeadlineKind, LastAction, Mechanism, NarratedCluster, Narration, Progress, Stage,
    TroubleElsewhere, Writes,
};
pub use narrator::{are_of_one_kind, running_clause};
pub use quick_action::{
    QuickAction, continues_action, restore_links, toggle_stores, written_region,
};
pub use release_fix::{ReleaseFix, explain_unchanged_lookup};
pub use repairs::Repairs;
pub use setback::{Setback, has_same_faults};
pub use situation::{FailingRegions, Outage, OutageCause, Situation, WaitReason};
pub use stage_lists::{StageList, StageRow, StageState, stage_list_for, stage_lists};
pub use suggestion::Suggestion;
pub use symptom::{Symptom, SymptomHistory};
pub(crate) use verdict::are_replicas_coming;
pub use verdict::{Health, Verdict, health_text, short_reason};
pub use write::{TrackedWrite, WriteProgress};
