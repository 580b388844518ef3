//! The output of `tiup cluster`: the table of `display`, and the main lines of its other commands.

use commands::StoreHosts;
use commands::words::List;
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::tiup::{NodeSelector, TIDB_ID, TiupAction, TiupRole, host_and_port, node_id};
use sim::{Cluster, PdMemberId, Refusal};
use text::{Lang, text};

use super::members::{deploy_dir, ports};
use super::refused;
use super::store::status_address;

/// The output so far of the TiUP command that has just begun, or its error if it has already
/// failed.
pub(super) fn accepted(cluster: &Cluster, lang: Lang) -> Result<String, Refusal> {
    if let Some(job) = cluster.tiup().latest_job()
        && let Some(Err(error)) = &job.result
    {
        return Err(error.clone());
    }
    Ok(output(cluster, lang))
}

/// A note if the latest command has failed to start more stores than its error shows. TiUP returns
/// the first error of the nodes that it starts together, and skips all later components.
/// TiUP: `pkg/cluster/operation/action.go:StartComponent`.
pub(crate) fn not_started_note(cluster: &Cluster, lang: Lang) -> Option<String> {
    let stores = &cluster.tiup().latest_job()?.left_stopped;
    let hosts = StoreHosts::from_cluster(cluster);
    (stores.len() > 1)
        .then(|| text!(hosts.naming(lang), "tiup-left-stopped", stores = List(stores)))
}

/// `tiup cluster audit`: what the latest command has printed so far.
pub(super) fn output(cluster: &Cluster, lang: Lang) -> String {
    let Some(job) = cluster.tiup().latest_job() else { return lang.text("tiup-unused").to_owned() };
    let mut lines = job.output.clone();
    if !job.skipped.is_empty() {
        let hosts = StoreHosts::from_cluster(cluster);
        lines.insert(0, text!(hosts.naming(lang), "tiup-skipped", stores = List(&job.skipped)));
    }
    if !job.skipped_pd.is_empty() {
        let nodes: Vec<String> =
            job.skipped_pd.iter().map(|node| cluster.pd_address(*node)).collect();
        lines.insert(0, text!(lang, "tiup-skipped-pd", nodes = lang.list(&nodes)));
    }
    // The last line says how the command has ended, or that it still runs.
    lines.push(match (&job.result, &job.action) {
        (None, _) => lang.text("tiup-running").to_owned(),
        (Some(Err(error)), _) => refused(cluster, error, lang),
        (Some(Ok(())), TiupAction::Prune { .. }) if job.output.is_empty() => {
            lang.text("tiup-nothing-to-prune").to_owned()
        }
        (Some(Ok(())), action) => commands::reply(&action.clone().on(NodeSelector::All)).to_owned(),
    });
    lines.extend(not_started_note(cluster, lang));
    lines.join("\n")
}

/// `tiup cluster display`. TiUP: `pkg/cluster/manager/display.go`.
pub(super) fn display(cluster: &Cluster, selected: &NodeSelector) -> String {
    let selected = &cluster.resolve_nodes(selected);
    let heading = ["ID", "Role", "Host", "Ports", "Status", "Data Dir", "Deploy Dir"];
    let mut rows = vec![heading.map(str::to_owned)];
    let members =
        cluster.pd().members().listed_by_tiup().filter(|member| selected.includes_member(*member));
    rows.extend(members.map(|member| member_row(cluster, member)));
    if selected.includes(TiupRole::Tidb, |id| id == TIDB_ID) {
        let (host, _) = host_and_port(TIDB_ID);
        rows.push([TIDB_ID, "tidb", host, "4000/10080", "Up", "-", "/tidb/1"].map(str::to_owned));
    }
    let mut nodes = cluster.tiup_nodes(selected);
    nodes.stable_sort_by_key(|node| {
        (TiupRole::from_engine(node.engine), host_and_port(&node.address))
    });
    rows.extend(nodes.iter().map(|node| store_row(cluster, node)));
    let mut text = format_node_table(&rows);

    // TiUP offers to prune the nodes that were scaled in and have become Tombstone.
    let is_tombstone = |node: &StoreMeta| {
        let record = cluster.record_of_node(node).ok().flatten();
        record.is_some_and(|record| record.status(cluster.now()) == StoreStatus::Tombstone)
    };
    nodes.retain(|node| cluster.tiup().is_scaled_in(node) && is_tombstone(node));
    if !nodes.is_empty() {
        let nodes: Vec<&str> = nodes.iter().map(|node| node.address.as_str()).collect();
        let prune = commands::with_cluster_name("tiup cluster prune regionscope", cluster.name());
        text += &format!(
            "\nThere are some nodes can be pruned:\n\tNodes: [{}]\n\tYou can destroy them with the \
             command: `{prune}`",
            nodes.join(" ")
        );
    }
    text
}

