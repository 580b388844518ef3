//! After the story: the exercise, and repairs that all begin at the same moment.

use view::state::replicas::ReplicasByTable;

use super::guide::watch;
use super::*;
use crate::messages::GuideMsg;

/// The incident's release that needs a repair, where the story ends, as its page opens it.
fn broken() -> Model {
    let mut model = page();
    let address =
        Address { query: "?incident=tikv-18440&rev=3&a=8.5.2&at=0".into(), ..Address::default() };
    send(&mut model, Msg::Address(AddressMsg::Open(address)));
    replay(&mut model);
    send(&mut model, Msg::PlayAll);
    while model.runs.run().story_end().is_none() {
        frame(&mut model);
    }
    model.runs.playback.clock.mode = clock::PlayMode::Paused;
    send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
    replay(&mut model);
    model
}

fn play(model: &mut Model) {
    while model.wants_frames() {
        frame(model);
    }
}

/// The place of the offered step whose title contains these words.
fn offered(model: &Model, words: &str) -> usize {
    let steps = &model.runs.run().scenario().steps;
    let found = steps.iter().position(|step| step.optional && step.title.en.contains(words));
    found.expect("it is offered")
}

mod slow {
    use super::*;

    #[test]
    fn exercise_is_solved_by_commands_and_time_stops_there() {
        let mut model = broken();
        assert_eq!(
            model.state().attempt().expect("it is the reader's turn").goals_met,
            [false, false, true]
        );
        let start = model.runs.run().now();
        assert_eq!(model.runs.run().story_end(), Some(start));
        let wanted = model.state().replicas_to_fix(0);
        assert!(wanted.iter().all(|(_, store)| store.0 == 503), "{wanted:?}");
        assert_eq!(wanted.len(), 9, "one replica of each written Region");
        let cure = offered(&model, "Set TiFlash replicas to 0");
        for line in model.runs.run().scenario().steps[cure].lines.clone() {
            type_line(&mut model, &line.request.to_string());
            watch(&mut model, |model| model.runs.run().is_idle());
        }
        let solved = model.state().attempt().expect("it goes on");
        assert!(solved.is_met(), "{solved:?}");
        assert_eq!(model.state().replicas_to_fix(0), []);
        assert_eq!((solved.command_count, solved.mistake_step), (4, None));
        send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
        replay(&mut model);
        assert_eq!(model.runs.run().now(), start);
        assert!(
            !model.state().is_solved() && model.state().branch_history().can_redo(),
            "nothing is lost"
        );
        let done = |model: &Model| {
            let goals = &model.runs.run().scenario().exercise.as_ref().expect("it has one").goals;
            let replicas = ReplicasByTable::from_view(model.runs.cluster_view(0));
            goals.iter().map(|goal| replicas.progress(&goal.condition)).collect::<Vec<_>>()
        };
        assert_eq!(done(&model), [Some((0, 5)), Some((0, 4)), None]);
        for region in [52894, 52903, 52912, 52973, 52934, 52950, 52959, 52996, 53005] {
            type_line(&mut model, &format!("pd-ctl operator add remove-peer {region} 503"));
        }
        model.runs.playback.clock.speed_index = clock::SPEEDS.len() - 1;
        assert!(model.wants_frames(), "a command lets time pass");
        play(&mut model);
        assert!(model.state().is_solved(), "time stops once it is solved");
        assert!(model.runs.run().now().since(start) < 1_800_000, "{:?}", model.runs.run().now());
    }

