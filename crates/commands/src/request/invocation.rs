//! [`Invocation`]: a command that is meant for a real cluster, which `diagnose --before` judges.
//!
//! The console has one cluster, so its [`Request`] forgets which one a line names. An invocation
//! keeps that, and also covers a few commands that the simulation cannot carry out.

use sim::Version;
use sim::tiup::{NodeSelector, Rolling, TiupAction};

use crate::request::Request;

/// One command for a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Invocation {
    Tiup(TiupCall),
    /// `pd-ctl store delete addr ADDRESS`.
    DeleteStoreAt {
        address: String,
        pd_urls: Vec<String>,
    },
    /// `ALTER TABLE … SET TIFLASH REPLICA`.
    SetTiflashReplica {
        table: String,
        count: u64,
        location_labels: Vec<String>,
    },
    StopHost(String),
    RestartHost(String),
    /// `kubectl delete pod`.
    DeletePod {
        pod: String,
        namespace: Option<String>,
    },
    /// Any other line of the console, such as a command of pd-ctl.
    Console {
        request: Request,
        pd_urls: Vec<String>,
    },
}

impl Invocation {
    /// The URLs at which the command looks for PD: those of pd-ctl's `-u`, or that of curl.
    pub fn pd_urls(&self) -> &[String] {
        match self {
            Invocation::DeleteStoreAt { pd_urls, .. } | Invocation::Console { pd_urls, .. } => {
                pd_urls
            }
            Invocation::Tiup(_)
            | Invocation::SetTiflashReplica { .. }
            | Invocation::StopHost(_)
            | Invocation::RestartHost(_)
            | Invocation::DeletePod { .. } => &[],
        }
    }
}

/// `tiup cluster VERB NAME …`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TiupCall {
    /// The cluster's name. Saved scenarios may omit it if they select nodes.
    pub cluster: Option<String>,
    pub verb: TiupVerb,
    /// The roles and nodes of `-R` and `-N`.
    pub nodes: NodeSelector,
    /// The version of an upgrade as a number, which tells an upgrade from a downgrade.
    pub version: Option<Version>,
}

/// A subcommand of `tiup cluster`, with the flags that change its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TiupVerb {
    /// One that the simulation can carry out, too.
    Action(TiupAction),
    /// Replaces the program of the selected nodes, and restarts them one after the other.
    Patch(Rolling),
}

impl TiupVerb {
    /// Its flags, if it goes through the nodes one after the other.
    pub fn rolling(&self) -> Option<Rolling> {
        match self {
            TiupVerb::Patch(rolling)
            | TiupVerb::Action(TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling)) => {
                Some(*rolling)
            }
            TiupVerb::Action(_) => None,
        }
    }

    pub fn is_forced(&self) -> bool {
        match self {
            TiupVerb::Action(action) => action.is_forced(),
            TiupVerb::Patch(rolling) => rolling.force,
        }
    }

    #[must_use]
    pub fn without_force(mut self) -> TiupVerb {
        match &mut self {
            TiupVerb::Patch(rolling)
            | TiupVerb::Action(TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling)) => {
                rolling.force = false
            }
            TiupVerb::Action(TiupAction::ScaleIn { force } | TiupAction::Prune { force }) => {
                *force = false
            }
            TiupVerb::Action(_) => {}
        }
        self
    }

    /// Whether TiUP has to copy files to a node's machine, and so fails unless it reaches it.
    pub fn must_copy_files_to(&self, is_node_selected: bool) -> bool {
        match self {
            TiupVerb::Action(action) => action.must_copy_files_to(is_node_selected),
            // TiUP: `manager/patch.go`.
            TiupVerb::Patch(_) => is_node_selected,
        }
    }
}
