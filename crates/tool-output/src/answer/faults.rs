//! The `faults` query: the active injected faults, written as the commands that inject them.

use commands::NodeNames;
use sim::Cluster;
use sim::fault::Fault;
use text::Lang;

/// One line per active fault.
pub fn faults(cluster: &Cluster, lang: Lang) -> String {
    let names = NodeNames::from_cluster(cluster);
    let line = |fault: &Fault| names.with_names_in(&fault.to_string());
    let faults: Vec<String> = cluster.faults().iter().map(line).collect();
    if faults.is_empty() { lang.text("faults-none").to_owned() } else { faults.join("\n") }
}
