//! PD: its service, its cache against what is so, rules, operators, repairs it does not find,
//! stores.

use sim::pd::leader::PdState;
use sim::region::{Peer, Region};
use sim::{Cluster, RegionId};

use super::store::{heartbeat, status};
use super::{Block, Tone, list, plain, seconds, toned};
use crate::Lang;
use crate::inspect::beliefs::letter;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::phrases;

pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<Block> {
    vec![
        service(cluster, lang),
        repairs(cluster, lang),
        operators(cluster, lang),
        cache(cluster, lang),
        rules(cluster, lang),
        stores(cluster, lang),
    ]
}

fn service(cluster: &Cluster, lang: Lang) -> Block {
    let pd = cluster.pd();
    let mut block = Block::new(lang.text("inspect-service"));
    let (word, tone) = match pd.presence() {
        PdState::Serving => ("inspect-serving", Tone::Good),
        PdState::Electing(_) | PdState::NoMajority => ("inspect-electing", Tone::Bad),
        PdState::Stopped => ("inspect-stopped", Tone::Bad),
        PdState::ClusterIdMismatch => ("inspect-cluster-id-mismatch", Tone::Bad),
    };
    block.fact(lang.text("inspect-state"), toned(lang.text(word), tone)).ask(Question::Pd);
    for member in pd.members().all() {
        let state = match pd.members().is_running(member) {
            true if pd.leader() == Some(member) => toned("leader", Tone::Good),
            true => plain("follower"),
            false => toned(lang.text("inspect-stopped"), Tone::Bad),
        };
        block.fact(member.name(), state);
    }
    let (word, tone) = match pd.is_scheduling_halted() {
        true => ("inspect-halted", Tone::Busy),
        false => ("inspect-scheduling", Tone::Plain),
    };
    block.fact("checkers", toned(lang.text(word), tone));
    block.fact("max-replicas", plain(pd.max_replicas()));
    block.fact("max-store-down-time", plain(text::roughly(pd.config().max_store_down_ms)));
    block
}

/// Where PD's cache and the leader of a region do not say the same.
fn cache(cluster: &Cluster, lang: Lang) -> Block {
    let words = ["inspect-pd-has", "inspect-leader-has"];
    let mut block =
        Block::with_columns(lang.text("inspect-cache"), &words.map(|word| lang.text(word)));
    let mut agree = 0;
    for id in cluster.region_ids() {
        let truth = cluster.leader_of(id).map(|leader| leader.region());
        let known = cluster.pd().region(id);
        let believed = known.map(|info| &info.region);
        let leads = cluster.leader_of(id).map(|leader| leader.store());
        let said = known.and_then(|info| info.leader).map(|leader| leader.store);
        if truth.is_some() && truth == believed && leads == said {
            agree += 1;
            continue;
        }
        let text = |region: Option<&std::sync::Arc<Region>>, leader| match region {
            Some(region) => members(region, leader),
            None => "–".to_owned(),
        };
        let cells = vec![plain(text(believed, said)), plain(text(truth, leads))];
        block.row(id.to_string(), cells).of(EntityRef::Region(id));
    }
    let mut block = block.cut(lang);
    let agreement = format!("{agree}: {}", lang.text("inspect-all-agree"));
    block.note = Some(match block.note {
        Some(more) => format!("{more} · {agreement}"),
        None => agreement,
    });
    block
}

/// `3·12: 5V* 6V 502L`: epoch, members, a star for the leader.
fn members(region: &Region, leader: Option<sim::StoreId>) -> String {
    let member = |peer: &Peer| {
        let star = if leader == Some(peer.store) { "*" } else { "" };
        format!("{}{}{star}", peer.store, letter(peer.role))
    };
    let members: Vec<String> = region.peers.iter().map(member).collect();
    format!("{}·{}: {}", region.epoch.version, region.epoch.conf_ver, members.join(" "))
}

