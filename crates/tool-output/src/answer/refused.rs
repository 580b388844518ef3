//! Error messages for refused commands. Where a real tool has a message, it is used, always in
//! English. Refusals that exist only in the simulation are translated into the reader's language.

use commands::Problem;
use sim::config_fault::{ConfigFault, Unsupported};
use sim::fault::{FaultRefusal, Node};
use sim::host::HostFault;
use sim::refusal::{PdFault, StartFault};
use sim::tiup::TiupFault;
use sim::{Cluster, Refusal};
use text::{Lang, text};

/// The error message for a refusal.
pub fn refused(cluster: &Cluster, refusal: &Refusal, lang: Lang) -> String {
    if let Refusal::Config(error) = refusal
        && error.is_from_pd()
    {
        return of_config(error);
    }
    own_words(refusal, lang).unwrap_or_else(|| refusal.text(cluster.knobs().answer_words))
}

/// A configuration error of PD, with the prefix that pd-ctl adds for the command in question.
fn of_config(error: &ConfigFault) -> String {
    use ConfigFault as F;
    let status = error.status();
    let body = serde_json::Value::from(error.to_string());
    match error {
        F::NoRoute => error.to_string(),
        F::RatioOutOfRange(_) | F::RatioOrder | F::NoDefaultRule | F::DefaultRuleDiffers => {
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
fn own_words(refusal: &Refusal, lang: Lang) -> Option<String> {
    use Refusal as R;
    Some(match refusal {
        R::UnknownStore(store) => text!(lang, "refused-unknown-store", store),
        R::UnknownAddress(address) => text!(lang, "refused-unknown-address", address),
        R::StoreNotRunning(store) => text!(lang, "refused-stopped", store),
        R::StoreRunning(store) => text!(lang, "refused-running", store),
        R::StoreBuried(store) => text!(lang, "refused-tombstone", store),
        R::DiskInUse(store) => text!(lang, "refused-disk-in-use", store),
        R::RecoveryNotModelled => lang.text("refused-experiment").to_owned(),
        R::VoterOnTiflash(store) => text!(lang, "refused-voter-on-tiflash", store),
        R::Limit(limit) => {
            text!(lang, "refused-limit", excess = Problem::ClusterLimit(*limit).text(lang))
        }
        R::Tiup(TiupFault::Busy) => lang.text("refused-tiup-busy").to_owned(),
        R::Host(HostFault::Unknown(host)) => text!(lang, "refused-unknown-host", host),
        R::Host(HostFault::Ambiguous(hosts)) => {
            text!(lang, "refused-which-host", hosts = lang.list(hosts))
        }
        R::Host(HostFault::AmbiguousDirectory(path)) => text!(lang, "refused-which-store", path),
        R::WrongFile(file) => text!(lang, "refused-wrong-file", file),
        R::Config(ConfigFault::NotInRelease { what, since }) => {
            text!(lang, "refused-not-in-release", what, since)
        }
        R::Config(ConfigFault::NotSimulated(what)) => match what {
            Unsupported::PdMember => lang.text("refused-pd-member").to_owned(),
            Unsupported::TidbProcess => lang.text("refused-tidb-process").to_owned(),
            Unsupported::TiflashVoters => lang.text("refused-tiflash-voters").to_owned(),
            Unsupported::EngineLabel => lang.text("refused-engine-label").to_owned(),
        },
        R::Config(ConfigFault::TooManyRules) => {
            text!(lang, "refused-too-many-rules", most = sim::limits::MAX_CUSTOM_RULES)
        }
        R::Fault(error) => of_fault(error, lang),
        R::Start(error) => return of_start(error, lang),
        R::Pd(PdFault::Running) => lang.text("refused-pd-running").to_owned(),
        R::Pd(PdFault::MemberRunning(member)) => text!(lang, "refused-member-running", member),
        R::Pd(PdFault::MemberStopped(member)) => text!(lang, "refused-member-stopped", member),
        R::Pd(PdFault::NoSuchMember(member)) => text!(lang, "refused-no-member", member),
        R::Pd(PdFault::DisksInUse) => lang.text("refused-pd-disks").to_owned(),
        R::Pd(PdFault::OtherCluster) => lang.text("refused-other-cluster").to_owned(),
        R::Pd(PdFault::AllocIdTooSmall { least }) => text!(lang, "refused-alloc-id", least),
        _ => return None,
    })
}

/// Explains why a fault cannot be injected or removed.
fn of_fault(error: &FaultRefusal, lang: Lang) -> String {
    match error {
        FaultRefusal::SameNodeOnBothSides(Node::Store(store)) => {
            text!(lang, "refused-both-sides", store)
        }
        FaultRefusal::SameNodeOnBothSides(Node::Pd) => lang.text("refused-pd-twice").to_owned(),
        FaultRefusal::NoRaftWithPd => lang.text("refused-raft-with-pd").to_owned(),
        FaultRefusal::RateTooHigh { percent } => text!(lang, "refused-rate", percent),
        FaultRefusal::DiskOverfull(store) => text!(lang, "refused-overfull", store),
        FaultRefusal::StorePaused(store) => text!(lang, "refused-paused", store),
        FaultRefusal::StoreNotPaused(store) => text!(lang, "refused-not-paused", store),
        FaultRefusal::ApplyPaused(store) => text!(lang, "refused-apply-paused", store),
        FaultRefusal::ApplyNotPaused(store) => text!(lang, "refused-apply-runs", store),
    }
}

/// Explains why the simulation does not start a store. `None` for tikv-server's own errors.
fn of_start(error: &StartFault, lang: Lang) -> Option<String> {
    Some(match error {
        StartFault::NoVoter { store, region } => text!(lang, "refused-no-voter", store, region),
        StartFault::WouldBootstrap(store) => text!(lang, "refused-bootstrap", store),
        StartFault::AddressInUse { address, by } => text!(lang, "refused-address", address, by),
        StartFault::Exists(store) => text!(lang, "refused-exists", store),
        StartFault::Replaced { store, by } => text!(lang, "refused-replaced", store, by),
        StartFault::DuplicatedAddress { .. }
        | StartFault::Labels(_)
        | StartFault::ClusterIdMismatch { .. } => return None,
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
            HostFault::Unknown("tikv-9".to_owned()).into(),
            HostFault::Ambiguous(vec!["tikv-1".to_owned(), "tikv-2".to_owned()]).into(),
            HostFault::AmbiguousDirectory("/data".to_owned()).into(),
            Refusal::RecoveryNotModelled,
            Refusal::VoterOnTiflash(store),
            FaultRefusal::SameNodeOnBothSides(store.into()).into(),
            FaultRefusal::SameNodeOnBothSides(Node::Pd).into(),
            FaultRefusal::NoRaftWithPd.into(),
            FaultRefusal::RateTooHigh { percent: 101 }.into(),
            FaultRefusal::StorePaused(store).into(),
            FaultRefusal::StoreNotPaused(store).into(),
            FaultRefusal::ApplyPaused(store).into(),
            FaultRefusal::ApplyNotPaused(store).into(),
            StartFault::WouldBootstrap(store).into(),
            StartFault::AddressInUse { address: address(), by }.into(),
            StartFault::Exists(store).into(),
            StartFault::NoVoter { store, region: sim::RegionId(7) }.into(),
            StartFault::Replaced { store, by }.into(),
            Refusal::Pd(PdFault::Running),
            Refusal::Pd(PdFault::MemberRunning(sim::PdMemberId(2))),
            Refusal::Pd(PdFault::MemberStopped(sim::PdMemberId(2))),
            Refusal::Pd(PdFault::NoSuchMember(sim::PdMemberId(2))),
            Refusal::Pd(PdFault::DisksInUse),
            Refusal::Pd(PdFault::OtherCluster),
            Refusal::Pd(PdFault::AllocIdTooSmall { least: 7 }),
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
            assert_eq!(own_words(&refusal, Lang::En), Some(refusal.to_string()));
            let chinese = own_words(&refusal, Lang::Zh).expect("it has words in both languages");
            assert!(!chinese.is_ascii(), "{chinese}");
        }
        for of_a_tool in [Refusal::StoreNotInPd(store), Refusal::Pd(PdFault::NoLeader)] {
            assert_eq!(own_words(&of_a_tool, Lang::Zh), None);
        }
    }
}
