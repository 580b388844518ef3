//! Error messages for refused commands. Where a real tool has a message, it is used, always in
//! English. Refusals that exist only in the simulation are translated into the reader's language.

use commands::{Naming, Problem, StoreHosts};
use sim::config_error::{ConfigError, Unsupported};
use sim::fault::{FaultError, Node};
use sim::host::HostError;
use sim::refusal::{PdError, StartError};
use sim::tiup::TiupError;
use sim::{Cluster, Refusal};
use text::{Lang, text};

/// The error message for a refusal.
pub fn refused(cluster: &Cluster, refusal: &Refusal, lang: Lang) -> String {
    if let Refusal::Config(error) = refusal
        && error.is_from_pd()
    {
        return config_error_text(error);
    }
    simulation_refusal_text(refusal, StoreHosts::from_cluster(cluster).naming(lang))
        .unwrap_or_else(|| refusal.text(cluster.behaviors().answer_words))
}

/// A configuration error of PD, with the prefix that pd-ctl adds for the command in question.
fn config_error_text(error: &ConfigError) -> String {
    use ConfigError as F;
    let status = error.status();
    let body = serde_json::Value::from(error.to_string());
    match error {
        F::NoRoute => error.to_string(),
        F::RatioOutOfRange(_)
        | F::RatioOrder
        | F::NoDefaultRule
        | F::DefaultRuleDiffers
        | F::DefaultRuleContent(_) => {
            format!("Failed to set config: [{status}] {body}")
        }
        F::RuleContent(_) | F::RuleList(_) | F::StoreRemoved(_) | F::StoreDestroyed(_) => {
            body.to_string()
        }
        F::InvalidStore(_)
        | F::StoreNotFound(_)
        | F::LabelKey(_)
        | F::LabelValue(_)
        | F::NoSuchLabel(_)
        | F::MissingLocationLabel(_)
        | F::ForeignLabel(_)
        | F::SchedulerNotFound
        | F::EvictBatch => format!("Failed! [{status}] {body}"),
        F::NotInRelease { .. } | F::NotSimulated(_) | F::TooManyRules => error.to_string(),
    }
}

/// The translated message of a refusal that only the simulation makes. `None` if a real tool has a
/// message for it.
fn simulation_refusal_text(refusal: &Refusal, naming: Naming<'_>) -> Option<String> {
    use Refusal as R;
    let lang = naming.lang;
    Some(match refusal {
        R::UnknownStore(store) => text!(naming, "refused-unknown-store", store),
        R::UnknownAddress(address) => text!(lang, "refused-unknown-address", address),
        R::StoreNotRunning(store) => text!(naming, "refused-stopped", store),
        R::StoreRunning(store) => text!(naming, "refused-running", store),
        R::StoreBuried(store) => text!(naming, "refused-tombstone", store),
        R::DiskInUse(store) => text!(naming, "refused-disk-in-use", store),
        R::RecoveryNotModelled => lang.text("refused-experiment").to_owned(),
        R::VoterOnTiflash(store) => text!(naming, "refused-voter-on-tiflash", store),
        R::Limit(limit) => {
            text!(lang, "refused-limit", excess = Problem::ClusterLimit(*limit).text(lang))
        }
        R::Tiup(TiupError::Busy) => lang.text("refused-tiup-busy").to_owned(),
        R::Host(HostError::Unknown(host)) => text!(lang, "refused-unknown-host", host),
        R::Host(HostError::Ambiguous(hosts)) => {
            text!(lang, "refused-which-host", hosts = lang.list(hosts))
        }
        R::Host(HostError::AmbiguousDirectory(path)) => text!(lang, "refused-which-store", path),
        R::WrongFile(file) => text!(lang, "refused-wrong-file", file),
        R::Config(ConfigError::NotInRelease { what, since }) => {
            text!(lang, "refused-not-in-release", what, since)
        }
        R::Config(ConfigError::NotSimulated(what)) => match what {
            Unsupported::PdMember => lang.text("refused-pd-member").to_owned(),
            Unsupported::TidbProcess => lang.text("refused-tidb-process").to_owned(),
            Unsupported::TiflashVoters => lang.text("refused-tiflash-voters").to_owned(),
            Unsupported::EngineLabel => lang.text("refused-engine-label").to_owned(),
        },
        R::Config(ConfigError::TooManyRules) => {
            text!(lang, "refused-too-many-rules", most = sim::limits::MAX_CUSTOM_RULES)
        }
        R::Fault(error) => fault_error_text(error, naming),
        R::Start(error) => return start_error_text(error, naming),
        R::Pd(PdError::Running) => lang.text("refused-pd-running").to_owned(),
        R::Pd(PdError::MemberRunning(member)) => {
            text!(lang, "refused-member-running", member = naming.pd_names_or_numbers(&[*member]))
        }
        R::Pd(PdError::MemberStopped(member)) => {
            text!(lang, "refused-member-stopped", member = naming.pd_names_or_numbers(&[*member]))
        }
        R::Pd(PdError::NoSuchMember(member)) => {
            text!(lang, "refused-no-member", member = naming.pd_names_or_numbers(&[*member]))
        }
        R::Pd(PdError::DisksInUse) => lang.text("refused-pd-disks").to_owned(),
        R::Pd(PdError::OtherCluster) => lang.text("refused-other-cluster").to_owned(),
        R::Pd(PdError::AllocIdTooSmall { least }) => text!(lang, "refused-alloc-id", least),
        _ => return None,
    })
}

