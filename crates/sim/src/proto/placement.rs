//! Placement rules: how many peers of what role a region shall have, and on which stores.
//! PD: `pkg/schedule/placement/rule.go`, `label_constraint.go`.

use crate::base::ids::{EventId, TableId};
use crate::base::region::{Key, PeerRole};
use crate::base::store::{Engine, StoreMeta};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RuleRole {
    /// A voter, leading or not.
    Voter,
    Leader,
    /// A voter that does not lead.
    Follower,
    Learner,
}

impl RuleRole {
    pub const ALL: [RuleRole; 4] =
        [RuleRole::Voter, RuleRole::Leader, RuleRole::Follower, RuleRole::Learner];

    /// PD's text.
    pub fn name(self) -> &'static str {
        match self {
            RuleRole::Voter => "voter",
            RuleRole::Leader => "leader",
            RuleRole::Follower => "follower",
            RuleRole::Learner => "learner",
        }
    }

    /// The role a peer gets that is added for the rule. PD: `MetaPeerRole`.
    pub fn peer_role(self) -> PeerRole {
        match self {
            RuleRole::Voter | RuleRole::Leader | RuleRole::Follower => PeerRole::Voter,
            RuleRole::Learner => PeerRole::Learner,
        }
    }

    /// Whether a peer is what the rule wants. Only a plain learner is a learner to it.
    /// PD: `fit.go:matchRoleStrict`.
    pub fn accepts(self, role: PeerRole, leads: bool) -> bool {
        let votes = role != PeerRole::Learner;
        match self {
            RuleRole::Voter => votes,
            RuleRole::Leader => leads,
            RuleRole::Follower => votes && !leads,
            RuleRole::Learner => !votes,
        }
    }

    /// Whether a store that suits the rule may lead. PD: `builder.go:allowLeader`.
    pub fn allows_leader(self) -> bool {
        matches!(self, RuleRole::Voter | RuleRole::Leader)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LabelOp {
    /// It has one of the values.
    In,
    /// It has none of them, or the store has no such label.
    NotIn,
    Exists,
    NotExists,
}

impl LabelOp {
    pub const ALL: [LabelOp; 4] =
        [LabelOp::In, LabelOp::NotIn, LabelOp::Exists, LabelOp::NotExists];

    /// PD's text.
    pub fn name(self) -> &'static str {
        match self {
            LabelOp::In => "in",
            LabelOp::NotIn => "notIn",
            LabelOp::Exists => "exists",
            LabelOp::NotExists => "notExists",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelConstraint {
    pub key: String,
    pub op: LabelOp,
    pub values: Vec<String>,
}

impl LabelConstraint {
    /// The constraint of every rule for TiFlash.
    pub fn tiflash() -> LabelConstraint {
        let (key, values) = ("engine".to_owned(), vec!["tiflash".to_owned()]);
        LabelConstraint { key, op: LabelOp::In, values }
    }

    /// PD: `LabelConstraint.MatchStore`.
    fn admits(&self, value: &str) -> bool {
        let is_listed = !value.is_empty() && self.values.iter().any(|listed| listed == value);
        match self.op {
            LabelOp::In => is_listed,
            LabelOp::NotIn => !is_listed,
            LabelOp::Exists => !value.is_empty(),
            LabelOp::NotExists => value.is_empty(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleGroup {
    /// `pd`, `tiflash`, or `TiDB_DDL_` and a table's id for a placement policy.
    pub id: String,
    /// Its place among the groups.
    pub index: u64,
    /// Whether the rules of the groups before it count no more.
    pub overrides: bool,
}

impl RuleGroup {
    /// A group that has no configuration of its own.
    pub fn named(id: &str) -> RuleGroup {
        RuleGroup { id: id.to_owned(), index: 0, overrides: false }
    }
}

/// A group with all of its rules. PD: `GroupBundle`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleBundle {
    pub group: RuleGroup,
    /// Its rules, whose group ID may be empty.
    pub rules: Vec<Rule>,
}

/// A change of the placement rules. PD reads only the ID of a rule's group, and fills in `table`
/// and `set_by` itself. PD: `server/api/rule.go`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleChange {
    /// `POST config/rule`. The count of `pd/default` also becomes `max-replicas`.
    Set(Box<Rule>),
    /// `placement-rules save`: writes each rule, or deletes it if its count is 0.
    Batch(Vec<Rule>),
    /// `DELETE config/rule/GROUP/ID`.
    Delete { group: String, id: String },
    /// `rule-group set`.
    SetGroup(RuleGroup),
    /// `DELETE config/rule_group/ID`: resets the configuration of the group. Its rules stay.
    DeleteGroup(String),
    /// `rule-bundle set` and `rule-bundle save`: replaces whole groups.
    SetBundles {
        bundles: Vec<RuleBundle>,
        /// Whether the other groups stay.
        partial: bool,
    },
    /// `rule-bundle delete`: deletes a group with its rules.
    DeleteBundle(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    pub group: RuleGroup,
    /// Its id within the group, e.g. `table-45-r`.
    pub id: String,
    /// Its place within the group.
    pub index: u64,
    /// Whether the rules before it in its group count no more.
    pub overrides: bool,
    /// First key it applies to.
    pub start: Key,
    /// First key after those; empty means unbounded.
    pub end: Key,
    pub role: RuleRole,
    pub count: u64,
    pub constraints: Vec<LabelConstraint>,
    /// Labels by which its peers are to differ, the most important first.
    pub location_labels: Vec<String>,
    /// The location label by which they have to differ; empty if none.
    pub isolation_level: String,
    /// The table for which TiDB wrote it.
    pub table: Option<TableId>,
    /// The event that last wrote it; `None` for a rule from before the run.
    pub set_by: Option<EventId>,
}

impl Rule {
    /// PD's own rule: so many voters everywhere. PD: `RuleManager.Initialize`.
    pub fn default_of(max_replicas: u64) -> Rule {
        Rule {
            group: RuleGroup::named("pd"),
            id: "default".to_owned(),
            index: 0,
            overrides: false,
            start: Key::default(),
            end: Key::default(),
            role: RuleRole::Voter,
            count: max_replicas,
            constraints: Vec::new(),
            location_labels: Vec::new(),
            isolation_level: String::new(),
            table: None,
            set_by: None,
        }
    }

    /// TiDB's rule for the TiFlash replicas of a table: learners for its rows.
    /// TiDB: `infosync/tiflash_manager.go:MakeNewRule`.
    pub fn tiflash(table: TableId, count: u64, set_by: Option<EventId>) -> Rule {
        Rule {
            group: RuleGroup { id: "tiflash".to_owned(), index: 120, overrides: false },
            id: format!("table-{table}-r"),
            index: 120,
            start: Key::record_prefix(table),
            end: Key::table_prefix(TableId(table.0 + 1)),
            role: RuleRole::Learner,
            constraints: vec![LabelConstraint::tiflash()],
            table: Some(table),
            set_by,
            ..Rule::default_of(count)
        }
    }

    /// Its key among all rules.
    pub fn name(&self) -> (&str, &str) {
        (&self.group.id, &self.id)
    }

    /// Whether it is `pd/default`.
    pub fn is_default(&self) -> bool {
        self.name() == ("pd", "default")
    }

    /// Whether neither PD nor TiDB would write it.
    pub fn is_custom(&self) -> bool {
        self.table.is_none() && !self.is_default()
    }

    /// Whether its constraints on `engine` let it place a peer on a TiFlash store.
    pub(crate) fn allows_tiflash(&self) -> bool {
        let on_engine = || self.constraints.iter().filter(|constraint| constraint.key == "engine");
        on_engine().next().is_some() && on_engine().all(|constraint| constraint.admits("tiflash"))
    }

    /// What kind of store it is for.
    pub fn engine(&self) -> Engine {
        match self.constraints.contains(&LabelConstraint::tiflash()) {
            true => Engine::TiFlash,
            false => Engine::TiKv,
        }
    }

    /// Whether a peer on such a store counts for the rule. The labels `engine`, `exclusive` and
    /// `$…` are exclusive: a store with one takes only rules that name it.
    /// PD: `label_constraint.go:MatchLabelConstraints`.
    pub fn admits(&self, store: &StoreMeta) -> bool {
        let is_named = |label: &str| self.constraints.iter().any(|named| named.key == label);
        let is_exclusive = |label: &str| label == "exclusive" || label.starts_with('$');
        (store.engine == Engine::TiKv || is_named("engine"))
            && store.labels.keys().all(|label| !is_exclusive(label) || is_named(label))
            && self.constraints.iter().all(|asked| asked.admits(store.label(&asked.key)))
    }
}
