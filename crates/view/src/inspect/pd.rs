//! The PD tab: the service's state, blocked repairs, operators, the Region cache, placement rules
//! and store records.

use sim::pd::membership::leader::PdState;
use sim::region::{Peer, PeerRole, Region};
use sim::{Cluster, RegionId};

use super::store::{heartbeat_cell, status_cell};
use super::{
    InspectorBlock, Tone, comma_list, format_seconds, plain_cell, short_store_label, store_label,
    toned_cell,
};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;
use crate::words::phrases;

/// The blocks of the PD tab, in the order in which they are shown.
pub(super) fn blocks(cluster: &Cluster, lang: Lang) -> Vec<InspectorBlock> {
    let repairs = lang.text("inspect-fold-repairs");
    vec![
        stores_block(cluster, lang),
        repairs_block(cluster, lang).folded(repairs),
        operators_block(cluster, lang).folded(repairs),
        cache_block(cluster, lang).folded(lang.text("inspect-cache")),
        rules_block(cluster, lang).folded(lang.text("inspect-rules")),
        service_block(cluster, lang).folded(lang.text("inspect-fold-service")),
    ]
}

/// The block on PD itself: whether it serves, each member's state, and the main settings.
fn service_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let pd = cluster.pd();
    let mut block = InspectorBlock::new(lang.text("inspect-service"));
    let (state_key, tone) = match pd.state() {
        PdState::Serving => ("inspect-serving", Tone::Good),
        PdState::Electing(_) | PdState::NoMajority => ("inspect-electing", Tone::Bad),
        PdState::Stopped => ("inspect-stopped", Tone::Bad),
        PdState::ClusterIdMismatch => ("inspect-cluster-id-mismatch", Tone::Bad),
    };
    block
        .add_fact(lang.text("inspect-state"), toned_cell(lang.text(state_key), tone))
        .add_question(Question::Pd);

    for member in pd.members().all() {
        let state = if !pd.members().is_running(member) {
            toned_cell(lang.text("inspect-stopped"), Tone::Bad)
        } else if pd.leader() == Some(member) {
            toned_cell("leader", Tone::Good)
        } else {
            plain_cell("follower")
        };
        block.add_fact(cluster.places().pd_names().name(member), state);
    }

    let checkers = if pd.is_scheduling_halted() {
        toned_cell(lang.text("inspect-halted"), Tone::Busy)
    } else {
        plain_cell(lang.text("inspect-scheduling"))
    };
    block.add_fact("checkers", checkers);
    block.add_fact("max-replicas", plain_cell(pd.max_replicas()));
    block.add_fact(
        "max-store-down-time",
        plain_cell(text::rough_duration(pd.config().max_store_down_ms)),
    );
    block
}

/// The block that lists the Regions on which PD's cache and the Region's leader disagree. The
/// Regions on which they agree are only counted.
fn cache_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let columns = [lang.text("inspect-pd-has"), lang.text("inspect-leader-has")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-cache"), &columns);
    let cell = |region: Option<&std::sync::Arc<Region>>, leader_store| match region {
        Some(region) => plain_cell(region_summary(cluster, region, leader_store)),
        None => plain_cell("–"),
    };

    let mut agreeing = 0;
    for id in cluster.region_ids() {
        let leader = cluster.leader_of(id);
        let actual_region = leader.map(|leader| leader.region());
        let actual_leader = leader.map(|leader| leader.store());
        let cached = cluster.pd().region(id);
        let cached_region = cached.map(|info| &info.region);
        let cached_leader = cached.and_then(|info| info.leader).map(|leader| leader.store);

        // A Region without a leader is always listed, since nothing confirms PD's entry.
        if leader.is_some() && actual_region == cached_region && actual_leader == cached_leader {
            agreeing += 1;
        } else {
            let cells =
                vec![cell(cached_region, cached_leader), cell(actual_region, actual_leader)];
            block.add_row(id.to_string(), cells).link_to(EntityRef::Region(id));
        }
    }

    // The note counts the agreeing Regions, after any note on rows that were cut off.
    let mut block = block.truncated(lang);
    let agreement = format!("{agreeing}: {}", lang.text("inspect-all-agree"));
    block.note = Some(match block.note {
        Some(omitted_rows) => format!("{omitted_rows} · {agreement}"),
        None => agreement,
    });
    block
}

/// A Region in short, such as `3·12: 5V* 6V 502L`: its epoch, then each member's store and role,
/// with a star for the leader. A store with a name is written as in `kv-a1/V*`.
fn region_summary(cluster: &Cluster, region: &Region, leader: Option<sim::StoreId>) -> String {
    let member = |peer: &Peer| {
        let star = if leader == Some(peer.store) { "*" } else { "" };
        let store = short_store_label(cluster, peer.store);
        let separator = if cluster.setup().names_hosts { "/" } else { "" };
        format!("{store}{separator}{}{star}", role_letter(peer.role))
    };
    let members: Vec<String> = region.peers.iter().map(member).collect();
    format!("{}·{}: {}", region.epoch.version, region.epoch.conf_ver, members.join(" "))
}

