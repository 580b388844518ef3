//! `tikv-test`: what TiKV's own tests do to a cluster and no operator can.
//!
//! A plan without any part is the empty one: wait until all is applied, leave force leader, report.
//! PEERS are `PEER@STORE`, separated by commas, with `:learner` behind each that is one;
//! an empty list is `none`.

use sim::message::{DemotePlan, ForceLeaderPlan, PeerChange, RecoveryPlan};
use sim::region::{Peer, PeerRole, Region, RegionEpoch};
use sim::{ClientRequest, Command, PeerId, RegionId, StoreId, TikvTest};

use crate::grammar::syntax::{Syntax, other};
use crate::read::error::{ParseError, Problem};
use crate::read::words::{self, List, Word, Words, number};
use crate::request::{Request, ok_command};

#[rustfmt::skip] // Keeps the rows of the table compact.
pub(crate) const SYNTAX: &[Syntax] = &[
    other("tikv-test put", "REGION", "test-put", |words| request(ClientRequest::Put, words)),
    other("tikv-test get", "REGION", "test-get", |words| request(ClientRequest::Get, words)),
    other("tikv-test read-index", "REGION", "test-read-index",
        |words| request(ClientRequest::ReadIndex, words)),
    other("tikv-test compact-log", "REGION", "test-compact-log", |words| {
        let region = words.region()?;
        finish(TikvTest::CompactLog(region), words)
    }),
    other("tikv-test leave-joint", "REGION", "test-leave-joint", |words| {
        let region = words.region()?;
        finish(TikvTest::ChangePeers { region, changes: Vec::new() }, words)
    }),
    other("tikv-test change-peer", "REGION add-voter|add-learner|remove PEER@STORE …",
        "test-change-peer", |words| {
            let region = words.region()?;
            finish(TikvTest::ChangePeers { region, changes: parse_peer_changes(words)? }, words)
        }),
    other("tikv-test exit-force-leader", "REGION STORE", "test-exit-force-leader", |words| {
        let (region, store) = (words.region()?, words.store()?);
        finish(TikvTest::ExitForceLeader { region, store }, words)
    }),
    other("tikv-test plan", "STORE [step N] [force-leader REGION,…|none failed STORE,…|none] \
            [create REGION HEX..HEX N] [tombstone REGION,…] [demote REGION PEER@STORE,…|none]",
        "test-plan", |words| {
            let store = words.store()?;
            finish(TikvTest::HandPlan { store, plan: parse_plan(store, words)? }, words)
        }),
];

/// Returns the action as a request, or fails if any word is left.
fn finish(action: TikvTest, words: &Words<'_>) -> Result<Request, ParseError> {
    words.expect_end()?;
    ok_command(Command::TikvTest(action))
}

fn request(request: ClientRequest, words: &mut Words<'_>) -> Result<Request, ParseError> {
    let region = words.region()?;
    finish(TikvTest::Request { region, request }, words)
}

/// Parses the parts of a recovery plan for `store`, in any order.
fn parse_plan(store: StoreId, words: &mut Words<'_>) -> Result<RecoveryPlan, ParseError> {
    let expected_key = "expect-plan-part";
    let mut plan = RecoveryPlan::default();
    while let Some(word) = words.next() {
        match word.text {
            "step" => plan.step = words.count("expect-plan-step")?,
            "force-leader" if plan.force_leader.is_none() => {
                let enter_force_leaders =
                    if words.skip("none") { Vec::new() } else { parse_regions(words)? };
                words.expect_word("failed", "expect-failed")?;
                let failed_stores = if words.skip("none") { Vec::new() } else { words.stores()? };
                plan.force_leader = Some(ForceLeaderPlan { failed_stores, enter_force_leaders });
            }
            "create" => plan.creates.push(parse_created_region(store, words)?),
            "tombstone" if plan.tombstones.is_empty() => plan.tombstones = parse_regions(words)?,
            "demote" => {
                let region = words.region()?;
                plan.demotes.push(DemotePlan { region, failed_voters: parse_peers(words)? });
            }
            "force-leader" | "tombstone" => {
                return Err(word.error(Problem::Twice(format!("`{}`", word.text))));
            }
            _ => return Err(word.expected(expected_key)),
        }
    }
    Ok(plan)
}

/// Parses `REGION HEX..HEX PEER`: an empty Region with one voter on `store`, as in PD's recovery
/// plans.
fn parse_created_region(store: StoreId, words: &mut Words<'_>) -> Result<Region, ParseError> {
    let id = words.region()?;
    let range_word = words.peek();
    let (start, end) = words.keys()?;
    // An empty end key is unbounded.
    if let Some(word) = range_word
        && !end.is_empty()
        && end <= start
    {
        return Err(word.expected("expect-key-order"));
    }

    let expected_key = "expect-new-peer";
    let word = words.next_word(expected_key)?;
    let peer = PeerId(words::id(word, word.text, expected_key)?);
    Ok(Region {
        id,
        start,
        end,
        epoch: RegionEpoch { version: 1, conf_ver: 1 },
        peers: vec![Peer { id: peer, store, role: PeerRole::Voter }],
    })
}

