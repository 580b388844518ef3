//! Words a [`Symptom`]: first the answer, then what is left of it, and why.

use sim::StoreId;
use sim::sorted::SortedSet;
use text::text;

use super::extent::Extent;
use super::{RepairCost, Symptom, Trend};
use crate::judgement::Cause;
use crate::narrator::full_sentence;
use crate::narrator::stage::Progress;
use crate::words::names::{listed_stores, store_hosts, table_names};
use crate::{ClusterView, Lang};

impl Symptom {
    /// One or two sentences. While the action is under way, they claim no final result.
    /// `tells_rest` adds what a repair has left unfixed. The repair's cost is always told.
    pub(in crate::narrator) fn text(
        &self,
        view: &ClusterView,
        progress: Progress,
        tells_rest: bool,
        lang: Lang,
    ) -> String {
        // Beside a count that has stopped growing, "the problem remains" would be untrue.
        if let Extent::Lookups { asking, stopped, .. } = &self.extent
            && asking.is_empty()
            && !stopped.is_empty()
        {
            let stores = listed_stores(view, stopped, lang);
            let clause = text!(lang, "symptom-askers-stopped", stores, count = stopped.len());
            return full_sentence(&clause, view, lang);
        }

        let mut details = extent_clause(&self.extent, view, lang);
        let answer = match self.trend {
            Trend::Gone(repair) => {
                details = match self.cost {
                    Some(RepairCost::LostRows) => Some(text!(lang, "symptom-data-lost")),
                    Some(RepairCost::FewerReplicas(count)) => {
                        Some(text!(lang, "symptom-fewer-replicas", count))
                    }
                    None if tells_rest => details,
                    None => None,
                };
                text!(lang, "symptom-gone", reason = repair.clause(view, lang))
            }
            Trend::Smaller(repair) => {
                let reason = repair.clause(view, lang);
                let count = self.remaining_regions;
                if self.are_remaining_electing {
                    details = Some(text!(lang, "symptom-rest-electing", count));
                } else if self.is_shown_repaired && count > 0 {
                    // Say "available", not "repaired": a majority takes writes even while one
                    // voter is still blacklisted.
                    if matches!(self.extent, Extent::UnavailableRegions(_)) {
                        return text!(lang, "symptom-region-available", reason, count);
                    }
                    return text!(lang, "symptom-region-repaired", reason, count);
                }
                // A progress of 0% would not show how much is repaired.
                if matches!(self.extent, Extent::Tiflash { percent: 0, .. }) {
                    details = Some(text!(lang, "symptom-unserved", count));
                }
                if !tells_rest {
                    details = None;
                }
                text!(lang, "symptom-smaller", reason)
            }
            Trend::Unexplained => return full_sentence(&details.unwrap_or_default(), view, lang),
            Trend::Unknown => text!(lang, "symptom-unknown"),
            Trend::Stays if !self.is_harmful() => text!(lang, "symptom-only-on-record"),
            Trend::Stays if progress == Progress::UnderWay => text!(lang, "symptom-stays-so-far"),
            Trend::Stays => text!(lang, "symptom-stays"),
        };
        let Some(mut clause) = details else { return answer };
        // There is room for one reason, and that of a repair is the news.
        if self.trend == Trend::Stays {
            clause = match &self.cause {
                _ if self.is_only_on_record => text!(lang, "symptom-old-result", clause),
                // The lookup is the symptom itself.
                Some(Cause::LookupFails { .. }) => text!(lang, "symptom-retries", clause),
                Some(cause) => {
                    let cause = cause.clause(
                        &|ids| listed_stores(view, ids, lang),
                        store_hosts(view).naming(lang),
                    );
                    text!(lang, "symptom-because", clause, cause)
                }
                None => clause,
            };
        }
        text!(lang, "symptom-answer", answer, details = full_sentence(&clause, view, lang))
    }
}

fn extent_clause(extent: &Extent, view: &ClusterView, lang: Lang) -> Option<String> {
    let names = |stores: &[StoreId]| listed_stores(view, stores, lang);
    Some(match extent {
        Extent::Tiflash { tables, percent } => {
            let named = view.tables.iter().filter(|table| tables.contains(&table.id));
            let named: Vec<_> = named.map(|table| table.name.clone()).collect();
            text!(lang, "symptom-tiflash", tables = table_names(&named, lang), percent)
        }
        Extent::UnavailableRegions(count) => text!(lang, "symptom-unavailable", count),
        Extent::WrongRecords(count) => text!(lang, "symptom-records", count),
        Extent::Lookups { asking, targets, .. } => {
            let count = asking.len();
            text!(lang, "symptom-lookups", stores = names(asking), targets = names(targets), count)
        }
        Extent::RecoveryRunning => text!(lang, "symptom-recovery-running"),
        Extent::RecoveryFailed => text!(lang, "symptom-recovery-failed"),
        Extent::RecoveryFinished => text!(lang, "done-recovered"),
        Extent::OfflineStore(store) => text!(lang, "symptom-offline", store = names(&[*store])),
        Extent::SilentStore(id) if view.matrix.store(*id)?.pd_status.is_silent() => {
            text!(lang, "symptom-silent", store = names(&[*id]))
        }
        Extent::SilentStore(id) => text!(lang, "symptom-unnoticed", store = names(&[*id])),
        Extent::SettledStore { store, has_left: true } => {
            text!(lang, "symptom-left", store = names(&[*store]))
        }
        Extent::SettledStore { store, has_left: false } => {
            text!(lang, "symptom-up", store = names(&[*store]))
        }
        Extent::LaggingReplicas(replicas) => {
            let stores: SortedSet<StoreId> = replicas.iter().map(|(_, store)| *store).collect();
            let stores = names(&stores.into_iter().collect::<Vec<_>>());
            text!(lang, "symptom-lagging", stores, count = replicas.len())
        }
        Extent::NoTiflashReplica | Extent::Other(_) => return None,
    })
}