/// The row of a PD member in `display`. Without a PD leader, a running member fails TiUP's health
/// check like a stopped one. TiUP: `pkg/cluster/spec/pd.go:Status`.
fn member_row(cluster: &Cluster, member: PdMemberId) -> [String; 7] {
    let status = match cluster.pd().leader() {
        Some(leader) if leader == member => "Up|L",
        Some(_) if cluster.pd().members().is_running(member) => "Up",
        Some(_) | None => "Down",
    };
    let names = cluster.places().pd_names();
    let (id, host) = (names.address(member), names.host(member));
    let [client_port, peer_port] = ports(member, names);
    let ports = format!("{client_port}/{peer_port}");
    let deploy = deploy_dir(member);
    [id.as_str(), "pd", &host, &ports, status, &format!("{deploy}/data"), &deploy]
        .map(str::to_owned)
}

/// The row of a TiKV or TiFlash node in `display`.
fn store_row(cluster: &Cluster, node: &StoreMeta) -> [String; 7] {
    let id = node_id(node.engine, &node.address);
    let addresses: &[&str] = match node.engine {
        Engine::TiKv => &[&id, &status_address(node)],
        Engine::TiFlash => &[&id, &node.address, &node.peer_address(), &status_address(node)],
    };
    let ports: Vec<&str> =
        addresses.iter().map(|address| host_and_port(address)).map(|(_, port)| port).collect();
    let role = TiupRole::from_engine(node.engine).name();
    let (host, _) = host_and_port(&id);
    let deploy = format!("/tikv/{}", node.id);
    [
        id.as_str(),
        role,
        host,
        &ports.join("/"),
        store_status(cluster, node),
        &format!("{deploy}/data"),
        &deploy,
    ]
    .map(str::to_owned)
}

/// A store's status in `display`. TiUP asks only PD, never the store itself.
/// TiUP: `pkg/cluster/spec/tikv.go:checkStoreStatus`.
fn store_status(cluster: &Cluster, node: &StoreMeta) -> &'static str {
    // TiUP asks only the members that it shows as Up. Without a leader, there is none.
    if cluster.pd().leader().is_none() {
        return "N/A";
    }
    let Ok(record) = cluster.record_of_node(node) else { return "Down" };
    match record.map(|record| record.status(cluster.now())) {
        None => "N/A",
        Some(StoreStatus::Offline) if cluster.tiup().is_scaled_in(node) => "Pending Offline",
        Some(status) => status.name(),
    }
}

/// Aligns the rows of `display` in columns. The first row has the headings, which are underlined.
fn format_node_table(rows: &[[String; 7]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or_default();
    let widths: [usize; 7] = std::array::from_fn(width);
    let line = |cells: &[String; 7]| {
        let cells = cells.iter().zip(widths).map(|(cell, width)| format!("{cell:<width$}"));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    };
    let mut lines: Vec<String> = rows.iter().map(line).collect();
    let underlines: [String; 7] = std::array::from_fn(|column| "-".repeat(rows[0][column].len()));
    lines.insert(1, line(&underlines));
    lines.push(format!("Total nodes: {}", rows.len() - 1));
    lines.join("\n")
}