    #[test]
    fn exercise_leaves_the_waiting_to_the_student() {
        let mut model = broken();
        for skips in [0, 6] {
            for count in [0, 1] {
                for table in ["stock", "order_line"] {
                    type_line(
                        &mut model,
                        &format!("ALTER TABLE tpcc.{table} SET TIFLASH REPLICA {count};"),
                    );
                }
                let start = model.runs.run().now();
                (0..125).for_each(|_| frame(&mut model));
                assert!(
                    model.runs.run().now().since(start) <= 2_000,
                    "two seconds are two seconds"
                );
                for _ in 0..if count == 0 { skips } else { 6 } {
                    send(&mut model, Msg::Guide(GuideMsg::Skip));
                    watch(&mut model, |model| {
                        !model.runs.pace.needs_view_now() || model.state().is_solved()
                    });
                }
            }
            assert_eq!(model.state().is_solved(), skips > 0);
        }
    }

    #[test]
    fn clock_does_not_halt_on_solved_before_the_elections() {
        let mut model = page();
        let query = "?incident=cache-masks-the-change&at=0".into();
        send(&mut model, Msg::Address(AddressMsg::Open(Address { query, ..Address::default() })));
        replay(&mut model);
        send(&mut model, Msg::PlayAll);
        play(&mut model);
        send(&mut model, Msg::Exercise(ExerciseMsg::Open));
        type_line(&mut model, "restart store 1");
        assert!(model.runs.verdict(0).is_electing());
        watch(&mut model, |model| !model.wants_frames());
        assert!(model.state().is_solved() && !model.runs.pace.is_idle_paused);
        assert_eq!(model.runs.cluster_view(0).totals.leaderless_regions, 0);
    }

    #[test]
    fn address_with_a_cure_plays_it_to_its_end() {
        let mut model = page();
        let query = "?incident=tikv-18440&rev=3&a=8.5.2&at=2175100&cure=2".into();
        let address = Address { query, ..Address::default() };
        send(&mut model, Msg::Address(AddressMsg::Open(address)));
        assert!(model.state().shows_exercise(), "also while the story is replayed");
        replay(&mut model);
        assert!(!model.state().is_solved() && model.wants_frames());
        play(&mut model);
        assert!(model.state().is_solved());
    }

    #[test]
    fn undo_goes_one_step_back_also_in_a_run_from_an_address() {
        let mut model = broken();
        let end = model.runs.run().now();
        for msg in [BranchMsg::Undo, BranchMsg::Undo, BranchMsg::Redo] {
            send(&mut model, Msg::Branch(msg));
            replay(&mut model);
        }
        assert_eq!(
            end.since(model.runs.run().now()),
            1_800_000,
            "the last step takes half an hour"
        );
        assert_eq!(model.runs.run().next_step(), Some(8), "it is the ninth");
    }

    #[test]
    fn a_stopped_store_is_in_the_way_before_a_lost_one() {
        let mut model = broken();
        type_line(&mut model, "stop store 503");
        model.runs.playback.clock.mode = clock::PlayMode::Paused;
        assert!(!model.state().replicas_to_fix(0).is_empty());
        assert!(model.state().replicas_to_fix(0).iter().all(|(_, store)| store.0 == 503));
    }

    #[test]
    fn each_cure_begins_where_the_story_ended() {
        let mut model = page();
        let cure = offered(&model, "Set TiFlash replicas to 0");
        send(&mut model, Msg::PlayStep(Some(cure)));
        assert!(
            !model.wants_frames() && !model.runs.run().is_step_started(cure),
            "nothing is broken yet"
        );
        let mut model = broken();
        let start = model.runs.run().now();
        for words in ["Set TiFlash replicas to 0", "Restart the stores"] {
            let cure = offered(&model, words);
            send(&mut model, Msg::PlayStep(Some(cure)));
            play(&mut model);
            let begun = model.runs.run().record().inputs.last().expect("it was begun").clone();
            assert_eq!((begun.at, begun.action), (start, RunInput::StartStep(cure)));
            assert_eq!(model.runs.explained_step(), Some(cure));
        }
        let attempt = model.state().attempt().expect("it is the reader's turn");
        assert_eq!(
            attempt.mistake_step,
            model.runs.explained_step(),
            "it is said why that does not help"
        );
        assert_eq!(attempt.harms, []);
        send(&mut model, Msg::Seek(SeekTarget::Moment(Millis::ZERO)));
        assert_eq!(
            (model.runs.explained_step(), model.state().attempt()),
            (Some(0), None),
            "words and picture agree"
        );
    }

