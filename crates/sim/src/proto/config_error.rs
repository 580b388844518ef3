//! Why PD refuses a change of its configuration. The texts are PD's own, where it has one.

use std::fmt;

use crate::base::ids::StoreId;
use crate::base::limits::MAX_CUSTOM_RULES;
use crate::proto::refusal::Refusal;

/// A refused change of settings, store labels, schedulers or placement rules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// This ratio is above 1.
    RatioOutOfRange(&'static str),
    /// `low-space-ratio` is not above `high-space-ratio`.
    RatioOrder,
    /// Labels were set for a store that PD has no record of.
    InvalidStore(StoreId),
    /// A state was set for a store that PD has no record of.
    StoreNotFound(StoreId),
    /// A Tombstone store cannot be Up again.
    StoreRemoved(StoreId),
    /// A store that was deleted with `force` cannot be Up again.
    StoreDestroyed(StoreId),
    LabelKey(String),
    LabelValue(String),
    /// The store does not have the label that is to be deleted.
    NoSuchLabel(String),
    /// With `strictly-match-label`, a store lacks this location label.
    MissingLocationLabel(String),
    /// With `strictly-match-label`, a store has this label, which is no location label.
    ForeignLabel(String),
    SchedulerNotFound,
    /// The `batch` of evict-leader is not between 1 and 10.
    EvictBatch,
    /// A single rule is invalid, for this reason.
    RuleContent(String),
    /// The replication configuration would make the rule `pd/default` invalid, for this reason.
    DefaultRuleContent(String),
    /// The rules together leave some keys without a possible leader, or with two.
    RuleList(String),
    /// The rule `pd/default` is gone, or does not cover all keys.
    NoDefaultRule,
    /// The rule `pd/default` differs from the replication configuration.
    DefaultRuleDiffers,
    /// This release of PD does not have the route.
    NoRoute,
    /// This release does not have the command.
    NotInRelease {
        /// The command or option.
        what: &'static str,
        /// The first release that has it.
        since: &'static str,
    },
    /// The real PD accepts the change, but the simulation does not model its effects.
    NotSimulated(Unsupported),
    /// More than [`MAX_CUSTOM_RULES`].
    TooManyRules,
}

/// A change that the simulation does not model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsupported {
    /// More members of PD than the simulation has names for.
    PdMember,
    /// Stopping, starting or removing TiDB.
    TidbProcess,
    TiflashVoters,
    EngineLabel,
}

impl ConfigError {
    /// The HTTP status of PD's answer.
    pub fn status(&self) -> u16 {
        match self {
            Self::NoRoute | Self::StoreNotFound(_) => 404,
            Self::StoreRemoved(_) => 410,
            Self::InvalidStore(_)
            | Self::NoSuchLabel(_)
            | Self::MissingLocationLabel(_)
            | Self::ForeignLabel(_)
            | Self::SchedulerNotFound
            | Self::RuleList(_) => 500,
            Self::RatioOutOfRange(_)
            | Self::RatioOrder
            | Self::StoreDestroyed(_)
            | Self::LabelKey(_)
            | Self::LabelValue(_)
            | Self::EvictBatch
            | Self::RuleContent(_)
            | Self::DefaultRuleContent(_)
            | Self::NoDefaultRule
            | Self::DefaultRuleDiffers
            | Self::NotInRelease { .. }
            | Self::NotSimulated(_)
            | Self::TooManyRules => 400,
        }
    }

    /// Whether the text is PD's. The others must not be shown as an answer of PD.
    pub fn is_from_pd(&self) -> bool {
        !matches!(self, Self::NotInRelease { .. } | Self::NotSimulated(_) | Self::TooManyRules)
    }
}

impl From<ConfigError> for Refusal {
    fn from(error: ConfigError) -> Refusal {
        Refusal::Config(error)
    }
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RatioOutOfRange(name) => write!(f, "{name} should between 0 and 1"),
            Self::RatioOrder => {
                f.write_str("low-space-ratio should be larger than high-space-ratio")
            }
            Self::InvalidStore(store) => {
                write!(f, "[PD:cluster:ErrInvalidStoreID]invalid store id {store}, not found")
            }
            Self::StoreNotFound(store) => {
                write!(f, "[PD:core:ErrStoreNotFound]store {store} not found")
            }
            Self::StoreRemoved(store) => {
                write!(f, "[PD:core:ErrStoreRemoved]store {store} has been removed")
            }
            Self::StoreDestroyed(store) => {
                write!(f, "[PD:core:ErrStoreDestroyed]store {store} has been physically destroyed")
            }
            Self::LabelKey(key) => write!(
                f,
                "{key} does not match format \"^[$]?[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$\""
            ),
            Self::LabelValue(value) => {
                write!(f, "{value} does not match format \"^[-A-Za-z0-9_./]*$\"")
            }
            Self::NoSuchLabel(key) => write!(f, "the label key {key} does not exist"),
            Self::MissingLocationLabel(key) => {
                write!(f, "label configuration is incorrect, need to specify the key: {key} ")
            }
            Self::ForeignLabel(key) => {
                write!(f, "key matching the label was not found in the PD, store label key: {key} ")
            }
            Self::SchedulerNotFound => {
                f.write_str("[PD:scheduler:ErrSchedulerNotFound]scheduler not found")
            }
            Self::EvictBatch => f.write_str("batch is invalid, it should be in [1, 10]"),
            Self::RuleContent(reason) | Self::DefaultRuleContent(reason) => {
                write!(f, "[PD:placement:ErrRuleContent]invalid rule content, {reason}")
            }
            Self::RuleList(reason) => {
                write!(f, "[PD:placement:ErrBuildRuleList]build rule list failed, {reason}")
            }
            Self::NoDefaultRule => f.write_str(
                "cannot update MaxReplicas, LocationLabels or IsolationLevel when placement rules \
                 feature is enabled and not only default rule exists, please update rule instead",
            ),
            Self::DefaultRuleDiffers => f.write_str(
                "cannot to update replication config, the default rules do not consistent with \
                 replication config, please update rule instead",
            ),
            Self::NoRoute => f.write_str("404 page not found"),
            Self::NotInRelease { what, since } => write!(f, "`{what}` needs v{since} or later"),
            Self::NotSimulated(unsupported) => {
                let change = match unsupported {
                    Unsupported::PdMember => "more than three added members of PD",
                    Unsupported::TidbProcess => "stopping or starting TiDB",
                    Unsupported::TiflashVoters => "voters on TiFlash stores",
                    Unsupported::EngineLabel => "a change of the label engine",
                };
                write!(f, "RegionScope does not simulate {change}")
            }
            Self::TooManyRules => {
                write!(f, "RegionScope simulates at most {MAX_CUSTOM_RULES} custom placement rules")
            }
        }
    }
}
