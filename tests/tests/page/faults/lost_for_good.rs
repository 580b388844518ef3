//! Machines and groups that never return. Nothing offers to start them, and the filled button leads
//! to a healthy cluster.

use anyhow::{Context, Result, ensure};
use diagnosis::survival::TopologyCheck;
use scenario::Scenario;
use sim::StoreId;
use sim::ids::MINUTE;
use tests::topologies;
use tiup_topology::Topology;
use view::EntityRef;
use view::guide::{AllowedActions, store_group_actions, top_actions};
use view::judgement::StoreTrouble;
use view::state::groups::Group;

use super::follow::{Click, follow_button, is_harmed};
use super::*;

fn open_topology(file: &str, release: Release) -> Screen {
    let check = TopologyCheck::from_file(Topology::parse(file).expect("the topology is valid"));
    let file = real_cluster::topology_scenario(&check, None);
    Screen::opening(Scenario::parse("topology", &file).expect("it was generated"), &[release])
}

/// Three zones that PD keeps apart. Each has two TiKV stores and a member of PD, and two have
/// TiFlash.
fn three_isolated_zones() -> Screen {
    let isolated = "    replication.isolation-level: zone\npd_servers:";
    let mut file = topologies::three_zones(2).replace("pd_servers:", isolated);
    file += "tiflash_servers: [{ host: kv-a1.pay.example }, { host: kv-b1.pay.example }]\n";
    open_topology(&file, Release::latest())
}

fn stores_in(screen: &Screen, group: &Group) -> Vec<StoreId> {
    let stores = screen.view(0).matrix.stores.iter();
    stores.filter(|store| store.groups.contains(group)).map(|store| store.id).collect()
}

fn zone_menu(screen: &Screen, zone: &str) -> Vec<QuickAction> {
    let zone = Group { label: Some("zone".to_owned()), name: zone.to_owned() };
    store_group_actions(screen.view(0), &stores_in(screen, &zone), AllowedActions::ALL, Lang::En)
}

/// Chooses the item of a `menu` whose label begins like this, unless it is disabled.
#[track_caller]
fn choose(screen: &mut Screen, menu: &[QuickAction], label: &str) {
    let action = menu.iter().find(|action| action.label.starts_with(label)).expect(label);
    if action.disabled_reason.is_none() {
        assert_eq!(screen.choose(action), [""; 0]);
    }
}

/// The three zones after this item was chosen in the menus of `a` and `b`.
fn after_two_zones(label: &str) -> Screen {
    let mut screen = three_isolated_zones();
    for zone in ["a", "b"] {
        let menu = zone_menu(&screen, zone);
        choose(&mut screen, &menu, label);
        screen.wait(30 * SECOND);
    }
    screen
}

fn labels(clicks: &[Click]) -> Vec<&str> {
    clicks.iter().map(|click| click.label.as_str()).collect()
}

fn running_members(screen: &Screen) -> usize {
    screen.view(0).pd.running_members().count()
}

#[test]
fn one_lost_member_of_pd_is_replaced() -> Result<()> {
    let mut screen = after("lose pd machine 1; wait 2m");

    let clicks = follow_button(&mut screen)?;

    assert_eq!(labels(&clicks), ["Replace PD's lost member"]);
    assert!(clicks[0].words.contains("PD's lost members were removed"), "{}", clicks[0].words);
    assert_eq!(running_members(&screen), 3);
    Ok(())
}

#[test]
fn one_click_rebuilds_pd_from_its_survivor() -> Result<()> {
    let mut screen = after("lose pd machine 1,2; wait 1m");

    let clicks = follow_button(&mut screen)?;

    assert_eq!(labels(&clicks), ["Rebuild PD from its surviving member"]);
    assert!(clicks[0].words.contains("PD's other members were replaced"), "{}", clicks[0].words);
    assert_eq!(running_members(&screen), 3);
    Ok(())
}

#[test]
fn pd_starts_without_its_lost_member() -> Result<()> {
    let mut screen = after("lose pd machine 1; stop pd; wait 1m");

    let clicks = follow_button(&mut screen)?;

    assert_eq!(labels(&clicks), ["Start PD", "Replace PD's lost member"]);
    Ok(())
}

#[test]
fn pd_without_a_survivor_is_deployed_anew() -> Result<()> {
    let mut screen = after("lose pd machine 1,2,3; wait 1m");

    let clicks = follow_button(&mut screen)?;

    assert_eq!(labels(&clicks)[..2], ["Deploy a new PD", "Rebuild PD with the old cluster ID"]);
    assert!(clicks[0].words.contains("The old PD is gone for good"), "{}", clicks[0].words);
    assert!(screen.view(0).tables.iter().any(|table| table.replica_count == 2));
    Ok(())
}

#[test]
fn no_menu_offers_to_start_a_lost_zone() {
    let screen = after_two_zones("Lose for good");
    let view = screen.view(0);

    let mut actions = [zone_menu(&screen, "a"), zone_menu(&screen, "b")].concat();
    let stores = view.matrix.stores.iter().map(|store| EntityRef::Store(store.id));
    for entity in stores.chain([EntityRef::Pd]) {
        actions.extend(top_actions(view, Some(entity), AllowedActions::ALL, Lang::En));
    }

    assert_eq!(running_members(&screen), 1);
    assert!(screen.words().contains("one b is gone for good"), "{}", screen.words());
    actions.retain(|action| action.label.starts_with("Start") && action.disabled_reason.is_none());
    assert_eq!(actions, []);
}

