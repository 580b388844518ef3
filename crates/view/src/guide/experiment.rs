//! An *experiment* is a failure together with the question that it answers. *Fail something* lists
//! them, and the filled button of a healthy cluster suggests the next one that is not tried yet.

use commands::Request;
use sim::command::MachineCommand;
use sim::fault::Node;
use sim::store::Engine;
use sim::{Command, PdCommand, RegionId, StoreId};
use text::text;

use super::allowed::{ActionKind, AllowedActions};
use super::context_menu::{fill_or_free_disk, isolate_stores};
use super::quick_action::{self, QuickAction};
use crate::scene::Layer;
use crate::state::cluster_view::{RegionRow, StoreView};
use crate::words::names::store_name;
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    pub action: QuickAction,
    pub question: &'static str,
    pub is_tried: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExperimentKind {
    StopLeader,
    IsolateLeader,
    StopTiflash,
    FillDisk,
    StopPd,
    ForgetStore,
    LoseMajority,
}

impl Experiment {
    /// The experiments that fit a cluster, from the mildest to the worst. They are about the
    /// enlarged `open_region`, or else about one that is written to.
    pub fn all(
        view: &ClusterView,
        open_region: Option<RegionId>,
        tried: &[ExperimentKind],
        allowed: AllowedActions,
        lang: Lang,
    ) -> Vec<Experiment> {
        let Some(row) = subject_row(view, open_region) else { return Vec::new() };
        let mut experiments = Vec::new();
        for kind in ExperimentKind::ALL {
            let Some(action) = kind.action(view, row, lang) else { continue };
            // A user who may fail stores may stop them, even if switches are forbidden.
            let may_stop =
                allowed.contains(ActionKind::Switch) || allowed.contains(ActionKind::Fail);
            let is_allowed = match (kind, action.kind) {
                (ExperimentKind::ForgetStore, other) => may_stop && allowed.contains(other),
                (_, ActionKind::Switch) => may_stop,
                (_, other) => allowed.contains(other),
            };
            if is_allowed {
                experiments.push(Experiment {
                    action,
                    question: kind.question(lang),
                    is_tried: tried.contains(&kind),
                });
            }
        }
        experiments
    }
}

impl ExperimentKind {
    const ALL: [ExperimentKind; 7] = [
        ExperimentKind::StopLeader,
        ExperimentKind::IsolateLeader,
        ExperimentKind::StopTiflash,
        ExperimentKind::FillDisk,
        ExperimentKind::StopPd,
        ExperimentKind::ForgetStore,
        ExperimentKind::LoseMajority,
    ];

    /// The experiment that a request amounts to, whether it was clicked or typed. `before` is the
    /// cluster just before the request.
    pub fn from_request(
        request: &Request,
        before: &ClusterView,
        open_region: Option<RegionId>,
    ) -> Option<ExperimentKind> {
        let Request::Command(command) = request else { return None };
        match command {
            Command::StopStores(stores) => {
                let row = subject_row(before, open_region)?;
                let is_tiflash = |id: &StoreId| {
                    before.matrix.store(*id).is_some_and(|store| store.engine == Engine::TiFlash)
                };
                if stores.iter().all(is_tiflash) {
                    Some(ExperimentKind::StopTiflash)
                } else if !row
                    .has_majority(|voter| voter.is_working() && !stores.contains(&voter.store))
                {
                    Some(ExperimentKind::LoseMajority)
                } else {
                    stores
                        .contains(&row.leader.or(row.pd_leader)?)
                        .then_some(ExperimentKind::StopLeader)
                }
            }
            Command::Cut(links) => {
                let row = subject_row(before, open_region)?;
                let is_isolated = links.from == [Node::Store(row.leader?)]
                    && !row.has_majority(|voter| !links.to.contains(&voter.store.into()));
                is_isolated.then_some(ExperimentKind::IsolateLeader)
            }
            Command::Machine(MachineCommand::FillDisk { percent: 100, .. }) => {
                Some(ExperimentKind::FillDisk)
            }
            Command::Pd(PdCommand::StopPd) => Some(ExperimentKind::StopPd),
            // A restart after `pd-recover`: the stores register again, except the stopped one.
            Command::Machine(MachineCommand::Restart(_)) => {
                let stores = &before.matrix.stores;
                let is_forgotten = stores.iter().all(StoreView::is_gone)
                    && stores.iter().any(StoreView::is_stopped);
                is_forgotten.then_some(ExperimentKind::ForgetStore)
            }
            _ => None,
        }
    }

    fn question(self, lang: Lang) -> &'static str {
        lang.text(match self {
            ExperimentKind::StopLeader => "experiment-stop-leader-question",
            ExperimentKind::IsolateLeader => "experiment-isolate-leader-question",
            ExperimentKind::StopTiflash => "experiment-stop-tiflash-question",
            ExperimentKind::FillDisk => "experiment-fill-disk-question",
            ExperimentKind::StopPd => "experiment-stop-pd-question",
            ExperimentKind::ForgetStore => "experiment-forget-store-question",
            ExperimentKind::LoseMajority => "experiment-lose-majority-question",
        })
    }

    /// `None` if the Region is not built for the experiment. If only its present state is in the
    /// way, the action is disabled.
    fn action(self, view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<QuickAction> {
        match self {
            ExperimentKind::StopLeader => fail_leader(view, row, lang, |leader| QuickAction {
                label: text!(
                    lang,
                    "experiment-stop-leader",
                    store = store_name(view, leader, lang)
                ),
                ..quick_action::stop_stores(view, vec![leader], lang)
            }),
            ExperimentKind::IsolateLeader => fail_leader(view, row, lang, |leader| QuickAction {
                label: text!(lang, "experiment-isolate-leader"),
                ..isolate_stores(view, &[leader], lang)
            }),
            ExperimentKind::StopTiflash => stop_tiflash(view, row, lang),
            ExperimentKind::FillDisk => fill_follower_disk(view, row, lang),
            ExperimentKind::StopPd => {
                let action = QuickAction::from_command(
                    text!(lang, "choice-stop-pd"),
                    ActionKind::Pd,
                    PdCommand::StopPd,
                );
                Some(action.disabled_if(
                    view.pd.running_members().next().is_none(),
                    lang.text("disabled-pd-silent"),
                ))
            }
            ExperimentKind::ForgetStore => forget_follower(view, row, lang),
            ExperimentKind::LoseMajority => stop_majority(view, row, lang),
        }
    }
}

