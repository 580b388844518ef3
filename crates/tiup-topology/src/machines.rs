//! Finds the hosts that are one machine, because TiUP logs in at one address and SSH port to deploy
//! their nodes. TiUP: `GetManageHost`.

use sim::sorted::SortedMap;

use crate::instance::Instance;

/// The machine of each node whose machine is not named by its own host.
pub(crate) fn shared_machines(instances: &[&Instance<'_>]) -> SortedMap<String, String> {
    let numbers = machine_numbers(instances);
    let mut nodes_by_machine: SortedMap<usize, Vec<&Instance<'_>>> = SortedMap::new();
    for (instance, number) in instances.iter().zip(&numbers) {
        nodes_by_machine.entry(*number).or_default().push(instance);
    }

    let mut machines = SortedMap::new();
    for (number, nodes) in &nodes_by_machine {
        let first_host = &nodes[0].host;
        if nodes.iter().all(|node| node.host == *first_host) {
            continue;
        }

        // The machine is named by its `manage_host`, unless that also leads to another machine:
        // a gateway can forward each of its ports to a different one.
        let is_used_elsewhere = |name: &String| {
            let mut others = instances.iter().zip(&numbers).filter(|(_, other)| *other != number);
            others.any(|(other, _)| other.host == *name || other.ssh_host == *name)
        };
        let manage_host = nodes.iter().find(|node| node.ssh_host != node.host);
        let manage_host = manage_host.map(|node| &node.ssh_host);
        let name = manage_host.filter(|name| !is_used_elsewhere(name)).unwrap_or(first_host);
        for node in nodes.iter().filter(|node| node.host != *name) {
            machines.insert(node.address.clone(), name.clone());
        }
    }
    machines
}

/// A number for each node. It is the same for nodes that share a host or a login, also by way of
/// other nodes.
fn machine_numbers(instances: &[&Instance<'_>]) -> Vec<usize> {
    let mut numbers: Vec<usize> = (0..instances.len()).collect();
    let mut first_by_host = SortedMap::new();
    let mut first_by_login = SortedMap::new();
    for (index, instance) in instances.iter().enumerate() {
        let login = (&instance.ssh_host, instance.ssh_port);
        let with_same_host = *first_by_host.entry(&instance.host).or_insert(index);
        let with_same_login = *first_by_login.entry(login).or_insert(index);

        for other in [with_same_host, with_same_login] {
            let (old, new) = (numbers[index], numbers[other]);
            if old != new {
                for number in numbers.iter_mut().filter(|number| **number == old) {
                    *number = new;
                }
            }
        }
    }
    numbers
}