#[test]
fn a_loss_is_one_cause_with_all_its_stores() {
    let screen = after_two_zones("Lose for good");

    let mut causes = Explanation::all_causes(screen.view(0), Subject::Cluster);
    causes.retain(|cause| matches!(cause, Cause::Store(StoreTrouble::MachineLost, _)));

    let lost = [1, 2, 3, 4, 7, 8].map(StoreId).to_vec();
    assert_eq!(causes, [Cause::Store(StoreTrouble::MachineLost, lost)]);
}

mod slow {
    use super::*;

    #[test]
    fn two_lost_zones_are_replaced_step_by_step() -> Result<()> {
        let mut screen = after_two_zones("Lose for good");

        let clicks = follow_button(&mut screen)?;

        let labels = labels(&clicks);
        assert_eq!(labels[..2], ["Rebuild PD from its surviving member", "Run unsafe recovery"]);
        assert!(
            clicks[0].words.contains("PD's other members were replaced"),
            "{}",
            clicks[0].words
        );
        assert!(
            clicks[1].words.contains("Unsafe recovery removed 6 stores"),
            "{}",
            clicks[1].words
        );
        assert_eq!(labels[2..4], ["Add 2 TiKV stores, each in a new zone", "Add 2 TiFlash stores"]);
        assert!(!is_harmed(&screen));
        assert_eq!(running_members(&screen), 3);
        assert_eq!(screen.view(0).tables[0].replica_count, 2);
        Ok(())
    }

    #[test]
    fn the_advice_for_lost_data_starts_no_member_in_the_failed_zones() {
        let mut screen = after_two_zones("Fail zone");

        let titles = screen.what_helps();

        assert!(titles[0].starts_with("Start PD"), "{titles:?}");
        let rebuild = "lost: Rebuild PD from its surviving member; Run unsafe recovery";
        assert!(titles.get(1).is_some_and(|title| title.contains(rebuild)), "{titles:?}");
    }
}

mod random {
    use scenario::ClusterTarget;
    use sim::prng::Prng;

    use super::super::every_kind::random_store_fault;
    use super::super::follow::check_each_seed;
    use super::*;

    /// Chooses **Lose for good** in the menu of a random store, or of one of its groups.
    fn lose_something(screen: &mut Screen, random: &mut Prng) {
        let view = screen.view(0);
        let store = random.one_of(&view.matrix.stores);
        let menu = if random.once_in(3) {
            top_actions(view, Some(EntityRef::Store(store.id)), AllowedActions::ALL, Lang::En)
        } else {
            let stores = stores_in(screen, &random.one_of(&store.groups));
            store_group_actions(view, &stores, AllowedActions::ALL, Lang::En)
        };
        choose(screen, &menu, "Lose for good");
    }

    /// Adds a fault of any kind at a store. A lost machine rules some out, which is fine.
    fn add_fault(screen: &mut Screen, random: &mut Prng) {
        let stores = screen.view(0).matrix.stores.iter();
        let ids: Vec<String> = stores.map(|store| store.id.to_string()).collect();
        let lines = random_store_fault(&ids.iter().map(String::as_str).collect::<Vec<_>>(), random);
        let requests = lines.split("; ").map(|line| scenario::parse(line).expect("it is valid"));
        screen.issue(requests, ClusterTarget::All);
    }

    fn check_recovery(screen: &mut Screen) -> Result<()> {
        let member_count = screen.view(0).pd.members.len();
        let why = screen.ask_why();
        ensure!(!is_harmed(screen) || !why.is_empty(), "Why? names no cause: {}", screen.words());

        follow_button(screen)?;
        let running = running_members(screen);
        ensure!(is_harmed(screen) || running == member_count, "PD ends with {running} members");
        Ok(())
    }

    #[test]
    fn the_filled_button_replaces_what_any_topology_has_lost() {
        check_each_seed(seeds::sample(8, 300), |random| {
            let file = topologies::random(random, 7, &[1, 2, 3, 3, 4, 5]);
            let release = random.one_of(&[Release::latest(), Release::latest(), Release::V8_5_2]);
            let mut screen = open_topology(&file, release);
            let first_fault = screen.run().issued().len();

            for _ in 0..random.between(1, 2) {
                lose_something(&mut screen, random);
                screen.wait(random.one_of(&[1, 40]) * SECOND);
            }
            if random.once_in(3) {
                add_fault(&mut screen, random);
            }
            screen.wait(MINUTE);

            let faults = screen.run().issued()[first_fault..].iter();
            let faults: Vec<_> =
                faults.map(|fault| format!("at {}ms {}", fault.at.0, fault.request)).collect();
            let case = format!("{}\n{file}{}", release.name(), faults.join("\n"));
            check_recovery(&mut screen).context(case)
        });
    }
}
