//! What lessons say about the cluster, where no condition of a `check` line can tell it.

use scenario::{Run, library};
use sim::health::{Diagnosis, Health};
use sim::{RegionId, StoreId};

#[test]
fn the_given_up_stores_have_a_second_leader_whenever_they_run() {
    let lesson = library::load("convergence").expect("it is listed");
    let releases = lesson.releases;
    let mut run = Run::from_releases(lesson, &releases[..1], None).expect("it is sound");
    let given_up = [StoreId(50), StoreId(51)];

    // After the first step, which only sets the cluster up.
    run.start_next_step();
    run.finish_script();
    for (title, old_leader_count) in [
        ("Unsafe recovery removes two unreachable stores", 1),
        ("The network returns", 1),
        ("Stop the two removed stores", 0),
        ("Somebody starts the removed stores again", 0),
        ("Somebody erases the Tombstone records", 1),
        ("Wipe the removed stores", 0),
    ] {
        let step = run.next_step().expect("the lesson goes on");
        assert_eq!(run.scenario().steps[step].title.en, title);
        run.start_next_step();
        run.finish_script();

        let stores = run.clusters()[0].cluster.stores();
        let peers = stores.filter_map(|store| store.peer(RegionId(150)));
        let (old, recovered): (Vec<_>, Vec<_>) = peers
            .filter(|peer| peer.is_leader())
            .partition(|leader| given_up.contains(&leader.store()));
        assert_eq!((old.len(), recovered.len()), (old_leader_count, 1), "{title}");
    }
}

#[test]
fn a_scale_in_ends_healthy_only_with_the_pause_before_prune() {
    let scale_in = "echo 'tikv_servers: [{host: new-1}]' > new.yml; \
                    tiup cluster scale-out regionscope new.yml; \
                    tiup cluster scale-in regionscope -N tikv-3:20160; \
                    wait until store 3 is Tombstone";
    let pause = "tiup cluster stop regionscope -N tikv-3:20160; wait 2m";
    for (pause, is_degraded) in [(pause, false), ("", true)] {
        let lesson = library::load("scale-in").expect("it is listed");
        let lines = format!("{scale_in}; {pause}; tiup cluster prune regionscope");
        let mut run = super::answer(lesson, &lines);
        run.settle_attempt(0);
        assert_eq!(course::failure_reason(&run), None);

        let diagnosis = Diagnosis::from_facts(&run.clusters()[0].cluster.facts());
        let expected = if is_degraded { Health::Degraded } else { Health::Healthy };
        assert_eq!(diagnosis.health, expected, "{diagnosis:?}");
    }
}
