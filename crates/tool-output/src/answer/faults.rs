//! The `faults` query: the active injected faults, written as the commands that inject them.

use sim::Cluster;
use sim::fault::Fault;
use text::Lang;

/// One line per active fault.
pub fn faults(cluster: &Cluster, lang: Lang) -> String {
    let faults: Vec<String> = cluster.faults().iter().map(Fault::to_string).collect();
    if faults.is_empty() { lang.text("faults-none").to_owned() } else { faults.join("\n") }
}
