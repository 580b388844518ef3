//! Queries of PD's configuration.

use crate::error::ParseError;
use crate::menu::{Group::Look, Menu, Offer, look, offer, when};
use crate::request::{Query, Request};
use crate::syntax::{Syntax, pd_ctl};
use crate::words::Words;

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("config show", "[all|schedule|replication-mode|cluster-version]", "command-config-all",
        |words| {
        if words.skip("schedule") {
            return ConfigQuery::Schedule.ends(words);
        }
        if words.skip("replication-mode") {
            return ConfigQuery::ReplicationMode.ends(words);
        }
        if words.skip("cluster-version") {
            return ConfigQuery::ClusterVersion.ends(words);
        }
        words.skip("all");
        ConfigQuery::All.ends(words)
    }),
    pd_ctl("cluster", "", "command-cluster", |words| ConfigQuery::Cluster.ends(words)),
    pd_ctl("label", "", "command-labels", |words| ConfigQuery::Labels.ends(words)),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[Offer] = &[
    offer(&[Menu::Pd], Look, "command-config-all", when::always,
        |_| look(Query::Config(ConfigQuery::All))),
    offer(&[Menu::Pd], Look, "command-cluster", when::always,
        |_| look(Query::Config(ConfigQuery::Cluster))),
    offer(&[Menu::Pd], Look, "command-labels", when::always,
        |_| look(Query::Config(ConfigQuery::Labels))),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigQuery {
    /// The settings for replication and scheduling.
    All,
    Schedule,
    /// Those of DR Auto-Sync.
    ReplicationMode,
    ClusterVersion,
    Cluster,
    Labels,
    /// The stores whose leaders are evicted.
    EvictLeader,
    PausedSchedulers,
    /// Enables placement rules. It changes nothing, since they are always on here.
    EnableRules,
    Rule {
        group: String,
        id: String,
    },
    RuleGroup(String),
    Bundle(String),
    Bundles,
}

impl ConfigQuery {
    /// Returns this query as a request, or fails if any word is left.
    pub(crate) fn ends(self, words: &Words<'_>) -> Result<Request, ParseError> {
        words.finish()?;
        Ok(Request::Query(Query::Config(self)))
    }

    pub(crate) fn line(&self) -> String {
        let rules = "config placement-rules";
        let words = match self {
            Self::All => "config show",
            Self::Schedule => "config show schedule",
            Self::ReplicationMode => "config show replication-mode",
            Self::ClusterVersion => "config show cluster-version",
            Self::Cluster => "cluster",
            Self::Labels => "label",
            Self::EvictLeader => "scheduler config evict-leader-scheduler",
            Self::PausedSchedulers => "scheduler show --status paused",
            Self::EnableRules => &format!("{rules} enable"),
            Self::Rule { group, id } => &format!("{rules} show --group={group} --id={id}"),
            Self::RuleGroup(group) => &format!("{rules} rule-group show {group}"),
            Self::Bundle(group) => &format!("{rules} rule-bundle get {group}"),
            Self::Bundles => &format!("{rules} rule-bundle load --out=/dev/stdout"),
        };
        format!("pd-ctl {words}")
    }
}
