//! Checks that guard harmful steps, in case the cluster differs from what the files showed. Unlike
//! a wait, a check runs its query once, and a wrong answer ends the cure.
//!
//! pd-ctl ends with the status 0 after an error, so only the expected answer passes. A check of
//! nodes prints each node that is in the way as a JSON object.

use sim::StoreId;

use super::command_text::{CommandText, format_command};
use super::region_list::RegionCondition;
use super::shell::jq_is_any_of;
use super::waits::ExpectedAnswer;
use crate::cure::note::{StepNote, note};

/// The time between two samples of the heartbeats. A running store reports twice within it.
const SAMPLE_GAP_S: u64 = 25;

/// A condition without which a cure must not go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepCheck {
    Silent(SilenceCheck),
    /// PD has no store at these addresses but the lost ones.
    AddressesUnused {
        addresses: Vec<CommandText>,
        lost: Vec<StoreId>,
    },
    /// PD lists members with these client addresses, and shows them as unhealthy.
    MembersDown(Vec<CommandText>),
    /// The same for the member with this ID, which has no address yet.
    MemberUnstarted(u64),
    /// No member of PD has one of these client addresses, and none is still joining.
    NoMembers(Vec<CommandText>),
    /// PD has no Tombstones but these.
    NoOtherTombstones(Vec<StoreId>),
    /// PD has erased the Tombstones of these stores.
    Erased(Vec<StoreId>),
    /// The PD at this URL serves no cluster. `pd-recover` overwrites any cluster ID other than the
    /// one that it is given. PD: `pd-recover/main.go:recoverFromNewPDCluster`.
    PdIsEmpty(CommandText),
    /// The Regions do not need the data that the next step deletes.
    Regions(RegionCondition),
    /// No setting keeps PD from adding and removing replicas.
    Scheduling,
}

/// The check that the lost stores still send no heartbeats, and that the needed ones do. It takes
/// two samples, and holds both against the files, because each simpler test lets a living store
/// pass for lost:
///
/// - The state of a running Offline store is never Up.
/// - A new leader of PD shows an old heartbeat for each store that has not reported to it yet.
/// - The heartbeat of a store that was back until the cure stopped it does not advance.
/// - A starting store registers before it loads its Regions. Meanwhile PD shows its new start time
///   with its old heartbeat. TiKV: `raft_server.rs:start`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SilenceCheck {
    pub stores: Vec<StoreId>,
    /// Those that are Tombstones or have no record. `pd-ctl store` must not list them again.
    pub(super) removed: Vec<StoreId>,
    /// The newest heartbeat in the files, in Unix seconds. The operator's clock plays no part.
    pub(super) files_time_s: Option<u64>,
    /// The latest start of a lost store in the files, in Unix seconds.
    pub(super) last_start_s: Option<u64>,
    /// The surviving stores that have to report.
    pub(super) needed: Vec<StoreId>,
    /// The same for those that are being scaled in, unless they have become Tombstones by then.
    pub(super) needed_while_leaving: Vec<StoreId>,
    /// Whether another store's heartbeat has to advance, which proves that PD hears the stores.
    pub(super) needs_live_store: bool,
    /// `None` if the files list no store that stays.
    pub(super) survivor: Option<SurvivingStore>,
}

/// A store that PD has to list. Without it, the lost stores would seem silent in any other cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SurvivingStore {
    pub(super) id: StoreId,
    /// `None` if the files have only a placeholder.
    pub(super) address: Option<String>,
}

impl StepCheck {
    /// The command that has to give the answer of [`StepCheck::expected`].
    pub fn query(&self) -> CommandText {
        match self {
            StepCheck::Silent(silence) => silence.query().into(),
            // `pd-ctl store` leaves out the Tombstones.
            StepCheck::AddressesUnused { addresses, lost } => {
                let has_address = jq_is_any_address(".address", addresses);
                let is_lost = jq_is_any_of(".id", lost);
                let others = format_command!(
                    ".stores[].store | select({has_address}) | select({is_lost} | not)",
                    has_address
                );
                format_command!(
                    "pd-ctl store --jq='[{others} | {{id, address}}] | .[] // true'",
                    others
                )
            }
            StepCheck::MembersDown(addresses) => {
                let has_address = jq_is_any_address(".", addresses);
                let is_member = format_command!(
                    r#"any(.client_urls[]? | split("/")[2]; {has_address})"#,
                    has_address
                );
                unhealthy_members_query(&is_member, addresses.len())
            }
            StepCheck::MemberUnstarted(id) => {
                unhealthy_members_query(&format_command!(".member_id == {id}"), 1)
            }
            StepCheck::NoMembers(addresses) => {
                let has_address = jq_is_any_address(".", addresses);
                let is_member = format_command!(
                    r#"any(.client_urls[]? | split("/")[2]; {has_address})"#,
                    has_address
                );
                let members = format_command!(
                    "map(select((.client_urls | length == 0) or {is_member}))[]",
                    is_member
                );
                format_command!(
                    "pd-ctl health | jq -c '({members} | {{name, client_urls}}) // true'",
                    members
                )
            }
            StepCheck::NoOtherTombstones(stores) => {
                let are_known = format!("all(.stores[]?.store; {})", jq_is_any_of(".id", stores));
                format_command!("pd-ctl store --state Tombstone --jq='{are_known}'")
            }
            StepCheck::Erased(stores) => {
                let are_gone =
                    format!("all(.stores[]?.store; {} | not)", jq_is_any_of(".id", stores));
                format_command!("pd-ctl store --state Tombstone --jq='{are_gone}'")
            }
            StepCheck::PdIsEmpty(url) => format_command!("pd-ctl -u {url} store", url),
            StepCheck::Regions(condition) => condition.query().into(),
            StepCheck::Scheduling => concat!(
                r#"pd-ctl config show | jq '.schedule | .["replica-schedule-limit"] > 0 "#,
                r#"and .["halt-scheduling"] != "true"'"#
            )
            .into(),
        }
    }

