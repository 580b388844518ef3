//! The lines of a scenario that a topology needs.

use scenario::Scenario;
use sim::store::Engine;
use sim::{PdMemberId, StoreId};
use tests::topologies::{three_zones, two_sites};

use super::{check, perform, play, scenario};

#[test]
fn with_location_labels_thirty_stores_get_settled_and_even_regions() {
    let mut file = "scenario thirty\nlocation-labels zone,host\n".to_owned();
    for id in 1..=30 {
        file += &format!("store {id} tikv zone z{} label host h{id}\n", (id - 1) / 10);
    }
    file +=
        "store 31,32 tiflash\ntable pay.ledger regions 28\ntable pay.orders regions 4 tiflash 2\n";
    let scenario = Scenario::parse("thirty", &file).expect("it is valid");

    let regions = &scenario.setup.regions;
    for store in scenario.setup.usable_stores(Engine::TiKv) {
        let replicas =
            regions.iter().filter(|setup| setup.region.peer_on(store.id).is_some()).count();
        let leaders = regions.iter().filter(|setup| setup.leader == Some(store.id)).count();
        assert!((3..=4).contains(&replicas) && leaders <= 2, "{}: {replicas}, {leaders}", store.id);
    }
    let mut cluster = play(&scenario);
    perform(&mut cluster, "wait 5m");
    assert_eq!(cluster.pd().default_rule().location_labels, ["zone", "host"]);
    for setup in regions {
        assert_eq!(
            cluster.newest_region(setup.region.id).map(|region| &region.peers),
            Some(&setup.region.peers)
        );
    }
}

#[test]
fn the_opening_warns_of_members_of_pd_whose_zone_is_not_known() {
    let texts = |file: &str| {
        let scenario = scenario(&check(file), None);
        (scenario.title.en, scenario.opening.en)
    };
    let (title, opening) = texts(&three_zones(1));
    assert!(!opening.contains("PD"), "{opening}");

    for (hosts, warning) in [
        ("  - host: p1\n", "One member of PD has no known zone, so here it keeps"),
        ("  - host: p1\n  - host: p2\n", "2 members of PD have no known zone, so here they keep"),
    ] {
        let file = three_zones(1).replace("pd_servers:\n", &format!("pd_servers:\n{hosts}"));
        let warned = format!("{warning} running whichever zone fails.");
        assert_eq!(texts(&file), (title.clone(), warned));
    }
}

#[test]
fn pd_has_one_to_seven_members_and_new_ones_take_the_next_numbers() {
    let with_members = |count| {
        Scenario::parse("pd", &format!("scenario pd\npd-members {count}\nstore 1,2,3 tikv\n"))
    };
    assert!(with_members(0).is_err() && with_members(8).is_err());
    for count in [1, 5, 7] {
        let mut cluster = play(&with_members(count).expect("it is valid"));
        perform(&mut cluster, "tiup cluster scale-out prod <(echo 'pd_servers: [{host: new}]')");
        perform(&mut cluster, "wait 2m");
        assert!(cluster.pd().members().running().eq((1..=count + 1).map(PdMemberId)), "{count}");
    }
}

#[test]
fn tiup_and_ssh_take_the_hosts_of_a_topology() {
    let mut cluster = play(&scenario(&check(&three_zones(1)), None));
    for line in [
        "tiup cluster stop prod -N pd-b1.pay.example:2379,kv-b1.pay.example:20160",
        "wait 1m",
        "ssh pd-b1.pay.example systemctl start pd-2379",
        "wait 1m",
        "ssh pd-3 systemctl stop pd-2379",
        "wait 1m",
    ] {
        perform(&mut cluster, line);
        if line == "wait 1m" {
            assert!(
                cluster.pd().leader().is_some(),
                "an address stands for one member, not for all"
            );
        }
    }
    assert!(cluster.pd().members().stopped().eq([PdMemberId(3)]));
    let stopped = cluster.stores().filter(|store| !store.is_running()).map(|store| store.id());
    assert!(stopped.eq([StoreId(2)]));
}

#[test]
fn dr_auto_sync_of_a_topology_stalls_writes_until_its_timeout() {
    let mut cluster = play(&scenario(&check(&two_sites(2, 1)), None));
    let table = cluster.setup().tables[0].id;
    assert!(cluster.is_writable(table));

    perform(&mut cluster, "stop store 3");
    perform(&mut cluster, "wait 40s");
    assert!(!cluster.is_writable(table), "the second site is needed for a minute");
    perform(&mut cluster, "wait 1m");
    assert!(cluster.is_writable(table), "the primary goes on alone");
}