/// The block of placement rules: what each requires, and how many of its Regions satisfy it.
fn rules_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let pd = cluster.pd();
    let rules = pd.rules();

    // For each rule, count the Regions that satisfy it and all Regions that it applies to.
    let mut counts = vec![(0_u64, 0_u64); rules.len()];
    for info in pd.regions() {
        for fit in pd.fit(info).into_iter().flat_map(|fit| fit.rule_fits) {
            // `fit.rule` points at one of `rules`, so comparing pointers finds its index.
            if let Some(index) = rules.iter().position(|rule| std::ptr::eq(&**rule, fit.rule)) {
                let (satisfied, total) = &mut counts[index];
                *satisfied += u64::from(fit.is_satisfied());
                *total += 1;
            }
        }
    }

    let columns = [lang.text("inspect-wants"), lang.text("inspect-fits")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-rules"), &columns);
    for (rule, (satisfied, total)) in rules.iter().zip(counts) {
        let requirement = format!("{} {} · {}", rule.count, rule.role.name(), rule.engine().name());
        let tone = if satisfied == total { Tone::Good } else { Tone::Bad };
        let cells = vec![plain_cell(requirement), toned_cell(format!("{satisfied}/{total}"), tone)];
        let row = block.add_row(rule.id.clone(), cells);
        if let Some(table) = rule.table {
            row.link_to(EntityRef::Table(table)).add_question(Question::Table(table));
        }
    }
    block
}

/// The block of running operators: each one's current step, and its age against its timeout.
fn operators_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let columns = [lang.text("inspect-step"), lang.text("inspect-state")];
    let mut block = InspectorBlock::with_columns(lang.text("inspect-operators"), &columns);
    for operator in cluster.pd().operators() {
        let step_count = operator.steps.len();
        // Steps are shown from 1. After the last one, `current_step` is past the end.
        let step_number = step_count.min(operator.current_step + 1);
        let step = operator.steps.get(operator.current_step);
        let step = step.map_or_else(String::new, ToString::to_string);
        let progress = format!("{} {step_number}/{step_count}: {step}", operator.name.name());

        let age = format_seconds(cluster.now().since(operator.created_at));
        let timeout = format_seconds(operator.timeout_ms());
        let region: RegionId = operator.region;
        let cells = vec![plain_cell(progress), plain_cell(format!("{age} / {timeout}"))];
        let row = block.add_row(region.to_string(), cells);
        row.link_to(EntityRef::Region(region)).add_question(Question::Operator(region));
    }
    with_note_if_empty(block.truncated(lang), lang)
}

/// The block of peers that need a repair which PD cannot make, each with the reason.
fn repairs_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let mut block = InspectorBlock::with_columns(
        lang.text("inspect-repairs"),
        &["peer", lang.text("inspect-reason")],
    );
    for region in cluster.region_ids() {
        for (peer, reason) in cluster.pd().blockages(region) {
            let member = store_label(cluster, peer.store);
            let cells = vec![
                plain_cell(peer.id),
                toned_cell(phrases::describe_blocked_reason(reason, lang), Tone::Bad),
            ];
            let row = block.add_row(format!("Region {region} · {member}"), cells);
            row.link_to(EntityRef::Peer(region, peer.store)).add_question(Question::Repair(region));
        }
    }
    with_note_if_empty(block.truncated(lang), lang)
}

/// The block of PD's store records. A note lists the stores that PD has no record of.
fn stores_block(cluster: &Cluster, lang: Lang) -> InspectorBlock {
    let column_keys = ["inspect-state", "inspect-last-heartbeat", "inspect-regions"];
    let columns = column_keys.map(|key| lang.text(key));
    let mut block = InspectorBlock::with_columns(lang.text("inspect-stores"), &columns);
    for (id, record) in cluster.pd().stores() {
        let cells = vec![
            status_cell(record, cluster.now()),
            heartbeat_cell(record, cluster.now(), lang),
            plain_cell(cluster.pd().region_count_on(*id)),
        ];
        let row = block.add_row(store_label(cluster, *id), cells);
        row.link_to(EntityRef::Store(*id)).add_question(Question::Record(*id));
    }
    let mut block = block.truncated(lang);

    let unknown_to_pd: Vec<String> = cluster
        .stores()
        .map(|store| store.id())
        .filter(|id| !cluster.pd().stores().contains_key(id))
        .map(|id| short_store_label(cluster, id))
        .collect();
    if !unknown_to_pd.is_empty() {
        block.note =
            Some(format!("{}: {}", lang.text("inspect-no-record"), comma_list(unknown_to_pd)));
    }
    block
}

/// Gives a block without rows or a note the note that there is nothing to show.
pub(super) fn with_note_if_empty(mut block: InspectorBlock, lang: Lang) -> InspectorBlock {
    if block.rows.is_empty() && block.note.is_none() {
        block.note = Some(lang.text("inspect-nothing").to_owned());
    }
    block
}

/// A letter for a role: V, L, I (incoming voter), D (demoting voter).
fn role_letter(role: PeerRole) -> &'static str {
    match role {
        PeerRole::Voter => "V",
        PeerRole::Learner => "L",
        PeerRole::IncomingVoter => "I",
        PeerRole::DemotingVoter => "D",
    }
}
