//! The one gate for good news. A report is `healthy`, a command is *safe*, and a plan says that the
//! Regions have their majorities or survive a further failure, only if the files leave no
//! [`Doubt`]. A fault or a danger that they show counts all the same. The one exception is the stop
//! of a given-up store, which is the way out of the doubts that may concern it.

use std::collections::BTreeSet;

use cluster_snapshot::{MAX_AGE_MS, Problem, Snapshot};
use sim::StoreId;
use sim::health::{CheckSubject, Code, Health};
use text::{Lang, short_list, text};

use super::{Report, UncheckedSubject};
use crate::facts::given_up::GivenUpStores;
use crate::recovery::plan::MajorityVerdict;
use crate::recovery::warning::PlanWarning;

/// A reason to distrust the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    /// They do not show all stores and all Regions.
    Incomplete,
    /// They lack another answer that this cluster needs.
    Missing(UncheckedSubject),
    /// A file other than a log is unreadable, altered, empty or cut off, or has a tool's error.
    UnreadFile,
    DamagedLog,
    /// TiUP's list contradicts PD's own answers about these nodes.
    DisputedPdNodes(Vec<String>),
    /// A log ends in the failed heartbeats of a store that must not run.
    RemovedStoreMayRun,
    /// These given-up stores run, so PD may list only one of a Region's two majorities.
    GivenUpStoresRun(Vec<StoreId>),
    /// A store or a peer that the plan counts on may have failed. The plan's warnings say which.
    OverlookedFailure,
    /// They are older than [`MAX_AGE_MS`].
    Old,
    /// They have no time, or one in the future.
    Undated,
}

/// The good news that is asked for.
#[derive(Clone, Copy)]
pub(crate) enum GoodNews<'a> {
    Healthy,
    /// That every Region has its majority without the plan's failed stores.
    Majorities,
    /// That the Regions would survive further failures, on top of those of the plan.
    Survival,
    /// That a command is safe. `stopped_stores` is empty unless it does nothing but stop stores.
    Safe {
        stopped_stores: &'a [StoreId],
    },
}

