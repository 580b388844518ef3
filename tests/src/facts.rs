//! The output of `print …` in test scripts: short lines about a cluster's state, which do not
//! depend on the page's texts.

use std::sync::Arc;

use sim::clients::{ReadFrom, RequestKind, RequestOutcome};
use sim::raftstore::PeerFsm;
use sim::region::Region;
use sim::tidb::Table;
use sim::{Cluster, RegionId, StoreId};
use tool_output::answer;
use tool_output::log::{self, LogFile};

/// Answers `print …`.
///
/// # Panics
/// If there is no such thing to print.
pub fn facts(cluster: &Cluster, what: &str) -> Vec<String> {
    let (word, rest) = what.split_once(' ').unwrap_or((what, ""));
    match word {
        "asleep" => asleep(cluster),
        "clients" => clients(cluster),
        "faults" => cluster.faults().iter().map(ToString::to_string).collect(),
        "leaders" => leaders(cluster, rest),
        "log" => log_lines(cluster, rest),
        "lost" => vec![cluster.client_stats().lost().to_string()],
        "messages" => vec![cluster.delivered_messages().to_string()],
        "peers" => peers(cluster, RegionId(number(rest))),
        "recovery" => recovery(cluster, rest),
        "regions" => regions(cluster, rest),
        "rows" => rows(cluster, rest),
        "stage" => vec![format!("{:?}", cluster.pd().recovery().stage())],
        "stores" => stores(cluster),
        "tables" => tables(cluster),
        _ => panic!("print {what}: there is no such thing"),
    }
}

fn number(word: &str) -> u64 {
    word.parse().unwrap_or_else(|_| panic!("{word} is no number"))
}

/// A line for each region, by range, that also says where a running member or PD has another
/// version of it. Only the lines that contain `text` are returned.
fn regions(cluster: &Cluster, text: &str) -> Vec<String> {
    let mut regions: Vec<_> =
        cluster.region_ids().filter_map(|region| cluster.newest_region(region)).collect();
    regions.sort_by(|a, b| a.start.cmp(&b.start));
    let line = |region: &&Arc<Region>| {
        let leader = cluster.leader_of(region.id).map(PeerFsm::store);
        let leader = leader.map_or("no leader".to_owned(), |store| format!("leader {store}"));
        let mut line = terse(&format!("{region:?}"));
        for member in &region.peers {
            let store = cluster.store(member.store).filter(|store| store.is_running());
            let known = store.map(|store| store.peer(region.id).map(PeerFsm::region));
            match known {
                Some(None) => line += &format!(", none on store {}", member.store),
                Some(Some(known)) if known != *region => {
                    line += &format!(", behind on store {}", member.store);
                }
                Some(Some(_)) | None => {}
            }
        }
        match cluster.pd().region(region.id).filter(|info| info.region == **region) {
            Some(info) => {
                line += &format!(", {} MiB", info.approximate_size_mib);
                if info.approximate_keys > 0 {
                    line += &format!(", {} keys", info.approximate_keys);
                }
            }
            None => line += ", unknown to PD",
        }
        format!("{line}, {leader}")
    };
    regions.iter().map(line).filter(|line| line.contains(text)).collect()
}

/// The lines of `pd-ctl unsafe remove-failed-stores show` that contain a text.
fn recovery(cluster: &Cluster, text: &str) -> Vec<String> {
    let answer = answer::recovery(cluster).unwrap_or_else(|refusal| refusal);
    answer.lines().filter(|line| line.contains(text)).map(str::to_owned).collect()
}

/// The regions whose leaders hibernate.
fn asleep(cluster: &Cluster) -> Vec<String> {
    let leaders = cluster.region_ids().filter_map(|region| cluster.leader_of(region));
    let leaders = leaders.filter(|leader| leader.is_hibernated());
    leaders.map(|leader| format!("region {} sleeps", leader.region().id)).collect()
}