fn parse_regions(words: &mut Words<'_>) -> Result<Vec<RegionId>, ParseError> {
    let expected_key = "expect-regions";
    let word = words.next_word(expected_key)?;
    let regions = word.text.split(',').map(|text| number(word, text, expected_key).map(RegionId));
    regions.collect()
}

const PEERS: &str = "expect-peers";

fn parse_peers(words: &mut Words<'_>) -> Result<Vec<Peer>, ParseError> {
    if words.skip("none") {
        return Ok(Vec::new());
    }
    let word = words.next_word(PEERS)?;
    word.text.split(',').map(|text| parse_peer(word, text)).collect()
}

/// Parses `PEER@STORE[:learner]` from `text`, a part of `word`.
fn parse_peer(word: Word<'_>, text: &str) -> Result<Peer, ParseError> {
    let (text, role) = match text.strip_suffix(":learner") {
        Some(text) => (text, PeerRole::Learner),
        None => (text, PeerRole::Voter),
    };
    let (peer, store) = text.split_once('@').ok_or_else(|| word.expected(PEERS))?;
    let (peer, store) = (words::id(word, peer, PEERS)?, words::id(word, store, PEERS)?);
    Ok(Peer { id: PeerId(peer), store: StoreId(store), role })
}

/// Parses one or more pairs of a verb and a peer, up to the end of the line.
fn parse_peer_changes(words: &mut Words<'_>) -> Result<Vec<PeerChange>, ParseError> {
    let expected_key = "expect-change";
    let mut changes = Vec::new();
    loop {
        let verb = words.next_word(expected_key)?;
        let word = words.next_word("expect-peer")?;
        let peer = parse_peer(word, word.text)?;
        let learner = Peer { role: PeerRole::Learner, ..peer };
        changes.push(match verb.text {
            "add-voter" => PeerChange::AddVoter(Peer { role: PeerRole::Voter, ..peer }),
            "add-learner" => PeerChange::AddLearner(learner),
            // The line does not say which role a removed peer has, so it is taken as a learner.
            "remove" => PeerChange::Remove(learner),
            _ => return Err(verb.expected(expected_key)),
        });
        if words.is_empty() {
            return Ok(changes);
        }
    }
}

/// Prints a `tikv-test` command.
pub(crate) fn line(action: &TikvTest) -> String {
    match action {
        TikvTest::HandPlan { store, plan } => format!("tikv-test plan {store}{}", plan_line(plan)),
        TikvTest::ExitForceLeader { region, store } => {
            format!("tikv-test exit-force-leader {region} {store}")
        }
        TikvTest::Request { region, request } => match request {
            ClientRequest::Put => format!("tikv-test put {region}"),
            ClientRequest::Get => format!("tikv-test get {region}"),
            ClientRequest::ReadIndex => format!("tikv-test read-index {region}"),
        },
        TikvTest::CompactLog(region) => format!("tikv-test compact-log {region}"),
        TikvTest::ChangePeers { region, changes } if changes.is_empty() => {
            format!("tikv-test leave-joint {region}")
        }
        TikvTest::ChangePeers { region, changes } => {
            let changes = changes.iter().map(|change| {
                let verb = match change {
                    PeerChange::AddVoter(_) => "add-voter",
                    PeerChange::AddLearner(_) => "add-learner",
                    PeerChange::Remove(_) => "remove",
                };
                let Peer { id, store, .. } = change.peer();
                format!(" {verb} {id}@{store}")
            });
            format!("tikv-test change-peer {region}{}", changes.collect::<String>())
        }
    }
}

/// Prints the parts of a recovery plan that are not empty, each after a space.
fn plan_line(plan: &RecoveryPlan) -> String {
    let mut line = String::new();
    if plan.step != 0 {
        line += &format!(" step {}", plan.step);
    }
    if let Some(force_leader) = &plan.force_leader {
        let regions = or_none(List(&force_leader.enter_force_leaders).to_string());
        let stores = or_none(List(&force_leader.failed_stores).to_string());
        line += &format!(" force-leader {regions} failed {stores}");
    }
    for region in &plan.creates {
        // A created Region has exactly one peer, so the ID 0 is never printed.
        let peer = region.peers.first().map_or(PeerId(0), |peer| peer.id);
        line += &format!(" create {} {}..{} {peer}", region.id, region.start, region.end);
    }
    if !plan.tombstones.is_empty() {
        line += &format!(" tombstone {}", List(&plan.tombstones));
    }
    for demote in &plan.demotes {
        let peers = demote.failed_voters.iter().map(|peer| {
            let learner = if peer.role == PeerRole::Learner { ":learner" } else { "" };
            format!("{}@{}{learner}", peer.id, peer.store)
        });
        let peers: Vec<String> = peers.collect();
        line += &format!(" demote {} {}", demote.region, or_none(peers.join(",")));
    }
    line
}

fn or_none(list: String) -> String {
    if list.is_empty() { "none".to_owned() } else { list }
}