/// The enlarged Region, or else one that clients write to, or else any with a table's rows.
fn subject_row(view: &ClusterView, open_region: Option<RegionId>) -> Option<&RegionRow> {
    let rows = &view.matrix.rows;
    let chosen = open_region
        .or_else(|| view.first_written_region())
        .and_then(|region| view.matrix.row(region));
    let with_rows = || rows.iter().find(|row| row.table.is_some() && !row.is_index);
    chosen.or_else(with_rows).or(rows.first()).map(|row| &**row)
}

/// The action that `build` makes for the leader's store. `None` if the other voters could never
/// take over.
fn fail_leader(
    view: &ClusterView,
    row: &RegionRow,
    lang: Lang,
    build: impl Fn(StoreId) -> QuickAction,
) -> Option<QuickAction> {
    let leader = row.leader.or(row.pd_leader)?;
    if !row.has_majority(|voter| voter.store != leader) {
        return None;
    }
    Some(
        build(leader)
            .disabled_if(!view.matrix.has_working_leader(row), lang.text("disabled-no-leader")),
    )
}

fn stop_tiflash(view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<QuickAction> {
    let stores = view.matrix.members(row).map(|(_, store)| store);
    let store = stores
        .filter(|store| store.engine == Engine::TiFlash)
        .min_by_key(|store| store.is_stopped())?;
    let action = quick_action::stop_stores(view, vec![store.id], lang);
    Some(action.disabled_if(store.is_stopped(), lang.text("disabled-store-stopped")))
}

fn fill_follower_disk(view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<QuickAction> {
    let followers = row.voters().filter(|voter| Some(voter.store) != row.leader);
    let stores = followers.filter_map(|voter| view.matrix.store(voter.store));
    let store = stores.min_by_key(|store| store.is_stopped() || store.has_other_files)?;
    let label = text!(lang, "experiment-fill-disk", store = store_name(view, store.id, lang));
    let action = QuickAction { label, ..fill_or_free_disk(store, lang) };
    Some(
        action
            .disabled_if(store.is_stopped(), lang.text("disabled-store-stopped"))
            .disabled_if(store.has_other_files, lang.text("disabled-disk-filled")),
    )
}

/// Stops a follower's store, and rebuilds PD without it. The restart that follows empties the other
/// stores' address caches, so they ask PD for an address that it no longer has. `None` if the
/// Region cannot do without a follower.
fn forget_follower(view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<QuickAction> {
    let followers = row.voters().filter(|voter| Some(voter.store) != row.leader);
    let store = followers.min_by_key(|voter| !voter.is_working())?.store;
    if !row.has_majority(|voter| voter.store != store) {
        return None;
    }

    let mut requests = vec![Request::Command(Command::StopStores(vec![store]))];
    requests.extend(quick_action::pd_recover_requests(view, PdCommand::RecoverPd, Some(store))?);
    let label = text!(lang, "experiment-forget-store", store = store_name(view, store, lang));
    let has_spare_voter = row.has_majority(|voter| voter.is_working() && voter.store != store);
    Some(
        QuickAction::new(label, ActionKind::Pd, requests)
            .disabled_if(!view.pd.is_serving, lang.text("disabled-pd-silent"))
            .disabled_if(!has_spare_voter, lang.text("disabled-no-spare-voter")),
    )
}

/// The layer to open so that the effect of an experiment's `requests` is visible.
pub fn layer_for_experiment(requests: &[&Request]) -> Option<Layer> {
    match requests {
        [
            Request::Command(Command::StopStores(_)),
            Request::Command(Command::Pd(PdCommand::RecoverPd)),
            ..,
        ] => Some(Layer::Caches),
        _ => None,
    }
}

/// Fails a zone that leaves some voters, but no majority. Without such a zone, stops just enough
/// voters' stores. `None` if no voter would be left.
fn stop_majority(view: &ClusterView, row: &RegionRow, lang: Lang) -> Option<QuickAction> {
    let mut zones = view.matrix.zones().into_iter().map(|(zone, _)| zone);
    let main_zone = zones.find(|zone| {
        let is_outside =
            |id: StoreId| view.matrix.store(id).is_some_and(|store| store.zone != *zone);
        row.voters().any(|voter| is_outside(voter.store))
            && !row.has_majority(|voter| is_outside(voter.store))
    });
    let action = match main_zone.and_then(|zone| quick_action::fail_zone(view, zone, lang)) {
        Some(action) => action,
        None => {
            let mut stores = Vec::new();
            for voter in row.voters().filter(|voter| voter.is_working()) {
                stores.push(voter.store);
                if !row.has_majority(|other| other.is_working() && !stores.contains(&other.store)) {
                    break;
                }
            }
            if stores.is_empty() || stores.len() == row.voters().count() {
                return None;
            }
            quick_action::stop_stores(view, stores, lang)
        }
    };
    Some(action.disabled_if(!view.matrix.can_elect(row), lang.text("disabled-no-majority")))
}
