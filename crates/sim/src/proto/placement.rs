//! Placement rules: how many peers of each role a region should have, and on which stores.
//! PD: `pkg/schedule/placement/rule.go`, `label_constraint.go`.

use crate::base::ids::{EventId, TableId};
use crate::base::region::{Key, PeerRole};
use crate::base::store::{Engine, SPECIAL_USE, StoreMeta};
use crate::proto::config_error::ConfigError;

/// The `max-replicas` of a new PD. PD: `defaultMaxReplicas`.
pub const DEFAULT_MAX_REPLICAS: u64 = 3;

/// The role that a rule requires of its peers.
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

    /// The role of a peer that is added for the rule. PD: `MetaPeerRole`.
    pub fn peer_role(self) -> PeerRole {
        match self {
            RuleRole::Voter | RuleRole::Leader | RuleRole::Follower => PeerRole::Voter,
            RuleRole::Learner => PeerRole::Learner,
        }
    }

    /// Whether a peer has the required role. Only a plain learner counts as a learner.
    /// PD: `fit.go:matchRoleStrict`.
    pub fn accepts(self, role: PeerRole, is_leader: bool) -> bool {
        let is_voter = role != PeerRole::Learner;
        match self {
            RuleRole::Voter => is_voter,
            RuleRole::Leader => is_leader,
            RuleRole::Follower => is_voter && !is_leader,
            RuleRole::Learner => !is_voter,
        }
    }

    /// Whether a store that suits the rule may lead. PD: `builder.go:allowLeader`.
    pub fn allows_leader(self) -> bool {
        matches!(self, RuleRole::Voter | RuleRole::Leader)
    }
}

/// How a [`LabelConstraint`] tests a store's label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LabelOp {
    /// The label has one of the listed values.
    In,
    /// The label has none of the listed values, or the store has no such label.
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
        let values = vec!["tiflash".to_owned()];
        LabelConstraint { key: "engine".to_owned(), op: LabelOp::In, values }
    }

    /// Whether a store with this label value meets the constraint. Empty means no such label.
    /// PD: `LabelConstraint.MatchStore`.
    pub fn admits(&self, value: &str) -> bool {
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
    /// The group's position in the order in which groups apply.
    pub index: u64,
    /// Whether the group disables the rules of all earlier groups.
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
    /// The rule's position within its group.
    pub index: u64,
    /// Whether the rule disables the earlier rules of its group.
    pub overrides: bool,
    /// First key it applies to.
    pub start: Key,
    /// The exclusive end of its range; empty means unbounded.
    pub end: Key,
    pub role: RuleRole,
    pub count: u64,
    pub constraints: Vec<LabelConstraint>,
    /// The labels in which its peers' stores should differ, the most important first.
    pub location_labels: Vec<String>,
    /// The location label in which the stores must differ; empty if none.
    pub isolation_level: String,
    /// The table for which TiDB wrote it.
    pub table: Option<TableId>,
    /// The event that last wrote it; `None` for a rule from before the run.
    pub set_by: Option<EventId>,
}

impl Rule {
    /// The rule `pd/default`: `max_replicas` voters for all keys. PD: `RuleManager.Initialize`.
    pub fn pd_default(max_replicas: u64) -> Rule {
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
        let (start, end) = Key::row_range(table);
        Rule {
            // 120 is TiDB's index for these rules, which sorts them after those of policies.
            group: RuleGroup { id: "tiflash".to_owned(), index: 120, overrides: false },
            id: format!("table-{table}-r"),
            index: 120,
            start,
            end,
            role: RuleRole::Learner,
            constraints: vec![LabelConstraint::tiflash()],
            table: Some(table),
            set_by,
            ..Rule::pd_default(count)
        }
    }

    /// The group ID and the rule ID, which together identify the rule.
    pub fn name(&self) -> (&str, &str) {
        (&self.group.id, &self.id)
    }

    /// Whether it is `pd/default`.
    pub fn is_default(&self) -> bool {
        self.name() == ("pd", "default")
    }

    /// Whether the rule is a user's: neither PD's default nor one that TiDB wrote for a table.
    pub fn is_custom(&self) -> bool {
        self.table.is_none() && !self.is_default()
    }

    /// Whether its constraints on `engine` let it place a peer on a TiFlash store.
    pub(crate) fn allows_tiflash(&self) -> bool {
        let on_engine = || self.constraints.iter().filter(|constraint| constraint.key == "engine");
        on_engine().next().is_some() && on_engine().all(|constraint| constraint.admits("tiflash"))
    }

    /// The kind of store that the rule is for.
    pub fn engine(&self) -> Engine {
        let requires_tiflash = self.constraints.contains(&LabelConstraint::tiflash());
        if requires_tiflash { Engine::TiFlash } else { Engine::TiKv }
    }

    /// Whether a peer on this store counts for the rule: the store meets all its constraints. Also,
    /// a store with the label `engine` or `exclusive`, or one starting with `$`, is reserved for
    /// rules with a constraint on that label. TiFlash always has `engine`.
    /// PD: `label_constraint.go:MatchLabelConstraints`.
    pub fn admits(&self, store: &StoreMeta) -> bool {
        self.meets_constraints(store) && self.exclusive_label(store).is_none()
    }

    /// Whether the store's labels let PD add a peer for the rule there.
    pub fn admits_new_peer(&self, store: &StoreMeta) -> bool {
        self.admits(store) && !store.has_special_use()
    }

    /// The check of `strictly-match-label`: a store must have each of the rule's location labels,
    /// and no other label. PD: `cluster.go:checkStoreLabels`.
    ///
    /// # Errors
    /// The first label that is missing or foreign.
    pub fn check_strict_labels(
        &self,
        store: &StoreMeta,
        is_engine_checked: impl FnOnce() -> bool,
    ) -> Result<(), ConfigError> {
        let wanted = &self.location_labels;
        if let Some(key) = wanted.iter().find(|key| store.label(key).is_empty()) {
            return Err(ConfigError::MissingLocationLabel(key.clone()));
        }

        // Some releases take TiFlash's label `engine` for a foreign one, too.
        let mut keys: Vec<&str> = store.labels.keys().map(String::as_str).collect();
        if store.engine == Engine::TiFlash && is_engine_checked() {
            keys.push("engine");
        }
        match keys.into_iter().find(|key| !wanted.iter().any(|label| label == key)) {
            Some(key) => Err(ConfigError::ForeignLabel(key.to_owned())),
            None => Ok(()),
        }
    }

    /// The label that keeps the rule's new peers off a store that meets its constraints.
    pub fn reserving_label<'a>(&self, store: &'a StoreMeta) -> Option<&'a str> {
        if !self.meets_constraints(store) {
            None
        } else if store.has_special_use() {
            Some(SPECIAL_USE)
        } else {
            self.exclusive_label(store)
        }
    }

    pub(crate) fn meets_constraints(&self, store: &StoreMeta) -> bool {
        let mut constraints = self.constraints.iter();
        (store.engine == Engine::TiKv || self.constrains("engine"))
            && constraints.all(|constraint| constraint.admits(store.label(&constraint.key)))
    }

    /// The store's first label that reserves it for other rules.
    fn exclusive_label<'a>(&self, store: &'a StoreMeta) -> Option<&'a str> {
        let is_exclusive =
            |label: &str| matches!(label, "engine" | "exclusive") || label.starts_with('$');
        let mut labels = store.labels.keys().map(String::as_str);
        labels.find(|label| is_exclusive(label) && !self.constrains(label))
    }

    fn constrains(&self, label: &str) -> bool {
        self.constraints.iter().any(|constraint| constraint.key == label)
    }
}
