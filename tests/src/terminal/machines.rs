//! Adds to a simulated cluster what scripts meet on real machines: services that systemd can
//! disable, and a TiUP that silently ignores a node that it does not list.

use std::collections::BTreeSet;

use scenario::Run;
use sim::fault::{Fault, Node};
use sim::tiup::node_id;
use sim::{Cluster, StoreId};

use crate::console::type_line;
use crate::operator::cluster;

/// The state of the machines. A node is named by its ID in TiUP.
#[derive(Default)]
pub struct Machines {
    /// The nodes that TiUP no longer lists, although they still have their services and data.
    pub forgotten: BTreeSet<String>,
    pub disabled: BTreeSet<String>,
    /// Whether only TiUP can log in, and the operator cannot.
    pub refuses_login: bool,
    /// Whether TiUP has installed the services with `systemd_mode: user`.
    pub has_user_units: bool,
    /// The flags without which `scale-out` cannot log in to a new host.
    pub new_host_login: String,
    /// The calls that fail once, in this order. Each is named by a part of its command line.
    pub failing_calls: Vec<&'static str>,
}

impl Machines {
    /// Whether this command line is the next of the `failing_calls`, which it then uses up.
    pub(super) fn take_failure(&mut self, line: &str) -> bool {
        let fails = self.failing_calls.first().is_some_and(|part| line.contains(part));
        if fails {
            self.failing_calls.remove(0);
        }
        fails
    }

    /// Answers a call of TiUP, or else leaves only listed nodes in its `arguments` for the console.
    pub(super) fn answer_tiup(
        &mut self,
        run: &mut Run,
        arguments: &mut Vec<String>,
    ) -> Option<(u8, String)> {
        let verb = arguments[1].clone();
        if verb == "display" {
            return Some((0, self.display(run)));
        }
        if verb == "scale-out" {
            let flags = arguments.split_off(4).join(" ");
            if flags != self.new_host_login {
                return Some((1, "Error: ssh: unable to authenticate".to_owned()));
            }
        }
        // Only `scale-in` refuses an unknown node.
        if verb == "scale-in" {
            return None;
        }

        let index = arguments.iter().position(|argument| argument == "-N")? + 1;
        let display = self.display(run);
        let mut nodes: Vec<String> = arguments[index].split(',').map(str::to_owned).collect();
        nodes.retain(|node| display.lines().any(|row| first_word(row) == node));
        if !nodes.is_empty() && verb != "disable" && verb != "enable" {
            arguments[index] = nodes.join(",");
            return None;
        }

        let mut status = 0;
        for node in nodes {
            if is_cut_off(cluster(run), &node) {
                status = 1;
            } else if verb == "disable" {
                self.disabled.insert(node);
            } else {
                self.disabled.remove(&node);
            }
        }
        Some((status, String::new()))
    }

    /// Answers `ssh … HOST COMMAND`, where the command shows a service, or disables and stops it.
    pub(super) fn answer_ssh(&mut self, run: &mut Run, arguments: &[String]) -> (u8, String) {
        let [.., host, command] = arguments else { panic!("ssh needs a host and a command") };
        let (_, port) = command.rsplit_once('-').expect("the command ends with a unit");
        let node = format!("{host}:{port}");
        if self.refuses_login || is_cut_off(cluster(run), &node) {
            return (255, format!("ssh: connect to host {host} port 22: Connection refused"));
        }

        // systemd knows a unit only in the scope in which TiUP has installed it.
        if command.contains("--user") != self.has_user_units {
            let is_query = command.contains(" show ");
            let answer = if is_query { "ActiveState=inactive\nUnitFileState=" } else { "no unit" };
            return (u8::from(!is_query), answer.to_owned());
        }
        if command.contains(" show ") {
            let active = if runs(cluster(run), &node) { "active" } else { "inactive" };
            let unit_file = if self.disabled.contains(&node) { "disabled" } else { "enabled" };
            return (0, format!("ActiveState={active}\nUnitFileState={unit_file}"));
        }
        let (disable, stop) = command.split_once(" && ").expect("it has two parts");
        assert_eq!(disable.replace("disable", "stop"), stop);
        type_line(run, &format!("ssh {host} {stop}"));
        self.disabled.insert(node);
        (0, String::new())
    }

    fn display(&self, run: &mut Run) -> String {
        let table = type_line(run, "tiup cluster display");
        table
            .split_inclusive('\n')
            .filter(|row| !self.forgotten.contains(first_word(row)))
            .collect()
    }
}

fn first_word(row: &str) -> &str {
    row.split(' ').next().unwrap_or_default()
}

fn stores_at(cluster: &Cluster, node: &str) -> Vec<StoreId> {
    let stores = cluster.stores().map(|store| store.meta());
    stores.filter(|meta| node_id(meta.engine, &meta.address) == node).map(|meta| meta.id).collect()
}

fn runs(cluster: &Cluster, node: &str) -> bool {
    let stores = stores_at(cluster, node);
    cluster.stores().any(|store| stores.contains(&store.id()) && store.has_process())
        || cluster.pd().members().running().any(|member| member.address() == node)
}

/// Whether a store's machine is unreachable. TiUP and the operator are next to PD.
fn is_cut_off(cluster: &Cluster, node: &str) -> bool {
    let stores = stores_at(cluster, node);
    let has_store = |nodes: &[Node]| stores.iter().any(|id| nodes.contains(&Node::Store(*id)));
    cluster.faults().iter().any(|fault| {
        let Fault::Cut(links) = fault else { return false };
        (has_store(&links.from) && links.to.contains(&Node::Pd))
            || (has_store(&links.to) && links.from.contains(&Node::Pd))
    })
}