    #[test]
    fn commands_go_to_the_cluster_that_is_repaired_until_somebody_chooses_others() {
        let mut model = page();
        assert_eq!(model.state().target_clusters(), ClusterTarget::All);
        send(&mut model, Msg::PlayAll);
        while model.runs.run().story_end().is_none() {
            frame(&mut model);
        }
        assert_eq!(
            model.state().target_clusters(),
            ClusterTarget::All,
            "the end of the story is free play"
        );
        send(&mut model, Msg::Exercise(ExerciseMsg::Open));
        assert_eq!(model.state().target_clusters(), ClusterTarget::One(0));
        let table = "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 0;";
        type_line(&mut model, table);
        let issued = model.runs.run().issued().last().expect("it was carried out");
        assert_eq!(issued.request.to_string(), table);
        assert!(issued.outcomes[0].is_some() && issued.outcomes[1].is_none());
        send(&mut model, Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::All)));
        assert_eq!(model.state().target_clusters(), ClusterTarget::All);
        send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
        assert_eq!(model.state().target_clusters(), ClusterTarget::One(0));
    }

    #[test]
    fn cluster_without_a_course_runs_and_survives_its_first_experiment() {
        let mut model = page();
        send(&mut model, Msg::OpenScenario("own-cluster".into()));
        replay(&mut model);
        assert_eq!(
            model.runs.cluster_view(0).totals.leaderless_regions,
            0,
            "it begins with leaders"
        );
        let next = |model: &mut Model| {
            send(model, Msg::PlayStep(None));
            let end = model.runs.run().now().after(30_000);
            watch(model, |model| end <= model.runs.frame.at);
            let stopped =
                model.runs.cluster_view(0).matrix.stores.iter().filter(|lane| lane.is_stopped());
            (stopped.count(), model.runs.cluster_view(0).totals.leaderless_regions)
        };
        assert_eq!(next(&mut model), (1, 0), "two of three voters elect a new leader");
    }

    #[test]
    fn cluster_that_was_removed_comes_back() {
        for seconds in [0, 2] {
            let mut model = page();
            for _ in 0..seconds {
                send(&mut model, TICK);
            }
            send(&mut model, Msg::Clusters(ClusterMsg::Remove(1)));
            replay(&mut model);
            assert_eq!(model.runs.frame.clusters.len(), 1);
            assert!(model.state().can_undo());
            send(&mut model, Msg::Branch(BranchMsg::Undo));
            replay(&mut model);
            assert_eq!((model.runs.frame.clusters.len(), model.choices.notice), (2, None));
        }
    }

    #[test]
    fn exercise_before_the_failure_is_for_those_who_came_for_it() {
        let mut model = page();
        let open = |model: &mut Model, query: &str| {
            let address = Address { query: query.into(), ..Address::default() };
            send(model, Msg::Address(AddressMsg::Open(address)));
            replay(model);
        };
        open(&mut model, "?incident=pd-5044");
        assert_eq!(model.state().attempt(), None, "first the story is told");
        send(&mut model, Msg::PlayAll);
        while model.runs.run().story_end().is_none() {
            frame(&mut model);
        }
        assert!(model.state().can_open_exercise(), "then one can prevent it");
        send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
        replay(&mut model);
        assert_eq!((model.runs.run().now(), model.runs.frame.clusters.len()), (Millis(10_000), 1));
        assert_eq!(model.state().attempt().expect("it begins here").goals_met, [false, true, true]);
        let cure = offered(&model, "three zones");
        send(&mut model, Msg::PlayStep(Some(cure)));
        play(&mut model);
        assert!(model.state().is_solved(), "{:?}", model.state().attempt());
    }
}