    /// The answer that lets the cure go on.
    pub fn expected(&self) -> ExpectedAnswer {
        match self {
            StepCheck::Silent(_)
            | StepCheck::AddressesUnused { .. }
            | StepCheck::MembersDown(_)
            | StepCheck::MemberUnstarted(_)
            | StepCheck::NoMembers(_)
            | StepCheck::NoOtherTombstones(_)
            | StepCheck::Scheduling
            | StepCheck::Regions(_)
            | StepCheck::Erased(_) => ExpectedAnswer::True,
            StepCheck::PdIsEmpty(_) => ExpectedAnswer::Says("not bootstrapped"),
        }
    }

    /// Says what is checked, and which answer lets the cure go on.
    pub(super) fn note(&self) -> StepNote {
        match self {
            StepCheck::Silent(silence) if silence.needs_live_store => {
                note!("step-check-stores", seconds = SAMPLE_GAP_S)
            }
            StepCheck::Silent(_) => note!("step-check-silent", seconds = SAMPLE_GAP_S),
            StepCheck::AddressesUnused { .. } => note!("step-check-addresses"),
            StepCheck::MembersDown(_) | StepCheck::MemberUnstarted(_) => {
                note!("step-check-members")
            }
            StepCheck::NoMembers(_) => note!("step-check-no-members"),
            StepCheck::NoOtherTombstones(_) => note!("step-check-tombstones"),
            StepCheck::Erased(_) => note!("step-check-erased"),
            StepCheck::PdIsEmpty(_) => note!("step-check-pd-empty"),
            StepCheck::Regions(RegionCondition::VoterOutside { .. }) => note!("step-check-voters"),
            StepCheck::Regions(_) => note!("step-check-regions"),
            StepCheck::Scheduling => note!("step-check-scheduling"),
        }
    }
}

impl SilenceCheck {
    /// The command that prints the stores that have returned. Without any, it prints `false` if the
    /// samples prove nothing, or else the needed stores that are silent, or else `true`.
    fn query(&self) -> String {
        // PD omits a heartbeat of 0. jq 1.6 rounds nanoseconds, so whole seconds are compared.
        let samples = "map([.stores[].store | .beat = ((.last_heartbeat // 0) / 1e9 | floor)]) \
            as [$old, $new]";
        let live = "[$new[] | select(. as $now | \
            all($old[]; .id != $now.id or .beat < $now.beat))] as $live";

        let mut is_back = match self.files_time_s {
            Some(second) => format!(".beat > {second}"),
            None => r#".state_name == "Up""#.to_owned(),
        };
        is_back += &match self.last_start_s {
            Some(second) => format!(" or .start_timestamp > {second}"),
            None => " or .start_timestamp > .beat".to_owned(),
        };
        if !self.removed.is_empty() {
            is_back = format!("{is_back} or {}", jq_is_any_of(".id", &self.removed));
        }
        let is_lost = jq_is_any_of(".id", &self.stores);
        let returned = format!(
            "[$live[], ($old[], $new[] | select({is_back})) | select({is_lost}) | {{id, address}}]"
        );

        let heard = if self.needs_live_store { "$live" } else { "$new" };
        let mut proof = format!("$old != [] and {heard} != []");
        if let Some(survivor) = &self.survivor {
            proof = format!("{proof} and any($new[]; {})", survivor.jq_condition());
        }
        let answer =
            format!("unique[] // (if {proof} then {} else false end)", self.silent_survivors());
        format!(
            "{{ pd-ctl store; sleep {SAMPLE_GAP_S}; pd-ctl store; }} | \
             jq -cs '{samples} | {live} | {returned} | {answer}'"
        )
    }

    /// The jq filter that prints the needed stores whose heartbeats have not advanced, or `true`.
    fn silent_survivors(&self) -> String {
        let mut ids: Vec<String> = self.needed.iter().map(StoreId::to_string).collect();
        if !self.needed_while_leaving.is_empty() {
            let is_leaving = jq_is_any_of(".", &self.needed_while_leaving);
            ids.push(format!("($new[].id | select({is_leaving}))"));
        }
        format!("([{}] - [$live[].id] | {{silent_store: .[]}}) // true", ids.join(","))
    }
}

impl SurvivingStore {
    fn jq_condition(&self) -> String {
        match &self.address {
            Some(address) => format!(r#".id == {} and .address == "{address}""#, self.id),
            None => format!(".id == {}", self.id),
        }
    }
}

/// A condition of jq: whether the `field` has one of the `addresses`.
fn jq_is_any_address(field: &str, addresses: &[CommandText]) -> CommandText {
    let test = |address: &CommandText| format_command!(r#"{field} == "{address}""#, address);
    CommandText::join(addresses.iter().map(test), " or ")
}

/// The command that prints the healthy ones among `count` members of PD. Without any, it prints
/// whether PD lists them all: one that it knows under another address may be running.
fn unhealthy_members_query(is_member: &CommandText, count: usize) -> CommandText {
    let healthy = "map(select(.health != false) | {name, client_urls})[]";
    format_command!(
        "pd-ctl health | jq -c 'map(select({is_member})) | {healthy} // (length >= {count})'",
        is_member
    )
}