/// A region's peers on running stores.
fn peers(cluster: &Cluster, region: RegionId) -> Vec<String> {
    let peers = cluster.stores().filter_map(|store| store.peer(region));
    let line = |peer: &PeerFsm| {
        let term = peer.term();
        let last = peer.last_index();
        let committed = peer.commit_index();
        let applied = peer.applied_index();
        let merging = peer.merging_into().map(|target| format!(", merging into {target}"));
        format!(
            "{}@{} {:?} term {term} log {last} committed {committed} applied {applied}{}",
            peer.id(),
            peer.store(),
            peer.raft_role(),
            merging.unwrap_or_default()
        )
    };
    peers.map(line).collect()
}

/// Each store's status in PD.
fn stores(cluster: &Cluster) -> Vec<String> {
    let records = cluster.pd().stores().iter();
    records.map(|(id, record)| format!("{id} {}", record.status(cluster.now()).name())).collect()
}

/// The number of regions that each store leads; or only the store `only`, if that is not empty.
fn leaders(cluster: &Cluster, only: &str) -> Vec<String> {
    let leaders = cluster.region_ids().filter_map(|region| cluster.leader_of(region));
    let leaders: Vec<StoreId> = leaders.map(PeerFsm::store).collect();
    let stores = cluster.stores().map(|store| store.id());
    let stores = stores.filter(|store| only.is_empty() || store.to_string() == only);
    let count = |store| leaders.iter().filter(|leader| **leader == store).count();
    stores.map(|store| format!("store {store} leads {}", count(store))).collect()
}

/// Compares a table's rows, in TiKV and in TiFlash, with the acknowledged writes. The clients must
/// write to no other table.
fn rows(cluster: &Cluster, table: &str) -> Vec<String> {
    let written = cluster.client_stats().acknowledged_writes();
    let line = |from| match cluster.count_rows(table, from).expect("there is such a table") {
        Ok(rows) if rows == written => format!("{from:?}: every acknowledged row"),
        Ok(rows) => format!("{from:?}: {rows} rows, {written} were acknowledged"),
        Err(error) => format!("{from:?}: {error}"),
    };
    [ReadFrom::TiKv, ReadFrom::TiFlash].map(line).into()
}

fn tables(cluster: &Cluster) -> Vec<String> {
    let line = |table: &Table| {
        let available = if table.available { "available" } else { "not available" };
        let progress = table.progress_bp as f64 / 10_000.0;
        let query = match cluster.query_tiflash(table.id) {
            Ok(()) => "answered".to_owned(),
            Err(error) => format!("{error:?}"),
        };
        let name = &table.name;
        let wanted = table.replica_count;
        format!("{name}: replicas {wanted}, {available}, progress {progress}, query {query}")
    };
    cluster.tidb().tables().map(line).collect()
}

/// The attempts of clients' requests by outcome, without the counts that are zero.
fn clients(cluster: &Cluster) -> Vec<String> {
    let stats = cluster.client_stats();
    let mut lines = Vec::new();
    for kind in RequestKind::ALL {
        let count = |outcome: &RequestOutcome| (outcome.name(), stats.total(kind, *outcome));
        let counts =
            RequestOutcome::ALL.iter().map(count).chain([("given up", stats.given_up(kind))]);
        let counts: Vec<String> = counts
            .filter(|(_, count)| *count > 0)
            .map(|(name, count)| format!("{name} {count}"))
            .collect();
        lines.push(format!("{kind:?}: {}", counts.join(", ")));
    }
    lines.extend(stats.errors().map(|(kind, error, count)| format!("{kind:?}: {error} × {count}")));
    lines.push(format!("Query: Answered {}", stats.queries_answered()));
    let refused = stats.queries_refused();
    lines.extend(refused.map(|(_, error, count)| format!("Query: {error:?} {count}")));
    lines.push(format!("acknowledged writes lost: {}", stats.lost()));
    lines.retain(|line| !line.ends_with(": ") && !line.ends_with(" 0"));
    lines
}