/// Explains why a fault cannot be injected or removed.
fn fault_error_text(error: &FaultError, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    match error {
        FaultError::SameNodeOnBothSides(Node::Store(store)) => {
            text!(naming, "refused-both-sides", store)
        }
        FaultError::SameNodeOnBothSides(Node::Pd) => lang.text("refused-pd-twice").to_owned(),
        FaultError::NoRaftWithPd => lang.text("refused-raft-with-pd").to_owned(),
        FaultError::RateTooHigh { percent } => text!(lang, "refused-rate", percent),
        FaultError::DiskOverfull(store) => text!(naming, "refused-overfull", store),
        FaultError::StorePaused(store) => text!(naming, "refused-paused", store),
        FaultError::StoreNotPaused(store) => text!(naming, "refused-not-paused", store),
        FaultError::ApplyPaused(store) => text!(naming, "refused-apply-paused", store),
        FaultError::ApplyNotPaused(store) => text!(naming, "refused-apply-runs", store),
    }
}

/// Explains why the simulation does not start a store. `None` for tikv-server's own errors.
fn start_error_text(error: &StartError, naming: Naming<'_>) -> Option<String> {
    Some(match error {
        StartError::NoVoter { store, region } => text!(naming, "refused-no-voter", store, region),
        StartError::WouldBootstrap(store) => text!(naming, "refused-bootstrap", store),
        StartError::AddressInUse { address, by } => {
            text!(naming, "refused-address", address, by = naming.store(*by))
        }
        StartError::Exists(store) => text!(naming, "refused-exists", store),
        // Both stores have the same host, so only their IDs tell them apart.
        StartError::Replaced { store, by } => text!(naming.lang, "refused-replaced", store, by),
        StartError::DuplicatedAddress { .. }
        | StartError::Labels(_)
        | StartError::ClusterIdMismatch { .. } => return None,
    })
}

#[cfg(test)]
mod tests {
    use sim::StoreId;
    use sim::limits::Limit;

    use super::*;

    #[test]
    fn own_words_are_translated_and_those_of_the_tools_are_not() {
        let (store, by) = (StoreId(5), StoreId(6));
        let address = || "10.0.0.1:20160".to_owned();
        let own = [
            Refusal::UnknownStore(store),
            Refusal::UnknownAddress(address()),
            Refusal::StoreNotRunning(store),
            Refusal::StoreRunning(store),
            Refusal::StoreBuried(store),
            Refusal::DiskInUse(store),
            HostError::Unknown("tikv-9".to_owned()).into(),
            HostError::Ambiguous(vec!["tikv-1".to_owned(), "tikv-2".to_owned()]).into(),
            HostError::AmbiguousDirectory("/data".to_owned()).into(),
            Refusal::RecoveryNotModelled,
            Refusal::VoterOnTiflash(store),
            FaultError::SameNodeOnBothSides(store.into()).into(),
            FaultError::SameNodeOnBothSides(Node::Pd).into(),
            FaultError::NoRaftWithPd.into(),
            FaultError::RateTooHigh { percent: 101 }.into(),
            FaultError::StorePaused(store).into(),
            FaultError::StoreNotPaused(store).into(),
            FaultError::ApplyPaused(store).into(),
            FaultError::ApplyNotPaused(store).into(),
            StartError::WouldBootstrap(store).into(),
            StartError::AddressInUse { address: address(), by }.into(),
            StartError::Exists(store).into(),
            StartError::NoVoter { store, region: sim::RegionId(7) }.into(),
            StartError::Replaced { store, by }.into(),
            Refusal::Pd(PdError::Running),
            Refusal::Pd(PdError::MemberRunning(sim::PdMemberId(2))),
            Refusal::Pd(PdError::MemberStopped(sim::PdMemberId(2))),
            Refusal::Pd(PdError::NoSuchMember(sim::PdMemberId(2))),
            Refusal::Pd(PdError::DisksInUse),
            Refusal::Pd(PdError::OtherCluster),
            Refusal::Pd(PdError::AllocIdTooSmall { least: 7 }),
        ];
        let limits = [
            Limit::Stores,
            Limit::Tables,
            Limit::Regions,
            Limit::Replicas,
            Limit::Peers,
            Limit::PeerPairs,
            Limit::History,
            Limit::RuleCount,
            Limit::Ids,
        ];
        for refusal in own.into_iter().chain(limits.map(Refusal::Limit)) {
            assert_eq!(
                simulation_refusal_text(&refusal, Lang::En.into()),
                Some(refusal.to_string())
            );
            let chinese = simulation_refusal_text(&refusal, Lang::Zh.into())
                .expect("it has words in both languages");
            assert!(!chinese.is_ascii(), "{chinese}");
        }
        for of_a_tool in [Refusal::StoreNotInPd(store), Refusal::Pd(PdError::NoLeader)] {
            assert_eq!(simulation_refusal_text(&of_a_tool, Lang::Zh.into()), None);
        }
    }
}