fn rules(cluster: &Cluster, lang: Lang) -> Block {
    let words = ["inspect-wants", "inspect-fits"];
    let mut block =
        Block::with_columns(lang.text("inspect-rules"), &words.map(|word| lang.text(word)));
    let pd = cluster.pd();
    let rules = pd.rules();
    let mut counts = vec![(0_u64, 0_u64); rules.len()];
    for info in pd.regions() {
        for fit in pd.fit(info).into_iter().flat_map(|fit| fit.rule_fits) {
            let at = rules.iter().position(|rule| std::ptr::eq(&**rule, fit.rule));
            if let Some(count) = at.map(|at| &mut counts[at]) {
                count.0 += u64::from(fit.is_satisfied());
                count.1 += 1;
            }
        }
    }
    for (rule, (fit, all)) in rules.iter().zip(counts) {
        let engine = rule.engine().name();
        let wants = format!("{} {} · {engine}", rule.count, rule.role.name());
        let tone = if fit == all { Tone::Good } else { Tone::Bad };
        let row =
            block.row(rule.id.clone(), vec![plain(wants), toned(format!("{fit}/{all}"), tone)]);
        if let Some(table) = rule.table {
            row.of(EntityRef::Table(table)).ask(Question::Table(table));
        }
    }
    block
}

fn operators(cluster: &Cluster, lang: Lang) -> Block {
    let words = ["inspect-step", "inspect-state"];
    let mut block =
        Block::with_columns(lang.text("inspect-operators"), &words.map(|word| lang.text(word)));
    for operator in cluster.pd().operators() {
        let (at, of) = (operator.current_step, operator.steps.len());
        let step = operator.steps.get(at).map_or_else(String::new, ToString::to_string);
        let age = seconds(cluster.now().since(operator.created_at));
        let limit = seconds(operator.timeout_ms());
        let printed = format!("{} {}/{of}: {step}", operator.name.name(), of.min(at + 1));
        let region: RegionId = operator.region;
        let row =
            block.row(region.to_string(), vec![plain(printed), plain(format!("{age} / {limit}"))]);
        row.of(EntityRef::Region(region)).ask(Question::Operator(region));
    }
    or_nothing(block.cut(lang), lang)
}

fn repairs(cluster: &Cluster, lang: Lang) -> Block {
    let mut block =
        Block::with_columns(lang.text("inspect-repairs"), &["peer", lang.text("inspect-reason")]);
    for region in cluster.region_ids() {
        for (peer, why) in cluster.pd().blockages(region) {
            let member = format!("{}{}", peer.store, letter(peer.role));
            let cells = vec![plain(peer.id), toned(phrases::blocked(why, lang), Tone::Bad)];
            let row = block.row(format!("{region} · {member}"), cells);
            row.of(EntityRef::Peer(region, peer.store)).ask(Question::Repair(region));
        }
    }
    or_nothing(block.cut(lang), lang)
}

fn stores(cluster: &Cluster, lang: Lang) -> Block {
    let words = ["inspect-state", "inspect-last-heartbeat", "inspect-regions"];
    let mut block =
        Block::with_columns(lang.text("inspect-stores"), &words.map(|word| lang.text(word)));
    for (id, record) in cluster.pd().stores() {
        let cells = vec![
            status(record, cluster.now()),
            heartbeat(record, cluster.now(), lang),
            plain(cluster.pd().region_count_on(*id)),
        ];
        let row = block.row(format!("store {id}"), cells);
        row.of(EntityRef::Store(*id)).ask(Question::Record(*id));
    }
    let gone = cluster.stores().map(|store| store.id());
    let gone: Vec<String> = gone
        .filter(|id| !cluster.pd().stores().contains_key(id))
        .map(|id| id.to_string())
        .collect();
    let mut block = block.cut(lang);
    if !gone.is_empty() {
        block.note = Some(format!("{}: {}", lang.text("inspect-no-record"), list(gone)));
    }
    block
}

pub(super) fn or_nothing(mut block: Block, lang: Lang) -> Block {
    if block.rows.is_empty() && block.note.is_none() {
        block.note = Some(lang.text("inspect-nothing").to_owned());
    }
    block
}