/// The distinct lines of a log that contain a text, with their counts. `what` is a store or `tidb`,
/// followed by the text.
fn log_lines(cluster: &Cluster, what: &str) -> Vec<String> {
    let (store, text) = what.split_once(' ').expect("a store or `tidb`, and a text");
    let behaviors = cluster.behaviors();
    let all = cluster.events().iter().flat_map(|event| log::lines(event, &behaviors));
    let file = match store {
        "tidb" => LogFile::TiDb,
        _ => LogFile::Store(StoreId(number(store))),
    };
    let mut counted: Vec<(String, u64)> = Vec::new();
    for line in all.filter(|line| line.file == file && line.message.contains(text)) {
        let line = line.without_time();
        match counted.iter_mut().find(|(other, _)| *other == line) {
            Some((_, count)) => *count += 1,
            None => counted.push((line, 1)),
        }
    }
    counted.into_iter().map(|(line, count)| format!("{count} x {line}")).collect()
}

/// Shortens the output of `{:?}` by Rust's punctuation and wrappers:
/// `PeerDown region 20 peer 23@4L`.
pub fn terse(debug: &str) -> String {
    let mut text = debug.to_owned();
    // The first bracket that closes belongs to the last one that was opened before it.
    while let Some(end) = text.find(['}', ')']) {
        let start = text[..end].rfind(['{', '(']).expect("a bracket that closes was opened");
        let is_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let before = text[..start].trim_end();
        let name_start = before.trim_end_matches(is_name).len();
        let shortened = short_form(&before[name_start..], text[start + 1..end].trim());
        text.replace_range(name_start..=end, &shortened);
    }
    text.replace('"', "")
}

/// The short form of a struct or a tuple that contains no other.
fn short_form(name: &str, fields: &str) -> String {
    let field = |name: &str| {
        let (_, rest) = fields.split_once(&format!("{name}: ")).unwrap_or_default();
        let end = if rest.starts_with('[') { ']' } else { ',' };
        rest.split(end).next().unwrap_or_default().trim_start_matches('[').to_owned()
    };
    match name {
        "StoreId" | "RegionId" | "PeerId" | "TableId" | "Some" | "" => fields.to_owned(),
        "Key" => key(fields),
        "Peer" => {
            let role = match field("role").as_str() {
                "Voter" => String::new(),
                role => role.chars().take(1).collect(),
            };
            format!("{}@{}{role}", field("id"), field("store"))
        }
        "Region" => {
            let range = format!("{}..{}", field("start"), field("end"));
            let peers = field("peers").replace(',', "");
            format!("{} {range} {} peers {peers}", field("id"), field("epoch"))
        }
        "RegionEpoch" => format!("conf_ver {} version {}", field("conf_ver"), field("version")),
        _ => {
            // Equal events are counted, so the number of the attempt adds nothing.
            let fields = fields.split_once(", attempt: ").map_or(fields, |(before, _)| before);
            format!("{name} {}", fields.replace(": ", " "))
        }
    }
}

/// Rewrites the hexadecimal key of a table as TiDB prints it: `t_45_r_7`. Other keys stay as they
/// are.
fn key(hex: &str) -> String {
    // An encoded key has groups of eight bytes and a marker byte: 18 digits each.
    if hex.len() < 18 {
        return hex.to_owned();
    }
    let groups =
        hex.as_bytes().chunks(18).map(|group| String::from_utf8_lossy(&group[..group.len() - 2]));
    let raw: String = groups.collect();
    let number_at = |offset: usize| {
        let digits = raw.get(offset..offset + 16)?;
        u64::from_str_radix(digits, 16).ok().map(|number| (number ^ (1 << 63)).cast_signed())
    };

    // 74 is `t`, and 5F72 is `_r`.
    if !raw.starts_with("74") {
        return hex.to_owned();
    }
    let Some(table) = number_at(2) else { return hex.to_owned() };
    if raw.get(18..22) != Some("5F72") {
        return format!("t_{table}");
    }
    match number_at(22) {
        Some(row) if hex.len() > 36 => format!("t_{table}_r_{row}"),
        Some(_) | None => format!("t_{table}_r"),
    }
}
