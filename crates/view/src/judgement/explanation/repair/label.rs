//! What a [`Repair`] is called, on the filled button, in menus and in "What helps".

use diagnosis::simulated::{CureAction, PlayableCure};
use diagnosis::words::{code_name, label_name};
use sim::StoreId;
use sim::location::{Labels, is_host_label, label_value};
use sim::sorted::SortedSet;
use sim::store::Engine;
use text::text;

use super::Repair;
use crate::state::cluster_view::short_table_name;
use crate::state::flags::StoreFault;
use crate::words::names::{table_names, zone_or_store_names};
use crate::{ClusterView, Lang};

impl Repair {
    pub fn label(&self, view: &ClusterView, lang: Lang) -> String {
        let name = |ids: &[StoreId]| zone_or_store_names(view, ids, lang);
        let is_unmounted = |id: &StoreId| {
            view.matrix
                .store(*id)
                .is_some_and(|store| store.faults.contains(&StoreFault::Unmounted))
        };
        match self {
            Repair::StartPd => start_pd_label(view, lang),
            Repair::RebuildPd => text!(lang, "choice-rebuild-pd"),
            Repair::RestartPdFromSurvivor => text!(lang, "choice-pd-from-survivor"),
            Repair::DeployPd => text!(lang, "choice-deploy-pd"),
            Repair::ReplacePdMembers(count) => text!(lang, "choice-replace-pd-members", count),
            Repair::Start(ids) if ids.iter().any(is_unmounted) => text!(lang, "choice-mount-disk"),
            Repair::Start(ids) => text!(lang, "choice-start", stores = name(ids)),
            Repair::Restart(ids) => text!(lang, "choice-restart", stores = name(ids)),
            Repair::Resume(ids) => text!(lang, "choice-resume", stores = name(ids)),
            Repair::ResumeApply(id) => text!(lang, "choice-resume-apply", store = name(&[*id])),
            Repair::FreeDisks(ids) => {
                text!(lang, "choice-free-disks-of", stores = name(ids), count = ids.len())
            }
            Repair::SpeedUpDisk(id) => text!(lang, "choice-speed-up-disk", store = name(&[*id])),
            Repair::Reconnect => text!(lang, "choice-reconnect"),
            Repair::RestoreLinks(_) => text!(lang, "choice-restore-link"),
            Repair::AddStores(engine, labels) => add_stores_label(*engine, labels, view, lang),
            Repair::Recover => text!(lang, "choice-recover"),
            Repair::LowerTiflashReplicas { tables, count } => {
                text!(lang, "choice-tiflash-for", count, tables = table_names(tables, lang))
            }
            Repair::Cure(cure) => cure_label(cure, view, lang),
        }
    }
}

/// Says so if each of the new stores is the first of its zone.
fn add_stores_label(engine: Engine, labels: &[Labels], view: &ClusterView, lang: Lang) -> String {
    let (count, engine) = (labels.len(), engine.name());
    let zone_label = &view.matrix.zone_label;
    let is_new = |zone: &&str| {
        !zone.is_empty() && view.matrix.stores.iter().all(|store| store.zone != *zone)
    };
    let zones = labels.iter().map(|labels| label_value(labels, zone_label));
    let new_zones: SortedSet<&str> = zones.filter(is_new).collect();
    if new_zones.len() < count || is_host_label(zone_label) {
        return text!(lang, "choice-add", count, engine);
    }
    text!(lang, "choice-add-in-new-zones", count, engine, kind = label_name(zone_label, lang))
}

/// "Start PD", or the name of the only member that can be started.
fn start_pd_label(view: &ClusterView, lang: Lang) -> String {
    let members = view.pd.members.iter();
    let stopped: Vec<_> = members.filter(|member| member.can_start).collect();
    match stopped[..] {
        [only] if view.pd.members.len() > 1 => text!(lang, "choice-start", stores = only.name),
        _ => text!(lang, "choice-start-pd"),
    }
}

fn cure_label(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> String {
    let label_of = |repair: Repair| repair.label(view, lang);
    match &cure.action {
        CureAction::Recover { upgrades: true } => text!(lang, "choice-upgrade-and-recover"),
        CureAction::Recover { .. } | CureAction::RecoverOffline => label_of(Repair::Recover),
        CureAction::GiveUpStores => {
            text!(lang, "choice-give-up", stores = zone_or_store_names(view, &cure.gives_up, lang))
        }
        CureAction::StartPd => label_of(Repair::StartPd),
        CureAction::StartStores => label_of(Repair::Start(cure.starts.clone())),
        CureAction::Restart(ids) => label_of(Repair::Restart(ids.clone())),
        CureAction::Reload => text!(lang, "choice-reload"),
        CureAction::FreeDisks(ids) => label_of(Repair::FreeDisks(ids.clone())),
        CureAction::RestoreLinks => text!(lang, "choice-restore-link"),
        CureAction::AddStores(engine, labels) => add_stores_label(*engine, labels, view, lang),
        CureAction::CancelScaleIn => text!(lang, "choice-cancel-scale-in"),
        CureAction::ResumeScheduling => text!(lang, "choice-resume-scheduling"),
        CureAction::RaiseLimit => text!(lang, "choice-raise-limit"),
        CureAction::RemoveScheduler => text!(lang, "choice-remove-scheduler"),
        CureAction::DeleteStoredRegion => text!(lang, "choice-delete-stored-region"),
        CureAction::ResetTiflash => text!(lang, "choice-reset-tiflash-with-wait"),
        CureAction::SetTiflashReplicas { table, count } => {
            text!(lang, "choice-tiflash-for", count, tables = short_table_name(table))
        }
        CureAction::AddLearners => text!(lang, "choice-add-learners"),
        CureAction::RemoveDeadLearners => text!(lang, "choice-remove-learners"),
        CureAction::RemoveDeadPeers => text!(lang, "choice-remove-members"),
        CureAction::Other => text!(lang, "choice-cure", finding = code_name(cure.code, lang)),
    }
}
