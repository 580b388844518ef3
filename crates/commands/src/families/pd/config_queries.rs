//! Queries of PD's configuration.

use crate::grammar::menu_item::{MenuGroup::Inspect, MenuItemSpec, MenuKind, offer, show};
use crate::grammar::syntax::{Syntax, pd_ctl};
use crate::grammar::when;
use crate::read::error::ParseError;
use crate::read::words::Words;
use crate::request::Request;
use crate::request::query::{ConfigQuery, Query};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    pd_ctl("config show", "[all|schedule|replication-mode|cluster-version]", "command-config-all",
        |words| {
        if words.skip("schedule") {
            return ConfigQuery::Schedule.into_request(words);
        }
        if words.skip("replication-mode") {
            return ConfigQuery::ReplicationMode.into_request(words);
        }
        if words.skip("cluster-version") {
            return ConfigQuery::ClusterVersion.into_request(words);
        }
        words.skip("all");
        ConfigQuery::All.into_request(words)
    }),
    pd_ctl("cluster", "", "command-cluster", |words| ConfigQuery::Cluster.into_request(words)),
    pd_ctl("label", "", "command-labels", |words| ConfigQuery::Labels.into_request(words)),
];

#[rustfmt::skip]
pub(crate) const OFFERS: &[MenuItemSpec] = &[
    offer(&[MenuKind::Pd], Inspect, "command-config-all", when::always,
        |_| show(Query::Config(ConfigQuery::All))),
    offer(&[MenuKind::Pd], Inspect, "command-cluster", when::always,
        |_| show(Query::Config(ConfigQuery::Cluster))),
    offer(&[MenuKind::Pd], Inspect, "command-labels", when::always,
        |_| show(Query::Config(ConfigQuery::Labels))),
];

impl ConfigQuery {
    /// Returns this query as a request, or fails if any word is left.
    pub(crate) fn into_request(self, words: &Words<'_>) -> Result<Request, ParseError> {
        words.expect_end()?;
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
            Self::Bundles => &format!("{rules} rule-bundle load --out=\"\""),
        };
        format!("pd-ctl {words}")
    }
}