impl Report<'_> {
    /// The doubts that rule out the `news`. It may be given only if there is none.
    pub(crate) fn doubts_against(&self, news: GoodNews<'_>) -> Vec<Doubt> {
        let mut doubts = self.doubts_about_content();
        match news {
            GoodNews::Healthy => {}
            GoodNews::Majorities | GoodNews::Survival => {
                doubts.retain(Doubt::may_concern_majorities);
                if self.may_overlook_failure(news) {
                    doubts.push(Doubt::OverlookedFailure);
                }
            }
            GoodNews::Safe { stopped_stores } => {
                // Stopping a store that must not run is the way out of the doubts about it.
                let suspects = self.stores_that_must_stop();
                let stops_only_suspects = !stopped_stores.is_empty()
                    && stopped_stores.iter().all(|store| suspects.contains(store));
                if stops_only_suspects {
                    doubts.retain(|doubt| !doubt.may_concern_given_up_store());
                }
                // A verdict is about the time of the files, but a command runs now.
                doubts.extend(self.doubt_about_age());
            }
        }
        doubts
    }

    /// Whether a majority is lost now. A plan that counts on the return of a silent store does not
    /// show that none is.
    pub fn plan_verdict(&self) -> MajorityVerdict {
        let Report { snapshot, plan, .. } = self;
        if plan.regions.lost() > 0 && !snapshot.stores.is_empty() {
            MajorityVerdict::MajorityLost
        } else if plan.assumed_to_return.is_empty() && self.has_majorities() {
            MajorityVerdict::NoMajorityLost
        } else {
            MajorityVerdict::NotEnoughData
        }
    }

    /// Whether every Region is known to have its majority, once the stores are back that the plan
    /// assumes to return.
    pub fn has_majorities(&self) -> bool {
        self.plan.regions.lost() == 0 && self.doubts_against(GoodNews::Majorities).is_empty()
    }

    /// Whether the report may say which further failures the cluster would survive.
    pub(super) fn knows_survival(&self) -> bool {
        self.plan.regions.lost() == 0 && self.doubts_against(GoodNews::Survival).is_empty()
    }

    /// The verdict for a cluster in which the findings alone give this health.
    pub(super) fn verdict_for(&self, health: Health) -> Health {
        if self.doubts_against(GoodNews::Healthy).is_empty() {
            health
        } else {
            health.max(Health::Unknown)
        }
    }

    fn doubts_about_content(&self) -> Vec<Doubt> {
        let snapshot = self.snapshot;
        let mut doubts = Vec::new();
        if self.knows_stores_and_regions {
            let needed = self.unchecked.iter().filter(|subject| subject.is_essential);
            doubts.extend(needed.copied().map(Doubt::Missing));
        } else {
            doubts.push(Doubt::Incomplete);
        }

        let is_unread = |problem: &Problem| {
            let is_altered = matches!(problem, Problem::Damaged { .. });
            (problem.is_unread_file() || problem.is_cut_list() || is_altered)
                && !problem.is_damaged_log()
        };
        let has_tool_error = self.findings.iter().any(|finding| finding.code == Code::ToolError);
        if self.has_unread_input || has_tool_error || snapshot.problems.iter().any(is_unread) {
            doubts.push(Doubt::UnreadFile);
        }
        if snapshot.problems.iter().any(Problem::is_damaged_log) {
            doubts.push(Doubt::DamagedLog);
        }

        let disputed: Vec<String> = snapshot.disputed_pd_nodes().into_iter().cloned().collect();
        if !disputed.is_empty() {
            doubts.push(Doubt::DisputedPdNodes(disputed));
        }

        if !self.logs_without_stop.is_empty() {
            doubts.push(Doubt::RemovedStoreMayRun);
        }
        if !self.running_given_up_stores.is_empty() {
            doubts.push(Doubt::GivenUpStoresRun(self.running_given_up_stores.clone()));
        }
        doubts
    }

    /// Whether the `news` may rest on a store or a peer that has failed.
    fn may_overlook_failure(&self, news: GoodNews<'_>) -> bool {
        let Report { snapshot, plan, .. } = self;
        // A store that may have just died matters now only if a Region needs it. After a further
        // failure, any Region may.
        let counts_on_possibly_dead_store = if matches!(news, GoodNews::Survival) {
            !plan.possibly_dead.is_empty()
        } else {
            plan.needs_possibly_dead_stores
        };
        counts_on_possibly_dead_store
            || PlanWarning::all(snapshot, plan).iter().any(PlanWarning::may_hide_failures)
    }

    /// `None` if the files are fresh, or are judged as of their own time.
    fn doubt_about_age(&self) -> Option<Doubt> {
        if self.judges_as_saved {
            return None;
        }
        let now_ms = self.now_ms?;
        match self.snapshot.now_ms {
            Some(saved_ms) if now_ms.abs_diff(saved_ms) <= MAX_AGE_MS => None,
            Some(saved_ms) if saved_ms < now_ms => Some(Doubt::Old),
            Some(_) | None => Some(Doubt::Undated),
        }
    }

    /// The stores that were given up, or that a log shows to run although they were removed.
    fn stores_that_must_stop(&self) -> BTreeSet<StoreId> {
        let mut stores = GivenUpStores::from_snapshot(self.snapshot).certain;
        stores.extend(&self.running_given_up_stores);
        stores.extend(self.logs_without_stop.iter().flat_map(|log| &log.stores));
        stores
    }
}

impl Doubt {
    /// Whether it is about a store that must not run. A damaged log may be that store's.
    fn may_concern_given_up_store(&self) -> bool {
        matches!(self, Doubt::DamagedLog | Doubt::RemovedStoreMayRun | Doubt::GivenUpStoresRun(_))
    }

    /// Whether it may hide a lost majority. The replicas that tables and rules ask for do not: a
    /// majority is counted among the voters that a Region has.
    fn may_concern_majorities(&self) -> bool {
        let Doubt::Missing(missing) = self else { return true };
        !matches!(missing.subject, CheckSubject::Tiflash | CheckSubject::Placement)
    }

    pub(crate) fn stores(&self) -> &[StoreId] {
        if let Doubt::GivenUpStoresRun(stores) = self { stores } else { &[] }
    }

    /// Its cause and the way out, as a reason against a command. The report's problems name the
    /// files.
    pub(crate) fn text(&self, snapshot: &Snapshot, lang: Lang) -> String {
        match self {
            Doubt::Incomplete => text!(lang, "before-incomplete"),
            Doubt::Missing(subject) => {
                let command = subject.command();
                text!(lang, "before-missing", subject = subject.text(snapshot, lang), command)
            }
            Doubt::UnreadFile => text!(lang, "before-unread"),
            Doubt::DamagedLog => text!(lang, "before-damaged-log"),
            Doubt::DisputedPdNodes(nodes) => {
                text!(lang, "before-disputed-pd", nodes = short_list(lang, nodes))
            }
            Doubt::RemovedStoreMayRun => text!(lang, "before-no-logged-stop"),
            Doubt::GivenUpStoresRun(stores) => {
                let stores = snapshot.describe_stores(stores, lang);
                text!(lang, "before-given-up-stores-run", stores)
            }
            Doubt::OverlookedFailure => text!(lang, "plan-overlooked-failure"),
            Doubt::Old => text!(lang, "before-old"),
            Doubt::Undated => text!(lang, "before-undated"),
        }
    }
}
